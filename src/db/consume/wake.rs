//! Wakes held mails, one claim's worth at a time.

use crate::config::Timing;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::route::held::NEW_FOR;
use crate::mail::time::{Millis, whole_ms};
use crate::ports::database::{Database, DatabaseError, Statement};

/// A held mail that has been made due.
#[derive_with(row)]
pub struct Woken {
    /// The mail.
    pub id: String,
    /// Whether it is to test a pause that has run out.
    pub is_probe: bool,
}

/// As many mails as one consumer can send through any provider. It may need a quarter of its subrequests for further
/// rounds or for connections.
fn mails_per_waking(timing: &Timing) -> usize {
    (timing.rows_per_invocation() * 3).div_ceil(4)
}

/// The statement that wakes the next mails whose pause has ended, and with `wakes_probes` one for each pause that has
/// run out. The relay queues them only if no consumer has claimed them within `pending_grace`.
pub(in crate::db) fn statement(
    timing: &Timing,
    wakes_probes: bool,
    probe_families: Option<&str>,
    now: Millis,
) -> Statement {
    query!(
        "operate/wake",
        lifted_scope = None::<&str>,
        now,
        relay_at = now.plus(timing.pending_grace),
        rows_max = mails_per_waking(timing),
        wakes_probes,
        probe_families,
        new_ms = whole_ms(NEW_FOR)
    )
}

/// Wakes the next mails. Returns the id of the one that needs a queue message, if there is any. `continues` means that
/// the caller has claimed woken mails, and may have left others.
///
/// Repeatable: a second run wakes at most one more probe.
pub async fn wake(
    database: &impl Database,
    timing: &Timing,
    wakes_probes: bool,
    continues: bool,
    now: Millis,
) -> Result<Option<String>, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(statement(timing, wakes_probes, None, now));
    let next = transaction.fetch(query!("consume/next_woken", now, continues));
    transaction.run(database).await?.first(&next)
}
