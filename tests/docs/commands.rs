//! Generates `docs/commands.md` from the list that `sealpost --help` prints. A command that calls one of the Worker's
//! admin operations is listed with the role that the operation needs.

use std::fmt::Write as _;

use sealpost::operate::catalogue::OPERATIONS;
use sealpost_command::GROUPS;

use crate::text::assert_generated;

const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs";

const INTRODUCTION: &str = "# Commands

This page is generated. `npx sealpost COMMAND --help` has a command's arguments, and `npx sealpost --help` the exit \
codes. [Operations](operations.md#the-command) says how to reach a deployment. The lowest [role](team.md#roles) for an \
operation is in brackets.
";

#[test]
fn the_page_lists_every_command() {
    let mut page = INTRODUCTION.to_owned();
    for (heading, commands) in GROUPS {
        writeln!(page, "\n## {heading}\n").unwrap();
        for (name, summary) in *commands {
            // Commands such as `init` are not operations of the Worker, so the catalogue has no role for them.
            let role = OPERATIONS
                .iter()
                .find(|operation| operation.name.replace('_', "-") == *name)
                .map(|operation| format!(" ({})", operation.role.as_str()))
                .unwrap_or_default();
            writeln!(page, "- `{name}`{role}: {summary}.").unwrap();
        }
    }
    assert_generated("docs/commands.md", &page, RENEW);
}
