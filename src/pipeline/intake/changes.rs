//! Prepares the *changes* with which an app replaces or cancels the mails of a key. Under one key the last one wins, in
//! whatever order and however often they arrive. [`crate::db::intake::changes`] applies them.

use core::time::Duration;
use std::sync::Arc;

use super::keys::Hashes;
use crate::config::{Config, Owners};
use crate::db::intake::changes::{Change, Commit};
use crate::db::intake::record::NewIntent;
use crate::mail::intent::Intent;
use crate::mail::order::{NUMBER_MAX, Order};
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::request_hash;
use crate::mail::time::Millis;

/// The highest revision that a change ends. Only hashes are stored, so each one has to be looked up.
const REVISIONS_MAX: u32 = 20;
/// A key with more spellings than one field has is looked up in its revisions only as it is spelt.
const REVISION_SPELLINGS_MAX: usize = 4;
/// A mail from `send` has Sealpost's time, and a row its app's. So a row also ends a mail that seems this much later.
const CLOCKS_APART_MAX: Duration = Duration::from_secs(5);

/// The change for a row of an app's outbox, whose `text` is its intent.
pub(super) fn of_row(config: &Config, family: &str, identity: &Identity, order: Order, text: &str) -> Change {
    let owners = Arc::new(Owners::of_caller(config));
    let spaces = owners.key_spaces(family);
    let spellings = identity.spellings(config.policy.family(family).map(|family| family.key_fields));
    let first = Hashes::of_key(config, &owners, &spaces, identity, &spellings, 0);
    let stored = first.keys.iter().filter(|key| !key.is_lookup_only);
    let mut change = Change {
        stored_keys: stored.map(|key| key.key.clone()).collect(),
        first_keys: first.own_keys().collect(),
        revision_keys: Vec::new(),
        shared_keys: first.former.shared_keys,
        order,
        unordered_until: order.at.plus(CLOCKS_APART_MAX),
        request_hash: request_hash(&config.recipient_secret, text),
        is_open: false,
    };
    let are_few = spellings.len() <= REVISION_SPELLINGS_MAX;
    let spellings = if are_few { spellings } else { identity.exact_spellings() };
    for revision in 1..=REVISIONS_MAX {
        let hashes = Hashes::of_key(config, &owners, &spaces, identity, &spellings, revision);
        change.revision_keys.extend(hashes.own_keys());
        change.shared_keys.extend(hashes.former.shared_keys);
    }
    change
}

/// What a plain row needs so that a later change of its key ends it.
pub(super) fn commit_of(config: &Config, intent: &Intent, row: &NewIntent, order: Order) -> Commit {
    let first = || Hashes::of_family_key(config, &row.former.owners, &intent.family, &intent.identity, 0);
    let first_keys = (intent.revision > 0).then(|| first().own_keys().collect());
    Commit::new(order, first_keys.unwrap_or_default())
}

/// Makes `row` replace the earlier mails of its key.
pub(super) fn replace_with(row: &mut NewIntent, change: Change) {
    row.commit = Some(Commit::new(change.order, Vec::new()));
    // The provider must not take it for the mail that it replaces.
    row.idempotency_key = format!("sealpost-{}-0", row.id);
    row.change = Some(change);
}

/// Completes the rows of those intents of a request that have `replace`.
pub(super) fn add_to_request(config: &Config, intents: &[Intent], rows: &mut [NewIntent], now: Millis) {
    for (intent, row) in intents.iter().zip(rows) {
        let Some(replacing) = intent.replaces else {
            continue;
        };
        let content = &intent.content;
        // Nothing recognises the repetition of a request without a time.
        let (order, text) = match replacing.order {
            Some(order) => {
                let request = (&row.fingerprint, &content.locale, &content.time_zone, intent.delay);
                (order.plausible(now), format!("{request:?}"))
            }
            None => (
                Order {
                    at: now,
                    seq: NUMBER_MAX,
                },
                row.id.clone(),
            ),
        };
        let change = Change {
            // The app is waiting for the response, so whatever has arrived without an order came before.
            unordered_until: Millis::new(NUMBER_MAX),
            ..of_row(config, &intent.family, &intent.identity, order, &text)
        };
        replace_with(row, change);
    }
}

/// Says of each row of a request whether it shares its key with a replacement that differs from it. All would be
/// recorded at once, so none is the last.
pub(super) fn contradictions(rows: &[NewIntent]) -> Vec<bool> {
    let differs = |one: &NewIntent, other: &NewIntent| {
        (one.change.is_some() || other.change.is_some())
            && one.canonical_key == other.canonical_key
            && (&one.fingerprint, &one.timing_hash) != (&other.fingerprint, &other.timing_hash)
    };
    let rows_before = |at| rows.iter().take(at);
    Vec::from_iter((rows.iter().enumerate()).map(|(at, row)| rows_before(at).any(|earlier| differs(earlier, row))))
}
