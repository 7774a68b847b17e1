//! Operations that watch the service: alarms, the daily reconciliation, undelivered mails and the operator log.

use core::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use super::handler::{Context, Failure};
use super::story::time;
use super::{causes, mails};
use crate::db::operate::mails::ListedMail;
use crate::db::operate::operator_log::{Linked, lines};
use crate::db::receipts::differences::{self, Gap, Stray};
use crate::db::receipts::reconciliations::{self, days};
use crate::db::watch::alarms;
use crate::http::lists::{Page, query_invalid, required_note};
use crate::http::message::Response;
use crate::mail::alarm::{UNHEARD, UNHEARD_TEXT};
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// The default number of hours without a final event after which a mail counts as undelivered. Greylisting and full mailboxes
/// have cleared by then, or never will.
const HOURS_DEFAULT: u32 = 24;
/// The most hours that may be named, because events are kept for a week.
const HOURS_MAX: u32 = 168;

/// The values of `first`, which says where the operator log's list begins.
const NEWEST: &str = "newest";
const OLDEST: &str = "oldest";

pub(crate) async fn alarms<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    Page::of(context.request)?;
    let raised = alarms::raised(context.world.database()).await?;
    let posts = context.config.alarm_url.is_some();
    let items: Vec<Value> = raised.iter().map(|alarm| shown(alarm, posts)).collect();
    Ok(Response::json(200, json!({ "items": items })))
}

/// Formats one alarm. If alarms are posted, `toldAt` is set once the post was accepted; otherwise, once the alarm is logged.
fn shown(alarm: &alarms::Raised, posts: bool) -> Value {
    json!({
        "alarm": alarm.code,
        "figure": alarm.figure,
        "since": time(alarm.since),
        "toldAt": alarm.told_at.filter(|_| !(posts && alarm.is_to_be_posted())).map(time),
        "unheard": posts && alarm.reached_nobody(),
        "text": alarm.text(),
    })
}

/// Lists the causes that keep mails from going out, and adds a last entry if alarms cannot be posted.
pub(crate) async fn overview<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let (world, config) = (context.world, context.config);
    let mut answer = causes::answer(context).await?;
    if config.alarm_url.is_none() {
        return Ok(answer);
    }
    let raised = alarms::raised(world.database()).await?;
    let unheard = raised.iter().find(|alarm| alarm.reached_nobody());
    if let (Some(alarm), Some(Value::Array(items))) = (unheard, answer.body.get_mut("items")) {
        items.push(json!({
            "cause": UNHEARD, "class": "ours", "mails": 0, "since": time(alarm.since),
            "title": "Alarms reach nobody", "text": UNHEARD_TEXT, "may": [],
            "family": null, "example": null, "deadClass": null, "pausedFor": null, "pauseReason": null, "until": null,
        }));
    }
    Ok(answer)
}

/// Lists the newest days. There are never many, so the list has only one page.
pub(crate) async fn reconciliation<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let page = Page::of(context.request)?;
    let rows_max = i64::try_from(page.limit).unwrap_or(i64::MAX);
    let days = days(context.world.database(), rows_max).await?;
    let items: Vec<Value> = days
        .iter()
        .map(|day| {
            json!({
                "day": time(day.day).get(..10),
                "at": time(day.at),
                "recorded": day.recorded,
                "missing": day.recorded.saturating_sub(day.counted),
                "sent": day.sent,
                "notHeardOf": day.sent.saturating_sub(day.heard),
                "newsWithoutMail": day.strays,
                "owed": day.owed,
            })
        })
        .collect();
    Ok(Response::json(200, json!({ "items": items })))
}

/// Lists each difference that a day's reconciliation found.
pub(crate) async fn differences<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, value: day, .. } = context;
    let page = Page::of(context.request)?;
    let found = match Millis::parse_rfc3339(&format!("{day}T00:00:00Z")) {
        Ok(beginning) => differences::differences(world.database(), beginning, page.rows_max()).await?,
        Err(_) => None,
    };
    let Some(found) = found else {
        return Ok(Response::problem(
            RefusalCode::NoSuchDay,
            "That day is not reckoned. GET /v1/reconciliation lists those that are.",
        ));
    };
    let listed = |list: &[ListedMail]| -> Vec<Value> { list.iter().take(page.limit).map(mails::shown).collect() };
    let more = [
        found.missing.len(),
        found.owed.len(),
        found.silent.len(),
        found.strays.len(),
    ]
    .into_iter()
    .any(|found| found > page.limit);
    let gap = |gap: &Gap| json!({ "firstSeq": gap.first, "lastSeq": gap.last });
    let stray = |stray: &Stray| json!({ "messageId": stray.message_id, "news": stray.news, "at": time(stray.at) });
    Ok(Response::json(
        200,
        json!({
            "day": day,
            "missing": found.missing.iter().take(page.limit).map(gap).collect::<Vec<_>>(),
            "owed": listed(&found.owed),
            "notHeardOf": listed(&found.silent),
            "newsWithoutMail": found.strays.iter().take(page.limit).map(stray).collect::<Vec<_>>(),
            "more": more,
        }),
    ))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AcceptArguments {
    note: Option<String>,
}

/// Accepts a day's missing rows after an operator has looked into them. It ends the alarm and restores nothing.
pub(crate) async fn accept<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, value: day, .. } = context;
    let arguments: AcceptArguments = context.request.json_body()?;
    let note = required_note(arguments.note)?;
    let attribution = context.operator.attribution(Some(&note), world.clock().now());
    let accepted = match Millis::parse_rfc3339(&format!("{day}T00:00:00Z")) {
        Ok(beginning) => reconciliations::accept(world.database(), (beginning, day), &attribution).await?,
        Err(_) => None,
    };
    Ok(match accepted {
        Some(rows) => Response::json(200, json!({ "day": day, "accepted": rows })),
        None => Response::problem(
            RefusalCode::NothingMissing,
            "That day is not reckoned, or has no missing rows that nobody has accepted yet.",
        ),
    })
}

pub(crate) async fn undelivered<W: World>(Context { world, request, .. }: Context<'_, W>) -> Result<Response, Failure> {
    let page = Page::of(request)?;
    let hours = match request.parameter("hours").map(|hours| hours.parse::<u32>()) {
        None => Some(HOURS_DEFAULT),
        Some(hours) => hours.ok().filter(|hours| (1..=HOURS_MAX).contains(hours)),
    };
    let Some(hours) = hours else {
        return Ok(Response::problem(RefusalCode::QueryInvalid, "Send hours as 1 to 168."));
    };
    let Some(after) = page.after_place((0, 0)) else {
        return Ok(query_invalid());
    };
    let until = world.clock().now().minus(Duration::from_secs(u64::from(hours) * 3_600));
    let rows = reconciliations::undelivered(world.database(), until, after, page.rows_max()).await?;
    Ok(page.answer(
        &rows,
        |row| format!("{}.{}", row.settled_at, row.seq),
        |row| {
            json!({
                "id": row.id,
                "seq": row.seq,
                "family": row.family,
                "sentAt": time(row.settled_at),
                "delivery": row.delivery,
                "messageId": row.provider_message_id,
            })
        },
    ))
}

pub(crate) async fn audit<W: World>(Context { world, request, .. }: Context<'_, W>) -> Result<Response, Failure> {
    let page = Page::of(request)?;
    let newest = match request.parameter("first").as_deref() {
        None | Some(NEWEST) => true,
        Some(OLDEST) => false,
        Some(_) => return Ok(query_invalid()),
    };
    let Some(after) = page.after_seq() else {
        return Ok(query_invalid());
    };
    let after = if newest && page.after.is_none() {
        i64::MAX
    } else {
        after
    };
    let log = lines(world.database(), newest, after, page.rows_max()).await?;
    Ok(page.answer(&log, |entry| entry.line.seq.to_string(), log_entry))
}

fn log_entry(entry: &Linked) -> Value {
    let line = &entry.line;
    json!({
        "seq": line.seq,
        "at": time(line.at),
        "operator": line.operator,
        "action": line.action,
        "subject": line.subject,
        "was": line.was,
        "result": line.result,
        "selection": line.selection,
        "note": line.note,
        "chain": entry.chain,
    })
}
