//! The HTML pages for a visitor who submits a public form without JavaScript: a confirmation, and a page for each kind
//! of refusal.

use maud::html;

use crate::http::message::{Request, Response, has_media_type};
use crate::mail::codes::RefusalCode;
use crate::mail::problem::FieldError;

/// The content types with which a browser submits a form, accepted or not. A caller that sends any other gets JSON.
const ENCODINGS: [&str; 3] = ["application/x-www-form-urlencoded", "multipart/form-data", "text/plain"];

/// The page that confirms a form.
pub(crate) fn confirmation(status: u16) -> Response {
    Response::page(status, page("Thank you", "We have received what you sent.", &[]))
}

/// Turns a refusal into a page if a browser submitted the form directly.
pub(crate) fn for_browser(request: &Request<'_>, response: Response) -> Response {
    let by_browser = ENCODINGS
        .iter()
        .any(|encoding| has_media_type(request.content_type, encoding));
    // `content` is set if the response already is a page.
    if response.status < 400 || response.content.is_some() || !by_browser {
        return response;
    }
    let (title, text) = match response.code() {
        _ if response.status >= 500 => (
            "That did not work",
            "This is our fault. Go back and send the form again: it will count once.",
        ),
        Some(RefusalCode::FormInvalid) => (
            "Please check what you entered",
            "Nothing was sent. Go back, correct the fields, and send the form again.",
        ),
        Some(RefusalCode::HiddenFieldFilled) => (
            "Please send the form again",
            "Nothing was sent: your browser filled in a field that people do not see. Load the page of the form again, and type the fields yourself.",
        ),
        Some(RefusalCode::BodyTooLarge) => (
            "This is too long",
            "Nothing was sent. Go back, write less, and send the form again.",
        ),
        Some(RefusalCode::FormKnownWithOtherWords) => (
            "This form arrived before",
            "It had different entries, which are kept. Load its page again to send another one.",
        ),
        Some(RefusalCode::TooManyForms) => (
            "Please wait a minute",
            "Many forms came from your connection, and this one was not sent. Go back in a minute, and send it again.",
        ),
        Some(RefusalCode::TooManyForAddress) => (
            "Please wait an hour",
            "Many forms have named this email address, and this one was not sent. Go back in an hour, and send it again.",
        ),
        Some(RefusalCode::TurnstileFailed) => (
            "Please pass the check again",
            "Nothing was sent, because the anti-spam check was not passed. Go back, pass it, and send the form again.",
        ),
        Some(RefusalCode::FormExpected) => (
            "This form cannot be sent",
            "Nothing was sent, and this is not your fault: the form must be URL-encoded and in UTF-8. Please tell the owner of the website.",
        ),
        _ => (
            "This form cannot be sent",
            "Nothing was sent, and this is not your fault: the form is not set up correctly. Please tell the owner of the website.",
        ),
    };
    let page = page(title, text, response.errors());
    response.with_page(page)
}

/// Builds an HTML document, which lists each refused field with its advice. The title and the text are not escaped, so
/// they must be literals.
fn page(title: &'static str, text: &'static str, errors: &[FieldError]) -> String {
    let reasons = html! {
        @if !errors.is_empty() {
            ul {
                @for error in errors {
                    li { b dir="auto" { (error.path.trim_start_matches('/')) } ": " (error.detail) }
                }
            }
        }
    };
    format!(
        r#"<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<title>{title}</title>
<style>
{style}</style>
</head>
<body>
<main>
<h1>{title}</h1>
<p>{text}</p>
{reasons}</main>
</body>
</html>
"#,
        style = include_str!("page.css"),
        reasons = reasons.into_string(),
    )
}
