//! `POST /v1/intents/{id}/message`: shows an operator a mail's addresses, text, attachment names and timeline, with
//! one-time codes hidden. The access is recorded in the operator log first.

use std::collections::BTreeMap;

use serde::Serialize;

use super::handler::{Context, Failure, no_such_intent, time};
use super::send_again::CanSendAgain;
use super::timeline::{Timeline, timeline};
use crate::db::operate::message::{FileRow, ReportRow, message};
use crate::db::stored_mail::StoredMail;
use crate::http::responses::{Time, responses};
use crate::mail::blame::Blame;
use crate::mail::delivery::Details;
use crate::mail::family::HiddenFrom;
use crate::pipeline::view::{MailView, ShownHead, Wording, mailbox};
use crate::ports::World;

/// Where the shown text comes from, or why there is none.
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
    /// No operator may read it: its family is or was sensitive, is gone, or is `emails` and has not been opened.
    Sensitive,
}

impl TextSource {
    fn of(mail: &StoredMail, view: Option<&MailView<'_>>, wording: &Wording) -> Self {
        match view {
            None if mail.content.is_none() => Self::Gone,
            None => Self::Unreadable,
            Some(view) if view.is_withheld() => Self::Sensitive,
            Some(_) if wording.html.is_none() && wording.text.is_none() => Self::Unreadable,
            Some(_) if mail.template.is_none() => Self::Stored,
            Some(view) if view.has_template_changed() => Self::TemplateChanged,
            Some(_) => Self::Rendered,
        }
    }

    fn notice(self, hidden_from: Option<HiddenFrom>) -> Option<&'static str> {
        match self {
            Self::Stored | Self::Rendered => None,
            Self::TemplateChanged => Some(
                "The template has changed since this email was written. This is today's template with the email's data, so the words may differ.",
            ),
            Self::Sensitive if hidden_from == Some(HiddenFrom::Operators) => Some(
                "Subject, text, files and tags are hidden from operators, because an email from Resend's API may have a sign-in link. To show later ones, set sensitive = false under [family.emails] in families.toml. On the local stack, the inbox shows every email whole.",
            ),
            Self::Sensitive => Some(
                "Subject, text, files and tags are hidden from everybody: this email's family is or was sensitive, or the project no longer has it.",
            ),
            Self::Gone => Some(
                "The text and the addresses are not stored: the email is past its retention, its recipient was forgotten, another system sent it, or it was a refused row that the app canceled.",
            ),
            Self::Unreadable => Some(
                "The text cannot be shown: its template is gone or no longer fits the email's data, or the stored email is damaged.",
            ),
        }
    }
}

/// Logs the access, and responds with the mail.
///
/// The default sender, `REDIRECT_TO` and `company` are shown as they are set now.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<ShownMessage, Failure> {
    let Context { world, config, .. } = context;
    let id = context.mail_id()?;
    let note = context.only_note()?;
    let attribution = context.attribution(note.as_deref())?;
    // One transaction logs the access and reads everything. `reports` are the provider's messages, newest first.
    let (mail, files, reports, history) = message(world.database(), id, &attribution)
        .await?
        .ok_or_else(no_such_intent)?;
    let can_send_again = CanSendAgain::of(world, config, &mail, attribution.now);
    let obstacle = if let CanSendAgain::No(why) = can_send_again {
        Some(why)
    } else {
        None
    };
    let mail = mail.stored;
    // `MailView` parses the stored content and masks its secrets; it is `None` if the content is deleted or unreadable.
    // Its `wording` is the rendered subject, HTML and text.
    let view = MailView::of(&mail, config);
    let view = view.as_ref();
    let wording = view.map(MailView::wording).unwrap_or_default();
    let content = TextSource::of(&mail, view, &wording);
    let ShownHead {
        from,
        reply_to,
        // The response has no field for custom headers.
        headers: _,
    } = view.map(MailView::head).unwrap_or_default();
    let [to, cc, bcc] = view.map(MailView::mailboxes).unwrap_or_default();
    let mut history = timeline(&history, config);
    // The timeline identifies recipients only by hash, so add their addresses. Both lists are in the same order.
    for (recipient, (_, address)) in history
        .recipients
        .iter_mut()
        .zip(view.into_iter().flat_map(MailView::specified_recipients))
    {
        recipient.address = Some(mailbox(address));
    }
    Ok(ShownMessage {
        history,
        content,
        notice: content.notice(view.and_then(MailView::hidden_from)),
        from: view.map(|_| from),
        to,
        cc,
        bcc,
        left_out: view.map(MailView::left_out).unwrap_or_default(),
        reply_to,
        subject: wording.subject,
        html: wording.html,
        text: wording.text,
        hidden: view.map(MailView::secret_names).unwrap_or_default(),
        files: files.iter().map(|row| file(row, view)).collect(),
        tags: view.map(MailView::tags).unwrap_or_default(),
        reports: reports.into_iter().rev().filter_map(|row| report(row, view?)).collect(),
        send_again: MaySendAgain {
            possible: obstacle.is_none(),
            to_another_address: can_send_again == CanSendAgain::ToAnybody,
            why: obstacle,
        },
    })
}

/// Extracts the provider's own message from an attempt or event, with secrets hidden; `None` if there is no text.
fn report(row: ReportRow, view: &MailView<'_>) -> Option<Report> {
    let details: Details = serde_json::from_str(row.details.as_deref().unwrap_or("{}")).ok()?;
    // An attempt's message is in `reply`. An event's is in one of these fields of its details.
    let event_messages = ["diagnosticCode", "message", "reason"]
        .iter()
        .filter_map(|name| details.get(*name));
    let mut lines = Vec::from_iter(row.reply.iter().chain(event_messages).map(|line| line.trim()));
    lines.retain(|line| !line.is_empty());
    lines.dedup();
    (!lines.is_empty()).then(|| Report {
        at: time(row.at),
        about: row.kind,
        provider: row.provider,
        text: view.hide_in_report(&lines.join("\n")),
        fault: row.fault.map(Blame::fault),
        explanation: row.fault.and_then(Blame::explanation),
    })
}

fn file(row: &FileRow, view: Option<&MailView<'_>>) -> ShownFile {
    ShownFile {
        position: row.position,
        can_be_downloaded: row.bytes().is_some() && view.is_some_and(|view| !view.has_secrets()),
        name: view.map(|view| view.mask(&row.name)).unwrap_or_default(),
        content_type: view
            .filter(|view| !view.is_withheld())
            .and_then(|view| Some(view.mask(row.content_type.as_ref()?))),
        bytes: row.bytes(),
        inline: row.inline,
    }
}

responses! {
    /// A file of a mail, without its content.
    struct ShownFile {
        position: usize,
        /// False for a file that the provider fetches, and in a mail with one-time codes or links.
        can_be_downloaded: bool,
        /// Empty if the mail's content cannot be read.
        name: String,
        content_type: Option<String>,
        /// Null for a file that the provider fetches.
        bytes: Option<i64>,
        inline: bool,
    }

    /// The provider's or receiving server's own message. Show it as text only.
    struct Report {
        at: Time,
        /// `attempt` for the response to an attempt, or else the type of the provider's event, such as `bounced`.
        about: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        provider: Option<String>,
        text: String,
        /// For a refusal or a bounce, whom it blames: `address`, `set_up` or `unclear`. An outage, a limit, and a refusal
        /// of the account or the sender have none.
        #[serde(skip_serializing_if = "Option::is_none")]
        fault: Option<&'static str>,
        /// What it objects to, for a person.
        #[serde(skip_serializing_if = "Option::is_none")]
        explanation: Option<&'static str>,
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
    struct ShownMessage {
        #[serde(flatten)]
        history: Timeline,
        content: TextSource,
        /// A readable explanation of `content`.
        notice: Option<&'static str>,
        from: Option<String>,
        to: Vec<String>,
        cc: Vec<String>,
        bcc: Vec<String>,
        /// The recipients to whom it was not sent.
        left_out: Vec<String>,
        reply_to: Vec<String>,
        subject: Option<String>,
        /// The sender's markup as it is. Show it only in a sandbox.
        html: Option<String>,
        text: Option<String>,
        /// The names of the secrets that are hidden.
        hidden: Vec<String>,
        files: Vec<ShownFile>,
        tags: BTreeMap<String, String>,
        /// The oldest first.
        reports: Vec<Report>,
        send_again: MaySendAgain,
    }
}
