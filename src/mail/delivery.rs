//! What an event of a provider says: which mail it is about, what happened, when, and to whom.

use std::collections::BTreeMap;

use serde_json::Value;

use super::time::Millis;
use crate::mail::message::address::Address;
use crate::mail::sorting::Gather;

/// What an event says about a mail. The words are those of the database column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The provider keeps it for later.
    Scheduled,
    /// The provider took it and will try to deliver it.
    Sent,
    /// The receiving server asked to wait.
    Delayed,
    /// The receiving server took it.
    Delivered,
    /// Somebody, or their mail program, loaded a picture of it.
    Opened,
    /// Somebody followed a link in it.
    Clicked,
    /// The provider took it and could not send it.
    Failed,
    /// The provider took it and did not send it: the recipient is on its own list.
    Suppressed,
    /// The receiving server sent it back.
    Bounced,
    /// The recipient called it unwanted.
    Complained,
}

/// Events of this rank and above are failures.
const WORSE_FROM: u8 = 4;

impl EventKind {
    /// All of them, by rank.
    pub const ALL: [Self; 10] = [
        Self::Scheduled,
        Self::Sent,
        Self::Delayed,
        Self::Delivered,
        Self::Opened,
        Self::Clicked,
        Self::Failed,
        Self::Suppressed,
        Self::Bounced,
        Self::Complained,
    ];

    /// The event type with this name.
    pub fn of(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|event_type| event_type.as_str() == text)
    }

    /// The word of `receipts.news`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Scheduled => "scheduled",
            Self::Sent => "sent",
            Self::Delayed => "delayed",
            Self::Delivered => "delivered",
            Self::Opened => "opened",
            Self::Clicked => "clicked",
            Self::Failed => "failed",
            Self::Suppressed => "suppressed",
            Self::Bounced => "bounced",
            Self::Complained => "complained",
        }
    }

    /// The word of `outbox.delivery`. An opened or clicked mail counts as delivered.
    pub const fn delivery(self) -> &'static str {
        match self {
            Self::Delivered | Self::Opened | Self::Clicked => Self::Delivered.as_str(),
            Self::Scheduled
            | Self::Sent
            | Self::Delayed
            | Self::Failed
            | Self::Suppressed
            | Self::Bounced
            | Self::Complained => self.as_str(),
        }
    }

    /// Its precedence over other events of the same time; equal for all types that share a word in `outbox.delivery`.
    pub const fn rank(self) -> u8 {
        match self {
            Self::Scheduled => 0,
            Self::Sent => 1,
            Self::Delayed => 2,
            Self::Delivered | Self::Opened | Self::Clicked => 3,
            Self::Failed => WORSE_FROM,
            Self::Suppressed => 5,
            Self::Bounced => 6,
            Self::Complained => 7,
        }
    }

    /// Whether it is a failure, which outranks even later successes. Only a bounce that is not permanent may give way
    /// (`provider_events/delivery.sql`).
    pub const fn is_worse(self) -> bool {
        self.rank() >= WORSE_FROM
    }
}

/// Of which kind a bounce is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BounceKind {
    /// The address will not take mail.
    Permanent,
    /// Another mail may get through, or this one did and an absence note came back.
    Transient,
    /// The provider does not know.
    Undetermined,
}

impl BounceKind {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Permanent, Self::Transient, Self::Undetermined];

    /// The kind with this name.
    pub fn of(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == text)
    }

    /// The word of `receipts.detail`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Permanent => "permanent",
            Self::Transient => "transient",
            Self::Undetermined => "undetermined",
        }
    }
}

/// Whom an event names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Named {
    /// Exactly one recipient.
    One(Address),
    /// Several, and it is about each of them.
    Each(Vec<Address>),
    /// Several, and the event does not say which of them it is about.
    Several,
    /// None that can be read.
    Nobody,
}

/// An event about one mail of ours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryEvent {
    /// The event type, which the column `receipts.news` stores.
    pub event_type: EventKind,
    /// Of a bounce: its kind.
    pub bounce: Option<BounceKind>,
    /// Of a bounce: whether the provider says that the mail was refused, so that it is no out-of-office reply.
    pub is_refusal: bool,
    /// When it happened, by the provider's clock.
    pub at: Millis,
    /// The provider's id of the mail.
    pub message_id: String,
    /// The outbox id that the mail carries, in its tag or in its Message-ID.
    pub tagged_id: Option<String>,
    /// Whom it names.
    pub named: Named,
    /// The mail's subject, if the event carries no id of ours and has to be matched by it.
    pub subject: Option<String>,
    /// The event's own id, where it stands in the body.
    pub event_id: Option<String>,
}

/// Personal data: what a provider says of an event beyond its type, under the names that the app's event has for it.
pub type Details = BTreeMap<String, String>;

/// Characters of one detail that are kept: a link of any usual length fits.
const DETAIL_CHARS_MAX: usize = 4_096;

/// Reads details from an event's body: for each name the text at its JSON pointer, if there is one.
pub fn details_in(body: &[u8], pointers: &[(&str, &str)]) -> Details {
    if pointers.is_empty() {
        return Details::new();
    }
    let event: Value = serde_json::from_slice(body).unwrap_or_default();
    let found = pointers.iter().filter_map(|(name, pointer)| {
        let text = event.pointer(pointer)?.as_str()?;
        Some(((*name).to_owned(), text.chars().take(DETAIL_CHARS_MAX).collect()))
    });
    found.gather()
}

/// What an event's body turned out to be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// An event about a mail that is, or may be, ours.
    About(DeliveryEvent),
    /// About a mail that another environment sent.
    OtherEnvironment,
    /// Not about a mail that we sent: contacts, domains, received mail, or an unknown event type without a sign of
    /// ours.
    NotAboutAMail,
    /// It cannot be understood, and this code says why.
    NotUnderstood(&'static str),
}
