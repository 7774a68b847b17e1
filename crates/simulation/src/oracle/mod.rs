//! The oracle: the part of the deterministic simulation that checks invariants after every step.
//!
//! The simulated database, queue, providers and callers report what they observe: the requests that a provider received
//! and accepted, the responses to callers, the acknowledged messages, and the rows after each transaction. The oracle
//! judges by these observations, and never by what the code under test believes. This file holds its state, and each
//! submodule checks one topic.
//!
//! Methods named `record_*` only store an observation, and those named `check_*` can report a violation. `invariant.rs`
//! defines the invariants, such as `NothingLost` and `OneMailPerFact`. The terms are:
//!
//! - A *fact* is a business event, such as one invitation, that should cause one mail however often an app submits it.
//! - A *row* is a mail's row in `outbox`.
//! - A *call* is a request to a provider, and a *key* is its idempotency key. Its body is frozen beforehand.
//! - An *attempt* is the Worker's record of a call for one row. It is *open* until it has an outcome, and *unclear*
//!   unless it certainly failed. A row with an unclear attempt is in doubt.

mod acceptances;
mod admission;
mod batches;
mod calls;
mod claims;
mod commit;
mod daily_quota;
mod deduplication;
mod delivery_status;
mod event_log;
mod events;
mod fallback;
mod ids;
mod left_out;
mod limits;
mod messages;
mod order;
mod outcomes;
mod pauses;
mod probes;
mod provider_events;
mod rate_limit;
mod recipient_limit;
mod request_content;
mod responses;
mod rows;
mod secret_links;
mod suppressions;
pub mod transitions;
mod verdicts;
mod waking;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub use calls::{Call, CallId};
pub use events::{DAY_MS, KEPT_MS, Routes, SOON_MS};
pub use provider_events::ReportedEvent;
pub use request_content::Recipient;

use super::invariant::Invariant;
use super::report::Report;
use super::store::{AttemptRow, OutboxRow, Store};
use super::times::Times;

type FactName = String;
type RowId = String;
type Key = String;
type Token = String;
/// A provider's id for a mail that it accepted.
type MessageId = String;
/// Names a duty to send one mail: a fact, or an operator's request to send its mail again.
type Obligation = String;

/// A broken invariant, with a description of what happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    pub what: String,
}

/// The kind of invocation that performs a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// An app's request that submits mails.
    Intake,
    Consumer,
    /// The periodic job that queues the due mails.
    Relay,
    DeadLetters,
    /// The handler of provider events.
    ProviderEvents,
    /// A request by an operator or a recipient.
    OperatorOrRecipient,
    /// A direct change to the database by the simulation, as an operator might make by hand.
    DirectSql,
    /// A run that posts events to the apps.
    Webhook,
    /// An app's request for a page of the event feed.
    Feed,
}

/// The role's name in traces.
impl std::fmt::Debug for Role {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str(match self {
            Self::Intake => "Intake",
            Self::Consumer => "Consumer",
            Self::Relay => "Relay",
            Self::DeadLetters => "DeadLetters",
            Self::ProviderEvents => "Receipts",
            Self::OperatorOrRecipient => "People",
            Self::DirectSql => "Operator",
            Self::Webhook => "Webhook",
            Self::Feed => "Feed",
        })
    }
}

impl Role {
    /// Whether this kind of invocation may claim mails and call the provider.
    pub const fn sends(self) -> bool {
        matches!(self, Self::Consumer | Self::Intake | Self::Relay)
    }

    /// Whether this kind of invocation delivers events to apps.
    pub const fn is_for_apps(self) -> bool {
        matches!(self, Self::Webhook | Self::Feed)
    }
}

/// The invocation that performed a step.
#[derive(Clone, Copy, Debug)]
pub struct Invocation {
    pub role: Role,
    /// Identifies one run of one handler.
    pub invocation: u64,
    /// The offset of the invocation's clock from the true time, in ms.
    pub skew: i64,
}

impl Invocation {
    /// Returns what the invocation's own clock shows at the true time `now`.
    const fn clock_at(self, now: i64) -> i64 {
        now + self.skew
    }
}

/// The mail that an app expects for one fact.
#[derive(Clone, Debug)]
pub struct ExpectedMail {
    /// The first recipient is always in `to`.
    pub recipients: Vec<Recipient>,
    pub family: &'static str,
    /// The sending window and quiet hours, computed independently of the Worker.
    pub times: Times,
    /// The name that the app gave this send, if any. While the mail waits, requests of the same family, name and
    /// recipient create no further mail.
    pub name: Option<String>,
    /// Whether it is a revision without a secret link of its own.
    pub repeats_link: bool,
    /// Contents of its attachments, in base64.
    pub files: Vec<String>,
}

/// What a provider's response proves about a call, as the oracle interprets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnownOutcome {
    Accepted,
    NotAccepted,
    /// The provider may or may not have accepted the mail.
    Doubt,
}

/// Who made a claim, and in which transaction.
#[derive(Clone, Copy)]
struct Claim {
    invocation: u64,
    transaction: u64,
}

/// A mail id that a caller received, and when.
#[derive(Clone)]
struct ReturnedId {
    id: String,
    at: i64,
}

/// A committed write transaction, as the checks see it.
#[derive(Clone, Copy)]
struct Commit<'a> {
    who: Invocation,
    now: i64,
    /// The rows before and after the transaction, by id.
    before: &'a BTreeMap<String, OutboxRow>,
    after: &'a BTreeMap<String, OutboxRow>,
    attempts_before: &'a BTreeMap<String, AttemptRow>,
    store: &'a Store,
}

#[derive(Default)]
pub struct Oracle {
    inner: RefCell<State>,
}

/// Everything that the oracle has observed. Transactions are identified by their number.
#[derive(Default)]
struct State {
    settings: Settings,
    violations: Vec<Violation>,
    /// Counts how often each invariant was checked and each rare situation occurred.
    report: Report,

    // What apps and operators requested.
    facts: BTreeMap<FactName, ExpectedMail>,
    /// The facts that were submitted with their usual content, and those submitted with conflicting content.
    submitted: BTreeSet<FactName>,
    submitted_with_conflict: BTreeSet<FactName>,
    /// For each fact, the mail id that a caller first received.
    returned_ids: BTreeMap<FactName, ReturnedId>,
    /// For each row whose outcome stayed unknown and which an operator sent again, the new row's id as it was returned.
    resend_ids: BTreeMap<RowId, RowId>,
    /// For each row that an operator created as a copy, the obligation that it fulfils. A dead letter never went out,
    /// so its copy takes over the original's obligation. Any other copy has a new one.
    obligation_of_copy: BTreeMap<RowId, Obligation>,
    /// What is expected of each copy or retried mail, which may go to fewer people than its fact.
    expected_of_row: BTreeMap<RowId, ExpectedMail>,
    /// The addresses that an operator has asked to erase, in lower case, each with the last row that this may reach.
    erased_until_seq: BTreeMap<String, i64>,

    // The database.
    transactions: u64,
    rows: Rc<BTreeMap<RowId, OutboxRow>>,
    /// All attempts, by their id.
    attempts: Rc<BTreeMap<String, AttemptRow>>,
    /// The original row of each fact.
    row_by_fact: BTreeMap<FactName, RowId>,
    /// The fact of each row, recognised by a recipient's address.
    fact_of: BTreeMap<RowId, FactName>,
    /// When each row was last changed, by the true time.
    changed_at: BTreeMap<RowId, i64>,
    sent_in_transaction: BTreeMap<RowId, u64>,
    /// Each row whose content has a secret link, with that link, in recording order.
    links: Vec<secret_links::StoredLink>,
    /// The facts that were merged into another's mail, with that mail's id.
    absorbed: BTreeMap<String, RowId>,

    // Claims.
    /// All claims so far, by token.
    claims: BTreeMap<Token, Claim>,
    /// The expiry time of each claim, by token.
    claim_ends: BTreeMap<Token, i64>,
    /// The rows that were in doubt when they were claimed. Only an identical call can resolve a doubt, so some checks
    /// excuse such a call, as when it repeats a batch with a recipient who has been suppressed since.
    claimed_in_doubt: BTreeSet<(Token, RowId)>,
    /// The same, with the key of each unclear attempt that has not been ruled out. `OneMailPerFact` excuses a repeated
    /// call only under that key.
    claimed_with_unclear_request: BTreeSet<(Token, RowId, Key)>,
    /// For each queue invocation, the rows without a live claim after one of its writes. It may acknowledge their
    /// messages.
    unclaimed_after_writes: BTreeMap<u64, BTreeSet<RowId>>,
    /// The provider that each row named while it was last claimed. The row may name another by now: if an earlier copy
    /// turns out to have been accepted, that copy's provider is written back.
    provider_at_claim: BTreeMap<RowId, Option<String>>,

    // Provider calls and their keys.
    calls: Vec<Call>,
    /// The row of each single-mail key.
    row_by_key: BTreeMap<Key, RowId>,
    /// The rows that each batch has or had, by its key.
    batches: BTreeMap<Key, BTreeSet<RowId>>,
    /// The keys that each fact has been sent under.
    keys_by_fact: BTreeMap<FactName, BTreeSet<Key>>,
    /// Keys of single mails whose frozen request was discarded.
    discarded_keys: BTreeSet<Key>,
    /// The first request body for each provider and key.
    bodies: BTreeMap<String, String>,
    /// The expected body of each frozen request that refers to stored files, with the files inserted, by the request's
    /// hash.
    assembled: BTreeMap<String, String>,
    /// Keys whose request body the provider always refuses.
    malformed: BTreeSet<Key>,
    /// The mails that providers have accepted for each obligation.
    accepted: BTreeMap<Obligation, Vec<MessageId>>,
    /// The row of each mail that the provider accepted, by its message id.
    row_by_message_id: BTreeMap<MessageId, RowId>,

    // Provider events and suppressions.
    /// All events that occurred at the provider, whether or not they reached the Worker.
    occurred_events: Vec<ReportedEvent>,
    /// The provider events that the Worker has acknowledged, by message id.
    acknowledged_events: BTreeMap<MessageId, Vec<ReportedEvent>>,
    /// The active suppressions by recipient hash and family, each with the transaction in which it began.
    suppressed: BTreeMap<(String, String), u64>,
    ever_suppressed: BTreeSet<(String, String)>,
    /// The hashes of recipients whose suppression they or an operator requested.
    manually_suppressed: BTreeSet<String>,
    /// The rows that went without a blocked recipient and have reported that, each with that recipient's hash.
    reported_left_out: BTreeSet<(RowId, String)>,

    // The replay of the Worker's event log.
    /// The sequence number of the last entry of the event log that has been checked.
    last_event_seq: i64,
    /// Each row's state according to the event log.
    replayed: BTreeMap<RowId, String>,
    /// Each row's delivery status according to the event log.
    delivery_of: BTreeMap<RowId, String>,
    /// When each dead letter was last retried because a version could read it again.
    retried_at: BTreeMap<RowId, i64>,

    // The state of the submodules with these names.
    ids: ids::Ids,
    responses: responses::Tracker,
    rate_limit: rate_limit::Tracker,
    limits: limits::Tracker,
    recipient_limit: recipient_limit::Tracker,
    daily_quota: daily_quota::Tracker,
    fallback: fallback::Tracker,
    probes: probes::Tracker,
    admission: admission::Tracker,
    order: order::Tracker,
    pauses: pauses::Tracker,
    events: events::Tracker,
}

/// The parts of the configuration that the oracle needs.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// For each provider, how long the Worker relies on it to remember an idempotency key.
    pub windows_ms: BTreeMap<&'static str, i64>,
    /// How far two clocks may differ.
    pub skew_ms: i64,
    /// The time limit of a call.
    pub call_ms: i64,
    /// Whether any version has `ALLOWED_RECIPIENTS`.
    pub is_restricted: bool,
    /// The families that a deployment removes.
    pub removed_families: &'static [&'static str],
    /// The families that prefer a duplicate to a lost mail.
    pub at_least_once_families: &'static [&'static str],
}

impl Oracle {
    pub fn new(settings: Settings) -> Self {
        let state = State {
            settings,
            ..State::default()
        };
        Self {
            inner: RefCell::new(state),
        }
    }

    /// Registers a fact that callers may submit.
    pub fn record_fact(&self, name: &str, expected_mail: ExpectedMail) {
        self.inner.borrow_mut().facts.insert(name.to_owned(), expected_mail);
    }

    pub fn report(&self) -> std::cell::RefMut<'_, Report> {
        std::cell::RefMut::map(self.inner.borrow_mut(), |state| &mut state.report)
    }

    pub fn violations(&self) -> Vec<Violation> {
        self.inner.borrow().violations.clone()
    }

    /// Whether this invariant has been violated so far.
    pub fn has_broken(&self, invariant: Invariant) -> bool {
        let state = self.inner.borrow();
        state.violations.iter().any(|known| known.invariant == invariant)
    }

    pub fn report_violation(&self, invariant: Invariant, what: String) {
        self.inner.borrow_mut().add_violation(invariant, what);
    }

    /// Returns the current rows by id.
    pub fn rows(&self) -> Rc<BTreeMap<String, OutboxRow>> {
        Rc::clone(&self.inner.borrow().rows)
    }

    /// Returns the current row of a fact.
    pub fn row_of(&self, fact: &str) -> Option<OutboxRow> {
        let state = self.inner.borrow();
        state.rows.get(state.row_by_fact.get(fact)?).cloned()
    }

    /// Returns the true time since which a row is due for the relay. A delayed write may store a time that has already
    /// passed, and the row is then due from the commit on.
    pub fn due_since(&self, row: &OutboxRow) -> Option<i64> {
        let state = self.inner.borrow();
        let changed = state.changed_at.get(&row.id).copied().unwrap_or_default();
        // A mail that a pause holds has no time of its own, and needs an excuse for as long as it waits.
        row.relay_at.map(|at| {
            if row.is_held_by_a_pause() {
                changed
            } else {
                at.max(changed)
            }
        })
    }

    /// Whether this run of a handler has an attempt open.
    pub fn has_open_attempt(&self, who: Invocation) -> bool {
        let state = self.inner.borrow();
        let mut open = state.attempts.values().filter(|attempt| attempt.outcome.is_none());
        open.any(|attempt| state.made_claim(who, &attempt.claim_token))
    }

    /// Checks that a text written to `place` has no personal data, which the simulation recognises by a marker.
    pub fn check_no_personal_data(&self, place: &str, text: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::NoPersonalDataLeak);
        if text.to_ascii_lowercase().contains(super::plan::MARKER) {
            state.add_violation(Invariant::NoPersonalDataLeak, format!("{place} holds personal data"));
        }
    }
}

impl State {
    fn add_violation(&mut self, invariant: Invariant, what: String) {
        // A violation can be detected again at every step, so record it only once.
        if !self
            .violations
            .iter()
            .any(|known| known.invariant == invariant && known.what == what)
        {
            crate::trace::Trace::newest().add_violation(invariant, &what);
            self.violations.push(Violation { invariant, what });
        }
    }

    /// How many attempts of a row are open or may have been accepted.
    fn unclear_attempts(&self, row: &OutboxRow) -> usize {
        let attempts = self.attempts.values().filter(|attempt| attempt.outbox_id == row.id);
        attempts.filter(|attempt| attempt.is_unclear()).count()
    }

    /// Whether a call under this key was accepted, or could have been as far as the Worker can determine.
    fn may_have_been_accepted(&self, key: &str) -> bool {
        let may_be_accepted =
            |call: &Call| matches!(call.learned, None | Some(KnownOutcome::Doubt | KnownOutcome::Accepted));
        // A body that the provider refuses as malformed cannot have been accepted in an earlier call either.
        let mut calls = self.calls.iter().filter(|call| call.key == key);
        calls.any(|call| call.accepted || (may_be_accepted(call) && !self.malformed.contains(key)))
    }
}
