//! The dashboard's start page: whether email arrives, current problems with advice, the week's deliveries, the newest
//! mails, and charts of the last day. A count of what waits or needs attention is shown only while it is not zero.
//! `live.js` refreshes it periodically.

use az::SaturatingAs;
use futures_util::future::join4;
use maud::{Markup, html};

use super::chart::{Scale, bar_chart};
use super::fields::{Fields, url};
use super::format::{counted, date, duration, grouped};
use super::frame::PageContext;
use super::parts::{Tone, link, plain, table, tile};
use super::{arrival, rates, session, summary, troubles};
use crate::db::backup::read::was_saved;
use crate::db::monitoring::ended_alarms;
use crate::db::monitoring::results::{UnsentCount, count_unsent};
use crate::db::monitoring::samples::{SAMPLE_MS, Sample};
use crate::http::message::Response;
use crate::http::responses::{Items, Paged};
use crate::mail::rates::first_day;
use crate::mail::row_budget::{DayRows, FREE_DAY};
use crate::mail::time::{DAY_MS, Millis};
use crate::operate::handler::time;
use crate::operate::queues::FamilyStats;
use crate::operate::rates::{DAYS_DEFAULT, Rates};
use crate::operate::reconciliation::ReconciledDay;
use crate::operate::webhook::UndeliveredEvent;
use crate::pipeline::advice::target;
use crate::ports::World;
use crate::ports::database::SpaceReport;

/// The number of ten-minute samples in a day.
const BARS: i64 = 144;
/// The longest forecast of free space that is shown, since it is extrapolated from only a week's growth.
const DAYS_SHOWN_MAX: u32 = 1_000;
/// The list of the mails that are under way.
const WAITING: &str = "/dashboard/mails?which=waiting";

/// An open overview may read one database row every 130 ms on average. That uses less than a seventh of the reads that
/// Cloudflare's free plan allows.
const MS_PER_ROW: i64 = 130;
/// Upper estimates of the rows that a refresh reads. This is the fixed part; the next three are added for each family,
/// each unfinished mail, and each mail for which the reason of its delay is looked up.
const ROWS_PER_REFRESH: i64 = 400;
const ROWS_PER_FAMILY: i64 = 8;
const ROWS_PER_MAIL: i64 = 3;
const ROWS_PER_CAUSE: i64 = 8;

/// Shows the overview.
///
/// The overview also says how many days the Durable Object's free space lasts.
pub(super) async fn show(context: &PageContext<'_, impl World>) -> Response {
    let (visit, no_arguments) = (&context.visit, &Fields::default());
    let (troubles, rates, events, days) = join4(
        troubles::read(context),
        context.read::<Rates>(no_arguments),
        context.read::<Paged<UndeliveredEvent>>(no_arguments),
        context.read::<Items<ReconciledDay>>(no_arguments),
    )
    .await;
    let (stats, samples) = (troubles.stats.as_ref(), &troubles.samples);
    // Turso keeps backups itself.
    let lacks_backup = context.world.database_object().is_some()
        && !session::is_local(visit.config)
        && was_saved(context.world.database()).await == Ok(false);
    let ended = ended_alarms::list(context.world.database(), visit.now)
        .await
        .unwrap_or_default();
    let week_began_at = first_day(visit.now, DAYS_DEFAULT).saturating_mul(DAY_MS);
    let unsent = count_unsent(context.world.database(), week_began_at).await.ok();
    let newest = arrival::newest(context, &troubles.sent).await;
    let tasks = summary::open_tasks(stats, events.ok());
    let reload = link("/dashboard", "Load the page again");
    let body = html! {
        // `live.js` unhides these two notices when they apply, and replaces the content of `#live`.
        p #stale .note.bad role="alert" hidden {
            "These figures are old: the Worker is slow or does not respond, or your session is over. " (reload)
        }
        p #resting .note.warn hidden {
            "These figures may be out of date: with so many emails to count, this page refreshes seldom. "
            (reload)
        }
        div #live {
            p data-cost-ms=(cost_ms(&troubles, unsent.as_ref(), visit.config.policy.families().count())) {
                small { "As of " (visit.zone.moment(visit.now)) }
            }
            div { (troubles.shown) }
            div { @if !tasks.0.is_empty() { h2 { "Needs attention" } ul.tiles { (tasks) } } }
            div {
                @if let (Ok(rates), Some(unsent)) = (&rates, &unsent) {
                    h2 { "The last 7 days" }
                    (rates::tiles(rates, unsent.mails, &|_| url("rates", &[])))
                    (arrival::charts(rates))
                }
            }
            div {
                @if let Some(stats) = stats.filter(|stats| stats.delayed + stats.ready + stats.in_flight > 0) {
                    h2 { "Under way" }
                    ul.tiles {
                        (stage_tile("Waiting", stats.delayed, "for their time or a retry"))
                        (stage_tile("Due", stats.ready, "on their way to a Worker"))
                        (stage_tile("Being sent", stats.in_flight, "by a Worker, at this moment"))
                        @if stats.ready > 0 {
                            (tile("Longest wait", "", &age(stats.pending_age_ms), "of an email that is due", Tone::Info))
                        }
                    }
                }
                @if let Some(stats) = stats.filter(|stats| stats.more) {
                    p { small { "Counting stops at " (grouped(stats.counted_to)) ", so there may be more." } }
                }
            }
            (newest)
            div { (super::ended_alarms::list(visit, &ended)) }
            h2 { "The last 24 hours" }
            div.charts {
                (chart("Emails sent, every ten minutes", visit.now, samples, |sample| sample.sent, rates::count))
                (chart(
                    "Longest wait of an email that was due",
                    visit.now,
                    samples,
                    |sample| sample.late_ms,
                    rates::milliseconds
                ))
            }
            div {
                @if let Some(stats) = stats.filter(|stats| !stats.families.is_empty()) {
                    h2 { "Due, by family" }
                    (table(&["Family", "Emails", "Longest wait"], &stats.families, "", &family_row))
                }
            }
            @for sweep in troubles.sweeps.iter().filter(|sweep| sweep.watched_since.is_some()) {
                p { small {
                    "The app “" (sweep.app) "”"
                    @match sweep.swept_at {
                        Some(at) => { " last swept its outbox " (visit.when(time(at))) "." }
                        None => { " has not swept its outbox yet." }
                    }
                } }
            }
            @if let Some(object) = context.world.database_object() {
                @if stats.is_some() { p { small { (space(object.space())) } } }
            }
            @if let Some(rows) = context.world.day_rows() { p { small { (day_rows(&rows)) } } }
            @if lacks_backup {
                p.note.warn {
                    "No backup is recorded, and a destroyed Durable Object cannot be recovered without one. An admin takes it with "
                    code { "npx sealpost backup --file mail.db " (target(visit.config).unwrap_or("--env ENVIRONMENT")) } "."
                }
            }
            @if let Some(day) = days.iter().flat_map(|days| &days.items).next() {
                p { small {
                    (link("/dashboard/reconciliation", "Daily check")) " of " (date(&day.day)) ": "
                    (counted(day.recorded, "email")) " recorded in all, " (grouped(day.missing)) " missing."
                } }
            }
        }
    };
    visit.page(200, "", &"Overview", &body)
}

fn stage_tile(name: &str, count: i64, hint: &str) -> Markup {
    html! { @if count > 0 { (tile(name, WAITING, &grouped(count), hint, Tone::Info)) } }
}

fn family_row(entry: &FamilyStats) -> Vec<Markup> {
    let name = &entry.family;
    vec![
        link(&url("mails", &[("which", "waiting"), ("family", name)]), name),
        plain(&grouped(entry.due)),
        plain(&age(entry.pending_age_ms)),
    ]
}

fn age(ms: Option<u64>) -> String {
    duration(ms.unwrap_or_default().saturating_as())
}

/// Converts the rows that one refresh reads into a wait, at `MS_PER_ROW` each. `live.js` spaces its refreshes by this,
/// so it slows down when there is a large backlog to count.
fn cost_ms(troubles: &troubles::Troubles, unsent: Option<&UnsentCount>, families: usize) -> i64 {
    let mail_rows = troubles.stats.as_ref().map_or(0, |stats| {
        let unfinished = stats.ready + stats.in_flight + stats.delayed;
        // Each item under "Needs attention" costs one row.
        let needing_attention =
            stats.dead.pipeline + stats.dead.recipient + stats.unknown + stats.quarantined + stats.unreached;
        unfinished * ROWS_PER_MAIL + needing_attention + (stats.ready + troubles.held_mails_read) * ROWS_PER_CAUSE
    });
    let unsent_rows = unsent.map_or(0, |unsent| {
        unsent.mails_read * ROWS_PER_MAIL + unsent.mails * ROWS_PER_CAUSE
    });
    (ROWS_PER_REFRESH + families.saturating_as::<i64>() * ROWS_PER_FAMILY + mail_rows + unsent_rows) * MS_PER_ROW
}

/// Describes how full the Durable Object is, and how long its free space will last.
fn space(space: SpaceReport) -> String {
    let outlook = match space.days_left {
        _ if space.is_full => "The rest is kept for accepted and more urgent emails".to_owned(),
        None => "It has not grown lately".to_owned(),
        Some(0) => "At its recent growth, the free space lasts less than a day".to_owned(),
        Some(DAYS_SHOWN_MAX..) => format!(
            "At its recent growth, the free space lasts {} or more",
            counted(DAYS_SHOWN_MAX, "day")
        ),
        Some(days) => format!("At its recent growth, the free space lasts {}", counted(days, "day")),
    };
    let [used, limit] = [space.bytes, space.limit_bytes].map(|bytes| grouped(bytes.div_ceil(1_000_000)));
    format!("The database uses {used} of {limit} MB. {outlook}.")
}

/// Describes today's use of the free plan.
fn day_rows(rows: &DayRows) -> String {
    let [written, read, written_max, read_max] =
        [rows.used.written, rows.used.read, FREE_DAY.written, FREE_DAY.read].map(|count| grouped(i64::from(count)));
    let outlook = match rows.bulk_mails.saturating_as::<i64>() {
        0 => "Bulk email waits".to_owned(),
        mails => format!(
            "Beside the usual email, there is room to send {}",
            counted(mails, "bulk email")
        ),
    };
    format!(
        "Since 00:00 UTC, it has written about {written} of the free plan's {written_max} rows, and read {read} of {read_max}. {outlook}."
    )
}

/// Draws one value of each sample of the last day.
fn chart(title: &str, now: Millis, samples: &[Sample], value: fn(&Sample) -> i64, format: fn(f64) -> String) -> Markup {
    let last = now.get().div_euclid(SAMPLE_MS);
    let bar = |samples_ago: i64| {
        let at = last.saturating_sub(samples_ago).saturating_mul(SAMPLE_MS);
        let label = match samples_ago {
            0 => "now".to_owned(),
            _ => format!("{} ago", duration(samples_ago.saturating_mul(SAMPLE_MS))),
        };
        let sample = samples.iter().find(|sample| sample.at == at);
        (label, sample.map_or(0, value) as f64)
    };
    bar_chart(
        title,
        &Vec::from_iter((0..=BARS).rev().map(bar)),
        format,
        Scale::OF_BARS,
    )
}
