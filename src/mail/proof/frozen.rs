//! *Freezing* a provider request means storing its exact body with a SHA-256 before the first attempt.
//!
//! A provider recognises a retry only if both the idempotency key and the body are the same, so every attempt must send
//! identical bytes. A [`FrozenBody`] can only be made by freezing a new body or by verifying a stored one.
//!
//! Large attachments stay in the file store (R2), and the frozen body has only a reference with the file's SHA-256. For
//! each attempt, [`Assembled`] replaces the references with the files' base64.

use core::fmt;
use std::borrow::Cow;

use sha2::{Digest, Sha256};

use crate::mail::message::attachment::{Bytes, StoredFile, base64_len};

/// Why a stored body is not the one that was frozen. The text is a stable code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrozenBodyError {
    /// The body does not match its stored hash, so it must not be sent.
    #[error("seal_mismatch")]
    Mismatch,
}

/// A verified request body. Its `Debug` omits the body, which holds personal data.
#[derive(Clone, PartialEq, Eq)]
pub struct FrozenBody {
    body: String,
    sha256_hex: String,
    files: Vec<StoredFile>,
}

/// Freezes a request body.
pub fn freeze(body: String) -> FrozenBody {
    let files: Vec<StoredFile> = split_at_references(&body).filter_map(|(_, file)| file).collect();
    // The stored hash of a body with file references has this label.
    let label = if files.is_empty() { "" } else { "with files " };
    let sha256_hex = hex::encode(Sha256::new_with_prefix(label).chain_update(&body).finalize());
    FrozenBody {
        body,
        sha256_hex,
        files,
    }
}

/// Splits a body at its file references. Each item is a piece of text and the file after it, if any.
fn split_at_references(body: &str) -> impl Iterator<Item = (&str, Option<StoredFile>)> {
    let mut rest = Some(body);
    core::iter::from_fn(move || {
        let text = rest.take()?;
        let Some((before, file, after)) = StoredFile::first_in(text) else {
            return Some((text, None));
        };
        rest = Some(after);
        Some((before, Some(file)))
    })
}

/// The bytes that an attempt sends: a frozen body with its file references resolved. Its `Debug` shows only the size.
#[derive(Clone, Copy)]
pub struct Assembled<'a> {
    body: &'a str,
    files: &'a [Bytes],
}

impl<'a> Assembled<'a> {
    /// `files` must be the contents of [`FrozenBody::files`], in that order and already verified against their hashes.
    pub const fn new(body: &'a str, files: &'a [Bytes]) -> Self {
        Self { body, files }
    }

    /// The frozen text, and the files that its references stand for.
    pub const fn apart(&self) -> (&'a str, &'a [Bytes]) {
        (self.body, self.files)
    }

    /// Whether it has files from the store, and so may have many megabytes.
    pub const fn has_files(&self) -> bool {
        !self.files.is_empty()
    }

    /// Its length in bytes.
    pub fn size(&self) -> usize {
        let files = self.files.iter().map(|file| base64_len(file.len()));
        split_at_references(self.body)
            .map(|(text, _)| text.len())
            .chain(files)
            .sum()
    }

    /// Yields the body in pieces, encoding files lazily to save memory.
    pub fn pieces(&self) -> impl Iterator<Item = Cow<'a, str>> + use<'a> {
        let mut files = self.files.iter();
        split_at_references(self.body).flat_map(move |(text, _)| {
            let file = files.next().into_iter().flat_map(Bytes::base64_pieces);
            core::iter::once(Cow::Borrowed(text)).chain(file.map(Cow::Owned))
        })
    }

    /// Its text in one piece.
    pub fn whole(&self) -> Cow<'a, str> {
        if self.has_files() {
            Cow::Owned(self.pieces().collect())
        } else {
            self.body.into()
        }
    }
}

impl fmt::Debug for Assembled<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Assembled({} bytes)", self.size())
    }
}

impl FrozenBody {
    /// Verifies a body from the database against its stored hash.
    ///
    /// # Errors
    /// [`FrozenBodyError::Mismatch`] where the hash differs; it must be 64 lower-case hex digits, as [`freeze`] writes
    /// them.
    pub fn verify(body: String, sha256_hex: &str) -> Result<Self, FrozenBodyError> {
        let frozen = freeze(body);
        if frozen.sha256_hex == sha256_hex {
            Ok(frozen)
        } else {
            Err(FrozenBodyError::Mismatch)
        }
    }

    /// The stored files that it refers to, in their order.
    pub fn files(&self) -> &[StoredFile] {
        &self.files
    }

    /// The request body, byte for byte.
    pub fn body(&self) -> &str {
        &self.body
    }

    /// The hash to store with the body, as [`freeze`] computed it: 64 lower-case hex digits.
    pub fn sha256_hex(&self) -> &str {
        &self.sha256_hex
    }
}

impl fmt::Debug for FrozenBody {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "FrozenBody({})", self.sha256_hex)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // FIPS 180-2, appendix B.1: the hash of "abc".
    const ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    #[test]
    fn freezing_hashes_with_sha_256() {
        let frozen = freeze("abc".to_owned());
        assert_eq!(frozen.sha256_hex(), ABC);
        assert_eq!(frozen.body(), "abc");
    }

    #[test]
    fn only_the_frozen_bytes_verify() {
        assert_eq!(FrozenBody::verify("abc".to_owned(), ABC), Ok(freeze("abc".to_owned())));
        assert_eq!(
            FrozenBody::verify("abd".to_owned(), ABC),
            Err(FrozenBodyError::Mismatch)
        );
        assert_eq!(
            FrozenBody::verify("abc ".to_owned(), ABC),
            Err(FrozenBodyError::Mismatch)
        );
        assert_eq!(FrozenBody::verify("abc".to_owned(), ""), Err(FrozenBodyError::Mismatch));
        assert_eq!(
            FrozenBody::verify("abc".to_owned(), &ABC.to_uppercase()),
            Err(FrozenBodyError::Mismatch)
        );
    }

    #[test]
    fn only_real_references_are_replaced_by_files() {
        use crate::mail::message::attachment::FileContent;
        let bytes = [Bytes::from(&[7; 500_000][..]), Bytes::from(&b"hi"[..])];
        let stored = bytes.clone().map(|bytes| StoredFile {
            key: "test/rpt_1/0".to_owned(),
            bytes: bytes.len(),
            sha256: bytes.sha256_hex(),
        });
        // For a stored file, `base64()` returns its reference. User text that imitates one must be left alone.
        let lookalike = serde_json::json!({ "content": FileContent::Stored(stored[0].clone()).base64() }).to_string();
        let body = |[one, other]: [FileContent; 2]| {
            serde_json::json!({ "a": one.base64(), "b": lookalike, "c": other.base64() }).to_string()
        };
        let frozen = freeze(body(stored.clone().map(FileContent::Stored)));
        assert_eq!(frozen.files(), stored);
        // The hash of a body with references has a prefix, so it is not the plain SHA-256.
        assert_ne!(frozen.sha256_hex(), hex::encode(Sha256::digest(frozen.body())));
        let assembled = Assembled::new(frozen.body(), &bytes);
        assert!(assembled.whole() == body(bytes.clone().map(FileContent::Bytes)));
        assert_eq!(assembled.size(), assembled.whole().len());
    }

    #[test]
    fn debug_shows_no_body() {
        let shown = format!("{:?}", freeze("ada@example.com".to_owned()));
        assert!(!shown.contains("ada"), "{shown}");
    }
}
