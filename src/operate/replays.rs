//! Lists the replays of backlogs with their totals.

use super::handler::{Context, Failure};
use super::story::time;
use crate::db::extras::replays::{Totals, latest, totals};
use crate::http::answers::{Items, Time, answers};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::ports::World;

pub(crate) async fn list<W: World>(Context { world, .. }: Context<'_, W>) -> Result<Response, Failure> {
    let latest = latest(world.database()).await?;
    let items = latest
        .iter()
        .map(|totals| ListedReplay {
            batch: &totals.batch,
            totals: figures(totals),
        })
        .collect();
    Ok(Response::json(200, Items { items }))
}

fn figures(totals: &Totals) -> ReplayTotals<'_> {
    ReplayTotals {
        mode: &totals.mode,
        requests: totals.requests,
        new: totals.fresh,
        known: totals.known,
        changed: totals.changed,
        first_at: time(totals.first_at),
        last_at: time(totals.last_at),
    }
}

pub(crate) async fn show<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context {
        world, value: batch, ..
    } = context;
    let totals = totals(world.database(), batch).await?;
    let modes: Vec<_> = totals.iter().map(figures).collect();
    if modes.is_empty() {
        return Ok(Response::problem(
            RefusalCode::NoSuchReplay,
            "No replay of this name was recorded.",
        ));
    }
    Ok(Response::json(200, ReplaySummary { batch, modes }))
}

answers! {
    /// What the requests of a replay in one mode came to.
    struct ReplayTotals<'a> {
        mode: &'a str,
        requests: i64,
        new: i64,
        known: i64,
        changed: i64,
        first_at: Time,
        last_at: Time,
    }

    /// One replay in one mode.
    struct ListedReplay<'a> {
        batch: &'a str,
        #[serde(flatten)]
        totals: ReplayTotals<'a>,
    }

    /// What a replay came to.
    struct ReplaySummary<'a> {
        batch: &'a str,
        modes: Vec<ReplayTotals<'a>>,
    }
}
