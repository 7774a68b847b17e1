//! Writes the outcomes of provider calls, which is called *settling* the mails. A Worker does this after its last call
//! and, as part of the transaction in `open.rs`, between two rounds of calls.
//!
//! An outcome can affect other mails too. If the provider is down, for example, sending is paused. When the pause
//! expires, one trial call (the *probe*) goes out. If the probe fails, the pause is renewed for twice as long. If it
//! succeeds, the pause ends and the waiting mails are *woken*: made due at once.

use super::change::{self, Change};
use super::mail_states::MailState;
use crate::db::monitoring::alarms::{ActiveAlarm, PauseAlarm};
use crate::db::operate::pauses::{transient_reasons, wake, wake_for_provider};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::db::waits::doubling_waits;
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode;
use crate::mail::pause_changes::{NewPause, PauseChanges};
use crate::mail::providers::{Providers, pause_scope};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat};

/// The result of settling.
pub struct Settled {
    /// The mails' states after the settle.
    pub states: Vec<MailState>,
    /// For each pause in the findings, whether this transaction started it.
    pub begun: Vec<bool>,
    /// The pauses that have ended, each named by its scope: all mail, one kind of mail, or one provider.
    pub ended: Vec<String>,
    /// The alarms raised because a pause needs an operator.
    pub alarms: Vec<ActiveAlarm>,
}

/// Writes the mails' new states, and the `pause_changes`: the pauses and runs of refusals that the responses led to.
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
    let mut settlement = SettleStatements::add(&mut transaction, token, now, changes, pause_changes);
    settlement.wake(&mut transaction, now);
    settlement.read(&transaction.run(database).await?, now)
}

/// Handles to the results of the settling statements.
pub(super) struct SettleStatements {
    states: Option<Handle<MailState>>,
    ended: Option<Handle<String>>,
    begun: Vec<Handle<bool>>,
    alarm: Option<PauseAlarm>,
    /// Whether a pause was probed or a mail was paused. Only then does `wake` add its statement.
    concerns_pauses: bool,
    woken: Vec<Handle<String>>,
}

impl SettleStatements {
    /// Adds the statements that write the changes and findings.
    pub(super) fn add(
        transaction: &mut TransactionBuilder,
        token: &str,
        now: Millis,
        changes: &[Change],
        pause_changes: &PauseChanges,
    ) -> Self {
        let PauseChanges {
            probed,
            ended,
            pauses,
            streaks,
        } = pause_changes;
        let states = change::add(transaction, token, now, changes);
        // A streak counts a provider's unexplained refusals in a row. `None` ends it.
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
        // `ended` has the scopes whose pauses are over, and `pauses` the pauses to start or renew.
        let woken = Vec::from_iter(
            ended
                .iter()
                .map(|scope| transaction.fetch(wake_for_provider(scope, now))),
        );
        let ended =
            (!ended.is_empty()).then(|| transaction.fetch(query!("consume/lift_pauses", scopes = json(ended), token)));
        let mut begun = Vec::new();
        for pause in pauses {
            transaction.add(query!(
                "consume/pause",
                scopes = json(&pause.scopes),
                reason = pause.reason,
                now,
                // Each renewal doubles the pause's length.
                waits = doubling_waits(pause.first, pause.max),
                mail = &pause.mail,
                // From this time on, the probe is a real mail instead of a health check.
                mail_probes_at = pause.mail_probes_at,
                // The reasons that are transient faults.
                passing = transient_reasons(),
                // A partial pause stops only bulk mails and retries.
                is_full = !ProviderCode::is_partial_pause(pause.reason),
                token
            ));
            begun.push(transaction.fetch(query!("consume/pause_begun", scopes = json(&pause.scopes), now)));
        }
        if !probed.is_empty() {
            // A probe that has neither ended nor renewed its pause is released, so that the next mail may probe.
            transaction.add(query!("consume/release_probes", scopes = json(probed), token, now));
        }
        let needs_a_person = pauses.iter().any(NewPause::needs_a_person);
        Self {
            states,
            ended,
            begun,
            alarm: needs_a_person.then(|| PauseAlarm::raise(transaction, now)),
            concerns_pauses: !probed.is_empty() || changes.iter().any(|change| Cause::Paused == change.cause),
            woken,
        }
    }

    /// Makes mails due again that no pause holds any more. Call it last, so that it sees the pauses and probes that the
    /// same transaction starts.
    pub(super) fn wake(&mut self, transaction: &mut TransactionBuilder, now: Millis) {
        if self.concerns_pauses {
            self.woken.push(transaction.fetch(wake(None, now)));
        }
    }

    pub(super) fn read(self, results: &Results, now: Millis) -> Result<Settled, DatabaseError> {
        let mut woken = Vec::new();
        for ids in &self.woken {
            woken.extend(results.all(ids)?);
        }
        let mut states = self.states.map_or(Ok(Vec::new()), |states| results.all(&states))?;
        // If a mail's pause was lifted meanwhile, the mail was woken after its state was read, so correct its due time.
        for mail in states.iter_mut().filter(|mail| woken.contains(&mail.id)) {
            mail.due_at = now;
        }
        Ok(Settled {
            states,
            begun: self
                .begun
                .iter()
                .map(|begun| results.one(begun))
                .collect::<Result<_, _>>()?,
            ended: self.ended.map_or(Ok(Vec::new()), |ended| results.all(&ended))?,
            alarms: self.alarm.map_or(Ok(Vec::new()), |alarm| alarm.read(results))?,
        })
    }
}

/// A provider's pause that is tested with a health check instead of a real mail.
#[derive_with(row)]
pub struct HealthCheck {
    /// Its scope.
    pub scope: String,
    /// Whether a successful check proves that the cause of the pause is gone.
    pub can_end_pause: bool,
}

/// Reserves the right to check each provider whose pause has expired. Safe to repeat: a second run finds the
/// reservations by the token.
pub async fn start_health_checks(
    database: &impl Database,
    providers: &Providers,
    token: &str,
    now: Millis,
    probe_ends: Millis,
) -> Result<Vec<HealthCheck>, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    let checks = transaction.fetch(query!(
        "consume/start_health_checks",
        scopes = json(&providers.pause_scopes()),
        // The standby is a provider that is used only as the fallback.
        standby = providers.standby().map(pause_scope),
        token,
        now,
        probe_ends
    ));
    transaction.run(database).await?.all(&checks)
}
