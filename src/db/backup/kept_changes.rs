//! Applies the changes of keys that a restore has kept to the backup's mails, which they may never have met.

use az::SaturatingAs;

use super::{Job, while_running};
use crate::db::intake::changes::{Change, Mails, apply_again};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::mail::order::Order;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most changes in one transaction. Each takes a statement of its own.
const CHANGES_MAX: u32 = 100;

/// A row of `outbox_kept_changes`.
#[derive_with(row)]
struct KeptChange {
    key: String,
    other_keys: String,
    committed_at: Millis,
    committed_seq: i64,
    unordered_until: Millis,
    request_hash: String,
    is_open: bool,
    mail_id: Option<String>,
    left_id: Option<String>,
    ended_ids: String,
    timing_hash: Option<String>,
    not_before: Option<i64>,
    fingerprint: Option<String>,
    twin_keys: String,
}

impl KeptChange {
    fn parts(&self) -> (Change, Mails<'_>) {
        let list = |text: &str| serde_json::from_str::<Vec<String>>(text).unwrap_or_default();
        let change = Change {
            stored_keys: [vec![self.key.clone()], list(&self.twin_keys)].concat(),
            first_keys: [vec![self.key.clone()], list(&self.other_keys)].concat(),
            revision_keys: Vec::new(),
            shared_keys: Vec::new(),
            order: Order {
                at: self.committed_at,
                seq: self.committed_seq,
            },
            unordered_until: self.unordered_until,
            request_hash: self.request_hash.clone(),
            is_open: self.is_open,
        };
        let mails = Mails {
            id: self.mail_id.as_deref(),
            fingerprints: Vec::from_iter(&self.fingerprint),
            timing_hash: self.timing_hash.as_deref(),
            not_before: self.not_before,
            known_ids: list(&self.ended_ids).into_iter().chain(self.left_id.clone()).collect(),
        };
        (change, mails)
    }
}

/// Applies a batch of the kept changes, and returns how many. Safe to repeat: a second run takes the next batch.
pub async fn apply(database: &impl Database, backup: &str, now: Millis) -> Result<u64, DatabaseError> {
    let next = query!("backup/next_kept_changes", rows_max = CHANGES_MAX);
    let rows = while_running(Job::Restore, backup).query(database, next).await?;
    let kept: Vec<KeptChange> = rows.decode()?;
    if kept.is_empty() {
        return Ok(0);
    }
    let mut transaction = while_running(Job::Restore, backup);
    transaction.add_all(apply_again(&Vec::from_iter(kept.iter().map(KeptChange::parts)), now));
    let keys = Vec::from_iter(kept.iter().map(|change| &change.key));
    transaction.add(query!("backup/drop_returned_changes", keys = json(&keys)));
    transaction.run(database).await?;
    Ok(kept.len().saturating_as())
}
