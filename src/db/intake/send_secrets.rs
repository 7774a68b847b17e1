//! Keeps one-time codes and links stable across revisions of a mail.
//!
//! If a recipient may already have received a code, later mails to them with the same key repeat that code, for as long
//! as content with it is stored. No other recipient ever gets it.

use libsql::Value;

use super::record::NewIntent;
use crate::ports::database::Statement;

/// Returns the statements to run after the contents are stored, or none if no mail can have a code or link.
///
/// Safe to repeat: a second run finds the rows of the first, and the same earliest content.
pub(in crate::db) fn statements(intents: &[NewIntent], list: &Value) -> Vec<Statement> {
    if intents.iter().all(|intent| intent.facts.is_empty()) {
        return Vec::new();
    }
    let keep = query!("intake/link_secrets", intents = &list);
    // It runs twice. The second run sees the rows of the first, so a revision without its own secret is linked too if
    // the same request brings the first revision.
    vec![keep.clone(), keep, query!("intake/reuse_secrets", intents = &list)]
}
