//! The sending side of the simulated queue.
//!
//! A send can be refused, or can store its messages and still return an error. Faults are random or come from a test's
//! script. Each stored message is shown to the oracle, the simulation's invariant checker.

use std::rc::Rc;

use sealpost::ports::{Broker, BrokerError, QueueMessage};

use crate::faults::{QUEUE_OUTAGE, QueueFault};
use crate::oracle::Invocation;
use crate::script::Io;
use crate::sim::Sim;

/// One invocation's handle for sending to the queue.
pub struct SimBroker {
    pub(super) sim: Rc<Sim>,
    pub(super) who: Invocation,
}

impl SimBroker {
    /// The time on the sending instance's clock, in ms.
    pub fn now(&self) -> i64 {
        self.sim.now() + self.who.skew
    }
}

impl Broker for SimBroker {
    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        // The `planted` hooks pass their input through, unless a bug is inserted on purpose to test the simulation.
        (self.sim.planted.broker)(self.send(messages).await)
    }
}

impl SimBroker {
    async fn send(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        let sim = &self.sim;
        let messages = (sim.planted.publish)(sim, messages);
        let is_down = sim
            .active_faults()
            .and_then(|faults| faults.queue_outage)
            .is_some_and(|outage| outage.covers(sim.now() - sim.plan.start_ms));
        if is_down {
            sim.count_fault(QUEUE_OUTAGE);
        }
        let scripted = sim.script.next(self.who, Io::Queue);
        let drawn = || {
            let refuses = is_down || sim.draws_queue_fault(QueueFault::Refused);
            let fails_after_storing = sim.draws_queue_fault(QueueFault::ErrorAfterStoring);
            if refuses {
                Some(QueueFault::Refused)
            } else {
                fails_after_storing.then_some(QueueFault::ErrorAfterStoring)
            }
        };
        let fault = scripted.queue().or_else(drawn);
        sim.kernel.sleep(sim.latency()).await;
        // A script may crash the invocation here, or at `after` below, when the messages are already stored.
        scripted.before(sim).await;
        if fault == Some(QueueFault::Refused) {
            sim.count_fault(QueueFault::Refused.name());
            sim.note(|| format!("#{} the queue refuses {}", self.who.invocation, messages.len()));
            return Err(BrokerError::Refused);
        }
        for message in messages {
            sim.oracle.check_no_personal_data("a message", &message.body);
            sim.oracle.check_bulk_publisher(self.who, &message.body);
            // The 0 is the number of earlier deliveries.
            sim.send_queue
                .put(sim, message.body, i64::from(message.delay_seconds) * 1_000, 0);
        }
        scripted.after(sim).await;
        sim.response_delay(sim.latency()).await;
        if fault == Some(QueueFault::ErrorAfterStoring) {
            sim.count_fault(QueueFault::ErrorAfterStoring.name());
            sim.note(|| format!("#{} the queue stored, and answers with an error", self.who.invocation));
            return Err(BrokerError::Refused);
        }
        Ok(())
    }
}
