//! The overview: current troubles with advice, the rates of the week, the mails under way, and charts of the last day.

use maud::{Markup, html};
use serde_json::Value;

use super::chart::Chart;
use super::fields::{Fields, url};
use super::frame::{PageContext, Visit};
use super::members::Members as _;
use super::parts::{Tone, link, plain, table, tile};
use super::words::{counted, date, duration, grouped};
use super::{attention, rates, troubles};
use crate::db::watch::samples::{SAMPLE_MS, Sample};
use crate::http::message::Response;
use crate::mail::time::Millis;
use crate::ports::World;

/// Samples of a day.
const BARS: i64 = 144;
/// The list of the mails that are under way.
const WAITING: &str = "/dashboard/mails?which=waiting";

/// Shows the overview.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>) -> Response {
    let names = [
        "stats",
        "causes",
        "alarms",
        "rates",
        "undelivered_events",
        "reconciliation",
    ];
    let answers = context.read_all(&names, &Fields::default()).await;
    let (troubles, samples) = troubles::read(context, &answers).await;
    render(&context.visit, &answers, &troubles, &samples)
}

fn render(visit: &Visit<'_>, answers: &Value, troubles: &Markup, samples: &[Sample]) -> Response {
    let (stats, rates) = (answers.member("stats"), answers.member("rates"));
    let stage = |name, member, hint| {
        let count = stats.number(member);
        let tone = if count == 0 { Tone::Plain } else { Tone::Info };
        tile(name, WAITING, &grouped(count), hint, tone)
    };
    let family = |entry: &Value| {
        let name = entry.text("family");
        vec![
            link(&url("mails", &[("which", "waiting"), ("family", name)]), name),
            plain(&grouped(entry.number("ready"))),
            plain(&duration(entry.number("pendingAgeMs"))),
        ]
    };
    let body = html! {
        p #stale .note.bad role="alert" hidden {
            "These figures are old: the Worker does not answer, or your session is over. " a href="/dashboard" {
                "Load the page again"
            }
        }
        div #live {
            div { (troubles) }
            @if !rates.is_refusal() { h2 { "The last 7 days" } (rates::tiles(rates, "", true)) }
            @if !stats.is_refusal() {
                h2 { "Needs attention" }
                (attention::tiles(answers))
                h2 { "Under way" }
                ul.tiles {
                    (stage("Waiting", "delayed", "for their time or their next try"))
                    (stage("Due", "ready", "on their way to a Worker"))
                    (stage("Being sent", "inFlight", "by a Worker, at this moment"))
                    (tile("Longest wait", "", &duration(stats.number("pendingAgeMs")), "of a mail that is due", Tone::Info))
                }
                @if stats.flag("more") {
                    p { small { "Counting stops at " (grouped(stats.number("countedTo"))) ", so there may be more." } }
                }
            }
            div.charts {
                (chart("Mails sent, every ten minutes", visit.now, samples, |sample| sample.sent, rates::count))
                (chart("Longest wait of a mail that was due", visit.now, samples, |sample| sample.late_ms, rates::milliseconds))
            }
            div {
                @if !stats.list("families").is_empty() {
                    h2 { "Due, by family" }
                    (table(&["Family", "Mails", "Longest wait"], stats.list("families"), "", &family))
                }
            }
            @if let Some(day) = answers.member("reconciliation").items().first() {
                p { small {
                    (link("/dashboard/reconciliation", "Daily check")) " of " (date(day.text("day"))) ": "
                    (counted(day.number("recorded"), "mail")) " recorded in all, " (grouped(day.number("missing"))) " missing."
                } }
            }
        }
    };
    visit.page(200, "", &plain("Overview"), &body)
}

/// Draws one value of each sample of the last day.
fn chart(title: &str, now: Millis, samples: &[Sample], value: fn(&Sample) -> i64, format: fn(f64) -> String) -> Markup {
    let last = now.get().div_euclid(SAMPLE_MS);
    let bar = |back: i64| {
        let at = last.saturating_sub(back).saturating_mul(SAMPLE_MS);
        let label = match back {
            0 => "now".to_owned(),
            _ => format!("{} ago", duration(back.saturating_mul(SAMPLE_MS))),
        };
        let sample = samples.iter().find(|sample| sample.at == at);
        (label, sample.map_or(0, value) as f64)
    };
    let chart = Chart {
        title,
        bars: (0..=BARS).rev().map(bar).collect(),
        format,
        limit: None,
    };
    chart.draw()
}
