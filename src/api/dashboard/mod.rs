//! `/dashboard`: the operations as pages. They work without a script; a small one keeps the overview's figures fresh.
//!
//! Every page asks the same endpoints as any other operator, so that nothing is decided here. What changes something is tried
//! first, and done when the person has seen what it comes to.

mod chart;
mod forms;
mod html;
mod lists;
mod mail;
mod overview;
mod session;
mod troubles;

use serde_json::{Map, Value};

use crate::api::routes::carry_out;
use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth;
use crate::http::message::{Request, Response};
use crate::operate::catalogue::{Call, Effect, Method, Operation};
use crate::ports::{Clock as _, World};
pub(crate) use html::Html;
use session::Session;

const STYLE: &str = include_str!("style.css");
const SCRIPT: &str = include_str!("live.js");

/// What a browser may do with these pages: nothing from elsewhere, no script but ours, no form to another place.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; \
    form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The pages that stand in the menu: address and name.
const MENU: [(&str, &str); 10] = [
    ("/dashboard", "Overview"),
    ("/dashboard/mails", "Mails"),
    ("/dashboard/unknown", "Unknown"),
    ("/dashboard/dead_letters", "Dead letters"),
    ("/dashboard/parking", "Unreadable"),
    ("/dashboard/undelivered", "Undelivered"),
    ("/dashboard/pauses", "Pauses"),
    ("/dashboard/suppressions", "Suppressions"),
    ("/dashboard/reconciliation", "Days"),
    ("/dashboard/audit", "Log"),
];

/// What a page needs to ask and to answer.
struct Desk<'a, W: World> {
    world: &'a W,
    config: &'a Config,
    session: Session,
    /// Stands in every form.
    word: String,
}

impl<W: World> Desk<'_, W> {
    /// Asks at an endpoint, in the operator's name.
    async fn ask(&self, call: &Call) -> Response {
        carry_out(self.world, self.config, &self.session.operator, call).await
    }

    /// What an operation answers to these arguments; an empty object where it cannot be asked.
    async fn read(&self, name: &str, arguments: &Map<String, Value>) -> Value {
        match Operation::named(name).and_then(|operation| operation.call(arguments).ok()) {
            Some(call) => self.ask(&call).await.body,
            None => Value::Null,
        }
    }
}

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
        forms::read(request)
    } else {
        Vec::new()
    };
    if (request.method, rest) == ("POST", &["sign-in"]) {
        return sign_in(config, &fields, now);
    }
    let Some(session) = Session::of(config, request, now) else {
        return page(401, "Sign in", None, None, &endpoint(None));
    };
    match once::is_over(world.database(), &session.end_id()).await {
        Ok(false) => {}
        Ok(true) => return page(401, "Sign in", None, None, &endpoint(None)),
        // Nobody can say whether this session was ended.
        Err(_) => {
            return notice(
                503,
                "The database does not answer",
                "What is recorded is safe, and nothing was changed. Try again in a moment.",
            );
        }
    }
    let desk = Desk {
        world,
        config,
        word: session.form_word(config, now),
        session,
    };
    if request.method == "POST" {
        let word = forms::field(&fields, forms::WORD).unwrap_or_default();
        if !desk.session.wrote(config, word, now) {
            return notice(
                403,
                "This form is too old",
                "Nothing was changed. Open the page again, and send the form once more.",
            );
        }
        return match rest {
            ["sign-out"] => match once::end(world.database(), &desk.session.end_id(), now).await {
                Ok(()) => to("/dashboard").with_header("set-cookie", Session::end(config)),
                Err(_) => notice(
                    503,
                    "You are not signed out yet",
                    "The database did not answer. Send the form once more.",
                ),
            },
            [name] => match Operation::named(name).filter(|operation| by_form(operation)) {
                Some(operation) => forms::order(&desk, operation, &fields).await,
                None => nowhere(),
            },
            _ => nowhere(),
        };
    }
    match rest {
        [] => overview::show(&desk).await,
        ["mail"] => match request.parameter("id") {
            Some(id) => mail::show(&desk, id.trim()).await,
            None => mail::missing(&desk, "This is no id of a mail. One begins like ntc_."),
        },
        ["mail", id] => mail::show(&desk, id).await,
        [name] => match Operation::named(name) {
            Some(operation) if !by_form(operation) => lists::show(&desk, operation, request).await,
            Some(operation) => forms::show(&desk, operation, request),
            None => nowhere(),
        },
        _ => nowhere(),
    }
}

/// Whether an operation is asked for by a form that is posted: what changes or reveals something, and what takes an address,
/// which no history of a browser and no log of requests should keep.
fn by_form(operation: &Operation) -> bool {
    operation.effect != Effect::Reads || operation.method == Method::Post
}

fn sign_in(config: &Config, fields: &[(String, String)], now: crate::mail::time::Millis) -> Response {
    let token = forms::field(fields, "token").unwrap_or_default().trim();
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
            to("/dashboard").with_header("set-cookie", Session::begin(config, &operator, &hash, now))
        }
        (Ok(_) | Err(_), _) => page(
            401,
            "Sign in",
            None,
            None,
            &endpoint(Some("This is no operator token. Producer tokens open no page.")),
        ),
    }
}

fn endpoint(error: Option<&'static str>) -> Html {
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

fn nowhere() -> Response {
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

fn to(address: &str) -> Response {
    Response::json(303, Value::Null)
        .without_body()
        .with_header("location", address)
}

/// A whole page. `here` is the entry of the menu that it belongs to, `word` that of the session's forms.
fn page(status: u16, title: &str, here: Option<&str>, word: Option<&str>, body: &Html) -> Response {
    let mut html = Html::default();
    html.raw(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<link rel=\"icon\" href=\"data:,\">\n\
         <link rel=\"stylesheet\" href=\"/dashboard/style.css\">\n<script src=\"/dashboard/live.js\" defer></script>\n<title>",
    )
    .text(title)
    .raw(" · Sealpost</title>\n</head>\n<body>\n<a class=\"skip\" href=\"#main\">To the content</a>\n<header>\n");
    html.raw("<strong class=\"name\">Sealpost</strong>\n");
    if let Some(word) = word {
        html.raw(
            "<form class=\"find\" action=\"/dashboard/mail\" role=\"search\">\n\
             <label for=\"find\">Find a mail by its id</label>\n\
             <input id=\"find\" name=\"id\" required placeholder=\"ntc_…\" autocomplete=\"off\" spellcheck=\"false\" \
             pattern=\"\\s*[\\w\\-]{8,64}\\s*\" title=\"A mail's id. To find a person's mails, open Mails and look for the person.\">\n\
             <button>Find</button>\n</form>\n<form method=\"post\" action=\"/dashboard/sign-out\">",
        )
        .hidden(forms::WORD, word)
        .raw("<button class=\"quiet\">Sign out</button></form>\n<nav aria-label=\"Pages\">\n<ul>\n");
        for (address, name) in MENU {
            html.raw("<li><a href=\"").text(address).raw("\"");
            if here == Some(address) {
                html.raw(" aria-current=\"page\"");
            }
            html.raw(">").text(name).raw("</a></li>\n");
        }
        html.raw("</ul>\n</nav>\n");
    }
    html.raw("</header>\n<main id=\"main\">\n<h1>")
        .text(title)
        .raw("</h1>\n");
    html.append(body);
    html.raw("</main>\n</body>\n</html>\n");
    Response {
        content_type: "text/html; charset=utf-8",
        page: Some(html.done().into()),
        ..Response::json(status, Value::Null)
    }
    .with_header("content-security-policy", POLICY)
    .with_header("referrer-policy", "same-origin")
    .with_header("cache-control", "no-store")
    .with_header("x-robots-tag", "noindex")
}
