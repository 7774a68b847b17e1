//! Writes the outcomes of provider calls, which is called *settling* the mails.
//!
//! An outcome can affect other mails too. If the provider is down, for example, sending is paused for a *scope*: all
//! mail, one kind of mail, or one provider. When the pause expires, one trial call (the *probe*) goes out. If the probe
//! fails, the pause is renewed. If it succeeds, the pause ends.

use super::change::{self, Change};
use super::mail_states::MailState;
use crate::db::operate::pauses::{end, transient_reasons};
use crate::db::query::json;
use crate::db::quota;
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::db::waits::doubling_waits;
use crate::mail::codes::provider::ProviderCode;
use crate::mail::pause_changes::{NewPause, PauseChanges};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, Statement};

/// The result of settling.
pub struct Settled {
    /// The mails' states after the settle.
    pub states: Vec<MailState>,
    /// For each of `PauseChanges::pauses`, whether this transaction started it.
    pub is_new_pause: Vec<bool>,
    /// The scopes whose pauses have ended.
    pub ended_scopes: Vec<String>,
}

/// Writes the mails' new states (`changes`), and what their outcomes mean for pauses (`pause_changes`).
///
/// `token` identifies the caller's lock on its mails and probes.
///
/// Safe to repeat. A pause that another Worker started at the same moment is not lengthened again.
///
/// # Errors
/// [`DatabaseError`]; the caller halves the list and tries again, or lets the mails' lease expire.
pub async fn settle(
    database: &impl Database,
    token: &str,
    now: Millis,
    changes: &[Change],
    pause_changes: &PauseChanges,
) -> Result<Settled, DatabaseError> {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::EvenIfOverloaded);
    let settlement = SettleStatements::add(&mut transaction, token, now, changes, pause_changes);
    settlement.read(&transaction.run(database).await?)
}

/// Handles to the results of the settling statements. Between two rounds of calls, `open.rs` adds these statements to
/// its own transaction. Call `add`, and `read` once the transaction has run.
pub(super) struct SettleStatements {
    states: Option<Handle<MailState>>,
    ended_scopes: Option<Handle<String>>,
    is_new_pause: Vec<Handle<bool>>,
}

impl SettleStatements {
    /// Adds the statements that write the mails' changes, and then end, start or renew pauses.
    pub(super) fn add(
        transaction: &mut TransactionBuilder,
        token: &str,
        now: Millis,
        changes: &[Change],
        pause_changes: &PauseChanges,
    ) -> Self {
        let PauseChanges {
            probed,
            ended: scopes_to_end,
            pauses,
            streaks,
            gives_way,
            quotas,
            credentials_hash,
        } = pause_changes;
        let states = change::add(transaction, token, now, changes);
        // A streak counts a provider's unexplained refusals in a row, because refusals for several recipients suggest
        // that our account is at fault. `None` ends it.
        for (provider, streak) in streaks {
            transaction.add(match streak {
                Some(streak) => query!(
                    "consume/set_streak",
                    provider,
                    since = streak.since,
                    mails = streak.mails,
                    recipients = json(&streak.recipients)
                ),
                None => query!("consume/end_streak", provider),
            });
        }

        for (bucket, until) in gives_way {
            transaction.add(query!("consume/give_way", bucket, until));
        }
        for (provider, period) in quotas {
            transaction.add(quota::learn(provider, *period, now));
        }
        let ended_scopes = (!scopes_to_end.is_empty()).then(|| transaction.fetch(end(json(scopes_to_end), token, now)));

        let mut is_new_pause = Vec::new();
        for pause in pauses {
            transaction.add(start_or_renew(pause, credentials_hash.as_deref(), token, now));
            is_new_pause.push(transaction.fetch(query!("consume/pause_begun", scopes = json(&pause.scopes), now)));
        }
        if !probed.is_empty() {
            // A probe that has neither ended nor renewed its pause is released, so that the next mail may probe.
            transaction.add(query!("consume/release_probes", scopes = json(probed), token, now));
        }

        Self {
            states,
            ended_scopes,
            is_new_pause,
        }
    }

    pub(super) fn read(self, results: &Results) -> Result<Settled, DatabaseError> {
        Ok(Settled {
            states: results.all_or_empty(self.states)?,
            is_new_pause: self
                .is_new_pause
                .iter()
                .map(|handle| results.one(handle))
                .collect::<Result<_, _>>()?,
            ended_scopes: results.all_or_empty(self.ended_scopes)?,
        })
    }
}

/// The statement that starts a pause, or renews it for the next longer time in `waits`.
///
/// - `mail` is the mail whose call failed.
/// - `mail_probes_at` is when a real mail must be the probe, if a health check that sends nothing may miss the fault.
/// - `new_is_partial` says that this pause holds only bulk mail and retries, and so is weaker than a full pause.
fn start_or_renew(pause: &NewPause, credentials_hash: Option<&str>, token: &str, now: Millis) -> Statement {
    query!(
        "consume/pause",
        scopes = json(&pause.scopes),
        reason = pause.reason,
        now,
        waits = doubling_waits(pause.first, pause.max),
        mail = &pause.mail,
        credentials_hash,
        mail_probes_at = pause.mail_probes_at,
        transient_reasons = transient_reasons(),
        new_is_partial = ProviderCode::is_partial_pause(pause.reason),
        token
    )
}

/// Says that it was the database which kept a mail in isolation from being settled. Safe to retry.
pub async fn note_database_failure(database: &impl Database, now: Millis) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!("consume/note_database_failure", now));
    transaction.run(database).await.map(drop)
}
