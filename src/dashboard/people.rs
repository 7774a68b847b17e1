//! The part of a mail's page that shows each of several recipients: their state, its reason, their copy and their
//! buttons.

use maud::{Markup, html};

use super::fields::{Fields, url};
use super::format::or_empty;
use super::frame::{PageContext, Visit};
use super::parts::{Tone, badge, buttons, link, mail_url, mailboxes, search_url};
use super::states::state_badge;
use crate::operate::explain::Explained;
use crate::operate::timeline::Timeline;
use crate::operate::wording::lists::{UNCLEAR, state_name};
use crate::operate::wording::mail::Standing;
use crate::operate::wording::people::{Person, all_need_a_copy};
use crate::ports::World;

/// The family and the reason of the suppression that keeps the mail from this recipient now.
pub(super) fn suppression_of<'a>(explained: &'a Explained, hash: &str) -> Option<(&'a str, &'a str)> {
    let found = explained.suppressions.iter().find(|one| one.recipient_hash == hash)?;
    Some((&found.family, &found.reason))
}

pub(super) fn people<'a>(explained: &'a Explained, history: &'a Timeline) -> Vec<Person<'a>> {
    Vec::from_iter(history.recipients.iter().zip(1..).map(|(one, number)| Person {
        number,
        hash: &one.recipient_hash,
        address: or_empty(&one.address),
        state: one.state,
        cause: &one.cause,
        bounce_type: one.bounce_type.unwrap_or_default(),
        is_left_out: one.left_out,
        is_unclear: one.unclear,
        is_erased: one.erased,
        not_owed: or_empty(&one.not_owed),
        copy_id: or_empty(&one.copy_id),
        copy_state: or_empty(&one.copy_state),
        suppression: suppression_of(explained, &one.recipient_hash),
    }))
}

/// Lists the recipients. They are numbered, because the timeline refers to them by number.
pub(super) fn recipients(visit: &Visit<'_>, standing: &Standing<'_>, can_copy: bool, can_readdress: bool) -> Markup {
    html! {
        @if !standing.people.is_empty() {
            ol.recipients {
                @for one in &standing.people {
                    li {
                        div {
                            (visit.link(&search_url(one.hash), &html! {
                                "Recipient " (one.number)
                                @if !one.address.is_empty() { ": " (mailboxes(&[one.address.to_owned()])) }
                            }))
                            " "
                            @if one.label() == state_name(one.state) {
                                (state_badge(one.state))
                            } @else {
                                (badge(one.label(), Tone::Plain))
                            }
                        }
                        @let reason = one.reason();
                        @if !reason.is_empty() { small { (reason) } }
                        @if !one.copy_id.is_empty() {
                            div { small { (link(&mail_url(one.copy_id), "Their copy")) } " " (state_badge(one.copy_state)) }
                        }
                        @let steps = standing.steps_for(one, can_copy, can_readdress);
                        (buttons(&Vec::from_iter(steps.iter().map(|step| visit.step(step)))))
                    }
                }
            }
            @if standing.people.iter().any(|one| one.is_unclear) { p { small { (UNCLEAR) } } }
        }
    }
}

/// The button that follows the lift of a suppression that has kept the mail `id` from a recipient. It sends to them
/// alone, unless the mail has reached nobody.
pub(super) async fn send_after_lift(context: &PageContext<'_, impl World>, id: &str, hash: &str) -> Markup {
    let fields = Fields::one("id", id);
    let (hash, label) = match (
        context.read::<Explained>(&fields).await,
        context.read::<Timeline>(&fields).await,
    ) {
        (Ok(explained), Ok(history))
            if history.recipients.len() > 1 && all_need_a_copy(&people(&explained, &history)) =>
        {
            ("", "Send the email to all its recipients")
        }
        _ => (hash, "Send them the email again"),
    };
    let selection = [("id", id), ("recipientHash", hash)];
    context.visit.button(&url("send_again", &selection), label)
}
