//! Chooses the provider for a mail that the queue consumer is about to send, and renders its stored content into that
//! provider's request body.
//!
//! Each family has a primary provider, and the circuit breaker may divert its mails to a fallback. `Cause::NotCarried`
//! means that the mail cannot be sent in this form, for example because the provider does not support one of its
//! headers.

use super::breaker::Breaker;
use super::next_state::NotCalled;
use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::db::consume::claim::StoredContent;
use crate::mail::codes::Cause;
use crate::mail::facts::Conditions;
use crate::mail::message::attachment::{Attachment, base64_len};
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::{redirect, unsubscribe};
use crate::mail::proof::frozen::freeze;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::provider::outline::Outline;
use crate::provider::{self, build_request};
use crate::render::{Draft, RenderError};

/// Sets the request's provider, and renders its body unless an earlier attempt has stored one. The cases:
///
/// - A body is stored for the chosen provider. It is sent unchanged.
/// - A body is stored for another provider. `RequestOutdated` discards it, and the next attempt renders a new one.
/// - No body is stored. It is rendered for the chosen provider. If that is the fallback, and rendering shows that it
///   cannot take this mail, the mail returns to its primary provider.
///
/// # Errors
/// The reason for making no call: sending is paused, the stored body is for another provider, rendering failed, or no
/// `to` recipient may receive the mail.
pub(super) fn route_and_render(
    request: &mut ProviderRequest,
    breaker: &Breaker<'_>,
    config: &Config,
    now: Millis,
) -> Result<(), NotCalled> {
    // A request that its provider may have accepted must not switch to another one, which could send it a second time.
    let may_switch = !request.is_in_doubt();
    let mut provider = choose_provider(request, may_switch, breaker, now)?;
    let is_switching = provider != request.provider;
    let RequestBody::Unrendered(content) = &mut request.body else {
        return if is_switching {
            Err(NotCalled::RequestOutdated)
        } else {
            Ok(())
        };
    };
    let content = core::mem::take(content);
    // An unrendered request starts with its primary provider, so a switch leads to the fallback.
    if is_switching {
        match render(request, content.clone(), provider, breaker.conditions, config, now) {
            // The fallback cannot take this mail. Choose again, so that it waits if its primary provider is paused.
            Err(Cause::NotCarried | Cause::ContentTooLarge) => {
                let may_use_fallback = false;
                provider = choose_provider(request, may_use_fallback, breaker, now)?;
            }
            result => return result.map_err(end_unrendered),
        }
    }
    render(request, content, provider, breaker.conditions, config, now).map_err(end_unrendered)
}

/// Without `may_switch`, the request's current provider is the only candidate.
fn choose_provider(
    request: &ProviderRequest,
    may_switch: bool,
    breaker: &Breaker<'_>,
    now: Millis,
) -> Result<&'static str, NotCalled> {
    // A request always has a mail, so this error does not occur.
    let claimed = request.mails.first().ok_or(NotCalled::BatchStopped)?;
    let chosen = breaker.route(&claimed.mail, now).choose(may_switch);
    chosen.map_err(|waiting| NotCalled::Waits(waiting.wait, waiting.due_at()))
}

/// The final state of a mail that could not be rendered. A dead letter waits for an operator.
const fn end_unrendered(cause: Cause) -> NotCalled {
    if matches!(cause, Cause::RecipientSuppressed | Cause::RecipientNotAllowed) {
        NotCalled::Ends(Status::Suppressed, cause)
    } else {
        NotCalled::Ends(Status::DeadLetter, cause)
    }
}

/// Renders the request's only mail for a provider, and sets the request's body and provider.
///
/// # Errors
/// The cause, if the content, attachments or template are unusable, or if no recipient may receive the mail.
fn render(
    request: &mut ProviderRequest,
    stored: StoredContent,
    provider: &'static str,
    conditions: &Conditions<'_>,
    config: &Config,
    now: Millis,
) -> Result<(), Cause> {
    let claimed = request.mails.first_mut().ok_or(Cause::ContentMissing)?;
    let template = claimed.mail.template.as_deref();
    claimed.template_version = template.and_then(|name| config.policy.version_of(name));
    // A stored body may have an unsubscribe link without `for=`, which needs a database row to find its recipient.
    // A link that is rendered now identifies the recipient by itself.
    claimed.link_needs_row = false;
    // Recipients are identified by their positions in the mail. `excluded` are those ruled out so far: suppressed
    // (blocked), or left out by an earlier attempt. `left_out` adds those outside the setting `ALLOWED_RECIPIENTS`.
    let mut excluded = conditions.suppressed_positions(&claimed.mail, now);
    excluded.extend(&claimed.left_out);
    let (body, left_out) = build_body(claimed, stored, &excluded, provider, config, now)?;
    // `freeze` hashes the exact bytes that every retry will send.
    let frozen = freeze(body);
    let file_sizes = frozen.files().iter().map(|file| base64_len(file.bytes));
    claimed.size = file_sizes.fold(frozen.body().len(), usize::saturating_add);
    claimed.left_out = left_out;
    request.body = RequestBody::Ready(frozen);
    request.provider = provider;
    Ok(())
}

/// Returns the request body, and the positions of the recipients that it leaves out: the `excluded` ones, and those
/// outside `ALLOWED_RECIPIENTS`.
fn build_body(
    claimed: &ClaimedMail,
    stored: StoredContent,
    excluded: &[usize],
    provider: &str,
    config: &Config,
    now: Millis,
) -> Result<(String, Vec<usize>), Cause> {
    let provider = provider::named(provider).ok_or(Cause::ProviderMissing)?;
    let mut content =
        MailContent::from_json(&stored.content.ok_or(Cause::ContentMissing)?).map_err(|_| Cause::ContentUnreadable)?;
    let has_several_recipients = content.recipients.are_several();
    let left_out = restrict_recipients(&mut content, excluded, config)?;
    let attachments = attachments(stored.attachments, &content)?;
    let unsubscribe = unsubscribe_link(claimed, &content, config)?;
    // An unsubscribe link belongs to one person, so it must not reach several.
    if unsubscribe.is_some() && has_several_recipients {
        return Err(Cause::NotCarried);
    }
    let template = claimed.mail.template.as_deref();
    // Template data needs a template that exists, and ready-made HTML or text must have none.
    match (&content.body, template) {
        (Body::Data(_), Some(_)) if claimed.template_version.is_none() => return Err(Cause::TemplateMissing),
        (Body::Data(_), None) | (Body::Ready(_), Some(_)) => return Err(Cause::ContentUnreadable),
        _ => {}
    }
    // When the mail was recorded, its headers were validated only for the primary provider, not for the fallback.
    let headers_only = Outline {
        head: &content.head,
        has_unsubscribe_link: unsubscribe.is_some(),
        reply_addresses: 0,
        parts: Some(["", ""]),
        attachments: &[],
    };
    if config.providers.is_fallback_of(&claimed.mail.family, provider.name())
        && provider.cannot_carry(&headers_only).is_some()
    {
        return Err(Cause::NotCarried);
    }
    let draft = Draft {
        content: &content,
        family: claimed.family,
        template,
        outbox_id: &claimed.mail.id,
        unsubscribe: unsubscribe.as_deref(),
        attachments: &attachments,
        date: now,
    };
    let body = build_request(provider, &config.sender, &draft).map_err(cause_of)?;
    Ok((body, left_out))
}

/// Removes the `excluded` recipients from the content, and applies `ALLOWED_RECIPIENTS`. Returns the positions of all
/// recipients that were removed or redirected.
fn restrict_recipients(content: &mut MailContent, excluded: &[usize], config: &Config) -> Result<Vec<usize>, Cause> {
    let selected = content.recipients.select(excluded, config.allowed_recipients.as_ref());
    // If no `to` recipient remains, select again without `ALLOWED_RECIPIENTS` to find out whether that is the cause.
    let (recipients, left_out) = selected.ok_or_else(|| match content.recipients.select(excluded, None) {
        Some(_) => Cause::RecipientNotAllowed,
        // Each `to` recipient is either suppressed or over `max_per_recipient`.
        None => Cause::RecipientSuppressed,
    })?;
    // With `ALLOWED_RECIPIENTS`, as on a staging system, note in headers whom `REDIRECT_TO` has replaced, and drop the
    // headers that the setting forbids.
    if let Some(allowed) = &config.allowed_recipients {
        let headers = &mut content.head.headers;
        if allowed.redirect_to.is_some() {
            let (_, omitted) = content
                .recipients
                .select(excluded, None)
                .ok_or(Cause::RecipientSuppressed)?;
            let redirected = Vec::from_iter(left_out.iter().copied().filter(|at| !omitted.contains(at)));
            headers.extend(redirect::headers(&content.recipients, &redirected, &recipients));
        }
        headers.retain(|name, value| allowed.admits_header(name, value));
    }
    content.recipients = recipients;
    Ok(left_out)
}

const fn cause_of(error: RenderError) -> Cause {
    match error {
        RenderError::TemplateMissing => Cause::TemplateMissing,
        RenderError::DataIncomplete => Cause::TemplateDataIncomplete,
        RenderError::DataInvalid => Cause::TemplateDataInvalid,
        RenderError::TemplateFailed => Cause::TemplateFailed,
        RenderError::SubjectInvalid => Cause::SubjectInvalid,
        RenderError::ContentEmpty => Cause::ContentEmpty,
        RenderError::ContentTooLarge => Cause::ContentTooLarge,
        RenderError::HeaderInvalid => Cause::HeaderInvalid,
        RenderError::TagsInvalid => Cause::TagsInvalid,
        RenderError::NotCarried => Cause::NotCarried,
        RenderError::UnsubscribeLinkMissing => Cause::UnsubscribeLinkMissing,
    }
}

/// Parses the attachments, and fails if one is missing. The stored text is passed by value so that its memory, possibly
/// megabytes, is freed before the request is built.
fn attachments(text: Option<String>, content: &MailContent) -> Result<Vec<Attachment>, Cause> {
    let stored = text.map_or(Ok(Vec::new()), |text| Attachment::list_from_json(&text));
    let attachments = stored.map_err(|_| Cause::AttachmentsUnreadable)?;
    if attachments.len() == content.attachments {
        Ok(attachments)
    } else {
        Err(Cause::AttachmentsMissing)
    }
}

/// The unsubscribe link, if the mail's family has one. A mail that should have the link never goes out without it.
fn unsubscribe_link(claimed: &ClaimedMail, content: &MailContent, config: &Config) -> Result<Option<String>, Cause> {
    if !claimed.family.is_some_and(|family| family.unsubscribe) {
        return Ok(None);
    }
    // `PUBLIC_URL` can be missing only if the family has been switched to shadow mode (record, but do not send) since
    // the mail was recorded. In any other mode the settings require it.
    let public_url = config.public_url.as_deref().ok_or(Cause::PublicUrlMissing)?;
    let (secret, mail) = (&config.recipient_secret, &claimed.mail);
    let token = unsubscribe::token(secret, &mail.id);
    // The link carries the language, because the content may be deleted by the time the recipient opens the page.
    let mut query = Vec::from_iter(content.locale.iter().map(|locale| format!("lang={locale}")));
    // This identifies who unsubscribes, and from which family.
    let subscription = unsubscribe::subject(secret, &mail.id, &mail.family, &mail.recipient_hash);
    query.push(format!("{}={subscription}", unsubscribe::SUBJECT_PARAMETER));
    Ok(Some(format!("{public_url}/v1/unsubscribe/{token}?{}", query.join("&"))))
}
