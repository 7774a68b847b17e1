//! Checks that an operator who lifts a pause wakes its mails, unless another pause holds them (`PausesRespected`).
//!
//! When a pause ends by itself, its mails are judged by when they leave: in `recovery.rs`, `outage.rs` and `overdue.rs`.

use super::pauses::PauseChange;
use super::{Commit, Role, State};
use crate::invariant::Invariant;
use crate::store::OutboxRow;

impl State {
    /// Checks each pause that an operator has lifted, and counts the other endings for the coverage report.
    pub(super) fn check_waking(&mut self, commit: Commit<'_>, pauses: PauseChange<'_>) {
        let is_operator = commit.who.role == Role::OperatorOrRecipient;
        for (scope, before) in pauses.before {
            let Some(after) = pauses.after.get(scope) else {
                if before.probe.is_some() && !is_operator {
                    self.report.count_situation("pause: its probe ended it");
                }
                continue;
            };
            if after.until >= before.until || after.reason != before.reason {
                continue;
            }
            // Even an operator's request can probe, by sending a mail.
            let was_own_probe = before
                .probe
                .as_ref()
                .is_some_and(|token| self.made_claim(commit.who, token));
            if was_own_probe && after.strikes == before.strikes {
                self.report
                    .count_situation("pause: a probe without a call was given back");
            } else if is_operator && after.strikes == 0 && has_logged_lift(commit, after.until) {
                self.check_mails_woken(scope, commit, pauses);
            }
        }
        for row in commit.after.values().filter(|row| row.cause == "pause_lifted") {
            if commit.before.get(&row.id).is_some_and(OutboxRow::is_held_by_a_pause) {
                self.report.count_situation(if is_operator {
                    "pause: what a lift woke"
                } else {
                    "pause: what its probe woke"
                });
            }
        }
    }

    /// Reports each mail that still waits for the pause of `scope` alone.
    fn check_mails_woken(&mut self, scope: &str, commit: Commit<'_>, pauses: PauseChange<'_>) {
        self.report.checked(Invariant::PausesRespected);
        for row in commit.after.values().filter(|row| covers(scope, row)) {
            let is_waiting = row.is_held_by_a_pause() && row.next_attempt_at > Some(pauses.worker_now);
            let has_other_pause = pauses.after.keys().any(|other| other != scope && covers(other, row));
            if is_waiting && row.cause == "paused" && !has_other_pause {
                let what = format!("{} sleeps on when the pause of {scope} is over", row.id);
                self.add_violation(Invariant::PausesRespected, what);
            }
        }
    }
}

fn covers(scope: &str, row: &OutboxRow) -> bool {
    scope == "*" || row.family == scope
}

/// Whether an operator has lifted a pause at this time. The inline send of an operator's mail can also end one, as any
/// claim with new credentials does. That wakes no mail before a probe has succeeded.
fn has_logged_lift(commit: Commit<'_>, at: i64) -> bool {
    let sql = "SELECT count(*) FROM operator_log WHERE action = 'pause_lifted' AND at = CAST(?1 AS INTEGER)";
    commit.store.one_number(sql, &at.to_string()) > 0
}
