//! Finds duplicates among the intents of one API request.
//!
//! Only the first intent with a key, in whatever spelling, can create a mail. A later one is compared by its
//! fingerprint, a hash of recipient and content:
//!
//! - If that and the spelling equal an earlier intent's, it is an *exact copy*, and is only counted in that one's
//!   `copies`.
//! - Otherwise it stays a *distinct* intent, which the database looks up but does not insert. If its fingerprint
//!   differs from the first intent's, as when order 7 is addressed to Ann and then to Bob, it `contradicts` that one.
//!   The database must be told, because no stored mail may reveal the conflict yet.

use crate::db::intake::record::NewIntent;

/// A request's intents with exact copies merged. For `[a, b, a]`, `distinct` is `[a, b]`, and the three `occurrences`
/// point to 0, 1 and 0.
#[derive(Default)]
pub(crate) struct Deduplicated {
    /// The intents that are passed to the database.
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
        if let Some(original) = earlier.and_then(|position| merged.distinct.get_mut(position)) {
            original.copies += 1;
            continue;
        }
        let first_with_key = first_with_same_key(intents, intent);
        let repeats_key = first_with_key.id != intent.id;
        merged.distinct.push(NewIntent {
            skips_insert: intent.skips_insert || repeats_key,
            contradicts: first_with_key.fingerprint != intent.fingerprint,
            // The database also looks for an existing mail by `send_id`, a name that the app may give it. Intents with
            // one key must all find the same mail, so they all use the first one's.
            send_id: first_with_key.send_id.clone(),
            ..intent.clone()
        });
    }
    merged
}

/// Whether both have the same key, spelling and fingerprint.
pub(crate) fn is_exact_copy(one: &NewIntent, other: &NewIntent) -> bool {
    one.idempotency_key == other.idempotency_key && one.fingerprint == other.fingerprint
}

/// The first intent of the request with the same key, whatever its spelling and content.
pub(crate) fn first_with_same_key<'a>(intents: &'a [NewIntent], intent: &'a NewIntent) -> &'a NewIntent {
    intents
        .iter()
        .find(|other| other.canonical_key == intent.canonical_key)
        .unwrap_or(intent)
}
