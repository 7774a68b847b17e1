//! Parses the HMAC secrets with which mails' deduplication keys are hashed (`KEY_SECRETS`). Several secrets can be
//! active at once, so that a repeated request is still recognised while the secret is being rotated.

use core::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _};
use sha2::Sha256;

/// The maximum number of active secrets. Each one adds a database row for every mail.
pub const SECRETS_MAX: usize = 8;

/// The shortest secret: 128 bits, too many to guess.
pub const SECRET_BYTES_MIN: usize = 16;

/// The maximum length of a secret. HMAC hashes long secrets down, so more would gain nothing.
pub const SECRET_BYTES_MAX: usize = 256;

/// The maximum length of a secret's id, which is stored beside every key in the database.
pub const SECRET_ID_BYTES_MAX: usize = 32;

/// One secret. Its `Debug` shows the id alone.
#[derive(Clone)]
pub struct Secret {
    id: String,
    mac: Hmac<Sha256>,
    /// The raw bytes, to detect a secret that is listed twice.
    bytes: Vec<u8>,
}

/// Why a setting with secrets was refused. The text is a stable code and names no secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SecretError {
    /// Nothing is set, or an entry is empty.
    #[error("secret_missing")]
    Missing,
    /// An entry is not `id:base64`.
    #[error("secret_malformed")]
    Malformed,
    /// An id is not 1 to [`SECRET_ID_BYTES_MAX`] of `a-z`, `0-9`, `_` and `-`.
    #[error("secret_id_invalid")]
    IdInvalid,
    /// Shorter than [`SECRET_BYTES_MIN`] or longer than [`SECRET_BYTES_MAX`].
    #[error("secret_length_invalid")]
    LengthInvalid,
    /// More than [`SECRETS_MAX`] entries.
    #[error("secrets_too_many")]
    TooMany,
    /// Two entries have the same id.
    #[error("secret_id_twice")]
    IdTwice,
    /// Two entries have the same bytes, so a mail's key would be stored twice and collide with itself.
    #[error("secret_twice")]
    SecretTwice,
}

impl Secret {
    /// Parses `id:base64` (standard alphabet, padded), ignoring surrounding white space.
    ///
    /// # Errors
    /// [`SecretError`] if the entry is invalid.
    pub fn parse(entry: &str) -> Result<Self, SecretError> {
        let entry = entry.trim();
        if entry.is_empty() {
            return Err(SecretError::Missing);
        }
        let (id, text) = entry.split_once(':').ok_or(SecretError::Malformed)?;
        let allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-');
        if id.is_empty() || id.len() > SECRET_ID_BYTES_MAX || !id.bytes().all(allowed) {
            return Err(SecretError::IdInvalid);
        }
        let bytes = STANDARD.decode(text).map_err(|_| SecretError::Malformed)?;
        if !(SECRET_BYTES_MIN..=SECRET_BYTES_MAX).contains(&bytes.len()) {
            return Err(SecretError::LengthInvalid);
        }
        let mac = Hmac::new_from_slice(&bytes).map_err(|_| SecretError::LengthInvalid)?;
        Ok(Self {
            id: id.to_owned(),
            mac,
            bytes,
        })
    }

    /// The id, which is safe to store and log.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// A fresh HMAC-SHA256 under this secret.
    pub(crate) fn mac(&self) -> Hmac<Sha256> {
        self.mac.clone()
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Secret({}, ..)", self.id)
    }
}

/// All active secrets. A mail's deduplication key is hashed and stored once with each of them.
///
/// To rotate, first add the new secret everywhere, and then move it to the front. Remove the old one only when no app
/// can still repeat a request that was recorded under it alone.
#[derive(Clone, Debug)]
pub struct KeyRing {
    /// The primary secret: the first in the setting. It produces the hash that counts as a mail's main one.
    mint: Secret,
    /// The other secrets. During a rotation, one of them may be newer than the primary.
    older: Vec<Secret>,
}

impl KeyRing {
    /// Parses a setting such as `k2:base64,k1:base64`. The first entry is the primary secret.
    ///
    /// # Errors
    /// [`SecretError`], which never quotes the setting.
    pub fn parse(setting: &str) -> Result<Self, SecretError> {
        let mut entries = setting.trim().split(',');
        let mint = Secret::parse(entries.next().unwrap_or_default())?;
        let mut ring = Self {
            mint,
            older: Vec::new(),
        };
        for entry in entries {
            let secret = Secret::parse(entry)?;
            if ring.accepted().any(|other| other.id == secret.id) {
                return Err(SecretError::IdTwice);
            }
            if ring.accepted().any(|other| other.bytes == secret.bytes) {
                return Err(SecretError::SecretTwice);
            }
            if ring.accepted().count() >= SECRETS_MAX {
                return Err(SecretError::TooMany);
            }
            ring.older.push(secret);
        }
        Ok(ring)
    }

    /// The primary secret: the first in the setting.
    pub const fn primary(&self) -> &Secret {
        &self.mint
    }

    /// All secrets, the primary one first.
    pub fn accepted(&self) -> impl Iterator<Item = &Secret> {
        core::iter::once(&self.mint).chain(&self.older)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: &str = "a:YWFhYWFhYWFhYWFhYWFhYQ==";
    const B: &str = "b:YmJiYmJiYmJiYmJiYmJiYg==";

    #[test]
    fn the_first_secret_is_primary_and_all_are_accepted() {
        let ring = KeyRing::parse(&format!(" {B}, {A}\n")).unwrap();
        assert_eq!(ring.primary().id(), "b");
        assert_eq!(ring.accepted().map(Secret::id).collect::<Vec<_>>(), ["b", "a"]);
    }

    #[test]
    fn a_wrong_setting_is_refused_by_code() {
        let nine: Vec<String> = (0..9)
            .map(|index| format!("k{index}:{}", STANDARD.encode([index; 16])))
            .collect();
        for (setting, code) in [
            ("", "secret_missing"),
            (&format!("{A},"), "secret_missing"),
            ("YWFhYWFhYWFhYWFhYWFhYQ==", "secret_malformed"),
            ("a:not base64", "secret_malformed"),
            (":YWFhYWFhYWFhYWFhYWFhYQ==", "secret_id_invalid"),
            ("A:YWFhYWFhYWFhYWFhYWFhYQ==", "secret_id_invalid"),
            ("a:YWFhYWFhYWFhYWFhYWFh", "secret_length_invalid"),
            (&format!("{A},{A}"), "secret_id_twice"),
            (&format!("{A},c:YWFhYWFhYWFhYWFhYWFhYQ=="), "secret_twice"),
            (&nine.join(","), "secrets_too_many"),
        ] {
            assert_eq!(KeyRing::parse(setting).unwrap_err().to_string(), code);
        }
        assert!(KeyRing::parse(&nine[..8].join(",")).is_ok());
    }

    #[test]
    fn debug_shows_no_secret() {
        let shown = format!("{:?}", KeyRing::parse(A).unwrap());
        assert_eq!(shown, "KeyRing { mint: Secret(a, ..), older: [] }");
    }
}
