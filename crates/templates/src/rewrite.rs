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

/// Tags that print text from elsewhere, which may or may not end in a line break.
const PRINTING_TAGS: [&str; 4] = ["include", "endcall", "endfilter", "block"];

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

/// The Worker's engine drops the line break after every `{% … %}` tag and comment. These edits preserve the break on
/// lines that also print something, mostly by turning `%}` into `+%}`.
fn line_breaks(source: &str) -> Vec<Edit> {
    let mut edits = Vec::new();
    // `has_text` and `tags` describe the current line: whether it prints text or a value, and its tags' names.
    let (mut has_text, mut is_tag_name) = (false, false);
    let mut tags: Vec<&str> = Vec::new();
    for (token, span) in tokenize(source, false, SyntaxConfig::default()).map_while(Result::ok) {
        if is_tag_name && let Token::Ident(name) = &token {
            tags.push(name);
        }
        is_tag_name = matches!(token, Token::BlockStart);
        has_text |= matches!(token, Token::VariableStart);
        let Token::TemplateData(text) = token else { continue };
        let at = span.start_offset as usize;
        let before = source.get(..at).unwrap_or_default();
        let tag = before.strip_suffix("%}").or_else(|| before.strip_suffix("#}"));
        // Act where a tag or comment ends the line, unless the author already wrote `+`. `tag` is the source up to the
        // closing `%}` or `#}`.
        if let Some(tag) = tag.filter(|tag| text.starts_with('\n') && !tag.ends_with('+')) {
            // A block that only opens here has its text on the lines below.
            let prints = |name: &&str| PRINTING_TAGS.contains(name) && (*name != "block" || tags.contains(&"endblock"));
            if has_text {
                edits.push(Edit::insert(tag.len(), Rank::Last, "+"));
            } else if tags.iter().any(prints) {
                // The empty comment makes the engine drop the real line break, so only the marker remains.
                edits.push(Edit::insert(at, Rank::First, format!("{SOFT_BREAK}{{# #}}")));
            }
        }
        if text.contains('\n') {
            (has_text, tags) = (false, Vec::new());
        }
        has_text |= text.rsplit('\n').next().is_some_and(|line| !line.trim().is_empty());
    }
    edits
}
