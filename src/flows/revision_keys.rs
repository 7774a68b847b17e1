//! Computes the keys by which the database finds all revisions of a notice about a subscription's renewal.
//!
//! An app corrects a notice by submitting it again with a higher revision number, and the correction must find the
//! mails that it replaces in order to cancel them. A key is a hash, made with a secret, of one of two kinds:
//!
//! | Key | Covers | Stored for |
//! |---|---|---|
//! | *notice key* | subscription, period and kind | the notices of the renewal flow |
//! | *business key* | the same, and the revision | every mail |
//!
//! The notice key finds all revisions at once. A stored notice may have none, as when it came through
//! `/v1/intents`, so the business keys of the likely revisions are tried too.
//!
//! Each hash also covers a namespace, the *key space*. Since an earlier revision, the secret may have been rotated, or
//! new settings may have given the app another space. Each key is therefore looked up with every secret and in all of
//! the app's `KeySpaces`. For the app `shop`, whose token has the id `9f86`, and a kind of mail `renewal`, they are:
//!
//! | Field | By default | If `shop` is confined to its own mails | The notice key is stored there |
//! |---|---|---|---|
//! | `current` | `renewal`, as for other apps | `shop/renewal` | yes |
//! | `stored` | none | `9f86/renewal` | yes, to be found if `shop` is renamed |
//! | `lookup_only` | `shop/renewal`, `9f86/renewal` | none | no |
//! | `shared` | none | `renewal` | no |
//!
//! `former()` lists the spaces of the last three rows.

use crate::config::{Config, KeySpaces, Owners};
use crate::db::intake::revisions::RevisionKey;
use crate::mail::intent::Intent;
use crate::mail::proof::keys::{business_keys, revisionless_key};

/// How many lower revisions, besides revision 0, a correction looks up by business key.
const REVISIONS_BELOW_MAX: u32 = 16;

/// Returns the keys of all these notices. The revisions of one notice share a `key_group`, which is the position of
/// the first of them in the request. For notice A, notice B and a correction of A, the groups are 0, 1 and 0.
pub(super) fn revision_keys(config: &Config, notices: &[Intent]) -> Vec<RevisionKey> {
    let owners = Owners::of_caller(config);
    let mut keys = Vec::new();
    let identities: Vec<_> = notices.iter().map(|notice| notice.identity.canonical()).collect();
    for (notice, identity) in notices.iter().zip(&identities) {
        // All notices belong to one family, so those with equal identities are revisions of each other.
        let key_group = identities.iter().take_while(|other| *other != identity).count();
        let spaces = owners.key_spaces(&notice.family);
        for space in spaces.former().chain([spaces.current.as_str()]) {
            keys.extend(keys_in_space(config, notice, key_group, &spaces, space));
        }
    }
    keys
}

/// Returns a notice's keys in `space`, which is one of the app's `spaces`. For revision 20, each secret gives:
///
/// - the notice key;
/// - the business key of revision 0, the original;
/// - the business keys of the recent revisions, 4 to 20.
///
/// Other spellings of the business keys are tried only in the current space, or there would be too many.
///
/// The database looks up all of them. A key that has a `secret_id` is also stored, for later corrections to find.
fn keys_in_space(
    config: &Config,
    notice: &Intent,
    key_group: usize,
    spaces: &KeySpaces,
    space: &str,
) -> Vec<RevisionKey> {
    let stores_notice_keys = space == spaces.current || spaces.stored.iter().any(|other| other == space);
    let to_look_up = |key| RevisionKey {
        key_group,
        key,
        secret_id: None,
        // A confined app must not cancel other apps' notices, so the database ignores those in the `shared` space.
        is_shared: spaces.shared.as_deref() == Some(space),
    };
    let (exact, stored) = (notice.identity.exact_spellings(), notice.identity.stored());
    let (of_original, of_recent) = match space == spaces.current {
        true => (
            notice.identity.spellings(None),
            notice.identity.spellings_in_this_order(),
        ),
        false => (exact.clone(), exact.clone()),
    };
    let mut keys = Vec::new();
    for secret in config.keys.accepted() {
        keys.extend(
            business_keys(secret, space, &of_original, 0)
                .into_iter()
                .map(to_look_up),
        );
        for spelling in &exact {
            let notice_key = revisionless_key(secret, space, spelling);
            keys.push(RevisionKey {
                secret_id: (stores_notice_keys && *spelling == stored).then(|| secret.id().to_owned()),
                ..to_look_up(notice_key)
            });
        }
        let keys_of_revision = |revision| business_keys(secret, space, &of_recent, revision);
        let recent_revisions = notice.revision.saturating_sub(REVISIONS_BELOW_MAX).max(1)..=notice.revision;
        keys.extend(recent_revisions.flat_map(keys_of_revision).map(to_look_up));
    }
    keys
}
