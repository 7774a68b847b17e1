//! A mail's key as its app gave it. It may be personal data, so it is stored with the content, and only events show it.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// It is stored as events show it. It has no `Debug`.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct GivenKey {
    /// The mail's `idempotencyKey`, as the app gave it. No key is shown of a mail that is sensitive or has a secret.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemas", schemars(extend("type" = ["string", "integer"])))]
    pub idempotency_key: Option<Value>,
    /// Its `key`, likewise.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemas", schemars(extend("type" = "object", "additionalProperties" = true)))]
    pub key: Option<Value>,
    /// Its revision. It comes with either key.
    pub revision: u32,
    /// `true` if the key belongs to a newer mail by now. Otherwise it is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced: Option<bool>,
}
