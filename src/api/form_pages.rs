//! The HTML pages for a visitor who submits a public form without JavaScript: a confirmation, and a page for each kind
//! of refusal.

use maud::html;

use super::page::page;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::problem::FieldError;

/// The content types with which a browser submits a form, accepted or not. A caller that sends any other gets JSON.
const ENCODINGS: [&str; 3] = ["application/x-www-form-urlencoded", "multipart/form-data", "text/plain"];

/// The confirmation. `page!` builds a complete HTML document from a title and a body.
pub(crate) const RECEIVED: &str = page!("Thank you", "<p>We have received what you sent.</p>");

const NOT_RECEIVED: &str = page!(
    "Please check what you entered",
    "<p>Nothing was sent. Go back, correct the fields, and send the form again.</p>"
);

const HIDDEN_FIELD: &str = page!(
    "Please send the form again",
    "<p>Nothing was sent: your browser filled in a field that people do not see. Load the page of the form again, and type the fields yourself.</p>"
);

const TOO_LONG: &str = page!(
    "This is too long",
    "<p>Nothing was sent. Go back, write less, and send the form again.</p>"
);

const ARRIVED_BEFORE: &str = page!(
    "This form arrived before",
    "<p>It had different entries, which are kept. Load its page again to send another one.</p>"
);

const WAIT_A_MINUTE: &str = page!(
    "Please wait a minute",
    "<p>Many forms came from your connection, and this one was not sent. Go back in a minute, and send it again.</p>"
);

const WAIT_AN_HOUR: &str = page!(
    "Please wait an hour",
    "<p>Many forms have named this email address, and this one was not sent. Go back in an hour, and send it again.</p>"
);

const NOT_A_PERSON: &str = page!(
    "Please pass the check again",
    "<p>Nothing was sent, because the anti-spam check was not passed. Go back, pass it, and send the form again.</p>"
);

const NOT_SET_UP: &str = page!(
    "This form cannot be sent",
    "<p>Nothing was sent, and this is not your fault: the form is not set up correctly. Please tell the owner of the website.</p>"
);

const TRY_AGAIN: &str = page!(
    "That did not work",
    "<p>This is our fault. Go back and send the form again: it will count once.</p>"
);

/// Turns a refusal into a page if a browser submitted the form directly.
pub(crate) fn for_browser(request: &Request<'_>, response: Response) -> Response {
    let media = request.content_type.and_then(|text| text.split(';').next());
    let matches_media_type = |encoding: &&str| media.is_some_and(|media| media.trim().eq_ignore_ascii_case(encoding));
    let by_browser = ENCODINGS.iter().any(matches_media_type);
    // `content` is set if the response already is a page.
    if response.status < 400 || response.content.is_some() || !by_browser {
        return response;
    }
    let page = match response.code() {
        _ if response.status >= 500 => TRY_AGAIN,
        Some(RefusalCode::FormInvalid) => NOT_RECEIVED,
        Some(RefusalCode::HiddenFieldFilled) => HIDDEN_FIELD,
        Some(RefusalCode::BodyTooLarge) => TOO_LONG,
        Some(RefusalCode::FormKnownWithOtherWords) => ARRIVED_BEFORE,
        Some(RefusalCode::TooManyForms) => WAIT_A_MINUTE,
        Some(RefusalCode::TooManyForAddress) => WAIT_AN_HOUR,
        Some(RefusalCode::TurnstileFailed) => NOT_A_PERSON,
        _ => NOT_SET_UP,
    };

    let page = page.replacen("</main>", &format!("{}</main>", reasons(response.errors())), 1);
    response.with_page(page)
}

/// Lists each refused field with its advice.
fn reasons(errors: &[FieldError]) -> String {
    let list = html! {
        @if !errors.is_empty() {
            ul {
                @for error in errors {
                    li { b dir="auto" { (error.path.trim_start_matches('/')) } ": " (error.detail) }
                }
            }
        }
    };
    list.into_string()
}
