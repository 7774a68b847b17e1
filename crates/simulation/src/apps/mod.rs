//! Simulated apps that receive events about their mails: by webhook, by polling the event feed, or both. Here "the
//! webhook" is the Worker's job that posts events, and an "endpoint" is the app's URL that receives them.
//!
//! Besides the default app there is a second one, the shop, which may have its own endpoint and may be isolated, so
//! that it sees only its own mails (`mails=own`). The oracle, the invariant checker, verifies that events arrive, and
//! that they are posted in time. A *tick* is one run of the Worker's cron job.
//!
//! Each run begins with a *fault phase*, in which faults are injected. A run with apps is of one of three sorts:
//!
//! - Faulty: posts fail and the webhook crashes at random. Events must arrive, but have no deadline.
//! - Calm (`is_calm`): there are no such random faults, so events must also be posted in time.
//! - Calm with a `hanging` endpoint, which does not respond for a while. The other must still get its events in time.
//!
//! In all three, an endpoint may have a planned `outage`, and one event may be refused again and again.
//!
//! All random decisions here use a separate sequence, so enabling apps does not change what happens to a run's mails.

mod feed;

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::LazyLock;

use sealpost::config::Config;
use sealpost::pipeline::app_events::webhook::{RunState, deliver_events};
use sealpost_testkit::config_with;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::choices::{Choices, RandomStream};
use super::faults::{INVOCATION_CRASH, Outage};
use super::invariant::Invariant::EventsPostedInTime;
use super::kernel::NO_INSTANCE;
use super::oracle::{DAY_MS, Role, Routes, SOON_MS};
use super::people::post_operation;
use super::ports::Worker;
use super::run::run_until;
use super::schedule::TICK_MS;
use super::sim::{Instance, Sim};

pub const STREAM: RandomStream = RandomStream::Apps;
/// The second app's name and token.
pub const SHOP: &str = "shop";
/// Indexes into `ENDPOINTS`. The common endpoint is the one that is configured without an app's name.
const COMMON_ENDPOINT: usize = 0;
const SHOP_ENDPOINT: usize = 1;
/// The URL and signing secrets of the common endpoint and of the shop's. The first is rotating its secret.
pub const ENDPOINTS: [(&str, &[&str]); 2] = [
    (
        "https://app.example/hook",
        &[
            "whsec_YXBwLXNlY3JldC1vZi0yNC1ieXRlcy0x",
            "whsec_YXBwLXNlY3JldC1vZi0yNC1ieXRlcy0y",
        ],
    ),
    ("https://shop.example/hook", &["whsec_c2hvcC1zZWNyZXQtb2YtMjQtYnl0ZXMu"]),
];

/// How many of a thousand runs have such apps.
const RUNS_PERMILLE: u32 = 200;
/// How many of those runs in 1,000 have one hanging and one healthy endpoint, without other webhook faults.
const HANGING_PERMILLE: u32 = 200;
/// The webhook's subrequest budget in those runs. It is so low that the healthy endpoint needs several invocations.
const HANGING_SUBREQUESTS: u32 = 10;
/// How long the webhook needs to detect a hanging endpoint, in ms.
const HANG_DETECTION_MS: i64 = 1_000;
/// In a calm run, this many waiting events must be posted within [`SOON_MS`] (2 s) of the webhook's start.
///
/// An invocation that has used up its subrequests starts a successor. With the smallest budget, each posts three events
/// in up to 180 ms, so 30 events take 1.8 s.
const SOON_EVENTS: usize = 30;
/// An injected crash happens within this many awaits of a webhook invocation.
const CRASH_AWAITS_MAX: u32 = 10;
/// After the fault phase, idle ticks are skipped. While an event is pending, the webhook is started at this interval
/// instead.
const SPARSE_TICK_MS: i64 = 10 * TICK_MS;

/// The apps of one run.
#[derive(Default)]
pub struct Apps {
    /// Whether this run has apps that receive events.
    pub is_on: bool,
    /// Which endpoints are configured, and whether the shop is isolated.
    pub routes: Routes,
    /// Whether the webhook and the feed are exempt from random faults, so that their deadlines can be checked.
    pub is_calm: bool,
    /// The index of an endpoint that hangs during its outage, despite `is_calm`.
    pub hanging: Option<usize>,
    /// How many of a thousand posts meet a fault.
    pub fault_permille: u32,
    /// The index of an endpoint that is down for a while, and the period.
    pub outage: Option<(usize, Outage)>,
    /// The endpoints keep refusing the n-th distinct event until this is cleared.
    pub refused_event: Cell<Option<usize>>,
    readers: RefCell<Vec<Rc<feed::Reader>>>,
}

impl Apps {
    /// Randomly plans the apps of a run. Chances are out of 1,000, and times are in ms.
    pub fn draw(choices: &Choices) -> Self {
        if !choices.chance(STREAM, RUNS_PERMILLE) {
            return Self::default();
        }
        let routes = Routes {
            has_endpoint: [choices.chance(STREAM, 750), choices.chance(STREAM, 400)],
            is_shop_isolated: choices.chance(STREAM, 400),
        };
        let is_calm = choices.chance(STREAM, 350);
        let outage = choices.chance(STREAM, 300).then(|| {
            let from = i64::from(choices.below(STREAM, 200_000));
            let until = from + choices.one(STREAM, &[60_000, 600_000, 7_200_000, 72_000_000]);
            (
                choices.one(STREAM, &[COMMON_ENDPOINT, SHOP_ENDPOINT]),
                Outage { from, until },
            )
        });
        let fault_permille = choices.one(STREAM, &[0, 100, 500]);
        let apps = Self {
            is_on: true,
            routes,
            is_calm,
            hanging: None,
            fault_permille: if is_calm { 0 } else { fault_permille },
            outage,
            refused_event: Cell::new(choices.chance(STREAM, 300).then(|| choices.below(STREAM, 4) as usize)),
            readers: RefCell::default(),
        };
        if choices.chance(STREAM, HANGING_PERMILLE) {
            apps.with_hanging_endpoint(choices.one(STREAM, &[COMMON_ENDPOINT, SHOP_ENDPOINT]))
        } else {
            apps
        }
    }

    /// An app whose webhook always works.
    pub fn listening() -> Self {
        Self {
            is_on: true,
            routes: Routes {
                has_endpoint: [true, false],
                is_shop_isolated: false,
            },
            is_calm: true,
            ..Self::default()
        }
    }

    /// Configures both endpoints, turns random faults off, and makes one endpoint hang for the first ten minutes.
    fn with_hanging_endpoint(self, hanging: usize) -> Self {
        Self {
            routes: Routes {
                has_endpoint: [true; 2],
                ..self.routes
            },
            is_calm: true,
            hanging: Some(hanging),
            fault_permille: 0,
            outage: Some((
                hanging,
                Outage {
                    from: 0,
                    until: 600_000,
                },
            )),
            ..self
        }
    }

    /// Adds the apps' tokens, rules and endpoints to a configuration.
    pub fn configure(&self, config: &mut Config) {
        // Parse the settings once with every option on. Each run copies the parts that it uses.
        static ALL: LazyLock<Config> = LazyLock::new(|| {
            let hash = |token: &str| hex::encode(Sha256::digest(token));
            let [producer, shop]: [String; 2] = ["producer", SHOP].map(hash);
            let [(url, secrets), (shop_url, shop_secrets)] = ENDPOINTS;
            config_with(&[
                ("PRODUCER_TOKENS", &format!("{producer},{SHOP}:{shop}")),
                ("PRODUCER_RULES", &format!("{SHOP}: mails=own")),
                ("APP_WEBHOOK_URL", &format!("{url},{SHOP}:{shop_url}")),
                (
                    "APP_WEBHOOK_SECRETS",
                    &format!("{},{SHOP}:{}", secrets.join(","), shop_secrets[0]),
                ),
            ])
        });
        if !self.is_on {
            return;
        }
        config.app_tokens.clone_from(&ALL.app_tokens);
        if self.routes.is_shop_isolated {
            config.apps.clone_from(&ALL.apps);
        }
        let endpoints = ALL.app_endpoints.iter().zip(self.routes.has_endpoint);
        config.app_endpoints = endpoints.filter(|(_, has)| *has).map(|(one, _)| one.clone()).collect();
    }

    fn has_webhook(&self) -> bool {
        self.routes.has_endpoint.contains(&true)
    }
}

/// Returns the configuration for a request that submits mails. Some requests are attributed to the shop, at random.
///
/// Both apps submit the same mails, which must count as duplicates. An isolated app has separate idempotency keys, so
/// the shop's isolation is removed here.
pub fn config_of_caller(worker: &Worker) -> Config {
    let (sim, mut config) = (&worker.sim, worker.config());
    if !sim.apps.is_on || !sim.choices.chance(STREAM, 400) {
        return config;
    }
    sim.oracle.record_shop_invocation(worker.who);
    config.apps.clear();
    config.for_app(SHOP)
}

/// Starts the feed readers, and a task that keeps starting the webhook after the fault phase.
pub fn start(sim: &Rc<Sim>) {
    if !sim.apps.is_on {
        return;
    }
    sim.oracle.record_app_routes(sim.apps.routes);
    feed::start(sim);
    if !sim.apps.has_webhook() {
        return;
    }
    // Half of the runs start the webhook before any event exists. In the others, its first invocation finds events.
    if sim.choices.chance(STREAM, 500) {
        start_webhook(sim);
    }
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move {
        loop {
            world.kernel.sleep(SPARSE_TICK_MS).await;
            let made_at_any_time = i64::MAX;
            if world.faults_are_over.get() && world.oracle.awaits_events(made_at_any_time, world.now()) {
                start_webhook(&world);
            }
        }
    });
}

/// Starts the webhook, as the platform's handlers do after their own work.
pub fn start_webhook(sim: &Rc<Sim>) {
    if !sim.apps.has_webhook() {
        return;
    }
    spawn_webhook_invocation(sim, RunState::default());
    // Check the deadline, except with a large backlog of mails, whose events take longer.
    if sim.apps.is_calm && sim.plan.held_backlog_size == 0 {
        sim.kernel.spawn(check_posted_in_time(Rc::clone(sim), sim.now()));
    }
}

/// Checks the deadline of the events that were waiting when the webhook `started`, except those for a hanging endpoint.
///
/// For example, if 35 were waiting, `SOON_EVENTS` (30) must be posted by the deadline, and five may be left.
async fn check_posted_in_time(sim: Rc<Sim>, started: i64) {
    let unposted = || sim.oracle.unposted(started, sim.apps.hanging);
    let may_be_left = unposted().len().saturating_sub(SOON_EVENTS);
    let detection_ms = if sim.apps.hanging.is_some() {
        HANG_DETECTION_MS
    } else {
        0
    };
    sim.kernel.sleep(SOON_MS + detection_ms).await;
    sim.oracle.report().checked(EventsPostedInTime);
    let left = unposted();
    if left.len() > may_be_left {
        let late = &left[may_be_left];
        sim.oracle
            .report_violation(EventsPostedInTime, format!("{late} is not posted in time"));
    }
}

fn any_instance(sim: &Sim) -> Instance {
    sim.choices.one(STREAM, &sim.instances.borrow())
}

/// Runs one webhook invocation, which may crash or start a successor. `before` is its predecessor's state.
fn spawn_webhook_invocation(sim: &Rc<Sim>, before: RunState) {
    let instance = any_instance(sim);
    let worker = Worker::new(sim, Role::Webhook, instance);
    let invocation = worker.who.invocation;
    // In a calm run, the webhook crashes neither by itself nor with its instance.
    let (group, crashes_in) = if sim.apps.is_calm {
        (NO_INSTANCE, None)
    } else {
        (instance.task_group, sim.draw_crash(STREAM, CRASH_AWAITS_MAX))
    };
    let world = Rc::clone(sim);
    let on_crash: Box<dyn FnOnce()> = Box::new(move || {
        world.count_fault(INVOCATION_CRASH);
        world.oracle.report().count_situation("app: a run of the webhook died");
        world.note(|| format!("#{invocation} dies"));
    });
    sim.kernel
        .spawn_crashable(group, crashes_in, Some(on_crash), async move {
            let (sim, mut config) = (&worker.sim, worker.config());
            if sim.apps.hanging.is_some() {
                config.timing.subrequest_budget = HANGING_SUBREQUESTS;
            }
            let start_next = async |next| {
                sim.oracle.report().count_situation("app: a run started the next");
                spawn_webhook_invocation(sim, next);
            };
            deliver_events(&worker, &config, before, start_next).await;
        });
}

/// At the end of a run, waits until every event has arrived or was retried for a day. Then the feed readers catch up.
pub fn end(sim: &Rc<Sim>) {
    let began = sim.now();
    for _ in 0..2 * DAY_MS / SPARSE_TICK_MS {
        if !sim.oracle.awaits_events(began, sim.now()) {
            break;
        }
        run_until(sim, sim.now() + SPARSE_TICK_MS);
    }
    sim.oracle.check_events_arrived(began);
    send_again(sim);
    feed::end(sim);
    sim.oracle.check_no_unused_app_rows(&sim.store);
}

/// Repairs the endpoint, and has an operator resend the event that it refused for a day.
fn send_again(sim: &Rc<Sim>) {
    let Some(id) = sim.oracle.long_refused(sim.now()) else {
        return;
    };
    sim.apps.refused_event.take();
    let (world, operation) = (Rc::clone(sim), json!({ "event": id }));
    sim.kernel.spawn(async move {
        let path = "/v1/webhook/retry".to_owned();
        post_operation(&world, "app: an operator sent an event again", path, &operation, &[]).await;
    });
    // Wait a tick, because the event is not yet due on an instance whose clock is behind.
    run_until(sim, sim.now() + TICK_MS);
    start_webhook(sim);
    run_until(sim, sim.now() + TICK_MS);
    sim.oracle.check_resent_event_arrived(&id);
}
