//! Reads the `content` of one attachment, in any of its forms.

use super::{FileForms, JsonString, Upload};
use crate::mail::message::attachment::bytes::{Base64Decoder, Bytes};

/// What may stand around a list of bytes: nothing (Python), or what `JSON.stringify` makes of a `Buffer`.
const LIST_FORMS: [&[u8]; 3] = [
    b"[]",
    br#"{"type":"Buffer","data":[]}"#,
    br#"{"data":[],"type":"Buffer"}"#,
];

/// Bytes of such a form that are kept: more than the longest has.
const FORM_BYTES_MAX: usize = 32;

/// Bytes of a string, as JSON, that is kept as text if it is no base64 (4 MiB).
const TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;

/// A string that is base64 for this many bytes is no text (64 KiB).
const UNDECIDED_BYTES_MAX: usize = 64 * 1024;

/// The value of a `content` that is being read.
#[derive(Debug)]
pub(super) struct File {
    pub(super) upload: Upload,
    form: Form,
    string: JsonString,
    /// A string as it was sent, for as long as it may turn out to be text.
    json: Option<Vec<u8>>,
}

#[derive(Debug)]
enum Form {
    /// A string.
    Base64 {
        decoder: Base64Decoder,
        /// An escape that has begun, with its backslash.
        escape: Vec<u8>,
        takes_line_breaks: bool,
    },
    /// A list of numbers, or an object around one.
    List {
        depth: usize,
        /// All but the numbers, their commas and white space.
        around: Vec<u8>,
        number: Option<u16>,
    },
}

impl File {
    pub(super) fn beginning_with(byte: u8, forms: FileForms) -> Self {
        let form = match byte {
            b'"' => Form::Base64 {
                decoder: Base64Decoder::default(),
                escape: Vec::new(),
                takes_line_breaks: forms == FileForms::Lenient,
            },
            _ => Form::List {
                depth: 0,
                around: Vec::new(),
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

    /// The memory that it takes.
    pub(super) fn held_bytes(&self) -> usize {
        let decoded = self.upload.bytes().map_or(0, Bytes::len);
        decoded.saturating_add(self.json.as_ref().map_or(0, Vec::len))
    }

    /// Reads on, and keeps at most `bytes_max`. Returns what follows the value, once that has ended.
    pub(super) fn read<'a>(&mut self, part: &'a [u8], bytes_max: usize) -> Option<&'a [u8]> {
        // Where the decision falls must not depend on the size of the parts.
        let undecided = self
            .json
            .as_ref()
            .map(|json| UNDECIDED_BYTES_MAX.saturating_sub(json.len()));
        let first = undecided.filter(|bytes| (1..part.len()).contains(bytes));
        let (first, second) = part.split_at(first.unwrap_or(part.len()));
        let end = match self.read_piece(first, bytes_max) {
            Some(end) => end,
            None => first.len().saturating_add(self.read_piece(second, bytes_max)?),
        };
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

    /// Returns how many of these bytes belong to the value, once that has ended.
    fn read_piece(&mut self, piece: &[u8], bytes_max: usize) -> Option<usize> {
        // Digits of base64, or the bytes themselves.
        let mut found = Vec::new();
        let mut is_valid = true;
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
    /// Takes one byte of the value; `None` if it cannot stand there.
    fn take(&mut self, byte: u8, before: JsonString, found: &mut Vec<u8>) -> Option<()> {
        match self {
            Self::Base64 { escape, .. } if escape.is_empty() && byte != b'\\' => {
                found.extend((byte != b'"').then_some(byte));
            }
            // Some writers escape `/` and `+`.
            Self::Base64 {
                escape,
                takes_line_breaks,
                ..
            } => {
                escape.push(byte);
                let character = match escape.as_slice() {
                    _ if byte == b'"' => None,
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
                found.extend(Some(character?).filter(|character| *character != b'\n' || !*takes_line_breaks));
            }
            Self::List { depth, around, number } => {
                let is_outside = before == JsonString::Outside;
                let is_in_list = is_outside && around.last() == Some(&b'[');
                match byte {
                    b'0'..=b'9' if is_in_list => {
                        let digit = u16::from(byte - b'0');
                        *number = Some(number.unwrap_or(0).saturating_mul(10).saturating_add(digit));
                    }
                    b',' if is_in_list => found.push(u8::try_from(number.take()?).ok()?),
                    b' ' | b'\n' | b'\r' | b'\t' if is_outside => {}
                    _ => {
                        *depth = match byte {
                            b'{' | b'[' if is_outside => depth.saturating_add(1),
                            b'}' | b']' if is_outside => depth.saturating_sub(1),
                            _ => *depth,
                        };
                        around.extend((around.len() < FORM_BYTES_MAX).then_some(byte));
                        found.extend(number.take().map(u8::try_from).transpose().ok()?);
                    }
                }
            }
        }
        Some(())
    }

    /// Appends what was found to the file; `None` if the value is in no form that is taken.
    fn decode(&mut self, found: &[u8], bytes: &mut Bytes) -> Option<()> {
        match self {
            Self::Base64 { decoder, .. } => decoder.push(found, bytes)?,
            Self::List { .. } => bytes.push(found),
        }
        Some(())
    }

    /// The same at the end of the value.
    fn finish(&mut self, bytes: &mut Bytes) -> Option<()> {
        match self {
            Self::Base64 { decoder, .. } => decoder.finish(bytes),
            Self::List { around, .. } => LIST_FORMS.contains(&around.as_slice()).then_some(()),
        }
    }
}
