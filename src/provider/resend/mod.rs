//! Resend: `POST /emails` with an idempotency key, signed events, and reading back.
//!
//! It compares whole bodies under one key, so the fields have a fixed order and maps are ordered.

pub mod classify;
mod events;
mod lists;
mod look_up;
mod named;
mod rules;

use core::time::Duration;
use std::collections::BTreeMap;

use serde::Serialize;

use super::answer::Answer;
use super::look_up::{Mail, Page, Seen};
use super::{Access, Call, Provider, Settings};
use crate::mail::delivery::Reading;
use crate::mail::time::Millis;
use crate::ports::{LookUp, MailAnswer, MailRequest};
use crate::render::Message;

/// The provider.
#[derive(Clone, Copy, Debug)]
pub struct Resend;

/// The body of `POST /emails`, in the order in which its fields are written.
#[derive(Serialize)]
struct SendBody<'a> {
    from: &'a str,
    to: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    reply_to: Option<&'a str>,
    subject: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    html: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    headers: BTreeMap<&'a str, &'a str>,
    tags: Vec<Tag<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attachments: Vec<Attached<'a>>,
}

#[derive(Serialize)]
struct Attached<'a> {
    filename: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    content_type: Option<&'a str>,
    content: &'a str,
}

#[derive(Serialize)]
struct Tag<'a> {
    name: &'a str,
    value: &'a str,
}

impl Provider for Resend {
    fn name(&self) -> &'static str {
        "resend"
    }

    fn settings(&self) -> Settings {
        Settings {
            key: "RESEND_API_KEY",
            reading_key: Some("RESEND_READ_KEY"),
            url: Some("PROVIDER_URL"),
        }
    }

    fn honours_keys_for(&self) -> Duration {
        Duration::from_secs(24 * 3_600)
    }

    fn takes_lists(&self) -> bool {
        true
    }

    fn remedy(&self, code: &str) -> Option<&'static str> {
        Some(match code {
            "missing_api_key" | "invalid_api_key" | "suspended_api_key" | "unauthorized" => {
                "Set RESEND_API_KEY to a key that may send, and then lift the pause. Until then, one mail tries now and then whether the key works."
            }
            "restricted_api_key" => {
                "Set RESEND_API_KEY to a key that may send, and then lift the pause. A key for one domain may send only while that domain is verified."
            }
            "domain_not_verified" => "Verify the domain of MAIL_FROM at Resend, and then lift the pause.",
            "testing_recipient" => {
                "Resend's testing sender reaches only the account's own address. Verify a domain at Resend and use it in MAIL_FROM. Then lift the pause, or try the mails now."
            }
            "forbidden" | "endpoint_wrong" => "Check your account at Resend and PROVIDER_URL, and then lift the pause.",
            _ => return None,
        })
    }

    fn encode(&self, message: &Message<'_>) -> serde_json::Result<String> {
        let mut headers: BTreeMap<&str, &str> = message
            .headers
            .iter()
            .map(|(name, value)| (*name, value.as_ref()))
            .collect();
        // It may put one of its own in its place on the wire, and still repeats ours in its events.
        headers.extend(message.message_id.as_deref().map(|id| ("Message-ID", id)));
        let tags = message.tags.iter().map(|tag| Tag {
            name: &tag.name,
            value: &tag.value,
        });
        let attachments = message.attachments.iter().map(|attachment| Attached {
            filename: &attachment.file_name,
            content_type: attachment.content_type.as_deref(),
            content: &attachment.content,
        });
        serde_json::to_string(&SendBody {
            from: message.from,
            to: message.to,
            reply_to: message.reply_to,
            subject: &message.subject,
            html: message.html.as_deref(),
            text: message.text.as_deref(),
            headers,
            tags: tags.collect(),
            attachments: attachments.collect(),
        })
    }

    fn sending(&self, access: &Access, request: &MailRequest<'_>) -> Call {
        let endpoint = if request.batch { "emails/batch" } else { "emails" };
        Call::Http {
            method: "POST",
            url: format!("{}/{endpoint}", access.url),
            headers: vec![
                ("content-type", "application/json".to_owned()),
                ("authorization", format!("Bearer {}", access.key)),
                ("idempotency-key", request.idempotency_key.to_owned()),
            ],
        }
    }

    fn answers(&self, answer: &MailAnswer, list_of: Option<usize>, now: Millis) -> Vec<Answer> {
        match list_of {
            Some(mails) => lists::classify_list(answer, mails, now),
            None => vec![classify::classify(answer, now)],
        }
    }

    fn event(&self, body: &[u8], environment: &str) -> Reading {
        events::read(body, environment)
    }

    fn looking_up(&self, access: &Access, query: &LookUp<'_>) -> Option<Call> {
        let (url, limit) = (&access.url, look_up::PAGE_MAILS);
        let key = access.reading_key.as_ref().unwrap_or(&access.key);
        Some(Call::Http {
            method: "GET",
            url: match query {
                LookUp::Mail(id) => format!("{url}/emails/{id}"),
                LookUp::Page { after: None } => format!("{url}/emails?limit={limit}"),
                LookUp::Page { after: Some(id) } => format!("{url}/emails?limit={limit}&after={id}"),
            },
            headers: vec![("authorization", format!("Bearer {key}"))],
        })
    }

    fn mail(&self, answer: &MailAnswer, now: Millis) -> Seen<Mail> {
        look_up::mail(answer, now)
    }

    fn page(&self, answer: &MailAnswer, now: Millis) -> Seen<Page> {
        look_up::page(answer, now)
    }
}

#[cfg(test)]
#[path = "encode_tests.rs"]
mod tests;
