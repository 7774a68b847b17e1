//! Verifies the signatures of Resend's webhooks, and signs the events that Sealpost posts to apps. Both use version 1
//! of the Svix scheme, which is also Standard Webhooks 1.0.0.
//!
//! The sender signs `{id}.{timestamp}.{body}` with HMAC-SHA256. The timestamp and body are verified exactly as
//! received, because parsing and serialising them again could change the bytes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, Mac as _};
use sha2::Sha256;
use subtle::{Choice, ConstantTimeEq as _};

use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::provider::webhook::{Verified, Webhook, WebhookRefusal};
use crate::provider::webhook_secrets::{SigningKeys, WebhookSecrets};

/// How far an event's timestamp may lie from now, either way, in seconds (the tolerance of Svix's own libraries).
pub const TOLERANCE_S: u64 = 300;
/// The maximum length of an event's id, under which the event is stored.
pub const EVENT_ID_BYTES_MAX: usize = 256;
/// Digits of a timestamp at most: as many as the largest 64-bit number has.
const TIMESTAMP_DIGITS_MAX: usize = 19;
/// Bytes of the signature header at most; one signature has 47.
pub const SIGNATURE_HEADER_BYTES_MAX: usize = 4_096;
/// The most signatures that are checked in one header. A sender includes one for each of its signing secrets.
pub const SIGNATURES_MAX: usize = 32;

/// The one version of the scheme that is made with a shared secret.
const VERSION: &str = "v1";

/// The three headers of a signed event, as received.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SignatureHeaders<'a> {
    /// `svix-id` or `webhook-id`.
    pub id: Option<&'a str>,
    /// `svix-timestamp` or `webhook-timestamp`.
    pub timestamp: Option<&'a str>,
    /// `svix-signature` or `webhook-signature`.
    pub signature: Option<&'a str>,
}

/// The two sets of header names. The first set that is complete in a request is used.
const HEADER_NAMES: [[&str; 3]; 2] = [
    ["svix-id", "svix-timestamp", "svix-signature"],
    ["webhook-id", "webhook-timestamp", "webhook-signature"],
];

/// Why verification failed. `Display` prints the error code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.refusal().code)]
pub enum SignatureError {
    /// Our configuration has no secret.
    EndpointClosed,
    /// Our `WEBHOOK_SECRETS` setting is invalid.
    SecretInvalid,
    /// One of the three headers is missing.
    Missing,
    /// The id, timestamp or signature header has an invalid format.
    Malformed,
    /// The timestamp is more than [`TOLERANCE_S`] from now, which indicates a replay or a wrong clock.
    Expired,
    /// No signature matches any of our secrets.
    Invalid,
}

impl SignatureError {
    /// The error response.
    const fn refusal(self) -> WebhookRefusal {
        let (code, detail) = match self {
            Self::EndpointClosed => (
                RefusalCode::ProviderEventEndpointClosed,
                "No secret is configured for this endpoint.",
            ),
            Self::SecretInvalid => (
                RefusalCode::ProviderEventSecretInvalid,
                "The secret of this endpoint cannot be read.",
            ),
            Self::Missing => (
                RefusalCode::SignatureMissing,
                "Send the id, the timestamp and the signature as headers.",
            ),
            Self::Malformed => (
                RefusalCode::SignatureMalformed,
                "The headers of the signature cannot be read.",
            ),
            Self::Expired => (
                RefusalCode::SignatureExpired,
                "The event was signed more than five minutes from now.",
            ),
            Self::Invalid => (RefusalCode::SignatureInvalid, "No signature fits this body."),
        };
        WebhookRefusal { code, detail }
    }
}

/// Finds the three headers of a webhook and checks them against its body.
pub(super) fn verify_webhook<'a>(
    secrets: &WebhookSecrets,
    webhook: Webhook<'a>,
    now: Millis,
) -> Result<Verified<'a>, WebhookRefusal> {
    let header = |name: &str| {
        webhook
            .headers
            .iter()
            .find(|(other, _)| *other == name)
            .map(|(_, value)| *value)
    };
    let sets = HEADER_NAMES.map(|names| names.map(header));
    let complete = sets.iter().find(|headers| headers.iter().all(Option::is_some));
    let [id, timestamp, signature] = complete.copied().unwrap_or_default();
    let headers = SignatureHeaders {
        id,
        timestamp,
        signature,
    };
    verify(secrets, headers, webhook.body, now).map_err(SignatureError::refusal)
}

/// Checks an event's headers against its body, byte for byte as it came.
///
/// # Errors
/// [`SignatureError`]: our own setting first, then the headers' shape, the timestamp, and last the signature, because
/// only that needs the body.
pub fn verify<'a>(
    secrets: &WebhookSecrets,
    headers: SignatureHeaders<'a>,
    body: &[u8],
    now: Millis,
) -> Result<Verified<'a>, SignatureError> {
    let keys = match secrets {
        WebhookSecrets::Closed => return Err(SignatureError::EndpointClosed),
        WebhookSecrets::Malformed => return Err(SignatureError::SecretInvalid),
        WebhookSecrets::Open(SigningKeys(keys)) => keys,
    };
    let (Some(id), Some(timestamp), Some(signature)) = (headers.id, headers.timestamp, headers.signature) else {
        return Err(SignatureError::Missing);
    };
    if !is_event_id(id) || signature.len() > SIGNATURE_HEADER_BYTES_MAX {
        return Err(SignatureError::Malformed);
    }
    let signed_at_s = unix_seconds(timestamp).ok_or(SignatureError::Malformed)?;
    let signatures = signatures(signature)?;
    if now.get().div_euclid(1_000).abs_diff(signed_at_s) > TOLERANCE_S {
        return Err(SignatureError::Expired);
    }
    // Compare every key with every signature, without an early exit, so that the timing reveals nothing.
    let mut has_match = Choice::from(0);
    for key in keys {
        let expected = signature_by(key, id, timestamp, body);
        for given in &signatures {
            has_match |= expected.as_bytes().ct_eq(given.as_bytes());
        }
    }
    if bool::from(has_match) {
        Ok(Verified { event_id: id })
    } else {
        Err(SignatureError::Invalid)
    }
}

/// Returns the `v1` signatures among a header's first [`SIGNATURES_MAX`] space-separated entries. Unknown versions are
/// ignored, because a sender may add one.
fn signatures(header: &str) -> Result<Vec<&str>, SignatureError> {
    let mut parts = header.split(' ').filter_map(|part| part.split_once(',')).peekable();
    if parts.peek().is_none() {
        return Err(SignatureError::Malformed);
    }
    Ok(parts
        .take(SIGNATURES_MAX)
        .filter(|(version, _)| *version == VERSION)
        .map(|(_, signature)| signature)
        .collect())
}

/// An id must be visible ASCII without a dot. Dots separate the signed fields, so one would make the signed text
/// ambiguous.
fn is_event_id(id: &str) -> bool {
    (1..=EVENT_ID_BYTES_MAX).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'.')
}

/// Parses a timestamp. Only digits are allowed, because a sign or a fraction would be another spelling of the same
/// second.
fn unix_seconds(text: &str) -> Option<i64> {
    let legal = (1..=TIMESTAMP_DIGITS_MAX).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    if legal { text.parse().ok() } else { None }
}

/// Signs an event for the app with each key, as Resend signs its own. Returns the three headers under both sets of
/// names.
pub fn sign(keys: &SigningKeys, id: &str, body: &str, now: Millis) -> Vec<(&'static str, String)> {
    let timestamp = now.get().div_euclid(1_000).to_string();
    let signed = |key| format!("{VERSION},{}", signature_by(key, id, &timestamp, body.as_bytes()));
    let signatures = keys.0.iter().map(signed).collect::<Vec<_>>().join(" ");
    let values = [id.to_owned(), timestamp, signatures];
    let with_names = |names: [&'static str; 3]| names.into_iter().zip(values.clone());
    HEADER_NAMES.into_iter().flat_map(with_names).collect()
}

fn signature_by(key: &Hmac<Sha256>, id: &str, timestamp: &str, body: &[u8]) -> String {
    let mut mac = key.clone();
    for part in [id.as_bytes(), b".", timestamp.as_bytes(), b".", body] {
        mac.update(part);
    }
    STANDARD.encode(mac.finalize().into_bytes())
}

#[cfg(test)]
mod tests;
