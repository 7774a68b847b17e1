//! What decides whether mails go out: suppressions, pauses, and the families' settings.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::url;
use super::frame::Visit;
use super::lists::Listed;
use super::members::Members as _;
use super::parts::{
    Tone, alert, badge, button, buttons, facts, foreign, link, mail_link, mail_url, plain, recipient_link,
    split_mailbox, switch, table,
};
use super::personal;
use super::words::{duration, grouped, phrase, refusal, scope, when};
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;

/// Finds the address with this hash among the recipients of revealed mails.
pub(super) fn address_of(visit: &Visit<'_>, revealed: &[Value], hash: &str) -> Option<Markup> {
    let mailboxes = revealed
        .iter()
        .flat_map(|mail| [mail.texts("to"), mail.texts("leftOut")].concat());
    let mut addresses = mailboxes.map(|mailbox| split_mailbox(mailbox).1);
    let is_meant = |text: &&str| {
        address::parse(text).is_ok_and(|address| recipient_hash(&visit.config.recipient_secret, &address) == hash)
    };
    addresses.find(is_meant).map(foreign)
}

/// The button that lifts exactly this suppression, and not another family's or a newer one.
fn lift(entry: &Value) -> Markup {
    let chosen = ["recipientHash", "family", "createdAt"].map(|name| (name, entry.text(name)));
    html! { @if entry.flag("inForce") { (button(&url("lift_suppression", &chosen), "Lift")) } }
}

pub(super) fn suppressions(listed: &Listed<'_>) -> Markup {
    let (visit, items) = (listed.visit, listed.answer.items());
    let cells = |entry: &Value| {
        let (hash, mail) = (entry.text("recipientHash"), entry.text("outboxId"));
        let revealed = core::slice::from_ref(personal::of_mail(listed.revealed, mail));
        vec![
            match address_of(visit, revealed, hash) {
                Some(address) => html! { a href=(url("mails", &[("q", hash)])) { (address) } },
                None => recipient_link(hash),
            },
            html! {
                (phrase(entry.text("reason"))) @if !mail.is_empty() {
                    small { (link(&mail_url(mail), "See the mail")) }
                }
            },
            plain(scope(entry.text("family"))),
            when(entry, "createdAt", visit.now),
            match entry.time("liftedAt") {
                Some(_) => html! { "Lifted " (when(entry, "liftedAt", visit.now)) },
                None => when(entry, "until", visit.now),
            },
            lift(entry),
        ]
    };
    let columns = ["Recipient", "Reason", "Applies to", "Since", "End", ""];
    html! {
        div.tools {
            (switch("suppressions", &visit.given, "all", &[("", "In force"), ("true", "Also those that have ended")]))
            (buttons(&[
                button("/dashboard/suppress", "Suppress an address"),
                button("/dashboard/forget", "Erase a person's data"),
            ]))
        }
        @if items.iter().any(|entry| !entry.text("outboxId").is_empty()) {
            (personal::offer(visit, "An address can be shown while the mail that caused its suppression is stored.", "Show addresses"))
        }
        (table(&columns, items, "Nobody is suppressed.", &cells))
    }
}

/// Warns of each suppression that is in force for one recipient.
pub(super) fn suppressions_of(visit: &Visit<'_>, recipient: &Value) -> Markup {
    html! {
        @if recipient.is_refusal() { (alert(refusal(recipient))) }
        @for entry in recipient.list("entries").iter().filter(|entry| entry.flag("inForce")) {
            p.note.bad.line {
                span {
                    b { @match entry.text("family") {
                        "*" => "This recipient is suppressed.",
                        family => { "This recipient gets no mails of the family " (family) "." }
                    } }
                    " " (phrase(entry.text("reason"))) ", " (when(entry, "createdAt", visit.now)) "."
                    @if entry.time("until").is_some() { " It ends by itself: " (when(entry, "until", visit.now)) "." }
                }
                (lift(entry))
            }
        }
    }
}

/// Shows the history of one recipient's suppressions, and what can be done about the recipient.
pub(super) fn recipient(visit: &Visit<'_>, recipient: &Value) -> Markup {
    let is_stopped = |entry: &Value| entry.flag("inForce") && entry.text("family") == "*";
    let suppress = url("suppress", &[("recipientHash", recipient.text("recipientHash"))]);
    let cells = |change: &Value| {
        vec![
            plain(&phrase(change.text("change"))),
            plain(&phrase(change.text("reason"))),
            plain(scope(change.text("family"))),
            mail_link(change.text("outboxId")),
            when(change, "at", visit.now),
        ]
    };
    html! {
        p.buttons {
            @if !recipient.is_refusal() && !recipient.list("entries").iter().any(is_stopped) {
                (button(&suppress, "Suppress this recipient"))
            }
            (button("/dashboard/forget", "Erase a person's data"))
        }
        @if !recipient.list("history").is_empty() {
            h2 { "History of suppressions" }
            (table(&["Change", "Reason", "Applies to", "Caused by", "When"], recipient.list("history"), "", &cells))
        }
    }
}

pub(super) fn pauses(listed: &Listed<'_>) -> Markup {
    let now = listed.visit.now;
    let cells = |pause: &Value| {
        let (state, tone, holds) = match pause.text("state") {
            "in_force" => ("Paused", Tone::Warn, true),
            "probing" => ("Testing with one mail", Tone::Info, true),
            "behind" => ("Follows the longer pause", Tone::Plain, false),
            _ => ("Ended", Tone::Plain, false),
        };
        let by = if pause.text("setBy") == "system" {
            "Sealpost"
        } else {
            "An operator"
        };
        vec![
            plain(scope(pause.text("scope"))),
            badge(state, tone),
            plain(&phrase(pause.text("reason"))),
            html! { (by) small { (when(pause, "since", now)) } },
            when(pause, "until", now),
            html! { @if holds { (button(&url("lift_pause", &[("scope", pause.text("scope"))]), "Lift")) } },
        ]
    };
    let columns = ["Applies to", "State", "Reason", "Set by", "End", ""];
    html! {
        (buttons(&[button("/dashboard/pause", "Pause sending")]))
        (table(&columns, listed.answer.items(), "Nothing is paused.", &cells))
    }
}

pub(super) fn families(listed: &Listed<'_>) -> Markup {
    let queue = listed.answer.items().first().unwrap_or(&Value::Null);
    let limit = |number: i64, unit: &str| match number {
        0 => plain("None"),
        _ => html! { (grouped(number)) (unit) },
    };
    let cells = |family: &Value| {
        let (name, mode) = (family.text("name"), family.text("mode"));
        vec![
            link(&url("mails", &[("family", name)]), name),
            badge(&phrase(mode), if mode == "live" { Tone::Good } else { Tone::Warn }),
            html! { (family.number("priority")) @if family.flag("bulk") { ", bulk" } },
            html! { (family.number("retryLimit")) },
            limit(family.number("pacePerMinute"), " a minute"),
        ]
    };
    let columns = ["Family", "Mode", "Priority", "Tries", "Rate limit"];
    html! {
        (table(&columns, queue.list("families"), "There are no families.", &cells))
        h2 { "Settings for all families" }
        div.card {
            (facts(&[
                ("Rate limit", limit(queue.number("pacePerSecond"), " calls a second")),
                ("Calls at once", html! { (queue.number("callsAtOnce")) }),
                ("First retry after", html! { "up to " (duration(queue.number("backoffBaseMs"))) }),
                ("Queue", plain(queue.text("name"))),
                ("Dead-letter queue", plain(queue.text("deadLetterQueue"))),
            ]))
        }
    }
}
