//! Step 4: what is known is written down, whatever it takes, and what it means for the messages.

use std::collections::BTreeMap;

use super::ack_or_retry;
use super::calls::CallResults;
use super::run::{Claim, MessageOutcome, Run};
use crate::db::consume::change::Change;
use crate::db::consume::settle::{PauseNow, settle};
use crate::db::consume::standing::MailState;
use crate::mail::attempt::Outcome;
use crate::mail::codes::{Cause, LogCode};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::alarms;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};
use crate::provider::code::passes;

/// How often a list that could not be settled is halved: enough to corner a single bad row among a hundred.
const HALVINGS_MAX: u32 = 7;
/// Settles that one batch may spend on halving; the rest is left to the lease.
const SETTLES_MAX: u32 = 16;
/// Requests of an invocation before its first settle, calls apart: unreadable input, claim, open, and one to spare.
const SUBREQUESTS_BEFORE_SETTLE: u32 = 4;
/// Why a person has to decide about a mail that could be read.
const READABLE_DEAD_LETTER_CAUSES: [&str; 2] = [Cause::ClaimsExhausted.as_str(), Cause::OutboxIdUnclaimed.as_str()];

impl<W: World> Run<'_, W> {
    /// Step 4. A list that the database refuses is halved until the row is cornered that spoils it. What still cannot
    /// be written, and all of it where the database is not there, is left to the lease: the attempt stays open, and
    /// the same bytes are sent again under the same key.
    pub(super) async fn settle_halving(
        &self,
        claim: &Claim,
        called: CallResults,
        outcomes: &mut BTreeMap<String, MessageOutcome>,
    ) {
        let mut settles = 0u32;
        let mut raised = Vec::new();
        let settles_max = self.settles_max(called.calls);
        let mut stack = vec![(called.changes, called.pause, 0u32)];
        while let Some((changes, pause, halvings)) = stack.pop() {
            settles = settles.saturating_add(1);
            let now = self.world.clock().now();
            match settle(self.world.database(), &claim.token, now, &changes, pause.as_ref()).await {
                Ok(settled) => {
                    self.report_changes(&settled.standings, &changes, now, outcomes);
                    self.log_pause(settled.pause);
                    raised.extend(settled.alarms);
                }
                Err(error) => {
                    self.log_database_error(LogCode::SettleFailed, &error);
                    let mut changes = changes;
                    let helps = may_be_one_row(&error) && settles < settles_max;
                    if helps && changes.len() > 1 && halvings < HALVINGS_MAX {
                        let rest = changes.split_off(changes.len().div_ceil(2));
                        stack.push((rest, None, halvings.saturating_add(1)));
                        stack.push((changes, pause, halvings.saturating_add(1)));
                    } else if let (Some(pause), Some((_, of_next, _))) = (pause, stack.last_mut()) {
                        // The others wait for it, whatever becomes of this row.
                        of_next.get_or_insert(pause);
                    }
                }
            }
        }
        // Last, when the mails are written. Where no request is left for it, the next tick posts it.
        alarms::log(self.world, &raised);
        if settles.saturating_add(alarms::POST_SUBREQUESTS) <= settles_max {
            alarms::post(self.world, self.config, &raised).await;
        }
    }

    /// Halving takes what the calls have left of the invocation's requests.
    fn settles_max(&self, calls: usize) -> u32 {
        let calls = u32::try_from(calls).unwrap_or(u32::MAX);
        let left = self.config.timing.subrequest_budget.saturating_sub(calls);
        left.saturating_sub(SUBREQUESTS_BEFORE_SETTLE).min(SETTLES_MAX)
    }

    /// Says what became of mails, and decides about their messages.
    pub(super) fn report_changes(
        &self,
        states: &[MailState],
        changes: &[Change],
        at: Millis,
        outcomes: &mut BTreeMap<String, MessageOutcome>,
    ) {
        let (now, log) = (self.world.clock().now(), self.world.log());
        let mut sent = 0;
        for change in changes {
            let id = [("outboxId", Field::Id(&change.id))];
            let Some(mail) = states.iter().find(|mail| mail.id == change.id) else {
                log.note(Level::Warn, LogCode::ClaimLost, &id);
                continue;
            };
            outcomes.insert(
                mail.id.clone(),
                MessageOutcome::Decided(ack_or_retry::for_unclaimed_mail(mail, now, &self.config.timing)),
            );
            let is_accepted = change.message_id.is_some();
            // A repetition has the same time, so it knows the first run by it.
            let is_changed = mail.updated_at == at.get() && mail.cause == change.cause;
            let is_unreadable = change.status == Status::DeadLetter && change.outcome == Some(Outcome::NotSent);
            if is_accepted && mail.provider_message_id != change.message_id {
                log.note(Level::Alarm, LogCode::MessageIdConflict, &id);
            } else if !is_accepted && !is_changed {
                log.note(Level::Warn, LogCode::ClaimLost, &id);
            } else if is_unreadable && !READABLE_DEAD_LETTER_CAUSES.contains(&change.cause) {
                let [id] = id;
                log.note(
                    Level::Alarm,
                    LogCode::RowUnreadable,
                    &[id, ("reason", Field::Code(change.cause))],
                );
            } else if mail.status == Status::DeadLetter {
                log.note(Level::Alarm, LogCode::DeadLettered, &id);
            }
            if mail.status == Status::Unknown && !is_unreadable {
                log.note(Level::Alarm, LogCode::OutcomeUnknown, &id);
            }
            sent += i64::from(mail.status == Status::Sent);
        }
        let count = |is_counted: &dyn Fn(&Change) -> bool| {
            let rows = changes.iter().filter(|change| is_counted(change)).count();
            i64::try_from(rows).unwrap_or(i64::MAX)
        };
        let paced = count(&|change| Cause::Paced == change.cause);
        if paced > 0 {
            log.note(Level::Info, LogCode::RowsWithoutSlot, &[("rows", Field::Number(paced))]);
        }
        let in_quiet_hours = count(&|change| Cause::OutsideHours == change.cause);
        if in_quiet_hours > 0 {
            log.note(
                Level::Info,
                LogCode::RowsOutsideHours,
                &[("rows", Field::Number(in_quiet_hours))],
            );
        }
        let called = count(&|change| change.outcome != Some(Outcome::NotSent));
        if called > 0 {
            let fields = [("rows", Field::Number(called)), ("sent", Field::Number(sent))];
            log.note(Level::Info, LogCode::BatchSettled, &fields);
        }
    }

    fn log_pause(&self, pause: Option<PauseNow>) {
        let log = self.world.log();
        match pause {
            Some(PauseNow::New { reason }) => {
                let level = if passes(reason) { Level::Warn } else { Level::Alarm };
                log.note(level, LogCode::SendingPaused, &[("reason", Field::Code(reason))]);
            }
            Some(PauseNow::Known { reason }) => {
                log.note(
                    Level::Warn,
                    LogCode::SendingStillPaused,
                    &[("reason", Field::Code(reason))],
                );
            }
            None => {}
        }
    }
}

/// Whether the failure of a whole list may come from one of its rows.
fn may_be_one_row(error: &DatabaseError) -> bool {
    match error {
        DatabaseError::Constraint { .. } | DatabaseError::Failed { .. } => true,
        DatabaseError::Busy
        | DatabaseError::Refused { .. }
        | DatabaseError::SchemaMismatch
        | DatabaseError::Ambiguous
        | DatabaseError::Shape => false,
    }
}
