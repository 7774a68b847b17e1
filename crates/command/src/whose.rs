//! Asks whose a new address is, if `send-again --to` comes without `--whose`.

use serde_json::{Map, Value, json};

use super::command_line::YES;
use super::host::{Host, Stream};
use super::invocation::Invocation;
use super::response::{list, text};
use super::show::printable;
use sealpost::operate::catalogue::DRY_RUN;
use sealpost::operate::wording::people::{WHOSE_ADDRESS, whose_choices};

/// Returns the arguments with the user's answer. A script is not asked, so the Worker refuses it.
///
/// # Errors
/// The Worker cannot be reached.
pub(super) async fn ask(
    invocation: &Invocation<'_, impl Host>,
    mut arguments: Map<String, Value>,
) -> anyhow::Result<Map<String, Value>> {
    let host = invocation.host;
    let is_script = invocation.has_flag(YES) || host.columns(Stream::Errors).is_none();
    if is_script || !arguments.contains_key("to") || arguments.contains_key("whose") {
        return Ok(arguments);
    }
    // Only the Worker knows whether the address is new.
    let mut dry_run = arguments.clone();
    dry_run.insert(DRY_RUN.to_owned(), true.into());
    if !invocation.request(&dry_run).await?.has_code("whose_required") {
        return Ok(arguments);
    }
    let Some(message) = invocation
        .also_ask("message", json!({ "id": arguments.get("id") }))
        .await
    else {
        return Ok(arguments);
    };
    let mut question = format!("{WHOSE_ADDRESS}\n");
    for (value, label) in whose_choices(list(&message, "recipients").map(|one| text(one, "address"))) {
        question.extend(["  ", &value, ": ", &printable(&label), "\n"]);
    }
    let answer = host.prompt(&(question + "Type a number, or nobody: ")).await;
    if let Some(answer) = answer.filter(|answer| !answer.trim().is_empty()) {
        arguments.insert("whose".to_owned(), answer.trim().into());
    }
    Ok(arguments)
}
