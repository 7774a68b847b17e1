//! Reads a provider's JSON leniently: a member that is missing or has an unexpected type counts as absent.

use serde_json::Value as Json;

use crate::ports::CallResult;

/// Parses a response's body. The result is null if there is no response, or its body is incomplete or not JSON.
pub(super) fn response_json(response: &CallResult) -> Json {
    let CallResult::Response { body: Some(body), .. } = response else {
        return Json::Null;
    };
    serde_json::from_slice(body).unwrap_or_default()
}

/// The value at a JSON pointer, or null.
pub(super) fn value_at<'a>(json: &'a Json, pointer: &str) -> &'a Json {
    json.pointer(pointer).unwrap_or(&Json::Null)
}

/// The string at a JSON pointer.
pub(super) fn text_at<'a>(json: &'a Json, pointer: &str) -> Option<&'a str> {
    json.pointer(pointer)?.as_str()
}

/// The elements of the array at a JSON pointer. There are none if it is not an array.
pub(super) fn array_at<'a>(json: &'a Json, pointer: &str) -> &'a [Json] {
    value_at(json, pointer).as_array().map_or(&[], Vec::as_slice)
}

/// The elements of an array, or else the value itself as a list of one. A field such as `to` can have either form.
pub(super) fn as_list(json: &Json) -> &[Json] {
    json.as_array().map_or(core::slice::from_ref(json), Vec::as_slice)
}
