//! Rewrites a Jinja template's source at build time. It applies the caller's edits, such as checks for missing data,
//! preserves line breaks after tags, and protects minified CSS.
//!
//! No edit adds or removes a line, so line numbers in errors match the author's file.

use std::collections::BTreeSet;

use minijinja::machinery::{Token, tokenize};
use minijinja::syntax::SyntaxConfig;

/// A marker that the Worker turns into a line break, unless the output line is still empty (`sealpost::render::marks`).
const SOFT_BREAK: char = '\u{fdd0}';
/// A marker between `{` and `#` that stops Jinja from reading them as a comment. The Worker removes it.
pub(crate) const SEPARATOR: char = '\u{fdd1}';

/// The rules of CSS that hold other rules.
const AT_RULES: [&str; 4] = ["@media", "@supports", "@container", "@layer"];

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
    pub(crate) text: String,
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
pub(crate) fn apply(source: &str, mut edits: BTreeSet<Edit>) -> String {
    edits.extend(line_breaks(source));
    let (mut text, mut done) = (String::new(), 0);
    for edit in edits {
        text.push_str(source.get(done..edit.start).unwrap_or_default());
        text.push_str(&edit.text);
        done = edit.end;
    }
    text + source.get(done..).unwrap_or_default()
}

/// Keeps Jinja from reading the `{#` of minified CSS, as in `@media print{#top{…}}`, as the start of a comment.
pub(crate) fn protect_css(source: &str) -> String {
    let mut pieces = source.split("{#");
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // In CSS, only the block of an at-rule can begin with a selector.
        let line = text.rsplit(['\n', '<']).next().unwrap_or_default();
        let is_at_rule = AT_RULES.iter().any(|name| line.contains(name));
        text.push('{');
        if is_at_rule && begins_with_id_selector(piece) {
            text.push(SEPARATOR);
        }
        text.push('#');
        text.push_str(piece);
    }
    text
}

/// Whether the text after a `{#` looks like CSS: an id, and then a `{` that opens no Jinja tag.
fn begins_with_id_selector(text: &str) -> bool {
    let (selector, block) = text.split_once('{').unwrap_or_default();
    selector.starts_with(|c: char| c.is_alphabetic() || c == '_')
        && !selector.contains(['}', '<'])
        && !block.starts_with(['{', '%'])
}

/// Returns the edits that keep the line breaks which the author expects.
///
/// The Worker's engine drops the line break after every `{% … %}` tag and comment. That is right only for a line that
/// prints nothing, such as `{% endif %}`. Two other kinds of line need an edit:
///
/// - `Hi{% endif %}` prints text, and becomes `Hi{% endif +%}`, which is Jinja's way of keeping the break.
/// - `{% include "a" %}` may or may not leave the output in the middle of a line, and gets a [`SOFT_BREAK`].
fn line_breaks(source: &str) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut line_has_text = false;
    let mut line_tags: Vec<&str> = Vec::new();
    let mut expects_tag_name = false;
    for (token, span) in tokenize(source, false, SyntaxConfig::default()).map_while(Result::ok) {
        if expects_tag_name && let Token::Ident(name) = &token {
            line_tags.push(name);
        }
        expects_tag_name = matches!(token, Token::BlockStart);
        line_has_text |= matches!(token, Token::VariableStart);
        let Token::TemplateData(text) = token else { continue };
        let at = span.start_offset as usize;
        let before = source.get(..at).unwrap_or_default();
        if text.starts_with('\n')
            && let Some(before_delimiter) = before.strip_suffix("%}").or(before.strip_suffix("#}"))
            && !before_delimiter.ends_with('+')
        {
            if line_has_text {
                edits.push(Edit::insert(before_delimiter.len(), Rank::Last, "+"));
            } else if may_print(&line_tags) {
                // The empty comment makes the engine drop the real line break, so only the marker remains.
                edits.push(Edit::insert(at, Rank::First, format!("{SOFT_BREAK}{{# #}}")));
            }
        }
        if text.contains('\n') {
            line_has_text = false;
            line_tags.clear();
        }
        line_has_text |= text.rsplit('\n').next().is_some_and(|line| !line.trim().is_empty());
    }
    edits
}

/// Whether the tags of one line print text from elsewhere. A block that only opens there has its text further down.
fn may_print(tags: &[&str]) -> bool {
    tags.iter().any(|tag| match *tag {
        "include" | "endcall" | "endfilter" => true,
        "block" => tags.contains(&"endblock"),
        _ => false,
    })
}
