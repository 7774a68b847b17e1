//! Deletes old mails completely, with their deduplication keys, after `DELETE_AFTER_DAYS`. An earlier clean-up,
//! *pruning*, has already removed their content and attempts.
//!
//! A *pass* walks the table `outbox` from its oldest mail, one page per transaction. This needs no extra index on
//! `outbox`, and a mail that must be kept does not block later ones. Passes are driven by a job that runs every minute;
//! a *tick* is one run of it.

use core::time::Duration;

use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The page size. It is small because the transaction blocks other writers, and deleting a mail takes nearly twice as
/// long as pruning it.
const ROWS_MAX: i64 = 250;
/// The interval between passes. They are not run more often, because each rereads the old mails that must be kept.
const PASS_INTERVAL: Duration = Duration::from_secs(3_600);
/// The delay if the very first deletion fails. That one builds the indexes that deletion needs, and blocks all mail
/// meanwhile. If it has timed out, a retry every hour would block mail again and again.
const FIRST_PASS_RETRY_AFTER: Duration = Duration::from_secs(86_400);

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
/// The (table, column) pairs from which a mail is deleted.
const ROWS_OF_MAIL: [(&str, &str); 10] = [
    // Pruning has emptied these, but a row added since would make every pass fail on its foreign key.
    ("letters", "outbox_id"),
    ("attachments", "outbox_id"),
    ("letter_secrets", "outbox_id"),
    ("attempts", "outbox_id"),
    // These outlast pruning.
    ("intent_keys", "outbox_id"),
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

/// The statement that returns a row if this tick is to begin or continue a pass. It keeps other ticks from starting too.
pub(super) fn reserve_pass(now: Millis) -> Statement {
    query!(
        "relay/lease_deletion",
        now,
        next_pass_at = now.plus(PASS_INTERVAL),
        first_pass_retry_at = now.plus(FIRST_PASS_RETRY_AFTER)
    )
}

/// Deletes the mails of the next page that ended at least `age` ago. Returns whether the pass goes on.
///
/// # Errors
/// [`DatabaseError`]; a later tick goes on.
pub async fn delete_page(
    database: &impl Database,
    now: Millis,
    age: Duration,
    mails_max: i64,
) -> Result<bool, DatabaseError> {
    let ended_until = now.minus(age);
    let mut transaction = TransactionBuilder::write();
    transaction.add_all(INDEXED.into_iter().filter_map(create_deletion_index));
    // Store the ids of this page's mails in `outbox_deletion.chosen`, where the following statements read them.
    transaction.add(query!(
        "relay/choose_deleted",
        now,
        ended_until,
        rows_max = mails_max.min(ROWS_MAX)
    ));
    // Unsubscribe links must keep working after their mail is deleted.
    transaction.add(query!("relay/keep_links"));
    for (table, column) in ROWS_OF_MAIL {
        let chosen = "SELECT value FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1))";
        let sql = format!("DELETE FROM {table} WHERE {column} IN ({chosen})");
        transaction.add(Statement::new(sql, Vec::new()));
    }
    // Also delete the old statistics of replays (backlogs that apps submitted).
    transaction.add(query!("relay/delete_replays", ended_until, rows_max = ROWS_MAX));
    let has_more = transaction.fetch(query!("relay/end_deletion", next_pass_at = now.plus(PASS_INTERVAL)));
    transaction.run(database).await?.one(&has_more)
}
