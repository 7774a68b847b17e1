//! Takes the files out of a JSON body while it arrives.
//!
//! A body with 20 MiB of files has 27 MB in base64, and up to 100 MB where an SDK writes each byte as a number. Parsed as a whole, it
//! would not fit into a Worker. So the `content` of each attachment is decoded at once, and a short placeholder takes its place. What is
//! left is parsed as usual, and that parser finds all mistakes outside the files.

use super::ATTACHMENT_BYTES_MAX;
use super::bytes::{Base64Decoder, Bytes};

/// The most files that are taken out of one body: 500 mails of a replay with 20 each. Further ones stay in the text.
const UPLOADS_MAX: usize = 10_000;

/// The longest name that is compared, in bytes: `attachments`.
const NAME_BYTES_MAX: usize = 11;

/// What may stand around a list of bytes: nothing (Python), or what `JSON.stringify` makes of a `Buffer`.
const LIST_FORMS: [&[u8]; 3] = [
    b"[]",
    br#"{"type":"Buffer","data":[]}"#,
    br#"{"data":[],"type":"Buffer"}"#,
];

/// Bytes of such a form that are kept: more than the longest has.
const FORM_BYTES_MAX: usize = 32;

/// The content of one attachment, as it was taken out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Upload {
    /// It was read whole.
    Read(Bytes),
    /// It is in no form that is taken.
    Invalid,
    /// With it, the files of the request are more than [`ATTACHMENT_BYTES_MAX`].
    TooLarge,
}

crate::mail::message::fields::documented!(Upload as
    /// Base64 with padding, a list of bytes, or a Buffer of Node.js.
    #[schemars(untagged)]
    enum FileContent { Base64(String), Bytes(Vec<u8>), Buffer { r#type: String, data: Vec<u8> } }
);

impl Upload {
    /// The upload for which this text is the placeholder. It begins with NUL, which base64 never has.
    pub(crate) fn named_by<'a>(text: &str, uploads: &'a [Self]) -> Option<&'a Self> {
        uploads.get(text.strip_prefix('\0')?.parse::<usize>().ok()?)
    }
}

/// The forms in which a file is taken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FileForms {
    /// Base64 without line breaks.
    #[default]
    Strict,
    /// Also what Resend's SDKs send: lists of bytes, and base64 with line breaks.
    Lenient,
}

/// Reads a body in parts of any size.
#[derive(Debug, Default)]
pub struct Extractor {
    /// How many objects and lists are open directly inside a mail's own object: 1 where the body is the mail.
    mail_depth: usize,
    forms: FileForms,
    depth: usize,
    string: JsonString,
    /// The start of the last string: the name of a member, once a colon follows.
    name: Vec<u8>,
    is_in_attachments: bool,
    /// Whether the next value is the content of an attachment.
    expects_file: bool,
    file: Option<File>,
    /// Bytes of the files that were read.
    total: usize,
    uploads: Vec<Upload>,
}

/// Where a reader is in relation to JSON strings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum JsonString {
    #[default]
    Outside,
    Inside,
    AfterBackslash,
}

impl JsonString {
    const fn after(self, byte: u8) -> Self {
        match (self, byte) {
            (Self::Inside, b'"') => Self::Outside,
            (Self::Inside, b'\\') => Self::AfterBackslash,
            (Self::Outside, b'"') | (Self::Inside | Self::AfterBackslash, _) => Self::Inside,
            (Self::Outside, _) => Self::Outside,
        }
    }
}

impl Extractor {
    /// An extractor for bodies whose mails are this deep.
    pub fn new(mail_depth: usize, forms: FileForms) -> Self {
        Self {
            mail_depth,
            forms,
            ..Self::default()
        }
    }

    /// Reads the next part of the body, and appends all of it but the files to `text`.
    pub fn push(&mut self, mut part: &[u8], text: &mut Vec<u8>) {
        while !part.is_empty() {
            let Some(file) = &mut self.file else {
                let (copied, rest) = part.split_at(self.scan(part));
                text.extend_from_slice(copied);
                part = rest;
                continue;
            };
            let Some(rest) = file.read(part, ATTACHMENT_BYTES_MAX.saturating_sub(self.total)) else {
                return;
            };
            if let Upload::Read(bytes) = &file.upload {
                self.total = self.total.saturating_add(bytes.len());
            }
            text.extend_from_slice(format!(r#""\u0000{}""#, self.uploads.len()).as_bytes());
            self.uploads.extend(self.file.take().map(|file| file.upload));
            part = rest;
        }
    }

    /// The bytes of the files so far, with those of the one that is being read.
    pub fn file_bytes(&self) -> usize {
        match self.file.as_ref().map(|file| &file.upload) {
            Some(Upload::Read(bytes)) => self.total.saturating_add(bytes.len()),
            Some(Upload::Invalid | Upload::TooLarge) | None => self.total,
        }
    }

    /// The files, in the order of their placeholders.
    pub fn finish(self) -> Vec<Upload> {
        self.uploads
    }

    /// Follows the structure up to the next file. Returns how many bytes come before it.
    fn scan(&mut self, part: &[u8]) -> usize {
        for (at, &byte) in part.iter().enumerate() {
            let before = self.string;
            if before == JsonString::Outside && !byte.is_ascii_whitespace() {
                let is_file = byte == b'"' || (self.forms == FileForms::Lenient && matches!(byte, b'{' | b'['));
                if core::mem::take(&mut self.expects_file) && is_file && self.uploads.len() < UPLOADS_MAX {
                    self.file = Some(File::beginning_with(byte, self.forms));
                    return at;
                }
                self.follow(byte);
            }
            self.string = before.after(byte);
            if before != JsonString::Outside && self.string != JsonString::Outside && self.name.len() <= NAME_BYTES_MAX
            {
                self.name.push(byte);
            }
        }
        part.len()
    }

    /// Takes a byte outside of strings.
    fn follow(&mut self, byte: u8) {
        match byte {
            b'"' => self.name.clear(),
            b'{' | b'[' => self.depth = self.depth.saturating_add(1),
            b'}' | b']' => self.depth = self.depth.saturating_sub(1),
            b':' if self.depth <= self.mail_depth => {
                self.is_in_attachments = self.depth == self.mail_depth && self.name == b"attachments";
            }
            b':' => {
                let is_attachment = self.is_in_attachments && self.depth == self.mail_depth.saturating_add(2);
                self.expects_file = is_attachment && self.name == b"content";
            }
            _ => {}
        }
    }
}

/// The value of a `content` that is being read.
#[derive(Debug)]
struct File {
    upload: Upload,
    form: Form,
    string: JsonString,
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
    fn beginning_with(byte: u8, forms: FileForms) -> Self {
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
        }
    }

    /// Reads on, and keeps at most `bytes_max`. Returns what follows the value, once that has ended.
    fn read<'a>(&mut self, part: &'a [u8], bytes_max: usize) -> Option<&'a [u8]> {
        // Digits of base64, or the bytes themselves.
        let mut found = Vec::new();
        let mut is_valid = true;
        let end = part.iter().position(|&byte| {
            let before = self.string;
            self.string = before.after(byte);
            is_valid &= self.form.take(byte, before, &mut found).is_some();
            match self.form {
                Form::Base64 { .. } => self.string == JsonString::Outside,
                Form::List { depth, .. } => depth == 0,
            }
        });
        if let Upload::Read(bytes) = &mut self.upload {
            is_valid = is_valid && self.form.decode(&found, bytes).is_some();
            if !is_valid || (end.is_some() && self.form.finish(bytes).is_none()) {
                self.upload = Upload::Invalid;
            } else if bytes.len() > bytes_max {
                self.upload = Upload::TooLarge;
            }
        }
        part.get(end?.saturating_add(1)..)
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

#[cfg(test)]
mod tests;
