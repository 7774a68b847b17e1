//! The order in which the command and the dashboard show an entry's members.

/// The members that identify an entry come first.
const NAMES: [&str; 9] = [
    "alarm",
    "day",
    "hash",
    "id",
    "name",
    "recipientHash",
    "scope",
    "batch",
    "seq",
];
/// The members that say what happened come next.
const STORY: [&str; 8] = ["at", "action", "subject", "was", "result", "note", "family", "status"];
/// The hash chain, which only programs compare, comes last.
const LAST: &str = "chain";

/// Whether a member identifies an entry.
pub fn names_entry(name: &str) -> bool {
    NAMES.contains(&name)
}

/// Returns a member's sort key. Unlisted members come before `chain`, sorted by name.
pub fn place(name: &str) -> (usize, &str) {
    let known = NAMES.iter().chain(&STORY).position(|other| *other == name);
    let others = NAMES.len().saturating_add(STORY.len());
    let place = known.unwrap_or(if name == LAST { others.saturating_add(1) } else { others });
    (place, name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_come_first_and_links_last() {
        let mut members = ["chain", "zone", "status", "cause", "seq", "id", "at"];
        members.sort_by_key(|name| place(name));
        assert_eq!(members, ["id", "seq", "at", "status", "cause", "zone", "chain"]);
    }
}
