//! Reads mails together with the pauses (temporary stops of sending) and suppressions (blocked recipients) that may
//! apply to them. From these facts, [`next_step`](crate::mail::next_step::next_step) decides whether each is sent,
//! waits or is stopped.

use crate::db::query::json;
use crate::db::row::{json_lists, parts, row};
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::attempt::Refusals;
use crate::mail::facts::{Conditions, Mail, Pause, Recipient, SendSettings, Suppression};
use crate::ports::database::{Database, DatabaseError};

// `row!` generates the code that reads a struct from a database row. Each field comes from the column of the same name,
// or from the one after `=`. This file only copies the values, and interprets none of them.
row!(Mail {
    id,
    seq,
    family,
    template,
    recipient_hash,
    domain_hash,
    recipients,
    left_out,
    app_batch_id = "batch_of",
    idempotency_key,
    status,
    cause,
    last_error,
    delivery,
    claim_expires_at,
    next_attempt_at,
    not_before,
    not_after,
    first_due_at,
    quota_turn_at,
    was_held,
    was_woken,
    called_off_at,
    resolved_at,
    bulk,
    goes_alone,
    isolated_crashes = "lone_deaths",
    attempt_count,
    uncounted_attempts,
    claim_count,
    ambiguous_attempts = "doubts",
    first_copy_provider,
    refusals,
    key_first_seen_at = "window_anchor_at",
    request_id,
    request_position,
    request_sha256,
    provider,
    provider_scope,
    earlier_was_sent,
});
row!(Pause {
    scope,
    reason,
    until,
    created_at,
    mail_failed_at,
    probing,
    mail_probes_at
});
parts!(Pause);
row!(Suppression {
    recipient_hash,
    family,
    is_unsubscription,
    until,
    lifted_at,
    spares_from,
    complained_about
});

// Lists of these types are read from columns that contain JSON.
json_lists!(Recipient, Refusals, usize);

/// The pauses and suppressions that may hold some mails back.
#[derive(Clone, Default)]
pub struct Holds {
    pauses: Vec<Pause>,
    suppressions: Vec<Suppression>,
}

impl Holds {
    /// Adds the Worker's settings, which completes the input for the decision.
    pub fn with(self, settings: SendSettings<'_>) -> Conditions<'_> {
        Conditions {
            pauses: self.pauses,
            suppressions: self.suppressions,
            settings,
            // Only the queue consumer sets this, for mails that it has received from the queue.
            is_dequeued: false,
        }
    }
}

/// The handles of the statements that read [`Holds`]. A handle retrieves a statement's rows once its transaction has
/// run.
pub(super) struct HoldsHandle(Handle<Pause>, Handle<Suppression>);

impl HoldsHandle {
    /// Adds the reads for the mails in `ids`, and for those that a consumer has claimed with `token`.
    pub(super) fn fetch(transaction: &mut TransactionBuilder, ids: &[&str], token: Option<&str>) -> Self {
        Self(
            transaction.fetch(query!("pauses")),
            transaction.fetch(query!("suppressions", ids = json(&ids), token)),
        )
    }

    pub(super) fn read(&self, results: &Results) -> Result<Holds, DatabaseError> {
        Ok(Holds {
            pauses: results.all(&self.0)?,
            suppressions: results.all(&self.1)?,
        })
    }
}

/// The handles of the statements that read the facts.
pub(super) struct FactsHandle {
    mails: Handle<Mail>,
    holds: HoldsHandle,
}

impl FactsHandle {
    /// Adds the statements that read the mails in `ids`, and those that a consumer has claimed with `token`.
    pub(super) fn fetch(transaction: &mut TransactionBuilder, ids: &[&str], token: Option<&str>) -> Self {
        Self {
            mails: transaction.fetch(query!("mails", ids = json(&ids), token)),
            holds: HoldsHandle::fetch(transaction, ids, token),
        }
    }

    /// The mails that exist, and everything outside their rows that decides their next step.
    pub(super) fn read<'a>(
        &self,
        results: &Results,
        settings: SendSettings<'a>,
    ) -> Result<(Vec<Mail>, Conditions<'a>), DatabaseError> {
        let conditions = self.holds.read(results)?.with(settings);
        Ok((results.all(&self.mails)?, conditions))
    }
}

/// Reads these mails and everything that decides their next step.
pub async fn read_for_mails<'a>(
    database: &impl Database,
    ids: &[&str],
    settings: SendSettings<'a>,
) -> Result<(Vec<Mail>, Conditions<'a>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let facts = FactsHandle::fetch(&mut transaction, ids, None);
    facts.read(&transaction.run(database).await?, settings)
}
