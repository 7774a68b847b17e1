//! The reasons that `sealpost explain` and the dashboard give for a mail's state, with their texts for operators.
//!
//! For example, a mail that is scheduled for tomorrow has the reason `TooEarly`: "It is scheduled for later. The relay
//! queues it when it is due." In all texts, "it" is the mail.

use serde::{Deserialize, Serialize};

/// Why a mail has not gone out, or how it ended. The codes appear in responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Why {
    /// A Worker is sending the mail.
    BeingSent,
    /// A Worker's lease on the mail expired before it recorded a result.
    ClaimLost,
    /// The mail must not be sent any more, and is stopped when it is next processed.
    Stopped,
    /// The mail is scheduled for later.
    TooEarly,
    /// The mail waits for its next attempt.
    WaitsForTry,
    /// The mail's wait lasts beyond its deadline.
    WillExpire,
    /// Its family, its provider or all mail is paused.
    Paused,
    /// Its family is not live.
    OnHold,
    /// Its app has used up its `per_day`.
    AppLimit,
    /// Its stored request is for another provider account.
    OtherAccount,
    /// It is a bulk mail, and waits for the rate limit.
    #[serde(rename = "waits_for_pace")]
    WaitsForRateLimit,
    /// It is due, and on its way to the queue.
    ToBePublished,
    /// It waits in the queue.
    Queued,
    /// The provider accepted it and has sent no final event yet.
    Taken,
    /// A provider that has no events accepted it.
    TakenWithoutReports,
    /// It arrived.
    Delivered,
    /// It arrived, and the recipient complained.
    Unwanted,
    /// The provider accepted it, but it did not arrive.
    NotDelivered,
    /// Nothing went out: the provider refused it, or an operator gave that verdict.
    Refused,
    /// Its recipient is suppressed or not allowed.
    Suppressed,
    /// Its recipient had reached its family's `max_per_recipient`.
    RecipientLimit,
    /// Its deadline passed.
    Expired,
    /// It was canceled.
    Canceled,
    /// It is a resend, and the first mail proved to have gone out.
    FirstWasSent,
    /// It was a dead letter, and an operator sent it again as a new mail.
    Replaced,
    /// Another system sent it, or its family is in shadow mode.
    NotOurs,
    /// It is a dead letter, and nothing went out.
    Dead,
    /// Its data are invalid for its template, and nothing went out.
    Incomplete,
    /// Nobody knows whether it went out.
    Unknown,
    /// Its outcome was unknown, and an operator had it sent again.
    SentAgain,
}

impl Why {
    /// Returns the text for a waiting mail that the provider may already have accepted; `None` if the usual text
    /// applies.
    pub const fn text_if_maybe_accepted(self) -> Option<&'static str> {
        Some(match self {
            Self::ClaimLost
            | Self::TooEarly
            | Self::WaitsForTry
            | Self::WaitsForRateLimit
            | Self::ToBePublished
            | Self::Queued => "It may have gone out. Sealpost tries again by itself.",
            Self::Stopped => {
                "It may have gone out, and must not be tried again. It ends as unknown, unless the provider reports on it."
            }
            Self::WillExpire => {
                "It may have gone out, and its time runs out before a retry. It ends as unknown, unless the provider reports on it."
            }
            Self::Paused => "It may have gone out. Retries wait until the pause ends or is lifted.",
            Self::OnHold => "It may have gone out. Retries wait until its family is live.",
            Self::OtherAccount => "It may have gone out. Retries wait until PROVIDER_SCOPE names its account again.",
            Self::BeingSent
            | Self::AppLimit
            | Self::Taken
            | Self::TakenWithoutReports
            | Self::Delivered
            | Self::Unwanted
            | Self::NotDelivered
            | Self::Refused
            | Self::Suppressed
            | Self::RecipientLimit
            | Self::Expired
            | Self::Canceled
            | Self::FirstWasSent
            | Self::Replaced
            | Self::NotOurs
            | Self::Dead
            | Self::Incomplete
            | Self::Unknown
            | Self::SentAgain => return None,
        })
    }

    /// Like [`Self::text`], but allows for several recipients, where a failure may concern only one of them.
    pub const fn text_for(self, recipients: usize) -> &'static str {
        match (self, recipients) {
            (Self::NotDelivered, 2..) => {
                "The provider accepted it, but it failed for at least one recipient. Its timeline shows the state of each."
            }
            (Self::Unwanted, 2..) => "One of its recipients marked it as spam. Its timeline shows the state of each.",
            _ => self.text(),
        }
    }

    /// Returns the text that describes the mail's state and what happens next.
    ///
    /// "The field stop" and the like refer to the JSON response that carries the text. `PROVIDER_SCOPE` is the setting
    /// that names our account at the provider. A family with `at_least_once` prefers a duplicate to a lost mail.
    pub const fn text(self) -> &'static str {
        match self {
            Self::BeingSent => "A Worker is sending it. After a crash, the relay requeues it when its claim expires.",
            Self::ClaimLost => {
                "Its Worker crashed or could not reach the database. The relay queues it again, and it goes out twice only if its family has at_least_once."
            }
            Self::Stopped => {
                "It must not be sent now; the field stop has the reason. It ends when it is next processed."
            }
            Self::TooEarly => "It is scheduled for later. The relay queues it when it is due.",
            Self::WaitsForTry => {
                "It waits for a retry; the field cause has the reason. The relay queues it when it is due."
            }
            Self::WillExpire => {
                "It has to wait beyond its deadline, so it will expire, unless a pause is lifted in time."
            }
            Self::Paused => {
                "Sending is paused for all email, its family or its provider. It goes out when the pause ends or is lifted."
            }
            Self::AppLimit => {
                "Its app has reached its daily limit (per_day), of which the last part is kept for more urgent email. It goes out in its turn after 00:00 UTC, or when an admin raises the limit, unless it expires first. If the app's token was removed, it waits until the app has a token and a limit again."
            }
            // A live family sends its mails. Otherwise they are kept for later (hold) or only recorded (shadow mode).
            Self::OnHold => {
                "Its family is not live in this version. It goes out when a version runs in which the family is live."
            }
            // A frozen request is the stored provider request, which retries repeat exactly.
            Self::OtherAccount => {
                "Its request was frozen for another account of the provider. It goes out when PROVIDER_SCOPE names that account again."
            }
            Self::WaitsForRateLimit => "It is due, and waits until the rate limit of bulk email admits it.",
            Self::ToBePublished => "It is due. The next run of the relay queues it, unless it has just been queued.",
            Self::Queued => {
                "It is in the queue, and waits for a free Worker. The relay queues it again if its message is dropped."
            }
            Self::Taken => "The provider accepted it, and has reported no final outcome yet.",
            Self::TakenWithoutReports => {
                "The mail server accepted it. SMTP has no delivery reports, so later bounces go to the sender's inbox."
            }
            // An app raises the revision to send another mail under the same idempotency key.
            Self::Delivered => "It was delivered. To send a second email, use a higher revision.",
            Self::Unwanted => {
                "It was delivered, and the recipient marked it as spam: they are suppressed, unless that was lifted."
            }
            Self::NotDelivered => {
                "The provider accepted it, but it did not arrive: see the field delivery. Once that is fixed, the app can send it again with a higher revision."
            }
            Self::Refused => {
                "Nothing went out: it was refused, see the field cause. Once that is fixed, an operator can send it again, or the app can with a higher revision."
            }
            Self::Suppressed => {
                "Nothing went out: its recipient must not get email. To change that, lift the suppression, or add the recipient to ALLOWED_RECIPIENTS if the cause is recipient_not_allowed; then the app can send it again with a higher revision."
            }
            Self::RecipientLimit => {
                "Nothing went out: its recipient had reached the family's max_per_recipient. That says nothing against the address, and new emails go out once the earlier ones are old enough. If the person needs this one, send it again before its deadline: the limit does not apply to that."
            }
            Self::Expired => "Nothing went out, because its deadline passed. It cannot be sent any more.",
            Self::Canceled => {
                "It was canceled before it went out. To send it after all, the app can repeat it with replace: true, and without any id or revision."
            }
            Self::FirstWasSent => {
                "This copy is not needed, because the first email proved to have gone out. Nothing is missing."
            }
            // A dead letter is an unsent mail that was given up, and waits for an operator.
            Self::Replaced => "It was a dead letter, and an operator sent it again. The new email takes its place.",
            Self::NotOurs => "Nothing goes out from here: another system sends it, or it is in shadow mode.",
            Self::Dead => "It cannot go on by itself, and nothing went out. Fix the cause and retry it, or cancel it.",
            Self::Incomplete => {
                "It cannot be rendered, and nothing went out: its data do not fit its template, see the field cause. Have the app send a corrected one with replace: true, which cancels this one."
            }
            Self::Unknown => {
                "Nobody knows whether it went out, and nothing sends it again by itself. Look it up at the provider, or decide."
            }
            Self::SentAgain => "Nobody knows whether it went out. An operator had it sent again, as a new email.",
        }
    }
}
