//! Which accepted mails the team must hear of, judged by what the provider did with them and could report.
//!
//! Here three people suffice, because the cause is the sender's. `results.rs` has the rule that knows no cause.

use std::collections::BTreeSet;
use std::ops::Range;

use super::address::Address;
use super::aftermath::{Mishap, Objection, Pretext, Step, mishap_of};
use super::concern::{Fate, Missing};
use super::day::{DAY_MS, Day, MINUTE_MS, Provider};
use super::record::Record;
use super::views::HEARD_WITHIN_MS;

/// A result that comes sooner is in time.
pub const RESULT_WITHIN_MS: i64 = 10 * MINUTE_MS;
/// Colleagues count as one, since one company's filter is no news.
const SEVERAL_PEOPLE: usize = 3;

/// An accepted mail to a good address that has not arrived, or of which the team cannot know that.
struct Absence {
    number: usize,
    fate: Fate,
    /// A loss counts for a day.
    time: Range<i64>,
    /// Whether the server gave a reason that says nothing about other servers.
    is_companys_own: bool,
}

/// Whether the team could know that a mail which is put off has not only met greylisting or a full mailbox. Resend's
/// events do not say why, but the large mailbox provider does not greylist.
fn is_telling(day: &Day, number: usize, pretext: Pretext) -> bool {
    let mail = day.mails[number];
    (pretext == Pretext::Reputation && day.provider != Provider::Resend)
        || (mail.family.is_urgent() && mail.is_at_large_domain)
}

fn absences(record: &Record) -> Vec<Absence> {
    let (day, first_delivery_at) = (&record.day, record.first_delivery_at());
    let mails = day.mails.iter().enumerate();
    let absences = mails.filter_map(|(number, mail)| {
        let accepted_at = (record.sealpost.left_at(number)).filter(|_| mail.address == Address::Good)?;
        let mishap = mishap_of(day, number, accepted_at).map(|(mishap, _)| *mishap);
        let absence = |fate, time| Absence {
            number,
            fate,
            time,
            is_companys_own: matches!(
                mishap,
                Some(Mishap::Refused(_, Objection::OwnPolicy, _) | Mishap::PutOff(_, Pretext::Busy))
            ),
        };
        let steps = record.heard(number);
        let until = match steps.last() {
            // These look like the address's own trouble, so only their share can tell.
            Some((_, Step::Listed)) => return None,
            Some(_) if matches!(mishap, Some(Mishap::Refused(_, Objection::Disguised, _))) => return None,
            Some(&(at, Step::Bounced { .. })) => return Some(absence(Fate::Bounces, at..at + DAY_MS)),
            Some(&(at, Step::Dropped)) => return Some(absence(Fate::Dropped, at..at + DAY_MS)),
            Some(&(at, Step::Delivered)) => at,
            _ => day.watched_until,
        };
        let is_put_off = steps.iter().any(|(_, step)| matches!(step, Step::PutOff(_)));
        let (fate, is_news) = match mishap {
            Some(Mishap::PutOff(_, pretext)) if is_put_off => (Fate::PutOff, is_telling(day, number, pretext)),
            _ => (Fate::NoResult, !mail.family.is_bulk()),
        };
        // A mail that is put off or has no result counts only if the provider has reported a delivery before.
        let counts = until - accepted_at > RESULT_WITHIN_MS && first_delivery_at.is_some_and(|at| at < accepted_at);
        (counts && is_news).then(|| absence(fate, accepted_at..until))
    });
    absences.collect()
}

/// Whether the team must be told, or only may be.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Duty {
    Must,
    /// This includes a fault of the sender's that only one company has named, and missing results among deliveries.
    May,
}

/// When each mail was accepted whose delivery was reported in time, in order.
fn delivered_mails_at(record: &Record) -> Vec<i64> {
    let mut times = Vec::from_iter((0..record.day.mails.len()).filter_map(|number| {
        let accepted_at = record.sealpost.left_at(number)?;
        let is_in_time = |(at, step): &(i64, Step)| *step == Step::Delivered && at - accepted_at <= RESULT_WITHIN_MS;
        record.heard(number).iter().any(is_in_time).then_some(accepted_at)
    }));
    times.sort_unstable();
    times
}

/// Each mail that needs an alarm, and the time in which it does: from when several people share its fate.
fn troubles(record: &Record, duty: Duty) -> Vec<Absence> {
    let (day, all, delivered_at) = (&record.day, absences(record), delivered_mails_at(record));
    let counts_as_colleague = |absence: &Absence| duty == Duty::Must || absence.is_companys_own;
    // Not every webhook reports that a mail is put off. So silent mails count together only without a delivery between.
    let series = |absence: &Absence| {
        let is_parted = duty == Duty::Must && absence.fate == Fate::NoResult;
        is_parted.then(|| delivered_at.partition_point(|at| *at < absence.time.start))
    };
    let troubles = all.iter().filter_map(|own| {
        let alike = || {
            all.iter()
                .filter(|other| other.fate == own.fate && series(other) == series(own))
        };
        let are_several = |at: &i64| {
            let absent = alike().filter(|other| other.time.contains(at));
            let parties = absent.map(|other| {
                Some(day.person_of(other.number))
                    .filter(|one| !(day.colleagues.contains(one) && counts_as_colleague(other)))
            });
            BTreeSet::from_iter(parties).len() >= SEVERAL_PEOPLE
        };
        let starts = alike().map(|other| other.time.start);
        let from = starts.filter(|at| own.time.contains(at)).filter(are_several).min()?;
        // A loss is over at once, so it needs only to be posted.
        let until = if matches!(own.fate, Fate::Bounces | Fate::Dropped) {
            from + HEARD_WITHIN_MS + 1
        } else {
            own.time.end
        };
        Some(Absence {
            time: from..until,
            ..*own
        })
    });
    troubles.collect()
}

/// Whether something went wrong after an acceptance that the team may hear of.
pub fn is_trouble(record: &Record) -> bool {
    !troubles(record, Duty::May).is_empty()
}

/// For each such mail, the longest time without an alarm that concerns it, and its number.
pub fn silences(record: &Record) -> impl Iterator<Item = (i64, usize)> {
    troubles(record, Duty::Must)
        .into_iter()
        .map(|Absence { number, fate, time, .. }| {
            let mail = Missing::accepted(&record.day, number, fate);
            (record.reports.longest_silence_ms(&mail, time), number)
        })
}
