//! Generates simulated mails with time constraints: send windows relative to `businessAt` (the time of the business
//! event, such as a charge), delays and quiet hours. Many runs begin near a daylight saving change.
//!
//! Each mail is described by a *fact*, which holds its intent and the times at which it may be sent. Those times are
//! computed here with the `jiff` library, independently of the Worker, so that the Worker can be checked against them.

use jiff::Timestamp;
use jiff::tz::TimeZoneDatabase;
use sealpost::mail::family::Family;
use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use super::choices::{Choices, RandomStream};
use super::plan::{Fact, MARKER, START_MS};

const MINUTE: i64 = 60_000;
const HOUR: i64 = 60 * MINUTE;

/// A family with quiet hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct QuietFamily {
    name: &'static str,
    /// Their start and end, in minutes since midnight.
    hours: (u16, u16),
    /// The time zone for intents that name none.
    default_zone: &'static str,
}

/// From nine in the evening to seven in the morning.
pub const NIGHT: (u16, u16) = (21 * 60, 7 * 60);
const NIGHT_FAMILY: QuietFamily = QuietFamily {
    name: "campaign",
    hours: NIGHT,
    default_zone: "UTC",
};
/// This family is quiet from 01:15 to 01:45, which occurs twice when clocks go back.
const SHORT_FAMILY: QuietFamily = QuietFamily {
    name: "application_decision",
    hours: (75, 105),
    default_zone: "America/New_York",
};
/// A family with a send window, and that window's offsets from `businessAt` in ms.
const WINDOW_FAMILY: &str = "renewal_notice";
const WINDOW_OPENS_MS: i64 = -72 * HOUR;
const WINDOW_CLOSES_MS: i64 = -24 * HOUR;

/// Start times of runs, each with the zone and family whose quiet hours are about to begin or end. The first is the
/// default.
const STARTS: [(&str, &str, QuietFamily); 9] = [
    ("2026-01-01T00:00:00Z", "UTC", NIGHT_FAMILY),
    // Nine in the evening before the clock goes forward, and seven in the morning after it did.
    ("2026-03-08T01:55:00Z", "America/New_York", NIGHT_FAMILY),
    ("2026-03-29T04:55:00Z", "Europe/Berlin", NIGHT_FAMILY),
    // The same when it goes back.
    ("2026-11-01T00:55:00Z", "America/New_York", NIGHT_FAMILY),
    ("2026-10-25T05:55:00Z", "Europe/Berlin", NIGHT_FAMILY),
    // Just before 01:15: both occurrences on the night when clocks go back, and on the night when they go forward.
    ("2026-11-01T05:10:00Z", "America/New_York", SHORT_FAMILY),
    ("2026-11-01T06:10:00Z", "America/New_York", SHORT_FAMILY),
    ("2026-03-08T06:10:00Z", "America/New_York", SHORT_FAMILY),
    // A zone whose offset is 5 hours and 45 minutes.
    ("2026-06-01T15:10:00Z", "Asia/Kathmandu", NIGHT_FAMILY),
];

/// Further zones, for mails that do not use the run's zone.
const ZONES: [&str; 4] = ["Australia/Lord_Howe", "Asia/Calcutta", "Europe/Kiev", "US/Pacific"];

/// The times at which a mail may be sent. `opens` and `closes` bound its window, in Unix ms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Times {
    pub opens: Option<i64>,
    pub closes: Option<i64>,
    /// Quiet hours: their start and end in minutes since midnight, and their time zone.
    pub quiet: Option<(u16, u16, &'static str)>,
}

/// A run's start time, with the zone and family that it was chosen for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    pub at: i64,
    zone: &'static str,
    family: QuietFamily,
}

impl Start {
    /// Draws a start: a random entry of `STARTS` in half of the runs (chances are out of 1,000), else the default.
    pub fn draw(choices: &Choices) -> Self {
        let (at, zone, family) = if choices.chance(RandomStream::Times, 500) {
            choices.one(RandomStream::Times, &STARTS)
        } else {
            STARTS[0]
        };
        let at = at.parse::<Timestamp>().expect("a time").as_millisecond();
        // The default entry must agree with the start time that other modules assume.
        assert!(zone != "UTC" || at == START_MS);
        Self { at, zone, family }
    }

    /// Draws up to three facts with time constraints, numbered from 100.
    pub fn facts(self, choices: &Choices) -> Vec<Fact> {
        let count = if choices.chance(RandomStream::Times, 500) {
            1 + choices.below(RandomStream::Times, 3)
        } else {
            0
        };
        (0..count).map(|number| self.fact(choices, 100 + number)).collect()
    }

    /// Draws a fact with quiet hours, a delay or a send window.
    fn fact(self, choices: &Choices, number: u32) -> Fact {
        let stream = RandomStream::Times;
        match choices.below(stream, 8) {
            0..=3 => self.fact_with_quiet_hours(choices, number, self.family),
            4 => self.fact_with_quiet_hours(choices, number, NIGHT_FAMILY),
            5 => {
                let mut fact = Fact::new(number, "notice");
                fact.set_field("delay", &json!(choices.below(stream, 300_000)));
                fact
            }
            _ => self.renewal_notice(choices, number),
        }
    }

    /// A fact with quiet hours. The family's default zone applies if the intent names none.
    fn fact_with_quiet_hours(self, choices: &Choices, number: u32, family: QuietFamily) -> Fact {
        let mut fact = Fact::new(number, family.name);
        let (from, until) = family.hours;
        let zone = match choices.below(RandomStream::Times, 10) {
            0..=6 => Some(self.zone),
            7..=8 => Some(choices.one(RandomStream::Times, &ZONES)),
            _ => None,
        };
        match zone {
            Some(zone) => fact.set_field("timeZone", &json!(zone)),
            None => fact.remove_field("timeZone"),
        }
        let zone = zone.unwrap_or(family.default_zone);
        fact.times.quiet = Some((from, until, zone));
        // If quiet hours begin within the run's first 20 minutes, note when. Simulated apps often submit the mail just
        // before its `last_moment`, so that sending races that deadline.
        fact.last_moment = (self.at..self.at + 20 * MINUTE)
            .step_by(MINUTE as usize)
            .find(|at| is_quiet((from, until, zone), *at))
            .filter(|begins| *begins > self.at);
        fact
    }

    /// A renewal notice, which must be sent between three days and one day before the charge.
    fn renewal_notice(self, choices: &Choices, number: u32) -> Fact {
        let stream = RandomStream::Times;
        let charge = self.at
            + choices.one(
                stream,
                &[
                    // The window opens in three minutes, is open, closes soon, has closed.
                    72 * HOUR + 3 * MINUTE,
                    48 * HOUR,
                    24 * HOUR + 90_000,
                    24 * HOUR + 10 * MINUTE,
                    23 * HOUR,
                ],
            );
        let mut fact = Fact::new(number, WINDOW_FAMILY);
        fact.set_field("businessAt", &json!(Millis::new(charge).to_string()));
        let (mut opens, mut closes) = (charge + WINDOW_OPENS_MS, charge + WINDOW_CLOSES_MS);
        // Sometimes the intent narrows the family's window by a few minutes, with ISO 8601 offsets from the charge.
        if choices.chance(stream, 300) {
            fact.set_field("notBefore", &json!("-PT71H58M"));
            opens = opens.max(charge - 71 * HOUR - 58 * MINUTE);
        }
        if choices.chance(stream, 300) {
            fact.set_field("notAfter", &json!("-P1DT5M"));
            closes = closes.min(charge - 24 * HOUR - 5 * MINUTE);
        }
        (fact.times.opens, fact.times.closes) = (Some(opens), Some(closes));
        fact.last_moment = Some(closes);
        fact
    }
}

impl Fact {
    /// Removes a field from the fact's intent, and from the variant that reuses its key for a different mail.
    fn remove_field(&mut self, field: &str) {
        for intent in [&mut self.intent, &mut self.conflicting_intent] {
            if let Some(members) = intent.as_object_mut() {
                members.remove(field);
            }
        }
    }

    /// Sets a field in both of the fact's intents.
    fn set_field(&mut self, name: &str, value: &Json) {
        self.intent[name] = value.clone();
        self.conflicting_intent[name] = value.clone();
    }
}

/// Whether the fact's mail may be on its way when quiet hours begin. Those of `NIGHT_FAMILY` wait for a tick instead.
pub fn races_quiet_hours(fact: &Fact) -> bool {
    fact.family == SHORT_FAMILY.name && fact.last_moment.is_some()
}

/// Gives `SHORT_FAMILY` its quiet hours, and leaves other families unchanged.
pub fn set_quiet_hours(family: &mut Family) {
    if family.name == SHORT_FAMILY.name {
        (family.quiet_hours, family.time_zone) = (Some(SHORT_FAMILY.hours), Some(SHORT_FAMILY.default_zone));
    }
}

/// The deduplication key and template data for an intent of `SHORT_FAMILY` or `WINDOW_FAMILY`; `None` for others.
///
/// Personal data includes `MARKER`, a text that the simulation searches for to detect leaks.
pub fn content(family: &str, name: &str) -> Option<Json> {
    let intent = match family {
        _ if family == SHORT_FAMILY.name => json!({ "key": { "applicationId": name, "decision": "accepted" },
            "data": { "company": "Example", "programme": "it", "applicantName": format!("{MARKER} Eve"),
                "decision": "accepted" } }),
        WINDOW_FAMILY => json!({ "key": { "subscriptionId": name, "periodStart": "p", "kind": "first" },
            "data": { "company": "Example", "customerName": format!("{MARKER} Eve"), "plan": "Pro",
                "renewsOn": "soon", "amount": "9 EUR", "manageUrl": "https://example.org/manage" } }),
        _ => return None,
    };
    Some(intent)
}

/// Whether the wall clock shows a quiet time.
pub fn is_quiet((from, until, zone): (u16, u16, &str), at: i64) -> bool {
    let zone = TimeZoneDatabase::bundled().get(zone).expect("a zone");
    let time = zone
        .to_datetime(Timestamp::from_millisecond(at).expect("a time"))
        .time();
    let minute = u16::try_from(time.hour()).expect("an hour") * 60 + u16::try_from(time.minute()).expect("a minute");
    if from <= until {
        (from..until).contains(&minute)
    } else {
        minute >= from || minute < until
    }
}
