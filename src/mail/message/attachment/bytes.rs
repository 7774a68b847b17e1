//! Holds an attachment's bytes and decodes them from base64. The bytes are kept in pieces, so that a file of 20 MiB is
//! never copied or reallocated as a whole within a Worker's 128 MB.

use core::fmt;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

/// The size of every piece but the last. It is a multiple of three, so that each piece can be encoded in base64
/// separately.
const PIECE_BYTES: usize = 3 * 64 * 1024;

/// The bytes of a file. A clone shares them, and `Debug` shows their number alone.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Bytes(Arc<Vec<Vec<u8>>>);

impl Bytes {
    /// Appends bytes.
    pub fn push(&mut self, mut bytes: &[u8]) {
        let pieces = Arc::make_mut(&mut self.0);
        while !bytes.is_empty() {
            if pieces.last().is_none_or(|last| last.len() == PIECE_BYTES) {
                // The first piece grows on demand, so that a small file does not reserve a whole piece.
                pieces.push(Vec::with_capacity(if pieces.is_empty() { 0 } else { PIECE_BYTES }));
            }
            let Some(last) = pieces.last_mut() else { return };
            let (taken, rest) = bytes.split_at(bytes.len().min(PIECE_BYTES.saturating_sub(last.len())));
            last.extend_from_slice(taken);
            bytes = rest;
        }
    }

    /// The total number of bytes.
    pub fn len(&self) -> usize {
        self.pieces().map(<[u8]>::len).sum()
    }

    /// Whether the file is empty.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The pieces in their order.
    pub fn pieces(&self) -> impl Iterator<Item = &[u8]> {
        self.0.iter().map(Vec::as_slice)
    }

    /// The pieces in base64. Joined, they are the base64 of the whole.
    pub fn base64_pieces(&self) -> impl Iterator<Item = String> {
        self.pieces().map(|piece| STANDARD.encode(piece))
    }

    /// Their SHA-256, as 64 lower-case hex digits.
    pub fn sha256_hex(&self) -> String {
        let hash = self.pieces().fold(Sha256::new(), Digest::chain_update).finalize();
        hex::encode(hash)
    }
}

/// The length in base64 of this many bytes.
pub const fn base64_len(bytes: usize) -> usize {
    bytes.div_ceil(3).saturating_mul(4)
}

impl From<&[u8]> for Bytes {
    fn from(slice: &[u8]) -> Self {
        let mut bytes = Self::default();
        bytes.push(slice);
        bytes
    }
}

impl fmt::Debug for Bytes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Bytes({})", self.len())
    }
}

/// Decodes base64 that arrives in parts. It takes only the canonical form (RFC 4648, section 4): the standard alphabet,
/// padded, with no bits left over.
#[derive(Debug, Default)]
pub(super) struct Base64Decoder {
    /// Digits that are not decoded yet. The last group waits for the end, since only it may be padded.
    pending: Vec<u8>,
}

impl Base64Decoder {
    /// Decodes more input into `bytes`; `None` if it is invalid.
    pub(super) fn push(&mut self, digits: &[u8], bytes: &mut Bytes) -> Option<()> {
        for part in digits.chunks(PIECE_BYTES) {
            self.pending.extend_from_slice(part);
            // Decode complete groups of four, but hold back at least one character, so that the last group is left for
            // `finish`.
            let decodable_length = self.pending.len().saturating_sub(1) / 4 * 4;
            let decoded = STANDARD
                .decode(self.pending.drain(..decodable_length).as_slice())
                .ok()?;
            // A shorter result means that there was padding before the end.
            if decoded.len() != decodable_length / 4 * 3 {
                return None;
            }
            bytes.push(&decoded);
        }
        Some(())
    }

    /// The digits that are not decoded yet.
    pub(super) fn pending(&self) -> &[u8] {
        &self.pending
    }

    /// Decodes the last group, followed by any `padding` that was not pushed.
    pub(super) fn last_bytes(&self, padding: &[u8]) -> Option<Vec<u8>> {
        STANDARD.decode([self.pending(), padding].concat()).ok()
    }
}

/// Decodes a whole text of canonical base64.
pub(crate) fn from_base64(text: &str) -> Option<Bytes> {
    let (mut decoder, mut bytes) = (Base64Decoder::default(), Bytes::default());
    decoder.push(text.as_bytes(), &mut bytes)?;
    bytes.push(&decoder.last_bytes(&[])?);
    Some(bytes)
}
