//! Finds duplicates among the intents (requested mails) of one API request. Two intents with the same idempotency key
//! may still differ in their fingerprint (a hash of the content) or their secret (one-time codes and links).

use crate::db::intake::record::NewIntent;

/// A request's intents with exact copies merged. For `[a, b, a]`, `distinct` is `[a, b]`, and the three `occurrences`
/// point to 0, 1 and 0.
#[derive(Default)]
pub(crate) struct Deduplicated {
    /// What the database is given. Of several that share a key, only the first is inserted. The others are only looked
    /// up, and get the result of the first.
    pub(crate) distinct: Vec<NewIntent>,
    /// One for each intent, in the order of the request.
    pub(crate) occurrences: Vec<Occurrence>,
}

/// Leads from one intent of a request to its entry among the distinct ones.
pub(crate) struct Occurrence {
    pub(crate) distinct_position: usize,
    /// Whether the same intent came earlier in the request.
    pub(crate) is_copy: bool,
}

pub(crate) fn deduplicate(intents: &[NewIntent]) -> Deduplicated {
    let mut merged = Deduplicated::default();
    for intent in intents {
        let earlier = merged.distinct.iter().position(|other| is_exact_copy(other, intent));
        let distinct_position = earlier.unwrap_or(merged.distinct.len());
        merged.occurrences.push(Occurrence {
            distinct_position,
            is_copy: earlier.is_some(),
        });
        if let Some(original) = merged.distinct.get_mut(distinct_position) {
            original.copies += 1;
            continue;
        }
        let first_with_key = first_with_same_key(intents, intent);
        merged.distinct.push(NewIntent {
            skips_insert: intent.skips_insert || first_with_key.id != intent.id,
            contradicts: first_with_key.fingerprint != intent.fingerprint,
            // An app's `send_id` can merge an intent into a waiting mail. If that happens to the first, the others must
            // follow it.
            send_id: first_with_key.send_id.clone(),
            ..intent.clone()
        });
    }
    merged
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
