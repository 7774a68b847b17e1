//! Deletes pruned mails and their keys after `DELETE_AFTER_DAYS`. A *pass* walks the outbox from its oldest mail, a page in each
//! transaction, so it needs no index of the outbox, and a mail that has to stay holds up no other.

use core::time::Duration;

use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The most mails of one page. Other writers wait for it, and a deleted mail costs nearly twice the time of a pruned one.
const ROWS_MAX: i64 = 250;
/// The time between two passes, each of which reads the old mails that stay.
const REST: Duration = Duration::from_secs(3_600);
/// The time until the next try if the first deletion fails. That may be an index that takes too long, and holds up all mail.
const RETRY_AFTER: Duration = Duration::from_secs(86_400);

/// The tables that only the deletion searches by mail. No migration makes these indexes, because they cost each mail a written
/// row. Without the first, the check of the foreign key would read all keys for each deleted mail.
const INDEXED: [&str; 5] = ["intent_keys", "letterbox", "applications", "invitations", "pledges"];
/// The tables with rows of a mail, each with the column that names it. Pruning has emptied the first four, but a row that came
/// later would stop every pass by its foreign key.
const ROWS_OF_MAIL: [(&str, &str); 10] = [
    ("letters", "outbox_id"),
    ("attachments", "outbox_id"),
    ("letter_secrets", "outbox_id"),
    ("attempts", "outbox_id"),
    ("intent_keys", "outbox_id"),
    ("outbox_recipients", "outbox_id"),
    ("outbox_recipient_counts", "outbox_id"),
    ("letterbox", "outbox_id"),
    ("events", "outbox_id"),
    ("outbox", "id"),
];

/// The statement that makes the deletion's index of a table, if it needs one.
pub(in crate::db) fn index_of(table: &str) -> Option<Statement> {
    let sql = format!("CREATE INDEX IF NOT EXISTS outbox_deletion_{table} ON {table} (outbox_id)");
    INDEXED.contains(&table).then(|| Statement::new(sql, Vec::new()))
}

/// The statement that returns a row if this tick is to begin or continue a pass.
pub(super) fn lease(now: Millis) -> Statement {
    query!(
        "relay/lease_deletion",
        now = now,
        rests_until = now.plus(REST),
        retry_at = now.plus(RETRY_AFTER)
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
    transaction.add_all(Vec::from_iter(INDEXED.into_iter().filter_map(index_of)));
    transaction.add(query!(
        "relay/choose_deleted",
        now = now,
        ended_until = ended_until,
        rows_max = mails_max.min(ROWS_MAX)
    ));
    transaction.add(query!("relay/keep_links"));
    for (table, column) in ROWS_OF_MAIL {
        let chosen = "SELECT value FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1))";
        let sql = format!("DELETE FROM {table} WHERE {column} IN ({chosen})");
        transaction.add(Statement::new(sql, Vec::new()));
    }
    transaction.add(query!(
        "relay/delete_replays",
        ended_until = ended_until,
        rows_max = ROWS_MAX
    ));
    let has_more = transaction.fetch(query!("relay/end_deletion", rests_until = now.plus(REST)));
    transaction.run(database).await?.one(&has_more)
}
