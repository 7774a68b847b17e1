//! Who is at the endpoint.

use crate::config::TokenList;
use crate::db::operate::operator_log::Attribution;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;

/// Lets a bearer token of the role pass (RFC 6750, section 2.1).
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

/// Who gives an order, as the operators' log names them.
pub(crate) struct Operator {
    /// The name of their token, or the beginning of its hash.
    pub(crate) name: String,
}

impl Operator {
    /// An order of theirs that is given now.
    pub(crate) fn order<'a>(&'a self, note: Option<&'a str>, now: Millis) -> Attribution<'a> {
        Attribution {
            operator: &self.name,
            note,
            selection: None,
            now,
        }
    }
}

/// Lets an operator pass.
///
/// # Errors
/// As for [`require`].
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
