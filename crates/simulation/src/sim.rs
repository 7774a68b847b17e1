//! The world of one run: everything that its tasks share.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use sealpost::config::Config;
use sealpost_in_memory::files::Objects;
use sealpost_provider_model::model::Model;
use sealpost_testkit::{mix, provider};

use super::apps::Apps;
use super::choices::{Choices, Subject};
use super::deploys::{CHANGED_FAMILIES, Deployment, Seen};
use super::faults::Mix;
use super::kernel::Kernel;
use super::oracle::{Limits, Oracle, Role, Who};
use super::people::People;
use super::planted::Planted;
use super::ports::ms;
use super::queue::Queue;
use super::recovery::Recovery;
use super::rush::Sharing;
use super::scenes::Scenes;
use super::script::Script;
use super::setting::{Program, Setting, hash_of};
use super::store::Store;
use super::trace::Trace;
use super::webhooks::Webhooks;

/// Invocations for apps are counted from here, so that the others keep their numbers.
const FOR_APPS_FROM: u64 = 1_000_000;

/// A place where the program runs. All it does dies with it.
#[derive(Clone, Copy, Debug)]
pub struct Instance {
    /// Names its life; a new one begins with each restart.
    pub group: u64,
    pub program: Program,
    pub skew: i64,
}

/// What the tasks of one run share.
pub struct Sim {
    pub kernel: Rc<Kernel>,
    pub choices: Choices,
    pub store: Rc<Store>,
    pub setting: Setting,
    pub oracle: Oracle,
    pub trace: Trace,
    pub planted: &'static Planted,
    /// What is done to chosen steps.
    pub script: Script,
    /// One provider for each account.
    pub providers: RefCell<BTreeMap<String, Model>>,
    pub mails: Cell<u64>,
    /// What the file store has.
    pub objects: RefCell<Objects>,
    /// The memory for files. All instances share it here.
    pub memory: sealpost::ports::memory::Memory,
    /// Who shares transactions.
    pub sharing: Sharing,
    /// What the provider says afterwards.
    pub webhooks: Webhooks,
    /// What people do about it.
    pub people: People,
    /// Who hears what became of the mails.
    pub apps: Apps,
    pub main: Queue,
    pub dead: Queue,
    pub instances: RefCell<Vec<Instance>>,
    /// When bulk rows were last seen waiting for the end of a pause, by row.
    pub paused_at: RefCell<std::collections::BTreeMap<String, i64>>,
    /// Letters that apps have put into the letterbox, and their facts.
    pub letterbox_rows: RefCell<std::collections::BTreeMap<String, String>>,
    /// Faults have stopped.
    pub quiet: Cell<bool>,
    /// The faults of the scene that ends some runs.
    pub recovery: Recovery,
    /// Those of the scenes that end runs with urgent families.
    pub scenes: Scenes,
    /// What callers have seen across deployments.
    pub seen: Seen,
    invocations: Cell<u64>,
    invocations_for_apps: Cell<u64>,
    randomness: Cell<u64>,
}

impl Sim {
    pub fn new(
        choices: Choices,
        setting: Setting,
        store: Rc<Store>,
        planted: &'static Planted,
        keep_trace: bool,
    ) -> Rc<Self> {
        let (setting, apps) = if setting.bystander.is_some() {
            (setting, Apps::default())
        } else {
            let apps = Apps::draw(&choices);
            let setting = setting.perhaps_deploying(&choices, apps.is_on);
            (setting.perhaps_limited(&choices), apps)
        };
        let kernel = Kernel::starting_at(setting.start_ms);
        let config = &setting.version(Program::First).config;
        let timing = config.timing_of(config.providers.usual);
        let oracle = Oracle::new(Limits {
            windows_ms: config
                .providers
                .accounts
                .iter()
                .map(|one| (one.provider, ms(one.window.usable())))
                .collect(),
            twice: setting.fallback.routes.twice(),
            skew_ms: ms(timing.skew),
            call_ms: ms(timing.provider_timeout),
            is_restricted: setting.whole.is_restricted.contains(&true) || setting.deploys.any(|one| one.is_restricted),
            removed: if setting.deploys.any(Deployment::removes_families) {
                &CHANGED_FAMILIES
            } else {
                &[]
            },
        });
        oracle.rate_limited_by(super::rate_limited::Intervals::of(&setting));
        let crowd = super::setting::crowd(setting.crowd);
        for fact in setting.facts.iter().chain(&crowd).chain(&setting.whole.emails) {
            oracle.fact(&fact.name, fact.truth(config));
        }
        let instances = (0..setting.instances)
            .map(|number| Instance {
                group: 1_000_000 + number as u64,
                program: setting.programs[number % setting.programs.len()],
                skew: setting.skews[number],
            })
            .collect();
        Rc::new(Self {
            trace: Trace::begin(keep_trace, setting.start_ms),
            main: Queue::new("main", Role::Consumer, setting.max_retries),
            dead: Queue::new("dead letters", Role::DeadLetters, 100),
            kernel,
            sharing: Sharing::draw(&choices, !setting.stages.is_empty()),
            webhooks: Webhooks::draw(&choices),
            people: People::draw(&choices),
            apps,
            choices,
            store,
            setting,
            oracle,
            planted,
            script: Script::default(),
            providers: RefCell::default(),
            mails: Cell::new(0),
            objects: RefCell::default(),
            memory: Default::default(),
            instances: RefCell::new(instances),
            paused_at: Default::default(),
            letterbox_rows: Default::default(),
            quiet: Cell::new(false),
            recovery: Recovery::default(),
            scenes: Scenes::default(),
            seen: Seen::default(),
            invocations: Cell::new(0),
            invocations_for_apps: Cell::new(FOR_APPS_FROM),
            randomness: Cell::new(0),
        })
    }

    pub fn now(&self) -> i64 {
        self.kernel.now()
    }

    pub fn note(&self, text: impl FnOnce() -> String) {
        self.trace.line(self.now(), text);
    }

    /// The faults of this moment.
    pub fn mix(&self) -> Option<&Mix> {
        (!self.quiet.get()).then_some(&self.setting.mix)
    }

    /// The same for one role: calm apps meet none.
    pub fn mix_for(&self, role: Role) -> Option<&Mix> {
        self.mix().filter(|_| !(role.is_for_apps() && self.apps.is_calm))
    }

    pub fn counted(&self, fault: &'static str) {
        self.oracle.report().fault(fault);
    }

    pub fn fresh_invocation(&self, role: Role) -> u64 {
        let count = if role.is_for_apps() {
            &self.invocations_for_apps
        } else {
            &self.invocations
        };
        count.set(count.get() + 1);
        count.get()
    }

    /// A number that seeds an invocation's randomness.
    pub fn fresh_randomness(&self, who: Who) -> u64 {
        if who.role.is_for_apps() {
            return mix(who.invocation);
        }
        self.randomness.set(self.randomness.get() + 1);
        mix(self.randomness.get())
    }

    /// Ends the task that runs: it touched the row that kills.
    pub async fn die_of_it(&self, who: Who) {
        self.counted(super::faults::OTHERS[12]);
        self.note(|| format!("#{} touches the row that kills", who.invocation));
        self.kernel.kill(self.kernel.current());
        self.kernel.sleep(0).await;
    }

    /// Some time, short as a rule, in ms.
    pub fn latency_for(&self, role: Role) -> i64 {
        if role.is_for_apps() {
            self.latency_from(Subject::Apps, self.apps.is_calm)
        } else {
            self.latency()
        }
    }

    /// The same for what moves mails.
    pub fn latency(&self) -> i64 {
        self.latency_from(Subject::Latency, self.recovery.is_timed.get())
    }

    fn latency_from(&self, about: Subject, is_timed: bool) -> i64 {
        let ms = 1 + i64::from(self.choices.below(about, 30));
        if ms == 30 && !is_timed {
            // Once in a while something takes long.
            ms + i64::from(self.choices.below(about, 3_000))
        } else {
            ms
        }
    }

    /// A response travels back to its reader, who may die meanwhile.
    pub async fn way_back(&self, ms: i64) {
        if !self.script.coarse.get() {
            self.kernel.sleep(ms).await;
        }
    }

    /// The instance that a new invocation runs on.
    pub fn any_instance(&self) -> (usize, Instance) {
        let instances = self.instances.borrow();
        let at = self
            .choices
            .below(Subject::Schedule, u32::try_from(instances.len()).expect("few")) as usize;
        (at, instances[at])
    }

    pub fn config(&self, program: Program) -> &'static Config {
        &self.setting.version(program).config
    }

    /// The provider behind an account.
    pub fn with_provider<T>(&self, scope: &str, work: impl FnOnce(&mut Model) -> T) -> T {
        let mut providers = self.providers.borrow_mut();
        work(providers.entry(scope.to_owned()).or_insert_with(provider::model))
    }

    /// An operator, or the world, writes.
    pub fn operator(&self, sql: &'static str, args: Vec<libsql::Value>) {
        use sealpost::ports::database::{Statement, Transaction};
        self.store
            .execute(&Transaction::write(vec![Statement::new(sql, args)]))
            .unwrap_or_else(|_| panic!("the operator's own statement runs: {sql}"));
        let who = Who {
            role: Role::Operator,
            invocation: 0,
            skew: 0,
        };
        self.oracle.committed(who, self.now(), &self.store);
    }

    /// Suppresses an address from now on.
    pub fn suppress(&self, to: &str) {
        let hash = hash_of(self.config(Program::First), to);
        self.oracle.suppressed_by_hand(&hash);
        self.note(|| format!("operator suppresses {to}"));
        self.oracle.report().event("operator: recipient suppressed");
        self.operator(
            "INSERT INTO suppressions (recipient_hash, family, reason, created_at) VALUES (?1, '*', 'complained', ?2)
             ON CONFLICT DO NOTHING",
            vec![hash.clone().into(), self.now().into()],
        );
    }

    /// Pauses everything, or a family, for a while.
    pub fn pause(&self, scope: &'static str, ms: i64) {
        self.note(|| format!("operator pauses {scope} for {} s", ms / 1_000));
        self.oracle.report().event("operator: pause");
        self.operator(
            "INSERT INTO pauses (scope, reason, until, created_at) VALUES (?1, 'operator', ?2, ?3) ON CONFLICT DO NOTHING",
            vec![scope.into(), (self.now() + ms).into(), self.now().into()],
        );
    }
}
