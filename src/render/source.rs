//! One compiled template with its three parts.

use serde::Deserialize;
use serde_json::Value as Json;

use crate::mail::constants;
use crate::render::error::{InvalidData, LETTER_BYTES_MAX, check_subject};
use crate::render::tree::{self, Form, Part};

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
    pub(crate) version: &'static str,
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
