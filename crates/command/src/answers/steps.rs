//! Writes a next step, which names a page of the dashboard, as the command line that does the same.

use crate::command_line::{is_positional, kebab_case};
use crate::forms::{self, Form};
use sealpost::config::Role;
use sealpost::operate::catalogue::Need;
use sealpost::operate::wording::Step;

/// Returns the step's label and command line; `None` if only the dashboard has it. What a form would ask for stands in
/// capitals.
pub(super) fn command_line(step: &Step) -> Option<(String, String)> {
    let (name, given) = step.call();
    let is_its = |form: &&Form| form.operation().is_some_and(|operation| operation.name == name);
    let form = forms::all().find(is_its)?;
    let (operation, words) = (form.operation()?, form.words());
    let value_of = |name: &str| given.iter().find(|(other, _)| other == name).map(|(_, value)| &**value);
    let mut line = format!("npx sealpost {words}");
    for argument in operation.arguments {
        let is_bare = is_positional(operation, argument) || forms::is_only_meant(&words, argument.name);
        let word = match (argument.name, value_of(argument.name)) {
            ("family", Some("*")) => continue,
            (_, Some(value)) => shell_word(value)?,
            ("to", None) if value_of("elsewhere").is_some() => "ADDRESS".to_owned(),
            ("messageId", None) if value_of("verdict") == Some("sent") => "PROVIDERS_ID".to_owned(),
            // Without the list's name, `find` would list all mails.
            ("which", None) if is_bare && value_of("fault").or(value_of("bounceType")).is_some() => {
                "unreached".to_owned()
            }
            ("which", None) if is_bare => "waiting".to_owned(),
            (name, None) if argument.need == Need::Required => name.to_uppercase(),
            (_, None) => continue,
        };
        if !is_bare {
            line.extend([" --", &kebab_case(argument.name)]);
        }
        line.extend([" ", &word]);
    }
    line.extend(form.flags().flat_map(|flag| [" --", flag]));
    // The dashboard offers a button only to a role that may press it, but the command does not know the role.
    let needs_admin = operation.role == Role::Admin || (name == "retry_dead" && value_of("scope").is_some());
    let role = if needs_admin { " (as an admin)" } else { "" };
    Some((format!("{}{role}", step.label), line))
}

/// A value as one word of any shell; `None` for one that no id, code or time could be.
fn shell_word(value: &str) -> Option<String> {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "_-.:".contains(letter);
    match value {
        "*" => Some("\"*\"".to_owned()),
        _ => (value.chars().all(is_plain) && !value.starts_with('-')).then(|| value.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::choice::tests::chosen;
    use sealpost::mail::time::Millis;
    use sealpost::mail::trouble::Trouble;
    use sealpost::operate::wording::trouble::advice;

    fn line(operation: &str, arguments: &[(&str, &str)]) -> Option<String> {
        command_line(&Step::new("Do it", operation, arguments)).map(|(label, line)| format!("{label}: {line}"))
    }

    #[test]
    fn a_step_has_its_arguments_and_names_the_missing_ones() {
        assert_eq!(
            line("send_again", &[("id", "ntc_1"), ("elsewhere", "true")]).unwrap(),
            "Do it: npx sealpost send-again ntc_1 --to ADDRESS"
        );
        assert_eq!(
            line("resolve", &[("id", "ntc_1"), ("verdict", "sent")]).unwrap(),
            "Do it (as an admin): npx sealpost unknown resolve ntc_1 --verdict sent --message-id PROVIDERS_ID --note NOTE"
        );
        assert_eq!(
            line("lift_pause", &[("scope", "*")]).unwrap(),
            "Do it (as an admin): npx sealpost lift-pause \"*\""
        );
    }

    #[test]
    fn a_step_has_the_form_of_its_operation() {
        for (operation, arguments, words) in [
            ("timeline", &[("id", "ntc_1")][..], "explain ntc_1 --timeline"),
            ("recipient", &[("recipientHash", "ab12")], "explain ab12"),
            ("mails", &[("family", "notice")], "find waiting --family notice"),
            ("mails", &[("fault", "set_up")], "find unreached --fault set_up"),
        ] {
            assert_eq!(line(operation, arguments), Some(format!("Do it: npx sealpost {words}")));
        }
    }

    #[test]
    fn a_value_that_a_shell_would_read_gives_no_step() {
        for value in ["a b", "$(id)", "a;b", "--yes", "a\nb"] {
            assert_eq!(line("cancel", &[("id", value)]), None, "{value}");
        }
    }

    #[test]
    fn the_command_accepts_the_steps_of_every_trouble() {
        for trouble in Trouble::ALL {
            let (_, steps) = advice(trouble, trouble.entry().advice, Millis::new(100_000_000));
            for step in steps.iter().filter(|step| step.page != "refused") {
                let (_, line) = command_line(step).unwrap();
                let operation = chosen(line.trim_start_matches("npx sealpost ")).map(|(name, _)| name);
                assert_eq!(operation, Ok(step.call().0), "{line}");
            }
        }
    }
}
