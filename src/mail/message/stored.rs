//! Helpers that write and read parts of a mail's stored JSON content. The readers ignore invalid values. That is safe,
//! because `MailContent::from_json` serialises the result again and rejects any difference.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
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

/// Reads a member of an object. If it is absent or has another type, the result is empty: `None`, no entries, or 0.
pub(super) fn read<T: DeserializeOwned + Default>(object: &Value, name: &str) -> T {
    let member = object.get(name).and_then(|value| T::deserialize(value).ok());
    member.unwrap_or_default()
}

/// Reads a member that is one address or a list of them. An invalid entry becomes an empty address.
pub(super) fn read_addresses(object: &Value, name: &str) -> Vec<Address> {
    let list = match object.get(name) {
        Some(Value::Array(list)) => list.as_slice(),
        entry => entry.map(core::slice::from_ref).unwrap_or_default(),
    };
    let address = |entry| Address {
        email: read(entry, "email"),
        name: read(entry, "name"),
    };
    list.iter().map(address).collect()
}
