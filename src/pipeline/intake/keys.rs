//! Hashes an intent in each key space that its app has had, so that a repetition is recognised whatever was deployed in between.

use std::sync::Arc;

use crate::config::{Config, KeySpaces, Owners};
use crate::db::intake::former::Former;
use crate::db::intake::record::NewKey;
use crate::mail::intent::Intent;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::{Secret, business_keys, facts_for, fingerprint, send_id_hash};

/// The hashes by which an intent finds earlier mails, and by which later intents find its mail.
pub(crate) struct Hashes {
    pub(crate) keys: Vec<NewKey>,
    pub(crate) facts: Vec<String>,
    pub(crate) send_id: Option<String>,
    pub(crate) former: Former,
}

impl Hashes {
    pub(super) fn of_intent(config: &Config, owners: &Arc<Owners>, intent: &Intent) -> Self {
        let family = config.policy.family(&intent.family);
        let mut spaces = match intent.emails_request {
            Some(_) => owners.emails_key_spaces(),
            None => owners.key_spaces(&intent.family),
        };
        // A request without a key is never looked for.
        if intent.emails_request.as_ref().is_some_and(String::is_empty) {
            spaces.stored.clear();
        }
        let (identity, revision) = (&intent.identity, intent.revision);
        let mut hashes = Self::of_key(config, owners, &spaces, identity, revision, &|secret| {
            fingerprint(secret, intent)
        });
        let is_declared = |fields: &[(String, _)]| {
            family.is_some_and(|family| fields.iter().map(|(name, _)| name).eq(family.key_fields))
        };
        let orders = match identity {
            Identity::Tuple(fields) if !is_declared(fields) => identity.orders(),
            Identity::Tuple(_) | Identity::Caller(_) => Vec::new(),
        };
        for reordered in &orders {
            let other = Self::of_key(config, owners, &spaces, reordered, revision, &|_| String::new());
            hashes.keys.extend(other.keys.into_iter().map(|key| NewKey {
                fingerprint: None,
                is_sought: true,
                ..key
            }));
            hashes.former.shared_keys.extend(other.former.shared_keys);
        }
        if family.is_some_and(|family| family.template.is_some()) && intent.emails_request.is_none() {
            let facts = |space| facts_for(&config.keys, space, identity);
            hashes.facts = [&spaces.current]
                .into_iter()
                .chain(&spaces.stored)
                .flat_map(|space| facts(space.as_str()))
                .collect();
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

    /// The hashes of a key alone.
    pub(crate) fn of_key(
        config: &Config,
        owners: &Arc<Owners>,
        spaces: &KeySpaces,
        identity: &Identity,
        revision: u32,
        fingerprint: &dyn Fn(&Secret) -> String,
    ) -> Self {
        let mut keys = Vec::new();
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
    pub(crate) fn minted(&self) -> NewKey {
        self.keys.iter().find(|key| !key.is_sought).cloned().unwrap_or_default()
    }
}
