//! Parses a file that is written in JSON as a list of bytes, such as `[104,105]`, one input byte at a time.
//!
//! The numbers are the output. Everything else, except their commas and white space, is collected as the value's
//! *shape*, which at the end must be one of a few known ones.

/// The accepted shapes: a bare list, as Python writes it, or a serialised `Buffer` of Node.js.
const SHAPES: [&[u8]; 3] = [
    b"[]",
    br#"{"type":"Buffer","data":[]}"#,
    br#"{"data":[],"type":"Buffer"}"#,
];

/// How much of a shape is collected. It exceeds the longest of `SHAPES`.
const SHAPE_BYTES_MAX: usize = 32;

#[derive(Debug, Default)]
pub(super) struct ByteList {
    /// The number of open brackets and braces. The value ends when this returns to 0.
    pub(super) depth: usize,
    shape: Vec<u8>,
    /// The number whose digits are being read.
    number: Option<u16>,
}

impl ByteList {
    /// Consumes one byte of JSON, and appends a completed number to `output`. Returns `None` if a number is missing or
    /// above 255.
    pub(super) fn consume(&mut self, byte: u8, is_in_string: bool, output: &mut Vec<u8>) -> Option<()> {
        let is_in_list = !is_in_string && self.shape.ends_with(b"[");
        match byte {
            b'0'..=b'9' if is_in_list => {
                let digit = u16::from(byte - b'0');
                self.number = Some(self.number.unwrap_or(0).saturating_mul(10).saturating_add(digit));
            }
            b',' if is_in_list => output.push(self.number.take()?.try_into().ok()?),
            b' ' | b'\n' | b'\r' | b'\t' if !is_in_string => {}
            _ => {
                match byte {
                    b'{' | b'[' if !is_in_string => self.depth = self.depth.saturating_add(1),
                    b'}' | b']' if !is_in_string => self.depth = self.depth.saturating_sub(1),
                    _ => {}
                }
                if self.shape.len() < SHAPE_BYTES_MAX {
                    self.shape.push(byte);
                }
                // The list's last number is ended by `]` instead of a comma.
                if let Some(number) = self.number.take() {
                    output.push(number.try_into().ok()?);
                }
            }
        }
        Some(())
    }

    pub(super) fn has_known_shape(&self) -> bool {
        SHAPES.contains(&self.shape.as_slice())
    }
}
