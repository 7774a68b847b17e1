//! `sealpost message ID --position N`: downloads an attachment, and saves it (`--output`) or prints it in base64.

use anyhow::Context as _;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::Arg;
use serde_json::Value;

use super::args::option;
use super::command_line::JSON;
use super::exit::DONE;
use super::host::Host;
use super::invocation::Invocation;
use sealpost::operate::catalogue::Call;

pub(super) const OPERATION: &str = "file";
pub(super) const OUTPUT: &str = "output";
const CONTENT: &str = "content";
const UNEXPECTED_FORMAT: &str = "the response has an unexpected format";

pub(super) fn output() -> Arg {
    option(
        OUTPUT,
        "FILE",
        "With --position, save the attachment as this new file, instead of printing it in base64",
    )
    .short('o')
}

/// Runs the subcommand, and returns the exit code. A small attachment arrives as base64 in the JSON response. For a
/// large one that response has only the size, and a second request fetches the bytes.
pub(super) async fn download(invocation: &Invocation<'_, impl Host>, call: &Call) -> anyhow::Result<u8> {
    let path = invocation.matches.get_one::<String>(OUTPUT);
    let mut response = invocation.call(call).await?;
    let is_printable = path.is_none() && response.body.get(CONTENT).is_some_and(Value::is_string);
    if response.is_refused() || is_printable {
        return Ok(invocation.print_response(&response).await);
    }
    let members = response.body.as_object_mut().context(UNEXPECTED_FORMAT)?;
    let bytes = if let Some(Value::String(content)) = members.remove(CONTENT) {
        STANDARD.decode(content).ok().context(UNEXPECTED_FORMAT)?
    } else {
        let size = members.get("bytes").and_then(Value::as_u64).unwrap_or_default();
        fetch_large_file(invocation, call, size).await?
    };
    if let Some(path) = path {
        invocation.host.save(path, &bytes).map_err(anyhow::Error::msg)?;
    } else if invocation.has_flag(JSON) {
        members.insert(CONTENT.to_owned(), STANDARD.encode(&bytes).into());
    } else {
        // The content is printed separately, because it is too long for the table of fields.
        invocation.print_body(&response.body).await;
        invocation.host.print_line(&STANDARD.encode(&bytes));
        return Ok(DONE);
    }
    Ok(invocation.print_response(&response).await)
}

async fn fetch_large_file(invocation: &Invocation<'_, impl Host>, call: &Call, size: u64) -> anyhow::Result<Vec<u8>> {
    let reply = invocation
        .exchange(call, "application/octet-stream", size.try_into()?)
        .await?;
    anyhow::ensure!(
        reply.status == 200 && u64::try_from(reply.body.len()) == Ok(size),
        "the Worker did not give the file ({}): R2 no longer has it, or has failed",
        reply.status
    );
    Ok(reply.body)
}
