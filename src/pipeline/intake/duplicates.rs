//! What one request says more than once: the same fact in the same words, with other codes, or with another meaning.

use crate::db::intake::record::NewIntent;

/// For each intent the first one of the request that says the very same: the fact, its meaning, and its codes.
pub(crate) fn first_positions(new: &[NewIntent]) -> Vec<usize> {
    new.iter()
        .map(|intent| {
            new.iter()
                .position(|other| says_the_same(other, intent))
                .unwrap_or_default()
        })
        .collect()
}

/// Whether both state one fact with one meaning and the same codes.
pub(crate) fn says_the_same(one: &NewIntent, other: &NewIntent) -> bool {
    one.idempotency_key == other.idempotency_key && one.fingerprint == other.fingerprint && one.secret == other.secret
}

/// The first intent of the request that states the same fact, in whatever words.
pub(crate) fn first_with_same_key<'a>(new: &'a [NewIntent], intent: &'a NewIntent) -> &'a NewIntent {
    new.iter()
        .find(|other| other.idempotency_key == intent.idempotency_key)
        .unwrap_or(intent)
}

/// Everything that the request says once, with how often it says it once more. Of a fact that it states in several ways
/// the first is recorded; the others are answered with what became of that one.
pub(crate) fn uniques(new: &[NewIntent], first_of: &[usize]) -> Vec<NewIntent> {
    let stated = |position: usize| first_of.iter().filter(|first| **first == position).count();
    new.iter()
        .enumerate()
        .filter(|(position, _)| first_of.get(*position) == Some(position))
        .map(|(position, intent)| {
            let recorded = first_with_same_key(new, intent);
            NewIntent {
                copies: u32::try_from(stated(position).saturating_sub(1)).unwrap_or(u32::MAX),
                again: recorded.id != intent.id,
                contradicts: recorded.fingerprint != intent.fingerprint,
                // Where a name keeps the first one back, it answers for the others, too.
                send_id: recorded.send_id.clone(),
                ..intent.clone()
            }
        })
        .collect()
}
