//! Recognises repeated requests of an app that was renamed, or that has started or stopped sharing keys with other
//! apps.
//!
//! Idempotency keys are hashed within a key space (namespace) that depends on those settings. For example, after the
//! app `shop` with private keys is renamed to `store`, the key `order-7` has another hash, and a repeated intent would
//! look new. The transaction that records mails therefore first links the earlier mails to the current hashes, and its
//! other statements can ignore the change.
//!
//! After such a change, corrections still replace the app's waiting renewal notices, and invitees keep their links. But
//! its lists of invitations and `GET /emails` show only what it made under its present name and rule.

use std::sync::Arc;

use libsql::Value;
use serde::Serialize;

use super::changes::Commit;
use super::record::{NewIntent, NewKey};
use crate::config::Owners;
use crate::db::query::json;
use crate::ports::database::Statement;

/// The hashes that an intent would have had under its app's earlier settings. An intent finds an earlier mail by three
/// kinds of hash, and there is a list for each.
#[derive(Clone, Default, Serialize)]
pub struct Former {
    /// Identifies the mails that belong to the calling app.
    #[serde(skip)]
    pub owners: Arc<Owners>,
    /// For an app with private keys: the hashes of the idempotency key in the shared space, which find a mail from
    /// before the app stopped sharing. The key's hashes under the app's earlier names need no list here, because
    /// [`NewIntent::keys`] includes them.
    pub shared_keys: Vec<String>,
    /// The earlier values of [`NewIntent::secret_lookup_keys`]. By these, a corrected mail finds the original, so that
    /// it repeats the same one-time code or link.
    pub former_secret_lookup_keys: Vec<String>,
    /// The earlier values of [`NewIntent::send_id`], the hash of a label such as `digest`. While a mail with that label
    /// waits, another intent with it creates no second mail.
    pub former_send_ids: Vec<String>,
    /// With a label: the hashes of the intent's recipients, each once.
    pub people: Vec<String>,
    /// The keys of the intent's lower revisions.
    #[serde(skip)]
    pub lower_revision_keys: Vec<String>,
}

/// The members of `NewIntent` by which its earlier mails are found.
#[derive(Serialize)]
struct LookupFields<'a> {
    /// The hashes of the intent's idempotency key.
    keys: &'a [NewKey],
    spellings: &'a [String],
    /// A hash of recipient and content, which reveals a key that is reused for a different mail.
    fingerprint: &'a str,
    fingerprint_version: u32,
    recipient_hash: &'a str,
    secret_lookup_keys: &'a [String],
    send_id: Option<&'a str>,
    /// Whether an earlier intent of the request has the same key, but another fingerprint.
    contradicts: bool,
    to_hashes: &'a [String],
    family: &'a str,
    /// Whether recipients request this family's mails themselves, as with a password reset.
    requested: bool,
    with_link: &'a [&'static str],
    #[serde(flatten)]
    former: &'a Former,
    #[serde(flatten)]
    commit: Option<&'a Commit>,
}

/// The argument `:intents` of statements that look for earlier mails.
pub(in crate::db) fn lookup_json(intents: &[NewIntent]) -> Value {
    let list = intents.iter().map(|intent| LookupFields {
        keys: &intent.keys,
        spellings: &intent.spellings,
        fingerprint: &intent.fingerprint,
        fingerprint_version: intent.compared_version(),
        recipient_hash: &intent.recipient_hash,
        secret_lookup_keys: &intent.secret_lookup_keys,
        send_id: intent.send_id.as_deref(),
        contradicts: intent.contradicts,
        to_hashes: &intent.to_hashes,
        family: &intent.family,
        requested: intent.requested,
        with_link: &intent.with_link,
        former: &intent.former,
        commit: intent.commit.as_ref(),
    });
    json(&list.collect::<Vec<_>>())
}

/// The argument `:owners`, by which SQL recognises the calling app's mails. It is the same for all intents of a
/// request.
pub(in crate::db) fn owners(intents: &[NewIntent]) -> Value {
    json(&intents.first().map(|intent| &*intent.former.owners))
}

/// Returns the statements that link earlier mails to the current hashes. Unneeded ones are left out.
///
/// Repeatable: a second run finds the links of the first.
pub(super) fn link_earlier_mails(intents: &[NewIntent]) -> Vec<Statement> {
    let any_intent_has =
        |hashes: fn(&Former) -> &Vec<String>| intents.iter().any(|intent| !hashes(&intent.former).is_empty());
    let mut statements = Vec::new();
    if any_intent_has(|former| &former.shared_keys) {
        statements.push(query!(
            "intake/link_shared_keys",
            intents = lookup_json(intents),
            owners = owners(intents)
        ));
    }
    if any_intent_has(|former| &former.former_secret_lookup_keys) {
        statements.push(query!(
            "intake/link_former_secret_keys",
            intents = lookup_json(intents),
            owners = owners(intents)
        ));
    }
    if any_intent_has(|former| &former.former_send_ids) {
        statements.push(query!(
            "intake/update_former_send_ids",
            intents = lookup_json(intents),
            owners = owners(intents)
        ));
    }
    statements
}
