//! The result of a mail for each of its recipients.
//!
//! A mail has one state for sending, because the provider takes a request whole. But it arrives, bounces or is left out
//! for each person. `provider_events/delivery.sql` stores that, and the view `outbox_people` shows it.

use super::delivery::{BounceType, EventKind};
use super::status::Status;

/// A mail's own result, with those of its recipients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecipientResults {
    /// The mail's status.
    pub status: Status,
    /// The cause of that status.
    pub cause: String,
    /// The worst delivery result among the recipients.
    pub delivery: Option<EventKind>,
    /// The mail's bounce type, if the query has loaded it.
    pub bounce_type: Option<BounceType>,
    /// By position, if the query has loaded them.
    pub recipients: Vec<RecipientResult>,
    /// By position, if the query has loaded it: the code for why that person is no longer owed the mail, or ''.
    pub not_owed: Vec<String>,
}

/// The result for one recipient.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecipientResult {
    /// The hash of the recipient's address. It is empty in a result for the whole mail.
    pub hash: String,
    /// The mail's status, or `suppressed` for somebody who was left out without a bounce.
    pub status: Status,
    /// The mail's cause, or why they were left out.
    pub cause: String,
    /// The mail's delivery to them, as far as it is known.
    pub delivery: Option<EventKind>,
    /// Why their side did not take it.
    pub bounce_type: Option<BounceType>,
    /// Whether the mail went without them.
    pub is_left_out: bool,
    /// Whether the provider reported a failure for some recipient, who may be this one.
    pub is_unclear: bool,
    /// Whether an erasure has taken them out of the mail.
    pub is_erased: bool,
}

impl RecipientResults {
    /// Returns the result for this recipient, or the whole mail's if `hash` is not one. A sole recipient has the mail's,
    /// which may be that of a copy in its place.
    pub fn of(&self, hash: Option<&str>) -> RecipientResult {
        match self.recipients.iter().find(|one| Some(&*one.hash) == hash) {
            Some(own) if self.differs_by_recipient() => own.clone(),
            sole => RecipientResult {
                hash: sole.map(|one| one.hash.clone()).unwrap_or_default(),
                status: self.status,
                cause: self.cause.clone(),
                delivery: self.delivery,
                bounce_type: self.bounce_type,
                is_left_out: false,
                is_unclear: false,
                is_erased: false,
            },
        }
    }

    /// Whether a recipient's result can differ from the mail's.
    pub fn differs_by_recipient(&self) -> bool {
        self.recipients.len() > 1 || self.recipients.iter().any(|one| one.is_left_out)
    }
}

impl RecipientResult {
    /// The state that operators see for this recipient, such as `waiting` or `bounced`.
    pub fn state(&self) -> &'static str {
        state_of(self.status.as_str(), self.delivery.map_or("", EventKind::as_str))
    }
}

/// Combines a mail's status and delivery result into the single state that operators see.
pub fn state_of<'a>(status: &'a str, delivery: &'a str) -> &'a str {
    match (status, delivery) {
        ("pending" | "enqueued" | "processing" | "retry", _) => "waiting",
        ("sent", "" | "scheduled") => "sent",
        ("sent", delivery) => delivery,
        (status, _) => status,
    }
}
