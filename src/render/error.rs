//! The size limits for a rendered mail, and the errors that rendering can return.

use crate::mail::message::address::breaks_a_header;

/// The maximum size of a rendered subject, HTML and text together: twice the limit on template data. Whole batches of
/// bodies are held in memory and in the database at once.
pub const CONTENT_BYTES_MAX: usize = 512 * 1000;
/// Longest subject, in bytes: one header line (RFC 5322, section 2.1.1).
pub const SUBJECT_BYTES_MAX: usize = 998;

/// Why a mail could not be rendered. `Display` prints a stable code, and never any of the mail's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.code())]
pub enum RenderError {
    /// This version of the Worker has no template of that name.
    TemplateMissing,
    /// The template names a value that the data does not have, or has as null.
    DataIncomplete,
    /// A value does not suit its use in the template, such as a list printed as text, or a link with a forbidden
    /// scheme.
    DataInvalid,
    /// The template itself is wrong.
    TemplateFailed,
    /// The subject is empty, too long, or has a line break or another control character.
    SubjectInvalid,
    /// The mail has neither an HTML nor a text part.
    ContentEmpty,
    /// The output exceeds [`CONTENT_BYTES_MAX`], or rendering exceeds its work limit.
    ContentTooLarge,
    /// A mailbox or a header has a control character, which could start a header of its own.
    HeaderInvalid,
    /// A tag is invalid. Request validation should have caught it earlier.
    TagsInvalid,
    /// The message exceeds a limit of its provider, or uses a feature that the provider lacks.
    NotCarried,
}

impl RenderError {
    /// The stable code that is stored with the mail.
    pub const fn code(self) -> &'static str {
        match self {
            Self::TemplateMissing => "template_missing",
            Self::DataIncomplete => "template_data_incomplete",
            Self::DataInvalid => "template_data_invalid",
            Self::TemplateFailed => "template_failed",
            Self::SubjectInvalid => "subject_invalid",
            Self::ContentEmpty => "letter_empty",
            Self::ContentTooLarge => "letter_too_large",
            Self::HeaderInvalid => "header_invalid",
            Self::TagsInvalid => "tags_invalid",
            Self::NotCarried => "not_carried",
        }
    }
}

/// A rendering error, with the value and template line that caused it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidData {
    /// What is wrong.
    pub error: RenderError,
    /// The value's path in the data, one name for each level. It is empty if no single value is at fault.
    pub path: Vec<String>,
    /// The file below `templates/` and the line where rendering stopped, if it did.
    pub source: Option<(String, usize)>,
}

impl From<RenderError> for InvalidData {
    fn from(error: RenderError) -> Self {
        Self {
            error,
            path: Vec::new(),
            source: None,
        }
    }
}

/// Checks that a subject is one line and not blank. It runs after rendering, so that no value can add a second line.
pub fn check_subject(subject: &str) -> Result<(), RenderError> {
    let fits = subject.len() <= SUBJECT_BYTES_MAX && !subject.trim().is_empty();
    if fits && !subject.contains(breaks_a_header) {
        Ok(())
    } else {
        Err(RenderError::SubjectInvalid)
    }
}
