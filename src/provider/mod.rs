//! The mail providers. Each has a folder that implements [`Provider`], and an entry in [`ALL`].
//!
//! A provider does no IO. It encodes requests and interprets responses and events; the Worker makes the calls, and
//! `pipeline` decides what happens to a mail. An encoded request is frozen before the first call. Only the provider
//! that wrote a frozen body parses it.

pub mod blame;
pub mod cloudflare;
mod file_types;
mod json;
mod keywords;
pub mod look_up;
pub mod mime;
pub mod outline;
pub mod quota;
pub mod resend;
pub mod response;
pub mod retry_after;
pub mod ses;
pub mod settings;
pub mod smtp;
pub mod summary;
mod unverified_sender;
pub mod webhook;
pub mod webhook_secrets;

use core::fmt::Debug;
use core::time::Duration;

use self::look_up::{LookUpResult, Page, ProviderRecord};
use self::outline::Outline;
use self::response::{ProviderResponse, RefusedRecipient};
pub use self::settings::ProviderSettings;
use self::settings::{BadSetting, Settings};
use self::summary::MailSummary;
use self::webhook::{EventChannels, ForeignEvent, Trust, Verified, Webhook, WebhookRefusal};
use crate::mail::blame::Blame;
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::{Details, EventKind, ParsedEvent, details_in};
use crate::mail::message::address::Address;
use crate::mail::message::head::Head;
use crate::mail::problem::FieldError;
use crate::mail::rates::Tolerance;
use crate::mail::time::Millis;
use crate::ports::{CallResult, LookUp, MailRequest};
use crate::render::message::REQUEST_BYTES_MAX;
use crate::render::{Draft, Message, RenderError, Sender, compose};

/// Every provider.
pub static ALL: [&dyn Provider; 4] = [&resend::Resend, &cloudflare::Cloudflare, &ses::Ses, &smtp::Smtp];

/// The maximum number of mails in one batch request.
pub const MAILS_MAX: usize = 100;
/// The longest body of a batch request, in bytes: a hundred mails of 40 kB. It has to fit into one value of the database.
pub const BATCH_BYTES_MAX: usize = 4_000_000;

/// A mail provider.
pub trait Provider: Debug + Sync {
    /// The provider's name in settings and in the database. It is stored, so it must never change.
    fn name(&self) -> &'static str;

    /// Reads the provider's connection settings and credentials.
    ///
    /// # Errors
    /// The first missing or invalid setting. The provider cannot be used until that is fixed.
    fn access(&self, settings: &dyn Settings) -> Result<ProviderSettings, BadSetting>;

    /// The name of the setting that overrides the general rate limit (`PACE_PER_SECOND`) for this provider.
    fn rate_limit_setting(&self) -> &'static str;

    /// Whether a call has several steps of which only the last submits the mail, as in SMTP. After a crash before that
    /// step, the mail was certainly not sent.
    fn uses_smtp(&self) -> bool {
        false
    }

    /// How long the provider remembers an idempotency key.
    ///
    /// Zero means that it has no such keys, so a request that may have been accepted is never repeated. Callers leave a
    /// safety margin, because clocks differ.
    fn idempotency_key_lifetime(&self) -> Duration {
        Duration::ZERO
    }

    /// The format for up to [`MAILS_MAX`] mails in one request, or `None` if the provider has no batch calls.
    fn batching(&self) -> Option<&dyn Batching> {
        None
    }

    /// Whether the provider has batch calls.
    fn takes_batches(&self) -> bool {
        self.batching().is_some()
    }

    /// Whether the provider accepts a custom `Message-ID`.
    fn takes_message_id(&self) -> bool {
        true
    }

    /// Whether the provider generates a text part for a mail that has only HTML.
    fn makes_text_part(&self) -> bool {
        false
    }

    /// Returns an error for the first field that this provider does not support, with its path in the app's request.
    fn cannot_carry(&self, _mail: &Outline<'_>) -> Option<FieldError> {
        None
    }

    /// Whether the provider has delivery events at all.
    fn reports_delivery(&self) -> bool {
        true
    }

    /// The published bounce and complaint rates at which the provider reviews or suspends an account.
    fn tolerance(&self) -> Option<Tolerance> {
        None
    }

    /// Whether the deployment is set up to receive this provider's events.
    fn has_events_configured(&self, access: &ProviderSettings, channels: EventChannels) -> bool;

    /// Whether every event identifies which of a mail's recipients it is about.
    fn events_name_their_recipient(&self) -> bool {
        false
    }

    /// Returns advice for the operator on how to fix the configuration error with this code.
    fn remedy(&self, code: &str) -> Option<&'static str>;

    /// The body of the request for one message, with its senders, reply address, headers and files.
    ///
    /// The same message always gives the same bytes. Sender, recipient and subject must come near the start, because
    /// [`Self::summarize`] may be given only the start of the body.
    ///
    /// # Errors
    /// If the message has no JSON form, which cannot happen.
    fn encode(&self, message: &Message<'_>) -> serde_json::Result<String>;

    /// Reads a frozen body back: one summary for each of its mails, in their order. The body of a single mail may be cut off
    /// after [`summary::SUMMARY_CHARS_MAX`] characters.
    fn summarize(&self, body: &str) -> Vec<MailSummary>;

    /// Builds a health check: a request without any recipient, which tests the credentials and sends no mail.
    ///
    /// A working provider refuses it, but the emulators of SES and Cloudflare accept it.
    fn health_check(&self, from: &str) -> String {
        serde_json::json!({ "from": from, "to": [], "subject": "Health check", "text": "Health check" }).to_string()
    }

    /// Describes the call that sends a frozen request. Returns `None` if the body is not in this provider's format.
    fn send_call<'a>(&self, access: &ProviderSettings, request: &MailRequest<'a>, now: Millis) -> Option<Call<'a>>;

    /// Classifies the response for each mail in the request `body`. `batch_size` is `None` for a single mail.
    fn classify(
        &self,
        response: &CallResult,
        body: &str,
        batch_size: Option<usize>,
        now: Millis,
    ) -> Vec<ProviderResponse>;

    /// Whether the provider may allow one sender of a domain and refuse another.
    fn authorises_each_sender(&self) -> bool {
        false
    }

    /// Extracts the provider's error text if it rejected a single mail or some of its recipients. The text may contain
    /// personal data. By default it is the `message` of a JSON body.
    fn error_text(&self, response: &CallResult) -> Option<String> {
        let CallResult::Response {
            status: 300..,
            body: Some(body),
            ..
        } = response
        else {
            return None;
        };
        let either_spelling = [("message", "/message"), ("message", "/Message")];
        details_in(body, &either_spelling).remove("message")
    }

    /// Whom the words of that text blame.
    fn blame_by_words(&self, response: &CallResult) -> Option<Blame> {
        self.error_text(response).map(|text| blame::of_text(&text))
    }

    /// The recipients of a single mail who were rejected permanently, or were left out when the mail was sent.
    fn refused_recipients(&self, _response: &CallResult) -> Vec<RefusedRecipient> {
        Vec::new()
    }

    /// The URL of the certificate that verifies a webhook, if one is needed.
    ///
    /// # Errors
    /// [`WebhookRefusal`], if the webhook is not meant for this deployment, or its certificate URL is not the
    /// provider's.
    fn certificate_url(
        &self,
        _access: Option<&ProviderSettings>,
        _webhook: Webhook<'_>,
    ) -> Result<Option<String>, WebhookRefusal> {
        Ok(None)
    }

    /// Checks that the provider sent a webhook, before its event is read.
    ///
    /// # Errors
    /// [`WebhookRefusal`], if verification fails, or if `trust` lacks the secret, setting or certificate that it needs.
    fn verify_webhook<'a>(
        &self,
        _trust: Trust<'_>,
        _webhook: Webhook<'a>,
        _now: Millis,
    ) -> Result<Verified<'a>, WebhookRefusal> {
        Err(WebhookRefusal {
            code: RefusalCode::NoSuchEndpoint,
            detail: "This provider has no events.",
        })
    }

    /// If a verified webhook is a subscription request, returns the URL that must be fetched to confirm it.
    fn confirmation_url(&self, _body: &[u8]) -> Option<String> {
        None
    }

    /// Parses an event. `environment` is this deployment's, so that events of other environments are recognised.
    fn parse_event(&self, _body: &[u8], _environment: &str) -> ParsedEvent {
        ParsedEvent::NotAboutAMail
    }

    /// Extracts an event's details, such as a bounce message, for the app and for support. If the event has a reply
    /// for each of several recipients, it is that for `recipient`.
    fn event_details(&self, _body: &[u8], _event_type: EventKind, _recipient: Option<&Address>) -> Details {
        Details::new()
    }

    /// Parses an event that carries no Sealpost id or environment, if such an event can be forwarded to an app.
    fn foreign_event(&self, _body: &[u8]) -> Option<ForeignEvent> {
        None
    }

    /// Describes the call that queries sent mails. Returns `None` if the provider has no such API.
    fn look_up_call(&self, _access: &ProviderSettings, _query: &LookUp<'_>) -> Option<Call<'static>> {
        None
    }

    /// Parses the response to a query for one mail.
    fn parse_record(&self, _response: &CallResult, _now: Millis) -> LookUpResult<ProviderRecord> {
        LookUpResult::NotNow
    }

    /// Parses the response to a query for a page of sent mails.
    fn parse_page(&self, _response: &CallResult, _now: Millis) -> LookUpResult<Page> {
        LookUpResult::NotNow
    }
}

/// The form of a provider's batch requests.
pub trait Batching {
    /// The body of one request for several mails, from the bodies that [`Provider::encode`] wrote for them.
    fn join(&self, bodies: &[&str]) -> String;

    /// The bytes that [`Self::join`] adds to the bodies of this many mails.
    fn overhead_bytes(&self, mails: usize) -> usize;
}

/// The error code that the Worker reports if the sending binding does not exist.
pub const BINDING_MISSING: &str = "BINDING_MISSING";

/// Describes one call to a provider, which the Worker then makes. It has no `Debug`, because it has keys and personal
/// data.
pub enum Call<'a> {
    /// An HTTP request. If it sends a mail, its body is the frozen request, unchanged.
    Http {
        /// The method.
        method: &'static str,
        /// The full URL.
        url: String,
        /// The provider's own request headers, such as its authorisation.
        headers: Vec<(&'static str, String)>,
    },
    /// An HTTP POST whose body is not the frozen request itself, but is generated from it. SES uses this.
    Post {
        /// The full URL.
        url: String,
        /// The provider's own request headers, such as its authorisation.
        headers: Vec<(&'static str, String)>,
        /// The length of the body.
        bytes: usize,
        /// The body, as consecutive chunks.
        pieces: Box<dyn Iterator<Item = String> + 'a>,
    },
    /// A message that [`smtp::Client`] sends to this server. The client reports the outcome as the response's body.
    Smtp(smtp::Server, Box<mime::Mime<'a>>),
    /// A call of `send` on the Worker binding with this name.
    ///
    /// The argument is the frozen JSON, with each attachment's `content` decoded from base64. The Worker reports a
    /// result as status 200 with `{"messageId"}`, and an exception as status 400 with `{"code", "message"}`.
    Binding(&'static str),
}

/// The provider of this name.
pub fn named(name: &str) -> Option<&'static dyn Provider> {
    ALL.into_iter().find(|provider| provider.name() == name)
}

/// Returns the bounce and complaint limits of the strictest of these providers, if any has published limits.
pub fn lowest_tolerance(names: impl Iterator<Item = &'static str>) -> Option<Tolerance> {
    names
        .filter_map(|name| named(name)?.tolerance())
        .min_by_key(|tolerance| tolerance.bounces)
}

/// Finds the provider of an event that was stored because it could not be processed: the first that recognises its
/// format, or else Resend.
pub fn author_of(event: &[u8], environment: &str) -> &'static dyn Provider {
    // A provider's parser returns one of these two results for an event in another provider's format.
    let unrecognised = [ParsedEvent::NotAboutAMail, webhook::UNREADABLE];
    let recognises_event = |provider: &&dyn Provider| !unrecognised.contains(&provider.parse_event(event, environment));
    ALL.into_iter().find(recognises_event).unwrap_or(&resend::Resend)
}

/// The names of the providers that have no events about deliveries.
pub fn providers_without_events() -> Vec<&'static str> {
    let silent = ALL.into_iter().filter(|provider| !provider.reports_delivery());
    silent.map(Provider::name).collect()
}

/// Renders a mail and encodes it as the provider's request body, ready to be frozen.
///
/// # Errors
/// [`RenderError`]. Retrying with the same draft and templates gives the same error.
pub fn build_request(provider: &dyn Provider, sender: &Sender, draft: &Draft<'_>) -> Result<String, RenderError> {
    let message = compose(sender, draft)?;
    // The mail's size was validated without the generated text part, so omit that part if it does not fit.
    if !provider.makes_text_part()
        && let Some(with_text) = message.with_text_part()
        && let Ok(body) = checked_body(provider, &with_text, draft)
    {
        return Ok(body);
    }
    checked_body(provider, &message, draft)
}

/// Encodes a message, unless it exceeds the provider's limits or the maximum request size.
fn checked_body(provider: &dyn Provider, message: &Message<'_>, draft: &Draft<'_>) -> Result<String, RenderError> {
    // The limits were checked when the app submitted the mail, but the provider may have changed since. Headers are not
    // checked again, because the provider's own error names the header that it rejects.
    let outline = Outline {
        head: &Head {
            headers: Default::default(),
            ..draft.content.head.clone()
        },
        has_unsubscribe_link: draft.unsubscribe.is_some(),
        reply_addresses: message.reply_to.len(),
        parts: Some([&message.html, &message.text].map(|part| part.as_deref().unwrap_or_default())),
        attachments: message.attachments,
    };
    if provider.cannot_carry(&outline).is_some() {
        return Err(RenderError::NotCarried);
    }
    let body = provider.encode(message).map_err(|_| RenderError::TemplateFailed)?;
    if body.len() <= REQUEST_BYTES_MAX {
        Ok(body)
    } else {
        Err(RenderError::ContentTooLarge)
    }
}

#[cfg(test)]
mod tests;
