//! Finds "did you mean" suggestions for a misspelled field or family name in a request.

use super::message::fields::camel_case;

/// Longer names get no suggestion, because no valid name is that long.
const NAME_BYTES_MAX: usize = 64;

/// Field names of other mail APIs. Each entry has the foreign name, our field in snake case, and a suffix for the
/// suggestion, so that `html` suggests `content.html`.
const OTHER_NAMES: [(&str, &str, &str); 12] = [
    ("html", "content", ".html"),
    ("text", "content", ".text"),
    ("body", "content", ".text or content.html"),
    ("scheduledat", "not_before", ""),
    ("sendat", "not_before", ""),
    ("expiresat", "not_after", ""),
    ("template", "family", ""),
    ("templateid", "family", ""),
    ("variables", "data", ""),
    ("params", "data", ""),
    ("language", "locale", ""),
    ("files", "attachments", ""),
];

/// Removes the differences between `reply_to`, `replyTo` and `Reply-To`.
pub(super) fn normalise(name: &str) -> String {
    name.replace(['_', '-'], "").to_ascii_lowercase()
}

/// Whether the edit distance from `misspelt` to `name` is at most a third of that name's length.
pub(crate) fn is_typo_of(misspelt: &str, name: &str) -> bool {
    let name = normalise(name);
    strsim::osa_distance(&normalise(misspelt), &name) <= name.len() / 3
}

/// Returns the name closest to `misspelt`. A name qualifies if that [is a typo of it](is_typo_of), or if one contains
/// the other and both have at least five letters.
pub(crate) fn nearest<'a>(misspelt: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    if misspelt.len() > NAME_BYTES_MAX {
        return None;
    }
    let misspelt = normalise(misspelt);
    let close_names = names.filter_map(|name| {
        let candidate = normalise(name);
        let is_part = misspelt.len().min(candidate.len()) >= 5
            && (candidate.contains(&misspelt) || misspelt.contains(&candidate));
        (is_part || is_typo_of(&misspelt, name)).then(|| (strsim::osa_distance(&misspelt, &candidate), name))
    });
    close_names.min().map(|(_, name)| name)
}

/// Suggests a replacement for the unknown field `misspelt`. `declared` has the valid fields in snake case.
pub(super) fn field(misspelt: &str, declared: &[&str]) -> Option<String> {
    let plain = normalise(misspelt);
    match OTHER_NAMES
        .iter()
        .find(|(theirs, ours, _)| *theirs == plain && declared.contains(ours))
    {
        Some((_, ours, suffix)) => Some(camel_case(ours) + suffix),
        None => nearest(misspelt, declared.iter().copied()).map(camel_case),
    }
}
