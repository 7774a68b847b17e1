//! Reads a bounce's reply in another provider's list, for `sealpost suppress --file`. The blame is that of an event
//! with the same reply. But a list may not say which bounces were temporary, or which of its texts are replies.

use serde::Serialize;

use super::bounce::{of_bounce, spaced};
use super::reply::Said;
use crate::mail::blame::Blame;
use crate::mail::delivery::Details;

/// What a listed reply shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The address is dead.
    Dead,
    /// The mailbox is full.
    Full,
    /// The server has refused the sender or the content.
    Sender,
    /// The refusal may pass.
    Temporary,
    /// The provider's own list has stopped the mail, so no server has seen it.
    Listed,
    /// The provider only says that the mail has bounced.
    Unstated,
    /// None of these.
    Other,
}

/// The result of reading a text of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedReply {
    /// What the text shows, if it is a reply.
    pub verdict: Verdict,
    /// Whether it has the codes of a reply. A text without them may be a person's reason for leaving.
    pub has_code: bool,
}

/// Reads one text.
pub fn of_listed(text: &str) -> ListedReply {
    let spaced = spaced(text);
    let said = Said::of(&spaced);
    let blame = of_bounce(&Details::from([("message".to_owned(), text.to_owned())]));
    let verdict = if blame.is_set_up() {
        Verdict::Sender
    } else if blame == Blame::OnProvidersList {
        Verdict::Listed
    } else if matches!(blame, Blame::NoSuchAddress | Blame::MailboxDisabled) {
        Verdict::Dead
    } else if blame == Blame::Unstated {
        Verdict::Unstated
    } else if blame == Blame::MailboxFull && said.is_final() {
        Verdict::Full
    } else if said.may_pass() {
        Verdict::Temporary
    } else {
        Verdict::Other
    };
    // A number within a sentence, as in "see ticket 451", is no reply code.
    let reply = text.split_once(';').map_or(text, |(_, after_type)| after_type);
    let begins_with_code = |text: &str| said.code != 0 && text.trim_start().starts_with(&said.code.to_string());
    ListedReply {
        verdict,
        has_code: said.status.is_some() || begins_with_code(text) || begins_with_code(reply),
    }
}
