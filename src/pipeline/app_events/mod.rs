//! Builds the events that notify an app about its mails (sent, bounced and so on), which it receives by webhook or by
//! polling.
//!
//! An event's body is not stored. It is rebuilt each time from the mail's content, with one-time codes and links
//! masked.

pub mod forward;
pub mod webhook;

use super::view::{MailView, ShownHead};
use crate::config::Config;
use crate::db::app_events::EventRow;
use crate::mail::app_event::{AppEvent, AppEventType, Detail, EventData, EventHeader, OwnData, event_id};
use crate::mail::blame::Blame;
use crate::mail::codes::Cause;
use crate::mail::delivery::{BounceKind, Details, EventKind};
use crate::mail::message::recipients::Role;
use crate::mail::message::secrets::{HIDDEN_CODE, HIDDEN_LINK};
use crate::mail::proof::keys::recipient_hash;

/// Replaces each one-time code or link in an event's subject.
const HIDDEN_IN_SUBJECT: &str = "***";

/// The event for a row; `None` if a newer version has written a type that this one does not know.
pub fn app_event(row: &EventRow, config: &Config) -> Option<AppEvent> {
    // `row.word` is the stored name of what happened, such as `bounced`.
    let event_type = AppEventType::of_row(&row.word, row.is_provider_event)?;
    // The mail's content with its secrets masked; `None` once the content is deleted.
    let view = MailView::for_app(&row.mail, config);
    let data = EventData {
        email_id: row.email_id.clone(),
        created_at: row.created_at.to_string(),
        sealpost: OwnData {
            family: row.mail.family.clone(),
            key: view
                .as_ref()
                .and_then(MailView::key)
                .filter(|_| !row.is_further_copy)
                .cloned(),
            cause: row.cause.clone(),
            fault: row.fault.map(Blame::fault),
            recipient_unclear: row.recipient_unclear.then_some(true),
            requeued: (event_type == AppEventType::DeliveryDelayed && !row.is_provider_event).then_some(true),
        },
        detail: type_specific_detail(event_type, row, view.as_ref(), &row.at.to_string()),
        ..view
            .map(|view| data_from_content(&view, row, config))
            .unwrap_or_default()
    };
    Some(AppEvent {
        id: event_id(&row.outbox_id, row.seq),
        event_type,
        created_at: row.dated_at.to_string(),
        data,
    })
}

/// Builds the members that come from the mail's content. If the event concerns one recipient, `to` lists only that one.
fn data_from_content(view: &MailView<'_>, row: &EventRow, config: &Config) -> EventData {
    let mut to = view.recipients();
    let event_recipient = row.recipient_hash.as_ref().and_then(|hash| {
        // Somebody who was left out or refused is missing from `to`, so their event looks among all that the app named.
        let mut candidates = to.clone();
        if matches!(
            EventKind::of(&row.word),
            Some(EventKind::Bounced | EventKind::Suppressed)
        ) {
            candidates.extend(
                view.specified_recipients()
                    .map(|(role, address)| (role, address.clone())),
            );
        }
        candidates
            .into_iter()
            .find(|(_, address)| recipient_hash(&config.recipient_secret, address) == *hash)
    });
    if let Some(recipient) = event_recipient {
        to = vec![recipient];
    } else if row.recipient_hash.is_some() && view.specified_recipients().any(|(_, address)| address.is_erased()) {
        // It names somebody whom an erasure has taken out. The app must not take their bounce for somebody else's.
        to.clear();
    } else if to.iter().any(|(role, _)| *role == Role::To) {
        // Like a `To` header, the event omits `cc` and `bcc` recipients.
        to.retain(|(role, _)| *role == Role::To);
    }
    let mut subject = view.subject().unwrap_or_default();
    if view.has_secrets() {
        subject = subject
            .replace(HIDDEN_CODE, HIDDEN_IN_SUBJECT)
            .replace(HIDDEN_LINK, HIDDEN_IN_SUBJECT);
    }
    let ShownHead { from, headers, .. } = view.head();
    EventData {
        message_id: view.message_id(&row.outbox_id).unwrap_or_default(),
        from,
        headers: Vec::from_iter(headers.into_iter().map(|(name, value)| EventHeader { name, value })),
        to: to.into_iter().map(|(_, address)| address.email).collect(),
        subject,
        tags: view.tags(),
        ..EventData::default()
    }
}

/// Builds the part that is specific to the event type. The provider's details are used only while the content exists.
fn type_specific_detail(
    event_type: AppEventType,
    row: &EventRow,
    view: Option<&MailView<'_>>,
    happened_at: &str,
) -> Option<Detail> {
    let from_provider: Details = match (view, &row.details) {
        (Some(_), Some(json)) => serde_json::from_str(json).unwrap_or_default(),
        _ => Details::default(),
    };
    // Both `verbatim` and `masked` read one of the provider's details. `masked` is for those that may quote a secret.
    let verbatim = |name: &str, default: &str| from_provider.get(name).map_or(default, String::as_str).to_owned();
    let masked = |name: &str, default: &str| match (view, from_provider.get(name)) {
        (Some(view), Some(text)) => view.hide_in_report(text),
        _ => default.to_owned(),
    };
    Some(match event_type {
        AppEventType::Bounced => Detail::Bounce {
            r#type: match BounceKind::of(&row.cause) {
                Some(BounceKind::Permanent) => "Permanent",
                Some(BounceKind::Transient) => "Transient",
                Some(BounceKind::Undetermined) | None => "Undetermined",
            },
            sub_type: verbatim("subType", "General"),
            message: masked("message", ""),
        },
        AppEventType::Opened => Detail::Open {
            timestamp: verbatim("timestamp", happened_at),
            ip_address: verbatim("ipAddress", ""),
            user_agent: verbatim("userAgent", ""),
        },
        AppEventType::Clicked => Detail::Click {
            // If masking changes the link, it contains a secret and is hidden entirely, since the remainder could
            // reveal too much. So is every link of a mail whose content is withheld as sensitive.
            link: if masked("link", "") != verbatim("link", "") || view.is_some_and(MailView::is_withheld) {
                HIDDEN_LINK.to_owned()
            } else {
                verbatim("link", "")
            },
            timestamp: verbatim("timestamp", happened_at),
            ip_address: verbatim("ipAddress", ""),
            user_agent: verbatim("userAgent", ""),
        },
        AppEventType::Failed => Detail::Failed {
            reason: masked("reason", &row.cause),
        },
        AppEventType::Suppressed if row.is_provider_event => Detail::Suppressed {
            r#type: verbatim("type", "OnAccountSuppressionList"),
            message: masked("message", "The recipient is on the provider's suppression list."),
        },
        AppEventType::Suppressed if Cause::RecipientLimit == row.cause.as_str() => Detail::Suppressed {
            r#type: "RecipientLimit".to_owned(),
            message: "The recipient had reached the limit for this kind of mail. Do not mark the address as bad."
                .to_owned(),
        },
        AppEventType::Suppressed => Detail::Suppressed {
            r#type: "OnSealpostSuppressionList".to_owned(),
            message: "Sealpost did not send the mail, because it must not write to the recipient.".to_owned(),
        },
        AppEventType::Sent
        | AppEventType::Delivered
        | AppEventType::DeliveryDelayed
        | AppEventType::Complained
        | AppEventType::Unknown
        | AppEventType::DeadLetter
        | AppEventType::Expired
        | AppEventType::Canceled
        | AppEventType::Unsubscribed => return None,
    })
}
