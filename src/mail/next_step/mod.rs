//! What happens to a mail next: [`next_step`] decides it, from what the database has and what the program knows of itself.
//!
//! Mails that share a frozen request are decided here one by one. The consumer (`pipeline::consume::send_or_wait`) sees
//! to it that they are sent, delayed and stopped together.

use super::codes::Cause;
use super::explain::Why;
use super::facts::{Conditions, Mail};
use super::providers::pause_scope;
use super::route::route;
use super::status::{Phase, Status};
use super::time::Millis;
use super::wait::{Wait, Waiting};

/// What happens to a mail next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// It goes to the provider.
    Send(Payload),
    /// Its turn has not come, so no claim takes it.
    NotDue(Why, Option<Millis>),
    /// A guard holds it back.
    Wait(Waiting<'a>),
    /// It must not be sent any more, and ends in this state.
    Stop(Status, StopCause),
    /// It has come to its end, or a person has to decide.
    Nothing,
}

/// Which request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// The request that is frozen, byte for byte.
    Frozen,
    /// A request that has to be made and frozen first.
    New,
    /// The same, although the frozen one may have been accepted.
    SecondCopy,
}

/// Why a mail must not be sent any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopCause {
    /// It may have been accepted, and the provider might take a repetition for a new mail.
    ProviderWindowClosed,
    /// It repeats a mail that was sent after all.
    FirstWasSent,
    /// It was a dead letter, and an operator has sent it again as a new mail.
    ReplacedByCopy,
    /// It was a dead letter, and only some of its recipients have a copy. They would get it twice.
    PartlySentAgain,
    /// Its producer called it off while a worker held it.
    CanceledByProducer,
    /// Its recipient must not be written to.
    RecipientSuppressed,
    /// It has expired.
    WindowMissed,
    /// It crashed its Worker in isolation too often.
    ClaimsExhausted,
    /// This version cannot render it, because it does not know the family or the template.
    OutboxIdUnclaimed,
}

impl StopCause {
    /// The same as a cause of the mail.
    pub const fn cause(self) -> Cause {
        match self {
            Self::ProviderWindowClosed => Cause::ProviderWindowClosed,
            Self::FirstWasSent => Cause::FirstWasSent,
            Self::ReplacedByCopy => Cause::ReplacedByCopy,
            Self::PartlySentAgain => Cause::PartlySentAgain,
            Self::CanceledByProducer => Cause::CanceledByProducer,
            Self::RecipientSuppressed => Cause::RecipientSuppressed,
            Self::WindowMissed => Cause::WindowMissed,
            Self::ClaimsExhausted => Cause::ClaimsExhausted,
            Self::OutboxIdUnclaimed => Cause::OutboxIdUnclaimed,
        }
    }

    /// The word in the database and in answers.
    pub const fn as_str(self) -> &'static str {
        self.cause().as_str()
    }

    /// The state in which it ends a mail that was certainly not accepted.
    const fn state(self) -> Status {
        match self {
            Self::ProviderWindowClosed => Status::Unknown,
            Self::FirstWasSent | Self::ReplacedByCopy | Self::CanceledByProducer => Status::Canceled,
            Self::RecipientSuppressed => Status::Suppressed,
            Self::WindowMissed => Status::Expired,
            Self::PartlySentAgain | Self::ClaimsExhausted | Self::OutboxIdUnclaimed => Status::DeadLetter,
        }
    }
}

/// Decides what happens to a mail next.
pub fn next_step<'a>(mail: &Mail, conditions: &'a Conditions<'_>, now: Millis) -> NextStep<'a> {
    if mail.status.phase() != Phase::Open {
        return NextStep::Nothing;
    }
    if let Some(end) = later(mail.claim_expires_at, now) {
        return NextStep::NotDue(Why::BeingSent, Some(end));
    }
    if let Some(cause) = stop_cause(mail, conditions, now) {
        let state = if mail.may_have_been_accepted() || mail.first_copy_provider.is_some() {
            Status::Unknown
        } else {
            cause.state()
        };
        return NextStep::Stop(state, cause);
    }
    if mail.cause == Cause::AppLimit.as_str() {
        return NextStep::Wait(Waiting::open_ended(Wait::AppLimit));
    }
    if let Some(due) = later(mail.due_at(), now) {
        let why = if mail.not_before >= mail.next_attempt_at {
            Why::TooEarly
        } else {
            Why::WaitsForTry
        };
        return NextStep::NotDue(why, Some(due));
    }
    if needs_second_copy(mail, conditions, now) {
        return NextStep::Send(Payload::SecondCopy);
    }
    if let Err(waiting) = route(mail, conditions, now) {
        return NextStep::Wait(waiting);
    }
    if mail.needs_admission() && !conditions.is_dequeued {
        return NextStep::NotDue(Why::WaitsForRateLimit, None);
    }
    let names_nobody_suppressed = conditions.suppression_in_request(mail, now).is_none();
    NextStep::Send(
        if conditions.program.keeps_request_of(mail) && names_nobody_suppressed {
            Payload::Frozen
        } else {
            Payload::New
        },
    )
}

/// Why it must not be sent any more: the first cause that holds.
fn stop_cause(mail: &Mail, conditions: &Conditions<'_>, now: Millis) -> Option<StopCause> {
    let program = &conditions.program;
    let is_due = later(mail.due_at(), now).is_none();
    // A frozen request is given up when the mail is due, and not before.
    let needs_a_request = mail.request_sha256.is_none() || (is_due && !program.keeps_request_of(mail));

    let can_be_kept_back = !mail.must_be_repeated_for_others();
    let is_copied = mail.copied_recipients > 0 && !mail.may_have_been_accepted();

    if program.repeated_until(mail).is_some_and(|end| end <= now) && !program.may_go_twice(mail) {
        Some(StopCause::ProviderWindowClosed)
    } else if mail.earlier_was_sent && !mail.may_have_been_accepted() {
        Some(StopCause::FirstWasSent)
    } else if is_copied && mail.copied_recipients >= mail.recipients.len() {
        Some(StopCause::ReplacedByCopy)
    } else if can_be_kept_back && mail.called_off_at.is_some() {
        Some(StopCause::CanceledByProducer)
    } else if can_be_kept_back && conditions.suppression_of(mail, now).is_some() {
        Some(StopCause::RecipientSuppressed)
    } else if mail.not_after.is_some_and(|end| end <= now.get()) {
        Some(StopCause::WindowMissed)
    } else if is_copied {
        Some(StopCause::PartlySentAgain)
    } else if mail.isolated_crashes >= program.isolated_crashes_max {
        Some(StopCause::ClaimsExhausted)
    } else if needs_a_request && !program.can_write(mail) {
        Some(StopCause::OutboxIdUnclaimed)
    } else {
        None
    }
}

/// Whether a mail that may go twice cannot be repeated any more, or only at a provider that is paused while another one is not.
fn needs_second_copy(mail: &Mail, conditions: &Conditions<'_>, now: Millis) -> bool {
    let program = &conditions.program;
    let is_paused = |provider: &str| {
        conditions
            .pause(&pause_scope(provider))
            .is_some_and(|pause| !pause.is_partial())
    };
    let is_stuck =
        || mail.provider.as_deref().is_some_and(is_paused) && !program.providers.ways_of(&mail.family).all(is_paused);
    program.repeated_until(mail).is_some_and(|end| end <= now || is_stuck()) && program.may_go_twice(mail)
}

/// A time that has not come yet.
pub(super) fn later(at: Option<i64>, now: Millis) -> Option<Millis> {
    at.map(Millis::new).filter(|at| *at > now)
}

#[cfg(test)]
pub(super) mod tests;
