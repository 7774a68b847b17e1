//! Part of the dashboard's preview of "Send the mail again": lists which of the original mail's recipients will get the
//! copy, and why the others will not.

use maud::{Markup, html};

use super::fields::Fields;
use super::frame::PageContext;
use super::mail::{CanSendAgain, can_send_again};
use super::parts::{buttons, mailboxes};
use super::states::state_badge;
use crate::operate::catalogue::OperationResponse;
use crate::operate::send_again::NewCopy;
use crate::ports::World;

/// Renders the list from the dry run's result, with a button to send to one recipient alone. It is empty if the mail
/// has one recipient, or if the copy goes to another address.
pub(super) async fn recipients<W: World>(context: &PageContext<'_, W>, copy: &NewCopy) -> Markup {
    // `resend_of` is the original mail's id. Its timeline lists the recipients by hash, each with a delivery state.
    let (visit, mail) = (&context.visit, Fields::of(&[("id", &copy.resend_of)]));
    let mut each = match context.run("timeline", &mail).await {
        Ok(OperationResponse::Timeline(course)) if course.recipients.len() > 1 && !visit.given.has("to") => {
            course.recipients
        }
        _ => return html! {},
    };
    // Only the operation `message` returns the addresses. It is used if the operator has chosen to see personal data.
    if let Some(note) = &visit.reveals
        && let Ok(OperationResponse::Message(message)) = context.run("message", &mail.with("note", note)).await
    {
        each = message.course.recipients;
    }
    let may_be_redirected = matches!(can_send_again(context, &copy.resend_of).await, CanSendAgain::ToAnybody);
    let named = copy.recipients.as_deref().unwrap_or_default();
    html! {
        ol.copies {
            @for (one, number) in each.iter().zip(1..) {
                @let hash = one.recipient_hash.as_str();
                @let new = named.iter().find(|new| new.recipient_hash == hash);
                li {
                    div {
                        @if one.address.is_some() {
                            (mailboxes(one.address.as_slice()))
                        } @else {
                            "Recipient " (number)
                        }
                        " "
                        b { @match new {
                            None => "does not get it.",
                            Some(new) if new.suppressed_for.is_some() => "is suppressed, and left out.",
                            Some(new) if new.left_out => "is left out by ALLOWED_RECIPIENTS.",
                            Some(_) => "gets it.",
                        } }
                    }
                    div { small { "The first mail: " } (state_badge(one.state)) }
                    // `suppressed_for` is the family (kind of mail) for which this recipient is blocked, or `*` for
                    // all.
                    @if let Some(family) = new.and_then(|new| new.suppressed_for.as_deref()) {
                        @let entry = mail.with("recipientHash", hash).with("family", family);
                        p.buttons {
                            (visit.button(&entry.url("lift_suppression"), "Lift the suppression"))
                            @if may_be_redirected {
                                (visit.button(
                                    &mail.with("elsewhere", "true").url("send_again"),
                                    "Send to a corrected address"
                                ))
                            }
                        }
                    } @else if named.len() > 1 && new.is_some_and(|new| !new.left_out) {
                        (buttons(&[visit.button(
                            &mail.with("recipientHash", hash).url("send_again"),
                            "Send to them alone"
                        )]))
                    }
                }
            }
        }
    }
}
