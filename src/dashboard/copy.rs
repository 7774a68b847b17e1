//! Part of the dashboard's preview of "Send the mail again": lists which of the original mail's recipients will get the
//! copy, and why the others will not.

use maud::{Markup, html};

use super::fields::Fields;
use super::frame::PageContext;
use super::mail::can_send_again;
use super::parts::{buttons, mailboxes};
use super::states::state_badge;
use crate::operate::catalogue::OperationResponse;
use crate::operate::send_again::{CanSendAgain, NewCopy};
use crate::ports::World;

/// Renders the list from the dry run's result, with a button to send to one recipient alone. It is empty if the mail
/// has one recipient, or if the operator has entered another address for the copy (the form field `to`).
pub(super) async fn recipients<W: World>(context: &PageContext<'_, W>, copy: &NewCopy) -> Markup {
    // `resend_of` is the original mail's id. Its timeline lists the recipients by hash, each with a delivery state.
    let (visit, mail_fields) = (&context.visit, Fields::one("id", &copy.resend_of));
    let mut original_recipients = match context.run("timeline", &mail_fields).await {
        Ok(OperationResponse::Timeline(history)) if history.recipients.len() > 1 && !visit.params.has("to") => {
            history.recipients
        }
        _ => return html! {},
    };
    // Only the operation `message` returns the addresses. It is used if the operator has chosen to see personal data
    // and records that access with the operator's `note`.
    if let Some(note) = &visit.reveal_note
        && let Ok(OperationResponse::Message(message)) = context.run("message", &mail_fields.with("note", note)).await
    {
        original_recipients = message.history.recipients;
    }
    let may_be_redirected = matches!(can_send_again(context, &copy.resend_of).await, CanSendAgain::ToAnybody);
    let copy_recipients = copy.recipients.as_deref().unwrap_or_default();
    html! {
        ol.copies {
            @for (recipient, number) in original_recipients.iter().zip(1..) {
                @let hash = recipient.recipient_hash.as_str();
                @let in_copy = copy_recipients.iter().find(|in_copy| in_copy.recipient_hash == hash);
                li {
                    div {
                        @if recipient.address.is_some() {
                            (mailboxes(recipient.address.as_slice()))
                        } @else {
                            "Recipient " (number)
                        }
                        " "
                        b { @match in_copy {
                            None => "does not get it.",
                            Some(in_copy) if in_copy.suppressed_for.is_some() => "is suppressed, and left out.",
                            Some(in_copy) if in_copy.left_out => "is left out by ALLOWED_RECIPIENTS.",
                            Some(_) => "gets it.",
                        } }
                    }
                    div { small { "The first mail: " } (state_badge(recipient.state)) }
                    // `suppressed_for` is the family (kind of mail) for which this recipient is blocked, or `*` for
                    // all.
                    @if let Some(family) = in_copy.and_then(|in_copy| in_copy.suppressed_for.as_deref()) {
                        @let entry = mail_fields.with("recipientHash", hash).with("family", family);
                        p.buttons {
                            (visit.button(&entry.url("lift_suppression"), "Lift the suppression"))
                            @if may_be_redirected {
                                (visit.button(
                                    &mail_fields.with("elsewhere", "true").url("send_again"),
                                    "Send to a corrected address"
                                ))
                            }
                        }
                    } @else if copy_recipients.len() > 1 && in_copy.is_some_and(|in_copy| !in_copy.left_out) {
                        (buttons(&[visit.button(
                            &mail_fields.with("recipientHash", hash).url("send_again"),
                            "Send to them alone"
                        )]))
                    }
                }
            }
        }
    }
}
