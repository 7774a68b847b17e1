//! Edits a template's source so that it keeps the line breaks which its author expects.
//!
//! The Worker's engine drops the line break after every `{% … %}` tag and comment. That is right only for a line that
//! prints nothing, such as `{% endif %}`. Two other kinds of line need an edit:
//!
//! - `Hi{% endif %}` prints text, and becomes `Hi{% endif +%}`, which is Jinja's way of keeping the break.
//! - `{% include "a" %}` may or may not leave the output in the middle of a line, and gets a [`SOFT_BREAK`].

use minijinja::machinery::{Token, tokenize};
use minijinja::syntax::SyntaxConfig;

use crate::rewrite::{Edit, Rank};

/// A marker that the Worker turns into a line break, unless the output line is still empty (`sealpost::render::marks`).
const SOFT_BREAK: char = '\u{fdd0}';

pub(crate) fn edits(source: &str) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut line = Line::default();
    for (token, span) in tokenize(source, false, SyntaxConfig::default()).map_while(Result::ok) {
        if matches!(token, Token::TemplateData(text) if text.starts_with('\n')) {
            let before_break = source.get(..span.start_offset as usize).unwrap_or_default();
            edits.extend(line.edit_to_keep_break(before_break));
        }
        line.advance(token);
    }
    edits
}

/// What the current line of the source contains so far.
#[derive(Default)]
struct Line<'a> {
    /// Whether it has literal text or a `{{ … }}`.
    has_text: bool,
    tag_names: Vec<&'a str>,
    /// Whether the last token was `{%`.
    expects_tag_name: bool,
}

impl<'a> Line<'a> {
    fn advance(&mut self, token: Token<'a>) {
        if let Token::TemplateData(text) = token {
            if text.contains('\n') {
                *self = Self::default();
            }
            let last_line = text.rsplit('\n').next().unwrap_or_default();
            self.has_text |= !last_line.trim().is_empty();
        } else if self.expects_tag_name
            && let Token::Ident(name) = token
        {
            self.tag_names.push(name);
        }
        self.has_text |= matches!(token, Token::VariableStart);
        self.expects_tag_name = matches!(token, Token::BlockStart);
    }

    /// Returns the edit that this line needs. `before_break` is the whole source up to the end of the line.
    ///
    /// - The line does not end in a tag or comment, or its author has written `+%}`: the break is kept without an edit.
    /// - It has text: a `+` keeps the break.
    /// - It has only tags, which may print something: it gets a [`SOFT_BREAK`].
    /// - It prints nothing: the engine is right to drop the break.
    ///
    /// A `Rank` orders an edit among others at the same offset.
    fn edit_to_keep_break(&self, before_break: &str) -> Option<Edit> {
        let before_delimiter = before_break.strip_suffix("%}").or(before_break.strip_suffix("#}"))?;
        if before_delimiter.ends_with('+') {
            return None;
        }
        if self.has_text {
            return Some(Edit::insert(before_delimiter.len(), Rank::Last, "+"));
        }
        // With the marker in between, the real break no longer follows a tag, and would be kept. The empty comment
        // makes the engine drop it again.
        self.may_print()
            .then(|| Edit::insert(before_break.len(), Rank::First, format!("{SOFT_BREAK}{{# #}}")))
    }

    /// Whether the line's tags print text from elsewhere. A block that only opens here has its text further down.
    fn may_print(&self) -> bool {
        let has = |tag| self.tag_names.contains(&tag);
        has("include") || has("endcall") || has("endfilter") || (has("block") && has("endblock"))
    }
}
