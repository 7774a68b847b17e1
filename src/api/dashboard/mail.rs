//! One mail: where it stands and why, what may be done, and everything that happened to it, in order.

use serde_json::{Map, Value};

use super::frame::{Desk, page, to};
use super::html::{Html, plain, readable, said, title, words};
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::catalogue::Operation;
use crate::ports::World;

/// Shows one mail.
pub(super) async fn show<W: World>(desk: &Desk<'_, W>, id: &str) -> Response {
    // It may be a person's address: no page has it in its own, where the browser's history would keep it.
    if !is_outbox_id(id) {
        return to("/dashboard/mail");
    }
    let mut arguments = Map::new();
    arguments.insert("id".to_owned(), id.into());
    let explained = desk.read("explain", &arguments).await;
    let mut html = Html::default();
    if explained.get("why").is_none() {
        let detail = said(&explained, "detail");
        if said(&explained, "status") == "404" {
            return missing(desk, &detail);
        }
        html.raw("<p class=\"wrong\" role=\"alert\">")
            .text(&detail)
            .raw("</p>\n");
        return page(503, "This mail cannot be shown now", None, Some(&desk.word), &html);
    }
    let story = desk.read("intent", &arguments).await;
    let status = said(&explained, "status");
    // What the provider took and could not deliver is not well.
    let why = said(&explained, "why");
    let state = if why == "not_delivered" { "failed" } else { &status };
    html.raw("<section class=\"card\">\n<p><strong class=\"state\" data-state=\"")
        .text(state)
        .raw("\">");
    html.text(&title(if status == "sent" { &why } else { &status }))
        .raw("</strong> ")
        .text(&said(&explained, "text"))
        .raw("</p>\n<dl>\n");
    for name in ["family", "cause", "stop", "until", "pauseReason", "repeatedUntil"] {
        fact(name, &said(&explained, name), &mut html);
    }
    for name in [
        "delivery",
        "deliveryDetail",
        "lastError",
        "resendOf",
        "batchId",
        "providerMessageId",
    ] {
        fact(name, &said(&story, name), &mut html);
    }
    for error in explained.get("errors").and_then(Value::as_array).into_iter().flatten() {
        fact(&said(error, "path"), &said(error, "detail"), &mut html);
    }
    html.raw("</dl>\n</section>\n<p class=\"act\">");
    let may = explained
        .get("may")
        .and_then(Value::as_array)
        .map(Vec::as_slice)
        .unwrap_or_default();
    let paused = said(&explained, "pausedFor");
    let (recipient, scope) = (said(&explained, "recipientHash"), said(&explained, "suppressedFor"));
    for name in may.iter().filter_map(Value::as_str).chain(["reveal"]) {
        if let Some(operation) = Operation::named(name) {
            let given = match name {
                "lift_pause" => vec![("scope", paused.as_str())],
                "retry_dead" | "try_now" => vec![("ids", id)],
                "lift_suppression" => vec![("recipientHash", recipient.as_str()), ("family", scope.as_str())],
                "resolve" => {
                    verdicts(id, &mut html);
                    continue;
                }
                _ => vec![("id", id)],
            };
            let query = form_urlencoded::Serializer::new(String::new())
                .extend_pairs(given)
                .finish();
            html.raw("<a class=\"button\" title=\"")
                .text(operation.about)
                .raw("\" href=\"/dashboard/")
                .text(name);
            html.raw("?").text(&query).raw("\">").text(&title(name)).raw("</a> ");
        }
    }
    html.raw("</p>\n<h2>What happened</h2>\n<ol class=\"timeline\">\n");
    for (at, text, kind) in timeline(&story) {
        html.raw("<li data-kind=\"")
            .text(kind)
            .raw("\"><time datetime=\"")
            .text(&at)
            .raw("\">");
        html.text(&plain(&Value::from(at.as_str())))
            .raw("</time> ")
            .text(&text)
            .raw("</li>\n");
    }
    html.raw("</ol>\n");
    page(200, id, None, Some(&desk.word), &html)
}

/// Nothing was found by an id: whoever has none finds the mail by its recipient.
pub(super) fn missing<W: World>(desk: &Desk<'_, W>, why: &str) -> Response {
    let mut html = Html::default();
    html.raw("<p class=\"wrong\" role=\"alert\">").text(why).raw(
        "</p>\n<p class=\"act\"><a class=\"button\" href=\"/dashboard/recipient\">Look for a person's mails</a></p>\n",
    );
    page(404, "No such mail", None, Some(&desk.word), &html)
}

/// What a person may have found out about a mail of which nobody knows.
fn verdicts(id: &str, html: &mut Html) {
    for (verdict, text) in [
        ("sent", "It was sent"),
        ("not_sent", "It was not sent"),
        ("send_again", "Send it again"),
    ] {
        html.raw("<a class=\"button\" href=\"/dashboard/resolve?id=")
            .text(id)
            .raw("&amp;verdict=")
            .text(verdict)
            .raw("\">")
            .text(text)
            .raw("</a> ");
    }
}

fn fact(name: &str, value: &str, html: &mut Html) {
    if !value.is_empty() {
        html.raw("<div><dt>")
            .text(&title(name))
            .raw("</dt><dd>")
            .text(&if name == "family" {
                value.to_owned()
            } else {
                readable(value)
            })
            .raw("</dd></div>\n");
    }
}

/// Changes of state, calls to the provider and its news: when, what, and of which kind.
fn timeline(story: &Value) -> Vec<(String, String, &'static str)> {
    let list = |name: &str| story.get(name).and_then(Value::as_array).cloned().unwrap_or_default();
    let text = |item: &Value, name: &str| item.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
    let mut lines = Vec::new();
    for event in list("events") {
        let (to, cause) = (words(&text(&event, "to")), words(&text(&event, "cause")));
        lines.push((text(&event, "at"), format!("{to}: {cause}"), "state"));
    }
    for attempt in list("attempts") {
        let outcome = match attempt.get("outcome").and_then(Value::as_str) {
            Some(outcome) => words(outcome),
            None => "no answer yet".to_owned(),
        };
        let status = attempt.get("httpStatus").map(plain).unwrap_or_default();
        let code = words(&text(&attempt, "code"));
        let said = [outcome, status, code].into_iter().filter(|part| !part.is_empty());
        let said = said.collect::<Vec<_>>().join(", ");
        lines.push((
            text(&attempt, "openedAt"),
            format!("call to the provider: {said}"),
            "call",
        ));
    }
    for receipt in list("receipts") {
        lines.push((
            text(&receipt, "at"),
            format!("the provider says: {}", words(&text(&receipt, "news"))),
            "news",
        ));
    }
    lines.sort_by(|one, other| one.0.cmp(&other.0));
    lines
}
