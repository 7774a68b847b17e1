//! The templates, and how one becomes a letter. They are data, compiled by a project or with the program, as its families are.
//!
//! Escaping is on for the HTML part and undefined names are errors, so a letter never goes out with a hole in it or
//! with a stranger's markup. The version of a template is a hash of its files and the layout.

use std::sync::OnceLock;

use serde::Deserialize;
use serde_json::Value as Json;

use crate::mail::constants;
use crate::mail::message::letter::SECRET;
use crate::render::printed::prints;
use crate::render::tree::{self, Form, Part};

/// Most bytes of one letter (subject, HTML and text together): twice the data that the intake takes. Bodies are held in
/// memory and in the database, a whole batch of them at once.
pub const LETTER_BYTES_MAX: usize = 512 * 1000;
/// Longest subject, in bytes: one header line (RFC 5322, section 2.1.1).
pub const SUBJECT_BYTES_MAX: usize = 998;

/// Why a letter could not be rendered. The text is a stable code; nothing of the data is ever in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RenderError {
    /// This version of the Worker has no template of that name.
    #[error("template_missing")]
    TemplateMissing,
    /// The template names a value that the data does not have, or has as null.
    #[error("template_data_incomplete")]
    DataIncomplete,
    /// A value cannot stand where the template puts it: a list as text, a link that is not http or https.
    #[error("template_data_invalid")]
    DataInvalid,
    /// The template itself is wrong.
    #[error("template_failed")]
    TemplateFailed,
    /// The subject is empty, too long, or has a line break or another control character.
    #[error("subject_invalid")]
    SubjectInvalid,
    /// Ready content with neither an HTML nor a text part.
    #[error("letter_empty")]
    LetterEmpty,
    /// More than [`LETTER_BYTES_MAX`], or more work than any letter may cost.
    #[error("letter_too_large")]
    LetterTooLarge,
    /// A mailbox or a header has a control character, which could start a header of its own.
    #[error("header_invalid")]
    HeaderInvalid,
    /// A tag that the intake should have refused.
    #[error("tags_invalid")]
    TagsInvalid,
}

impl RenderError {
    /// The stable code, as it is kept with the row.
    pub const fn code(self) -> &'static str {
        match self {
            Self::TemplateMissing => "template_missing",
            Self::DataIncomplete => "template_data_incomplete",
            Self::DataInvalid => "template_data_invalid",
            Self::TemplateFailed => "template_failed",
            Self::SubjectInvalid => "subject_invalid",
            Self::LetterEmpty => "letter_empty",
            Self::LetterTooLarge => "letter_too_large",
            Self::HeaderInvalid => "header_invalid",
            Self::TagsInvalid => "tags_invalid",
        }
    }
}

/// Why a template cannot be filled, and with which value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidData {
    /// What is wrong.
    pub error: RenderError,
    /// Where the value stands, or should stand, in the data: one name for each level. Empty where it is no single value's
    /// fault.
    pub place: Vec<String>,
}

impl From<RenderError> for InvalidData {
    fn from(error: RenderError) -> Self {
        Self {
            error,
            place: Vec::new(),
        }
    }
}

/// A letter, ready to go into a request.
#[derive(Clone, PartialEq, Eq)]
pub struct Rendered {
    /// One line.
    pub subject: String,
    /// A whole HTML document.
    pub html: String,
    /// The same in plain text.
    pub text: String,
}

/// One template as it was compiled.
#[derive(Deserialize)]
pub(crate) struct Source {
    #[serde(deserialize_with = "constants::text")]
    pub(crate) name: &'static str,
    #[serde(deserialize_with = "constants::text")]
    version: &'static str,
    pub(crate) subject: Part,
    pub(crate) html: Part,
    pub(crate) text: Part,
}

impl Source {
    pub(crate) fn fill(&self, data: &Json) -> Result<Rendered, InvalidData> {
        let mut room = LETTER_BYTES_MAX;
        let mut part = |part: &Part, form| {
            let text = tree::render(part, data, form, room)?;
            room = room.saturating_sub(text.len());
            Ok::<_, InvalidData>(text)
        };
        let subject = part(&self.subject, Form::Subject)?;
        check_subject(&subject)?;
        Ok(Rendered {
            subject,
            html: part(&self.html, Form::Html)?,
            text: part(&self.text, Form::Text)?,
        })
    }
}

/// What was compiled with the native program. A Worker is handed its own.
#[cfg(not(target_arch = "wasm32"))]
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/templates.json"));
#[cfg(target_arch = "wasm32")]
const BUILT_IN: &str = "[]";

static TEMPLATES: OnceLock<Vec<Source>> = OnceLock::new();

/// Takes the templates of a project, before anybody asks for one.
///
/// # Errors
/// What is wrong with the text, or that there are templates already.
pub fn install(text: &str) -> Result<(), String> {
    let templates = serde_json::from_str(text.to_owned().leak()).map_err(|error| error.to_string())?;
    TEMPLATES
        .set(templates)
        .map_err(|_| "the templates were read before".to_owned())
}

/// The version of a template: 16 hex digits that change with any of its files or the layout.
pub fn version_of(template: &str) -> Option<&'static str> {
    find(template).map(|source| source.version)
}

/// Whether a template prints the secret of this name, in any part and on any way through its conditions. What a template
/// prints that this version does not have is for the version that has it to say.
pub fn prints_secret(template: &str, name: &str) -> bool {
    find(template).is_none_or(|source| {
        let parts = [&source.text, &source.html, &source.subject];
        parts.iter().any(|part| prints(part, SECRET, name))
    })
}

/// Renders a template with its data, a JSON object.
///
/// # Errors
/// [`RenderError`] says who has to act: the template's author, or whoever brought the data.
pub fn render(template: &str, data: &Json) -> Result<Rendered, RenderError> {
    fill(template, data).map_err(|invalid_data| invalid_data.error)
}

/// The same for those who tell the caller which value does not fit.
///
/// # Errors
/// [`InvalidData`].
pub fn fill(template: &str, data: &Json) -> Result<Rendered, InvalidData> {
    let source = find(template).ok_or(RenderError::TemplateMissing)?;
    source.fill(data)
}

/// A subject is one line with something in it. It is checked after rendering, so no value can bring a second line.
///
/// # Errors
/// [`RenderError::SubjectInvalid`].
pub fn check_subject(subject: &str) -> Result<(), RenderError> {
    let fits = subject.len() <= SUBJECT_BYTES_MAX && !subject.trim().is_empty();
    if fits && !subject.contains(breaks_line) {
        Ok(())
    } else {
        Err(RenderError::SubjectInvalid)
    }
}

/// Control characters (CR and LF among them) and Unicode's two separators, which some programs turn into line breaks.
pub(crate) fn breaks_line(character: char) -> bool {
    character.is_control() || matches!(character, '\u{2028}' | '\u{2029}')
}

/// Every template.
pub(crate) fn templates() -> &'static [Source] {
    TEMPLATES.get_or_init(|| serde_json::from_str(BUILT_IN).unwrap_or_default())
}

fn find(template: &str) -> Option<&'static Source> {
    templates().iter().find(|source| source.name == template)
}

/// The members of the TypeScript interface `Families` for a project, from what it was compiled to.
///
/// # Errors
/// What is wrong with the texts.
pub fn types_of(families: &str, templates: &str) -> Result<String, String> {
    let wrong = |error: serde_json::Error| error.to_string();
    let families: Vec<crate::mail::family::Family> = serde_json::from_str(families.to_owned().leak()).map_err(wrong)?;
    let templates: Vec<Source> = serde_json::from_str(templates.to_owned().leak()).map_err(wrong)?;
    Ok(super::types::members(&families, &templates))
}

/// The members of the TypeScript interface `Families`, as `client/src/schema.ts` has it.
pub fn types() -> String {
    super::types::members(crate::mail::family::families(), templates())
}

/// One part of a template by its file's name.
#[cfg(test)]
pub(crate) fn part(template: &str, file: &str) -> Option<&'static Part> {
    let source = find(template)?;
    match file {
        "subject.txt" => Some(&source.subject),
        "body.html" => Some(&source.html),
        "body.txt" => Some(&source.text),
        _ => None,
    }
}

#[cfg(test)]
#[path = "template_tests.rs"]
mod tests;

#[cfg(test)]
#[path = "direction_tests.rs"]
mod direction_tests;
