//! Chooses the paused mail providers that are due for a health check: a call that tests them without sending a mail.

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::providers::{Providers, pause_scope};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// A provider's pause that is tested with a health check instead of a real mail.
#[derive_with(row)]
pub struct HealthCheck {
    /// The pause's key, which names the provider.
    pub scope: String,
    /// Whether a successful check proves that the cause of the pause is gone.
    pub can_end_pause: bool,
}

/// Reserves the right to check each provider whose pause has expired, until `probe_ends`. `token` is the caller's
/// random id. Safe to repeat: a second run finds the reservations by that id.
pub async fn start_health_checks(
    database: &impl Database,
    providers: &Providers,
    token: &str,
    now: Millis,
    probe_ends: Millis,
) -> Result<Vec<HealthCheck>, DatabaseError> {
    let statement = query!(
        "consume/start_health_checks",
        scopes = json(&providers.pause_scopes()),
        // The standby is a provider that is used only as the fallback.
        fallback_scope = providers.standby().map(pause_scope),
        token,
        now,
        probe_ends
    );
    TransactionBuilder::repeatable_write()
        .query(database, statement)
        .await?
        .decode()
}
