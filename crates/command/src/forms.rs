//! The one table from the command's words to the Worker's operations. The subcommands, the help, the next steps and
//! `docs/commands.md` are all derived from it.
//!
//! A *form* is one use of a command. Forms that begin with the same words share a subcommand, which takes the arguments
//! of all their operations. What is typed then chooses among them.

use serde_json::{Map, Value};

use sealpost::config::Role;
use sealpost::mail::status::STATES;
use sealpost::operate::catalogue::Operation;

/// One line of the help.
#[derive(Debug)]
pub struct Form {
    /// The subcommand's words in lower case, and then what sets this form apart.
    pub usage: &'static str,
    /// It fits one line. The subcommand's own help has the full description.
    pub summary: &'static str,
    operation: &'static str,
    /// Any of these arguments chooses it. One that its operation lacks is a flag that does nothing else.
    pub(super) chosen_by: &'static [&'static str],
}

/// A form that runs no operation. `tools.rs` declares its subcommand.
const fn tool(usage: &'static str, summary: &'static str) -> Form {
    runs(usage, "", summary)
}

const fn runs(usage: &'static str, operation: &'static str, summary: &'static str) -> Form {
    Form {
        usage,
        summary,
        operation,
        chosen_by: &[],
    }
}

/// Each heading with its forms, everyday ones first.
///
/// A "key" is the value by which an app's requests are deduplicated. A "closed" database is locked against writes.
#[rustfmt::skip]
pub const GROUPS: &[(&str, &[Form])] = &[
    ("Develop and deploy", &[
        tool("init", "Creates a project in this folder"),
        tool("dev", "Runs the project locally, with an inbox and a preview"),
        tool("dev database", "Runs only the local database server"),
        tool("dev provider", "Runs only the local mock provider and its inbox"),
        tool("build", "Checks families and templates, and builds the Worker"),
        tool("deploy", "Deploys the project to Cloudflare"),
        tool("check", "Sends a test email through a deployment"),
        tool("token", "Adds, lists and removes tokens of apps and operators"),
        runs("token list --json", "tokens", "Lists the tokens for a script").with(&["json"]),
        tool("completions SHELL", "Prints a completion script for your shell"),
    ]),
    ("Monitor sending", &[
        runs("status", "causes", "Says whether anything is wrong, and what to do"),
        runs("status --pauses", "pauses", "Lists the current pauses and their reasons").with(&["pauses"]),
        runs("dismiss ALARM", "dismiss", "Ends an alarm whose cause you have fixed"),
        runs("rates", "rates", "Counts deliveries, bounces and complaints by day"),
        runs("stats", "stats", "Counts a queue's emails by state"),
        runs("queues", "queues", "Lists the queues and their settings"),
    ]),
    ("Find emails", &[
        runs("find WORDS", "find", "Finds emails by address, name, subject, id or key").with(&["q"]),
        runs("find STATE", "search", "Lists emails in a state such as bounced, or else all"),
        runs("find LIST", "mails", "Lists the waiting, sent or unreached emails")
            .with(&["which", "cause", "fault", "settledFrom", "settledUntil"]),
        runs("find WORDS --exact", "search", "Finds only a whole address, id or key, with no scan").with(&["exact"]),
    ]),
    ("Look at an email or a person", &[
        runs("explain ID", "explain", "Says whether an email arrived, and what you can do"),
        runs("explain ADDRESS", "recipient", "Shows a person's suppressions and recent emails")
            .with(&["address", "recipientHash"]),
        runs("explain ID --timeline", "timeline", "Tells what has happened to it, in plain words").with(&["timeline"]),
        runs("explain ID --record", "intent", "Shows its full record: attempts, states and events").with(&["record"]),
        runs("message ID", "message", "Shows an email's content, with one-time codes hidden"),
        runs("message ID --position N", "file", "Downloads one of its attachments").with(&["position"]),
        runs("message ID --recipients", "reveal", "Shows only its recipients").with(&["recipients"]),
        runs("message --ids IDS", "reveal_mails", "Shows recipients and subjects of up to 100 emails").with(&["ids"]),
    ]),
    ("Retry or resend", &[
        runs("send-again ID", "send_again", "Sends a new copy of a finished email"),
        runs("try-now", "try_now", "Retries waiting emails now, skipping their backoff"),
        runs("tick", "tick", "Runs the relay once, if the cron trigger has stopped"),
        runs("dead-letters", "dead_letters", "Lists dead letters: emails that are no longer retried"),
        runs("retry-dead", "retry_dead", "Gives dead letters a new set of attempts"),
    ]),
    ("Cancel or pause", &[
        runs("cancel ID", "cancel", "Cancels one email"),
        runs("purge", "purge", "Cancels many waiting emails or dead letters"),
        runs("pause", "pause", "Pauses one family of email, or all sending"),
        runs("lift-pause SCOPE", "lift_pause", "Ends a pause"),
    ]),
    ("Manage recipients", &[
        runs("suppress", "suppress", "Stops email to an address or a list"),
        runs("suppressions", "suppressions", "Lists or exports suppressed recipients"),
        runs("lift-suppression", "lift_suppression", "Allows email again, or undoes an import"),
        runs("lift-suppression --bounced-from TIME", "lift_bounces", "Lifts what bounces have suppressed")
            .with(&["bouncedFrom"]),
        runs("forget", "forget", "Erases one person's personal data"),
    ]),
    ("Resolve unknown outcomes", &[
        runs("unknown", "unknown", "Lists emails that may or may not have been sent"),
        runs("unknown look-up ID", "look_up", "Asks the provider whether one of them was sent"),
        runs("unknown resolve ID", "resolve", "Records your verdict: sent, not sent or send again"),
    ]),
    ("Handle events and quarantined input", &[
        runs("events", "undelivered_events", "Lists events that your webhook has not accepted"),
        runs("events retry", "retry_events", "Sends those events to your webhook again"),
        runs("quarantine", "parking", "Lists input that could not be read"),
        runs("quarantine show HASH", "parked", "Shows a quarantined input with its body"),
        runs("quarantine replay HASH", "replay_parked", "Processes a quarantined input again"),
        runs("quarantine discard HASH", "discard_parked", "Discards a quarantined input for good"),
        runs("quarantine discard --source S", "discard_many", "Discards many, by --source or --reason")
            .with(&["source", "reason"]),
    ]),
    ("Check the records", &[
        runs("audit", "audit", "Lists what operators have done"),
        runs("audit verify", "audit", "Checks that nobody has altered that log"),
        runs("audit reconciliation", "reconciliation", "Shows by day whether all emails are accounted for"),
        runs("audit reconciliation DAY", "differences", "Lists what one day's reconciliation found").with(&["day"]),
        runs("audit accept-missing DAY", "accept_missing", "Ends the alarm about one day's missing rows"),
        runs("audit undelivered", "undelivered", "Lists sent emails that have no final event"),
        runs("audit replays", "replays", "Lists the backlogs that your apps have replayed"),
        runs("audit replays BATCH", "replay", "Shows the result of one of them; sends nothing").with(&["batch"]),
    ]),
    ("Maintain the database", &[
        tool("backup", "Saves the database and attachments to a SQLite file"),
        tool("restore", "Loads a backup into an empty or closed database"),
        tool("migrate", "Updates the schema of a Turso or libSQL database"),
    ]),
];

/// All forms, in the order of the help.
pub(super) fn all() -> impl Iterator<Item = &'static Form> {
    GROUPS.iter().flat_map(|(_, forms)| *forms)
}

/// The forms of the subcommand with these words that run an operation, each with its operation.
pub(super) fn of(words: &str) -> Vec<(&'static Form, &'static Operation)> {
    let own = all().filter(|form| form.words() == words);
    Vec::from_iter(own.filter_map(|form| Some((form, form.operation()?))))
}

impl Form {
    const fn with(self, chosen_by: &'static [&'static str]) -> Self {
        Self { chosen_by, ..self }
    }

    /// The words of its subcommand, such as `unknown resolve`.
    pub fn words(&self) -> String {
        let is_word = |word: &&str| word.starts_with(|letter: char| letter.is_ascii_lowercase());
        Vec::from_iter(self.usage.split(' ').take_while(is_word)).join(" ")
    }

    /// The lowest role that may use it, if it runs an operation.
    pub fn role(&self) -> Option<&'static str> {
        // A viewer gets its mails from other lists; see `merged.rs`.
        let is_by_state = self.operation == "search" && self.chosen_by.is_empty();
        let role = if is_by_state {
            Role::Viewer
        } else {
            self.operation()?.role
        };
        Some(role.as_str())
    }

    /// `None` for a form such as `init`, which is no operation of the Worker.
    pub fn operation(&self) -> Option<&'static Operation> {
        Operation::named(self.operation)
    }

    /// The flags that only choose it.
    pub(super) fn flags(&self) -> impl Iterator<Item = &'static str> {
        let arguments = self.operation().map_or(&[][..], |operation| operation.arguments);
        let names = self.chosen_by.iter().copied();
        names.filter(move |name| arguments.iter().all(|argument| argument.name != *name))
    }
}

/// The lists of the operation `mails`. Two are states too, but the lists say more: when an email is due, and what became
/// of it after it was sent.
const LISTS: [&str; 3] = ["waiting", "sent", "unreached"];
/// The length of a recipient's hash, which no id has.
const HASH_DIGITS: usize = 64;

/// The argument that the text after `find` or `explain` stands for, with its value, unless it is plain words or an id.
fn meaning(words: &str, text: &str) -> Option<(&'static str, String)> {
    let code = text.to_ascii_lowercase().replace('-', "_");
    let is_hash = text.len() == HASH_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    match words {
        "find" if LISTS.contains(&&*code) => Some(("which", code)),
        "find" if STATES.contains(&&*code) => Some(("state", code)),
        "explain" if text.contains('@') => Some(("address", text.to_owned())),
        "explain" if is_hash => Some(("recipientHash", code)),
        _ => None,
    }
}

/// Whether an argument is typed only as that text, and has no option.
pub(super) fn is_only_meant(words: &str, name: &str) -> bool {
    matches!(
        (words, name),
        ("find", "which") | ("explain", "address" | "recipientHash")
    )
}

/// Renames the text after `find` or `explain` to what it means. With `--exact` or `--state`, a word is only a word.
pub(super) fn apply_meaning(words: &str, typed: &mut Map<String, Value>) {
    if typed.contains_key("exact") || typed.contains_key("state") {
        return;
    }
    for name in ["q", "id"] {
        if let Some((meant, value)) = typed.get(name).and_then(|text| meaning(words, text.as_str()?)) {
            typed.remove(name);
            // The list lacks these filters, and the state `waiting` has the same mails.
            let is_filtered = ["app", "recordedFrom", "recordedUntil"]
                .iter()
                .any(|name| typed.contains_key(*name));
            let meant = if value == "waiting" && is_filtered {
                "state"
            } else {
                meant
            };
            typed.insert(meant.to_owned(), value.into());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sealpost::operate::catalogue::OPERATIONS;

    #[test]
    fn every_operation_has_a_form() {
        // `status` adds the alarms to its answer, and `suppress` and `suppressions` run the others for `--file`.
        let without = OPERATIONS.iter().map(|operation| operation.name);
        assert_eq!(
            Vec::from_iter(without.filter(|name| all().all(|form| form.operation != *name))),
            ["alarms", "export_suppressions", "import_suppressions"]
        );
        for form in all().filter(|form| !form.operation.is_empty()) {
            assert!(form.operation().is_some(), "{form:?}");
        }
    }
}
