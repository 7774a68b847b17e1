//! The part of the simulation's oracle (its checker of invariants) that checks the state that an app sees for a mail
//! id.
//!
//! When an operator sends a mail again, several rows of `outbox` can share the id that the app was given. The oracle
//! computes their combined state: for example, a mail that is `unknown` (possibly sent) stays so if its resend fails.
//! Invariant `OneStatePerId` requires that polling and the app's last event both show that state, and that neither
//! reports "not sent" for a mail that may have gone out.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use sealpost::db::statement_text;

use super::State;
use super::rows::NOTHING_WENT_OUT;
use crate::invariant::Invariant::OneStatePerId;
use crate::store::{EventRow, Store};

/// The states of a mail that is still to be sent.
pub(super) const WAITING: [&str; 4] = ["pending", "enqueued", "processing", "retry"];
/// States for which the app gets no event, unless the mail had ended before.
const STATES_WITHOUT_EVENT: [&str; 6] = ["pending", "enqueued", "processing", "retry", "external", "shadowed"];

/// Selects the state that polling returns for a mail id. `{reported_mail_seq}` expands to the Worker's own SQL for
/// choosing the row that represents the id.
static POLLED_STATE_SQL: LazyLock<String> = LazyLock::new(|| {
    statement_text(
        "SELECT told.status FROM outbox o JOIN outbox told ON told.seq = {reported_mail_seq} WHERE o.id = ?1",
    )
});
/// Selects the state that an entry of the event log reports to the app. `{is_for_app}` expands to the Worker's own
/// condition for the entries that apps receive.
static EVENT_STATE_SQL: LazyLock<String> = LazyLock::new(|| {
    statement_text("SELECT coalesce(e.id_status, e.to_status) FROM events e WHERE e.seq = ?1 AND {is_for_app}")
});

#[derive(Default)]
pub(super) struct Ids {
    /// For each row, the id that the app was given.
    pub(super) app_visible_id: BTreeMap<String, String>,
    /// The rows that share each such id.
    groups: BTreeMap<String, RowGroup>,
}

#[derive(Default)]
struct RowGroup {
    /// The id and state of each row that shares this mail id, oldest first.
    rows: Vec<(String, String)>,
    /// The expected combined state.
    state: String,
    /// The state in the app's last event.
    last_event_state: Option<String>,
}

impl RowGroup {
    fn apply(&mut self, change: &EventRow) {
        match self.rows.iter_mut().find(|(row, _)| *row == change.outbox_id) {
            Some((_, state)) => state.clone_from(&change.to),
            None => self.rows.push((change.outbox_id.clone(), change.to.clone())),
        }
    }

    fn combined_state(&self, latest_change: &EventRow) -> String {
        // The first rank that has a row wins, and within it the newest row. `external` means sent by another system.
        const PRECEDENCE: [&[&str]; 5] = [&["sent"], &["external"], &["unknown"], &["dead_letter"], &WAITING];
        for rank in PRECEDENCE {
            if let Some((_, state)) = self.rows.iter().rfind(|(_, state)| rank.contains(&state.as_str())) {
                return state.clone();
            }
        }
        // Every row has ended unsent. The latest change decides, but a row that was replaced defers to its copy.
        match self.rows.last() {
            Some((_, state_of_copy)) if latest_change.cause == "replaced_by_copy" => state_of_copy.clone(),
            _ => latest_change.to.clone(),
        }
    }
}

impl State {
    /// Applies all of a transaction's state changes to the expected states, and only then compares those with the
    /// database, which shows no state in between.
    ///
    /// Returns the changes that alter an id's combined state, each with the new state or `requeued`.
    pub(super) fn check_id_states<'a>(
        &mut self,
        changes: &'a [EventRow],
        store: &Store,
    ) -> Vec<(&'a EventRow, String)> {
        let mut state_changes = Vec::new();
        for change in changes.iter().filter(|change| change.from.as_ref() != Some(&change.to)) {
            let app_visible_id = self.assign_app_visible_id(&change.outbox_id);
            let group = self.ids.groups.entry(app_visible_id).or_default();
            group.apply(change);
            let state = group.combined_state(change);
            if group.state != state {
                let had_ended = !group.state.is_empty() && !STATES_WITHOUT_EVENT.contains(&group.state.as_str());
                let is_requeued = had_ended && WAITING.contains(&state.as_str());
                group.state.clone_from(&state);
                state_changes.push((change, if is_requeued { "requeued".to_owned() } else { state }));
            }
            if let Some(event_state) = store.one_text(&EVENT_STATE_SQL, &change.seq.to_string()) {
                group.last_event_state = Some(event_state);
            }
        }
        for change in changes {
            self.check_polled_state(&change.outbox_id, store);
        }
        state_changes
    }

    /// Returns the id under which the app knows this row. It is chosen at the row's first change, and then stays.
    fn assign_app_visible_id(&mut self, row_id: &str) -> String {
        let known = self
            .ids
            .app_visible_id
            .get(row_id)
            .or_else(|| self.inherited_id(row_id));
        let id = known.map_or(row_id, String::as_str).to_owned();
        self.ids.app_visible_id.insert(row_id.to_owned(), id.clone());
        id
    }

    /// Returns the id that a row shares with the mail that it sends again (its original), or `None` if it has its own.
    ///
    /// | The row is                                                | Its id                         |
    /// |-----------------------------------------------------------|--------------------------------|
    /// | a mail that an app submitted                              | its own                        |
    /// | an operator's resend of an `unknown` mail (`resend_of`)   | the original's                 |
    /// | a copy (`copy_of`) that is not for the first recipient    | its own                        |
    /// | any other copy that replaces its original                 | the original's                 |
    /// | any other copy, if the original has not gone out          | the original's                 |
    /// | any other copy, if the original counts as gone out        | its own, as it is another mail |
    fn inherited_id(&self, row_id: &str) -> Option<&String> {
        let row = self.rows.get(row_id)?;
        let original = self.rows.get(row.resend_of.as_ref().or(row.copy_of.as_ref())?)?;
        let app_visible_id = self.ids.app_visible_id.get(&original.id)?;
        let is_for_first = |person: &String| *person == original.recipient_hash || row.copy_for == original.copy_for;
        if !row.copy_for.as_ref().is_none_or(is_for_first) {
            return None;
        }
        let has_gone = ["sent", "external", "shadowed"].contains(&self.ids.groups[app_visible_id].state.as_str());
        (row.resend_of.is_some() || original.cause == "replaced_by_copy" || !has_gone).then_some(app_visible_id)
    }

    /// Checks that polling this row's id returns the combined state, agrees with the last event, and does not deny a
    /// mail that a provider may have accepted.
    fn check_polled_state(&mut self, row_id: &str, store: &Store) {
        let Some(app_visible_id) = self.ids.app_visible_id.get(row_id) else {
            return;
        };
        let group = &self.ids.groups[app_visible_id];
        let Some(polled) = store.one_text(&POLLED_STATE_SQL, app_visible_id) else {
            return;
        };
        self.report.checked(OneStatePerId);
        let mut rows = group.rows.iter().filter_map(|(id, _)| self.rows.get(id));
        // The app must not be told "not sent" if a provider may have accepted any of the rows. `external` does not say
        // that, since another system has sent the mail. For an id with a single row, `rows.rs` makes this check.
        let falsely_unsent = group.rows.len() > 1
            && polled != "external"
            && NOTHING_WENT_OUT.contains(&polled.as_str())
            && rows.any(|row| self.keys(row).iter().any(|key| self.may_have_been_accepted(key)));
        let needs_event = !STATES_WITHOUT_EVENT.contains(&polled.as_str());
        let contradicts_event = needs_event && group.last_event_state.as_ref() != Some(&polled);
        if polled != group.state || contradicts_event || falsely_unsent {
            let what = format!(
                "{app_visible_id} polls {polled}, was last told as {:?}, and has the rows {:?}",
                group.last_event_state, group.rows
            );
            self.add_violation(OneStatePerId, what);
        }
    }

    /// Whether this row resends an `unknown` mail that has since been proved sent. `is_in_time` gets that mail's id,
    /// and returns whether the proof came early enough to count.
    pub(super) fn original_was_proved_sent(&self, row_id: &str, is_in_time: impl Fn(&str) -> bool) -> bool {
        let rows = self
            .ids
            .app_visible_id
            .get(row_id)
            .map(|app_visible_id| &self.ids.groups[app_visible_id].rows);
        let mut earlier = rows.into_iter().flatten().take_while(|(id, _)| id != row_id);
        // `resolved_at` shows that an operator has decided about the mail, so it was `unknown` before.
        earlier.any(|(id, state)| state == "sent" && self.rows[id].resolved_at.is_some() && is_in_time(id))
    }
}
