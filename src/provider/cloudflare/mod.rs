//! The provider for Cloudflare Email Service. The Worker sends through a binding, so no API key or other account is
//! needed.
//!
//! The service has no idempotency keys, so a request that may have been accepted is never repeated. Sent mails cannot
//! be looked up. Events arrive through a queue, and do not carry Sealpost's mail id.
//!
//! Source: <https://developers.cloudflare.com/email-service/api/send-emails/workers-api/>.

mod events;
mod limits;
mod responses;

use std::collections::BTreeMap;

use serde::Serialize;

use super::file_types::type_with_charset;
use super::json::text_at;
use super::outline::Outline;
use super::response::ProviderResponse;
use super::settings::{BadSetting, Settings};
use super::summary::{MailSummary, leading_members, one_or_list, summarize_members};
use super::webhook::EventChannels;
use super::{Call, Provider, ProviderSettings};
use crate::mail::delivery::{Details, EventKind, ParsedEvent, details_in};
use crate::mail::message::address::{self, Address};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::headers::MESSAGE_ID;
use crate::mail::message::recipients::Role;
use crate::mail::problem::FieldError;
use crate::mail::sorting::Gather;
use crate::mail::time::Millis;
use crate::ports::{CallResult, MailRequest};
use crate::render::{Message, inline};

/// The binding that sends.
const BINDING: &str = "EMAIL";
/// The header that shows a mail's id and environment to a person who inspects it.
const ID_HEADER: &str = "X-Sealpost-Id";

/// The provider.
#[derive(Clone, Copy, Debug)]
pub struct Cloudflare;

/// The argument of the binding's `send`. Fields are serialised in this order.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct BindingMessage<'a> {
    from: Mailbox,
    #[serde(serialize_with = "one_or_list")]
    to: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reply_to: Option<Mailbox>,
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
    headers: BTreeMap<&'a str, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attachments: Vec<AttachmentJson<'a>>,
}

/// An address, alone or with a name.
#[derive(Serialize)]
#[serde(untagged)]
enum Mailbox {
    Bare(String),
    Named { email: String, name: String },
}

#[derive(Serialize)]
struct AttachmentJson<'a> {
    filename: &'a str,
    #[serde(rename = "type")]
    content_type: String,
    disposition: &'static str,
    #[serde(rename = "contentId", skip_serializing_if = "Option::is_none")]
    content_id: Option<&'a str>,
    content: Option<String>,
}

impl<'a> AttachmentJson<'a> {
    /// `is_shown` means that the HTML embeds the file through a `cid:` link.
    fn new((attachment, is_shown): (&'a Attachment, bool)) -> Self {
        let Attachment {
            file_name,
            content_type: _,
            content_id,
            content,
        } = attachment;
        Self {
            filename: file_name,
            content_type: type_with_charset(attachment),
            disposition: if is_shown { "inline" } else { "attachment" },
            content_id: if is_shown { content_id.as_deref() } else { None },
            content: content.base64(),
        }
    }
}

impl Mailbox {
    fn parse(text: &str) -> Self {
        let Ok(address::Address { email, name }) = address::parse(text) else {
            return Self::Bare(text.to_owned());
        };
        match name {
            Some(name) => Self::Named { email, name },
            None => Self::Bare(email),
        }
    }
}

impl Provider for Cloudflare {
    fn name(&self) -> &'static str {
        "cloudflare"
    }

    fn access(&self, settings: &dyn Settings) -> Result<ProviderSettings, BadSetting> {
        settings.required(BINDING).map(|_| ProviderSettings::default())
    }

    fn rate_limit_setting(&self) -> &'static str {
        "CLOUDFLARE_PACE_PER_SECOND"
    }

    fn has_events_configured(&self, _access: &ProviderSettings, channels: EventChannels) -> bool {
        channels.has_queue
    }

    /// The service accepts no custom `Message-ID` header.
    fn takes_message_id(&self) -> bool {
        false
    }

    /// Returns an error for the first field of the mail that the service does not support.
    fn cannot_carry(&self, mail: &Outline<'_>) -> Option<FieldError> {
        limits::cannot_carry(mail)
    }

    fn events_name_their_recipient(&self) -> bool {
        true
    }

    /// Advice for the operator when a configuration error has paused sending.
    fn remedy(&self, code: &str) -> Option<&'static str> {
        Some(match code {
            "no_events" => {
                "Open the queue EVENTS_QUEUE_NAME in the Cloudflare dashboard. It must be subscribed to the events of each sender's domain. If it is, Cloudflare is late."
            }
            "domain_not_verified" => {
                "Onboard the domain of the sender (the family's from, or else MAIL_FROM) in the Cloudflare dashboard, under Email Service, Email Sending. If the binding EMAIL has allowed_sender_addresses, add the sender there. Then lift the pause."
            }
            "sending_not_ready" => {
                "Cloudflare is still onboarding the sender's domain, which takes some minutes. Sending goes on by itself afterwards. If it lasts, check the domain's DNS records in the Cloudflare dashboard, under Email Service."
            }
            "testing_recipient" => {
                "Cloudflare sends only to verified destination addresses until the domain of MAIL_FROM is onboarded (dashboard: Email Service, Email Sending), and always on the Workers Free plan. Onboard the domain on a paid plan, or verify the recipients; check also destination_address and allowed_destination_addresses of the binding EMAIL. Then lift the pause, or try the emails now. Cancel those that shall not go out."
            }
            "account_suspended" => "Ask Cloudflare's support why, or change PROVIDER. Then lift the pause.",
            "endpoint_wrong" => {
                "EMAIL is not a binding of Cloudflare Email Service. Give wrangler.toml a [[send_email]] with name = \"EMAIL\", remove anything else of that name, deploy, and then lift the pause."
            }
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
            // Tags could only be sent as headers, which the recipient can read.
            tags: _,
            outbox_id,
            environment,
            attachments,
            date: _,
        } = message;
        // The service sets `Message-ID` itself. Drop the app's instead of rejecting it, because Rails sends one with
        // every mail.
        let sent_headers = headers
            .iter()
            .filter(|(name, _)| !name.eq_ignore_ascii_case(MESSAGE_ID));
        let has_app_message_id = sent_headers.clone().count() < headers.len();
        let mut headers: BTreeMap<&str, String> = sent_headers.map(|(name, value)| (*name, value.to_string())).gather();
        // A person who inspects the mail cannot identify it by the service's `Message-ID`, so `ID_HEADER` gives its id.
        // The header is added whenever a `Message-ID` is dropped, be it the app's or Sealpost's (`message_id`). A mail
        // thus lacks it only if the app gave no `Message-ID` and the setting `MESSAGE_ID_HEADER` is off.
        if message_id.is_some() || has_app_message_id {
            headers.insert(ID_HEADER, format!("{outbox_id}.{environment}"));
        }
        let emails = |role| recipients.of(role).map(|address| address.email.clone()).collect();
        serde_json::to_string(&BindingMessage {
            from: Mailbox::parse(from),
            to: emails(Role::To),
            cc: emails(Role::Cc),
            bcc: emails(Role::Bcc),
            reply_to: reply_to.first().map(|mailbox| Mailbox::parse(mailbox)),
            subject,
            html: html.as_deref(),
            text: text.as_deref(),
            headers,
            attachments: inline::with_shown(html.as_deref(), attachments)
                .map(AttachmentJson::new)
                .collect(),
        })
    }

    fn summarize(&self, body: &str) -> Vec<MailSummary> {
        // The body may be truncated, so only its complete members are read. `from` is a string or `{ email, name }`.
        let mail = leading_members(body);
        let from = text_at(&mail, "/from").or(text_at(&mail, "/from/email"));
        vec![MailSummary {
            from: from.map(str::to_owned),
            ..summarize_members(&mail)
        }]
    }

    fn send_call<'a>(&self, _access: &ProviderSettings, _request: &MailRequest<'a>, _now: Millis) -> Option<Call<'a>> {
        Some(Call::Binding(BINDING))
    }

    fn classify(
        &self,
        response: &CallResult,
        _body: &str,
        _batch_size: Option<usize>,
        _now: Millis,
    ) -> Vec<ProviderResponse> {
        vec![responses::classify(response)]
    }

    fn parse_event(&self, body: &[u8], _environment: &str) -> ParsedEvent {
        events::read(body)
    }

    fn event_details(&self, body: &[u8], event_type: EventKind, _recipient: Option<&Address>) -> Details {
        details_in(body, events::detail_pointers(event_type))
    }
}

#[cfg(test)]
mod tests;
