//! `POST /v1/intents/{id}/message`: the mail itself, with its files' names and its timeline. The operator log records it first.

use serde::Serialize;

use super::handler::{Context, Failure};
use super::reveal::{RevealArguments, mailboxes};
use super::send_again::sendable;
use super::story::{intent_id, no_such_intent};
use super::timeline::{Timeline, timeline};
use super::wording::wording;
use crate::config::Config;
use crate::db::operate::message::{FileRow, Original, message};
use crate::http::answers::answers;
use crate::http::lists::note;
use crate::http::message::Response;
use crate::mail::message::address::without_needless_quotes;
use crate::mail::message::letter::Letter;
use crate::mail::message::recipients::Role;
use crate::ports::{Clock as _, World};
use crate::render::message::senders;

/// Where the text of an answer is from.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub(crate) enum TextSource {
    /// The app sent this very text.
    Stored,
    /// It is rendered from the template that the mail went out with, or would go out with.
    Rendered,
    /// It is rendered from today's template, and the mail had another.
    TemplateChanged,
    /// It was removed after the retention, or on request.
    Gone,
    /// This version cannot read or render it.
    Unreadable,
}

impl TextSource {
    fn of(mail: &Original, is_read: bool, config: &Config) -> Self {
        match (&mail.letter, &mail.template, mail.template_version.as_deref()) {
            (None, ..) => Self::Gone,
            _ if !is_read => Self::Unreadable,
            (_, None, _) => Self::Stored,
            (_, Some(name), Some(then)) if config.policy.version_of(name) != Some(then) => Self::TemplateChanged,
            (_, Some(_), _) => Self::Rendered,
        }
    }

    const fn notice(self) -> Option<&'static str> {
        match self {
            Self::Stored | Self::Rendered => None,
            Self::TemplateChanged => Some(
                "The template has changed since this mail was written. This is today's template with the mail's data, so the words may differ.",
            ),
            Self::Gone => Some(
                "The text and the addresses are not stored: the mail is past its retention, its recipient was forgotten, or another system sent it.",
            ),
            Self::Unreadable => Some(
                "The text cannot be shown: its template is gone or no longer fits the mail's data, or the stored mail is damaged.",
            ),
        }
    }
}

/// Logs the access, and answers with the mail.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, config, .. } = context;
    let id = intent_id(context.value)?;
    let arguments: RevealArguments = context.request.json_body()?;
    let (note, now) = (note(arguments.note)?, world.clock().now());
    let attribution = context.operator.attribution(note.as_deref(), now);
    let Some((mail, files, course)) = message(world.database(), id, &attribution).await? else {
        return Ok(no_such_intent());
    };
    let again = sendable(world, config, &mail, now).map(|(_, letter)| letter.secret.is_empty());
    let letter = mail.letter.as_deref().and_then(|json| Letter::from_json(json).ok());
    let letter = letter.as_ref();
    let wording = letter.and_then(|letter| wording(id, mail.template.as_deref(), letter, config));
    let content = TextSource::of(&mail, wording.is_some(), config);
    let wording = wording.unwrap_or_default();
    let (from, reply_to) = letter.map(|letter| sender(letter, &mail.family, config)).unzip();
    let [to, cc, bcc] =
        [Role::To, Role::Cc, Role::Bcc].map(|role| letter.map(|letter| mailboxes(letter, role)).unwrap_or_default());
    Ok(Response::json(
        200,
        ShownMessage {
            course: timeline(&course, config),
            content,
            notice: content.notice(),
            from,
            to,
            cc,
            bcc,
            reply_to: reply_to.unwrap_or_default(),
            subject: wording.subject,
            html: wording.html,
            text: wording.text,
            hidden: letter.iter().flat_map(|letter| letter.secret.keys().cloned()).collect(),
            files: files.iter().map(file).collect(),
            send_again: MaySendAgain {
                possible: again.is_ok(),
                to_another_address: again == Ok(true),
                why: again.err().map(|(_, why)| why),
            },
        },
    ))
}

/// The sender and the reply addresses. Where the letter names none, they are those of today's settings.
fn sender(letter: &Letter, family: &str, config: &Config) -> (String, Vec<String>) {
    let (from, mut reply_to) = senders(config.policy.family(family), &letter.head);
    if reply_to.is_empty() {
        reply_to.extend(config.sender.reply_to.clone());
    }
    (
        without_needless_quotes(from.unwrap_or_else(|| config.sender.from.clone())),
        reply_to.into_iter().map(without_needless_quotes).collect(),
    )
}

fn file(row: &FileRow) -> ShownFile<'_> {
    ShownFile {
        name: &row.name,
        content_type: row.content_type.as_deref(),
        bytes: row.bytes,
        inline: row.inline,
    }
}

answers! {
    /// A file of a mail, without its content.
    struct ShownFile<'a> {
        name: &'a str,
        content_type: Option<&'a str>,
        /// Null for a file that the provider fetches.
        bytes: Option<i64>,
        inline: bool,
    }

    /// Whether the mail can be sent again, if its recipient is not suppressed.
    struct MaySendAgain {
        possible: bool,
        /// One-time codes and links go to no other address.
        to_another_address: bool,
        /// Why it is not possible, for a person.
        why: Option<&'static str>,
    }

    /// A mail with its text, in which the values of `secret` are hidden.
    struct ShownMessage<'a> {
        #[serde(flatten)]
        course: Timeline<'a>,
        content: TextSource,
        /// What a person has to know about `content`.
        notice: Option<&'static str>,
        from: Option<String>,
        to: Vec<String>,
        cc: Vec<String>,
        bcc: Vec<String>,
        reply_to: Vec<String>,
        subject: Option<String>,
        /// The sender's markup as it is. Show it only in a sandbox.
        html: Option<String>,
        text: Option<String>,
        /// The names of the secrets that are hidden.
        hidden: Vec<String>,
        files: Vec<ShownFile<'a>>,
        send_again: MaySendAgain,
    }
}
