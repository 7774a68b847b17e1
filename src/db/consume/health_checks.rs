//! The transactions before and after a health check.

use super::settle::{SettleStatements, Settled};
use crate::db::transaction::TransactionBuilder;
use crate::mail::facts::Pause;
use crate::mail::pause_changes::PauseChanges;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Reserves the right to check an expired pause until `probe_ends`, and returns whether it was free. `token` is the
/// caller's random id. Safe to repeat: a second run finds the reservation by that id.
pub async fn start(
    database: &impl Database,
    pause: &Pause,
    token: &str,
    now: Millis,
    probe_ends: Millis,
) -> Result<bool, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    let reserved = transaction.fetch(query!(
        "consume/start_health_check",
        scope = &pause.scope,
        until = pause.until,
        token,
        now,
        probe_ends
    ));
    Ok(transaction.run(database).await?.count(&reserved)? > 0)
}

/// Stores the result of a check, and reads all pauses again. `to_probe` is the pause if a mail may now test it.
///
/// Safe to repeat, like any settling.
pub async fn finish(
    database: &impl Database,
    token: &str,
    now: Millis,
    changes: &PauseChanges,
    to_probe: Option<&Pause>,
) -> Result<(Settled, Vec<Pause>), DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    if let Some(Pause {
        scope, mail_failed_at, ..
    }) = to_probe
    {
        transaction.add(query!("consume/allow_probe", scope, mail_failed_at, now));
    }
    let settlement = SettleStatements::add(&mut transaction, token, now, &[], changes);
    let pauses = transaction.fetch(query!("pauses"));
    let results = transaction.run(database).await?;
    Ok((settlement.read(&results)?, results.all(&pauses)?))
}
