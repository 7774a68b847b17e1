//! Handles corrections. An app can send a higher revision of a mail about the same fact, such as a renewal with a new
//! price. The highest revision cancels the lower ones that still wait, in whatever order they arrive.
//!
//! The table `intent_keys` finds mails by two kinds of hashed key:
//!
//! - A *business key* hashes fact and revision, such as (renewal-7, 2), and points to that revision's mail.
//! - A *fact key* hashes only the fact, renewal-7, and points to the mail of the highest revision so far. That is how
//!   revision 5 finds revision 2 without knowing its number.

use serde::Serialize;

use super::former::owners;
use super::record::NewIntent;
use crate::db::operate::cancel::BY_APP;
use crate::db::query::json;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// A key by which to look for the mails about a fact.
#[derive(Serialize)]
pub struct RevisionKey {
    /// A number that the keys of one fact have in common, since a request can have mails about several facts.
    pub key_group: usize,
    /// The business key of one revision, or a fact key.
    pub key: String,
    /// `Some` for a fact key that is also to be stored: the id of the secret with which it was hashed. `None` for a key
    /// that is only looked up.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret_id: Option<String>,
    /// Whether the key is from the namespace that all apps share, which this app may have used before it got a private
    /// one. Such a key could find another app's mail, so a match counts only if the mail is this app's.
    pub is_shared: bool,
}

/// Returns the statements that cancel the lower revisions. They must run after the requested mails (`intents`) and
/// their business keys are inserted, so that the new revisions are compared too.
///
/// Safe to retry: a second run finds the same highest revision, and the lower ones already canceled.
pub(super) fn statements(keys: &[RevisionKey], intents: &[NewIntent], now: Millis) -> Vec<Statement> {
    if keys.is_empty() {
        return Vec::new();
    }
    // `owners` lists the names of this app and of the others, for the check that `is_shared` asks for.
    let (keys, owners) = (json(&keys), owners(intents));
    vec![
        query!(
            "intake/cancel_replaced",
            keys = &keys,
            owners = &owners,
            now,
            cause = BY_APP
        ),
        // A lower revision cannot be canceled if it has failed, or while a Worker is sending it (`also_claimed`). It
        // gets a mark instead, which forbids any retry.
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
