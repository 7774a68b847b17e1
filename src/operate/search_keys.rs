//! Lets an operator find a mail by its *key*, the value by which Sealpost deduplicates an app's requests. A key is
//! either the values of configured fields, such as an order number (`Identity::Tuple`), or an idempotency key that the
//! app chose (`Identity::Caller`).
//!
//! Keys are stored only as hashes, which cover two more things that the operator does not type:
//!
//! - The *namespace*, within which keys are unique. It names the family, the app, or both.
//! - The *revision*, a number that the app raises to send a corrected mail under the same key.
//!
//! The search text is therefore hashed in each plausible combination. For example, `4711` is tried as a string and as a
//! number, in every family, with the revisions 0 to 9.

use serde_json::{Map, Value};

use crate::config::Config;
use crate::mail::proof::identity::{Identity, KeyValue};
use crate::mail::proof::keys::business_key;

/// How many revision numbers are tried, starting from 0.
const REVISIONS: u32 = 10;
/// The limit on the hashes computed for one text. Low revisions are tried first.
const HASHES_MAX: usize = 1_000;

/// Computes the key hashes that a text may stand for, for every app, and for every family unless `only_family` is set.
pub(super) fn key_hashes(config: &Config, text: &str, only_family: Option<&str>) -> Vec<String> {
    // The Resend-compatible API hashes an `Idempotency-Key` as `POSITION key TEXT`. Position 0 finds a single mail, or
    // the first mail of a batch.
    let resend_key = Identity::Caller(format!("0 key {text}"));
    let mut resend_keys = Vec::new();
    for app in config.app_tokens.names() {
        // Its namespace is `APP/`, with any of the names under which the app's mails are stored.
        for stored_name in config.app_tokens.names_of(app) {
            resend_keys.push((format!("{stored_name}/"), resend_key.clone()));
        }
    }
    let family_keys = family_keys(config, text, only_family);
    let mut hashes = Vec::new();
    for revision in 0..REVISIONS {
        // The Resend-compatible API has no revisions.
        let resend_keys = if revision == 0 { resend_keys.as_slice() } else { &[] };
        for (namespace, key) in resend_keys.iter().chain(&family_keys) {
            if hashes.len() >= HASHES_MAX {
                return hashes;
            }
            // The hash is keyed with a secret that can be rotated, so try each secret that is still accepted.
            for secret in config.keys.accepted() {
                hashes.push(business_key(secret, namespace, key, revision));
            }
        }
    }
    hashes
}

/// Interprets a text as a key of each family, and pairs every result with each namespace that may hold it.
fn family_keys(config: &Config, text: &str, only_family: Option<&str>) -> Vec<(String, Identity)> {
    let mut keys = Vec::new();
    for family in config.policy.families() {
        if only_family.is_some_and(|name| name != family.name) {
            continue;
        }
        let caller = Identity::Caller(text.to_owned());
        let mut identities = field_key(family.key_fields, text).map_or_else(Vec::new, |key| key.spellings(None));
        if !identities.contains(&caller) {
            identities.push(caller);
        }
        // An app that is restricted to its own mails has a namespace of its own in each family.
        let app_namespaces = config
            .isolated_app_names()
            .into_iter()
            .map(|app| format!("{app}/{}", family.name));
        for namespace in app_namespaces.chain([family.name.to_owned()]) {
            keys.extend(identities.iter().map(|key| (namespace.clone(), key.clone())));
        }
    }
    keys
}

/// Reads the text as a value for each of these key fields.
fn field_key(fields: &[&str], text: &str) -> Option<Identity> {
    let values = field_values(fields, text);
    let is_whole = !fields.is_empty() && values.len() == fields.len();
    let members = fields.iter().zip(values);
    is_whole.then(|| {
        Identity::Tuple(Vec::from_iter(
            members.map(|(name, text)| ((*name).to_owned(), KeyValue::Text(text))),
        ))
    })
}

/// Reads the values of the key fields from a JSON object, or from plain values in the fields' order.
fn field_values(fields: &[&str], text: &str) -> Vec<String> {
    match serde_json::from_str::<Map<String, Value>>(text) {
        Ok(members) => {
            let plain = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            fields
                .iter()
                .filter_map(|field| members.get(*field).map(plain))
                .collect()
        }
        Err(_) if fields.len() == 1 => vec![text.to_owned()],
        Err(_) => {
            let words = text.split([' ', ',']).filter(|word| !word.is_empty());
            words.map(str::to_owned).collect()
        }
    }
}
