//! What every page of the dashboard shares: its context, the menu, and the HTML around its content.

use serde_json::{Map, Value};

use super::html::Html;
use super::session::Session;
use crate::api::operations::run_call;
use crate::config::Config;
use crate::http::message::Response;
use crate::operate::catalogue::{Call, Operation};
use crate::ports::World;

/// The form field that holds the CSRF token.
pub(super) const CSRF_FIELD: &str = "formWord";

/// The content security policy: nothing loads from other origins, only our script runs, and forms post only to us.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; \
    form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The menu: each page's path and name.
pub(super) const MENU: [(&str, &str); 10] = [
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

/// What a page needs to run operations and to render itself.
pub(super) struct PageContext<'a, W: World> {
    pub(super) world: &'a W,
    pub(super) config: &'a Config,
    pub(super) session: Session,
    /// The CSRF token of every form on the page.
    pub(super) csrf_token: String,
}

impl<W: World> PageContext<'_, W> {
    /// Runs an operation in the operator's name.
    pub(super) async fn ask(&self, call: &Call) -> Response {
        run_call(self.world, self.config, &self.session.operator, call).await
    }

    /// Returns the body that an operation answers to these arguments; null for an unknown operation or invalid arguments.
    pub(super) async fn read(&self, name: &str, arguments: &Map<String, Value>) -> Value {
        match Operation::named(name).and_then(|operation| operation.call(arguments).ok()) {
            Some(call) => self.ask(&call).await.body,
            None => Value::Null,
        }
    }
}

pub(super) fn redirect(address: &str) -> Response {
    Response::json(303, Value::Null)
        .without_body()
        .with_header("location", address)
}

/// Wraps `body` in a whole page. `here` is the current entry of the menu. Without a CSRF token, the page has no menu.
pub(super) fn page(status: u16, title: &str, here: Option<&str>, csrf_token: Option<&str>, body: &Html) -> Response {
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
    if let Some(csrf_token) = csrf_token {
        html.raw(
            "<form class=\"find\" action=\"/dashboard/mail\" role=\"search\">\n\
             <label for=\"find\">Find a mail by its id</label>\n\
             <input id=\"find\" name=\"id\" required placeholder=\"ntc_…\" autocomplete=\"off\" spellcheck=\"false\" \
             pattern=\"\\s*[\\w\\-]{8,64}\\s*\" title=\"A mail's id. To find a person's mails, open Mails and look for the person.\">\n\
             <button>Find</button>\n</form>\n<form method=\"post\" action=\"/dashboard/sign-out\">",
        )
        .hidden(CSRF_FIELD, csrf_token)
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
