//! Imitates the Worker binding of Cloudflare Email Service by translating to and from Resend's formats.
//!
//! A message for the binding becomes the body of `POST /emails`, and the response becomes the binding's return value or
//! error. So both providers share one inbox and one set of injected faults. The binding has no API key and no
//! idempotency key.

use serde_json::{Map, Value, json};

use super::json::{at, merge};
use super::mail::RECIPIENTS_MAX;
use super::response::Reply;

/// The headers that Cloudflare allows in addition to those that begin with `X-`.
const HEADERS_ALLOWED: &str = "archived-at auto-submitted comments content-language expires importance in-reply-to keywords \
    list-archive list-help list-id list-owner list-post list-subscribe list-unsubscribe list-unsubscribe-post organization \
    precedence priority references reply-by require-recipient-valid-since sensitivity";
/// The size limit of one header's value.
const HEADER_VALUE_BYTES_MAX: usize = 2_048;
/// The size limit of all header lines together.
const HEADERS_BYTES_MAX: usize = 16_384;
/// The maximum number of headers that do not begin with `X-`.
const STANDARD_HEADERS_MAX: usize = 20;
/// The size limit of a message: its subject, its bodies, and its files in base64.
const MESSAGE_BYTES_MAX: usize = 5 * 1024 * 1024;

/// Converts a message for the binding, given as JSON with its files in base64, to the body of `POST /emails`.
///
/// # Errors
/// The error code that the binding would throw.
pub fn request_of(message: &[u8]) -> Result<Vec<u8>, &'static str> {
    let Ok(Value::Object(mut message)) = serde_json::from_slice(message) else {
        return Err("E_VALIDATION_ERROR");
    };
    if let Some(Value::Object(headers)) = message.get("headers") {
        check_headers(headers)?;
    }
    check_limits(&message)?;
    let mut request = Map::new();
    for (name, resend_name) in [
        ("from", "from"),
        ("replyTo", "reply_to"),
        ("to", "to"),
        ("cc", "cc"),
        ("bcc", "bcc"),
    ] {
        let value = match message.remove(name) {
            Some(Value::Array(_)) if name == "replyTo" => return Err("E_VALIDATION_ERROR"),
            Some(Value::Array(list)) => list.into_iter().map(mailbox).collect(),
            Some(entry) => mailbox(entry),
            None => continue,
        };
        request.insert(resend_name.to_owned(), value);
    }
    for name in ["subject", "html", "text", "headers"] {
        request.extend(message.remove(name).map(|value| (name.to_owned(), value)));
    }
    if let Some(Value::Array(attachments)) = message.remove("attachments") {
        let files: Result<Value, _> = attachments.iter().map(file).collect();
        request.insert("attachments".to_owned(), files?);
    }
    Ok(Value::Object(request).to_string().into_bytes())
}

fn check_limits(message: &Map<String, Value>) -> Result<(), &'static str> {
    let fields = |names: [&'static str; 3]| names.into_iter().filter_map(|name| message.get(name));
    let count = |field: &Value| field.as_array().map_or(usize::from(!field.is_null()), Vec::len);
    if fields(["to", "cc", "bcc"]).map(count).sum::<usize>() > RECIPIENTS_MAX {
        return Err("E_TOO_MANY_RECIPIENTS");
    }
    let files = message.get("attachments").and_then(Value::as_array);
    let contents = files.into_iter().flatten().map(|file| at(file, "/content"));
    let parts = fields(["subject", "html", "text"]).chain(contents);
    if parts.filter_map(Value::as_str).map(str::len).sum::<usize>() > MESSAGE_BYTES_MAX {
        return Err("E_CONTENT_TOO_LARGE");
    }
    Ok(())
}

/// Converts an attachment to Resend's format. The binding requires a `contentId` on inline files, and forbids it on
/// others.
fn file(entry: &Value) -> Result<Value, &'static str> {
    let id = at(entry, "/contentId");
    match (at(entry, "/disposition").as_str(), id) {
        (Some("inline"), Value::String(_)) | (Some("attachment"), Value::Null) => Ok(json!({
            "filename": at(entry, "/filename"), "content": at(entry, "/content"), "content_type": at(entry, "/type"),
            "content_id": id,
        })),
        _ => Err("E_VALIDATION_ERROR"),
    }
}

fn check_headers(headers: &Map<String, Value>) -> Result<(), &'static str> {
    let (mut bytes, mut standard_headers) = (0, 0);
    for (name, value) in headers {
        let (name, value) = (name.to_ascii_lowercase(), value.as_str().unwrap_or_default());
        if HEADERS_ALLOWED.split(' ').any(|known| known == name) {
            standard_headers += 1;
        } else if !name.starts_with("x-") {
            return Err("E_HEADER_NOT_ALLOWED");
        }
        if value.len() > HEADER_VALUE_BYTES_MAX {
            return Err("E_HEADER_VALUE_TOO_LONG");
        }
        bytes += format!("{name}: {value}\r\n").len();
    }
    if standard_headers > STANDARD_HEADERS_MAX {
        return Err("E_HEADERS_TOO_MANY");
    }
    if bytes > HEADERS_BYTES_MAX {
        return Err("E_HEADERS_TOO_LARGE");
    }
    Ok(())
}

/// Converts the binding's `{email, name}` to `"name" <email>`. A plain string is returned unchanged.
fn mailbox(value: Value) -> Value {
    match (at(&value, "/email").as_str(), at(&value, "/name").as_str()) {
        (Some(email), Some(name)) => format!("{} <{email}>", json!(name)).into(),
        (Some(email), None) => email.into(),
        (None, _) => value,
    }
}

/// Converts Resend's response to the binding's result.
///
/// A return value is `{messageId}` with status 200. A thrown error is `{code}` with status 400, or with 500 if the mail
/// may have been accepted.
pub fn result_of(reply: &Reply) -> Reply {
    let body: Value = serde_json::from_str(&reply.body).unwrap_or_default();
    if reply.status < 300 {
        return Reply::json(200, json!({ "messageId": at(&body, "/id") }));
    }
    let message = at(&body, "/message").as_str().unwrap_or_default();
    let code = match (reply.status, at(&body, "/name").as_str().unwrap_or_default()) {
        (429, "daily_quota_exceeded" | "monthly_quota_exceeded") => "E_DAILY_LIMIT_EXCEEDED",
        (429, _) => "E_RATE_LIMIT_EXCEEDED",
        (403, _) if message.contains("only send testing emails") => "E_RECIPIENT_NOT_ALLOWED",
        (403, _) if message.contains("is not verified") => "E_SENDER_DOMAIN_NOT_CONFIGURED",
        (401 | 403, _) => "E_ACCOUNT_SUSPENDED",
        (413, _) => "E_CONTENT_TOO_LARGE",
        (400 | 422 | 451, _) => "E_VALIDATION_ERROR",
        _ => "E_INTERNAL_SERVER_ERROR",
    };
    let status = if code == "E_INTERNAL_SERVER_ERROR" { 500 } else { 400 };
    match code {
        // Only the text says which field is wrong.
        "E_VALIDATION_ERROR" => Reply::json(status, json!({ "code": code, "message": message })),
        _ => Reply::json(status, json!({ "code": code })),
    }
}

/// Converts a Resend event to the message that Cloudflare puts into its event queue.
///
/// `id` becomes the event's id. Returns `None` for event types that Cloudflare does not report. Cloudflare's events are
/// about one recipient, so the result names the first in the Resend event's `to`.
pub fn to_cloudflare_event(event: &str, id: &str) -> Option<String> {
    let event: Value = serde_json::from_str(event).ok()?;
    let data = at(&event, "/data");
    let (kind, extra_payload) = match at(&event, "/type").as_str()? {
        "email.delivered" => ("delivered", json!({})),
        "email.delivery_delayed" => ("deferred", json!({})),
        "email.complained" => ("complained", json!({ "subject": null })),
        "email.failed" => ("failed", json!({})),
        "email.suppressed" => ("rejected", json!({ "rejection": { "reason": "suppressed" } })),
        "email.bounced" if at(data, "/bounce/type") == "Permanent" => {
            ("bounced", json!({ "bounce": { "type": "hard" } }))
        }
        "email.bounced" => ("bounced", json!({ "bounce": { "type": "soft" } })),
        _ => return None,
    };
    let mut payload = json!({
        "eventId": id, "messageId": at(data, "/email_id"), "sender": at(data, "/from"), "recipient": at(data, "/to/0"),
        "subject": at(data, "/subject"),
    });
    merge(&mut payload, extra_payload);
    let event = json!({
        "type": format!("cf.email.sending.message.{kind}"),
        "payload": payload,
        "metadata": { "eventTimestamp": at(&event, "/created_at") },
    });
    Some(event.to_string())
}
