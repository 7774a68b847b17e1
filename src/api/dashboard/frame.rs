//! What every page of the dashboard shares: its context, the menu, and the HTML around its content.

use serde_json::{Map, Value};

use super::html::Html;
use super::session::Session;
use crate::api::operations::carry_out;
use crate::config::Config;
use crate::http::message::Response;
use crate::operate::catalogue::{Call, Operation};
use crate::ports::World;

/// The field that proves where a form came from.
pub(super) const WORD: &str = "formWord";

/// What a browser may do with these pages: nothing from elsewhere, no script but ours, no form to another place.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; \
    form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The pages that stand in the menu: address and name.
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

/// What a page needs to ask and to answer.
pub(super) struct Desk<'a, W: World> {
    pub(super) world: &'a W,
    pub(super) config: &'a Config,
    pub(super) session: Session,
    /// Stands in every form.
    pub(super) word: String,
}

impl<W: World> Desk<'_, W> {
    /// Asks at an endpoint, in the operator's name.
    pub(super) async fn ask(&self, call: &Call) -> Response {
        carry_out(self.world, self.config, &self.session.operator, call).await
    }

    /// What an operation answers to these arguments; an empty object where it cannot be asked.
    pub(super) async fn read(&self, name: &str, arguments: &Map<String, Value>) -> Value {
        match Operation::named(name).and_then(|operation| operation.call(arguments).ok()) {
            Some(call) => self.ask(&call).await.body,
            None => Value::Null,
        }
    }
}

pub(super) fn to(address: &str) -> Response {
    Response::json(303, Value::Null)
        .without_body()
        .with_header("location", address)
}

/// A whole page. `here` is the entry of the menu that it belongs to, `word` that of the session's forms.
pub(super) fn page(status: u16, title: &str, here: Option<&str>, word: Option<&str>, body: &Html) -> Response {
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
        .hidden(WORD, word)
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
