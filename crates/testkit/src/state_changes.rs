//! The mail's state machine as a table, [`ALL`]. It is a specification, and does not drive the Worker: `docs/states.md`
//! and every transition that the simulation observes are checked against it.
//!
//! Each entry has the event, the states before, the state after, and the *causes* (reason codes) that may be stored. In
//! the descriptions, "it" is the mail. A *dead letter* is an unsent mail that waits for an operator, and `Unknown`
//! means that the provider may or may not have accepted the mail.

use sealpost::mail::codes::Cause;
use sealpost::mail::status::Status::{
    self, Canceled, DeadLetter, Enqueued, Expired, External, Failed, Pending, Processing, Retry, Sent, Shadowed,
    Suppressed, Unknown,
};

/// One kind of event that changes a mail's state or its cause.
#[derive(Clone, Copy, Debug)]
pub struct StateChange {
    /// The description in the manual.
    pub event: &'static str,
    /// The states in which it can happen; none for a new mail.
    pub from: &'static [Status],
    /// The state after it.
    pub to: Status,
    /// The causes that may be stored with the mail and in its history.
    pub causes: Causes,
}

/// The causes that a transition may store. Each variant lists fixed causes, and some allow further codes.
#[derive(Clone, Copy, Debug)]
pub enum Causes {
    /// One of these.
    Only(&'static [Cause]),
    /// One of these, or the error code of a provider call.
    OrProviderError(&'static [Cause]),
    /// One of these, or an error code for stored data that cannot be read.
    OrReadError(&'static [Cause]),
    /// One of these, or any code.
    OrAnyCode(&'static [Cause]),
}

/// The states of an unfinished mail that no consumer is processing.
const WAITING: &[Status] = &[Pending, Enqueued, Retry];
/// The states of a mail that is still to be sent.
const OPEN: &[Status] = &[Pending, Enqueued, Processing, Retry];
/// The unfinished states and `dead_letter`, in which an unsent mail waits for an operator.
const OPEN_OR_DEAD: &[Status] = &[Pending, Enqueued, Processing, Retry, DeadLetter];
/// The states in which a mail has no message id from the provider.
const WITHOUT_ID: &[Status] = &[
    Pending, Enqueued, Processing, Retry, Failed, Suppressed, Expired, Canceled, External, DeadLetter, Unknown,
];
/// The causes of a cancellation.
const CANCELLATIONS: &[Cause] = &[Cause::CanceledByProducer, Cause::CanceledByOperator];
/// The reasons for giving up on a mail before its next attempt.
const STOPPED: &[Cause] = &[
    // The provider may have forgotten the idempotency key, so a retry could be a duplicate.
    Cause::ProviderWindowClosed,
    // The mail was to replace an `Unknown` one, which turned out to have been sent.
    Cause::FirstWasSent,
    // The producer is the app that submitted the mail.
    Cause::CanceledByProducer,
    Cause::RecipientSuppressed,
    Cause::RecipientNotAllowed,
    // The deadline has passed.
    Cause::WindowMissed,
    // The mail has crashed the Worker too often.
    Cause::ClaimsExhausted,
    // The deployed version cannot render the mail.
    Cause::OutboxIdUnclaimed,
    // Another mail has stopped the batch request that both are part of.
    Cause::BatchStopped,
];

/// Every allowed transition, in the order of a mail's life cycle.
pub const ALL: &[StateChange] = &[
    change(
        "A mail is recorded",
        &[],
        Pending,
        // `Held`: sending is not enabled for this kind of mail.
        Causes::Only(&[Cause::Recorded, Cause::Held]),
    ),
    // In shadow mode, mails are recorded but never sent.
    change(
        "It is recorded in shadow mode",
        &[],
        Shadowed,
        Causes::Only(&[Cause::ShadowMode]),
    ),
    change(
        "The app cancels it while it is a row of its outbox",
        &[],
        Canceled,
        Causes::Only(&[Cause::CanceledByProducer]),
    ),
    change(
        "It is recorded too late",
        &[],
        Expired,
        Causes::Only(&[Cause::WindowMissed]),
    ),
    change(
        "Another system has sent it",
        &[],
        External,
        Causes::Only(&[Cause::Backfilled]),
    ),
    change(
        "It is recorded beyond `max_per_recipient`",
        &[Pending],
        Suppressed,
        Causes::Only(&[Cause::RecipientLimit]),
    ),
    change(
        "Its app has used up its `per_day`",
        &[Pending, Processing],
        Retry,
        Causes::Only(&[Cause::AppLimit]),
    ),
    change(
        "It is put into the queue",
        &[Pending, Retry],
        Enqueued,
        Causes::Only(&[Cause::Published]),
    ),
    // To claim a mail is to lease it for sending.
    change("A Worker claims it", OPEN, Processing, Causes::Only(&[Cause::Claimed])),
    change(
        "It has to wait, or is to be retried",
        &[Processing],
        Retry,
        // The causes of waiting, which `src/mail/wait.rs` lists, are allowed too.
        Causes::OrProviderError(&[
            // The stored provider request is outdated, and is built again.
            Cause::FrozenAnew,
            Cause::SenderChanged,
            Cause::BatchStopped,
            // The Worker ran out of time or, in the next cause, of subrequests.
            Cause::LeaseTooShort,
            Cause::InvocationFull,
            Cause::ProviderCooldown,
        ]),
    ),
    change(
        "The queue's retries run out",
        WAITING,
        Retry,
        Causes::Only(&[Cause::QueueExhausted]),
    ),
    change(
        "Its cause of waiting ends",
        &[Retry],
        Retry,
        Causes::Only(&[Cause::PauseLifted, Cause::PauseRanOut, Cause::Released, Cause::TriedNow]),
    ),
    change(
        "The provider accepts it",
        WITHOUT_ID,
        Sent,
        Causes::Only(&[Cause::Accepted]),
    ),
    change(
        "The provider refuses it for good",
        &[Processing],
        Failed,
        Causes::OrProviderError(&[]),
    ),
    change(
        "The provider declines it too often",
        &[Processing],
        DeadLetter,
        Causes::OrProviderError(&[]),
    ),
    change(
        "Its recipient must not get email",
        &[Processing, DeadLetter],
        Suppressed,
        Causes::Only(&[Cause::RecipientSuppressed, Cause::RecipientNotAllowed]),
    ),
    change(
        "Its deadline passes",
        &[Processing, DeadLetter],
        Expired,
        Causes::Only(&[Cause::WindowMissed]),
    ),
    change(
        "It was canceled while a Worker held it, or repeats an email that was sent",
        &[Processing, DeadLetter],
        Canceled,
        Causes::Only(&[Cause::CanceledByProducer, Cause::FirstWasSent]),
    ),
    change(
        "An operator has sent the dead letter again as a new email",
        &[DeadLetter],
        Canceled,
        Causes::Only(&[Cause::ReplacedByCopy]),
    ),
    change(
        "This version cannot send it",
        &[Processing],
        DeadLetter,
        Causes::OrReadError(&[Cause::ClaimsExhausted, Cause::OutboxIdUnclaimed]),
    ),
    change(
        "It must not be repeated, and may have been accepted",
        &[Processing],
        Unknown,
        Causes::OrAnyCode(STOPPED),
    ),
    change(
        "Its recipient unsubscribes",
        OPEN,
        Suppressed,
        Causes::Only(&[Cause::Unsubscribed]),
    ),
    change("It is canceled", OPEN_OR_DEAD, Canceled, Causes::Only(CANCELLATIONS)),
    // An unsubscribe or a cancellation after an attempt with no clear result, such as a timeout.
    change(
        "The same, where it may have been accepted",
        OPEN,
        Unknown,
        Causes::Only(&[
            Cause::Unsubscribed,
            Cause::CanceledByProducer,
            Cause::CanceledByOperator,
        ]),
    ),
    change(
        "A backup is restored in which it was still to be sent",
        OPEN_OR_DEAD,
        Unknown,
        Causes::Only(&[Cause::Restored]),
    ),
    // To purge is to cancel waiting mails in bulk.
    change(
        "An operator purges it",
        &[Pending, Enqueued, Retry, DeadLetter],
        Canceled,
        Causes::Only(&[Cause::Purged]),
    ),
    change(
        "An operator discards the dead letter",
        &[DeadLetter],
        Canceled,
        Causes::Only(&[Cause::Discarded]),
    ),
    change(
        "Another system has sent it meanwhile",
        OPEN_OR_DEAD,
        External,
        Causes::Only(&[Cause::Backfilled]),
    ),
    change(
        "A version runs that can read it",
        &[DeadLetter],
        Retry,
        Causes::Only(&[Cause::ReadableAgain]),
    ),
    change(
        "An operator retries a dead letter, or an email that was purged or has failed",
        &[DeadLetter, Failed, Canceled],
        Retry,
        Causes::Only(&[Cause::RetriedByOperator]),
    ),
    change(
        "An event of the provider proves that it was accepted",
        WITHOUT_ID,
        Sent,
        Causes::Only(&[Cause::ProvedByProviderEvent]),
    ),
    change(
        "It was accepted under the message id of another mail",
        WITHOUT_ID,
        Unknown,
        Causes::Only(&[Cause::MessageIdConflict]),
    ),
    // A look-up through the provider's API finds the mail.
    change(
        "The provider's list has it",
        &[Unknown, Failed],
        Sent,
        Causes::Only(&[Cause::LookUpFound]),
    ),
    change(
        "An operator says that it went out",
        &[Unknown],
        Sent,
        Causes::Only(&[Cause::VerdictSent]),
    ),
    // A provider event contradicts the operator's verdict that the mail went out.
    change(
        "An event disproves that",
        &[Sent],
        Unknown,
        Causes::Only(&[Cause::VerdictDisproved]),
    ),
    change(
        "An operator says that it did not go out",
        &[Unknown],
        Failed,
        Causes::Only(&[Cause::VerdictNotSent]),
    ),
    change(
        "An operator has it sent again: the old mail",
        &[Unknown],
        Unknown,
        Causes::Only(&[Cause::SentAgain]),
    ),
    change(
        "The same: the new email",
        &[],
        Pending,
        Causes::Only(&[Cause::SentAgain]),
    ),
];

const fn change(event: &'static str, from: &'static [Status], to: Status, causes: Causes) -> StateChange {
    StateChange {
        event,
        from,
        to,
        causes,
    }
}
