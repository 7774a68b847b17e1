//! `POST /v1/replays`: an app submits a backlog of mails again, for example after an outage. Mails whose idempotency
//! keys are already known are skipped. A dry run only counts how many are new, and returns that as a *forecast*.
//!
//! A replay can span several requests, which share the name in `batch`. Each mail is counted as `new`, as `known`, or
//! as `changed` if its key is known with different content.

use super::intents::TOO_LARGE;
use crate::config::Config;
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::intent::ReplayMode;
use crate::operate::handler::Failure;
use crate::pipeline::replay::{Forecast, Item, Outcome, ReplayResult, replay};
use crate::ports::World;

/// Runs the replay or its dry run for an authenticated app.
pub(crate) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    request.require_json("Send the replay as application/json.")?;
    let (batch, mode, result) = replay(world, config, request.require_body(TOO_LARGE)?, request.uploads).await?;
    Ok(match result {
        ReplayResult::Forecast(forecast) => {
            let body = ReplayForecast {
                batch: &batch,
                mode: mode.as_str(),
                dry_run: true,
                forecast: &forecast,
            };
            Response::json(200, ReplayResponse::Forecast(body))
        }
        ReplayResult::Done(done) => {
            // In the mode `Backfill`, a replay only records mails that another system sent, so no work is pending.
            let status = match mode {
                ReplayMode::Send => 202,
                ReplayMode::Backfill => 200,
            };
            let body = ReplayRecorded {
                batch: &batch,
                mode: mode.as_str(),
                new: done.count(Outcome::New),
                known: done.count(Outcome::Known),
                changed: done.count(Outcome::Changed),
                intents: &done.items,
            };
            Response::json(status, ReplayResponse::Recorded(body)).then_publish(done.to_publish)
        }
    })
}

/// The response to a dry run, or to the replay itself.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(untagged)]
#[serde(rename = "ReplayAnswer")]
pub(crate) enum ReplayResponse<'a> {
    Forecast(ReplayForecast<'a>),
    Recorded(ReplayRecorded<'a>),
}

responses! {
    /// The predicted result of a replay.
    struct ReplayForecast<'a> {
        batch: &'a str,
        mode: &'static str,
        dry_run: bool,
        forecast: &'a Forecast,
    }

    /// The result of one request of a replay.
    struct ReplayRecorded<'a> {
        batch: &'a str,
        mode: &'static str,
        new: usize,
        known: usize,
        changed: usize,
        intents: &'a [Item],
    }
}
