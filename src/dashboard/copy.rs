//! The parts of "Send the mail again" that concern its recipients. The form asks whose a new address is. The preview
//! lists who will get the copy, and why the others will not. For example:
//!
//! ```text
//! Recipient 1 gets it.                      The first mail: Delivered  [Send to them alone]
//! Recipient 2 is suppressed, and left out.  The first mail: Bounced    [Lift the suppression]
//! ```
//!
//! A recipient is left out if they are suppressed (blocked), or if the setting `ALLOWED_RECIPIENTS` excludes them.

use maud::{Markup, html};

use super::fields::Fields;
use super::form_field::{Input, required};
use super::format::or_empty;
use super::frame::PageContext;
use super::mail::can_send_again;
use super::parts::{Tone, badge, buttons, mailboxes};
use super::states::state_badge;
use crate::operate::message::ShownMessage;
use crate::operate::send_again::{CanSendAgain, NewCopy};
use crate::operate::timeline::{RecipientState, Timeline};
use crate::operate::wording::lists::split_mailbox;
use crate::operate::wording::outcomes::Copied;
use crate::operate::wording::people::{NOT_KNOWN, WHOSE_ADDRESS, whose_choices};
use crate::ports::World;

/// The argument of `send_again` that says for which recipient a new address is.
pub(super) const WHOSE: &str = "whose";

/// Reads the recipients of the mail `id`, if it has several.
async fn read_recipients(context: &PageContext<'_, impl World>, id: &str) -> Vec<RecipientState> {
    let fields = Fields::one("id", id);
    let history = context.read::<Timeline>(&fields).await;
    let recipients = history.map(|history| history.recipients).unwrap_or_default();
    // If the operator has chosen to see personal data, read the list again with addresses. That access is logged with
    // the operator's `note`.
    if recipients.len() > 1
        && let Some(note) = &context.visit.reveal_note
        && let Ok(message) = context.read::<ShownMessage>(&fields.with("note", note)).await
    {
        return message.history.recipients;
    }
    recipients
}

/// Renders the field that asks whose a new address is. Only a recipient's own button preselects an answer.
pub(super) async fn whose_field(context: &PageContext<'_, impl World>, id: &str) -> Markup {
    let recipients = read_recipients(context, id).await;
    let answers = whose_choices(recipients.iter().map(|one| split_mailbox(or_empty(&one.address)).1));
    let mut choices = vec![("", "Choose")];
    choices.extend(answers.iter().map(|(value, label)| (value.as_str(), label.as_str())));
    required(WHOSE, WHOSE_ADDRESS, Input::Choice(&choices)).render(&context.visit)
}

/// Renders the list from the dry run's result, with a button to send to one recipient alone. It is empty if the mail
/// has one recipient, or if the operator has entered another address for the copy (the form field `to`).
pub(super) async fn recipients(context: &PageContext<'_, impl World>, copy: &NewCopy) -> Markup {
    let (visit, original_id_field) = (&context.visit, Fields::one("id", &copy.resend_of));
    if visit.params.has("to") {
        return html! {};
    }
    let original_recipients = read_recipients(context, &copy.resend_of).await;
    if original_recipients.len() <= 1 {
        return html! {};
    }
    // A mail with a one-time code or other sensitive content must not be redirected to another address.
    let allows_other_address = can_send_again(context, &copy.resend_of).await == CanSendAgain::ToAnybody;
    let copy_recipients = copy.recipients.as_deref().unwrap_or_default();
    html! {
        ol.copies {
            @for (recipient, number) in original_recipients.iter().zip(1_u32..) {
                @let hash = recipient.recipient_hash.as_str();
                // This is `None` if the copy is not addressed to them, as after "Send to them alone" for somebody else.
                @let copy_recipient = copy_recipients.iter().find(|entry| entry.recipient_hash == hash);
                li {
                    div {
                        @if recipient.address.is_some() {
                            (mailboxes(recipient.address.as_slice()))
                        } @else {
                            "Recipient " (number)
                        }
                        " "
                        b { (Copied::share(copy_recipient.map(|entry| (entry.left_out, entry.suppressed_for.is_some())))) }
                    }
                    div {
                        small { "The first email: " }
                        @if recipient.unclear { (badge(NOT_KNOWN, Tone::Plain)) } @else { (state_badge(recipient.state)) }
                    }
                    // `suppressed_for` is the family for which they are blocked, or `*` for all.
                    @if let Some(family) = copy_recipient.and_then(|entry| entry.suppressed_for.as_deref()) {
                        @let suppression = original_id_field.with("recipientHash", hash).with("family", family);
                        p.buttons {
                            (visit.button(&suppression.url("lift_suppression"), "Lift the suppression"))
                            @if allows_other_address {
                                (visit.button(
                                    &original_id_field.with("elsewhere", "true").with(WHOSE, &number.to_string()).url("send_again"),
                                    "Send to a corrected address"
                                ))
                            }
                        }
                    } @else if copy_recipients.len() > 1 && copy_recipient.is_some_and(|entry| !entry.left_out) {
                        (buttons(&[visit.button(
                            &original_id_field.with("recipientHash", hash).url("send_again"),
                            "Send to them alone"
                        )]))
                    }
                }
            }
        }
    }
}
