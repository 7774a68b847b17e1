//! Writes the changes of state that the consumer has decided on, guarded by its claim.

use serde::Serialize;

use super::mail_states::{self, MailState};
use crate::db::query::json;
use crate::db::transaction::{Handle, TransactionBuilder};
use crate::mail::attempt::{GivesUp, Outcome, Refusals};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// The next state of a claimed mail, and the outcome of its attempt.
#[derive(Clone, Debug, Serialize)]
pub struct Change {
    /// The mail.
    pub id: String,
    /// The attempt to close, if one was planned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attempt: Option<String>,
    /// How it ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<Outcome>,
    /// The provider's HTTP status, where one arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub http_status: Option<u16>,
    /// The provider's own words, where it did not take the mail, or not for everybody.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<Reply>,
    /// The proof that the provider has accepted the mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message_id: Option<String>,
    /// The mail's next state.
    pub status: Status,
    /// Why; a code of ours.
    pub cause: &'static str,
    /// What went wrong, where something did; a code of ours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<&'static str>,
    /// For `dead_letter`: whose fault it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dead_class: Option<&'static str>,
    /// For `retry`: when (Unix ms).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_attempt_at: Option<i64>,
    /// For `retry`: when the relay looks (Unix ms); later than the above where the queue still holds a message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relay_at: Option<i64>,
    /// True if this counts as a try against the family's limit.
    pub counts_as_try: bool,
    /// The version of the template that could not be rendered; a later one is tried again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub template_version: Option<&'static str>,
    /// Why the frozen request of the mail is given up, where it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gives_up: Option<GivesUp>,
    /// All refusals of the mail, if this is one more.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusals: Option<Vec<Refusals>>,
    /// Where the request is given up: the positions of the recipients that the next one leaves out. Otherwise those of
    /// all who did not get it, if the provider has refused any.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub leaves_out: Vec<usize>,
    /// The recipients whom the provider has refused one by one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bounces: Vec<Bounce>,
    /// Whether the response proves that no earlier attempt of the request was accepted.
    #[serde(skip)]
    pub rules_out: bool,
}

/// A mail server's refusal of one recipient.
#[derive(Clone, Debug, Serialize)]
pub struct Bounce {
    /// The recipient.
    pub hash: String,
    /// Whether the server says that they do not exist.
    pub is_unknown: bool,
    /// Its words.
    pub reply: Reply,
}

/// A provider's words. `Debug` does not show them, because they may quote the mail.
#[derive(Clone, Serialize)]
pub struct Reply(String);

impl Reply {
    /// Characters that are kept.
    const CHARS_MAX: usize = 2_000;

    /// The beginning of a text.
    pub fn of(text: &str) -> Self {
        Self(
            text.chars()
                .filter(|content| *content != '\0')
                .take(Self::CHARS_MAX)
                .collect(),
        )
    }
}

impl core::fmt::Debug for Reply {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Reply(..)")
    }
}

/// Adds the statements that write these changes, and returns the handle of the mails' new states; `None` without
/// changes. They come first in their transaction. Each statement gets only the changes that concern it, and is left out
/// if there are none.
///
/// Repeatable: an attempt is closed once by its own id, a message id is written only where there is none, every other
/// change names the claim, and the states are read afresh.
pub(in crate::db) fn add(
    transaction: &mut TransactionBuilder,
    token: &str,
    now: Millis,
    changes: &[Change],
) -> Option<Handle<MailState>> {
    let those = |is_meant: fn(&Change) -> bool| {
        let meant: Vec<&Change> = changes.iter().filter(|change| is_meant(change)).collect();
        (!meant.is_empty()).then(|| json(&meant))
    };
    let all = those(|_| true)?;
    let accepted = those(|change| change.outcome == Some(Outcome::Accepted));
    // First: closing an attempt rewrites its mail, and a mail that is still open has more indexes to write.
    if let Some(accepted) = &accepted {
        transaction.add(query!("consume/accept", changes = accepted, now = now));
    }
    if let Some(partly) = those(|change| change.gives_up.is_none() && !change.leaves_out.is_empty()) {
        transaction.add(query!("consume/leave_out", changes = partly));
    }
    if let Some(refused) = those(|change| !change.bounces.is_empty()) {
        transaction.add(query!("consume/suppress", changes = &refused, now = now));
        transaction.add_all(crate::db::provider_events::events::bounced_in(&refused, now));
    }
    transaction.add(query!("consume/close_attempts", changes = &all, now = now));
    if let Some(accepted) = &accepted {
        transaction.add(query!("consume/accept_conflict", changes = accepted, now = now));
        transaction.add(query!("consume/second_mail", changes = accepted, now = now));
    }
    if let Some(refused) = those(|change| change.rules_out) {
        transaction.add(query!("consume/rule_out", changes = refused, token = token, now = now));
    }
    if let Some(others) = those(|change| change.outcome != Some(Outcome::Accepted)) {
        transaction.add(query!(
            "consume/change",
            changes = others,
            without_backoff = json(&Wait::causes(|entry| !entry.backs_off)),
            token = token,
            now = now
        ));
    }
    if let Some(given_up) = those(|change| change.gives_up.is_some()) {
        transaction.add(query!("consume/give_up", changes = given_up, now = now));
    }
    if let Some(ended) = those(|change| matches!(change.status, Status::Unknown | Status::Failed)) {
        transaction.add(query!("consume/erase_finished", changes = ended));
    }
    let ids: Vec<&str> = changes.iter().map(|change| change.id.as_str()).collect();
    let states = transaction.fetch(mail_states::of(&ids, token, now));
    if let Some(accepted) = &accepted {
        transaction.add_all(crate::db::provider_events::events::joined_by(accepted, now));
    }
    Some(states)
}
