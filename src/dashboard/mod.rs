//! `/dashboard`: the operations as pages. They work without a script; a small one keeps the overview's figures fresh.
//!
//! The pages run the same operations as the API and hold no rules of their own. An operation that changes something gets a dry
//! run first, and runs once the person has confirmed the result. Each operation has a page under its own name.

mod actions;
mod attention;
mod chart;
mod controls;
mod fields;
mod forms;
mod frame;
mod lists;
mod logs;
mod mail;
mod mails;
mod message;
mod outcomes;
mod overview;
mod parts;
mod personal;
mod rates;
mod search;
mod session;
mod states;
mod troubles;
mod words;

use maud::html;
use serde_json::Value;

use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth;
use crate::http::message::{Request, Response};
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};
use fields::{Fields, url};
use frame::{CSRF_FIELD, PageContext, Visit, bare_page, redirect};
use session::Session;

const STYLE: &str = include_str!("style.css");
const SCRIPT: &str = include_str!("live.js");

/// Answers a browser.
pub(crate) async fn answer<W: World>(world: &W, config: &Config, request: &Request<'_>, rest: &[&str]) -> Response {
    match rest {
        ["style.css"] => return asset("text/css; charset=utf-8", STYLE),
        ["live.js"] => return asset("text/javascript; charset=utf-8", SCRIPT),
        _ => {}
    }
    let now = world.clock().now();
    if config.operators.is_closed() {
        let text = "No operator token is configured. Set OPERATOR_TOKENS and deploy again.";
        return notice(403, "The dashboard is closed", text);
    }
    let (given, is_posted) = (Fields::read(request), request.method == "POST");
    let here = if is_posted {
        url("", &[])
    } else {
        given.url(&rest.join("/"))
    };
    if is_posted && rest == ["sign-in"] {
        return sign_in(config, &given, now);
    }
    let Some(session) = Session::of(config, request, now) else {
        return sign_in_page(&here, None);
    };
    match once::is_over(world.database(), &session.end_id()).await {
        Ok(false) => {}
        Ok(true) => return sign_in_page(&here, None),
        // Without the database, it is unknown whether this session was signed out.
        Err(_) => {
            let text = "What is recorded is safe, and nothing was changed. Try again in a moment.";
            return notice(503, "The database does not answer", text);
        }
    }
    if is_posted && !session.accepts_csrf_token(config, given.get(CSRF_FIELD), now) {
        let text = "Nothing was changed. Open the page again, and send the form once more.";
        return notice(403, "This form is too old", text);
    }
    let (name, given) = match rest {
        [] => ("", given),
        [name] => (*name, given),
        ["mail", id] => ("mail", given.with("id", id)),
        _ => return not_found(),
    };
    let mut visit = Visit {
        config,
        now,
        here,
        csrf_token: session.csrf_token(config, now),
        reveals: session.reveals(config, request, now),
        given,
        is_posted,
    };
    // Posting the form of an operation that reveals is a deliberate step, too. It counts for this one answer.
    if is_posted && matches!(name, "reveal" | "message" | "parked") {
        visit.reveals = Some(visit.given.get("note").to_owned());
    }
    route(&PageContext { world, session, visit }, name).await
}

async fn route<W: World>(context: &PageContext<'_, W>, name: &str) -> Response {
    let PageContext { session, visit, .. } = context;
    match name {
        "sign-out" if visit.is_posted => {
            match once::end(context.world.database(), &session.end_id(), visit.now).await {
                Ok(()) => redirect("/dashboard").with_header("set-cookie", Session::end(visit.config)),
                Err(_) => notice(
                    503,
                    "You are not signed out yet",
                    "The database did not answer. Send the form once more.",
                ),
            }
        }
        "show" if visit.is_posted => personal::show(session, visit),
        "hide" if visit.is_posted => personal::hide(visit),
        "" | "alarms" | "causes" | "stats" => overview::show(context).await,
        "attention" => attention::summary(context).await,
        "search" | "recipient" | "reveal_mails" => search::from_box(context).await,
        "mails" if !visit.given.has("which") && !visit.given.has("cause") => search::show(context).await,
        "mail" | "explain" | "intent" | "timeline" | "reveal" | "message" => mail::show(context).await,
        _ => match (
            lists::List::of(name, &visit.given),
            actions::Action::of(name, &visit.given),
        ) {
            (Some(list), _) => lists::show(context, list).await,
            (None, Some(action)) => forms::run(context, action).await,
            (None, None) => not_found(),
        },
    }
}

fn sign_in(config: &Config, given: &Fields, now: Millis) -> Response {
    let token = given.get("token");
    let authorization = format!("Bearer {token}");
    let shown = Request {
        authorization: Some(&authorization),
        ..Request::default()
    };
    match (
        auth::operator(&config.operators, &shown),
        config.operators.hash_of(token),
    ) {
        (Ok(operator), Some(hash)) => {
            redirect(given.back()).with_header("set-cookie", Session::begin(config, &operator, &hash, now))
        }
        _ => sign_in_page(
            given.back(),
            Some("This is not an operator token. An app's token does not open the dashboard."),
        ),
    }
}

/// Asks for the token, and leads to `back` afterwards.
fn sign_in_page(back: &str, error: Option<&str>) -> Response {
    let form = html! {
        form.stack method="post" action="/dashboard/sign-in" {
            @if let Some(error) = error { (parts::alert(error)) }
            (parts::hidden("back", back))
            label {
                "Operator token" input name="token" type="password" autocomplete="current-password" required autofocus;
            }
            button { "Sign in" }
            small { "You stay signed in for eight hours, in this browser only." }
        }
    };
    bare_page(401, "Sign in", &form)
}

fn not_found() -> Response {
    notice(404, "There is no such page", "Check the address, or use the menu.")
}

fn notice(status: u16, title: &str, text: &str) -> Response {
    let body = html! { p { (text) } p { a href="/dashboard" { "Go to the overview" } } };
    bare_page(status, title, &body)
}

fn asset(content_type: &'static str, text: &'static str) -> Response {
    Response {
        content_type,
        page: Some(text.into()),
        ..Response::json(200, Value::Null)
    }
    .with_header("cache-control", "public, max-age=300")
}
