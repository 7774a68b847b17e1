//! Tells the app what became of its mails. An event's body is made from the mail's letter each time it is given out.

pub mod webhook;

use crate::config::Config;
use crate::db::app_events::EventRow;
use crate::mail::app_event::{AppEvent, AppEventType, Detail, EventData, OwnData, event_id};
use crate::mail::delivery::{BounceKind, Details};
use crate::mail::message::address::without_needless_quotes;
use crate::mail::message::letter::{Body, Letter};
use crate::mail::message::recipients::Role;
use crate::mail::proof::keys::recipient_hash;
use crate::mail::time::Millis;
use crate::render::message::senders;
use crate::render::{Context, template};

/// Stands in a subject for a one-time code or link, which no answer shows. It is a link, so that every template takes it.
const HIDDEN: &str = "https://hidden.invalid/";

/// The event for a row; `None` if a newer version has written a type that this one does not know.
pub fn app_event(row: &EventRow, config: &Config) -> Option<AppEvent> {
    let event_type = AppEventType::of(&row.word, row.is_news)?;
    let created_at = Millis::new(row.at).to_string();
    let letter = row.letter.as_deref().and_then(|json| Letter::from_json(json).ok());
    let data = EventData {
        email_id: row.email_id.clone(),
        created_at: Millis::new(row.created_at).to_string(),
        sealpost: OwnData {
            family: row.family.clone(),
            cause: row.cause.clone(),
        },
        detail: detail(event_type, row, &created_at),
        ..letter.map(|letter| of_letter(letter, row, config)).unwrap_or_default()
    };
    Some(AppEvent {
        id: event_id(&row.outbox_id, row.seq),
        event_type,
        created_at,
        data,
    })
}

fn of_letter(mut letter: Letter, row: &EventRow, config: &Config) -> EventData {
    letter.secret.values_mut().for_each(|value| HIDDEN.clone_into(value));
    let subject = match (&letter.body, &letter.subject, &row.template) {
        (Body::Content(content), ..) => content.subject.clone(),
        (Body::Data(_), Some(subject), _) => subject.clone(),
        (Body::Data(data), None, Some(template)) => {
            let context = Context::of(&letter, config.policy.family(&row.family), &config.sender.company);
            template::fill(template, &letter.template_data(data), &context)
                .map(|rendered| rendered.subject.replace(HIDDEN, "***"))
                .unwrap_or_default()
        }
        (Body::Data(_), None, None) => String::new(),
    };
    let named = row.recipient_hash.as_ref().and_then(|hash| {
        let mut everybody = letter.recipients.iter().map(|(_, address)| address);
        everybody.find(|address| recipient_hash(&config.recipient_secret, address) == *hash)
    });
    let to = named.map_or_else(|| letter.recipients.of(Role::To).collect(), |address| vec![address]);
    let (from, _) = senders(config.policy.family(&row.family), &letter.head);
    EventData {
        from: without_needless_quotes(from.unwrap_or_else(|| config.sender.from.clone())),
        to: to.into_iter().map(|address| address.email.clone()).collect(),
        subject,
        tags: letter.tags,
        ..EventData::default()
    }
}

fn detail(event_type: AppEventType, row: &EventRow, created_at: &str) -> Option<Detail> {
    let details: Details = serde_json::from_str(row.details.as_deref().unwrap_or("{}")).unwrap_or_default();
    let text = |name: &str, default: &str| details.get(name).map_or(default, String::as_str).to_owned();
    Some(match event_type {
        AppEventType::Bounced => Detail::Bounce {
            r#type: match BounceKind::ALL.into_iter().find(|kind| kind.as_str() == row.cause) {
                Some(BounceKind::Permanent) => "Permanent",
                Some(BounceKind::Transient) => "Transient",
                Some(BounceKind::Undetermined) | None => "Undetermined",
            },
            sub_type: text("subType", "General"),
            message: text("message", ""),
        },
        AppEventType::Clicked => Detail::Click {
            link: text("link", ""),
            timestamp: text("timestamp", created_at),
            ip_address: text("ipAddress", ""),
            user_agent: text("userAgent", ""),
        },
        AppEventType::Failed => Detail::Failed {
            reason: text("reason", &row.cause),
        },
        AppEventType::Suppressed if row.is_news => Detail::Suppressed {
            r#type: text("type", "OnAccountSuppressionList"),
            message: text("message", "The recipient is on the provider's suppression list."),
        },
        AppEventType::Suppressed => Detail::Suppressed {
            r#type: "OnSealpostSuppressionList".to_owned(),
            message: "Sealpost did not send the mail, because it must not write to the recipient.".to_owned(),
        },
        AppEventType::Sent
        | AppEventType::Delivered
        | AppEventType::DeliveryDelayed
        | AppEventType::Complained
        | AppEventType::Opened
        | AppEventType::Unknown
        | AppEventType::DeadLetter
        | AppEventType::Expired
        | AppEventType::Canceled
        | AppEventType::Unsubscribed => return None,
    })
}
