//! Caches the public keys that verify Cloudflare Access tokens, so that a Worker instance need not fetch them for every
//! request.

use core::cell::RefCell;
use core::time::Duration;
use std::rc::Rc;

use serde_json::Value;

use crate::mail::time::Millis;

/// How long keys are kept, and so how long a withdrawn one may still work.
const LIFETIME: Duration = Duration::from_secs(5 * 60);

struct Fetched {
    url: String,
    at: Millis,
    keys: Vec<Value>,
}

/// One set of JSON Web Keys. A clone is the same cache.
#[derive(Clone, Default)]
pub struct KeyCache(Rc<RefCell<Option<Fetched>>>);

impl KeyCache {
    /// The keys from this address; none if they are too old.
    pub fn get(&self, url: &str, now: Millis) -> Vec<Value> {
        match &*self.0.borrow() {
            Some(last) if last.url == url && now < last.at.plus(LIFETIME) => last.keys.clone(),
            _ => Vec::new(),
        }
    }

    /// Replaces the keys.
    pub fn put(&self, url: String, keys: Vec<Value>, at: Millis) {
        self.0.replace(Some(Fetched { url, at, keys }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_cached_for_one_url_until_they_expire() {
        let (cache, now) = (KeyCache::default(), Millis::new(0));
        cache.put("a".to_owned(), vec![Value::Null], now);
        // A hit, a miss for another URL, and a miss after the expiry.
        let reads = [("a", now), ("b", now), ("a", now.plus(LIFETIME))];
        assert_eq!(reads.map(|(url, at)| cache.get(url, at).len()), [1, 0, 0]);
    }
}
