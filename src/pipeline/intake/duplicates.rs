//! Finds duplicates among the intents (requested mails) of one API request. Two intents with the same idempotency key
//! may still differ in their fingerprint (a hash of the content) or their secret (one-time codes and links).

use az::SaturatingAs;

use crate::db::intake::record::NewIntent;

/// For each intent, the position of the first one in the request with the same key, fingerprint and secret.
pub(crate) fn first_positions(new: &[NewIntent]) -> Vec<usize> {
    new.iter()
        .map(|intent| {
            new.iter()
                .position(|other| is_exact_copy(other, intent))
                .unwrap_or_default()
        })
        .collect()
}

/// Whether both have the same key, fingerprint and secret.
pub(crate) fn is_exact_copy(one: &NewIntent, other: &NewIntent) -> bool {
    one.idempotency_key == other.idempotency_key
        && one.fingerprint == other.fingerprint
        && one.secret_content == other.secret_content
}

/// The first intent of the request with the same idempotency key, whatever its content.
pub(crate) fn first_with_same_key<'a>(new: &'a [NewIntent], intent: &'a NewIntent) -> &'a NewIntent {
    new.iter()
        .find(|other| other.idempotency_key == intent.idempotency_key)
        .unwrap_or(intent)
}

/// The request's distinct intents, each with the number of its exact copies. `first_of` comes from `first_positions`.
///
/// Of several that share a key, only the first is inserted. The others are marked `skips_insert`, so that the
/// database only looks them up and gives them the result of the first.
pub(crate) fn distinct_intents(new: &[NewIntent], first_of: &[usize]) -> Vec<NewIntent> {
    let occurrences = |position: usize| first_of.iter().filter(|first| **first == position).count();
    new.iter()
        .enumerate()
        .filter(|(position, _)| first_of.get(*position) == Some(position))
        .map(|(position, intent)| {
            let first_with_key = first_with_same_key(new, intent);
            NewIntent {
                copies: occurrences(position).saturating_sub(1).saturating_as::<u32>(),
                skips_insert: intent.skips_insert || first_with_key.id != intent.id,
                contradicts: first_with_key.fingerprint != intent.fingerprint,
                // An app's `send_id` can merge an intent into a waiting mail. If that happens to the first, the others
                // must follow it.
                send_id: first_with_key.send_id.clone(),
                ..intent.clone()
            }
        })
        .collect()
}
