//! `sealpost audit verify`: checks that nobody has altered the operator log, the audit trail of operators' actions.
//!
//! The log is a hash chain: each line has a *link*, the hash of that line and the previous link. This command downloads
//! all lines and recomputes the links locally, so it does not have to trust the server.

use anyhow::Context as _;
use serde_json::{Map, Value};

use super::client::Client;
use super::exit::{BROKEN, DONE};
use super::host::{Host, Stream};
use super::operate::print_response;
use sealpost::mail::proof::chain::{BEGINNING, Line, link};
use sealpost::mail::time::Millis;
use sealpost::operate::catalogue::Operation;

/// The largest page size that the endpoint allows.
const PAGE_LINES: u32 = 100;

/// Verifies the whole log, and returns the exit code. `operation` is the API call that lists the log's lines.
///
/// A gap in the line numbers means that lines were deleted, because a rolled-back operation uses up no number.
/// `saved_link` is the value of `--since`, a link from an earlier run. The log must still contain it, which exposes a
/// chain that was rewritten completely.
pub(super) async fn verify(
    client: &Client<'_, impl Host>,
    operation: &Operation,
    saved_link: Option<&str>,
) -> anyhow::Result<u8> {
    let print_line = |text: &str| client.host.write(Stream::Output, &format!("{text}\n"));
    let mut chain = BEGINNING.to_owned();
    let mut last_seq = 0;
    let mut has_found_link = saved_link.is_none();
    // New lines have no link until the next run (*tick*) of the *relay*, a job that runs every minute.
    let (mut linked, mut unlinked) = (0_u64, 0_u64);
    let mut after = Value::Null;
    loop {
        let mut arguments = Map::new();
        arguments.insert("first".to_owned(), "oldest".into());
        arguments.insert("limit".to_owned(), PAGE_LINES.into());
        arguments.insert("after".to_owned(), after);
        let response = client.ask(&operation.call(&arguments)?).await?;
        if response.is_refused() {
            // `false`: print the refusal as text, not as JSON.
            return Ok(print_response(client.host, operation, &response, false));
        }
        let items = response.body.get("items").and_then(Value::as_array);
        for item in items.context("the response has no lines of the log")? {
            let line = parse_line(item)
                .context("a line of the log has an unexpected format: is this command as new as the Worker?")?;
            // Messages identify a line by its number and its time: "line 7 of 2025-01-31T…".
            if line.seq != last_seq + 1 {
                print_line(&format!(
                    "broken before line {} of {}: {} before it were taken out",
                    line.seq,
                    Millis::new(line.at),
                    line.seq - last_seq - 1
                ));
                return Ok(BROKEN);
            }
            last_seq = line.seq;
            match item.get("chain").and_then(Value::as_str) {
                // Lines are linked in order, so a link after an unlinked line means that the relay ran between two
                // pages.
                Some(_) if unlinked > 0 => anyhow::bail!("the log was linked while it was read; ask again"),
                Some(stored_link) => {
                    chain = link(&chain, &line);
                    if chain != stored_link {
                        print_line(&format!(
                            "broken at line {} of {}: it, or one before it, was changed or taken out",
                            line.seq,
                            Millis::new(line.at)
                        ));
                        return Ok(BROKEN);
                    }
                    has_found_link |= saved_link.is_some_and(|saved_link| saved_link.eq_ignore_ascii_case(stored_link));
                    linked += 1;
                }
                None => unlinked += 1,
            }
        }
        after = response.body.get("next").cloned().unwrap_or_default();
        if after.is_null() && !has_found_link {
            print_line("broken: no line has the link that you noted, so lines were taken out or written anew");
            return Ok(BROKEN);
        }
        if after.is_null() {
            print_line(&format!(
                "{linked} lines follow each other; {unlinked} wait for the relay's next tick"
            ));
            if linked > 0 {
                print_line(&format!(
                    "the last link is {chain}: keep it elsewhere, and say it next time with --since"
                ));
            }
            return Ok(DONE);
        }
    }
}

fn parse_line(item: &Value) -> Option<Line> {
    let text = |name: &str| item.get(name).and_then(Value::as_str).map(str::to_owned);
    Some(Line {
        seq: item.get("seq")?.as_i64()?,
        at: Millis::parse_rfc3339(&text("at")?).ok()?.get(),
        operator: text("operator")?,
        action: text("action")?,
        subject: text("subject")?,
        was: text("was"),
        result: text("result")?,
        selection: text("selection"),
        note: text("note"),
    })
}
