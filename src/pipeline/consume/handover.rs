//! Records the point of no return in an SMTP conversation (a *dialogue*).
//!
//! SMTP has no idempotency key, so a mail that may have been accepted cannot be retried. But a server cannot accept a
//! mail before the last step, the end of its data. An SMTP attempt is therefore first stored as "certainly not sent".
//! Just before the last step, a transaction (the *handover*) marks it as "possibly sent". A crash before the handover
//! leaves the mail safe to retry.
//!
//! Only one handover runs at a time, and the dialogues that arrive meanwhile form a *group* that shares the next one.
//! If B and C arrive during A's transaction, B waits for it to end and then records both itself and C, while C waits
//! for B's result.

use core::cell::{Cell, RefCell};
use core::time::Duration;
use std::rc::Rc;

use futures_util::lock::Mutex;

use super::request::ClaimedMail;
use super::run::Lease;
use crate::config::Timing;
use crate::db::consume::change::Change;
use crate::db::consume::hand_over::{HandedOver, hand_over};
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::handover::{Handover, RetryStage};

/// The last step needs at least the provider timeout divided by this. With less time for the server's reply, the mail
/// would more likely end as `unknown` than as `sent`.
const LAST_REPLY_DIVISOR: u32 = 5;

/// The state through which concurrent dialogues share handover transactions.
#[derive(Default)]
pub(super) struct Handovers {
    /// The group that arriving dialogues join.
    pub(super) next: RefCell<Group>,
    /// Locked while a transaction runs.
    running: Mutex<()>,
}

/// The input and result of one handover transaction.
#[derive(Default)]
pub(super) struct Group {
    /// The ids of the attempts to mark as "possibly sent".
    attempts: Vec<String>,
    /// The results of the dialogues that have ended since the last transaction. The code that runs the dialogues adds
    /// them here, so that they are stored early and survive a crash of this Worker.
    pub(super) finished: Vec<Change>,
    /// The result; `None` until the transaction has run.
    recorded: Rc<Mutex<Option<HandedOver>>>,
}

/// The callbacks that the SMTP client uses during one dialogue.
pub(super) struct Dialogue<'a, W> {
    pub(super) world: &'a W,
    pub(super) timing: &'a Timing,
    pub(super) give_way_bucket: Option<String>,
    /// This Worker's exclusive right to send the mail, for a limited time.
    pub(super) lease: &'a Lease,
    pub(super) handovers: &'a Handovers,
    /// The mail being sent, and the id of this attempt.
    pub(super) claimed: &'a ClaimedMail,
    /// Whether we aborted the dialogue before its last step. Its result must then be ignored.
    pub(super) is_aborted: Cell<bool>,
    /// Whether the handover has found `give_way_bucket` closed.
    pub(super) gives_way: Cell<bool>,
}

impl<W: World> Handover for Dialogue<'_, W> {
    /// Records the handover, and returns the timeout for the server's reply to the last step.
    ///
    /// Returns `None` if the client must abort: either the handover was not recorded, or the lease ends too soon to
    /// wait for that reply.
    async fn before_last_step(&self) -> Option<Duration> {
        let is_recorded = self.record_with_group().await;
        // Another Worker's clock may be ahead by `skew`, so that it sees the lease end earlier.
        let lease_time_left = self.lease.expires_at.minus(self.timing.skew).since(self.world.now());
        let may_proceed = is_recorded && lease_time_left >= self.timing.provider_timeout / LAST_REPLY_DIVISOR;
        self.is_aborted.set(!may_proceed);
        may_proceed.then(|| lease_time_left.min(self.timing.last_reply_time()))
    }

    /// How long the server has been deferring some of the mail's recipients, for example by greylisting. The client
    /// uses this to decide when to send without them.
    fn retry_stage(&self) -> RetryStage {
        let mail = &self.claimed.mail;
        let now = self.world.now();
        let deferrals = mail.refusals.iter().find_map(|refusals| refusals.deferrals);
        let (deferred_attempts, deferred_for) = match deferrals {
            Some((attempts, since)) => (attempts, now.since(Millis::new(since))),
            None => (0, Duration::ZERO),
        };
        // The time until the mail expires, minus one run of the scheduled job, by which a retry may be late.
        let time_left = mail
            .not_after
            .map(|end| Millis::new(end).since(now).saturating_sub(self.timing.tick));
        RetryStage::of(
            deferred_attempts,
            deferred_for,
            time_left,
            self.claimed.is_last_attempt(),
            self.timing.backoff_base,
        )
    }
}

impl<W: World> Dialogue<'_, W> {
    /// Joins the next group and waits for its transaction. Returns whether that has marked this dialogue's attempt.
    async fn record_with_group(&self) -> bool {
        let Self {
            world,
            handovers,
            claimed,
            ..
        } = self;
        handovers.next.borrow_mut().attempts.push(claimed.attempt.clone());
        let group_result = Rc::clone(&handovers.next.borrow().recorded);
        // The first member to get this lock runs the transaction, and the others find its result.
        let mut recorded = group_result.lock().await;
        if recorded.is_none() {
            // Wait for the previous group's transaction. Meanwhile, further dialogues can still join this group.
            let _running = handovers.running.lock().await;
            // Close the group, and leave an empty one for later arrivals.
            let group = handovers.next.take();
            let result = hand_over(
                world.database(),
                &self.lease.token,
                world.now(),
                &group.attempts,
                &group.finished,
            )
            .await;
            // After a database error, no attempt may proceed.
            *recorded = Some(world.ok_or_warn(LogCode::OpenFailed, result).unwrap_or_default());
        }
        let recorded = recorded.get_or_insert_default();
        self.gives_way.set(
            self.give_way_bucket
                .as_ref()
                .is_some_and(|bucket| recorded.closed_buckets.contains(bucket)),
        );
        recorded.attempts.contains(&claimed.attempt)
    }
}
