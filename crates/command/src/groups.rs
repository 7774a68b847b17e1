//! The command's help, with the verbs grouped by what a person wants to do. The argument parser only has one list for them.

use core::fmt::Write as _;

use clap::Command;

/// Each group's heading and verbs, in the order of the help.
const GROUPS: [(&str, &str); 9] = [
    ("Set up and deploy", "init dev build deploy check token migrate"),
    (
        "Find and read mails",
        "search find mails timeline explain intent message file reveal reveal-mails",
    ),
    ("Act on mails", "send-again cancel try-now purge"),
    (
        "Watch and pause sending",
        "alarms causes rates stats queues pauses pause lift-pause",
    ),
    (
        "Handle what needs a person",
        "dead-letters retry-dead unknown look-up resolve undelivered undelivered-events retry-events \
         parking parked replay-parked discard-parked discard-many",
    ),
    ("Recipients", "recipient suppressions suppress lift-suppression forget"),
    (
        "Check the records",
        "audit reconciliation differences accept-missing replays replay",
    ),
    ("Back up and move", "backup restore"),
    ("Tools", "database provider completions"),
];

/// Gives a command with all its verbs the grouped help.
pub(super) fn grouped(command: Command) -> Command {
    let styles = command.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let names = command.get_subcommands().map(|verb| verb.get_name().len());
    let width = names.max().unwrap_or_default();
    let mut template = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    // Writing to a `String` cannot fail.
    for (heading, verbs) in GROUPS {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        for verb in verbs.split(' ').filter_map(|name| command.find_subcommand(name)) {
            let (name, about) = (verb.get_name(), verb.get_about().cloned().unwrap_or_default());
            let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let _ = write!(
        template,
        "\nRun `sealpost <COMMAND> --help` to see what one takes.\n\n{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

#[cfg(test)]
mod tests {
    use crate::command_line::command;

    #[test]
    fn the_help_lists_each_verb_once_below_a_heading() {
        let mut command = command(|_| None);
        let shown = command.get_subcommands().filter(|verb| !verb.is_hide_set());
        let verbs: Vec<String> = shown.map(|verb| verb.get_name().into()).collect();
        let help = command.render_help().to_string();
        for verb in verbs {
            let lines = help.matches(&format!("\n  {verb}  ")).count();
            assert_eq!(lines, 1, "add {verb} to one of GROUPS");
        }
        assert!(help.contains("\nFind and read mails:\n  search  "), "{help}");
        assert!(help.contains("--version") && help.contains("Exit codes:"), "{help}");
    }
}
