//! What the team is told on a day, and the promises about that.

use std::collections::BTreeSet;
use std::ops::Range;

use sealpost::ports::Clock as _;
use serde_json::Value as Json;

use super::address::Address;
use super::aftermath::Step;
use super::breach::Breach;
use super::clock::DayClock;
use super::concern::{Alarm, Missing};
use super::day::{Api, Failure, Family, Fault, MINUTE_MS, Mail, Provider, SECOND_MS, seconds};
use super::excuses::primary_calls;
use super::record::Record;
use super::trouble::{LATE_AFTER_MS, LastingFault, REPORTED_WITHIN_MS};
use super::views::Views;
use super::{arrival, growth, rates, results};

/// A day is good if no mail waits longer than this, unless it stands in a large job.
const HARMLESS_WAIT_MS: i64 = 90_000;
/// This alarm asks for decisions about single mails, so it is no part of a trouble's beginning or end.
const UNKNOWN_MAILS: &str = "outcomes_unknown";
/// Sealpost learns of an acceptance after the provider, and posts after it has counted. Both take less than this.
const LAG_MS_MAX: i64 = SECOND_MS;
/// A further post of an alarm comes with the first tick that is ten minutes after its last.
const GROUPED_MS: Range<i64> = 10 * MINUTE_MS..11 * MINUTE_MS + LAG_MS_MAX;

/// What the chat and an uptime monitor got, each with its time.
#[derive(Default)]
pub struct Reports {
    pub alarms: Vec<Alarm>,
    /// The entries of the posts' `ended`.
    pub ends: Vec<(i64, Json)>,
    /// The posts as a person reads them.
    pub posts: Vec<String>,
    /// The monitor's failed requests, and their codes.
    pub troubles: Vec<(i64, String)>,
    /// Its other requests.
    pub ok_at: Vec<i64>,
    /// What all views showed at each of them.
    pub views: Vec<Views>,
}

impl Reports {
    pub fn receive(&mut self, clock: &DayClock, post: &Json) {
        let at = clock.kernel.now();
        let list = |name: &str| post[name].as_array().into_iter().flatten();
        let text = |value: &Json| value.as_str().expect("a text").to_owned();
        self.alarms
            .extend(list("alarms").map(|alarm| Alarm::read(at, &text(&alarm["alarm"]), &text(&alarm["text"]))));
        self.ends.extend(list("ended").map(|end| (at, end.clone())));
        self.posts.push(format!("[{}]\n{}\n", clock.now(), text(&post["text"])));
    }

    /// Each post of an alarm, with the time until the post of its end. So a repetition adds to what it concerns.
    pub fn standing(&self) -> impl Iterator<Item = (&Alarm, Range<i64>)> {
        self.alarms.iter().map(|alarm| {
            let end = self
                .ends
                .iter()
                .find(|(at, end)| *at > alarm.at && end["alarm"] == alarm.code);
            (alarm, alarm.at..end.map_or(i64::MAX, |(at, _)| *at))
        })
    }

    /// The same, where a post that had to wait ten minutes for the last one of its alarm counts from that one.
    pub fn standing_grouped(&self) -> impl Iterator<Item = (&Alarm, Range<i64>)> {
        self.standing().map(|(alarm, time)| {
            let last = self.standing().find(|(last, stood)| {
                last.code == alarm.code && stood.end == time.end && GROUPED_MS.contains(&(alarm.at - last.at))
            });
            (alarm, last.map_or(time.start, |(last, _)| last.at)..time.end)
        })
    }

    pub fn standing_at(&self, at: i64) -> impl Iterator<Item = &str> {
        self.standing()
            .filter_map(move |(alarm, time)| time.contains(&at).then_some(alarm.code.as_str()))
    }

    /// The longest part of this time in which no posted alarm stood that concerns this mail.
    pub fn longest_silence_ms(&self, mail: &Missing, time: Range<i64>) -> i64 {
        let (mut silent_from, mut longest) = (time.start, 0);
        for (_, stood) in self.standing_grouped().filter(|(alarm, _)| alarm.concerns(mail)) {
            longest = longest.max(stood.start.min(time.end) - silent_from);
            silent_from = silent_from.max(stood.end.min(time.end));
        }
        longest.max(time.end - silent_from)
    }

    pub fn awaits_end(&self) -> bool {
        self.standing_at(i64::MAX - 1).any(|code| code != UNKNOWN_MAILS)
    }

    pub fn cell(&self) -> Option<String> {
        let mut codes = Vec::from_iter(self.alarms.iter().map(|alarm| format!("`{}`", alarm.code)));
        codes.sort();
        codes.dedup();
        (!codes.is_empty()).then(|| codes.join(", "))
    }
}

// A day on which every mail leaves within 90 seconds must raise no alarm, and `/health` must stay ok. The exceptions
// are a refused login, unexplained refusals for several people, a lasting fault that a fallback hides, mail that does
// not arrive, and a rate that is too high.
pub fn needless_alarm(record: &Record) -> Option<Breach> {
    let (day, reports) = (&record.day, &record.reports);
    let is_in_time = day.wanted().all(|(number, mail)| {
        let is_prompt =
            |at: i64| at - mail.asked_at <= HARMLESS_WAIT_MS || (mail.family.is_bulk() && day.fault == Fault::None);
        let is_dropped = matches!(record.heard(number).last(), Some((_, Step::Dropped)));
        record.endings[number].state == "sent" && record.sealpost.left_at(number).is_some_and(is_prompt) && !is_dropped
    });
    // The reply of a mail server's filter blames no address.
    let is_filtered = |mail: &Mail| mail.address == Address::Filtered && day.denies_address(mail);
    let is_in_time = is_in_time && !day.mails.iter().any(is_filtered);
    // Refusals of the login, or of everybody without a reason, are reported at once. A fallback hides a long outage or
    // a full quota from the recipients, but not from the team.
    let needs_nobody = match &day.fault {
        Fault::RefusesLogin(_) | Fault::FailsSomeNotices(..) => false,
        Fault::Outage(_, Failure::MailsOnly) if day.provider == Provider::Smtp || day.fallback.is_some() => false,
        Fault::Outage(time, _) => day.fallback.is_none() || time.end - time.start < MINUTE_MS,
        Fault::None | Fault::Slow(_) | Fault::ThrottlesOnce(_) | Fault::FailsOnce(..) => {
            day.mistake.is_none() && (day.fallback.is_none() || !day.limit.is_quota())
        }
    };
    let posted = rates::other_alarms(record)
        .next()
        .map(|alarm| (alarm.at, alarm.code.clone()));
    let (at, code) = posted.or(reports.troubles.first().cloned())?;
    // Even a mail to a mistyped address may end so.
    let has_unknown = record.endings.iter().any(|ending| ending.state == "unknown");
    (is_in_time && needs_nobody && !has_unknown && !arrival::is_trouble(record) && !results::is_trouble(record))
        .then(|| Breach::counted(1, format!("{code} at {} s", seconds(at))))
}

/// Whether the alarm came before the downtime, when the provider had refused at least six addresses and half of all. It
/// is then neither the downtime's post nor a second one.
fn is_about_refused_addresses(record: &Record, alarm: &Alarm) -> bool {
    let day = &record.day;
    let mails = || day.mails.iter().filter(|mail| mail.asked_at < alarm.at);
    let refused = || mails().filter(|mail| day.refuses_address(mail)).count();
    day.downtime().is_some_and(|time| alarm.at < time.start) && results::are_half(refused(), mails().count())
}

/// The posted ends, without those of the alarms about refused addresses.
fn ends_of_fault(record: &Record) -> Vec<&(i64, Json)> {
    let is_other = |(at, end): &(i64, Json)| {
        let mut standing = record.reports.standing();
        standing.any(|(alarm, time)| {
            time.end == *at && end["alarm"] == alarm.code && is_about_refused_addresses(record, alarm)
        })
    };
    Vec::from_iter(record.reports.ends.iter().filter(|end| !is_other(end)))
}

// An outage, a refused key or a mistake in the set-up must get one post at its beginning and one at its end, each by
// the first tick within three minutes. The only other posts allowed are those of `outcomes_unknown`, for mails that
// need a decision, and of an alarm that has grown.
pub fn missed_alarm(record: &Record) -> Option<Breach> {
    let (day, reports) = (&record.day, &record.reports);
    let Some(fault) = LastingFault::of(record) else {
        return growth::needless_repetition(record).filter(|_| day.has_events() || day.mishap.is_some());
    };
    let deadline = fault.known_by.unwrap_or(i64::MAX);
    // Nobody need decide about a code or a link that has run out by then.
    let needs_decision = day.mails.iter().zip(&record.endings).any(|(mail, ending)| {
        ending.state == "unknown" && (day.api == Api::Emails || !matches!(mail.family, Family::Code | Family::Reset))
    });
    let alarms = Vec::from_iter(
        growth::without_growth(record)
            .filter(|alarm| !is_about_refused_addresses(record, alarm))
            .filter(|alarm| alarm.code != UNKNOWN_MAILS || !needs_decision)
            .map(|alarm| (alarm.at, alarm.code.clone())),
    );
    let is_missing = |first: Option<&(i64, String)>| first.map_or(i64::MAX, |(at, _)| *at) > deadline;
    let flows_from = backlog_left_at(record, &fault).unwrap_or(i64::MAX);
    if is_missing(alarms.first()) || (day.fallback.is_none() && is_missing(reports.troubles.first())) {
        Some(Breach::counted(
            1,
            format!("no alarm or no trouble by {} s", seconds(deadline)),
        ))
    } else if alarms.len() > 1 {
        Some(Breach::counted(alarms.len(), format!("it raised {alarms:?}")))
    } else {
        let (at, code) = reports
            .troubles
            .last()
            .filter(|(at, _)| *at - MINUTE_MS / 2 > flows_from)?;
        Some(Breach::timed(
            *at - flows_from,
            format!("{code} still at {} s", seconds(*at)),
        ))
    }
}

/// When the last mail left that was asked for during the fault or in the minute after it, if that was after the fault.
fn backlog_left_at(record: &Record, fault: &LastingFault) -> Option<i64> {
    let backlog = record
        .day
        .wanted()
        .filter(|(_, mail)| mail.asked_at < fault.fixed_at + MINUTE_MS);
    let last = backlog
        .filter_map(|(number, _)| record.sealpost.left_at(number))
        .max()?;
    (last > fault.fixed_at).then_some(last.max(fault.proved_at?))
}

pub fn wrong_end(record: &Record) -> Option<Breach> {
    let posted_ends = ends_of_fault(record);
    let beginnings = growth::without_growth(record)
        .filter(|alarm| alarm.code != UNKNOWN_MAILS && !is_about_refused_addresses(record, alarm));
    let (beginnings, ends) = (beginnings.count(), posted_ends.len());
    let miscounted = || Breach::counted(ends.max(1), format!("{beginnings} alarms had {ends} ends"));
    if ends > beginnings {
        return Some(miscounted());
    }
    let fault = LastingFault::of(record).filter(|_| beginnings > 0)?;
    match posted_ends[..] {
        [&(at, _), ..] if at < fault.fixed_at => Some(Breach::timed(
            fault.fixed_at - at,
            format!("an end at {} s, while it was broken", seconds(at)),
        )),
        [&(at, _)] => {
            let delay_ms = at - backlog_left_at(record, &fault).or(fault.proved_at)?;
            (delay_ms > REPORTED_WITHIN_MS)
                .then(|| Breach::timed(delay_ms, format!("it came {} s after the end", seconds(delay_ms))))
        }
        [] if fault.proved_at.is_none() => None,
        _ => Some(miscounted()),
    }
}

/// Finds the alarms that were called over while some notices kept failing or the day's quota was still used up, and a
/// mail that they concerned was late and went on waiting. `wrong_end` does that for outages.
pub fn early_end(record: &Record) -> Option<Breach> {
    let day = &record.day;
    let fault_lasts = |since: i64, at: i64| {
        if let Fault::FailsSomeNotices(time, _) = &day.fault {
            return time.contains(&at);
        }
        // A quota that is used up anew is another fault.
        let has_flowed = primary_calls(record).any(|call| call.delivers() && (since..=at).contains(&call.at));
        let limit = day.limit_at(at);
        limit.is_daily() && day.fallback.is_none() && !has_flowed && limit.is_reached(primary_calls(record), at, 1)
    };
    let waits = |number: usize, mail: Mail, at: i64| {
        let left_at = record.sealpost.left_at(number);
        at - mail.asked_at > LATE_AFTER_MS && left_at.map_or(record.endings[number].is_open(), |left_at| left_at > at)
    };
    let early = record.reports.standing().filter(|(alarm, time)| {
        let is_left_waiting = |(number, mail)| waits(number, mail, time.end) && alarm.concerns(&record.missing(number));
        time.end < i64::MAX && fault_lasts(time.start, time.end) && day.wanted().any(is_left_waiting)
    });
    let ends = BTreeSet::from_iter(early.map(|(alarm, time)| (time.end, &alarm.code)));
    let (at, code) = ends.first()?;
    Some(Breach::counted(
        ends.len(),
        format!("first that of {code}, at {} s", seconds(*at)),
    ))
}

pub fn wrong_counts(record: &Record) -> Option<Breach> {
    let (&[(posted_at, end)], Some(_)) = (&ends_of_fault(record)[..], LastingFault::of(record)) else {
        return None;
    };
    let mails = || record.day.mails.iter().enumerate();
    let said = |name: &str| serde_json::from_value::<usize>(end[name].clone()).unwrap_or_default();
    // The mails that were accepted in this time, and had waited too long by then or by the post.
    let overdue = |accepted: Range<i64>, lag_ms: i64| {
        let is_overdue = |(number, mail): &(usize, &Mail)| {
            let left_at = record.sealpost.left_at(*number).filter(|at| accepted.contains(at));
            left_at.is_some_and(|at| at.min(*posted_at) + lag_ms - mail.asked_at > LATE_AFTER_MS)
        };
        mails().filter(is_overdue).count()
    };
    let counted_at = posted_at - LAG_MS_MAX;
    let waiting = overdue(*posted_at..i64::MAX, -LAG_MS_MAX);
    let never_left = mails().filter(|(number, _)| record.sealpost.left_at(*number).is_none());
    // A mail that still waits may end otherwise after the post. One to a mistyped address may count or not, since a
    // provider that is down does not say which those are.
    let ended_as = |state: &'static str| {
        let ended = || mails().filter(|(number, _)| record.endings[*number].state == state);
        let wanted = ended().filter(|(_, mail)| !record.day.refuses_address(mail)).count();
        (
            state,
            wanted.saturating_sub(said("waiting").saturating_sub(waiting)),
            ended().count(),
        )
    };
    let counts = [
        ("late", overdue(0..counted_at, 0), overdue(0..*posted_at, LAG_MS_MAX)),
        (
            "waiting",
            waiting,
            overdue(counted_at..i64::MAX, LAG_MS_MAX) + never_left.count(),
        ),
        ended_as("expired"),
        ended_as("failed"),
        ended_as("unknown"),
    ];
    let wrong = counts.into_iter().filter_map(|(name, least, most)| {
        let said = said(name);
        let error = said.abs_diff(said.clamp(least, most));
        (error > 0).then(|| Breach::counted(error, format!("it says {said} {name}, and there were {least}")))
    });
    wrong.max_by_key(|breach| breach.figure)
}
