//! The part of the simulation's oracle (its checker of invariants) that checks secret links, such as the one that
//! accepts an invitation. A fact is a business event that should cause one mail, and a row is that mail in `outbox`.
//!
//! A revision is a deliberate further mail for a fact, such as a repeated invitation. It must reuse the link that the
//! recipient may already have, for as long as the earlier content is stored.

use std::collections::BTreeMap;

use super::{Oracle, State};
use crate::deduplication::{LINK, SECRET_FAMILY};
use crate::invariant::Invariant;
use crate::store::{OutboxRow, Store};

/// States of mails that did not go out and never will. `rows.rs` checks that they are truthful.
const ENDED_UNSENT: [&str; 5] = ["suppressed", "expired", "canceled", "failed", "shadowed"];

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
        for row in rows {
            let content = store.one_text(CONTENT, &row.id).unwrap_or_default();
            self.check_link(row, &content, store);
        }
    }

    /// Checks and records the secret link in a row's content.
    fn check_link(&mut self, row: &OutboxRow, content: &str, store: &Store) {
        let Some(link) = extract_link(content) else { return };
        if self.stored_link(&row.id).is_some_and(|stored| stored.link == link) {
            return;
        }
        self.report.checked(Invariant::SameBytesOnRetry);
        match self.link_to_reuse(row, store) {
            Some(earlier) => {
                self.report.count_situation("a later revision had a link to reuse");
                if earlier.link != link {
                    self.add_violation(
                        Invariant::SameBytesOnRetry,
                        format!("{} has another link than {}", row.id, earlier.row_id),
                    );
                }
            }
            // Simulated apps end each link with the number of its revision.
            None if !link.ends_with(&format!(".{}.", row.revision)) => {
                self.add_violation(
                    Invariant::SameBytesOnRetry,
                    format!("{} has a link that is not its own", row.id),
                );
            }
            None => {}
        }
        match self.links.iter_mut().find(|stored| stored.row_id == row.id) {
            Some(stored) => stored.link = link,
            None => self.links.push(StoredLink {
                row_id: row.id.clone(),
                link,
            }),
        }
    }

    /// Returns the earlier link that this row must have, if any.
    ///
    /// For example, revision 0 was sent with link A, and the app submits revision 1 with link B. Revision 1 must store
    /// A. It keeps B if revision 0 went to somebody else, ended unsent, or has had its content deleted.
    ///
    /// An operator's resend or copy always keeps its original's link. A resend passes that link on even if it ended
    /// unsent, because its original may have gone out.
    fn link_to_reuse(&self, row: &OutboxRow, store: &Store) -> Option<StoredLink> {
        if let Some(original_id) = row.resend_of.as_ref().or(row.copy_of.as_ref()) {
            return self.stored_link(original_id).cloned();
        }
        let passes_link_on = |other: &OutboxRow| {
            other.id != row.id
                && self.fact_without_revision(other) == self.fact_without_revision(row)
                && other.recipient_hash == row.recipient_hash
                && (other.resend_of.is_some() || !ENDED_UNSENT.contains(&other.status.as_str()))
                && store.one_number(CONTENT_COUNT, &other.id) > 0
        };
        self.links
            .iter()
            .find(|stored| self.rows.get(&stored.row_id).is_some_and(passes_link_on))
            .cloned()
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
