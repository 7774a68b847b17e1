//! Reads and stores *look-ups*, which search the provider's list of sent mails for a mail whose outcome is `unknown`.
//! After a timeout, for example, the provider may have the mail under an id that we never received.
//!
//! `due` picks the mails, `begin` reserves times (*slots*) in the rate limit for the API calls, and `finish` stores the
//! result.

use serde::Serialize;

use super::events::{match_early_events, record_left_out};
use crate::config::Timing;
use crate::db::operate::operator_log::{Attribution, log_entry};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::mail::status::Status;
use crate::mail::time::{Millis, whole_ms};
use crate::ports::database::{Database, DatabaseError};

/// The id of the next unknown mail that is due for a look-up. Those that were never looked up come first,
/// and those that were looked up `look_ups_max` times are left out.
pub async fn due(
    database: &impl Database,
    now: Millis,
    look_ups_max: u32,
    providers: &[&str],
) -> Result<Option<String>, DatabaseError> {
    let statement = query!(
        "provider_events/look_up_due",
        now,
        rows_max = 1_u32,
        look_ups_max,
        providers = json(&providers)
    );
    read_first(database, statement).await
}

/// The provider's list is read backwards in time, so a search starts at a *cursor*: a mail of ours that was sent
/// slightly later. This many finished mails are examined to find one that was sent.
const CURSOR_ROWS_MAX: i64 = 100;

/// The parameters of `begin`.
pub struct BeginRequest<'a> {
    /// The ids of the mails, without duplicates.
    pub ids: &'a [&'a str],
    /// Whether to skip mails whose look-up is no longer due, because another Worker has started it.
    pub due_only: bool,
    /// Now.
    pub now: Millis,
    /// When the mails are due again if this look-up never finishes.
    pub look_up_at: Millis,
    /// The maximum number of API calls for one mail.
    pub calls_max: u32,
    /// The time between two calls under the rate limit, in ms; 0 without a limit.
    pub call_interval_ms: i64,
}

/// An `unknown` mail, as far as a look-up needs it.
#[derive_with(row)]
pub struct UnknownMail {
    /// The mail's id.
    pub id: String,
    /// The mail. Its content is loaded only if it was sent twice on purpose. Its first request is gone then, so the
    /// recipient and subject have to be rebuilt.
    pub stored: StoredMail,
    /// The provider to query; `None` if no request was ever stored for the mail.
    pub provider: Option<String>,
    /// How often it was looked up.
    pub look_ups: u32,
    /// The start of the first attempt that the provider may have accepted; `None` if there is no such
    /// attempt.
    pub first_at: Option<Millis>,
    /// When the last such attempt was over, at the latest.
    pub last_at: Option<Millis>,
    /// JSON array of the message ids that the provider gave its attempts.
    pub message_ids: String,
    /// The stored send request, in the provider's own format. It has the recipient and subject to search for, which are
    /// personal data.
    pub request_body: Option<String>,
    /// The mail's index in that request, which may be a batch of several.
    pub request_position: Option<usize>,
    /// The provider's id of a later mail of ours, from which the provider's list can be read backwards. `None` if none
    /// was sent soon after.
    pub cursor: Option<String>,
}

/// The mails of a look-up, and the slots for its calls.
pub struct LookUpPlan {
    /// The rows that are still unknown, in the order of their slots.
    pub mails: Vec<UnknownMail>,
    /// The time of the first slot (Unix ms).
    first_slot_at: i64,
    /// The number of consecutive slots: `calls_max` for each mail.
    slots: u32,
    /// The time between two slots, in ms.
    interval_ms: i64,
    /// False if no slots were reserved, because the first was too far in the future.
    pub has_slots: bool,
}

impl LookUpPlan {
    /// The time of the slot that follows this many calls (Unix ms).
    pub fn slot_after(&self, calls: u32) -> i64 {
        self.first_slot_at
            .saturating_add(i64::from(calls).saturating_mul(self.interval_ms))
    }
}

/// Reads the mails to look up, and reserves slots of the rate limit, which look-ups share with sending.
///
/// Not retried if the database's response is lost. No call is made then, and the mails are due again at `look_up_at`.
pub async fn begin(
    database: &impl Database,
    timing: &Timing,
    request: &BeginRequest<'_>,
) -> Result<LookUpPlan, DatabaseError> {
    let BeginRequest {
        ids,
        due_only,
        now,
        look_up_at,
        calls_max,
        call_interval_ms: interval_ms,
    } = *request;
    let ids = json(&ids);
    let wait_ms_max = whole_ms(timing.rate_limit_wait);
    let mut transaction = TransactionBuilder::write();
    let mails = transaction.fetch(query!(
        "provider_events/look_up_cases",
        ids = &ids,
        due_only,
        now,
        // An attempt without a recorded end may have lasted for its sender's whole lease.
        lease_ms = whole_ms(timing.crashed_attempt_duration),
        // The provider may have accepted the mail this long after the attempt's end.
        call_ms = whole_ms(timing.provider_timeout.saturating_add(timing.skew)),
        cursor_rows_max = CURSOR_ROWS_MAX
    ));
    let first_slot = transaction.fetch::<i64>(query!("provider_events/first_slot", ids = &ids, now));
    transaction.add(query!(
        "provider_events/take_look_up_slots",
        ids = &ids,
        due_only,
        now,
        interval_ms,
        calls_max,
        wait_ms_max
    ));
    transaction.add(query!(
        "provider_events/postpone_look_up",
        ids,
        due_only,
        now,
        look_up_at
    ));
    let results = transaction.run(database).await?;
    let first_slot_at = results.one(&first_slot)?;
    // `take_look_up_slots.sql` reserves nothing if the wait is too long. `has_slots` repeats its condition.
    let wait = first_slot_at.saturating_sub(now.get());
    let mails = results.all(&mails)?;
    Ok(LookUpPlan {
        slots: calls_max.saturating_mul(az::saturating_cast(mails.len())),
        mails,
        first_slot_at,
        interval_ms,
        has_slots: wait <= wait_ms_max,
    })
}

/// The result of looking up one mail.
#[derive(Serialize)]
pub struct Finding {
    /// The mail's id.
    pub id: String,
    /// The provider's id of its mail, where it was found.
    pub message_id: Option<String>,
    /// The number of look-ups so far.
    pub look_ups: u32,
    /// When it is due again (Unix ms).
    pub look_up_at: i64,
}

/// A mail's state after a look-up.
#[derive_with(row)]
pub struct LookedUp {
    /// The mail's id.
    pub id: String,
    /// Its state.
    pub status: Status,
    /// The provider's id, where it has one.
    pub provider_message_id: Option<String>,
}

/// Writes the findings: a mail that was found becomes `sent`, and the others get the time of their next look-up.
/// Each of the `calls_made` has used one slot of the `plan`, and the remaining slots are released. `by` is the operator
/// who asked and the result, for the operator log.
///
/// Not retried if the database's response is lost, because the whole look-up can be repeated.
pub async fn finish(
    database: &impl Database,
    now: Millis,
    findings: &[Finding],
    plan: &LookUpPlan,
    calls_made: u32,
    by: Option<(&Attribution<'_>, &'static str)>,
) -> Result<Vec<LookedUp>, DatabaseError> {
    let list = json(&findings);
    let provider = plan.mails.first().and_then(|mail| mail.provider.as_deref());
    // The slots are freed only if the last reservation still ends at `taken_until`, which shows that nobody has
    // reserved later ones. If this look-up got no slots, `i64::MIN` makes the statement free nothing.
    let taken_until = if plan.has_slots {
        plan.slot_after(plan.slots)
    } else {
        i64::MIN
    };

    let mut transaction = TransactionBuilder::write();
    transaction.add_all([
        query!("provider_events/found", findings = &list, now),
        query!("provider_events/look_again", findings = &list),
        query!(
            "provider_events/give_slots_back",
            provider = provider.unwrap_or_default(),
            taken_until,
            used_until = plan.slot_after(calls_made)
        ),
    ]);
    let looked_up = transaction.fetch(query!("provider_events/looked_up", findings = &list));
    transaction.add(record_left_out(&list, now));
    // Process the provider events that arrived while these mails' message ids were not known.
    transaction.add_all(match_early_events(&list, now));
    // An operator looks up one mail at a time, so the first finding is the only one.
    if let (Some((by, result)), Some(finding)) = (by, findings.first()) {
        // The log statement finds the mail's previous state by the time of the change, so both must use the same `now`.
        let by = Attribution { now, ..*by };
        transaction.add(log_entry(&by, "unknown_look_up", &finding.id, result));
    }
    transaction.run(database).await?.all(&looked_up)
}
