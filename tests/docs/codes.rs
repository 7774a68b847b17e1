//! Generates the manual's tables of codes from the enums in `src/mail/codes/`. Also generates `codes.json`, from which
//! the contract tests learn which errors they must provoke.

use std::collections::BTreeMap;

use sealpost::mail::codes::provider::ProviderCode;
use sealpost::mail::codes::{Cause, CauseGroup, Codes, FieldCode, LogCode, RefusalCode};
use sealpost::mail::trouble::{Health, Post, Trouble};
use serde_json::json;

use crate::text::{assert_generated, read};

const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs";

/// Formats all codes of `C` as Markdown table rows. `middle` returns the optional cell between the codes and their
/// description.
fn rows<C: Codes>(middle: impl Fn(C) -> Option<String>) -> String {
    filtered_rows(|_| true, middle)
}

fn filtered_rows<C: Codes>(belongs: impl Fn(C) -> bool, middle: impl Fn(C) -> Option<String>) -> String {
    let row = |(text, codes): &(&str, &[C])| {
        let names: Vec<String> = codes.iter().map(|code| format!("`{}`", code.code())).collect();
        let cells = [Some(names.join(", ")), middle(codes[0]), Some(text.trim().to_owned())];
        format!("| {} |\n", cells.into_iter().flatten().collect::<Vec<_>>().join(" | "))
    };
    // Each entry of `ROWS` is a description with the codes that share it, so the first code represents its row.
    C::ROWS.iter().filter(|(_, codes)| belongs(codes[0])).map(row).collect()
}

/// Checks a page's generated tables. Each pair has a heading, and the expected rows of the first table below it.
fn assert_tables(name: &str, tables: &[(&str, String)]) {
    let path = format!("docs/{name}");
    let mut document = read(&path);
    for (heading, rows) in tables {
        let section = document.find(&format!("\n{heading}\n")).expect("the heading");
        let first = section + document[section..].find("---|\n").expect("a table") + "---|\n".len();
        let old = document[first..]
            .split_inclusive('\n')
            .take_while(|line| line.starts_with('|'));
        let end = first + old.map(str::len).sum::<usize>();
        // A link to this same page is shortened to its anchor.
        document.replace_range(first..end, &rows.replace(&format!("]({name}#"), "](#"));
    }
    assert_generated(&path, &document, RENEW);
}

#[test]
fn refusals_and_field_errors() {
    assert_tables(
        "errors.md",
        &[
            (
                "## Refused requests",
                rows(|code: RefusalCode| Some(code.status().to_string())),
            ),
            ("## Field errors", rows::<FieldCode>(|_| None)),
        ],
    );
}

fn trouble_cells(trouble: Trouble) -> Option<String> {
    let entry = trouble.entry();
    let health = match entry.health {
        Health::Fails => "Yes",
        Health::FailsForADay => "As a stall, for a day",
        Health::Passes => "No",
    };
    let post = match entry.post {
        Post::AtOnce => "Yes",
        Post::AfterTenMinutes => "After ten minutes",
        Post::Never => "No",
    };
    Some(format!("{} | {health} | {post}", entry.title))
}

#[test]
fn health_problems_and_log_lines_are_documented() {
    // People look a code up there. Troubles that share one stay in the catalogue's order.
    let troubles = rows(trouble_cells);
    let mut sorted = Vec::from_iter(troubles.split_inclusive('\n'));
    sorted.sort_by_key(|row| row.split('`').nth(1));
    assert_tables("monitoring.md", &[("## Troubles", sorted.concat())]);
    let lines = rows(|code: LogCode| Some(code.levels().to_owned()));
    assert_tables("log.md", &[("## Log lines", lines)]);
}

#[test]
fn causes() {
    let rows_of_group = |group| filtered_rows(|cause: Cause| cause.group() == group, |_| None);
    assert_tables(
        "states.md",
        &[
            ("## Causes", rows_of_group(CauseGroup::General)),
            ("### Codes of unreadable emails", rows_of_group(CauseGroup::Unreadable)),
            (
                "### Codes of attempts",
                rows_of_group(CauseGroup::Attempt) + &rows::<ProviderCode>(|_| None),
            ),
        ],
    );
}

#[test]
fn the_contract_tests_know_every_code() {
    let statuses = RefusalCode::ALL.iter().map(|code| (code.as_str(), code.status()));
    let codes = json!({ "refusals": statuses.collect::<BTreeMap<_, _>>(), "fields": FieldCode::ALL.as_slice() });
    assert_generated("tests/docs/codes.json", &format!("{codes:#}\n"), RENEW);
}
