//! One fact, one mail, through every way in: what another system sent is never called, a send's name keeps back only what
//! is new, and a link that somebody may have in hand is in every later mail to them for as long as a letter says it.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Oracle, State};
use crate::ledger::{LINK, SECRET_FAMILY};
use crate::report::Invariant;
use crate::store::{OutboxRow, Store};

impl Oracle {
    /// The link in the letter of a row, and so in its mail.
    pub fn link_of(&self, row: &str) -> Option<String> {
        let state = self.inner.borrow();
        state
            .links
            .iter()
            .find(|(id, _)| id == row)
            .map(|(_, link)| link.clone())
    }

    /// Somebody was told that a fact is known to have been sent by another system: `made` now, or known before.
    pub fn backfilled(&self, fact: &str, id: &str, made: bool) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I2);
        let row = state.rows.get(id).cloned();
        let right = row.is_some_and(|row| !made || row.status == "external");
        if !right || state.row_of.get(fact).is_some_and(|known| known != id) {
            state.broken(
                Invariant::I2,
                format!("{fact} was backfilled as {id}, which is not its row"),
            );
        }
    }
}

impl Oracle {
    /// A letter of this fact became this row: its own, or that of another fact whose send had the same name and waited.
    pub fn adopted(&self, fact: &str, id: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I2);
        if !state.rows.contains_key(id) {
            let what = format!("a letter of {fact} was adopted as {id}, and there is no such row");
            state.broken(Invariant::I1, what);
        }
        let name = |fact: &str| state.facts.get(fact).and_then(|truth| truth.name.clone());
        let first = state.fact_of.get(id).filter(|first| *first != fact).cloned();
        if let Some(first) = first.filter(|first| name(fact).is_none() || name(fact) != name(first)) {
            let what = format!("a letter of {fact} was adopted as the row of {first}");
            state.broken(Invariant::I2, what);
        }
    }
}

impl State {
    /// The fact of a row without a letter: another system sent it, and only its recipient is known.
    pub(super) fn fact_without_content(&self, row: &OutboxRow) -> Option<String> {
        if row.status != "external" {
            return None;
        }
        // Two revisions may go to one person.
        let revision = |name: &str| {
            name.split_once(" revision ")
                .map_or(0, |(_, number)| number.parse().unwrap_or(0))
        };
        let found = self.facts.iter().find(|(name, truth)| {
            revision(name) == row.revision
                && truth.family == row.family
                && truth.recipients[0].hash == row.recipient_hash
        });
        found.map(|(name, _)| name.clone())
    }

    /// Whether a caller was rightly told another fact's row: that one has the same name, was waiting, and this fact had no
    /// row of its own when the caller asked.
    pub(super) fn is_absorbed(&mut self, fact: &str, id: &str, asked_at: i64) -> bool {
        let Some(first) = self.fact_of.get(id).cloned().filter(|first| first != fact) else {
            return false;
        };
        self.report.checked(Invariant::I2);
        let name = |fact: &str| self.facts.get(fact).and_then(|truth| truth.name.clone());
        if name(fact).is_none() || name(fact) != name(&first) {
            self.broken(Invariant::I2, format!("{fact} was answered with the row of {first}"));
        } else if let Some((own, _)) = self.told.get(fact).filter(|(_, at)| *at <= asked_at).cloned() {
            let what = format!("{fact} is known as {own}, and was answered with the row of {first}");
            self.broken(Invariant::I2, what);
        }
        self.report.event("a send's name kept another one back");
        true
    }

    /// A letter says the link that its recipient may have in hand: of the first letter of the fact that is still there, that
    /// went to the same person, and whose mail went out, may have, or still may. Where there is none, it says its own.
    fn link_recorded(&mut self, row: &OutboxRow, content: &str, store: &Store) {
        let Some(link) = link_of(content) else { return };
        let before = self.links.iter().position(|(id, _)| *id == row.id);
        if before.is_some_and(|at| self.links[at].1 == link) {
            return;
        }
        self.report.checked(Invariant::I5);
        let fact = |id: &str| {
            let name = self.fact_of.get(id)?;
            Some(name.split(" revision").next().unwrap_or_default().to_owned())
        };
        let of_this = fact(&row.id);
        let rows = Rc::clone(&self.rows);
        let binds = |id: &str| {
            let Some(other) = rows.get(id).filter(|other| other.id != row.id) else {
                return false;
            };
            fact(id) == of_this
                && other.recipient_hash == row.recipient_hash
                && (other.resend_of.is_some() || !ENDED.contains(&other.status.as_str()))
                && store.one_number(CONTENTS, id) > 0
        };
        let alive = match row.resend_of.as_ref().or(row.copy_of.as_ref()) {
            Some(of) => self.links.iter().find(|(id, _)| id == of),
            None => self.links.iter().find(|(id, _)| binds(id)),
        };
        match alive.cloned() {
            Some((first, known)) => {
                self.report.event("a later revision had a link to reuse");
                if known != link {
                    self.broken(Invariant::I5, format!("{} has another link than {first}", row.id));
                }
            }
            None if !link.ends_with(&format!(".{}.", row.revision)) => {
                self.broken(Invariant::I5, format!("{} has a link that is not its own", row.id));
            }
            None => {}
        }
        match before {
            Some(at) => self.links[at].1 = link,
            None => self.links.push((row.id.clone(), link)),
        }
    }

    /// Looks at the letters of new rows, in the order of their recording; and once more when a row is claimed: until then
    /// the second run of its request may find that an earlier mail went out after all.
    pub(super) fn links_recorded(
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
            self.link_recorded(row, &content, store);
        }
    }

    /// A mail says the link of its letter.
    pub(super) fn link_called(&mut self, key: &str, body: &str) {
        let Some(id) = self.key_of.get(key) else { return };
        let Some((_, link)) = self.links.iter().find(|(of, _)| of == id) else {
            return;
        };
        // MIME has it in quoted-printable.
        if !body.replace(r"=\r\n", "").replace("=3D", "=").contains(link.as_str()) {
            let what = format!("the mail of {id} says another link than its letter");
            self.broken(Invariant::I5, what);
        }
    }
}

/// States of mails that did not go out and never will; I3 holds them to it.
const ENDED: [&str; 5] = ["suppressed", "expired", "canceled", "failed", "shadowed"];

const CONTENT: &str = "SELECT body FROM letters WHERE outbox_id = ?1";
const CONTENTS: &str = "SELECT count(*) FROM letters WHERE outbox_id = ?1";

fn link_of(content: &str) -> Option<String> {
    let from = content.find(LINK)?;
    let link = content[from..].split('"').next()?;
    Some(link.to_owned())
}
