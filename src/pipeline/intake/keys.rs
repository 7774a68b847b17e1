//! Computes the hashes by which a repeated request for a mail (an intent) is recognised.
//!
//! An intent's idempotency key (its `Identity`) is stored only as a hash, made with a hashing secret and within a
//! namespace (a *key space*). The space is the family (the kind of mail), such as `receipt`, or `shop/receipt` if it is
//! private to the app. Between a request and its repeat, the hashing secret may be rotated, or the app's name or rules
//! may change its key space (`config/owners.rs`). The key is therefore hashed with every accepted secret, in every
//! space that the app may have used.
//!
//! A *revision* is a number that the app raises to send another mail with the same key. A *fingerprint* is a hash of
//! the content, which reveals a key that is reused for a different mail.

use std::sync::Arc;

use crate::config::{Config, KeySpaces, Owners};
use crate::db::intake::former::Former;
use crate::db::intake::record::NewKey;
use crate::mail::intent::Intent;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::{Secret, business_keys, facts_for, fingerprint, send_id_hash};

/// The hashes by which an intent finds earlier mails, and by which later intents find its mail.
pub(crate) struct Hashes {
    /// Hashes of the key and revision. Those marked `is_sought` are only looked up, and the others are also stored.
    pub(crate) keys: Vec<NewKey>,
    /// Hashes of the key without its revision, by which revisions of a mail share their one-time codes and links.
    pub(crate) facts: Vec<String>,
    /// The hash of the app's optional label for the mail. While it waits, intents with that label create no other mail.
    pub(crate) send_id: Option<String>,
    /// The corresponding hashes in the app's earlier key spaces.
    pub(crate) former: Former,
}

impl Hashes {
    pub(super) fn of_intent(config: &Config, owners: &Arc<Owners>, intent: &Intent) -> Self {
        let family = config.policy.family(&intent.family);
        // `emails_request` is set for a request to the Resend-compatible `/emails`.
        let mut spaces = match intent.emails_request {
            Some(_) => owners.emails_key_spaces(),
            None => owners.key_spaces(&intent.family),
        };
        // `emails_request` is empty if that request had no idempotency key. No repeat can then match it, so it needs no
        // hashes in the additional spaces (`stored`).
        if intent.emails_request.as_ref().is_some_and(String::is_empty) {
            spaces.stored.clear();
        }
        let (identity, revision) = (&intent.identity, intent.revision);
        let mut hashes = Self::of_key(config, owners, &spaces, identity, revision, &|secret| {
            fingerprint(secret, intent)
        });
        // A key can consist of several fields, hashed in the order that the family declares. If the family's fields
        // have changed, the original order is unknown, so look up every permutation, without a fingerprint.
        let is_declared = |fields: &[(String, _)]| {
            family.is_some_and(|family| fields.iter().map(|(name, _)| name).eq(family.key_fields))
        };
        let permutations = match identity {
            Identity::Tuple(fields) if !is_declared(fields) => identity.permutations(),
            Identity::Tuple(_) | Identity::Caller(_) => Vec::new(),
        };
        for reordered in &permutations {
            let other = Self::of_key(config, owners, &spaces, reordered, revision, &|_| String::new());
            hashes.keys.extend(other.keys.into_iter().map(|key| NewKey {
                fingerprint: None,
                is_sought: true,
                ..key
            }));
            hashes.former.shared_keys.extend(other.former.shared_keys);
        }
        // Only mails from templates can share one-time codes and links among their revisions.
        if family.is_some_and(|family| family.template.is_some()) && intent.emails_request.is_none() {
            let facts = |space| facts_for(&config.keys, space, identity);
            hashes.facts = [&spaces.current]
                .into_iter()
                .chain(&spaces.stored)
                .flat_map(|space| facts(space.as_str()))
                .collect();
            // Earlier spaces matter only if this mail may inherit one-time codes, or has its own (`content.secret`).
            if revision > 0 || !intent.content.secret.is_empty() {
                hashes.former.former_facts = spaces.former().flat_map(facts).collect();
            }
        }
        if let Some(name) = &intent.send_id {
            let hash = |space| send_id_hash(&config.recipient_secret, space, name);
            hashes.send_id = Some(hash(spaces.current.as_str()));
            hashes.former.former_send_ids = spaces.former().map(hash).collect();
        }
        hashes
    }

    /// Computes only the hashes of the key and revision, leaving `facts` and `send_id` empty.
    pub(crate) fn of_key(
        config: &Config,
        owners: &Arc<Owners>,
        spaces: &KeySpaces,
        identity: &Identity,
        revision: u32,
        fingerprint: &dyn Fn(&Secret) -> String,
    ) -> Self {
        let mut keys = Vec::new();
        // Keys are stored in `current`, and in the `stored` spaces that survive renaming the app. The `sought` spaces
        // are only searched. They come first, because a match there takes precedence.
        let sought = spaces.sought.iter().map(|space| (space, true));
        let stored = [&spaces.current]
            .into_iter()
            .chain(&spaces.stored)
            .map(|space| (space, false));
        for (space, is_sought) in sought.chain(stored) {
            for secret in config.keys.accepted() {
                let fingerprint = (*space == spaces.current).then(|| fingerprint(secret));
                keys.extend(
                    business_keys(secret, space, identity, revision)
                        .into_iter()
                        .map(|key| NewKey {
                            key,
                            secret_id: secret.id().to_owned(),
                            fingerprint: fingerprint.clone(),
                            is_sought,
                        }),
                );
            }
        }
        // An app with private keys may have used the space that all apps share before.
        let shared = |space| {
            config
                .keys
                .accepted()
                .flat_map(move |secret| business_keys(secret, space, identity, revision))
        };
        Self {
            keys,
            facts: Vec::new(),
            send_id: None,
            former: Former {
                owners: Arc::clone(owners),
                shared_keys: spaces.shared.as_deref().into_iter().flat_map(shared).collect(),
                ..Former::default()
            },
        }
    }

    /// The key in the current space, under the secret that new mails get.
    pub(crate) fn current_key(&self) -> NewKey {
        self.keys.iter().find(|key| !key.is_sought).cloned().unwrap_or_default()
    }
}
