//! Lists, sets and lifts pauses, which stop sending for a *scope*: all mail (`*`), one family, or one provider. They
//! are set by operators, or by the circuit breaker after a fault.
//!
//! For example, an operator pauses the newsletter until 18:00:
//!
//! - Its mails are held as they become due.
//! - A second pause until 15:00 is stored *behind* the first, because only a scope's longest pause is active.
//! - Lifting the first pause at noon makes the second active.
//! - Lifting that one too must *wake* the mails: make them due now. One trial call (the *probe*)
//!   then goes first, to test whether sending works.
//!
//! Lifting does not delete a pause. It makes the pause expire and resets its count of failures (`strikes`) to 0, and
//! the row stays until a probe has succeeded. A single provider's lifted pause is also deleted by the cron job.

use core::time::Duration;

use libsql::Value;

use super::operator_log::Attribution;
use crate::db::backup::load::merge_restore_pauses;
use crate::db::query::json;
use crate::db::quota;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::codes::provider::{ACCOUNT_CODES, ProviderCode, alarms_at_once, is_outage};
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;
use crate::mail::trouble::Facts;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The most mails that one transaction wakes, since each costs an update and an event.
pub const WAKE_ROWS_MAX: i64 = 1_000;

/// The length of a pause that only an operator ends: ten years.
pub(in crate::db) const UNTIL_LIFTED: Duration = Duration::from_secs(3_650 * 86_400);

string_enum! {
    /// Why an operator pauses. A pause that Sealpost begins by itself has another code as its reason.
    #[derive(serde::Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Reason {
        /// The provider has an incident.
        ProviderTrouble = "provider_trouble",
        /// Planned work.
        Maintenance = "maintenance",
        /// Mails say something wrong.
        WrongContent = "wrong_content",
        /// Mails go to the wrong people.
        WrongRecipients = "wrong_recipients",
        /// The sender's reputation is at risk.
        Reputation = "reputation",
        /// Any other reason.
        Manual = "manual",
    }
}

/// A pause.
#[derive_with(row)]
pub struct Pause {
    /// `*` for all mail, a family's name, or `provider:NAME`.
    pub scope: String,
    /// The reason code.
    pub reason: String,
    /// When it runs out, or when its probe's response is overdue (Unix ms).
    pub until: i64,
    /// How many times in a row the pause was renewed; 0 if it was lifted and no call has failed since.
    pub strikes: i64,
    /// `system` or `operator`.
    pub set_by: String,
    /// True while a probe is in flight.
    pub probing: bool,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// The mail for which the provider gave the response that caused the pause.
    pub caused_by: Option<String>,
    /// True if a longer pause of the same scope is in force. This one takes over when that one is lifted.
    pub behind: bool,
}

/// Lists all pauses. Each scope has at most one active pause, and at most one for each reason behind it. An expired
/// pause is listed until a probe has succeeded.
///
/// The facts are those that `Facts::shown_scope` needs.
pub async fn list(database: &impl Database, now: Millis) -> Result<(Vec<Pause>, Facts), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let pauses = transaction.fetch(all());
    let stored = transaction.fetch(query!("troubles/pauses"));
    let acceptances = transaction.fetch(query!("troubles/acceptances", now));
    let results = transaction.run(database).await?;
    let facts = Facts {
        pauses: results.all(&stored)?,
        acceptances: results.all(&acceptances)?,
        ..Facts::default()
    };
    Ok((results.all(&pauses)?, facts))
}

/// Lists, as an SQL argument, the reasons of pauses for transient faults, which end without an operator.
pub(in crate::db) fn transient_reasons() -> Value {
    let codes = ProviderCode::ALL.iter().map(|code| code.as_str());
    // Two reasons are added to the providers' error codes. A reason that raises an alarm at once needs an operator.
    let reasons = codes.chain(["provider_rate_limited", "provider_refuses"]);
    json(&reasons.filter(|reason| !alarms_at_once(reason)).collect::<Vec<_>>())
}

/// Lists, as an SQL argument, the reasons of pauses for outages.
pub(in crate::db) fn outage_reasons() -> Value {
    let codes = ProviderCode::ALL.iter().map(|code| code.as_str());
    json(&Vec::from_iter(codes.filter(|reason| is_outage(reason))))
}

/// Ends the pauses of these scopes, as far as the holder of `token` may.
pub(in crate::db) fn end(scopes: Value, token: &str, now: Millis) -> Statement {
    query!(
        "consume/lift_pauses",
        scopes,
        token,
        now,
        outage_reasons = outage_reasons()
    )
}

/// Lifts the pauses that a deployment with other credentials may have cured.
pub(in crate::db) fn lift_for_new_credentials(credentials_hash: &str, now: Millis) -> Statement {
    query!(
        "consume/lift_for_new_credentials",
        credentials_hash,
        reasons = json(&ACCOUNT_CODES),
        now
    )
}

/// The statement of [`list`].
pub(in crate::db) fn all() -> Statement {
    query!("operate/list_pauses")
}

/// Pauses a scope. Returns the active pause, and how many mails are already being sent and may still go out (counted up
/// to 1000).
///
/// If a longer pause is active, the new one is stored behind it, so that each reason has to be lifted separately.
pub async fn set(
    database: &impl Database,
    scope: &str,
    reason: Reason,
    until: Millis,
    by: &Attribution<'_>,
) -> Result<(Pause, i64), DatabaseError> {
    let reason = reason.as_str();
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "operate/log_pause",
        by,
        action = "pause_set",
        scope,
        result = reason,
        selection = by.selection
    ));
    // Delete the scope's pause if it is partial or for an outage. The operator's pause could otherwise be stored behind
    // it, while mails keep going out.
    transaction.add(end(json(&[scope]), "", by.now));
    // Of the existing pause and the new one, the longer becomes active. The shorter goes behind it if an operator set
    // it, and is otherwise dropped.
    transaction.add(query!("operate/keep_shorter_pause", scope, reason, until, now = by.now));
    transaction.add(query!("operate/set_pause", scope, reason, until, now = by.now));
    transaction.add(query!("operate/prune_waiting_pauses", scope, now = by.now));
    let pause = transaction.fetch(query!("operate/one_pause", scope, families = "[]"));
    let under_way = transaction.fetch(query!("operate/count_claimed", scope));
    let results = transaction.run(database).await?;
    Ok((results.one(&pause)?, results.one(&under_way)?))
}

/// The result of lifting a pause.
pub struct Lifted {
    /// The pause as it stands now; `None` if there is none.
    pub pause: Option<Pause>,
    /// The number of stored pauses that it has ended.
    pub ended: usize,
    /// The number of mails woken.
    pub woken: usize,
    /// Mails that only this pause or a forgotten quota held back and that are still to be woken, up to a thousand.
    pub remaining: i64,
}

/// Lifts a pause by making it expire now, so a new probe goes first; the result of a probe in flight is ignored.
///
/// `*` also lifts every pause for a provider's fault, and a provider's scope those of its `families`.
///
/// Up to `WAKE_ROWS_MAX` mails are woken, and their consumers wake the rest. If another pause is stored
/// behind this one, it takes over and no mail is woken.
///
/// It also forgets the providers' quotas and wakes their backlog, since the team may have bought more.
///
/// If renewals have doubled the pause's length, lifting also sets that back to `PAUSE_MS`.
pub async fn lift(
    database: &impl Database,
    scope: &str,
    families: &[&str],
    by: &Attribution<'_>,
) -> Result<Lifted, DatabaseError> {
    // The mails of those families name no provider's pause, so all are woken that no other pause holds.
    let lifted_scope = if families.is_empty() { scope } else { "*" };
    let (now, families) = (by.now, &json(&families));
    let mut transaction = TransactionBuilder::write();
    if scope == "*" {
        // Restoring a backup pauses each family separately. Merge those pauses, so that lifting `*` ends them all.
        transaction.add_all(merge_restore_pauses(now));
    }
    transaction.add(query!("quota/forget", scope, families, now));
    let ended = transaction.fetch(query!("operate/end_pause", scope, families, now));
    transaction.add(log_query!("operate/log_lift", by, scope, families));
    // Activate a pause that was stored behind this one, if there is any.
    transaction.add(query!("operate/next_pause", scope, families, now));
    transaction.add(query!("operate/prune_waiting_pauses", scope, now));
    transaction.add(query!("monitoring/drop_pause_copies"));
    let woken = transaction.fetch(query!(
        "operate/wake",
        lifted_scope,
        now,
        relay_at = now,
        rows_max = WAKE_ROWS_MAX,
        probe_families = None::<&str>,
        wakes_probes = false,
        new_ms = 0_i64
    ));
    // A repeated lift finds no pause to end, so nothing was logged above. Log it if it has woken further mails. This
    // must directly follow `wake`, whose changed rows it counts.
    transaction.add(log_query!("operate/log_lift_if_only_woken", by, scope, families));
    let backlog = transaction.fetch(quota::release_forgotten(now));
    transaction.add(log_query!("operate/log_lift_if_only_woken", by, scope, families));
    let remaining = transaction.fetch(query!(
        "operate/count_still_paused",
        lifted_scope,
        now,
        rows_max = WAKE_ROWS_MAX
    ));
    let pause = transaction.fetch(query!("operate/one_pause", scope, families));
    let results = transaction.run(database).await?;
    Ok(Lifted {
        pause: results.first(&pause)?,
        ended: results.count(&ended)?,
        woken: results.count(&woken)? + results.count(&backlog)?,
        remaining: results.one(&remaining)?,
    })
}
