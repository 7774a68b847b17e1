//! The providers: each is a folder behind one trait, [`Provider`], and an entry in [`ALL`].
//!
//! A provider only says how its requests, answers and events look, and only it reads its frozen bodies. What follows
//! for a mail is decided in `pipeline`, and the platform makes the calls.

pub mod answer;
pub mod cloudflare;
pub mod code;
pub mod look_up;
pub mod outline;
pub mod resend;
pub mod retry_after;
pub mod summary;
pub mod webhook;
pub mod webhook_secrets;

use core::fmt::Debug;
use core::time::Duration;

use self::answer::Answer;
use self::look_up::{LookUpAnswer, Page, ProviderRecord};
use self::outline::Outline;
use self::summary::MailSummary;
use self::webhook::{ForeignEvent, Verified, Webhook, WebhookRefusal};
use crate::mail::delivery::{Details, EventKind, Reading};
use crate::mail::message::head::Head;
use crate::mail::problem::FieldError;
use crate::mail::time::Millis;
use crate::ports::{LookUp, MailAnswer, MailRequest};
use crate::provider::webhook_secrets::WebhookSecrets;
use crate::render::message::REQUEST_BYTES_MAX;
use crate::render::{Draft, Message, RenderError, Sender, compose};

/// Every provider.
pub static ALL: [&dyn Provider; 2] = [&resend::Resend, &cloudflare::Cloudflare];

/// Mails that one request carries at most, where a provider takes several.
pub const MAILS_MAX: usize = 100;
/// The longest body of a batch request, in bytes: a hundred mails of 40 kB. It has to fit into one value of the database.
pub const BATCH_BYTES_MAX: usize = 4_000_000;

/// A mail provider.
pub trait Provider: Debug + Sync {
    /// Its name in settings and in the database. It is stored: never change one.
    fn name(&self) -> &'static str;

    /// The settings that say how to reach it.
    fn settings(&self) -> Settings;

    /// How long it recognises a request that is repeated under the same key. Zero: it has no keys, and nothing that may have been
    /// accepted is ever repeated. A part of that time is left unused, since clocks differ.
    fn honours_keys_for(&self) -> Duration;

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

    /// The first field of a mail that it cannot carry, with its path from the intent on.
    fn cannot_carry(&self, _mail: &Outline<'_>) -> Option<FieldError> {
        None
    }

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

    /// The call that sends a frozen request.
    fn sending(&self, access: &Access, request: &MailRequest<'_>) -> Call;

    /// What the answer means for each mail of the request. `batch_size` is `None` for a single mail.
    fn answers(&self, answer: &MailAnswer, batch_size: Option<usize>, now: Millis) -> Vec<Answer>;

    /// Checks that the provider sent a webhook, before anything of its body is read.
    ///
    /// # Errors
    /// [`WebhookRefusal`], if the webhook cannot be trusted or `secrets` has nothing to check it with.
    fn verify_webhook<'a>(
        &self,
        secrets: &WebhookSecrets,
        webhook: Webhook<'a>,
        now: Millis,
    ) -> Result<Verified<'a>, WebhookRefusal>;

    /// What an event says. `environment` is the one that this program sends for.
    fn event(&self, _body: &[u8], _environment: &str) -> Reading {
        Reading::NotAboutAMail
    }

    /// What an event of this type says beyond that, for the app.
    fn event_details(&self, _body: &[u8], _event_type: EventKind) -> Details {
        Details::new()
    }

    /// What an event is about, if it can be forwarded to an app and has no label of any Sealpost.
    fn foreign_event(&self, _body: &[u8]) -> Option<ForeignEvent> {
        None
    }

    /// The call that reads mails back; `None` where it cannot be asked.
    fn looking_up(&self, _access: &Access, _query: &LookUp<'_>) -> Option<Call> {
        None
    }

    /// Reads the answer to a look at one mail.
    fn mail(&self, _answer: &MailAnswer, _now: Millis) -> LookUpAnswer<ProviderRecord> {
        LookUpAnswer::NotNow
    }

    /// Reads the answer to a look at a page.
    fn page(&self, _answer: &MailAnswer, _now: Millis) -> LookUpAnswer<Page> {
        LookUpAnswer::NotNow
    }
}

/// The form of a provider's batch requests.
pub trait Batching {
    /// The body of one request for several mails, from the bodies that [`Provider::encode`] wrote for them.
    fn join(&self, bodies: &[&str]) -> String;

    /// The bytes that [`Self::join`] adds to the bodies of this many mails.
    fn overhead_bytes(&self, mails: usize) -> usize;
}

/// The names of the settings of a provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Its key, or the binding of the platform. Where it is set, mails can go out through it.
    pub key: &'static str,
    /// A key that may read mails back.
    pub reading_key: Option<&'static str>,
    /// The setting for its URL; `None` if it is reached through a binding.
    pub url: Option<&'static str>,
}

/// The values of a provider's settings.
#[derive(Clone, Default)]
pub struct Access {
    /// Its address, without a trailing slash.
    pub url: String,
    /// Its key.
    pub key: String,
    /// The key that may read mails back. Without it, only an operator's look-up reads, with the sending key.
    pub reading_key: Option<String>,
}

impl Debug for Access {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Access(..)")
    }
}

/// What the platform reports as thrown where there is no such binding.
pub const BINDING_MISSING: &str = "BINDING_MISSING";

/// One call of a provider, for the platform to make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call {
    /// A request over HTTP; one that sends has the frozen bytes as its body.
    Http {
        /// The method.
        method: &'static str,
        /// The whole address.
        url: String,
        /// Further headers.
        headers: Vec<(&'static str, String)>,
    },
    /// `send` of a binding of this name, with the frozen bytes as an object, in which the `content` of each of the `attachments`
    /// is decoded from base64. What it gives comes back as `{"messageId"}` of a 200, what it throws as `{"code", "message"}` of a 400.
    Binding(&'static str),
}

/// The provider of this name.
pub fn named(name: &str) -> Option<&'static dyn Provider> {
    ALL.into_iter().find(|provider| provider.name() == name)
}

/// The provider that wrote a parked event: the first that recognises it.
pub fn author_of(event: &[u8], environment: &str) -> &'static dyn Provider {
    let is_its_own = |provider: &&dyn Provider| provider.event(event, environment) != Reading::NotAboutAMail;
    ALL.into_iter().find(is_its_own).unwrap_or(&resend::Resend)
}

/// The final body of the request for one letter, ready to be frozen.
///
/// # Errors
/// [`RenderError`]; none of them can be cured by trying the same draft again with the same templates.
pub fn build_request(provider: &dyn Provider, sender: &Sender, draft: &Draft<'_>) -> Result<String, RenderError> {
    let message = compose(sender, draft)?;
    // The family may have got another provider since the intake. Headers are left to it: it says which one it refuses.
    let outline = Outline {
        head: &Head {
            headers: Default::default(),
            ..draft.letter.head.clone()
        },
        has_unsubscribe_link: draft.unsubscribe.is_some(),
        reply_addresses: message.reply_to.len(),
        parts: Some([&message.html, &message.text].map(|part| part.as_deref().unwrap_or_default())),
        attachments: message.attachments,
    };
    if provider.cannot_carry(&outline).is_some() {
        return Err(RenderError::NotCarried);
    }
    let body = provider.encode(&message).map_err(|_| RenderError::TemplateFailed)?;
    if body.len() <= REQUEST_BYTES_MAX {
        Ok(body)
    } else {
        Err(RenderError::LetterTooLarge)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_provider_is_found_by_its_own_name() {
        for provider in ALL {
            assert_eq!(named(provider.name()).map(Provider::name), Some(provider.name()));
        }
    }

    #[test]
    fn an_event_that_its_provider_cannot_read_is_nobody_elses() {
        for (event, author) in [
            (
                r#"{"type":"cf.email.sending.message.teleported","payload":{}}"#,
                "cloudflare",
            ),
            (
                r#"{"type":"email.teleported","data":{"tags":{"sealpost_env":"test"}}}"#,
                "resend",
            ),
            ("no JSON", "resend"),
        ] {
            assert_eq!(author_of(event.as_bytes(), "test").name(), author, "{event}");
        }
    }
}
