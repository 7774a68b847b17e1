//! `sealpost lift-suppression --bounced-from`: lifts all blocks that bounces have set in a span of time.

use serde_json::{Value, json};

use super::host::Host;
use super::invocation::Invocation;
use super::pages::Total;
use super::response::{list, text};

/// The operation that lifts one page.
pub(super) const OPERATION: &str = "lift_bounces";
/// The most people whom the preview names, which is as many as one view of personal data may have.
const NAMED_MAX: usize = 100;

/// The blocks of all pages.
#[derive(Default)]
pub(super) struct Lifts {
    lifted: usize,
    kept: usize,
    /// The flags with which `retry-dead` takes the same blocks.
    span: String,
    /// The first of those who get email again.
    people: Vec<Value>,
}

/// Their addresses, or the hash of somebody whose mail is no longer stored.
async fn names(invocation: &Invocation<'_, impl Host>, people: &[Value]) -> Vec<String> {
    let ids = people.iter().map(|person| text(person, "outboxId"));
    let ids = Vec::from_iter(ids.filter(|id| !id.is_empty()));
    let revealed = invocation.also_ask("reveal_mails", json!({ "ids": ids })).await;
    let revealed = revealed.unwrap_or_default();
    Vec::from_iter(people.iter().map(|person| {
        let hash = text(person, "recipientHash");
        let mut suppressed = list(&revealed, "items").flat_map(|mail| list(mail, "suppressions"));
        let entry = suppressed.find(|entry| text(entry, "recipientHash") == hash);
        entry.map_or(hash, |entry| text(entry, "mailbox")).to_owned()
    }))
}

impl Total for Lifts {
    const ENTRIES: &str = "suppressions";

    fn add(&mut self, _: &impl Host, page: &Value) {
        let count = |name| {
            page.get(name)
                .and_then(Value::as_u64)
                .and_then(|count| usize::try_from(count).ok())
        };
        self.lifted += count("lifted").unwrap_or_default();
        self.kept += count("kept").unwrap_or_default();
        let room = NAMED_MAX - self.people.len();
        self.people.extend(list(page, "people").take(room).cloned());
        let (from, until) = (text(page, "bouncedFrom"), text(page, "bouncedUntil"));
        self.span = format!("--bounced-from {from} --bounced-until {until}");
        let domain = text(page, "domain");
        if !domain.is_empty() {
            self.span = format!("{} --domain {domain}", self.span);
        }
    }

    fn counts(&self) -> (usize, usize) {
        (self.lifted, self.kept)
    }

    async fn into_body(self, invocation: &Invocation<'_, impl Host>, is_dry_run: bool) -> Value {
        let target = &invocation.settings.flag;
        let span = self.span;
        // An interrupted run may have lifted them all.
        let next_step = (!is_dry_run).then(|| {
            format!(
                "Remove these addresses from your provider's own suppression list too, and then send the emails again: npx sealpost retry-dead --scope bounced {span}{target}"
            )
        });
        let note = (self.kept > 0).then_some("The kept ones were also suppressed by an operator or an import.");
        let people = if is_dry_run && self.lifted > 0 {
            Some(names(invocation, &self.people).await)
        } else {
            None
        };
        json!({
            "dryRun": is_dry_run, "lifted": self.lifted, "people": people, "kept": self.kept, "note": note,
            "nextStep": next_step,
        })
    }
}
