//! Computes the hashes by which a repeated intent is recognised.
//!
//! The app's key for a mail (its `Identity`) is stored only as a hash, which also depends on a secret and a namespace
//! (*key space*). Both can change between a request and its repeat, so every combination is looked up:
//!
//! 1. The app `shop` requests a `receipt` for `order-7`. That stores `hash(secret 1, "receipt", order-7, 0)`.
//! 2. A deployment adds secret 2, and gives the app the private space `shop/receipt` (`config/owners.rs`).
//! 3. The app repeats the request. Its key is hashed with both secrets in both spaces, and one of the hashes matches.
//!
//! Here `receipt` is the mail's family, and 0 its revision, which the app raises to send another mail with the same
//! key.
//!
//! `KeySpaces` lists an app's spaces. A private space also exists under the id of each of the app's tokens, here
//! `9f86`, so that its keys are still found after the app is renamed.
//!
//! | Field         | In step 1                      | In step 3      | The key is           |
//! |---------------|--------------------------------|----------------|----------------------|
//! | `current`     | `receipt`, which apps share    | `shop/receipt` | looked up and stored |
//! | `stored`      | none                           | `9f86/receipt` | looked up and stored |
//! | `lookup_only` | `shop/receipt`, `9f86/receipt` | none           | only looked up       |
//! | `shared`      | none                           | `receipt`      | only looked up       |
//!
//! All spaces but `current` are called *former*, because the app may have used them under earlier settings.
//!
//! In each space, the key's other [spellings](crate::mail::proof::identity) are looked up too, and never stored.

use std::sync::Arc;

use crate::config::{Config, KeySpaces, Owners};
use crate::db::intake::former::Former;
use crate::db::intake::record::NewKey;
use crate::mail::intent::Intent;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::{
    business_key, business_keys, fingerprint_without_codes, recipient_hash, revisionless_keys, send_id_hash, with_codes,
};
use crate::mail::sorting::StableSort;

/// How many revisions below a new one are searched for a mail that it readdresses, besides revision 0.
const LOWER_REVISIONS_MAX: u32 = 16;

/// The hashes by which an intent finds earlier mails, and by which later intents find its mail.
#[derive(Default)]
pub(crate) struct Hashes {
    /// Hashes of the key and revision, as the app has spelt it. All are looked up, and those without `is_lookup_only`
    /// are also stored.
    pub(crate) keys: Vec<NewKey>,
    /// Hashes of the key's other spellings.
    pub(crate) spellings: Vec<String>,
    /// A hash that is the same for all spellings.
    pub(crate) canonical_key: String,
    /// Hashes of the key without its revision, under which a mail's one-time codes and links are stored.
    pub(crate) revisionless_keys: Vec<String>,
    /// For a revision without codes and links: the hashes by which it finds those of an earlier one.
    pub(crate) inherits_from: Vec<String>,
    /// The hash of the app's optional label for the mail, its revision and its recipients. While the mail waits,
    /// intents with that hash create no other.
    pub(crate) send_id: Option<String>,
    /// Hashes that find mails in former spaces: the key in the `shared` space, and the revisionless key and the label
    /// in every former space.
    pub(crate) former: Former,
}

impl Hashes {
    /// Computes all hashes of an intent. `owners` supplies the calling app's key spaces.
    pub(super) fn of_intent(config: &Config, owners: &Arc<Owners>, intent: &Intent) -> Self {
        let spaces = key_spaces(owners, intent);
        let (identity, revision) = (&intent.identity, intent.revision);
        // The keys of Resend's API belong to no family.
        let family = Some(intent.family.as_str()).filter(|_| intent.emails_request_hash.is_none());
        let family = family.and_then(|name| config.policy.family(name));
        let spellings = identity.spellings(family.map(|family| family.key_fields));
        let mut hashes = Self::of_key(config, owners, &spaces, identity, &spellings, revision);
        hashes.add_fingerprints(config, intent);
        // Other code may have spelt the original. Every spelling of every correction would be too many hashes.
        let exact = identity.exact_spellings();
        let nearest = revision.saturating_sub(LOWER_REVISIONS_MAX)..revision;
        for lower in (nearest.start > 0).then_some(0).into_iter().chain(nearest) {
            let spellings = if lower == 0 { &spellings } else { &exact };
            let hash = |secret| business_keys(secret, &spaces.current, spellings, lower);
            hashes
                .former
                .lower_revision_keys
                .extend(config.keys.accepted().flat_map(hash));
        }
        // Only mails from templates can share one-time codes and links among their revisions.
        if family.is_some_and(|family| family.template.is_some()) {
            hashes.add_revisionless_keys(config, &spaces, intent, &spellings);
        }
        if let Some(label) = &intent.send_id {
            hashes.add_label(config, &spaces, intent, label);
        }
        hashes
    }

    /// Computes only the hashes of the key of a family's mail.
    pub(crate) fn of_family_key(
        config: &Config,
        owners: &Arc<Owners>,
        family: &str,
        identity: &Identity,
        revision: u32,
    ) -> Self {
        let spellings = identity.spellings(config.policy.family(family).map(|family| family.key_fields));
        Self::of_key(
            config,
            owners,
            &owners.key_spaces(family),
            identity,
            &spellings,
            revision,
        )
    }

    /// Computes only the hashes of a key, which has these `spellings`.
    pub(crate) fn of_key(
        config: &Config,
        owners: &Arc<Owners>,
        spaces: &KeySpaces,
        identity: &Identity,
        spellings: &[Identity],
        revision: u32,
    ) -> Self {
        let mut hashes = Self {
            canonical_key: business_key(config.keys.primary(), &spaces.current, &identity.canonical(), revision),
            ..Self::default()
        };
        hashes.former.owners = Arc::clone(owners);
        let (exact, stored) = (identity.exact_spellings(), identity.stored());
        // The spaces that are only searched come first, because a match there takes precedence.
        let searched = spaces.lookup_only.iter().map(|space| (space.as_str(), false));
        let own_spaces = Vec::from_iter(searched.chain(spaces_to_store_in(spaces).map(|space| (space, true))));
        for spelling in spellings {
            for secret in config.keys.accepted() {
                // These are kept apart, because a match in the shared space may be another app's mail. The database
                // checks whose it is.
                let shared = spaces.shared.iter();
                let shared = shared.map(|space| business_key(secret, space, spelling, revision));
                hashes.former.shared_keys.extend(shared);
            }
            for &(space, is_stored_in) in &own_spaces {
                for secret in config.keys.accepted() {
                    let key = business_key(secret, space, spelling, revision);
                    if !exact.contains(spelling) {
                        hashes.spellings.push(key);
                        continue;
                    }
                    hashes.keys.push(NewKey {
                        key,
                        secret_id: secret.id().to_owned(),
                        is_lookup_only: !is_stored_in || *spelling != stored,
                        ..NewKey::default()
                    });
                }
            }
        }
        hashes
    }

    /// The fingerprint is a hash of the mail's content. It reveals a key that is reused for a different mail, and does
    /// not depend on the space, so one for each secret is enough.
    fn add_fingerprints(&mut self, config: &Config, intent: &Intent) {
        let stored_keys = self.keys.iter_mut().filter(|key| !key.is_lookup_only);
        for (key, secret) in stored_keys.zip(config.keys.accepted()) {
            let without_codes = fingerprint_without_codes(secret, intent);
            key.fingerprint = Some(with_codes(secret, intent, &without_codes));
            key.fingerprint_without_codes = Some(without_codes);
        }
    }

    /// In the field `former_secret_lookup_keys`, "secret" means one-time codes and links, and not a hashing secret.
    fn add_revisionless_keys(&mut self, config: &Config, spaces: &KeySpaces, intent: &Intent, spellings: &[Identity]) {
        let stored = [intent.identity.stored()];
        let hash_stored = |space| revisionless_keys(&config.keys, space, &stored);
        self.revisionless_keys = spaces_to_store_in(spaces).flat_map(hash_stored).collect();
        if intent.revision > 0 && intent.content.secret.is_empty() {
            let hash_all = |space| revisionless_keys(&config.keys, space, spellings);
            self.inherits_from = spaces_to_store_in(spaces).flat_map(hash_all).collect();
            self.former.former_secret_lookup_keys = spaces.former().flat_map(hash_all).collect();
        }
    }

    fn add_label(&mut self, config: &Config, spaces: &KeySpaces, intent: &Intent, label: &str) {
        let recipients = intent.content.recipients.iter();
        let mut people =
            Vec::from_iter(recipients.map(|(_, address)| recipient_hash(&config.recipient_secret, address)));
        people.order_by_key(String::clone);
        people.dedup();
        // A correction must not vanish in the mail that it corrects. No label has a line break.
        let label = &match intent.revision {
            0 => label.to_owned(),
            revision => format!("{label}\n{revision}"),
        };
        let hash = |space, people| send_id_hash(&config.recipient_secret, space, label, people);
        self.send_id = Some(hash(&spaces.current, &people));
        let former = spaces.former().map(|space| hash(space, &people));
        // A waiting mail's hash may cover only its label.
        let of_label = [spaces.current.as_str()]
            .into_iter()
            .chain(spaces.former())
            .map(|space| hash(space, &[]));
        self.former.former_send_ids = of_label.chain(former).collect();
        self.former.people = people;
    }

    /// All hashes of the key in the app's own spaces.
    pub(super) fn own_keys(&self) -> impl Iterator<Item = String> {
        self.keys.iter().map(|key| &key.key).chain(&self.spellings).cloned()
    }

    /// The key in the current space, under the secret that new mails get.
    pub(crate) fn current_key(&self) -> NewKey {
        self.keys
            .iter()
            .find(|key| !key.is_lookup_only)
            .cloned()
            .unwrap_or_default()
    }
}

/// The spaces of the intent's family, or those of the Resend-compatible `/emails` if it came through that API.
fn key_spaces(owners: &Owners, intent: &Intent) -> KeySpaces {
    let Some(request_hash) = &intent.emails_request_hash else {
        return owners.key_spaces(&intent.family);
    };
    let mut spaces = owners.emails_key_spaces();
    // The hash is left empty for a request without an `Idempotency-Key` header.
    let has_idempotency_key = !request_hash.is_empty();
    if !has_idempotency_key {
        // No repeat can match this request, so the current space suffices.
        spaces.stored.clear();
    }
    spaces
}

/// The current space, followed by those that survive renaming the app.
fn spaces_to_store_in(spaces: &KeySpaces) -> impl Iterator<Item = &str> {
    [&spaces.current].into_iter().chain(&spaces.stored).map(String::as_str)
}
