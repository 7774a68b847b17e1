//! `POST /v1/intents/{id}/reveal`: shows a mail's recipient. It is the only place where an operator sees an address, and the
//! operator log records it first.

use serde::Deserialize;

use super::handler::{Context, Failure};
use crate::db::operate::reveal::reveal;
use crate::http::answers::answers;
use crate::http::lists::note;
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address::Address;
use crate::mail::message::letter::Letter;
use crate::mail::message::recipients::Role;
use crate::ports::{Clock as _, World};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RevealArguments {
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

answers! {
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
