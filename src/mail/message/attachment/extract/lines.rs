//! Notes where a string of base64 digits has its line breaks, in a few bytes for each line.

use crate::mail::message::attachment::bytes::Bytes;
use crate::mail::message::attachment::text_or_base64::could_be_a_list;

/// A mark above this value stands for as many digits as it is higher. Any other is a line break itself.
const NO_DIGITS: u8 = b'\r';

#[derive(Debug)]
pub(super) struct Lines {
    /// The marks up to the last line break; `None` once they are forgotten.
    places: Option<Vec<u8>>,
    /// The digits since the last line break.
    digits: usize,
    longest_line_digits: usize,
    filled_lines: usize,
}

impl Default for Lines {
    fn default() -> Self {
        Self {
            places: Some(Vec::new()),
            digits: 0,
            longest_line_digits: 0,
            filled_lines: 0,
        }
    }
}

impl Lines {
    pub(super) fn held_bytes(&self) -> usize {
        self.places.as_ref().map_or(0, Vec::len)
    }

    pub(super) fn forget_places(&mut self) {
        self.places = None;
    }

    pub(super) fn add_digits(&mut self, count: usize) {
        if self.digits == 0 && count > 0 {
            self.filled_lines = self.filled_lines.saturating_add(1);
        }
        self.digits = self.digits.saturating_add(count);
        self.longest_line_digits = self.longest_line_digits.max(self.digits);
    }

    /// Adds a line feed or a carriage return.
    pub(super) fn add_break(&mut self, line_break: u8) {
        let mut digits = core::mem::take(&mut self.digits);
        let Some(places) = &mut self.places else { return };
        while digits > 0 {
            let mark = u8::try_from(digits).unwrap_or(u8::MAX).saturating_add(NO_DIGITS);
            places.push(mark);
            digits = digits.saturating_sub(digits_of(mark));
        }
        places.push(line_break);
    }

    pub(super) fn could_be_a_list(&self) -> bool {
        could_be_a_list(self.filled_lines, self.longest_line_digits)
    }

    /// Puts the line breaks back between the digits; `None` if their places are forgotten.
    pub(super) fn restore(self, mut digits: impl Iterator<Item = u8>) -> Option<Bytes> {
        let mut text = Vec::new();
        for mark in self.places? {
            match digits_of(mark) {
                0 => text.push(mark),
                count => text.extend(digits.by_ref().take(count)),
            }
        }
        text.extend(digits);
        Some(text.as_slice().into())
    }
}

fn digits_of(mark: u8) -> usize {
    mark.saturating_sub(NO_DIGITS).into()
}
