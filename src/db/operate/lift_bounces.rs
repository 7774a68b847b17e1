//! Lifts the blocks that bounces have set in a span of time, as after a server has refused good addresses.
//!
//! Each page is one transaction. A lifted block no longer matches, so an interrupted run can be repeated.

use super::operator_log::Attribution;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::row_budget::{Rank, RowCount};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most blocks of one page.
pub const PAGE_BLOCKS: usize = 500;
/// What lifting one block takes, with its history.
const LIFTED: RowCount = RowCount::new(4, 60);

/// Names the blocks that bounces have set.
pub struct BounceSpan {
    /// Only those that were set at or after this time.
    pub from: Millis,
    /// Only those that were set at or before this time.
    pub until: Millis,
    /// Only recipients at the domain with this hash.
    pub domain: Option<String>,
}

/// Selects a page of blocks, the newest first.
pub struct BouncePage<'a> {
    /// Which blocks are meant.
    pub span: &'a BounceSpan,
    /// The time and the recipient's hash after which the page begins.
    pub after: (i64, &'a str),
}

/// A block that a bounce has set.
#[derive_with(row)]
pub struct BounceBlock {
    /// The recipient's hash.
    pub recipient_hash: String,
    /// The mail that bounced, unless it has been deleted.
    pub bounced_id: Option<String>,
    /// When it was set (Unix ms).
    pub created_at: i64,
    /// When the mail that bounced went out (Unix ms), unless it has been deleted.
    pub sent_at: Option<i64>,
    /// False if an operator or an import has blocked the address too.
    pub is_liftable: bool,
}

/// Lifts the liftable blocks of a page, and returns the whole page. A dry run only reads, since rows that are rolled
/// back are billed too.
pub async fn lift_bounces(
    database: &impl Database,
    page: &BouncePage<'_>,
    by: &Attribution<'_>,
    is_dry_run: bool,
) -> Result<Vec<BounceBlock>, DatabaseError> {
    macro_rules! for_page {
        ($file:literal $($more:tt)*) => {
            query!(
                $file, now = by.now, from = page.span.from, after_at = page.after.0, after_hash = page.after.1,
                domain = page.span.domain.as_deref(), rows_max = PAGE_BLOCKS $($more)*
            )
        };
    }
    let mut transaction = TransactionBuilder::write();
    transaction.can_wait(Rank::Large, LIFTED.times(PAGE_BLOCKS));
    let blocks = transaction.fetch(for_page!("operate/bounce_blocks"));
    if !is_dry_run {
        transaction.add(for_page!(
            "operate/log_lift_bounces",
            operator = by.operator,
            note = by.note,
            selection = by.selection
        ));
        transaction.add(for_page!("operate/lift_bounces_history"));
        transaction.add(for_page!("operate/lift_bounces"));
    }
    transaction.run(database).await?.all(&blocks)
}
