//! Words the provider's events of a mail as steps of its timeline.

use super::{TimelineStep, about_recipient, step};
use crate::db::operate::inspect::{IntentRow, MailHistory, ProviderEventRow};
use crate::mail::blame::Blame;
use crate::mail::delivery::EventKind;
use crate::mail::recipient_results::RecipientResults;

const ON_PROVIDERS_LIST: &str = "The provider did not send it, because the recipient is on its own list.";

/// The steps for the provider's events. If retention has deleted them, their result comes from the mail's row.
pub(super) fn delivery_steps(history: &MailHistory, outcomes: &RecipientResults) -> Vec<TimelineStep> {
    let row = &history.intent;
    let mut events = history.provider_events.clone();
    if events.is_empty()
        && let (Some(at), Some(event_type)) = (row.delivery_at, row.delivery.clone())
    {
        events.push(ProviderEventRow {
            event_type,
            detail: row.delivery_detail.clone(),
            at,
            received_at: at,
            is_refusal: false,
            fault: None,
            position: None,
            recipient_unclear: false,
        });
    }
    events
        .iter()
        .filter_map(|event| delivery_step(event, row, outcomes))
        .collect()
}

/// The step for one provider event; `None` for a routine or unknown type of event.
fn delivery_step(event: &ProviderEventRow, row: &IntentRow, outcomes: &RecipientResults) -> Option<TimelineStep> {
    let recipient = event.position.and_then(|position| outcomes.recipients.get(position));
    let is_left_out = recipient.is_some_and(|one| one.is_left_out);
    let (kind, detail) = (EventKind::of(&event.event_type)?, event.detail.as_deref());
    let text = match (kind, detail) {
        (EventKind::Scheduled | EventKind::Sent, _) => return None,
        (EventKind::Delayed, _) => "The recipient's mail server asked to wait. The provider goes on trying.",
        (EventKind::Delivered, _) => "It was delivered to the recipient's mail server.",
        (EventKind::Opened, _) => "It was opened.",
        (EventKind::Clicked, _) => "A link in it was clicked.",
        (EventKind::Failed, _) => "The provider could not send it after all.",
        // `left_out_steps` has that step.
        (EventKind::Suppressed, _) if is_left_out => return None,
        (EventKind::Suppressed, _) => ON_PROVIDERS_LIST,
        (EventKind::Bounced, _) if event.fault == Some(Blame::OnProvidersList) => ON_PROVIDERS_LIST,
        (EventKind::Bounced, _) if is_left_out => "It bounced: the mail server refused this recipient.",
        (EventKind::Bounced, Some("permanent")) => "It bounced: the recipient's mail server refused it for good.",
        (EventKind::Bounced, _) if event.fault.is_some_and(Blame::is_set_up) => {
            "It bounced: the recipient's mail server objects to the sender or the content."
        }
        (EventKind::Bounced, _) if event.fault == Some(Blame::MailboxFull) => "It bounced: the mailbox is full.",
        // `is_refusal`: the server certainly rejected the mail, which rules out an out-of-office reply.
        (EventKind::Bounced, Some("transient")) if event.is_refusal => "It bounced for a reason that may pass.",
        (EventKind::Bounced, Some("transient")) => {
            "It bounced for a passing reason, such as a full mailbox or an out-of-office reply."
        }
        (EventKind::Bounced, _) => "It bounced, and the provider does not know why.",
        (EventKind::Complained, _) => "The recipient marked it as spam.",
    };
    let text = match event.position {
        Some(position) => about_recipient(position, text),
        None if row.recipients > 1 && kind != EventKind::Failed => format!("At least one recipient: {text}"),
        None => text.to_owned(),
    };
    // The provider's clock may differ from ours. An event cannot happen after it was received, or before the mail was
    // accepted.
    let at = event.at.min(event.received_at);
    Some(step(at.max(row.settled_at.unwrap_or(at)), kind.as_str(), &text, detail))
}
