//! Step 4: writes what became of the mails, logs it, and decides about their queue messages.

use az::SaturatingAs;

use super::ack_or_retry;
use super::calls::CallResults;
use super::run::{Claim, MessageOutcome, Run};
use crate::db::consume::change::Change;
use crate::db::consume::providers::{ProviderState, ProviderStates};
use crate::db::consume::settle::{PauseNow, settle};
use crate::db::consume::standing::MailState;
use crate::mail::attempt::Outcome;
use crate::mail::codes::{Cause, LogCode};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::alarms;
use crate::ports::database::DatabaseError;
use crate::ports::subrequests::REQUEST;
use crate::ports::{Clock as _, Field, Level, Log as _, World};
use crate::provider::code::ends_by_itself;

/// How often a list of changes that the database refuses is halved: enough to isolate one bad row among a hundred.
const HALVINGS_MAX: u32 = 7;
/// The most settle transactions of one claim. The remaining mails wait for the claim to run out.
const SETTLES_MAX: u32 = 16;
/// The causes of dead letters whose stored data could be read.
const READABLE_DEAD_LETTER_CAUSES: [&str; 3] = [
    Cause::PartlySentAgain.as_str(),
    Cause::ClaimsExhausted.as_str(),
    Cause::OutboxIdUnclaimed.as_str(),
];

impl<W: World> Run<'_, W> {
    /// Step 4. If the database refuses the changes, they are halved until the bad row is isolated. Changes that still
    /// cannot be written, or all of them if the database is down, are dropped: the attempt stays open, and once the
    /// claim has run out the same bytes are sent again under the same key.
    pub(super) async fn settle_halving(&mut self, claim: &Claim, called: CallResults, probed_pauses: &[String]) {
        let mut settles = 0u32;
        let (mut raised, mut providers) = (Vec::new(), called.providers);
        let mut stack = vec![(called.changes, called.pause, 0u32)];
        while let Some((changes, pause, halvings)) = stack.pop() {
            settles = settles.saturating_add(1);
            let now = self.world.clock().now();
            self.subrequests.take(REQUEST);
            let database = self.world.database();
            match settle(
                database,
                &claim.token,
                now,
                &changes,
                pause.as_ref(),
                &providers,
                probed_pauses,
            )
            .await
            {
                Ok(settled) => {
                    self.log_providers(&core::mem::take(&mut providers), &settled.changed_providers);
                    self.report_changes(&settled.standings, &changes, now);
                    self.log_pause(settled.pause);
                    raised.extend(settled.alarms);
                }
                Err(error) => {
                    self.world.log().warn(LogCode::SettleFailed, error.code());
                    let mut changes = changes;
                    let helps = may_be_one_row(&error) && settles < SETTLES_MAX && self.subrequests.has(REQUEST);
                    if helps && changes.len() > 1 && halvings < HALVINGS_MAX {
                        let rest = changes.split_off(changes.len().div_ceil(2));
                        stack.push((rest, None, halvings.saturating_add(1)));
                        stack.push((changes, pause, halvings.saturating_add(1)));
                    } else if let (Some(pause), Some((_, of_next, _))) = (pause, stack.last_mut()) {
                        // Other mails depend on the pause, so the next transaction writes it even though this row
                        // failed.
                        of_next.get_or_insert(pause);
                    }
                }
            }
        }
        // Alarms come after the mails are written.
        alarms::log(self.world, &raised);
        alarms::post(self.world, self.config, &mut self.subrequests, &raised).await;
    }

    /// Logs what became of the changed mails, and decides about their messages. `at` is the time of the write.
    pub(super) fn report_changes(&mut self, states: &[MailState], changes: &[Change], at: Millis) {
        let (now, log) = (self.world.clock().now(), self.world.log());
        let mut sent = 0;
        for change in changes {
            let id = [("outboxId", Field::Id(&change.id))];
            let Some(mail) = states.iter().find(|mail| mail.id == change.id) else {
                log.write(Level::Warn, LogCode::ClaimLost, &id);
                continue;
            };
            self.outcomes.insert(
                mail.id.clone(),
                MessageOutcome::Decided(ack_or_retry::for_unclaimed_mail(mail, now, &self.config.timing)),
            );
            let is_accepted = change.message_id.is_some();
            // A repeated transaction carries the same time, so the time shows that the change is ours.
            let is_changed = mail.updated_at == at.get() && mail.cause == change.cause;
            let is_unreadable = change.status == Status::DeadLetter && change.outcome == Some(Outcome::NotSent);
            if is_accepted && mail.provider_message_id != change.message_id {
                log.write(Level::Alarm, LogCode::MessageIdConflict, &id);
            } else if !is_accepted && !is_changed {
                log.write(Level::Warn, LogCode::ClaimLost, &id);
            } else if is_unreadable && !READABLE_DEAD_LETTER_CAUSES.contains(&change.cause) {
                let [id] = id;
                log.write(
                    Level::Alarm,
                    LogCode::RowUnreadable,
                    &[id, ("reason", Field::Code(change.cause))],
                );
            } else if mail.status == Status::DeadLetter {
                log.write(Level::Alarm, LogCode::DeadLettered, &id);
            } else if Cause::CopiesLeftOut == change.cause {
                log.write(Level::Warn, LogCode::CopiesLeftOut, &id);
            }
            if mail.status == Status::Unknown && !is_unreadable {
                log.write(Level::Alarm, LogCode::OutcomeUnknown, &id);
            }
            sent += i64::from(mail.status == Status::Sent);
        }
        let count = |is_counted: &dyn Fn(&Change) -> bool| {
            let rows = changes.iter().filter(|change| is_counted(change)).count();
            rows.saturating_as::<i64>()
        };
        let paced = count(&|change| Cause::Paced == change.cause);
        if paced > 0 {
            log.write(Level::Info, LogCode::RowsWithoutSlot, &[("rows", Field::Number(paced))]);
        }
        let in_quiet_hours = count(&|change| Cause::OutsideHours == change.cause);
        if in_quiet_hours > 0 {
            log.write(
                Level::Info,
                LogCode::RowsOutsideHours,
                &[("rows", Field::Number(in_quiet_hours))],
            );
        }
        let called = count(&|change| change.outcome != Some(Outcome::NotSent));
        if called > 0 {
            let fields = [("rows", Field::Number(called)), ("sent", Field::Number(sent))];
            log.write(Level::Info, LogCode::BatchSettled, &fields);
        }
    }

    fn log_providers(&self, states: &ProviderStates, changed: &[&'static str]) {
        for (name, state) in states.iter().filter(|(name, _)| changed.contains(name)) {
            let (log, provider) = (self.world.log(), ("provider", Field::Code(name)));
            match state {
                ProviderState::Fails(pause) => log.write(
                    Level::Warn,
                    LogCode::ProviderDown,
                    &[provider, ("reason", Field::Code(pause.reason))],
                ),
                ProviderState::Works => log.write(Level::Info, LogCode::ProviderBack, &[provider]),
                ProviderState::NotProbed { .. } => {}
            }
        }
    }

    fn log_pause(&self, pause: Option<PauseNow>) {
        let log = self.world.log();
        match pause {
            Some(PauseNow::New { reason }) => {
                let level = if ends_by_itself(reason) {
                    Level::Warn
                } else {
                    Level::Alarm
                };
                log.write(level, LogCode::SendingPaused, &[("reason", Field::Code(reason))]);
            }
            Some(PauseNow::Known { reason }) => {
                log.write(
                    Level::Warn,
                    LogCode::SendingStillPaused,
                    &[("reason", Field::Code(reason))],
                );
            }
            None => {}
        }
    }
}

/// Whether a single row could have caused this failure of the whole transaction.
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
