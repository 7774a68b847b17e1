//! The provider for Resend. It sends with `POST /emails` and an idempotency key, receives signed webhook events, and
//! can look up sent mails.
//!
//! Resend requires a repeated key to come with the same body, so fields have a fixed order and maps are sorted.

pub mod areas;
mod batch;
pub mod classify;
mod event_recipient;
mod events;
mod look_up;
mod rules;
pub mod signature;

use core::time::Duration;
use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::{Map, Value as Json};

use super::look_up::{LookUpResult, Page, ProviderRecord};
use super::response::ProviderResponse;
use super::settings::{BadSetting, Settings};
use super::summary::{MailSummary, leading_members, one_or_list, summarize_members};
use super::webhook::{EventChannels, ForeignEvent, Trust, Verified, Webhook, WebhookRefusal};
use super::{Batching, Call, Provider, ProviderSettings};
use crate::mail::delivery::{Details, EventKind, ParsedEvent, details_in};
use crate::mail::message::address::Address;
use crate::mail::message::attachment::Attachment;
use crate::mail::message::recipients::Role;
use crate::mail::message::tags::Tag;
use crate::mail::rates::Tolerance;
use crate::mail::sorting::Gather;
use crate::mail::time::Millis;
use crate::ports::{CallResult, LookUp, MailRequest};
use crate::render::Message;

/// The provider's name in settings and in the database.
pub const NAME: &str = "resend";

/// The provider.
#[derive(Clone, Copy, Debug)]
pub struct Resend;

/// The body of `POST /emails`, in the order in which its fields are written.
#[derive(Serialize)]
struct SendBody<'a> {
    from: &'a str,
    #[serde(serialize_with = "one_or_list")]
    to: Vec<String>,
    #[serde(skip_serializing_if = "<[String]>::is_empty", serialize_with = "one_or_list")]
    reply_to: &'a [String],
    subject: &'a str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    cc: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    bcc: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    html: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    headers: BTreeMap<&'a str, &'a str>,
    tags: &'a [Tag],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attachments: Vec<AttachmentJson<'a>>,
}

#[derive(Serialize)]
struct AttachmentJson<'a> {
    filename: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    content_type: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    content_id: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    content: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    path: Option<&'a str>,
}

impl<'a> AttachmentJson<'a> {
    fn new(attachment: &'a Attachment) -> Self {
        let Attachment {
            file_name,
            content_type,
            content_id,
            content,
        } = attachment;
        Self {
            filename: file_name,
            content_type: content_type.as_deref(),
            content_id: content_id.as_deref(),
            content: content.base64(),
            path: content.url(),
        }
    }
}

impl Provider for Resend {
    fn name(&self) -> &'static str {
        NAME
    }

    fn access(&self, settings: &dyn Settings) -> Result<ProviderSettings, BadSetting> {
        Ok(ProviderSettings {
            url: settings.address("PROVIDER_URL")?,
            key: settings.required("RESEND_API_KEY")?,
            reading_key: settings.optional("RESEND_READ_KEY"),
            ..ProviderSettings::default()
        })
    }

    /// The bounce and complaint rates at which Resend may suspend an account.
    fn tolerance(&self) -> Option<Tolerance> {
        Some(Tolerance {
            provider: "Resend",
            // In hundredths of a percent: 4% and 0.08%.
            bounces: 400,
            complaints: 8,
        })
    }

    fn rate_limit_setting(&self) -> &'static str {
        "RESEND_PACE_PER_SECOND"
    }

    fn has_events_configured(&self, _access: &ProviderSettings, channels: EventChannels) -> bool {
        channels.has_webhook_secrets
    }

    fn idempotency_key_lifetime(&self) -> Duration {
        Duration::from_secs(24 * 3_600)
    }

    fn makes_text_part(&self) -> bool {
        true
    }

    fn batching(&self) -> Option<&dyn Batching> {
        Some(&batch::JsonArray)
    }

    /// Advice for the operator when a configuration error has paused sending.
    fn remedy(&self, code: &str) -> Option<&'static str> {
        Some(match code {
            "missing_api_key" | "invalid_api_key" | "suspended_api_key" | "unauthorized" => {
                "Set RESEND_API_KEY to a key that may send, and then lift the pause. Until then, one email tries now and then whether the key works."
            }
            "restricted_api_key" => {
                "Set RESEND_API_KEY to a key that may send, and then lift the pause. A key for one domain may send only while that domain is verified."
            }
            "domain_not_verified" => {
                "Verify the domain of the sender (the family's from, or else MAIL_FROM) at Resend, and then lift the pause."
            }
            "testing_recipient" => {
                "Resend's testing sender reaches only the account's own address. Verify a domain at Resend and use it in MAIL_FROM. Then lift the pause, or try the emails now."
            }
            "no_events" => {
                "Open the webhook in Resend's dashboard. It must be enabled, and have the signing secret that is in WEBHOOK_SECRETS. If so, follow Accepted email without a result in docs/runbook.md."
            }
            "forbidden" | "endpoint_wrong" => "Check your account at Resend and PROVIDER_URL, and then lift the pause.",
            _ => return None,
        })
    }

    fn encode(&self, message: &Message<'_>) -> serde_json::Result<String> {
        let Message {
            from,
            recipients,
            reply_to,
            subject,
            html,
            text,
            headers,
            message_id,
            tags,
            // Both are among the tags.
            outbox_id: _,
            environment: _,
            attachments,
            date: _,
        } = message;
        let mut headers: BTreeMap<&str, &str> = headers.iter().map(|(name, value)| (*name, value.as_ref())).gather();
        // Resend may replace the Message-ID in the mail itself, but its events still carry ours.
        headers.extend(message_id.as_deref().map(|id| ("Message-ID", id)));
        let mailboxes = |role| recipients.of(role).map(Address::mailbox).collect();
        serde_json::to_string(&SendBody {
            from,
            to: mailboxes(Role::To),
            cc: mailboxes(Role::Cc),
            bcc: mailboxes(Role::Bcc),
            reply_to,
            subject,
            html: html.as_deref(),
            text: text.as_deref(),
            headers,
            tags,
            attachments: attachments.iter().map(AttachmentJson::new).collect(),
        })
    }

    /// Reads sender, recipients and subject from a stored request: an array for a batch, or else one mail, which may be
    /// truncated.
    fn summarize(&self, body: &str) -> Vec<MailSummary> {
        match serde_json::from_str::<Vec<Map<String, Json>>>(body) {
            Ok(batch) => batch.into_iter().map(|mail| summarize_members(&mail.into())).collect(),
            Err(_) => vec![summarize_members(&leading_members(body))],
        }
    }

    fn send_call<'a>(&self, access: &ProviderSettings, request: &MailRequest<'a>, _now: Millis) -> Option<Call<'a>> {
        let endpoint = if request.batch { "emails/batch" } else { "emails" };
        Some(Call::Http {
            method: "POST",
            url: format!("{}/{endpoint}", access.url),
            headers: vec![
                ("content-type", "application/json".to_owned()),
                ("authorization", format!("Bearer {}", access.key)),
                ("idempotency-key", request.idempotency_key.to_owned()),
            ],
        })
    }

    fn classify(
        &self,
        response: &CallResult,
        _body: &str,
        batch_size: Option<usize>,
        now: Millis,
    ) -> Vec<ProviderResponse> {
        match batch_size {
            Some(mails) => batch::classify_batch(response, mails, now),
            None => vec![classify::classify(response, now)],
        }
    }

    fn verify_webhook<'a>(
        &self,
        trust: Trust<'_>,
        webhook: Webhook<'a>,
        now: Millis,
    ) -> Result<Verified<'a>, WebhookRefusal> {
        signature::verify_webhook(trust.secrets, webhook, now)
    }

    fn parse_event(&self, body: &[u8], environment: &str) -> ParsedEvent {
        events::read(body, environment)
    }

    fn event_details(&self, body: &[u8], event_type: EventKind, _recipient: Option<&Address>) -> Details {
        details_in(body, events::detail_pointers(event_type))
    }

    fn foreign_event(&self, body: &[u8]) -> Option<ForeignEvent> {
        events::foreign(body)
    }

    fn look_up_call(&self, access: &ProviderSettings, query: &LookUp<'_>) -> Option<Call<'static>> {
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

    /// Parses the response to a look-up of one sent mail.
    fn parse_record(&self, response: &CallResult, now: Millis) -> LookUpResult<ProviderRecord> {
        look_up::mail(response, now)
    }

    /// Parses the response to a look-up of a page of sent mails.
    fn parse_page(&self, response: &CallResult, now: Millis) -> LookUpResult<Page> {
        look_up::page(response, now)
    }
}

#[cfg(test)]
mod tests;
