//! Pauses: what must not be sent for a while. A fault sets one of everything, people set them for everything or for one
//! family. A pause that has run out lets a single mail through first, its probe; what the provider says to that one lifts the
//! pause, renews it, or has the probe repeated (`queries/consume/try_pauses.sql`, `lift_pauses.sql`, `pause.sql`,
//! `repeat_probe.sql`).
//!
//! Rows that a pause keeps back have the cause `paused`, those that ran into its fault themselves too, and sleep until it
//! should end. It may end before: so each transaction that can end one, and each tick, wakes rows that no pause keeps any
//! more (`woken`). None depends on the time that it was given, and none on those that still have to wait.

use libsql::Value;

use super::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};
use crate::provider::code::{ProviderCode, passes};

/// Rows that one transaction wakes: each is an update with an event. The next tick wakes the next ones, which is more a
/// minute than any pace we know drains.
pub const WAKE_ROWS_MAX: i64 = 1_000;

/// A pause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// `*` for everything, or a family.
    pub scope: String,
    /// Why; a code of ours.
    pub reason: String,
    /// When it runs out, or when its probe's answer is overdue (Unix ms).
    pub until: i64,
    /// How often in a row it was renewed; 0 where it was lifted, and no call has failed since.
    pub strikes: i64,
    /// `system` or `operator`.
    pub set_by: String,
    /// True while a single mail tries whether it may end.
    pub probing: bool,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// True where a longer one of the same scope is in force: it goes on when that one is lifted.
    pub behind: bool,
}

row!(Pause {
    scope,
    reason,
    until,
    strikes,
    set_by,
    probing,
    created_at,
    behind
});

/// "What is paused?" All of them: at most one for each family and one for everything, and for each reason one behind it. One
/// that has run out stands there until a probe has lifted it.
///
/// # Errors
/// [`DatabaseError`].
pub async fn list(database: &impl Database) -> Result<Vec<Pause>, DatabaseError> {
    read_all(database, all()).await
}

/// The reasons of pauses that end without a person, as statements read them.
pub(in crate::db) fn passing() -> Value {
    let codes = ProviderCode::ALL.iter().map(|code| code.as_str());
    let reasons = codes.chain(["provider_rate_limited"]);
    json(&reasons.filter(|reason| passes(reason)).collect::<Vec<_>>())
}

/// The statement of [`list`].
pub(in crate::db) fn all() -> Statement {
    query!("operate/list_pauses")
}

/// "Send nothing of this until then." What is in force and lasts longer stays as it is, and this one stands behind it: each
/// reason holds until it is lifted itself. Returns the pause, and how many mails a worker holds, which may still go out;
/// counted up to a thousand.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn set(
    database: &impl Database,
    scope: &str,
    reason: &'static str,
    until: Millis,
    by: &Attribution<'_>,
) -> Result<(Pause, i64), DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "operate/pause_line",
        now = by.now,
        operator = by.operator,
        action = "pause_set",
        scope = scope,
        result = reason,
        note = by.note,
        selection = by.selection
    ));
    transaction.add(query!(
        "operate/stand_behind",
        scope = scope,
        reason = reason,
        until = until,
        now = by.now
    ));
    transaction.add(query!(
        "operate/set_pause",
        scope = scope,
        reason = reason,
        until = until,
        now = by.now
    ));
    transaction.add(in_front(scope, by.now));
    let pause = transaction.fetch(one(scope));
    let under_way = transaction.fetch(query!("operate/under_way", scope = scope));
    let results = transaction.run(database).await?;
    Ok((results.one(&pause)?, results.first(&under_way)?.unwrap_or(0)))
}

/// What is in force does not stand behind itself, and what is over stands nowhere.
fn in_front(scope: &str, now: Millis) -> Statement {
    query!("operate/pause_in_front", scope = scope, now = now)
}

fn one(scope: &str) -> Statement {
    query!("operate/one_pause", scope = scope)
}

/// What an order to lift came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lifted {
    /// The pause as it stands now; `None` where there is none.
    pub pause: Option<Pause>,
    /// Rows that it woke.
    pub woken: usize,
    /// Rows that this pause kept back and no other one keeps, which are still to be woken; counted up to a thousand.
    pub remaining: i64,
}

/// "This may be sent again." The pause runs out now, so that a probe goes first, and rows that were kept back by it
/// are due: the next ones of them with each order and each tick. A probe that is under way counts no more. Where
/// people paused it for another reason, too, that pause goes on, and nobody is woken.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn lift(database: &impl Database, scope: &str, by: &Attribution<'_>) -> Result<Lifted, DatabaseError> {
    let now = by.now;
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!("operate/end_pause", scope = scope, now = now));
    transaction.add(query!(
        "operate/lift_line",
        now = by.now,
        operator = by.operator,
        action = "pause_lifted",
        scope = scope,
        result = "runs_out",
        note = by.note
    ));
    transaction.add(query!("operate/next_pause", scope = scope, now = now));
    transaction.add(in_front(scope, by.now));
    let woken = transaction.fetch(wake(Some(scope), now));
    transaction.add(query!(
        "operate/wake_line",
        now = by.now,
        operator = by.operator,
        action = "pause_lifted",
        scope = scope,
        result = "runs_out",
        note = by.note
    ));
    let remaining = transaction.fetch(query!(
        "operate/still_asleep",
        scope = scope,
        now = now,
        rows_max = WAKE_ROWS_MAX
    ));
    let pause = transaction.fetch(one(scope));
    let results = transaction.run(database).await?;
    Ok(Lifted {
        pause: results.first(&pause)?,
        woken: results.count(&woken)?,
        remaining: results.first(&remaining)?.unwrap_or(0),
    })
}

/// Wakes rows that no pause keeps back any more, the most urgent families first. `lifted`: the scope that a person has
/// lifted in this transaction, for its rows alone; NULL otherwise.
///
/// Repeatable: a second run finds the next ones.
pub(in crate::db) fn wake(lifted: Option<&str>, now: Millis) -> Statement {
    query!("operate/wake", lifted = lifted, now = now, rows_max = WAKE_ROWS_MAX)
}
