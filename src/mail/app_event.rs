//! The events that notify an app about its mails, such as `email.delivered`, and their retry schedule. An app receives
//! them by webhook, or polls an endpoint for them (the *feed*). The JSON matches Resend's events, so existing handlers
//! keep working.
//!
//! A mail's `secret` holds one-time codes and links.

use core::time::Duration;
use std::collections::BTreeMap;

use serde::Serialize;

use super::codes::codes;
use super::delivery::EventKind;
use super::id::{is_outbox_id, is_uuid};
use super::message::given_key::GivenKey;
use super::status::Status;
use super::time::Millis;
use super::time::backoff::backoff;

/// The upper bound of the randomised wait after the first failure. It doubles with each failure, up to an hour.
///
/// A retry can be a minute late.
const FIRST_WAIT: Duration = Duration::from_secs(10);
/// How long the webhook retries an event: a whole day, plus a margin for the last wait.
pub const RETRY_PERIOD: Duration = Duration::from_secs(26 * 3_600);
/// How long an undelivered event counts for the alarm: while it is retried, and for a day after that.
pub const FAILING_FOR: Duration = RETRY_PERIOD.saturating_add(Duration::from_secs(24 * 3_600));

// `codes!` declares an enum whose variants are serialised as the given strings.
codes! {
    /// What became of a mail. The types that begin with `email.` are Resend's.
    pub enum AppEventType {
        /// The provider has accepted the mail.
        Sent = "email.sent";
        /// The receiving server has accepted it.
        Delivered = "email.delivered";
        /// It is late, and still on its way: the receiving server asked to wait, or `data.sealpost.requeued` is set.
        DeliveryDelayed = "email.delivery_delayed";
        /// The receiving server sent it back. `data.bounce` says why.
        Bounced = "email.bounced";
        /// The recipient marked it as spam.
        Complained = "email.complained";
        /// It did not go out, and only an operator can send it again. `data.failed` says why.
        Failed = "email.failed";
        /// Sealpost or the provider kept it from a recipient who is suppressed or over `max_per_recipient`. `data.suppressed` says which.
        Suppressed = "email.suppressed";
        /// It was opened, if the provider tracks that. `data.open` says when.
        Opened = "email.opened";
        /// A link in it was followed, if the provider tracks that. `data.click` has the link.
        Clicked = "email.clicked";
        /// Nobody knows whether it went out. `email.sent` or `email.failed` may follow.
        Unknown = "sealpost.unknown";
        /// It has not gone out, and waits for an operator.
        DeadLetter = "sealpost.dead_letter";
        /// Its time ran out before it could be sent.
        Expired = "sealpost.expired";
        /// It was canceled before it was sent.
        Canceled = "sealpost.canceled";
        /// The recipient used its link to unsubscribe from `data.sealpost.family`.
        Unsubscribed = "sealpost.unsubscribed";
    }
}

impl AppEventType {
    /// Maps a row of the table `events` to its type; `None` if apps are not notified of it. `code` is the provider's
    /// event type if `is_provider_event`, and otherwise the mail's new state.
    pub fn of_row(code: &str, is_provider_event: bool) -> Option<Self> {
        if !is_provider_event {
            return Self::of_status(Status::of(code)?);
        }
        // An unsubscribe is stored like a provider event, but has no `EventKind`.
        if code == "unsubscribed" {
            return Some(Self::Unsubscribed);
        }
        Some(match EventKind::of(code)? {
            EventKind::Scheduled => return None,
            EventKind::Sent => Self::Sent,
            EventKind::Delayed => Self::DeliveryDelayed,
            EventKind::Delivered => Self::Delivered,
            EventKind::Opened => Self::Opened,
            EventKind::Clicked => Self::Clicked,
            EventKind::Failed => Self::Failed,
            EventKind::Suppressed => Self::Suppressed,
            EventKind::Bounced => Self::Bounced,
            EventKind::Complained => Self::Complained,
        })
    }

    const fn of_status(status: Status) -> Option<Self> {
        Some(match status {
            Status::Sent => Self::Sent,
            Status::Failed => Self::Failed,
            Status::Suppressed => Self::Suppressed,
            Status::Unknown => Self::Unknown,
            Status::DeadLetter => Self::DeadLetter,
            Status::Expired => Self::Expired,
            Status::Canceled => Self::Canceled,
            Status::Pending | Status::Enqueued | Status::Processing | Status::Retry => Self::DeliveryDelayed,
            Status::External | Status::Shadowed => return None,
        })
    }
}

/// An event as the webhook and the feed give it. It has no `Debug`, because it is personal data.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct AppEvent {
    /// The event's id, which is the same in every retry and in the feed.
    pub id: String,
    /// What became of the mail.
    #[serde(rename = "type")]
    pub event_type: AppEventType,
    /// When that happened, moved as far as needed for the mail's latest event to agree with polling.
    pub created_at: String,
    /// The mail.
    pub data: EventData,
}

impl AppEvent {
    /// Returns the webhook's request body. A mail whose id is a UUID came through the Resend-compatible API. Its events
    /// omit `id`, as Resend's do, because Resend's SDK for .NET rejects unknown members.
    pub fn body(&self) -> String {
        let body = serde_json::to_string(self).unwrap_or_default();
        // The id is the first member, and has no character that JSON escapes.
        match body.strip_prefix(&format!(r#"{{"id":"{}","#, self.id)) {
            Some(rest) if is_uuid(&self.data.email_id) => format!("{{{rest}"),
            _ => body,
        }
    }
}

/// The mail that an event is about. Its addresses, texts, tags and headers are empty once its content is deleted.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct EventData {
    /// The mail's id, as Sealpost returned it.
    pub email_id: String,
    /// The `Message-ID` that the provider was given; empty if it was given none.
    ///
    /// It is the header that the app sent, or else the one that Sealpost makes under its present settings.
    pub message_id: String,
    /// When the mail was recorded.
    pub created_at: String,
    /// The sender.
    pub from: String,
    /// The one recipient that the provider names, or else everybody in `to` who was not left out.
    ///
    /// If a mail server refused everybody in `to`, this lists the people in `cc` and `bcc` who got the mail. It is
    /// empty if the event is about somebody whom an erasure has taken out.
    pub to: Vec<String>,
    /// The subject, without the values of `secret`.
    pub subject: String,
    /// The app's own tags, without the values of `secret`.
    pub tags: BTreeMap<String, String>,
    /// The app's own headers, without the values of `secret`.
    pub headers: Vec<EventHeader>,
    /// Sealpost's additions to Resend's format.
    pub sealpost: OwnData,
    /// The member that this type of event adds, if any.
    #[serde(flatten)]
    pub detail: Option<Detail>,
}

/// A header of a mail.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct EventHeader {
    /// Its name.
    pub name: String,
    /// Its value.
    pub value: String,
}

/// The members of an event that Resend does not have.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct OwnData {
    /// The mail's family.
    pub family: String,
    /// The mail's key.
    #[serde(flatten)]
    pub key: Option<GivenKey>,
    /// The cause of the mail's new state, or the type of the provider's event.
    pub cause: String,
    /// Whom a bounce blames, or a delay whose reason is known: `address`, `set_up` (the sender or the content) or `unclear`. Otherwise it is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<&'static str>,
    /// `true` if the provider's event may be about any of the mail's recipients, whoever is in `to`. Otherwise it is left out.
    #[serde(rename = "recipientUnclear", skip_serializing_if = "Option::is_none")]
    pub recipient_unclear: Option<bool>,
    /// `true` if the mail had ended unsent or was a dead letter, and waits in Sealpost again. Otherwise it is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requeued: Option<bool>,
}

/// What some types of event add to `data`. A text that the provider did not give is empty.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case", rename_all_fields = "camelCase")]
pub enum Detail {
    /// Of `email.bounced`.
    Bounce {
        /// `Permanent`, `Transient` or `Undetermined`.
        r#type: &'static str,
        /// The provider's finer class, such as `General` or `MailboxFull`.
        sub_type: String,
        /// The provider's text.
        message: String,
    },
    /// Of `email.opened`.
    Open {
        /// When it was opened.
        timestamp: String,
        /// The reader's IP address.
        ip_address: String,
        /// The reader's mail program.
        user_agent: String,
    },
    /// Of `email.clicked`.
    Click {
        /// The link; `https://hidden.invalid/` if it has a secret or is the unsubscribe link.
        link: String,
        /// When it was followed.
        timestamp: String,
        /// The reader's IP address.
        ip_address: String,
        /// The reader's browser.
        user_agent: String,
    },
    /// Of `email.failed`.
    Failed {
        /// The provider's reason, or the mail's cause.
        reason: String,
    },
    /// Of `email.suppressed`.
    Suppressed {
        /// `OnSealpostSuppressionList`, `RecipientLimit`, or the provider's code.
        r#type: String,
        /// The reason as a sentence.
        message: String,
    },
}

/// Builds an event's id from its row number in `events`. The mail's id is included, because a restored database can
/// reuse row numbers for other events.
pub fn event_id(outbox_id: &str, seq: i64) -> String {
    format!("evt_{outbox_id}_{seq}")
}

/// Splits an event's id into the mail's id and the row number.
pub fn parse_event_id(id: &str) -> Option<(&str, i64)> {
    let (outbox_id, seq) = id.strip_prefix("evt_")?.rsplit_once('_')?;
    is_outbox_id(outbox_id).then_some((outbox_id, seq.parse().ok()?))
}

/// Returns when to retry an event that has failed `attempts` times since `since`; `None` if it is given up.
pub fn next_try(since: Millis, attempts: u32, now: Millis, random: u64) -> Option<Millis> {
    (now.since(since) < RETRY_PERIOD).then(|| now.plus(backoff(FIRST_WAIT, attempts, random)))
}
