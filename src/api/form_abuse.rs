//! Protects the public forms against abuse, with a rate limit for each IP address and with Turnstile, Cloudflare's
//! CAPTCHA.

use core::net::Ipv6Addr;

use sha2::{Digest as _, Sha256};

use crate::config::Config;
use crate::db::flows::forms::is_recorded;
use crate::http::message::Response;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::ports::{Gate as _, Level, Log as _, Proof, RateLimit, World};

/// The longest Turnstile token in bytes, according to its documentation.
const TOKEN_BYTES_MAX: usize = 2048;
/// `Retry-After` for a sender over the rate limit, in seconds: the longest period of the platform's counter.
const RETRY_AFTER_SECONDS: &str = "60";
/// All senders without a known IP address share one rate limit, under this key.
const UNKNOWN_VISITOR: &str = "unknown";

/// Checks that the sender may submit the form. `visitor` is the sender's IP address, and `token` the Turnstile token.
pub(crate) async fn check_sender<W: World>(
    world: &W,
    config: &Config,
    visitor: Option<&str>,
    submission_id: &str,
    token: Option<String>,
) -> Result<(), Response> {
    let check_unavailable = || {
        world.log().write(Level::Warn, LogCode::VisitorCheckFailed, &[]);
        Response::problem(
            RefusalCode::CheckUnavailable,
            "Nothing was written. Send the form again.",
        )
        .with_header("retry-after", "5")
    };
    let key = rate_limit_key(visitor.unwrap_or(UNKNOWN_VISITOR));
    match world.gate().rate_limit(&key).await {
        RateLimit::Within => {}
        RateLimit::Exceeded => {
            let refusal = Response::problem(RefusalCode::TooManyForms, "Wait a minute, then send the form again.");
            return Err(refusal.with_header("retry-after", RETRY_AFTER_SECONDS));
        }
        RateLimit::Failed => return Err(check_unavailable()),
        RateLimit::Missing => {
            return Err(Response::problem(
                RefusalCode::EndpointClosed,
                "No page may send forms yet. Add the rate limiter FORM_LIMITER to wrangler.toml, as in docs/flows.md.",
            ));
        }
    }
    let Some(secret) = &config.forms.turnstile_secret else {
        // Turnstile is switched off.
        return Ok(());
    };
    if let Some(token) = token.filter(|token| token.len() <= TOKEN_BYTES_MAX) {
        let proof = Proof {
            url: &config.forms.turnstile_url,
            secret,
            token: &token,
            visitor,
            // Turnstile accepts a token a second time only with the idempotency key of its first check. Deriving that
            // key from the submission's id and the token lets the visitor retry this submission, but not use the token
            // for another.
            // So a refused form that is corrected works with the same `id` and token until the token expires. A new
            // token works too.
            key: &uuid_of(&format!("{submission_id} {token}")),
        };
        if world.gate().is_person(proof).await.ok_or_else(check_unavailable)? {
            return Ok(());
        }
    }
    // A token expires after five minutes. If the form is already recorded, the visitor is repeating it after a lost
    // response. That records nothing, so it needs no valid token.
    match is_recorded(world.database(), submission_id).await {
        Ok(true) => Ok(()),
        Ok(false) => Err(Response::problem(
            RefusalCode::TurnstileFailed,
            "Let the person pass the check again, then send the form.",
        )),
        Err(_) => Err(check_unavailable()),
    }
}

/// Returns the key of the rate limit. An IPv6 address counts by its first 48 bits, because one customer may own all the rest.
fn rate_limit_key(visitor: &str) -> String {
    match visitor.parse::<Ipv6Addr>() {
        Ok(address) => {
            let [a, b, c, ..] = address.segments();
            format!("{a:x}:{b:x}:{c:x}")
        }
        Err(_) => visitor.to_owned(),
    }
}

/// Derives a UUID from a text (RFC 9562, section 5.8).
fn uuid_of(text: &str) -> String {
    let mut hash: [u8; 32] = Sha256::digest(text).into();
    // These two bytes carry the UUID's version and variant.
    hash[6] = hash[6] & 0x0f | 0x80;
    hash[8] = hash[8] & 0x3f | 0x80;
    [&hash[..4], &hash[4..6], &hash[6..8], &hash[8..10], &hash[10..16]]
        .map(hex::encode)
        .join("-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_with_one_ipv6_prefix_share_a_rate_limit() {
        assert_eq!(rate_limit_key("192.0.2.7"), "192.0.2.7");
        assert_eq!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8:0:ff:ffff::2"));
        assert_ne!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8:1::1"));
    }

    #[test]
    fn a_uuid_is_made_of_any_text() {
        let uuid = uuid_of("x");
        assert_eq!(uuid.len(), 36);
        // These two characters are the UUID's version and variant.
        assert_eq!((uuid.get(14..15), uuid.get(19..20)), (Some("8"), Some("8")));
        assert_eq!(uuid, uuid_of("x"));
        assert_ne!(uuid, uuid_of("y"));
    }
}
