//! Runs the subcommands that call the Worker's operator API, such as `stats`, `cancel` and `pause`.
//!
//! A read-only subcommand prints the response, repeatedly with `--watch`. Before a subcommand changes anything, it
//! shows a dry run and prompts for confirmation, unless `--yes` is given.

use core::time::Duration;

use clap::ArgMatches;
use serde_json::{Map, Value};

use super::client::{Client, Response};
use super::exit::{DONE, NO_EFFECT, NOT_CONFIRMED, REFUSED};
use super::host::{Host, Stream};
use super::send::{Outcome, send};
use super::tools::URL;
use super::{audit, command_line, file, restored, settings, show, undo, views};
use sealpost::operate::catalogue::{DRY_RUN, Effect, Operation};
use sealpost::operate::confirm::confirmed_part;

/// Runs an operation with the parsed arguments.
///
/// # Errors
/// The Worker cannot be reached, or the response does not come from Sealpost.
pub(super) async fn run(host: &impl Host, operation: &Operation, matches: &ArgMatches) -> anyhow::Result<u8> {
    let client = Client {
        host,
        settings: settings::read(host, matches).await?,
    };
    // These four cases need several requests, and have their own modules: `audit verify`, `resolve --restored`,
    // `retry-dead` for canceled or failed mails, and `file`.
    if command_line::is_audit_verify(operation, matches) {
        return audit::verify(&client, operation, command_line::saved_link(matches)).await;
    }
    let arguments = command_line::arguments(operation, matches, host.now())?;
    if restored::is_requested(operation, matches) {
        return restored::resolve(&client, operation, arguments, matches).await;
    }
    if undo::is_requested(operation, &arguments) {
        return undo::run(&client, operation, arguments, matches).await;
    }
    if operation.name == file::FILE {
        return file::download(&client, operation, &operation.call(&arguments)?, matches).await;
    }
    let json = matches.get_flag(command_line::JSON);
    if operation.effect == Effect::Changes {
        let is_dry_run = matches.get_flag(command_line::DRY);
        if is_dry_run || !matches.get_flag(command_line::YES) {
            let dry_run = ask(&client, operation, &with_dry_run(&arguments)).await?;
            if is_dry_run || dry_run.is_refused() {
                return Ok(print_change(host, operation, &dry_run, json));
            }
            if !is_confirmed(host, &dry_run.body).await {
                return Ok(NOT_CONFIRMED);
            }
            // Repeat the dry run, because the data may have changed while the user was reading the first one.
            // `confirmed_part` leaves out the times and counts that change constantly.
            let second_dry_run = ask(&client, operation, &with_dry_run(&arguments)).await?;
            if confirmed_part(&second_dry_run.body) != confirmed_part(&dry_run.body) {
                print_status(
                    host,
                    "nothing was changed: the result would now differ from the preview. Run the command again.",
                );
                return Ok(NOT_CONFIRMED);
            }
        }
        return Ok(match send(&client, operation, &arguments).await? {
            Outcome::Responded(mut response) => {
                if let Some(Value::String(undo)) = response.body.get_mut("undo") {
                    // The response suggests a command that undoes this one. Append `--env` or `--url`, so that the
                    // suggested command reaches the same Worker.
                    let target_flag = [settings::ENV, URL]
                        .into_iter()
                        .find_map(|flag| Some(format!(" --{flag} {}", matches.get_one::<String>(flag)?)));
                    undo.extend(target_flag);
                }
                print_change(host, operation, &response, json)
            }
            Outcome::AppliedEarlier => {
                print_status(
                    host,
                    "it was carried out; the response to it was lost. `sealpost audit` shows what it did.",
                );
                DONE
            }
        });
    }
    let Some(seconds) = command_line::watch(operation, matches) else {
        return Ok(print_response(
            host,
            operation,
            &ask(&client, operation, &arguments).await?,
            json,
        ));
    };
    loop {
        let response = ask(&client, operation, &arguments).await?;
        if host.columns(Stream::Output).is_some() && !json {
            // Clears the screen, so that each response replaces the previous one.
            host.write(Stream::Output, "\x1b[H\x1b[2J");
        }
        if !print(host, operation, &response, json) || response.is_refused() {
            return Ok(code(&response));
        }
        host.sleep(Duration::from_secs(seconds)).await;
    }
}

fn with_dry_run(arguments: &Map<String, Value>) -> Map<String, Value> {
    let mut arguments = arguments.clone();
    arguments.insert(DRY_RUN.to_owned(), true.into());
    arguments
}

/// Sends the operation to the Worker, and returns its response.
async fn ask(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    arguments: &Map<String, Value>,
) -> anyhow::Result<Response> {
    client.ask(&operation.call(arguments)?).await
}

/// Prints a status message to standard error.
pub(super) fn print_status(host: &impl Host, sentence: &str) {
    host.write(Stream::Errors, &format!("sealpost: {sentence}\n"));
}

/// Shows the result of a dry run, and asks for confirmation.
pub(super) async fn is_confirmed(host: &impl Host, dry_run: &Value) -> bool {
    let preview = show::text(dry_run, width(host, Stream::Errors));
    let response = host.ask(&format!("{preview}\nDo it? [y/N] ")).await;
    if response.is_none() {
        print_status(
            host,
            "nothing was changed. Say --yes to do it, or --dry-run to see what it would do.",
        );
    }
    matches!(response.as_deref().map(str::trim), Some("y" | "Y" | "yes"))
}

/// Prints the response to a change, and returns the exit code, which is `NO_EFFECT` if no mail was affected.
fn print_change(host: &impl Host, operation: &Operation, response: &Response, json: bool) -> u8 {
    let code = print_response(host, operation, response, json);
    if !response.is_refused() && had_no_effect(&response.body) {
        NO_EFFECT
    } else {
        code
    }
}

/// Prints a response, and returns the exit code.
pub(super) fn print_response(host: &impl Host, operation: &Operation, response: &Response, json: bool) -> u8 {
    print(host, operation, response, json);
    code(response)
}

/// Prints the Worker's response, and returns whether the output is still open.
fn print(host: &impl Host, operation: &Operation, response: &Response, json: bool) -> bool {
    if json {
        return host.write(Stream::Output, &format!("{}\n", show::json(&response.body)));
    }
    if response.is_refused() {
        let text = |name: &str| response.body.get(name).and_then(Value::as_str).unwrap_or_default();
        print_status(
            host,
            &show::printable(&format!("{} ({})", text("detail"), text("code"))),
        );
        return true;
    }
    let shown = show::text(
        &views::for_terminal(operation, &response.body),
        width(host, Stream::Output),
    );
    host.write(Stream::Output, &format!("{shown}\n"))
}

pub(super) fn width(host: &impl Host, stream: Stream) -> Option<usize> {
    host.columns(stream).map(usize::from)
}

fn code(response: &Response) -> u8 {
    if response.is_refused() { REFUSED } else { DONE }
}

/// Whether an operation selected mails but could cancel or retry none of them. A script must not mistake that for
/// success.
///
/// The three conditions are for the responses of `cancel`, of `purge` (bulk cancellation, where `passedOver` counts the
/// skipped mails) and of `retry-dead`.
fn had_no_effect(body: &Value) -> bool {
    let results: Vec<&str> = body
        .get("items")
        .and_then(Value::as_array)
        .map(|items| items.iter().filter_map(|item| item.get("result")?.as_str()).collect())
        .unwrap_or_default();
    let unchanged_results = ["not_found", "not_dead", "still_unreadable", "stays"];
    let count = |name: &str| body.get(name).and_then(Value::as_i64);
    body.get("canceled") == Some(&Value::Bool(false))
        || (count("purged") == Some(0) && count("passedOver").is_some_and(|mails| mails > 0))
        || (!results.is_empty() && results.iter().all(|result| unchanged_results.contains(result)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_purge_that_skipped_every_mail_had_no_effect() {
        let no_effect =
            |purged: i64, skipped: i64| had_no_effect(&json!({ "purged": purged, "passedOver": skipped, "items": [] }));
        assert!(no_effect(0, 3));
        assert!(!no_effect(0, 0), "nothing is there, as wanted");
        assert!(!no_effect(2, 3));
    }
}
