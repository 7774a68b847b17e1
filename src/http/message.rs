//! HTTP requests and responses as plain values, so that endpoints can be written and tested without Cloudflare's types.

use std::borrow::Cow;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::responses::ProblemDocument;
use crate::db::publish::MailToPublish;
use crate::mail::codes::RefusalCode;
use crate::mail::message::attachment::{Attachment, FileContent, Upload};
use crate::mail::problem::{FieldError, Problem};
use crate::pipeline::after_intake::are_all_left_to_queue;

/// The size limit of a body that `Request::json_body` parses.
const JSON_BODY_BYTES_MAX: usize = 64 * 1024;

/// The security headers of every plain page.
const PAGE_HEADERS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("referrer-policy", "no-referrer"),
    ("cache-control", "no-store"),
    ("x-robots-tag", "noindex"),
];

/// The parts of an HTTP request that endpoints read.
#[derive(Clone, Debug, Default)]
pub struct Request<'a> {
    /// The method, in upper case.
    pub method: &'a str,
    /// The path, without the query.
    pub path: &'a str,
    /// The query, without its question mark.
    pub query: Option<&'a str>,
    /// The `Authorization` header.
    pub authorization: Option<&'a str>,
    /// Set only by the entrypoint `SealpostBinding`: the app that the caller's binding names, or an empty string. This
    /// authenticates the caller, so it must never be filled from the request itself.
    pub bound_app: Option<&'a str>,
    /// The `Content-Type` header.
    pub content_type: Option<&'a str>,
    /// The `Origin` header: the page that a browser sends from.
    pub origin: Option<&'a str>,
    /// The client's IP address, as the platform saw it. It is used for the rate limit and never stored.
    pub client_ip: Option<&'a str>,
    /// The `Cookie` header; only the dashboard reads it.
    pub cookie: Option<&'a str>,
    /// Every header, by its name in lower case, for those that only one endpoint reads.
    pub headers: &'a [(&'a str, &'a str)],
    /// The body without its files; `None` if it exceeds the endpoint's size limit.
    pub body: Option<&'a [u8]>,
    /// The files that were taken out of the body while it arrived.
    pub uploads: &'a [Upload],
}

impl<'a> Request<'a> {
    /// A header, by its name in lower case.
    pub fn header(&self, name: &str) -> Option<&'a str> {
        let found = self.headers.iter().find(|(other, _)| *other == name);
        found.map(|(_, value)| *value)
    }

    /// A parameter of the query, decoded; the first one where there are several.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        form_urlencoded::parse(self.query?.as_bytes())
            .find(|(other, _)| other == name)
            .map(|(_, value)| value.into_owned())
    }

    /// Parses a small JSON body, such as an operation's arguments.
    ///
    /// # Errors
    /// The response to give: 413, 415 or 422. It repeats no value of the body.
    pub(crate) fn json_body<T: DeserializeOwned>(&self) -> Result<T, Response> {
        self.require_json("Send application/json.")?;
        let body = self.body_within(JSON_BODY_BYTES_MAX, "Send at most 64 KiB.")?;
        // serde would also take a list, and fill the members by their order.
        if body.trim_ascii_start().starts_with(b"{")
            && let Ok(parsed) = serde_json::from_slice(body)
        {
            return Ok(parsed);
        }
        Err(Response::problem(
            RefusalCode::OperationInvalid,
            "Send the members that this endpoint names, each with its type, and no others.",
        ))
    }

    /// Refuses the request with `advice` unless its content type is JSON.
    pub(crate) fn require_json(&self, advice: &'static str) -> Result<(), Response> {
        if !is_json(self.content_type) {
            return Err(Response::problem(RefusalCode::JsonExpected, advice));
        }
        Ok(())
    }

    /// Returns the body, or a refusal with `advice` if it exceeded the endpoint's size limit.
    pub(crate) fn require_body(&self, advice: &'static str) -> Result<&'a [u8], Response> {
        self.body_within(usize::MAX, advice)
    }

    /// Like [`Self::require_body`], with a lower limit.
    pub(crate) fn body_within(&self, bytes_max: usize, advice: &'static str) -> Result<&'a [u8], Response> {
        match self.body {
            Some(body) if body.len() <= bytes_max => Ok(body),
            _ => Err(Response::problem(RefusalCode::BodyTooLarge, advice)),
        }
    }
}

pub(crate) fn is_json(content_type: Option<&str>) -> bool {
    has_media_type(content_type, "application/json")
}

/// Whether a URL-encoded form is in UTF-8. Parsing would replace any other bytes with U+FFFD.
///
/// A few letters of another character set can be valid UTF-8 by chance. So a form that names another one, in its header
/// or in the field `_charset_` that a browser fills in, passes only as ASCII.
pub(crate) fn is_utf8_form(content_type: Option<&str>, body: &[u8]) -> bool {
    let is_other = |label: &str| !["", "utf-8", "utf8"].contains(&label.trim_matches([' ', '"']));
    let header = content_type.unwrap_or_default().to_ascii_lowercase();
    let names_other = header
        .split(';')
        .filter_map(|part| part.trim().strip_prefix("charset="))
        .any(is_other)
        || form_urlencoded::parse(body)
            .any(|(name, value)| name == "_charset_" && is_other(&value.to_ascii_lowercase()));
    let text = percent_encoding::percent_decode(body).decode_utf8();
    text.is_ok_and(|text| text.is_ascii() || !names_other)
}

/// Whether a `Content-Type` header names this media type, whatever its parameters.
pub(crate) fn has_media_type(content_type: Option<&str>, media_type: &str) -> bool {
    content_type
        .and_then(|text| text.split(';').next())
        .is_some_and(|media| media.trim().eq_ignore_ascii_case(media_type))
}

/// The response, and the work to do after it is sent.
#[derive(Clone, Debug, PartialEq)]
pub struct Response {
    /// HTTP status.
    pub status: u16,
    /// Headers in addition to the content type and to those that the Worker sets on every response.
    pub headers: Vec<(&'static str, String)>,
    /// The `Content-Type` header, such as `application/json` or `text/html; charset=utf-8`.
    pub content_type: &'static str,
    /// The JSON body. If `content` is set, this is not sent, and only describes the result that the HTML page shows.
    pub body: Value,
    /// For an error response, the document from which `body` was serialised, so that other code need not parse the
    /// JSON.
    pub(crate) problem: Option<Box<ProblemDocument>>,
    /// If set, this is sent instead of `body`.
    pub content: Option<Box<RawBody>>,
    /// The new mails to put into the queue after the response.
    pub to_publish: Vec<MailToPublish>,
    /// Whether the request made existing mails due. They are then queued after the response, instead of being left
    /// to the next cron run.
    pub publishes_due: bool,
    /// Whether the request is known to have changed nothing.
    pub is_repeat: bool,
}

/// A body that is not our own JSON.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RawBody {
    /// A text such as an HTML page, the metrics, or a response that is passed through from Resend.
    Text(String),
    /// The download of an attachment.
    File(Attachment),
}

impl Response {
    /// A response with a JSON body.
    pub(crate) fn json(status: u16, body: impl Serialize) -> Self {
        Self::of_value(status, serde_json::to_value(body).unwrap_or_default())
    }

    /// The non-generic part of [`Self::json`], split off so that it is compiled only once.
    fn of_value(status: u16, body: Value) -> Self {
        Self {
            status,
            headers: Vec::new(),
            content_type: "application/json",
            body,
            problem: None,
            content: None,
            to_publish: Vec::new(),
            publishes_due: false,
            is_repeat: false,
        }
    }

    /// An HTML page for a recipient. It runs and loads nothing, is not cached, and sends no referrer, because its
    /// URL contains an access token.
    pub(crate) fn page(status: u16, page: String) -> Self {
        Self::json(status, Value::Null).with_page(page)
    }

    /// Replaces the body with an HTML page, and adds the security headers.
    pub(crate) fn with_page(mut self, page: String) -> Self {
        let headers = PAGE_HEADERS.map(|(name, value)| (name, value.to_owned()));
        self.headers.extend(headers);
        self.content_type = "text/html; charset=utf-8";
        self.content = Some(RawBody::Text(page).into());
        self
    }

    /// The same response without its body, as for HEAD.
    pub(crate) fn without_body(self) -> Self {
        Self {
            body: Value::Null,
            content: Some(RawBody::Text(String::new()).into()),
            ..self
        }
    }

    /// Serialises the body.
    pub fn bytes(&self) -> Vec<u8> {
        match self.content.as_deref() {
            Some(RawBody::Text(text)) => text.as_bytes().to_vec(),
            Some(RawBody::File(Attachment {
                content: FileContent::Bytes(bytes),
                ..
            })) => Vec::from_iter(bytes.pieces()).concat(),
            // The file is not in memory. The Worker's fetch handler streams it from R2.
            Some(RawBody::File(_)) => Vec::new(),
            None => self.body.to_string().into_bytes(),
        }
    }

    /// A failure as problem details (RFC 9457), with a stable code and no content of the request.
    pub(crate) fn problem(code: RefusalCode, detail: &'static str) -> Self {
        ProblemDocument::new(code, detail).into()
    }

    /// The response for an unknown path.
    pub(crate) fn no_such_endpoint() -> Self {
        Self::problem(
            RefusalCode::NoSuchEndpoint,
            "See docs/api.md for the endpoints there are.",
        )
    }

    /// The response where the rules of the caller's token forbid an endpoint.
    pub(crate) fn not_allowed() -> Self {
        Self::problem(
            RefusalCode::NotAllowed,
            "PRODUCER_RULES does not allow this token to do that. Change its rules, or use another token.",
        )
    }

    /// A refused request, with the fields that are wrong.
    pub(crate) fn refused(problem: &Problem) -> Self {
        let detail = match problem.code.status() {
            // The intent's idempotency key was used before, for a mail with a different fingerprint (hash of its
            // content).
            409 => "Nothing was written. The list names the intents whose key is known with another fingerprint.",
            413 => "Send a smaller body.",
            503 => "The files could not be written to R2, and nothing was recorded. Repeat the request.",
            _ => "Nothing was written. The list names every field that has to change.",
        };
        ProblemDocument {
            errors: Some(problem.errors.clone()),
            ..ProblemDocument::new(problem.code, detail)
        }
        .into()
    }

    /// The same problem with another `detail`.
    pub(crate) fn with_detail(self, detail: impl Into<Cow<'static, str>>) -> Self {
        let Some(mut problem) = self.problem else { return self };
        problem.detail = detail.into();
        Self {
            headers: self.headers,
            ..(*problem).into()
        }
    }

    /// The code of a refusal.
    pub(crate) fn code(&self) -> Option<RefusalCode> {
        self.problem.as_ref().map(|problem| problem.code)
    }

    /// The fields that a refusal names.
    pub(crate) fn errors(&self) -> &[FieldError] {
        self.problem
            .as_ref()
            .and_then(|problem| problem.errors.as_deref())
            .unwrap_or_default()
    }

    /// The same response, after which these new mails go to the queue.
    pub(crate) fn then_publish(self, to_publish: Vec<MailToPublish>) -> Self {
        Self { to_publish, ..self }
    }

    /// The same response, which no cache may store.
    pub(crate) fn uncached(self) -> Self {
        self.with_header("cache-control", "no-store")
    }

    /// Whether to start delivering events to the app after this response. A successful POST may have written events,
    /// but if it only queued mails, the queue consumer starts the delivery instead.
    pub fn starts_webhook(&self, method: &str) -> bool {
        method == "POST" && self.status < 400 && !self.is_repeat && !are_all_left_to_queue(&self.to_publish)
    }

    pub(crate) fn with_header(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.headers.push((name, value.into()));
        self
    }
}

impl From<ProblemDocument> for Response {
    fn from(problem: ProblemDocument) -> Self {
        let json = Self::json(problem.status, &problem);
        Self {
            content_type: "application/problem+json",
            problem: Some(Box::new(problem)),
            ..json
        }
    }
}
