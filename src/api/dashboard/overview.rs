//! The overview: current troubles with advice, the stages of the pipeline, and charts of the last day.

use core::time::Duration;

use serde_json::{Map, Value};

use super::frame::{PageContext, page};
use super::html::{Html, duration_text, items, member_text, plain};
use super::{chart, lists, troubles};
use crate::db::watch::samples;
use crate::http::message::Response;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// The period that the charts cover.
const DAY: Duration = Duration::from_secs(86_400);

/// The stages of a mail, and below them the states outside that path: JSON pointer into the stats, name, meaning, and page.
const STAGES: [(&str, &str, &str, &str); 3] = [
    (
        "/delayed",
        "Waiting",
        "for its time, its window or its next try",
        "/dashboard/mails",
    ),
    ("/ready", "Ready", "due, on its way to a worker", "/dashboard/mails"),
    ("/inFlight", "In flight", "a worker holds it", "/dashboard/mails"),
];
const OFF_PATH: [(&str, &str, &str, &str); 5] = [
    (
        "/unknown",
        "Unknown",
        "nobody knows whether it went out",
        "/dashboard/unknown",
    ),
    (
        "/dead/pipeline",
        "Dead letters",
        "ours to mend",
        "/dashboard/dead_letters?class=pipeline",
    ),
    (
        "/dead/recipient",
        "Declined",
        "by the provider, until the tries ended",
        "/dashboard/dead_letters?class=recipient",
    ),
    (
        "/parked",
        "Unreadable",
        "input that nobody understood",
        "/dashboard/parking",
    ),
    (
        "/unreached",
        "Not reached",
        "of a day's mails: refused, sent back, too late",
        "/dashboard/mails?which=unreached",
    ),
];

/// Shows the overview.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    let none = Map::new();
    let now = context.world.clock().now();
    let stats = context.read("stats", &none).await;
    let days = context.read("reconciliation", &none).await;
    let samples = samples::since(context.world.database(), now.minus(DAY)).await;
    let is_unavailable = samples.is_err();
    let samples = samples.unwrap_or_default();
    let mut html = Html::default();
    html.raw("<p id=\"stale\" class=\"wrong\" role=\"alert\" hidden>These figures are old: the Worker does not answer, or your session is over. <a href=\"/dashboard\">Load the page again</a></p>\n");
    html.raw("<div id=\"live\">\n");
    if stats.get("ready").is_none() {
        html.raw("<p class=\"wrong\" role=\"alert\">The database does not answer. What is recorded is safe, and this page cannot show it now.</p>\n");
    }
    let last_tick = samples.last().map(|sample| Millis::new(sample.seen_at));
    troubles::write(context, &stats, last_tick, &mut html).await;
    html.raw("<h2>The way of a mail</h2>\n<ol class=\"pipeline\">\n");
    stages(&stats, &STAGES, &mut html);
    let last = samples.iter().map(|sample| sample.sent).sum::<i64>();
    html.raw("<li><b>")
        .text(&if is_unavailable {
            "?".to_owned()
        } else {
            last.to_string()
        })
        .raw("</b> <span>Sent</span> <small>taken by the provider in a day</small></li>\n</ol>\n");
    html.raw("<ul class=\"pipeline beside\">\n");
    stages(&stats, &OFF_PATH, &mut html);
    html.raw("</ul>\n<h2>The last day</h2>\n<div class=\"charts\">\n");
    let late = stats.get("pendingAgeMs").and_then(Value::as_i64).unwrap_or_default();
    chart::draw(
        "Mails taken by the provider, every ten minutes",
        now,
        &samples,
        |sample| sample.sent,
        &mut html,
    );
    chart::draw(
        "The oldest wait in seconds",
        now,
        &samples,
        |sample| sample.late_ms / 1_000,
        &mut html,
    );
    html.raw("</div>\n<p>The oldest mail that could move has waited for ")
        .text(&duration_text(late))
        .raw(".</p>\n");
    let families = stats.get("families").cloned().unwrap_or_default();
    if families.as_array().is_some_and(|families| !families.is_empty()) {
        html.raw("<h2>Ready, by family</h2>\n");
        lists::table(
            families.as_array().map(Vec::as_slice).unwrap_or_default(),
            "",
            &mut html,
        );
    }
    if let Some(day) = items(&days).first() {
        html.raw("<p>On ")
            .text(&member_text(day, "day"))
            .raw(", ")
            .text(&member_text(day, "recorded"));
        html.raw(" mails had ever been recorded, and <strong>")
            .text(&member_text(day, "missing"));
        html.raw("</strong> of them were missing. <a href=\"/dashboard/reconciliation\">All days</a></p>\n");
    }
    html.raw("</div>\n");
    page(200, "Overview", Some("/dashboard"), Some(&context.csrf_token), &html)
}

fn stages(stats: &Value, stages: &[(&str, &'static str, &'static str, &'static str)], html: &mut Html) {
    for (member, name, meaning, address) in stages {
        let count = stats.pointer(member).map(plain).unwrap_or_default();
        html.raw(if count == "0" {
            "<li class=\"none\"><b>"
        } else {
            "<li><b>"
        })
        .text(&count)
        .raw("</b> <span>");
        html.link(address, name)
            .raw("</span> <small>")
            .raw(meaning)
            .raw("</small></li>\n");
    }
}
