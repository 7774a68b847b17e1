//! The fake provider's HTTP responses, including the error bodies of Resend's API.

use std::fmt::Display;

use serde::Serialize;

/// An HTTP response as a plain value, for both the server and in-process tests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// HTTP status.
    pub status: u16,
    /// The `Content-Type` header; `None` for a response without a body.
    pub content_type: Option<&'static str>,
    /// Further headers, names in lower case.
    pub headers: Vec<(&'static str, String)>,
    /// The body, which a simulated failure may have truncated.
    pub body: String,
}

impl Reply {
    fn with_body(status: u16, content_type: &'static str, body: String) -> Self {
        Self {
            content_type: Some(content_type),
            body,
            ..Self::empty(status)
        }
    }

    /// A JSON response, from a JSON value or its text.
    pub fn json(status: u16, body: impl Display) -> Self {
        Self::with_body(status, "application/json; charset=utf-8", body.to_string())
    }

    /// An HTML page, as a load balancer or captive portal returns it.
    pub fn html(status: u16, title: &str) -> Self {
        let body =
            format!("<!doctype html><html><head><title>{title}</title></head><body><h1>{title}</h1></body></html>");
        Self::with_body(status, "text/html; charset=utf-8", body)
    }

    /// A plain text response, as the proxy in front of the provider returns it.
    pub fn text(status: u16, body: &str) -> Self {
        Self::with_body(status, "text/plain; charset=utf-8", body.to_owned())
    }

    /// A response that has a status and nothing else.
    pub fn empty(status: u16) -> Self {
        Self {
            status,
            content_type: None,
            headers: Vec::new(),
            body: String::new(),
        }
    }

    /// The response to an accepted send, and to every replay of it: `{"id": ...}`.
    pub fn accepted(id: &str) -> Self {
        Self::json(200, serde_json::json!({ "id": id }))
    }

    /// The same response with one more header.
    #[must_use]
    pub fn with_header(mut self, name: &'static str, value: impl Display) -> Self {
        self.headers.push((name, value.to_string()));
        self
    }

    /// The value of a header, by its name in lower case.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers
            .iter()
            .find(|(known, _)| *known == name)
            .map(|(_, value)| value.as_str())
    }
}

/// The error names that Resend documents and this model uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ErrorName {
    /// 400: the `Idempotency-Key` is empty or longer than 256 characters.
    InvalidIdempotencyKey,
    /// A field, the API key, a domain or a recipient is wrong; Resend uses it with 400, 401, 403 and 422.
    ValidationError,
    /// 401: no `Authorization` header.
    MissingApiKey,
    /// 401: an API key that may only send was used to read.
    RestrictedApiKey,
    /// 403: a wrong API key. This is Resend's older form of 401 `validation_error`.
    InvalidApiKey,
    /// 404: no such mail or endpoint.
    NotFound,
    /// 405: the endpoint does not support the method.
    MethodNotAllowed,
    /// 409: the idempotency key was used with another body.
    InvalidIdempotentRequest,
    /// 409: the first request with this idempotency key is still running.
    ConcurrentIdempotentRequests,
    /// 413 here; Resend documents the limit of 40 MB and no name for it.
    PayloadTooLarge,
    /// 422: a required field is absent.
    MissingRequiredField,
    /// 422: `from` is not an address.
    InvalidFromAddress,
    /// 422: an attachment has neither content nor path.
    InvalidAttachment,
    /// 429: too many requests in this second.
    RateLimitExceeded,
    /// 429: the day's quota is used up.
    DailyQuotaExceeded,
    /// 429: the month's quota is used up.
    MonthlyQuotaExceeded,
    /// 451: the mail looks like a security problem.
    SecurityError,
    /// 500: the provider failed.
    InternalServerError,
    /// 503: the provider is temporarily unavailable.
    ServiceUnavailable,
}

/// An error of the API. It serialises as the response's body, with the fields in Resend's order.
#[derive(Clone, Debug, Serialize)]
pub struct Refusal {
    /// The HTTP status, which the body repeats.
    #[serde(rename = "statusCode")]
    pub status: u16,
    /// The text for a person. As with the real provider it may repeat an address from the request.
    pub message: String,
    /// The machine-readable error name.
    pub name: ErrorName,
}

impl Refusal {
    /// An error with its status, name and text.
    pub fn new(status: u16, name: ErrorName, message: impl Into<String>) -> Self {
        Self {
            status,
            name,
            message: message.into(),
        }
    }

    /// 422 `validation_error`: a field has an invalid value.
    pub fn field(message: impl Into<String>) -> Self {
        Self::new(422, ErrorName::ValidationError, message)
    }

    /// The error as a response.
    pub fn reply(&self) -> Reply {
        // A struct of two strings and a number always serialises; an empty body would still carry the status.
        Reply::json(self.status, serde_json::to_string(self).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_body_has_resends_three_fields_in_resends_order() {
        let reply = Refusal::new(422, ErrorName::MissingRequiredField, "Missing `to` field.").reply();
        assert_eq!(
            reply.body,
            r#"{"statusCode":422,"message":"Missing `to` field.","name":"missing_required_field"}"#
        );
        assert_eq!(reply.status, 422);
    }

    #[test]
    fn an_acceptance_is_the_id_alone() {
        assert_eq!(Reply::accepted("a-1").body, r#"{"id":"a-1"}"#);
    }
}
