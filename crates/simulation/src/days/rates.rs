//! Whether the rate of bounces or complaints really is too high, judged by what the provider has reported.

use std::collections::BTreeSet;

use super::aftermath::Step;
use super::concern::Alarm;
use super::day::{DAY_MS, MIDNIGHT_MS};
use super::record::Record;

// The manual names these figures. Resend may stop an account a little above them.
const BOUNCES_PER_10_000: usize = 300;
const BOUNCES_MIN: usize = 3;
const COMPLAINTS_PER_10_000: usize = 6;
const COMPLAINTS_MIN: usize = 2;
const SENT_MIN: usize = 50;
/// In UTC days, with the present one.
const PERIODS_DAYS: [i64; 2] = [2, 7];

/// Whether this is the alarm of a rate, and that rate was too high when it was posted.
pub fn is_true(record: &Record, alarm: &Alarm) -> bool {
    let (is_meant, per_10_000, mails_min): (fn(&Step) -> bool, _, _) = match alarm.code.as_str() {
        "bounces_high" => (
            |step| matches!(step, Step::Bounced { .. }),
            BOUNCES_PER_10_000,
            BOUNCES_MIN,
        ),
        "complaints_high" => (|step| *step == Step::Complained, COMPLAINTS_PER_10_000, COMPLAINTS_MIN),
        _ => return false,
    };
    let next_midnight = alarm.at + DAY_MS - (alarm.at - MIDNIGHT_MS).rem_euclid(DAY_MS);
    PERIODS_DAYS.into_iter().any(|days| {
        let period = next_midnight - days * DAY_MS..alarm.at;
        let is_sent = |number: &usize| record.sealpost.left_at(*number).is_some_and(|at| period.contains(&at));
        let sent = Vec::from_iter((0..record.day.mails.len()).filter(is_sent));
        let is_hit =
            |number: &&usize| (record.heard(**number).iter()).any(|(at, step)| *at < alarm.at && is_meant(step));
        let hit = sent.iter().filter(is_hit).count();
        sent.len() >= SENT_MIN && hit >= mails_min && hit * 10_000 >= sent.len() * per_10_000
    })
}

/// The posted alarms, without the first for each rate that really was too high.
pub fn other_alarms(record: &Record) -> impl Iterator<Item = &Alarm> {
    let mut posted = BTreeSet::new();
    (record.reports.alarms.iter()).filter(move |alarm| !(is_true(record, alarm) && posted.insert(&alarm.code)))
}
