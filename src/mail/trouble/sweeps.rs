//! Decides whether an app's sweep has stopped, or is shut out. Sealpost cannot see the rows in an app's outbox, so
//! it watches for the report that each full sweep makes.

use super::{Facts, Finding, Level, Rules, Subject, Trouble};
use crate::mail::time::Millis;

/// For how long an app may be silent: three times the longest interval that the guide allows.
pub const SILENT_MS_MAX: i64 = 15 * 60_000;
/// An app that sweeps seldom may be silent for so many of its own intervals.
const SILENT_INTERVALS_MAX: i64 = 2;
/// For how long after its first hand-over an app need not have swept. A new cron trigger takes up to 15 minutes.
const FIRST_SWEEP_MS_MAX: i64 = 30 * 60_000;

/// An app whose sweep is watched. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct Sweep {
    /// Its name.
    pub app: String,
    /// When it last reported a sweep.
    pub swept_at: Option<i64>,
    /// When it reported the one before, if any. Before its first report, when it first handed rows over.
    pub earlier_at: i64,
}

impl Sweep {
    /// Its trouble if it stays silent, since when it has been, and from when that is too long.
    fn silence(&self) -> (Trouble, i64, i64) {
        let (trouble, since, allowed_ms) = match self.swept_at {
            Some(at) => {
                let intervals_ms = at.saturating_sub(self.earlier_at).saturating_mul(SILENT_INTERVALS_MAX);
                (Trouble::SweepStopped, at, SILENT_MS_MAX.max(intervals_ms))
            }
            None => (Trouble::SweepNeverRan, self.earlier_at, FIRST_SWEEP_MS_MAX),
        };
        (trouble, since, since.saturating_add(allowed_ms))
    }

    /// Whether one of these findings is about it.
    pub fn is_overdue(&self, findings: &[Finding]) -> bool {
        let subject = Subject::App(self.app.clone());
        findings
            .iter()
            .any(|own| own.level == Level::Sweep && own.subject == subject)
    }
}

/// An app whose request was refused for the mark in its table. Times are Unix ms.
#[derive(Clone, Debug)]
pub struct ShutOut {
    /// Its name.
    pub app: String,
    /// When that began.
    pub since: i64,
    /// When it last happened.
    pub last_at: i64,
}

impl ShutOut {
    /// A report alone does not end it, since the app may have a second table. Nor does time alone if the app is watched,
    /// since it may sweep seldom.
    fn lasts(&self, sweeps: &[Sweep], now: i64) -> bool {
        let lacks_report =
            |sweep: &Sweep| sweep.app == self.app && sweep.swept_at.unwrap_or(sweep.earlier_at) < self.last_at;
        now < self.last_at.saturating_add(SILENT_MS_MAX) || sweeps.iter().any(lacks_report)
    }
}

/// A dismissal takes the silences that were too long by then, and so lasts until each app's next report.
pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let finding = |app: &str, note: Option<String>, (trouble, since, overdue_at): (Trouble, i64, i64)| {
        (rules.watches_sweeps && overdue_at <= now && !facts.is_dismissed(trouble, overdue_at)).then(|| Finding {
            subject: Subject::App(app.to_owned()),
            // With its time, a second silence is a new cause, also while late rows keep the alarm standing.
            name: format!("the app {app}{}", note.unwrap_or_default()),
            last_at: now,
            ..Finding::new(trouble, 0, since)
        })
    };
    let shut_out = Vec::from_iter(facts.shut_out.iter().filter(|own| own.lasts(&facts.sweeps, now)));
    let mut found = Vec::from_iter(shut_out.iter().filter_map(|own| {
        let note = format!(" (since {})", Millis::new(own.since).to_minute());
        finding(&own.app, Some(note), (Trouble::SweepShutOut, own.since, own.since))
    }));
    // An app that is shut out cannot report.
    let may_report = |sweep: &&Sweep| shut_out.iter().all(|own| own.app != sweep.app);
    found.extend(facts.sweeps.iter().filter(may_report).filter_map(|sweep| {
        let last = sweep.swept_at.map(|at| Millis::new(at).to_minute());
        finding(
            &sweep.app,
            last.map(|at| format!(" (last sweep {at})")),
            sweep.silence(),
        )
    }));
    found
}
