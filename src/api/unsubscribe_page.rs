//! The pages behind an unsubscribe link, in the reader's language. They name the sender and the kind of mail, and no person.

use serde_json::Value;

use crate::http::message::{Request, Response};
use crate::mail::family::Family;
use crate::mail::message::{address, locale};
use crate::render::filters::escape;
use crate::render::{Sender, template};

/// Languages of `Accept-Language` that are looked at.
const LANGUAGES_MAX: usize = 10;

/// Where the reader stands.
#[derive(Clone, Copy)]
pub(super) enum Step {
    Ask,
    Done,
    Back,
    Blocked,
    Invalid,
    Failed,
    ResubscribingFailed,
}

pub(super) fn page(step: Step, family: Option<&Family>, sender: &Sender, request: &Request<'_>) -> Response {
    const AGAIN: &str = " name=\"again\" value=\"yes\"";
    let (status, name, button) = match step {
        Step::Ask => (200, "ask", Some("")),
        Step::Done => (200, "done", Some(AGAIN)),
        Step::Back => (200, "back", None),
        Step::Blocked => (200, "blocked", None),
        Step::Invalid => (404, "invalid", None),
        Step::Failed => (503, "failed", Some("")),
        Step::ResubscribingFailed => (503, "failed", Some(AGAIN)),
    };
    let (texts, lang) = template::unsubscribe_page(&languages(request), family.and_then(|family| family.locale));
    let find = |name: &str| texts?.get(name).cloned();
    let title = family.map(|family| {
        let own = find(&format!("titles.{}", family.name)).or(family.title.map(str::to_owned));
        own.unwrap_or_else(|| family.name.replace('_', " "))
    });
    let from = family.and_then(|family| address::parse(family.from?).ok()?.name);
    let text = |suffix: &str| {
        let text = find(&format!("{name}{suffix}")).unwrap_or_default();
        let text = text.replace("{sender}", from.as_ref().unwrap_or(&sender.company));
        escape(&text.replace("{title}", title.as_deref().unwrap_or_default()))
    };
    let form = button.map(|attributes| {
        format!(
            "<form method=\"post\"><button type=\"submit\"{attributes}>{}</button></form>\n",
            text("_button")
        )
    });
    let html = format!(
        "<!doctype html>\n<html lang=\"{lang}\" dir=\"{dir}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<meta name=\"robots\" content=\"noindex\">\n\
         <title>{heading}</title>\n<style>\n{style}</style>\n</head>\n<body>\n<main>\n\
         <h1>{heading}</h1>\n<p>{}</p>\n{}</main>\n</body>\n</html>\n",
        text(""),
        form.unwrap_or_default(),
        dir = locale::direction(&lang),
        heading = text("_heading"),
        style = include_str!("page.css"),
    );
    Response::json(status, Value::Null).with_page(html)
}

/// The mail's language, from its link, and then the browser's, which it lists in the order of preference.
fn languages(request: &Request<'_>) -> Vec<String> {
    let of_mail = request.parameter("lang").and_then(|tag| locale::parse(&tag));
    let accepted = request.header("accept-language").unwrap_or_default().split(',');
    let of_browser = accepted.filter_map(|entry| locale::parse(entry.split(';').next()?.trim()));
    of_mail.into_iter().chain(of_browser).take(LANGUAGES_MAX).collect()
}
