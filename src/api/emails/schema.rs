//! The requests of Resend's API, as the OpenAPI document describes them. The translation does not use these types;
//! `tests/contract/openapi.test.mjs` holds the two together.
#![allow(dead_code, reason = "only their schemas are used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde_json::{Map, Value, json};

use crate::mail::intent::INTENTS_MAX;
use crate::mail::intent::schema::{Address, Addresses};
use crate::mail::message::attachment::ATTACHMENTS_MAX;
use crate::mail::message::head::REPLY_TO_MAX;
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::mail::message::tags::USER_TAGS_MAX;

/// A mail in Resend's form, with `template`, or with `subject` and one of `html` and `text`. Other members are ignored, and
/// `false`, an empty text and an empty list count as left out.
#[derive(JsonSchema)]
#[schemars(example = example())]
pub(crate) struct EmailRequest {
    from: Option<Address>,
    to: Addresses<RECIPIENTS_MAX>,
    cc: Option<Addresses<RECIPIENTS_MAX>>,
    bcc: Option<Addresses<RECIPIENTS_MAX>>,
    reply_to: Option<Addresses<REPLY_TO_MAX>>,
    subject: Option<String>,
    html: Option<String>,
    text: Option<String>,
    template: Option<EmailTemplate>,
    headers: Option<BTreeMap<String, String>>,
    /// The tag `sealpost_family` chooses a family, and `sealpost_locale` a language.
    #[schemars(length(max = USER_TAGS_MAX))]
    tags: Option<Vec<Tag>>,
    #[schemars(length(max = ATTACHMENTS_MAX))]
    attachments: Option<Vec<EmailAttachment>>,
    /// An ISO 8601 time, or a distance such as `in 5 minutes`.
    scheduled_at: Option<String>,
}

fn example() -> Value {
    json!({ "to": "ada@example.org", "subject": "Your order is on its way", "text": "It arrives on Monday." })
}

/// The mails of a batch.
#[derive(JsonSchema)]
#[schemars(example = [example()])]
pub(crate) struct EmailBatchRequest(#[schemars(length(min = 1, max = INTENTS_MAX))] Vec<EmailRequest>);

/// Another time for a scheduled mail.
#[derive(JsonSchema)]
#[schemars(example = json!({ "scheduled_at": "in 2 hours" }))]
pub(crate) struct EmailUpdateRequest {
    /// An ISO 8601 time, or a distance such as `in 5 minutes`.
    scheduled_at: String,
}

/// A template of the project; those that are stored at Resend are not used.
#[derive(JsonSchema)]
struct EmailTemplate {
    /// The name of its family.
    id: String,
    variables: Option<Map<String, Value>>,
}

#[derive(JsonSchema)]
#[schemars(inline)]
struct Tag {
    name: String,
    value: String,
}

/// A file, with either `content` or `path`.
#[derive(JsonSchema)]
struct EmailAttachment {
    filename: Option<String>,
    content: Option<FileContent>,
    path: Option<String>,
    content_type: Option<String>,
    content_id: Option<String>,
    /// An older name of `content_id`.
    inline_content_id: Option<String>,
}

/// Base64 with padding, a list of bytes, or a Buffer of Node.js.
#[derive(JsonSchema)]
#[schemars(untagged)]
enum FileContent {
    Base64(String),
    Bytes(Vec<u8>),
    Buffer { r#type: String, data: Vec<u8> },
}
