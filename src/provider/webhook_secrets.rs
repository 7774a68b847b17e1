//! Parses the setting `WEBHOOK_SECRETS`: the keys with which Sealpost verifies the signatures of provider events.

use core::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _};
use sha2::Sha256;

/// The maximum number of secrets. Rotation needs two, and each one costs a hash of the body.
pub const WEBHOOK_SECRETS_MAX: usize = 8;
/// The minimum length of a secret: 128 bits.
pub const WEBHOOK_SECRET_BYTES_MIN: usize = 16;
/// The maximum length of a secret. HMAC hashes longer keys down, so they add no security.
pub const WEBHOOK_SECRET_BYTES_MAX: usize = 256;
/// The optional beginning of a signing secret.
const SECRET_PREFIX: &str = "whsec_";

/// The secrets that events may be signed with. `Debug` shows none of them.
///
/// An invalid value disables only the webhook endpoint: mails are still sent, but no events are recorded.
#[derive(Clone, Debug, Default)]
pub enum WebhookSecrets {
    /// No secret is set: the endpoint is closed.
    #[default]
    Closed,
    /// The setting is invalid: the endpoint is closed too.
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
    /// Parses a setting such as `whsec_base64,whsec_base64` (standard padded base64, optional prefix, whitespace
    /// trimmed).
    ///
    /// One invalid entry invalidates the whole setting. Skipping it would silently reject the events signed with a
    /// secret that the operator believes to be set.
    pub fn parse(setting: Option<&str>) -> Self {
        let Some(setting) = setting else {
            return Self::Closed;
        };
        // One entry beyond the limit is read, to notice that there are too many.
        let keys: Option<Vec<_>> = setting
            .split(',')
            .take(WEBHOOK_SECRETS_MAX.saturating_add(1))
            .map(|entry| decode_key(entry.trim()))
            .collect();
        match keys {
            Some(keys) if keys.len() <= WEBHOOK_SECRETS_MAX => Self::Open(SigningKeys(keys)),
            _ => Self::Malformed,
        }
    }
}

fn decode_key(entry: &str) -> Option<Hmac<Sha256>> {
    let bytes = STANDARD
        .decode(entry.strip_prefix(SECRET_PREFIX).unwrap_or(entry))
        .ok()?;
    if !(WEBHOOK_SECRET_BYTES_MIN..=WEBHOOK_SECRET_BYTES_MAX).contains(&bytes.len()) {
        return None;
    }
    Hmac::new_from_slice(&bytes).ok()
}
