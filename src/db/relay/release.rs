//! Releases mails that were held back by the configuration, as soon as a deployment changes it.
//!
//! A mail is postponed for an hour if its family (kind of mail) is not live, meaning that its sending is switched off,
//! or if it is tied to a provider account that is not configured (`PROVIDER_SCOPE`). The job that runs every minute
//! checks both conditions, so that such a mail need not wait out the hour.

use crate::db::operate::pauses::WAKE_ROWS_MAX;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// The running configuration, which decides which mails may be sent.
#[derive(Clone, Copy, Debug)]
pub struct Sender<'a> {
    /// A JSON object with the known families as keys. The value is 1 for a family that is not live.
    pub held_families: &'a str,
    /// JSON array of the providers that this program can send through.
    pub providers: &'a str,
    /// The name of the provider account: `PROVIDER_SCOPE`.
    pub provider_scope: &'a str,
}

/// The statement that makes held mails due if this configuration allows them, up to `WAKE_ROWS_MAX` for each of the two
/// conditions.
///
/// Safe to retry: a second run releases the next mails.
pub(in crate::db) fn release_held_mails(sender: &Sender<'_>, now: Millis) -> Statement {
    query!(
        "relay/release",
        held_families = sender.held_families,
        providers = sender.providers,
        provider_scope = sender.provider_scope,
        now = now,
        rows_max = WAKE_ROWS_MAX
    )
}
