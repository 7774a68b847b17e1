//! Generates `docs/commands.md` from the list that `sealpost help` prints, and checks that no text names a command that
//! is not in it.

use std::fmt::Write as _;

use sealpost_command::{Form, GROUPS};

use crate::links::{SOURCES, documents};
use crate::text::{assert_generated, files, read};

const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs";

const INTRODUCTION: &str = "# Commands

This page is generated from the list that `npx sealpost help` prints. `npx sealpost COMMAND --help` has a command's \
arguments and the exit codes. [Operations](operations.md#the-command) says how to reach a deployment. In brackets are \
the lowest [role](team.md#roles), and the operation's name in [the API](operations.md#http).
";

/// What stands before a command in a text: in a page or a message, in a clone, and in a call that writes a message.
const OPENINGS: [&str; 5] = [
    "npx sealpost ",
    "`sealpost ",
    "sealpost.mjs ",
    "{command('",
    ".command('",
];
/// What follows the name where it is no command: `dev` prints the first, and the second begins a sentence.
const NO_COMMANDS: [&str; 2] = ["ready", "is installed from"];

#[test]
fn the_page_lists_every_command() {
    let mut page = INTRODUCTION.to_owned();
    for (heading, forms) in GROUPS {
        writeln!(page, "\n## {heading}\n").unwrap();
        for form in *forms {
            // Commands such as `init` are not operations of the Worker, so they have no role.
            let access = form.role().zip(form.operation());
            let access = access.map(|(role, operation)| format!(" ({role}, `{}`)", operation.name));
            writeln!(
                page,
                "- `{}`{}: {}.",
                form.usage,
                access.unwrap_or_default(),
                form.summary
            )
            .unwrap();
        }
    }
    assert_generated("docs/commands.md", &page, RENEW);
}

/// The words of each command in a line, up to its first argument that is not a word in lower case.
fn commands_in(line: &str) -> Vec<Vec<&str>> {
    let is_word = |word: &&str| {
        word.starts_with(|letter: char| letter.is_ascii_lowercase())
            && word.chars().all(|letter| letter.is_ascii_lowercase() || letter == '-')
    };
    let rests = OPENINGS.iter().flat_map(|opening| line.split(opening).skip(1));
    let commands = rests.map(|rest| rest.split(['`', '\'', '"', '\\', ',', ';', '.']).next().unwrap());
    let words = commands.map(|command| Vec::from_iter(command.split(' ').take_while(is_word)));
    words.filter(|words| !words.is_empty()).collect()
}

/// A second word must be known too if the first has subcommands that run operations. After any other, it may be an
/// argument or the rest of a sentence.
fn exists(words: &[&str]) -> bool {
    let forms = Vec::from_iter(GROUPS.iter().flat_map(|(_, forms)| *forms));
    let is_listed = |words: &[&str]| forms.iter().any(|form| form.words() == words.join(" "));
    let is_operation = |form: &&&Form| form.operation().is_some() && form.words().split(' ').next() == Some(words[0]);
    let operations = Vec::from_iter(forms.iter().filter(is_operation).map(|form| form.words()));
    let has_subcommands = operations.iter().any(|own| own == words[0]) && operations.iter().any(|own| own != words[0]);
    words[0] == "help" || is_listed(&words[..words.len().min(1 + usize::from(has_subcommands))])
}

#[test]
fn a_command_that_does_not_exist_is_recognised() {
    let line =
        "Run npx sealpost reasons. `sealpost events repeat --yes`, `sealpost events retry`, `sealpost find sent`";
    let wrong = Vec::from_iter(commands_in(line).into_iter().filter(|words| !exists(words)));
    assert_eq!(wrong, [vec!["reasons"], vec!["events", "repeat"]]);
}

#[test]
fn every_command_that_a_message_or_a_page_names_exists() {
    let sources = SOURCES.iter().flat_map(|(folder, extension)| files(folder, extension));
    let (mut named, mut wrong) = (0, Vec::new());
    let examples = ["examples/react-router/README.md".to_owned()];
    for name in sources
        .chain(documents())
        .chain(examples)
        .filter(|name| name != "CHANGELOG.md")
    {
        for words in read(&name).lines().flat_map(commands_in) {
            named += 1;
            if !exists(&words) && !NO_COMMANDS.contains(&&*words.join(" ")) {
                wrong.push(format!("{name}: {}", words.join(" ")));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    // Guards against a change of wording that this test does not recognise.
    assert!(named > 300, "only {named} commands were found");
}
