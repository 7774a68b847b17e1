//! The simulation's coverage report shows which cases its runs have exercised.
//!
//! The report counts injected faults, invariant checks, state transitions of mails (printed as "arrows") and notable
//! situations (printed as "events"). A long simulation fails if an expected count is zero, because that case was never
//! tested.

use std::collections::BTreeMap;

use super::invariant::{INVARIANTS, Invariant};

/// Situations that a long simulation must reach at least once, or the invariants about them would hold trivially.
///
/// Each label has the form `topic: what happened`. Search for a label to find the condition under which it is counted.
pub const REQUIRED_SITUATIONS: &[&str] = &[
    // The rate limit of the provider, of a family or of a recipient domain delayed a call.
    "pace: the provider's kept a call back",
    "pace: a family's kept a call back",
    "pace: a domain's kept a call back",
    "pace: a batch took its slots",
    "pace: a mail was put aside",
    // Bulk mails are admitted to the queue gradually, so that they do not delay urgent ones.
    "bulk: a mail waited for its admission",
    "bulk: a mail was admitted",
    "priority: the urgent one went first",
    // A pause holds mails back; a partial one only bulk mails and retries. It ends when a trial call (the probe)
    // succeeds or an operator lifts it. Either wakes the waiting mails.
    "pause: a mail was put aside",
    "pause: a mail passed a partial one",
    "pause: a probe called",
    "pause: its probe ended it",
    "pause: a probe without a call was given back",
    "pause: what its probe woke",
    "pause: what a lift woke",
    "recovery: a probe had no result",
    "recovery: a prober died",
    // A letter is a request that an app writes directly into a table, the letterbox. Adopting it makes it a mail.
    "letter: put into the letterbox",
    "letter: woken",
    "letter: adopted",
    "letter: refused",
    // Blocked recipients are left out of a mail, but a complaint does not block other mail that they request.
    "recipients: one was left out",
    "requested: sent in spite of a complaint",
    // Requests to the Resend-compatible API.
    "emails: a mail was accepted",
    "emails: a batch was accepted",
    // Sends that do not wait in the queue. "At once" is right after the answer to the app.
    "at once: a call to Resend",
    "at once: a call to Cloudflare",
    "at once: died after the answer",
    "at once: ended by the platform",
    // Urgent mails overtake the others, but do not starve them.
    "urgent: went past a backlog",
    "urgent: others got through a flood",
    // Several mails share one batched provider call.
    "shared: one mail was refused",
    "shared: one was refused in a repetition",
    "shared: one was stopped",
    "operator: a dead letter got a copy",
    "shared: too late to stop one",
    "shared: repeated in spite of a suppression",
    // Large attachments are kept outside the database.
    "file store: get",
    "file store: delete",
    // Apps learn what became of their mails through a webhook, or by polling with a cursor.
    "app: a run of the webhook died",
    "app: a run started the next",
    "app: an event arrived twice",
    "app: an operator sent an event again",
    "app: a cursor expired",
    // A second provider takes over from one that fails.
    "fallback: to Cloudflare",
    "fallback: to Resend",
    "fallback: to SES",
    "fallback: to a mail server",
    "fallback: a mail in doubt stayed",
    "fallback: a mail probed in a check's place",
    "fallback: it refused a mail",
    "fallback: a second copy",
    "fallback: a health check",
    "at once: a call to SES or a mail server",
    // Concurrent requests share one transaction, which their leader runs.
    "group: of intakes",
    "group: of publications",
    "group: of ordinary events",
    "group: of other events",
    "group: a call ran alone",
    "group: a caller outlived its leader",
    // The limit on mails to one person.
    "max_per_recipient: a copy went past it",
    "max_per_recipient: one was left out",
    "max_per_recipient: out at the fallback",
    "max_per_recipient: out of a shared call",
    "max_per_recipient: stopped in a group",
    // An app's daily quota holds mails and later releases them. A frozen mail's provider request is already stored.
    "per_day: a copy was held",
    "per_day: a frozen mail was held",
    "per_day: counted, then at the fallback",
    "per_day: held by a consumer",
    "per_day: held by the intake",
    "per_day: released into a shared call",
    "per_day: released on a later day",
    "per_day: released on the same day",
    "per_day: repeated in doubt",
    // Too many mails bounced.
    "bounces: a family was paused",
    "bounces: the copies were counted",
    // Runs that check that problematic mail does not delay legitimate mail.
    "bystander: a junk address was refused",
    "bystander: a mail went to the others",
    "bystander: a code expired",
    "bystander: an account was at its limit",
    // An app replaces and cancels its mails.
    "changes: an equal mail was kept",
    // Mails go to several people.
    "recipients: a blocked one was reported",
    "people: each was counted",
];

/// Counts of one run or of many.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The number of runs, each of which has one random seed.
    pub seeds: u64,
    /// The steps that the simulation's task scheduler has executed.
    pub steps: u64,
    pub violations: u64,
    pub faults: BTreeMap<&'static str, u64>,
    /// How often each state transition of a mail occurred.
    pub arrows: BTreeMap<String, u64>,
    pub checks: BTreeMap<Invariant, u64>,
    /// How often each notable situation occurred, such as those in `REQUIRED_SITUATIONS`.
    pub events: BTreeMap<&'static str, u64>,
}

impl Report {
    pub fn fault(&mut self, kind: &'static str) {
        *self.faults.entry(kind).or_default() += 1;
    }

    pub fn arrow(&mut self, arrow: String) {
        *self.arrows.entry(arrow).or_default() += 1;
    }

    pub fn checked(&mut self, invariant: Invariant) {
        *self.checks.entry(invariant).or_default() += 1;
    }

    pub fn count_situation(&mut self, kind: &'static str) {
        *self.events.entry(kind).or_default() += 1;
    }

    /// Adds another run's counts.
    pub fn add(&mut self, other: &Self) {
        self.seeds += other.seeds;
        self.steps += other.steps;
        self.violations += other.violations;
        for (kind, count) in &other.faults {
            *self.faults.entry(kind).or_default() += count;
        }
        for (arrow, count) in &other.arrows {
            *self.arrows.entry(arrow.clone()).or_default() += count;
        }
        for (invariant, count) in &other.checks {
            *self.checks.entry(*invariant).or_default() += count;
        }
        for (kind, count) in &other.events {
            *self.events.entry(kind).or_default() += count;
        }
    }

    /// Lists the faults, transitions, situations and invariants that were expected but never exercised.
    pub fn coverage_gaps(&self) -> Vec<String> {
        let mut coverage_gaps = Vec::new();
        let faults = super::faults::ALL
            .iter()
            .filter(|kind| !self.faults.contains_key(**kind));
        coverage_gaps.extend(faults.map(|kind| format!("fault {kind}")));
        let arrows = super::oracle::transitions::expected().into_iter();
        coverage_gaps.extend(
            arrows
                .filter(|name| !self.arrows.contains_key(name))
                .map(|name| format!("arrow {name}")),
        );
        // Also required: a repeated request for each way to submit mail, and each kind of change to a limit.
        let ways = super::deploys::WAYS.iter().map(|(_, event)| event);
        let missing_events = REQUIRED_SITUATIONS
            .iter()
            .chain(ways)
            .chain(super::limits::CHANGES.as_flattened())
            .filter(|event| !self.events.contains_key(**event));
        coverage_gaps.extend(missing_events.map(|event| format!("event {event}")));
        coverage_gaps.extend(self.unchecked());
        coverage_gaps
    }

    /// Lists the invariants that were never checked.
    pub fn unchecked(&self) -> impl Iterator<Item = String> {
        let checks = INVARIANTS
            .iter()
            .filter(|invariant| !self.checks.contains_key(*invariant));
        checks.map(|invariant| format!("invariant {invariant:?}"))
    }

    /// Formats the counts as tables.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = vec!["invariants checked:".to_owned()];
        for invariant in INVARIANTS {
            let count = self.checks.get(&invariant).copied().unwrap_or(0);
            lines.push(format!(
                "  {:<4} {:<46} {count}",
                format!("{invariant:?}"),
                invariant.promise()
            ));
        }
        lines.push("faults:".to_owned());
        lines.extend(self.faults.iter().map(|(kind, count)| format!("  {kind:<40} {count}")));
        lines.push("arrows:".to_owned());
        lines.extend(
            self.arrows
                .iter()
                .map(|(arrow, count)| format!("  {arrow:<40} {count}")),
        );
        lines.push("events:".to_owned());
        lines.extend(self.events.iter().map(|(kind, count)| format!("  {kind:<40} {count}")));
        lines
    }
}
