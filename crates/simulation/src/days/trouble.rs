//! When users would say that there is trouble, and the minutes in which `/health` says otherwise.

use std::ops::Range;

use super::breach::Breach;
use super::day::{Failure, Family, Fault, MINUTE_MS, Mail, SECOND_MS, seconds};
use super::excuses::primary_calls;
use super::project::rules_of;
use super::record::Record;

/// How soon the team must know that trouble has begun or ended: by the first tick within three minutes.
pub const REPORTED_WITHIN_MS: i64 = 3 * MINUTE_MS + 15_000;
/// A mail that is accepted later than this is late.
pub const LATE_AFTER_MS: i64 = MINUTE_MS;
/// One person's trouble may be that of their address.
const DIFFERENT_PEOPLE: usize = 2;

/// A downtime, or a mistake in the set-up.
pub struct LastingFault {
    /// When the team must know of it, if it has met enough mails and lasts that long.
    pub known_by: Option<i64>,
    pub fixed_at: i64,
    /// From when a check or a mail could show that it is over. Silence does not.
    pub proved_at: Option<i64>,
}

impl LastingFault {
    pub fn of(record: &Record) -> Option<Self> {
        let day = &record.day;
        let time = day.downtime().or(day.mistake.map(|(_, fixed_at)| 0..fixed_at))?;
        let is_concerned =
            |mail: &&Mail| !day.refuses_address(mail) && (day.mistake.is_none() || mail.family == Family::Invoice);
        let mails = || day.mails.iter().filter(is_concerned);
        let met = mails().filter(|mail| !mail.family.is_bulk() && time.contains(&mail.asked_at));
        let mut met_at = Vec::from_iter(met.map(|mail| mail.asked_at));
        met_at.sort_unstable();
        // Where health checks cannot see the fault, it begins with the second person's mail and ends with the next
        // accepted one.
        let checks_tell = day.mistake.is_none() && !matches!(day.fault, Fault::Outage(_, Failure::MailsOnly));
        // Behind a fallback, the first person has their mail.
        let people = if checks_tell && day.fallback.is_none() {
            1
        } else {
            DIFFERENT_PEOPLE
        };
        let known_by = met_at.get(people - 1).map(|at| {
            let is_busy = at - met_at[0] <= LATE_AFTER_MS;
            REPORTED_WITHIN_MS + if is_busy { met_at[0] } else { *at }
        });
        let success = primary_calls(record)
            .find(|call| call.at >= time.end && call.delivers() && is_concerned(&&day.mails[call.mails[0]]));
        Some(Self {
            known_by: known_by.filter(|at| *at < time.end),
            fixed_at: time.end,
            proved_at: checks_tell.then_some(time.end).or(success.map(|call| call.at)),
        })
    }
}

fn acceptances(record: &Record) -> impl DoubleEndedIterator<Item = i64> {
    let calls = record.sealpost.calls.iter();
    calls.filter(|call| call.delivers()).map(|call| call.at)
}

/// Whether different people have been without their mails for minutes, in which nobody got one. A mail that never left
/// counts while the quota is used up.
fn has_stalled(record: &Record, at: i64) -> bool {
    let flowed_at = acceptances(record)
        .rfind(|accepted_at| *accepted_at <= at)
        .unwrap_or(-1);
    let limit = record.day.limit_at(at);
    let is_used_up = limit.is_quota() && limit.is_reached(primary_calls(record), at, 1);
    let waiting = record.day.wanted().filter(|(number, mail)| {
        (flowed_at + 1..at - REPORTED_WITHIN_MS).contains(&mail.asked_at)
            && (is_used_up || record.sealpost.left_at(*number).is_some())
    });
    waiting.count() >= DIFFERENT_PEOPLE
}

/// The times in which somebody was kept waiting, or the set-up was wrong.
fn bad_times(record: &Record) -> Vec<Range<i64>> {
    let day = &record.day;
    let proved_at = LastingFault::of(record)
        .and_then(|fault| fault.proved_at)
        .unwrap_or(i64::MAX);
    let denied = (day.mails.iter().copied().enumerate()).filter(|(_, mail)| day.denies_address(mail));
    let waits = day.wanted().chain(denied.clone()).map(|(number, mail)| {
        let next_success = || {
            let successes = acceptances(record).chain([proved_at]);
            successes.filter(|at| *at > mail.asked_at).min().unwrap_or(i64::MAX)
        };
        mail.asked_at..record.sealpost.left_at(number).unwrap_or_else(next_success)
    });
    // A mail to a good address that the server keeps putting off waits until it expires, or for the rest of the day.
    let put_off = denied.filter_map(|(number, mail)| {
        let (ending, lifetime_s) = (&record.endings[number], rules_of(day, mail.family).expires_after_s);
        let until = lifetime_s.map_or(i64::MAX, |seconds| mail.asked_at + i64::from(seconds) * SECOND_MS);
        (ending.is_open() || ending.state == "expired").then_some(mail.asked_at..until)
    });
    let mut times = Vec::from_iter(
        waits
            .chain(put_off)
            .filter(|wait| wait.end - wait.start > LATE_AFTER_MS),
    );
    times.extend(day.downtime().filter(|_| matches!(day.fault, Fault::RefusesLogin(_))));
    let first_mistake = day.mails.iter().find(|mail| day.meets_mistake(mail));
    times.extend(first_mistake.map(|mail| mail.asked_at..proved_at));
    times
}

pub fn falsely_ok(record: &Record) -> Option<Breach> {
    let fault = LastingFault::of(record).filter(|_| record.day.fallback.is_none());
    let broken = fault
        .and_then(|fault| Some(fault.known_by?..fault.fixed_at))
        .unwrap_or_default();
    let times = record.reports.ok_at.iter().copied();
    minutes(
        record,
        "ok",
        times.filter(|at| broken.contains(at) || has_stalled(record, *at)),
    )
}

pub fn falsely_troubled(record: &Record) -> Option<Breach> {
    let bad_times = bad_times(record);
    let has_reason = |at: i64| {
        bad_times
            .iter()
            .any(|time| time.start <= at && at - REPORTED_WITHIN_MS <= time.end)
    };
    let mut wrong = record
        .reports
        .troubles
        .iter()
        .filter(|(at, _)| !has_reason(*at))
        .peekable();
    let (_, code) = *wrong.peek()?;
    minutes(record, code, wrong.map(|(at, _)| *at))
}

fn minutes(record: &Record, status: &str, mut requests: impl Iterator<Item = i64>) -> Option<Breach> {
    let first = seconds(requests.next()?);
    let minutes = (1 + requests.count()) * usize::from(record.day.monitor_interval_minutes());
    Some(Breach::counted(
        minutes,
        format!("it said {status} for {minutes} min, first at {first} s"),
    ))
}
