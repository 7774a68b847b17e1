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

use std::sync::Arc;

use crate::config::{Config, KeySpaces, Owners};
use crate::db::intake::former::Former;
use crate::db::intake::record::NewKey;
use crate::mail::family::Family;
use crate::mail::intent::Intent;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::{Secret, business_keys, fingerprint, revisionless_keys, send_id_hash};

/// How many revisions below a new one are searched for a mail that it readdresses, besides revision 0.
const LOWER_REVISIONS_MAX: u32 = 16;

/// The hashes by which an intent finds earlier mails, and by which later intents find its mail.
#[derive(Default)]
pub(crate) struct Hashes {
    /// Hashes of the key and revision. All are looked up, and those without `is_lookup_only` are also stored.
    pub(crate) keys: Vec<NewKey>,
    /// Hashes of the key without its revision. By these a corrected mail finds the one-time codes and links of an
    /// earlier revision, in order to repeat them.
    pub(crate) revisionless_keys: Vec<String>,
    /// The hash of the app's optional label for the mail. While it waits, intents with that label create no other mail.
    pub(crate) send_id: Option<String>,
    /// Hashes that find mails in former spaces: the key in the `shared` space, and the revisionless key and the label
    /// in every former space.
    pub(crate) former: Former,
}

impl Hashes {
    /// Computes all hashes of an intent. `owners` supplies the calling app's key spaces.
    pub(super) fn of_intent(config: &Config, owners: &Arc<Owners>, intent: &Intent) -> Self {
        let family = config.policy.family(&intent.family);
        let spaces = key_spaces(owners, intent);
        // The fingerprint is a hash of the mail's content. It reveals a key that is reused for a different mail.
        let hash_content = |secret: &Secret| fingerprint(secret, intent);
        let (identity, revision) = (&intent.identity, intent.revision);
        let mut hashes = Self::of_key(config, owners, &spaces, identity, revision, &hash_content);
        let nearest = revision.saturating_sub(LOWER_REVISIONS_MAX)..revision;
        for lower in (nearest.start > 0).then_some(0).into_iter().chain(nearest) {
            let hash = |secret| business_keys(secret, &spaces.current, identity, lower);
            hashes
                .former
                .lower_revision_keys
                .extend(config.keys.accepted().flat_map(hash));
        }
        // A key can have several fields, whose order affects the hash. If a deployment has changed the family's fields
        // since the first request, the order used then is unknown, so every order is looked up.
        for order in possible_field_orders(identity, family) {
            // The keys above already carry the fingerprint, so it is not computed again.
            let no_fingerprint = |_: &Secret| String::new();
            let reordered = Self::of_key(config, owners, &spaces, &order, revision, &no_fingerprint);
            hashes.also_look_up(reordered);
        }
        // Only mails from templates can share one-time codes and links among their revisions.
        let is_from_emails_api = intent.emails_request_hash.is_some();
        if family.is_some_and(|family| family.template.is_some()) && !is_from_emails_api {
            hashes.add_revisionless_keys(config, &spaces, intent);
        }
        if let Some(label) = &intent.send_id {
            let hash = |space| send_id_hash(&config.recipient_secret, space, label);
            hashes.send_id = Some(hash(spaces.current.as_str()));
            hashes.former.former_send_ids = spaces.former().map(hash).collect();
        }
        hashes
    }

    /// Computes only the hashes of the key and revision. `fingerprint` hashes the mail's content with a secret.
    pub(crate) fn of_key(
        config: &Config,
        owners: &Arc<Owners>,
        spaces: &KeySpaces,
        identity: &Identity,
        revision: u32,
        fingerprint: &dyn Fn(&Secret) -> String,
    ) -> Self {
        let mut hashes = Self::default();
        hashes.former.owners = Arc::clone(owners);
        let mut add_keys_in = |space: &str, is_lookup_only| {
            for secret in config.keys.accepted() {
                // A fingerprint does not depend on the space, so one for each secret is enough.
                let fingerprint = (space == spaces.current).then(|| fingerprint(secret));
                // One hash of the normalised key, and a second if the app spelled it differently.
                for key in business_keys(secret, space, identity, revision) {
                    hashes.keys.push(NewKey {
                        key,
                        secret_id: secret.id().to_owned(),
                        fingerprint: fingerprint.clone(),
                        is_lookup_only,
                    });
                }
            }
        };
        // The spaces that are only searched come first, because a match there takes precedence.
        for space in &spaces.lookup_only {
            add_keys_in(space, true);
        }
        for space in spaces_to_store_in(spaces) {
            add_keys_in(space, false);
        }
        // These are kept apart from `keys`, because a match in the shared space may be another app's mail. The database
        // checks whose it is.
        if let Some(space) = &spaces.shared {
            let hash = |secret| business_keys(secret, space, identity, revision);
            hashes.former.shared_keys = config.keys.accepted().flat_map(hash).collect();
        }
        hashes
    }

    fn add_revisionless_keys(&mut self, config: &Config, spaces: &KeySpaces, intent: &Intent) {
        let hash_in = |space| revisionless_keys(&config.keys, space, &intent.identity);
        self.revisionless_keys = spaces_to_store_in(spaces).flat_map(hash_in).collect();
        // A mail has codes or links only if it inherits them from an earlier revision, or brings its own. In the fields
        // `secret` and `former_secret_lookup_keys`, "secret" means those codes and links, and not a hashing secret.
        let may_have_codes = intent.revision > 0 || !intent.content.secret.is_empty();
        if may_have_codes {
            self.former.former_secret_lookup_keys = spaces.former().flat_map(hash_in).collect();
        }
    }

    /// Adds the keys of `other`, which are then looked up but not stored.
    fn also_look_up(&mut self, other: Self) {
        self.keys.extend(other.keys.into_iter().map(|key| NewKey {
            fingerprint: None,
            is_lookup_only: true,
            ..key
        }));
        self.former.shared_keys.extend(other.former.shared_keys);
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

/// Returns every order of the key's fields if the family no longer declares these fields. Returns nothing if it still
/// does, or if there are too many fields to try every order.
fn possible_field_orders(identity: &Identity, family: Option<&Family>) -> Vec<Identity> {
    if has_undeclared_fields(identity, family) {
        return identity.permutations();
    }
    Vec::new()
}

pub(super) fn has_undeclared_fields(identity: &Identity, family: Option<&Family>) -> bool {
    let Identity::Tuple(fields) = identity else {
        return false;
    };
    family.is_none_or(|family| fields.iter().map(|(name, _)| name).ne(family.key_fields))
}
