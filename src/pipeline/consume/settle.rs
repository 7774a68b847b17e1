//! Step 4 of the queue consumer. It has claimed some mails, tried to send them, and chosen a `Change` of state for
//! each. This step *settles* the mails, which means that it stores those changes. It then logs the results, and notes
//! the stored states, from which `comeback/` decides about the queue messages.

use super::run::{Lease, Run};
use crate::config::policy::Policy;
use crate::db::consume::change::Change;
use crate::db::consume::mail_states::MailState;
use crate::db::consume::settle::{Settled, settle};
use crate::mail::attempt::Outcome;
use crate::mail::codes::{Cause, LogCode};
use crate::mail::pause_changes::PauseChanges;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::subrequests::REQUEST_COST;
use crate::ports::{Field, Level, Log as _, World};
use crate::provider;

/// How often a list of changes that the database refuses is halved: enough to isolate one bad row among a hundred.
const HALVINGS_MAX: u32 = 7;
/// After this many transactions for one claim, no list is halved again. Unsettled mails wait for the claim to expire.
const TRANSACTIONS_MAX: u32 = 16;
/// A mail that becomes a dead letter (needs an operator) without a provider call is logged as corrupt
/// (`RowUnreadable`), unless it has one of these causes.
const READABLE_DEAD_LETTER_CAUSES: [&str; 2] = [Cause::ClaimsExhausted.as_str(), Cause::OutboxIdUnclaimed.as_str()];

impl<W: World> Run<'_, W> {
    /// Stores the mails' new states. If the database refuses the list of changes, it is halved until the bad row is
    /// isolated.
    ///
    /// Changes that still cannot be written, or all of them if the database is down, are dropped. Their attempts keep
    /// no outcome, as after a crash, and the mails are picked up again once the claim has expired. A repeat of the
    /// provider call has the same bytes and idempotency key.
    pub(super) async fn settle_halving(
        &mut self,
        lease: &Lease,
        changes: Vec<Change>,
        mut pause_changes: PauseChanges,
    ) {
        let mut transactions = 0u32;
        // Each entry is a list of changes that is still to be stored, and how often it has been halved.
        let mut stack = Vec::new();
        if !changes.is_empty() {
            stack.push((changes, 0u32));
        }
        while let Some((mut changes, halvings)) = stack.pop() {
            transactions += 1;
            let now = self.world.now();
            self.subrequests.take(REQUEST_COST);
            // A provider's responses can also pause or resume sending. Those `pause_changes` affect other mails and
            // must not be dropped with a bad row, so every transaction includes them until one succeeds.
            match settle(self.world.database(), &lease.token, now, &changes, &pause_changes).await {
                Ok(settled) => {
                    self.log_and_note_states(&settled, &changes, &pause_changes, now);
                    pause_changes = PauseChanges::default();
                }
                Err(error) => {
                    self.world.log().warn(LogCode::SettleFailed, error.code());
                    self.has_database_failed |= !error.is_statement_failure();
                    // Only a failed statement can be the fault of a single row.
                    let may_split = error.is_statement_failure()
                        && transactions < TRANSACTIONS_MAX
                        && self.subrequests.has(REQUEST_COST);
                    if may_split && changes.len() > 1 && halvings < HALVINGS_MAX {
                        let rest = changes.split_off(changes.len().div_ceil(2));
                        stack.extend([rest, changes].map(|half| (half, halvings + 1)));
                    }
                }
            }
        }
    }

    /// Follows up a transaction that has succeeded: notes each mail's stored state, and logs what was written.
    pub(super) fn log_and_note_states(
        &mut self,
        settled: &Settled,
        changes: &[Change],
        pause_changes: &PauseChanges,
        written_at: Millis,
    ) {
        let (now, log) = (self.world.now(), self.world.log());
        self.waking.has_held |= changes.iter().any(|change| !change.held_by.is_empty());
        self.waking.has_ended_pause |= !pause_changes.ended.is_empty();
        let mut sent = 0;
        for change in changes {
            let Some(mail) = settled.states.iter().find(|mail| mail.id == change.id) else {
                log.about_mail(Level::Warn, LogCode::ClaimLost, &change.id);
                continue;
            };
            self.note_state(mail, now);
            log_anomalies(self.world, self.config.policy, change, mail, written_at);
            sent += i64::from(mail.status == Status::Sent);
        }
        for (cause, code) in [
            (Cause::RateLimited, LogCode::RowsWithoutSlot),
            (Cause::OutsideHours, LogCode::RowsOutsideHours),
        ] {
            let rows = changes.iter().filter(|change| cause == change.cause).count();
            if rows > 0 {
                log.write(Level::Info, code, &[("rows", Field::count(rows))]);
            }
        }
        let called = changes
            .iter()
            .filter(|change| change.outcome != Outcome::NotSent)
            .count();
        if called > 0 {
            let fields = [("rows", Field::count(called)), ("sent", Field::Number(sent))];
            log.write(Level::Info, LogCode::BatchSettled, &fields);
        }
        log_pauses(self.world, pause_changes, settled);
    }
}

/// Logs anything unusual about `change`, by comparing it with `mail`, the state that was read back after the write.
///
/// They can differ if our claim expired and another consumer took the mail. A provider's acceptance is stored even
/// then, but any other change is ignored, which is logged as `ClaimLost`.
fn log_anomalies(world: &impl World, policy: &Policy, change: &Change, mail: &MailState, written_at: Millis) {
    let log = world.log();
    let id = &change.id;
    let is_accepted = change.message_id.is_some();
    // The row has our change if it has our time and cause. That also holds if the transaction was retried.
    let has_our_change = mail.updated_at == written_at && mail.cause == change.cause;
    // The mail was given up without a provider call, which usually means that its row is corrupt.
    let is_dead_without_call = change.status == Status::DeadLetter && change.outcome == Outcome::NotSent;
    // Two message ids for one mail indicate a duplicate, unless it was sent twice on purpose.
    if is_accepted && mail.provider_message_id != change.message_id && !mail.is_sent_twice {
        log.about_mail(Level::Alarm, LogCode::MessageIdConflict, id);
    } else if !is_accepted && !has_our_change {
        log.about_mail(Level::Warn, LogCode::ClaimLost, id);
    } else if is_dead_without_call && !READABLE_DEAD_LETTER_CAUSES.contains(&change.cause) {
        log.write(
            Level::Alarm,
            LogCode::RowUnreadable,
            &[("outboxId", Field::Id(id)), ("reason", Field::Code(change.cause))],
        );
    } else if mail.status == Status::DeadLetter {
        // If the server kept refusing it, the tick's alarm decides whether that is more than one address's trouble.
        let level = if change.outcome == Outcome::Refused && Cause::SuppressedRecipientUnclear != change.cause {
            Level::Warn
        } else {
            Level::Alarm
        };
        log.about_mail(level, LogCode::DeadLettered, id);
    } else if Cause::CopiesLeftOut == change.cause {
        // The provider blocks one of the recipients, so the mail is retried without `cc` and `bcc`.
        log.about_mail(Level::Warn, LogCode::CopiesLeftOut, id);
    }
    if mail.status == Status::Unknown && !is_dead_without_call {
        let needs_verdict = policy.needs_verdict(&mail.family, mail.not_after, written_at);
        let level = if needs_verdict { Level::Alarm } else { Level::Info };
        log.about_mail(level, LogCode::OutcomeUnknown, id);
    }
}

/// Logs the pauses of sending that have begun, been renewed or ended.
pub(super) fn log_pauses(world: &impl World, pause_changes: &PauseChanges, settled: &Settled) {
    let log = world.log();
    let provider_of = |scope: &String| {
        let provider = provider::named(scope.strip_prefix(PAUSE_PREFIX)?)?;
        Some(("provider", Field::Code(provider.name())))
    };
    // `is_new_pause` has a flag for each pause: whether this transaction started it.
    for (pause, is_new) in pause_changes.pauses.iter().zip(&settled.is_new_pause) {
        let reason = ("reason", Field::Code(pause.reason));
        // `Some` is the pause of one provider, which a fallback covers. `None` pauses all mail or some kinds of mail.
        match (pause.scopes.first().and_then(provider_of), is_new) {
            (Some(provider), true) => log.write(Level::Warn, LogCode::ProviderDown, &[provider, reason]),
            (Some(_), false) => {}
            (None, true) if !pause.needs_a_person() => log.write(Level::Warn, LogCode::SendingPaused, &[reason]),
            (None, true) => log.write(Level::Alarm, LogCode::SendingPaused, &[reason]),
            (None, false) => log.write(Level::Warn, LogCode::SendingStillPaused, &[reason]),
        }
    }
    for provider in settled.ended_scopes.iter().filter_map(provider_of) {
        log.write(Level::Info, LogCode::ProviderBack, &[provider]);
    }
}
