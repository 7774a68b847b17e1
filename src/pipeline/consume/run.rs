//! The queue consumer's entry point, `consume`, and its run over one batch of messages, which each hold a mail's id. A
//! run claims the mails, sends them, and stores the results (*settles* them).
//!
//! If a mail's previous claim expired without a result, that mail may have crashed the Worker. Such a *poison message*
//! is sent alone and last, so that another crash affects no other mail. If B is suspected among A, B and C, then A and
//! C are sent and settled first, and only then is B claimed.
//!
//! Cloudflare limits an invocation's subrequests. Each database transaction and each provider call costs one, so a run
//! claims only what it can afford.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::ack_or_retry::{AckOrRetry, ReceivedMessage, retry_after};
use super::comeback::{Arrival, Comeback, Seen, Standing, comeback};
use super::decide::SHORT_WAIT;
use super::wake::Waking;
use crate::config::Config;
use crate::config::timing::BATCH_MAX;
use crate::db::consume::claim::{ClaimRequest, Claimed, DeferredClaim, claim};
use crate::db::consume::mail_states::{self, MailState};
use crate::db::consume::settle::note_database_failure;
use crate::mail::codes::LogCode;
use crate::mail::envelope::Envelope;
use crate::mail::id::{claim_token, lone_claim_token};
use crate::mail::sorting::StableSort;
use crate::mail::status;
use crate::mail::time::Millis;
use crate::pipeline::unreadable::{MessageOutcome, handle_batch};
use crate::ports::subrequests::{CONSUMER_COST, POISON_MESSAGE_COST, REQUEST_COST, Subrequests};
use crate::ports::{Broker, Level, Log as _, World};
use crate::provider::{self, Provider};

/// The most bytes of content, attachments and stored requests that one claim reads.
///
/// The response must fit into a Worker's memory several times. A larger mail is claimed alone. The same limit applies
/// separately to attachments in the file store.
const CLAIM_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The most poison messages that one invocation runs. Each costs three round trips and a call.
const POISON_MESSAGES_MAX: usize = 4;
/// One subrequest for quarantining messages, and one to spare.
const SUBREQUESTS_KEPT_BACK: usize = 2;
/// The cap on `Lease::round_trip`. A rate-limited call is delayed by up to that estimate, because a database
/// transaction has to finish before the call can start.
pub(super) const ROUND_TRIP_LEAD_MAX: Duration = Duration::from_millis(500);

/// Handles a batch of the main queue, and returns one decision for each message, in their order. It never fails: a
/// message whose work cannot be done is retried.
pub async fn consume(
    world: &impl World,
    broker: &impl Broker,
    config: &Config,
    messages: &[ReceivedMessage],
) -> Vec<AckOrRetry> {
    let send = async |ids: &[&str]| {
        let mut run = Run::new(world, config, config.timing.subrequests());
        if messages.iter().all(follows_inline_send) && run.decide_without_claim(ids).await {
            return run.outcomes(ids);
        }
        run.process(ids, ClaimKind::FromQueue).await;
        let woken = run.waking.woken.clone();
        let without_message = woken.iter().map(String::as_str).filter(|id| !ids.contains(id));
        run.finish(broker, &Vec::from_iter(without_message), Arrival::Woken)
            .await;
        run.outcomes(ids)
    };
    // This calls `send` with the ids in the messages. Messages that are unreadable, or whose mail does not exist, are
    // stored for an operator to inspect, and then acknowledged.
    handle_batch(world, "queue", messages, send).await
}

/// Whether the message's mail has most likely been sent inline by now.
fn follows_inline_send(message: &ReceivedMessage) -> bool {
    message.attempts <= 1 && Envelope::read(message.body.as_deref()).is_ok_and(|envelope| envelope.inline)
}

/// Which of the mails that are due a claim takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ClaimKind {
    /// The listed mails, except poison messages.
    Listed,
    /// Like `Listed`, and also woken mails and those whose messages wait behind a mailing.
    FromQueue,
    /// Like `Listed`, but only if the rate limit allows a call by this time and few such mails are claimed. It serves
    /// a request that tries to send its new mails at once, without the queue.
    IfSlotFreeBy(Millis),
    /// Only a poison message.
    Isolated,
}

impl ClaimKind {
    /// Whether it is for an ordinary mail that came alone.
    pub(super) const fn is_lone(self) -> bool {
        self.slot_by().is_some()
    }

    pub(super) const fn slot_by(self) -> Option<Millis> {
        match self {
            Self::IfSlotFreeBy(at) => Some(at),
            Self::Listed | Self::FromQueue | Self::Isolated => None,
        }
    }
}

/// The token and deadlines of a claim. Until it expires, only the holder of the token may change its mails.
pub(super) struct Lease {
    pub(super) kind: ClaimKind,
    pub(super) token: String,
    /// When its calls must have ended.
    pub(super) calls_end_by: Millis,
    /// When the claim expires. This is later than `calls_end_by` if time is kept for a slow reply.
    pub(super) expires_at: Millis,
    /// How long the claim's round trip took: the estimate for the next one.
    pub(super) round_trip: Duration,
}

/// One run of the consumer over a queue batch. Its methods are the steps, in this file, `send.rs` and `settle.rs`.
pub(super) struct Run<'a, W> {
    pub(super) world: &'a W,
    pub(super) config: &'a Config,
    /// How long its claims last.
    pub(super) claim_time: Duration,
    /// The part of `claim_time` that is reserved for a slow reply: see `Config::extra_reply_time`.
    pub(super) last_reply_time: Duration,
    /// The subrequests that are actually left. This count falls as the run proceeds.
    pub(super) subrequests: Subrequests,
    /// The subrequests that are planned for sending, fixed before a claim and at least 1. An ordinary provider call
    /// uses one of them, and a poison message `POISON_MESSAGE_COST`, because it needs transactions of its own.
    pub(super) calls_max: usize,
    /// The mails' states as last read, by id; `None` for one that does not exist.
    pub(super) seen: BTreeMap<String, Option<Seen>>,
    pub(super) waking: Waking,
    /// The claim that the next round has to make. If it is still here afterwards, it was not made.
    pub(super) deferred_claim: Option<DeferredClaim>,
    /// Whether the database has failed one of its claims or a write under one, by no fault of a statement.
    pub(super) has_database_failed: bool,
    /// How many SMTP connections it may open, each of which costs a subrequest.
    smtp_connections: usize,
}

impl<'a, W: World> Run<'a, W> {
    pub(super) fn new(world: &'a W, config: &'a Config, mut subrequests: Subrequests) -> Self {
        let uses_smtp = config
            .providers
            .in_use()
            .filter_map(provider::named)
            .any(Provider::uses_smtp);
        let smtp_connections = if uses_smtp { config.timing.connections() } else { 0 };
        let extra_times = config.providers.in_use().map(|name| config.extra_reply_time(name));
        let last_reply_time = extra_times.max().unwrap_or_default();
        subrequests.take(SUBREQUESTS_KEPT_BACK);
        let mut run = Self {
            world,
            config,
            claim_time: config.timing.claim_time.saturating_add(last_reply_time),
            last_reply_time,
            subrequests,
            calls_max: 0,
            seen: BTreeMap::new(),
            waking: Waking::default(),
            deferred_claim: None,
            has_database_failed: false,
            smtp_connections,
        };
        run.plan_calls();
        run
    }

    /// Sets `calls_max` from the subrequests that are left.
    pub(super) fn plan_calls(&mut self) {
        // Subtract the consumer's fixed overhead, and one subrequest for opening each SMTP connection. After that, an
        // SMTP mail costs one subrequest like any other: its dialogue is free, but includes a database transaction.
        let overhead = CONSUMER_COST - SUBREQUESTS_KEPT_BACK + self.smtp_connections;
        self.calls_max = self.subrequests.left_after(overhead).max(1);
    }

    /// Claims, sends and settles these mails, in two phases:
    ///
    /// 1. The ordinary mails, together. If a poison message is due, they leave enough subrequests for it.
    /// 2. The poison messages, one at a time, up to `POISON_MESSAGES_MAX` and while the subrequests last.
    ///
    /// If the first claim fails, the mails get no outcome, and the queue delivers their messages again.
    pub(super) async fn process(&mut self, ids: &[&str], kind: ClaimKind) {
        let Some((claimed, lease)) = self.claim(ids, kind).await else {
            return;
        };
        let now = self.world.now();
        self.note_first_states(ids, &claimed.states, now);
        let poison_ids = poison_ids(&claimed.states, now);
        let calls_allowed = if poison_ids.is_empty() {
            self.calls_max
        } else {
            self.calls_beside_poison()
        };
        let calls_made = self.send(claimed, &lease, calls_allowed).await;

        let unused_subrequests = self.calls_max.saturating_sub(calls_made);
        let mut affordable = unused_subrequests / POISON_MESSAGE_COST;
        if calls_made == 0 {
            // By itself, one poison message fits even the limit of Cloudflare's smallest plan.
            affordable = affordable.max(1);
        }
        for id in poison_ids.iter().take(affordable.min(POISON_MESSAGES_MAX)) {
            // Extra transactions may have used up the subrequests that were planned for this message.
            if self.subrequests.has(POISON_MESSAGE_COST)
                && let Some((claimed, lease)) = self.claim(&[id], ClaimKind::Isolated).await
            {
                self.note_first_states(&[id], &claimed.states, self.world.now());
                self.send(claimed, &lease, self.calls_max).await;
            }
        }
        if !poison_ids.is_empty() && self.has_database_failed && self.subrequests.try_take(REQUEST_COST) {
            // If this fails too, so do the relay's ticks, most likely.
            let noted = note_database_failure(self.world.database(), self.world.now()).await;
            self.world.ok_or_warn(LogCode::DatabaseFailed, noted);
        }
    }

    /// The most calls that leave enough subrequests for one poison message, so that other mails cannot starve it.
    fn calls_beside_poison(&self) -> usize {
        self.calls_max.saturating_sub(POISON_MESSAGE_COST).max(1)
    }

    pub(super) fn new_lease(&self, kind: ClaimKind, now: Millis) -> Lease {
        Lease {
            kind,
            token: match kind.is_lone() {
                true => lone_claim_token(self.world.random()),
                false => claim_token(self.world.random()),
            },
            calls_end_by: now.plus(self.claim_time).minus(self.last_reply_time),
            expires_at: now.plus(self.claim_time),
            round_trip: Duration::ZERO,
        }
    }

    /// Claims the mails among `ids` that are due, and reads their data. Returns `None` if the database failed.
    pub(super) async fn claim(&mut self, ids: &[&str], kind: ClaimKind) -> Option<(Claimed<'a>, Lease)> {
        let timing = &self.config.timing;
        let now = self.world.now();
        let mut lease = self.new_lease(kind, now);
        let alone = kind == ClaimKind::Isolated;
        let affordable = self
            .config
            .timing_of(self.config.providers.usual)
            .calls_within(self.calls_max);
        let calls_to_claim = if alone { 1 } else { affordable.min(BATCH_MAX) };
        let request = ClaimRequest {
            ids,
            token: &lease.token,
            now,
            expires_at: lease.expires_at,
            // If this Worker crashes, the relay queues the mails again from this time on.
            relay_at: lease.expires_at.plus(timing.skew),
            calls_max: calls_to_claim,
            calls_beside_poison: self.calls_beside_poison().min(calls_to_claim),
            bytes_max: CLAIM_BYTES_MAX,
            alone,
            takes_others: kind == ClaimKind::FromQueue,
            slot_by: kind.slot_by(),
            daily_limits: &self.config.daily_limits,
            batching: &self.config.batching(),
        };
        self.subrequests.take(REQUEST_COST);
        let claimed = claim(self.world.database(), &request, self.config.send_settings()).await;
        self.has_database_failed |= claimed.as_ref().is_err_and(|error| !error.is_statement_failure());
        let claimed = self.world.ok_or_warn(LogCode::ClaimFailed, claimed)?;
        lease.round_trip = self.world.now().since(now).min(ROUND_TRIP_LEAD_MAX);
        Some((claimed, lease))
    }

    /// Decides about the messages by a single read, which is far cheaper than a claim. Returns false if a claim is
    /// needed after all.
    async fn decide_without_claim(&mut self, ids: &[&str]) -> bool {
        self.subrequests.take(REQUEST_COST);
        self.plan_calls();
        let states = mail_states::read(self.world.database(), ids, self.world.now()).await;
        let Some(states) = self.world.ok_or_warn(LogCode::ClaimFailed, states) else {
            // Without outcomes, the queue delivers the messages again.
            return true;
        };
        let now = self.world.now();
        // A mail is missing only by the word of a claim, which checks that the database is open.
        let needs_claim = states.len() < ids.len() || states.iter().any(|mail| can_be_claimed(mail, now));
        if !needs_claim {
            self.note_first_states(ids, &states, now);
        }
        !needs_claim
    }

    /// Notes the states that a claim has read. The other `ids` do not exist.
    fn note_first_states(&mut self, ids: &[&str], states: &[MailState], now: Millis) {
        self.seen.extend(ids.iter().map(|id| ((*id).to_owned(), None)));
        for mail in states {
            let mut seen = self.seen_of(mail, now);
            if mail.is_ours {
                // This holds unless the mail is settled.
                seen.standing = Standing::ClaimedUntil(now.plus(self.claim_time).plus(self.config.timing.skew));
            } else {
                seen.urgent_since = mail.urgent_retry_since;
            }
            self.seen.insert(mail.id.clone(), Some(seen));
        }
    }

    pub(super) fn note_state(&mut self, mail: &MailState, now: Millis) {
        self.seen.insert(mail.id.clone(), Some(self.seen_of(mail, now)));
    }

    fn seen_of(&self, mail: &MailState, read_at: Millis) -> Seen {
        let standing = match mail.claim_expires_at {
            _ if mail.status.phase() != status::Phase::Open => Standing::Finished,
            Some(end) => Standing::ClaimedUntil(end.plus(self.config.timing.skew).plus(SHORT_WAIT)),
            None => Standing::DueAt(mail.due_at),
        };
        Seen {
            standing,
            read_at,
            urgent_since: None,
        }
    }

    /// Whether the mail was last seen unfinished and without a claim.
    pub(super) fn is_waiting(&self, id: &str) -> bool {
        matches!(self.seen.get(id), Some(Some(seen)) if matches!(seen.standing, Standing::DueAt(_)))
    }

    pub(super) fn comeback(&self, id: &str, arrival: Arrival) -> Comeback {
        match self.seen.get(id) {
            Some(Some(seen)) => comeback(*seen, arrival, self.world.now(), self.config.timing.tick),
            _ => Comeback::LeftToOthers,
        }
    }

    /// The comeback in the queue's terms.
    pub(super) fn message_for(&self, id: &str, arrival: Arrival) -> AckOrRetry {
        match self.comeback(id, arrival) {
            Comeback::Message(at) | Comeback::Inline(at) => retry_after(at.since(self.world.now())),
            Comeback::LeftToOthers => AckOrRetry::Acknowledge,
        }
    }

    /// What becomes of the messages of these mails. One whose state could not be read gets no outcome.
    fn outcomes(&self, ids: &[&str]) -> BTreeMap<String, MessageOutcome> {
        let mut outcomes = BTreeMap::new();
        for &id in ids {
            let [first, later] =
                [Arrival::FirstDelivery, Arrival::Redelivery].map(|arrival| self.message_for(id, arrival));
            outcomes.extend(self.seen.get(id).map(|seen| match seen {
                Some(_) => (id.to_owned(), MessageOutcome::ByDelivery { first, later }),
                None => (id.to_owned(), MessageOutcome::MailMissing),
            }));
        }
        outcomes
    }

    /// Logs the mails that others have claimed or changed since our claim, and notes their states.
    pub(super) fn report_lost_claims(&mut self, states: &[MailState]) {
        let now = self.world.now();
        for mail in states.iter().filter(|mail| !mail.is_ours) {
            self.note_state(mail, now);
            self.world.log().about_mail(Level::Warn, LogCode::ClaimLost, &mail.id);
        }
    }
}

fn can_be_claimed(mail: &MailState, now: Millis) -> bool {
    let is_due = mail.status.phase() == status::Phase::Open && mail.due_at <= now;
    is_due && !mail.is_ours && mail.claim_expires_at.is_none_or(|at| at <= now)
}

/// The mails that could be claimed now, but only in isolation, because their last claim ended without a settle.
///
/// They take turns, or those that are put off again and again could keep out the very mail that they wait for.
fn poison_ids(states: &[MailState], now: Millis) -> Vec<String> {
    let (mut ids, mut seen_requests) = (Vec::new(), BTreeSet::new());
    let mut states = Vec::from_iter(states);
    states.order_by_key(|mail| mail.updated_at);
    for mail in states {
        if mail.is_poison && can_be_claimed(mail, now) {
            // A batch request is isolated as a whole, and claiming one of its mails claims them all.
            let is_first_of_request = mail.request_id.as_ref().is_none_or(|id| seen_requests.insert(id));
            if is_first_of_request {
                ids.push(mail.id.clone());
            }
        }
    }
    ids
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_poison_message_that_has_waited_longest_goes_first() {
        let states = [("a", 2), ("b", 3), ("c", 1)].map(|(id, updated_at)| MailState {
            id: id.to_owned(),
            status: status::Status::Retry,
            cause: String::new(),
            updated_at: Millis::new(updated_at),
            family: String::new(),
            not_after: None,
            provider_message_id: None,
            is_sent_twice: false,
            request_id: None,
            is_ours: false,
            claim_expires_at: None,
            due_at: Millis::new(0),
            urgent_retry_since: None,
            is_poison: true,
        });
        assert_eq!(poison_ids(&states, Millis::new(4)), ["c", "a", "b"]);
    }
}
