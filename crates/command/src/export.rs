//! The arguments of `sealpost suppressions --file`, which `npm/suppress/export.ts` carries out.

use clap::Arg;

use super::args::option;
use super::command_line::WATCH;

/// The arguments of the list of hashes, which `--file` replaces.
const OF_THE_LIST: [&str; 4] = ["all", "limit", "after", WATCH];

/// `file` is the name of the option `--file`.
pub(super) fn arguments(file: &'static str) -> [Arg; 3] {
    let help = "As an admin, write those of this file's addresses that are suppressed, as CSV for suppress --file";
    let output = option(
        "output",
        "FILE",
        "Save the CSV as this new file, instead of printing it",
    );
    let note = option(
        "note",
        "NOTE",
        "Your reason, for the operator log; include no personal data",
    );
    [
        option(file, "FILE", help),
        output.short('o').requires(file),
        note.requires(file),
    ]
    .map(|argument| argument.conflicts_with_all(OF_THE_LIST))
}
