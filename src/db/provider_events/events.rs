//! Stores the events that a provider reports about mails in the table `receipts`, and applies their effects. A
//! permanent bounce, for example, proves that the provider accepted the mail, sets its delivery result to `bounced`,
//! and may block further mail to the recipient.
//!
//! One transaction stores an event, applies its effects and marks it as processed, so no event is left half done. The
//! statements for the effects need no event id: they cover every unprocessed event whose mail is known.
//!
//! Nearly all events are *ordinary*: they report no failure or complaint, so they suppress nobody, and their mail is
//! already recorded as sent. They take a fast path, which only stores them and updates the delivery result.
//!
//! An event can arrive before Sealpost has stored the provider's id of the mail (its *message id*). It is then matched
//! by the transaction that stores that id (`match_early_events`), or else by the relay (`match_late_events`).

use core::time::Duration;
use std::sync::OnceLock;

use libsql::Value;
use serde::Serialize;

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::shared::{Item, run_batched};
use crate::db::transaction::TransactionBuilder;
use crate::mail::blame::Blame;
use crate::mail::delivery::{Details, EventKind};
use crate::mail::sorting::Gather;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::{Database, DatabaseError, Statement};

/// For how long a permanent bounce blocks an address that may not be dead.
const BLOCKED_FOR: Duration = Duration::from_secs(7 * 86_400);
/// For how long the relay keeps trying to match an event to a mail, in ms.
const MATCHING_PERIOD_MS: i64 = 86_400_000;
/// How many of the newest unmatched events one run of the relay examines. Events about mails that other programs sent
/// through the same account never match.
const UNMATCHED_ROWS_MAX: i64 = 200;

/// An event to record. The SQL statements read its JSON form.
#[derive(Clone, Serialize)]
pub struct NewProviderEvent {
    /// The event's id: the same for every repetition of it.
    pub event_id: String,
    /// The name of its [`EventKind`].
    #[serde(rename = "news")]
    pub event_type: &'static str,
    /// For a bounce: its kind.
    pub detail: Option<&'static str>,
    /// When it happened, by the provider's clock (Unix ms).
    pub at: i64,
    /// The provider's name.
    pub provider: &'static str,
    /// `PROVIDER_SCOPE`: a label for our account at the provider. Message ids are looked up within an account.
    pub provider_scope: String,
    /// The provider's id of the mail.
    pub message_id: String,
    /// Sealpost's id of the mail, if the event carries it as a tag.
    pub tagged_id: Option<String>,
    /// The recipient, if the event names exactly one. If it names several, nobody is suppressed on a guess.
    pub recipient_hash: Option<String>,
    /// Whether the event names nobody, and so is about the mail's only recipient.
    #[serde(rename = "of_the_row")]
    pub names_nobody: bool,
    /// Whether `recipient_hash` is reliable even if the mail has several recipients. Some providers just repeat the
    /// mail's `to`, although the event is about somebody in `cc`.
    pub is_exact: bool,
    /// For a bounce: true if it is certainly a rejection, and not an out-of-office reply.
    pub is_refusal: bool,
    /// For a bounce, or a deferral with a reason: whom it blames.
    pub fault: Option<Blame>,
    /// Further fields of the event, which are passed on to the app.
    #[serde(skip)]
    pub details: Details,
    /// Whether the event is presumed to be ordinary. It must be false for a failure or a complaint.
    #[serde(skip)]
    pub is_ordinary: bool,
}

/// The result of recording an event.
#[derive(Clone)]
#[derive_with(row)]
pub struct StoredEvent {
    /// Its position among the events of its transaction.
    pub position: usize,
    /// The id of the matching mail, if one was found.
    pub outbox_id: Option<String>,
    /// True if this event is the first proof that the provider accepted the mail.
    pub proved: bool,
    /// True if the event shows that the mail went out twice.
    pub second_mail: bool,
    /// True if the event's message id belongs to another mail.
    pub conflict: bool,
    /// True if the mail has several recipients, and the event may be about more than one.
    pub recipient_unclear: bool,
    /// True if the event had been stored before.
    pub known: bool,
}

impl Item for NewProviderEvent {
    /// Returns the ids that the event reads or writes. Events that share one are never batched into one transaction.
    ///
    /// An ordinary event returns only its own id, because delivery results do not depend on the order of events.
    fn touches(&self) -> Vec<String> {
        let mut ids = Vec::new();
        if !self.is_ordinary {
            ids.push(self.message_id.clone());
            ids.extend(self.tagged_id.clone());
            ids.extend(self.recipient_hash.clone());
        }
        ids.push(self.event_id.clone());
        ids
    }

    fn bytes(&self) -> usize {
        self.details
            .values()
            .chain([&self.event_id, &self.message_id])
            .chain(&self.tagged_id)
            .map(String::len)
            .sum()
    }
}

/// Stores an event and applies all its effects in one transaction.
///
/// An event that is presumed to be ordinary tries the fast path first. If its mail is not recorded as sent, that stores
/// nothing, and the full transaction follows. Either may be batched with concurrent events.
///
/// Safe to retry: an event id is stored only once, and every effect is derived from the stored events.
///
/// # Errors
/// [`DatabaseError`]; nothing was written then, unless it is `Ambiguous`, which means that it may have committed.
pub async fn store_event(
    world: &impl World,
    mut event: NewProviderEvent,
    with_link: &[&str],
    now: Millis,
) -> Result<StoredEvent, DatabaseError> {
    if event.is_ordinary
        && let Some(stored) = store_batched(world, "ordinary events", &event, with_link, now).await?
    {
        return Ok(stored);
    }
    // Whatever was presumed, the event is not ordinary. Clearing the flag selects the full transaction.
    event.is_ordinary = false;
    store_batched(world, "events", &event, with_link, now)
        .await?
        .ok_or(DatabaseError::Shape)
}

/// Stores an event in one transaction with the concurrent events that name the same `lane`, and returns its own result.
async fn store_batched(
    world: &impl World,
    lane: &str,
    event: &NewProviderEvent,
    with_link: &[&str],
    now: Millis,
) -> Result<Option<StoredEvent>, DatabaseError> {
    let store = async |list: &[NewProviderEvent], now, _| store_list(world.database(), list, with_link, now).await;
    let batch = run_batched(world, Some(lane.to_owned()), core::slice::from_ref(event), now, store).await?;
    let own_position = batch.first;
    Ok(batch
        .result
        .iter()
        .find(|stored| stored.position == own_position)
        .cloned())
}

/// Runs the transaction of one batch. Ordinary events have a lane of their own, so a batch never mixes the two kinds.
async fn store_list(
    database: &impl Database,
    events: &[NewProviderEvent],
    with_link: &[&str],
    now: Millis,
) -> Result<Vec<StoredEvent>, DatabaseError> {
    let ids = json(&Vec::from_iter(events.iter().map(|event| &event.event_id)));
    let mut transaction = TransactionBuilder::repeatable_write();
    let result = if events.iter().all(|event| event.is_ordinary) {
        transaction.add(query!("provider_events/record_ordinary", listed = json(&events), now));
        // These events are stored as already processed, so the recomputation has to be given their ids.
        transaction.add(recompute_delivery(now, Some(&ids), None));
        query!("provider_events/ordinary_result", event_ids = ids, now)
    } else {
        transaction.add(query!("provider_events/record_event", listed = json(&events), now));
        transaction.add_all(apply_all_effects(with_link, now));
        query!("provider_events/event_result", event_ids = ids, now)
    };
    let detailed = events.iter().filter(|event| !event.details.is_empty());
    let details = Vec::from_iter(detailed.map(|event| (&event.event_id, &event.details)));
    if !details.is_empty() {
        transaction.add(query!("provider_events/keep_details", details = json(&details)));
    }
    transaction.query(database, result).await?.decode()
}

/// Recomputes the delivery result of the mails with unprocessed events. It also covers the mails of `event_ids`, for
/// the fast path, and the mail `id`, for an operator's decision about it.
pub(super) fn recompute_delivery(now: Millis, event_ids: Option<&Value>, id: Option<&str>) -> Statement {
    query!("provider_events/delivery", now, ranks = ranks(), event_ids, id)
}

/// The statements that match and process events which arrived before their mail's message id was stored. `settlements`
/// lists the mails that have just got one.
pub(in crate::db) fn match_early_events(settlements: &Value, now: Millis) -> Vec<Statement> {
    with_delivery_effects(
        vec![query!("provider_events/match_early_events", changes = settlements)],
        &[],
        now,
    )
}

/// The statements that store and process bounces for recipients whom an SMTP server rejected during a send. Safe to
/// retry: the event ids are derived from the attempt's id.
pub(in crate::db) fn record_smtp_bounces(changes: &Value, now: Millis) -> Vec<Statement> {
    with_delivery_effects(vec![query!("provider_events/record_bounces", changes, now)], &[], now)
}

/// The statement that reports whom the accepted mails of `changes` have left out. [`match_early_events`] processes that.
pub(in crate::db) fn record_left_out(changes: &Value, now: Millis) -> Statement {
    query!("provider_events/record_left_out", changes, now)
}

/// The statements with which the relay matches and processes the recent events that still have no mail.
pub(in crate::db) fn match_late_events(with_link: &[&str], now: Millis) -> Vec<Statement> {
    let mut statements = vec![query!(
        "provider_events/match_late_events",
        since = now.get().saturating_sub(MATCHING_PERIOD_MS),
        rows_max = UNMATCHED_ROWS_MAX
    )];
    statements.extend(apply_all_effects(with_link, now));
    statements
}

/// Corrects the mails' states by what the events prove about acceptance, and then updates deliveries and suppressions.
fn apply_all_effects(with_link: &[&str], now: Millis) -> Vec<Statement> {
    let statements = vec![
        // Undo an operator's "sent" if the message id that they entered turns out to be another mail's.
        query!("provider_events/disprove", now),
        // Mark mails as sent, or as `unknown` if their message id belongs to another mail. Then record duplicates.
        query!("provider_events/prove", now),
        query!("provider_events/prove_conflict", now),
        query!("provider_events/second_mail", now),
        // Match earlier events to the message ids that have just been learned.
        query!("provider_events/match_to_proved_mails"),
        // A mail that was sent twice has not failed just because one copy was dropped.
        query!("provider_events/ignore_dropped_copy"),
        record_left_out(&Value::Null, now),
    ];
    with_delivery_effects(statements, with_link, now)
}

/// Appends the statements that update delivery and suppressions for sent mails, and mark their events as processed.
///
/// `with_link` are the families with an unsubscribe link. If they are not given, a complaint's family is looked up
/// among those that exist when a mail is sent.
fn with_delivery_effects(mut statements: Vec<Statement>, with_link: &[&str], now: Millis) -> Vec<Statement> {
    statements.extend([
        recompute_delivery(now, None, None),
        query!(
            "provider_events/suppress",
            with_link = json(&with_link),
            now,
            week_ends_at = now.plus(BLOCKED_FOR)
        ),
        query!("provider_events/processed", now),
    ]);
    statements
}

/// A JSON object that lets SQL compare event types. For each type, `state` is the resulting `delivery`, `rank` its
/// precedence, and `failure_rank` that rank for a bad outcome or else 0.
fn ranks() -> Value {
    static RANKS: OnceLock<String> = OnceLock::new();
    let text = RANKS.get_or_init(|| {
        let ranks = EventKind::ALL.iter().map(|kind| {
            let failure_rank = if kind.is_failure() { kind.rank() } else { 0 };
            let rank =
                serde_json::json!({ "state": kind.delivery(), "rank": kind.rank(), "failure_rank": failure_rank });
            (kind.as_str().to_owned(), rank)
        });
        serde_json::Value::Object(ranks.gather()).to_string()
    });
    Value::Text(text.clone())
}
