//! The queue as its operators see it: figures and dead letters.

use core::time::Duration;

use az::SaturatingAs;
use serde::Deserialize;
use serde_json::json;

use super::dead_letters::retry;
use super::handler::{Context, Failure};
use super::story::time;
use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::operate::queues::{self, Chosen, DeadClass, DeadLetter, Filter, Retried};
use crate::db::watch::figures::{self, COUNT_MAX};
use crate::http::answers::{Items, OrNull, Paged, Time, answers};
use crate::http::lists::{self, Page, note, query_invalid};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// The most rows that one operation retries.
const RETRIES_MAX: usize = 100;
/// Another name of the main queue, the same wherever Sealpost runs.
const MAIN: &str = "main";
/// The result for an id or a number that no mail has.
const NOT_FOUND: RetriedMail = RetriedMail {
    id: None,
    seq: None,
    result: "not_found",
    why: None,
};

/// Requires the name of the main queue. The dead-letter queue has no mails of its own.
///
/// # Errors
/// The answer to give to any other name.
pub(crate) fn is_main(config: &Config, name: &str) -> Result<(), Response> {
    if name == MAIN || name == config.queue_name {
        return Ok(());
    }
    Err(Response::problem(
        RefusalCode::NoSuchQueue,
        "Name the main queue: main, or as QUEUE_NAME has it.",
    ))
}

/// Lists the queues with their settings and families.
pub(crate) async fn list<W: World>(Context { config, .. }: Context<'_, W>) -> Result<Items<Queue>, Failure> {
    let ms = |duration: Duration| duration.as_millis().saturating_as::<u64>();
    let timing = &config.timing;
    let families: Vec<_> = config
        .policy
        .families()
        .map(|family| FamilySettings {
            name: family.name,
            mode: family.mode.as_str(),
            priority: family.priority,
            bulk: family.bulk,
            retry_limit: family.retry_limit,
            pace_per_minute: family.pace_per_minute,
        })
        .collect();
    let main = MainQueue {
        name: config.queue_name.clone(),
        role: MAIN,
        dead_letter_queue: config.dead_letter_queue_name.clone(),
        lease_ms: ms(timing.lease),
        rows_per_invocation: timing.rows_per_invocation(),
        calls_at_once: timing.calls_at_once,
        pace_per_second: timing.pace_per_second,
        backoff_base_ms: ms(timing.backoff_base),
        families,
    };
    let dead_letter = DeadLetterQueue {
        name: config.dead_letter_queue_name.clone(),
        role: "dead_letter",
    };
    let items = vec![Queue::Main(main), Queue::DeadLetter(dead_letter)];
    Ok(Items { items })
}

pub(crate) async fn stats<W: World>(context: Context<'_, W>) -> Result<QueueStats, Failure> {
    is_main(context.config, context.value)?;
    let world = context.world;
    let now = world.clock().now();
    let (stats, families) = figures::stats(world.database(), now).await?;
    let looked_at = [
        stats.open,
        stats.dead,
        stats.unknown,
        stats.parked,
        stats.unreached,
        stats.receipts_waiting,
        stats.suppressions,
    ];
    let age = |at: i64| u64::try_from(now.since(Millis::new(at)).as_millis()).ok();
    let families: Vec<_> = families
        .iter()
        .map(|waiting| FamilyStats {
            family: waiting.family.clone(),
            ready: waiting.ready,
            pending_age_ms: age(waiting.since),
        })
        .collect();
    Ok(QueueStats {
        ready: stats.ready,
        in_flight: stats.in_flight,
        delayed: stats.delayed,
        dead: DeadCounts {
            pipeline: stats.dead_pipeline,
            recipient: stats.dead_recipient,
        },
        unknown: stats.unknown,
        parked: stats.parked,
        unreached: stats.unreached,
        receipts_waiting: stats.receipts_waiting,
        suppressed: stats.suppressed,
        pending_age_ms: stats.oldest_owed_at.and_then(age),
        families,
        counted_to: COUNT_MAX,
        more: looked_at.iter().any(|count| *count > COUNT_MAX),
    })
}

pub(crate) async fn dead_letters<W: World>(context: Context<'_, W>) -> Result<Paged<DeadMail>, Failure> {
    let Context { config, request, .. } = context;
    is_main(config, context.value)?;
    let page = Page::of(request)?;
    let after = page.after.as_deref().map_or(Ok(0), str::parse::<i64>);
    let class = match request.parameter("class").as_deref() {
        None => Ok(None),
        Some(text) => DeadClass::of(text).map(Some).ok_or(()),
    };
    let (Ok(after), Ok(class)) = (after, class) else {
        return Err(query_invalid().into());
    };
    // Any family is accepted, because one that this version does not know is often the cause.
    let family = request.parameter("family");
    let filter = Filter {
        class,
        family: family.as_deref(),
    };
    let letters = queues::dead_letters(context.world.database(), filter, after, page.rows_max()).await?;
    lists::refuse_unknown_family(config, family.as_deref(), letters.len())?;
    Ok(page.answer(&letters, |letter| letter.seq.to_string(), shown))
}

fn shown(letter: &DeadLetter) -> DeadMail {
    DeadMail {
        id: letter.id.clone(),
        seq: letter.seq,
        family: letter.family.clone(),
        class: letter.dead_class,
        cause: letter.cause.clone(),
        last_error: letter.last_error.clone(),
        attempt_count: letter.attempt_count,
        since: time(letter.updated_at),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct RetryArguments {
    seq: Option<i64>,
    ids: Option<Vec<String>>,
    class: Option<DeadClass>,
    family: Option<String>,
    limit: Option<usize>,
    after: Option<i64>,
    note: Option<String>,
}

/// The rows to retry, selected in exactly one of three ways.
enum Selection {
    Seq(i64),
    Ids(Vec<String>),
    Oldest {
        class: Option<DeadClass>,
        family: Option<String>,
        limit: usize,
        after: i64,
    },
}

impl RetryArguments {
    fn selection(self) -> Option<Selection> {
        match (self.seq, self.ids, self.class, self.family, self.limit) {
            // The cursor `after` is valid only with a filter.
            (Some(_), _, _, _, _) | (_, Some(_), _, _, _) if self.after.is_some() => None,
            (Some(seq), None, None, None, None) => Some(Selection::Seq(seq)),
            (None, Some(ids), None, None, None) => {
                let legal = (1..=RETRIES_MAX).contains(&ids.len()) && ids.iter().all(|id| is_outbox_id(id));
                legal.then_some(Selection::Ids(ids))
            }
            // An empty request is refused, so that nobody retries everything by accident.
            (None, None, None, None, None) => None,
            (None, None, class, family, limit) => {
                let limit = limit.unwrap_or(RETRIES_MAX);
                (1..=RETRIES_MAX).contains(&limit).then_some(Selection::Oldest {
                    class,
                    family,
                    limit,
                    after: self.after.unwrap_or(0),
                })
            }
            (Some(_), _, _, _, _) | (_, Some(_), _, _, _) => None,
        }
    }
}

pub(crate) async fn retry_dead<W: World>(context: Context<'_, W>) -> Result<RetriedMails, Failure> {
    let Context { world, config, .. } = context;
    is_main(config, context.value)?;
    let mut arguments: RetryArguments = context.request.json_body()?;
    let note = note(arguments.note.take())?;
    let Some(selection) = arguments.selection() else {
        return Err(Failure::refused(
            RefusalCode::SelectionInvalid,
            "Send seq, or 1 to 100 ids, or at least one of class, family and limit (1 to 100), with after if need be.",
        ));
    };
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let mut unsendable = Vec::new();
    let (seq, ids, next, chosen_by) = match selection {
        Selection::Seq(seq) => {
            let id = queues::id_of(world.database(), seq).await?;
            (Some(seq), id.into_iter().collect(), None, None)
        }
        Selection::Ids(ids) => (None, ids, None, None),
        Selection::Oldest {
            class,
            family,
            limit,
            after,
        } => {
            let filter = Filter {
                class,
                family: family.as_deref(),
            };
            // One extra row tells whether there is another page.
            let rows_max = limit.saturating_add(1).saturating_as::<i64>();
            let known = config.policy.known_templates();
            let mut chosen = queues::next_dead(world.database(), filter, after, rows_max, known).await?;
            let more = chosen.len() > limit;
            chosen.truncate(limit);
            let next = chosen.last().filter(|_| more).map(|last| last.seq);
            unsendable.extend(chosen.iter().filter(|one| one.is_unsendable).map(|one| one.seq));
            let ids = chosen.into_iter().map(|Chosen { id, .. }| id).collect();
            let chosen_by =
                lists::selection(json!({ "class": class, "family": family, "limit": limit, "after": after }));
            (None, ids, Some(OrNull(next)), Some(chosen_by))
        }
    };
    let attribution = Attribution {
        selection: chosen_by.as_deref(),
        ..attribution
    };
    let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
    let retried = retry(world, config, &ids, &unsendable, &attribution).await?;
    let mut items: Vec<_> = retried.iter().map(item).collect();
    let missing = |id: &&&str| !retried.iter().any(|row| row.id == **id);
    items.extend(ids.iter().filter(missing).map(|id| RetriedMail {
        id: Some((*id).to_owned()),
        ..NOT_FOUND
    }));
    if let Some(seq) = seq
        && retried.is_empty()
    {
        items.push(RetriedMail {
            seq: Some(seq),
            ..NOT_FOUND
        });
    }
    Ok(RetriedMails { items, next })
}

/// What became of one row.
pub(crate) fn item(row: &Retried) -> RetriedMail {
    RetriedMail {
        id: Some(row.id.clone()),
        seq: Some(row.seq),
        result: row.result,
        why: Some(row.why),
    }
}

/// One of the two queues.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub(crate) enum Queue {
    Main(MainQueue),
    DeadLetter(DeadLetterQueue),
}

answers! {
    /// The settings of a family.
    struct FamilySettings {
        name: &'static str,
        mode: &'static str,
        priority: u8,
        bulk: bool,
        retry_limit: u32,
        pace_per_minute: u32,
    }

    /// The queue of the mails, with the role `main`.
    struct MainQueue {
        name: String,
        role: &'static str,
        dead_letter_queue: String,
        lease_ms: u64,
        rows_per_invocation: usize,
        calls_at_once: usize,
        pace_per_second: u32,
        backoff_base_ms: u64,
        families: Vec<FamilySettings>,
    }

    /// The queue with the role `dead_letter`.
    struct DeadLetterQueue {
        name: String,
        role: &'static str,
    }

    /// The mails of one family that are ready.
    struct FamilyStats {
        family: String,
        ready: i64,
        pending_age_ms: Option<u64>,
    }

    /// Dead letters by class.
    struct DeadCounts {
        pipeline: i64,
        recipient: i64,
    }

    /// The figures of the main queue.
    struct QueueStats {
        ready: i64,
        in_flight: i64,
        delayed: i64,
        dead: DeadCounts,
        unknown: i64,
        parked: i64,
        unreached: i64,
        receipts_waiting: i64,
        suppressed: i64,
        pending_age_ms: Option<u64>,
        families: Vec<FamilyStats>,
        /// Where counting stops.
        counted_to: i64,
        /// Whether a count has stopped there.
        more: bool,
    }

    /// A mail that cannot go on by itself.
    struct DeadMail {
        id: String,
        seq: i64,
        family: String,
        class: DeadClass,
        cause: String,
        last_error: Option<String>,
        attempt_count: u32,
        since: Time,
    }

    /// What became of one dead letter.
    struct RetriedMail {
        id: Option<String>,
        seq: Option<i64>,
        result: &'static str,
        why: Option<&'static str>,
    }

    /// What became of the dead letters that were chosen.
    struct RetriedMails {
        items: Vec<RetriedMail>,
        /// Only for a choice by class, family or limit: send it as `after` to go on.
        #[serde(skip_serializing_if = "Option::is_none")]
        next: Option<OrNull<i64>>,
    }
}
