//! The dashboard's page for one mail: its state, the available actions, its content and its timeline.
//!
//! The page reads the mail through three operations of the operator API:
//!
//! - `Explained`: why the mail is in its state (`why`), and what an operator may do about it (`may`).
//! - `MailRecord`: the stored mail with its attempts.
//! - `Timeline`: its events and, only if it has several recipients, the state of each.
//!
//! For example, if sending is paused for the mail's family, `Why::Paused` becomes the sentence at the top, and
//! `Remedy::LiftPause` a button. `Standing` has those words.

use futures_util::future::join3;
use maud::{Markup, html};

use super::fields::{Fields, url};
use super::format::{or_empty, phrase};
use super::frame::{PageContext, Visit, redirect};
use super::images::with_embedded_images;
use super::parts::{buttons, facts, link, mail_link, mailboxes, plain, refusal_with_link, search_url, untrusted};
use super::people::{people, recipients, suppression_of};
use super::states::{state_badge, step_tone};
use super::{message, personal};
use crate::db::operate::send_again::original;
use crate::http::message::Response;
use crate::http::responses::Time;
use crate::mail::id::is_outbox_id;
use crate::mail::status::Status;
use crate::operate::catalogue::OperationResponse;
use crate::operate::explain::Explained;
use crate::operate::mail_record::MailRecord;
use crate::operate::message::ShownMessage;
use crate::operate::send_again::CanSendAgain;
use crate::operate::timeline::Timeline;
use crate::operate::wording::mail::{ROLE_SHOWS_NO_CONTENT, Standing};
use crate::operate::wording::people::overall_state;
use crate::ports::World;

/// Shows one mail.
pub(super) async fn show(context: &PageContext<'_, impl World>) -> Response {
    let visit = &context.visit;
    let id = visit.params.get("id");
    // An invalid id may be somebody's email address. Redirecting keeps it out of the address bar and the browser's
    // history.
    if !is_outbox_id(id) {
        return redirect("/dashboard/mails");
    }
    let fields = Fields::of(&[("id", id), ("note", visit.note())]);
    // Personal data is hidden until the operator chooses to see it. `reveal_note` then has their reason, and the
    // operation `message` returns the timeline together with the content, and logs the view.
    let operation = if visit.reveal_note.is_some() {
        "message"
    } else {
        "timeline"
    };
    let responses = join3(
        context.read::<Explained>(&fields),
        context.read::<MailRecord>(&fields),
        context.run(operation, &fields),
    )
    .await;
    let (explained, record, message_or_timeline) = match &responses {
        (Ok(explained), Ok(record), Ok(response)) => (explained, record, response),
        (Err(refused), _, _) | (_, Err(refused), _) | (_, _, Err(refused)) => {
            let body = refusal_with_link(refused, "/dashboard/mails", "See all emails");
            return visit.page(refused.status, "mails", &"This email cannot be shown", &body);
        }
    };
    let (history, message) = if let OperationResponse::Message(message) = message_or_timeline {
        (&message.history, Some(message))
    } else if let OperationResponse::Timeline(history) = message_or_timeline {
        (history, None)
    } else {
        return super::not_found();
    };

    let can_send_again = can_send_again(context, id).await;
    let standing = standing(explained, record, history);
    let can_copy = !matches!(can_send_again, CanSendAgain::No(_));
    let can_readdress = can_send_again == CanSendAgain::ToAnybody;
    let recipient_list = recipients(visit, &standing, can_copy, can_readdress);
    let mut actions = Vec::new();
    for step in standing.steps(can_copy, can_readdress) {
        // A button that would fail is not offered.
        if step.needs_trial() {
            let (operation, query) = step.page.split_once('?').unwrap_or_default();
            let fields = Fields::parse(query.as_bytes());
            actions.push(context.button_if_effective(operation, &fields, &step.label).await);
        } else {
            actions.push(visit.step(&step));
        }
    }

    let content = match message {
        Some(message) => {
            let embedded = with_embedded_images(context, message, &fields).await;
            html! { div.card { (message::show(message, &embedded)) } }
        }
        None if visit.may_open("message") => personal::reveal_form(
            visit,
            "The recipient, the content and the words of any refusal are hidden.",
            "Show the email",
        ),
        None => html! { p.empty { (ROLE_SHOWS_NO_CONTENT) } },
    };
    let title = match message.map_or("", |message| or_empty(&message.subject)) {
        "" => html! { "Email " span.id { (explained.id) } },
        subject => untrusted(subject),
    };
    // `state_of` is the id of a mail that was sent in this one's place.
    let has_ended_without_replacement = record.settled_at.is_some() && record.state_of.is_none();
    let body = html! {
        div.card {
            p.standing { (state_badge(overall_state(&history.state, &standing.people))) " " (standing.sentence()) }
            // A family with `at_least_once` sends a mail a second time if the first outcome is unknown.
            @if let Some(copy) = &record.second_copy { p.note.warn { (copy.text) } }
            (recipient_list)
            (state_summary(visit, &standing, explained, history, message))
            (buttons(&actions))
            @if has_ended_without_replacement {
                @if let CanSendAgain::No(why) = can_send_again { p { small { "It cannot be sent again. " (why) } } }
            }
        }
        div.columns {
            section { h2 { "Content" } (content) }
            section { h2 { "Timeline" } (timeline_steps(visit, history)) }
            section { h2 { "Details" } div.card { (details(visit, explained, record, history)) } }
        }
    };
    visit.page(200, "mails", &title, &body)
}

/// Checks whether `send_again` would accept the mail. A dry run would also show that, but would copy the mail's files.
pub(super) async fn can_send_again(context: &PageContext<'_, impl World>, id: &str) -> CanSendAgain {
    let Ok(Some((mail, ..))) = original(context.world.database(), id).await else {
        return CanSendAgain::No("");
    };
    CanSendAgain::of(context.world, context.visit.config, &mail, context.visit.now)
}

fn standing<'a>(explained: &'a Explained, record: &'a MailRecord, history: &'a Timeline) -> Standing<'a> {
    Standing {
        id: &explained.id,
        status: explained.status,
        cause: &explained.cause,
        why: explained.why,
        text: explained.text,
        until: explained.until.map(|Time(at)| at),
        stop: explained.stop.unwrap_or_default(),
        paused_for: or_empty(&explained.paused_for),
        pause_reason: or_empty(&explained.pause_reason),
        recipient_hash: &explained.recipient_hash,
        suppressed_for: or_empty(&explained.suppressed_for),
        may: &explained.may,
        state_of: or_empty(&explained.state_of),
        doubts: explained.doubts,
        attempts: explained.attempts.len(),
        bounce: if history.state == "bounced" {
            or_empty(&record.delivery_detail)
        } else {
            ""
        },
        suppression_reason: suppression_of(explained, &explained.recipient_hash).map_or("", |(_, reason)| reason),
        people: people(explained, history),
    }
}

/// Renders the reason for the mail's state, the provider's reports and advice. `facts` omits the empty rows.
fn state_summary(
    visit: &Visit<'_>,
    standing: &Standing<'_>,
    explained: &Explained,
    history: &Timeline,
    message: Option<&ShownMessage>,
) -> Markup {
    let (next_attempt_label, next_attempt_text, next_attempt_at) = standing.next_attempt();
    let message_to_one = message.filter(|message| standing.people.is_empty() && !message.to.is_empty());
    html! {
        (facts(&[
            ("Recipient", html! { @if let Some(message) = message_to_one {
                (visit.link(&search_url(&explained.recipient_hash), &mailboxes(&message.to)))
            } }),
            ("Reason", plain(&standing.reason())),
            ("Suppressed", plain(&standing.suppression())),
            (next_attempt_label, html! {
                (next_attempt_text)
                @if let Some(at) = next_attempt_at {
                    (visit.when(Time(at)))
                    // Within a day, `when` gives a relative time, so the exact one is added.
                    @if at.since(visit.now).as_secs() < 86_400 { " " small { (visit.zone.moment(at)) } } @else { " " (visit.zone.name) }
                }
            }),
            ("Wrong data", html! {
                @for error in &explained.errors {
                    div { code { (untrusted(&error.path)) } " " (error.detail) }
                }
            }),
            ("Repeats", mail_link(or_empty(&history.resend_of))),
            ("Sent again as", html! { @for id in &history.sent_again_as { div { (mail_link(id)) } } }),
        ]))
        @if let Some(message) = message { (message::reports(visit, message)) }
        @if let Some(advice) = &explained.advice { p.advice { (advice) } }
    }
}

fn timeline_steps(visit: &Visit<'_>, history: &Timeline) -> Markup {
    html! {
        ol.card.timeline {
            @for step in &history.timeline {
                li class=(step_tone(step.step).class()) data-step=(step.step) {
                    (step.text)
                    @if matches!(step.step, "attempt_failed" | "failed" | "dead_letter") && !or_empty(&step.code).is_empty() {
                        " Reason: " (phrase(or_empty(&step.code))) "."
                    }
                    @let at = step.at.0;
                    small {
                        time datetime=(at.to_string()) { (visit.zone.moment(at)) }
                        @if let Some(name) = &step.provider { " · " (name) }
                    }
                }
            }
        }
    }
}

fn details(visit: &Visit<'_>, explained: &Explained, record: &MailRecord, history: &Timeline) -> Markup {
    let (id, family) = (&explained.id, &explained.family);
    let has_one_recipient = history.recipients.is_empty();
    facts(&[
        ("Id", html! { span.id { (id) } }),
        (
            if record.status == Status::Sent {
                "Sent through"
            } else {
                "Tried through"
            },
            html! {
                @if let Some(name) = record.provider.as_ref().filter(|_| !record.attempts.is_empty()) {
                    (name) @if visit.config.providers.is_fallback_of(family, name) { ", the fallback" }
                }
            },
        ),
        (
            "Provider's id",
            html! {
                @if let Some(id) = &record.provider_message_id { span.id { (id) } }
            },
        ),
        ("Family", link(&url("mails", &[("family", family)]), family)),
        ("App", plain(or_empty(&record.app))),
        (
            "Recipient",
            html! { @if has_one_recipient && visit.may_open("search") {
                (link(&search_url(&explained.recipient_hash), "All emails to this recipient"))
            } },
        ),
        ("Not after", visit.when(record.not_after)),
        ("Revision", html! { @if record.revision > 0 { (record.revision) } }),
    ])
}
