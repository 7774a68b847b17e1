//! `sealpost file`: downloads one attachment of a mail, and saves it (`--output`) or prints it in base64.

use anyhow::Context as _;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::{Arg, ArgMatches};
use serde_json::Value;

use super::client::Client;
use super::command_line::JSON;
use super::host::{Host, Stream};
use super::operate::print_response;
use sealpost::operate::catalogue::{Call, Operation};

/// The name of the operation in the Worker's API.
pub(super) const FILE: &str = "file";
const OUTPUT: &str = "output";
const CONTENT: &str = "content";

pub(super) fn output() -> Arg {
    let arg = Arg::new(OUTPUT).long(OUTPUT).short('o').value_name("FILE");
    arg.help("Save it as this new file, instead of printing it in base64")
}

/// Runs the subcommand, and returns the exit code. A small attachment arrives as base64 in the JSON response. For a
/// large one that response has only the size, and a second request fetches the bytes.
pub(super) async fn download(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    call: &Call,
    matches: &ArgMatches,
) -> anyhow::Result<u8> {
    let (host, json, path) = (client.host, matches.get_flag(JSON), matches.get_one::<String>(OUTPUT));
    let mut response = client.ask(call).await?;
    let is_printable = path.is_none() && response.body.get(CONTENT).is_some_and(Value::is_string);
    if response.is_refused() || is_printable {
        return Ok(print_response(host, operation, &response, json));
    }
    let members = response
        .body
        .as_object_mut()
        .context("the response has an unexpected format")?;
    let bytes = if let Some(Value::String(content)) = members.remove(CONTENT) {
        STANDARD
            .decode(content)
            .ok()
            .context("the response has an unexpected format")?
    } else {
        let size = members.get("bytes").and_then(Value::as_u64).unwrap_or_default();
        let reply = client
            .exchange(call, "application/octet-stream", size.try_into()?)
            .await?;
        anyhow::ensure!(
            reply.status == 200 && u64::try_from(reply.body.len()) == Ok(size),
            "the Worker did not give the file ({}): R2 has lost it or failed, or the Worker is older than this command",
            reply.status
        );
        reply.body
    };
    if let Some(path) = path {
        host.save(path, &bytes).map_err(anyhow::Error::msg)?;
    } else if json {
        members.insert(CONTENT.to_owned(), STANDARD.encode(&bytes).into());
    }
    let code = print_response(host, operation, &response, json);
    if path.is_none() && !json {
        // The content is printed separately, because it is too long for the table of fields.
        host.write(Stream::Output, &format!("{}\n", STANDARD.encode(&bytes)));
    }
    Ok(code)
}
