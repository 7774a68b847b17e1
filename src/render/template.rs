//! Finds templates and renders them. Like the families, they are data that a project installs or that are built in.
//!
//! The HTML part is escaped and undefined names are errors, so a letter never goes out with a gap or with injected markup. A
//! template's version is a hash of its files and the layout.

use std::sync::OnceLock;

use serde_json::Value as Json;

use crate::mail::message::letter::SECRET;
pub use crate::render::error::{InvalidData, LETTER_BYTES_MAX, RenderError, SUBJECT_BYTES_MAX, check_subject};
use crate::render::printed::prints;
pub use crate::render::source::Rendered;
use crate::render::source::Source;

/// The templates compiled into the native program. A Worker installs its own.
#[cfg(not(target_arch = "wasm32"))]
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/templates.json"));
#[cfg(target_arch = "wasm32")]
const BUILT_IN: &str = "[]";

static TEMPLATES: OnceLock<Vec<Source>> = OnceLock::new();

/// Installs a project's templates. Call it before the first look-up.
///
/// # Errors
/// What is wrong with the text, or that templates are installed already.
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

/// Whether any branch of any part of a template prints this secret. True for a template that this version lacks, because only a
/// version that has it can tell.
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

/// As [`render`], but the error names the invalid value.
///
/// # Errors
/// [`InvalidData`].
pub fn fill(template: &str, data: &Json) -> Result<Rendered, InvalidData> {
    let source = find(template).ok_or(RenderError::TemplateMissing)?;
    source.fill(data)
}

/// Every template.
pub(crate) fn templates() -> &'static [Source] {
    TEMPLATES.get_or_init(|| serde_json::from_str(BUILT_IN).unwrap_or_default())
}

fn find(template: &str) -> Option<&'static Source> {
    templates().iter().find(|source| source.name == template)
}

/// Generates the members of the TypeScript interface `Families` from a project's compiled families and templates.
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
    let declared = crate::mail::family::families()
        .iter()
        .filter(|family| **family != crate::mail::family::EMAILS);
    super::types::members(&declared.copied().collect::<Vec<_>>(), templates())
}

/// One part of a template by its file's name.
#[cfg(test)]
pub(crate) fn part(template: &str, file: &str) -> Option<&'static super::tree::Part> {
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
