//! The simulation's model of a Cloudflare queue. It delivers batches to the Worker's real consumers.
//!
//! A consumer acknowledges each message or retries it with a delay. After too many retries, a message moves to the
//! dead-letter queue. Injected faults duplicate, reorder or lose messages, and crash consumers. The oracle, the
//! invariant checker, is notified of every acknowledgement.

use std::cell::Cell;
use std::rc::Rc;

use sealpost::mail::time::Millis;
use sealpost::pipeline::consume::{AckOrRetry, consume};
use sealpost::pipeline::dead_letter::consume_dead_letters;
use sealpost_in_memory::queue::{self, Message, received};

use super::apps;
use super::choices::RandomStream;
use super::faults::{INVOCATION_CRASH, QueueFault};
use super::kernel::TaskId;
use super::oracle::Role;
use super::ports::Worker;
use super::script::Io;
use super::sim::Sim;

/// The most concurrent consumers of one queue.
const CONSUMERS_MAX: u32 = 2;
/// The most duplicates in one run. Without a cap, duplicates of retried duplicates would multiply without end.
const DUPLICATES_MAX: u32 = 60;
/// The least delay before a crashed consumer's messages are redelivered.
const VISIBLE_AFTER_MS: i64 = 10_000;
/// The most tasks that poll for a free consumer at once.
const POLLS_MAX: u32 = 20;
/// Invalid messages: foreign input, an unknown envelope version, and a mail that does not exist.
const INVALID_MESSAGES: [&str; 4] = [
    "hello",
    r#"{"kind":"sealpost-outbox","version":99,"outboxId":"ntc_00000000000000000000"}"#,
    r#"{"kind":"sealpost-outbox","version":1,"outboxId":"ntc_00000000000000000000000000"}"#,
    "null",
];

/// One queue.
pub struct Queue {
    name: &'static str,
    /// The role of its consumers.
    role: Role,
    max_retries: u32,
    messages: queue::Queue,
    /// The number of consumers that are running.
    consumers: Cell<u32>,
    /// The number of duplicates injected so far.
    duplicate_count: Cell<u32>,
    /// Whether automatic delivery is off, so that a scripted test can deliver by hand.
    is_suspended: Cell<bool>,
    /// The number of tasks that are polling for a free consumer.
    polls: Cell<u32>,
}

impl Queue {
    pub fn new(name: &'static str, role: Role, max_retries: u32) -> Self {
        Self {
            name,
            role,
            max_retries,
            messages: queue::Queue::default(),
            consumers: Cell::new(0),
            duplicate_count: Cell::new(0),
            is_suspended: Cell::new(false),
            polls: Cell::new(0),
        }
    }

    /// The number of waiting messages, without those that a consumer is processing.
    pub fn len(&self) -> usize {
        self.messages.0.borrow().len()
    }

    /// Whether the queue is empty and no consumer is running.
    pub fn is_idle(&self) -> bool {
        self.len() == 0 && self.consumers.get() == 0
    }

    /// The bodies that wait.
    pub fn bodies(&self) -> Vec<String> {
        self.messages
            .0
            .borrow()
            .iter()
            .map(|message| message.body.clone())
            .collect()
    }

    /// Stores a message that becomes visible after `delay_ms`. `deliveries` counts its earlier deliveries.
    pub fn put(&self, sim: &Rc<Sim>, body: String, delay_ms: i64, deliveries: u32) {
        let due_at = Millis::new(sim.now() + delay_ms);
        self.messages.0.borrow_mut().push(Message {
            body,
            due_at,
            deliveries,
        });
        // Add up to 2 s of random latency, unless the fault phase is over.
        let wait = if sim.faults_are_over.get() {
            1
        } else {
            i64::from(sim.choices.below(RandomStream::Queue, 2_000)) + 1
        };
        self.schedule_delivery(sim, delay_ms + wait);
    }

    /// Schedules a delivery attempt.
    fn schedule_delivery(&self, sim: &Rc<Sim>, wait_ms: i64) {
        let (later, role) = (Rc::clone(sim), self.role);
        sim.kernel.spawn(async move {
            later.kernel.sleep(wait_ms).await;
            Self::for_role(&later, role).deliver(&later);
        });
    }

    /// Polls again in 500 ms, because all consumers are busy. It does nothing if `POLLS_MAX` polls are already
    /// scheduled: each takes a whole batch, so there need not be one for every message.
    fn retry_delivery(&self, sim: &Rc<Sim>) {
        if self.polls.get() >= POLLS_MAX {
            return;
        }
        self.polls.set(self.polls.get() + 1);
        let (later, role) = (Rc::clone(sim), self.role);
        sim.kernel.spawn(async move {
            later.kernel.sleep(500).await;
            let queue = Self::for_role(&later, role);
            queue.polls.set(queue.polls.get() - 1);
            queue.deliver(&later);
        });
    }

    fn for_role(sim: &Sim, role: Role) -> &Self {
        if role == Role::DeadLetters {
            &sim.dead_letter_queue
        } else {
            &sim.send_queue
        }
    }

    /// Removes and returns all waiting messages.
    pub fn take(&self) -> Vec<Message> {
        self.messages.0.take()
    }

    /// Suspends or resumes automatic delivery.
    pub fn set_suspended(&self, sim: &Rc<Sim>, is_suspended: bool) {
        self.is_suspended.set(is_suspended);
        if !is_suspended && self.len() > 0 {
            self.schedule_delivery(sim, 1);
        }
    }

    fn deliver(&self, sim: &Rc<Sim>) {
        if self.is_suspended.get() {
            return;
        }
        if self.consumers.get() >= CONSUMERS_MAX {
            self.retry_delivery(sim);
            return;
        }
        let batch = self.take_batch(sim);
        if batch.is_empty() {
            return;
        }
        self.hand_over(sim, batch);
    }

    /// Starts a consumer for the batch. If the consumer crashes, its messages are redelivered.
    pub fn hand_over(&self, sim: &Rc<Sim>, batch: Vec<Message>) -> TaskId {
        self.consumers.set(self.consumers.get() + 1);
        let (_, instance) = sim.any_instance();
        let role = self.role;
        let worker = Worker::new(sim, role, instance);
        let invocation = worker.who.invocation;
        sim.note(|| {
            format!(
                "{} delivers {} to #{invocation} ({})",
                self.name,
                batch.len(),
                instance.version.name()
            )
        });
        // The await, from the first to the sixteenth, at which the consumer crashes, if it does.
        let crashes_in = sim.draw_crash(RandomStream::Crashes, 16);
        let (world, messages) = (Rc::clone(sim), batch.clone());
        let on_crash: Box<dyn FnOnce()> = Box::new(move || {
            world.count_fault(INVOCATION_CRASH);
            world.note(|| format!("#{invocation} dies with {} messages", messages.len()));
            let queue = Self::for_role(&world, role);
            queue.consumers.set(queue.consumers.get() - 1);
            // To test the simulation, a bug can be planted that acknowledges messages before processing them. The crash
            // then loses them.
            if world.planted.acknowledges_first {
                return;
            }
            for message in messages {
                let wait = VISIBLE_AFTER_MS + i64::from(world.choices.below(RandomStream::Queue, 60_000));
                queue.redeliver(&world, message, wait);
            }
        });
        sim.kernel.spawn_crashable(
            instance.task_group,
            crashes_in,
            Some(on_crash),
            handle(worker, role, batch),
        )
    }

    /// Takes the due messages and injects faults into them.
    fn take_batch(&self, sim: &Rc<Sim>) -> Vec<Message> {
        let now = Millis::new(sim.now());
        let (mut batch, mut duplicates) = (self.messages.take_due(now), Vec::new());
        batch.retain(|message| {
            let vanishes = sim.draws_queue_fault(QueueFault::Lost);
            if vanishes {
                sim.count_fault(QueueFault::Lost.name());
                sim.note(|| format!("{}: a message vanishes", self.name));
            } else if sim.draws_queue_fault(QueueFault::Duplicated) && self.duplicate_count.get() < DUPLICATES_MAX {
                self.duplicate_count.set(self.duplicate_count.get() + 1);
                sim.count_fault(QueueFault::Duplicated.name());
                duplicates.push(message.clone());
            }
            !vanishes
        });
        for message in duplicates {
            let delay = i64::from(sim.choices.below(RandomStream::Queue, 30_000));
            self.put(sim, message.body, delay, message.deliveries);
        }
        if batch.len() > 1 && sim.draws_queue_fault(QueueFault::Reordered) {
            sim.count_fault(QueueFault::Reordered.name());
            let at = sim
                .choices
                .below(RandomStream::Queue, u32::try_from(batch.len()).expect("few")) as usize;
            batch.rotate_left(at);
        }
        if !batch.is_empty() && sim.draws_queue_fault(QueueFault::InvalidMessage) {
            sim.count_fault(QueueFault::InvalidMessage.name());
            batch.push(Message::new(
                sim.choices.one(RandomStream::Queue, &INVALID_MESSAGES).to_owned(),
                now,
            ));
        }
        batch
    }

    /// Redelivers an unacknowledged message, or gives up on it if its retries are used up.
    fn redeliver(&self, sim: &Rc<Sim>, message: Message, wait_ms: i64) {
        let deliveries = message.deliveries + 1;
        // A low retry limit is itself a fault, so scenarios that measure latency use the 100 of wrangler.toml.
        let max_retries = if sim.recovery.without_slow_round_trips.get() {
            100
        } else {
            self.max_retries
        };
        if deliveries > max_retries {
            if self.role == Role::DeadLetters {
                sim.oracle
                    .report()
                    .count_situation("dead-letter queue: message dropped");
            } else {
                sim.oracle
                    .report()
                    .count_situation("queue: message to the dead-letter queue");
                sim.note(|| format!("{}: a message goes to the dead-letter queue", self.name));
                sim.dead_letter_queue.put(sim, message.body, 0, 0);
            }
            return;
        }
        self.put(sim, message.body, wait_ms, deliveries);
    }
}

/// Imitates the Worker's queue handler for one batch. The `planted` hooks do nothing unless a bug is inserted on
/// purpose, to test the simulation.
async fn handle(worker: Worker, role: Role, batch: Vec<Message>) {
    let sim = Rc::clone(&worker.sim);
    let config = worker.config();
    let (queue, deliveries) = (Queue::for_role(&sim, role), received(&batch));
    if sim.planted.acknowledges_first {
        for message in &batch {
            sim.oracle.check_acknowledgement(worker.who, &message.body, &sim.store);
        }
    }
    let decisions = if role == Role::DeadLetters {
        consume_dead_letters(&worker, &config, &deliveries).await
    } else {
        consume(&worker, &worker.broker(), &config, &deliveries).await
    };
    apps::start_webhook(&sim);
    let decisions = (sim.planted.decisions)(decisions);
    sim.oracle.check_decisions(batch.len(), &decisions);
    for (message, decision) in batch.iter().zip(&decisions) {
        if *decision == AckOrRetry::Acknowledge {
            sim.oracle.check_acknowledgement(worker.who, &message.body, &sim.store);
        }
    }
    // Allow a crash here, after the database writes and before the acknowledgement.
    let scripted = sim.script.next(worker.who, Io::Acknowledge);
    sim.kernel.sleep(sim.latency()).await;
    scripted.before(&sim).await;
    queue.consumers.set(queue.consumers.get() - 1);
    let mut acknowledged = 0;
    for (number, message) in batch.into_iter().enumerate() {
        match decisions.get(number) {
            // Cloudflare treats a message without a decision as acknowledged.
            Some(AckOrRetry::Acknowledge) | None => acknowledged += 1,
            Some(AckOrRetry::Retry { delay_seconds }) => {
                queue.redeliver(&sim, message, i64::from(*delay_seconds) * 1_000)
            }
        }
    }
    sim.note(|| format!("#{} acknowledges {acknowledged}", worker.who.invocation));
}
