//! The part of the simulation's oracle (its checker of invariants) that checks the probes of pauses.
//!
//! A pause is a circuit breaker for a scope: one family, one provider, or all mail (`*`). When its time is up, a single
//! *probe* tests whether it can end, while other mails keep waiting. The probe is a health check, or a real send by one
//! claim. The pause then stores the prober's token in `probe`, and the probe's timeout in `until`. Invariant
//! `PausesRespected` requires:
//!
//! - No probe starts before the pause or the previous probe has expired.
//! - A probe makes one call. If its mail is released without a call, the probe is released too.

use std::collections::{BTreeMap, BTreeSet};

use sealpost::mail::providers::{PAUSE_PREFIX, pause_scope};

use super::pauses::{PauseChange, scopes_of};
use super::{Commit, Invocation, Oracle, State};
use crate::invariant::Invariant;
use crate::store::OutboxRow;

#[derive(Default)]
pub(super) struct Tracker {
    by_token_and_scope: BTreeMap<(String, String), Probe>,
    /// The invocations that have started a probe, each with its scope.
    probers: BTreeSet<(u64, String)>,
}

/// What one claim has done in one paused scope.
#[derive(Default)]
struct Probe {
    /// Whether it has stored an attempt to send that counts as a probe.
    has_started: bool,
    /// The idempotency keys of its calls since then.
    call_keys: BTreeSet<String>,
    /// Whether it has made any call. An urgent mail is exempt here, but probes once it has been refused often.
    has_called: bool,
    /// The ids of its mails that the pause does not hold. Their calls do not count.
    exempt_rows: BTreeSet<String>,
}

impl Tracker {
    pub(super) fn start(&mut self, token: &str, scope: &str) {
        self.probe(token, scope).has_started = true;
    }

    pub(super) fn exempt(&mut self, token: &str, scope: &str, row: &OutboxRow) {
        self.probe(token, scope).exempt_rows.insert(row.id.clone());
    }

    fn probe(&mut self, token: &str, scope: &str) -> &mut Probe {
        self.by_token_and_scope
            .entry((token.to_owned(), scope.to_owned()))
            .or_default()
    }
}

impl Oracle {
    /// Checks that an invocation that starts a health check holds the probe of a pause that covers the provider.
    pub fn check_health_probe(&self, who: Invocation, provider: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.count_situation("fallback: a health check");
        let covers_provider = |scope: &str| !scope.starts_with(PAUSE_PREFIX) || scope == pause_scope(provider);
        let mut probers = state.probes.probers.iter();
        if !probers.any(|(prober, scope)| *prober == who.invocation && covers_provider(scope)) {
            state.add_violation(
                Invariant::PausesRespected,
                format!("{provider} gets a health check that is not its probe"),
            );
        }
    }
}

impl State {
    /// Checks that the probes which a transaction started were due.
    pub(super) fn check_new_probes(&mut self, who: Invocation, pauses: PauseChange<'_>) {
        for (scope, pause) in pauses.after.iter().filter(|(_, pause)| pause.probe.is_some()) {
            if let Some(old) = pauses.before.get(scope).filter(|old| old.probe != pause.probe) {
                self.probes.probers.insert((who.invocation, scope.clone()));
                if old.until > pauses.worker_now {
                    self.add_violation(
                        Invariant::PausesRespected,
                        format!("{scope} is probed before its pause or its last probe is over"),
                    );
                }
            }
        }
    }

    /// Checks that each probe of this invocation still has a claimed mail or has made its call. Otherwise it blocks the
    /// scope for nothing.
    pub(super) fn check_probes_in_use(&mut self, who: Invocation, pauses: PauseChange<'_>) {
        for (scope, pause) in pauses.after {
            let Some(token) = &pause.probe else {
                continue;
            };
            if pause.until <= pauses.worker_now || !who.role.sends() || !self.made_claim(who, token) {
                continue;
            }
            self.report.checked(Invariant::PausesRespected);
            let of_scope = |row: &OutboxRow| scopes_of(row).contains(scope);
            let claimed = self
                .rows
                .values()
                .any(|row| row.claim_token.as_ref() == Some(token) && of_scope(row));
            let probe = self.probes.by_token_and_scope.get(&(token.clone(), scope.clone()));
            if !claimed && probe.is_none_or(|probe| probe.call_keys.is_empty() && !probe.has_called) {
                self.add_violation(
                    Invariant::PausesRespected,
                    format!("the probe of {scope} has no mail and made no call"),
                );
            }
        }
    }

    /// Checks that a claim makes only one call in each scope that it probes. `key` is the new call's idempotency key.
    pub(super) fn check_single_probe_call(&mut self, who: Invocation, key: &str) {
        let rows = self.rows_for_key(key);
        let tokens = rows.iter().filter_map(|row| row.claim_token.as_ref());
        let own_tokens: BTreeSet<_> = tokens.filter(|token| self.made_claim(who, token)).collect();
        let scopes: BTreeSet<String> = rows.iter().flat_map(scopes_of).collect();
        for token in own_tokens {
            for scope in &scopes {
                let probe = self.probes.probe(token, scope);
                probe.has_called |= probe.has_started;
                // A repeated batch may contain a mail that is already sent, which no pause holds.
                let mut unsent = rows.iter().filter(|row| row.status != "sent");
                if !probe.has_started || unsent.all(|row| probe.exempt_rows.contains(&row.id)) {
                    continue;
                }
                self.report.checked(Invariant::PausesRespected);
                self.report.count_situation("pause: a probe called");
                probe.call_keys.insert(key.to_owned());
                let calls = probe.call_keys.len();
                if calls > 1 {
                    self.add_violation(
                        Invariant::PausesRespected,
                        format!("the probe of {scope} lets {calls} calls through"),
                    );
                }
            }
        }
    }

    /// Records the claimed mails that a provider event proved sent by an earlier call. That counts as the probe's one
    /// call, and the pause lasts until the probe expires.
    pub(super) fn record_proofs_as_probe_calls(&mut self, commit: Commit<'_>) {
        for row in commit.after.values().filter(|row| row.cause == "proved_by_receipt") {
            let Some(token) = commit.before.get(&row.id).and_then(|old| old.claim_token.as_ref()) else {
                continue;
            };
            for scope in scopes_of(row) {
                let probe = self.probes.probe(token, &scope);
                if probe.has_started {
                    probe.call_keys.insert(row.batch.as_ref().unwrap_or(&row.key).clone());
                }
            }
        }
    }
}
