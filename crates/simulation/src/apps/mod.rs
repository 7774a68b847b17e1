//! Runs with apps that hear what became of their mails: by endpoints, by the feed, or both. Beside the usual app there is a shop,
//! which may have an endpoint of its own and may be kept apart.
//!
//! All of it is drawn from a tape of its own, so the mails of a run fare the same with and without it.

mod feed;

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::LazyLock;

use sealpost::config::Config;
use sealpost::pipeline::app_events::webhook::{RunState, deliver_events};
use sealpost_testkit::config_with;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::choices::{Choices, Subject};
use super::faults::{OTHERS, Outage};
use super::oracle::{DAY_MS, Role, Routes, SOON_MS};
use super::people::give;
use super::ports::Worker;
use super::report::Invariant::E4;
use super::run::run_until;
use super::schedule::TICK_MS;
use super::sim::{Instance, Sim};

pub const ABOUT: Subject = Subject::Apps;
/// The second app's name and token.
pub const SHOP: &str = "shop";
/// The common endpoint and the shop's: address and secrets. The first is rotating its secret.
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
/// In how many of a thousand of those one endpoint hangs beside a healthy one, and nothing else is wrong.
const HANGING_PERMILLE: u32 = 200;
/// The subrequests of the webhook there: so few that the healthy endpoint needs several runs.
const HANGING_SUBREQUESTS: u32 = 10;
/// How long a run needs there to see that an endpoint hangs, in ms.
const NOTICED_MS: i64 = 1_000;
/// So many events are posted within [`SOON_MS`]. With the smallest budget, a run posts three in up to 180 ms, and after
/// 17 runs the rest waits for the next tick.
const SOON_EVENTS: usize = 30;
/// Awaits of such a run at which it may die.
const AWAITS: u32 = 10;
/// The quiet time leaves out ticks that would find no mail. While an event waits, their runs of the webhook come this often, in ms.
const SPARSE_TICK_MS: i64 = 10 * TICK_MS;

/// The apps of one run.
#[derive(Default)]
pub struct Apps {
    pub is_on: bool,
    pub routes: Routes,
    /// The webhook and the feed meet no fault, so they are held to their times.
    pub is_calm: bool,
    /// The endpoint that hangs during its outage, although the run is calm.
    pub hanging: Option<usize>,
    /// How many of a thousand posts meet a fault.
    pub fault_permille: u32,
    /// One endpoint is down for a while.
    pub outage: Option<(usize, Outage)>,
    /// The endpoints refuse the n-th event that they see, until somebody mends them.
    pub refuses: Cell<Option<usize>>,
    readers: RefCell<Vec<Rc<feed::Reader>>>,
}

impl Apps {
    pub fn draw(choices: &Choices) -> Self {
        if !choices.chance(ABOUT, RUNS_PERMILLE) {
            return Self::default();
        }
        let routes = Routes {
            has_endpoint: [choices.chance(ABOUT, 750), choices.chance(ABOUT, 400)],
            is_apart: choices.chance(ABOUT, 400),
        };
        let is_calm = choices.chance(ABOUT, 350);
        let outage = choices.chance(ABOUT, 300).then(|| {
            let from = i64::from(choices.below(ABOUT, 200_000));
            let until = from + choices.one(ABOUT, &[60_000, 600_000, 7_200_000, 72_000_000]);
            (choices.one(ABOUT, &[0, 1]), Outage { from, until })
        });
        let apps = Self {
            is_on: true,
            routes,
            is_calm,
            hanging: None,
            fault_permille: choices.one(ABOUT, &[0, 100, 500]) * u32::from(!is_calm),
            outage,
            refuses: Cell::new(choices.chance(ABOUT, 300).then(|| choices.below(ABOUT, 4) as usize)),
            readers: RefCell::default(),
        };
        if !choices.chance(ABOUT, HANGING_PERMILLE) {
            return apps;
        }
        let hanging = choices.one(ABOUT, &[0, 1]);
        Self {
            routes: Routes {
                has_endpoint: [true; 2],
                ..routes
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
            ..apps
        }
    }

    /// Adds their settings to a version's.
    pub fn configure(&self, config: &mut Config) {
        static ALL: LazyLock<Config> = LazyLock::new(|| {
            let hash = |token: &str| hex::encode(Sha256::digest(token));
            let [producer, shop]: [String; 2] = ["producer", SHOP].map(hash);
            let [(url, secrets), (own_url, own)] = ENDPOINTS;
            config_with(&[
                ("PRODUCER_TOKENS", &format!("{producer},{SHOP}:{shop}")),
                ("PRODUCER_RULES", &format!("{SHOP}: mails=own")),
                ("APP_WEBHOOK_URL", &format!("{url},{SHOP}:{own_url}")),
                (
                    "APP_WEBHOOK_SECRETS",
                    &format!("{},{SHOP}:{}", secrets.join(","), own[0]),
                ),
            ])
        });
        if !self.is_on {
            return;
        }
        config.producers.clone_from(&ALL.producers);
        if self.routes.is_apart {
            config.apps.clone_from(&ALL.apps);
        }
        let endpoints = ALL.app_endpoints.iter().zip(self.routes.has_endpoint);
        config.app_endpoints = endpoints.filter(|(_, has)| *has).map(|(one, _)| one.clone()).collect();
    }

    fn has_webhook(&self) -> bool {
        self.routes.has_endpoint.contains(&true)
    }
}

/// The configuration for a caller's request, which may be the shop's. Callers share their facts, so it records with the common keys,
/// as it did before it was kept apart.
pub fn config_of_caller(worker: &Worker) -> Config {
    let (sim, mut config) = (&worker.sim, worker.config());
    if !sim.apps.is_on || !sim.choices.chance(ABOUT, 400) {
        return config;
    }
    sim.oracle.is_the_shop(worker.who);
    config.apps.clear();
    config.for_app(SHOP)
}

pub fn start(sim: &Rc<Sim>) {
    if !sim.apps.is_on {
        return;
    }
    sim.oracle.apps_listen(sim.apps.routes);
    feed::start(sim);
    if !sim.apps.has_webhook() {
        return;
    }
    // Otherwise the webhook is new, and its first run comes after its first events.
    if sim.choices.chance(ABOUT, 500) {
        wake(sim);
    }
    let world = Rc::clone(sim);
    sim.kernel.spawn(0, async move {
        loop {
            world.kernel.sleep(SPARSE_TICK_MS).await;
            if world.quiet.get() && world.oracle.awaits_events(i64::MAX, world.now()) {
                wake(&world);
            }
        }
    });
}

/// Starts a run of the webhook, as the platform's handlers do after their own work.
pub fn wake(sim: &Rc<Sim>) {
    if !sim.apps.has_webhook() {
        return;
    }
    run(sim, RunState::default());
    // The events of a crowd take several runs.
    if sim.apps.is_calm && sim.setting.crowd == 0 {
        let (world, started) = (Rc::clone(sim), sim.now());
        sim.kernel.spawn(0, async move {
            let hanging = world.apps.hanging;
            let may_wait = world
                .oracle
                .unposted(started, hanging)
                .len()
                .saturating_sub(SOON_EVENTS);
            world.kernel.sleep(SOON_MS + hanging.map_or(0, |_| NOTICED_MS)).await;
            world.oracle.report().checked(E4);
            if let Some(late) = world.oracle.unposted(started, hanging).get(may_wait) {
                world.oracle.violation(E4, format!("{late} is not posted in time"));
            }
        });
    }
}

fn any_instance(sim: &Sim) -> Instance {
    sim.choices.one(ABOUT, &sim.instances.borrow())
}

fn run(sim: &Rc<Sim>, before: RunState) {
    let instance = any_instance(sim);
    let worker = Worker::new(sim, Role::Webhook, instance);
    let invocation = worker.who.invocation;
    let dies_in = sim.mix_for(Role::Webhook).and_then(|mix| {
        sim.choices
            .chance(ABOUT, mix.death_permille)
            .then(|| sim.choices.below(ABOUT, AWAITS) + 1)
    });
    let world = Rc::clone(sim);
    let on_death: Box<dyn FnOnce()> = Box::new(move || {
        world.counted(OTHERS[0]);
        world.oracle.report().event("app: a run of the webhook died");
        world.note(|| format!("#{invocation} dies"));
    });
    let group = if sim.apps.is_calm { 0 } else { instance.group };
    sim.kernel.spawn_mortal(group, dies_in, Some(on_death), async move {
        let (sim, mut config) = (&worker.sim, worker.config());
        if sim.apps.hanging.is_some() {
            config.timing.subrequest_budget = HANGING_SUBREQUESTS;
        }
        let start_next = async |next| {
            sim.oracle.report().event("app: a run started the next");
            run(sim, next);
        };
        deliver_events(&worker, &config, before, start_next).await;
    });
}

/// When all is quiet, time runs on until every event has arrived or had its day. Then the readers catch up.
pub fn end(sim: &Rc<Sim>) {
    let began = sim.now();
    for _ in 0..2 * DAY_MS / SPARSE_TICK_MS {
        if !sim.oracle.awaits_events(began, sim.now()) {
            break;
        }
        run_until(sim, sim.now() + SPARSE_TICK_MS);
    }
    sim.oracle.events_arrived(began);
    send_again(sim);
    feed::end(sim);
    sim.oracle.rows_for_apps(&sim.store);
}

/// The endpoint is mended, and an operator sends again what it has refused for a day.
fn send_again(sim: &Rc<Sim>) {
    let Some(id) = sim.oracle.long_refused(sim.now()) else {
        return;
    };
    sim.apps.refuses.take();
    let (world, order) = (Rc::clone(sim), json!({ "event": id }));
    sim.kernel.spawn(0, async move {
        let path = "/v1/webhook/retry".to_owned();
        give(&world, "app: an operator sent an event again", path, &order, &[]).await;
    });
    // A clock that is behind finds it due only after the next tick.
    run_until(sim, sim.now() + TICK_MS);
    wake(sim);
    run_until(sim, sim.now() + TICK_MS);
    sim.oracle.was_sent_again(&id);
}
