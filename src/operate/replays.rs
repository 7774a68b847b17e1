//! `GET /v1/replays` and `GET /v1/replays/{batch}`: show operators the results of replays.
//!
//! In a *replay*, an app submits a backlog of mail requests under one batch name, and Sealpost skips those that it
//! already has. The totals count the mails that were new, already known, or known with different content. They are kept
//! for each *mode*: `send` sends the new mails, and `backfill` only records them.

use super::handler::{Context, Failure, time};
use crate::db::replays::{Totals, latest, totals};
use crate::http::responses::{Items, Time, responses};
use crate::mail::codes::RefusalCode;
use crate::ports::World;

pub(crate) async fn list(Context { world, .. }: Context<'_, impl World>) -> Result<Items<ListedReplay>, Failure> {
    let latest = latest(world.database()).await?;
    let items = latest
        .iter()
        .map(|totals| ListedReplay {
            batch: totals.batch.clone(),
            totals: figures(totals),
        })
        .collect();
    Ok(Items { items })
}

fn figures(totals: &Totals) -> ReplayTotals {
    ReplayTotals {
        mode: totals.mode.clone(),
        requests: totals.requests,
        new: totals.fresh,
        known: totals.known,
        changed: totals.changed,
        first_at: time(totals.first_at),
        last_at: time(totals.last_at),
    }
}

pub(crate) async fn show(context: Context<'_, impl World>) -> Result<ReplaySummary, Failure> {
    let batch = context.path_parameter;
    let totals = totals(context.world.database(), batch).await?;
    if totals.is_empty() {
        return Err(Failure::refused(
            RefusalCode::NoSuchReplay,
            "No replay of this name was recorded.",
        ));
    }
    Ok(ReplaySummary {
        batch: batch.to_owned(),
        modes: totals.iter().map(figures).collect(),
    })
}

responses! {
    /// The totals of a replay's requests in one mode.
    struct ReplayTotals {
        mode: String,
        requests: i64,
        new: i64,
        known: i64,
        changed: i64,
        first_at: Time,
        last_at: Time,
    }

    /// One replay in one mode.
    struct ListedReplay {
        batch: String,
        #[serde(flatten)]
        totals: ReplayTotals,
    }

    /// The totals of one replay.
    struct ReplaySummary {
        batch: String,
        modes: Vec<ReplayTotals>,
    }
}
