//! Helpers that write and read parts of a mail's stored JSON content. The readers skip invalid values. That is safe,
//! because `MailContent::from_json` serialises the result again and rejects any difference.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use super::address::Address;

/// Builds a JSON object, omitting the members that are `None`.
pub(super) fn object<const N: usize>(members: [(&str, Option<Value>); N]) -> Map<String, Value> {
    let mut object = Map::new();
    for (name, value) in members {
        object.extend(value.map(|value| (name.to_owned(), value)));
    }
    object
}

/// Converts a map of strings to a JSON object; `None` if it is empty.
pub(super) fn texts(texts: &BTreeMap<String, String>) -> Option<Value> {
    let mut members = Map::new();
    members.extend(texts.iter().map(|(name, text)| (name.clone(), text.as_str().into())));
    (!members.is_empty()).then(|| members.into())
}

pub(super) fn address(Address { email, name }: &Address) -> Value {
    object([
        ("email", Some(email.as_str().into())),
        ("name", name.as_deref().map(Value::from)),
    ])
    .into()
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
