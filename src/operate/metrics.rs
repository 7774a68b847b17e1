//! `GET /metrics`: Sealpost's metrics in the Prometheus text format (0.0.4). No label identifies a person or a mail.

use core::fmt::{Display, Write as _};
use std::collections::BTreeMap;

use crate::config::Config;
use crate::db::monitoring::metrics::{Counter, Metrics, metrics};
use crate::db::monitoring::rates::RateRow;
use crate::http::message::{RawBody, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::rates::{Counts, WAIT_BOUNDS_MS};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The content type of the text format.
const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

const MS_PER_SECOND: i64 = 1_000;

/// A delivery metric: its name, its Prometheus type, the function that reads its value, and its help text.
type Outcome = (&'static str, &'static str, fn(&Counts) -> i64, &'static str);

/// Prometheus treats a decreasing counter as a reset, so values that a later event can lower are gauges.
const OUTCOMES: [Outcome; 5] = [
    (
        "sealpost_sent_total",
        "counter",
        |counts| counts.sent,
        "Emails that the provider has accepted.",
    ),
    (
        "sealpost_recipients_total",
        "counter",
        |counts| counts.recipients,
        "Recipients of the emails that the provider has accepted.",
    ),
    (
        "sealpost_delivered",
        "gauge",
        |counts| counts.delivered,
        "Recipients to whom an email was delivered. A later bounce lowers the count.",
    ),
    (
        "sealpost_bounced",
        "gauge",
        |counts| counts.bounced,
        "Recipients whose email bounced. A delivery after a transient bounce lowers the count.",
    ),
    (
        "sealpost_complained",
        "gauge",
        |counts| counts.complained,
        "Recipients who marked an email as spam.",
    ),
];

/// The counters of duplicates, as (stored name, label value). A request is a duplicate if its idempotency key is known,
/// or if the app gave it the same id as a mail that still waits (`send_id`).
const DUPLICATES: [(&str, &str); 2] = [("duplicate", "key"), ("send_id_duplicate", "send_id")];
/// In shadow mode, a family is on trial: its mails are recorded but never sent. These counters, as (stored name, label
/// value), show how many would not have gone out anyway. `window_closed` means past the deadline.
const SHADOW: [(&str, &str); 3] = [
    ("shadow_duplicate", "duplicate"),
    ("shadow_recipient_suppressed", "recipient_suppressed"),
    ("shadow_window_closed", "window_closed"),
];

/// The metrics for mails that ended unsent, as (metric name, stored counter, help text).
const UNSENT: [(&str, &str, &str); 2] = [
    (
        "sealpost_expired_total",
        "expired",
        "Emails that passed their deadline before they could be sent.",
    ),
    (
        "sealpost_suppressed_total",
        "suppressed",
        "Emails that ended because their recipient must not be written to.",
    ),
];

/// Responds with the metrics.
pub(crate) async fn show(world: &impl World, config: &Config) -> Result<Response, DatabaseError> {
    let now = world.now();
    let metrics = metrics(world.database(), config.policy, now).await?;
    Ok(Response {
        content_type: CONTENT_TYPE,
        content: Some(RawBody::Text(text(&metrics, now) + &rates_text(&metrics.rates)).into()),
        ..Response::json(200, serde_json::Value::Null).uncached()
    })
}

/// Formats all metrics except those of `rates_text`.
fn text(metrics: &Metrics, now: Millis) -> String {
    let Metrics {
        figures,
        counters,
        claims_ms,
        ..
    } = metrics;
    let age = |since: Option<i64>| seconds(since.map_or(0, |at| now.get().saturating_sub(at).max(0)));
    let mut text = Exposition(String::new());
    text.declare_with_value(
        "sealpost_claims_minted_total",
        "counter",
        "Emails recorded in total, including corrected and resent ones.",
        &figures.recorded_mails,
    );
    text.declare(
        "sealpost_duplicates_suppressed_total",
        "counter",
        "Repeated requests that created no email, by how the duplicate was detected.",
    );
    for (name, label) in DUPLICATES {
        text.write_per_family(
            "sealpost_duplicates_suppressed_total",
            name,
            Some(("by", label)),
            counters,
        );
    }
    for (metric, name, help) in UNSENT {
        text.declare(metric, "counter", help);
        text.write_per_family(metric, name, None, counters);
    }
    // Despite its name, this metric counts mails with an unknown outcome, and not quarantined input.
    text.declare_with_value(
        "sealpost_quarantine",
        "gauge",
        "Unresolved emails with an unknown outcome, counted up to 1000.",
        &figures.unknown_mails,
    );
    text.declare(
        "sealpost_claim_to_settle_p99_seconds",
        "gauge",
        "The 99th percentile of the time from claiming an email until it was sent or failed, over the newest 100 such emails.",
    );
    // The index of the 99th percentile: 99% of the length, rounded up, minus one.
    if let Some(ms) = claims_ms.get((claims_ms.len() * 99).saturating_sub(1) / 100) {
        text.write_sample("sealpost_claim_to_settle_p99_seconds", &[], &seconds(*ms));
    }
    text.declare_with_value(
        "sealpost_claim_to_settle_claims",
        "gauge",
        "The number of samples behind that percentile.",
        &claims_ms.len(),
    );
    text.declare_with_value(
        "sealpost_pending_age_seconds",
        "gauge",
        "How long the oldest due email has waited, also under an automatic pause; 0 if there is none.",
        &age(figures.waiting_since),
    );
    text.declare_with_value(
        "sealpost_bulk_pending_age_seconds",
        "gauge",
        "How long the oldest due bulk email has waited for the rate limit; 0 if there is none.",
        &age(figures.bulk_waiting_since),
    );
    text.declare(
        "sealpost_shadow_would_suppress_total",
        "counter",
        "Emails of families in shadow mode that would not have gone out, by the reason.",
    );
    for (name, label) in SHADOW {
        text.write_per_family(
            "sealpost_shadow_would_suppress_total",
            name,
            Some(("reason", label)),
            counters,
        );
    }
    text.declare(
        "sealpost_large_requests_refused_total",
        "counter",
        "Large requests that arrived too slowly, or got no memory in time, by the code of the refusal.",
    );
    for code in [RefusalCode::UploadTooSlow, RefusalCode::WorkerBusy].map(RefusalCode::as_str) {
        let counter = counters.iter().find(|counter| counter.name == code);
        let count = counter.map_or(0, |counter| counter.value);
        text.write_sample("sealpost_large_requests_refused_total", &[("code", code)], &count);
    }
    text.0
}

/// Formats the all-time delivery counts and the latency histogram of each family.
fn rates_text(rows: &[RateRow]) -> String {
    let mut families: BTreeMap<&str, Counts> = BTreeMap::new();
    for row in rows {
        families.entry(&row.family).or_default().add(&row.counts);
    }
    let mut text = Exposition(String::new());
    for (metric, kind, count, help) in OUTCOMES {
        text.declare(metric, kind, help);
        for (family, counts) in &families {
            text.write_sample(metric, &[("family", family)], &count(counts));
        }
    }
    text.declare(
        "sealpost_accept_seconds",
        "histogram",
        "The time from the 202, or from the time for which an email was scheduled, until the provider accepted it.",
    );
    for (family, counts) in &families {
        let family = ("family", *family);
        // `within` has the cumulative count for each bound, and `timed` counts all measured mails.
        let buckets = WAIT_BOUNDS_MS.map(seconds).into_iter().zip(counts.within);
        for (bound, mails) in buckets.chain([("+Inf".to_owned(), counts.timed)]) {
            text.write_sample("sealpost_accept_seconds_bucket", &[family, ("le", &bound)], &mails);
        }
        text.write_sample("sealpost_accept_seconds_sum", &[family], &seconds(counts.waited_ms));
        text.write_sample("sealpost_accept_seconds_count", &[family], &counts.timed);
    }
    text.0
}

/// A builder for the Prometheus text. Writing to a `String` cannot fail, so those results are ignored.
struct Exposition(String);

impl Exposition {
    /// `help` is not escaped, so it must have no backslash or line feed.
    fn declare(&mut self, name: &str, kind: &str, help: &str) {
        let _ = writeln!(self.0, "# HELP {name} {help}\n# TYPE {name} {kind}");
    }

    fn declare_with_value(&mut self, name: &str, kind: &str, help: &str, value: &dyn Display) {
        self.declare(name, kind, help);
        self.write_sample(name, &[], value);
    }

    fn write_sample(&mut self, name: &str, labels: &[(&str, &str)], value: &dyn Display) {
        self.0.push_str(name);
        for (index, (label, value)) in labels.iter().enumerate() {
            let open = if index == 0 { '{' } else { ',' };
            let _ = write!(self.0, "{open}{label}=\"{}\"", escaped(value));
        }
        let close = if labels.is_empty() { "" } else { "}" };
        let _ = writeln!(self.0, "{close} {value}");
    }

    /// Writes each family's counter of this name.
    fn write_per_family(&mut self, metric: &str, name: &str, extra_label: Option<(&str, &str)>, counters: &[Counter]) {
        for counter in counters.iter().filter(|counter| counter.name == name) {
            let mut labels = vec![("family", counter.family.as_str())];
            labels.extend(extra_label);
            self.write_sample(metric, &labels, &counter.value);
        }
    }
}

/// A label's value: backslash, quotation mark and line feed are escaped.
fn escaped(value: &str) -> String {
    value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}

/// Formats milliseconds as seconds with three decimals.
fn seconds(ms: i64) -> String {
    format!("{}.{:03}", ms / MS_PER_SECOND, ms.rem_euclid(MS_PER_SECOND))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::db::monitoring::metrics::Figures;

    #[test]
    fn the_text_has_help_type_and_escaped_labels() {
        let figures = Figures {
            recorded_mails: 7,
            unknown_mails: 1,
            waiting_since: Some(100_000 - 61_002),
            bulk_waiting_since: Some(100_000 - 9),
        };
        let counter = |name: &str, family: &str| Counter {
            name: name.to_owned(),
            family: family.to_owned(),
            value: 3,
        };
        let counters = vec![
            counter("duplicate", "a\"b\\c\nd"),
            counter("shadow_window_closed", "notice"),
            counter("expired", "notice"),
            counter("of a later version", "notice"),
        ];
        let metrics = Metrics {
            figures,
            counters,
            rates: Vec::new(),
            claims_ms: vec![3, 1_050],
        };
        let text = text(&metrics, Millis::new(100_000));
        assert!(text.ends_with('\n'));
        for line in [
            "# TYPE sealpost_claims_minted_total counter\n",
            "\nsealpost_claims_minted_total 7\n",
            "\nsealpost_duplicates_suppressed_total{family=\"a\\\"b\\\\c\\nd\",by=\"key\"} 3\n",
            "\nsealpost_expired_total{family=\"notice\"} 3\n",
            "\nsealpost_quarantine 1\n",
            "\nsealpost_claim_to_settle_p99_seconds 1.050\n",
            "\nsealpost_pending_age_seconds 61.002\n",
            "\nsealpost_bulk_pending_age_seconds 0.009\n",
            "\nsealpost_shadow_would_suppress_total{family=\"notice\",reason=\"window_closed\"} 3\n",
        ] {
            assert!(text.contains(line), "{line} in {text}");
        }
        let helps = text.lines().filter(|line| line.starts_with("# HELP ")).count();
        let types = text.lines().filter(|line| line.starts_with("# TYPE ")).count();
        // Each of the 11 metrics is declared once, and the unknown counter is ignored.
        assert_eq!((helps, types), (11, 11));
        assert!(!text.contains("of a later version"));
    }
}
