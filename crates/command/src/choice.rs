//! Reads a subcommand's parsed arguments, and chooses the operation that they ask for among its forms.

use clap::ArgMatches;
use jiff::Timestamp;
use serde_json::{Map, Value};

use super::command_line::{SEARCH_TEXT, WATCH, is_positional, kebab_case, shared_arguments};
use super::forms::{self, Form};
use super::target::Unclear;
use super::{file, values};
use sealpost::mail::time::Millis;
use sealpost::operate::catalogue::{Argument, ArgumentType, Effect, Need, Operation};

/// It goes with every form that has it in its help, because the answer's further requests are logged with it.
const NOTE: &str = "note";

/// What a command line asks of the Worker.
pub(super) struct Choice {
    pub(super) operation: &'static Operation,
    /// What was typed, by the catalogue's names.
    pub(super) typed: Map<String, Value>,
}

impl Choice {
    /// The arguments of its operation.
    pub(super) fn arguments(&self) -> Map<String, Value> {
        let mut arguments = self.typed.clone();
        arguments.retain(|name, _| takes(self.operation, name));
        arguments
    }
}

/// `None` if these words and arguments run no operation.
///
/// # Errors
/// The arguments belong to different forms, or the chosen form lacks one.
pub(super) fn choose(words: &str, matches: &ArgMatches, now: Millis) -> anyhow::Result<Option<Choice>> {
    let (forms, now) = (forms::of(words), Timestamp::from_millisecond(now.get())?);
    let mut typed = Map::new();
    for (_, argument) in shared_arguments(words) {
        typed.extend(value(argument, matches, now)?.map(|value| (argument.name.to_owned(), value)));
    }
    let flags = forms.iter().flat_map(|(form, _)| form.flags());
    for name in flags.filter(|name| matches.get_flag(name)) {
        typed.insert(name.to_owned(), true.into());
    }
    forms::apply_meaning(words, &mut typed);

    // A later form is more specific than an earlier one.
    let is_chosen = |form: &Form| form.chosen_by.iter().any(|name| typed.contains_key(*name));
    let chosen = forms.iter().rfind(|(form, _)| is_chosen(form));
    let Some(&(form, operation)) = chosen.or_else(|| forms.iter().find(|(form, _)| form.chosen_by.is_empty())) else {
        return Ok(None);
    };
    // clap has checked a subcommand with only one form.
    if forms.len() > 1 {
        require_fit(form, operation, &typed, matches)?;
    }
    Ok(Some(Choice { operation, typed }))
}

/// Refuses an argument that the chosen form would ignore, and one that is missing.
fn require_fit(
    form: &Form,
    operation: &Operation,
    typed: &Map<String, Value>,
    matches: &ArgMatches,
) -> Result<(), Unclear> {
    let (usage, words) = (form.usage, form.words());
    let fits = |form: &Form, operation: &Operation, name: &str| match name {
        NOTE => true,
        WATCH => operation.effect == Effect::Reads,
        file::OUTPUT => operation.name == file::OPERATION,
        _ => takes(operation, name) || form.chosen_by.contains(&name),
    };
    let has = |name: &&str| matches.try_contains_id(name).unwrap_or_default();
    let options = [WATCH, file::OUTPUT].into_iter().filter(has);
    let mut given = typed.keys().map(String::as_str).chain(options);
    if let Some(name) = given.find(|name| !fits(form, operation, name)) {
        let mut others = forms::of(&words).into_iter();
        let other = others.find(|(form, operation)| fits(form, operation, name));
        let (form, operation) = other.unwrap_or((form, operation));
        let (name, other) = (shown(&words, operation, name), form.usage);
        return Err(Unclear(format!("{name} goes with `{other}`, and not with `{usage}`.")));
    }
    let is_missing = |argument: &&Argument| argument.need == Need::Required && !typed.contains_key(argument.name);
    match operation.arguments.iter().find(is_missing) {
        Some(argument) => Err(Unclear(format!(
            "`{usage}` needs {}. See `sealpost {words} --help`.",
            shown(&words, operation, argument.name)
        ))),
        None => Ok(()),
    }
}

fn takes(operation: &Operation, name: &str) -> bool {
    operation.arguments.iter().any(|argument| argument.name == name)
}

/// An argument's name as the help has it.
fn shown(words: &str, operation: &Operation, name: &str) -> String {
    let argument = operation.arguments.iter().find(|argument| argument.name == name);
    match name {
        SEARCH_TEXT => "WORDS".to_owned(),
        "which" if forms::is_only_meant(words, name) => "LIST".to_owned(),
        _ if forms::is_only_meant(words, name) => "ADDRESS".to_owned(),
        _ if argument.is_some_and(|argument| is_positional(operation, argument)) => name.to_uppercase(),
        _ => format!("--{}", kebab_case(name)),
    }
}

/// An argument's value, as the Worker takes it.
fn value(argument: &Argument, matches: &ArgMatches, now: Timestamp) -> anyhow::Result<Option<Value>> {
    let name = argument.name;
    Ok(match argument.kind {
        // Only a search has several words.
        ArgumentType::Text | ArgumentType::Word(_) => {
            let words = matches.get_many::<String>(name);
            words.map(|words| Vec::from_iter(words.map(String::as_str)).join(" ").into())
        }
        ArgumentType::Time => {
            let typed = matches.get_one::<String>(name);
            typed.map(|typed| values::time(argument, typed, now).into())
        }
        ArgumentType::Number(_, _) => matches.get_one::<i64>(name).copied().map(Value::from),
        ArgumentType::Flag => matches.get_flag(name).then_some(Value::Bool(true)),
        ArgumentType::Texts(most) => match matches.get_many::<String>(name).map(values::texts) {
            Some(texts) if texts.len() > most => anyhow::bail!("--{} takes at most {most}", kebab_case(name)),
            texts => texts.map(Value::from),
        },
    })
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::json;

    use super::*;
    use crate::command_line::{command, subcommand};

    /// The operation and the arguments that a command line sends, or why it is refused.
    pub(crate) fn chosen(line: &str) -> Result<(&'static str, Value), String> {
        let words = format!("sealpost {line}");
        let matches = command(|_| None).try_get_matches_from(words.split(' '));
        let matches = matches.map_err(|error| error.to_string())?;
        let (words, matches) = subcommand(&matches);
        let choice = choose(&words, matches, Millis::new(0)).map_err(|error| error.to_string())?;
        let choice = choice.ok_or("no operation")?;
        Ok((choice.operation.name, choice.arguments().into()))
    }

    #[test]
    fn every_form_reaches_its_operation_also_with_json() {
        for form in forms::all() {
            let Some(operation) = form.operation() else { continue };
            let mut line = form.usage.replace("STATE", "bounced").replace("LIST", "sent");
            line = line
                .replace("ADDRESS", "ada@example.com")
                .replace("position N", "position 0");
            let needed = match operation.name {
                "pause" => " --scope notice --until 2h --reason manual",
                "forget" => " --address ada@example.com",
                "resolve" => " --verdict not_sent --note why",
                "purge" | "discard_parked" | "discard_many" | "accept_missing" => " --note why",
                _ => "",
            };
            let line = format!("{}{needed} --json", line.trim_end_matches(" --json"));
            assert_eq!(chosen(&line).map(|(name, _)| name), Ok(operation.name), "{line}");
        }
        assert_eq!(chosen("token list"), Err("no operation".to_owned()));
    }

    #[test]
    fn the_text_after_find_and_explain_chooses_the_operation() {
        let hash = "ab".repeat(32);
        for (line, operation, arguments) in [
            ("find ada report", "find", json!({ "q": "ada report" })),
            ("find payment failed", "find", json!({ "q": "payment failed" })),
            (
                "find sent --state failed",
                "find",
                json!({ "q": "sent", "state": "failed" }),
            ),
            ("find failed --exact", "search", json!({ "q": "failed" })),
            (
                "find Dead-Letter --note why",
                "search",
                json!({ "state": "dead_letter" }),
            ),
            ("find", "search", json!({})),
            ("find waiting", "mails", json!({ "which": "waiting" })),
            (
                "find waiting --app shop",
                "search",
                json!({ "state": "waiting", "app": "shop" }),
            ),
            ("find --fault set_up", "mails", json!({ "fault": "set_up" })),
            (
                "explain a@example.com",
                "recipient",
                json!({ "address": "a@example.com" }),
            ),
            (
                &format!("explain {hash}"),
                "recipient",
                json!({ "recipientHash": hash }),
            ),
        ] {
            assert_eq!(chosen(line), Ok((operation, arguments)), "{line}");
        }
    }

    #[test]
    fn arguments_of_different_forms_are_refused() {
        for (line, refusal) in [
            (
                "find ada --fault set_up",
                "WORDS goes with `find WORDS`, and not with `find LIST`.",
            ),
            (
                "find ada --watch",
                "--watch goes with `find STATE`, and not with `find WORDS`.",
            ),
            ("explain ntc_1 --timeline --record", "--timeline goes with"),
            (
                "explain ada@example.com --timeline",
                "ADDRESS goes with `explain ADDRESS`",
            ),
            (
                "message ntc_1 --output a.pdf",
                "--output goes with `message ID --position N`",
            ),
            ("message --recipients", "`message ID --recipients` needs ID."),
            ("quarantine discard --note why", "`quarantine discard HASH` needs HASH."),
            ("quarantine discard ab --source queue --note why", "HASH goes with"),
            (
                "lift-suppression --bounced-from 2h --family notice",
                "--family goes with",
            ),
            ("lift-suppression --domain example.com", "--domain goes with"),
            // The subcommand would not see it, and so act on another Sealpost.
            ("events --env production retry", "error: "),
        ] {
            let said = chosen(line).unwrap_err();
            assert!(said.starts_with(refusal), "{line}: {said}");
        }
    }

    #[test]
    fn a_list_may_have_commas_or_be_separate_arguments() {
        assert_eq!(
            chosen("retry-dead --class pipeline --ids a b,c --yes"),
            Ok((
                "retry_dead",
                json!({ "queue": "main", "class": "pipeline", "ids": ["a", "b", "c"] })
            ))
        );
    }
}
