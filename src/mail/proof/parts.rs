//! Computes an HMAC-SHA256 over a sequence of values, for stored hashes and for signed tokens.
//!
//! The sequence begins with a label that names its purpose and version. Every value has its type and length, so that no
//! two sequences have the same bytes. A text is `t`, its length in bytes as four bytes, and its bytes; an integer is
//! `i` and eight bytes; a count is `n` and four bytes; an absent value is `-`. Numbers are big-endian. The database
//! keeps the results for years, so the encoding never changes: a new one gets a new label.

use az::SaturatingAs;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, Mac as _};
use sha2::Sha256;

use super::identity::{Identity, KeyValue};
use super::keys::Secret;

/// The length of a token's proof: 128 bits, too many to guess, in 22 characters.
const PROOF_BYTES: usize = 16;

/// An HMAC in progress, to which values are appended.
pub(in crate::mail) struct Parts(Hmac<Sha256>);

impl Parts {
    /// Starts an HMAC with its label and its first texts.
    pub(in crate::mail) fn new(secret: &Secret, label: &str, texts: &[&str]) -> Self {
        let mut parts = Self(secret.mac());
        parts.text(label);
        for text in texts {
            parts.text(text);
        }
        parts
    }

    pub(super) fn text(&mut self, text: &str) {
        self.0.update(b"t");
        self.length(text.len());
        self.0.update(text.as_bytes());
    }

    pub(super) fn optional_text(&mut self, text: Option<&str>) {
        match text {
            Some(text) => self.text(text),
            None => self.absent(),
        }
    }

    /// Appends a mail's deduplication key: a free-form string, or a list of named fields.
    pub(super) fn identity(&mut self, identity: &Identity) {
        match identity {
            Identity::Caller(key) => self.text(key),
            Identity::Tuple(fields) => {
                self.count(fields.len());
                for (name, value) in fields {
                    self.text(name);
                    match value {
                        KeyValue::Text(text) => self.text(text),
                        KeyValue::Integer(integer) => self.integer(*integer),
                    }
                }
            }
        }
    }

    pub(super) fn integer(&mut self, integer: i64) {
        self.0.update(b"i");
        self.0.update(&integer.to_be_bytes());
    }

    pub(super) fn count(&mut self, count: usize) {
        self.0.update(b"n");
        self.length(count);
    }

    pub(super) fn absent(&mut self) {
        self.0.update(b"-");
    }

    /// Validation keeps every part far below 4 GiB, so the conversion never saturates.
    fn length(&mut self, length: usize) {
        self.0.update(&length.saturating_as::<u32>().to_be_bytes());
    }

    pub(super) fn digest(self) -> [u8; 32] {
        self.0.finalize().into_bytes().into()
    }

    /// Returns the HMAC as 64 hexadecimal digits.
    pub(super) fn finish(self) -> String {
        hex::encode(self.digest())
    }

    /// Returns the token `{payload}.{proof}`, whose proof is the truncated HMAC in URL-safe base64. The caller must
    /// have included the payload among the parts.
    pub(in crate::mail) fn sign(self, payload: &str) -> String {
        let digest = self.digest();
        let proof = digest.get(..PROOF_BYTES).unwrap_or_default();
        format!("{payload}.{}", URL_SAFE_NO_PAD.encode(proof))
    }

    /// Whether `sign` would give this proof. The comparison takes constant time.
    pub(in crate::mail) fn matches(self, proof: &str) -> bool {
        // The length is checked because `verify_truncated_left` accepts any prefix, and a short one could be guessed.
        URL_SAFE_NO_PAD
            .decode(proof)
            .is_ok_and(|proof| proof.len() == PROOF_BYTES && self.0.verify_truncated_left(&proof).is_ok())
    }
}
