//! The text that the everyday subcommands print: the answer in a sentence, its details, and the next steps. The words
//! are the dashboard's, from `sealpost::operate::wording`. `--json` bypasses this module.
//!
//! A page of the dashboard runs several operations, so an answer may make further requests. Those for personal data are
//! logged like the page's. If one fails, as for a role that is too low, the answer does without it. `--watch` makes
//! none for personal data.

mod answer;
mod changes;
mod controls;
mod mail;
mod mails;
mod rates;
mod steps;
mod trial;
mod troubles;

use serde_json::Value;

use super::host::{Host, Stream};
use super::invocation::Invocation;
use super::show;
use answer::Answer;

/// The answer as it is shown on `stream`; `None` if the subcommand has none, or the response is not understood.
pub(super) async fn text(invocation: &Invocation<'_, impl Host>, body: &Value, stream: Stream) -> Option<String> {
    let mut answer = Answer::new(invocation, stream);
    match invocation.operation.name {
        "find" | "search" | "mails" | "dead_letters" | "unknown" => mails::list(invocation, body, &mut answer).await,
        "explain" => mail::explain(invocation, body, &mut answer).await?,
        "recipient" => controls::recipient(invocation, body, &mut answer).await,
        "pauses" => controls::pauses(body, &mut answer),
        "causes" => troubles::status(invocation, body, &mut answer).await,
        "rates" => rates::rates(body, &mut answer),
        // The counts are shown as fields, below what they mean for other people.
        "forget" => {
            changes::erased_for_others(body, &mut answer)?;
            let fields = show::text(body, invocation.host.columns(stream));
            return Some(format!("{}\n\n{fields}", answer.into_text()));
        }
        _ => changes::describe(invocation, body, &mut answer).await?,
    }
    Some(answer.into_text())
}
