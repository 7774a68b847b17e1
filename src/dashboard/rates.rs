//! Renders the dashboard's delivery, bounce and complaint rates: as totals, as charts by day, and as a table by family.

use maud::{Markup, html};

use super::chart::{Scale, bar_chart};
use super::fields::url;
use super::form_field::FAMILY;
use super::format::{counted, date, day, duration, grouped, percent};
use super::frame::Visit;
use super::parts::{Tone, badge, hidden, link, plain, switch, table, tile};
use crate::operate::rates::{DayRates, FamilyRates, RateCounts, RateLimits, Rates};

/// Shown in place of a rate if no mail was sent.
const NONE: &str = "–";
/// Shown in place of the delivery rate if the provider reports no events.
const NO_REPORTS: &str = "SMTP has no reports";

/// Renders the page for the chosen `family` and number of `days`.
pub(super) fn render(visit: &Visit<'_>, rates: &Rates) -> Markup {
    let (params, days, limits) = (&visit.params, &rates.total.days, &rates.limits);
    let chart = |title, value: fn(&RateCounts) -> Option<f64>, format, scale| {
        let bar = |entry: &DayRates| (day(&entry.day), value(&entry.counts).unwrap_or_default());
        bar_chart(title, &Vec::from_iter(days.iter().map(bar)), format, scale)
    };
    let by_family = |entry: &&FamilyRates| {
        let name = link(&params.with("family", &entry.family).url("rates"), &entry.family);
        row(name, &entry.period.counts, limits, entry.reports_delivery)
    };
    let by_day = |entry: &DayRates| row(plain(&date(&entry.day)), &entry.counts, limits, true);
    let mails = |state: &str| {
        let chosen = [
            ("state", state),
            ("family", params.get("family")),
            ("recordedFrom", &rates.from),
        ];
        url("mails", &chosen)
    };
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
    let active_families: Vec<_> = rates
        .items
        .iter()
        .filter(|entry| entry.period.counts.sent > 0)
        .collect();
    html! {
        div.tools {
            (switch(
                "rates",
                params,
                "days",
                &[("7", "7 days"), ("30", "30 days"), ("90", "90 days"), ("365", "A year")]
            ))
            form.filters action="/dashboard/rates" {
                (hidden("days", params.get("days")))
                (FAMILY.render(visit))
                button.quiet { "Filter" }
            }
        }
        (tiles(rates, 0, &mails))
        div.charts {
            (chart("Emails sent", |counts| Some(counts.sent as f64), count, Scale::OF_BARS))
            (chart("Mean time to send", |counts| counts.accept_mean_ms.map(|ms| ms as f64), milliseconds, Scale::OF_BARS))
            (chart("Bounce rate", |counts| counts.bounce_percent, percent, Scale::Limit(limits.bounce_percent)))
            (chart("Complaint rate", |counts| counts.complaint_percent, percent, Scale::Limit(limits.complaint_percent)))
        }
        h2 { "By family" }
        (table(&columns("Family"), &active_families, "No email was sent in this period.", &by_family))
        details { summary { "By day, as a table" } (table(&columns("Day"), days, "", &by_day)) }
    }
}

/// Returns the table cells of one family or day.
fn row(name: Markup, counts: &RateCounts, limits: &RateLimits, reports_delivery: bool) -> Vec<Markup> {
    let [bounces, complaints] = Rate::bounces_and_complaints(counts, limits).map(|rate| {
        let is_high = matches!(rate.tone, Tone::Warn | Tone::Bad);
        html! {
            @if is_high { (badge(&rate.figure, rate.tone)) } @else { (rate.figure) } " (" (grouped(rate.mails)) ")"
        }
    });
    let (sent, time) = (plain(&grouped(counts.sent)), plain(&mean_time(counts)));
    if reports_delivery {
        return vec![name, sent, plain(&delivered(counts)), bounces, complaints, time];
    }
    // Any bounces stay visible, because an SMTP server's immediate refusal counts as one and can raise the alarm.
    let bounces = if counts.bounced > 0 { bounces } else { plain(NONE) };
    vec![name, sent, plain(NO_REPORTS), bounces, plain(NONE), time]
}

/// Renders the totals of the period. The rates are shares of the sent mails, and `unsent` ones were wanted too.
/// `url_of_state` returns the URL to which the tile of a given state links.
pub(super) fn tiles(rates: &Rates, unsent: i64, url_of_state: &dyn Fn(&str) -> String) -> Markup {
    let total = &rates.total.counts;
    let [bounces, complaints] = Rate::bounces_and_complaints(total, &rates.limits);
    let unit = if total.recipients > total.sent {
        "recipient"
    } else {
        "email"
    };
    let rate = |name: &str, state: &str, rate: Rate| {
        let (mails, limit) = (counted(rate.mails, unit), percent(rate.limit));
        let hint = match rates.limits.provider {
            Some(provider) => format!("{mails}; {provider}'s limit is {limit}"),
            None => format!("{mails}; keep it below {limit}"),
        };
        tile(name, &url_of_state(state), &rate.figure, &hint, rate.tone)
    };
    let time_hint = match total.accept_p95_ms {
        Some(ms) => format!("on average; 95% within {}", duration(ms)),
        None => "until the provider accepts an email".to_owned(),
    };
    // Families that are sent over SMTP get no delivery reports. If all mails are of that kind, show no rates instead of
    // 0%.
    let families_without_reports = rates.items.iter().filter(|entry| !entry.reports_delivery);
    let unreported: i64 = families_without_reports
        .clone()
        .map(|entry| entry.period.counts.sent)
        .sum();
    let has_no_reports =
        families_without_reports.count() > 0 && unreported == total.sent && total.delivered + total.bounced == 0;
    let mut delivered_hint = counted(total.delivered, unit);
    if unreported > 0 {
        delivered_hint += &format!("; {NO_REPORTS} for {}", grouped(unreported));
    }
    html! {
        ul.tiles {
            (tile("Sent", "", &grouped(total.sent), "accepted by the provider", Tone::Info))
            @if unsent > 0 {
                (tile("Not sent", "/dashboard/mails?which=unreached", &grouped(unsent), "blocked, failed or expired", Tone::Warn))
            }
            @if has_no_reports {
                @for name in ["Delivered", "Bounce rate", "Complaint rate"] {
                    (tile(name, "", NONE, NO_REPORTS, Tone::Plain))
                }
            } @else {
                (tile("Delivered", &url_of_state("delivered"), &delivered(total), &delivered_hint, Tone::Info))
                (rate("Bounce rate", "bounced", bounces))
                (rate("Complaint rate", "complained", complaints))
            }
            (tile("Time to send", "", &mean_time(total), &time_hint, Tone::Info))
        }
    }
}

/// A bounce or complaint rate. Its colour shows whether it has reached the alarm's threshold or the provider's limit.
struct Rate {
    /// How many mails bounced, or were marked as spam.
    mails: i64,
    /// The percentage, formatted for display.
    figure: String,
    tone: Tone,
    /// The provider's limit, in percent.
    limit: f64,
}

impl Rate {
    /// The rates of bounces and of complaints.
    fn bounces_and_complaints(counts: &RateCounts, limits: &RateLimits) -> [Self; 2] {
        [
            Self::new(
                counts.bounced,
                counts.bounce_percent,
                limits.bounce_alarm_percent,
                limits.bounce_percent,
            ),
            Self::new(
                counts.complained,
                counts.complaint_percent,
                limits.complaint_alarm_percent,
                limits.complaint_percent,
            ),
        ]
    }

    fn new(mails: i64, value: Option<f64>, alarm: f64, limit: f64) -> Self {
        let tone = match value {
            None => Tone::Plain,
            Some(value) if value >= limit => Tone::Bad,
            Some(value) if value >= alarm => Tone::Warn,
            Some(_) => Tone::Good,
        };
        // The percentage is rounded down. If there are any such mails, show "<0.01%" instead of "0%".
        let least = if mails > 0 { f64::MIN_POSITIVE } else { 0.0 };
        let figure = value.map_or_else(|| NONE.to_owned(), |value| percent(value.max(least)));
        Self {
            mails,
            figure,
            tone,
            limit,
        }
    }
}

fn delivered(counts: &RateCounts) -> String {
    match counts.recipients {
        0 => NONE.to_owned(),
        mails => percent(counts.delivered as f64 * 100.0 / mails as f64),
    }
}

fn mean_time(counts: &RateCounts) -> String {
    counts.accept_mean_ms.map_or_else(|| NONE.to_owned(), duration)
}

/// Formats a chart's value as a count.
pub(super) fn count(value: f64) -> String {
    grouped(value as i64)
}

/// Formats a chart's value as a duration.
pub(super) fn milliseconds(value: f64) -> String {
    duration(value as i64)
}
