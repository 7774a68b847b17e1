//! Records calls to the mail provider just before they are made.
//!
//! A Worker may crash during a call, and the next Worker must then know that the provider may have the mail. So every
//! call is written down first. For a call with two mails, one transaction:
//!
//! 1. freezes the HTTP body;
//! 2. inserts an attempt for each of the two mails, which is *open* until its outcome is written;
//! 3. reserves a time at which the rate limits allow the call (a *slot*).
//!
//! To save a round trip, the same transaction also writes the outcomes of this Worker's previous calls.

use libsql::Value;
use serde::Serialize;

use super::change::Change;
use super::claim::DeferredClaim;
use super::mail_states::{self, MailState};
use super::settle::{SettleStatements, Settled};
use crate::db::daily;
use crate::db::lists::lists;
use crate::db::publish::Bucket;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::daily::{DailyLimit, QuotaPosition};
use crate::mail::pause_changes::PauseChanges;
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::Lane;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, TransactionKind};

/// A request to the provider, for one mail or a batch, that is about to be sent.
pub struct CallToRecord<'a> {
    /// Its idempotency key.
    pub id: &'a str,
    /// The provider that it is for.
    pub provider: &'a str,
    /// True for SMTP, and false for HTTP. An SMTP server can accept a mail only at the last of several steps, so its
    /// attempt is recorded as certainly unsent until then.
    pub uses_smtp: bool,
    /// The hash of its bytes.
    pub sha256: &'a str,
    /// The body to freeze; `None` if the request is frozen already.
    pub body: Option<&'a str>,
    /// When it may be called (Unix ms).
    pub planned_at: i64,
    /// Whether it counts against the rate limits for urgent mail, or the separate ones for ordinary mail.
    pub lane: Lane,
    /// The slots that it reserves, one in each rate limit that applies.
    pub slots: &'a [SlotReservation],
    /// Its unfinished mails, in the order of the request.
    pub mails: Vec<MailOfCall<'a>>,
}

/// One mail of a request.
#[derive(Serialize)]
pub struct MailOfCall<'a> {
    /// The mail.
    pub id: &'a str,
    /// The new attempt's id.
    pub attempt: &'a str,
    /// The size of this mail's part of the request; 0 if the request is frozen already.
    pub bytes: usize,
    /// The template's version; `None` if the app supplied the finished content.
    pub template_version: Option<&'a str>,
    /// Whether the request may contain an unsubscribe link without `for=`. Such a link has only the mail's id, and
    /// needs a database row to find the recipient.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub link_needs_row: bool,
    /// The positions of the recipients that a new request leaves out, for example because they are blocked.
    #[serde(skip_serializing_if = "<[usize]>::is_empty")]
    pub left_out: &'a [usize],
    /// Its position in its app's daily quota (`per_day`), if it has to be counted.
    #[serde(skip)]
    pub quota_position: Option<QuotaPosition>,
    /// How many recipients it counts as towards `per_day`.
    #[serde(skip)]
    pub recipients: i64,
}

/// The slot that a call reserves in one rate limit.
#[derive(Serialize)]
pub struct SlotReservation {
    /// The name of the rate limit.
    pub bucket: String,
    /// The limit's next free slot, as last read (Unix ms).
    #[serde(skip)]
    pub begins_at: i64,
    /// How long the next call has to wait after this one.
    pub ms: i64,
}

/// The arguments of [`open`].
pub struct OpenArgs<'a> {
    /// The id of this Worker's lock on the mails.
    pub token: &'a str,
    /// The claim, if it is still to be made. If it does not take its mail, nothing is written.
    pub claim: Option<&'a DeferredClaim>,
    /// Now.
    pub now: Millis,
    /// `PROVIDER_SCOPE`: a label for our provider account. It is stored with new requests, so that they are never sent
    /// through another account.
    pub provider_scope: &'a str,
    /// The state changes to write for mails that are not in `calls`, including the outcomes of earlier calls.
    pub changes: &'a [Change],
    /// The changes to pauses and to counts of refusals that those calls have led to.
    pub pause_changes: &'a PauseChanges,
    /// The calls that are about to be made.
    pub calls: &'a [CallToRecord<'a>],
    /// The apps that have `per_day`.
    pub daily_limits: &'a [DailyLimit],
    /// When a pause of sending expires, one call first tests (probes) whether sending works again. These are the pauses
    /// that the calls test, each named by what it covers: `*`, a kind of mail, or a provider.
    pub probed_pauses: &'a [String],
    /// The deadline for the test of `probed_pauses`, after which another Worker may test them.
    pub probe_ends: Millis,
    /// The latest start of a call. One that the rate limits delay beyond it gets no attempt.
    pub latest: Millis,
    /// Whether the call is for a mail that came alone, which does not wait for a batch to its domain.
    pub is_lone: bool,
    /// The time between two mails to one domain, in ms.
    pub domain_ms: i64,
    /// The rate limits to read afterwards, for planning further calls.
    pub buckets_to_read: &'a [String],
}

/// An attempt that is open now: the call may be made, at `planned_at` or later.
#[derive_with(row)]
pub struct OpenedAttempt {
    /// The attempt.
    pub id: String,
    /// The time of its slot. It is later than the Worker had planned if another Worker took that slot first.
    pub planned_at: Millis,
}

/// The result of [`open`].
pub struct Opened {
    /// The attempts that are open; a mail without one is not to be sent now.
    pub attempts: Vec<OpenedAttempt>,
    /// The result of writing `OpenArgs::changes` and `OpenArgs::pause_changes`.
    pub settled: Settled,
    /// The states of the mails for which attempts were to be opened.
    pub states: Vec<MailState>,
    /// The state of `OpenArgs::buckets_to_read`.
    pub buckets: Vec<Bucket>,
}

/// Writes the changes, freezes the new requests, and opens attempts for those that may be called.
///
/// Safe to repeat: requests and attempts have fixed ids, the other statements require the lock's token, and the slots
/// are computed from the stored attempts.
///
/// # Errors
/// [`DatabaseError`]; nothing was opened then, unless it is `Ambiguous`, which means that it may have committed.
pub async fn open(database: &impl Database, args: &OpenArgs<'_>) -> Result<Opened, DatabaseError> {
    let OpenArgs { token, now, calls, .. } = *args;
    let all_mails = calls.iter().flat_map(|call| &call.mails);
    let mail_ids = Vec::from_iter(all_mails.clone().map(|mail| mail.id));
    let (mails, slots) = (mails_as_json(calls), slots_as_json(calls));
    // The claim checks the schema's version.
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
    transaction.set_kind(TransactionKind::OpensAttempts(mail_ids.len()));
    if let Some(claim) = args.claim {
        claim.add(&mut transaction, token, now);
    }
    let earlier_outcomes = SettleStatements::add(&mut transaction, token, now, args.changes, args.pause_changes);

    // Store the requests, and record the attempts.
    freeze_new_requests(&mut transaction, args, &mails);
    if !args.probed_pauses.is_empty() {
        transaction.add(query!(
            "consume/start_probe",
            scopes = json(&args.probed_pauses),
            token,
            now,
            probe_ends = args.probe_ends
        ));
    }
    transaction.add(query!(
        "consume/open_attempts",
        mails = &mails,
        slots = &slots,
        token,
        now,
        latest = args.latest,
        is_lone = args.is_lone
    ));

    // Charge the attempts to the rate limits and the daily quotas.
    if calls.iter().any(|call| !call.slots.is_empty()) {
        transaction.add(query!("consume/take_slots", slots, domain_ms = args.domain_ms));
    }
    daily::count(&mut transaction, args.daily_limits, all_mails);

    let attempts = transaction.fetch(query!("consume/opened", mails, token));
    let states = transaction.fetch(mail_states::of(&mail_ids, token, now));
    let buckets = (!args.buckets_to_read.is_empty()).then(|| {
        let buckets = json(&args.buckets_to_read);
        transaction.fetch(query!(
            "consume/rate_limit",
            buckets,
            token = None::<&str>,
            is_lone = args.is_lone
        ))
    });
    let results = transaction.run(database).await?;
    Ok(Opened {
        attempts: results.all(&attempts)?,
        settled: earlier_outcomes.read(&results)?,
        states: results.all(&states)?,
        buckets: results.all_or_empty(buckets)?,
    })
}

/// Links the `mails` to their new requests, and stores the bodies of those requests.
fn freeze_new_requests(transaction: &mut TransactionBuilder, args: &OpenArgs<'_>, mails: &Value) {
    #[derive(Serialize)]
    struct Request<'a> {
        id: &'a str,
        mails: usize,
    }
    let OpenArgs {
        token,
        now,
        provider_scope,
        ..
    } = *args;
    transaction.add(query!("consume/freeze", mails, token, now, provider_scope));
    let bodies = args.calls.iter().filter_map(|call| {
        let request = Request {
            id: call.id,
            mails: call.mails.len(),
        };
        Some((request, call.body?))
    });
    // `lists` packs the bodies into as few SQL arguments as the database's size limit allows.
    for list in lists(bodies) {
        transaction.add(query!(
            "consume/freeze_bodies",
            bodies = list.items,
            long_text = list.long_text,
            token,
            now
        ));
    }
}

/// The mails that are to be sent, as JSON. Each repeats its request's members, because the database reads nested
/// lists far more slowly.
fn mails_as_json(calls: &[CallToRecord<'_>]) -> Value {
    #[derive(Serialize)]
    struct Item<'a> {
        request: &'a str,
        provider: &'a str,
        sha256: &'a str,
        is_new: bool,
        #[serde(skip_serializing_if = "core::ops::Not::not")]
        uses_smtp: bool,
        planned_at: i64,
        urgent_lane: bool,
        position: usize,
        #[serde(flatten)]
        mail: &'a MailOfCall<'a>,
    }
    let mut items = Vec::new();
    for call in calls {
        for (position, mail) in call.mails.iter().enumerate() {
            items.push(Item {
                request: call.id,
                provider: call.provider,
                sha256: call.sha256,
                uses_smtp: call.uses_smtp,
                is_new: call.body.is_some(),
                planned_at: call.planned_at,
                urgent_lane: call.lane == Lane::Urgent,
                position,
                mail,
            });
        }
    }
    json(&items)
}

/// The slots that the calls take, as JSON for the SQL parameter `:slots`. Each identifies its call by the attempt
/// of the call's first mail.
fn slots_as_json(calls: &[CallToRecord<'_>]) -> Value {
    #[derive(Serialize)]
    struct Item<'a> {
        attempt: &'a str,
        planned_at: i64,
        urgent_lane: bool,
        #[serde(flatten)]
        slot: &'a SlotReservation,
    }
    let mut items = Vec::new();
    for call in calls {
        if let Some(first_mail) = call.mails.first() {
            items.extend(call.slots.iter().map(|slot| Item {
                attempt: first_mail.attempt,
                planned_at: call.planned_at,
                urgent_lane: call.lane == Lane::Urgent,
                slot,
            }));
        }
    }
    json(&items)
}
