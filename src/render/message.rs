//! Turns a mail's stored content into a provider-independent `Message`. It renders the template (unless the app
//! supplied ready content), applies the default sender, adds headers and tags, and validates the result.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::mail::family::Family;
use crate::mail::message::address::{self, Address, breaks_a_header};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::head::Head;
use crate::mail::message::headers::{MESSAGE_ID, UNSUBSCRIBE_HEADERS};
use crate::mail::message::ready_content::{PART_BYTES_MAX, ReadyContent};
use crate::mail::message::recipients::Recipients;
use crate::mail::message::tags;
use crate::mail::time::Millis;
use crate::render::error::RenderError;
use crate::render::{Context, plain_text, template, unsubscribe_placeholder};

/// The maximum size of a provider request, which is stored as one database value of at most 5 MB. Files in R2 do not
/// count.
pub const REQUEST_BYTES_MAX: usize = 4_800_000;

/// Gmail folds a mail under an earlier one with its subject, which hides a new link or code. It does not if they differ
/// in this header.
const OWN_THREAD_HEADER: &str = "X-Entity-Ref-ID";
/// The headers with which an app chooses a mail's thread.
const THREAD_HEADERS: [&str; 3] = [OWN_THREAD_HEADER, "In-Reply-To", "References"];

/// What this deployment adds to every mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sender {
    /// The mailbox that mails come from, such as `Northwind <post@example.com>`.
    pub from: String,
    /// The reply address; `None` leaves the field out.
    pub reply_to: Option<String>,
    /// The environment's name, such as `production`; becomes the tag `sealpost_env`.
    pub environment: String,
    /// Whether every mail has its outbox id in its `Message-ID`. The provider may replace the header on the wire, and still
    /// repeats ours in its events.
    pub message_id: bool,
    /// The default for `company` in a template's data. Changing it does not make a repeated request count as different.
    pub company: String,
}

/// The input of `compose`: a mail's content, and everything else needed to build its message.
#[derive(Clone, Copy, Debug)]
pub struct Draft<'a> {
    /// The content. Its recipients must be the ones to send to.
    pub content: &'a MailContent,
    /// The settings for the mail's family, or `None` if this deployment does not define them.
    pub family: Option<&'a Family>,
    /// The template to render if the content is template data.
    pub template: Option<&'a str>,
    /// Becomes the tag `sealpost_id`, and the `Message-ID`.
    pub outbox_id: &'a str,
    /// The unsubscribe link, if the family has one.
    pub unsubscribe: Option<&'a str>,
    /// Files that go with it.
    pub attachments: &'a [Attachment],
    /// The time for the `Date` header.
    pub date: Millis,
}

/// A checked message, which a provider only has to encode for its API.
#[derive(Clone, Debug)]
pub struct Message<'a> {
    /// The sender, with or without a display name.
    pub from: String,
    /// The recipients in `to`, `cc` and `bcc`.
    pub recipients: &'a Recipients,
    /// The reply addresses.
    pub reply_to: Vec<String>,
    /// The subject, on one line.
    pub subject: Cow<'a, str>,
    /// A whole HTML document. At least one of `html` and `text` is set.
    pub html: Option<Cow<'a, str>>,
    /// Plain text.
    pub text: Option<Cow<'a, str>>,
    /// The caller's headers, those of the unsubscribe link, and `OWN_THREAD_HEADER`.
    pub headers: BTreeMap<&'a str, Cow<'a, str>>,
    /// Our `Message-ID`, with the mail's id and environment. `None` if it is turned off or the app set its own.
    pub message_id: Option<String>,
    /// The caller's tags, and two of ours that name the mail and the environment.
    pub tags: Vec<tags::Tag>,
    /// The mail's id.
    pub outbox_id: &'a str,
    /// The environment that sends it.
    pub environment: &'a str,
    /// Files that go with it.
    pub attachments: &'a [Attachment],
    /// The time for the `Date` header.
    pub date: Millis,
}

/// Composes a message. The same draft always gives the same message: the clock, randomness and hash order have no effect.
///
/// # Errors
/// [`RenderError`]. Retrying with the same draft and templates gives the same error.
pub fn compose<'a>(sender: &'a Sender, draft: &Draft<'a>) -> Result<Message<'a>, RenderError> {
    // Every field is named, so that a new one cannot be overlooked here.
    let MailContent {
        recipients,
        head: head @ Head {
            headers: app_headers,
            from: _,
            reply_to: _,
        },
        subject,
        body,
        tags,
        tag_spelling,
        attachments: _,
        key: _,
        // Only a template sees these.
        time_zone: _,
        locale: _,
        secret: _,
    } = draft.content;
    let (subject, html, text) = match body {
        Body::Data(data) => {
            let context = Context {
                unsubscribe_url: draft.unsubscribe,
                ..Context::of(draft.content, draft.family, &sender.company)
            };
            let name = draft.template.ok_or(RenderError::TemplateMissing)?;
            let rendered =
                template::fill(name, &draft.content.template_data(data), &context).map_err(|invalid| invalid.error)?;
            // In a stored request, a string that begins with NUL would be read as a reference to a file in R2.
            if rendered.html.starts_with('\0') || rendered.text.starts_with('\0') {
                return Err(RenderError::DataInvalid);
            }
            (
                // A subject in the app's request overrides the template's.
                subject.as_deref().map_or(Cow::Owned(rendered.subject), Cow::Borrowed),
                Some(rendered.html).filter(|html| !html.is_empty()).map(Cow::Owned),
                Some(rendered.text).filter(|text| !text.is_empty()).map(Cow::Owned),
            )
        }
        Body::Ready(content) => {
            let ReadyContent { subject, html, text } = &**content;
            check_content(subject, html.as_deref(), text.as_deref())?;
            // Its family may have had a link when the mail was recorded.
            if unsubscribe_placeholder::unfilled(draft.content, draft.unsubscribe.is_some()).is_some() {
                return Err(RenderError::UnsubscribeLinkMissing);
            }
            let link = draft.unsubscribe.unwrap_or_default();
            let [html, text] = [html, text].map(|part| Some(unsubscribe_placeholder::fill(part.as_ref()?, link)));
            (Cow::from(subject), html, text)
        }
    };
    let (from, reply_to) = sender.mailboxes(draft.family, head);
    let has_own_id = app_headers.keys().any(|name| name.eq_ignore_ascii_case(MESSAGE_ID));
    let is_awaited = draft
        .family
        .is_some_and(|family| family.urgent || family.sensitive == Some(true) || family.requested)
        || !draft.content.secrets().is_empty();
    let message = Message {
        message_id: (sender.message_id && !has_own_id).then(|| message_id(draft.outbox_id, &sender.environment, &from)),
        from,
        recipients,
        reply_to,
        subject,
        html,
        text,
        headers: headers(app_headers, draft.unsubscribe, is_awaited.then_some(draft.outbox_id)),
        tags: tags::assemble(&sender.environment, draft.outbox_id, tags, *tag_spelling)
            .map_err(|_| RenderError::TagsInvalid)?,
        outbox_id: draft.outbox_id,
        environment: &sender.environment,
        attachments: draft.attachments,
        date: draft.date,
    };
    check_headers(&message)?;
    Ok(message)
}

impl Message<'_> {
    /// Returns a copy with a text part generated from the HTML. Returns `None` if there already is a text part, or the
    /// HTML has no text.
    pub fn with_text_part(&self) -> Option<Self> {
        if self.text.as_deref().is_some_and(|text| !text.trim().is_empty()) {
            return None;
        }
        let text = plain_text::of_html(self.html.as_deref()?);
        (!text.trim().is_empty()).then(|| Self {
            text: Some(text.into()),
            ..self.clone()
        })
    }
}

impl Sender {
    /// Returns the sender and reply addresses: the mail's own, or else its family's, or else the deployment's.
    pub fn mailboxes(&self, family: Option<&Family>, head: &Head) -> (String, Vec<String>) {
        let mailbox = |text: &str| address::parse(text).ok().map(|address| address.mailbox());
        let from = head
            .from
            .as_ref()
            .map(Address::mailbox)
            .or_else(|| mailbox(family?.from?));
        let mut reply_to: Vec<_> = match family {
            Some(family) if head.reply_to.is_empty() => family.reply_to.iter().copied().filter_map(mailbox).collect(),
            _ => head.reply_to.iter().map(Address::mailbox).collect(),
        };
        if reply_to.is_empty() {
            reply_to.extend(self.reply_to.clone());
        }
        (from.unwrap_or_else(|| self.from.clone()), reply_to)
    }
}

/// Validates content that the app supplied instead of template data: its subject, and the presence and size of a body.
fn check_content(subject: &str, html: Option<&str>, text: Option<&str>) -> Result<(), RenderError> {
    template::check_subject(subject)?;
    let (html, text) = (html.unwrap_or_default(), text.unwrap_or_default());
    if html.is_empty() && text.is_empty() {
        return Err(RenderError::ContentEmpty);
    }
    if html.len().max(text.len()) > PART_BYTES_MAX {
        return Err(RenderError::ContentTooLarge);
    }
    Ok(())
}

/// Merges the app's headers with the unsubscribe headers. Ours win a conflict, which can arise if the family enabled
/// `unsubscribe` after the mail was recorded.
///
/// A mail with a `unique_id` gets a thread of its own, unless the app has said where it belongs.
fn headers<'a>(
    custom_headers: &'a BTreeMap<String, String>,
    link: Option<&str>,
    unique_id: Option<&'a str>,
) -> BTreeMap<&'a str, Cow<'a, str>> {
    let mut all = BTreeMap::new();
    for (name, value) in custom_headers {
        all.insert(name.as_str(), Cow::from(value));
    }
    let is_threaded = |name: &&str| THREAD_HEADERS.iter().any(|known| known.eq_ignore_ascii_case(name));
    if let Some(id) = unique_id.filter(|_| !all.keys().any(is_threaded)) {
        all.insert(OWN_THREAD_HEADER, id.into());
    }
    if let Some(link) = link {
        all.retain(|name: &&str, _| !UNSUBSCRIBE_HEADERS.iter().any(|ours| ours.eq_ignore_ascii_case(name)));
        // RFC 8058, section 3.1: with both headers, mail clients show a one-click unsubscribe button.
        all.insert("List-Unsubscribe", format!("<{link}>").into());
        all.insert("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".into());
    }
    all
}

/// Builds the `Message-ID` at the sender's domain.
///
/// It includes the environment, because staging's database may be a copy of production's, with the same ids. `from` is
/// a checked mailbox, so its last `@` is followed by an ASCII domain and perhaps a closing bracket.
pub(crate) fn message_id(outbox_id: &str, environment: &str, from: &str) -> String {
    let domain = from.rsplit_once('@').map_or(from, |(_, domain)| domain);
    format!("<{outbox_id}.{environment}@{}>", domain.trim_end_matches('>'))
}

/// A last guard against header injection. The same errors are normally rejected when the app submits the mail.
fn check_headers(message: &Message<'_>) -> Result<(), RenderError> {
    // The subject has a check of its own, and the rest is in no header.
    let Message {
        from,
        recipients,
        reply_to,
        headers,
        message_id,
        attachments,
        subject: _,
        html: _,
        text: _,
        tags: _,
        outbox_id: _,
        environment: _,
        date: _,
    } = message;
    let named = headers.iter().flat_map(|(name, value)| [*name, value.as_ref()]);
    let addresses = recipients
        .iter()
        .flat_map(|(_, address)| [Some(&address.email), address.name.as_ref()]);
    let has_line_break = core::iter::once(from.as_str())
        .chain(addresses.flatten().chain(reply_to).map(String::as_str))
        .chain(message_id.as_deref())
        .chain(named)
        .any(|line| line.contains(breaks_a_header));
    // A header's name ends at its colon: one inside would make the rest of the name its value.
    let is_name = |name: &&str| !name.is_empty() && !name.contains(':');
    if has_line_break || from.is_empty() || recipients.first().email.is_empty() || !headers.keys().all(is_name) {
        return Err(RenderError::HeaderInvalid);
    }
    for file in *attachments {
        let lines = [
            Some(file.file_name.as_str()),
            file.content_type.as_deref(),
            file.content_id.as_deref(),
            file.content.url(),
        ];
        if lines
            .iter()
            .flatten()
            .any(|line| line.is_empty() || line.contains(breaks_a_header))
        {
            return Err(RenderError::HeaderInvalid);
        }
    }
    Ok(())
}
