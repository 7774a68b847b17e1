//! Runs with `FALLBACK_PROVIDER`: Resend and Cloudflare's binding stand in for each other, in all versions or in some. All other
//! faults go on. A last scene shows that mails move to the fallback and come back (F3).

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use sealpost::mail::providers::pause_scope;
use sealpost_provider_model::fault::{Fault, FaultKind};

use super::choices::{Choices, Subject};
use super::faults::provider_name;
use super::paced::Pace;
use super::report::Invariant::F3;
use super::run::settle;
use super::scenes::{state, wait};
use super::setting::{PLAIN_FAMILY, Profile, Program};
use super::sim::Sim;
use super::{recovery, schedule};

const ABOUT: Subject = Subject::Fallback;
/// How many of a thousand runs have a fallback. Few profiles send through the binding, so more of their runs have one.
const RUNS_PERMILLE: u32 = 150;
const BINDING_RUNS_PERMILLE: u32 = 350;
/// What an outage of one provider is made of. Each call meets one of its faults.
const OUTAGES: [&[FaultKind]; 6] = [
    &[FaultKind::InvalidKey, FaultKind::UnverifiedDomain],
    &[FaultKind::DailyQuota],
    &[FaultKind::InvalidKey, FaultKind::AcceptThenDrop],
    &[FaultKind::ServiceUnavailable, FaultKind::Stall],
    &[FaultKind::Refuse, FaultKind::InternalError],
    &[FaultKind::Refuse],
];
/// From the request until the fallback has a mail, in ms: a wait of 1 s that the queue may round up to 2 s, 2 s by which two clocks
/// differ, and 2 s for the calls at the slowest pace and the round trips.
const MOVED_MS: i64 = 6_000;
/// By how much two clocks differ at most, in ms.
const SKEW_MS: i64 = 2_000;
/// A tick removes a pause that nobody has probed this long after its end, in ms.
const FORGOTTEN_MS: i64 = 600_000;

/// Who has a fallback in one run, and what befalls one provider alone.
#[derive(Clone, Debug, Default)]
pub struct Fallback {
    /// Whether the first version has one, those beside it, and the last.
    versions: [bool; 3],
    /// How long the outage lasts. It begins with the run, when most mails make their first attempts.
    outage_ms: i64,
    /// The providers that the outage hits, and how.
    down: BTreeMap<&'static str, &'static [FaultKind]>,
    /// The provider that the run's other faults leave alone.
    pub spared: Option<&'static str>,
    /// The provider whose key is wrong in the last scene.
    locked_out: Cell<Option<&'static str>>,
}

impl Fallback {
    /// Drawn from a tape of its own.
    pub fn draw(choices: &Choices, profile: Profile) -> Self {
        let (permille, own, other) = match profile {
            Profile::Binding => (BINDING_RUNS_PERMILLE, "cloudflare", "resend"),
            Profile::Usual | Profile::Short | Profile::WindowZero | Profile::Paced | Profile::ShortWindow => {
                (RUNS_PERMILLE, "resend", "cloudflare")
            }
        };
        if !choices.chance(ABOUT, permille) {
            return Self::default();
        }
        let mut down = BTreeMap::from([(own, choices.one(ABOUT, &OUTAGES[..4]))]);
        down.extend(
            choices
                .chance(ABOUT, 600)
                .then(|| (other, choices.one(ABOUT, &OUTAGES))),
        );
        Self {
            outage_ms: choices.one(ABOUT, &[0, 60_000, 300_000, 1_800_000, 1_800_000]),
            down,
            versions: std::array::from_fn(|_| !choices.chance(ABOUT, 200)),
            spared: choices.chance(ABOUT, 400).then(|| choices.one(ABOUT, &[own, other])),
            locked_out: Cell::default(),
        }
    }

    pub const fn is_set_in(&self, program: Program) -> bool {
        self.versions[match program {
            Program::First => 0,
            Program::Changed | Program::RolledBack | Program::OtherAccount | Program::OtherProvider => 1,
            Program::Last | Program::LastOtherAccount => 2,
        }]
    }

    /// What a call to this provider meets, and none to the other.
    pub fn fault_of(&self, sim: &Sim, provider: &str) -> Option<(Fault, &'static str)> {
        let is_on = !sim.quiet.get() && sim.now() - sim.setting.start_ms < self.outage_ms;
        let kinds = self.down.get(provider).filter(|_| is_on);
        let wrong_key = (self.locked_out.get() == Some(provider)).then_some(FaultKind::InvalidKey);
        let kind = wrong_key.or(kinds.map(|kinds| sim.choices.one(ABOUT, kinds)))?;
        Some((Fault::once(kind), provider_name(kind)))
    }
}

/// Plays the scene if the last version has a fallback; whether it did. The key of the mails' own provider is wrong for a while, and
/// nobody lifts its pause: either a probe ends it, or a tick.
pub fn play(sim: &Rc<Sim>) -> bool {
    let fallback = &sim.setting.fallback;
    if !fallback.is_set_in(Program::Last) {
        return false;
    }
    let own = sim.config(Program::Last).providers.usual;
    let is_free = sim.store.pauses().is_empty() && sim.setting.pace == Pace::default() && !recovery::is_hindered(sim);
    sim.note(|| format!("the key of {own} is wrong"));
    fallback.locked_out.set(Some(own));
    sim.recovery.is_timed.set(true);
    let facts = state(sim, 950..953, PLAIN_FAMILY);
    wait(sim, MOVED_MS);
    sim.recovery.is_timed.set(false);
    if !is_free {
        settle(sim);
    }
    for fact in facts {
        sim.oracle.has_left(&fact.name, F3, "although the fallback works");
    }

    sim.note(|| format!("the key of {own} is mended"));
    fallback.locked_out.set(None);
    let paused_until = || sim.store.pauses().get(&pause_scope(own)).map(|pause| pause.until);
    wait(
        sim,
        paused_until().map_or(0, |until| until - sim.now()).max(0) + SKEW_MS,
    );
    if sim.choices.chance(ABOUT, 300) {
        wait(sim, FORGOTTEN_MS);
        schedule::fire(sim);
        wait(sim, schedule::TICK_MS);
    } else {
        let probe = state(sim, 953..954, PLAIN_FAMILY).remove(0);
        settle(sim);
        sim.oracle.has_left(&probe.name, F3, "although both providers work");
    }
    // Without the pause, F2 lets no mail go to the fallback.
    if paused_until().is_some() {
        sim.oracle
            .violation(F3, format!("{own} works again, and is still paused"));
    }
    true
}
