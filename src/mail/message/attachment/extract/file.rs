//! Decodes the JSON value of one attachment's `content` while the request streams in.
//!
//! The value is a base64 string, a list of bytes such as `[104,105]`, or a serialised Node.js `Buffer`. In lenient
//! mode, a string may also be plain text. That shows only when base64 decoding fails, so the start of the raw string is
//! kept beside the decoded bytes.

use super::{FileForms, JsonString, Upload};
use crate::mail::message::attachment::bytes::{Base64Decoder, Bytes};

/// The accepted shapes of a byte list with its numbers removed: a bare list (Python), or a serialised `Buffer`.
const LIST_FORMS: [&[u8]; 3] = [
    b"[]",
    br#"{"type":"Buffer","data":[]}"#,
    br#"{"data":[],"type":"Buffer"}"#,
];

/// How much of a list's shape is kept for comparison. It exceeds the longest of `LIST_FORMS`.
const FORM_BYTES_MAX: usize = 32;

/// The maximum JSON size of a string that is kept as plain text (4 MiB).
const TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;

/// A string that is valid base64 up to this length (64 KiB) is not plain text, so its raw copy is dropped.
const UNDECIDED_BYTES_MAX: usize = 64 * 1024;

/// The decoder's state for one `content` value.
#[derive(Debug)]
pub(super) struct File {
    /// The result so far. It starts as `Read` with the decoded bytes, and may become `Invalid`, `TooLarge` or plain
    /// `Text`.
    pub(super) upload: Upload,
    form: Form,
    /// Whether the last byte was inside a JSON string.
    string: JsonString,
    /// The raw JSON string, kept as long as it may turn out to be plain text.
    json: Option<Vec<u8>>,
}

#[derive(Debug)]
enum Form {
    /// A string.
    Base64 {
        decoder: Base64Decoder,
        /// An incomplete JSON escape, including its backslash.
        escape: Vec<u8>,
        allows_line_breaks: bool,
    },
    /// A list of numbers, or an object around one.
    List {
        depth: usize,
        /// The value's shape: everything except the numbers, their commas and white space.
        shape: Vec<u8>,
        /// The number whose digits are being read.
        number: Option<u16>,
    },
}

impl File {
    /// Creates the decoder for a value whose first byte is `byte`: a quotation mark, `[` or `{`.
    pub(super) fn beginning_with(byte: u8, forms: FileForms) -> Self {
        let form = match byte {
            b'"' => Form::Base64 {
                decoder: Base64Decoder::default(),
                escape: Vec::new(),
                allows_line_breaks: forms == FileForms::Lenient,
            },
            _ => Form::List {
                depth: 0,
                shape: Vec::new(),
                number: None,
            },
        };
        Self {
            upload: Upload::Read(Bytes::default()),
            form,
            string: JsonString::Outside,
            json: (byte == b'"' && forms == FileForms::Lenient).then(Vec::new),
        }
    }

    /// The number of bytes held in memory.
    pub(super) fn held_bytes(&self) -> usize {
        let decoded = self.upload.bytes().map_or(0, Bytes::len);
        decoded.saturating_add(self.json.as_ref().map_or(0, Vec::len))
    }

    /// Consumes the next chunk. Returns the rest of the chunk if the value ends in it, and otherwise `None`. A file
    /// larger than `bytes_max` is discarded.
    pub(super) fn read<'a>(&mut self, part: &'a [u8], bytes_max: usize) -> Option<&'a [u8]> {
        // Split the chunk exactly at `UNDECIDED_BYTES_MAX`, so that the choice between text and base64 does not depend
        // on how the body was chunked.
        let bytes_until_decision = self
            .json
            .as_ref()
            .map(|json| UNDECIDED_BYTES_MAX.saturating_sub(json.len()));
        let boundary = bytes_until_decision.filter(|bytes| (1..part.len()).contains(bytes));
        let (first, second) = part.split_at(boundary.unwrap_or(part.len()));
        let end = match self.read_piece(first, bytes_max) {
            Some(end) => end,
            // If the value does not end in the second piece either, `?` returns to wait for more input.
            None => first.len().saturating_add(self.read_piece(second, bytes_max)?),
        };
        // The value has ended. If it was not base64 and its raw string is still there, treat it as plain text.
        if self.upload == Upload::Invalid
            && let Some(text) = self
                .json
                .take()
                .and_then(|json| serde_json::from_slice::<String>(&json).ok())
        {
            let fits = text.len() <= bytes_max;
            self.upload = if fits {
                Upload::Text(text.as_bytes().into())
            } else {
                Upload::TooLarge
            };
        }
        part.get(end..)
    }

    /// Decodes `piece`. If the value ends in it, returns how many of its bytes belong to the value.
    fn read_piece(&mut self, piece: &[u8], bytes_max: usize) -> Option<usize> {
        // Collects the base64 characters of a string, or the bytes of a list.
        let mut found = Vec::new();
        let mut is_valid = true;
        // Consume bytes up to the closing quotation mark or bracket. An invalid value is read to its end too.
        let last = piece.iter().position(|&byte| {
            let before = self.string;
            self.string = before.after(byte);
            is_valid &= self.form.take(byte, before, &mut found).is_some();
            match self.form {
                Form::Base64 { .. } => self.string == JsonString::Outside,
                Form::List { depth, .. } => depth == 0,
            }
        });
        let end = last.map(|last| last.saturating_add(1));
        if let Upload::Read(bytes) = &mut self.upload {
            is_valid = is_valid && self.form.decode(&found, bytes).is_some();
            if !is_valid || (end.is_some() && self.form.finish(bytes).is_none()) {
                self.upload = Upload::Invalid;
            } else if bytes.len() > bytes_max {
                self.upload = Upload::TooLarge;
            }
        }
        if let Some(json) = &mut self.json {
            json.extend_from_slice(end.and_then(|end| piece.get(..end)).unwrap_or(piece));
            let is_base64 = self.upload != Upload::Invalid && json.len() >= UNDECIDED_BYTES_MAX;
            if is_base64 || json.len() > TEXT_BYTES_MAX {
                self.json = None;
            }
        }
        end
    }
}

impl Form {
    /// Consumes one byte, and appends any completed base64 character or list element to `found`. Returns `None` if the
    /// byte is invalid here. `before` is the string state before this byte.
    fn take(&mut self, byte: u8, before: JsonString, found: &mut Vec<u8>) -> Option<()> {
        match self {
            // An ordinary character. The enclosing quotation marks are skipped.
            Self::Base64 { escape, .. } if escape.is_empty() && byte != b'\\' => {
                found.extend((byte != b'"').then_some(byte));
            }
            // A JSON escape. Some serialisers escape `/` and `+`.
            Self::Base64 {
                escape,
                allows_line_breaks,
                ..
            } => {
                escape.push(byte);
                let character = match escape.as_slice() {
                    _ if byte == b'"' => None,
                    // The escape is incomplete, so wait for more bytes. The first element is always the backslash.
                    [_] | [_, b'u'] | [_, b'u', _] | [_, b'u', _, _] | [_, b'u', _, _, _] => return Some(()),
                    [_, b'/'] => Some(b'/'),
                    [_, b'n' | b'r'] => Some(b'\n'),
                    [_, b'u', b'0', b'0', high, low] => {
                        let digit = |digit: &u8| char::from(*digit).to_digit(16);
                        digit(high)
                            .zip(digit(low))
                            .and_then(|(high, low)| u8::try_from(high * 16 + low).ok())
                    }
                    _ => None,
                };
                escape.clear();
                // Skip a line break if those are allowed. Otherwise the base64 decoder will reject it.
                found.extend(Some(character?).filter(|character| *character != b'\n' || !*allows_line_breaks));
            }
            Self::List { depth, shape, number } => {
                let is_outside = before == JsonString::Outside;
                let is_in_list = is_outside && shape.last() == Some(&b'[');
                match byte {
                    b'0'..=b'9' if is_in_list => {
                        let digit = u16::from(byte - b'0');
                        *number = Some(number.unwrap_or(0).saturating_mul(10).saturating_add(digit));
                    }
                    b',' if is_in_list => found.push(u8::try_from(number.take()?).ok()?),
                    b' ' | b'\n' | b'\r' | b'\t' if is_outside => {}
                    // Any other byte is part of the shape, and ends a pending number, as `]` ends the last one.
                    _ => {
                        *depth = match byte {
                            b'{' | b'[' if is_outside => depth.saturating_add(1),
                            b'}' | b']' if is_outside => depth.saturating_sub(1),
                            _ => *depth,
                        };
                        shape.extend((shape.len() < FORM_BYTES_MAX).then_some(byte));
                        found.extend(number.take().map(u8::try_from).transpose().ok()?);
                    }
                }
            }
        }
        Some(())
    }

    /// Decodes `found` and appends it to the file; `None` if it is invalid base64.
    fn decode(&mut self, found: &[u8], bytes: &mut Bytes) -> Option<()> {
        match self {
            Self::Base64 { decoder, .. } => decoder.push(found, bytes)?,
            Self::List { .. } => bytes.push(found),
        }
        Some(())
    }

    /// Completes the value; `None` if the last base64 group or the list's shape is invalid.
    fn finish(&mut self, bytes: &mut Bytes) -> Option<()> {
        match self {
            Self::Base64 { decoder, .. } => decoder.finish(bytes),
            Self::List { shape, .. } => LIST_FORMS.contains(&shape.as_slice()).then_some(()),
        }
    }
}
