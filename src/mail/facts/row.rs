//! Holds a mail's database row, and answers the questions that need nothing else.
//!
//! Before the first attempt, the provider request is frozen, so that the provider can deduplicate a retry. A *batch* is
//! one such request that carries several mails.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::mail::attempt::{Refusal, Refusals};
use crate::mail::delivery::EventKind;
use crate::mail::sorting::Gather;
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// A mail as the database has it. The fields are the columns of its row, with times in Unix ms.
#[derive(Clone, Debug, Default)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the outbox, documented in the migrations"
)]
pub struct Mail {
    pub id: String,
    pub seq: i64,
    pub family: String,
    pub template: Option<String>,
    /// The hash of the first address in `to`.
    pub recipient_hash: String,
    pub domain_hash: Option<String>,
    /// All recipients in order, if the mail has several; otherwise empty.
    pub recipients: Vec<Recipient>,
    /// The positions of the recipients that its frozen request leaves out, or that its next request is to leave out.
    pub left_out: Vec<usize>,
    /// The id of the first mail of the app's `/emails/batch` request. Mails with the same value may share a provider
    /// request; `is_in_a_batch` returns whether this one does.
    pub app_batch_id: Option<String>,
    /// The idempotency key, and so the `request_id`, of a provider request that carries only this mail.
    pub idempotency_key: String,
    pub status: Status,
    /// The reason code for `status`.
    pub cause: String,
    pub last_error: Option<String>,
    /// What the provider has reported about the delivery, such as a bounce.
    pub delivery: Option<EventKind>,
    /// When another consumer's claim expires; `None` if no other consumer holds the mail.
    pub claim_expires_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    /// The deadline for sending.
    pub not_after: Option<i64>,
    /// When it was recorded, or the later time for which it was scheduled.
    pub first_due_at: i64,
    /// Its latest turn in the backlog of a provider's quota.
    pub quota_turn_at: Option<i64>,
    /// Whether a pause held it at the end of its last claim.
    pub was_held: bool,
    /// Whether it has been woken since.
    pub was_woken: bool,
    /// When the mail's cancellation was requested.
    pub called_off_at: Option<i64>,
    /// When an operator resolved its unknown outcome by sending it again, unless that resend has ended unsent.
    pub resolved_at: Option<i64>,
    /// Whether it is mass mail, such as a newsletter, which is queued only as fast as the rate limit allows.
    pub bulk: bool,
    /// Whether it must not be batched, because a batch request with it was refused.
    pub goes_alone: bool,
    /// How often a Worker crashed while it was processing only this mail.
    pub isolated_crashes: u32,
    pub attempt_count: u32,
    /// How many earlier claims ended without counting as an attempt. They lengthen its waits.
    pub uncounted_attempts: u32,
    /// How often it was claimed, a running claim included.
    pub claim_count: u32,
    /// The number of ambiguous attempts with its present request: those that the provider may have accepted.
    pub ambiguous_attempts: u32,
    /// The provider that may have sent this mail already. It is set when Sealpost discards an ambiguous request and
    /// sends the mail anew, because its family prefers a duplicate to a lost mail (`at_least_once`).
    pub first_copy_provider: Option<String>,
    /// One tally for each provider that has refused it. The provider that did so most recently comes last.
    pub refusals: Vec<Refusals>,
    /// The time from which the lifetime of the provider's idempotency key is counted.
    pub key_first_seen_at: Option<i64>,
    /// The id of its frozen request, which the mails of a batch share.
    pub request_id: Option<String>,
    /// Its position among the mails of that request.
    pub request_position: Option<usize>,
    /// The hash of its frozen request, once it has one.
    pub request_sha256: Option<String>,
    pub provider: Option<String>,
    /// The provider account that its frozen request is for.
    pub provider_scope: Option<String>,
    /// Whether this mail has become needless: it is an operator's resend of a mail with an unknown outcome, and the
    /// original or an earlier resend has since proved to be sent.
    pub earlier_was_sent: bool,
}

impl Mail {
    /// Whether it is too late to cancel or suppress this mail, because the provider may have accepted its batch.
    ///
    /// Only repeating the whole batch reveals the result. Stopping it would leave the other mails unknown, and perhaps
    /// unsent. Bulk mails are stopped anyway, because honouring an unsubscribe matters more for them.
    pub fn must_be_repeated_for_others(&self) -> bool {
        self.is_in_a_batch() && !self.bulk && self.may_have_been_accepted()
    }

    /// Whether the provider may have accepted the current request. If so, the mail must never be reported as unsent.
    pub fn may_have_been_accepted(&self) -> bool {
        self.ambiguous_attempts > 0
    }

    /// Whether it is frozen in a batch request, so that it goes out with the other mails or not at all.
    pub fn is_in_a_batch(&self) -> bool {
        // A request for a single mail has that mail's idempotency key as its id, so any other id is a batch's.
        self.request_id.as_ref().is_some_and(|id| *id != self.idempotency_key)
    }

    /// Returns this provider's refusals of the mail.
    pub fn refusals_by(&self, provider: &str) -> Option<&Refusals> {
        self.refusals.iter().find(|refusals| refusals.provider == provider)
    }

    /// Counts this provider's refusals of the mail. Returns 0 if the latest was only a deferral, such as greylisting.
    pub fn refusals_unless_deferred_by(&self, provider: &str) -> u32 {
        match self.refusals_by(provider) {
            Some(refusals) if refusals.deferrals.is_none() => refusals.count,
            _ => 0,
        }
    }

    /// Returns the mail's refusals with one added. The refusing provider moves to the end of the list, so that routing
    /// prefers the other provider next time.
    pub fn refusals_with(&self, refusal: Refusal, provider: &str, now: Millis) -> Vec<Refusals> {
        let mut tally = self.refusals_by(provider).cloned().unwrap_or_default();
        provider.clone_into(&mut tally.provider);
        if refusal == Refusal::RateLimit {
            tally.rate_limits = tally.rate_limits.saturating_add(1);
        } else {
            tally.count = tally.count.saturating_add(1);
            // A deferral begins or extends a streak of deferrals, and another refusal ends it.
            tally.deferrals = if refusal == Refusal::Deferral {
                let (streak_length, streak_began_at) = tally.deferrals.unwrap_or((0, now.get()));
                Some((streak_length.saturating_add(1), streak_began_at))
            } else {
                None
            };
            tally.last_at = Some(now.get());
            tally.for_good = refusal == Refusal::ForGood;
        }
        let others = self.refusals.iter().filter(|other| other.provider != provider);
        others.cloned().chain([tally]).collect()
    }

    /// The hashes of its recipients' domains, each once.
    pub fn domain_hashes(&self) -> BTreeSet<&str> {
        let others = self.recipients.iter().map(|recipient| recipient.domain_hash.as_str());
        others.chain(self.domain_hash.as_deref()).gather()
    }

    /// The earliest time at which the mail may be sent (Unix ms).
    pub(crate) fn due_at(&self) -> Option<i64> {
        self.next_attempt_at.max(self.not_before)
    }

    /// Whether this is a bulk mail that is queued only when the rate limit has capacity for it.
    pub(crate) fn needs_admission(&self) -> bool {
        self.bulk && !self.may_have_been_accepted() && matches!(self.status, Status::Pending | Status::Retry)
    }
}

/// One recipient of a mail that has several, by hashes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipient {
    /// The hash of the address.
    pub hash: String,
    /// The hash of its domain.
    pub domain_hash: String,
    /// Whether it is named in `to`.
    pub is_to: bool,
}
