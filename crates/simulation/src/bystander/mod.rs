//! Runs about the two sides of a guard: the mail that it must stop, and the wanted mail beside it. One app sends sign-in codes,
//! ordinary mail and mailings. A tick comes every minute, and no operator helps.
//!
//! - B1: A good code goes out within seconds while a provider would take it.
//! - B2: A guard loses no good mail. An account at its limit raises an alarm, and is not hammered.
//!
//! Some of these runs have all the usual faults as well. They are held to every promise but these two.

mod app;
pub mod refusals;
mod troubles;

use refusals::Refusals;
use sealpost_testkit::mix;
pub use troubles::play;

use super::choices::{Choices, Subject};
use super::fallback::{Fallback, PROVIDERS};
use super::faults::Mix;
use super::limits::Stage;
use super::rate_limited::Buckets;
use super::schedule::TICK_MS;
use super::setting::{Profile, Program, START_MS, Setting};
use super::urgent::Urgency;

const ABOUT: Subject = Subject::Bystander;
/// Any number picks one run in ten. With this one, the seeds of other bugs in `planted/seen.txt` are not among them.
const SALT: u64 = 3_366;
/// The family of the codes, which is urgent here, and that of the mailings.
const CODES: &str = "notice";
const MAILINGS: &str = "announcement";
/// The codes' `expires_after`, and their `max_per_recipient` in an hour.
const EXPIRES_AFTER_S: u32 = 600;
const CODES_PER_PERSON: u32 = 10;
/// The app's `per_day`, where it has one. A tenth of it is one code.
const PER_DAY: u32 = 10;
/// A run begins so many ticks before midnight.
const EVENING_TICKS: i64 = 5;

/// What goes on beside the good codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trouble {
    Junk,
    /// A mail server refuses one of a mail's recipients.
    PartlyJunk,
    Loop,
    Mailing,
    HourlyLimit,
}

/// What such a run is about.
#[derive(Clone, Debug)]
pub struct Bystander {
    trouble: Trouble,
    has_faults: bool,
    pub refusals: Refusals,
}

/// The setting of such a run, if this is one. That is drawn from a tape of its own.
pub fn setting(choices: &Choices) -> Option<Setting> {
    if mix(u64::from(choices.below(ABOUT, 1_000_000)) * SALT) % 10 < 9 {
        return None;
    }
    let trouble = match choices.below(ABOUT, 12) {
        0..6 => Trouble::Junk,
        6 => Trouble::PartlyJunk,
        7 => Trouble::Loop,
        8 | 9 => Trouble::Mailing,
        _ => Trouble::HourlyLimit,
    };
    let profile = match trouble == Trouble::PartlyJunk {
        true => Profile::Smtp,
        false => choices.one(ABOUT, &[Profile::Smtp, Profile::Binding, Profile::Ses, Profile::Usual]),
    };
    let others = Vec::from_iter(PROVIDERS.into_iter().filter(|other| *other != profile.provider()));
    let fallback = choices.chance(ABOUT, 400).then(|| choices.one(ABOUT, &others));
    // An API refuses a mail for all its recipients or for none.
    let refuses_too = fallback.filter(|_| trouble == Trouble::Junk && choices.chance(ABOUT, 700));
    let per_day = (trouble == Trouble::Mailing && choices.chance(ABOUT, 800)).then_some(PER_DAY);
    let mut stage = Stage::new(0, Some((CODES_PER_PERSON, 3_600)), per_day);
    stage.expires_after_s = Some(EXPIRES_AFTER_S);
    Some(Setting {
        start_ms: START_MS - EVENING_TICKS * TICK_MS,
        programs: vec![Program::Last],
        instances: 2,
        skews: vec![0, choices.one(ABOUT, &[0, 0, -900, 900])],
        mix: Mix::draw(choices),
        rate_limit: choices.one(ABOUT, &[Buckets::AsTheProfile, Buckets::Defaults]),
        urgency: Urgency::NoticesAndReports,
        fallback: fallback.map(Fallback::steady).unwrap_or_default(),
        stages: vec![stage],
        bystander: Some(Bystander {
            trouble,
            has_faults: choices.chance(ABOUT, 250),
            refusals: Refusals::draw(choices, [Some(profile.provider()), refuses_too]),
        }),
        ..Setting::calm(profile, Vec::new())
    })
}
