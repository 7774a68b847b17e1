//! Makes the commands in the Worker's advice reach the Sealpost that gives it. Without its environment, a command would
//! be refused or ask the local stack, and `deploy` would go to production.
//!
//! Only the Worker's own sentences come here, and each only once.

use crate::config::Config;

const COMMAND: &str = "sealpost ";
/// The `ENVIRONMENT` of the local stack, and its flag.
const LOCAL: &str = "local";
const LOCAL_FLAG: &str = "--env local";

/// The flags with which a command reaches this Sealpost by name. They are not known if `deploy` has not uploaded it.
pub fn target(config: &Config) -> Option<&str> {
    let local = (config.sender.environment == LOCAL).then_some(LOCAL_FLAG);
    config.deploy_target.as_deref().or(local)
}

/// A text for somebody who has asked this Sealpost.
pub fn aimed(text: &str, config: &Config) -> String {
    aim_commands(text, target(config)).replace('`', "")
}

/// Adds these flags to each command: at the end of one in backticks, and otherwise after its verb.
pub fn aim_commands(text: &str, flags: Option<&str>) -> String {
    let Some(flags) = flags else {
        return text.to_owned();
    };
    let mut pieces = text.split(COMMAND);
    let mut aimed = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let verb = verb_of(piece);
        let is_quoted = aimed.ends_with('`');
        let end = piece.find('`').filter(|_| is_quoted).unwrap_or(verb.len());
        let (command, rest) = piece.split_at(end);
        let start = if is_quoted { "npx sealpost " } else { COMMAND };
        let words = words_for(verb, flags);
        let space = if words.is_empty() { "" } else { " " };
        aimed.extend([start, command, space, words, rest]);
    }
    aimed
}

/// The verb with which a text begins. Those of `token` have two words.
fn verb_of(text: &str) -> &str {
    let first_word = |text: &'_ str| {
        text.find(|letter: char| !letter.is_ascii_lowercase() && letter != '-')
            .unwrap_or(text.len())
    };
    let of_token = text.strip_prefix("token ").filter(|rest| {
        let (second, _) = rest.split_at(first_word(rest));
        ["add", "list", "remove"].contains(&second)
    });
    let length = of_token.map_or(first_word(text), |rest| "token ".len() + first_word(rest));
    text.split_at(length).0
}

/// The words by which this verb takes the flags; none if it cannot.
fn words_for<'a>(verb: &str, flags: &'a str) -> &'a str {
    let environment = flags.strip_prefix("--env ");
    match verb {
        // They take a deployment as their argument.
        "deploy" | "check" => environment.filter(|name| *name != LOCAL).unwrap_or_default(),
        // `migrate` takes the database's address.
        "" | "token" | "migrate" | "init" | "dev" | "build" => "",
        _ if verb.starts_with("token ") && environment.is_none() => "",
        _ => flags,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_command_gets_the_words_that_its_verb_takes() {
        let text = "`sealpost tick --yes`, npx sealpost deploy in mail/, sealpost token add NAME, `sealpost migrate`. \
            The command sealpost token adds tokens. Run sealpost lift-pause '*'.";
        for (flags, tick, deploy, token) in [
            ("--env staging", " --env staging", " staging", " --env staging"),
            ("--env local", " --env local", "", " --env local"),
            ("--url https://mail.example", " --url https://mail.example", "", ""),
        ] {
            assert_eq!(
                aim_commands(text, Some(flags)),
                format!(
                    "`npx sealpost tick --yes{tick}`, npx sealpost deploy{deploy} in mail/, sealpost token add{token} NAME, \
                    `npx sealpost migrate`. The command sealpost token adds tokens. Run sealpost lift-pause{tick} '*'."
                )
            );
        }
        assert_eq!(aim_commands(text, None), text);
    }
}
