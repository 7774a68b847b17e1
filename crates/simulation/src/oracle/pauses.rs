//! Pauses. What is promised: no attempt is opened while a pause of its family, its provider or everything is in force on the
//! clock of the one who opens it; what an operator was told is paused stays so until then, or until somebody orders a lift.
//! Nobody takes a probe before the pause or the last probe has run out, and a health check needs one too. Once a pause
//! has run out, a claim of its rows is its probe and makes a single call of them; a mail that is given back without a call
//! gives the probe back. A pause that is lifted, or that its probe has ended or left, wakes in the same transaction
//! whatever it put aside and no other pause keeps.
//!
//! A partial pause holds only bulk mail and refused mail that is not urgent, and binds only the claims that have read it.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sealpost::mail::providers::{PAUSE_PREFIX, pause_scope};

use super::{Oracle, Role, State, Who, fallback};
use crate::report::Invariant;
use crate::store::{AttemptRow, OutboxRow, PauseRow, Store};

/// What the oracle knows of pauses.
#[derive(Default)]
pub(super) struct Account {
    stand: Rc<BTreeMap<String, PauseRow>>,
    /// What operators were told, and nobody has ordered to lift since.
    told: BTreeMap<String, i64>,
    /// What somebody has ordered to lift: an order whose response was lost may land at any time.
    to_be_lifted: BTreeSet<String>,
    /// The pauses that each claim is the probe of, by its token, and the keys of the calls made for each.
    probes: BTreeMap<String, BTreeMap<String, BTreeSet<String>>>,
    /// The mails that have passed a partial pause, and so are not its probe: token, scope and row.
    passed: BTreeSet<(String, String, String)>,
    /// The invocations that have taken a probe, with its scope.
    probers: BTreeSet<(u64, String)>,
    /// The choice between two providers has promises of its own.
    pub(super) fallback: fallback::Account,
}

/// The scopes whose pauses hold a row back.
fn scopes_of(row: &OutboxRow) -> Vec<String> {
    let scopes = ["*".to_owned(), row.family.clone()].into_iter();
    scopes.chain(row.provider.as_deref().map(pause_scope)).collect()
}

impl Oracle {
    /// A tick is about to check the health of a provider.
    pub fn checks_health(&self, who: Who, provider: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.event("fallback: a health check");
        if !state.pauses.probers.contains(&(who.invocation, pause_scope(provider))) {
            state.broken(
                Invariant::P3,
                format!("{provider} gets a health check that is not its probe"),
            );
        }
    }

    /// An operator was told that this is paused until then.
    pub fn is_paused(&self, scope: &str, until: i64) {
        let pauses = &mut self.inner.borrow_mut().pauses;
        if !pauses.to_be_lifted.contains(scope) {
            pauses.told.insert(scope.to_owned(), until);
        }
    }

    /// An operator is about to lift it.
    pub fn is_to_be_lifted(&self, scope: &str) {
        let pauses = &mut self.inner.borrow_mut().pauses;
        pauses.told.remove(scope);
        pauses.to_be_lifted.insert(scope.to_owned());
    }

    /// Whether a probe of some pause is under way.
    pub fn is_probing(&self) -> bool {
        let state = self.inner.borrow();
        state.pauses.stand.values().any(|pause| pause.probe.is_some())
    }

    /// Whether a call is under way.
    pub fn is_calling(&self) -> bool {
        let state = self.inner.borrow();
        state.calls.last().is_some_and(|call| call.learned.is_none())
    }
}

impl State {
    /// New attempts against the pauses as they stood, and what their ends woke.
    pub(super) fn pauses_changed(
        &mut self,
        who: Who,
        now: i64,
        (rows_before, rows): (&BTreeMap<String, OutboxRow>, &BTreeMap<String, OutboxRow>),
        attempts_before: &BTreeMap<String, AttemptRow>,
        store: &Store,
    ) {
        let stand = store.pauses();
        let before = std::mem::replace(&mut self.pauses.stand, Rc::clone(&stand));
        let history = &mut self.pauses.fallback.history;
        if history.is_empty() || !Rc::ptr_eq(&before, &stand) {
            history.insert(self.transactions, Rc::clone(&stand));
        }
        let local = now + who.skew;
        for (scope, pause) in stand.iter().filter(|(_, pause)| pause.probe.is_some()) {
            if let Some(old) = before.get(scope).filter(|old| old.probe != pause.probe) {
                self.pauses.probers.insert((who.invocation, scope.clone()));
                if old.until > local {
                    self.broken(
                        Invariant::P3,
                        format!("{scope} is probed before its pause or its last probe is over"),
                    );
                }
            }
        }
        for (id, row) in rows {
            let old = rows_before.get(id);
            if row.cause == "paused" && old.is_none_or(|old| old.cause != "paused") {
                self.report.event("pause: a mail was put aside");
            }
            if row.cause == "paced" && old.is_none_or(|old| old.cause != "paced") {
                self.report.event("pace: a mail was put aside");
            }
            if row.cause == "proved_by_receipt"
                && let Some(token) = old.and_then(|old| old.token.as_ref())
            {
                self.probe_was_proved(row, token);
            }
        }
        let opened = self
            .attempts
            .iter()
            .filter(|(id, _)| !attempts_before.contains_key(*id));
        let opened: Vec<AttemptRow> = opened.map(|(_, attempt)| attempt.clone()).collect();
        for attempt in opened {
            self.opened_against(
                &rows[&attempt.outbox_id],
                &attempt.token,
                local,
                (&before, &stand),
                store,
            );
        }
        for (scope, pause) in before.iter().filter(|(scope, _)| !scope.starts_with(PAUSE_PREFIX)) {
            let lifted = match stand.get(scope) {
                None => true,
                // Where people paused it for another reason, too, that pause goes on, and nobody wakes.
                Some(now) if who.role == Role::People => now.until < pause.until && now.reason == pause.reason,
                Some(now) => self.is_given_back(pause, now, local),
            };
            if lifted {
                self.wakes(who, scope, local, rows_before, rows, &stand);
            }
        }
        self.probes_are_mails(who, local, rows, &stand);
    }

    /// The provider's news said that a claimed mail had gone out with an earlier call: for the probe that it was, that is the
    /// call. Its pause goes on until the probe's end.
    fn probe_was_proved(&mut self, row: &OutboxRow, token: &str) {
        for (scope, keys) in self.pauses.probes.get_mut(token).into_iter().flatten() {
            if scopes_of(row).contains(scope) {
                keys.insert(row.batch.as_ref().unwrap_or(&row.key).clone());
            }
        }
    }

    /// A probe that is nobody's now, of a pause that has run out.
    fn is_given_back(&mut self, before: &PauseRow, now: &PauseRow, local: i64) -> bool {
        // With another strike or reason, the probe met a fault, and a late write may find the new pause over already.
        let given_back = before.probe.is_some()
            && now.probe.is_none()
            && now.until <= local
            && before.until > local
            && (now.strikes, &now.reason) == (before.strikes, &before.reason);
        if given_back {
            self.report.event("pause: a probe without a call was given back");
        }
        given_back
    }

    /// A probe is a mail that is claimed, or that was called.
    fn probes_are_mails(
        &mut self,
        who: Who,
        local: i64,
        rows: &BTreeMap<String, OutboxRow>,
        stand: &BTreeMap<String, PauseRow>,
    ) {
        for (scope, pause) in stand {
            let Some(token) = pause.probe.as_ref().filter(|_| pause.until > local) else {
                continue;
            };
            let own = self
                .tokens
                .get(token)
                .is_some_and(|(owner, _)| *owner == who.invocation);
            if !who.role.sends() || !own {
                continue;
            }
            self.report.checked(Invariant::P3);
            let of_scope = |row: &OutboxRow| scopes_of(row).contains(scope);
            let claimed = rows
                .values()
                .any(|row| row.token.as_ref() == Some(token) && of_scope(row));
            let probes = self.pauses.probes.get(token).and_then(|probes| probes.get(scope));
            if !claimed && probes.is_none_or(BTreeSet::is_empty) {
                self.broken(
                    Invariant::P3,
                    format!("the probe of {scope} has no mail and made no call"),
                );
            }
        }
    }

    fn opened_against(
        &mut self,
        row: &OutboxRow,
        token: &str,
        local: i64,
        (before, after): (&BTreeMap<String, PauseRow>, &BTreeMap<String, PauseRow>),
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
            let told = self.pauses.told.get(scope).copied().unwrap_or(i64::MIN);
            // A repetition of the probe's own claim finds what the first one wrote.
            let of_another = before.get(scope).filter(|pause| pause.probe.as_deref() != Some(token));
            if before.get(scope).is_some_and(PauseRow::is_partial) {
                self.opened_in_a_partial_pause(row, (token, scope), local, store);
            } else if let Some(pause) = of_another {
                self.report.checked(Invariant::P3);
                if pause.until > local {
                    self.broken(Invariant::P3, format!("{} is opened while {scope} is paused", row.id));
                } else if !is_probe(scope) {
                    let what = format!("{} is opened past the probe of {scope}", row.id);
                    self.broken(Invariant::P3, what);
                }
            }
            if told > local {
                self.report.checked(Invariant::P3);
                let what = format!("{} is opened while an operator has {scope} paused", row.id);
                self.broken(Invariant::P3, what);
            }
        }
    }

    fn opened_in_a_partial_pause(&mut self, row: &OutboxRow, (token, scope): (&str, &str), local: i64, store: &Store) {
        const REFUSALS: &str = "SELECT count(*) FROM outbox o, json_each(o.refusals) r WHERE o.id = ?1
          AND r.value ->> 'provider' = o.provider AND r.value ->> 'count' > 0 AND r.value ->> 'deferrals' IS NULL";
        if !row.bulk && (self.intervals().is_urgent(row) || store.one_number(REFUSALS, &row.id) == 0) {
            self.pauses
                .passed
                .insert((token.to_owned(), scope.to_owned(), row.id.clone()));
            return self.report.event("pause: a mail passed a partial one");
        }
        self.report.checked(Invariant::P3);
        let since = self.pauses.fallback.since(self.tokens[token].1);
        let ends: Option<Vec<i64>> = since.map(|(_, stood)| Some(stood.get(scope)?.until)).collect();
        let Some(ends) = ends else { return };
        let probes = self.pauses.probes.entry(token.to_owned()).or_default();
        probes.entry(scope.to_owned()).or_default();
        if ends.iter().all(|end| *end > local) {
            self.broken(
                Invariant::P3,
                format!("{} is opened while {scope} is paused for it", row.id),
            );
        }
    }

    fn wakes(
        &mut self,
        who: Who,
        scope: &str,
        local: i64,
        before: &BTreeMap<String, OutboxRow>,
        rows: &BTreeMap<String, OutboxRow>,
        stand: &BTreeMap<String, PauseRow>,
    ) {
        self.report.checked(Invariant::P3);
        if who.role.sends() && !stand.contains_key(scope) {
            self.report.event("pause: its probe ended it");
        }
        let of_scope = |row: &&OutboxRow| scope == "*" || row.family == scope;
        let others = |row: &OutboxRow| {
            stand
                .keys()
                .any(|other| other != scope && (other == "*" || *other == row.family))
        };
        let was_woken = |row: &OutboxRow| row.cause == "pause_ran_out" && before.get(&row.id) != Some(row);
        let causes: &[&str] = match stand.get(scope) {
            None if scope != "*" => &["paused", "provider_refuses"],
            // The probe of a quota was given back, so a few mails are enough.
            Some(pause) if pause.reason.ends_with("quota") && pause.strikes > 0 && rows.values().any(was_woken) => &[],
            _ => &["paused"],
        };
        let mut asleep = Vec::new();
        for row in rows.values().filter(of_scope) {
            if row.status == "retry"
                && causes.contains(&row.cause.as_str())
                && row.next_attempt_at.is_some_and(|at| at > local)
                && !others(row)
            {
                asleep.push(format!("{} sleeps on when the pause of {scope} is over", row.id));
            }
            let was_aside = before.get(&row.id).is_some_and(|old| old.cause == "paused");
            if was_aside && row.cause == "pause_lifted" {
                self.report.event(if who.role.sends() {
                    "pause: what its probe woke"
                } else {
                    "pause: what a lift woke"
                });
            }
        }
        for what in asleep {
            self.broken(Invariant::P3, what);
        }
    }

    /// A call under a claim that is the probe of a pause is the only one for it.
    pub(super) fn probes_once(&mut self, who: Who, key: &str) {
        let tokens: BTreeSet<String> = self
            .rows_under(key)
            .into_iter()
            .filter_map(|row| row.token)
            .filter(|token| {
                self.tokens
                    .get(token)
                    .is_some_and(|(owner, _)| *owner == who.invocation)
            })
            .collect();
        let rows = self.rows_under(key);
        let scopes: BTreeSet<String> = rows.iter().flat_map(scopes_of).collect();
        let mut wrong = Vec::new();
        for token in tokens {
            for (scope, keys) in self.pauses.probes.get_mut(&token).into_iter().flatten() {
                let has_passed = |row: &OutboxRow| {
                    self.pauses
                        .passed
                        .contains(&(token.clone(), scope.clone(), row.id.clone()))
                };
                if !scopes.contains(scope) || rows.iter().all(has_passed) {
                    continue;
                }
                self.report.checked(Invariant::P3);
                self.report.event("pause: a probe called");
                keys.insert(key.to_owned());
                if keys.len() > 1 {
                    wrong.push(format!("the probe of {scope} lets {} calls through", keys.len()));
                }
            }
        }
        for what in wrong {
            self.broken(Invariant::P3, what);
        }
    }
}
