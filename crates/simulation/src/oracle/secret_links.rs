//! The part of the simulation's oracle (its checker of invariants) that checks secret links, such as the one that
//! accepts an invitation. A fact is a business event that should cause one mail, and a row is that mail in `outbox`.
//!
//! A revision is a deliberate further mail for a fact, such as a repeated invitation. It carries its own link. Without
//! one, it must repeat the recipient's earlier link, for as long as that content is stored.

use std::collections::BTreeMap;

use super::{Oracle, State};
use crate::deduplication::{LINK, SECRET_FAMILY};
use crate::invariant::Invariant;
use crate::store::{OutboxRow, Store};

const CONTENT: &str = "SELECT body FROM letters WHERE outbox_id = ?1";

const CONTENT_COUNT: &str = "SELECT count(*) FROM letters WHERE outbox_id = ?1";

/// The secret link in a row's content.
#[derive(Clone)]
pub(super) struct StoredLink {
    row_id: String,
    link: String,
}

impl Oracle {
    /// Returns the secret link in a row's content.
    pub fn link_of(&self, row_id: &str) -> Option<String> {
        Some(self.inner.borrow().stored_link(row_id)?.link.clone())
    }
}

impl State {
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
        // One transaction may store a revision before the mail whose link it repeats.
        let earlier = self.links.clone();
        for row in &rows {
            let content = store.one_text(CONTENT, &row.id).unwrap_or_default();
            if let Some(link) = extract_link(&content) {
                self.links.retain(|stored| stored.row_id != row.id);
                let row_id = row.id.clone();
                self.links.push(StoredLink { row_id, link });
            }
        }
        for row in rows {
            let was_stored = |id: &str| {
                earlier
                    .iter()
                    .find(|stored| stored.row_id == id)
                    .map(|stored| &stored.link)
            };
            let link = self.stored_link(&row.id).map(|stored| &stored.link);
            if row.status != "external" && (!before.contains_key(&row.id) || was_stored(&row.id) != link) {
                self.check_link(row, &earlier, store);
            }
        }
    }

    /// For example, revision 0 was sent with link A. Revision 1 with link B must store B, and one without a link must
    /// store A, unless revision 0 went to somebody else or has had its content deleted.
    ///
    /// An operator's resend or copy always keeps its original's link.
    fn check_link(&mut self, row: &OutboxRow, earlier: &[StoredLink], store: &Store) {
        self.report.checked(Invariant::SameBytesOnRetry);
        let link = self.stored_link(&row.id).map(|stored| &stored.link);
        let is_of_same_person = |stored: &&StoredLink| {
            self.rows.get(&stored.row_id).is_some_and(|other| {
                other.id != row.id
                    && self.fact_without_revision(other) == self.fact_without_revision(row)
                    && other.recipient_hash == row.recipient_hash
                    && store.one_number(CONTENT_COUNT, &other.id) > 0
            })
        };
        let fact = self.fact_of.get(&row.id).and_then(|fact| self.facts.get(fact));
        let repeats_link = fact.is_some_and(|fact| fact.repeats_link);
        let is_right = match (row.resend_of.as_ref().or(row.copy_of.as_ref()), link) {
            (Some(original), _) => self.stored_link(original).map(|stored| &stored.link) == link,
            // Simulated apps end each link with the number of its revision.
            (None, _) if !repeats_link => link.is_none_or(|link| link.ends_with(&format!(".{}.", row.revision))),
            (None, Some(link)) => self
                .links
                .iter()
                .filter(is_of_same_person)
                .any(|other| other.link == *link),
            (None, None) => !earlier.iter().any(|stored| is_of_same_person(&stored)),
        };
        if repeats_link && link.is_some() {
            self.report.count_situation("a later revision had a link to reuse");
        }
        if !is_right {
            self.add_violation(Invariant::SameBytesOnRetry, format!("{} has the wrong link", row.id));
        }
    }

    /// Returns "fact 3" for a row of "fact 3 revision 1".
    fn fact_without_revision(&self, row: &OutboxRow) -> Option<&str> {
        self.fact_of.get(&row.id)?.split(" revision").next()
    }

    fn stored_link(&self, row_id: &str) -> Option<&StoredLink> {
        self.links.iter().find(|stored| stored.row_id == row_id)
    }

    /// Checks that a request to the provider contains the link of the stored content (the "letter").
    pub(super) fn check_link_in_request(&mut self, key: &str, body: &str) {
        let Some(id) = self.row_by_key.get(key) else { return };
        let Some(StoredLink { link, .. }) = self.stored_link(id) else {
            return;
        };
        // Undo the quoted-printable encoding of a MIME body.
        if !body.replace(r"=\r\n", "").replace("=3D", "=").contains(link.as_str()) {
            let what = format!("the mail of {id} says another link than its letter");
            self.add_violation(Invariant::SameBytesOnRetry, what);
        }
    }
}

fn extract_link(content: &str) -> Option<String> {
    let from = content.find(LINK)?;
    let link = content[from..].split('"').next()?;
    Some(link.to_owned())
}
