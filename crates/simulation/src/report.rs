//! The simulation's invariants, and its coverage report.
//!
//! The report counts injected faults, state transitions of mails ("arrows"), invariant checks and notable situations. A
//! long simulation fails if an expected count is zero, because that case was never tested.
//!
//! A *family* is a mail type. A *claim* is a queue consumer's temporary lock on a mail. The *relay* is the cron job,
//! and a *tick* is one run of it. A *probe* is a trial call that tests whether a pause can end.

use std::collections::BTreeMap;

/// The invariants ("promises") that the oracle, the simulation's checker, verifies. Traces name them by these ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Invariant {
    /// No accepted mail is lost: in the end each has a final state or waits for an operator.
    I1,
    /// The provider accepts at most one mail for one business fact.
    I2,
    /// No mail's state claims that it was not sent if the provider may have accepted it.
    I3,
    /// A `sent` mail has the message id that the provider gave to that mail.
    I4,
    /// All provider requests for one mail have the same bytes and the same idempotency key.
    I5,
    /// No provider call happens outside the mail's allowed times, without a valid claim, or through the wrong account.
    I6,
    /// No call for an address that was suppressed before the claim.
    I7,
    /// Personal data appears only in the tables that are meant for it.
    I8,
    /// A consumer that has lost its claim writes only its own attempt and the proof that the provider accepted the
    /// mail.
    I9,
    /// The counts of all states add up to the mails recorded, and the event log replays to the current state.
    I10,
    /// Each queue message is either acknowledged or retried, and is acknowledged only after the database write.
    I11,
    /// Mails that cannot be sent never delay mails that can.
    I12,
    /// Repeating a recorded request returns the first response and no refusal, even after a deployment.
    D1,
    /// Once an app has corrected a renewal notice, the outdated notice is not sent, even across deployments.
    D2,
    /// Every call respects the rate limits of its provider, its family and its recipient's domain.
    P1,
    /// Urgent mails go first, and no more bulk mails are queued than the rate limit lets through.
    P2,
    /// No call is made during a pause. A single probe goes first, and the end of the pause wakes the waiting mails.
    P3,
    /// Once a pause is lifted, its mails go out within seconds of the last fault, without a tick of the relay.
    P4,
    /// Without faults, an urgent mail is sent at once despite a backlog, and a flood of urgent mails does not starve
    /// others.
    P5,
    /// If one mail of a batched call is refused, canceled or suppressed, the others are still sent.
    P6,
    /// Each event reaches its app's endpoint, or is tried for a day and can be sent again.
    E1,
    /// An event for an app is true, has one id and a valid signature, and goes to no other app.
    E2,
    /// The feed, from which apps poll their events, has each event once, or reports that the cursor is too old.
    E3,
    /// Without faults, the webhook posts an event within 2 s, even if other events are refused, and retries only after
    /// its back-off.
    E4,
    /// No event row is written for apps unless there is a webhook or a feed reader.
    E5,
    /// A mail's polled status agrees with its last state event, and neither denies a mail that a provider accepted.
    E6,
    /// No mail fails because the fallback refuses it.
    F1,
    /// A mail uses its own provider while that works. While one provider works, no mail needlessly probes the other.
    F2,
    /// Mails return to their own provider when it works again.
    F3,
    /// A mail fails only by a refusal that concerns that mail, and not the account.
    A1,
    /// An SMTP mail counts as in doubt (possibly accepted) only from the *handover*: the database write just before the
    /// dot that ends the message.
    A2,
    /// A mail that was certainly not accepted goes out soon while some provider would accept it.
    A3,
    /// A request that shares a transaction promptly gets its own response, even if another one conflicts or crashes.
    G1,
    /// Nobody gets more mails than `max_per_recipient` allows.
    L1,
    /// `max_per_recipient` stops a mail only if the recipient's limit is used up, and the response reports that.
    L2,
    /// No app sends more on a day than `per_day` allows.
    L3,
    /// Only an app's own `per_day` holds its mails, and each tick releases as many as the quota allows.
    L4,
    /// A family is paused exactly when enough of its own mails bounce, and not again for the same ones.
    L5,
    /// Among junk addresses, loops, mailings and limits, a good urgent mail goes out within seconds while a provider would take it.
    B1,
    /// No protective limit or pause loses a legitimate mail. An exhausted provider quota raises an alarm and gets few
    /// calls.
    B2,
}

pub const INVARIANTS: [Invariant; 40] = [
    Invariant::I1,
    Invariant::I2,
    Invariant::I3,
    Invariant::I4,
    Invariant::I5,
    Invariant::I6,
    Invariant::I7,
    Invariant::I8,
    Invariant::I9,
    Invariant::I10,
    Invariant::I11,
    Invariant::I12,
    Invariant::D1,
    Invariant::D2,
    Invariant::P1,
    Invariant::P2,
    Invariant::P3,
    Invariant::P4,
    Invariant::P5,
    Invariant::P6,
    Invariant::E1,
    Invariant::E2,
    Invariant::E3,
    Invariant::E4,
    Invariant::E5,
    Invariant::E6,
    Invariant::F1,
    Invariant::F2,
    Invariant::F3,
    Invariant::A1,
    Invariant::A2,
    Invariant::A3,
    Invariant::G1,
    Invariant::L1,
    Invariant::L2,
    Invariant::L3,
    Invariant::L4,
    Invariant::L5,
    Invariant::B1,
    Invariant::B2,
];

impl Invariant {
    /// The invariant's short label in reports. The variants above give the full statements.
    pub const fn promise(self) -> &'static str {
        match self {
            Self::I1 => "nothing accepted is lost",
            Self::I2 => "one business fact, one mail",
            Self::I3 => "no false failure",
            Self::I4 => "sent has its message id",
            Self::I5 => "the same bytes under the same key",
            Self::I6 => "no call outside its time, claim or account",
            Self::I7 => "no call for a suppressed address",
            Self::I8 => "no personal data outside its tables",
            Self::I9 => "a lost claim changes nothing",
            Self::I10 => "states add up and events replay",
            Self::I11 => "one decision, after its write",
            Self::I12 => "nobody is held back",
            Self::D1 => "a repetition gets the first answer",
            Self::D2 => "a correction replaces the notice",
            Self::P1 => "no call without its slot of the pace",
            Self::P2 => "the urgent first, bulk mails as the pace drains",
            Self::P3 => "a pause stops, probes once and wakes",
            Self::P4 => "mails move again soon after the last fault",
            Self::P5 => "urgent mails leave at once and starve nobody",
            Self::P6 => "one mail does not stop a shared call",
            Self::E1 => "each event reaches the app",
            Self::E2 => "events are true, signed and the app's own",
            Self::E3 => "the feed has each event once",
            Self::E4 => "events go out at once, and again after a wait",
            Self::E5 => "no row for an app that does not listen",
            Self::E6 => "an id has one state",
            Self::F1 => "the fallback's refusal fails no mail",
            Self::F2 => "no needless move, no needless probe",
            Self::F3 => "mails return to a provider that works again",
            Self::A1 => "only its own refusal fails a mail",
            Self::A2 => "doubt begins with the handover",
            Self::A3 => "a mail goes out while a provider would take it",
            Self::G1 => "no caller of a group harms another",
            Self::L1 => "nobody gets more than their limit",
            Self::L2 => "nobody is stopped below their limit",
            Self::L3 => "no app sends more than its daily limit",
            Self::L4 => "no mail waits while its app has room",
            Self::L5 => "its own bounces pause a family, once",
            Self::B1 => "no guard holds a good urgent mail",
            Self::B2 => "a full account: no loss, an alarm, few calls",
        }
    }
}

/// Situations that a long simulation must reach at least once, or the invariants about them would hold trivially.
///
/// Each label is counted where its situation occurs. The labels use these terms:
///
/// - `pace`: a rate limit, so "a family's kept a call back" means that a family's limit delayed a call.
/// - `letter`: a request that an app wrote directly into the database's letterbox table.
/// - `requested`: a family that is sent despite complaints about other mail.
/// - `emails`: the Resend-compatible API.
/// - `at once`: a send without the queue, right after the response to the app.
/// - `shared`: a batched provider call.
/// - `group`: a transaction that several requests share.
/// - `frozen`: the mail's provider request is already stored.
/// - `bystander`: a run that checks that problematic mail does not delay legitimate mail.
pub const REQUIRED_EVENTS: &[&str] = &[
    "pace: the provider's kept a call back",
    "pace: a family's kept a call back",
    "pace: a domain's kept a call back",
    "pace: a batch took its slots",
    "pace: a mail was put aside",
    "bulk: a mail waited for its admission",
    "bulk: a mail was admitted",
    "priority: the urgent one went first",
    "pause: a mail was put aside",
    "pause: a mail passed a partial one",
    "pause: a probe called",
    "pause: its probe ended it",
    "pause: a probe without a call was given back",
    "pause: what its probe woke",
    "pause: what a lift woke",
    "recovery: a probe had no result",
    "recovery: a prober died",
    "letter: put into the letterbox",
    "letter: woken",
    "letter: adopted",
    "letter: refused",
    "recipients: one was left out",
    "requested: sent in spite of a complaint",
    "emails: a mail was accepted",
    "emails: a batch was accepted",
    "at once: a call to Resend",
    "at once: a call to Cloudflare",
    "at once: died after the answer",
    "at once: ended by the platform",
    "urgent: went past a backlog",
    "urgent: others got through a flood",
    "shared: one mail was refused",
    "shared: one was refused in a repetition",
    "shared: one was stopped",
    "operator: a dead letter got a copy",
    "shared: too late to stop one",
    "shared: repeated in spite of a suppression",
    "file store: get",
    "file store: delete",
    "app: a run of the webhook died",
    "app: a run started the next",
    "app: an event arrived twice",
    "app: an operator sent an event again",
    "app: a cursor expired",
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
    "group: of intakes",
    "group: of publications",
    "group: of ordinary events",
    "group: of other events",
    "group: a call ran alone",
    "group: a caller outlived its leader",
    "max_per_recipient: a copy went past it",
    "max_per_recipient: one was left out",
    "max_per_recipient: out at the fallback",
    "max_per_recipient: out of a shared call",
    "max_per_recipient: stopped in a group",
    "per_day: a copy was held",
    "per_day: a frozen mail was held",
    "per_day: counted, then at the fallback",
    "per_day: held by a consumer",
    "per_day: held by the intake",
    "per_day: released into a shared call",
    "per_day: released on a later day",
    "per_day: released on the same day",
    "per_day: repeated in doubt",
    "bounces: a family was paused",
    "bystander: a junk address was refused",
    "bystander: a mail went to the others",
    "bystander: a code expired",
    "bystander: an account was at its limit",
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
    /// How often each notable situation occurred, such as those in `REQUIRED_EVENTS`.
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

    pub fn event(&mut self, kind: &'static str) {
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
        let arrows = super::oracle::arrows::expected().into_iter();
        coverage_gaps.extend(
            arrows
                .filter(|name| !self.arrows.contains_key(name))
                .map(|name| format!("arrow {name}")),
        );
        // Also required: a repeated request for each way to submit mail, and each kind of change to a limit.
        let ways = super::deploys::WAYS.iter().map(|(_, event)| event);
        let missing_events = REQUIRED_EVENTS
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
