//! The one state of an id whose mail was sent again: what it should be, and what polling and events say.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use sealpost::db::statement_text;

use super::State;
use super::rows::NOTHING_WENT_OUT;
use crate::report::Invariant::E6;
use crate::store::{EventRow, Store};

/// States that the app hears nothing of.
const UNTOLD: [&str; 6] = ["pending", "enqueued", "processing", "retry", "external", "shadowed"];

static POLLED: LazyLock<String> = LazyLock::new(|| {
    statement_text("SELECT told.status FROM outbox o JOIN outbox told ON told.seq = {in_its_place} WHERE o.id = ?1")
});
static HEARD: LazyLock<String> = LazyLock::new(|| {
    statement_text("SELECT coalesce(e.id_status, e.to_status) FROM events e WHERE e.seq = ?1 AND {is_for_app}")
});

#[derive(Default)]
pub(super) struct Ids {
    /// For each row, the id that the app was given.
    pub(super) given: BTreeMap<String, String>,
    ids: BTreeMap<String, Id>,
}

#[derive(Default)]
struct Id {
    /// Its rows with their states, the oldest first.
    rows: Vec<(String, String)>,
    /// What its state should be.
    state: String,
    /// The last event of state for the app.
    heard: Option<String>,
}

impl State {
    /// Follows a transaction's changes. Returns those that change the state of an id, each with that state.
    pub(super) fn ids_changed<'a>(&mut self, changes: &'a [EventRow], store: &Store) -> Vec<(&'a EventRow, String)> {
        let mut moves = Vec::new();
        for change in changes.iter().filter(|one| one.from.as_ref() != Some(&one.to)) {
            let row = &change.outbox_id;
            let given = self
                .ids
                .given
                .get(row)
                .or_else(|| self.shared_id(row))
                .unwrap_or(row)
                .clone();
            self.ids.given.insert(row.clone(), given.clone());
            let id = self.ids.ids.entry(given).or_default();
            match id.rows.iter_mut().find(|(other, _)| other == row) {
                Some((_, state)) => state.clone_from(&change.to),
                None => id.rows.push((row.clone(), change.to.clone())),
            }
            let newest = |states: &[&str]| id.rows.iter().rfind(|(_, state)| states.contains(&state.as_str()));
            let state = newest(&["sent", "external"])
                .or_else(|| newest(&["unknown"]))
                .or_else(|| newest(&["dead_letter"]))
                .or_else(|| newest(&["pending", "enqueued", "processing", "retry"]))
                .or(id.rows.last().filter(|_| change.cause == "replaced_by_copy"))
                .map_or(&change.to, |(_, state)| state)
                .clone();
            if std::mem::replace(&mut id.state, state.clone()) != state {
                moves.push((change, state));
            }
            id.heard = store.one_text(&HEARD, &change.seq.to_string()).or(id.heard.take());
        }
        for change in changes {
            self.polling_agrees(&change.outbox_id, store);
        }
        moves
    }

    /// The id of the mail in whose place a new row goes out. The copy of what has gone out is a second mail.
    fn shared_id(&self, row: &str) -> Option<&String> {
        let row = self.rows.get(row)?;
        let first = self.rows.get(row.resend_of.as_ref().or(row.copy_of.as_ref())?)?;
        let given = self.ids.given.get(&first.id)?;
        let has_gone = ["sent", "external", "shadowed"].contains(&self.ids.ids[given].state.as_str());
        (row.resend_of.is_some() || first.cause == "replaced_by_copy" || !has_gone).then_some(given)
    }

    fn polling_agrees(&mut self, row: &str, store: &Store) {
        let Some(given) = self.ids.given.get(row) else { return };
        let id = &self.ids.ids[given];
        let Some(polled) = store.one_text(&POLLED, given) else {
            return;
        };
        self.report.checked(E6);
        let mut rows = id.rows.iter().filter_map(|(row, _)| self.rows.get(row));
        // I3 says the same of a single row.
        let denies = id.rows.len() > 1
            && polled != "external"
            && NOTHING_WENT_OUT.contains(&polled.as_str())
            && rows.any(|row| self.keys(row).iter().any(|key| self.may_have_gone(key)));
        if denies || polled != id.state || (!UNTOLD.contains(&polled.as_str()) && id.heard.as_ref() != Some(&polled)) {
            let what = format!(
                "{given} polls {polled}, was last told as {:?}, and has the rows {:?}",
                id.heard, id.rows
            );
            self.broken(E6, what);
        }
    }

    /// Whether a mail that this row repeats after a verdict has been proved, at a time that `before` accepts.
    pub(super) fn first_was_proved(&self, row: &str, before: impl Fn(&str) -> bool) -> bool {
        let rows = self.ids.given.get(row).map(|given| &self.ids.ids[given].rows);
        let mut earlier = rows.into_iter().flatten().take_while(|(id, _)| id != row);
        earlier.any(|(id, state)| state == "sent" && self.rows[id].resolved_at.is_some() && before(id))
    }
}
