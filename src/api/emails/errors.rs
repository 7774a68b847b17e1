//! Puts a problem document into the shape of Resend's errors: `{statusCode, name, message}`.

use serde_json::json;

use crate::http::answers::answers;
use crate::http::auth::bearer;
use crate::http::message::{Request, Response};
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::problem::FieldError;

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
    let Some(problem) = &answer.problem else { return answer };
    let (code, errors) = (problem.code, answer.errors());
    let path = errors.first().map_or("", |error| &error.path);
    let field_is = |known: FieldCode| errors.first().is_some_and(|error| error.code == known);
    let field = path
        .split_once("].")
        .filter(|_| path.starts_with("emails["))
        .map_or(path, |(_, field)| field);
    let mut message = if errors.is_empty() {
        problem.detail.to_string()
    } else {
        sentences(errors)
    };
    let (status, name) = match answer.status {
        401 if bearer(request).is_none_or(str::is_empty) => (401, "missing_api_key"),
        401 => {
            message = "The API key is invalid. Use a producer token of this Sealpost, not a key of Resend.".to_owned();
            (403, "invalid_api_key")
        }
        404 if code == RefusalCode::NoSuchDoor => {
            message = "Sealpost serves only /emails. For domains, contacts and the rest, use a second client that talks to Resend.".to_owned();
            (404, "not_found")
        }
        404 => (404, "not_found"),
        405 => (405, "method_not_allowed"),
        409 if code == RefusalCode::KeyKnownWithOtherMeaning => {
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
            code: code.as_str()
        }),
        ..answer
    }
}

/// The errors of fields as the sentences of one message.
pub(super) fn sentences(errors: &[FieldError]) -> String {
    let sentence = |FieldError { path, detail, .. }: &FieldError| match path.as_str() {
        "" => detail.to_string(),
        field => format!("`{field}`: {detail}"),
    };
    errors.iter().map(sentence).collect::<Vec<_>>().join(" ")
}

answers! {
    /// A refusal in Resend's shape.
    struct ResendError {
        status_code: u16,
        name: &'static str,
        message: String,
        /// The code of docs/errors.md.
        code: &'static str,
    }
}
