//! Keeps a backup or restore within the daily rows of Cloudflare's free plan. Elsewhere, nothing here refuses.
//!
//! The Worker judges a backup. Only the command knows a restore's file, so it judges that (`npm/backup/budget.ts`), with
//! the figures from here. Either job is also stopped on its way if it takes more than was foreseen.

use az::SaturatingAs as _;
use serde_json::{Value as Json, json};

use super::StepContext;
use crate::db::backup::size::{self, Size};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::row_budget::{CURE, DayRows, FREE_DAY, Rank, RowCount};
use crate::operate::handler::Failure;
use crate::ports::database::Database;

/// The rows that a backup reads in any case, and for each member of [`Size`].
///
/// As measured, a backup reads 35,000 rows, plus 3 for a pruned mail and about 20 for one with its content.
const READS_FIXED: i64 = 50_000;
const READS_PER_MAIL: i64 = 4;
const READS_PER_UNPRUNED_MAIL: i64 = 16;
const READS_PER_SUPPRESSION: i64 = 2;
/// Even a pruned mail takes this much space, which bounds the number of mails where some have been deleted.
const MAIL_BYTES_MIN: u64 = 1_000;

/// A restore stops once the day has used this much. It cannot go by the forecast, which its own rows distort.
const RESTORE_CEILING: RowCount = RowCount::new(FREE_DAY.written / 10 * 9, FREE_DAY.read / 10 * 9);

fn backup_reads(size: &Size, bytes: u64) -> i64 {
    READS_FIXED
        + size.mails.min((bytes / MAIL_BYTES_MIN).saturating_as()) * READS_PER_MAIL
        + size.unpruned_mails * READS_PER_UNPRUNED_MAIL
        + size.suppressions * READS_PER_SUPPRESSION
}

/// Unlike a 503, the command does not repeat this.
fn over_budget(reason: &str) -> Failure {
    Failure::Refused(Response::problem(RefusalCode::JobOverBudget, "").with_detail(format!("{reason} {CURE}")))
}

impl<D: Database> StepContext<'_, D> {
    /// As of this request's last transaction.
    fn day_rows(&self) -> Option<DayRows> {
        self.object?.space().day_rows
    }

    /// The member `dayRows` of the step `state`.
    pub(super) fn describe_budget(&self) -> Option<Json> {
        let rows = |count: RowCount| json!({ "written": count.written, "read": count.read });
        let day = self.day_rows()?;
        Some(json!({
            "used": rows(day.used),
            "spare": rows(day.spare(Rank::Large)),
            "restoreCeiling": rows(RESTORE_CEILING),
        }))
    }

    /// Counts a table's rows up to `limit`, which a restore would have to delete.
    pub(super) async fn count(&self) -> Result<Json, Failure> {
        let rows_max = self.arguments.limit.min(FREE_DAY.written.saturating_as());
        Ok(size::count(self.database, self.table()?, rows_max).await?.into())
    }

    /// Returns the rows that a backup will read, or refuses it. Its few hundred written rows come out of the margin, so
    /// that a team which is short of those can still save its mails.
    pub(super) async fn admit_backup(&self) -> Result<Option<i64>, Failure> {
        let (Some(object), Some(day)) = (self.object, self.day_rows()) else {
            return Ok(None);
        };
        let reads = backup_reads(&size::read(self.database).await?, object.space().bytes);
        let spare = i64::from(day.spare(Rank::Large).read);
        if reads <= spare {
            return Ok(Some(reads));
        }
        Err(over_budget(&format!(
            "Nothing was changed. The backup would read about {reads} rows, and beside today's email, Cloudflare's free plan has {spare} to spare. Its count starts anew at 00:00 UTC."
        )))
    }

    /// Stops a backup whose last page has left only the rows for urgent mail.
    pub(super) fn require_reads_left(&self) -> Result<(), Failure> {
        match self.day_rows() {
            Some(day) if day.spare(Rank::Ordinary).read == 0 => Err(over_budget(
                "The backup was stopped, because email needs the rest of the rows that Cloudflare's free plan lets it read until 00:00 UTC.",
            )),
            _ => Ok(()),
        }
    }

    /// Runs before each part of a restore, so that repeating a stopped one writes nothing.
    pub(super) async fn require_below_ceiling(&self) -> Result<(), Failure> {
        if !self.config.is_free_plan || self.object.is_none() {
            return Ok(());
        }
        // Any transaction brings the day's count.
        self.view().await?;
        let used = self.day_rows().unwrap_or_default().used;
        if used.written < RESTORE_CEILING.written && used.read < RESTORE_CEILING.read {
            return Ok(());
        }
        Err(over_budget(
            "Today's rows on Cloudflare's free plan are nearly used up. After 00:00 UTC, the restore can go on where it has stopped.",
        ))
    }
}
