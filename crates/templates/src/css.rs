//! Keeps Jinja from reading the `{#` of minified CSS, as in `@media print{#top{…}}`, as the start of a comment.

/// A marker between `{` and `#` that stops Jinja from reading them as a comment. The Worker removes it.
pub(crate) const SEPARATOR: char = '\u{fdd1}';

/// The rules of CSS that hold other rules.
const AT_RULES: [&str; 4] = ["@media", "@supports", "@container", "@layer"];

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
