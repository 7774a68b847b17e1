//! Counts the mails that are not going out, grouped by cause, for `GET /v1/causes` and the dashboard. They may be late,
//! failing, paused, on hold, dead letters (given up until an operator acts), or of unknown outcome.

use core::time::Duration;

use crate::config::policy::Policy;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::read_all;
use crate::mail::app_event::FAILING_FOR;
use crate::mail::codes::Cause;
use crate::mail::codes::provider::OUTAGE_CODES;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Each category counts at most this many mails, because an open dashboard runs the query every few seconds.
pub const CAUSE_ROWS_MAX: i64 = 1_000;
/// A mail without an error is listed once it is overdue by this long: two runs of the job that queues due mails.
const LATE: Duration = Duration::from_secs(120);

/// The errors of a mail that the provider's rate limit has stopped: in its own call, or in that of another mail.
pub const THROTTLED: [&str; 2] = [Cause::ProviderRateLimited.as_str(), Cause::ProviderCooldown.as_str()];

/// The errors of the category `failing`.
pub fn provider_errors() -> Vec<&'static str> {
    Vec::from_iter(OUTAGE_CODES.iter().map(|code| code.as_str()).chain(THROTTLED))
}

/// A group of mails that are held up by the same cause.
#[derive_with(row)]
#[derive(Default)]
pub struct HeldGroup {
    /// The kind of holdup: `failing`, `late`, `paused`, `held` (the family is switched off), `unknown` (perhaps sent),
    /// `limited` (the app's daily quota), or `webhook` (the app refuses events). Mails that have just ended unsent
    /// are `lost`.
    ///
    /// For a dead letter, it is where the fault lay: `pipeline` or `recipient`.
    pub category: String,
    /// The mails' column `cause`, or their `last_error` if the provider returned an error.
    pub cause: String,
    /// For a pause: the paused family, provider, or `*`. For a hold: the family.
    pub scope: Option<String>,
    /// The reason code of the pause.
    pub reason: Option<String>,
    /// When the pause ends (Unix ms).
    pub until: Option<i64>,
    /// Whether that time has passed.
    pub has_run_out: bool,
    /// Whether all the mails are put off because of their recipients.
    pub is_address_trouble: bool,
    /// The mail for which the provider gave the response that caused the pause.
    pub caused_by: Option<String>,
    /// The number of mails; at most [`CAUSE_ROWS_MAX`].
    pub mails: i64,
    /// When the holdup began (Unix ms).
    pub since: i64,
    /// The id of one of the mails.
    pub example: Option<String>,
    /// The mails' family, if they all have the same.
    pub family: Option<String>,
    /// True if the provider has responded about another mail since the last of these failed.
    pub responds_again: Option<bool>,
}

/// Lists what keeps mails from going out, the oldest cause first. The pauses of `troubled_scopes` are listed even if
/// they have run out and hold no mail.
pub async fn causes(
    database: &impl Database,
    policy: &Policy,
    troubled_scopes: &[&str],
    now: Millis,
) -> Result<Vec<HeldGroup>, DatabaseError> {
    let statement = query!(
        "monitoring/causes",
        urgent_families = policy.urgent_names(),
        now,
        troubled_scopes = json(&troubled_scopes),
        late_since = now.minus(LATE),
        failing_since = now.minus(FAILING_FOR),
        provider_errors = json(&provider_errors()),
        rows_max = CAUSE_ROWS_MAX
    );
    read_all(database, statement).await
}
