//! Records the provider's events and their effects: the mail that they belong to, proof of its acceptance, its
//! delivery, and suppressions.
//!
//! The effects are set statements over the receipts that have a mail and are not processed. One transaction stores the
//! event, writes its effects and marks it as processed. The set is therefore empty between transactions, and no receipt
//! is marked without its effects.

use std::sync::OnceLock;

use libsql::Value;
use serde::Serialize;

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::shared::{Item, share};
use crate::db::transaction::TransactionBuilder;
use crate::mail::delivery::{BounceKind, Details, EventKind};
use crate::mail::sorting::Gather;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::{Database, DatabaseError, Statement};

/// How far back the relay looks for receipts that may have found their row meanwhile, in ms.
const WAITED_MS_MAX: i64 = 86_400_000;
/// How many of the newest receipts without a mail one tick looks at. Those of other programs on the same account never
/// find one.
const WAITING_ROWS_MAX: i64 = 200;

/// An event to record.
#[derive(Clone, Copy, Debug)]
pub struct NewProviderEvent<'a> {
    /// The event's id: the same for every repetition of it.
    pub event_id: &'a str,
    /// The event type.
    pub event_type: EventKind,
    /// Of a bounce: its kind.
    pub bounce: Option<BounceKind>,
    /// Of a bounce: whether it is known to be no out-of-office reply.
    pub is_refusal: bool,
    /// When it happened, by the provider's clock.
    pub at: Millis,
    /// The provider, as rows name it.
    pub provider: &'a str,
    /// The account that this program sends through.
    pub provider_scope: &'a str,
    /// The provider's id of the mail.
    pub message_id: &'a str,
    /// The outbox id that the mail carries.
    pub tagged_id: Option<&'a str>,
    /// Whom it is about.
    pub about: About<'a>,
    /// Whether that also holds for a mail with several recipients.
    pub is_exact: bool,
    /// What else the provider says, for the app.
    pub details: &'a Details,
}

/// Whom an event is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About<'a> {
    /// The recipient with this hash.
    Recipient(&'a str),
    /// Nobody is named: the one recipient of the row.
    TheRow,
    /// The event names several recipients and does not say which one is meant. Nobody is suppressed on a guess.
    Unclear,
}

/// The result of recording an event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct StoredEvent {
    /// Its position among the events of its transaction.
    pub position: usize,
    /// The row, where there is one.
    pub outbox_id: Option<String>,
    /// The row's state now.
    pub status: Option<Status>,
    /// True if this event proved that the mail was accepted, and nobody had known.
    pub proved: bool,
    /// True if it proved a second mail for the row.
    pub second_mail: bool,
    /// True if its message id belongs to another row.
    pub conflict: bool,
    /// True if the mail has several recipients, and the event may be about more than one.
    pub recipient_unclear: bool,
    /// True if it was known already.
    pub known: bool,
}

/// An event as the statements read it.
#[derive(Clone, Serialize)]
struct Listed {
    event_id: String,
    #[serde(rename = "news")]
    event_type: &'static str,
    detail: Option<&'static str>,
    at: i64,
    provider: String,
    provider_scope: String,
    message_id: String,
    tagged_id: Option<String>,
    recipient_hash: Option<String>,
    of_the_row: bool,
    is_exact: bool,
    is_refusal: bool,
    #[serde(skip)]
    details: Details,
    /// Whether it goes into the short transaction.
    #[serde(skip)]
    is_ordinary: bool,
}

impl Item for Listed {
    /// Ordinary events change only a delivery, which does not depend on their order.
    fn touches(&self) -> Vec<String> {
        let about = [&self.message_id]
            .into_iter()
            .chain(&self.tagged_id)
            .chain(&self.recipient_hash);
        about
            .filter(|_| !self.is_ordinary)
            .chain([&self.event_id])
            .cloned()
            .collect()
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

/// Records an event in one transaction: the receipt, what it proves, the delivery, the suppression, and its mark as
/// processed.
///
/// Nearly all events are *ordinary*: they suppress nobody, and are about a mail whose acceptance is recorded. A short transaction
/// tries that first. If it finds no such mail it writes nothing, and the whole one follows. Either may be shared with other events.
///
/// Repeatable: the event's id is there once, and every effect follows from the stored receipts.
///
/// # Errors
/// [`DatabaseError`]; then nothing of the event was written, unless it is `Ambiguous`.
pub async fn store_event(
    world: &impl World,
    provider_event: &NewProviderEvent<'_>,
    now: Millis,
) -> Result<StoredEvent, DatabaseError> {
    let mut event = Listed {
        event_id: provider_event.event_id.to_owned(),
        event_type: provider_event.event_type.as_str(),
        detail: provider_event.bounce.map(BounceKind::as_str),
        at: provider_event.at.get(),
        provider: provider_event.provider.to_owned(),
        provider_scope: provider_event.provider_scope.to_owned(),
        message_id: provider_event.message_id.to_owned(),
        tagged_id: provider_event.tagged_id.map(str::to_owned),
        recipient_hash: match provider_event.about {
            About::Recipient(hash) => Some(hash.to_owned()),
            About::TheRow | About::Unclear => None,
        },
        of_the_row: provider_event.about == About::TheRow,
        is_exact: provider_event.is_exact,
        is_refusal: provider_event.is_refusal,
        details: provider_event.details.clone(),
        is_ordinary: !provider_event.event_type.is_worse(),
    };
    loop {
        let lane = if event.is_ordinary { "ordinary events" } else { "events" };
        let store = async |list: &[Listed], now| store_list(world.database(), list, now).await;
        let shared = share(world, Some(lane.to_owned()), core::slice::from_ref(&event), now, store).await?;
        match shared.result.iter().find(|stored| stored.position == shared.first) {
            Some(stored) => return Ok(stored.clone()),
            None if event.is_ordinary => event.is_ordinary = false,
            None => return Err(DatabaseError::Shape),
        }
    }
}

async fn store_list(
    database: &impl Database,
    events: &[Listed],
    now: Millis,
) -> Result<Vec<StoredEvent>, DatabaseError> {
    let ids = json(&Vec::from_iter(events.iter().map(|event| &event.event_id)));
    let mut transaction = TransactionBuilder::repeatable_write();
    let result = if events.iter().all(|event| event.is_ordinary) {
        transaction.add(query!(
            "provider_events/record_ordinary",
            listed = json(&events),
            now = now
        ));
        transaction.add(delivery(now, Some(&ids), None));
        query!("provider_events/ordinary_result", event_ids = ids, now = now)
    } else {
        transaction.add(query!(
            "provider_events/record_event",
            listed = json(&events),
            now = now
        ));
        transaction.add_all(effects(now));
        query!("provider_events/event_result", event_ids = ids, now = now)
    };
    let detailed = events.iter().filter(|event| !event.details.is_empty());
    let details = Vec::from_iter(detailed.map(|event| (&event.event_id, &event.details)));
    if !details.is_empty() {
        transaction.add(query!("provider_events/keep_details", details = json(&details)));
    }
    let result = transaction.fetch(result);
    transaction.run(database).await?.all(&result)
}

/// Updates the delivery of the mails with receipts that are not processed, of the mails of these events, and of the mail `id`.
pub(super) fn delivery(now: Millis, event_ids: Option<&Value>, id: Option<&str>) -> Statement {
    query!(
        "provider_events/delivery",
        now = now,
        ranks = ranks(),
        event_ids = event_ids,
        id = id
    )
}

/// The statements that link and process receipts which arrived before a settle wrote their mail's message id.
pub(in crate::db) fn joined_by(settlements: &Value, now: Millis) -> Vec<Statement> {
    let mut statements = vec![query!("provider_events/join_settled", changes = &settlements)];
    statements.extend(consequences(now));
    statements
}

/// The statements that store and process the bounces in a settle's changes. Repeatable: their ids are made from the attempt's.
pub(in crate::db) fn bounced_in(changes: &Value, now: Millis) -> Vec<Statement> {
    let mut statements = vec![query!("provider_events/record_bounces", changes = &changes, now = now)];
    statements.extend(consequences(now));
    statements
}

/// The statements with which the relay links and processes receipts whose mail got its message id in another way.
pub(in crate::db) fn joined_late(now: Millis) -> Vec<Statement> {
    let mut statements = vec![query!(
        "provider_events/join_late",
        since = now.get().saturating_sub(WAITED_MS_MAX),
        rows_max = WAITING_ROWS_MAX
    )];
    statements.extend(effects(now));
    statements
}

fn effects(now: Millis) -> Vec<Statement> {
    let mut statements = vec![
        query!("provider_events/disprove", now = now),
        query!("provider_events/prove", now = now),
        query!("provider_events/prove_conflict", now = now),
        query!("provider_events/second_mail", now = now),
        query!("provider_events/join_proved"),
        query!("provider_events/other_copy_lives"),
    ];
    statements.extend(consequences(now));
    statements
}

/// Updates delivery and suppressions for mails that are known to be sent, and marks their receipts as processed.
fn consequences(now: Millis) -> [Statement; 3] {
    [
        delivery(now, None, None),
        query!("provider_events/suppress", now = now),
        query!("provider_events/processed", now = now),
    ]
}

/// What each kind of event means for `delivery`: JSON object of `{word, rank, worse}` by the kind.
fn ranks() -> Value {
    static RANKS: OnceLock<String> = OnceLock::new();
    let text = RANKS.get_or_init(|| {
        let ranks = EventKind::ALL.iter().map(|kind| {
            let worse = if kind.is_worse() { kind.rank() } else { 0 };
            let rank = serde_json::json!({ "word": kind.delivery(), "rank": kind.rank(), "worse": worse });
            (kind.as_str().to_owned(), rank)
        });
        serde_json::Value::Object(ranks.gather()).to_string()
    });
    Value::Text(text.clone())
}
