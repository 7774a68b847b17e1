//! Checks that `docs/states.md` explains every state of a mail, and that its diagram shows only transitions that exist.

use std::collections::BTreeSet;

use sealpost::mail::status::Status;
use sealpost_testkit::state_changes::{ALL, StateChange};

use crate::text::{read, table};

#[test]
fn every_state_is_explained_and_the_diagram_draws_real_changes() {
    let document = read("docs/states.md");
    let explained: BTreeSet<String> = table(&document, "## States")
        .iter()
        .map(|row| row[0].trim_matches('`').to_owned())
        .collect();
    let all: BTreeSet<String> = Status::ALL.iter().map(|status| status.as_str().to_owned()).collect();
    assert_eq!(explained, all);
    // The page's first code block is the Mermaid diagram.
    let diagram = document.split("```").nth(1).unwrap();
    let drawn: Vec<(&str, &str)> = diagram
        .lines()
        .filter_map(|line| line.trim().split_once(" --> "))
        .collect();
    // Guards against a change of syntax that would leave nothing to check.
    assert!(drawn.len() > 10);
    for (from, to) in drawn {
        // The diagram's start marker parses to `None`. It matches a change without source states, which creates a mail.
        let from = Status::of(from);
        let is_real = |change: &&StateChange| {
            Status::of(to) == Some(change.to) && from.map_or(change.from.is_empty(), |from| change.from.contains(&from))
        };
        assert!(ALL.iter().any(|change| is_real(&change)), "{from:?} --> {to}");
    }
    for status in &all {
        assert!(diagram.contains(status.as_str()), "{status} is not in the diagram");
    }
}
