//! One-time codes and links: what somebody may have in hand for a fact goes on standing in every later mail of it to them,
//! whatever its revision, for as long as a letter that says it is stored. Nobody else is ever told it.

use libsql::Value;

use super::record::NewIntent;
use crate::ports::database::Statement;

/// What an intake's transaction has to do after its letters: none where no mail of it can have a secret.
///
/// Repeatable: a second run finds the rows of the first and the same earliest letter.
pub(in crate::db) fn statements(intents: &[NewIntent], list: &Value) -> Vec<Statement> {
    if intents.iter().all(|intent| intent.facts.is_empty()) {
        return Vec::new();
    }
    let keep = query!("intake/keep_facts", intents = &list);
    // Twice: the second run sees the rows of the first, so that a revision without a secret of its own is kept as well
    // where the same request brings the first one with it.
    vec![keep.clone(), keep, query!("intake/reuse_secrets", intents = &list)]
}
