//! Authenticates callers by their bearer tokens.

use crate::config::TokenList;
use crate::db::operate::operator_log::Attribution;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;

/// Requires a bearer token of this role (RFC 6750, section 2.1).
///
/// # Errors
/// The answer to give: 403 where the role has no token at all (the endpoint is closed), 401 otherwise.
pub(crate) fn require(role: &TokenList, request: &Request<'_>) -> Result<(), Response> {
    if role.is_closed() {
        return Err(Response::problem(
            RefusalCode::DoorClosed,
            "No token is configured for this role. Set its hash and deploy again.",
        ));
    }
    if bearer(request).is_some_and(|token| role.admits(token)) {
        return Ok(());
    }
    Err(Response::problem(
        RefusalCode::TokenRequired,
        "Send a valid token as Authorization: Bearer <token>.",
    )
    .with_header("www-authenticate", "Bearer"))
}

/// An authenticated operator, as the operator log names them.
pub(crate) struct Operator {
    /// The name of their token, or the beginning of its hash.
    pub(crate) name: String,
}

impl Operator {
    /// Attributes a change at `now` to this operator, for the operator log.
    pub(crate) fn attribution<'a>(&'a self, note: Option<&'a str>, now: Millis) -> Attribution<'a> {
        Attribution {
            operator: &self.name,
            note,
            selection: None,
            now,
        }
    }
}

/// Requires an operator token, and returns its holder.
pub(crate) fn operator(role: &TokenList, request: &Request<'_>) -> Result<Operator, Response> {
    require(role, request)?;
    let name = bearer(request)
        .and_then(|token| role.name_of(token))
        .unwrap_or_default();
    Ok(Operator { name: name.to_owned() })
}

pub(crate) fn bearer<'a>(request: &Request<'a>) -> Option<&'a str> {
    let (scheme, token) = request.authorization?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}
