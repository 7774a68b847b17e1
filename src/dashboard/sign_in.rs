//! Authenticates a request to the dashboard. Cloudflare Access is tried first, if it is configured. The fallback is the
//! session cookie that an operator gets for entering a token.

use maud::html;

use super::access::{self, NotSignedIn};
use super::fields::Fields;
use super::frame::{bare_page, notice, redirect};
use super::parts::{alert, hidden};
use super::session::Session;
use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth::{Operator, STRAY_RULE};
use crate::http::message::{Request, Response};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

const NO_ROLE: &str = "Cloudflare Access has signed you in, but you have no role here. Ask an admin to add your address to OPERATOR_RULES.";
const ACCESS_INVALID: &str = "Your sign-in at Cloudflare Access is not valid here. Sign in again. If that does not help, ask an admin to check ACCESS_TEAM_DOMAIN and ACCESS_AUDIENCE.";
const ACCESS_WITHOUT_KEYS: &str = "Your sign-in could not be checked, because Cloudflare Access did not give its keys. Try again in a moment, or ask an admin to check ACCESS_TEAM_DOMAIN.";

/// Returns the request's session, or else a sign-in or error page. `current_url` is the URL to return to after signing in.
pub(super) async fn session<'a>(
    world: &impl World,
    config: &'a Config,
    request: &Request<'_>,
    current_url: &str,
) -> Result<Session<'a>, Response> {
    // The status and error message of the sign-in page, in case there is no valid session cookie either.
    let (mut status, mut error) = (401, None);
    if let Some((application, token)) = config.operators.access.as_ref().zip(request.header(access::HEADER)) {
        (status, error) = match access::person(world, application, token).await {
            Ok(name) => match config.operators.role_of_person(&name) {
                Some(role) => return Ok(Session::of_person(config, Operator { name, role })),
                None => (403, Some(NO_ROLE)),
            },
            Err(NotSignedIn::Invalid) => (401, Some(ACCESS_INVALID)),
            Err(NotSignedIn::NoKeys) => (503, Some(ACCESS_WITHOUT_KEYS)),
        };
    }
    let sign_in_page = || page(status, current_url, error);
    let session = Session::of(config, request, world.now()).ok_or_else(sign_in_page)?;
    // The cookie is valid, but the database may have recorded a sign-out of its session.
    match once::is_used(world.database(), &session.sign_out_id()).await {
        Ok(false) => Ok(session),
        Ok(true) => Err(sign_in_page()),
        // Without the database, it is unknown whether this session was signed out.
        Err(DatabaseError::PlanUsedUp { limit, .. }) => {
            let text = format!("{} What is recorded is safe.", limit.explain(world.now()));
            Err(notice(503, "The database's plan is used up", &text))
        }
        Err(_) => {
            let text = "What is recorded is safe, and nothing was changed. Try again in a moment.";
            Err(notice(503, "The database does not respond", text))
        }
    }
}

/// Handles the submitted sign-in form, and starts a session if the token is valid.
pub(super) fn with_token(config: &Config, params: &Fields, now: Millis) -> Response {
    let entered = params.get("token");
    match config.operators.tokens.find(entered) {
        // A token without a role is an admin. It is refused if a misspelt rule may have been meant to restrict it.
        Some(token) if config.operators.is_blocked_by_misspelt_rule(token) => {
            page(503, params.back(), Some(STRAY_RULE))
        }
        Some(token) => redirect(params.back()).with_header("set-cookie", Session::begin(config, token, entered, now)),
        None => page(
            401,
            params.back(),
            Some("This is not an operator token. An app's token does not open the dashboard."),
        ),
    }
}

/// Renders the sign-in form, which redirects to `back` afterwards.
fn page(status: u16, back: &str, error: Option<&str>) -> Response {
    let form = html! {
        form.stack method="post" action="/dashboard/sign-in" {
            @if let Some(error) = error { (alert(error)) }
            (hidden("back", back))
            label {
                "Operator token" input name="token" type="password" autocomplete="current-password" required autofocus;
            }
            button { "Sign in" }
            small { "You stay signed in for eight hours, in this browser only." }
        }
    };
    bare_page(status, "Sign in", &form)
}
