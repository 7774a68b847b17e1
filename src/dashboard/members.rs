//! Reads the members of an operation's answer. A member that is absent, null or of another type counts as empty.

use serde_json::Value;

use crate::mail::time::Millis;

/// The members of a JSON object, by type.
pub(super) trait Members {
    fn member(&self, name: &str) -> &Value;

    fn text(&self, name: &str) -> &str {
        self.member(name).as_str().unwrap_or_default()
    }

    fn number(&self, name: &str) -> i64 {
        self.member(name).as_i64().unwrap_or_default()
    }

    fn flag(&self, name: &str) -> bool {
        self.member(name).as_bool().unwrap_or_default()
    }

    fn time(&self, name: &str) -> Option<Millis> {
        Millis::parse_rfc3339(self.text(name)).ok()
    }

    fn list(&self, name: &str) -> &[Value] {
        self.member(name).as_array().map_or(&[], Vec::as_slice)
    }

    /// The entries of a list of texts.
    fn texts(&self, name: &str) -> Vec<&str> {
        self.list(name).iter().filter_map(Value::as_str).collect()
    }

    /// The entries of a list answer.
    fn items(&self) -> &[Value] {
        self.list("items")
    }

    /// Whether the answer is a problem document.
    fn is_refusal(&self) -> bool {
        self.number("status") >= 400
    }
}

impl Members for Value {
    fn member(&self, name: &str) -> &Value {
        self.get(name).unwrap_or(&Value::Null)
    }
}
