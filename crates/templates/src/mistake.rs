//! Formats build errors for template authors. Each message has the file, the line, the problem, how to fix it, and an
//! excerpt of the offending text.

use minijinja::Error;

use crate::css::SEPARATOR;

/// Characters of a line that are shown on each side of the offending text. Generated HTML is often one line.
const CONTEXT_CHARS: usize = 50;

/// Hints for syntax errors, as (substrings to look for, hint). They recognise other template languages, and tags that a
/// tool has mangled.
const HINTS: [(&[&str], &str); 8] = [
    (
        &["\u{a0}"],
        "This line has a no-break space (U+00A0), which no tag may have",
    ),
    (
        &["&quot;", "&#x27;", "&#39;", "&gt;", "&lt;"],
        "The tool that wrote this HTML has escaped the tag: write quotation marks, < and > as they are, for example through dangerouslySetInnerHTML or <mj-raw>",
    ),
    (
        &["\u{201c}", "\u{201d}", "\u{2018}", "\u{2019}"],
        "Write straight quotation marks in a tag",
    ),
    (
        &["{{#", "{{/", "{{>", "{{else"],
        "This is Handlebars: write {% if … %}, {% for … %} or {% include … %}",
    ),
    (&["{{{"], "Write {{ value|safe }} to print HTML as it is"),
    (
        &["{{ .", "{{."],
        "This is a Go template: write {{ Name }}, without the dot",
    ),
    (
        &["trans ", "trans%", "translate", "{% load"],
        "There is no gettext: put each language into a file of its own, such as body.de.html",
    ),
    (
        &[
            "{% empty",
            "{% elsif",
            "{% elseif",
            "{% unless",
            "{% assign",
            "{% comment",
        ],
        "Jinja has {% else %}, {% elif … %}, {% if not … %}, {% set … %} and {# comments #}",
    ),
];

/// The hint for a line that matches none of [`HINTS`].
const GENERAL_HINT: &str = "Correct the tag (a filter's arguments go in parentheses), or put text that is not Jinja between {% raw %} and {% endraw %}";

/// A position in a template, as an error or warning shows it.
#[derive(Clone)]
pub(crate) struct Location {
    file_and_line: String,
    /// The part of the line around the position.
    excerpt: String,
}

impl Location {
    pub(crate) fn new(file: &str, source: &str, offset: usize) -> Self {
        let (before, after) = source.split_at_checked(offset).unwrap_or((source, ""));
        let line = before.matches('\n').count() + 1;
        let before = before.rsplit('\n').next().unwrap_or_default();
        let skipped = before.chars().count().saturating_sub(CONTEXT_CHARS);
        let after = after.chars().take_while(|c| *c != '\n').take(CONTEXT_CHARS);
        let excerpt = String::from_iter(before.chars().skip(skipped).chain(after));
        Self {
            file_and_line: format!("templates/{file}: line {line}"),
            // The author never wrote `SEPARATOR`: the compiler puts it into the `{#` of minified CSS.
            excerpt: excerpt.replace(SEPARATOR, "").trim().to_owned(),
        }
    }

    pub(crate) fn describe(&self, what: &str) -> String {
        format!("{}: {what}\n    {}", self.file_and_line, self.excerpt)
    }
}

/// Describes an error in TOML, and names a character in its line that an editor does not show.
pub(crate) fn of_toml(source: &str, error: &toml::de::Error) -> String {
    let invisible = error.span().and_then(|span| {
        let (before, rest) = source.split_at_checked(span.start)?;
        // Search the line from the error to its end, and then backwards to its start.
        let mut line = rest
            .split('\n')
            .next()?
            .chars()
            .chain(before.rsplit('\n').next()?.chars().rev());
        // `escape_debug` writes an unprintable character as `\u{…}`.
        line.find(|one| *one == '\0' || (!one.is_alphabetic() && one.escape_debug().nth(1) == Some('u')))
    });
    let Some(character) = invisible else {
        return error.to_string();
    };
    let what = if character == '\u{a0}' {
        "a no-break space"
    } else {
        "an invisible character"
    };
    format!(
        "{error}This line has {what} (U+{:04X}): type the line again.",
        u32::from(character)
    )
}

/// Describes a syntax error, with the first hint that matches the offending line.
pub(crate) fn of_syntax(file: &str, source: &str, error: &Error) -> String {
    let end = source.trim_end().len();
    let detail = error.detail().unwrap_or("this is not valid Jinja");
    // Point at the start of an unclosed comment, and never into the whitespace at the end of the file.
    let offset = match source.rfind("{#") {
        Some(start) if detail.contains("end of comment") => start,
        _ => error.range().map_or(end, |range| range.start.min(end)),
    };
    let location = Location::new(file, source, offset);
    let is_in_excerpt = |sign: &&str| location.excerpt.contains(sign);
    let hint = HINTS.iter().find(|(signs, _)| signs.iter().any(is_in_excerpt));
    let hint = hint.map_or(GENERAL_HINT, |(_, hint)| hint);
    location.describe(&format!("{detail}. {hint}."))
}
