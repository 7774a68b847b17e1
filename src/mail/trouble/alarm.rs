//! Decides when troubles are *reported*: logged once, and posted until `ALARM_URL` accepts that.
//!
//! An *alarm* stores what has been reported under one code. It is reported when it begins, for each new cause, when it
//! has grown severalfold, and after a day if new mails still come to it.

use az::SaturatingAs as _;

use super::stall::{Ending, RETURN_MS};
use super::{Entry, Facts, Finding, LATE_MS, Level, Post, SAMPLE_MAILS, Stop, Trouble, Unit};
use crate::mail::rates::per_million;
use crate::mail::sorting::distinct;
use crate::mail::time::{DAY_MS, HOUR_MS};

/// An alarm remembers this many causes, and as many stops. Further causes are no news, since an app may invent families.
const CAUSES_MAX: usize = 50;
/// An alarm is reported again once it is so many times as large, but not twice in ten minutes.
const GROWTH: i64 = 3;
/// The same for a rate, which cannot grow much before the provider acts.
const RATE_GROWTH: i64 = 2;
/// A smaller alarm counts as this large, so that the third mail gets no post of its own.
const SIZE_MIN: i64 = 2;
/// A reminder needs a mail from this long ago at most, so that a fault which is over gets none.
const NEWS_FOR_MS: i64 = 12 * HOUR_MS;
/// Without `ALARM_URL`, a report fails `/health` for this long, so that any uptime monitor notices it.
const FAILS_HEALTH_FOR_MS: i64 = 15 * 60_000;

/// The state of an alarm's post. The column `unheard` has its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PostState {
    /// Nothing is left to post.
    Done = 0,
    /// The post was rejected or got no response.
    Failed = 1,
    /// It has not been tried. Without `ALARM_URL` it stays so, until that is set.
    Pending = 2,
}

/// A row of `alarms`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alarm {
    /// The trouble that stands for its code.
    pub code: Trouble,
    /// The figure of all its findings.
    pub figure: i64,
    /// When it was raised (Unix ms).
    pub since: i64,
    /// When its trouble began (Unix ms).
    pub began_at: i64,
    /// When it was last reported (Unix ms). A successful post renews this.
    pub told_at: Option<i64>,
    /// Its size then, or less once it has shrunk to half of that; see `alarm_size`.
    pub told_figure: i64,
    /// The state of that report's post.
    pub post_state: PostState,
    /// The causes that have been reported, the newest first.
    pub causes: Vec<String>,
    /// The mail that it has reported as stopped, the newest first.
    pub stops: Vec<Stop>,
}

impl Alarm {
    /// Whether `ALARM_URL` has yet to accept its last report.
    pub fn is_to_be_posted(&self) -> bool {
        self.post_state != PostState::Done
    }

    /// Whether `/health` now stands in for the post of its last report, because there is no `ALARM_URL`.
    pub fn is_told_by_health(&self, has_alarm_url: bool, now: i64) -> bool {
        !has_alarm_url
            && self
                .told_at
                .is_some_and(|at| now.saturating_sub(at) < FAILS_HEALTH_FOR_MS)
    }

    /// Whether this stop is the return of one of its own, and waits for its post.
    pub(super) fn holds_back(&self, stop: &Stop) -> bool {
        let has_ended = |own: &Stop| own.until.is_some() && own.subject == stop.subject && own.level == stop.level;
        Some(stop.since) > self.told_at && self.stops.iter().any(has_ended)
    }
}

/// What a tick makes of the alarms.
#[derive(Default)]
pub struct Plan {
    /// The alarms that stand afterwards, the gravest first.
    pub standing: Vec<Alarm>,
    /// The codes of those that are reported now.
    pub reported: Vec<Trouble>,
    /// The alarms whose findings are gone, and what has ended each.
    pub ended: Vec<(Alarm, Ending)>,
}

/// The findings that are posted under this trouble's code: those that are news, or else those that keep it standing.
pub fn posted_as(code: Trouble, findings: &[Finding]) -> Vec<&Finding> {
    let mut own = Vec::from_iter(
        findings
            .iter()
            .filter(|finding| finding.is_posted && finding.trouble == code.as_str()),
    );
    if own.iter().any(|finding| finding.is_news) {
        own.retain(|finding| finding.is_news);
    }
    own
}

/// The causes of these findings.
pub fn causes_of(findings: &[&Finding]) -> Vec<String> {
    let causes = Vec::from_iter(findings.iter().filter_map(|finding| finding.cause()));
    distinct(causes.iter().map(String::as_str))
        .into_iter()
        .map(str::to_owned)
        .collect()
}

/// The figure of these findings together.
pub fn figure_of(unit: Unit, findings: &[&Finding]) -> i64 {
    match unit {
        Unit::Families | Unit::Pauses => distinct(findings.iter().map(|finding| &*finding.name))
            .len()
            .saturating_as(),
        Unit::None | Unit::Count(_) | Unit::Rate | Unit::Time | Unit::Megabytes => {
            findings.iter().fold(0, |sum, finding| unit.add(sum, finding.figure))
        }
    }
}

/// The size whose growth is reported: a rate, the number of mails, or else the figure unless that grows by itself.
fn alarm_size(entry: &Entry, findings: &[&Finding]) -> i64 {
    let sum = |of: &dyn Fn(&Finding) -> i64| findings.iter().map(|finding| of(finding)).sum::<i64>();
    // The rule about results may count the same mails as another.
    let mails_of = |is_result: bool| {
        sum(&|finding| match finding.mails {
            _ if (finding.level == Level::Result) != is_result => 0,
            0 if !is_result && finding.trouble.entry().unit == Unit::Count("email") => finding.figure,
            mails => mails,
        })
    };
    let mails = mails_of(true).max(mails_of(false));
    let size = match (entry.unit, mails) {
        (Unit::Rate, _) => per_million(sum(&|rate| rate.figure), sum(&|rate| rate.out_of)),
        (Unit::Time, 0) => 1,
        (unit, 0) => figure_of(unit, findings),
        // Any number of mails may stand behind a full sample.
        _ if mails_of(true) >= SAMPLE_MAILS || findings.iter().any(|finding| finding.mails >= SAMPLE_MAILS) => {
            mails.saturating_mul(GROWTH)
        }
        _ => mails,
    };
    size.max(SIZE_MIN)
}

/// Compares the findings with the stored alarms.
pub fn plan(facts: &Facts, findings: &[Finding], now: i64) -> Plan {
    let mut plan = Plan::default();
    let posted = findings.iter().filter(|finding| finding.is_posted);
    let codes = distinct(posted.map(|finding| finding.trouble.as_str()));
    for code in codes.iter().copied().filter_map(Trouble::of_alarm) {
        let own = posted_as(code, findings);
        let mut alarm = facts.alarm(code).cloned().unwrap_or_else(|| Alarm {
            code,
            figure: 0,
            since: now,
            began_at: own.iter().map(|finding| finding.since).fold(now, i64::min),
            told_at: None,
            told_figure: 0,
            post_state: PostState::Done,
            causes: Vec::new(),
            stops: Vec::new(),
        });
        if update(&mut alarm, &own, now) {
            plan.reported.push(code);
        }
        plan.standing.push(alarm);
    }
    for alarm in facts
        .alarms
        .iter()
        .filter(|alarm| !codes.contains(&alarm.code.as_str()))
    {
        let mut ended = alarm.clone();
        note_stops(&mut ended, &[], now);
        for stop in &mut ended.stops {
            stop.counted_at = Some(now);
        }
        plan.ended.push((ended, ending_of(alarm, facts)));
    }
    plan
}

fn ending_of(alarm: &Alarm, facts: &Facts) -> Ending {
    let stalls = facts.stalls.iter().filter(|stall| stall.code == alarm.code);
    let dismissals = facts.dismissals.iter().filter(|(code, _)| *code == alarm.code);
    let lifted = facts
        .pauses
        .iter()
        .filter(|stored| alarm.code == Trouble::SendingPaused && stored.strikes == 0);
    let endings = stalls
        .filter_map(|stall| stall.ended_at.zip(stall.ending))
        .chain(dismissals.map(|(_, at)| (*at, Ending::Operator)))
        .chain(lifted.map(|stored| (stored.pause.until, Ending::Lift)));
    let last = endings.filter(|(at, _)| *at >= alarm.since).max_by_key(|(at, _)| *at);
    last.map_or(Ending::Cleared, |(_, ending)| ending)
}

/// Ends the stops whose findings are gone, and adds the new ones. Returns whether one is the first of its subject, and
/// not known otherwise.
fn note_stops(alarm: &mut Alarm, findings: &[&Finding], now: i64) -> bool {
    let current = Vec::from_iter(findings.iter().copied().filter_map(Stop::of));
    Stop::end_all_but(&mut alarm.stops, &current, now);
    let mut is_first = false;
    for (finding, new) in findings
        .iter()
        .filter_map(|finding| Some((finding, Stop::of(finding)?)))
    {
        // Stopped mail that returns has a rule of its own. Any other subject is news again after an hour; sooner,
        // a share that wavers by chance would be posted all day.
        let said = || {
            let stops = alarm.stops.iter();
            stops.filter(|stop| {
                stop.level > Level::Result || stop.until.is_none_or(|at| now.saturating_sub(at) < RETURN_MS)
            })
        };
        is_first |= !finding.is_known && said().count() < CAUSES_MAX && said().all(|stop| stop.subject != new.subject);
        if !alarm.stops.iter().any(|stop| stop.lasts_as(&new)) {
            alarm.stops.insert(0, new);
        }
    }
    let mut ended = 0;
    alarm.stops.retain(|stop| {
        ended += usize::from(stop.until.is_some());
        stop.until.is_none() || ended <= CAUSES_MAX
    });
    is_first
}

/// Returns whether the alarm is reported now.
fn update(alarm: &mut Alarm, findings: &[&Finding], now: i64) -> bool {
    let (entry, told_at) = (alarm.code.entry(), alarm.told_at);
    alarm.figure = figure_of(entry.unit, findings);
    let has_first_stop = note_stops(alarm, findings, now);
    let size = alarm_size(entry, findings);
    alarm.told_figure = alarm.told_figure.min(size.saturating_mul(2));
    if !findings.iter().any(|finding| finding.is_news) {
        return false;
    }
    // A stop that returns is reported an hour after the last report, or once it has lasted so long that its mails are late.
    let mut returned = alarm
        .stops
        .iter()
        .filter(|stop| stop.level > Level::Result && stop.until.is_none() && Some(stop.since) > told_at);
    let ago = |time: i64| now.saturating_sub(time);
    // The sample of waiting mails has the oldest, so a full one does not show whether new ones come.
    let has_new_mails = findings.iter().any(|finding| {
        ago(finding.last_at) < NEWS_FOR_MS || (finding.level >= Level::Symptom && finding.mails >= SAMPLE_MAILS)
    });
    let is_stale = told_at.is_none_or(|at| {
        (ago(at) >= DAY_MS && has_new_mails) || returned.any(|stop| ago(at) >= RETURN_MS || ago(stop.since) >= LATE_MS)
    });

    // Only a sample of the mails is read, so causes come and go. They are forgotten only when all are reported anew.
    let mut new = causes_of(findings);
    if is_stale {
        alarm.causes.clear();
    }
    new.retain(|cause| !alarm.causes.contains(cause));
    new.truncate(CAUSES_MAX.saturating_sub(alarm.causes.len()));

    let growth = if entry.unit == Unit::Rate { RATE_GROWTH } else { GROWTH };
    let has_grown = size >= alarm.told_figure.saturating_mul(growth) && told_at.is_none_or(|at| ago(at) >= LATE_MS);
    let may_report = ago(alarm.since) >= LATE_MS
        || findings
            .iter()
            .any(|finding| finding.trouble.entry().post == Post::AtOnce);
    let is_new = |finding: &&Finding| !finding.is_known && finding.cause().is_some_and(|cause| new.contains(&cause));
    let is_reported = may_report && (is_stale || has_grown || has_first_stop || findings.iter().any(is_new));

    alarm.causes = [new, core::mem::take(&mut alarm.causes)].concat();
    if is_reported {
        (alarm.told_at, alarm.told_figure) = (Some(now), size);
        if !alarm.is_to_be_posted() {
            alarm.post_state = PostState::Pending;
        }
    }
    is_reported
}
