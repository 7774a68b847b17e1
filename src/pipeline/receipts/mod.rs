//! Receipts: what the provider says about mails it took. Acceptance is not delivery, and silence is not failure.
//!
//! IO steps, and what a death right after each leaves behind:
//!
//! 0. *Whose* (only where an event says nothing of it but the provider's id): the mails in doubt to its recipient are read.
//! 1. *Hear* (one transaction): the event, what it proves, the delivery, the suppression and the event's mark, or
//!    nothing of them. Dead after it: the provider sends the event again, and it is known.
//!    An event that nobody here understands is *kept as unreadable input* instead, under its own hash. Dead after it: the same.
//! 2. *Answer*. Only a database that could not take the event makes the provider send it again: repeating cannot mend
//!    anything else, and an endpoint that goes on failing is switched off.
//!
//! An event that belongs to no row waits. The settle that writes its message id joins it, in the same transaction; so does
//! the relay, where the id came in another way.

mod match_mail;
mod queue;

use core::time::Duration;

pub use queue::consume_events;

pub use crate::mail::proof::signature::WebhookSecrets;

use self::match_mail::{MailMatch, match_mail};
use crate::config::Config;
use crate::db::receipts::events::{About, Heard, NewReceipt, hear};
use crate::db::receipts::look_up::ambiguous_mails;
use crate::mail::codes::LogCode;
use crate::mail::delivery::{BounceKind, DeliveryEvent, EventKind, Named, Reading};
use crate::mail::proof::keys::recipient_hash;
use crate::pipeline::unreadable::park_receipt;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};
use crate::provider::Provider;
use crate::provider::webhook::Verified;

/// How far ahead of our clock an event may have happened: more than any two clocks differ.
const AHEAD_MAX: Duration = Duration::from_secs(24 * 3_600);

/// What became of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reception {
    /// Its effects are written.
    Heard,
    /// It was known already.
    Known,
    /// It belongs to no row yet.
    Waits,
    /// It is none of ours: another environment's, or about something else than a mail.
    Skipped,
    /// A call runs whose answer may say whose it is: it should come again.
    TooEarly,
    /// Nobody here understands it; it is kept for an operator, for this reason.
    Unreadable(&'static str),
}

impl Reception {
    /// The stable code, for answers.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Heard => "heard",
            Self::Known => "known",
            Self::Waits => "waits",
            Self::Skipped => "skipped",
            Self::TooEarly => "too_early",
            Self::Unreadable(_) => "parked",
        }
    }
}

/// Takes an event whose signature was good.
///
/// # Errors
/// [`DatabaseError`]: the provider has to send it again.
pub async fn receive<W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    event: &Verified<'_>,
    body: &[u8],
) -> Result<Reception, DatabaseError> {
    let reception = understand(world, config, provider, event.event_id(), body).await?;
    if let Reception::Unreadable(reason) = reception {
        park_receipt(world, reason, event.event_id(), body).await?;
    }
    Ok(reception)
}

/// Takes an event, unless nobody here understands it: [`Reception::Unreadable`] says that it should be kept.
///
/// # Errors
/// [`DatabaseError`]; nothing was written, unless it is `Ambiguous`.
pub async fn understand<W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    event_id: &str,
    body: &[u8],
) -> Result<Reception, DatabaseError> {
    let mut receipt = match provider.event(body, &config.sender.environment) {
        Reading::About(receipt) => receipt,
        Reading::OtherEnvironment => return Ok(skipped(world, "other_environment")),
        Reading::NotAboutAMail => return Ok(skipped(world, "not_about_a_mail")),
        Reading::NotUnderstood(reason) => return Ok(Reception::Unreadable(reason)),
    };
    let now = world.clock().now();
    if receipt.at > now.plus(AHEAD_MAX) {
        // Whatever it says would outrank all that the provider says later.
        return Ok(Reception::Unreadable("receipt_time_invalid"));
    }
    let hash = match &receipt.named {
        Named::One(address) => Some(recipient_hash(&config.recipient_secret, address)),
        Named::Several | Named::Nobody => None,
    };
    if let (Some(subject), Some(hash)) = (&receipt.subject, &hash) {
        let candidates = ambiguous_mails(world.database(), provider, hash, &receipt.message_id).await?;
        match match_mail(candidates, subject, receipt.at, config.timing.skew) {
            MailMatch::Found(id) => receipt.tagged_id = Some(id),
            MailMatch::CallRunning => return Ok(Reception::TooEarly),
            MailMatch::Undecidable => {}
        }
    }
    let new = NewReceipt {
        event_id: receipt.event_id.as_deref().unwrap_or(event_id),
        news: receipt.news,
        bounce: receipt.bounce,
        at: receipt.at,
        provider: provider.name(),
        provider_scope: &config.provider_scope,
        message_id: &receipt.message_id,
        tagged_id: receipt.tagged_id.as_deref(),
        about: match (&receipt.named, &hash) {
            (Named::One(_), Some(hash)) => About::Recipient(hash),
            (Named::Nobody, _) => About::TheRow,
            (Named::Several, _) | (Named::One(_), None) => About::Unclear,
        },
    };
    match hear(world.database(), &new, now).await {
        Ok(recorded) => {
            log_event(world, &receipt, &recorded);
            Ok(match (recorded.known, recorded.outbox_id) {
                (true, _) => Reception::Known,
                (_, Some(_)) => Reception::Heard,
                (_, None) => Reception::Waits,
            })
        }
        // The event itself is what the database refuses: sent again, it would be refused again.
        Err(DatabaseError::Constraint { .. } | DatabaseError::Failed { .. } | DatabaseError::Shape) => {
            Ok(Reception::Unreadable("receipt_refused"))
        }
        Err(
            error @ (DatabaseError::Busy
            | DatabaseError::Refused { .. }
            | DatabaseError::SchemaMismatch
            | DatabaseError::Ambiguous),
        ) => Err(error),
    }
}

fn skipped<W: World>(world: &W, reason: &'static str) -> Reception {
    world
        .log()
        .note(Level::Info, LogCode::ReceiptSkipped, &[("reason", Field::Code(reason))]);
    Reception::Skipped
}

fn log_event<W: World>(world: &W, receipt: &DeliveryEvent, recorded: &Heard) {
    let log = world.log();
    let news = ("news", Field::Code(receipt.news.as_str()));
    if recorded.known {
        log.note(Level::Info, LogCode::ReceiptKnown, &[news]);
        return;
    }
    let Some(id) = recorded.outbox_id.as_deref() else {
        // It may be another program's on the same account. What people said must not get lost in it all the same.
        let level = if suppresses(receipt) { Level::Warn } else { Level::Info };
        log.note(level, LogCode::ReceiptWaits, &[news]);
        return;
    };
    let id = ("outboxId", Field::Id(id));
    log.note(Level::Info, LogCode::ReceiptHeard, &[news, id]);
    if recorded.proved {
        log.note(Level::Warn, LogCode::SentByReceipt, &[id]);
    }
    if recorded.second_mail {
        log.note(Level::Alarm, LogCode::DuplicateSeen, &[id]);
    }
    if recorded.conflict {
        log.note(Level::Alarm, LogCode::MessageIdConflict, &[id]);
    }
    if suppresses(receipt) && receipt.named == Named::Several {
        log.note(Level::Alarm, LogCode::ReceiptRecipientUnclear, &[id]);
    }
    if receipt.bounce == Some(BounceKind::Undetermined) {
        log.note(Level::Warn, LogCode::BounceUndetermined, &[id]);
    }
}

/// Whether nobody may write to the recipient any more.
fn suppresses(receipt: &DeliveryEvent) -> bool {
    receipt.news == EventKind::Complained
        || (receipt.news == EventKind::Bounced && receipt.bounce == Some(BounceKind::Permanent))
}
