//! What is known of each recipient of a mail: whether it was sent to them, and what the provider has said of them.

use serde::Deserialize;

use super::codes::Cause;
use super::delivery::{BounceKind, EventKind};
use super::status::Status;

/// A mail's recipients by their hashes, and the events that are about one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reach {
    /// The mail's status.
    pub status: Status,
    /// The mail's delivery, which is the worst of all.
    pub delivery: Option<EventKind>,
    /// Its recipients, by position.
    pub hashes: Vec<String>,
    /// The positions of those that its frozen request leaves out, or that the mail server refused.
    pub left_out: Vec<usize>,
    /// The hashes of those among them who were over `max_per_recipient`.
    pub limited: Vec<String>,
    /// Whether its provider has no events, so that a bounce is that of somebody who was left out. Lists do not read it.
    pub has_only_refusals: Option<bool>,
    /// The newest event of each kind for each recipient. A mail with one recipient needs none.
    pub provider_events: Vec<RecipientEvent>,
}

/// An event that can only be about one recipient.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct RecipientEvent {
    hash: String,
    #[serde(rename = "news")]
    event_type: String,
    detail: Option<String>,
    is_refusal: u8,
    at: i64,
}

/// What is known of one recipient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reached<'a> {
    /// The recipient.
    pub hash: &'a str,
    /// Whether the mail went without them.
    pub is_left_out: bool,
    /// Whether that is because of `max_per_recipient`.
    pub is_limited: bool,
    /// The mail's status, or `suppressed` for somebody who was left out without a bounce.
    pub status: Status,
    /// The mail's delivery to them, as far as it is known.
    pub delivery: Option<EventKind>,
    /// Whether the provider reported a failure for some recipient, who may be this one.
    pub is_unclear: bool,
}

impl Reach {
    /// What is known of each recipient, by position.
    pub fn each(&self) -> impl Iterator<Item = Reached<'_>> {
        let is_left_out = |position: &usize| self.left_out.contains(position);
        let sent_to = (0..self.hashes.len()).filter(|position| !is_left_out(position)).count();
        // The mail's delivery, unless it is known whose it is.
        let common = self.delivery.filter(|delivery| {
            let mut own = self.hashes.iter().filter_map(|hash| self.delivery_to(hash));
            self.has_only_refusals != Some(true) && !own.any(|own| own.rank() == delivery.rank())
        });
        // A mail fails as a whole. The other failures are one person's.
        let is_personal = |delivery: &EventKind| sent_to > 1 && delivery.is_worse() && *delivery != EventKind::Failed;
        let (is_unclear, common) = (common.iter().any(is_personal), common.filter(|one| !is_personal(one)));
        self.hashes.iter().enumerate().map(move |(position, hash)| {
            let (is_left_out, own) = (is_left_out(&position), self.delivery_to(hash));
            let is_kept_back = is_left_out && own != Some(EventKind::Bounced);
            Reached {
                hash,
                is_left_out,
                is_limited: self.limited.contains(hash),
                status: if is_kept_back { Status::Suppressed } else { self.status },
                delivery: own.or(common).filter(|_| !is_kept_back),
                is_unclear: is_unclear && own.is_none() && !is_left_out,
            }
        })
    }

    /// What is known of this person; the whole mail's result if it does not name them.
    pub fn of(&self, hash: Option<&str>) -> Reached<'_> {
        self.each().find(|one| Some(one.hash) == hash).unwrap_or(Reached {
            hash: "",
            is_left_out: false,
            is_limited: false,
            status: self.status,
            delivery: self.delivery,
            is_unclear: false,
        })
    }

    /// Whether the mail's own state does not tell all.
    pub fn differs_by_recipient(&self) -> bool {
        self.hashes.len() > 1 || !self.left_out.is_empty()
    }

    /// Weighs one recipient's events as `provider_events/delivery.sql` weighs those of a mail.
    fn delivery_to(&self, hash: &str) -> Option<EventKind> {
        let own = self.provider_events.iter().filter(|one| one.hash == hash);
        let own = own.filter_map(|one| Some((EventKind::of(&one.event_type)?, one)));
        let has = |kind| own.clone().any(|(other, _)| other == kind);
        let was_read = has(EventKind::Opened) || has(EventKind::Clicked);
        // The mail's delivery is the worst that counts, also by events that are about everybody.
        let none_counts = self.delivery.is_some_and(|delivery| !delivery.is_worse());
        let is_void = |one: &RecipientEvent| match one.detail.as_deref().and_then(BounceKind::of) {
            Some(BounceKind::Transient | BounceKind::Undetermined) if none_counts => true,
            Some(BounceKind::Transient) if one.is_refusal == 0 => was_read || has(EventKind::Delivered),
            Some(BounceKind::Transient | BounceKind::Undetermined) => was_read,
            Some(BounceKind::Permanent) | None => false,
        };
        let counted = own.clone().filter(|(_, one)| !is_void(one));
        let (kind, _) =
            counted.max_by_key(|(kind, one)| (kind.is_worse().then_some(kind.rank()), one.at, kind.rank()))?;
        // These two say no more than the mail's status.
        EventKind::of(kind.delivery()).filter(|kind| ![EventKind::Scheduled, EventKind::Sent].contains(kind))
    }
}

impl Reached<'_> {
    /// The mail's state for this recipient: one of `STATES`.
    pub fn state(&self) -> &'static str {
        state_of(self.status.as_str(), self.delivery.map_or("", EventKind::as_str))
    }

    /// The mail's cause for this recipient. Of the reasons to leave somebody out, only the limit is stored.
    pub fn cause<'a>(&self, of_mail: &'a str) -> &'a str {
        if self.is_limited {
            Cause::RecipientLimit.as_str()
        } else if self.is_left_out {
            Cause::RecipientLeftOut.as_str()
        } else {
            of_mail
        }
    }
}

/// The state of a mail with this status and delivery.
pub fn state_of<'a>(status: &'a str, delivery: &'a str) -> &'a str {
    match (status, delivery) {
        ("pending" | "enqueued" | "processing" | "retry", _) => "waiting",
        ("sent", "" | "scheduled") => "sent",
        ("sent", delivery) => delivery,
        (status, _) => status,
    }
}
