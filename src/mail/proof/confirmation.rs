//! Tokens with which an operator confirms a risky operation. The operation's dry run returns a token, and the real run
//! requires it. The format is `{expiry}.{proof}`, where the proof is a truncated HMAC.
//!
//! Issuing a token stores nothing. A token is bound to the operator, the endpoint and every argument. It expires soon,
//! because the figures of a dry run go stale.

use core::time::Duration;

use super::keys::Secret;
use super::parts::Parts;
use crate::mail::time::Millis;

/// Domain separation: no other HMAC under the same secret is valid as a confirmation.
const LABEL: &str = "sealpost/confirmation/1";
/// How long a token is valid: enough to read the dry run's result and ask a colleague.
pub const GOOD_FOR: Duration = Duration::from_secs(600);

/// The request that a token confirms.
#[derive(Clone, Copy, Debug)]
pub struct ConfirmedRequest<'a> {
    /// The operator's name in the log.
    pub operator: &'a str,
    /// The endpoint's path.
    pub path: &'a str,
    /// The body of the real run.
    pub body: &'a str,
}

/// Returns the token for this request, valid until `expires_at`.
pub fn confirmation(secret: &Secret, request: &ConfirmedRequest<'_>, expires_at: Millis) -> String {
    let expiry = expires_at.get().to_string();
    hmac(secret, request, &expiry).sign(&expiry)
}

/// Whether `token` was issued for this request and has not expired. The proof is compared in constant time.
pub fn is_confirmed(secret: &Secret, request: &ConfirmedRequest<'_>, token: &str, now: Millis) -> bool {
    let Some((expiry, proof)) = token.split_once('.') else {
        return false;
    };
    // The caller prevents a second use by storing the token's text as the operation's idempotency key. So another
    // spelling of the same expiry, such as one with a leading zero, must not be valid.
    let is_current = expiry
        .parse::<i64>()
        .is_ok_and(|at| at > now.get() && at.to_string() == expiry);
    is_current && hmac(secret, request, expiry).matches(proof)
}

fn hmac(secret: &Secret, request: &ConfirmedRequest<'_>, expiry: &str) -> Parts {
    Parts::new(secret, LABEL, &[request.operator, expiry, request.path, request.body])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_valid_for_one_request_of_one_operator_until_it_expires() {
        let secret = Secret::parse("recipient:ZmVkY2JhOTg3NjU0MzIxMA==").unwrap();
        let request = ConfirmedRequest {
            operator: "one",
            path: "/v1/pauses/notice/lift",
            body: "{}",
        };
        let now = Millis::new(1_000);
        let proof = confirmation(&secret, &request, now.plus(GOOD_FOR));
        let is_valid = |request: &ConfirmedRequest<'_>, token: &str, at| is_confirmed(&secret, request, token, at);
        assert!(is_valid(&request, &proof, now));
        for other in [
            ConfirmedRequest {
                operator: "two",
                ..request
            },
            ConfirmedRequest {
                path: "/v1/pauses/*/lift",
                ..request
            },
            ConfirmedRequest {
                body: r#"{"note":"x"}"#,
                ..request
            },
        ] {
            assert!(!is_valid(&other, &proof, now), "{other:?}");
        }
        assert!(!is_valid(&request, &proof, now.plus(GOOD_FOR)));
        let (expires_at, text) = proof.split_once('.').unwrap();
        // Missing parts, a changed expiry, other spellings of the expiry, and a proof that is too short or too long.
        for wrong in [
            String::new(),
            ".".to_owned(),
            format!("{expires_at}."),
            format!("9{expires_at}.{text}"),
            format!("0{expires_at}.{text}"),
            format!("+{expires_at}.{text}"),
            format!("{expires_at}.{}", text.get(..4).unwrap()),
            format!("{proof}{text}"),
        ] {
            assert!(!is_valid(&request, &wrong, now), "{wrong}");
        }
    }
}
