//! The words of the command line, made from the catalogue: whoever adds an operation there has a verb here.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use jiff::Timestamp;
use serde_json::{Map, Value};

use super::exit::EXIT_CODES;
use super::tools::{TOKEN, URL, tools};
use super::values;
use sealpost::mail::time::Millis;
use sealpost::operate::catalogue::{Argument, ArgumentType, Effect, Need, OPERATIONS, Operation};

/// The command's own name.
pub(super) const NAME: &str = "sealpost";
pub(super) const JSON: &str = "json";
pub(super) const DRY: &str = "dry-run";
pub(super) const YES: &str = "yes";
pub(super) const CONFIG: &str = "config";
pub(super) const ENV: &str = "env";
const WATCH: &str = "watch";
/// The operation whose answers can be verified, and the word that asks for it.
const AUDIT: &str = "audit";
const VERIFY: &str = "verify";
const SINCE: &str = "since";

/// All words of the command. `variable` reads the environment: what stands there is the default of the argument that names it.
pub(super) fn command(variable: impl Fn(&str) -> Option<String>) -> Command {
    let known = |argument: Arg| {
        let named = argument.get_env().and_then(|name| variable(name.to_str()?));
        match named.filter(|value| !value.is_empty()) {
            Some(value) => argument.default_value(value).hide_default_value(true).required(false),
            None => argument,
        }
    };
    let verbs = tools().into_iter().chain(OPERATIONS.iter().map(verb));
    Command::new(NAME)
        .version(env!("CARGO_PKG_VERSION"))
        .about(env!("CARGO_PKG_DESCRIPTION"))
        .after_help(EXIT_CODES)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(verbs.map(|verb| verb.mut_args(known)))
}

fn verb(operation: &'static Operation) -> Command {
    let mut command = Command::new(spelled(operation.name))
        .about(operation.about.trim_end_matches('.'))
        .after_help(EXIT_CODES)
        .arg(
            Arg::new(URL)
                .long(URL)
                .value_name("URL")
                .env("SEALPOST_URL")
                .help("Address of the Worker [default: http://127.0.0.1:8787]"),
        )
        .arg(
            Arg::new(TOKEN)
                .long(TOKEN)
                .value_name("TOKEN")
                .env("SEALPOST_OPERATOR_TOKEN")
                .hide_env_values(true)
                .help("Operator token; better in the environment or in the file than here"),
        )
        .arg(
            Arg::new(CONFIG)
                .long(CONFIG)
                .env("SEALPOST_CONFIG")
                .value_name("FILE")
                .help("TOML file with url and token [default: ~/.config/sealpost/config.toml]"),
        )
        .arg(
            Arg::new(ENV)
                .long(ENV)
                .value_name("ENVIRONMENT")
                .help("Ask what `sealpost deploy` deployed from this folder, such as production or staging; outranks url and token"),
        )
        .arg(
            Arg::new(JSON)
                .long(JSON)
                .action(ArgAction::SetTrue)
                .help("Print what the Worker answered, as JSON"),
        );
    for argument in operation.arguments {
        command = command.arg(word(operation, argument));
    }
    if operation.name == AUDIT {
        command = command
            .arg(
                Arg::new(VERIFY)
                    .value_parser([VERIFY])
                    .help("Follow the chain through the whole log, and say where it breaks"),
            )
            .arg(
                Arg::new(SINCE)
                    .long(SINCE)
                    .value_name("LINK")
                    .requires(VERIFY)
                    .help("The last link of an earlier time: the log must still have it"),
            );
    }
    let yes = Arg::new(YES).long(YES).short('y').action(ArgAction::SetTrue);
    match operation.effect {
        // It asks nothing, but who is used to orders that do need not know that. Each look is a line in the log: no watching.
        Effect::Reveals => command.arg(yes.hide(true)),
        Effect::Changes => command
            .arg(
                Arg::new(DRY)
                    .long(DRY)
                    .action(ArgAction::SetTrue)
                    .conflicts_with(YES)
                    .help("Judge and count everything, and keep nothing"),
            )
            .arg(yes.help("Do it without asking")),
        Effect::Reads => command.arg(
            Arg::new(WATCH)
                .long(WATCH)
                .value_name("SECONDS")
                .num_args(0..=1)
                .default_missing_value("2")
                .value_parser(value_parser!(u64).range(1..=3_600))
                .help("Ask again and again until Ctrl-C"),
        ),
    }
}

/// A name as it is typed: words with hyphens.
fn spelled(name: &str) -> String {
    let mut spelled = String::new();
    for letter in name.chars() {
        match letter {
            '_' => spelled.push('-'),
            'A'..='Z' => {
                spelled.push('-');
                spelled.push(letter.to_ascii_lowercase());
            }
            _ => spelled.push(letter),
        }
    }
    spelled
}

fn word(operation: &'static Operation, argument: &'static Argument) -> Arg {
    let word = Arg::new(argument.name)
        .help(values::help(argument))
        .value_name(spelled(argument.name).to_uppercase());
    let word = match argument.need {
        Need::Required => word.required(true),
        Need::Optional => word,
        Need::Default(text) => word.default_value(text),
    };
    // What names the one thing that is meant stands by itself; everything else says what it is.
    let word = if argument.is_in(operation.path) && argument.need == Need::Required {
        word
    } else {
        word.long(spelled(argument.name))
    };
    match argument.kind {
        ArgumentType::Text | ArgumentType::Time => word,
        ArgumentType::Number(least, most) => word.value_parser(value_parser!(i64).range(least..=most)),
        ArgumentType::Flag => word.action(ArgAction::SetTrue),
        ArgumentType::Word(words) => word.value_parser(PossibleValuesParser::new(words)),
        ArgumentType::Texts(_) => word.num_args(1..).action(ArgAction::Append),
    }
}

/// The words as the operation's arguments.
pub(super) fn arguments(operation: &Operation, words: &ArgMatches, now: Millis) -> anyhow::Result<Map<String, Value>> {
    let now = Timestamp::from_millisecond(now.get())?;
    let mut arguments = Map::new();
    for argument in operation.arguments {
        let value = match argument.kind {
            ArgumentType::Text | ArgumentType::Word(_) => {
                words.get_one::<String>(argument.name).cloned().map(Value::from)
            }
            ArgumentType::Time => {
                let typed = words.get_one::<String>(argument.name);
                typed.map(|typed| values::time(argument, typed, now).into())
            }
            ArgumentType::Number(_, _) => words.get_one::<i64>(argument.name).copied().map(Value::from),
            ArgumentType::Flag => words.get_flag(argument.name).then_some(Value::Bool(true)),
            ArgumentType::Texts(most) => match words.get_many::<String>(argument.name).map(values::texts) {
                Some(texts) if texts.len() > most => {
                    return Err(anyhow::anyhow!("--{} takes at most {most}", spelled(argument.name)));
                }
                Some(texts) => Some(texts.into()),
                None => None,
            },
        };
        if let Some(value) = value {
            arguments.insert(argument.name.to_owned(), value);
        }
    }
    Ok(arguments)
}

/// Whether the log shall be verified.
pub(super) fn verifies(operation: &Operation, words: &ArgMatches) -> bool {
    operation.name == AUDIT && words.get_one::<String>(VERIFY).is_some()
}

/// The link that the log must still have.
pub(super) fn noted(words: &ArgMatches) -> Option<&str> {
    words.get_one::<String>(SINCE).map(String::as_str)
}

/// Seconds between two looks, where it shall look again and again.
pub(super) fn watch(operation: &Operation, words: &ArgMatches) -> Option<u64> {
    if operation.effect != Effect::Reads {
        return None;
    }
    words.get_one::<u64>(WATCH).copied()
}

/// The operation that a verb names.
pub(super) fn operation(verb: &str) -> Option<&'static Operation> {
    Operation::named(&verb.replace('-', "_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_operation_has_a_verb_that_clap_accepts() {
        let command = command(|_| None);
        command.clone().debug_assert();
        let words = command
            .try_get_matches_from([
                "sealpost",
                "retry-dead",
                "--class",
                "pipeline",
                "--ids",
                "a,b",
                "--dry-run",
            ])
            .unwrap();
        let (verb, words) = words.subcommand().unwrap();
        let arguments = arguments(operation(verb).unwrap(), words, Millis::new(0)).unwrap();
        assert_eq!(
            Value::Object(arguments),
            serde_json::json!({ "queue": "main", "class": "pipeline", "ids": ["a", "b"] })
        );
    }

    #[test]
    fn ids_may_be_words_of_their_own() {
        let command = command(|_| None);
        let words = ["sealpost", "retry-dead", "--ids", "a", "b,c", "--yes"];
        let words = command.try_get_matches_from(words).unwrap();
        let (verb, words) = words.subcommand().unwrap();
        let arguments = arguments(operation(verb).unwrap(), words, Millis::new(0)).unwrap();
        assert_eq!(arguments.get("ids"), Some(&serde_json::json!(["a", "b", "c"])));
        assert!(words.get_flag(YES));
    }

    #[test]
    fn what_reveals_takes_a_yes_that_it_does_not_need() {
        let mut command = command(|_| None);
        let asked = |verb: &str| command.clone().try_get_matches_from(["sealpost", verb, "ntc_1", "-y"]);
        assert!(asked("reveal").is_ok());
        assert!(asked("explain").is_err());
        let help = command.find_subcommand_mut("reveal").unwrap().render_help().to_string();
        assert!(!help.contains("--yes"));
    }

    #[test]
    fn names_are_spelled_with_hyphens() {
        assert_eq!(spelled("retry_dead"), "retry-dead");
        assert_eq!(spelled("recordedUntil"), "recorded-until");
    }
}
