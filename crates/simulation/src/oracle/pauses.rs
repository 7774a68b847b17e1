//! The part of the simulation's oracle (its checker of invariants) that checks pauses.
//!
//! A pause is a circuit breaker for a scope: one family (kind of mail), one provider, or all mail (`*`). When its time
//! is up, a single *probe* tests whether it can end, while other mails keep waiting. The probe is a health check, or a
//! real send by one claim (a consumer's lease on mails). The pause then stores the prober's token in `probe`, and the
//! probe's timeout in `until`. Invariant P3 requires:
//!
//! - No attempt is opened in a scope that is paused according to the Worker's own clock.
//! - An operator's pause lasts until the confirmed time, unless somebody lifts it.
//! - No probe starts before the pause or the previous probe has expired.
//! - A probe makes one call. If its mail is released without a call, the probe is released too.
//! - The transaction that ends a pause or releases its probe also wakes the waiting mails, unless another pause holds
//!   them.
//!
//! A *partial* pause holds only bulk mail, and non-urgent mail that has been refused before. It applies only to claims
//! that have read it.
//!
//! A consumer *opens* an attempt by storing it before the provider call. To *wake* a mail is to make it due at once.
//! `Who` identifies a Worker invocation, and `worker_now` is the time on its clock, which may be skewed. `report.event`
//! and `report.checked` only count cases for the coverage report.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sealpost::mail::providers::{PAUSE_PREFIX, pause_scope};

use super::{Commit, Oracle, Role, State, Who, fallback};
use crate::report::Invariant;
use crate::store::{AttemptRow, OutboxRow, PauseRow, Store};

/// The oracle's state for these checks.
#[derive(Default)]
pub(super) struct Tracker {
    /// The current pauses, by scope.
    current: Rc<BTreeMap<String, PauseRow>>,
    /// The end time that was confirmed to an operator, for each scope that nobody has requested to lift.
    confirmed_until: BTreeMap<String, i64>,
    /// The scopes for which a lift was requested. They stay here, because a request whose response was lost may take
    /// effect at any time.
    to_be_lifted: BTreeSet<String>,
    /// For each claim token: the scopes that it probes, each with the idempotency keys of its calls.
    ///
    /// Opening an attempt adds the scope. `check_single_probe_call` adds each call's key and reports a second one, and
    /// `check_probes_in_use` reports a probe that has neither a key nor a mail.
    probes: BTreeMap<String, BTreeMap<String, BTreeSet<String>>>,
    /// The mails that a partial pause let through, as (token, scope, row id). `check_attempt_in_partial_pause` adds
    /// them, so that `check_single_probe_call` does not count their calls as probes.
    exempt_mails: BTreeSet<(String, String, String)>,
    /// The invocations that have started a probe, with its scope. `check_new_probes` adds them, and
    /// `check_health_probe` reports a health check by any other.
    probers: BTreeSet<(u64, String)>,
    /// The state of the checks in `fallback.rs`.
    pub(super) fallback: fallback::Tracker,
}

/// The scopes whose pauses hold a row back.
fn scopes_of(row: &OutboxRow) -> Vec<String> {
    let scopes = ["*".to_owned(), row.family.clone()].into_iter();
    scopes.chain(row.provider.as_deref().map(pause_scope)).collect()
}

impl Oracle {
    /// Checks that an invocation holds the provider's probe when it starts a health check.
    pub fn check_health_probe(&self, who: Who, provider: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.event("fallback: a health check");
        if !state.pauses.probers.contains(&(who.invocation, pause_scope(provider))) {
            state.add_violation(
                Invariant::P3,
                format!("{provider} gets a health check that is not its probe"),
            );
        }
    }

    /// Records that a pause of `scope` was confirmed to an operator.
    pub fn record_confirmed_pause(&self, scope: &str, until: i64) {
        let pauses = &mut self.inner.borrow_mut().pauses;
        if !pauses.to_be_lifted.contains(scope) {
            pauses.confirmed_until.insert(scope.to_owned(), until);
        }
    }

    /// Records that an operator is about to lift the pause of `scope`.
    pub fn record_lift_request(&self, scope: &str) {
        let pauses = &mut self.inner.borrow_mut().pauses;
        pauses.confirmed_until.remove(scope);
        pauses.to_be_lifted.insert(scope.to_owned());
    }

    /// Whether a probe of some pause is under way.
    pub fn is_probing(&self) -> bool {
        let state = self.inner.borrow();
        state.pauses.current.values().any(|pause| pause.probe.is_some())
    }

    /// Whether the latest provider call has no result (`learned`): it is still running, or its Worker crashed.
    pub fn is_calling(&self) -> bool {
        let state = self.inner.borrow();
        state.calls.last().is_some_and(|call| call.learned.is_none())
    }
}

impl State {
    /// Checks a committed transaction: the probes and attempts that it started, and the mails that it had to wake.
    pub(super) fn check_pauses_after_commit(&mut self, commit: Commit<'_>) {
        let Commit {
            who,
            now,
            before: rows_before,
            after: rows,
            attempts_before,
            store,
        } = commit;
        let current = store.pauses();
        let before = std::mem::replace(&mut self.pauses.current, Rc::clone(&current));
        let history = &mut self.pauses.fallback.history;
        // Keep a snapshot of the pauses after each change. The store returns the same `Rc` until the table is written.
        if history.is_empty() || !Rc::ptr_eq(&before, &current) {
            history.insert(self.transactions, Rc::clone(&current));
        }
        let worker_now = now + who.skew;
        self.check_new_probes(who, worker_now, &before, &current);
        self.record_postponed_and_proved(commit);
        let opened = self
            .attempts
            .iter()
            .filter(|(id, _)| !attempts_before.contains_key(*id));
        let opened: Vec<AttemptRow> = opened.map(|(_, attempt)| attempt.clone()).collect();
        for attempt in opened {
            self.check_attempt_against_pauses(
                &rows[&attempt.outbox_id],
                &attempt.token,
                worker_now,
                &before,
                &current,
                store,
            );
        }
        // Find the pauses that were deleted, were shortened by an operator, or had their probe released. The pauses of
        // providers, whose scopes have this prefix, are not checked for waking.
        for (scope, pause) in before.iter().filter(|(scope, _)| !scope.starts_with(PAUSE_PREFIX)) {
            let lifted = match current.get(scope) {
                None => true,
                // `People` are operators. If the reason has changed, the scope is still paused, so no mail has to wake.
                Some(after) if who.role == Role::People => after.until < pause.until && after.reason == pause.reason,
                Some(after) => self.was_probe_released(pause, after, worker_now),
            };
            if lifted {
                self.check_mails_woken(who, scope, worker_now, rows_before, rows, &current);
            }
        }
        self.check_probes_in_use(who, worker_now, rows, &current);
    }

    /// Checks that the probes which a transaction started were due.
    fn check_new_probes(
        &mut self,
        who: Who,
        worker_now: i64,
        before: &BTreeMap<String, PauseRow>,
        current: &BTreeMap<String, PauseRow>,
    ) {
        for (scope, pause) in current.iter().filter(|(_, pause)| pause.probe.is_some()) {
            if let Some(old) = before.get(scope).filter(|old| old.probe != pause.probe) {
                self.pauses.probers.insert((who.invocation, scope.clone()));
                if old.until > worker_now {
                    self.add_violation(
                        Invariant::P3,
                        format!("{scope} is probed before its pause or its last probe is over"),
                    );
                }
            }
        }
    }

    /// Counts postponed mails for coverage (`paced` is the rate limit), and records those that a provider event proved
    /// sent.
    fn record_postponed_and_proved(&mut self, commit: Commit<'_>) {
        for (id, row) in commit.after {
            let old = commit.before.get(id);
            if row.cause == "paused" && old.is_none_or(|old| old.cause != "paused") {
                self.report.event("pause: a mail was put aside");
            }
            if row.cause == "paced" && old.is_none_or(|old| old.cause != "paced") {
                self.report.event("pace: a mail was put aside");
            }
            if row.cause == "proved_by_receipt"
                && let Some(token) = old.and_then(|old| old.token.as_ref())
            {
                self.record_proof_as_probe_call(row, token);
            }
        }
    }

    /// Records that a provider event proved a claimed mail sent by an earlier call. This counts as the probe's one
    /// call, and the pause lasts until the probe expires.
    fn record_proof_as_probe_call(&mut self, row: &OutboxRow, token: &str) {
        for (scope, keys) in self.pauses.probes.get_mut(token).into_iter().flatten() {
            if scopes_of(row).contains(scope) {
                keys.insert(row.batch.as_ref().unwrap_or(&row.key).clone());
            }
        }
    }

    /// Whether a probe was released without a result, so that another claim may probe at once.
    fn was_probe_released(&mut self, before: &PauseRow, after: &PauseRow, worker_now: i64) -> bool {
        // A changed reason or failure count (`strikes`) means that the probe failed instead. After a delayed write, the
        // renewed pause may already have expired.
        let is_released = before.probe.is_some()
            && after.probe.is_none()
            && after.until <= worker_now
            && before.until > worker_now
            && (after.strikes, &after.reason) == (before.strikes, &before.reason);
        if is_released {
            self.report.event("pause: a probe without a call was given back");
        }
        is_released
    }

    /// Checks that each probe of this invocation still has a claimed mail or has made its call. Otherwise it blocks the
    /// scope for nothing.
    fn check_probes_in_use(
        &mut self,
        who: Who,
        worker_now: i64,
        rows: &BTreeMap<String, OutboxRow>,
        current: &BTreeMap<String, PauseRow>,
    ) {
        for (scope, pause) in current {
            let Some(token) = &pause.probe else {
                continue;
            };
            if pause.until <= worker_now || !who.role.sends() || !self.made_claim(who, token) {
                continue;
            }
            self.report.checked(Invariant::P3);
            let of_scope = |row: &OutboxRow| scopes_of(row).contains(scope);
            let claimed = rows
                .values()
                .any(|row| row.token.as_ref() == Some(token) && of_scope(row));
            let probes = self.pauses.probes.get(token).and_then(|probes| probes.get(scope));
            if !claimed && probes.is_none_or(BTreeSet::is_empty) {
                self.add_violation(
                    Invariant::P3,
                    format!("the probe of {scope} has no mail and made no call"),
                );
            }
        }
    }

    /// Checks a newly opened attempt against the pauses of each of its scopes.
    fn check_attempt_against_pauses(
        &mut self,
        row: &OutboxRow,
        token: &str,
        worker_now: i64,
        before: &BTreeMap<String, PauseRow>,
        after: &BTreeMap<String, PauseRow>,
        store: &Store,
    ) {
        let is_probe = |scope: &str| {
            after
                .get(scope)
                .is_some_and(|pause| pause.probe.as_deref() == Some(token))
        };
        for scope in scopes_of(row).iter().map(String::as_str) {
            if is_probe(scope) {
                let probes = self.pauses.probes.entry(token.to_owned()).or_default();
                probes.entry(scope.to_owned()).or_default();
            }
            let confirmed_until = self.pauses.confirmed_until.get(scope).copied().unwrap_or(i64::MIN);
            // A repeated transaction finds the probe that its first run took, which does not block it.
            let blocking_pause = before.get(scope).filter(|pause| pause.probe.as_deref() != Some(token));
            if before.get(scope).is_some_and(PauseRow::is_partial) {
                self.check_attempt_in_partial_pause(row, token, scope, worker_now, store);
            } else if let Some(pause) = blocking_pause {
                self.report.checked(Invariant::P3);
                if pause.until > worker_now {
                    self.add_violation(Invariant::P3, format!("{} is opened while {scope} is paused", row.id));
                } else if !is_probe(scope) {
                    let what = format!("{} is opened past the probe of {scope}", row.id);
                    self.add_violation(Invariant::P3, what);
                }
            }
            if confirmed_until > worker_now {
                self.report.checked(Invariant::P3);
                let what = format!("{} is opened while an operator has {scope} paused", row.id);
                self.add_violation(Invariant::P3, what);
            }
        }
    }

    /// Checks an attempt under a partial pause. For a mail that the pause holds, it is a violation only if the pause
    /// has been in force ever since the claim.
    fn check_attempt_in_partial_pause(
        &mut self,
        row: &OutboxRow,
        token: &str,
        scope: &str,
        worker_now: i64,
        store: &Store,
    ) {
        // Counts whether the mail's current provider has refused it before. Temporary deferrals do not count.
        const REFUSALS: &str = "SELECT count(*) FROM outbox o, json_each(o.refusals) r WHERE o.id = ?1
          AND r.value ->> 'provider' = o.provider AND r.value ->> 'count' > 0 AND r.value ->> 'deferrals' IS NULL";
        if !row.bulk && (self.intervals().is_urgent(row) || store.one_number(REFUSALS, &row.id) == 0) {
            self.pauses
                .exempt_mails
                .insert((token.to_owned(), scope.to_owned(), row.id.clone()));
            return self.report.event("pause: a mail passed a partial one");
        }
        self.report.checked(Invariant::P3);
        // The pause's end in every snapshot since the claim's transaction, or `None` if one of them lacks the pause.
        let since = self.pauses.fallback.since(self.claims[token].transaction);
        let ends: Option<Vec<i64>> = since.map(|(_, snapshot)| Some(snapshot.get(scope)?.until)).collect();
        let Some(ends) = ends else { return };
        // The claim has seen the pause and still sends a mail that it holds, so this attempt counts as a probe.
        let probes = self.pauses.probes.entry(token.to_owned()).or_default();
        probes.entry(scope.to_owned()).or_default();
        if ends.iter().all(|end| *end > worker_now) {
            self.add_violation(
                Invariant::P3,
                format!("{} is opened while {scope} is paused for it", row.id),
            );
        }
    }

    /// Checks that no mail still waits for `scope` after its pause ended or its probe was released.
    fn check_mails_woken(
        &mut self,
        who: Who,
        scope: &str,
        worker_now: i64,
        before: &BTreeMap<String, OutboxRow>,
        rows: &BTreeMap<String, OutboxRow>,
        current: &BTreeMap<String, PauseRow>,
    ) {
        self.report.checked(Invariant::P3);
        if who.role.sends() && !current.contains_key(scope) {
            self.report.event("pause: its probe ended it");
        }
        let of_scope = |row: &&OutboxRow| scope == "*" || row.family == scope;
        let has_other_pause = |row: &OutboxRow| {
            current
                .keys()
                .any(|other| other != scope && (other == "*" || *other == row.family))
        };
        let was_woken = |row: &OutboxRow| row.cause == "pause_ran_out" && before.get(&row.id) != Some(row);
        // A mail that still waits with one of these causes is a violation.
        let causes: &[&str] = match current.get(scope) {
            // A family's pause has ended. It may have been partial, and its mails then waited with `provider_refuses`.
            // A pause of `*` is never partial, so its end need not wake those mails.
            None if scope != "*" => &["paused", "provider_refuses"],
            // The provider's quota may still be used up, so the Worker wakes only a few mails for the next probe. If
            // one was woken, all others may keep waiting: the empty list matches no mail.
            Some(pause) if pause.reason.ends_with("quota") && pause.strikes > 0 && rows.values().any(was_woken) => &[],
            _ => &["paused"],
        };
        let mut asleep = Vec::new();
        for row in rows.values().filter(of_scope) {
            if row.status == "retry"
                && causes.contains(&row.cause.as_str())
                && row.next_attempt_at.is_some_and(|at| at > worker_now)
                && !has_other_pause(row)
            {
                asleep.push(format!("{} sleeps on when the pause of {scope} is over", row.id));
            }
            let was_paused = before.get(&row.id).is_some_and(|old| old.cause == "paused");
            if was_paused && row.cause == "pause_lifted" {
                self.report.event(if who.role.sends() {
                    "pause: what its probe woke"
                } else {
                    "pause: what a lift woke"
                });
            }
        }
        for what in asleep {
            self.add_violation(Invariant::P3, what);
        }
    }

    /// Checks that a claim makes only one call in each scope that it probes. `key` is the new call's idempotency key.
    pub(super) fn check_single_probe_call(&mut self, who: Who, key: &str) {
        let tokens: BTreeSet<String> = self
            .rows_for_key(key)
            .into_iter()
            .filter_map(|row| row.token)
            .filter(|token| self.made_claim(who, token))
            .collect();
        let rows = self.rows_for_key(key);
        let scopes: BTreeSet<String> = rows.iter().flat_map(scopes_of).collect();
        let mut problems = Vec::new();
        for token in tokens {
            for (scope, keys) in self.pauses.probes.get_mut(&token).into_iter().flatten() {
                let is_exempt = |row: &OutboxRow| {
                    self.pauses
                        .exempt_mails
                        .contains(&(token.clone(), scope.clone(), row.id.clone()))
                };
                if !scopes.contains(scope) || rows.iter().all(is_exempt) {
                    continue;
                }
                self.report.checked(Invariant::P3);
                self.report.event("pause: a probe called");
                keys.insert(key.to_owned());
                if keys.len() > 1 {
                    problems.push(format!("the probe of {scope} lets {} calls through", keys.len()));
                }
            }
        }
        for what in problems {
            self.add_violation(Invariant::P3, what);
        }
    }
}
