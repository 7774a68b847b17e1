//! Rewrites a Jinja template's source at build time. It applies the caller's edits, such as checks for missing data,
//! and preserves line breaks after tags.
//!
//! No edit adds or removes a line, so line numbers in errors match the author's file.

use std::collections::BTreeSet;

use crate::line_breaks;

/// The order of edits that have the same place in the source.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    /// Directly after the preceding text, as for a filter that checks a value.
    First,
    /// Ends the preceding expression, as `)` does.
    Closing,
    /// Begins the following expression, as `(` does.
    Opening,
    /// Directly before the following text.
    Last,
}

/// Replaces the bytes from `start` until `end`. Edits at one place apply in the order of their ranks.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Edit {
    start: usize,
    end: usize,
    rank: Rank,
    text: String,
}

impl Edit {
    pub(crate) fn insert(at: usize, rank: Rank, text: impl Into<String>) -> Self {
        Self {
            start: at,
            end: at,
            rank,
            text: text.into(),
        }
    }

    /// Makes the inserted text replace the source up to `end`.
    pub(crate) fn replacing_until(self, end: usize) -> Self {
        Self { end, ..self }
    }
}

/// Applies `edits` to the source, together with the edits from `line_breaks`.
///
/// They are a set because a file is analysed many times, such as a layout for each template and language, and each
/// analysis asks for the same edits again.
pub(crate) fn apply(source: &str, mut edits: BTreeSet<Edit>) -> String {
    edits.extend(line_breaks::edits(source));
    let (mut text, mut done) = (String::new(), 0);
    for edit in edits {
        text.push_str(source.get(done..edit.start).unwrap_or_default());
        text.push_str(&edit.text);
        done = edit.end;
    }
    text + source.get(done..).unwrap_or_default()
}
