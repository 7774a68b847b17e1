//! Configures the minijinja engine (limits, escaping, filters, translated files), and renders one part of a mail with
//! it: the subject, the HTML or the text.
//!
//! The templates arrive here rewritten by the *template compiler*, which runs when the project is built.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Object, ObjectRepr, ValueKind};
use minijinja::{AutoEscape, Environment, Error, Output, State, UndefinedBehavior, Value};

use crate::ports::intl::Intl;
use crate::render::refusal::{invalid, template_failed};
use crate::render::{filters, formats, jinja, marks, times};

/// The work limit for one part.
///
/// One unit is an engine step, or 64 bytes that the engine produces. This allows a table of ten thousand rows, and
/// stops a runaway template within a fraction of a second and 32 MB.
const FUEL_MAX: u64 = 500_000;

/// How deep loops, macros and includes may nest. A macro counts as about five levels, and an include as ten.
const DEPTH_MAX: usize = 150;

/// The variable under which filters find the mail's options. It is no valid identifier, so templates cannot read it.
pub(super) const FILTER_CONTEXT: &str = "\0";

/// A part of a mail. It decides how values are checked and escaped, whatever the files that it includes are called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Subject,
    Html,
    Text,
}

/// The per-mail options that filters need.
pub(super) struct FilterContext {
    pub(super) lang: String,
    /// The zone of the mail or of its family, if either names one.
    pub(super) time_zone: Option<String>,
    pub(super) link_schemes: &'static [&'static str],
    /// The platform's locale-aware formatting, if it has any.
    pub(super) intl: Option<&'static dyn Intl>,
}

// The engine requires `Debug` of a variable, and it cannot be derived for `dyn Intl`.
impl core::fmt::Debug for FilterContext {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("FilterContext")
    }
}

impl Object for FilterContext {
    fn repr(self: &Arc<Self>) -> ObjectRepr {
        ObjectRepr::Plain
    }
}

impl FilterContext {
    pub(super) fn of(state: &State<'_, '_>) -> Result<Arc<Self>, Error> {
        let variable = state.lookup(FILTER_CONTEXT).unwrap_or_default();
        variable.downcast_object().ok_or_else(template_failed)
    }
}

/// Builds the base engine, which defines the template language: syntax, limits and filters, but no template files.
pub(super) fn base() -> Environment<'static> {
    let mut engine = Environment::new();
    // Drop the line break after each tag. The template compiler has marked the ones to keep.
    engine.set_syntax(
        SyntaxConfig::builder()
            .trim_blocks(true)
            .lstrip_blocks(true)
            .build()
            .unwrap_or_default(),
    );
    // Missing values are tolerated here, because the template compiler has inserted a check after each required one.
    engine.set_undefined_behavior(UndefinedBehavior::Chainable);
    // Debug mode attaches the template's source to errors, which is needed to find the faulty value.
    engine.set_debug(true);
    engine.set_fuel(Some(FUEL_MAX));
    engine.set_recursion_limit(DEPTH_MAX);
    jinja::add_to(&mut engine);
    filters::add_to(&mut engine);
    formats::add_to(&mut engine);
    times::add_to(&mut engine);
    engine
}

/// Derives the engine for one part and one translation from the base engine. Files are parsed on first use, and
/// `translations` maps a file's name to that of its translated file.
pub(super) fn for_part(
    base_engine: &Environment<'static>,
    part: Part,
    files: &Arc<BTreeMap<String, String>>,
    translations: &BTreeMap<String, String>,
) -> Environment<'static> {
    let mut engine = base_engine.clone();
    let (files, translations) = (files.clone(), translations.clone());
    engine.set_loader(move |name| Ok(files.get(translations.get(name).map_or(name, String::as_str)).cloned()));
    engine.set_auto_escape_callback(move |_| {
        if part == Part::Html {
            AutoEscape::Html
        } else {
            AutoEscape::None
        }
    });
    engine.set_formatter(print);
    engine
}

/// Prints strings, numbers and booleans, and rejects other values: null would leave a gap, and a list would print as
/// code.
fn print(out: &mut Output<'_>, state: &mut State<'_, '_>, value: &Value) -> Result<(), Error> {
    let Some(text) = value.as_str() else {
        // An undefined value is the result of `{{ "a" if b }}` when `b` is false.
        if value.is_undefined() {
            return Ok(());
        }
        if matches!(value.kind(), ValueKind::Number | ValueKind::Bool) {
            return Ok(write!(out, "{value}")?);
        }
        return Err(invalid(value));
    };
    if value.is_safe() || !filters::is_html(state) {
        Ok(out.write_str(text)?)
    } else {
        Ok(out.write_str(&filters::escape(text))?)
    }
}

/// Renders a file, and fails if the output exceeds `capacity` bytes.
pub(super) fn render(
    engine: &Environment<'static>,
    part: Part,
    file: &str,
    data: Value,
    capacity: usize,
) -> Result<String, Error> {
    let mut bounded = Bounded {
        bytes: Vec::new(),
        bytes_left: capacity,
    };
    engine.get_template(file)?.render_captured_to(data, &mut bounded)?;
    // Replace the internal markers for line breaks and right-to-left text. This can lengthen the output.
    let text = marks::resolve(String::from_utf8(bounded.bytes).unwrap_or_default(), part);
    if text.len() > capacity {
        return Err(minijinja::ErrorKind::WriteFailure.into());
    }
    // Join a subject's lines, without their indentation.
    if part == Part::Subject && text.contains('\n') {
        return Ok(Vec::from_iter(text.lines().map(str::trim).filter(|line| !line.is_empty())).join(" "));
    }
    Ok(text)
}

/// A buffer that fails a write for which it has too few `bytes_left`.
struct Bounded {
    bytes: Vec<u8>,
    bytes_left: usize,
}

impl io::Write for Bounded {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.bytes_left = self
            .bytes_left
            .checked_sub(bytes.len())
            .ok_or(io::ErrorKind::FileTooLarge)?;
        self.bytes.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
