//! Lets a revision (a further version of a mail) that has no one-time codes or links (*secrets*) repeat the latest.
//!
//! For example, if an app sends an invitation again, the recipient gets the link that she already has. This holds for
//! mails with the same deduplication key and recipient, for as long as content with the secret is stored. No other
//! recipient ever gets it.

use libsql::Value;

use super::record::NewIntent;
use crate::db::query::json;
use crate::db::transaction::read_all;
use crate::ports::database::{Database, DatabaseError, Statement};

/// Returns the statements to run after the contents are stored. `intents` are the requested mails, and `identities` is
/// their JSON form.
///
/// Safe to repeat: a second run finds the rows of the first, and changes no content that has a secret.
pub(in crate::db) fn statements(intents: &[NewIntent], identities: &Value) -> Vec<Statement> {
    let has_own = |intent: &NewIntent| intent.secret_content.is_some() && !intent.secret_lookup_keys.is_empty();
    let index_mails = || query!("intake/link_secrets", intents = &identities);
    let mut statements = Vec::from_iter(intents.iter().any(has_own).then(index_mails));
    // One request may bring both revisions, and only a second run sees the first one's entry.
    if intents.iter().any(|intent| !intent.inherits_from.is_empty()) {
        statements.extend([index_mails(), query!("intake/reuse_secrets", intents = &identities)]);
    }
    statements
}

/// Returns for each intent whether an earlier revision has a secret for it, in the database or in the same request.
pub async fn have_codes_to_repeat(database: &impl Database, intents: &[NewIntent]) -> Result<Vec<bool>, DatabaseError> {
    let asked = Vec::from_iter(intents.iter().map(|intent| {
        let hashes = [
            intent.inherits_from.as_slice(),
            &intent.former.former_secret_lookup_keys,
        ]
        .concat();
        serde_json::json!({ "inherits_from": hashes, "recipient_hash": intent.recipient_hash })
    }));
    let are_stored: Vec<bool> =
        read_all(database, query!("intake/has_secret_to_repeat", intents = json(&asked))).await?;
    Ok(Vec::from_iter(intents.iter().zip(are_stored).map(
        |(intent, is_stored)| {
            let has_one_for_it = |other: &NewIntent| {
                !other.skips_insert
                    && other.secret_content.is_some()
                    && other.recipient_hash == intent.recipient_hash
                    && other
                        .secret_lookup_keys
                        .iter()
                        .any(|key| intent.inherits_from.contains(key))
            };
            is_stored || intents.iter().any(has_one_for_it)
        },
    )))
}
