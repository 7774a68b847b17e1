//! From a stored letter to the bytes of a request.

use super::request::Held;
use crate::config::Config;
use crate::db::consume::claim::StoredLetter;
use crate::mail::message::attachment::Attachment;
use crate::mail::message::content::Content;
use crate::mail::message::letter::{Body, Letter};
use crate::mail::message::unsubscribe;
use crate::provider::{self, build_request};
use crate::render::{Draft, DraftBody};

/// Renders the letter of a mail that has no request yet.
///
/// # Errors
/// The code of what is wrong with the letter, its attachments or its template.
pub(super) fn render(
    held: &Held,
    stored: StoredLetter,
    provider: &str,
    config: &Config,
) -> Result<String, &'static str> {
    let provider = provider::named(provider).ok_or("provider_missing")?;
    let letter = stored.letter.as_deref().ok_or("letter_missing")?;
    let letter = Letter::from_json(letter).map_err(|_| "letter_unreadable")?;
    let attachments = attachments(stored.attachments, &letter)?;
    let unsubscribe = unsubscribe_link(held, config)?;
    let to = letter.to.mailbox();
    let data;
    let no_headers = Default::default();
    let (from, reply_to, headers, body) = match (&letter.body, held.mail.template.as_deref()) {
        (Body::Data(map), Some(name)) => {
            config.policy.version_of(name).ok_or("template_missing")?;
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
        (Body::Data(_), None) | (Body::Content(_), Some(_)) => return Err("letter_unreadable"),
    };
    let draft = Draft {
        to: &to,
        from: from.as_deref(),
        reply_to: reply_to.as_deref(),
        headers,
        tags: &letter.tags,
        outbox_id: &held.mail.id,
        unsubscribe: unsubscribe.as_deref(),
        body,
        attachments: &attachments,
    };
    build_request(provider, &config.sender, &draft).map_err(|error| error.code())
}

/// The letter's attachments, all of them: a mail never goes out without what belongs to it. The text goes here: it may
/// have megabytes, which the request is about to need again.
fn attachments(text: Option<String>, letter: &Letter) -> Result<Vec<Attachment>, &'static str> {
    let stored = text.map_or(Ok(Vec::new()), |text| Attachment::list_from_json(&text));
    let attachments = stored.map_err(|_| "attachments_unreadable")?;
    if attachments.len() == letter.attachments {
        Ok(attachments)
    } else {
        Err("attachments_missing")
    }
}

/// The link with which the recipient ends this kind of mail, where the family has one. A mail that should have it never
/// goes out without it.
fn unsubscribe_link(held: &Held, config: &Config) -> Result<Option<String>, &'static str> {
    if !held.family.is_some_and(|family| family.unsubscribe) {
        return Ok(None);
    }
    // Settings are checked before any work; a family can still have turned to shadow mode since its mail was recorded.
    let public_url = config.public_url.as_deref().ok_or("public_url_missing")?;
    let token = unsubscribe::token(&config.recipient_secret, &held.mail.id);
    Ok(Some(format!("{public_url}/v1/unsubscribe/{token}")))
}
