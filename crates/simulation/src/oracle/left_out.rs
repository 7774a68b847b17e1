//! The part of the simulation's oracle (its checker of invariants) that checks the result of somebody without whom a
//! mail has gone out. If a bounce or a complaint has blocked them, the Worker must *report* them as `suppressed`, like
//! a provider, unless they have unsubscribed from it. It may report nobody else. A *row* is a mail's database record.

use super::{Commit, Recipient, State};
use crate::full_messages::ALLOWED;
use crate::invariant::Invariant::{NoFalseFailure, NothingLost};
use crate::store::OutboxRow;

/// Counts the reports whose id is the row's, a dot and the recipient's hash. `receipts` holds provider events.
const REPORTS: &str = "SELECT count(*) FROM receipts WHERE event_id = ?1 AND news = 'suppressed'";
/// Counts a recipient's blocks for a bounce or a complaint, lifted or not.
const BLOCKS: &str =
    "SELECT count(*) FROM suppressions WHERE recipient_hash = ?1 AND reason IN ('bounced', 'complained')";
/// Counts the unsubscriptions in force. The parameter is a recipient's hash, a space and a family.
const UNSUBSCRIPTIONS: &str = "SELECT count(*) FROM suppressions
    WHERE recipient_hash || ' ' || family = ?1 AND reason = 'unsubscribed' AND lifted_at IS NULL AND until IS NULL";

impl State {
    pub(super) fn has_reported_left_out(&self, row_id: &str) -> bool {
        self.reported_left_out.iter().any(|(id, _)| id == row_id)
    }

    pub(super) fn check_left_out(&mut self, commit: Commit<'_>) {
        for row in commit.after.values().filter(|row| row.status == "sent") {
            if self.recipients_of(row).len() < 2 {
                continue;
            }
            for recipient in self.recipients_of(row).to_vec() {
                self.check_report(commit, row, &recipient);
            }
            let shows_miss = matches!(row.delivery.as_deref(), Some("suppressed" | "bounced"));
            if self.has_reported_left_out(&row.id) && !shows_miss {
                let what = format!("{} went without somebody, and is {:?}", row.id, row.delivery);
                self.add_violation(NothingLost, what);
            }
        }
    }

    fn check_report(&mut self, commit: Commit<'_>, row: &OutboxRow, recipient: &Recipient) {
        let is_reported = commit
            .store
            .one_number(REPORTS, &format!("{}.{}", row.id, recipient.hash))
            > 0;
        let is_new = is_reported && self.reported_left_out.insert((row.id.clone(), recipient.hash.clone()));
        let is_just_sent = self.sent_in_transaction.get(&row.id) == Some(&self.transactions);
        if !is_new && !is_just_sent {
            return;
        }
        // The row's last call has the request that stands.
        let last_call = self.calls.iter().rfind(|call| call.rows.contains(&row.id));
        let body = last_call.and_then(|call| self.bodies.get(&format!("{} {}", call.provider, call.key)));
        let subscription = format!("{} {}", recipient.hash, row.family);
        let is_missing = body.is_some_and(|body| !body.contains(&recipient.address))
            && commit.store.one_number(UNSUBSCRIPTIONS, &subscription) == 0
            && commit.store.one_number(BLOCKS, &recipient.hash) > 0;
        // Then the block need not be the reason, and may have come later.
        let has_other_reason = (self.settings.is_restricted && !recipient.address.ends_with(ALLOWED))
            || self.recipient_limit.stopped.contains(&recipient.address);
        if is_new && !is_missing {
            let what = format!("{} reports somebody as left out whom no block has kept from it", row.id);
            self.add_violation(NoFalseFailure, what);
        } else if is_new {
            self.report.count_situation("recipients: a blocked one was reported");
        } else if !is_reported && is_missing && !has_other_reason {
            let what = format!(
                "{} went without somebody who is blocked, and does not report that",
                row.id
            );
            self.add_violation(NothingLost, what);
        }
    }
}
