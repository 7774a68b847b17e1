//! Deserializers that leak their values as `'static`. Families and templates are read once at start-up and used like constants afterwards.

use serde::{Deserialize, Deserializer};

/// A text.
pub(crate) fn text<'de, D: Deserializer<'de>>(from: D) -> Result<&'static str, D::Error> {
    String::deserialize(from).map(|text| &*text.leak())
}

/// A text, or none.
pub(crate) fn maybe_text<'de, D: Deserializer<'de>>(from: D) -> Result<Option<&'static str>, D::Error> {
    Option::<String>::deserialize(from).map(|text| text.map(|text| &*text.leak()))
}

/// Texts.
pub(crate) fn texts<'de, D: Deserializer<'de>>(from: D) -> Result<&'static [&'static str], D::Error> {
    let texts = Vec::<String>::deserialize(from)?;
    let texts: Vec<&'static str> = texts.into_iter().map(|text| &*text.leak()).collect();
    Ok(texts.leak())
}

/// A list of any type.
pub(crate) fn list<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<&'static [T], D::Error> {
    Vec::<T>::deserialize(from).map(|list| &*list.leak())
}

/// One value of any type.
pub(crate) fn one<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<&'static T, D::Error> {
    T::deserialize(from).map(|one| &*Box::leak(Box::new(one)))
}
