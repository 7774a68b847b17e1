//! Why mails do not go out: they are late, failing, paused or held, dead letters, or unknown.

use core::time::Duration;

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::read_all;
use crate::mail::app_event::FAILING_FOR;
use crate::mail::codes::provider::OUTAGE_CODES;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most mails that each part counts. An open dashboard asks every few seconds.
pub const CAUSE_ROWS_MAX: i64 = 1_000;
/// A mail without an error is listed once it has been owed for this long, which is two ticks of the relay.
const LATE: Duration = Duration::from_secs(120);

/// Mails that one cause keeps.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Kept {
    /// `failing`, `late`, `paused`, `held`, `unknown`, `webhook`, or the class of a dead letter.
    pub category: String,
    /// The word in the mails' column `cause`, or `last_error` where they met an error of the provider.
    pub cause: String,
    /// Of a pause: what it is about. Of a hold: the family.
    pub scope: Option<String>,
    /// Why it is paused.
    pub reason: Option<String>,
    /// When the pause ends (Unix ms).
    pub until: Option<i64>,
    /// Whether that time has passed.
    pub has_run_out: bool,
    /// The mail whose response caused the pause.
    pub caused_by: Option<String>,
    /// How many; at most [`CAUSE_ROWS_MAX`].
    pub mails: i64,
    /// Since when (Unix ms).
    pub since: i64,
    /// One of them.
    pub example: Option<String>,
    /// Their family, where it is one.
    pub family: Option<String>,
    /// True if the provider has answered to another mail since the last of these failed.
    pub responds_again: Option<bool>,
}

/// Lists what keeps mails from going out, the oldest cause first.
pub async fn causes(database: &impl Database, now: Millis) -> Result<Vec<Kept>, DatabaseError> {
    let statement = query!(
        "monitoring/causes",
        now = now,
        late_since = now.minus(LATE),
        failing_since = now.minus(FAILING_FOR),
        provider_errors = json(&OUTAGE_CODES),
        rows_max = CAUSE_ROWS_MAX
    );
    read_all(database, statement).await
}
