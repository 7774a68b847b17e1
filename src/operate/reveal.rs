//! `POST /v1/intents/{id}/reveal` and `POST /v1/mails/reveal`: show who mails are for. The operator log records it first.

use serde::Deserialize;

use super::handler::{Context, Failure};
use super::wording::wording;
use crate::db::operate::reveal::{reveal, reveal_mails};
use crate::http::answers::{Items, answers};
use crate::http::lists::note;
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::message::address::{Address, without_needless_quotes};
use crate::mail::message::letter::Letter;
use crate::mail::message::recipients::Role;
use crate::ports::{Clock as _, World};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RevealArguments {
    pub(super) note: Option<String>,
}

/// The most mails of one request: a page of any list.
const IDS_MAX: usize = 100;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListArguments {
    ids: Vec<String>,
    note: Option<String>,
}

/// Logs the access, and answers with the recipient.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, value: id, .. } = context;
    let arguments: RevealArguments = context.request.json_body()?;
    let note = note(arguments.note)?;
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let letter = reveal(world.database(), id, &attribution).await?;
    Ok(match letter.as_deref().map(Letter::from_json) {
        Some(Ok(letter)) => {
            let [to, cc, bcc] = [Role::To, Role::Cc, Role::Bcc].map(|role| {
                let mailboxes: Vec<_> = letter.recipients.of(role).map(Address::mailbox).collect();
                Some(mailboxes.join(", ")).filter(|text| !text.is_empty())
            });
            Response::json(200, Revealed { id, to, cc, bcc })
        }
        Some(Err(_)) => Response::problem(
            RefusalCode::LetterUnreadable,
            "The stored letter is not what it should be.",
        ),
        None => Response::problem(
            RefusalCode::NoSuchLetter,
            "There is no letter of such an intent, or it was removed after the retention.",
        ),
    })
}

/// Logs the access once, and answers with the recipients and the subject of each mail.
pub(crate) async fn list<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, config, .. } = context;
    let ListArguments { ids, note: text } = context.request.json_body()?;
    if !(1..=IDS_MAX).contains(&ids.len()) || !ids.iter().all(|id| is_outbox_id(id)) {
        return Ok(Response::problem(
            RefusalCode::IdsInvalid,
            "Send 1 to 100 ids of mails.",
        ));
    }
    let note = note(text)?;
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let rows = reveal_mails(world.database(), &ids, &attribution).await?;
    let items = rows.iter().map(|row| {
        let letter = row.letter.as_deref().and_then(|json| Letter::from_json(json).ok());
        let template = row.template.as_deref().filter(|_| row.is_cut != Some(true));
        let subject = |letter| wording(&row.id, template, letter, config)?.subject;
        RevealedMail {
            id: &row.id,
            to: letter.iter().flat_map(|letter| mailboxes(letter, Role::To)).collect(),
            subject: letter.as_ref().and_then(subject),
        }
    });
    Ok(Response::json(200, Items { items: items.collect() }))
}

/// The recipients in one field, as people write them.
pub(super) fn mailboxes(letter: &Letter, role: Role) -> Vec<String> {
    let mailboxes = letter.recipients.of(role).map(Address::mailbox);
    mailboxes.map(without_needless_quotes).collect()
}

answers! {
    /// Who a mail is for and what it is about. Both are empty once its text is gone.
    struct RevealedMail<'a> {
        id: &'a str,
        to: Vec<String>,
        /// Also null for a mail with more than 40 kB of template data.
        subject: Option<String>,
    }

    /// Who a mail is for. As in a header, several mailboxes are separated by commas.
    struct Revealed<'a> {
        id: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        to: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        cc: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        bcc: Option<String>,
    }
}
