//! The checks that the fake Resend API runs before every endpoint: `User-Agent`, API key and rate limit.

use super::model::Call;
use super::rate::{Rate, RateDecision};
use super::response::{ErrorName, Refusal, Reply};
use sealpost::mail::time::Millis;

/// The permission that a request needs. A send-only API key grants only `Send`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// `POST /emails`.
    Send,
    /// Every other endpoint.
    Read,
}

/// The prefix of every API key.
const KEY_PREFIX: &str = "re_";
/// API keys with this prefix may only send.
const SENDING_PREFIX: &str = "re_sending_";
/// API keys with this prefix are always refused, so that tests can provoke an authentication error.
const INVALID_PREFIX: &str = "re_invalid";

/// Authenticates a request, and then counts it against the rate limit.
///
/// # Errors
/// The error response. Only a 429 has the `ratelimit-*` headers.
pub fn admit(rate: &mut Rate, now: Millis, call: &Call<'_>, purpose: Purpose) -> Result<RateDecision, Reply> {
    if call.user_agent.is_none_or(|agent| agent.trim().is_empty()) {
        // This error comes from the proxy in front of Resend, so it is plain text instead of Resend's JSON.
        return Err(Reply::text(403, "error code: 1010"));
    }
    check_api_key(call.authorization, purpose).map_err(|refusal| refusal.reply())?;
    let decision = rate.count_request(now);
    if decision.allowed {
        Ok(decision)
    } else {
        Err(decision.add_rate_headers(decision.refusal()))
    }
}

fn check_api_key(authorization: Option<&str>, purpose: Purpose) -> Result<(), Refusal> {
    let Some(authorization) = authorization.filter(|value| !value.trim().is_empty()) else {
        let text = "Missing API key in the authorization header. Include the following header in your request: \
                    `Authorization: Bearer YOUR_API_KEY`.";
        return Err(Refusal::new(401, ErrorName::MissingApiKey, text));
    };
    let key = authorization
        .split_once(' ')
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map_or("", |(_, key)| key.trim());
    if !key.starts_with(KEY_PREFIX) || key.len() == KEY_PREFIX.len() || key.starts_with(INVALID_PREFIX) {
        // Resend documents 401 for sending and 400 for other endpoints, with the same error name.
        let status = match purpose {
            Purpose::Send => 401,
            Purpose::Read => 400,
        };
        return Err(Refusal::new(status, ErrorName::ValidationError, "API key is invalid"));
    }
    if purpose == Purpose::Read && key.starts_with(SENDING_PREFIX) {
        let text = "This API key is restricted to only send emails";
        return Err(Refusal::new(401, ErrorName::RestrictedApiKey, text));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the status and body with which these headers are refused, or 200 if they are accepted.
    fn refusal(authorization: Option<&str>, user_agent: Option<&str>, purpose: Purpose) -> (u16, String) {
        let call = Call {
            authorization,
            user_agent,
            ..Call::default()
        };
        match admit(&mut Rate::new(0), Millis::new(0), &call, purpose) {
            Ok(_) => (200, String::new()),
            Err(reply) => (reply.status, reply.body),
        }
    }

    #[test]
    fn api_keys_are_checked_for_format_and_permission() {
        let cases = [
            (None, Purpose::Send, 401, "missing_api_key"),
            (Some("Bearer re_live"), Purpose::Send, 200, ""),
            (Some("bearer re_live"), Purpose::Read, 200, ""),
            (Some("re_live"), Purpose::Send, 401, "API key is invalid"),
            (Some("Bearer sk_live"), Purpose::Send, 401, "API key is invalid"),
            (Some("Bearer re_"), Purpose::Send, 401, "API key is invalid"),
            (Some("Bearer re_invalid_1"), Purpose::Send, 401, "API key is invalid"),
            (Some("Bearer re_invalid_1"), Purpose::Read, 400, "API key is invalid"),
            (Some("Bearer re_sending_1"), Purpose::Send, 200, ""),
            (Some("Bearer re_sending_1"), Purpose::Read, 401, "restricted_api_key"),
        ];
        for (authorization, purpose, status, part) in cases {
            let (found, body) = refusal(authorization, Some("agent/1"), purpose);
            assert_eq!(found, status, "{authorization:?}");
            assert!(body.contains(part), "{authorization:?}: {body}");
        }
    }

    #[test]
    fn a_missing_user_agent_is_refused_before_the_api_key_is_checked() {
        assert_eq!(refusal(None, None, Purpose::Send), (403, "error code: 1010".into()));
        assert_eq!(refusal(Some("Bearer re_a"), Some(" "), Purpose::Send).0, 403);
    }
}
