//! The operators' verbs: one for each operation of the catalogue, carried out by the Worker.

use core::time::Duration;

use clap::ArgMatches;
use serde_json::{Map, Value};

use super::client::{Client, Said};
use super::exit::{DONE, IN_VAIN, NOT_CONFIRMED, REFUSED};
use super::host::{Host, Stream};
use super::order::{Given, give};
use super::{audit, settings, show, words};
use sealpost::api::what_counts;
use sealpost::operate::catalogue::{DRY_RUN, Effect, Operation};

/// Carries out the operation that these words name.
///
/// # Errors
/// Where the Worker cannot be asked, or did not answer as one.
pub(super) async fn run(host: &impl Host, operation: &Operation, words: &ArgMatches) -> anyhow::Result<u8> {
    let client = Client {
        host,
        settings: settings::read(host, words)?,
    };
    if words::verifies(operation, words) {
        return audit::verify(&client, operation, words::noted(words)).await;
    }
    let arguments = words::arguments(operation, words, host.now())?;
    let json = words.get_flag(words::JSON);
    if operation.effect == Effect::Changes {
        let only_try = words.get_flag(words::DRY);
        if only_try || !words.get_flag(words::YES) {
            let tried = ask(&client, operation, &with_dry_run(&arguments)).await?;
            if only_try || tried.is_refused() {
                return Ok(outcome(host, &tried, json));
            }
            if !is_agreed(host, &tried).await {
                return Ok(NOT_CONFIRMED);
            }
            // Somebody may have read for long.
            let now = ask(&client, operation, &with_dry_run(&arguments)).await?;
            if what_counts(&now.body) != what_counts(&tried.body) {
                say(
                    host,
                    "nothing was changed: by now it would come to something else. Look again.",
                );
                return Ok(NOT_CONFIRMED);
            }
        }
        return Ok(match give(&client, operation, &arguments).await? {
            Given::Answered(said) => outcome(host, &said, json),
            Given::Done => {
                say(
                    host,
                    "it was carried out; the answer to it was lost. `sealpost audit` shows what it did.",
                );
                DONE
            }
        });
    }
    let Some(seconds) = words::watch(operation, words) else {
        return Ok(answer(host, &ask(&client, operation, &arguments).await?, json));
    };
    loop {
        let said = ask(&client, operation, &arguments).await?;
        if host.columns(Stream::Output).is_some() && !json {
            // To the upper left corner, with nothing below: one picture that changes, not a roll of them.
            host.write(Stream::Output, "\x1b[H\x1b[2J");
        }
        if !print(host, &said, json) || said.is_refused() {
            return Ok(code(&said));
        }
        host.sleep(Duration::from_secs(seconds)).await;
    }
}

fn with_dry_run(arguments: &Map<String, Value>) -> Map<String, Value> {
    let mut arguments = arguments.clone();
    arguments.insert(DRY_RUN.to_owned(), true.into());
    arguments
}

async fn ask(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    arguments: &Map<String, Value>,
) -> anyhow::Result<Said> {
    client.ask(&operation.call(arguments)?).await
}

/// A sentence about what the command did.
fn say(host: &impl Host, sentence: &str) {
    host.write(Stream::Errors, &format!("sealpost: {sentence}\n"));
}

/// Shows what a dry run came to, and asks whether it shall be done.
async fn is_agreed(host: &impl Host, tried: &Said) -> bool {
    let preview = show::text(&tried.body, width(host, Stream::Errors));
    let answer = host.ask(&format!("{preview}\nDo it? [y/N] ")).await;
    if answer.is_none() {
        say(
            host,
            "nothing was changed. Say --yes to do it, or --dry-run to see what it would do.",
        );
    }
    matches!(answer.as_deref().map(str::trim), Some("y" | "Y" | "yes"))
}

/// The answer to an order, and whether it achieved anything.
fn outcome(host: &impl Host, said: &Said, json: bool) -> u8 {
    let code = answer(host, said, json);
    if !said.is_refused() && is_in_vain(&said.body) {
        IN_VAIN
    } else {
        code
    }
}

fn answer(host: &impl Host, said: &Said, json: bool) -> u8 {
    print(host, said, json);
    code(said)
}

/// Shows what the Worker said, and says whether anybody still reads.
fn print(host: &impl Host, said: &Said, json: bool) -> bool {
    if json {
        return host.write(Stream::Output, &format!("{}\n", said.body));
    }
    if said.is_refused() {
        let text = |name: &str| said.body.get(name).and_then(Value::as_str).unwrap_or_default();
        say(host, &format!("{} ({})", text("detail"), text("code")));
        return true;
    }
    let shown = show::text(&said.body, width(host, Stream::Output));
    host.write(Stream::Output, &format!("{shown}\n"))
}

fn width(host: &impl Host, stream: Stream) -> Option<usize> {
    host.columns(stream).map(usize::from)
}

fn code(said: &Said) -> u8 {
    if said.is_refused() { REFUSED } else { DONE }
}

/// Whether an order named mails and none of them is where it was to go: called off, or tried once more. A script that goes on
/// would believe that it is. A purge that took nothing and passed some over is such an order, too.
fn is_in_vain(body: &Value) -> bool {
    let results: Vec<&str> = body
        .get("items")
        .and_then(Value::as_array)
        .map(|items| items.iter().filter_map(|item| item.get("result")?.as_str()).collect())
        .unwrap_or_default();
    let stayed = ["not_found", "not_dead", "still_unreadable"];
    let count = |name: &str| body.get(name).and_then(Value::as_i64);
    body.get("canceled") == Some(&Value::Bool(false))
        || (count("purged") == Some(0) && count("passedOver").is_some_and(|mails| mails > 0))
        || (!results.is_empty() && results.iter().all(|result| stayed.contains(result)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_purge_that_only_passed_mails_over_was_in_vain() {
        let said = |purged: i64, over: i64| is_in_vain(&json!({ "purged": purged, "passedOver": over, "items": [] }));
        assert!(said(0, 3));
        assert!(!said(0, 0), "nothing is there, as wanted");
        assert!(!said(2, 3));
    }
}
