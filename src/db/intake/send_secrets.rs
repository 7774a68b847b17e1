//! One-time codes and links. A secret that a recipient may have got for a fact is repeated in every later mail of that
//! fact to them, whatever its revision, as long as a letter with it is stored. No other recipient ever gets it.

use libsql::Value;

use super::record::NewIntent;
use crate::ports::database::Statement;

/// The statements that run after the letters are stored; none if no mail of the request can have a secret.
///
/// Repeatable: a second run finds the rows of the first and the same earliest letter.
pub(in crate::db) fn statements(intents: &[NewIntent], list: &Value) -> Vec<Statement> {
    if intents.iter().all(|intent| intent.facts.is_empty()) {
        return Vec::new();
    }
    let keep = query!("intake/keep_facts", intents = &list);
    // It runs twice. The second run sees the rows of the first, so a revision without its own secret is linked too if
    // the same request brings the first revision.
    vec![keep.clone(), keep, query!("intake/reuse_secrets", intents = &list)]
}
