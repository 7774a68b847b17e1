//! Reads what a claim of a request's only mail would find, in the transaction that records the mail. With this
//! *preview*, the claim can share the transaction that opens the attempt, which saves a commit before the provider's
//! call.

use core::fmt;
use core::time::Duration;

use super::record::NewIntent;
use crate::db::consume::claim::{Claimed, HELD_BY_OTHERS_MAX, LimitReads, StoredContent, provider_buckets};
use crate::db::facts::Holds;
use crate::db::query::json;
use crate::db::row::{derive_with, parts, row};
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::codes::Cause;
use crate::mail::facts::{Mail, Recipient, SendSettings};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::DatabaseError;

/// Asks for a preview.
pub struct PreviewRequest<'a> {
    /// The mail, which must be due and have no attachments.
    pub intent: &'a NewIntent,
    /// Unless the mail is urgent: the time within which the rate limit must allow a call.
    pub slot_within: Option<Duration>,
    /// Whether there is a preview only if the mail would otherwise wait behind others in the queue.
    pub only_past_a_queue: bool,
    /// The Worker's settings.
    pub settings: SendSettings<'a>,
}

/// The columns in which new mails differ.
#[derive_with(row)]
struct NewMail {
    stored: StoredContent,
    seq: i64,
    family: String,
    template: Option<String>,
    recipient_hash: String,
    domain_hash: Option<String>,
    /// `max_per_recipient` may have excluded some recipients.
    left_out: Vec<usize>,
    batch_of: Option<String>,
    idempotency_key: String,
    not_before: Option<i64>,
    not_after: Option<i64>,
    first_due_at: i64,
    bulk: bool,
    has_no_holds: bool,
}

parts!(StoredContent);

/// The preview's statements.
pub(super) struct PreviewReads {
    mail: Handle<NewMail>,
    limits: LimitReads,
    recipients: Vec<Recipient>,
}

impl PreviewRequest<'_> {
    pub(super) fn fetch(&self, transaction: &mut TransactionBuilder, now: Millis) -> PreviewReads {
        let intent = self.intent;
        let domains = intent.recipients.iter().map(|recipient| &recipient.domain_hash);
        let domain_buckets = domains
            .chain([&intent.domain_hash])
            .map(|hash| format!("domain:{hash}"));
        let buckets = Vec::from_iter(domain_buckets.chain([format!("family:{}", intent.family)]));
        PreviewReads {
            mail: transaction.fetch(query!(
                "intake/preview",
                id = &intent.id,
                now,
                only_past_a_queue = self.only_past_a_queue,
                slot_by = self.slot_within.map(|time| now.plus(time)),
                provider_buckets = json(&provider_buckets(&self.settings)),
                claimed_max = HELD_BY_OTHERS_MAX
            )),
            limits: LimitReads::fetch(transaction, None, buckets, self.slot_within.is_some(), &self.settings),
            recipients: intent.recipients.clone(),
        }
    }
}

impl PreviewReads {
    /// Returns `None` if a claim would not take the mail.
    pub(super) fn into_preview(self, results: Results, read_at: Millis) -> Result<Option<Preview>, DatabaseError> {
        Ok(results.first(&self.mail)?.map(|mail| Preview {
            read_at,
            mail,
            reads: self,
            results,
        }))
    }
}

/// A new mail that a claim would have taken when it was recorded.
pub struct Preview {
    /// When its transaction was begun.
    pub read_at: Millis,
    mail: NewMail,
    reads: PreviewReads,
    results: Results,
}

impl Preview {
    /// What that claim would have returned, without daily quotas. Returns `None` if there is a pause or a suppression,
    /// which only a real claim reads.
    pub fn claimed<'a>(&self, settings: SendSettings<'a>) -> Option<Claimed<'a>> {
        let new = Some(&self.mail).filter(|new| new.has_no_holds)?;
        let mail = Mail {
            id: new.stored.id.clone(),
            seq: new.seq,
            family: new.family.clone(),
            template: new.template.clone(),
            recipient_hash: new.recipient_hash.clone(),
            domain_hash: new.domain_hash.clone(),
            recipients: self.reads.recipients.clone(),
            left_out: new.left_out.clone(),
            app_batch_id: new.batch_of.clone(),
            idempotency_key: new.idempotency_key.clone(),
            status: Status::Processing,
            cause: Cause::Claimed.as_str().to_owned(),
            not_before: new.not_before,
            not_after: new.not_after,
            first_due_at: new.first_due_at,
            bulk: new.bulk,
            claim_count: 1,
            // These are listed, so that a new column cannot be forgotten here.
            last_error: None,
            delivery: None,
            claim_expires_at: None,
            next_attempt_at: None,
            quota_turn_at: None,
            called_off_at: None,
            resolved_at: None,
            first_copy_provider: None,
            key_first_seen_at: None,
            request_id: None,
            request_position: None,
            request_sha256: None,
            provider: None,
            provider_scope: None,
            was_held: false,
            was_woken: false,
            goes_alone: false,
            earlier_was_sent: false,
            isolated_crashes: 0,
            attempt_count: 0,
            uncounted_attempts: 0,
            ambiguous_attempts: 0,
            refusals: Vec::new(),
        };
        Some(Claimed {
            mails: vec![mail],
            contents: vec![new.stored.clone()],
            ..self
                .reads
                .limits
                .read(&self.results, Holds::default().with(settings))
                .ok()?
        })
    }
}

impl PartialEq for Preview {
    fn eq(&self, other: &Self) -> bool {
        self.mail.seq == other.mail.seq
    }
}

impl Eq for Preview {}

// The content is personal data.
impl fmt::Debug for Preview {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Preview")
    }
}
