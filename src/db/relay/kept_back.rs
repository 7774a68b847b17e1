//! A mail that this version or this account must not send is held for an hour. The reason may be gone sooner: a version
//! runs in which the family is live, or `PROVIDER_SCOPE` names the account again. The relay's tick checks both.

use crate::db::operate::pauses::WAKE_ROWS_MAX;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// The families, providers and account that this version sends for.
#[derive(Clone, Copy, Debug)]
pub struct Sender<'a> {
    /// JSON object of the known families, 1 for one that is not live.
    pub held_families: &'a str,
    /// JSON array of the providers that this program can send through.
    pub providers: &'a str,
    /// The account there.
    pub provider_scope: &'a str,
}

/// Wakes the mails that this version does not hold back, up to a limit for each reason. The next tick wakes the next
/// ones.
///
/// Repeatable: a second run finds the next ones.
pub(in crate::db) fn released(by: &Sender<'_>, now: Millis) -> Statement {
    query!(
        "relay/release",
        held_families = by.held_families,
        providers = by.providers,
        provider_scope = by.provider_scope,
        now = now,
        rows_max = WAKE_ROWS_MAX
    )
}
