//! What a restore keeps of the database that it replaces. The rule is that it takes back nothing that stops a mail:
//!
//! - A mail that has ended, was called off or may have gone out keeps its outcome and its keys. One that the backup
//!   lacks, and that has merely ended unsent, is dropped.
//! - Erasures are repeated, and so is the last change of each key.
//! - Suppressions and operators' pauses stay beside the backup's, in the tables of `Table::outlasts_restore`.
//!
//! The others wait in tables `outbox_kept_…`, which exist from the restore's beginning until the database opens:
//!
//! 1. `begin` creates the tables, and copies the erasures from the operator log.
//! 2. The transaction that deletes one of their rows copies it there (`keep`). The one that loads the same from the
//!    backup drops that copy (`release`), so a nearly full database needs no space for both.
//! 3. `put_back` merges what is left into the loaded tables, `kept_changes.rs` applies the changes to them, and
//!    `repeat_erasure` erases what the backup has brought back.
//!
//! So after any transaction, each of them is in one place or the other. Nothing here depends on which file is being
//! restored, and an interrupted restore may be followed by that of another.

use serde_json::Value as Json;

use super::{Job, Table, while_running};
use crate::db::intake::record::EMAILS_KEY_LIFETIME;
use crate::db::operate::cancel::BY_APP;
use crate::db::operate::forget::{ErasureOptions, ErasureRequest, Retained, forget_again, log_erasure};
use crate::db::operate::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::{Millis, whole_ms};
use crate::ports::database::{Database, DatabaseError, Statement};

/// The most mails, keys or recipients that one transaction puts back.
const ROWS_MAX: u32 = 500;

/// Creates the tables unless an interrupted restore has, and keeps the erasures and the pauses.
pub(super) fn begin(transaction: &mut TransactionBuilder, now: Millis) {
    transaction.add(query!("backup/create_kept_mails"));
    transaction.add(query!("backup/create_kept_keys"));
    transaction.add(query!("backup/create_kept_changes"));
    transaction.add(query!("backup/create_kept_recipients"));
    transaction.add(query!("backup/create_kept_erasures"));
    transaction.add(query!("backup/keep_erasures"));
    transaction.add(query!("backup/save_operator_pauses", now));
}

/// Drops the tables, if there are any, and the copies of those pauses that are in force.
pub(super) fn end(transaction: &mut TransactionBuilder) {
    transaction.add(query!("monitoring/drop_pause_copies"));
    for name in ["mails", "keys", "changes", "recipients", "erasures"] {
        let sql = format!("DROP TABLE IF EXISTS outbox_kept_{name}");
        transaction.add(Statement::new(sql, Vec::new()));
    }
}

/// The statement that must precede the deletion of a table's first `rows_max` rows, in the order of its key.
pub(super) fn keep(table: &Table, rows_max: u32) -> Option<Statement> {
    match table.name {
        "outbox" => Some(query!("backup/keep_mails", rows_max)),
        "intent_keys" => Some(query!("backup/keep_keys", rows_max)),
        "outbox_key_changes" => Some(query!("backup/keep_changes", rows_max)),
        "outbox_recipients" => Some(query!("backup/keep_recipients", rows_max)),
        _ => None,
    }
}

/// The statement that follows the insertion of these rows.
pub(super) fn release(table: &Table, columns: &[String], rows: &[Vec<Json>]) -> Option<Statement> {
    let values_of = |name: &str| {
        let index = columns.iter().position(|column| column == name)?;
        Some(json(&Vec::from_iter(rows.iter().map(|row| row.get(index)))))
    };
    match table.name {
        "outbox" => Some(query!("backup/release_mails", loaded = values_of("id")?)),
        "intent_keys" => Some(query!("backup/release_keys", loaded = values_of("key")?)),
        "outbox_key_changes" => Some(query!("backup/release_changes", loaded = values_of("key")?)),
        _ => None,
    }
}

/// Puts back a batch of the kept rows, and returns how many. Safe to repeat: a second run takes the next batch.
///
/// The mails come first, because the other rows refer to them. Some keys wait for a call with `takes_all`, which must
/// follow the marking of the backup's mails as unknown, and the kept changes.
pub async fn put_back(
    database: &impl Database,
    backup: &str,
    takes_all: bool,
    now: Millis,
) -> Result<u64, DatabaseError> {
    let (rows_max, key_lifetime) = (ROWS_MAX, whole_ms(EMAILS_KEY_LIFETIME));
    let mails = vec![
        query!("backup/return_missing_mails", rows_max, now),
        query!("backup/return_outcomes", rows_max),
        query!("backup/return_id_states", rows_max),
    ];
    let keys = vec![
        query!("backup/link_joined", rows_max, takes_all, key_lifetime),
        query!("backup/renew_joined", rows_max, takes_all, key_lifetime),
        query!("backup/resolve_joined", rows_max, takes_all, key_lifetime, now),
        query!(
            "backup/cancel_displaced",
            rows_max,
            takes_all,
            key_lifetime,
            now,
            cause = BY_APP
        ),
        query!("backup/mark_displaced", rows_max, takes_all, key_lifetime, now),
        query!("backup/return_keys", rows_max, takes_all, key_lifetime),
    ];
    for (statements, drop_returned) in [
        (mails, query!("backup/drop_returned_mails", rows_max)),
        (keys, query!("backup/drop_returned_keys", rows_max, takes_all)),
        (
            vec![query!("backup/return_recipients", rows_max)],
            query!("backup/drop_returned_recipients", rows_max),
        ),
    ] {
        let mut transaction = while_running(Job::Restore, backup);
        transaction.add_all(statements);
        let dropped = transaction.fetch(drop_returned);
        let count = transaction.run(database).await?.affected(&dropped)?;
        if count > 0 {
            return Ok(count);
        }
    }
    Ok(0)
}

/// The operator log's line about an erasure that the backup lacks.
#[derive_with(row)]
pub struct KeptErasure {
    /// The hash of the person's address.
    pub recipient_hash: String,
    at: i64,
    operator: String,
    note: Option<String>,
    selection: Option<String>,
}

impl KeptErasure {
    /// The options that it ran with. A stored line may lack them, and then only what every erasure removes is removed.
    pub fn options(&self) -> ErasureOptions {
        let logged = self
            .selection
            .as_deref()
            .and_then(|text| serde_json::from_str(text).ok());
        logged.unwrap_or(ErasureOptions {
            keep_pledges: true,
            cancel_waiting: false,
            erase_elsewhere: false,
        })
    }
}

/// Lists up to `rows_max` erasures that have yet to be repeated. The backup's operator log must have been loaded.
pub async fn erasures(
    database: &impl Database,
    backup: &str,
    rows_max: u32,
) -> Result<Vec<KeptErasure>, DatabaseError> {
    let list = query!("backup/erasures", rows_max);
    let rows = while_running(Job::Restore, backup).query(database, list).await?;
    rows.decode()
}

/// Erases the person again, and returns what had to stay. The same transaction writes the erasure's line into the log,
/// which marks it as repeated. If that runs twice, the line is there twice.
pub async fn repeat_erasure(
    database: &impl Database,
    backup: &str,
    erasure: &KeptErasure,
    request: ErasureRequest<'_>,
    now: Millis,
) -> Result<Retained, DatabaseError> {
    let by = Attribution {
        operator: &erasure.operator,
        note: erasure.note.as_deref(),
        selection: erasure.selection.as_deref(),
        now: Millis::new(erasure.at),
    };
    let mut transaction = while_running(Job::Restore, backup);
    transaction.add(log_erasure(&by, &erasure.recipient_hash));
    forget_again(database, transaction, request, now).await
}
