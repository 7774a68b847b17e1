//! `sealpost audit verify`: checks that nobody has altered the operator log, the audit trail of operators' actions.
//!
//! The log is a hash chain: each line has a *link*, the hash of that line and the previous link. The relay adds the
//! links on each tick, so the newest lines may have none yet. This command downloads all lines and recomputes the links
//! locally.
//!
//! Somebody who can write to the database could alter a line and recompute all later links. To detect that, the user
//! notes the last link and passes it to the next run as `--since`. A rewritten chain no longer contains it.

use anyhow::Context as _;
use clap::Command;
use serde_json::{Map, Value};

use super::args::option;
use super::exit::{BROKEN, DONE, REFUSED};
use super::host::Host;
use super::invocation::Invocation;
use sealpost::mail::proof::chain::{BEGINNING, Line, link};
use sealpost::mail::time::Millis;

/// The words of the subcommand.
pub(super) const VERIFY: &str = "audit verify";
const SINCE: &str = "since";
/// The largest page size that the endpoint allows.
const PAGE_LINES: u32 = 100;

pub(super) fn with_arguments(command: Command) -> Command {
    command
        .about("Follows the chain through the whole log, and says where it breaks")
        .arg(option(
            SINCE,
            "LINK",
            "The last link (hash) that an earlier run printed; the log must still contain it",
        ))
}

/// Verifies the whole log, and returns the exit code.
pub(super) async fn verify(invocation: &Invocation<'_, impl Host>) -> anyhow::Result<u8> {
    let host = invocation.host;
    let mut chain = Chain {
        last_link: BEGINNING.to_owned(),
        missing_link: invocation.matches.get_one(SINCE),
        ..Chain::default()
    };
    let mut arguments = Map::new();
    arguments.insert("first".to_owned(), "oldest".into());
    arguments.insert("limit".to_owned(), PAGE_LINES.into());
    loop {
        let page = invocation.request(&arguments).await?;
        if page.is_refused() {
            invocation.print_refusal(&page.body);
            return Ok(REFUSED);
        }
        let items = page.body.get("items").and_then(Value::as_array);
        for item in items.context("the response has no lines of the log")? {
            if let Verdict::Broken(message) = chain.follow(item)? {
                host.print_line(&message);
                return Ok(BROKEN);
            }
        }
        let Some(cursor) = page.next_cursor() else { break };
        arguments.insert("after".to_owned(), cursor);
    }
    let Chain {
        last_link,
        missing_link,
        linked,
        unlinked,
        ..
    } = chain;
    if missing_link.is_some() {
        host.print_line("broken: no line has the link that you noted, so lines were taken out or written anew");
        return Ok(BROKEN);
    }
    host.print_line(&format!(
        "{linked} lines follow each other; {unlinked} wait for the relay's next tick"
    ));
    if linked > 0 {
        host.print_line(&format!(
            "the last link is {last_link}: keep it elsewhere, and say it next time with --since"
        ));
    }
    Ok(DONE)
}

/// The part of the log that has been verified so far.
#[derive(Default)]
struct Chain<'a> {
    last_seq: i64,
    last_link: String,
    /// The link given as `--since`, until a line with it is found.
    missing_link: Option<&'a String>,
    linked: u64,
    /// The number of lines that have no link yet.
    unlinked: u64,
}

enum Verdict {
    Intact,
    Broken(String),
}

impl Chain<'_> {
    /// Verifies the next line.
    fn follow(&mut self, item: &Value) -> anyhow::Result<Verdict> {
        let line = parse_line(item)
            .context("a line of the log has an unexpected format: is this command as new as the Worker?")?;
        let (seq, time) = (line.seq, Millis::new(line.at));
        // A gap in the numbers proves a deletion, because a rolled-back operation uses up no number.
        let gap = seq - self.last_seq - 1;
        if gap != 0 {
            return Ok(Verdict::Broken(format!(
                "broken before line {seq} of {time}: {gap} before it were taken out"
            )));
        }
        self.last_seq = seq;
        let Some(stored_link) = item.get("chain").and_then(Value::as_str) else {
            self.unlinked += 1;
            return Ok(Verdict::Intact);
        };
        // Lines are linked in order, so a link after an unlinked line means that the relay ran between two pages.
        anyhow::ensure!(self.unlinked == 0, "the log was linked while it was read; ask again");
        self.last_link = link(&self.last_link, &line);
        if self.last_link != stored_link {
            return Ok(Verdict::Broken(format!(
                "broken at line {seq} of {time}: it, or one before it, was changed or taken out"
            )));
        }
        if self
            .missing_link
            .is_some_and(|wanted| wanted.eq_ignore_ascii_case(stored_link))
        {
            self.missing_link = None;
        }
        self.linked += 1;
        Ok(Verdict::Intact)
    }
}

fn parse_line(item: &Value) -> Option<Line> {
    let text = |name| item.get(name)?.as_str().map(str::to_owned);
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
