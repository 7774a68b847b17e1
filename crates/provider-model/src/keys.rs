//! The idempotency keys that the fake provider remembers.
//!
//! Resend documents that a key lasts 24 hours. The same key with the same payload returns the same response and sends
//! nothing. A different payload is refused, and so is a second request while the first is in progress.
//!
//! Where Resend documents nothing, the model is as unforgiving as possible: payloads are equal only if they are
//! byte-identical, and a refused request leaves its key unused.

use std::collections::{BTreeMap, VecDeque};

use sealpost::mail::time::Millis;

/// How long Resend keeps a key, in milliseconds, counted from the acceptance.
pub const KEY_LIFE_MS: i64 = 24 * 60 * 60 * 1_000;
/// The maximum number of stored keys. Beyond it new keys are refused, because evicting one could cause a second mail.
pub const KEYS_MAX: usize = 1_000_000;
/// Resend's limit on a key, in characters.
pub const KEY_CHARS_MAX: usize = 256;

/// SHA-256 of a request body, in lower-case hexadecimal.
pub type BodyHash = String;

/// The state of an idempotency key when a request arrives.
#[derive(Debug, PartialEq, Eq)]
pub enum KeyState {
    /// The key is new or has expired.
    Free,
    /// The first request with this key is still in progress.
    Running,
    /// The key was used with the same body. Holds that request's result: the mail's id, or a batch's response body.
    Same(String),
    /// The key was used with a different body.
    Other,
}

enum Entry {
    Running,
    Done {
        body_hash: BodyHash,
        result: String,
        at: Millis,
    },
}

/// The stored idempotency keys.
#[derive(Default)]
pub struct Keys {
    entries: BTreeMap<String, Entry>,
    /// Keys in the order of their acceptance, so that expiry reads the oldest only.
    by_age: VecDeque<(Millis, String)>,
}

impl Keys {
    /// Returns the state of `key` for a request with this body.
    pub fn look_up(&self, now: Millis, key: &str, body_hash: &str) -> KeyState {
        match self.entries.get(key) {
            None => KeyState::Free,
            Some(Entry::Running) => KeyState::Running,
            Some(Entry::Done { at, .. }) if is_expired(now, *at) => KeyState::Free,
            Some(Entry::Done {
                body_hash: first_hash,
                result,
                ..
            }) if first_hash == body_hash => KeyState::Same(result.clone()),
            Some(Entry::Done { .. }) => KeyState::Other,
        }
    }

    /// Whether the maximum number of keys is stored.
    pub fn is_full(&self) -> bool {
        self.entries.len() >= KEYS_MAX
    }

    /// Marks a key as running, until [`Keys::complete`].
    pub fn lock(&mut self, key: &str) {
        self.entries.insert(key.to_owned(), Entry::Running);
    }

    /// Records that the request with this key was accepted. A repetition of it gets `result`.
    pub fn complete(&mut self, now: Millis, key: &str, body_hash: &str, result: &str) {
        self.forget_old(now);
        self.entries.insert(
            key.to_owned(),
            Entry::Done {
                body_hash: body_hash.to_owned(),
                result: result.to_owned(),
                at: now,
            },
        );
        self.by_age.push_back((now, key.to_owned()));
    }

    /// Deletes expired keys. Moving the clock back only delays the deletion, and `look_up` checks expiry itself.
    fn forget_old(&mut self, now: Millis) {
        while let Some((at, key)) = self.by_age.front()
            && is_expired(now, *at)
        {
            // The key may have been used again since: then its entry is younger and stays.
            if matches!(self.entries.get(key), Some(Entry::Done { at: last_used_at, .. }) if last_used_at == at) {
                self.entries.remove(key);
            }
            self.by_age.pop_front();
        }
    }
}

fn is_expired(now: Millis, at: Millis) -> bool {
    now.get().saturating_sub(at.get()) >= KEY_LIFE_MS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_lives_24_hours_to_the_millisecond() {
        let mut keys = Keys::default();
        keys.lock("k");
        assert_eq!(keys.look_up(Millis::new(0), "k", "a"), KeyState::Running);
        keys.complete(Millis::new(0), "k", "a", "id-1");
        let last = Millis::new(KEY_LIFE_MS - 1);
        assert_eq!(keys.look_up(last, "k", "a"), KeyState::Same("id-1".into()));
        assert_eq!(keys.look_up(last, "k", "b"), KeyState::Other);
        assert_eq!(keys.look_up(Millis::new(KEY_LIFE_MS), "k", "a"), KeyState::Free);
    }

    #[test]
    fn a_key_reused_after_expiry_survives_the_cleanup_of_its_first_use() {
        let mut keys = Keys::default();
        keys.complete(Millis::new(0), "k", "a", "id-1");
        keys.complete(Millis::new(KEY_LIFE_MS), "k", "b", "id-2");
        keys.complete(Millis::new(KEY_LIFE_MS + 1), "other", "c", "id-3");
        assert_eq!(
            keys.look_up(Millis::new(KEY_LIFE_MS + 1), "k", "b"),
            KeyState::Same("id-2".into())
        );
        assert_eq!(keys.entries.len(), 2);
        assert_eq!(keys.by_age.len(), 2);
    }
}
