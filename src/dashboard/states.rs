//! Presents a mail's state in the dashboard, as a coloured badge and as a sentence.

use maud::Markup;

use super::parts::{Tone, badge};
use crate::mail::explain::Why;
use crate::operate::explain::Explained;
use crate::operate::timeline::RecipientState;

/// Each state with its label and colour, in the order in which the state filter lists them.
pub(super) const STATES: [(&str, &str, Tone); 14] = [
    ("waiting", "Waiting", Tone::Warn),
    ("sent", "Sent", Tone::Info),
    ("delayed", "Delayed", Tone::Warn),
    ("delivered", "Delivered", Tone::Good),
    ("bounced", "Bounced", Tone::Bad),
    ("complained", "Marked as spam", Tone::Bad),
    ("failed", "Failed", Tone::Bad),
    ("suppressed", "Suppressed", Tone::Plain),
    ("expired", "Expired", Tone::Plain),
    ("canceled", "Canceled", Tone::Plain),
    ("dead_letter", "Dead letter", Tone::Bad),
    ("unknown", "Unknown", Tone::Bad),
    ("external", "Sent elsewhere", Tone::Plain),
    ("shadowed", "Only counted", Tone::Plain),
];

/// The choices of the filter by bounce type, whose labels the lists show too.
pub(super) const BOUNCE_TYPES: [(&str, &str); 5] = [
    ("", "Any or none"),
    ("permanent", "Dead address"),
    ("mailbox_full", "Mailbox full"),
    ("transient", "Other temporary failure"),
    ("undetermined", "Other reason"),
];

pub(super) fn bounce_name(bounce_type: Option<&str>) -> Option<&'static str> {
    BOUNCE_TYPES
        .iter()
        .find(|(other, _)| Some(*other) == bounce_type)
        .map(|(_, name)| *name)
}

/// Shown if a mail has several recipients, and the provider's report does not name the one that it concerns.
pub(super) const UNCLEAR: &str =
    "A bounce, complaint or suppression was reported. It is not known for which recipient.";

pub(super) fn state_badge(state: &str) -> Markup {
    let entry = STATES.iter().find(|(other, ..)| *other == state);
    entry.map_or_else(|| badge(state, Tone::Plain), |(_, name, tone)| badge(name, *tone))
}

pub(super) fn state_name(state: &str) -> &str {
    STATES
        .iter()
        .find(|(other, ..)| *other == state)
        .map_or(state, |(_, name, _)| name)
}

/// The colour of a step in a mail's timeline.
pub(super) fn step_tone(step: &str) -> Tone {
    match step {
        "opened" | "clicked" => Tone::Good,
        "attempt_failed" | "second_copy" | "reply_to_left_out" | "locale_left_out" | "time_zone_left_out" => Tone::Warn,
        _ => STATES
            .iter()
            .find(|(state, ..)| *state == step)
            .map_or(Tone::Plain, |(.., tone)| *tone),
    }
}

/// Describes a mail's state in a sentence. `explained.text` is the API's sentence, which is reworded here where it
/// mentions fields of the API. It is always kept in two cases, because the sentences below would omit a fact:
///
/// - An operator has replaced the mail by a new one, and the state shown is that mail's (`state_of`).
/// - The mail waits for a retry, but the provider may have accepted it already, as after a timeout. `doubts` counts
///   such attempts.
pub(super) fn state_text(explained: &Explained, recipients: &[RecipientState]) -> &'static str {
    let is_replaced = explained.state_of.is_some();
    let warns_of_possible_acceptance = explained.doubts > 0 && explained.why.text_if_maybe_accepted().is_some();
    if is_replaced || warns_of_possible_acceptance {
        return explained.text;
    }
    match explained.why {
        // `recipients` is empty for an ordinary mail to one person. `Taken` means accepted by the provider, and
        // `Unwanted` marked as spam.
        Why::Taken | Why::Delivered | Why::Unwanted | Why::NotDelivered if !recipients.is_empty() => {
            "The provider accepted it. This is what is known of each recipient:"
        }
        Why::BeingSent => "It is being sent at this moment.",
        Why::ClaimLost => "Its Worker stopped while sending it. Sealpost takes it up again by itself.",
        Why::Stopped => "It must not be sent any more, and will end at its next turn.",
        Why::TooEarly => "It is scheduled for later.",
        Why::WaitsForTry => "It has not gone out yet. Sealpost tries again by itself.",
        Why::WillExpire => "It is held back for longer than it may wait, so it will expire unless that changes.",
        Why::Paused => "Sending is paused. It goes out when the pause ends or is lifted.",
        Why::WaitsForRateLimit => "It is due, and waits for its turn under the rate limit.",
        Why::ToBePublished | Why::Queued => "It is due, and about to be sent.",
        Why::Taken => "The provider has accepted it, and has not reported a delivery yet.",
        Why::Delivered => "The recipient's mail server has accepted it.",
        Why::Unwanted => "It was delivered, and the recipient marked it as spam.",
        Why::NotDelivered => "The provider accepted it, but it did not reach the recipient.",
        Why::Refused => "It was not sent, and will not be tried again.",
        Why::RecipientLimit => {
            "It was not sent, because its recipient had reached the limit for this kind of email. It goes out only if you send it again; the limit does not apply to that."
        }
        Why::Suppressed => "It was not sent, because its recipient must not get it.",
        Why::Expired => "It was not sent, because its time ran out first.",
        Why::Canceled => "It was canceled before it went out.",
        Why::Dead => "It was not sent, and cannot go on by itself. Fix the cause and retry it, or cancel it.",
        Why::Incomplete => {
            "It was not sent, because its data do not fit its template. Have the app send a corrected email with a higher revision, and cancel this one."
        }
        Why::Unknown => {
            "Nobody knows whether it went out, and Sealpost does not send it again by itself. Find out at the provider, and record the result here."
        }
        Why::SentAgain => "Nobody knows whether it went out. An operator had it sent again.",
        Why::TakenWithoutReports
        | Why::AppLimit
        | Why::OnHold
        | Why::OtherAccount
        | Why::FirstWasSent
        | Why::Replaced
        | Why::NotOurs => explained.text,
    }
}
