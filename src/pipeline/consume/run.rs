//! Step 1: claims the mails of a queue batch and has them sent, first all ordinary ones and then each poison message.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::ack_or_retry::{self, AckOrRetry};
use crate::config::Config;
use crate::config::timing::BATCH_MAX;
use crate::db::consume::claim::{ClaimRequest, Claimed, claim};
use crate::db::consume::standing::MailState;
use crate::mail::codes::LogCode;
use crate::mail::id::claim_token;
use crate::mail::status;
use crate::mail::time::Millis;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// The most bytes of letters, attachments and frozen requests that one claim reads: the answer must fit into a Worker's
/// memory several times. A larger mail is claimed alone. Its files in the store may have as much again, or be one mail's.
const CLAIM_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The most poison messages that one invocation runs. Each costs three round trips and a call.
const POISON_MESSAGES_MAX: usize = 4;
/// The most by which slots are planned ahead to allow for the round trip that opens the attempts.
const ROUND_TRIP_LEAD_MAX: Duration = Duration::from_millis(500);
/// The subrequests of one poison message: claim, open, call, settle.
const POISON_MESSAGE_SUBREQUESTS: usize = 4;

/// What the consumer has found out about the queue messages of one mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageOutcome {
    /// The mail's state is known, and its messages get this decision.
    Decided(AckOrRetry),
    /// The claim failed, so nothing is known and the messages are retried.
    Unfinished,
    /// The database has no such mail, so the messages are parked.
    MailMissing,
}

/// A lease on some mails. Only the holder of its token may change them, until it ends.
pub(super) struct Claim {
    pub(super) token: String,
    pub(super) ends: Millis,
    /// How long the claim's round trip took: the estimate for the next one.
    pub(super) took: Duration,
}

/// One run of the consumer over a queue batch. Its methods are the steps, in this file, `send.rs` and `settle.rs`.
pub(super) struct Run<'a, W> {
    pub(super) world: &'a W,
    pub(super) config: &'a Config,
}

impl<W: World> Run<'_, W> {
    /// Claims, sends and settles these mails. Returns an outcome for each id.
    pub(super) async fn process(&self, ids: &[&str]) -> BTreeMap<String, MessageOutcome> {
        let mut outcomes = BTreeMap::new();
        outcomes.extend(ids.iter().map(|id| ((*id).to_owned(), MessageOutcome::Unfinished)));
        let timing = &self.config.timing;
        let calls_max = timing.calls_per_invocation();
        let Some((claimed, claim)) = self.claim(ids, calls_max, false, None).await else {
            return outcomes;
        };
        let poison_ids = self.decide_unclaimed(ids, &claimed, &mut outcomes);
        // What the claim counted as one call may become several, one batch for each UTC offset. So the subrequests of
        // one poison message are reserved.
        let reserved = if poison_ids.is_empty() {
            0
        } else {
            POISON_MESSAGE_SUBREQUESTS
        };
        let calls = self
            .send(
                claimed,
                false,
                calls_max.saturating_sub(reserved).max(1),
                &claim,
                &mut outcomes,
            )
            .await;

        let mut left = calls_max.saturating_sub(calls) / POISON_MESSAGE_SUBREQUESTS;
        if calls == 0 {
            // If no call was made, the subrequests are enough for one poison message, even on the smallest plan.
            left = left.max(1);
        }
        for id in poison_ids.iter().take(left.min(POISON_MESSAGES_MAX)) {
            if let Some((claimed, claim)) = self.claim(&[id], 1, true, None).await {
                self.decide_unclaimed(&[id], &claimed, &mut outcomes);
                self.send(claimed, true, calls_max, &claim, &mut outcomes).await;
            }
        }
        outcomes
    }

    /// Step 1. `None` if the database failed.
    pub(super) async fn claim(
        &self,
        ids: &[&str],
        calls_max: usize,
        alone: bool,
        room_by: Option<Millis>,
    ) -> Option<(Claimed<'_>, Claim)> {
        let timing = &self.config.timing;
        let now = self.world.clock().now();
        let mut lease = Claim {
            token: claim_token(self.world.random()),
            ends: now.plus(timing.claim_time),
            took: Duration::ZERO,
        };
        let calls_max = calls_max.clamp(1, BATCH_MAX);
        let request = ClaimRequest {
            ids,
            token: &lease.token,
            now,
            expires_at: lease.ends,
            relay_at: lease.ends.plus(timing.skew),
            calls_max,
            calls_beside_poison: timing
                .calls_per_invocation()
                .saturating_sub(POISON_MESSAGE_SUBREQUESTS)
                .clamp(1, calls_max),
            bytes_max: CLAIM_BYTES_MAX,
            alone,
            room_by,
            batch_families: &self.config.batch_families(),
        };
        match claim(self.world.database(), &request, self.config.program()).await {
            Ok(claimed) => {
                lease.took = self.world.clock().now().since(now).min(ROUND_TRIP_LEAD_MAX);
                Some((claimed, lease))
            }
            Err(error) => {
                self.log_database_error(LogCode::ClaimFailed, &error);
                None
            }
        }
    }

    /// Sets a first outcome for every id from the state that the claim read. Returns the ids of the poison messages.
    fn decide_unclaimed(
        &self,
        ids: &[&str],
        claimed: &Claimed<'_>,
        outcomes: &mut BTreeMap<String, MessageOutcome>,
    ) -> Vec<String> {
        let now = self.world.clock().now();
        let timing = &self.config.timing;
        outcomes.extend(ids.iter().map(|id| ((*id).to_owned(), MessageOutcome::MailMissing)));
        // A batch request is isolated as a whole, and claiming one of its mails claims them all.
        let (mut poison_ids, mut requests) = (Vec::new(), BTreeSet::new());
        for mail in &claimed.standings {
            let decision = if mail.is_ours {
                // Unless the settle decides otherwise, the message comes again after the claim's end.
                ack_or_retry::retry_after(timing.claim_time.saturating_add(timing.skew))
            } else {
                ack_or_retry::for_unclaimed_mail(mail, now, timing)
            };
            outcomes.insert(mail.id.clone(), MessageOutcome::Decided(decision));
            if !mail.is_ours
                && must_run_isolated(mail, now)
                && mail.request_id.as_ref().is_none_or(|request| requests.insert(request))
            {
                poison_ids.push(mail.id.clone());
            }
        }
        poison_ids
    }

    /// Logs the mails that others have claimed or changed since our claim, and decides about their messages.
    pub(super) fn report_lost_claims(&self, states: &[MailState], outcomes: &mut BTreeMap<String, MessageOutcome>) {
        let now = self.world.clock().now();
        for mail in states.iter().filter(|mail| !mail.is_ours) {
            let decision = ack_or_retry::for_unclaimed_mail(mail, now, &self.config.timing);
            outcomes.insert(mail.id.clone(), MessageOutcome::Decided(decision));
            self.world
                .log()
                .write(Level::Warn, LogCode::ClaimLost, &[("outboxId", Field::Id(&mail.id))]);
        }
    }

    pub(super) fn log_database_error(&self, code: LogCode, error: &DatabaseError) {
        self.world.log().warn(code, error.code());
    }
}

/// Whether a mail could be claimed now, but only in isolation, because its last claim ended without a settle.
fn must_run_isolated(mail: &MailState, now: Millis) -> bool {
    let is_over = |at: i64| at <= now.get();
    mail.status.standing() == status::Standing::Open
        && mail.is_poison
        && is_over(mail.due_at)
        && mail.claim_expires_at.is_none_or(is_over)
}
