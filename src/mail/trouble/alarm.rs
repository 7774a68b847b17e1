//! Decides when troubles are *reported*: logged once, and posted until `ALARM_URL` accepts that.
//!
//! An *alarm* stores what has been reported under one code. It is reported when it begins, for each new cause, when its
//! size has doubled, and otherwise once a day.

use az::SaturatingAs as _;

use super::{Finding, LATE_MAX, LOSSES_MAX, Post, Trouble, Unit};
use crate::mail::sorting::distinct;
use crate::mail::time::{DAY_MS, whole_ms};

/// An alarm remembers this many causes. Further ones are no news, since an app may invent families.
const CAUSES_MAX: usize = 50;
/// Fewer lost mails count as this many, so that the second and the fourth get no posts of their own.
const FEW_MAILS: usize = 5;
/// What `LOSSES_MAX` lost mails count as, since there may be any number more.
const MANY_MAILS: usize = 2 * LOSSES_MAX;
/// What a stall counts as. Its own mails add up by themselves, but its beginning is news after any number of losses.
const STALL_MAILS: usize = 2 * MANY_MAILS;
/// A stall may come and go among lasting losses. What returns is reported no sooner than this after the last report.
pub(super) const RETURN_AFTER_MS: i64 = 3_600_000;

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
    /// Its smallest size since then; see `alarm_size`.
    pub told_figure: i64,
    /// The state of that report's post.
    pub post_state: PostState,
    /// The causes that have been reported, the newest first.
    pub causes: Vec<String>,
}

impl Alarm {
    /// Whether `ALARM_URL` has yet to accept its last report.
    pub fn is_to_be_posted(&self) -> bool {
        self.post_state != PostState::Done
    }
}

/// What a tick makes of the alarms.
#[derive(Default)]
pub struct Plan {
    /// The alarms that stand afterwards, the gravest first.
    pub standing: Vec<Alarm>,
    /// The codes of those that are reported now.
    pub reported: Vec<Trouble>,
    /// The alarms whose findings are gone.
    pub ended: Vec<Alarm>,
}

/// The findings that are posted under this trouble's code.
pub fn posted_as(code: Trouble, findings: &[Finding]) -> Vec<&Finding> {
    Vec::from_iter(
        findings
            .iter()
            .filter(|finding| finding.trouble == code.as_str() && finding.trouble.is_posted()),
    )
}

/// The causes of these findings.
pub fn causes_of<'a>(findings: &[&'a Finding]) -> Vec<&'a str> {
    distinct(findings.iter().flat_map(|finding| &finding.causes).map(String::as_str))
}

/// The figure of these findings together.
pub fn figure_of(unit: Unit, findings: &[&Finding]) -> i64 {
    let figures = findings.iter().map(|finding| finding.figure);
    let without_scope = findings.iter().filter(|finding| finding.scope.is_empty());
    let scopes = distinct(findings.iter().map(|finding| finding.scope.as_str()));
    match unit {
        Unit::Count(_) | Unit::Megabytes => figures.fold(0, i64::saturating_add),
        Unit::None | Unit::Time => figures.fold(0, i64::max),
        Unit::Families => without_scope
            .map(|count| count.figure)
            .fold(scopes.len().saturating_as(), i64::max),
        Unit::Pauses => causes_of(findings).len().saturating_as(),
    }
}

fn are_stalls_or_losses(findings: &[&Finding]) -> bool {
    findings.iter().all(|finding| finding.trouble.entry().may_dismiss)
}

const fn is_stall(finding: &Finding) -> bool {
    finding.fails_health && finding.trouble.entry().may_dismiss
}

/// The size whose doubling is reported. That is the alarm's figure, unless this grows by itself.
fn alarm_size(unit: Unit, findings: &[&Finding]) -> i64 {
    if are_stalls_or_losses(findings) {
        let stalls = findings.iter().filter(|finding| is_stall(finding)).count();
        let losses = match figure_of(Unit::Count("mail"), findings).saturating_as() {
            LOSSES_MAX.. => MANY_MAILS,
            mails => FEW_MAILS.max(mails),
        };
        losses.max(stalls.saturating_mul(STALL_MAILS)).saturating_as()
    } else if unit == Unit::Time {
        1
    } else {
        figure_of(unit, findings).max(1)
    }
}

/// Compares the findings with the stored alarms.
pub fn plan(stored: &[Alarm], findings: &[Finding], now: i64) -> Plan {
    let mut plan = Plan::default();
    let posted = findings
        .iter()
        .map(|finding| finding.trouble)
        .filter(|trouble| trouble.is_posted());
    let codes = distinct(posted.map(Trouble::as_str));
    for code in codes.iter().copied().filter_map(Trouble::of_alarm) {
        let own = posted_as(code, findings);
        let mut alarm = stored
            .iter()
            .find(|alarm| alarm.code == code)
            .cloned()
            .unwrap_or_else(|| Alarm {
                code,
                figure: 0,
                since: now,
                began_at: own.iter().map(|finding| finding.since).fold(now, i64::min),
                told_at: None,
                told_figure: 0,
                post_state: PostState::Done,
                causes: Vec::new(),
            });
        if update(&mut alarm, &own, now) {
            plan.reported.push(code);
        }
        plan.standing.push(alarm);
    }
    plan.ended.extend(
        stored
            .iter()
            .filter(|alarm| !codes.contains(&alarm.code.as_str()))
            .cloned(),
    );
    plan
}

/// Returns whether the alarm is reported now.
fn update(alarm: &mut Alarm, findings: &[&Finding], now: i64) -> bool {
    let entry = alarm.code.entry();
    let causes = causes_of(findings);
    let told_at = alarm.told_at;
    let is_older_than = |ms: i64| told_at.is_none_or(|at| now.saturating_sub(at) >= ms);
    let has_new_stall = findings
        .iter()
        .any(|finding| is_stall(finding) && Some(finding.since) > told_at);
    let is_stale = is_older_than(if has_new_stall { RETURN_AFTER_MS } else { DAY_MS });
    // Only a sample of the late mails is read, so their causes come and go.
    if entry.unit != Unit::Time || (is_stale && !causes.is_empty()) {
        alarm.causes.retain(|known| causes.contains(&known.as_str()));
    }
    let new = causes
        .into_iter()
        .map(str::to_owned)
        .filter(|cause| !alarm.causes.contains(cause));
    let new = Vec::from_iter(new.take(CAUSES_MAX.saturating_sub(alarm.causes.len())));
    alarm.figure = figure_of(entry.unit, findings);

    let size = alarm_size(entry.unit, findings);
    if !are_stalls_or_losses(findings) || is_older_than(RETURN_AFTER_MS) {
        alarm.told_figure = alarm.told_figure.min(size);
    }
    let has_doubled = size >= alarm.told_figure.saturating_mul(2);
    let may_report = now.saturating_sub(alarm.since) >= whole_ms(LATE_MAX)
        || findings
            .iter()
            .any(|finding| finding.trouble.entry().post == Post::AtOnce);
    let is_reported = may_report && (is_stale || has_doubled || !new.is_empty());

    alarm.causes = [new, core::mem::take(&mut alarm.causes)].concat();
    if is_reported {
        (alarm.told_at, alarm.told_figure) = (Some(now), size);
        if !alarm.is_to_be_posted() {
            alarm.post_state = PostState::Pending;
        }
    }
    is_reported
}
