//! Corrections: the highest revision of a fact replaces the lower ones that still wait, in whatever order they arrive.
//!
//! A business key is a hash of fact and revision, so it finds no other revision. Facts that can be corrected therefore have one more
//! row in `intent_keys`: their fact key, which leaves the revision out and names the mail of the highest one.

use serde::Serialize;

use super::former::owners;
use super::record::NewIntent;
use crate::db::operate::cancel::BY_PRODUCER;
use crate::db::query::json;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// A key under which a revision of a fact may be recorded.
#[derive(Clone, Debug, Serialize)]
pub struct RevisionKey {
    /// The same for all keys of one fact in a request.
    pub fact: usize,
    /// The business key of one revision, or a fact key.
    pub key: String,
    /// Set only for a fact key that is to be stored: the secret that made it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_id: Option<String>,
    /// Whether the caller shared this key with other apps before it was kept apart.
    pub is_shared: bool,
}

/// The statements that cancel replaced revisions, as their producer could. They run once the new mails have their keys.
///
/// Repeatable: a second run finds the same highest revision, and the others ended.
pub(super) fn statements(keys: &[RevisionKey], intents: &[NewIntent], now: Millis) -> Vec<Statement> {
    if keys.is_empty() {
        return Vec::new();
    }
    let (keys, owners) = (json(&keys), owners(intents));
    vec![
        query!(
            "intake/cancel_replaced",
            keys = &keys,
            owners = &owners,
            now = now,
            cause = BY_PRODUCER
        ),
        query!(
            "intake/call_off_replaced",
            also_claimed = true,
            keys = &keys,
            owners = &owners,
            now = now
        ),
        // This comes last, because the statements above need the fact key to find the previous highest revision.
        query!("intake/keep_highest", keys = &keys, owners = &owners),
    ]
}
