//! The types with which the webhook endpoint has a provider's code verify and parse an incoming event.

use super::ProviderSettings;
use super::webhook_secrets::WebhookSecrets;
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::ParsedEvent;
use crate::mail::message::address::Address;
use crate::mail::time::Millis;

// The results for unusable events, each with the error code under which the event is stored for an operator.
pub(super) const UNREADABLE: ParsedEvent = ParsedEvent::NotUnderstood("receipt_unreadable");
pub(super) const TYPE_UNKNOWN: ParsedEvent = ParsedEvent::NotUnderstood("receipt_type_unknown");
pub(super) const TIME_INVALID: ParsedEvent = ParsedEvent::NotUnderstood("receipt_time_invalid");
pub(super) const WITHOUT_MAIL: ParsedEvent = ParsedEvent::NotUnderstood("receipt_without_mail");

/// An HTTP request that claims to be an event of a provider.
#[derive(Clone, Copy, Debug)]
pub struct Webhook<'a> {
    /// Its headers, with names in lower case.
    pub headers: &'a [(&'a str, &'a str)],
    /// Its body, byte for byte as it came.
    pub body: &'a [u8],
}

/// The channels for provider events that the deployment has configured, apart from a provider's own settings.
#[derive(Clone, Copy, Debug)]
pub struct EventChannels {
    /// Whether `WEBHOOK_SECRETS` is set.
    pub has_webhook_secrets: bool,
    /// Whether `EVENTS_QUEUE_NAME` is set.
    pub has_queue: bool,
}

/// The secrets, settings and certificate used to verify a webhook.
#[derive(Clone, Copy, Debug)]
pub struct Trust<'a> {
    /// `WEBHOOK_SECRETS`.
    pub secrets: &'a WebhookSecrets,
    /// The provider's settings, if it is configured.
    pub access: Option<&'a ProviderSettings>,
    /// The certificate fetched from the provider's `certificate_url`; empty if none is needed.
    pub certificate: &'a [u8],
}

/// Proof that the provider sent an event: only code in `provider` can make one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verified<'a> {
    pub(super) event_id: &'a str,
}

impl<'a> Verified<'a> {
    /// The event's id, which is the same for every repetition and replay of it.
    pub const fn event_id(self) -> &'a str {
        self.event_id
    }
}

/// The error response for a rejected webhook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WebhookRefusal {
    /// The code of the response.
    pub code: RefusalCode,
    /// The text of the response.
    pub detail: &'static str,
}

/// An event that carries no Sealpost id or environment. It has no `Debug`, because it is personal data.
pub struct ForeignEvent {
    /// The event type, as the provider names it.
    pub event_type: String,
    /// The sent mail that the event describes, if it could still be one of ours.
    pub mail: Option<UnlabelledMail>,
}

/// The fields by which an event without Sealpost's tags can be matched to a mail.
pub struct UnlabelledMail {
    /// The provider's id of it.
    pub message_id: String,
    /// One of its recipients.
    pub to: Address,
    /// Its subject.
    pub subject: String,
    /// When the provider got it.
    pub created_at: Option<Millis>,
}
