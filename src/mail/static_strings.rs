//! Serde deserializers that leak their strings to make them `'static`. They are for the declarations in
//! `families.toml`, which are read once at start-up and then used like constants.

use serde::{Deserialize, Deserializer};

/// Deserializes a string.
pub(crate) fn text<'de, D: Deserializer<'de>>(from: D) -> Result<&'static str, D::Error> {
    String::deserialize(from).map(|text| &*text.leak())
}

/// Deserializes an optional string.
pub(crate) fn maybe_text<'de, D: Deserializer<'de>>(from: D) -> Result<Option<&'static str>, D::Error> {
    Option::<String>::deserialize(from).map(|text| text.map(|text| &*text.leak()))
}

/// Deserializes a list of strings.
pub(crate) fn texts<'de, D: Deserializer<'de>>(from: D) -> Result<&'static [&'static str], D::Error> {
    let texts = Vec::<String>::deserialize(from)?;
    let texts: Vec<&'static str> = texts.into_iter().map(|text| &*text.leak()).collect();
    Ok(texts.leak())
}
