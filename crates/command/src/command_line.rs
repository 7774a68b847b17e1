//! Defines the arguments of `sealpost` with clap.
//!
//! Most subcommands (*verbs*) are generated from their forms in `forms.rs`, with the arguments from the catalogue, the
//! Worker's list of everything that operators can do. The others, such as `init` and `deploy`, come from `tools.rs`.

use core::fmt::Write as _;

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, ArgGroup, ArgMatches, Command, value_parser};

use super::args::{flag, option};
use super::exit::EXIT_CODES;
use super::forms::{self, Form};
use super::help::with_first_commands;
use super::tools::tools;
use super::{audit, export, file, restored, settings, values};
use sealpost::operate::catalogue::{Argument, ArgumentType, Effect, Need, Operation};

/// The command's own name.
pub(super) const NAME: &str = "sealpost";
pub(super) const JSON: &str = "json";
pub(super) const DRY: &str = "dry-run";
pub(super) const YES: &str = "yes";
pub(super) const WATCH: &str = "watch";
/// The subcommands that accept `--file`, a list of addresses to look up, to suppress or to allow again.
pub(super) const SUPPRESSIONS: &str = "suppressions";
pub(super) const SUPPRESS: &str = "suppress";
pub(super) const LIFT: &str = "lift-suppression";
const LIST_FILE: &str = "file";
/// The argument that holds a search query.
pub(super) const SEARCH_TEXT: &str = "q";

/// Builds the whole command. `variable` looks up an environment variable; if an argument's variable is set, its value
/// becomes the argument's default.
pub(super) fn command(variable: impl Fn(&str) -> Option<String>) -> Command {
    let mut command = Command::new(NAME)
        .version(env!("CARGO_PKG_VERSION"))
        .about("An email outbox for apps on Cloudflare.")
        .after_help(EXIT_CODES)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(tools());
    for words in forms::all().map(Form::words) {
        command = match words.split_once(' ') {
            None if command.find_subcommand(&words).is_none() => command.subcommand(verb(&words)),
            None => command,
            Some((first, second)) => command.mut_subcommand(first, |parent| match parent.find_subcommand(second) {
                Some(_) => parent,
                // The second word would not see an `--env` that stands before it.
                None => parent.args_conflicts_with_subcommands(true).subcommand(verb(&words)),
            }),
        };
    }
    with_first_commands(with_env_defaults(command, &variable))
}

fn with_env_defaults(command: Command, variable: &impl Fn(&str) -> Option<String>) -> Command {
    let with_default = |argument: Arg| match argument.get_env().and_then(|name| variable(name.to_str()?)) {
        Some(value) => argument.default_value(value).hide_default_value(true).required(false),
        None => argument,
    };
    command
        .mut_args(with_default)
        .mut_subcommands(|verb| with_env_defaults(verb, variable))
}

/// The words of the chosen subcommand, such as `token add`, and its arguments.
pub(super) fn subcommand(mut matches: &ArgMatches) -> (String, &ArgMatches) {
    let mut words = Vec::new();
    while let Some((word, inner)) = matches.subcommand() {
        words.push(word);
        matches = inner;
    }
    (words.join(" "), matches)
}

/// The arguments that a subcommand takes from the catalogue, each with the first operation that has it.
pub(super) fn shared_arguments(words: &str) -> Vec<(&'static Operation, &'static Argument)> {
    let mut shared: Vec<(&Operation, &Argument)> = Vec::new();
    // `audit verify` reads all pages by itself.
    for (_, operation) in forms::of(words).into_iter().filter(|_| words != audit::VERIFY) {
        for argument in operation.arguments {
            let is_new = shared.iter().all(|(_, other)| other.name != argument.name);
            if is_new && !forms::is_only_meant(words, argument.name) {
                shared.push((operation, argument));
            }
        }
    }
    shared
}

/// Builds the subcommand with these words: the arguments of all its forms, plus the options that only the command has.
fn verb(words: &str) -> Command {
    let forms = forms::of(words);
    let mut command = described(
        Command::new(words.rsplit(' ').next().unwrap_or(words).to_owned()),
        &forms,
    )
    .args(settings::arguments())
    .arg(flag(JSON, "Print the Worker's response as JSON"));
    for (operation, argument) in shared_arguments(words) {
        let is_needed = |other: &Argument| other.name == argument.name && other.need == Need::Required;
        let all_need_it = forms.iter().all(|(_, other)| other.arguments.iter().any(is_needed));
        command = command.arg(arg(operation, argument).required(all_need_it));
    }
    for (form, _) in &forms {
        command = command.args(form.flags().map(|name| flag(name, form.summary)));
    }
    let has = |effect| forms.iter().any(|(_, operation)| operation.effect == effect);
    let yes = Arg::new(YES).long(YES).short('y').action(ArgAction::SetTrue);
    command = with_special_arguments(words, command);
    if has(Effect::Changes) {
        command = command
            .arg(flag(DRY, "Show what would change, and change nothing").conflicts_with(YES))
            .arg(yes.help("Do it without asking"));
    } else if has(Effect::Reveals) {
        // An operation that shows personal data never prompts, but accepts `--yes` because users add it out of habit.
        // It has no `--watch`, because each call is written to the operator log.
        command = command.arg(yes.hide(true));
    }
    if has(Effect::Reads) {
        command = command.arg(
            option(WATCH, "SECONDS", "Ask again and again until Ctrl-C")
                .num_args(0..=1)
                .default_missing_value("2")
                .value_parser(value_parser!(u64).range(1..=3_600)),
        );
    }
    command
}

/// Says what each of a subcommand's forms does, and which role it needs.
fn described(command: Command, forms: &[(&Form, &Operation)]) -> Command {
    let (about, roles) = match forms {
        [] => return command,
        [(_, operation)] => (
            operation.about.trim_end_matches('.'),
            format!("Lowest role that may do this: {}\n", operation.role.as_str()),
        ),
        [(first, _), ..] => {
            let mut lines = "Forms, each with the lowest role that may use it:\n".to_owned();
            for (form, _) in forms {
                let role = form.role().unwrap_or_default();
                // Writing to a `String` cannot fail.
                let _ = writeln!(lines, "  {} ({role})\n      {}", form.usage, form.summary);
            }
            (first.summary, lines)
        }
    };
    command.about(about).after_help(format!("{roles}\n{EXIT_CODES}"))
}

/// Adds the arguments and rules that belong to a single subcommand.
fn with_special_arguments(words: &str, command: Command) -> Command {
    match words {
        audit::VERIFY => audit::with_arguments(command),
        "message" => command.arg(file::output()),
        "find" => command.mut_arg(SEARCH_TEXT, |text| {
            let help = "Words that must all occur, an address, an id or a key; or just a state as in --state, or the list waiting, sent or unreached";
            text.value_name("WORDS").num_args(1..).help(help)
        }),
        "explain" => command.mut_arg("id", |id| {
            let help = "An email's id, or a recipient's address or hash";
            id.value_name("ID|ADDRESS").required(true).help(help)
        }),
        "forget" => command.group(
            ArgGroup::new("person")
                .args(["address", "recipientHash"])
                .required(true),
        ),
        "unknown resolve" => restored::with_arguments(command),
        SUPPRESSIONS => command.args(export::arguments(LIST_FILE)),
        SUPPRESS => {
            let help = "Import a provider's export or a list of up to 1,000,000 addresses; --reason is for lines that give none";
            command.arg(option(LIST_FILE, "FILE", help).conflicts_with_all(["address", "recipientHash", "until"]))
        }
        LIFT => {
            let not_for_files = ["address", "recipientHash", "createdAt", "bouncedFrom", "bouncedUntil", "domain", "after"];
            let command = command.mut_arg("after", |after| after.hide(true));
            command.args([
                option(
                    LIST_FILE,
                    "FILE",
                    "As an admin, take back the import of this file; give the same --reason and --family as then",
                )
                .conflicts_with_all(not_for_files),
                option("reason", "REASON", "The --reason of the import")
                    .requires(LIST_FILE)
                    .conflicts_with_all(not_for_files)
                    .value_parser(["bounced", "complained", "unsubscribed", "manual"]),
                option("import-id", "ID", "The import's id, if the file no longer finds it")
                    .requires(LIST_FILE)
                    .conflicts_with_all(not_for_files),
            ])
        }
        _ => command,
    }
}

pub(super) fn kebab_case(name: &str) -> String {
    let mut kebab_case = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() {
            kebab_case.push('-');
        }
        kebab_case.push(letter.to_ascii_lowercase());
    }
    kebab_case.replace('_', "-")
}

/// The text of a search is positional, and so is a required argument that is part of the operation's URL path, such as a
/// mail's id. All others are options.
pub(super) fn is_positional(operation: &Operation, argument: &Argument) -> bool {
    argument.name == SEARCH_TEXT || (argument.is_in(operation.path) && argument.need == Need::Required)
}

fn arg(operation: &'static Operation, argument: &'static Argument) -> Arg {
    let arg = Arg::new(argument.name)
        .help(values::help(argument))
        .value_name(kebab_case(argument.name).to_uppercase());
    let arg = match argument.need {
        Need::Required | Need::Optional => arg,
        Need::Default(text) => arg.default_value(text),
    };
    let arg = if is_positional(operation, argument) {
        arg
    } else {
        arg.long(kebab_case(argument.name))
    };
    match argument.kind {
        ArgumentType::Text | ArgumentType::Time => arg,
        ArgumentType::Number(least, most) => arg.value_parser(value_parser!(i64).range(least..=most)),
        ArgumentType::Flag => arg.action(ArgAction::SetTrue),
        ArgumentType::Word(choices) => arg.value_parser(PossibleValuesParser::new(choices)),
        ArgumentType::Texts(_) => arg.num_args(1..).action(ArgAction::Append),
    }
}

/// Whether `--file` was given with a list of suppressions. That case is left to the Node.js program that runs this
/// crate as Wasm.
pub(super) fn has_suppression_file(verb: &str, matches: &ArgMatches) -> bool {
    matches!(verb, SUPPRESSIONS | SUPPRESS | LIFT) && matches.contains_id(LIST_FILE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clap_accepts_every_subcommand() {
        command(|_| None).debug_assert();
    }

    #[test]
    fn message_accepts_a_hidden_yes_flag() {
        let mut command = command(|_| None);
        let parse_with_yes = |verb: &str| command.clone().try_get_matches_from(["sealpost", verb, "ntc_1", "-y"]);
        assert!(parse_with_yes("message").is_ok());
        assert!(parse_with_yes("explain").is_err());
        let help = command
            .find_subcommand_mut("message")
            .unwrap()
            .render_help()
            .to_string();
        assert!(!help.contains("--yes"));
    }

    #[test]
    fn names_are_spelled_with_hyphens() {
        assert_eq!(kebab_case("retry_dead"), "retry-dead");
        assert_eq!(kebab_case("recordedUntil"), "recorded-until");
    }
}
