//! The page of one mail: its state and the reason for it, the possible actions, and its history.

use serde_json::{Map, Value};

use super::frame::{PageContext, page, redirect};
use super::html::{Html, member_text, plain, readable, title, words};
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::catalogue::Operation;
use crate::ports::World;

/// Shows one mail.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>, id: &str) -> Response {
    // The text may be a person's address. The redirect keeps it out of the page's URL and the browser's history.
    if !is_outbox_id(id) {
        return redirect("/dashboard/mail");
    }
    let mut arguments = Map::new();
    arguments.insert("id".to_owned(), id.into());
    let explained = context.read("explain", &arguments).await;
    let mut html = Html::default();
    if explained.get("why").is_none() {
        let detail = member_text(&explained, "detail");
        if member_text(&explained, "status") == "404" {
            return missing(context, &detail);
        }
        html.raw("<p class=\"wrong\" role=\"alert\">")
            .text(&detail)
            .raw("</p>\n");
        return page(
            503,
            "This mail cannot be shown now",
            None,
            Some(&context.csrf_token),
            &html,
        );
    }
    let story = context.read("intent", &arguments).await;
    let status = member_text(&explained, "status");
    // A mail that the provider accepted and could not deliver is coloured as failed.
    let why = member_text(&explained, "why");
    let state = if why == "not_delivered" { "failed" } else { &status };
    html.raw("<section class=\"card\">\n<p><strong class=\"state\" data-state=\"")
        .text(state)
        .raw("\">");
    html.text(&title(if status == "sent" { &why } else { &status }))
        .raw("</strong> ")
        .text(&member_text(&explained, "text"))
        .raw("</p>\n<dl>\n");
    for name in ["family", "cause", "stop", "until", "pauseReason", "repeatedUntil"] {
        fact(name, &member_text(&explained, name), &mut html);
    }
    for name in [
        "delivery",
        "deliveryDetail",
        "lastError",
        "resendOf",
        "batchId",
        "providerMessageId",
    ] {
        fact(name, &member_text(&story, name), &mut html);
    }
    for error in explained.get("errors").and_then(Value::as_array).into_iter().flatten() {
        fact(&member_text(error, "path"), &member_text(error, "detail"), &mut html);
    }
    html.raw("</dl>\n</section>\n<p class=\"act\">");
    let may = explained
        .get("may")
        .and_then(Value::as_array)
        .map(Vec::as_slice)
        .unwrap_or_default();
    let paused = member_text(&explained, "pausedFor");
    let (recipient, scope) = (
        member_text(&explained, "recipientHash"),
        member_text(&explained, "suppressedFor"),
    );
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
    page(200, id, None, Some(&context.csrf_token), &html)
}

/// Shows that no mail has the id, with a link to the search by recipient.
pub(super) fn missing<W: World>(context: &PageContext<'_, W>, why: &str) -> Response {
    let mut html = Html::default();
    html.raw("<p class=\"wrong\" role=\"alert\">").text(why).raw(
        "</p>\n<p class=\"act\"><a class=\"button\" href=\"/dashboard/recipient\">Look for a person's mails</a></p>\n",
    );
    page(404, "No such mail", None, Some(&context.csrf_token), &html)
}

/// Writes a button for each verdict that an operator can give on an unknown mail.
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

/// Merges state changes, attempts and the provider's events into sorted lines of time, text and kind.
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
        let parts = [outcome, status, code].into_iter().filter(|part| !part.is_empty());
        let summary = parts.collect::<Vec<_>>().join(", ");
        lines.push((
            text(&attempt, "openedAt"),
            format!("call to the provider: {summary}"),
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
