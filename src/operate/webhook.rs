//! The operators' endpoints for the webhook, which posts events such as "mail bounced" to apps. They list the events
//! that an app has not accepted, and schedule them to be posted again.

use serde::Deserialize;

use super::handler::{Context, Failure, time};
use crate::db::app_events::deliveries::{self, RETRY_ROWS_MAX};
use crate::http::lists::{Page, query_invalid};
use crate::http::responses::{Paged, Time, responses};
use crate::mail::app_event::{AppEventType, event_id, parse_event_id};
use crate::ports::World;

/// `GET /v1/webhook/undelivered`
pub(crate) async fn undelivered(context: Context<'_, impl World>) -> Result<Paged<UndeliveredEvent>, Failure> {
    let page = Page::of(context.request)?;
    let after = page.after_seq().ok_or_else(query_invalid)?;
    let rows = deliveries::undelivered(context.world.database(), after, page.rows_max()).await?;
    Ok(page.respond(
        &rows,
        |row| row.seq.to_string(),
        |row| UndeliveredEvent {
            event: event_id(&row.outbox_id, row.seq),
            // `word` is the stored state or provider event type, which is mapped to the event's public name.
            r#type: AppEventType::of_row(&row.word, row.is_provider_event),
            id: row.outbox_id.clone(),
            at: time(row.at),
            // An endpoint is named after its app. The one that all apps share has an empty name.
            app: Some(row.endpoint.clone()).filter(|name| !name.is_empty()),
            tries: row.tries,
            last_error: row.last_error.clone(),
            next_try_at: row.next_try_at.map(time),
        },
    ))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RetryArguments {
    event: Option<String>,
    note: Option<String>,
}

/// `POST /v1/webhook/retry`
pub(crate) async fn retry(context: Context<'_, impl World>) -> Result<RetriedEvents, Failure> {
    let arguments: RetryArguments = context.request.json_body()?;
    let invalid_id =
        || Failure::invalid_selection("Send the id of an event, which begins with evt_, or none for all events.");
    let event = arguments
        .event
        .as_deref()
        .map(|id| parse_event_id(id).ok_or_else(invalid_id));
    let attribution = context.attribution(arguments.note.as_deref())?;
    let retried = deliveries::retry(context.world.database(), event.transpose()?, &attribution).await?;
    let has_more = retried >= u64::from(RETRY_ROWS_MAX);
    Ok(RetriedEvents { retried, has_more })
}

responses! {
    /// An event that the app's endpoint has not accepted.
    struct UndeliveredEvent {
        /// The event's id.
        event: String,
        r#type: Option<AppEventType>,
        /// The mail's id.
        id: String,
        at: Time,
        /// The app whose endpoint it is for; null for the common one.
        app: Option<String>,
        tries: u32,
        last_error: String,
        /// Null if it is given up.
        next_try_at: Option<Time>,
    }

    /// How many events are due again, and whether the operation should be repeated for more.
    struct RetriedEvents {
        retried: u64,
        has_more: bool,
    }
}
