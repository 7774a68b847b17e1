//! Decides when troubles are *reported*: logged once, and posted until `ALARM_URL` accepts that.
//!
//! An *alarm* stores what has been reported under one code. It is reported when it begins. New causes and its growth
//! are reported together, ten minutes after its last report at the earliest, unless more mail has stopped. A reminder
//! follows after a day if new mails still come to it.

use super::stall::Ending;
use super::{Facts, Finding, LATE_MS, Level, Post, SAMPLE_MAILS, Stop, Trouble, Unit};
use crate::mail::rates::per_million;
use crate::mail::sorting::distinct;
use crate::mail::time::{DAY_MS, HOUR_MS};

/// An alarm remembers this many causes, and as many stops. Further causes are no news, since an app may invent families.
const CAUSES_MAX: usize = 50;
/// From so many mails on, a post says "at least". Few more are read.
pub const MANY_MAILS: i64 = 30;
/// An alarm is reported again once it is so many times as large as it has said, and has `FEW_MAILS`.
const GROWTH: i64 = 3;
const FEW_MAILS: i64 = 6;
/// The same for a rate, which cannot grow much before the provider acts.
const RATE_GROWTH: i64 = 2;
/// For so long after a report, more mails are the same incident, and only reaching `MANY_MAILS` is news.
const INCIDENT_MS: i64 = 2 * HOUR_MS;
/// A stop that returns is reported once it lasts twice as long as before, or this long.
const RETURN_MS_MAX: i64 = 3 * LATE_MS;
/// A reminder needs a mail from this long ago at most, so that a fault which is over gets none.
const NEWS_FOR_MS: i64 = 12 * HOUR_MS;
/// Without `ALARM_URL`, a report fails `/health` for this long, so that any uptime monitor notices it.
const FAILS_HEALTH_FOR_MS: i64 = 15 * 60_000;

/// The state of an alarm's post. The column `post_state` has its number.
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
    pub reported_at: Option<i64>,
    /// Its size then, or less once it has shrunk to half of that; see `alarm_size`.
    pub reported_size: i64,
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
                .reported_at
                .is_some_and(|at| now.saturating_sub(at) < FAILS_HEALTH_FOR_MS)
    }

    /// Whether no post has named this finding's cause, or spoken of its mails.
    fn lacks(&self, finding: &Finding) -> bool {
        let is_new = |cause| self.causes.len() < CAUSES_MAX && !self.causes.contains(&cause);
        !finding.is_known && finding.cause().is_some_and(is_new)
    }

    /// Whether these findings are much larger than it has said so long ago.
    fn has_grown(&self, findings: &[&Finding], age_ms: i64) -> bool {
        let (said, unit) = (self.reported_size, self.code.entry().unit);
        let grown = said.saturating_mul(GROWTH);
        let needed = match (unit == Unit::Rate, age_ms < INCIDENT_MS, said < MANY_MAILS) {
            (true, ..) => said.saturating_mul(RATE_GROWTH),
            (_, true, true) => grown.max(MANY_MAILS),
            (_, true, false) => i64::MAX,
            (_, false, _) => grown.max(FEW_MAILS),
        };
        // Any number of mails may stand behind a full sample.
        alarm_size(unit, findings) >= needed || (said < MANY_MAILS && mails_of(findings) >= SAMPLE_MAILS)
    }

    /// Whether this stop is the return of one of its own, and waits for its post.
    pub(super) fn holds_back(&self, stop: &Stop) -> bool {
        let has_ended = |own: &Stop| own.until.is_some() && own.subject == stop.subject && own.level == stop.level;
        Some(stop.since) > self.reported_at && self.stops.iter().any(has_ended)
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
            .filter(|finding| (finding.is_posted || finding.is_known) && finding.trouble == code.as_str()),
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
    match findings.iter().any(|finding| finding.tally.is_some()) {
        true => mails_of(findings),
        false => findings.iter().fold(0, |sum, finding| unit.add(sum, finding.figure)),
    }
}

/// The size whose growth is reported: a rate, or the mails, or else the figures unless those grow by themselves.
fn alarm_size(unit: Unit, findings: &[&Finding]) -> i64 {
    match unit {
        Unit::Rate => per_million(total(findings, |rate| rate.figure), total(findings, |rate| rate.out_of)),
        Unit::Time => mails_of(findings).max(1),
        Unit::None | Unit::Count(_) | Unit::Megabytes => {
            total(findings, |own| if own.mails > 0 { own.mails } else { own.figure })
        }
    }
}

/// How many mails these findings are known to affect.
pub fn mails_of(findings: &[&Finding]) -> i64 {
    total(findings, |finding| finding.mails)
}

/// Adds a figure up, unless its findings may have the same mails, as the subjects of the rule about results do.
fn total(findings: &[&Finding], of: fn(&Finding) -> i64) -> i64 {
    findings.iter().fold(0, |total, finding| match finding.tally {
        Some(_) => total.max(of(finding)),
        None => total + of(finding),
    })
}

/// Compares the findings with the stored alarms.
pub fn plan(facts: &Facts, findings: &[Finding], now: i64) -> Plan {
    let mut plan = Plan::default();
    let posted = findings.iter().filter(|finding| finding.is_posted || finding.is_known);
    let codes = distinct(posted.map(|finding| finding.trouble.as_str()));
    for code in codes.iter().copied().filter_map(Trouble::of_alarm) {
        let own = posted_as(code, findings);
        let mut alarm = facts.alarm(code).cloned().unwrap_or_else(|| Alarm {
            code,
            figure: 0,
            since: now,
            began_at: own.iter().map(|finding| finding.since).fold(now, i64::min),
            reported_at: None,
            reported_size: 0,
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
    let dismissals = facts.dismissals.iter().filter(|(code, ..)| *code == alarm.code);
    let lifted = facts
        .pauses
        .iter()
        .filter(|stored| alarm.code == Trouble::SendingPaused && stored.strikes == 0);
    let endings = stalls
        .filter_map(|stall| stall.ended_at.zip(stall.ending))
        .chain(dismissals.map(|(.., at)| (*at, Ending::Operator)))
        .chain(lifted.map(|stored| (stored.pause.until, Ending::Lift)));
    let last = endings.filter(|(at, _)| *at >= alarm.since).max_by_key(|(at, _)| *at);
    last.map_or(Ending::Cleared, |(_, ending)| ending)
}

/// Ends the stops whose findings are gone, and adds the new ones. Returns whether a subject has stopped for the first time.
fn note_stops(alarm: &mut Alarm, findings: &[&Finding], now: i64) -> bool {
    let current = Vec::from_iter(findings.iter().copied().filter_map(Stop::of));
    Stop::end_all_but(&mut alarm.stops, &current, now);
    let mut is_first = false;
    for new in current {
        let is_new = alarm.stops.len() < CAUSES_MAX && alarm.stops.iter().all(|stop| stop.subject != new.subject);
        is_first |= is_new && new.level >= Level::Queue;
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

/// Whether all of it is reported anew: a stop has returned and lasts much longer than before, or new mails come after a day.
fn is_stale(alarm: &Alarm, findings: &[&Finding], now: i64) -> bool {
    let ago = |time: i64| now.saturating_sub(time);
    let ended = alarm
        .stops
        .iter()
        .filter_map(|stop| Some(stop.until?.saturating_sub(stop.since)));
    let news_from_ms = ended.fold(0, i64::max).saturating_mul(2).clamp(LATE_MS, RETURN_MS_MAX);
    let has_returned = |stop: &Stop| {
        let is_unreported = stop.level >= Level::Queue && Some(stop.since) > alarm.reported_at;
        is_unreported && stop.until.is_none() && ago(stop.since) >= news_from_ms
    };
    // The sample of waiting mails has the oldest, so a full one does not show whether new ones come.
    let has_new_mails = |own: &&Finding| {
        (ago(own.last_at) < NEWS_FOR_MS || (own.level >= Level::Symptom && own.mails >= SAMPLE_MAILS))
            && own.tally.as_ref().is_none_or(|tally| tally.is_half)
    };
    alarm.stops.iter().any(has_returned)
        || (ago(alarm.reported_at.unwrap_or(alarm.since)) >= DAY_MS && findings.iter().any(has_new_mails))
}

/// Returns whether the alarm is reported now.
fn update(alarm: &mut Alarm, findings: &[&Finding], now: i64) -> bool {
    let (entry, has_first_stop) = (alarm.code.entry(), note_stops(alarm, findings, now));
    let size = alarm_size(entry.unit, findings);
    alarm.figure = figure_of(entry.unit, findings);
    // A stall is counted anew whenever it returns, which is no shrinking.
    if findings.iter().all(|own| own.level != Level::Stall) {
        alarm.reported_size = alarm.reported_size.min(size.saturating_mul(2));
    }
    if entry.level == Level::Result {
        // A subject that has recovered is news when it fails again.
        let is_current = |cause: &String| findings.iter().any(|own| cause.starts_with(&format!("{} (", own.name)));
        alarm.causes.retain(is_current);
    }

    let any = |holds: &dyn Fn(&Finding) -> bool| findings.iter().any(|finding| finding.is_news && holds(finding));
    let is_stale = any(&|_| true) && is_stale(alarm, findings, now);
    let is_news = match alarm.reported_at.map(|at| now.saturating_sub(at)) {
        None => any(&|own| !own.is_known && (own.trouble.entry().post == Post::AtOnce || now - alarm.since >= LATE_MS)),
        Some(..LATE_MS) => any(&|own| own.level >= Level::Queue && alarm.lacks(own)) || has_first_stop,
        Some(age_ms) => any(&|own| alarm.lacks(own) || alarm.has_grown(findings, age_ms)) || has_first_stop,
    };
    if !(is_news || is_stale) {
        return false;
    }
    // Only a sample of the mails is read, so causes come and go. They are forgotten only when all are reported anew.
    if is_stale && entry.level != Level::Result {
        alarm.causes.clear();
    }
    let mut causes = causes_of(findings);
    causes.retain(|cause| !alarm.causes.contains(cause));
    causes.truncate(CAUSES_MAX.saturating_sub(alarm.causes.len()));
    alarm.causes.splice(..0, causes);
    for tally in alarm.stops.iter_mut().filter_map(|stop| stop.tally.as_mut()) {
        tally.is_known = true;
    }
    (alarm.reported_at, alarm.reported_size) = (Some(now), size);
    if !alarm.is_to_be_posted() {
        alarm.post_state = PostState::Pending;
    }
    true
}
