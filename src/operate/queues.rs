//! The operators' read-only endpoints under `/v1/queues`: the queues' settings, mail counts by state, and dead letters
//! (mails that could not be sent and wait for an operator).

use core::time::Duration;

use az::SaturatingAs;

use super::handler::{Context, Failure, MAIN_QUEUE, time};
use crate::config::policy::Policy;
use crate::db::monitoring::figures::{self, COUNT_MAX, Counted};
use crate::db::operate::dead_letters::{self, DeadClass, DeadLetter, Filter};
use crate::http::lists::{self, Page, query_invalid};
use crate::http::responses::{Items, Paged, Time, responses};
use crate::mail::time::Millis;
use crate::ports::World;

/// Lists the queues with their settings, and the settings of each family.
pub(crate) async fn list(Context { config, .. }: Context<'_, impl World>) -> Result<Items<Queue>, Failure> {
    let ms = |duration: Duration| duration.as_millis().saturating_as::<u64>();
    let timing = &config.timing;
    let families = config
        .policy
        .families()
        .map(|family| FamilySettings {
            name: family.name,
            mode: family.mode.as_str(),
            priority: family.priority,
            bulk: family.bulk,
            retry_limit: family.retry_limit,
            rate_per_minute: family.rate_per_minute,
        })
        .collect();
    let main = MainQueue {
        name: config.queue_name.clone(),
        role: MAIN_QUEUE,
        dead_letter_queue: config.dead_letter_queue_name.clone(),
        lease_ms: ms(timing.crashed_attempt_duration),
        rows_per_invocation: timing.rows_per_invocation(),
        calls_at_once: timing.calls_at_once,
        calls_per_second: timing.calls_per_second,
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

/// Returns the statistics of the queue that the URL's path names.
pub(crate) async fn stats(context: Context<'_, impl World>) -> Result<QueueStats, Failure> {
    context.require_main_queue()?;
    count(context.world, context.config.policy, Counted::Everything).await
}

/// Counts mails by state. `counted` selects which counts are computed.
pub(crate) async fn count(world: &impl World, policy: &Policy, counted: Counted) -> Result<QueueStats, Failure> {
    let now = world.now();
    let (stats, families) = figures::stats(world.database(), policy, counted, now).await?;
    // To stay cheap, the query stops reading each kind of row just past `COUNT_MAX`. These are the numbers of rows
    // read: `open` for unfinished mails, `suppressions` for the count `suppressed`, and so on. If any hit the cap,
    // `more` is set.
    let capped_totals = [
        stats.open,
        stats.dead,
        stats.unknown,
        stats.quarantined,
        stats.unreached,
        stats.provider_events_waiting,
        stats.suppressions,
    ];
    let age = |at: i64| u64::try_from(now.since(Millis::new(at)).as_millis()).ok();
    let families = families
        .into_iter()
        .map(|waiting| FamilyStats {
            family: waiting.family,
            ready: waiting.ready,
            due: waiting.due,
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
        quarantined: stats.quarantined,
        // Mails that ended in the last day without reaching any recipient.
        unreached: stats.unreached,
        unreached_for_set_up: stats.unreached_for_set_up,
        provider_events_waiting: stats.provider_events_waiting,
        suppressed: stats.suppressed,
        // How long the most overdue mail has been due.
        pending_age_ms: stats.oldest_owed_at.and_then(age),
        families,
        counted_to: COUNT_MAX,
        more: capped_totals.iter().any(|count| *count > COUNT_MAX),
    })
}

/// Lists a page of dead letters, optionally filtered by class and family.
pub(crate) async fn dead_letters(context: Context<'_, impl World>) -> Result<Paged<DeadMail>, Failure> {
    let Context { config, request, .. } = context;
    context.require_main_queue()?;
    let page = Page::of(request)?;
    let after = page.after_seq().ok_or_else(query_invalid)?;
    // The class is whose fault it was: `pipeline` for ours, or `recipient` if the provider kept declining the mail.
    let class = request
        .parameter("class")
        .map(|text| DeadClass::of(&text).ok_or_else(query_invalid))
        .transpose()?;
    // Search even for a family that this version does not define, because a removed family is a common cause of dead
    // letters. It is refused below only if nothing is found.
    let family = request.parameter("family");
    let filter = Filter {
        class,
        family: family.as_deref(),
    };
    let dead_letters = dead_letters::dead_letters(context.world.database(), filter, after, page.rows_max()).await?;
    lists::refuse_unknown_family(config, family.as_deref(), dead_letters.len())?;
    Ok(page.respond(
        &dead_letters,
        |dead_letter| dead_letter.seq.to_string(),
        describe_dead_letter,
    ))
}

fn describe_dead_letter(dead_letter: &DeadLetter) -> DeadMail {
    DeadMail {
        id: dead_letter.id.clone(),
        seq: dead_letter.seq,
        family: dead_letter.family.clone(),
        class: dead_letter.dead_class,
        cause: dead_letter.cause.clone(),
        last_error: dead_letter.last_error.clone(),
        attempt_count: dead_letter.attempt_count,
        since: time(dead_letter.updated_at),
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

responses! {
    /// The settings of a family.
    struct FamilySettings {
        name: &'static str,
        // `live` sends the mails, `hold` keeps them for later, and `shadow` only records them.
        mode: &'static str,
        // From 0 (sent first) to 9.
        priority: u8,
        bulk: bool,
        retry_limit: u32,
        #[serde(rename = "pacePerMinute")]
        rate_per_minute: u32,
    }

    /// The queue of the mails, with the role `main`.
    struct MainQueue {
        name: String,
        role: &'static str,
        dead_letter_queue: String,
        // How long a crashed Worker's attempt is assumed to have lasted.
        lease_ms: u64,
        // The most mails that one Worker invocation takes.
        rows_per_invocation: usize,
        // The limits on calls to the provider: concurrent ones, and per second.
        calls_at_once: usize,
        #[serde(rename = "pacePerSecond")]
        calls_per_second: u32,
        backoff_base_ms: u64,
        families: Vec<FamilySettings>,
    }

    /// The queue with the role `dead_letter`.
    struct DeadLetterQueue {
        name: String,
        role: &'static str,
    }

    /// The mails of one family that should have gone out.
    struct FamilyStats {
        family: String,
        ready: i64,
        /// Also counts those that wait for a retry, or under Sealpost's own pause.
        due: i64,
        pending_age_ms: Option<u64>,
    }

    /// Dead letters by class.
    struct DeadCounts {
        pipeline: i64,
        recipient: i64,
    }

    /// The statistics of the main queue.
    struct QueueStats {
        // Unfinished mails are due (`ready`), being sent (`in_flight`), or not due yet (`delayed`).
        ready: i64,
        in_flight: i64,
        delayed: i64,
        dead: DeadCounts,
        // Mails that may or may not have gone out, and wait for an operator's decision.
        unknown: i64,
        // Unreadable inputs that wait for an operator.
        #[serde(rename = "parked")]
        quarantined: i64,
        unreached: i64,
        /// The part of `unreached` that another address would not have helped.
        unreached_for_set_up: i64,
        // Provider events, such as bounces, that have not been matched to a mail.
        #[serde(rename = "receiptsWaiting")]
        provider_events_waiting: i64,
        // Recipients to whom sending is blocked.
        suppressed: i64,
        pending_age_ms: Option<u64>,
        families: Vec<FamilyStats>,
        /// Where counting stops.
        counted_to: i64,
        /// Whether a count has stopped there.
        more: bool,
    }

    /// A mail that could not be sent, and waits for an operator.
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
}
