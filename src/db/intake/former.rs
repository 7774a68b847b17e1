//! Finds what an app recorded while it had another name or rule. Its keys, facts and names of sends were hashed differently then.
//! The intake first links those mails to today's hashes, so that all other statements need to know nothing of it.

use std::sync::Arc;

use libsql::Value;
use serde::Serialize;

use super::record::{NewIntent, NewKey};
use crate::config::Owners;
use crate::db::query::json;
use crate::ports::database::Statement;

/// An intent's hashes in its former key spaces. The keys of those that were its app's alone are among [`NewIntent::keys`].
#[derive(Clone, Debug, Default, Serialize)]
pub struct Former {
    /// Whose mails are the caller's.
    #[serde(skip)]
    pub owners: Arc<Owners>,
    /// Where its app is kept apart: the keys that it would have otherwise.
    pub shared_keys: Vec<String>,
    /// See [`NewIntent::facts`].
    pub former_facts: Vec<String>,
    /// See [`NewIntent::send_id`].
    pub former_send_ids: Vec<String>,
}

/// The members of an intent by which its earlier mails are found.
#[derive(Serialize)]
struct Sought<'a> {
    keys: &'a [NewKey],
    fingerprint: &'a str,
    fingerprint_version: u32,
    recipient_hash: &'a str,
    facts: &'a [String],
    send_id: Option<&'a str>,
    contradicts: bool,
    to_hashes: &'a [String],
    family: &'a str,
    requested: bool,
    #[serde(flatten)]
    former: &'a Former,
}

/// The argument `:intents` of statements that look for earlier mails.
pub(in crate::db) fn sought(intents: &[NewIntent]) -> Value {
    let list = intents.iter().map(|intent| Sought {
        keys: &intent.keys,
        fingerprint: &intent.fingerprint,
        fingerprint_version: intent.fingerprint_version,
        recipient_hash: &intent.recipient_hash,
        facts: &intent.facts,
        send_id: intent.send_id.as_deref(),
        contradicts: intent.contradicts,
        to_hashes: &intent.to_hashes,
        family: &intent.family,
        requested: intent.requested,
        former: &intent.former,
    });
    json(&list.collect::<Vec<_>>())
}

/// The argument `:owners`, which is the same for all intents of a request.
pub(in crate::db) fn owners(intents: &[NewIntent]) -> Value {
    json(&intents.first().map(|intent| &*intent.former.owners))
}

/// The statements that link earlier mails to today's hashes; only those for which an intent has former hashes.
///
/// Repeatable: a second run finds the links of the first.
pub(super) fn claims(intents: &[NewIntent]) -> Vec<Statement> {
    let any = |hashes: fn(&Former) -> &Vec<String>| intents.iter().any(|intent| !hashes(&intent.former).is_empty());
    let mut statements = Vec::new();
    if any(|former| &former.shared_keys) {
        statements.push(query!(
            "intake/claim_shared_keys",
            intents = sought(intents),
            owners = owners(intents)
        ));
    }
    if any(|former| &former.former_facts) {
        statements.push(query!(
            "intake/claim_former_facts",
            intents = sought(intents),
            owners = owners(intents)
        ));
    }
    if any(|former| &former.former_send_ids) {
        statements.push(query!(
            "intake/claim_former_send_ids",
            intents = sought(intents),
            owners = owners(intents)
        ));
    }
    statements
}
