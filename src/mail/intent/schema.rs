//! The requests with intents, as the OpenAPI document describes them. The parsers beside this file do not use these types;
//! `tests/contract/openapi.test.mjs` holds the two together.
//!
//! JSON Schema counts characters, so a bound in bytes is the most that a text of ASCII may have.
#![allow(dead_code, reason = "only their schemas are used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde_json::{Map, Value};

use super::{BATCH_CHARS_MAX, DELAY_MS_MAX, INTENTS_MAX, REPLAY_INTENTS_MAX, SECRETS_MAX, SEND_ID_BYTES_MAX};
use crate::mail::message::attachment::ATTACHMENTS_MAX;
use crate::mail::message::attachment::check::{CONTENT_TYPE_BYTES_MAX, FILE_NAME_CHARS_MAX};
use crate::mail::message::head::REPLY_TO_MAX;
use crate::mail::message::headers::HEADERS_MAX;
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::mail::message::tags::USER_TAGS_MAX;
use crate::mail::proof::identity::CALLER_KEY_BYTES_MAX;

/// Intents that are recorded together, all or none.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, example = serde_json::json!({ "intents": [example()] }))]
pub(crate) struct IntentsRequest {
    #[schemars(length(min = 1, max = INTENTS_MAX))]
    intents: Vec<Intent>,
}

/// A backlog that is brought once more.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(example = serde_json::json!({ "batch": "january", "intents": [example()] }))]
pub(crate) struct ReplayRequest {
    /// The replay's name. It names nobody.
    #[schemars(length(min = 1, max = BATCH_CHARS_MAX), pattern("^[A-Za-z0-9._-]+$"))]
    batch: String,
    mode: Option<ReplayMode>,
    /// Only count what is new.
    dry_run: Option<bool>,
    #[schemars(length(min = 1, max = REPLAY_INTENTS_MAX))]
    intents: Vec<Intent>,
}

/// `send`, the default, owes the new mails; `backfill` records that another system sent them.
#[derive(JsonSchema)]
#[schemars(rename_all = "snake_case")]
enum ReplayMode {
    Send,
    Backfill,
}

fn example() -> Value {
    serde_json::json!({
        "family": "notice",
        "idempotencyKey": "order-1042-shipped",
        "to": "ada@example.org",
        "content": { "subject": "Your order is on its way", "text": "It arrives on Monday." },
    })
}

/// One mail that is owed. It has either `key` or `idempotencyKey`, and either `data` or `content`.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase")]
struct Intent {
    /// The kind of mail, as families.toml names it.
    family: String,
    /// The business key: a value for each key field of the family.
    key: Option<BTreeMap<String, KeyPart>>,
    /// A key of the caller's own.
    #[schemars(length(min = 1, max = CALLER_KEY_BYTES_MAX))]
    idempotency_key: Option<String>,
    /// A higher one is a new mail about the same thing.
    #[schemars(range(max = u32::MAX))]
    revision: Option<u32>,
    to: Addresses<RECIPIENTS_MAX>,
    cc: Option<Addresses<RECIPIENTS_MAX>>,
    bcc: Option<Addresses<RECIPIENTS_MAX>>,
    #[schemars(flatten)]
    head: Head,
    /// Replaces the subject of the family's template.
    subject: Option<String>,
    /// What the family's template prints.
    data: Option<Map<String, Value>>,
    content: Option<Content>,
    #[schemars(extend("maxProperties" = USER_TAGS_MAX))]
    tags: Option<BTreeMap<String, String>>,
    #[schemars(length(min = 1, max = ATTACHMENTS_MAX))]
    attachments: Option<Vec<Attachment>>,
    /// An RFC 3339 time, or an ISO 8601 duration from `businessAt`.
    not_before: Option<String>,
    /// An RFC 3339 time, or an ISO 8601 duration from `businessAt`.
    not_after: Option<String>,
    /// The instant that the mail is about.
    #[schemars(extend("format" = "date-time"))]
    business_at: Option<String>,
    /// The least time between recording and sending, in ms.
    #[schemars(range(max = DELAY_MS_MAX))]
    delay: Option<u64>,
    /// The recipient's zone, by its IANA name.
    time_zone: Option<String>,
    /// The recipient's language, such as `de-AT`. It chooses the template's texts and formats.
    locale: Option<String>,
    /// The name of this send. While a mail of the family with this name waits, another intent with it records nothing.
    #[schemars(length(min = 1, max = SEND_ID_BYTES_MAX))]
    id: Option<String>,
    /// One-time codes and links for the template. A repeated intent may have others.
    #[schemars(extend("minProperties" = 1, "maxProperties" = SECRETS_MAX))]
    secret: Option<BTreeMap<String, String>>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "camelCase")]
struct Head {
    from: Option<Address>,
    reply_to: Option<Addresses<REPLY_TO_MAX>>,
    #[schemars(extend("maxProperties" = HEADERS_MAX))]
    headers: Option<BTreeMap<String, String>>,
}

/// A mail that the caller wrote, for a family without a template. It has `html`, `text` or both.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
struct Content {
    subject: String,
    html: Option<String>,
    text: Option<String>,
    #[schemars(flatten)]
    head: Head,
}

/// A file, with either `content` or `path`.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase")]
struct Attachment {
    #[schemars(length(min = 1, max = FILE_NAME_CHARS_MAX))]
    filename: String,
    #[schemars(length(max = CONTENT_TYPE_BYTES_MAX))]
    content_type: Option<String>,
    /// The name by which `html` shows it, after `cid:`.
    content_id: Option<String>,
    /// Its bytes, as base64 with padding.
    content: Option<String>,
    /// An address from which the provider fetches it.
    path: Option<String>,
}

/// One field of a business key. "7" and 7 are two values.
#[derive(JsonSchema)]
#[schemars(untagged)]
enum KeyPart {
    Text(String),
    Number(i64),
}

/// One mailbox, as `ada@example.org`, as `Ada <ada@example.org>`, or in parts.
#[derive(JsonSchema)]
#[schemars(untagged, deny_unknown_fields)]
pub(crate) enum Address {
    Text(String),
    Parts { email: String, name: Option<String> },
}

#[derive(JsonSchema)]
#[schemars(untagged, inline)]
pub(crate) enum Addresses<const MAX: usize> {
    One(Address),
    Several(#[schemars(length(max = MAX))] Vec<Address>),
}
