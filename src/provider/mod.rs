//! The providers: each is a folder behind one trait, [`Provider`], and an entry in [`ALL`].
//!
//! A provider only says how its requests, answers and events look, and only it reads its frozen bodies. What follows
//! for a mail is decided in `pipeline`, and the platform makes the calls.

pub mod cloudflare;
mod file_types;
pub mod look_up;
pub mod mime;
pub mod outline;
pub mod resend;
pub mod response;
pub mod retry_after;
pub mod ses;
pub mod settings;
pub mod smtp;
pub mod summary;
pub mod webhook;
pub mod webhook_secrets;
mod words;

use core::fmt::Debug;
use core::time::Duration;

use self::look_up::{LookUpResult, Page, ProviderRecord};
use self::outline::Outline;
use self::response::{ProviderResponse, RefusedRecipient};
pub use self::settings::Access;
use self::settings::{BadSetting, Settings};
use self::summary::MailSummary;
use self::webhook::{EventWays, ForeignEvent, Trust, Verified, Webhook, WebhookRefusal};
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::{Details, EventKind, Reading, details_in};
use crate::mail::message::head::Head;
use crate::mail::problem::FieldError;
use crate::mail::rates::Tolerance;
use crate::mail::time::Millis;
use crate::ports::{CallResult, LookUp, MailRequest};
use crate::render::message::REQUEST_BYTES_MAX;
use crate::render::{Draft, Message, RenderError, Sender, compose};

/// Every provider.
pub static ALL: [&dyn Provider; 4] = [&resend::Resend, &cloudflare::Cloudflare, &ses::Ses, &smtp::Smtp];

/// Mails that one request carries at most, where a provider takes several.
pub const MAILS_MAX: usize = 100;
/// The longest body of a batch request, in bytes: a hundred mails of 40 kB. It has to fit into one value of the database.
pub const BATCH_BYTES_MAX: usize = 4_000_000;

/// A mail provider.
pub trait Provider: Debug + Sync {
    /// Its name in settings and in the database. It is stored: never change one.
    fn name(&self) -> &'static str;

    /// Reads the settings that say how to reach it.
    ///
    /// # Errors
    /// The first that is missing or wrong. Mails cannot go out through it then.
    fn access(&self, settings: &dyn Settings) -> Result<Access, BadSetting>;

    /// The setting that gives it another pace than `PACE_PER_SECOND`.
    fn rate_limit_setting(&self) -> &'static str;

    /// Whether a call is a dialogue that takes the mail only at its last step, so that a crash before it leaves no doubt.
    fn has_dialogue(&self) -> bool {
        false
    }

    /// How long it recognises a request that is repeated under the same key. Zero: it has no keys, and nothing that may have been
    /// accepted is ever repeated. A part of that time is left unused, since clocks differ.
    fn honours_keys_for(&self) -> Duration {
        Duration::ZERO
    }

    /// How it puts up to [`MAILS_MAX`] mails into one request; `None` where it has no batch calls.
    fn batching(&self) -> Option<&dyn Batching> {
        None
    }

    /// Whether it has batch calls.
    fn takes_batches(&self) -> bool {
        self.batching().is_some()
    }

    /// Whether it sends a `Message-ID` that it is given.
    fn takes_message_id(&self) -> bool {
        true
    }

    /// Whether it makes a text part for a mail that has only HTML.
    fn makes_text_part(&self) -> bool {
        false
    }

    /// The first field of a mail that it cannot carry, with its path from the intent on.
    fn cannot_carry(&self, _mail: &Outline<'_>) -> Option<FieldError> {
        None
    }

    /// Whether it has events about deliveries at all.
    fn reports_delivery(&self) -> bool {
        true
    }

    /// The rates of bounces and complaints at which it says that it reviews or stops an account.
    fn tolerance(&self) -> Option<Tolerance> {
        None
    }

    /// Whether nothing is missing for its events to arrive.
    fn is_heard(&self, access: &Access, ways: EventWays) -> bool;

    /// Whether its events always say which of several recipients they are about. Otherwise that depends on the mail
    /// (`fragments/event_is_about_one.sql`).
    fn events_name_their_recipient(&self) -> bool {
        false
    }

    /// What a person does about a mistake in the set-up, by the code under which it is recorded.
    fn remedy(&self, code: &str) -> Option<&'static str>;

    /// The body of the request for one message, with its senders, reply address, headers and files. The same message
    /// always gives the same bytes. Sender, recipient and subject must come early enough for [`Self::summarize`].
    ///
    /// # Errors
    /// If the message has no JSON form, which cannot happen.
    fn encode(&self, message: &Message<'_>) -> serde_json::Result<String>;

    /// Reads a frozen body back: one summary for each of its mails, in their order. The body of a single mail may be cut off
    /// after [`summary::SUMMARY_CHARS_MAX`] characters.
    fn summarize(&self, body: &str) -> Vec<MailSummary>;

    /// The body of a health check: a request from this address without any recipient, which a working provider refuses. The
    /// emulators of SES and of the binding accept it instead.
    fn health_check(&self, from: &str) -> String {
        serde_json::json!({ "from": from, "to": [], "subject": "Health check", "text": "Health check" }).to_string()
    }

    /// The call that sends a frozen request now; `None` if the body is not its own.
    fn sending<'a>(&self, access: &Access, request: &MailRequest<'a>, now: Millis) -> Option<Call<'a>>;

    /// What the response means for each mail of the request with this body. `batch_size` is `None` for a single mail.
    fn classify(
        &self,
        response: &CallResult,
        body: &str,
        batch_size: Option<usize>,
        now: Millis,
    ) -> Vec<ProviderResponse>;

    /// Whether it may allow one sender of a domain and refuse another.
    fn judges_each_sender(&self) -> bool {
        false
    }

    /// Personal data: its own words, if it did not take a single mail, or not for everybody. The default is the `message` of a JSON body.
    fn reply(&self, response: &CallResult) -> Option<String> {
        let CallResult::Response {
            status: 300..,
            body: Some(body),
            ..
        } = response
        else {
            return None;
        };
        details_in(body, &[("", "/message"), ("", "/Message")]).remove("")
    }

    /// The recipients whom the response to a single mail refuses for good, or without whom the mail went out.
    fn refused_recipients(&self, _response: &CallResult) -> Vec<RefusedRecipient> {
        Vec::new()
    }

    /// The address of the certificate with which a webhook is checked, if it needs one.
    ///
    /// # Errors
    /// [`WebhookRefusal`], if the webhook cannot be ours or names an address that is not the provider's.
    fn certificate_url(
        &self,
        _access: Option<&Access>,
        _webhook: Webhook<'_>,
    ) -> Result<Option<String>, WebhookRefusal> {
        Ok(None)
    }

    /// Checks that the provider sent a webhook, before its event is read.
    ///
    /// # Errors
    /// [`WebhookRefusal`], if the webhook cannot be trusted or `trust` has nothing to check it with.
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

    /// The address to get, if a verified webhook asks whether we want the events.
    fn confirmation_url(&self, _body: &[u8]) -> Option<String> {
        None
    }

    /// What an event says. `environment` is the one that this program sends for.
    fn event(&self, _body: &[u8], _environment: &str) -> Reading {
        Reading::NotAboutAMail
    }

    /// What an event of this type says beyond that, for the app and for support.
    fn event_details(&self, _body: &[u8], _event_type: EventKind) -> Details {
        Details::new()
    }

    /// What an event is about, if it can be forwarded to an app and has no label of any Sealpost.
    fn foreign_event(&self, _body: &[u8]) -> Option<ForeignEvent> {
        None
    }

    /// The call that reads mails back; `None` where it cannot be asked.
    fn looking_up(&self, _access: &Access, _query: &LookUp<'_>) -> Option<Call<'static>> {
        None
    }

    /// Reads the response to a look at one mail.
    fn mail(&self, _response: &CallResult, _now: Millis) -> LookUpResult<ProviderRecord> {
        LookUpResult::NotNow
    }

    /// Reads the response to a look at a page.
    fn page(&self, _response: &CallResult, _now: Millis) -> LookUpResult<Page> {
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

/// What the platform reports as thrown where there is no such binding.
pub const BINDING_MISSING: &str = "BINDING_MISSING";

/// One call of a provider, for the platform to make.
#[allow(missing_debug_implementations, reason = "it has keys and personal data")]
pub enum Call<'a> {
    /// A request over HTTP; one that sends has the frozen bytes as its body.
    Http {
        /// The method.
        method: &'static str,
        /// The whole address.
        url: String,
        /// Further headers.
        headers: Vec<(&'static str, String)>,
    },
    /// A POST whose body is made from the frozen bytes.
    Post {
        /// The whole address.
        url: String,
        /// Further headers.
        headers: Vec<(&'static str, String)>,
        /// The length of the body.
        bytes: usize,
        /// The body.
        pieces: Box<dyn Iterator<Item = String> + 'a>,
    },
    /// A mail for this server, to which [`smtp::Client`] speaks. It reports the dialogue's end as the body of the response.
    Smtp(smtp::Server, Box<mime::Mime<'a>>),
    /// `send` of a binding of this name, with the frozen bytes as an object, in which the `content` of each of the `attachments`
    /// is decoded from base64. What it gives comes back as `{"messageId"}` of a 200, what it throws as `{"code", "message"}` of a 400.
    Binding(&'static str),
}

/// The provider of this name.
pub fn named(name: &str) -> Option<&'static dyn Provider> {
    ALL.into_iter().find(|provider| provider.name() == name)
}

/// The limits of the strictest of these providers, if any has known ones.
pub fn lowest_tolerance(names: impl Iterator<Item = &'static str>) -> Option<Tolerance> {
    names
        .filter_map(|name| named(name)?.tolerance())
        .min_by_key(|tolerance| tolerance.bounces)
}

/// The provider that wrote a parked event: the first that recognises its form.
pub fn author_of(event: &[u8], environment: &str) -> &'static dyn Provider {
    let foreign = [Reading::NotAboutAMail, Reading::NotUnderstood("receipt_unreadable")];
    let is_its_own = |provider: &&dyn Provider| !foreign.contains(&provider.event(event, environment));
    ALL.into_iter().find(is_its_own).unwrap_or(&resend::Resend)
}

/// The names of the providers that have no events about deliveries.
pub fn without_reports() -> Vec<&'static str> {
    let silent = ALL.into_iter().filter(|provider| !provider.reports_delivery());
    silent.map(Provider::name).collect()
}

/// The final body of the request for one letter, ready to be frozen.
///
/// # Errors
/// [`RenderError`]; none of them can be cured by trying the same draft again with the same templates.
pub fn build_request(provider: &dyn Provider, sender: &Sender, draft: &Draft<'_>) -> Result<String, RenderError> {
    let message = compose(sender, draft)?;
    let with_text = (!provider.makes_text_part())
        .then(|| message.with_text_part())
        .flatten();
    // The intake has measured the mail without that part, so one that has no room for it goes as it is.
    let body = with_text.and_then(|message| checked_body(provider, &message, draft).ok());
    body.map_or_else(|| checked_body(provider, &message, draft), Ok)
}

fn checked_body(provider: &dyn Provider, message: &Message<'_>, draft: &Draft<'_>) -> Result<String, RenderError> {
    // The family may have got another provider since the intake. Headers are left to it: it says which one it refuses.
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
