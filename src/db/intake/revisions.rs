//! Handles corrections. An app can send a higher revision of a mail about the same fact, such as a renewal with a new
//! price. The highest revision cancels the lower ones that still wait, in whatever order they arrive.
//!
//! A mail's ordinary (business) key hashes fact and revision together, so it cannot find other revisions. A correctable
//! fact therefore has one more row in `intent_keys`: its fact key, which omits the revision and points to the highest
//! one's mail.

use serde::Serialize;

use super::former::owners;
use super::record::NewIntent;
use crate::db::operate::cancel::BY_APP;
use crate::db::query::json;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// A key under which a revision of a fact may be recorded.
#[derive(Clone, Debug, Serialize)]
pub struct RevisionKey {
    /// A number that groups the keys of one fact within a request.
    pub key_group: usize,
    /// The business key of one revision, or a fact key.
    pub key: String,
    /// The id of the HMAC secret with which `key` was hashed. It is set only for a fact key that is to be stored.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_id: Option<String>,
    /// Whether the key is from the time when the app still shared its keys with other apps.
    pub is_shared: bool,
}

/// Returns the statements that cancel replaced revisions on the app's behalf. They must follow the insert of the keys.
///
/// Safe to retry: a second run finds the same highest revision, and the lower ones already canceled.
pub(super) fn statements(keys: &[RevisionKey], intents: &[NewIntent], now: Millis) -> Vec<Statement> {
    if keys.is_empty() {
        return Vec::new();
    }
    // `owners` lets the SQL recognise the calling app's mails.
    let (keys, owners) = (json(&keys), owners(intents));
    vec![
        query!(
            "intake/cancel_replaced",
            keys = &keys,
            owners = &owners,
            now,
            cause = BY_APP
        ),
        // A mail that cannot be canceled at once is marked for later cancellation. `also_claimed` includes mails that a
        // Worker is sending.
        query!(
            "intake/mark_replaced",
            also_claimed = true,
            keys = &keys,
            owners = &owners,
            now
        ),
        // This comes last, because the statements above need the fact key to find the previous highest revision.
        query!("intake/store_highest_revision", keys = &keys, owners = &owners),
    ]
}
