//! The steps that undo a purge or an incident's bounces, and what the dashboard says about the mails that it leaves as they are.

use maud::{Markup, html};

use super::controls::address_of;
use super::fields::url;
use super::format::{counted, or_empty, phrase};
use super::frame::{PageContext, Visit};
use super::parts::{link, mail_url, recipient_link};
use super::personal::{Revealed, reveal_form};
use crate::http::responses::Time;
use crate::mail::sorting::StableSort as _;
use crate::operate::dead_letters::STAYS_ENDED;
use crate::operate::retry_dead::RetriedMails;
use crate::operate::suppressions::LiftedBounces;
use crate::ports::World;

/// The most people whom a preview names, which is as many as one view of personal data may have.
const NAMED_MAX: usize = 100;

/// Renders the button for the purge with this time and filter. All its mails ended at that instant.
pub(super) fn button(visit: &Visit<'_>, Time(at): Time, family: &str, app: &str) -> Markup {
    let at = &*at.to_string();
    let selection = [
        ("scope", "purged"),
        ("family", family),
        ("app", app),
        ("endedFrom", at),
        ("endedUntil", at),
    ];
    visit.button(&url("retry_dead", &selection), "Undo this step")
}

/// The page that sends what the people have missed whose blocks of this span and domain were lifted.
pub(super) fn retry_url([from, until, domain]: [&str; 3]) -> String {
    url(
        "retry_dead",
        &[
            ("scope", "bounced"),
            ("bouncedFrom", from),
            ("bouncedUntil", until),
            ("domain", domain),
        ],
    )
}

/// Names the people whose blocks are about to be lifted.
pub(super) async fn people(context: &PageContext<'_, impl World>, preview: &LiftedBounces) -> Markup {
    let visit = &context.visit;
    let named = Vec::from_iter(preview.people.iter().take(NAMED_MAX));
    let ids = Vec::from_iter(named.iter().filter_map(|person| person.outbox_id.as_deref()));
    let revealed = Revealed::of(context, &ids).await;
    html! {
        (revealed.alert)
        @if !named.is_empty() {
            ul {
                @for person in &named {
                    @let hash = &person.recipient_hash;
                    li { (address_of(visit, &revealed.mails, hash).unwrap_or_else(|| recipient_link(hash))) }
                }
                @if preview.lifted > named.len() { li { "and " (preview.lifted - named.len()) " more" } }
            }
            (reveal_form(visit, "Their addresses are hidden.", "Show addresses"))
        }
    }
}

/// Counts the mails that cannot be brought back, by reason. Each count links to the first of its mails.
pub(super) fn left_alone(response: &RetriedMails) -> Markup {
    let mut mails = Vec::from_iter(response.items.iter().filter(|mail| mail.result == STAYS_ENDED));
    mails.order_by_key(|mail| mail.why);
    html! {
        @for group in mails.chunk_by(|mail, next| mail.why == next.why) {
            @if let Some(first) = group.first() {
                br; (link(&mail_url(or_empty(&first.id)), &counted(group.len(), "email")))
                " cannot go out this way: " (phrase(first.why.unwrap_or_default())) "."
            }
        }
    }
}
