//! Renders a stored letter into the body of a provider request.

use super::next_state::{NotCalled, not_called};
use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::db::consume::change::Change;
use crate::db::consume::claim::StoredLetter;
use crate::mail::codes::Cause;
use crate::mail::message::attachment::Attachment;
use crate::mail::message::content::Content;
use crate::mail::message::letter::{Body, Letter};
use crate::mail::message::unsubscribe;
use crate::mail::proof::frozen::freeze;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::provider::{self, build_request};
use crate::render::{Draft, DraftBody, RenderError};

/// Renders the requests that have no body yet. A mail that cannot be rendered becomes a dead letter, in `changes`.
pub(super) fn render_all(
    requests: Vec<ProviderRequest>,
    changes: &mut Vec<Change>,
    config: &Config,
    now: Millis,
) -> Vec<ProviderRequest> {
    let mut ready = Vec::new();
    for mut request in requests {
        let body = core::mem::replace(&mut request.body, RequestBody::Unusable(Cause::LetterMissing));
        let (letter, claimed) = match (body, request.mails.first_mut()) {
            (RequestBody::Unrendered(letter), Some(claimed)) => (letter, claimed),
            (body, _) => {
                request.body = body;
                ready.push(request);
                continue;
            }
        };
        claimed.template_version = claimed
            .mail
            .template
            .as_deref()
            .and_then(|name| config.policy.version_of(name));
        match render(claimed, letter, request.provider, config) {
            Ok(body) => {
                claimed.size = body.len();
                request.body = RequestBody::New(freeze(body));
                ready.push(request);
            }
            Err(code) => {
                let ends = NotCalled::Ends(Status::DeadLetter, code);
                let timing = config.timing_of(request.provider);
                let contexts = request.contexts(now, 0);
                changes.extend(contexts.iter().map(|context| not_called(context, ends, &timing)));
            }
        }
    }
    ready
}

/// Renders the letter of a mail that has no request yet.
///
/// # Errors
/// The cause that says what is wrong with the letter, its attachments or its template.
fn render(claimed: &ClaimedMail, stored: StoredLetter, provider: &str, config: &Config) -> Result<String, Cause> {
    let provider = provider::named(provider).ok_or(Cause::ProviderMissing)?;
    let letter = stored.letter.as_deref().ok_or(Cause::LetterMissing)?;
    let letter = Letter::from_json(letter).map_err(|_| Cause::LetterUnreadable)?;
    let attachments = attachments(stored.attachments, &letter)?;
    let unsubscribe = unsubscribe_link(claimed, config)?;
    let to = letter.to.mailbox();
    let data;
    let no_headers = Default::default();
    let (from, reply_to, headers, body) = match (&letter.body, claimed.mail.template.as_deref()) {
        (Body::Data(map), Some(name)) => {
            config.policy.version_of(name).ok_or(Cause::TemplateMissing)?;
            data = letter.template_data(map);
            let reply_to = letter.reply_to.as_ref().map(|one| one.mailbox());
            (None, reply_to, &no_headers, DraftBody::Template { name, data: &data })
        }
        (Body::Content(content), None) => {
            let Content {
                subject,
                html,
                text,
                from,
                reply_to,
                headers,
            } = content.as_ref();
            let body = DraftBody::Content {
                subject,
                html: html.as_deref(),
                text: text.as_deref(),
            };
            (
                from.as_ref().map(|one| one.mailbox()),
                reply_to.as_ref().map(|one| one.mailbox()),
                headers,
                body,
            )
        }
        (Body::Data(_), None) | (Body::Content(_), Some(_)) => return Err(Cause::LetterUnreadable),
    };
    let draft = Draft {
        to: &to,
        from: from.as_deref(),
        reply_to: reply_to.as_deref(),
        headers,
        tags: &letter.tags,
        outbox_id: &claimed.mail.id,
        unsubscribe: unsubscribe.as_deref(),
        body,
        attachments: &attachments,
    };
    build_request(provider, &config.sender, &draft).map_err(cause_of)
}

const fn cause_of(error: RenderError) -> Cause {
    match error {
        RenderError::TemplateMissing => Cause::TemplateMissing,
        RenderError::DataIncomplete => Cause::TemplateDataIncomplete,
        RenderError::DataInvalid => Cause::TemplateDataInvalid,
        RenderError::TemplateFailed => Cause::TemplateFailed,
        RenderError::SubjectInvalid => Cause::SubjectInvalid,
        RenderError::LetterEmpty => Cause::LetterEmpty,
        RenderError::LetterTooLarge => Cause::LetterTooLarge,
        RenderError::HeaderInvalid => Cause::HeaderInvalid,
        RenderError::TagsInvalid => Cause::TagsInvalid,
    }
}

/// Reads all of the letter's attachments: a mail never goes out with one missing. The stored text is taken by value and
/// freed here, because it may have megabytes that the request is about to need.
fn attachments(text: Option<String>, letter: &Letter) -> Result<Vec<Attachment>, Cause> {
    let stored = text.map_or(Ok(Vec::new()), |text| Attachment::list_from_json(&text));
    let attachments = stored.map_err(|_| Cause::AttachmentsUnreadable)?;
    if attachments.len() == letter.attachments {
        Ok(attachments)
    } else {
        Err(Cause::AttachmentsMissing)
    }
}

/// The unsubscribe link, if the mail's family has one. A mail that should have the link never goes out without it.
fn unsubscribe_link(claimed: &ClaimedMail, config: &Config) -> Result<Option<String>, Cause> {
    if !claimed.family.is_some_and(|family| family.unsubscribe) {
        return Ok(None);
    }
    // The settings are checked before any work, but the family may have changed to shadow mode since the mail was
    // recorded.
    let public_url = config.public_url.as_deref().ok_or(Cause::PublicUrlMissing)?;
    let token = unsubscribe::token(&config.recipient_secret, &claimed.mail.id);
    Ok(Some(format!("{public_url}/v1/unsubscribe/{token}")))
}
