//! Lists the replays of backlogs with their totals.

use serde_json::{Map, Value, json};

use super::handler::{Context, Failure};
use super::story::time;
use crate::db::extras::replays::{Totals, latest, totals};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::ports::World;

pub(crate) async fn list<W: World>(Context { world, .. }: Context<'_, W>) -> Result<Response, Failure> {
    let items: Vec<Value> = latest(world.database())
        .await?
        .iter()
        .map(|totals| {
            let mut item = figures(totals);
            item.insert("batch".to_owned(), json!(totals.batch));
            Value::Object(item)
        })
        .collect();
    Ok(Response::json(200, json!({ "items": items })))
}

fn figures(totals: &Totals) -> Map<String, Value> {
    let mut figures = Map::new();
    for (name, value) in [
        ("mode", json!(totals.mode)),
        ("requests", json!(totals.requests)),
        ("new", json!(totals.fresh)),
        ("known", json!(totals.known)),
        ("changed", json!(totals.changed)),
        ("firstAt", json!(time(totals.first_at))),
        ("lastAt", json!(time(totals.last_at))),
    ] {
        figures.insert(name.to_owned(), value);
    }
    figures
}

pub(crate) async fn show<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context {
        world, value: batch, ..
    } = context;
    let modes: Vec<Value> = totals(world.database(), batch)
        .await?
        .iter()
        .map(|totals| Value::Object(figures(totals)))
        .collect();
    if modes.is_empty() {
        return Ok(Response::problem(
            RefusalCode::NoSuchReplay,
            "No replay of this name was recorded.",
        ));
    }
    Ok(Response::json(200, json!({ "batch": batch, "modes": modes })))
}
