//! `GET /v1/rates`: how many mails were sent, delivered, bounced and complained about in recent days, by day and by
//! family, along with the bounce and complaint rates that the provider tolerates.

use std::collections::BTreeMap;

use super::handler::{Context, Failure};
use crate::db::monitoring::rates::of_days;
use crate::http::lists::refuse_unknown_family;
use crate::http::responses::responses;
use crate::mail::rates::{BOUNCES, COMPLAINTS, Counts, as_percent, first_day};
use crate::mail::sorting::Gather;
use crate::mail::time::{DAY_MS, Millis};
use crate::ports::World;
use crate::provider::lowest_tolerance;

/// The default of the parameter `days`.
pub(crate) const DAYS_DEFAULT: i64 = 7;
/// The maximum of the parameter `days`.
pub(crate) const DAYS_MAX: i64 = 366;

/// Counts by UTC day, which is given in days since 1970.
type ByDay = BTreeMap<i64, Counts>;

/// Responds with the rates.
///
/// By SMTP, a recipient counts as bounced if the server refuses them and takes the mail for others.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Rates, Failure> {
    let Context {
        world, config, request, ..
    } = context;
    let Ok(days @ 1..=DAYS_MAX) = request.parameter("days").map_or(Ok(DAYS_DEFAULT), |text| text.parse()) else {
        return Err(Failure::invalid_query("Send days as 1 to 366."));
    };
    let family = request.parameter("family");
    let is_selected = |name: &str| family.as_deref().is_none_or(|family| family == name);
    let now = world.now();
    // `first_day` is the start of a period of so many days that ends today, so a one-day period starts today.
    let (first, today) = (first_day(now, days), first_day(now, 1));
    let mut rows = of_days(world.database(), first, today).await?;
    rows.retain(|row| is_selected(&row.family));
    // A misspelt name must not look like a family without mails. A removed family that still has rows is accepted.
    refuse_unknown_family(config, family.as_deref(), rows.len())?;
    // Start with empty entries, so that every configured family is listed and the total has every day.
    let selected = config.policy.families().filter(|family| is_selected(family.name));
    let mut families: BTreeMap<&str, ByDay> = selected.map(|family| (family.name, ByDay::new())).gather();
    let mut total: ByDay = (first..=today).map(|day| (day, Counts::default())).gather();
    for row in &rows {
        for by_day in [families.entry(&row.family).or_default(), &mut total] {
            by_day.entry(row.day).or_default().add(&row.counts);
        }
    }
    let of_family = |(family, by_day): (&str, ByDay)| FamilyRates {
        family: family.to_owned(),
        reports_delivery: config.providers.reports_delivery(config.providers.of_family(family)),
        period: period(&by_day),
    };
    let tolerance = match &family {
        Some(family) => lowest_tolerance(config.providers.candidates_for(family)),
        None => lowest_tolerance(config.providers.in_use()),
    };
    Ok(Rates {
        from: date(first),
        until: date(today),
        items: families.into_iter().map(of_family).collect(),
        total: period(&total),
        limits: RateLimits {
            provider: tolerance.map(|limits| limits.provider),
            bounce_percent: as_percent(tolerance.map_or(BOUNCES.per_10000, |limits| limits.bounces)),
            complaint_percent: as_percent(tolerance.map_or(COMPLAINTS.per_10000, |limits| limits.complaints)),
            bounce_alarm_percent: as_percent(BOUNCES.alarm_per_10000),
            complaint_alarm_percent: as_percent(COMPLAINTS.alarm_per_10000),
        },
    })
}

fn period(by_day: &ByDay) -> PeriodRates {
    let mut sum = Counts::default();
    by_day.values().for_each(|counts| sum.add(counts));
    let day_rates = |(day, counts): (&i64, &Counts)| DayRates {
        day: date(*day),
        counts: with_rates(counts),
    };
    PeriodRates {
        counts: with_rates(&sum),
        days: by_day.iter().map(day_rates).collect(),
    }
}

fn with_rates(counts: &Counts) -> RateCounts {
    // `as_percent` takes parts per 10,000.
    let percent = |mails: i64| {
        mails
            .saturating_mul(10_000)
            .checked_div(counts.recipients)
            .map(as_percent)
    };
    RateCounts {
        sent: counts.sent,
        recipients: counts.recipients,
        delivered: counts.delivered,
        bounced: counts.bounced,
        complained: counts.complained,
        bounce_percent: percent(counts.bounced),
        complaint_percent: percent(counts.complained),
        // `waited_ms` is the total time that mails waited for the provider to accept them, and `timed` is the number of
        // mails in that total.
        accept_mean_ms: counts.waited_ms.checked_div(counts.timed),
        // These measure the same time as `sealpost_accept_seconds`, rounded up to a bucket of that histogram.
        accept_p50_ms: counts.accepted_within_ms(50),
        accept_p95_ms: counts.accepted_within_ms(95),
    }
}

/// A day since 1970 as `2026-12-24`.
fn date(day: i64) -> String {
    let midnight = Millis::new(day.saturating_mul(DAY_MS)).to_string();
    midnight.split('T').next().unwrap_or_default().to_owned()
}

responses! {
    /// Delivery counts. Each mail counts on the UTC day on which the provider accepted it.
    struct RateCounts {
        sent: i64,
        /// Those to whom the sent mails went. The next three count recipients too.
        recipients: i64,
        /// Includes those who have complained.
        delivered: i64,
        bounced: i64,
        complained: i64,
        /// Of the recipients; null without any.
        bounce_percent: Option<f64>,
        complaint_percent: Option<f64>,
        /// From the 202, or from the time for which a mail was scheduled, until the provider accepted it.
        accept_mean_ms: Option<i64>,
        /// Half of the mails took at most so long; null without mails, or above a day.
        accept_p50_ms: Option<i64>,
        /// The same for 95 of 100 mails.
        accept_p95_ms: Option<i64>,
    }

    /// The counts of one day.
    struct DayRates {
        day: String,
        #[serde(flatten)]
        counts: RateCounts,
    }

    /// The counts of the whole period, and of its days, the oldest first.
    struct PeriodRates {
        #[serde(flatten)]
        counts: RateCounts,
        days: Vec<DayRates>,
    }

    /// One family's counts. Days without mails are left out.
    struct FamilyRates {
        family: String,
        /// False if its provider has no events, as with SMTP. Its deliveries, later bounces and complaints are not known then.
        reports_delivery: bool,
        #[serde(flatten)]
        period: PeriodRates,
    }

    /// The rates at which the provider may review or stop an account, and at which Sealpost raises an alarm.
    struct RateLimits {
        /// The strictest provider in use. Null if the limits of none are known; the figures are then a guide.
        provider: Option<&'static str>,
        bounce_percent: f64,
        complaint_percent: f64,
        bounce_alarm_percent: f64,
        complaint_alarm_percent: f64,
    }

    /// The delivery counts of some days, today included.
    struct Rates {
        from: String,
        until: String,
        items: Vec<FamilyRates>,
        total: PeriodRates,
        limits: RateLimits,
    }
}
