//! Records the events that a provider reports after accepting a mail, such as a delivery, bounce or complaint. An event
//! can also prove that an *ambiguous* mail, whose call had no clear result, was sent. A missing event proves nothing.
//!
//! An event is handled in these steps:
//!
//! 0. *Match* (one read), only if an event carries no id of ours: read the ambiguous mails to its recipient.
//! 1. *Record* (one transaction): the event, the acceptance that it proves, the delivery state and any suppression. An
//!    unreadable event is *quarantined* (stored for an operator) instead. After a crash the provider resends the event,
//!    and it is recognised as a duplicate.
//! 2. *Respond*. We request a retry only if the database or the forwarding to the app failed. Retries fix nothing else,
//!    and providers disable an endpoint that keeps failing.
//!
//! An event can arrive before the provider's message id is stored for its mail. It is then kept unmatched, and the
//! queue consumer attaches it when it stores the id. If the id arrives another way, the scheduled job attaches it.

mod match_mail;
mod queue;

use core::time::Duration;

pub use queue::consume_events;

use self::match_mail::{MailMatch, match_mail};
use crate::config::Config;
use crate::db::provider_events::ambiguous::ambiguous_mails;
use crate::db::provider_events::events::{NewProviderEvent, StoredEvent, store_event};
use crate::mail::blame::Blame;
use crate::mail::codes::LogCode;
use crate::mail::delivery::{BounceKind, DeliveryEvent, EventKind, EventRecipients, ParsedEvent};
use crate::mail::proof::keys::recipient_hash;
use crate::pipeline::unreadable::quarantine_provider_event;
use crate::pipeline::view::MailView;
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};
use crate::provider::webhook::Verified;
use crate::provider::{Provider, blame};

/// How far ahead of our clock an event may have happened: more than any two clocks differ.
const AHEAD_MAX: Duration = Duration::from_secs(24 * 3_600);

/// What became of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventOutcome {
    /// It was recorded and applied to its mail.
    Recorded,
    /// It was known already.
    Known,
    /// It was known already, and still no mail has its message id.
    StillUnmatched,
    /// It was recorded, and no mail has its message id yet.
    Unmatched,
    /// It belongs to another environment, or is not about a mail.
    Skipped,
    /// It may be about a mail whose call is still running. If it came through the events queue, it is retried later.
    TooEarly,
    /// It is unreadable for this reason, and belongs in the quarantine.
    Unreadable(&'static str),
}

impl EventOutcome {
    /// Whether it belongs to no mail that Sealpost is known to have sent.
    pub const fn is_without_mail(self) -> bool {
        matches!(self, Self::Unmatched | Self::StillUnmatched | Self::Skipped)
    }

    /// The stable code in the HTTP response: `heard` means recorded, and `parked` means quarantined.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Recorded => "heard",
            Self::Known | Self::StillUnmatched => "known",
            Self::Unmatched => "waits",
            Self::Skipped => "skipped",
            Self::TooEarly => "too_early",
            Self::Unreadable(_) => "parked",
        }
    }
}

/// Records an event whose signature is verified, or quarantines it if it is unreadable.
///
/// # Errors
/// [`DatabaseError`]: the provider has to send it again.
pub async fn receive(
    world: &impl World,
    config: &Config,
    provider: &dyn Provider,
    event: &Verified<'_>,
    body: &[u8],
) -> Result<EventOutcome, DatabaseError> {
    let outcome = record_event(world, config, provider, event.event_id(), body).await?;
    if let EventOutcome::Unreadable(reason) = outcome {
        quarantine_provider_event(world, reason, event.event_id(), body).await?;
    }
    Ok(outcome)
}

/// Parses and records an event. On [`EventOutcome::Unreadable`], the caller must quarantine it.
///
/// `envelope_id` came with the `body`, and identifies the event unless the body has an id of its own.
///
/// # Errors
/// [`DatabaseError`]. The failed transaction wrote nothing, unless the error is `DatabaseError::Ambiguous`, which means
/// that it may have committed.
pub async fn record_event(
    world: &impl World,
    config: &Config,
    provider: &dyn Provider,
    envelope_id: &str,
    body: &[u8],
) -> Result<EventOutcome, DatabaseError> {
    let event = match provider.parse_event(body, &config.sender.environment) {
        ParsedEvent::Delivery(event) => event,
        ParsedEvent::OtherEnvironment => return Ok(skipped(world, "other_environment")),
        ParsedEvent::NotAboutAMail => return Ok(skipped(world, "not_about_a_mail")),
        ParsedEvent::NotUnderstood(reason) => return Ok(EventOutcome::Unreadable(reason)),
    };
    // `Each` means that the event applies to every one of several recipients.
    let EventRecipients::Each(addresses) = &event.recipients else {
        return match_and_store(world, config, provider, event, envelope_id, body).await;
    };
    // Record one event for each recipient. After a crash midway the provider resends it, and the recorded ones are
    // duplicates.
    let mut outcome = EventOutcome::Skipped;
    for (position, address) in addresses.iter().enumerate() {
        let recipient_event = DeliveryEvent {
            recipients: EventRecipients::One(address.clone()),
            event_id: Some(format!("{envelope_id}.{position}")),
            ..event.clone()
        };
        outcome = match_and_store(world, config, provider, recipient_event, envelope_id, body).await?;
        if matches!(outcome, EventOutcome::Unreadable(_)) {
            break;
        }
    }
    Ok(outcome)
}

/// Steps 0 and 1 for one parsed event. There are three ways to find its mail:
///
/// - By our id of the mail, if the provider returns it with the event (`tagged_id`).
/// - By the provider's message id. An ambiguous mail has none stored, since no response told us the id.
/// - By recipient and subject among the ambiguous mails, which is step 0. Only events that need this have a `subject`.
///
/// `store_event` knows only the first two, so step 0 passes its result on as the `tagged_id`.
async fn match_and_store(
    world: &impl World,
    config: &Config,
    provider: &dyn Provider,
    mut event: DeliveryEvent,
    envelope_id: &str,
    body: &[u8],
) -> Result<EventOutcome, DatabaseError> {
    let now = world.now();
    if event.at > now.plus(AHEAD_MAX) {
        // An event from the future would outrank every later one.
        return Ok(EventOutcome::Unreadable("receipt_time_invalid"));
    }
    let recipient = match &event.recipients {
        EventRecipients::One(address) => Some(address),
        EventRecipients::Each(_) | EventRecipients::Unclear | EventRecipients::Nobody => None,
    };
    let hash = recipient.map(|address| recipient_hash(&config.recipient_secret, address));
    // With `delete_after`, or in a Durable Object that has been short of space, old mails are deleted, and a complaint
    // about one can still arrive. Step 0 could take it for proof that a newer mail with the same recipient and subject
    // was sent, so such complaints skip that step.
    let deletes_old_mails = config.timing.delete_after.is_some() || world.database_object().is_some();
    let mail_may_be_deleted = deletes_old_mails && event.event_type == EventKind::Complained;
    // Step 0.
    if !mail_may_be_deleted
        && let Some(subject) = &event.subject
        && let Some(hash) = &hash
    {
        let candidates = ambiguous_mails(world.database(), provider, hash, &event.message_id, |mail| {
            MailView::of(mail, config)?.sent_subject()
        })
        .await?;
        match match_mail(candidates, subject, event.at, config.timing.skew) {
            MailMatch::Found(id) => event.tagged_id = Some(id),
            MailMatch::CallRunning => return Ok(EventOutcome::TooEarly),
            MailMatch::Undecidable => {}
        }
    }

    // Step 1.
    // Further fields of the event, which are passed on to the app.
    let details = provider.event_details(body, event.event_type, recipient);
    // Resend does not say why a mail is put off.
    let is_refusal = event.bounce.is_some() || (event.event_type == EventKind::Delayed && !details.is_empty());
    let fault = is_refusal.then(|| blame::of_bounce(&details));
    let row = NewProviderEvent {
        event_id: event.event_id.as_deref().unwrap_or(envelope_id).to_owned(),
        event_type: event.event_type.as_str(),
        detail: event.bounce.map(BounceKind::as_str),
        at: event.at.get(),
        provider: provider.name(),
        provider_scope: config.provider_scope.clone(),
        message_id: event.message_id.clone(),
        tagged_id: event.tagged_id.clone(),
        // Some providers just repeat the mail's `to`, even if the event is about somebody in `cc`.
        is_exact: hash.is_some() && provider.events_name_their_recipient(),
        recipient_hash: hash,
        names_nobody: event.recipients == EventRecipients::Nobody,
        is_refusal: event.is_refusal,
        fault,
        details,
        // An ordinary event may be stored by a faster path.
        is_ordinary: !event.event_type.is_failure(),
    };
    match store_event(world, row, &config.policy.with_unsubscribe(), now).await {
        Ok(recorded) => {
            log_event(world, &event, fault, &recorded);
            Ok(match (recorded.known, recorded.outbox_id) {
                (true, Some(_)) => EventOutcome::Known,
                (true, None) => EventOutcome::StillUnmatched,
                (false, Some(_)) => EventOutcome::Recorded,
                (false, None) => EventOutcome::Unmatched,
            })
        }
        // The database refuses this very event, and would refuse it again.
        Err(error) if error.is_statement_failure() || error == DatabaseError::Shape => {
            Ok(EventOutcome::Unreadable("receipt_refused"))
        }
        Err(error) => Err(error),
    }
}

fn skipped(world: &impl World, reason: &'static str) -> EventOutcome {
    world.log().write(
        Level::Info,
        LogCode::ProviderEventSkipped,
        &[("reason", Field::Code(reason))],
    );
    EventOutcome::Skipped
}

fn log_event(world: &impl World, event: &DeliveryEvent, fault: Option<Blame>, recorded: &StoredEvent) {
    let spares_address = fault.is_some_and(|fault| fault.is_set_up() || fault == Blame::OnProvidersList);
    let suppresses =
        event.event_type == EventKind::Complained || (event.bounce == Some(BounceKind::Permanent) && !spares_address);
    let log = world.log();
    let event_type = ("news", Field::Code(event.event_type.as_str()));
    if recorded.known {
        log.write(Level::Info, LogCode::ProviderEventKnown, &[event_type]);
        return;
    }
    let Some(id) = recorded.outbox_id.as_deref() else {
        // It may be about another program's mail on the same account. A bounce or a complaint is logged as a warning,
        // so that it is not overlooked.
        let level = if suppresses { Level::Warn } else { Level::Info };
        log.write(level, LogCode::ProviderEventWaits, &[event_type]);
        return;
    };
    log.write(
        Level::Info,
        LogCode::ProviderEventRecorded,
        &[event_type, ("outboxId", Field::Id(id))],
    );
    // The event has proved that an ambiguous mail was sent.
    if recorded.proved {
        log.about_mail(Level::Warn, LogCode::SentByProviderEvent, id);
    }
    // The event shows that the mail went out twice.
    if recorded.second_mail {
        log.about_mail(Level::Alarm, LogCode::DuplicateSeen, id);
    }
    // The event's message id belongs to another mail.
    if recorded.conflict {
        log.about_mail(Level::Alarm, LogCode::MessageIdConflict, id);
    }
    if suppresses && (recorded.recipient_unclear || event.recipients == EventRecipients::Unclear) {
        log.about_mail(Level::Alarm, LogCode::ProviderEventRecipientUnclear, id);
    }
    if event.bounce == Some(BounceKind::Undetermined) {
        log.about_mail(Level::Warn, LogCode::BounceUndetermined, id);
    }
}
