//! The pauses of single providers, which a deployment with a fallback has in place of the system's pauses of families.
//!
//! They are rows of `pauses` whose scope no family has, so they hold back no mail by themselves. The consumer reads them with its
//! claim, and chooses each mail's provider by them.

use std::collections::BTreeMap;

use super::settle::NewPause;
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::alarm::LATE_MAX;
use crate::mail::providers::pause_scope;
use crate::mail::time::Millis;
use crate::ports::database::{DatabaseError, Statement};

/// A pause is renewed for the age of the outage divided by this, so that the return is late by a quarter at most.
const AGE_SHARE: i64 = 4;

/// What a claim has found out about a provider.
#[derive(Clone, Debug)]
pub enum ProviderState {
    /// Its last answer was that of a provider that works.
    Works,
    /// Its last answer asks for this pause.
    Fails(NewPause),
    /// The claim has extended its pause for a probe, and has learnt nothing.
    NotProbed {
        /// The end of the pause before that.
        ran_out_at: Millis,
        /// Its end since.
        probe_ends: Millis,
    },
}

/// That state for each provider.
pub type ProviderStates = BTreeMap<&'static str, ProviderState>;

/// The statements that write those states.
pub(super) struct Written(Vec<(&'static str, Handle<bool>)>);

impl Written {
    pub(super) fn add(transaction: &mut TransactionBuilder, states: &ProviderStates, now: Millis) -> Self {
        let each = states.iter().map(|(provider, state)| {
            let scope = pause_scope(provider);
            let statement = match state {
                ProviderState::Fails(pause) => query!(
                    "consume/pause_provider",
                    scope = scope.as_str(),
                    reason = pause.reason,
                    now = now,
                    base_ms = pause.base_ms,
                    cap_ms = pause.cap_ms,
                    age_share = AGE_SHARE
                ),
                ProviderState::Works => query!("consume/resume_provider", scope = scope.as_str()),
                ProviderState::NotProbed { ran_out_at, probe_ends } => query!(
                    "consume/return_provider_probe",
                    scope = scope.as_str(),
                    ran_out_at = *ran_out_at,
                    probe_ends = *probe_ends
                ),
            };
            (*provider, transaction.fetch(statement))
        });
        Self(each.collect())
    }

    /// The providers whose pause has begun or ended.
    pub(super) fn changed(&self, results: &Results) -> Result<Vec<&'static str>, DatabaseError> {
        let mut changed = Vec::new();
        for (provider, is_new) in &self.0 {
            changed.extend((results.first(is_new)? == Some(true)).then_some(*provider));
        }
        Ok(changed)
    }
}

/// The statement with which a claim begins its probe of a provider.
pub(super) fn probe(provider: &str, now: Millis, probe_ends: Millis) -> Statement {
    query!(
        "consume/probe_provider",
        scope = pause_scope(provider).as_str(),
        now = now,
        probe_ends = probe_ends
    )
}

/// The statement with which a tick removes the pauses that nothing has probed.
pub(in crate::db) fn forget(now: Millis) -> Statement {
    query!("relay/forget_provider_pauses", ended_by = now.minus(LATE_MAX))
}
