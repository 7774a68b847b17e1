//! Publication: which mails are due for the queue, and which it has accepted.

use core::time::Duration;

use serde::Serialize;

use crate::db::daily;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::shared::{Item, share};
use crate::db::transaction::TransactionBuilder;
use crate::db::waits::doubling_waits;
use crate::mail::facts::Pause;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Kind, Mode, Repeat};
use crate::ports::{Clock as _, World};

/// A mail that is to be published.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reservation {
    /// The mail.
    pub id: String,
    /// Its publications so far, this one included unless it is admitted by it.
    pub publish_count: i64,
    /// Its claims so far.
    pub claim_count: i64,
    /// Not to be delivered before (Unix ms); 0 where it is due.
    pub due_at: i64,
    /// True for a bulk mail that the pace admits now. Nothing is written for it before the queue has accepted it.
    pub admitted: bool,
    /// Whether it goes out without waiting for its message.
    #[serde(skip)]
    pub inline_send: InlineSend,
}

/// Whether a new mail is sent by the invocation that recorded it, from the least haste to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InlineSend {
    /// No: it waits for its message.
    None,
    /// No, but only because the settings leave no time or no subrequest for a call after the response.
    OverLimits,
    /// If the pace has a slot for it now. Otherwise it waits, and may share a call.
    IfSlotFree,
    /// Yes.
    Urgent,
}

impl Item for Reservation {
    const IS_IN_BACKGROUND: bool = true;

    fn touches(&self) -> Vec<String> {
        vec![self.id.clone()]
    }

    fn bytes(&self) -> usize {
        0
    }
}

/// Marks mails that the queue has accepted: pending, retry -> enqueued, unless they have changed since they were read. The relay
/// leaves them alone for the time of `patience`.
///
/// Repeatable: a second run finds nothing left to mark.
///
/// # Errors
/// [`DatabaseError`]; unmarked mails are published once more later, which the claim absorbs.
pub async fn mark_published(
    world: &impl World,
    reservations: &[Reservation],
    patience: Duration,
    may_share: bool,
) -> Result<(), DatabaseError> {
    let mark = async |list: &[Reservation], now: Millis| {
        let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
        transaction.set_kind(Kind::PreparesSending);
        transaction.add(query!(
            "publish/mark_published",
            reservations = json(&list),
            now = now,
            relay_at = now.plus(patience)
        ));
        transaction.add(query!("publish/queue_takes"));
        transaction.run(world.database()).await.map(drop)
    };
    let lane = may_share.then(|| "publications".to_owned());
    share(world, lane, reservations, world.clock().now(), mark)
        .await
        .map(drop)
}

/// How long a dead letter rests before another version tries it, in ms. Otherwise two versions that run side by side,
/// and both cannot read it, would pass it back and forth at every tick, with an alarm each time.
const DRIVE_AGAIN_AFTER_MS: i64 = 600_000;
/// The most domains whose first bulk mails are read, in addition to the first mails of each family.
const DOMAINS_MAX: i64 = 40;

/// What a page of the relay asks for.
#[derive(Clone, Debug)]
pub struct PageRequest<'a> {
    /// Now.
    pub now: Millis,
    /// At most this many mails that need no admission.
    pub rows_max: usize,
    /// Bulk mails of a family that are looked at.
    pub bulk_rows_max: usize,
    /// The first wait before a mail is published again, in ms; it doubles with each publication.
    pub republish_base_ms: i64,
    /// The longest such wait, in ms.
    pub republish_cap_ms: i64,
    /// JSON array of `{family, template, version}` that this version can render.
    pub known_templates: &'a str,
    /// Set if it releases mails that wait for `per_day`.
    pub releases: Option<daily::Release<'a>>,
}

/// A bulk mail that waits for its admission.
#[derive(Clone, Debug)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the outbox, documented in the migrations"
)]
#[derive_with(row)]
pub struct Waiting {
    pub id: String,
    pub family: String,
    pub domain_hash: Option<String>,
    pub goes_alone: bool,
    pub publish_count: i64,
    pub claim_count: i64,
    pub due_at: i64,
}

/// Bulk mails that were admitted and are not settled.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct Admitted {
    /// Their family.
    pub family: String,
    /// The domain of their recipients.
    pub domain_hash: Option<String>,
    /// True if each goes out by itself.
    pub goes_alone: bool,
    /// How many.
    pub mails: i64,
}

/// A bucket of the pace that has no room now.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct Bucket {
    /// Its name.
    pub name: String,
    /// From when on it has (Unix ms).
    pub next_free_at: i64,
}

/// What a page of the relay brought.
#[derive(Clone, Debug, Default)]
pub struct Page {
    /// The mails to publish, by the time at which they are due, then by priority, then by age.
    pub reserved: Vec<Reservation>,
    /// How many dead letters this page has put back to `retry`.
    pub moved: usize,
    /// Whether letters wait in the letterbox.
    pub letterbox_rows: bool,
    /// Bulk mails that may be admitted, the most urgent first.
    pub waiting: Vec<Waiting>,
    /// Those that were admitted.
    pub admitted: Vec<Admitted>,
    /// The buckets of the pace that have no room.
    pub full: Vec<Bucket>,
    /// All pauses.
    pub pauses: Vec<Pause>,
}

/// Reserves the next page of mails for publication. It also retries dead letters that this version can read, and reads
/// what the admission of bulk mails depends on. The consumer decides whether a mail may still be sent.
///
/// Not repeated after a lost response: the reserved mails would be skipped until their reservation ends, which is the
/// same as losing this page; the next tick finds them.
pub async fn reserve_page(database: &impl Database, request: &PageRequest<'_>) -> Result<Page, DatabaseError> {
    #[derive_with(row)]
    struct Reserved {
        id: String,
        seq: i64,
        priority: u8,
        publish_count: i64,
        claim_count: i64,
        due_at: i64,
    }
    let now = request.now;
    // Each minute another domain is the first that is looked at.
    let first_domain = format!(
        "{:02x}",
        now.get().div_euclid(60_000).saturating_mul(37).rem_euclid(256)
    );
    let mut transaction = TransactionBuilder::write();
    if let Some(release) = &request.releases {
        daily::release(&mut transaction, release, now);
    }
    let moved = transaction.fetch(query!(
        "publish/drive_again",
        known_templates = request.known_templates,
        now = now,
        dead_since = now.get().saturating_sub(DRIVE_AGAIN_AFTER_MS),
        rows_max = request.rows_max
    ));
    let reserved = transaction.fetch::<Reserved>(query!(
        "publish/reserve",
        now = now,
        rows_max = request.rows_max,
        waits = doubling_waits(request.republish_base_ms, request.republish_cap_ms)
    ));
    transaction.add(crate::db::letterbox::reopened(request.known_templates, now));
    let letterbox_rows = transaction.fetch(crate::db::letterbox::any());
    let waiting = transaction.fetch(query!(
        "publish/bulk_waiting",
        now = now,
        rows_max = request.bulk_rows_max,
        domains_max = DOMAINS_MAX,
        first_domain = first_domain.as_str()
    ));
    let admitted = transaction.fetch(query!("publish/bulk_admitted"));
    let full = transaction.fetch(query!("publish/full_buckets", now = now));
    let pauses = transaction.fetch(query!("pauses"));
    let results = transaction.run(database).await?;
    let mut reserved = results.all(&reserved)?;
    reserved.order_by_key(|mail| (mail.due_at.max(now.get()), mail.priority, mail.seq));
    let reserved = reserved.into_iter().map(|mail| Reservation {
        id: mail.id,
        publish_count: mail.publish_count,
        claim_count: mail.claim_count,
        due_at: mail.due_at,
        admitted: false,
        inline_send: InlineSend::None,
    });
    Ok(Page {
        reserved: reserved.collect(),
        moved: results.count(&moved)?,
        letterbox_rows: results.count(&letterbox_rows)? > 0,
        waiting: results.all(&waiting)?,
        admitted: results.all(&admitted)?,
        full: results.all(&full)?,
        pauses: results.all(&pauses)?,
    })
}
