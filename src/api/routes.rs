//! The router, through which every HTTP request passes. It finds the endpoint, authenticates the caller, and calls the
//! handler.
//!
//! An *app* submits mails, and an *operator* is a person who administers them. An app identifies itself with a token,
//! or by calling through a service binding, Cloudflare's private link between two Workers.

use super::endpoints::{Access, Destination, Endpoint, endpoint, methods};
use super::{
    backup, emails, events, flows, forms, intents, keys, letterbox, mcp, outbox, provider_events, replays, resubscribe,
    unsubscribe,
};
use crate::config::{Config, Forms, Lookup, Role, SettingError};
use crate::dashboard;
use crate::http::auth;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::operate::handler::{Failure, no_such_intent};
use crate::operate::health;
use crate::operate::metrics;
use crate::operate::run::{aimed_refusal, operate, run_for_app, to_response};
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// Every endpoint that accepts GET also accepts HEAD.
const HEAD: &str = "HEAD";

/// Handles a request. Every failure becomes a response.
pub async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Response {
    let head_as_get = Request {
        method: if request.method == HEAD { "GET" } else { request.method },
        ..request.clone()
    };
    let response = dispatch(world, config, &head_as_get).await;
    let response = aimed_refusal(response.unwrap_or_else(|failure| failure.respond(world)), config);
    // Only responses to public forms are changed here: they get CORS headers, or become an HTML page.
    forms::adapt_form_response(&config.forms.origins, request, for_caller(request, response))
}

/// Adapts a response to the caller: Resend's clients get errors in Resend's format, and a HEAD request gets no body.
pub(super) fn for_caller(request: &Request<'_>, mut response: Response) -> Response {
    if emails::expects_resend_errors(request) {
        response = emails::to_resend_error(request, response);
    }
    // RFC 9110, section 9.3.2: HEAD as GET, without the body.
    if request.method == HEAD {
        response.without_body()
    } else {
        response
    }
}

async fn dispatch<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    let Some(Destination {
        endpoint,
        access,
        value,
    }) = endpoint(request.method, request.path)
    else {
        let allowed = methods(request.path).join(", ").replace("GET", "GET, HEAD");
        if allowed.is_empty() {
            return Ok(Response::no_such_endpoint());
        }
        let refusal = Response::problem(
            RefusalCode::MethodNotAllowed,
            "Use the method that the Allow header names.",
        );
        return Ok(refusal.with_header("allow", allowed));
    };
    // Each returns the caller or a refusal. Neither has side effects, so they are called wherever the caller matters.
    let require_app = || auth::app(&config.app_tokens, request);
    let require_operator = || auth::operator(&config.operators, request);
    // `bound_app` is set if the request came through a service binding, which offers only the apps' endpoints.
    if request.bound_app.is_some() {
        require_app()?;
        if !endpoint.is_for_apps(access) {
            let detail = "The binding offers only what an app may do. Use Sealpost's public address for this.";
            return Ok(Response::problem(RefusalCode::NotAllowed, detail));
        }
    }
    match access {
        // `Producer` means an app. For `Form` and `ByHandler`, the endpoint's handler checks the caller.
        Access::Producer => {
            require_app()?;
        }
        Access::Operator => {
            require_operator()?;
        }
        Access::Form | Access::ByHandler => {}
    }
    // This database is waiting for a backup to be restored into it. Until then it lacks the mails, so even a read would
    // give a wrong result.
    if config.awaited_backup.is_some() && !matches!(endpoint, Endpoint::Backup | Endpoint::Health) {
        return Err(DatabaseError::Closed.into());
    }
    // An app's request is handled with a configuration that carries the app's name and rules.
    let app_config = require_app().ok().map(|name| config.for_app(name));
    let app_config = app_config.as_ref().unwrap_or(config);
    Ok(match endpoint {
        // Both apps and operators may call these operations on a mail, so the caller is tried as each in turn. One who
        // is neither is refused as an app, unless an invalid setting is what keeps an operator out.
        Endpoint::Operation(operation) if operation.for_apps => match require_app() {
            Ok(_) if is_outbox_id(value) => run_for_app(world, app_config, request, operation, value).await?,
            Ok(_) => no_such_intent(),
            Err(refusal_as_app) => match require_operator() {
                Ok(operator) => to_response(operate(world, config, request, &operator, operation, value).await, None),
                Err(misconfigured) if misconfigured.code() == Some(RefusalCode::SettingInvalid) => misconfigured,
                Err(_) => refusal_as_app,
            },
        },
        // The other operations are for operators only.
        Endpoint::Operation(operation) => to_response(
            operate(world, config, request, &require_operator()?, operation, value).await,
            request.header("accept"),
        ),
        Endpoint::Backup => {
            backup::respond(world, config, request, require_operator()?.require(Role::Admin)?, value).await?
        }
        Endpoint::Dashboard => {
            // The segments after `/dashboard`.
            let rest = Vec::from_iter(request.path.split('/').skip(2));
            dashboard::respond(world, config, request, &rest).await
        }
        Endpoint::Emails(endpoint) => emails::respond(world, app_config, request, endpoint, value).await?,
        Endpoint::Events => events::respond(world, app_config, request).await?,
        Endpoint::Flow(flow) => flows::respond(world, app_config, request, flow, value).await?,
        Endpoint::Health => health::respond(world, config, request).await,
        Endpoint::Mcp => mcp::respond(world, config, request, &require_operator()?).await,
        Endpoint::Metrics => metrics::show(world, config).await?,
        Endpoint::ResendProxy(target) => emails::proxy_to_resend(world, app_config, request, target).await,
        Endpoint::Preflight => forms::preflight(config, request),
        Endpoint::ProviderEvents => provider_events::respond(world, config, request, value).await?,
        Endpoint::RecordIntents => intents::respond(world, app_config, request).await,
        Endpoint::RecordOutbox => outbox::respond(world, app_config, request).await?,
        Endpoint::RecordReplay => replays::respond(world, app_config, request).await?,
        Endpoint::Resubscribe => resubscribe::respond(world, app_config, request).await?,
        Endpoint::StatusByKey => keys::respond(world, app_config, request).await?,
        Endpoint::Statuses => letterbox::list(world, app_config, request).await?,
        Endpoint::Unsubscribe => unsubscribe::respond(world, config, request, value).await,
        // `/v1/wake` processes the letterbox, a table into which apps insert requests for mail. Without a database URL,
        // the database is a Durable Object.
        Endpoint::Wake if config.database_url.is_none() => Response::problem(
            RefusalCode::NoLetterbox,
            "The letterbox needs Turso: no app can write into a Durable Object. Send the intents to /v1/intents.",
        ),
        // The letterbox table is shared by all apps, so an isolated app, which sees only its own mails, may not use it.
        Endpoint::Wake if app_config.isolated_caller().is_some() => Response::not_allowed(),
        Endpoint::Wake => letterbox::wake(world, config, request).await?,
    })
}

/// The response to a request that may have been recorded elsewhere.
pub fn in_doubt(world: &impl World, request: &Request<'_>) -> Response {
    for_caller(request, Failure::from(DatabaseError::Ambiguous).respond(world))
}

/// The response of every endpoint while the configuration is invalid. For public forms it has CORS headers, so that the
/// page can read it.
pub fn not_configured(error: &SettingError, settings: &dyn Lookup, request: &Request<'_>) -> Response {
    let mut response = Response::problem(
        error.refusal(),
        "The configuration is incomplete. See /health for the setting.",
    )
    .with_header("retry-after", "60");
    if request.path == "/health" {
        // The error names a setting and its rule, never a value.
        response = response.with_detail(error.to_string());
    }
    forms::adapt_form_response(
        &Forms::origins(settings).unwrap_or_default(),
        request,
        for_caller(request, response),
    )
}
