//! Renders the causes for which mails are held up, each as a card with links to its mails and its remedy.
//!
//! A `Holdup` counts the mails that share one problem. Its `class` says where the fault lies (`Ours` is for the
//! operators to fix), and `may` lists the actions that can help. Holdups with the same title share a card:
//!
//! ```text
//! [Paused] title
//! 12 mails · Maintenance · began 5 min ago · ends in 55 min     one line for each holdup
//! advice
//! [Lift the pause]                                              one button for each action
//! ```

use maud::{Markup, html};

use super::format::{or_empty, phrase};
use super::frame::Visit;
use super::parts::{Tone, link, mail_url, trouble_card};
use crate::operate::causes::Holdup;
use crate::operate::wording::holdup::{HeldMails, steps};
use crate::operate::wording::trouble::linked_mail;

pub(super) fn held_mails(holdup: &Holdup) -> HeldMails<'_> {
    HeldMails {
        class: holdup.class,
        cause: &holdup.cause,
        mails: holdup.mails,
        family: or_empty(&holdup.family),
        example: or_empty(&holdup.example),
        dead_class: or_empty(&holdup.dead_class),
        paused_for: or_empty(&holdup.paused_for),
        pause_reason: or_empty(&holdup.pause_reason),
        may: holdup.may,
        needs_person: holdup.trouble.is_some(),
    }
}

/// Shows a group of holdups with the same title: a line for each, and the actions on all of them.
pub(super) fn holdup_card(visit: &Visit<'_>, group: &[Holdup], tone: Tone) -> Markup {
    let Some(first) = group.first() else { return html! {} };
    let mails = html! { @for holdup in group { p { (holdup_line(visit, holdup)) } } };
    let steps = steps(&Vec::from_iter(group.iter().map(held_mails)));
    let actions = Vec::from_iter(steps.iter().map(|step| visit.step(step)));
    trouble_card(
        held_mails(first).label(),
        tone,
        first.title,
        &mails,
        &first.text,
        &actions,
    )
}

pub(super) fn mail_link(public_link: Option<&str>, text: &str) -> Markup {
    html! { @if let Some(id) = public_link.and_then(linked_mail) { " · " (link(&mail_url(id), text)) } }
}

/// Shows one holdup: what is held up, why, and since when.
fn holdup_line(visit: &Visit<'_>, holdup: &Holdup) -> Markup {
    if let Some(app) = &holdup.app {
        return super::refused::of_app(visit, app, holdup);
    }
    let held = held_mails(holdup);
    html! {
        @match held.subject() {
            (subject, Some(list)) => (link(&format!("/dashboard/{}", list.page), &subject)),
            (subject, None) => (subject),
        }
        @if !held.family.is_empty() { " of the family " (held.family) }
        " · " (phrase(held.why()))
        " · began " (visit.when(holdup.since))
        @if let Some(end) = held.end().filter(|_| visit.is_future(holdup.until)) { " · " (end) " " (visit.when(holdup.until)) }
        (mail_link(holdup.link.as_deref(), "See the response"))
    }
}
