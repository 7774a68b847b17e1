//! Checks the source layout rules that neither the compiler nor clippy enforces: the layering of the Worker's modules,
//! the length of Rust files, and the format of SQL files.
#![allow(
    clippy::unwrap_used,
    reason = "a test stops where something is not as expected, in its helpers too"
)]

use std::fs;
use std::path::Path;

/// The Worker's modules, each of which may use only those listed before it.
const LAYERS_LOWEST_FIRST: [&str; 13] = [
    "mail",
    "ports",
    "render",
    "provider",
    "config",
    "db",
    "pipeline",
    "flows",
    "http",
    "operate",
    "dashboard",
    "api",
    "intl",
];
/// The most lines of code in a Rust file. Comments and empty lines do not count, so that explaining costs nothing.
const CODE_LINES_MAX: usize = 400;
/// The widest line of a SQL statement, in characters.
const STATEMENT_WIDTH_MAX: usize = 120;

/// Path and text of every file below a folder of the repository that has this extension.
fn files(folder: &str, extension: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap() {
        let entry = entry.unwrap();
        let path = format!("{folder}/{}", entry.file_name().display());
        if entry.path().is_dir() {
            found.extend(files(&path, extension));
        } else if path.ends_with(extension) {
            found.push((path, fs::read_to_string(entry.path()).unwrap()));
        }
    }
    found
}

#[test]
fn a_module_uses_only_modules_listed_before_it() {
    let mut found = Vec::new();
    for (path, text) in files("src", ".rs") {
        let module = path.split(['/', '.']).nth(1).unwrap();
        if module == "lib" || path.contains("tests") {
            continue;
        }
        let place = LAYERS_LOWEST_FIRST.iter().position(|name| *name == module).unwrap();
        let code = text.lines().take_while(|line| *line != "#[cfg(test)]");
        for line in code.filter(|line| !line.trim_start().starts_with("//")) {
            let mut higher_layers = LAYERS_LOWEST_FIRST.iter().skip(place + 1);
            if higher_layers.any(|name| line.contains(&format!("crate::{name}::"))) {
                found.push(format!("{path}: {line}"));
            }
        }
    }
    assert!(
        found.is_empty(),
        "{found:#?}: pass the value as an argument, or move it to the lower layer"
    );
}

#[test]
fn no_rust_file_exceeds_the_line_limit() {
    let folders = [
        "src",
        "crates/command/src",
        "crates/in-memory/src",
        "crates/languages/src",
        "crates/node/src",
        "crates/provider-model/src",
        "crates/simulation/src",
        "crates/templates/src",
        "crates/testkit/src",
        "crates/worker/src",
    ];
    let all = folders.into_iter().flat_map(|folder| files(folder, ".rs"));
    let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with("//");
    let long: Vec<_> = all
        .filter(|(_, text)| text.lines().filter(is_code).count() > CODE_LINES_MAX)
        .map(|(path, _)| path)
        .collect();
    assert!(
        long.is_empty(),
        "{long:?}: move one job of the file into a file of its own"
    );
}

#[test]
fn every_sql_file_starts_with_a_comment_and_has_short_lines() {
    for (path, text) in files("src/db", ".sql") {
        // A statement's lines are joined before it runs, so a comment after code would swallow the rest of it.
        let has_comment_after_code = |line: &str| line.trim_start().find("--").is_some_and(|column| column > 0);
        assert!(
            !text.lines().any(has_comment_after_code),
            "{path}: give each comment a line of its own"
        );
        assert!(text.starts_with("-- "), "{path} does not say what it does");
        let widest = text.lines().map(str::len).max().unwrap_or_default();
        assert!(
            widest <= STATEMENT_WIDTH_MAX,
            "{path} has a line of {widest} characters: wrap it"
        );
    }
}
