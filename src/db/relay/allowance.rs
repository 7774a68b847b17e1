//! Sizes a tick's housekeeping to the rows that the free plan can spare today. It does no IO.

use core::time::Duration;

use az::SaturatingAs as _;

use crate::config::Config;
use crate::mail::row_budget::{DayRows, Rank, RowCount, is_every_nth_minute};
use crate::mail::time::Millis;

/// The most rows of each other kind, such as provider events, that are pruned along with one mail.
const OTHER_ROWS_PER_MAIL: i64 = 10;
/// What a mail's pruning takes while there is a backlog of those other rows too.
const PRUNED_MAIL: RowCount = RowCount::new(25, 200);
/// The counts of `max_per_recipient` that a tick looks at. The few are still ten times a free day's mails.
const COUNTS_MAX: i64 = 1_000;
const FEW_COUNTS: i64 = 10;
/// The least that is worth a page of the deletion, which reads all keys however few mails it deletes.
const DELETION_MIN: RowCount = RowCount::new(1_000, 100_000);
/// Beside large backlogs, the alarms' check reads thousands of rows. With fewer spare ones, it runs only so often.
///
/// The alarms are checked less often once the forecast would exceed 73 % of the day's reads.
const ALARM_READS_MIN: i64 = 500_000;
const SPARING_ALARM_MINUTES: i64 = 10;
/// Without `DELETE_AFTER_DAYS`, a database that is short of space deletes the mails that ended this long ago.
const YEAR: Duration = Duration::from_hours(365 * 24);

/// What housekeeping may use.
#[derive(Clone, Copy, Debug)]
pub struct Allowance {
    /// `None` if rows are not limited.
    pub day: Option<DayRows>,
    /// Whether the database is short of space.
    pub needs_space: bool,
}

/// Which old mails are deleted, and how.
#[derive(Clone, Copy, Debug)]
pub struct Deletion {
    /// How long ago they must have ended.
    pub(super) age: Duration,
    /// Whether their keys are found by reading all keys, instead of through an index.
    pub(super) scans: bool,
}

/// The size of one transaction of the pruning.
#[derive(Clone, Copy, Debug)]
pub struct PruningPage {
    pub(super) mails_max: i64,
    /// A further bound for each other kind of row.
    pub(super) rows_max: i64,
}

impl Allowance {
    /// A page of up to `mails_max` mails; `None` if pruning has to wait.
    pub fn pruning_page(&self, mails_max: i64) -> Option<PruningPage> {
        let fitting = self.day.map_or(i64::MAX, |day| {
            day.spare(Rank::Housekeeping).holds(PRUNED_MAIL).saturating_as()
        });
        (fitting > 0).then_some(PruningPage {
            mails_max: mails_max.min(fitting),
            rows_max: fitting.saturating_mul(OTHER_ROWS_PER_MAIL),
        })
    }

    pub(super) const fn counts_max(&self) -> i64 {
        if self.day.is_some() { FEW_COUNTS } else { COUNTS_MAX }
    }

    pub(super) fn may_read(&self, rows: i64) -> bool {
        self.day
            .is_none_or(|day| rows <= day.spare(Rank::Housekeeping).read.into())
    }

    pub(super) fn checks_alarms(&self, now: Millis) -> bool {
        self.may_read(ALARM_READS_MIN) || is_every_nth_minute(now, SPARING_ALARM_MINUTES)
    }

    /// `None` while no mail is to be deleted. `DELETE_AFTER_DAYS` holds even if it is longer than a year, because apps
    /// may rely on its keys.
    pub fn deletion(&self, config: &Config) -> Option<Deletion> {
        let for_space = self.needs_space.then(|| YEAR.max(config.timing.retention));
        let age = config.timing.delete_after.or(for_space).filter(|_| self.may_delete())?;
        // A database that is nearly full has no space for an index.
        let scans = self.day.is_some() || config.timing.delete_after.is_none();
        Some(Deletion { age, scans })
    }

    /// Deletion is as important as pruning once new mail depends on the space that it frees.
    pub(super) const fn deletion_rank(&self) -> Rank {
        if self.needs_space {
            Rank::Housekeeping
        } else {
            Rank::Deletion
        }
    }

    pub(super) fn for_deletion(&self) -> Option<RowCount> {
        self.day.map(|day| day.spare(self.deletion_rank()))
    }

    fn may_delete(&self) -> bool {
        self.for_deletion().is_none_or(|spare| spare.holds(DELETION_MIN) > 0)
    }
}
