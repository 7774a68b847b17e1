//! When an alarm that stands may be posted again, and when it must be: both depend on how many mails users miss.

use super::address::Address;
use super::arrival::RESULT_WITHIN_MS;
use super::breach::Breach;
use super::concern::{Alarm, Size};
use super::day::{DAY_MS, MINUTE_MS, seconds};
use super::rates;
use super::record::Record;
use super::results::Wanted;
use super::trouble::LATE_AFTER_MS;
use super::views::HEARD_WITHIN_MS;

/// An alarm may be posted again when its mails are so many times as many, counted from `GROWS_FROM_MIN`.
const SEVERALFOLD: usize = 3;
const GROWS_FROM_MIN: usize = 2;
/// Posts count no further than this, so reaching it is growth too.
pub const COUNTED_MAILS_MAX: usize = 32;
const BETWEEN_POSTS_MS_MIN: i64 = 10 * MINUTE_MS;
/// An alarm must be posted again when its mails are so many times as many as it has said, and at least `FAR_MAILS_MIN`.
const FAR_FOLD: usize = 6;
const FAR_MAILS_MIN: usize = 30;
/// These count only mails that have been missing for ten minutes.
const CODES_OF_LATE_MAIL: [&str; 4] = ["rows_late", "mails_expired", "mails_deferred", "results_missing"];

/// The mails that this alarm tells of, without those that were asked for before an earlier one of its code ended.
fn mails_of<'a>(record: &Record, all: &'a [Wanted], alarm: &Alarm) -> Vec<&'a Wanted> {
    let mut ends = record.reports.ends.iter();
    let earlier = ends.rfind(|(at, end)| *at <= alarm.at && end["alarm"] == alarm.code);
    let mails = all
        .iter()
        .filter(|mail| earlier.is_none_or(|(at, _)| mail.asked_at >= *at));
    Vec::from_iter(mails.filter(|mail| alarm.concerns(&mail.missing(record))))
}

/// Those that have been missing for so long at this time.
fn missed<'a>(mails: &[&'a Wanted], at: i64, for_ms: i64) -> Vec<&'a Wanted> {
    let mails = mails.iter().copied();
    Vec::from_iter(mails.filter(|mail| mail.asked_at <= at - for_ms && mail.is_missing_at(at)))
}

/// The last post of this alarm, if it still stood at this one.
fn last_post<'a>(record: &'a Record, alarm: &Alarm) -> Option<&'a Alarm> {
    let standing = record.reports.standing();
    let earlier =
        standing.filter(|(other, time)| other.code == alarm.code && time.start < alarm.at && alarm.at < time.end);
    earlier.last().map(|(last, _)| last)
}

/// A mail that was asked for in the minute before the last post may have been new to it.
fn has_grown(record: &Record, last: &Alarm, alarm: &Alarm) -> bool {
    let all = Wanted::all(record);
    let counts_late_mail = last.size.is_share() || CODES_OF_LATE_MAIL.contains(&last.code.as_str());
    let age_ms = if counts_late_mail { RESULT_WITHIN_MS } else { 0 };
    let before = missed(&mails_of(record, &all, last), last.at, age_ms + LATE_AFTER_MS).len();
    let now = missed(&mails_of(record, &all, alarm), alarm.at, 0).len();
    alarm.at - last.at >= BETWEEN_POSTS_MS_MIN
        && (now >= SEVERALFOLD * before.max(GROWS_FROM_MIN) || (before < COUNTED_MAILS_MAX && now >= COUNTED_MAILS_MAX))
}

/// The posted alarms, without the repetitions of those that have really grown.
pub fn without_growth(record: &Record) -> impl Iterator<Item = &Alarm> {
    let alarms = record.reports.alarms.iter();
    alarms.filter(|alarm| !last_post(record, alarm).is_some_and(|last| has_grown(record, last, alarm)))
}

/// Whether it names a subject or a cause that no standing post with its code has named, or is the first of them that
/// gives a share, or a count.
fn has_new_subject(record: &Record, alarm: &Alarm) -> bool {
    let standing = record.reports.standing();
    let earlier =
        standing.filter(|(other, time)| other.code == alarm.code && (time.start + 1..time.end).contains(&alarm.at));
    let earlier = Vec::from_iter(earlier.map(|(other, _)| other));
    let is_share = |post: &Alarm| post.size.is_share();
    earlier.iter().all(|other| is_share(other) != is_share(alarm))
        || (alarm.listed.iter()).any(|word| earlier.iter().all(|other| !other.listed.contains(word)))
}

/// Finds the repetitions that are neither growth, nor about a new subject, nor a day's reminder. A high rate tells of
/// no missing mail, and only the weeks count its posts.
pub fn needless_repetition(record: &Record) -> Option<Breach> {
    let is_early = |alarm: &Alarm| last_post(record, alarm).is_some_and(|last| alarm.at - last.at < DAY_MS);
    let mut repeated = without_growth(record)
        .filter(|alarm| is_early(alarm) && !rates::is_true(record, alarm) && !has_new_subject(record, alarm));
    let first = repeated.next()?;
    let what = format!("it repeated {} at {} s", first.code, seconds(first.at));
    Some(Breach::counted(1 + repeated.count(), what))
}

/// Finds an alarm whose mails to good addresses have, for 15 minutes, been far more than any post about them has said.
pub fn hidden_growth(record: &Record) -> Option<Breach> {
    let reports = &record.reports;
    reports.alarms.first()?;
    let mut all = Wanted::all(record);
    all.retain(|mail| record.day.mails[mail.number].address == Address::Good);
    let said = |post: &Alarm, size: Size| match size {
        Size::Mails(count) | Size::Share(count) => count,
        Size::Unstated => missed(&mails_of(record, &all, post), post.at, 0).len(),
    };
    reports.standing().find_map(|(alarm, time)| {
        let (mails, end) = (mails_of(record, &all, alarm), time.end.min(record.watched_until()));
        let times = mails.iter().map(|mail| mail.asked_at.max(time.start) + HEARD_WITHIN_MS);
        times.filter(|at| *at < end).find_map(|at| {
            let missed = Some(missed(&mails, at, HEARD_WITHIN_MS)).filter(|missed| missed.len() >= FAR_MAILS_MIN)?;
            let missing = Vec::from_iter(missed.iter().map(|mail| mail.missing(record)));
            let told = |post: &Alarm| {
                let mut sizes = Vec::from_iter(missing.iter().flat_map(|mail| post.sizes_about(mail)));
                sizes.dedup();
                sizes.into_iter().map(|size| said(post, size)).max()
            };
            let posts = reports
                .standing()
                .filter(|(_, stood)| stood.start <= at && stood.end > time.start);
            let most = posts.filter_map(|(post, _)| told(post)).max()?;
            (most < COUNTED_MAILS_MAX && missed.len() >= FAR_FOLD * most).then(|| {
                let (code, count) = (&alarm.code, missed.len());
                let what = format!(
                    "{code} had told of {most} mails, and {count} were missing at {} s",
                    seconds(at)
                );
                Breach::counted(count, what)
            })
        })
    })
}
