//! Resend's API at `/emails`, so that an app with Resend's SDK changes only its base URL and its key.
//!
//! It is a translation into intents and back, and its IO steps are those of the intake (see [`crate::pipeline::intake`]). Where Resend
//! and Sealpost differ, the caller gets what Resend promises: a key lasts a day, a call without a key is a new mail, a batch has one
//! key, and errors have Resend's shape.

pub(super) mod errors;
mod normalise;
mod proxy;
mod repeated;
pub(super) mod send;
pub(super) mod stored;
pub(super) mod translate;

pub(super) use errors::{in_resends_shape, is_resends};
pub(super) use proxy::pass_on;
pub(super) use send::BODY_BYTES_MAX;

use crate::config::{App, Config};
use crate::http::message::{Request, Response};
use crate::mail::id::as_stored;
use crate::operate::handler::Failure;
use crate::ports::World;

/// The endpoints below `/emails`.
#[derive(Clone, Copy)]
pub(super) enum Emails<'a> {
    Send,
    SendBatch,
    List,
    Get(&'a str),
    Update(&'a str),
    Cancel(&'a str),
}

/// Answers the app that `config` is for. Refusals are problem documents, which the router puts into Resend's shape.
pub(super) async fn respond<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Emails<'_>,
) -> Result<Response, Failure> {
    let app = config.caller.as_ref().map_or("", |app| &app.name);
    let names = &config.caller.as_ref().map(App::names).unwrap_or_default();
    let response = match endpoint {
        Emails::Send | Emails::SendBatch => send::send(world, config, request, endpoint).await,
        Emails::List => stored::list(world, config, request, app).await,
        Emails::Get(id) => stored::get(world, config, request, names, &as_stored(id)).await,
        Emails::Update(id) => stored::update(world, config, request, names, &as_stored(id)).await,
        Emails::Cancel(id) => stored::cancel(world, names, &as_stored(id)).await,
    };
    Ok(response?.with_header("cache-control", "no-store"))
}
