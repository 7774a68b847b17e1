//! The operators' endpoints for monitoring: alarms, undelivered mails, the operator log (the audit trail), and the
//! daily reconciliation, which checks that every recorded mail still exists and every sent mail has a provider event.

use core::time::Duration;

use az::SaturatingAs;

use super::handler::{Context, Failure};
use super::mails;
use super::story::time;
use crate::config::Config;
use crate::db::monitoring::alarms;
use crate::db::operate::operator_log::{Linked, Start, VIEWS, lines};
use crate::db::provider_events::differences::{self, Gap, UnmatchedEvent};
use crate::db::provider_events::reconciliations::{self, days};
use crate::http::lists::{Page, query_invalid, required_note};
use crate::http::responses::{Items, Paged, Time, responses};
use crate::mail::alarm::Alarm;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};
use crate::provider::lowest_tolerance;

/// The default number of hours without a final event after which a mail counts as undelivered. Greylisting and full mailboxes
/// have cleared by then, or never will.
const HOURS_DEFAULT: u32 = 24;
/// The most hours that may be named, because events are kept for a week.
const HOURS_MAX: u32 = 168;

/// The values of `first`, which says where the operator log's list begins.
const NEWEST: &str = "newest";
const OLDEST: &str = "oldest";

pub(crate) async fn alarms<W: World>(context: Context<'_, W>) -> Result<Items<RaisedAlarm>, Failure> {
    // The list has only one page, but invalid paging parameters are still refused.
    Page::of(context.request)?;
    let raised = alarms::raised(context.world.database()).await?;
    let items: Vec<_> = raised.iter().map(|alarm| shown(alarm, context.config)).collect();
    Ok(Items { items })
}

/// Formats one alarm. `told_at` is when it was reported: posted to `ALARM_URL` if that is set, or else logged.
/// `unheard` means that the post failed.
fn shown(alarm: &alarms::ActiveAlarm, config: &Config) -> RaisedAlarm {
    let has_alarm_url = config.alarm_url.is_some();
    RaisedAlarm {
        alarm: alarm.code,
        figure: alarm.figure,
        since: time(alarm.since),
        told_at: alarm
            .told_at
            .filter(|_| !(has_alarm_url && alarm.is_to_be_posted()))
            .map(time),
        unheard: has_alarm_url && alarm.has_post_failed(),
        text: alarm.text(
            config.public_url.as_deref(),
            // Alarms about bounces and complaints quote the limits of the strictest provider.
            lowest_tolerance(config.providers.in_use()),
        ),
        link: alarm.link(config.public_url.as_deref()),
    }
}

/// Lists the reconciliation results of the newest days. There are never many, so the list has only one page.
pub(crate) async fn reconciliation<W: World>(context: Context<'_, W>) -> Result<Items<ReconciledDay>, Failure> {
    let page = Page::of(context.request)?;
    let rows_max = page.limit.saturating_as::<i64>();
    let days = days(context.world.database(), rows_max).await?;
    let items: Vec<_> = days
        .iter()
        .map(|day| ReconciledDay {
            // The first ten characters of a timestamp are its date.
            day: Millis::new(day.day).to_string().chars().take(10).collect(),
            at: time(day.at),
            recorded: day.recorded,
            // Mails that were recorded, but are neither stored nor deleted on purpose.
            missing: day.recorded.saturating_sub(day.counted),
            sent: day.sent,
            // Sent mails for which the provider has reported no event.
            not_heard_of: day.sent.saturating_sub(day.heard),
            events_without_mail: day.strays,
            // Overdue mails: due by the end of that day, and not known to be finished.
            owed: day.owed,
        })
        .collect();
    Ok(Items { items })
}

/// Lists each difference that a day's reconciliation found.
pub(crate) async fn differences<W: World>(context: Context<'_, W>) -> Result<Differences, Failure> {
    let Context { world, value: day, .. } = context;
    let page = Page::of(context.request)?;
    let found = match Millis::parse_rfc3339(&format!("{day}T00:00:00Z")) {
        Ok(beginning) => differences::differences(world.database(), beginning, page.rows_max()).await?,
        Err(_) => None,
    };
    let Some(found) = found else {
        return Err(Failure::refused(
            RefusalCode::NoSuchDay,
            "That day is not reconciled. GET /v1/reconciliation lists those that are.",
        ));
    };
    // The four lists are gaps in the sequence numbers, overdue mails, sent mails without an event, and events without a
    // mail. Each was read with one extra row, to detect that it is cut off.
    let more = [
        found.missing.len(),
        found.owed.len(),
        found.silent.len(),
        found.strays.len(),
    ]
    .into_iter()
    .any(|found| found > page.limit);
    let gap = |gap: &Gap| MissingRows {
        first_seq: gap.first,
        last_seq: gap.last,
    };
    Ok(Differences {
        day: day.to_owned(),
        missing: found.missing.iter().take(page.limit).map(gap).collect(),
        owed: found.owed.iter().take(page.limit).map(mails::shown).collect(),
        not_heard_of: found.silent.iter().take(page.limit).map(mails::shown).collect(),
        events_without_mail: found.strays.iter().take(page.limit).map(stray).collect(),
        more,
    })
}

fn stray(stray: &UnmatchedEvent) -> StrayEvent {
    StrayEvent {
        message_id: stray.message_id.clone(),
        event_type: stray.event_type.clone(),
        at: time(stray.at),
    }
}

/// Accepts a day's missing rows after an operator has looked into them. It ends the alarm and restores nothing.
pub(crate) async fn accept<W: World>(context: Context<'_, W>) -> Result<MissingAccepted, Failure> {
    let Context { world, value: day, .. } = context;
    let note = required_note(context.only_note()?)?;
    let attribution = context.operator.attribution(Some(&note), world.clock().now());
    let accepted = match Millis::parse_rfc3339(&format!("{day}T00:00:00Z")) {
        Ok(beginning) => reconciliations::accept(world.database(), (beginning, day), &attribution).await?,
        Err(_) => None,
    };
    let detail = "That day is not reconciled, or has no missing rows that nobody has accepted yet.";
    let accepted = accepted.ok_or_else(|| Failure::refused(RefusalCode::NothingMissing, detail))?;
    Ok(MissingAccepted {
        day: day.to_owned(),
        accepted,
    })
}

/// Lists mails that the provider accepted at least `hours` ago, and for which it has reported no final event.
pub(crate) async fn undelivered<W: World>(
    Context { world, request, .. }: Context<'_, W>,
) -> Result<Paged<UndeliveredMail>, Failure> {
    let page = Page::of(request)?;
    let hours = match request.parameter("hours").map(|hours| hours.parse::<u32>()) {
        None => Some(HOURS_DEFAULT),
        Some(hours) => hours.ok().filter(|hours| (1..=HOURS_MAX).contains(hours)),
    };
    let Some(hours) = hours else {
        return Err(Failure::refused(RefusalCode::QueryInvalid, "Send hours as 1 to 168."));
    };
    // The cursor is (time of sending, sequence number), and the first page starts at (0, 0).
    let after = page.after_place((0, 0)).ok_or_else(query_invalid)?;
    let until = world.clock().now().minus(Duration::from_secs(u64::from(hours) * 3_600));
    let rows = reconciliations::undelivered(world.database(), until, after, page.rows_max()).await?;
    Ok(page.respond(
        &rows,
        |row| format!("{}.{}", row.settled_at, row.seq),
        |row| UndeliveredMail {
            id: row.id.clone(),
            seq: row.seq,
            family: row.family.clone(),
            sent_at: time(row.settled_at),
            delivery: row.delivery.clone(),
            message_id: row.provider_message_id.clone(),
        },
    ))
}

/// Lists the operator log. With `which=changes`, lines that only record access to personal data are left out.
pub(crate) async fn audit<W: World>(
    Context { world, request, .. }: Context<'_, W>,
) -> Result<Paged<LogEntry>, Failure> {
    let page = Page::of(request)?;
    // `after_seq` is `None` only for a malformed cursor. Without a cursor it is 0, which suits only the oldest-first
    // order.
    let start = match (request.parameter("first").as_deref(), page.after_seq()) {
        (None | Some(NEWEST), Some(_)) if page.after.is_none() => Start::Before(i64::MAX),
        (None | Some(NEWEST), Some(seq)) => Start::Before(seq),
        (Some(OLDEST), Some(seq)) => Start::After(seq),
        _ => return Err(query_invalid().into()),
    };
    let hidden_actions = match request.parameter("which").as_deref() {
        None | Some("all") => &[],
        Some("changes") => VIEWS,
        Some(_) => return Err(query_invalid().into()),
    };
    let log = lines(world.database(), start, hidden_actions, page.rows_max()).await?;
    Ok(page.respond(&log, |entry| entry.line.seq.to_string(), log_entry))
}

fn log_entry(entry: &Linked) -> LogEntry {
    let line = &entry.line;
    LogEntry {
        seq: line.seq,
        at: time(line.at),
        operator: line.operator.clone(),
        action: line.action.clone(),
        subject: line.subject.clone(),
        was: line.was.clone(),
        result: line.result.clone(),
        selection: line.selection.clone(),
        note: line.note.clone(),
        chain: entry.chain.clone(),
    }
}

responses! {
    /// Something that a person must act on.
    struct RaisedAlarm {
        alarm: Alarm,
        // The measured value: a count, or a delay in ms.
        figure: i64,
        since: Time,
        told_at: Option<Time>,
        unheard: bool,
        text: String,
        /// For a pause: the dashboard's page with the provider's response; only its path without `PUBLIC_URL`.
        #[serde(skip_serializing_if = "Option::is_none")]
        link: Option<String>,
    }

    /// The result of one day's reconciliation.
    struct ReconciledDay {
        day: String,
        at: Time,
        // The number of mails ever recorded, not only on that day.
        recorded: i64,
        missing: i64,
        sent: i64,
        not_heard_of: i64,
        #[serde(rename = "newsWithoutMail")]
        events_without_mail: i64,
        owed: i64,
    }

    /// A run of rows that are missing.
    struct MissingRows {
        first_seq: i64,
        last_seq: i64,
    }

    /// An event of the provider that belongs to no mail.
    #[serde(rename = "StrayNews")]
    struct StrayEvent {
        message_id: Option<String>,
        #[serde(rename = "news")]
        event_type: String,
        at: Time,
    }

    /// The discrepancies of one day.
    struct Differences {
        day: String,
        missing: Vec<MissingRows>,
        owed: Vec<mails::Mail>,
        not_heard_of: Vec<mails::Mail>,
        #[serde(rename = "newsWithoutMail")]
        events_without_mail: Vec<StrayEvent>,
        more: bool,
    }

    /// How many missing rows of a day were accepted.
    struct MissingAccepted {
        day: String,
        accepted: i64,
    }

    /// A mail that the provider accepted, and for which it has sent no final event.
    struct UndeliveredMail {
        id: String,
        seq: i64,
        family: String,
        sent_at: Time,
        delivery: Option<String>,
        message_id: Option<String>,
    }

    /// One line of the operator log.
    struct LogEntry {
        seq: i64,
        at: Time,
        operator: String,
        action: String,
        // The action's target, such as a mail's id.
        subject: String,
        // The target's state before the action.
        was: Option<String>,
        result: String,
        // The filter with which the operator chose the targets, as JSON.
        selection: Option<String>,
        note: Option<String>,
        // The line's hash in the log's hash chain; `None` until a periodic job has computed it.
        chain: Option<String>,
    }
}
