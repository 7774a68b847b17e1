//! What needs a person: the summary, and each of its views.

use maud::{Markup, html};
use serde_json::Value;

use super::fields::{Fields, url};
use super::frame::PageContext;
use super::lists::Listed;
use super::mails::MailTable;
use super::members::Members as _;
use super::parts::{
    Tone, badge, button, buttons, facts, family_filter, hidden, input, link, mail_link, mail_url, plain, switch, table,
    tile,
};
use super::words::{counted, grouped, phrase, size, when};
use super::{personal, troubles};
use crate::http::message::Response;
use crate::mail::explain::{INVALID_DATA_CAUSES, KEPT_BACK};
use crate::ports::World;

/// The views: name, path, meaning, and a JSON pointer into the answers to its count or its list.
const VIEWS: [(&str, &str, &str, &str); 7] = [
    ("Unknown", "unknown", "may have gone out", "/stats/unknown"),
    (
        "Dead letters",
        "dead_letters?class=pipeline",
        "cannot be sent",
        "/stats/dead/pipeline",
    ),
    (
        "Declined",
        "dead_letters?class=recipient",
        "by the provider",
        "/stats/dead/recipient",
    ),
    (
        "Not reached",
        "mails?which=unreached",
        "bounced or stopped in 24 hours",
        "/stats/unreached",
    ),
    ("Undelivered", "undelivered", "no report for a day", "/undelivered"),
    ("Unreadable", "parking", "input, set aside", "/stats/parked"),
    (
        "App events",
        "undelivered_events",
        "refused by the app",
        "/undelivered_events",
    ),
];

/// Shows the troubles, and the count of each view.
pub(super) async fn summary<W: World>(context: &PageContext<'_, W>) -> Response {
    let names = ["stats", "causes", "alarms", "undelivered", "undelivered_events"];
    let answers = context.read_all(&names, &Fields::default()).await;
    let (troubles, _) = troubles::read(context, &answers).await;
    let body = html! { (tiles(&answers)) (troubles) };
    context.visit.page(200, "/attention", &plain("Needs attention"), &body)
}

/// Shows a tile for each view whose count is among the answers.
pub(super) fn tiles(answers: &Value) -> Markup {
    let one = |&(name, path, meaning, pointer): &(&str, &str, &str, &str)| {
        let found = answers.pointer(pointer).filter(|found| !found.is_refusal())?;
        let count = found.as_i64().or_else(|| i64::try_from(found.items().len()).ok())?;
        let more = if found.text("next").is_empty() { "" } else { "+" };
        let tone = match (count, name) {
            (0, _) => Tone::Plain,
            (_, "Not reached" | "Undelivered") => Tone::Warn,
            _ => Tone::Bad,
        };
        Some(tile(
            name,
            &format!("/dashboard/{path}"),
            &(grouped(count) + more),
            meaning,
            tone,
        ))
    };
    html! { ul.tiles { @for tile in VIEWS.iter().filter_map(one) { (tile) } } }
}

/// Shows a list's mails below the step that reveals their recipients.
fn mails(listed: &Listed<'_>, status: &str, time: (&str, &str), action: &dyn Fn(&Value) -> Markup) -> Markup {
    let table = MailTable {
        status,
        time,
        action,
        ..MailTable::of(listed.answer.items(), listed.revealed, "There are no such mails.")
    };
    html! {
        @if !table.mails.is_empty() {
            (personal::offer(listed.visit, "Recipients and subjects are hidden.", "Show recipients and subjects"))
        }
        (table.show(listed.visit))
    }
}

/// The filter of a list by family and by `more`, beside the actions on all that it shows. It is left out where nothing can be
/// filtered.
fn filters(listed: &Listed<'_>, page: &str, more: &Markup, actions: &[Markup]) -> Markup {
    let (config, given) = (listed.visit.config, &listed.visit.given);
    let is_set = ["family", "settledFrom", "settledUntil"]
        .iter()
        .any(|name| given.has(name));
    html! {
        @if is_set || !listed.answer.items().is_empty() {
            div.tools {
                form.filters action=(url(page, &[])) {
                    @for name in ["which", "cause", "class"] { (hidden(name, given.get(name))) }
                    (family_filter(config, given))
                    (more)
                    button.quiet { "Filter" }
                }
                (buttons(actions))
            }
        }
    }
}

pub(super) fn waiting(listed: &Listed<'_>) -> Markup {
    let (visit, items) = (listed.visit, listed.answer.items());
    let (family, cause) = (visit.given.get("family"), visit.given.get("cause"));
    let has_failed = |mail: &Value| {
        let is_later = mail.time("waitsUntil").is_some_and(|until| until > visit.now);
        is_later && mail.text("status") == "retry" && !KEPT_BACK.contains(&mail.text("cause"))
    };
    let mut actions = Vec::new();
    if items.iter().any(has_failed) {
        actions.push(button(&url("try_now", &[("family", family)]), "Try failed mails now"));
    }
    // A purge cannot filter by cause, so it would cancel more than this list shows.
    if cause.is_empty() && !items.is_empty() {
        actions.push(listed.tried("purge", Fields::of(&[("family", family)]), "Cancel all these"));
    }
    html! {
        @if !cause.is_empty() {
            p { "Only mails with this cause: " (badge(&phrase(cause), Tone::Warn)) " "
                (link(&url("mails", &[("which", "waiting")]), "Show all waiting mails")) }
        }
        (filters(listed, "mails", &html! {}, &actions))
        (mails(listed, "", ("Recorded", "createdAt"), &|_| html! {}))
    }
}

/// Mails that were sent, or that reached nobody.
pub(super) fn ended(listed: &Listed<'_>) -> Markup {
    let day = |name: &str| listed.visit.given.get(name).get(..10).unwrap_or_default();
    let period = html! {
        (input("From (UTC)", "settledFrom", "date", day("settledFrom"), false))
        (input("Until (UTC)", "settledUntil", "date", day("settledUntil"), false))
    };
    html! { (filters(listed, "mails", &period, &[])) (mails(listed, "", ("When", "settledAt"), &|_| html! {})) }
}

pub(super) fn unknown(listed: &Listed<'_>) -> Markup {
    let decide = |mail: &Value| button(&mail_url(mail.text("id")), "Open and decide");
    mails(listed, "unknown", ("Since", "since"), &decide)
}

pub(super) fn dead_letters(listed: &Listed<'_>) -> Markup {
    let (visit, items) = (listed.visit, listed.answer.items());
    let may_go = |mail: &Value| {
        visit.config.policy.family(mail.text("family")).is_some() && !INVALID_DATA_CAUSES.contains(&mail.text("cause"))
    };
    let chosen = Fields::of(&["class", "family"].map(|name| (name, visit.given.get(name))));
    let mut actions = Vec::new();
    if items.iter().any(may_go) {
        actions.push(button(&chosen.url("retry_dead"), "Retry all these"));
    }
    if !items.is_empty() {
        actions.push(listed.tried("purge", chosen.with("scope", "dead"), "Cancel all these"));
    }
    let each = |mail: &Value| {
        html! {
            @if may_go(mail) { (button(&url("retry_dead", &[("ids", mail.text("id"))]), "Retry")) }
            (button(&url("cancel", &[("id", mail.text("id"))]), "Cancel"))
        }
    };
    html! {
        (filters(listed, "dead_letters", &html! {}, &actions))
        (mails(listed, "dead_letter", ("Since", "since"), &each))
    }
}

pub(super) fn undelivered(listed: &Listed<'_>) -> Markup {
    let ages = [("24", "Older than a day"), ("1", "An hour"), ("72", "Three days")];
    html! {
        (switch("undelivered", &listed.visit.given, "hours", &ages))
        (mails(listed, "sent", ("Sent", "sentAt"), &|_| html! {}))
    }
}

/// Names where an unreadable input came from.
pub(super) const SOURCES: [(&str, &str); 6] = [
    ("", "Choose"),
    ("queue", "Queue message"),
    ("dead_letter_queue", "Message of the dead-letter queue"),
    ("receipts", "Event of the provider"),
    ("letterbox", "Letter in the letterbox"),
    ("outbox", "Dead letter"),
];

fn source(entry: &Value) -> &str {
    let known = SOURCES.iter().find(|(source, _)| *source == entry.text("source"));
    known.map_or(entry.text("source"), |(_, name)| name)
}

/// The buttons of an unreadable input. A dead letter has its own on its page.
fn parked_actions(listed: &Listed<'_>, entry: &Value) -> Markup {
    let hash = [("hash", entry.text("hash"))];
    html! {
        @if entry.text("source") == "outbox" {
            (button(&mail_url(entry.text("origin")), "Open the mail"))
        } @else if entry.text("state") == "parked" {
            (listed.tried("replay_parked", Fields::of(&hash), "Read again"))
            (button(&url("discard_parked", &hash), "Discard"))
        }
    }
}

pub(super) fn parking(listed: &Listed<'_>) -> Markup {
    let (visit, items) = (listed.visit, listed.answer.items());
    let states = [
        ("parked", "Open"),
        ("replayed", "Processed"),
        ("discarded", "Discarded"),
    ];
    let cells = |entry: &Value| {
        vec![
            link(&url("parked", &[("hash", entry.text("hash"))]), source(entry)),
            plain(&phrase(entry.text("reason"))),
            plain(&counted(entry.number("times"), "time")),
            when(entry, "lastSeenAt", visit.now),
            parked_actions(listed, entry),
        ]
    };
    html! {
        div.tools {
            (switch("parking", &visit.given, "state", &states))
            @if items.len() > 1 && items.iter().any(|entry| entry.text("state") == "parked") {
                (buttons(&[button("/dashboard/discard_many", "Discard all of one kind")]))
            }
        }
        (table(&["Input", "Problem", "Arrived", "Last", ""], items, "There is no such input.", &cells))
    }
}

pub(super) fn parked(listed: &Listed<'_>) -> Markup {
    let (visit, entry) = (listed.visit, listed.answer);
    html! {
        (personal::offer(visit, "The input is hidden, because it may hold personal data.", "Show the input"))
        @if !entry.is_null() {
            div.card {
                (facts(&[
                    ("Input", plain(source(entry))),
                    ("Problem", plain(&phrase(entry.text("reason")))),
                    ("First arrived", when(entry, "firstSeenAt", visit.now)),
                    ("Size", plain(&size(entry.number("bodyBytes")))),
                ]))
                @if entry.flag("bodyGone") {
                    p { "Its content is not stored any more." }
                } @else {
                    pre { (entry.text("body")) }
                }
            }
            (buttons(&[parked_actions(listed, entry)]))
        }
    }
}

pub(super) fn events(listed: &Listed<'_>) -> Markup {
    let (now, items) = (listed.visit.now, listed.answer.items());
    let cells = |event: &Value| {
        let error = event.text("lastError");
        let error = error
            .strip_prefix("http_")
            .map_or_else(|| phrase(error), |status| format!("HTTP status {status}"));
        vec![
            html! { code { (event.text("type")) } small { (when(event, "at", now)) } },
            mail_link(event.text("id")),
            plain(event.text("app")),
            html! { (error) small { (counted(event.number("tries"), "attempt")) } },
            match event.time("nextTryAt") {
                Some(_) => when(event, "nextTryAt", now),
                None => badge("Given up", Tone::Bad),
            },
            button(&url("retry_events", &[("event", event.text("event"))]), "Retry"),
        ]
    };
    let columns = ["Event", "Mail", "App", "Last answer", "Next try", ""];
    html! {
        @if !items.is_empty() { (buttons(&[button("/dashboard/retry_events", "Retry all events")])) }
        (table(&columns, items, "No event is waiting for the app.", &cells))
    }
}
