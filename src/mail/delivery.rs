//! The provider-independent form of a *provider event*, such as a delivery or a bounce, which a provider reports after
//! accepting a mail. Each provider's parser produces these types.

use std::collections::BTreeMap;

use serde_json::Value;

use super::string_enum::string_enum;
use super::time::Millis;
use crate::mail::message::address::Address;
use crate::mail::sorting::Gather;

string_enum! {
    /// The type of a provider event, as the column `receipts.news` stores it. The variants are ordered by rank.
    pub enum EventKind {
        /// The provider will send the mail later.
        Scheduled = "scheduled",
        /// The provider accepted the mail and will try to deliver it.
        Sent = "sent",
        /// The receiving server asked to wait.
        Delayed = "delayed",
        /// The receiving server accepted the mail.
        Delivered = "delivered",
        /// The mail's tracking image was loaded.
        Opened = "opened",
        /// Somebody followed a link in it.
        Clicked = "clicked",
        /// The provider accepted the mail but could not send it.
        Failed = "failed",
        /// The provider dropped the mail, because the recipient is on the provider's own suppression list.
        Suppressed = "suppressed",
        /// The receiving server sent it back.
        Bounced = "bounced",
        /// The recipient marked the mail as spam.
        Complained = "complained",
    }
}

/// Events of this rank and above are failures.
const FIRST_FAILURE_RANK: u8 = 4;

impl EventKind {
    /// The value for `outbox.delivery`. An opened or clicked mail counts as delivered.
    pub const fn delivery(self) -> &'static str {
        if matches!(self, Self::Opened | Self::Clicked) {
            Self::Delivered.as_str()
        } else {
            self.as_str()
        }
    }

    /// The precedence among events with the same timestamp. Types with the same `outbox.delivery` have the same rank.
    pub const fn rank(self) -> u8 {
        match self {
            Self::Scheduled => 0,
            Self::Sent => 1,
            Self::Delayed => 2,
            Self::Delivered | Self::Opened | Self::Clicked => 3,
            Self::Failed => FIRST_FAILURE_RANK,
            Self::Suppressed => 5,
            Self::Bounced => 6,
            Self::Complained => 7,
        }
    }

    /// Whether the event is a failure. It outranks other events, unless those show that the mail has arrived
    /// (`provider_events/delivery.sql`).
    pub const fn is_failure(self) -> bool {
        self.rank() >= FIRST_FAILURE_RANK
    }
}

string_enum! {
    /// The kind of a bounce, as the column `receipts.detail` stores it.
    pub enum BounceKind {
        /// The address permanently rejects mail.
        Permanent = "permanent",
        /// A temporary failure, or an out-of-office reply to a mail that was delivered.
        Transient = "transient",
        /// The provider does not know.
        Undetermined = "undetermined",
    }
}

string_enum! {
    /// Why the recipient's side did not take a mail, as lists show it. `bounce_type.sql` derives it from the stored
    /// [`BounceKind`] and texts, or from an SMTP server's refusal.
    pub enum BounceType {
        /// The address does not exist, or takes no mail for good.
        Permanent = "permanent",
        /// The mailbox is full.
        MailboxFull = "mailbox_full",
        /// Another failure that may pass.
        Transient = "transient",
        /// The provider or server does not say.
        Undetermined = "undetermined",
    }
}

/// The recipients that an event lists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventRecipients {
    /// Exactly one recipient.
    One(Address),
    /// Several recipients, and the event applies to each of them.
    Each(Vec<Address>),
    /// Several, and the event does not say which of them it is about.
    Unclear,
    /// No recipient that can be parsed.
    Nobody,
}

/// An event about one mail of ours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryEvent {
    /// The event type, which the column `receipts.news` stores.
    pub event_type: EventKind,
    /// The kind of bounce, if the event is one.
    pub bounce: Option<BounceKind>,
    /// For a bounce: whether the receiving server refused the mail, which rules out an out-of-office reply.
    pub is_refusal: bool,
    /// When it happened, by the provider's clock.
    pub at: Millis,
    /// The provider's id of the mail.
    pub message_id: String,
    /// The outbox id that the mail carries, in its tag or in its Message-ID.
    pub tagged_id: Option<String>,
    /// The recipients that the event lists.
    pub recipients: EventRecipients,
    /// The mail's subject, if the event carries no id of ours and has to be matched by it.
    pub subject: Option<String>,
    /// The event's own id, if the body has one.
    pub event_id: Option<String>,
}

/// An event's details, such as a bounce message or a clicked link, keyed by their names in events for the app. They are
/// personal data.
pub type Details = BTreeMap<String, String>;

/// A detail is truncated to this length, which fits any usual link.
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
    // `gather` is `collect` with a smaller compiled size.
    found.gather()
}

/// The result of parsing an event's body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParsedEvent {
    /// An event about a mail that is, or may be, ours.
    Delivery(DeliveryEvent),
    /// About a mail that another environment sent.
    OtherEnvironment,
    /// Not about a mail that we sent: contacts, domains, inbound mail, or an unknown event type with no id of ours.
    NotAboutAMail,
    /// It cannot be understood, and this code says why.
    NotUnderstood(&'static str),
}
