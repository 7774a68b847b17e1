//! Cuts the expression on which rendering failed out of the template's source.

use minijinja::Error;

/// Returns the source of the failed expression. In `a ~ item.price|round`, the engine points only to `round`, and this
/// extends that range backwards to `item.price|round`.
pub(super) fn expression_of(error: &Error) -> Option<&str> {
    let source = error.template_source()?;
    let Some(range) = error.range() else {
        return source.lines().nth(error.line()?.checked_sub(1)?);
    };
    if let Some(tag) = source.get(range.clone()).filter(|text| text.starts_with('{')) {
        return Some(tag);
    }
    // Walk left over names, dots, filters and bracketed groups, and stop at anything else, such as an operator.
    let (mut start, mut depth) = (range.start, 0_usize);
    for (at, character) in source.get(..range.start)?.char_indices().rev() {
        let is_beside_bar = || {
            let (before, after) = source.split_at_checked(at).unwrap_or_default();
            before.trim_end().ends_with('|') || after.trim_start().starts_with('|')
        };
        match character {
            ')' | ']' | '}' => depth += 1,
            '(' | '[' | '{' if depth > 0 => depth -= 1,
            '|' | '.' | '_' => {}
            _ if depth > 0 || character.is_alphanumeric() || (character.is_whitespace() && is_beside_bar()) => {}
            _ => break,
        }
        start = at;
    }
    source.get(start..range.end)
}
