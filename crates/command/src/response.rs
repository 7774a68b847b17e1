//! The Worker's JSON responses, and functions to read their members.

use serde::de::DeserializeOwned;
use serde_json::Value;

use sealpost::mail::time::Millis;

/// The Worker's JSON response, with a status below 500.
pub(super) struct Response {
    pub(super) status: u16,
    pub(super) body: Value,
}

impl Response {
    /// Whether the Worker refuses with this code.
    pub(super) fn has_code(&self, code: &str) -> bool {
        self.is_refused() && text(&self.body, "code") == code
    }

    /// Whether the Worker refused a valid request because of its target's current state.
    pub(super) const fn is_conflict(&self) -> bool {
        self.status == 409
    }

    /// Whether the Worker refused the request, so that nothing was changed.
    pub(super) fn is_refused(&self) -> bool {
        (400..500).contains(&self.status)
    }

    /// The value to send as `after` for a list's next page; `None` on the last page.
    pub(super) fn next_cursor(&self) -> Option<Value> {
        self.body.get("next").filter(|next| !next.is_null()).cloned()
    }
}

/// Returns a member's text. It is empty if the member is missing or has another type.
pub(super) fn text<'a>(object: &'a Value, name: &str) -> &'a str {
    object.get(name).and_then(Value::as_str).unwrap_or_default()
}

/// Returns a member's entries. There are none if the member is missing or has another type.
pub(super) fn list<'a>(object: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> {
    object.get(name).and_then(Value::as_array).into_iter().flatten()
}

/// Returns the texts in a member's list.
pub(super) fn texts<'a>(object: &'a Value, name: &str) -> impl Iterator<Item = &'a str> {
    list(object, name).filter_map(Value::as_str)
}

/// Returns a member's number. It is 0 if the member is missing or has another type.
pub(super) fn number(object: &Value, name: &str) -> i64 {
    object.get(name).and_then(Value::as_i64).unwrap_or_default()
}

/// Whether a member is `true`.
pub(super) fn is_set(object: &Value, name: &str) -> bool {
    object.get(name) == Some(&Value::Bool(true))
}

/// Returns a member's time.
pub(super) fn time(object: &Value, name: &str) -> Option<Millis> {
    Millis::parse_rfc3339(text(object, name)).ok()
}

/// Returns a member as one of the Worker's types; `None` also for an unknown code.
pub(super) fn parsed<T: DeserializeOwned>(object: &Value, name: &str) -> Option<T> {
    T::deserialize(object.get(name)?).ok()
}
