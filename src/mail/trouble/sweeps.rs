//! Decides whether an app's sweep has stopped, or is shut out. Sealpost cannot see the rows in an app's outbox, so
//! it watches for the report that each full sweep makes.

use super::{Facts, Finding, Level, Rules, Subject, Trouble, the_app};
use crate::mail::time::Millis;

/// For how long an app may be silent: three times the longest interval that the guide allows.
pub const SILENT_MS_MAX: i64 = 15 * 60_000;
/// An app that sweeps seldom may be silent for so many of its own intervals.
const SILENT_INTERVALS_MAX: i64 = 2;
/// For how long after its first hand-over an app need not have swept. A new cron trigger takes up to 15 minutes.
const FIRST_SWEEP_MS_MAX: i64 = 30 * 60_000;

/// A row of `outbox_sweeps`.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the fields are columns")]
pub struct Sweep {
    pub app: String,
    pub watched_since: Option<i64>,
    pub swept_at: Option<i64>,
    pub interval_ms: Option<i64>,
    pub shut_out_since: Option<i64>,
    pub shut_out_at: Option<i64>,
}

impl Sweep {
    /// Its trouble if nothing changes, since when it has that, and for how long that is allowed.
    ///
    /// A report alone does not end being shut out, since the app may have a second table. Nor does time alone if the app
    /// is watched, since it may sweep seldom.
    fn trouble(&self, now: i64) -> Option<(Trouble, i64, i64)> {
        let heard_at = self.swept_at.or(self.watched_since);
        let lasts = |at: i64| now < at.saturating_add(SILENT_MS_MAX) || heard_at.is_some_and(|heard_at| heard_at < at);
        let intervals_ms = self.interval_ms.unwrap_or(0).saturating_mul(SILENT_INTERVALS_MAX);
        Some(match self.swept_at {
            _ if self.shut_out_at.is_some_and(lasts) => (Trouble::SweepShutOut, self.shut_out_since?, 0),
            Some(at) => (Trouble::SweepStopped, at, SILENT_MS_MAX.max(intervals_ms)),
            None => (Trouble::SweepNeverRan, self.watched_since?, FIRST_SWEEP_MS_MAX),
        })
    }

    /// Whether one of these findings is about it.
    pub fn is_overdue(&self, findings: &[Finding]) -> bool {
        let subject = Subject::App(self.app.clone());
        (findings.iter()).any(|own| own.level == Level::Sweep && own.subject == subject)
    }
}

/// A dismissal takes the silences that were too long by then, and so lasts until each app's next report.
pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let finding = |sweep: &Sweep| {
        let (trouble, since, allowed_ms) = sweep.trouble(now).filter(|_| rules.watches_sweeps)?;
        let overdue_at = since.saturating_add(allowed_ms);
        (overdue_at <= now && !facts.is_dismissed(trouble, overdue_at)).then(|| Finding {
            subject: Subject::App(sweep.app.clone()),
            // With its time, a second silence is a new cause, also while another app keeps the alarm standing.
            name: format!("{} (since {})", the_app(&sweep.app), Millis::new(since).to_minute()),
            last_at: now,
            ..Finding::new(trouble, 0, since)
        })
    };
    facts.sweeps.iter().filter_map(finding).collect()
}
