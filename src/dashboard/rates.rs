//! Delivery, bounce and complaint rates: as figures, as charts by day, and by family.

use maud::{Markup, html};
use serde_json::Value;

use super::chart::Chart;
use super::fields::url;
use super::lists::Listed;
use super::members::Members as _;
use super::parts::{Tone, badge, family_filter, hidden, link, plain, switch, table, tile};
use super::words::{counted, date, day, duration, grouped, percent};

/// The figure where no mail was sent.
const NONE: &str = "–";

pub(super) fn render(listed: &Listed<'_>) -> Markup {
    let (visit, rates) = (listed.visit, listed.answer);
    let (given, days) = (&visit.given, rates.member("total").list("days"));
    let chart = |title, member: &str, format, limit: &str| {
        let bar = |counts: &Value| {
            (
                day(counts.text("day")),
                counts.member(member).as_f64().unwrap_or_default(),
            )
        };
        let chart = Chart {
            title,
            bars: days.iter().map(bar).collect(),
            format,
            limit: rates.member("limits").member(limit).as_f64(),
        };
        chart.draw()
    };
    let cells = |first: Markup, counts: &Value| {
        let rate = |kind: &str, member: &str| {
            let (figure, tone) = rate(rates, counts, kind);
            html! {
                @if tone == Tone::Good || tone == Tone::Plain {
                    (figure)
                } @else {
                    (badge(&figure, tone))
                } " (" (grouped(counts.number(member))) ")"
            }
        };
        vec![
            first,
            plain(&grouped(counts.number("sent"))),
            plain(&delivered(counts)),
            rate("bounce", "bounced"),
            rate("complaint", "complained"),
            plain(&time(counts, "acceptMeanMs")),
        ]
    };
    let by_family = |counts: &Value| {
        let name = counts.text("family");
        cells(link(&given.with("family", name).url("rates"), name), counts)
    };
    let by_day = |counts: &Value| cells(plain(&date(counts.text("day"))), counts);
    let columns = |first| {
        [
            first,
            "Sent",
            "Delivered",
            "Bounced",
            "Marked as spam",
            "Mean time to send",
        ]
    };
    let used: Vec<Value> = rates
        .items()
        .iter()
        .filter(|counts| counts.number("sent") > 0)
        .cloned()
        .collect();
    html! {
        div.tools {
            (switch("rates", given, "days", &[("7", "7 days"), ("30", "30 days"), ("90", "90 days"), ("365", "A year")]))
            form.filters action="/dashboard/rates" {
                (hidden("days", given.get("days")))
                (family_filter(visit.config, given))
                button.quiet { "Filter" }
            }
        }
        (tiles(rates, given.get("family"), false))
        div.charts {
            (chart("Mails sent", "sent", count, ""))
            (chart("Mean time to send", "acceptMeanMs", milliseconds, ""))
            (chart("Bounce rate", "bouncePercent", percent, "bouncePercent"))
            (chart("Complaint rate", "complaintPercent", percent, "complaintPercent"))
        }
        h2 { "By family" }
        (table(&columns("Family"), &used, "No mail was sent in this period.", &by_family))
        details { summary { "By day, as a table" } (table(&columns("Day"), days, "", &by_day)) }
    }
}

/// Shows the figures of a whole period. They link to the page of rates, or else to the mails that they count.
pub(super) fn tiles(rates: &Value, family: &str, to_rates: bool) -> Markup {
    let total = rates.member("total");
    let address = |state: &str| {
        let chosen = [
            ("state", state),
            ("family", family),
            ("recordedFrom", rates.text("from")),
        ];
        if to_rates {
            url("rates", &[])
        } else {
            url("mails", &chosen)
        }
    };
    let rate = |name: &str, kind: &str, member: &str| {
        let (figure, tone) = rate(rates, total, kind);
        let limit = rates.member("limits").member(&format!("{kind}Percent")).as_f64();
        let hint = format!(
            "{}; the limit is {}",
            counted(total.number(member), "mail"),
            percent(limit.unwrap_or_default())
        );
        tile(name, &address(member), &figure, &hint, tone)
    };
    let slowest = match total.member("acceptP95Ms").as_i64() {
        Some(ms) => format!("on average; 95% within {}", duration(ms)),
        None => "until the provider accepts a mail".to_owned(),
    };
    let arrived = counted(total.number("delivered"), "mail");
    html! {
        ul.tiles {
            (tile("Sent", "", &grouped(total.number("sent")), "accepted by the provider", Tone::Info))
            (tile("Delivered", &address("delivered"), &delivered(total), &arrived, Tone::Info))
            (rate("Bounce rate", "bounce", "bounced"))
            (rate("Complaint rate", "complaint", "complained"))
            (tile("Time to send", "", &time(total, "acceptMeanMs"), &slowest, Tone::Info))
        }
    }
}

/// Returns the bounce or complaint rate, and its colour beside the alarm's threshold and the provider's limit.
fn rate(rates: &Value, counts: &Value, kind: &str) -> (String, Tone) {
    let name = format!("{kind}Percent");
    let Some(value) = counts.member(&name).as_f64() else {
        return (NONE.to_owned(), Tone::Plain);
    };
    let reaches = |limit: &str| {
        rates
            .member("limits")
            .member(limit)
            .as_f64()
            .is_some_and(|limit| value >= limit)
    };
    let tone = if reaches(&name) {
        Tone::Bad
    } else if reaches(&format!("{kind}AlarmPercent")) {
        Tone::Warn
    } else {
        Tone::Good
    };
    // The answer's figure is rounded down, and a few mails must not show as none.
    let mails = counts.number(if kind == "bounce" { "bounced" } else { "complained" });
    (
        percent(if mails > 0 { value.max(f64::MIN_POSITIVE) } else { value }),
        tone,
    )
}

fn delivered(counts: &Value) -> String {
    match counts.number("sent") {
        0 => NONE.to_owned(),
        sent => percent(counts.number("delivered") as f64 * 100.0 / sent as f64),
    }
}

fn time(counts: &Value, member: &str) -> String {
    counts.member(member).as_i64().map_or_else(|| NONE.to_owned(), duration)
}

/// Formats a bar that counts.
pub(super) fn count(value: f64) -> String {
    grouped(value as i64)
}

/// Formats a bar that is a duration.
pub(super) fn milliseconds(value: f64) -> String {
    duration(value as i64)
}
