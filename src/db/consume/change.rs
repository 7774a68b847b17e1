//! Saves a queue consumer's results. The consumer has claimed some mails, and opened an *attempt* (the record of one
//! provider call) for each that it tried to send. This file closes each attempt by storing its outcome, and writes each
//! mail's new state, such as `sent` or `retry`.

use core::time::Duration;
use std::collections::BTreeMap;

use serde::Serialize;

use super::mail_states::{self, MailState};
use crate::db::provider_events::events::{match_early_events, record_left_out, record_smtp_bounces};
use crate::db::query::json;
use crate::db::transaction::{Handle, TransactionBuilder};
use crate::mail::attempt::{DiscardReason, Outcome, Refusals};
use crate::mail::blame::Blame;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::wait::{Entry, Wait};

/// The next state of a claimed mail, and the outcome of its attempt.
#[derive(Clone, Serialize)]
pub struct Change {
    /// The mail.
    pub id: String,
    /// The id of the attempt to close. No such attempt exists if the mail was delayed or stopped before one was opened.
    pub attempt: String,
    /// How the attempt ended.
    pub outcome: Outcome,
    /// The provider's HTTP status, where one arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub http_status: Option<u16>,
    /// The provider's error text, if it refused the mail or some of its recipients.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<Reply>,
    /// Who is to blame for that, if the response was about this mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<Blame>,
    /// The provider's id for the mail, which proves that it was accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message_id: Option<String>,
    /// The mail's next state.
    pub status: Status,
    /// The code that explains the new state.
    pub cause: &'static str,
    /// Sealpost's error code, if something failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<&'static str>,
    /// For `dead_letter` (given up until an operator acts): whose fault it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dead_class: Option<&'static str>,
    /// For `retry`: when the mail is due again (Unix ms).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_attempt_at: Option<i64>,
    /// For `retry`: when the relay queues the mail again (Unix ms). This is later than `next_attempt_at` if the queue
    /// still holds a message for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relay_at: Option<i64>,
    /// For `retry`: the scopes of the pauses whose end wakes the mail, each with whether its pause is partial.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub held_by: BTreeMap<String, bool>,
    /// The wait that an ambiguous response has asked for, or zero.
    #[serde(skip)]
    pub requested_wait: Duration,
    /// Whether the attempt counts towards the family's `retry_limit`.
    pub counts_as_attempt: bool,
    /// The template version that failed to render. The mail is retried once another version is deployed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub template_version: Option<&'static str>,
    /// If set, the mail's stored provider request is discarded for this reason, and a later attempt builds a new one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discards_request: Option<DiscardReason>,
    /// For each provider, how often it has refused this mail. Set only if this attempt added a refusal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusals: Option<Vec<Refusals>>,
    /// For `retry`: the recipients whom the new request omits, as indexes into `to`, `cc` and `bcc` concatenated.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub omitted_from_retry: Vec<usize>,
    /// If the provider refused some recipients, but accepted or may have accepted the mail for the rest: the indexes of
    /// everyone who did not get it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unreached_recipients: Vec<usize>,
    /// The recipients whom the provider has refused one by one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bounces: Vec<Bounce>,
    /// Whether the response proves that no earlier attempt was accepted either. For example, the first attempt times
    /// out, and the second is refused as malformed. Both sent the same bytes, so the mail was certainly not sent.
    #[serde(skip)]
    pub proves_unsent: bool,
    /// Whether the request leaves out any recipient.
    #[serde(skip)]
    pub leaves_out: bool,
}

/// A mail server's refusal of one recipient.
#[derive(Clone, Serialize)]
pub struct Bounce {
    /// The hash of the recipient's address.
    pub hash: String,
    /// Whether the server reports that the address does not exist.
    pub is_unknown: bool,
    /// Whom its reply blames.
    pub fault: Blame,
    /// The server's error text.
    pub reply: Reply,
}

/// A provider's error text. It has no `Debug`, because it may quote the mail.
#[derive(Clone, Serialize)]
pub struct Reply(String);

impl Reply {
    /// Characters that are kept.
    const CHARS_MAX: usize = 2_000;

    /// Truncates the text and removes NUL characters.
    pub fn of(text: &str) -> Self {
        Self(
            text.chars()
                .filter(|character| *character != '\0')
                .take(Self::CHARS_MAX)
                .collect(),
        )
    }
}

/// Adds the statements that write these changes, which must come first in their transaction. Returns a handle for
/// reading the mails' new states, or `None` if `changes` is empty.
///
/// `token` identifies the consumer's claim on the mails. Each statement gets only the changes that concern it, and is
/// left out if there are none.
///
/// The SQL is safe to repeat: an attempt is closed only once, a message id is written only if there is none, every
/// other change requires the claim's token, and the states are read afresh.
pub(in crate::db) fn add(
    transaction: &mut TransactionBuilder,
    token: &str,
    now: Millis,
    changes: &[Change],
) -> Option<Handle<MailState>> {
    // Returns the matching changes as JSON, or `None` if there are none.
    let matching = |is_selected: fn(&Change) -> bool| {
        let selected: Vec<&Change> = changes.iter().filter(|change| is_selected(change)).collect();
        (!selected.is_empty()).then(|| json(&selected))
    };
    let all = matching(|_| true)?;
    let accepted = matching(|change| change.outcome == Outcome::Accepted);

    // 1. Record who got the mails, and who was refused.
    //
    // Mark mails as sent first. Closing an attempt rewrites its mail's row, which is cheaper once the mail has left the
    // indexes of unfinished mails.
    if let Some(accepted) = &accepted {
        transaction.add(query!("consume/accept", changes = accepted, now));
    }
    if let Some(partly_refused) = matching(|change| !change.unreached_recipients.is_empty()) {
        transaction.add(query!("consume/note_unreached_recipients", changes = partly_refused));
    }
    if let Some(refused) = matching(|change| !change.bounces.is_empty()) {
        // Block further mail to the addresses that do not exist.
        transaction.add(query!("consume/suppress", changes = &refused, now));
        transaction.add_all(record_smtp_bounces(&refused, now));
    }

    // 2. Record the outcomes of the attempts.
    transaction.add(query!("consume/close_attempts", changes = &all, now));
    if let Some(accepted) = &accepted {
        // Handle two anomalies: the message id belongs to another mail, or this mail already has a different one.
        transaction.add(query!("consume/accept_conflict", changes = accepted, now));
        transaction.add(query!("consume/log_second_message_id", changes = accepted, now));
    }
    if let Some(proven_unsent) = matching(|change| change.proves_unsent) {
        transaction.add(query!("consume/rule_out", changes = proven_unsent, token, now));
    }

    // 3. Release the mails that were not accepted, and clean up their stored requests.
    if let Some(not_accepted) = matching(|change| change.outcome != Outcome::Accepted) {
        // `without_backoff` lists the reasons for waiting that do not lengthen the mail's next backoff.
        transaction.add(query!(
            "consume/change",
            changes = not_accepted,
            without_backoff = json(&Wait::causes(|entry| !entry.backs_off)),
            intended = json(&Wait::causes(Entry::is_intended)),
            turns = json(&Wait::causes(Entry::is_a_turn)),
            token,
            now
        ));
    }
    if let Some(discarded) = matching(|change| change.discards_request.is_some()) {
        transaction.add(query!("consume/discard_requests", changes = discarded, now));
    }
    if let Some(ended) = matching(|change| matches!(change.status, Status::Unknown | Status::Failed)) {
        // A stored batch request has the text of several mails. It is kept while one of them is `unknown` (possibly
        // sent), so erase the finished mails' text from it. `Failed` is included because the database stores it as
        // `unknown` if an earlier attempt may have been accepted.
        transaction.add(query!("consume/erase_finished", changes = ended));
    }

    let ids: Vec<&str> = changes.iter().map(|change| change.id.as_str()).collect();
    let states = transaction.fetch(mail_states::of(&ids, token, now));
    if let Some(partial) = matching(|change| change.outcome == Outcome::Accepted && change.leaves_out) {
        transaction.add(record_left_out(&partial, now));
    }
    if let Some(accepted) = &accepted {
        // The provider may have reported a delivery or bounce before the message id was stored.
        transaction.add_all(match_early_events(accepted, now));
    }
    Some(states)
}
