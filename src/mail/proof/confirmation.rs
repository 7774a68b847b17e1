//! Proof that an order was tried before it is given: `{end}.{proof}`, handed out by the dry run of the very same order.
//!
//! Nothing is stored. The proof is bound to the operator, to the endpoint and to every argument, and it ends soon: what a dry
//! run counted is an hour later another figure.

use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::Mac as _;

use super::keys::{Parts, Secret};
use crate::mail::time::Millis;

/// A label of its own: no other proof under this secret can be one of these.
const LABEL: &str = "sealpost/confirmation/1";
/// Bytes of the proof: 128 bits, which nobody guesses.
const PROOF_BYTES: usize = 16;
/// How long a proof is good: as long as somebody needs to read what a dry run said, and to ask a colleague.
pub const GOOD_FOR: Duration = Duration::from_secs(600);

/// An order: who gives it, at which endpoint, and with which body.
#[derive(Clone, Copy, Debug)]
pub struct ConfirmedRequest<'a> {
    /// What the log calls the operator.
    pub operator: &'a str,
    /// The endpoint's path.
    pub path: &'a str,
    /// The body, as it is given in earnest.
    pub body: &'a str,
}

/// The proof for this order, good until `ends`.
pub fn confirmation(secret: &Secret, order: &ConfirmedRequest<'_>, ends: Millis) -> String {
    let ends = ends.get();
    let digest = parts(secret, order, ends).into_mac().finalize().into_bytes();
    let proof = digest.get(..PROOF_BYTES).unwrap_or_default();
    format!("{ends}.{}", URL_SAFE_NO_PAD.encode(proof))
}

/// Whether a text from outside is such a proof and still good. It is compared in constant time.
pub fn is_confirmed(secret: &Secret, order: &ConfirmedRequest<'_>, given: &str, now: Millis) -> bool {
    let read = || {
        let (ends, proof) = given.split_once('.')?;
        let at = ends.parse::<i64>().ok()?;
        // One proof has one spelling: it is known by it once it has served.
        (at.to_string() == ends).then_some((at, URL_SAFE_NO_PAD.decode(proof).ok()?))
    };
    let Some((ends, proof)) = read() else {
        return false;
    };
    // A shorter proof would be compared as far as it goes, and be guessed.
    ends > now.get()
        && proof.len() == PROOF_BYTES
        && parts(secret, order, ends)
            .into_mac()
            .verify_truncated_left(&proof)
            .is_ok()
}

fn parts(secret: &Secret, order: &ConfirmedRequest<'_>, ends: i64) -> Parts {
    let mut parts = Parts::new(secret, LABEL);
    parts.text(order.operator);
    parts.text(&ends.to_string());
    parts.text(order.path);
    parts.text(order.body);
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proof_is_good_for_one_order_of_one_operator_and_for_a_while() {
        let secret = Secret::parse("recipient:ZmVkY2JhOTg3NjU0MzIxMA==").unwrap();
        let order = ConfirmedRequest {
            operator: "one",
            path: "/v1/pauses/notice/lift",
            body: "{}",
        };
        let now = Millis::new(1_000);
        let proof = confirmation(&secret, &order, now.plus(GOOD_FOR));
        let good = |order: &ConfirmedRequest<'_>, given: &str, at| is_confirmed(&secret, order, given, at);
        assert!(good(&order, &proof, now));
        for other in [
            ConfirmedRequest {
                operator: "two",
                ..order
            },
            ConfirmedRequest {
                path: "/v1/pauses/*/lift",
                ..order
            },
            ConfirmedRequest {
                body: r#"{"note":"x"}"#,
                ..order
            },
        ] {
            assert!(!good(&other, &proof, now), "{other:?}");
        }
        assert!(!good(&order, &proof, now.plus(GOOD_FOR)));
        let (ends, text) = proof.split_once('.').unwrap();
        for wrong in [
            String::new(),
            ".".to_owned(),
            format!("{ends}."),
            format!("9{ends}.{text}"),
            format!("0{ends}.{text}"),
            format!("+{ends}.{text}"),
            format!("{ends}.{}", text.get(..4).unwrap()),
            format!("{proof}{text}"),
        ] {
            assert!(!good(&order, &wrong, now), "{wrong}");
        }
    }
}
