//! Deletes old mails completely, with their deduplication keys, after `DELETE_AFTER_DAYS`, or without that setting
//! after a year if space is short. An earlier clean-up, *pruning*, has already removed their content and attempts.
//!
//! After deletions, the daily check still counts every missing mail, but lists only those that are newer than all
//! deleted ones. A deleted mail's unsubscribe link works, because it carries the family and the recipient's hash.
//!
//! A *pass* walks the table `outbox` from its oldest mail, one page per transaction. This needs no extra index on
//! `outbox`, and a mail that must be kept does not block later ones. Passes are driven by a job that runs every minute;
//! a *tick* is one run of it.
//!
//! A mail's keys are found through an index that the first page builds. That would write more rows than a day of
//! Cloudflare's free plan has, but reading is fifty times cheaper. So there a page *scans* all keys, and is larger.
//! So does one that deletes for lack of space, since the index would add a written row to every mail. At worst, in an
//! object of 10 GB, that is seven pages a day, each of which reads 4.5 million keys and holds up other work for seconds.

use core::time::Duration;

use az::SaturatingAs as _;

use super::allowance::{Allowance, Deletion};
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::daily::day_of;
use crate::mail::row_budget::RowCount;
use crate::mail::time::{DAY_MS, Millis};
use crate::ports::database::{Database, DatabaseError, Statement};

/// The page size. It is small because the transaction blocks other writers, and deleting a mail takes nearly twice as
/// long as pruning it.
const ROWS_MAX: i64 = 250;
/// The interval between passes. They are not run more often, because each rereads the old mails that must be kept.
const PASS_INTERVAL: Duration = Duration::from_secs(3_600);
/// The delay if the very first deletion fails. That one builds the indexes that deletion needs, and blocks all mail
/// meanwhile. If it has timed out, a retry every hour would block mail again and again.
const FIRST_PASS_RETRY_AFTER: Duration = Duration::from_secs(86_400);

/// The size of a page that scans, and the most that it takes besides the scan.
const SCANNING_ROWS_MAX: i64 = 2_000;
const SCANNING_PAGE: RowCount = RowCount::new(12_000, 100_000);
/// The delay if such a page fails or does not fit. It is short, since most rows are spare in a day's last minutes.
const SCAN_RETRY_AFTER: Duration = Duration::from_secs(600);
/// Fails while foreign keys are checked, which would scan the keys once for each mail. The Durable Object turns the
/// checks off for a transaction that has this statement (`foreign-keys.ts`).
const WITHOUT_FOREIGN_KEYS: &str =
    "INSERT INTO guards (broken) SELECT 'foreign_keys' FROM pragma_foreign_keys WHERE foreign_keys";

/// The tables that need an index on `outbox_id` only for deletion. Without the one on `intent_keys`, for example, the
/// foreign key check would scan all deduplication keys for each deleted mail.
///
/// The indexes add a write to every mail. They are created here and not by a migration, so that a deployment that
/// deletes nothing does not pay for them.
const INDEXED: [&str; 5] = [
    // These rows are deleted with their mail.
    "intent_keys",
    "letterbox",
    // These are only searched, because a mail that they refer to is kept.
    "applications",
    "invitations",
    "pledges",
];
/// The (table, column) pairs from which a mail is deleted, after its keys.
const ROWS_OF_MAIL: [(&str, &str); 9] = [
    // Pruning has emptied these, but a row added since would make every pass fail on its foreign key.
    ("letters", "outbox_id"),
    ("attachments", "outbox_id"),
    ("letter_secrets", "outbox_id"),
    ("attempts", "outbox_id"),
    // These outlast pruning.
    ("outbox_recipients", "outbox_id"),
    ("outbox_recipient_counts", "outbox_id"),
    ("letterbox", "outbox_id"),
    ("events", "outbox_id"),
    ("outbox", "id"),
];

/// The statement that makes the deletion's index of a table, if it needs one.
pub(in crate::db) fn create_deletion_index(table: &str) -> Option<Statement> {
    let sql = format!("CREATE INDEX IF NOT EXISTS outbox_deletion_{table} ON {table} (outbox_id)");
    INDEXED.contains(&table).then(|| Statement::new(sql, Vec::new()))
}

/// A tick's turn to delete, with estimates for a page that scans.
#[derive_with(row)]
pub struct Turn {
    scanned_rows: i64,
    keys_per_mail: i64,
}

/// The statement that returns a [`Turn`] if this tick is to begin or continue a pass. It keeps other ticks from starting too.
pub(super) fn reserve_pass(now: Millis, Deletion { scans, .. }: Deletion) -> Statement {
    let after = |delay| now.plus(if scans { SCAN_RETRY_AFTER } else { delay });
    query!(
        "relay/lease_deletion",
        now,
        scans,
        retry_at = after(PASS_INTERVAL),
        first_pass_retry_at = after(FIRST_PASS_RETRY_AFTER)
    )
}

/// Deletes the mails of the next page that are old enough. Returns whether this tick should go on. One that
/// scans takes a single page, and its passes are a day apart.
///
/// # Errors
/// [`DatabaseError`]; a later tick goes on.
pub async fn delete_page(
    database: &impl Database,
    now: Millis,
    Deletion { age, scans }: Deletion,
    mails_max: i64,
    turn: &Turn,
    allowance: &Allowance,
) -> Result<bool, DatabaseError> {
    let ended_until = now.minus(age);
    let mut transaction = TransactionBuilder::write();
    let written_max = allowance
        .for_deletion()
        .map(|spare| spare.written.min(SCANNING_PAGE.written));
    let (rows_max, next_pass_at) = if scans {
        let written = written_max.unwrap_or(SCANNING_PAGE.written);
        let read = SCANNING_PAGE.read.saturating_add(turn.scanned_rows.saturating_as());
        transaction.can_wait(allowance.deletion_rank(), RowCount::new(written, read));
        transaction.add(Statement::new(WITHOUT_FOREIGN_KEYS, Vec::new()));
        let tomorrow = day_of(now).saturating_add(1).saturating_mul(DAY_MS);
        (SCANNING_ROWS_MAX, Millis::new(tomorrow))
    } else {
        transaction.add_all(INDEXED.into_iter().filter_map(create_deletion_index));
        (mails_max.min(ROWS_MAX), now.plus(PASS_INTERVAL))
    };
    // Store the ids of this page's mails in `outbox_deletion.chosen`, where the following statements read them.
    transaction.add(query!(
        "relay/choose_deleted",
        now,
        ended_until,
        rows_max,
        written_max = written_max.map(i64::from),
        keys_per_mail = turn.keys_per_mail
    ));
    // Unsubscribe links must keep working after their mail is deleted.
    transaction.add(query!("relay/keep_links"));
    transaction.add(query!("relay/delete_keys"));
    for (table, column) in ROWS_OF_MAIL {
        let chosen = "SELECT value FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1))";
        let sql = format!("DELETE FROM {table} WHERE {column} IN ({chosen})");
        transaction.add(Statement::new(sql, Vec::new()));
    }
    // Also delete the old statistics of replays (backlogs that apps submitted).
    transaction.add(query!("relay/delete_replays", ended_until, rows_max = ROWS_MAX));
    transaction.add(query!("relay/delete_changes", ended_until, rows_max));
    let has_more = transaction.fetch(query!("relay/end_deletion", next_pass_at));
    match transaction.run(database).await {
        Err(DatabaseError::OverBudget) => Ok(false),
        results => Ok(results?.one(&has_more)? && !scans),
    }
}
