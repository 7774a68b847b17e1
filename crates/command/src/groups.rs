//! Builds the help of `sealpost`, with its subcommands (*verbs*) grouped by task. clap alone would print one flat list.

use core::fmt::Write as _;

use clap::Command;

use sealpost::operate::wording::MANUAL;

/// The examples with which the help opens.
const FIRST_STEPS: [(&str, &str); 6] = [
    ("init", "Create a project"),
    ("dev", "Run it on this machine, with an inbox"),
    ("deploy", "Put it on Cloudflare"),
    ("find ada@example.com", "Did this person get their email?"),
    ("explain ID", "Why not, and what can I do?"),
    ("causes", "Is anything wrong?"),
];

/// Each group's heading and its verbs with their summaries, everyday ones first.
///
/// A summary fits one line and distinguishes the verb from similar ones; the verb's own help has the full description.
/// `docs/commands.md` is generated from this list.
///
/// A "key" is the value by which an app's requests are deduplicated. A "closed" database is locked against writes.
#[rustfmt::skip]
pub const GROUPS: &[(&str, &[(&str, &str)])] = &[
    ("Develop and deploy", &[
        ("init", "Creates a project in this folder"),
        ("dev", "Runs the project locally, with an inbox and a preview"),
        ("build", "Checks families and templates, and builds the Worker"),
        ("deploy", "Deploys the project to Cloudflare"),
        ("check", "Sends a test email through a deployment"),
        ("token", "Adds, lists and removes tokens of apps and operators"),
    ]),
    ("Find an email", &[
        ("find", "Searches by any part of an address, name or subject"),
        ("search", "Searches by exact address, id or key; shows no address"),
        ("mails", "Lists emails that are waiting, sent or failed"),
    ]),
    ("Look at an email", &[
        ("explain", "Says whether it arrived, why not, and what you can do"),
        ("timeline", "Tells what has happened to it, in plain words"),
        ("intent", "Shows its full record: attempts, states and events"),
        ("message", "Shows its content, with one-time codes hidden"),
        ("file", "Downloads one of its attachments"),
        ("reveal", "Shows its recipients"),
        ("reveal-mails", "Shows the recipients and subjects of up to 100 emails"),
    ]),
    ("Monitor sending", &[
        ("alarms", "Lists the alarms that are raised now"),
        ("dismiss", "Ends an alarm whose cause you have fixed"),
        ("causes", "Says whether anything is wrong, and what to do"),
        ("stats", "Counts a queue's emails by state"),
        ("rates", "Counts deliveries, bounces and complaints by day"),
        ("undelivered", "Lists sent emails with no final event from the provider"),
        ("queues", "Lists the queues and their settings"),
    ]),
    ("Retry or resend", &[
        ("send-again", "Sends a new copy of a finished email"),
        ("try-now", "Retries waiting emails now, skipping their backoff"),
        ("tick", "Runs the relay once, if the cron trigger has stopped"),
        ("dead-letters", "Lists dead letters: emails that are no longer retried"),
        ("retry-dead", "Gives dead letters a new set of attempts"),
    ]),
    ("Cancel or pause", &[
        ("cancel", "Cancels one email"),
        ("purge", "Cancels many waiting emails or dead letters"),
        ("pause", "Pauses one family of email, or all sending"),
        ("pauses", "Lists the current pauses and their reasons"),
        ("lift-pause", "Ends a pause"),
    ]),
    ("Manage recipients", &[
        ("recipient", "Shows one person's recent emails and suppressions"),
        ("suppress", "Stops email to an address, or to a list from a file"),
        ("suppressions", "Lists suppressed recipients, or exports them as CSV"),
        ("lift-suppression", "Allows email again, or undoes an import or bounces"),
        ("forget", "Erases one person's personal data"),
    ]),
    ("Resolve unknown outcomes", &[
        ("unknown", "Lists emails that may or may not have been sent"),
        ("look-up", "Asks the provider whether one of them was sent"),
        ("resolve", "Records your verdict: sent, not sent or send again"),
    ]),
    ("Redeliver events to your app", &[
        ("undelivered-events", "Lists events that your webhook has not accepted"),
        ("retry-events", "Sends those events to your webhook again"),
    ]),
    ("Handle quarantined input", &[
        ("parking", "Lists input that was quarantined as unreadable"),
        ("parked", "Shows one quarantined input with its body"),
        ("replay-parked", "Processes one quarantined input again"),
        ("discard-parked", "Discards one quarantined input"),
        ("discard-many", "Discards quarantined inputs by source or reason"),
    ]),
    ("Check the records", &[
        ("audit", "Lists or verifies the log of what operators did"),
        ("reconciliation", "Shows for each day whether all emails are accounted for"),
        ("differences", "Lists what one day's reconciliation found"),
        ("accept-missing", "Clears the alarm about one day's missing rows"),
        ("replays", "Lists the backlogs that your apps have replayed"),
        ("replay", "Shows the result of one replayed backlog; sends nothing"),
    ]),
    ("Maintain the database", &[
        ("backup", "Saves the database and attachments to a SQLite file"),
        ("restore", "Loads a backup into an empty or closed database"),
        ("migrate", "Updates the schema of a Turso or libSQL database"),
    ]),
    ("Other tools", &[
        ("completions", "Prints a completion script for your shell"),
        ("database", "Runs only the local database server"),
        ("provider", "Runs only the local mock provider and its inbox"),
    ]),
];

/// Replaces the flat list of verbs in the help of `command` with the grouped one.
pub(super) fn grouped(command: Command) -> Command {
    let styles = command.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let verbs = GROUPS.iter().flat_map(|(_, verbs)| *verbs);
    let width = verbs.map(|(name, _)| name.len()).max().unwrap_or_default();
    let mut template = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    // `{header}` turns a terminal style on, and `{header:#}` resets it. Writing to a `String` cannot fail.
    let _ = writeln!(template, "\n{header}Start here:{header:#}");
    let example_width = FIRST_STEPS
        .iter()
        .map(|(words, _)| words.len())
        .max()
        .unwrap_or_default();
    for (words, purpose) in FIRST_STEPS {
        let _ = writeln!(
            template,
            "  {literal}npx sealpost {words:example_width$}{literal:#}  {purpose}"
        );
    }
    let _ = writeln!(
        template,
        "\nThe last three ask the local stack; add --env production for your deployment.\nThe manual is in {MANUAL}/; begin with guide/README.md."
    );
    for (heading, verbs) in GROUPS {
        let _ = writeln!(template, "\n{header}{heading}:{header:#}");
        for (name, summary) in *verbs {
            let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {summary}");
        }
    }
    let _ = write!(
        template,
        "\nRun `sealpost <COMMAND> --help` for its details and arguments.\n\n{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

#[cfg(test)]
mod tests {
    use super::GROUPS;
    use crate::command_line::command;

    const TERMINAL_COLUMNS: usize = 80;

    #[test]
    fn the_help_lists_each_verb_once_below_a_heading() {
        let mut command = command(|_| None);
        let shown = command.get_subcommands().filter(|verb| !verb.is_hide_set());
        let verbs: Vec<String> = shown.map(|verb| verb.get_name().into()).collect();
        let help = command.render_help().to_string();
        for verb in &verbs {
            let lines = help.matches(&format!("\n  {verb}  ")).count();
            assert_eq!(lines, 1, "add {verb} to one of GROUPS");
        }
        for (name, _) in GROUPS.iter().flat_map(|(_, verbs)| *verbs) {
            assert!(verbs.iter().any(|verb| verb == name), "{name} is no verb");
        }
        assert!(help.contains("\nFind an email:\n  find  "), "{help}");
        let opening = help.split("Develop and deploy:").next().unwrap();
        assert!(
            opening.contains("npx sealpost init ") && opening.contains("sealpost/docs/"),
            "{help}"
        );
        assert!(help.contains("--version") && help.contains("Exit codes:"), "{help}");
    }

    #[test]
    fn the_help_fits_a_terminal() {
        for line in command(|_| None).render_help().to_string().lines() {
            assert!(line.chars().count() <= TERMINAL_COLUMNS, "{line}");
        }
    }
}
