//! The setting `WEBHOOK_SECRETS`: the keys with which a provider checks the signatures of its events.

use core::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _};
use sha2::Sha256;

/// Secrets that are accepted at the same time: two while one is rotated, and some to spare; each costs a hash of the body.
pub const WEBHOOK_SECRETS_MAX: usize = 8;
/// Bytes of a secret at least: 128 bits, which nobody guesses.
pub const WEBHOOK_SECRET_BYTES_MIN: usize = 16;
/// Bytes of a secret at most: longer ones are hashed down and gain nothing.
pub const WEBHOOK_SECRET_BYTES_MAX: usize = 256;
/// The optional beginning of a signing secret.
const SECRET_PREFIX: &str = "whsec_";

/// The secrets that events may be signed with. `Debug` shows none of them.
///
/// A wrong value closes the webhook endpoint and is no error of the configuration: mails are still sent, but no events
/// are recorded.
#[derive(Clone, Debug, Default)]
pub enum WebhookSecrets {
    /// No secret is set: the endpoint is closed.
    #[default]
    Closed,
    /// What is set is no list of secrets: the endpoint is closed too.
    Malformed,
    /// Events signed with one of these are accepted.
    Open(SigningKeys),
}

/// 1 to [`WEBHOOK_SECRETS_MAX`] decoded secrets, each ready to hash with. Made by [`WebhookSecrets::parse`] alone.
#[derive(Clone)]
pub struct SigningKeys(pub(crate) Vec<Hmac<Sha256>>);

impl fmt::Debug for SigningKeys {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "SigningKeys({})", self.0.len())
    }
}

impl WebhookSecrets {
    /// Reads a setting such as `whsec_base64,whsec_base64`: the standard alphabet, padded, the prefix optional.
    /// Spaces and line ends around an entry are cut. Every entry must be right: with one left out, the events of a
    /// secret that somebody believes to be set would be refused without a trace.
    pub fn parse(setting: Option<&str>) -> Self {
        let Some(setting) = setting else {
            return Self::Closed;
        };
        // One entry beyond the limit is read, to notice that there are too many.
        let keys: Option<Vec<_>> = setting
            .split(',')
            .take(WEBHOOK_SECRETS_MAX.saturating_add(1))
            .map(|entry| key(entry.trim()))
            .collect();
        match keys {
            Some(keys) if keys.len() <= WEBHOOK_SECRETS_MAX => Self::Open(SigningKeys(keys)),
            _ => Self::Malformed,
        }
    }
}

fn key(entry: &str) -> Option<Hmac<Sha256>> {
    let bytes = STANDARD
        .decode(entry.strip_prefix(SECRET_PREFIX).unwrap_or(entry))
        .ok()?;
    if !(WEBHOOK_SECRET_BYTES_MIN..=WEBHOOK_SECRET_BYTES_MAX).contains(&bytes.len()) {
        return None;
    }
    Hmac::new_from_slice(&bytes).ok()
}
