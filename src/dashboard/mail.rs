//! The page of one mail: where it stands, what can be done about it, what it said, and its timeline.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::{Fields, url};
use super::forms::TRIAL_NOTE;
use super::frame::{PageContext, Visit, redirect};
use super::members::Members as _;
use super::outcomes::has_effect;
use super::parts::{Tone, alert, badge, button, buttons, facts, foreign, link, mail_link, mailboxes, plain};
use super::states::{UNCLEAR, standing, state_badge, step_tone};
use super::words::{moment, phrase, refusal, when};
use super::{lists, message, personal};
use crate::db::operate::send_again::original;
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::send_again::sendable;
use crate::ports::{LookUp, World};
use crate::provider::{self, Access};

/// Whether a mail can be sent again, unless its recipient is suppressed.
#[derive(Clone, Copy)]
pub(super) enum Again {
    ToAnybody,
    /// It has a one-time code.
    ToItsRecipients,
    No(&'static str),
}

/// Asks the rule of `send_again`. A dry run would tell the same, but it would copy the mail's files.
pub(super) async fn again<W: World>(context: &PageContext<'_, W>, id: &str) -> Again {
    let Ok(Some((mail, _))) = original(context.world.database(), id).await else {
        return Again::No("");
    };
    match sendable(context.world, context.visit.config, &mail, context.visit.now) {
        Ok((_, letter)) if letter.secret.is_empty() => Again::ToAnybody,
        Ok(_) => Again::ToItsRecipients,
        Err((_, why)) => Again::No(why),
    }
}

/// Shows one mail.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    let visit = &context.visit;
    let id = visit.given.get("id");
    // The text may be a person's address. The redirect keeps it out of the page's URL and the browser's history.
    if !is_outbox_id(id) {
        return redirect("/dashboard/mails");
    }
    let fields = Fields::of(&[("id", id), ("note", visit.reveals.as_deref().unwrap_or_default())]);
    let told = if visit.reveals.is_some() { "message" } else { "timeline" };
    let answers = context.read_all(&["explain", "intent", told], &fields).await;
    let [explained, story, told] = ["explain", "intent", told].map(|name| answers.member(name));
    if let Some(problem) = [explained, story, told].into_iter().find(|answer| answer.is_refusal()) {
        let body = html! { (alert(refusal(problem))) p { (link("/dashboard/mails", "See all mails")) } };
        return visit.page(
            lists::status(problem),
            "/mails",
            &plain("This mail cannot be shown"),
            &body,
        );
    }
    let again = again(context, id).await;
    let mut actions = Vec::new();
    for (name, fields, text) in candidates(visit, explained, again) {
        // The answers above do not tell whether these would work, and a dry run does.
        let is_doubtful = name == "retry_dead" || (name == "resolve" && fields.get("verdict") != "sent");
        if !is_doubtful || has_effect(name, &context.read(name, &fields.with("note", TRIAL_NOTE)).await) {
            actions.push(button(&fields.url(name), text));
        }
    }
    render(visit, [explained, story, told], again, &actions)
}

/// Returns the actions that a mail's state allows: the operation, its fields, and the text of the button.
fn candidates(visit: &Visit<'_>, explained: &Value, again: Again) -> Vec<(&'static str, Fields, &'static str)> {
    let id = explained.text("id");
    let (mail, mails) = (Fields::of(&[("id", id)]), Fields::of(&[("ids", id)]));
    let suppressed = explained.text("suppressedFor");
    let mut all = Vec::new();
    // A dead letter is retried instead, and a copy of a mail that this deployment may not send would end the same way.
    let is_futile = explained.text("status") == "dead_letter"
        || matches!(explained.text("cause"), "recipient_not_allowed" | "replaced_by_copy");
    if !matches!(again, Again::No(_)) && suppressed.is_empty() && !is_futile {
        all.push(("send_again", mail.clone(), "Send again"));
    }
    if matches!(again, Again::ToAnybody) {
        all.push(("send_again", mail.with("elsewhere", "true"), "Send to another address"));
    }
    for name in explained.texts("may") {
        match name {
            "cancel" => all.push(("cancel", mail.clone(), "Cancel the mail")),
            "try_now" => all.push(("try_now", mails.clone(), "Try now")),
            "retry_dead" => all.push(("retry_dead", mails.clone(), "Retry")),
            "look_up" if can_be_asked(visit, explained.text("family")) => {
                all.push(("look_up", mail.clone(), "Ask the provider"));
            }
            "resolve" => all.extend(
                [
                    ("sent", "Mark as sent"),
                    ("not_sent", "Mark as not sent"),
                    ("send_again", "Send again"),
                ]
                .map(|(verdict, text)| ("resolve", mail.with("verdict", verdict), text)),
            ),
            "lift_pause" => {
                let pause = Fields::of(&[("scope", explained.text("pausedFor"))]);
                all.push(("lift_pause", pause, "Lift the pause"));
            }
            "lift_suppression" => {
                let entry = Fields::of(&[
                    ("recipientHash", explained.text("recipientHash")),
                    ("family", suppressed),
                ]);
                all.push(("lift_suppression", entry, "Lift the suppression"));
            }
            _ => {}
        }
    }
    all
}

/// Whether the provider of a family has a list of its mails.
fn can_be_asked(visit: &Visit<'_>, family: &str) -> bool {
    let provider = provider::named(visit.config.providers.of_family(family));
    provider.is_some_and(|provider| {
        let any = LookUp::Page { after: None };
        provider.looking_up(&Access::default(), &any).is_some()
    })
}

fn render(visit: &Visit<'_>, [explained, story, told]: [&Value; 3], again: Again, actions: &[Markup]) -> Response {
    let (id, state, family) = (explained.text("id"), told.text("state"), explained.text("family"));
    let title = match told.text("subject") {
        "" => html! { "Mail " span.id { (id) } },
        subject => foreign(subject),
    };
    let mut reasons = ["stop", "pauseReason", "cause"]
        .into_iter()
        .map(|name| explained.text(name));
    let reason = match reasons.find(|code| !code.is_empty()).unwrap_or_default() {
        _ if state == "bounced" && told.list("recipients").is_empty() && !story.text("deliveryDetail").is_empty() => {
            format!("{} bounce", phrase(story.text("deliveryDetail")))
        }
        _ if explained.text("status") == "sent" => String::new(),
        "recorded" | "published" | "claimed" => String::new(),
        code => phrase(code),
    };
    let each = told.list("recipients");
    let body = html! {
        div.card {
            p.standing { (state_badge(state)) " " (standing(explained, !each.is_empty())) }
            (recipients(each))
            (facts(&[
                ("Reason", plain(&reason)),
                ("Waits until", when(explained, "until", visit.now)),
                ("Wrong data", html! {
                    @for error in explained.list("errors") {
                        div { code { (foreign(error.text("path"))) } " " (error.text("detail")) }
                    }
                }),
                ("Repeats", mail_link(told.text("resendOf"))),
                ("Sent again as", html! { @for id in told.texts("sentAgainAs") { div { (mail_link(id)) } } }),
            ]))
            (buttons(actions))
            @if let (Again::No(why), Some(_)) = (again, story.time("settledAt")) {
                p { small { "It cannot be sent again. " (why) } }
            }
        }
        div.columns {
            section {
                h2 { "Content" }
                @if visit.reveals.is_some() {
                    div.card { (message::show(told)) }
                } @else {
                    (personal::offer(visit, "The recipient and the content are hidden.", "Show the mail"))
                }
            }
            section {
                h2 { "Timeline" }
                ol.card.timeline {
                    @for step in told.list("timeline") {
                        li class=(step_tone(step.text("step")).class()) data-step=(step.text("step")) {
                            (step.text("text"))
                            @if matches!(step.text("step"), "attempt_failed" | "failed" | "dead_letter") && !step.text("code").is_empty() {
                                " Reason: " (phrase(step.text("code"))) "."
                            }
                            small { time datetime=(step.text("at")) { (moment(step.text("at"))) } }
                        }
                    }
                }
            }
            section {
                h2 { "Details" }
                div.card { (facts(&[
                    ("Id", html! { span.id { (id) } }),
                    ("Provider's id", html! {
                        @if let Some(id) = story.member("providerMessageId").as_str() { span.id { (id) } }
                    }),
                    ("Family", link(&url("mails", &[("family", family)]), family)),
                    ("App", plain(story.text("app"))),
                    ("Recipient", html! { @if each.is_empty() {
                        (link(&url("mails", &[("q", explained.text("recipientHash"))]), "All mails to this recipient"))
                    } }),
                    ("Not after", when(story, "notAfter", visit.now)),
                    ("Revision", html! { @if story.number("revision") > 1 { (story.number("revision")) } }),
                ])) }
            }
        }
    };
    visit.page(200, "/mails", &title, &body)
}

/// Shows what is known of each recipient. The timeline knows them by their numbers.
fn recipients(each: &[Value]) -> Markup {
    html! {
        @if !each.is_empty() {
            ol.recipients {
                @for (one, number) in each.iter().zip(1..) {
                    li {
                        a href=(url("mails", &[("q", one.text("recipientHash"))])) {
                            "Recipient " (number)
                            @if let Some(address) = one.member("address").as_str() { ": " (mailboxes(&[address])) }
                        }
                        " "
                        @if one.flag("leftOut") { (badge("Left out", Tone::Plain)) } @else { (state_badge(one.text("state"))) }
                    }
                }
            }
            @if each.iter().any(|one| one.flag("unclear")) { p { small { (UNCLEAR) } } }
        }
    }
}
