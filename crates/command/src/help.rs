//! Writes the two lists of commands: the first dozen for `sealpost --help`, and all, by task, for `sealpost help`.

use core::fmt::Write as _;

use clap::Command;
use clap::builder::Styles;

use super::forms::{self, Form, GROUPS};
use sealpost::operate::wording::MANUAL;

/// The commands that a team needs first.
const FIRST: [(&str, &[&str]); 2] = [
    ("Set up", &["init", "dev", "deploy", "check", "token", "backup"]),
    (
        "Operate",
        &["status", "find", "explain", "send-again", "pause", "lift-pause"],
    ),
];

/// Replaces clap's flat list of subcommands with the first dozen.
pub(super) fn with_first_commands(command: Command) -> Command {
    let mut lists = String::new();
    for (heading, names) in FIRST {
        let first_form = |name: &&str| forms::all().find(|form| form.words() == *name);
        let forms = Vec::from_iter(names.iter().filter_map(first_form));
        lists += &list(command.get_styles(), heading, &forms);
    }
    with_lists(command, &(lists + "\nRun `sealpost help` for all commands."))
}

/// Replaces it with every form of every command.
pub(super) fn with_all_commands(command: Command) -> Command {
    let group = |(heading, forms): &(&str, &[Form])| list(command.get_styles(), heading, &Vec::from_iter(*forms));
    let lists = String::from_iter(GROUPS.iter().map(group));
    with_lists(command, &lists)
}

fn list(styles: &Styles, heading: &str, forms: &[&Form]) -> String {
    // `{header}` turns a terminal style on, and `{header:#}` resets it.
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let width = forms.iter().map(|form| form.usage.len()).max().unwrap_or_default();
    let mut text = format!("\n{header}{heading}:{header:#}\n");
    for Form { usage, summary, .. } in forms {
        // Writing to a `String` cannot fail.
        let _ = writeln!(text, "  {literal}{usage:width$}{literal:#}  {summary}");
    }
    text
}

fn with_lists(command: Command, lists: &str) -> Command {
    let header = command.get_styles().get_header();
    let template = format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n{lists}\n\
        Run `sealpost <COMMAND> --help` for a command's details and arguments.\n\
        To operate your deployment in place of the local stack, add --env production.\n\
        The manual is in {MANUAL}/; begin with guide/README.md.\n\n\
        {header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command_line::command;

    const TERMINAL_COLUMNS: usize = 80;
    const COMMANDS_MAX: usize = 36;

    /// The first word of each line that lists a command.
    fn listed(mut command: Command) -> Vec<String> {
        let help = command.render_help().to_string();
        for line in help.lines() {
            assert!(line.chars().count() <= TERMINAL_COLUMNS, "{line}");
        }
        assert!(help.contains("sealpost/docs/") && help.contains("--version") && help.contains("Exit codes:"));
        let lines = help.lines().filter_map(|line| line.strip_prefix("  "));
        let words = lines.filter(|line| line.starts_with(char::is_lowercase));
        Vec::from_iter(words.map(|line| line.split(' ').next().unwrap().to_owned()))
    }

    #[test]
    fn the_short_help_lists_a_dozen_commands_and_names_the_long_one() {
        let mut command = command(|_| None);
        assert!(command.render_help().to_string().contains("`sealpost help` for all"));
        assert_eq!(listed(command).len(), 12);
    }

    #[test]
    fn the_long_help_lists_every_command_and_they_are_few() {
        let mut command = command(|_| None);
        let mut names = Vec::from_iter(command.get_subcommands().map(|verb| verb.get_name().to_owned()));
        let mut listed = listed(with_all_commands(command.clone()));
        listed.dedup();
        listed.sort();
        names.sort();
        assert_eq!(listed, names);
        // This adds clap's own `help`.
        command.build();
        assert!(command.get_subcommands().count() <= COMMANDS_MAX);
    }
}
