//! Lets a revision (a further version of a mail) that has no one-time codes or links (*secrets*) repeat the latest.
//!
//! For example, if an app sends an invitation again, the recipient gets the link that she already has. This holds for
//! mails with the same deduplication key and recipient, for as long as content with the secret is stored. No other
//! recipient ever gets it.

use libsql::Value;

use super::record::NewIntent;
use crate::ports::database::Statement;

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
