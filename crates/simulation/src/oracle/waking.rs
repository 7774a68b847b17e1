//! The part of the simulation's oracle (its checker of invariants) that checks that paused mails are woken: made due at
//! once.
//!
//! A pause is a circuit breaker for a scope: one family (kind of mail), one provider, or all mail (`*`). When its time
//! is up, one Worker takes the *probe*: the right to test with one call whether the pause can end. Other mails keep
//! waiting. A Worker that makes no call after all *releases* the probe.
//!
//! Invariant `PausesRespected` requires that the transaction that ends a pause or releases its probe also wakes the
//! waiting mails, unless another pause holds them. The pauses of providers (`PAUSE_PREFIX`) are not checked for this.
//!
//! A mail's `cause` says why it waits or was woken. `count_situation` checks nothing: it only counts the cases that the
//! simulation has reached.

use sealpost::mail::providers::PAUSE_PREFIX;

use super::pauses::PauseChange;
use super::{Commit, Role, State};
use crate::invariant::Invariant;
use crate::store::{OutboxRow, PauseRow};

impl State {
    /// Checks each pause that was deleted, was shortened by an operator, or had its probe released.
    pub(super) fn check_waking(&mut self, commit: Commit<'_>, pauses: PauseChange<'_>) {
        let is_operator = commit.who.role == Role::OperatorOrRecipient;
        for (scope, before) in pauses
            .before
            .iter()
            .filter(|(scope, _)| !scope.starts_with(PAUSE_PREFIX))
        {
            let must_wake = match pauses.after.get(scope) {
                None => true,
                // A failed probe has renewed the pause. Even an operator's request can probe, by sending a mail.
                Some(after) if before.probe.is_some() && after.strikes > before.strikes => false,
                // If the reason has changed, the scope is still paused, so no mail has to wake.
                Some(after) if is_operator => after.until < before.until && after.reason == before.reason,
                Some(after) => self.was_probe_released(before, after, pauses.worker_now),
            };
            if must_wake {
                self.check_mails_woken(scope, commit, pauses);
            }
        }
    }

    /// Whether a probe was released without a result, so that another Worker may probe at once.
    fn was_probe_released(&mut self, before: &PauseRow, after: &PauseRow, worker_now: i64) -> bool {
        // A failed probe renews the pause. If that write is delayed, the renewed pause may already have expired, which
        // looks like a release. Only a changed reason or failure count (`strikes`) tells them apart.
        let is_released = before.probe.is_some()
            && after.probe.is_none()
            && after.until <= worker_now
            && before.until > worker_now
            && (after.strikes, &after.reason) == (before.strikes, &before.reason);
        if is_released {
            self.report
                .count_situation("pause: a probe without a call was given back");
        }
        is_released
    }

    /// Reports each mail that still waits for the pause of `scope`. When a used-up quota is to be probed, waking one
    /// mail is enough.
    fn check_mails_woken(&mut self, scope: &str, commit: Commit<'_>, pauses: PauseChange<'_>) {
        self.report.checked(Invariant::PausesRespected);
        let is_by_probe = commit.who.role.sends();
        let pause = pauses.after.get(scope);
        if is_by_probe && pause.is_none() {
            self.report.count_situation("pause: its probe ended it");
        }
        let may_keep_waiting = pause.is_some_and(|pause| woke_mail_for_quota_probe(pause, commit));
        for row in commit.after.values().filter(|row| covers(scope, row)) {
            if !may_keep_waiting && waits_only_for(scope, row, pauses) {
                self.add_violation(
                    Invariant::PausesRespected,
                    format!("{} sleeps on when the pause of {scope} is over", row.id),
                );
            }
            let was_paused = commit.before.get(&row.id).is_some_and(|old| old.cause == "paused");
            if was_paused && row.cause == "pause_lifted" {
                self.report.count_situation(if is_by_probe {
                    "pause: what its probe woke"
                } else {
                    "pause: what a lift woke"
                });
            }
        }
    }
}

/// Whether a mail was woken to probe a provider's quota. That may still be used up, so the Worker wakes only a few.
fn woke_mail_for_quota_probe(pause: &PauseRow, commit: Commit<'_>) -> bool {
    let was_woken = |row: &OutboxRow| row.cause == "pause_ran_out" && commit.before.get(&row.id) != Some(row);
    pause.reason.ends_with("quota") && pause.strikes > 0 && commit.after.values().any(was_woken)
}

/// Whether a mail is not yet due, for no other reason than the pause of `scope`.
fn waits_only_for(scope: &str, row: &OutboxRow, pauses: PauseChange<'_>) -> bool {
    let is_waiting = row.status == "retry" && row.next_attempt_at.is_some_and(|at| at > pauses.worker_now);
    // When a provider refuses several mails in a row, a family's pause holds only its bulk mails and retries. These
    // wait with the cause `provider_refuses`, and must wake once that pause is deleted.
    let has_family_pause_ended = scope != "*" && !pauses.after.contains_key(scope);
    let is_for_pause = row.cause == "paused" || (has_family_pause_ended && row.cause == "provider_refuses");
    let has_other_pause = pauses.after.keys().any(|other| other != scope && covers(other, row));
    is_waiting && is_for_pause && !has_other_pause
}

fn covers(scope: &str, row: &OutboxRow) -> bool {
    scope == "*" || row.family == scope
}
