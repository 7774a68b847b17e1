//! Reads what the database has about some mails, as [`next_step`](crate::mail::next_step::next_step) needs it to decide:
//! plain facts, no rules.

use super::guard::guarded;
use super::query::json;
use super::row::{row, rows_at};
use crate::mail::next_step::{Mail, Pause, Program, Suppression, Surroundings};
use crate::ports::database::{Database, DatabaseError, Rows, Statement, Transaction};

row!(Mail {
    id,
    seq,
    family,
    template,
    recipient_hash,
    domain_hash,
    idempotency_key,
    status,
    cause,
    delivery,
    claim_expires_at,
    next_attempt_at,
    not_before,
    not_after,
    called_off_at,
    resolved_at,
    bulk,
    goes_alone,
    lone_deaths,
    attempt_count,
    idle_claims,
    claim_count,
    doubts,
    window_anchor_at,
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
    probing
});

row!(Suppression {
    recipient_hash,
    family,
    until,
    lifted_at
});

/// How many statements [`reading`] has.
pub const READS: usize = 3;

/// The statements that read about these mails, and about those that the claim with this token holds.
pub fn reading(ids: &[&str], token: Option<&str>) -> [Statement; READS] {
    let ids = json(&ids);
    [
        query!("mails", ids = &ids, token = token),
        query!("pauses"),
        query!("suppressions", ids = &ids, token = token),
    ]
}

/// "What is there about these mails?"
///
/// # Errors
/// [`DatabaseError`].
pub async fn about<'a>(
    database: &impl Database,
    ids: &[&str],
    program: Program<'a>,
) -> Result<(Vec<Mail>, Surroundings<'a>), DatabaseError> {
    let statements = reading(ids, None).to_vec();
    let results = database.run(Transaction::read(statements)).await.map_err(guarded)?;
    read(&results, 0, program)
}

/// What [`reading`] brought, whose first answer is at this position: the mails that exist, and what decides about them beside
/// their rows.
///
/// # Errors
/// [`DatabaseError::Shape`] where a row does not fit.
pub fn read<'a>(
    results: &[Rows],
    at: usize,
    program: Program<'a>,
) -> Result<(Vec<Mail>, Surroundings<'a>), DatabaseError> {
    let surroundings = Surroundings {
        pauses: rows_at(results, at.saturating_add(1))?,
        suppressions: rows_at(results, at.saturating_add(2))?,
        program,
        is_dequeued: false,
    };
    Ok((rows_at(results, at)?, surroundings))
}
