//! The promise that knows no cause: if half of the latest mails have not arrived, or a quarter of all, the team hears
//! of it.

use std::collections::{BTreeMap, BTreeSet};

use super::aftermath::Step;
use super::arrival::RESULT_WITHIN_MS;
use super::breach::Breach;
use super::concern::{Fate, Missing};
use super::day::{DAY_MS, MAILBOX_PROVIDER, MINUTE_MS, OWN_DOMAIN, seconds};
use super::project::rules_of;
use super::record::Record;
use super::views::HEARD_WITHIN_MS;

/// The latest mails are so many, or those of `BUSY_MS` if that is more.
const LATEST_MAILS: usize = 12;
const BUSY_MS: i64 = 5 * MINUTE_MS;
const AGE_MS_MAX: i64 = 7 * DAY_MS;
const MISSING_MIN: usize = 6;
/// Trouble is over when at most one in so many is missing.
const MAILS_PER_MISSING_AT_END: usize = 6;
/// For all mail, a quarter of so many is trouble too, until at most two are missing.
const QUARTER_OF: usize = 32;
const QUARTER_OVER_AT: usize = 2;
/// Somebody who looks each minute may miss a shorter time in which half is missing.
const NOTICEABLE_MS: i64 = 2 * MINUTE_MS;

/// A mail that is not bulk, as the team could see it.
pub struct Wanted {
    pub number: usize,
    pub asked_at: i64,
    /// From when it counts as arrived.
    arrived_at: Option<i64>,
    /// When a provider that reports no deliveries has taken that back.
    lost_at: Option<i64>,
    /// What became of it, if a provider has accepted it.
    fate: Option<Fate>,
}

impl Wanted {
    /// All of a day, with the oldest first. An acceptance is an arrival while the provider has never reported a
    /// delivery.
    pub fn all(record: &Record) -> Vec<Self> {
        let first_delivery_at = record.first_delivery_at();
        let mails = record.day.mails.iter().enumerate();
        let mut all = Vec::from_iter(mails.filter(|(_, mail)| !mail.family.is_bulk()).map(|(number, mail)| {
            let (accepted_at, steps) = (record.sealpost.left_at(number), record.heard(number));
            let fate_of = |step: &Step| match step {
                Step::Bounced { .. } => Some(Fate::Bounces),
                Step::Dropped => Some(Fate::Dropped),
                Step::Listed => Some(Fate::Listed),
                Step::PutOff(_) => Some(Fate::PutOff),
                Step::Sent | Step::Delivered | Step::Complained => None,
            };
            let last = steps.iter().rev().find_map(|(at, step)| Some((*at, fate_of(step)?)));
            let delivered_at = steps
                .iter()
                .find(|(_, step)| *step == Step::Delivered)
                .map(|(at, _)| *at);
            Self {
                number,
                asked_at: mail.asked_at,
                arrived_at: delivered_at.or(accepted_at.filter(|_| first_delivery_at.is_none())),
                lost_at: last.filter(|(_, fate)| *fate != Fate::PutOff).map(|(at, _)| at),
                fate: accepted_at.map(|_| last.map_or(Fate::NoResult, |(_, fate)| fate)),
            }
        }));
        all.sort_by_key(|mail| mail.asked_at);
        all
    }

    pub fn is_missing_at(&self, at: i64) -> bool {
        self.arrived_at.is_none_or(|arrived_at| at < arrived_at) || self.lost_at.is_some_and(|lost_at| lost_at <= at)
    }

    pub fn missing(&self, record: &Record) -> Missing {
        match self.fate {
            Some(fate) if record.day.has_events() => Missing::accepted(&record.day, self.number, fate),
            _ => record.missing(self.number),
        }
    }
}

/// Whose latest mails are judged together.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    App,
    /// The same mails, of which a quarter is trouble.
    Quarter,
    Family(&'static str),
    Domain(String),
}

/// A time in which half of a subject's latest mails are missing.
struct Shortfall<'a> {
    subject: Subject,
    from: i64,
    until: i64,
    /// Those that are missing at its beginning.
    missing: Vec<&'a Wanted>,
}

/// The latest of a subject's mails that are old enough to be judged. A person counts once at a domain other than the
/// sender's, and so do their urgent mails everywhere.
fn latest<'a>(record: &Record, subject: &Subject, mails: &[&'a Wanted], at: i64) -> Vec<&'a Wanted> {
    let counts_people = matches!(subject, Subject::Domain(domain) if domain != OWN_DOMAIN);
    let (day, due_by) = (&record.day, at - RESULT_WITHIN_MS);
    let (mut latest, mut people) = (Vec::new(), BTreeSet::new());
    for mail in mails[..mails.partition_point(|mail| mail.asked_at <= due_by)]
        .iter()
        .rev()
    {
        let is_full = match subject {
            Subject::Quarter => latest.len() >= QUARTER_OF,
            Subject::App | Subject::Family(_) | Subject::Domain(_) => {
                latest.len() >= LATEST_MAILS && mail.asked_at <= due_by - BUSY_MS
            }
        };
        if mail.asked_at < at - AGE_MS_MAX || is_full {
            break;
        }
        let counts_once = !day.repeats.is_empty() && (counts_people || day.mails[mail.number].family.is_urgent());
        if !counts_once || people.insert(day.person_of(mail.number)) {
            latest.push(*mail);
        }
    }
    latest
}

/// Whether so many missing mails among so many are trouble.
pub const fn are_half(missing: usize, judged: usize) -> bool {
    missing >= MISSING_MIN && 2 * missing >= judged
}

/// Those of one subject. The ones of one trouble are listed together.
fn shortfalls_of<'a>(record: &Record, subject: &Subject, mails: &[&'a Wanted]) -> Vec<Vec<Shortfall<'a>>> {
    let end = record.watched_until();
    let counts_from = match subject {
        // Nobody can know whether another domain exists, until it has taken mail.
        Subject::Domain(domain) if domain != MAILBOX_PROVIDER => {
            let arrivals = mails.iter().filter(|mail| mail.lost_at.is_none());
            arrivals.filter_map(|mail| mail.arrived_at).min().unwrap_or(i64::MAX)
        }
        Subject::App | Subject::Quarter | Subject::Family(_) | Subject::Domain(_) => 0,
    };
    let changes = mails.iter().flat_map(|mail| {
        let due_at = mail.asked_at + RESULT_WITHIN_MS;
        let results = [mail.arrived_at, mail.lost_at].into_iter().flatten();
        let ages = [due_at, due_at + BUSY_MS, mail.asked_at + AGE_MS_MAX + 1];
        ages.into_iter().chain(results.filter(move |at| *at > due_at))
    });
    let mut changes = Vec::from_iter(
        changes
            .chain([counts_from])
            .filter(|at| (counts_from..end).contains(at)),
    );
    changes.sort_unstable();
    changes.dedup();
    let mut troubles: Vec<Vec<Shortfall<'_>>> = vec![Vec::new()];
    for (index, &at) in changes.iter().enumerate() {
        let mut missing = latest(record, subject, mails, at);
        let (judged, until) = (missing.len(), changes.get(index + 1).copied().unwrap_or(end));
        missing.retain(|mail| mail.is_missing_at(at));
        let trouble = troubles.last_mut().expect("never empty");
        let (is_trouble, is_over) = match subject {
            Subject::Quarter => (4 * missing.len() >= QUARTER_OF, missing.len() <= QUARTER_OVER_AT),
            Subject::App | Subject::Family(_) | Subject::Domain(_) => (
                are_half(missing.len(), judged),
                missing.len() * MAILS_PER_MISSING_AT_END <= judged,
            ),
        };
        if is_trouble {
            match trouble.last_mut().filter(|last| last.until == at) {
                Some(last) => last.until = until,
                None => trouble.push(Shortfall {
                    subject: subject.clone(),
                    from: at,
                    until,
                    missing,
                }),
            }
        } else if is_over && !trouble.is_empty() {
            troubles.push(Vec::new());
        }
    }
    troubles
}

fn troubles<'a>(record: &Record, all: &'a [Wanted]) -> Vec<Vec<Shortfall<'a>>> {
    let (day, mut subjects) = (&record.day, BTreeMap::<_, Vec<_>>::new());
    for mail in all {
        let family = Subject::Family(rules_of(day, day.mails[mail.number].family).name);
        for subject in [
            Subject::App,
            Subject::Quarter,
            family,
            Subject::Domain(day.domain_of(mail.number)),
        ] {
            subjects.entry(subject).or_default().push(mail);
        }
    }
    let is_ever_missing =
        |mail: &&&Wanted| mail.lost_at.is_some() || mail.is_missing_at(mail.asked_at + RESULT_WITHIN_MS);
    subjects.retain(|_, mails| mails.iter().filter(is_ever_missing).count() >= MISSING_MIN);
    let troubles = subjects
        .iter()
        .flat_map(|(subject, mails)| shortfalls_of(record, subject, mails));
    troubles.collect()
}

/// Whether half of the latest mails were missing at any time, however briefly.
pub fn is_trouble(record: &Record) -> bool {
    troubles(record, &Wanted::all(record))
        .iter()
        .any(|trouble| !trouble.is_empty())
}

/// Each trouble must be posted within 15 minutes of the mail that completes it, by alarms that tell of at least half of
/// its missing mails. An alarm that was over before a mail was asked for does not tell of that one.
pub fn unposted(record: &Record) -> Option<Breach> {
    let all = Wanted::all(record);
    troubles(record, &all).iter().find_map(|trouble| {
        let first = trouble.iter().find(|one| one.until - one.from >= NOTICEABLE_MS)?;
        let deadline = first.from - RESULT_WITHIN_MS + HEARD_WITHIN_MS;
        let is_told = |mail: &&&Wanted| {
            let (missing, mut standing) = (mail.missing(record), record.reports.standing_grouped());
            standing.any(|(alarm, time)| time.start <= deadline && time.end > mail.asked_at && alarm.concerns(&missing))
        };
        let (missing, told) = (first.missing.len(), first.missing.iter().filter(is_told).count());
        (deadline <= record.watched_until() && 2 * told < missing).then(|| {
            let what = format!(
                "{missing} of the latest mails of {:?} were missing at {} s, and by {} s alarms had told of {told}",
                first.subject,
                seconds(first.from),
                seconds(deadline)
            );
            Breach::counted(missing - told, what)
        })
    })
}
