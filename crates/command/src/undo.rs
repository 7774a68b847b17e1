//! `sealpost retry-dead` with the scope `purged`, `failed` or `bounced`: retries mails that an operator canceled in bulk
//! (purged), or that failed or bounced. It names each mail that it skips.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::command_line::JSON;
use super::host::Host;
use super::invocation::Invocation;
use super::pages::Total;
use super::response::{list, text};
use super::show::printable;
use sealpost::mail::phrase::phrase;

/// Whether this module handles the command: `retry-dead` with any scope but `dead`. With
/// `--limit` the user wants only one page, which needs no loop.
pub(super) fn is_requested(arguments: &Map<String, Value>) -> bool {
    arguments.get("scope").is_some_and(|scope| scope != "dead") && !arguments.contains_key("limit")
}

/// The mails of all pages.
#[derive(Default)]
pub(super) struct Retries {
    retried: usize,
    /// The id and the reason of each mail that was not retried.
    skipped: Vec<(String, String)>,
}

impl Total for Retries {
    const ENTRIES: &str = "emails";

    fn add(&mut self, host: &impl Host, page: &Value) {
        for mail in list(page, "items") {
            if text(mail, "result") == "retried" {
                self.retried += 1;
                continue;
            }
            let (id, why) = (text(mail, "id"), text(mail, "why"));
            let advice = match why {
                "maybe_replaced" => " If none has, use send-again.",
                _ => "",
            };
            host.print_status(&printable(&format!("{id} stays ({why}): {}.{advice}", phrase(why))));
            self.skipped.push((id.to_owned(), why.to_owned()));
        }
    }

    fn counts(&self) -> (usize, usize) {
        (self.retried, self.skipped.len())
    }

    async fn into_body(self, invocation: &Invocation<'_, impl Host>, is_dry_run: bool) -> Value {
        let mut reasons = BTreeMap::<&str, usize>::new();
        for (_, why) in &self.skipped {
            *reasons.entry(why).or_default() += 1;
        }
        let items = Vec::from_iter(reasons.iter().map(|(why, mails)| json!({ "why": why, "mails": mails })));
        // A terminal has had these line by line.
        let skipped = self.skipped.iter().filter(|_| invocation.has_flag(JSON));
        let skipped = Vec::from_iter(skipped.map(|(id, why)| json!({ "id": id, "why": why })));
        json!({
            "dryRun": is_dry_run, "retried": self.retried, "stayed": self.skipped.len(), "items": items,
            "skipped": skipped,
        })
    }
}
