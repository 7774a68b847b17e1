//! Puts a problem document into the shape of Resend's errors: `{statusCode, name, message}`.

use serde_json::{Value, json};

use crate::http::answers::answers;
use crate::http::auth::bearer;
use crate::http::message::{Request, Response};
use crate::mail::codes::{FieldCode, RefusalCode};

/// Whether the caller expects Resend's errors. Its SDKs also ask for domains and contacts, which are not served here.
pub(in crate::api) fn is_resends(request: &Request<'_>) -> bool {
    let is_sdk = request
        .header("user-agent")
        .is_some_and(|agent| agent.starts_with("resend-"));
    request.path.trim_start_matches('/').split('/').next() == Some("emails")
        || (is_sdk && !request.path.starts_with("/v1/"))
}

/// The same refusal with Resend's status and name. Our own `code` stays beside them. Other answers are left as they are.
pub(in crate::api) fn in_resends_shape(request: &Request<'_>, answer: Response) -> Response {
    let text = |value: &Value, name: &str| value.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
    let code = text(&answer.body, "code");
    if answer.status < 400 || code.is_empty() {
        return answer;
    }
    let errors = answer
        .body
        .get("errors")
        .and_then(Value::as_array)
        .map_or(&[][..], Vec::as_slice);
    let (path, field_code) = errors
        .first()
        .map(|error| (text(error, "path"), text(error, "code")))
        .unwrap_or_default();
    let is = |known: RefusalCode| code == known.as_str();
    let field_is = |known: FieldCode| field_code == known.as_str();
    let field = path
        .split_once("].")
        .filter(|_| path.starts_with("emails["))
        .map_or(&*path, |(_, field)| field);
    let mut message = match errors {
        [] => text(&answer.body, "detail"),
        errors => errors
            .iter()
            .map(|error| sentence(&text(error, "path"), &text(error, "detail")))
            .collect::<Vec<_>>()
            .join(" "),
    };
    let (status, name) = match answer.status {
        401 if bearer(request).is_none_or(str::is_empty) => (401, "missing_api_key"),
        401 => {
            message = "The API key is invalid. Use a producer token of this Sealpost, not a key of Resend.".to_owned();
            (403, "invalid_api_key")
        }
        404 if is(RefusalCode::NoSuchDoor) => {
            message = "Sealpost serves only /emails. For domains, contacts and the rest, use a second client that talks to Resend.".to_owned();
            (404, "not_found")
        }
        404 => (404, "not_found"),
        405 => (405, "method_not_allowed"),
        409 if is(RefusalCode::KeyKnownWithOtherMeaning) => {
            message =
                "This idempotency key was used with another request in the last 24 hours. Use a new key.".to_owned();
            (409, "invalid_idempotent_request")
        }
        409 => (422, "validation_error"),
        422 if field_is(FieldCode::IdempotencyKeyInvalid) => (400, "invalid_idempotency_key"),
        422 if field.starts_with("attachments") => (422, "invalid_attachment"),
        422 if field_is(FieldCode::Required) || field_is(FieldCode::ContentRequired) => (422, "missing_required_field"),
        422 if field == "from" => (422, "invalid_from_address"),
        status @ 500.. => (status, "internal_server_error"),
        status => (status, "validation_error"),
    };
    Response {
        status,
        content_type: "application/json",
        body: json!(ResendError {
            status_code: status,
            name,
            message,
            code
        }),
        ..answer
    }
}

/// One field's error as a sentence of a message.
pub(super) fn sentence(field: &str, detail: &str) -> String {
    if field.is_empty() {
        detail.to_owned()
    } else {
        format!("`{field}`: {detail}")
    }
}

answers! {
    /// A refusal in Resend's shape.
    struct ResendError {
        status_code: u16,
        name: &'static str,
        message: String,
        /// The code of docs/errors.md.
        code: String,
    }
}
