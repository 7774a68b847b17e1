//! Two endpoints that return the states of up to 100 intents: `GET /v1/intents` and `POST /v1/wake`.
//!
//! The letterbox is a table into which an app inserts intents in its own transaction. A scheduled job *adopts* these
//! rows once a minute, which means that it records them as mails. With `/v1/wake`, the app has them adopted at once.
//! After the adoption this endpoint only reads, so a crash at that point loses nothing.

use serde::Deserialize;

use crate::config::Config;
use crate::db::intake::statuses::{KnownStatus, states};
use crate::http::message::{Request, Response};
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::status::Status;
use crate::operate::handler::{Failure, time};
use crate::pipeline::letterbox::{LETTERBOX_ROWS_MAX, RowSelection, adopt_letterbox_rows};
use crate::ports::World;

/// The most rounds of adoption in one request. Several may be needed, because rows are read in batches, and a row with
/// the same idempotency key as an earlier row waits for the next round.
const ROUNDS_MAX: usize = 8;

/// The letterbox rows to record as mails.
#[derive(Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub(super) struct WakeRequest {
    #[cfg_attr(feature = "schemas", schemars(length(min = 1, max = LETTERBOX_ROWS_MAX)))]
    ids: Vec<String>,
}

/// Adopts the letterbox rows with the given ids, and returns their states.
pub(crate) async fn wake<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    let body: WakeRequest = request.json_body()?;
    let ids: Vec<&str> = body.ids.iter().map(String::as_str).collect();
    check_ids(&ids)?;
    // The new mails, which are put into the queue after the response.
    let mut to_publish = Vec::new();
    let mut remaining_ids = ids.clone();
    for _ in 0..ROUNDS_MAX {
        let adopted = adopt_letterbox_rows(world, config, RowSelection::Named(&remaining_ids)).await?;
        to_publish.extend(adopted.to_publish);
        // `closed` lists the rows that this round has adopted or refused.
        remaining_ids.retain(|id| !adopted.closed.iter().any(|closed| closed == id));
        if adopted.letterbox_rows == 0 || remaining_ids.is_empty() {
            break;
        }
    }
    // `None` applies no filter by app. The router refuses this endpoint to an app that may see only its own mails.
    let rows = states(world.database(), &ids, None).await?;
    Ok(states_response(IntentState::of_all(&rows), None).then_publish(to_publish))
}

/// `GET /v1/intents?ids=...`
pub(crate) async fn list<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    let text = request.parameter("ids").unwrap_or_default();
    let ids: Vec<&str> = text.split(',').map(str::trim).filter(|id| !id.is_empty()).collect();
    check_ids(&ids)?;
    let rows = states(world.database(), &ids, config.isolated_caller().as_deref()).await?;
    Ok(states_response(IntentState::of_all(&rows), None))
}

fn check_ids(ids: &[&str]) -> Result<(), Response> {
    if (1..=LETTERBOX_ROWS_MAX).contains(&ids.len()) && ids.iter().all(|id| is_outbox_id(id)) {
        return Ok(());
    }
    Err(Response::problem(
        RefusalCode::IdsInvalid,
        "Send 1 to 100 ids of intents or letterbox rows.",
    ))
}

/// Builds the response of both endpoints.
pub(super) fn states_response(intents: Vec<IntentState<'_>>, key_field: Option<&str>) -> Response {
    Response::json(200, IntentStates { intents, key_field })
}

impl<'a> IntentState<'a> {
    /// `asked` is the requested id, and `id` that of its mail, if there is one. `cause` is the reason for the status,
    /// and `delivery` the provider's report. `secret` is not itself secret: it says whether a letterbox row's mail has
    /// the row's own one-time code (`stored`) or an earlier one (`reused`).
    pub(super) fn of(row: &'a KnownStatus, is_merged: bool) -> Self {
        Self {
            asked: &row.asked,
            id: row.id.as_deref(),
            family: row.family.as_deref(),
            status: row.status,
            cause: row.cause.as_deref(),
            delivery: row.delivery.as_deref(),
            recipients: Vec::from_iter(row.recipients.iter().map(|one| RecipientStanding {
                status: one.status,
                cause: &one.cause,
                delivery: one.delivery.as_deref(),
            })),
            updated_at: time(row.updated_at),
            secret: row.secret.as_deref(),
            merged: is_merged.then_some(true),
        }
    }

    fn of_all(rows: &'a [KnownStatus]) -> Vec<Self> {
        Vec::from_iter(rows.iter().map(|row| Self::of(row, false)))
    }
}

responses! {
    /// What has become of a mail for one of its recipients, or of an operator's copy for them.
    struct RecipientStanding<'a> {
        status: Status,
        cause: &'a str,
        delivery: Option<&'a str>,
    }

    /// The state of an intent or a letterbox row.
    #[serde(rename = "Standing")]
    struct IntentState<'a> {
        asked: &'a str,
        id: Option<&'a str>,
        family: Option<&'a str>,
        status: Option<Status>,
        cause: Option<&'a str>,
        delivery: Option<&'a str>,
        /// Only for a mail with several recipients: each one's result, in the order of `to`, `cc` and `bcc`.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        recipients: Vec<RecipientStanding<'a>>,
        updated_at: Time,
        /// Only for a mail with secrets.
        #[serde(skip_serializing_if = "Option::is_none")]
        secret: Option<&'a str>,
        /// Only for a key whose intent was merged into another's mail by its `id`.
        #[serde(skip_serializing_if = "Option::is_none")]
        merged: Option<bool>,
    }

    /// The states of the intents and letterbox rows.
    #[serde(rename = "Standings")]
    struct IntentStates<'a> {
        intents: Vec<IntentState<'a>>,
        /// Only for a key: its family's key field, if it has just one.
        #[serde(skip_serializing_if = "Option::is_none")]
        key_field: Option<&'a str>,
    }
}
