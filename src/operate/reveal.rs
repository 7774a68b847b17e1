//! `POST /v1/intents/{id}/reveal` and `POST /v1/mails/reveal`: show an operator the recipients of one or several mails.
//! Ordinary lists contain no addresses, so this access is recorded in the operator log first.

use serde::Deserialize;

use super::handler::{Context, Failure, are_mail_ids};
use crate::db::operate::message::{reveal, reveal_mails};
use crate::http::responses::{Items, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::BounceType;
use crate::mail::recipient_results::RecipientResults;
use crate::pipeline::view::{ERASED_MAILBOX, MailView, mailbox};
use crate::ports::World;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListArguments {
    ids: Vec<String>,
    note: Option<String>,
}

/// Logs the access, and responds with the recipients of one mail.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Revealed, Failure> {
    let (world, config, id) = (context.world, context.config, context.path_parameter);
    let note = context.only_note()?;
    let attribution = context.attribution(note.as_deref())?;
    let mail = reveal(world.database(), id, &attribution).await?;
    let gone = "There is no content of such an intent, or it was removed after the retention.";
    let mail = mail.ok_or_else(|| Failure::refused(RefusalCode::NoSuchContent, gone))?;
    let unreadable = "The stored content is not what it should be.";
    let view =
        MailView::of(&mail, config).ok_or_else(|| Failure::refused(RefusalCode::ContentUnreadable, unreadable))?;
    let line = |mailboxes: Vec<String>| Some(mailboxes.join(", ")).filter(|text| !text.is_empty());
    let ([to, cc, bcc], left_out) = (view.mailboxes().map(line), line(view.left_out()));
    Ok(Revealed {
        id: id.to_owned(),
        to,
        cc,
        bcc,
        left_out,
    })
}

/// Logs the access once, and responds with the recipients and the subject of each mail.
pub(crate) async fn list(context: Context<'_, impl World>) -> Result<Items<RevealedMail>, Failure> {
    let ListArguments { ids, note } = context.request.json_body()?;
    if !are_mail_ids(&ids) {
        return Err(Failure::refused(
            RefusalCode::IdsInvalid,
            "Send 1 to 100 ids of emails.",
        ));
    }
    let attribution = context.attribution(note.as_deref())?;
    let rows = reveal_mails(context.world.database(), &ids, &attribution).await?;
    let items = rows.iter().map(|row| {
        let view = MailView::of(&row.mail, context.config);
        let [to, cc, bcc] = view.as_ref().map(MailView::mailboxes).unwrap_or_default();
        // Large template data is not loaded (`is_cut`), so the template cannot be rendered. Only a subject that the app
        // supplied itself (`app_subject`) can be shown then.
        let is_cut = row.is_cut == Some(true);
        RevealedMail {
            id: row.mail.id.clone(),
            to,
            cc,
            bcc,
            states: view
                .iter()
                .flat_map(|view| differing_states(view, &row.outcomes))
                .collect(),
            suppressions: view
                .iter()
                .flat_map(|view| suppressions(view, &row.outcomes, &row.suppressions))
                .collect(),
            left_out: view.iter().flat_map(MailView::left_out).collect(),
            subject: view.and_then(|view| if is_cut { view.app_subject() } else { view.subject() }),
        }
    });
    Ok(Items { items: items.collect() })
}

/// Returns each recipient's state, or nothing if one state is true of them all.
fn differing_states(view: &MailView<'_>, outcomes: &RecipientResults) -> Vec<MailboxState> {
    let results = view.specified_recipients().zip(&outcomes.recipients);
    let mut states = Vec::from_iter(results.map(|((_, address), result)| MailboxState {
        mailbox: mailbox(address),
        state: result.state(),
        bounce_type: result.bounce_type.map(BounceType::as_str),
        unclear: result.is_unclear,
    }));
    let first = states.first().map(|first| (first.state, first.bounce_type));
    let differ = states
        .iter()
        .any(|one| one.unclear || Some((one.state, one.bounce_type)) != first);
    // An erased person's state still counts above, because the mail's state may be theirs alone.
    states.retain(|one| one.mailbox != ERASED_MAILBOX);
    if differ { states } else { Vec::new() }
}

/// Names the recipients whose hashes have an entry, `[hash, reason]`, in `stored`.
fn suppressions(view: &MailView<'_>, outcomes: &RecipientResults, stored: &[Vec<String>]) -> Vec<SuppressedMailbox> {
    let recipients = view
        .specified_recipients()
        .zip(&outcomes.recipients)
        .filter(|(_, result)| !result.is_erased);
    Vec::from_iter(recipients.filter_map(|((_, address), result)| {
        let entry = stored.iter().find(|entry| entry.first() == Some(&result.hash))?;
        Some(SuppressedMailbox {
            mailbox: mailbox(address),
            recipient_hash: result.hash.clone(),
            reason: entry.last()?.clone(),
        })
    }))
}

responses! {
    /// A recipient who is suppressed until somebody lifts that.
    struct SuppressedMailbox {
        mailbox: String,
        recipient_hash: String,
        /// `bounced` or `complained`.
        reason: String,
    }

    /// A mail's state for one of its recipients.
    struct MailboxState {
        mailbox: String,
        state: &'static str,
        /// Why the recipient's side did not take it: `permanent`, `mailbox_full`, `transient` or `undetermined`.
        #[serde(skip_serializing_if = "Option::is_none")]
        bounce_type: Option<&'static str>,
        /// Whether a bounce, a complaint or the provider's suppression may be about this recipient or another.
        unclear: bool,
    }

    /// A mail's recipients and subject. Both are empty once its content is deleted.
    struct RevealedMail {
        id: String,
        to: Vec<String>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        cc: Vec<String>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        bcc: Vec<String>,
        /// Each recipient's state, unless one state is true of them all.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        states: Vec<MailboxState>,
        /// The recipients who are suppressed now, after a bounce or a complaint about any mail.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        suppressions: Vec<SuppressedMailbox>,
        /// The recipients to whom it was not sent.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        left_out: Vec<String>,
        /// Also null for a mail with more than 40 kB of template data.
        subject: Option<String>,
    }

    /// A mail's recipients. As in a header, several mailboxes are separated by commas.
    struct Revealed {
        id: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        to: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        cc: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        bcc: Option<String>,
        /// The recipients to whom it was not sent.
        #[serde(skip_serializing_if = "Option::is_none")]
        left_out: Option<String>,
    }
}
