//! The size limits for a rendered mail, and the errors that rendering can return.

use crate::mail::message::address::breaks_a_header;
use crate::mail::string_enum::string_enum;

/// The maximum size of a rendered subject, HTML and text together: twice the limit on template data. Whole batches of
/// bodies are held in memory and in the database at once.
pub const CONTENT_BYTES_MAX: usize = 512 * 1000;
/// Longest subject, in bytes: one header line (RFC 5322, section 2.1.1).
pub const SUBJECT_BYTES_MAX: usize = 998;

string_enum! {
    /// Why a mail could not be rendered. `Display` prints a stable code, and never any of the mail's data.
    #[derive(thiserror::Error)]
    #[error("{}", self.as_str())]
    pub enum RenderError {
        /// This version of the Worker has no template of that name.
        TemplateMissing = "template_missing",
        /// The template names a value that the data does not have, or has as null.
        DataIncomplete = "template_data_incomplete",
        /// A value does not suit its use in the template, such as a list printed as text, or a link with a
        /// forbidden scheme.
        DataInvalid = "template_data_invalid",
        /// The template itself is wrong.
        TemplateFailed = "template_failed",
        /// The subject is empty, too long, or has a line break or another control character.
        SubjectInvalid = "subject_invalid",
        /// The mail has neither an HTML nor a text part.
        ContentEmpty = "letter_empty",
        /// The output exceeds [`CONTENT_BYTES_MAX`], or rendering exceeds its work limit.
        ContentTooLarge = "letter_too_large",
        /// A mailbox or a header has a control character, which could start a header of its own.
        HeaderInvalid = "header_invalid",
        /// A tag is invalid. Request validation should have caught it earlier.
        TagsInvalid = "tags_invalid",
        /// The message exceeds a limit of its provider, or uses a feature that the provider lacks.
        NotCarried = "not_carried",
        /// The content has a placeholder for an unsubscribe link, and the mail has no link.
        UnsubscribeLinkMissing = "unsubscribe_link_missing",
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
    /// What to send instead, as a filter says, or the template in `value|refuse("…")`.
    pub advice: Option<String>,
}

impl From<RenderError> for InvalidData {
    fn from(error: RenderError) -> Self {
        Self {
            error,
            path: Vec::new(),
            source: None,
            advice: None,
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
