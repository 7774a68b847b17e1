//! Helpers that write and read parts of a mail's stored JSON content. The readers skip invalid values. That is safe,
//! because `MailContent::from_json` serialises the result again and rejects any difference.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::address::Address;
use crate::mail::sorting::Gather;

/// Builds a JSON object, omitting the members that are null.
pub(super) fn object<const N: usize>(members: [(&str, Value); N]) -> Map<String, Value> {
    let present = members.into_iter().filter(|(_, value)| !value.is_null());
    present.map(|(name, value)| (name.to_owned(), value)).gather()
}

/// Converts a map of strings to a JSON object; `None` if it is empty.
pub(super) fn texts(texts: &BTreeMap<String, String>) -> Option<Value> {
    (!texts.is_empty()).then(|| json!(texts))
}

pub(super) fn address(Address { email, name }: &Address) -> Value {
    object([("email", json!(email)), ("name", json!(name))]).into()
}

pub(super) fn read_text(value: Option<&Value>) -> Option<String> {
    value?.as_str().map(str::to_owned)
}

pub(super) fn read_texts(value: Option<&Value>) -> BTreeMap<String, String> {
    let mut texts = BTreeMap::new();
    for (name, text) in value.and_then(Value::as_object).into_iter().flatten() {
        texts.extend(text.as_str().map(|text| (name.clone(), text.to_owned())));
    }
    texts
}

/// Reads one address or a list of them.
pub(super) fn read_addresses(value: Option<&Value>) -> Vec<Address> {
    let list = match value {
        Some(Value::Array(list)) => list.as_slice(),
        entry => entry.map(core::slice::from_ref).unwrap_or_default(),
    };
    let read = |entry: &Value| {
        Some(Address {
            email: read_text(entry.get("email"))?,
            name: read_text(entry.get("name")),
        })
    };
    list.iter().filter_map(read).collect()
}
