//! `Sim` is the state that all tasks of one simulated run share: the virtual clock, the random decisions, the database,
//! queues and providers, and the oracle, which checks the invariants.
//!
//! Some runs also deliver events about mails to apps, by webhook or by a polled feed. Those invocations are *for apps*.
//! They have their own numbers, seeds and latency draws, so that enabling them does not shift those of the others.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use sealpost::config::Config;
use sealpost_in_memory::files::Objects;
use sealpost_provider_model::model::Model;
use sealpost_testkit::{provider, scramble};

use super::apps::Apps;
use super::choices::{Choices, RandomStream};
use super::deploys::{CHANGED_FAMILIES, Deployment, EarlierResponses};
use super::faults::{EnabledFaults, POISON_MAIL, QueueFault};
use super::full_messages::AllowList;
use super::group_commit::Sharing;
use super::kernel::Kernel;
use super::oracle::{self, Invocation, Oracle, Role};
use super::overdue::Excuses;
use super::people::People;
use super::plan::{RunPlan, WorkerVersion, hash_of};
use super::planted::Planted;
use super::ports::ms;
use super::provider_events::Webhooks;
use super::queue::Queue;
use super::recovery::Recovery;
use super::scenes::Scenes;
use super::script::Script;
use super::store::Store;
use super::trace::Trace;

/// Invocations for apps are numbered from here.
const FOR_APPS_FROM: u64 = 1_000_000;

/// A running instance of the Worker. When it crashes, all its invocations end.
#[derive(Clone, Copy, Debug)]
pub struct Instance {
    /// The kernel's task group for the instance's invocations. It changes with each restart.
    pub task_group: u64,
    /// The version of the Worker.
    pub version: WorkerVersion,
    /// The offset of the instance's clock, in ms.
    pub skew: i64,
}

/// The shared state of one run.
pub struct Sim {
    /// The async executor, with the virtual clock.
    pub kernel: Rc<Kernel>,
    /// The source of every random decision.
    pub choices: Choices,
    /// The database.
    pub store: Rc<Store>,
    /// The plan of the run: its mails, Worker versions and enabled faults.
    pub plan: RunPlan,
    pub oracle: Oracle,
    pub trace: Trace,
    /// The bug that is inserted on purpose to test the simulation, or `NO_BUG`.
    pub planted: &'static Planted,
    /// Faults that are planned for specific IO steps.
    pub script: Script,
    /// One provider for each account.
    pub providers: RefCell<BTreeMap<String, Model>>,
    pub message_ids_issued: Cell<u64>,
    /// The contents of the file store.
    pub objects: RefCell<Objects>,
    /// The memory budgets. Unlike in production, all instances share them.
    pub memory: sealpost::ports::memory::Memory,
    /// The transactions that concurrent requests share.
    pub sharing: Sharing,
    /// The delivery of provider events.
    pub webhooks: Webhooks,
    /// The activity of operators and recipients.
    pub people: People,
    /// The apps that receive events about their mails.
    pub apps: Apps,
    pub send_queue: Queue,
    pub dead_letter_queue: Queue,
    pub instances: RefCell<Vec<Instance>>,
    /// When each mail last had a valid reason to wait. A due mail must not be left waiting without one.
    pub excuses: Excuses,
    /// The letterbox is a table into which apps write mail requests. This maps each row's id to the name of its fact,
    /// the business event that the mail is for.
    pub letterbox_rows: RefCell<BTreeMap<String, String>>,
    pub faults_are_over: Cell<bool>,
    /// When the last pause is written that an operator has given up on.
    pub late_pause_at: Cell<i64>,
    /// The state of a closing scenario, which checks that mails go out promptly once a pause is lifted.
    pub recovery: Recovery,
    /// The state of the closing scenarios for urgent mails, batched calls and racing operators.
    pub scenes: Scenes,
    /// Earlier responses, for comparison when a request is repeated after a deployment.
    pub earlier_responses: EarlierResponses,
    // The counters behind `fresh_invocation` and `fresh_randomness`.
    invocations: Cell<u64>,
    invocations_for_apps: Cell<u64>,
    randomness: Cell<u64>,
}

impl Sim {
    pub fn new(
        choices: Choices,
        plan: RunPlan,
        store: Rc<Store>,
        planted: &'static Planted,
        keep_trace: bool,
    ) -> Rc<Self> {
        // Randomly add events for apps, deployments and sending limits. A bystander run, which checks that protective
        // limits spare legitimate mails, follows its own script instead.
        let (plan, apps) = if plan.bystander.is_some() {
            (plan, Apps::default())
        } else {
            let apps = Apps::draw(&choices);
            let plan = plan.perhaps_deploying(&choices, apps.is_on);
            (plan.perhaps_limited(&choices), apps)
        };
        let trace = Trace::begin(keep_trace, plan.start_ms);
        Self::as_planned(choices, plan, apps, store, planted, trace)
    }

    /// Like `new`, but adds no feature to the plan, and continues a trace.
    pub fn as_planned(
        choices: Choices,
        plan: RunPlan,
        apps: Apps,
        store: Rc<Store>,
        planted: &'static Planted,
        trace: Trace,
    ) -> Rc<Self> {
        let kernel = Kernel::starting_at(plan.start_ms);
        let oracle = oracle_for(&plan);
        let instances = (0..plan.instances)
            .map(|number| Instance {
                task_group: 1_000_000 + number as u64,
                version: plan.versions[number % plan.versions.len()],
                skew: plan.skews[number],
            })
            .collect();
        Rc::new(Self {
            trace,
            send_queue: Queue::new("main", Role::Consumer, plan.max_retries),
            // 100 is the queue's retry limit.
            dead_letter_queue: Queue::new("dead letters", Role::DeadLetters, 100),
            kernel,
            sharing: Sharing::draw(&choices, plan.has_sending_limits()),
            webhooks: Webhooks::draw(&choices),
            people: People::draw(&choices),
            apps,
            choices,
            store,
            plan,
            oracle,
            planted,
            script: Script::default(),
            providers: RefCell::default(),
            message_ids_issued: Cell::new(0),
            objects: RefCell::default(),
            memory: Default::default(),
            instances: RefCell::new(instances),
            excuses: Excuses::default(),
            letterbox_rows: Default::default(),
            faults_are_over: Cell::new(false),
            late_pause_at: Cell::new(0),
            recovery: Recovery::default(),
            scenes: Scenes::default(),
            earlier_responses: EarlierResponses::default(),
            invocations: Cell::new(0),
            invocations_for_apps: Cell::new(FOR_APPS_FROM),
            randomness: Cell::new(0),
        })
    }

    pub fn now(&self) -> i64 {
        self.kernel.now()
    }

    /// Adds a line to the trace. `text` is called only if the trace is kept.
    pub fn note(&self, text: impl FnOnce() -> String) {
        self.trace.line(self.now(), text);
    }

    /// The enabled faults, or `None` after the fault phase.
    pub fn active_faults(&self) -> Option<&EnabledFaults> {
        (!self.faults_are_over.get()).then_some(&self.plan.faults)
    }

    /// Like `active_faults`, but `None` for invocations for apps in a *calm* run, which spares them so that their
    /// deadlines can be checked.
    pub fn active_faults_for(&self, role: Role) -> Option<&EnabledFaults> {
        self.active_faults()
            .filter(|_| !(role.is_for_apps() && self.apps.is_calm))
    }

    /// During the fault phase, draws whether an invocation crashes, and at which await from 1 to `awaits_max`.
    pub fn draw_crash(&self, stream: RandomStream, awaits_max: u32) -> Option<u32> {
        let crashes = self.choices.chance(stream, self.active_faults()?.crash_permille);
        crashes.then(|| self.choices.below(stream, awaits_max) + 1)
    }

    /// Runs `work` in the background after a delay. It belongs to no Worker instance, so it never crashes.
    pub fn spawn_after(self: &Rc<Self>, delay_ms: i64, work: impl AsyncFnOnce(Rc<Self>) + 'static) {
        let sim = Rc::clone(self);
        self.kernel.spawn(async move {
            sim.kernel.sleep(delay_ms).await;
            work(sim).await;
        });
    }

    /// Draws whether this fault of the queue strikes now.
    pub fn draws_queue_fault(&self, fault: QueueFault) -> bool {
        self.active_faults().is_some_and(|faults| {
            self.choices
                .chance(RandomStream::Queue, faults.queue_permille[fault as usize])
        })
    }

    /// Counts an injected fault for the coverage report.
    pub fn count_fault(&self, fault: &'static str) {
        self.oracle.report().fault(fault);
    }

    /// Returns the number of a new invocation.
    pub fn fresh_invocation(&self, role: Role) -> u64 {
        let count = if role.is_for_apps() {
            &self.invocations_for_apps
        } else {
            &self.invocations
        };
        count.set(count.get() + 1);
        count.get()
    }

    /// Returns a seed for an invocation's randomness.
    pub fn fresh_randomness(&self, who: Invocation) -> u64 {
        if who.role.is_for_apps() {
            return scramble(who.invocation);
        }
        self.randomness.set(self.randomness.get() + 1);
        scramble(self.randomness.get())
    }

    /// Crashes the running task because it handles a poison mail, one that crashes every invocation that sends it.
    pub async fn crash_on_poison(&self, who: Invocation) {
        self.count_fault(POISON_MAIL);
        self.note(|| format!("#{} touches the row that kills", who.invocation));
        self.kernel.kill(self.kernel.current());
        // The kernel drops the running task at its next await, which is this one.
        self.kernel.sleep(0).await;
    }

    /// Draws the one-way network latency for an invocation of this role, in ms.
    pub fn latency_for(&self, role: Role) -> i64 {
        if role.is_for_apps() {
            self.latency_from(RandomStream::Apps, self.apps.is_calm)
        } else {
            self.latency()
        }
    }

    /// Draws a one-way network latency for anything but an invocation for apps, in ms.
    pub fn latency(&self) -> i64 {
        self.latency_from(RandomStream::Latency, self.recovery.without_slow_round_trips.get())
    }

    fn latency_from(&self, stream: RandomStream, without_slow_round_trips: bool) -> i64 {
        let ms = 1 + i64::from(self.choices.below(stream, 30));
        if ms == 30 && !without_slow_round_trips {
            // One message in 30 takes up to 3 s longer, unless a deadline is being checked.
            ms + i64::from(self.choices.below(stream, 3_000))
        } else {
            ms
        }
    }

    /// Waits while a response travels back. This await lets the receiver crash before it reads the response. A scripted
    /// run skips it if only the order of effects matters to it.
    pub async fn response_delay(&self, ms: i64) {
        if !self.script.skips_response_delays.get() {
            self.kernel.sleep(ms).await;
        }
    }

    /// Picks a random instance for a new invocation, and returns it with its index.
    pub fn any_instance(&self) -> (usize, Instance) {
        let instances = self.instances.borrow();
        let at = self
            .choices
            .below(RandomStream::Schedule, u32::try_from(instances.len()).expect("few")) as usize;
        (at, instances[at])
    }

    pub fn config(&self, version: WorkerVersion) -> &'static Config {
        self.plan.config(version)
    }

    /// Calls `work` with the provider model of the account `scope`.
    pub fn with_provider<T>(&self, scope: &str, work: impl FnOnce(&mut Model) -> T) -> T {
        let mut providers = self.providers.borrow_mut();
        work(providers.entry(scope.to_owned()).or_insert_with(provider::model))
    }

    /// Runs a statement directly in the database, bypassing the Worker, and notifies the oracle.
    pub fn run_sql_directly(&self, sql: &'static str, args: Vec<libsql::Value>) {
        use sealpost::ports::database::{Statement, Transaction};
        self.store
            .execute(&Transaction::write(vec![Statement::new(sql, args)]))
            .unwrap_or_else(|_| panic!("the operator's own statement runs: {sql}"));
        let who = Invocation {
            role: Role::DirectSql,
            invocation: 0,
            skew: 0,
        };
        self.oracle.check_commit(who, self.now(), &self.store);
    }

    /// Suppresses an address from now on.
    pub fn suppress(&self, to: &str) {
        let hash = hash_of(self.config(WorkerVersion::First), to);
        self.oracle.record_manual_suppression(&hash);
        self.note(|| format!("operator suppresses {to}"));
        self.oracle.report().count_situation("operator: recipient suppressed");
        self.run_sql_directly(
            "INSERT INTO suppressions (recipient_hash, family, reason, created_at) VALUES (?1, '*', 'complained', ?2)
             ON CONFLICT DO NOTHING",
            vec![hash.clone().into(), self.now().into()],
        );
    }

    /// Pauses everything, or a family, for a while.
    pub fn pause(&self, scope: &'static str, ms: i64) {
        self.note(|| format!("operator pauses {scope} for {} s", ms / 1_000));
        self.oracle.report().count_situation("operator: pause");
        self.run_sql_directly(
            "INSERT INTO pauses (scope, reason, until, created_at) VALUES (?1, 'operator', ?2, ?3) ON CONFLICT DO NOTHING",
            vec![scope.into(), (self.now() + ms).into(), self.now().into()],
        );
    }
}

/// Creates the oracle, and tells it the settings and the planned mails of the run.
fn oracle_for(plan: &RunPlan) -> Oracle {
    let config = plan.config(WorkerVersion::First);
    let timing = config.timing_of(config.providers.usual);
    let oracle = Oracle::new(oracle::Settings {
        // How long each provider's idempotency keys can be relied on.
        windows_ms: config
            .providers
            .accounts
            .iter()
            .map(|one| (one.provider, ms(one.key_lifetime.usable())))
            .collect(),
        at_least_once_families: plan.fallback.routes.at_least_once_families(),
        skew_ms: ms(timing.skew),
        call_ms: ms(timing.provider_timeout),
        is_restricted: plan.full_messages.allow_list != AllowList::Never || plan.deploys.any(|one| one.is_restricted),
        removed_families: if plan.deploys.any(Deployment::removes_families) {
            &CHANGED_FAMILIES
        } else {
            &[]
        },
    });
    oracle.record_rate_limits(super::rate_limited::RateLimits::of(plan));
    let held_backlog = super::plan::held_backlog(plan.held_backlog_size);
    for fact in plan.facts.iter().chain(&held_backlog).chain(&plan.full_messages.emails) {
        oracle.record_fact(&fact.name, fact.expected_mail(config));
    }
    oracle
}
