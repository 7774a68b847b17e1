//! The command `sealpost`: parses its arguments, calls the Worker or the database, and shows the response. It reaches the machine
//! only through [`Host`], which `crates/node` implements for Node.js.

mod answers;
mod args;
mod audit;
mod choice;
mod command_line;
mod deployment;
mod exit;
mod export;
mod file;
mod forms;
mod help;
mod host;
mod invocation;
mod layout;
mod lift_bounces;
mod merged;
mod migrate;
mod operate;
mod pages;
mod response;
mod restored;
mod settings;
mod show;
mod target;
mod tools;
mod undo;
mod values;
mod views;
mod whose;

use clap::error::Error;
use clap::{ArgMatches, Command};
use exit::{DONE, FAILED, WRONG_ARGUMENTS};
pub use forms::{Form, GROUPS};
pub use host::{Host, NoReply, Request, Stream};
use serde_json::{Map, Value};

/// Runs the command with these arguments, the first of which is its own name. Returns the exit code.
pub async fn run(host: &impl Host, arguments: Vec<String>) -> u8 {
    let mut command = command_line::command(|name| host.non_empty_variable(name));
    if arguments.get(1..).is_some_and(|words| words == ["help"]) {
        command = help::with_all_commands(command);
    }
    match command.clone().try_get_matches_from(arguments) {
        Err(error) => print_usage(host, &error),
        Ok(matches) => match dispatch(host, &matches, command).await {
            Ok(code) => code,
            Err(error) => {
                // The error is one sentence; a backtrace would not help the user.
                host.print_status(&format!("{error:#}"));
                if error.is::<target::Unclear>() {
                    WRONG_ARGUMENTS
                } else {
                    FAILED
                }
            }
        },
    }
}

/// Runs the chosen subcommand.
///
/// This crate implements `migrate`, `completions` and the *operations*, which call the Worker's operator API. The
/// Node.js host runs all others, and also an operation that is given a `--file` of addresses.
async fn dispatch(host: &impl Host, matches: &ArgMatches, mut command: Command) -> anyhow::Result<u8> {
    let (words, matches) = command_line::subcommand(matches);
    if !command_line::has_suppression_file(&words, matches)
        && let Some(choice) = choice::choose(&words, matches, host.now())?
    {
        return operate::run(host, &words, choice, matches).await;
    }
    match words.as_str() {
        tools::MIGRATE => migrate::run(host, matches).await,
        tools::COMPLETIONS => {
            if let Some(shell) = matches.get_one::<clap_complete::Shell>(tools::SHELL) {
                let mut script = Vec::new();
                clap_complete::generate(*shell, &mut command, command_line::NAME, &mut script);
                host.write(Stream::Output, &String::from_utf8_lossy(&script));
            }
            Ok(DONE)
        }
        _ => run_in_host(host, &words, matches).await,
    }
}

/// Passes a subcommand and its options to the Node.js host.
async fn run_in_host(host: &impl Host, words: &str, matches: &ArgMatches) -> anyhow::Result<u8> {
    let verb = words.split(' ').next().unwrap_or(words);
    let option_entry = |id: &clap::Id| {
        let value = matches.get_raw(id.as_str())?.next()?.to_str()?;
        Some((id.to_string(), value.into()))
    };
    let mut options: Map<_, _> = matches.ids().filter_map(option_entry).collect();
    match verb {
        tools::DEPLOY | tools::CHECK => {
            let name = target::announce_deployment(host, matches)?;
            options.remove(settings::ENV);
            options.extend(name.map(|name| (tools::ENVIRONMENT.to_owned(), name.into())));
        }
        tools::TOKENS => target::announce_token_store(host, matches, words != "token list")?,
        // These subcommands call the Worker from Node.js, so pass on its URL and token. For a deployed Worker, also
        // pass hashes of the locally saved secrets, to check that they match those of a backup.
        tools::BACKUP | tools::RESTORE | command_line::SUPPRESSIONS | command_line::SUPPRESS | command_line::LIFT => {
            // A backup counts as a change: the Worker records it, and a team relies on the file.
            let worker = settings::read(host, matches, verb != command_line::SUPPRESSIONS).await?;
            if deployment::SavedDeployment::of_dev_server(host).worker_url.as_ref() != Some(&worker.url) {
                options.insert("secrets".to_owned(), deployment::secrets(host).to_string().into());
            }
            options.extend([
                (tools::URL.to_owned(), worker.url.into()),
                (tools::TOKEN.to_owned(), worker.token.into()),
            ]);
        }
        _ => return Ok(host.run(words, options).await),
    }
    // For the host, `env` is always a deployment.
    if options
        .get(settings::ENV)
        .and_then(Value::as_str)
        .is_some_and(|name| deployment::is_local(host, name))
    {
        options.remove(settings::ENV);
    }
    Ok(host.run(words, options).await)
}

/// Shows the help or a usage error.
fn print_usage(host: &impl Host, error: &Error) -> u8 {
    let stream = if error.use_stderr() {
        Stream::Errors
    } else {
        Stream::Output
    };
    let text = error.render();
    // Use colours only on a terminal, which is a stream with a known width.
    let text = match host.columns(stream) {
        Some(_) => text.ansi().to_string(),
        None => text.to_string(),
    };
    // The error may quote an argument, so remove characters that would reorder the displayed text.
    host.write(
        stream,
        &format!("{}\n", text.trim_end().replace(show::changes_text_direction, "")),
    );
    u8::try_from(error.exit_code()).unwrap_or(FAILED)
}
