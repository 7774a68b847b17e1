//! Checks that the links and file paths in the Markdown files exist, that every page is linked, and that the pages
//! and headings which the product's messages name exist.

use std::path::Path;

use crate::text::{files, read, root};

/// Returns the Markdown files of the repository's root, of `docs/` and of the client.
pub(crate) fn documents() -> Vec<String> {
    let mut list = files("docs", "md");
    list.push("client/README.md".to_owned());
    for entry in std::fs::read_dir(root()).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if name.ends_with(".md") {
            list.push(name);
        }
    }
    list
}

/// The targets of `[text](target)`, fenced code left out.
fn targets(document: &str) -> Vec<String> {
    let mut fenced = false;
    let prose = document.lines().filter(|line| {
        let fence = line.trim_start().starts_with("```");
        fenced ^= fence;
        !fenced && !fence
    });
    prose
        .flat_map(|line| {
            let ends = line.split("](").skip(1);
            ends.filter_map(|rest| rest.split_once(')').map(|(target, _)| target.to_owned()))
        })
        .collect()
}

/// The names by which headings can be linked to.
fn anchors(document: &str) -> Vec<String> {
    let headings = document.lines().filter(|line| line.starts_with('#'));
    headings
        .map(|line| {
            let title = line.trim_start_matches('#').trim().to_lowercase();
            let kept = title
                .chars()
                .filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
            kept.map(|c| if c == ' ' { '-' } else { c }).collect()
        })
        .collect()
}

#[test]
fn every_link_inside_the_repository_leads_somewhere() {
    let mut links = 0;
    for name in documents() {
        let text = read(&name);
        for target in targets(&text) {
            if target.contains("://") || target.starts_with("mailto:") {
                continue;
            }
            links += 1;
            let (path, anchor) = target.split_once('#').unwrap_or((&target, ""));
            let full = if path.is_empty() {
                root().join(&name)
            } else {
                root().join(&name).parent().unwrap_or(Path::new("")).join(path)
            };
            assert!(full.exists(), "{name}: nothing at {target}");
            if !anchor.is_empty() {
                let linked = std::fs::read_to_string(&full).unwrap();
                assert!(
                    anchors(&linked).iter().any(|other| other == anchor),
                    "{name}: no heading for {target}"
                );
            }
        }
    }
    // Guards against a broken parser that finds no links, and so checks nothing.
    assert!(links > 10, "only {links} links were found");
}

#[test]
fn every_page_has_a_line_in_the_index_or_among_the_internals() {
    let index = read("docs/README.md");
    let lines = index.lines().filter(|line| line.starts_with("| ["));
    let mut listed = Vec::from_iter(lines.flat_map(targets).map(|name| format!("docs/{name}")));
    listed.extend(["docs/README.md", "docs/internals/README.md"].map(str::to_owned));
    let internals = targets(&read("docs/internals/README.md"));
    listed.extend(internals.iter().map(|name| format!("docs/internals/{name}")));
    for name in files("docs", "md") {
        assert!(listed.contains(&name), "give {name} a line in its folder's README.md");
    }
}

/// The folders whose source files have messages for users, each with the extension of those files.
pub(crate) const SOURCES: [(&str, &str); 8] = [
    ("src", "rs"),
    ("crates/command/src", "rs"),
    ("crates/templates/src", "rs"),
    ("crates/worker/src", "rs"),
    ("crates/worker/src", "ts"),
    ("client/src", "ts"),
    ("npm", "ts"),
    ("npm", "mjs"),
];

/// The pages of the manual that a line of source code names, from `docs/` on, each with the heading that it names.
fn pages_named(line: &str) -> Vec<(&str, Option<&str>)> {
    let pages = line.match_indices(".md").filter_map(|(at, extension)| {
        let (through, after) = line.split_at(at + extension.len());
        let before = through.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || "/._-".contains(c));
        let path = through.strip_prefix(before)?;
        // A script may hold a page's name alone, and print the folder elsewhere.
        let is_alone = before.ends_with('\'') && path.starts_with(char::is_lowercase);
        let page = path.split_once("docs/").map(|(_, page)| page);
        Some((page.or(is_alone.then_some(path))?, heading_named(before, after)))
    });
    pages.collect()
}

/// Finds the heading in the text around a page: `"Heading" in PAGE`, `see Heading in PAGE`, `follow Heading in PAGE`,
/// or `PAGE says under Heading.`
fn heading_named<'a>(before: &'a str, after: &'a str) -> Option<&'a str> {
    if let Some(rest) = after.strip_prefix(" says under ") {
        return rest.split('.').next();
    }
    let before = before.trim_end_matches("Sealpost's ").strip_suffix(" in ")?;
    if let Some(quoted) = before.strip_suffix('"') {
        return quoted.rsplit('"').next();
    }
    let clause = before.rsplit(['.', ',', ':', ';']).next()?;
    let (_, heading) = ["see ", "See ", "follow "]
        .iter()
        .find_map(|verb| clause.rsplit_once(verb))?;
    heading.starts_with(char::is_uppercase).then_some(heading)
}

#[test]
fn each_way_of_naming_a_page_is_recognised() {
    for (line, page, heading) in [
        ("Look it up in Sealpost's docs/a.md.", "a.md", None),
        ("{ page: 'a.md' }, 'AGENTS.md'", "a.md", None),
        ("See \"A b\" in Sealpost's docs/a.md.", "a.md", Some("A b")),
        ("(\"A b\" in node_modules/sealpost/docs/b/a.md)", "b/a.md", Some("A b")),
        ("Open it to see who, and follow A b in docs/a.md.", "a.md", Some("A b")),
        ("Do as docs/a.md says under A b. Then deploy.", "a.md", Some("A b")),
    ] {
        assert_eq!(pages_named(line), [(page, heading)], "{line}");
    }
}

#[test]
fn every_page_and_heading_that_a_message_names_exists() {
    let mut headings = 0;
    for name in SOURCES.iter().flat_map(|(folder, extension)| files(folder, extension)) {
        // Without backslashes, an escaped quotation mark is like any other.
        for line in read(&name).replace('\\', "").lines() {
            for (page, heading) in pages_named(line) {
                let page = format!("docs/{page}");
                assert!(root().join(&page).exists(), "{name}: there is no {page}");
                let Some(heading) = heading else { continue };
                headings += 1;
                // A message may name several headings by their first words, such as "Bounces".
                let wanted = format!("# {heading} ");
                let is_wanted = |line: &str| line.starts_with('#') && format!("{line} ").contains(&wanted);
                assert!(
                    read(&page).lines().any(is_wanted),
                    "{name}: {page} has no heading {heading:?}"
                );
            }
        }
    }
    // Guards against a change of wording that this test does not recognise.
    assert!(headings > 20, "only {headings} headings were found");
}

#[test]
fn every_folder_and_file_that_a_document_names_exists() {
    for name in documents() {
        for word in crate::text::in_backticks(&read(&name)) {
            let is_path = ["src/", "tests/", "scripts/", "docs/", "migrations/", "templates/"]
                .iter()
                .any(|folder| word.starts_with(folder));
            let is_literal_path = word.bytes().all(|b| b.is_ascii_alphanumeric() || b"/._-".contains(&b));
            // The template paths on these pages are examples from a user's project.
            let is_example =
                ["docs/bulk-mail.md", "docs/templates.md"].contains(&name.as_str()) && word.starts_with("templates/");
            if is_path && is_literal_path && !is_example {
                assert!(root().join(word).exists(), "{name}: there is no {word}");
            }
        }
    }
}
