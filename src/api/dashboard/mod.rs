//! `/dashboard`: the operations as pages. They work without a script; a small one keeps the overview's figures fresh.
//!
//! The pages run the same operations as the API and hold no rules of their own. An operation that changes something gets a dry
//! run first, and runs once the person has confirmed the result.

mod chart;
mod fields;
mod forms;
mod frame;
mod html;
mod lists;
mod mail;
mod overview;
mod session;
mod troubles;

use serde_json::Value;

use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth;
use crate::http::message::{Request, Response};
use crate::operate::catalogue::{Effect, Method, Operation};
use crate::ports::{Clock as _, World};
use frame::{CSRF_FIELD, PageContext, page, redirect};
pub(crate) use html::Html;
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
        return notice(
            403,
            "The dashboard is closed",
            "No operator token is configured. Set OPERATOR_TOKENS and deploy again.",
        );
    }
    let fields = if request.method == "POST" {
        fields::read(request)
    } else {
        Vec::new()
    };
    if (request.method, rest) == ("POST", &["sign-in"]) {
        return sign_in(config, &fields, now);
    }
    let Some(session) = Session::of(config, request, now) else {
        return page(401, "Sign in", None, None, &sign_in_form(None));
    };
    match once::is_over(world.database(), &session.end_id()).await {
        Ok(false) => {}
        Ok(true) => return page(401, "Sign in", None, None, &sign_in_form(None)),
        // Without the database, it is unknown whether this session was signed out.
        Err(_) => {
            return notice(
                503,
                "The database does not answer",
                "What is recorded is safe, and nothing was changed. Try again in a moment.",
            );
        }
    }
    let context = PageContext {
        world,
        config,
        csrf_token: session.csrf_token(config, now),
        session,
    };
    if request.method == "POST" {
        let csrf_token = fields::field(&fields, CSRF_FIELD).unwrap_or_default();
        if !context.session.accepts_csrf_token(config, csrf_token, now) {
            return notice(
                403,
                "This form is too old",
                "Nothing was changed. Open the page again, and send the form once more.",
            );
        }
        return match rest {
            ["sign-out"] => match once::end(world.database(), &context.session.end_id(), now).await {
                Ok(()) => redirect("/dashboard").with_header("set-cookie", Session::end(config)),
                Err(_) => notice(
                    503,
                    "You are not signed out yet",
                    "The database did not answer. Send the form once more.",
                ),
            },
            [name] => match Operation::named(name).filter(|operation| by_form(operation)) {
                Some(operation) => forms::submit(&context, operation, &fields).await,
                None => not_found(),
            },
            _ => not_found(),
        };
    }
    match rest {
        [] => overview::show(&context).await,
        ["mail"] => match request.parameter("id") {
            Some(id) => mail::show(&context, id.trim()).await,
            None => mail::missing(&context, "This is no id of a mail. One begins like ntc_."),
        },
        ["mail", id] => mail::show(&context, id).await,
        [name] => match Operation::named(name) {
            Some(operation) if !by_form(operation) => lists::show(&context, operation, request).await,
            Some(operation) => forms::show(&context, operation, request),
            None => not_found(),
        },
        _ => not_found(),
    }
}

/// Whether an operation needs a posted form: it changes or reveals something, or it takes an address, which must stay out of
/// browser histories and request logs.
fn by_form(operation: &Operation) -> bool {
    operation.effect != Effect::Reads || operation.method == Method::Post
}

fn sign_in(config: &Config, fields: &[(String, String)], now: crate::mail::time::Millis) -> Response {
    let token = fields::field(fields, "token").unwrap_or_default().trim();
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
            redirect("/dashboard").with_header("set-cookie", Session::begin(config, &operator, &hash, now))
        }
        (Ok(_) | Err(_), _) => page(
            401,
            "Sign in",
            None,
            None,
            &sign_in_form(Some("This is no operator token. Producer tokens open no page.")),
        ),
    }
}

fn sign_in_form(error: Option<&'static str>) -> Html {
    let mut html = Html::default();
    html.raw("<form class=\"card narrow\" method=\"post\" action=\"/dashboard/sign-in\">\n");
    if let Some(error) = error {
        html.raw("<p class=\"wrong\" role=\"alert\" id=\"wrong\">")
            .text(error)
            .raw("</p>\n");
    }
    html.raw(
        "<label for=\"token\">Operator token</label>\n\
         <input id=\"token\" name=\"token\" type=\"password\" autocomplete=\"current-password\" required autofocus>\n\
         <button class=\"below\">Sign in</button>\n\
         <p class=\"soft\">For eight hours, in this browser alone.</p>\n</form>\n",
    );
    html
}

fn not_found() -> Response {
    notice(
        404,
        "There is no such page",
        "Follow the menu, or look for a mail by its id.",
    )
}

fn notice(status: u16, title: &'static str, text: &'static str) -> Response {
    let mut html = Html::default();
    html.raw("<p class=\"card\">")
        .text(text)
        .raw(" <a href=\"/dashboard\">To the overview</a></p>\n");
    page(status, title, None, None, &html)
}

fn asset(content_type: &'static str, text: &'static str) -> Response {
    Response {
        content_type,
        page: Some(text.into()),
        ..Response::json(200, Value::Null)
    }
    .with_header("cache-control", "public, max-age=300")
}
