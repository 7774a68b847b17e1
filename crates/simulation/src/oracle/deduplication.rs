//! The part of the simulation's oracle (its checker of invariants) that checks deduplication in special cases. A fact
//! is a business event that must cause one mail, so it must be neither lost nor recorded twice.
//!
//! - A backfill records that another system has sent a fact's mail, so that Sealpost never sends it.
//! - An app can submit a fact by writing a row into the letterbox table, which Sealpost then adopts as a mail.
//! - An app may give a send a name. While that mail waits, a new fact with the same name is *absorbed*: it gets the
//!   waiting mail's id and no mail of its own, also when it is repeated.

use super::{Oracle, ReturnedId, State};
use crate::invariant::Invariant;
use crate::store::OutboxRow;

impl Oracle {
    /// Checks that a backfill's response names the fact's own row. If the backfill created the row, its state must be
    /// `external` (sent by another system).
    pub fn check_backfill(&self, fact: &str, id: &str, was_created: bool) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::OneMailPerFact);
        let row = state.rows.get(id).cloned();
        let is_valid = row.is_some_and(|row| !was_created || row.status == "external");
        if !is_valid || state.row_by_fact.get(fact).is_some_and(|known| known != id) {
            state.add_violation(
                Invariant::OneMailPerFact,
                format!("{fact} was backfilled as {id}, which is not its row"),
            );
        }
    }

    /// Checks the mail `id` that a letterbox row (a "letter" in the messages below) became. The mail must belong to
    /// this fact, or to one with the same send name.
    pub fn check_letterbox_mail(&self, fact: &str, id: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::OneMailPerFact);
        if !state.rows.contains_key(id) {
            let what = format!("a letter of {fact} was adopted as {id}, and there is no such row");
            state.add_violation(Invariant::NothingLost, what);
        }
        if let Some(owner) = state.fact_of.get(id)
            && owner != fact
            && !state.share_send_name(fact, owner)
        {
            let what = format!("a letter of {fact} was adopted as the row of {owner}");
            state.add_violation(Invariant::OneMailPerFact, what);
        }
    }
}

impl State {
    /// Finds the fact of a backfilled row, which has no content, by its recipient, family and revision.
    pub(super) fn fact_without_content(&self, row: &OutboxRow) -> Option<String> {
        if row.status != "external" {
            return None;
        }
        // Two revisions (deliberate further mails for a fact) may go to one person, so compare the revision too.
        let found = self.facts.iter().find(|(fact, expected_mail)| {
            revision_of(fact) == row.revision
                && expected_mail.family == row.family
                && expected_mail.recipients[0].hash == row.recipient_hash
        });
        found.map(|(fact, _)| fact.clone())
    }

    /// Returns whether `id`, which a request for `fact` received, is the mail of another fact. The cases are:
    ///
    /// - It is no other fact's mail: false, and nothing is checked.
    /// - The two facts do not share a send name: true, and a violation, because only that name lets them share a mail.
    /// - `fact` had received an id of its own by `asked_at`, the time of the request: true, and a violation, because a
    ///   repeated request must get the same id.
    /// - Otherwise `fact` was rightly absorbed: true.
    pub(super) fn check_if_absorbed(&mut self, fact: &str, id: &str, asked_at: i64) -> bool {
        if let Some(first) = self.absorbed.get(fact).filter(|first| *first != id) {
            let what = format!("{fact} was merged into {first}, and then answered with {id}");
            self.add_violation(Invariant::OneMailPerFact, what);
        }
        let Some(owner) = self.fact_of.get(id).cloned().filter(|owner| owner != fact) else {
            return false;
        };
        self.absorbed.insert(fact.to_owned(), id.to_owned());
        self.report.checked(Invariant::OneMailPerFact);
        if !self.share_send_name(fact, &owner) {
            self.add_violation(
                Invariant::OneMailPerFact,
                format!("{fact} was answered with the row of {owner}"),
            );
        } else if let Some(ReturnedId { id: own_id, at }) = self.returned_ids.get(fact)
            && *at <= asked_at
        {
            let what = format!("{fact} is known as {own_id}, and was answered with the row of {owner}");
            self.add_violation(Invariant::OneMailPerFact, what);
        }
        self.report.count_situation("a send's name kept another one back");
        true
    }

    fn share_send_name(&self, fact: &str, other: &str) -> bool {
        let send_name = |fact: &str| self.facts.get(fact)?.name.as_ref();
        send_name(fact).is_some() && send_name(fact) == send_name(other)
    }
}

/// Returns 1 for "fact 3 revision 1", and 0 for "fact 3".
fn revision_of(fact: &str) -> i64 {
    fact.split_once(" revision ")
        .map_or(0, |(_, number)| number.parse().unwrap_or(0))
}
