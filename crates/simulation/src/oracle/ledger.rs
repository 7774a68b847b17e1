//! The part of the simulation's oracle (its checker of invariants) that checks deduplication in special cases. A fact
//! is a business event that must cause one mail, so it must be neither lost (invariant I1) nor recorded twice (I2).
//!
//! - A backfill records that another system has sent a fact's mail, so that Sealpost never sends it.
//! - An app can submit a fact by writing a row into the letterbox table, which Sealpost then adopts as a mail.
//! - An app may give a send a name. While that mail waits, a new fact with the same name is *absorbed*: it gets the
//!   waiting mail's id and no mail of its own.
//! - A revision is a deliberate further mail for a fact, such as a repeated invitation. It must reuse the secret link
//!   that the recipient may already have, for as long as the earlier content is stored (I5).

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Oracle, ReturnedId, State};
use crate::ledger::{LINK, SECRET_FAMILY};
use crate::report::Invariant;
use crate::store::{OutboxRow, Store};

impl Oracle {
    /// Returns the secret link in a row's content.
    pub fn link_of(&self, row: &str) -> Option<String> {
        let state = self.inner.borrow();
        state
            .links
            .iter()
            .find(|(id, _)| id == row)
            .map(|(_, link)| link.clone())
    }

    /// Checks that a backfill's response names the fact's own row. If the backfill created the row, its state must be
    /// `external` (sent by another system).
    pub fn check_backfill(&self, fact: &str, id: &str, was_created: bool) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I2);
        let row = state.rows.get(id).cloned();
        let is_valid = row.is_some_and(|row| !was_created || row.status == "external");
        if !is_valid || state.row_by_fact.get(fact).is_some_and(|known| known != id) {
            state.add_violation(
                Invariant::I2,
                format!("{fact} was backfilled as {id}, which is not its row"),
            );
        }
    }

    /// Checks the mail `id` that a letterbox row (a "letter" in the messages below) became. The mail must belong to
    /// this fact, or to one with the same send name.
    pub fn check_letterbox_mail(&self, fact: &str, id: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I2);
        if !state.rows.contains_key(id) {
            let what = format!("a letter of {fact} was adopted as {id}, and there is no such row");
            state.add_violation(Invariant::I1, what);
        }
        let name = |fact: &str| {
            state
                .facts
                .get(fact)
                .and_then(|expected_mail| expected_mail.name.clone())
        };
        let first = state.fact_of.get(id).filter(|first| *first != fact).cloned();
        if let Some(first) = first.filter(|first| name(fact).is_none() || name(fact) != name(first)) {
            let what = format!("a letter of {fact} was adopted as the row of {first}");
            state.add_violation(Invariant::I2, what);
        }
    }
}

impl State {
    /// Finds the fact of a backfilled row, which has no content, by its recipient, family and revision.
    pub(super) fn fact_without_content(&self, row: &OutboxRow) -> Option<String> {
        if row.status != "external" {
            return None;
        }
        // Two revisions may go to one person, so compare the revision too. It ends the fact's name, as in "fact 3
        // revision 1".
        let revision = |name: &str| {
            name.split_once(" revision ")
                .map_or(0, |(_, number)| number.parse().unwrap_or(0))
        };
        let found = self.facts.iter().find(|(name, expected_mail)| {
            revision(name) == row.revision
                && expected_mail.family == row.family
                && expected_mail.recipients[0].hash == row.recipient_hash
        });
        found.map(|(name, _)| name.clone())
    }

    /// Whether a caller got the id of another fact's row. That is a violation unless both facts have the same send
    /// name, and no caller had received an id for this fact by `asked_at`, the time of the request.
    pub(super) fn check_if_absorbed(&mut self, fact: &str, id: &str, asked_at: i64) -> bool {
        let Some(first) = self.fact_of.get(id).cloned().filter(|first| first != fact) else {
            return false;
        };
        self.report.checked(Invariant::I2);
        let name = |fact: &str| {
            self.facts
                .get(fact)
                .and_then(|expected_mail| expected_mail.name.clone())
        };
        if name(fact).is_none() || name(fact) != name(&first) {
            self.add_violation(Invariant::I2, format!("{fact} was answered with the row of {first}"));
        } else if let Some(ReturnedId { id: own_id, at }) = self.returned_ids.get(fact)
            && *at <= asked_at
        {
            let what = format!("{fact} is known as {own_id}, and was answered with the row of {first}");
            self.add_violation(Invariant::I2, what);
        }
        self.report.event("a send's name kept another one back");
        true
    }

    /// Checks and records the secret link in a row's content.
    ///
    /// For example, revision 0 was sent with link A, and the app submits revision 1 with link B. Revision 1 must store
    /// A. It keeps B if revision 0 went to somebody else, ended unsent, or has had its content deleted.
    ///
    /// An operator's resend or copy always keeps its original's link. A resend passes that link on even if it ended
    /// unsent, because its original may have gone out.
    fn check_link(&mut self, row: &OutboxRow, content: &str, store: &Store) {
        let Some(link) = link_of(content) else { return };
        let recorded_index = self.links.iter().position(|(id, _)| *id == row.id);
        if recorded_index.is_some_and(|at| self.links[at].1 == link) {
            return;
        }
        self.report.checked(Invariant::I5);
        let fact = |id: &str| {
            let name = self.fact_of.get(id)?;
            Some(name.split(" revision").next().unwrap_or_default().to_owned())
        };
        let base_fact = fact(&row.id);
        let rows = Rc::clone(&self.rows);
        let has_link_to_reuse = |id: &str| {
            let Some(other) = rows.get(id).filter(|other| other.id != row.id) else {
                return false;
            };
            fact(id) == base_fact
                && other.recipient_hash == row.recipient_hash
                && (other.resend_of.is_some() || !ENDED_UNSENT.contains(&other.status.as_str()))
                && store.one_number(CONTENT_COUNT, id) > 0
        };
        let link_source = match row.resend_of.as_ref().or(row.copy_of.as_ref()) {
            Some(of) => self.links.iter().find(|(id, _)| id == of),
            None => self.links.iter().find(|(id, _)| has_link_to_reuse(id)),
        };
        match link_source.cloned() {
            Some((first, earlier_link)) => {
                self.report.event("a later revision had a link to reuse");
                if earlier_link != link {
                    self.add_violation(Invariant::I5, format!("{} has another link than {first}", row.id));
                }
            }
            // Simulated apps end each link with the number of its revision.
            None if !link.ends_with(&format!(".{}.", row.revision)) => {
                self.add_violation(Invariant::I5, format!("{} has a link that is not its own", row.id));
            }
            None => {}
        }
        match recorded_index {
            Some(at) => self.links[at].1 = link,
            None => self.links.push((row.id.clone(), link)),
        }
    }

    /// Checks the links of new rows in recording order, and again when a row is claimed. Until then, a repeated intake
    /// may change the link because an earlier mail went out after all.
    pub(super) fn check_links(
        &mut self,
        before: &BTreeMap<String, OutboxRow>,
        after: &BTreeMap<String, OutboxRow>,
        store: &Store,
    ) {
        let is_due = |row: &&OutboxRow| match before.get(&row.id) {
            None => row.family == SECRET_FAMILY,
            Some(old) => row.family == SECRET_FAMILY && row.status == "processing" && old.status != "processing",
        };
        let mut rows: Vec<&OutboxRow> = after.values().filter(is_due).collect();
        rows.sort_by_key(|row| row.seq);
        for row in rows {
            let content = store.one_text(CONTENT, &row.id).unwrap_or_default();
            self.check_link(row, &content, store);
        }
    }

    /// Checks that a request to the provider contains the link of the stored content (the "letter").
    pub(super) fn check_link_in_request(&mut self, key: &str, body: &str) {
        let Some(id) = self.row_by_key.get(key) else { return };
        let Some((_, link)) = self.links.iter().find(|(of, _)| of == id) else {
            return;
        };
        // Undo the quoted-printable encoding of a MIME body.
        if !body.replace(r"=\r\n", "").replace("=3D", "=").contains(link.as_str()) {
            let what = format!("the mail of {id} says another link than its letter");
            self.add_violation(Invariant::I5, what);
        }
    }
}

/// States of mails that did not go out and never will. `rows.rs` checks that they are truthful.
const ENDED_UNSENT: [&str; 5] = ["suppressed", "expired", "canceled", "failed", "shadowed"];

const CONTENT: &str = "SELECT body FROM letters WHERE outbox_id = ?1";
const CONTENT_COUNT: &str = "SELECT count(*) FROM letters WHERE outbox_id = ?1";

fn link_of(content: &str) -> Option<String> {
    let from = content.find(LINK)?;
    let link = content[from..].split('"').next()?;
    Some(link.to_owned())
}
