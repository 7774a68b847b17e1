//! Receives public forms, such as a demo request: checks the sender, parses the fields, and builds the response.
//!
//! A page with a script sends and reads JSON. A page without one submits the form and is redirected to `redirectTo`, with
//! `submitted` or `problem` in the query. Without `redirectTo`, the response is a plain page.
//!
//! An app's server may also send a form, with its token. The app checks its users itself, so the checks of origin, rate
//! limit and Turnstile (Cloudflare's CAPTCHA) are skipped. The limit on mails to one email address still applies,
//! because the app's users can enter any address.

use serde_json::{Map, Value, json};

use super::endpoints::is_public_form;
use super::form_abuse::check_sender;
use super::form_pages::{confirmation, for_browser};
use crate::config::Config;
use crate::flows::form::FormControls;
use crate::flows::{Done, FlowMail};
use crate::http::auth;
use crate::http::message::{Request, Response, has_media_type, is_json, is_utf8_form};
use crate::http::responses::responses;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::problem::{FieldError, Problem};
use crate::operate::failure::database_failed;
use crate::operate::handler::Failure;
use crate::pipeline::intake::IntakeError;
use crate::ports::{Field, Level, Log as _, World};

/// The size limit of a form. The longest allowed fields fit into it several times.
const FORM_BYTES_MAX: usize = 64 * 1024;
/// The query parameters that a redirect adds.
const RESULT_PARAMETERS: [&str; 3] = ["submitted", "problem", "fields"];
/// How long a browser may cache the preflight, in seconds.
const PREFLIGHT_SECONDS: &str = "600";

/// How the sender of a form wants the response.
enum Reply {
    /// As JSON. Only the response to an app lists the mails.
    Data { lists_mails: bool },
    /// As a redirect to this page of the app.
    Redirect(String),
    /// As one of Sealpost's own HTML pages.
    Page,
}

/// Adapts the response to a public form, success or not: adds CORS headers for an allowed origin, and renders a page for a browser
/// that submitted the form directly.
pub(crate) fn adapt_form_response(origins: &[String], request: &Request<'_>, response: Response) -> Response {
    if !is_public_form(request.path) {
        return response;
    }
    let response = for_browser(request, response).with_header("vary", "origin");
    match allowed_origin(origins, request) {
        Some(origin) => response
            .with_header("access-control-allow-origin", origin)
            // Without this header, the page's script cannot read `Retry-After`.
            .with_header("access-control-expose-headers", "retry-after"),
        None => response,
    }
}

/// Returns the request's origin if it may send forms.
fn allowed_origin<'a>(origins: &'a [String], request: &Request<'_>) -> Option<&'a str> {
    let origin = request.origin?;
    let found = origins
        .iter()
        .find(|allowed_origin| allowed_origin.eq_ignore_ascii_case(origin));
    found.map(String::as_str)
}

/// Responds to a CORS preflight.
pub(crate) fn preflight(config: &Config, request: &Request<'_>) -> Response {
    if allowed_origin(&config.forms.origins, request).is_none() {
        return origin_refused();
    }
    Response::json(200, json!({}))
        .with_header("access-control-allow-methods", "POST")
        .with_header("access-control-allow-headers", "content-type")
        .with_header("access-control-max-age", PREFLIGHT_SECONDS)
}

fn origin_refused() -> Response {
    Response::problem(
        RefusalCode::OriginNotAllowed,
        "This page may not send forms. Name its origin in FORM_ORIGINS, or send the form from your own server with an app's token.",
    )
}

/// Parses a public form, checks its sender, and passes its fields to `record`.
pub(super) async fn public_form<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    record: impl AsyncFnOnce(&W, &Config, &Value) -> Result<Done, IntakeError>,
) -> Result<Response, Failure> {
    let is_app = auth::app(&config.app_tokens, request).is_ok();
    if !is_app {
        if config.forms.origins.is_empty() {
            return Err(Failure::refused(
                RefusalCode::EndpointClosed,
                "No page may send forms yet. Set FORM_ORIGINS, or send an app's token.",
            ));
        }
        if allowed_origin(&config.forms.origins, request).is_none() {
            return Err(origin_refused().into());
        }
    }
    let body = request.body_within(FORM_BYTES_MAX, "Send at most 64 KiB.")?;
    let is_json_body = is_json(request.content_type);
    let fields = if is_json_body {
        crate::mail::json::read(body)
            .ok()
            .filter(Value::is_object)
            .ok_or_else(json_invalid)?
    } else {
        read_form(request, body)?
    };
    // These fields control the submission: the redirect, the honeypot, and the Turnstile token under either of its
    // names.
    let controls =
        FormControls::of(&fields).ok_or_else(|| Response::refused(&Problem::new(RefusalCode::FormInvalid)))?;
    let reply = match controls.redirect_to {
        _ if is_json_body => Reply::Data { lists_mails: is_app },
        None => Reply::Page,
        Some(url) if is_within_origins(&config.forms.origins, &url) => Reply::Redirect(url),
        Some(_) => {
            return Err(Failure::refused(
                RefusalCode::RedirectNotAllowed,
                "Let redirectTo lead to a page of an origin in FORM_ORIGINS.",
            ));
        }
    };
    // This hidden field is a honeypot for bots. The form is refused openly instead of being dropped, because a
    // browser's autofill may have filled the field for a real person.
    if controls.leave_empty.is_some() {
        let advice = "Leave the hidden field empty: only programs fill it in.";
        return Err(reply
            .refuse(&[], Response::problem(RefusalCode::HiddenFieldFilled, advice))
            .into());
    }
    if !is_app {
        // The page gives each form an `id`, by which a repeat is recognised.
        let id = fields.get("id").and_then(Value::as_str).unwrap_or_default();
        let token = controls.widget_token.or(controls.turnstile_token);
        check_sender(world, config, request.client_ip, id, token)
            .await
            .map_err(|refusal| reply.refuse(&[], refusal))?;
    }
    let done = record(world, config, &fields).await;
    Ok(reply.respond(world, done))
}

pub(super) fn json_invalid() -> Response {
    Response::problem(
        RefusalCode::JsonInvalid,
        "Send one JSON object in UTF-8, each name once.",
    )
}

/// Parses a URL-encoded form. If a name is repeated, its first value is used.
fn read_form(request: &Request<'_>, body: &[u8]) -> Result<Value, Response> {
    if !has_media_type(request.content_type, "application/x-www-form-urlencoded") {
        return Err(Response::problem(
            RefusalCode::FormExpected,
            "Send the form as application/json or application/x-www-form-urlencoded.",
        ));
    }
    if !is_utf8_form(request.content_type, body) {
        return Err(Response::problem(
            RefusalCode::FormExpected,
            "The form is not in UTF-8. Give it accept-charset=\"utf-8\", or serve its page in UTF-8.",
        ));
    }
    let mut fields = Map::new();
    for (name, value) in form_urlencoded::parse(body) {
        fields.entry(name).or_insert(value.into());
    }
    Ok(fields.into())
}

/// Whether a URL lies within an allowed origin. Anything else would be an open redirect.
fn is_within_origins(origins: &[String], url: &str) -> bool {
    let legal = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'\\' | b'"' | b'<' | b'>');
    url.bytes().all(legal)
        && origins.iter().any(|origin| {
            url.strip_prefix(origin.as_str())
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']))
        })
}

impl Reply {
    /// Builds the response from the result of recording the form.
    fn respond<W: World>(self, world: &W, done: Result<Done, IntakeError>) -> Response {
        let done = match done {
            Ok(done) => done,
            Err(IntakeError::Request(problem)) => {
                let response = match problem.code.status() {
                    409 => Response::problem(
                        problem.code,
                        "This form was sent before with other data. Nothing was written. Load the page again for a new one.",
                    ),
                    429 => Response::problem(
                        problem.code,
                        "Many forms have named this address lately. Nothing was written. Send the form again in an hour.",
                    )
                    .with_header("retry-after", "3600"),
                    _ => Response::refused(&problem),
                };
                return self.refuse(&problem.errors, response);
            }
            Err(IntakeError::Database(error)) => return self.refuse(&[], database_failed(world, &error)),
        };
        let fields = [
            ("mails", Field::count(done.mails.len())),
            ("duplicate", Field::Number(i64::from(done.duplicate))),
        ];
        world.log().write(Level::Info, LogCode::FormRecorded, &fields);
        let response = match self {
            Self::Data { lists_mails } => {
                // A form user must not learn whether we know an address, or the state of its mail.
                let mails = lists_mails.then_some(done.mails.as_slice());
                Response::json(
                    202,
                    FormRecorded {
                        id: &done.id,
                        duplicate: done.duplicate,
                        mails,
                    },
                )
            }
            Self::Redirect(url) => redirect_back(&url, &[("submitted", &done.id)]),
            Self::Page => confirmation(200),
        };
        response.then_publish(done.to_publish)
    }

    /// Returns the refusal as it is, or a redirect to the page with the code and the refused fields.
    fn refuse(&self, errors: &[FieldError], response: Response) -> Response {
        match self {
            // After a server error the form may have been recorded, so there is no redirect. The reloaded page would
            // give the form a new `id`, and submitting it again would record it twice.
            Self::Redirect(url) if response.status < 500 => {
                let code = response.code().map_or("", RefusalCode::as_str);
                let fields: Vec<&str> = errors.iter().map(|error| error.path.trim_start_matches('/')).collect();
                redirect_back(url, &[("problem", code), ("fields", &fields.join(" "))])
            }
            Self::Redirect(_) | Self::Page | Self::Data { .. } => response,
        }
    }
}

/// Redirects to the page, so that going back or reloading does not submit the form again.
fn redirect_back(url: &str, parameters: &[(&str, &str)]) -> Response {
    // The fragment stays at the end of the URL.
    let (page, fragment) = url.find('#').map_or((url, ""), |at| url.split_at(at));
    // If `redirectTo` is the form's own URL, it may still contain the parameters of an earlier redirect. Remove them.
    let (path, query) = page.split_once('?').unwrap_or((page, ""));
    let is_result_parameter = |pair: &str| {
        pair.split_once('=')
            .is_some_and(|(name, _)| RESULT_PARAMETERS.contains(&name))
    };
    let other_pairs = query
        .split('&')
        .filter(|pair| !pair.is_empty() && !is_result_parameter(pair));
    let query = form_urlencoded::Serializer::new(Vec::from_iter(other_pairs).join("&"))
        .extend_pairs(parameters.iter().filter(|(_, value)| !value.is_empty()))
        .finish();
    let separator = if query.is_empty() { "" } else { "?" };
    confirmation(303).with_header("location", format!("{path}{separator}{query}{fragment}"))
}

responses! {
    /// A form that is recorded.
    struct FormRecorded<'a> {
        id: &'a str,
        duplicate: bool,
        /// Only for an app.
        #[serde(skip_serializing_if = "Option::is_none")]
        mails: Option<&'a [FlowMail]>,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_leads_to_a_page_of_the_app_and_nowhere_else() {
        let origins = ["https://www.example.com".to_owned()];
        for right in [
            "https://www.example.com",
            "https://www.example.com/a?b=c",
            "https://www.example.com?x",
            "https://www.example.com/#contact",
        ] {
            assert!(is_within_origins(&origins, right), "{right}");
        }
        for wrong in [
            "/thanks",
            "//evil.example",
            "https://www.example.com.evil.example/",
            "https://www.example.com@evil.example/",
            "https://www.example.com\\@evil.example/",
            "https://www.example.com/\r\nset-cookie: a",
            "http://www.example.com/",
        ] {
            assert!(!is_within_origins(&origins, wrong), "{wrong:?}");
        }
    }

    #[test]
    fn the_result_goes_into_the_query() {
        let location = |url: &str, parameters: &[(&str, &str)]| {
            let response = redirect_back(url, parameters);
            let header = response.headers.iter().find(|(name, _)| *name == "location");
            header.map(|(_, value)| value.clone()).unwrap()
        };
        assert_eq!(
            location("https://a.example/", &[("submitted", "x-1")]),
            "https://a.example/?submitted=x-1"
        );
        assert_eq!(
            location("https://a.example/?a#contact", &[("submitted", "x-1")]),
            "https://a.example/?a&submitted=x-1#contact"
        );
        assert_eq!(
            location(
                "https://a.example/?a=b",
                &[("problem", "form_invalid"), ("fields", "email a&b")]
            ),
            "https://a.example/?a=b&problem=form_invalid&fields=email+a%26b"
        );
        assert_eq!(
            location(
                "https://a.example/?problem=form_invalid&a=b&fields=email#c",
                &[("submitted", "x-1")]
            ),
            "https://a.example/?a=b&submitted=x-1#c"
        );
        assert_eq!(
            location("https://a.example/?submitted=x-1", &[("problem", "too_many_forms")]),
            "https://a.example/?problem=too_many_forms"
        );
    }
}
