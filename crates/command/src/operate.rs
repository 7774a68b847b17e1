//! Runs the subcommands that call the Worker's operator API, such as `stats`, `cancel` and `pause`.
//!
//! A read-only subcommand prints the response, repeatedly with `--watch`. Before a subcommand changes anything, it
//! shows a dry run and prompts for confirmation, unless `--yes` is given.

use core::time::Duration;

use clap::ArgMatches;
use serde_json::{Map, Value};

use super::choice::Choice;
use super::command_line::{DRY, JSON, YES};
use super::exit::{DONE, NO_EFFECT, NOT_CONFIRMED};
use super::host::{Host, Stream};
use super::invocation::{Invocation, Outcome};
use super::response::{Response, list};
use super::{audit, file, lift_bounces, merged, pages, restored, settings, target, undo, whose};
use sealpost::operate::catalogue::{DRY_RUN, Effect};
use sealpost::operate::confirm::confirmed_part;

const CLEAR_SCREEN: &str = "\x1b[H\x1b[2J";

/// Runs an operation with the parsed arguments, and returns the exit code.
///
/// # Errors
/// The Worker cannot be reached, or the response does not come from Sealpost.
pub(super) async fn run(host: &impl Host, words: &str, choice: Choice, matches: &ArgMatches) -> anyhow::Result<u8> {
    let (operation, arguments) = (choice.operation, choice.arguments());
    let invocation = &Invocation {
        host,
        settings: settings::read(host, matches, operation.effect == Effect::Changes).await?,
        operation,
        typed: choice.typed,
        matches,
    };
    match operation.name {
        _ if words == audit::VERIFY => audit::verify(invocation).await,
        "resolve" if matches.get_flag(restored::RESTORED) => restored::resolve(invocation, arguments).await,
        "retry_dead" if undo::is_requested(&arguments) => pages::run::<undo::Retries>(invocation, arguments).await,
        lift_bounces::OPERATION => pages::run::<lift_bounces::Lifts>(invocation, arguments).await,
        "send_again" => change(invocation, &whose::ask(invocation, arguments).await?).await,
        file::OPERATION => file::download(invocation, &operation.call(&arguments)?).await,
        _ if operation.effect == Effect::Changes => change(invocation, &arguments).await,
        _ => read(invocation, &arguments).await,
    }
}

/// Prints the response once. With `--watch`, it repeats that until the Worker refuses or the output is closed.
async fn read(invocation: &Invocation<'_, impl Host>, arguments: &Map<String, Value>) -> anyhow::Result<u8> {
    let host = invocation.host;
    loop {
        let response = merged::request(invocation, arguments).await?;
        let watch_seconds = invocation.watch_seconds();
        if watch_seconds.is_some() && host.columns(Stream::Output).is_some() && !invocation.has_flag(JSON) {
            host.write(Stream::Output, CLEAR_SCREEN);
            target::announce(host, &invocation.settings.description);
        }
        if response.is_refused() {
            return Ok(invocation.print_response(&response).await);
        }
        let is_output_open = invocation.print_body(&response.body).await;
        let Some(seconds) = watch_seconds.filter(|_| is_output_open) else {
            return Ok(DONE);
        };
        host.sleep(Duration::from_secs(seconds)).await;
    }
}

/// Previews a change, has the user confirm it, and applies it.
async fn change(invocation: &Invocation<'_, impl Host>, arguments: &Map<String, Value>) -> anyhow::Result<u8> {
    let host = invocation.host;
    if invocation.has_flag(DRY) || !invocation.has_flag(YES) {
        let mut dry_run = arguments.clone();
        dry_run.insert(DRY_RUN.to_owned(), true.into());
        let preview = invocation.request(&dry_run).await?;
        if invocation.has_flag(DRY) || preview.is_refused() {
            return Ok(print_change(invocation, &preview).await);
        }
        if !invocation.confirm(&preview.body).await {
            return Ok(NOT_CONFIRMED);
        }
        // Repeat the dry run, because the data may have changed while the user was reading the first one.
        // `confirmed_part` leaves out the times and counts that change constantly.
        let second_preview = invocation.request(&dry_run).await?;
        if confirmed_part(&second_preview.body) != confirmed_part(&preview.body) {
            host.print_status(
                "nothing was changed: the result would now differ from the preview. Run the command again.",
            );
            return Ok(NOT_CONFIRMED);
        }
    }
    let target = &invocation.settings.flag;
    let Outcome::Responded(mut response) = invocation.send_change(arguments).await? else {
        host.print_status(&format!(
            "it was carried out; its response did not arrive. `sealpost audit{target}` shows what it did."
        ));
        return Ok(DONE);
    };
    if let Some(Value::String(undo_command)) = response.body.get_mut("undo") {
        // The Worker has named itself, but that name reaches it only from its project.
        undo_command.truncate(undo_command.find(" --env ").unwrap_or(undo_command.len()));
        undo_command.push_str(target);
    }
    Ok(print_change(invocation, &response).await)
}

/// Prints the response to a change, and returns the exit code.
async fn print_change(invocation: &Invocation<'_, impl Host>, response: &Response) -> u8 {
    match invocation.print_response(response).await {
        DONE if had_no_effect(&response.body) => NO_EFFECT,
        code => code,
    }
}

/// Whether an operation selected mails but could cancel or retry none of them, or a tick could not use the database. A
/// script must not mistake that for success.
fn had_no_effect(body: &Value) -> bool {
    let count = |name| body.get(name).and_then(Value::as_i64);
    let results = Vec::from_iter(list(body, "items").filter_map(|item| item.get("result")?.as_str()));
    let unchanged_results = ["not_found", "not_dead", "still_unreadable", "stays"];

    let cancel_failed = body.get("canceled") == Some(&Value::Bool(false));
    let purge_skipped_all = count("purged") == Some(0) && count("passedOver").is_some_and(|skipped| skipped > 0);
    let retry_skipped_all = !results.is_empty() && results.iter().all(|result| unchanged_results.contains(result));
    // `tick` prints the database's error under "Stopped by".
    let tick_failed = body.get("stoppedBy").is_some_and(Value::is_string) && count("remaining").is_none();
    cancel_failed || purge_skipped_all || retry_skipped_all || tick_failed
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_tick_that_was_not_recorded_had_no_effect() {
        assert!(had_no_effect(
            &json!({ "remaining": null, "stoppedBy": "database_closed" })
        ));
        assert!(!had_no_effect(
            &json!({ "remaining": 0, "stoppedBy": "bulk_mails_wait" })
        ));
        assert!(!had_no_effect(
            &json!({ "remaining": null, "stoppedBy": null, "dryRun": true })
        ));
    }

    #[test]
    fn a_purge_that_skipped_every_mail_had_no_effect() {
        let no_effect =
            |purged: i64, skipped: i64| had_no_effect(&json!({ "purged": purged, "passedOver": skipped, "items": [] }));
        assert!(no_effect(0, 3));
        assert!(!no_effect(0, 0), "nothing is there, as wanted");
        assert!(!no_effect(2, 3));
    }
}
