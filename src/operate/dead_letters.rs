//! Retries mails at an operator's request. They are dead letters (given up until somebody fixes the cause), or mails
//! that failed or were purged (canceled in bulk).
//!
//! Each is checked against the current sending rules first. For example, a dead letter whose recipient has unsubscribed
//! since becomes `suppressed` instead of being sent.

use futures_util::future::try_join;

use crate::config::Config;
use crate::db::facts;
use crate::db::operate::dead_letters::{RetryDecision, obstacles, retry_dead};
use crate::db::operate::operator_log::Attribution;
use crate::mail::codes::Cause;
use crate::mail::facts::{Conditions, Mail};
use crate::mail::next_step::{NextStep, next_step};
use crate::mail::owed::Skip;
use crate::mail::sorting::StableSort;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The most rounds of reading, deciding and writing. Another round is needed if a mail changes after it was read.
const ROUNDS_MAX: u32 = 3;

// The API's codes for the `result` of a mail that is left unchanged.
const IN_OTHER_STATE: &str = "not_dead";
pub(crate) const STAYS_ENDED: &str = "stays";
// A selection by class or family skips the mails that would fail again, as `still_unreadable`: their content is gone,
// or the deployed template has failed on them.
pub(super) const WOULD_FAIL_AGAIN: &str = "still_unreadable";

/// Retries the mails among `ids` that are in the state `expected`, and returns the decision for each. Unknown ids are
/// left out.
///
/// `unsendable` has the sequence numbers of mails that the caller knows would fail again, for example because their
/// template is still missing.
pub(crate) async fn retry(
    world: &impl World,
    config: &Config,
    ids: &[&str],
    expected: Status,
    unsendable: &[i64],
    attribution: &Attribution<'_>,
) -> Result<Vec<RetryDecision>, DatabaseError> {
    let mut decided: Vec<RetryDecision> = Vec::new();
    let mut ids = ids.to_vec();
    for _ in 0..ROUNDS_MAX {
        // Load the mails, and the pauses, suppressions and settings that apply to them.
        let ((mails, conditions), obstacles) = try_join(
            facts::read_for_mails(world.database(), &ids, config.send_settings()),
            obstacles(world.database(), &ids),
        )
        .await?;
        let skip_of = |mail: &Mail| obstacles.iter().find(|row| row.seq == mail.seq)?.why_not_retryable;
        let decisions: Vec<RetryDecision> = mails
            .iter()
            .map(|mail| {
                decide(
                    mail,
                    expected,
                    skip_of(mail),
                    unsendable,
                    conditions.clone(),
                    attribution.now,
                )
            })
            .collect();
        if decisions.iter().all(|decision| decision.result == IN_OTHER_STATE) {
            decided.extend(decisions);
            break;
        }
        // The write skips a mail whose state has changed since the read. Such a mail is decided again in the next
        // round.
        let updated_ids = retry_dead(world.database(), &decisions, attribution).await?;
        let (done, outdated): (Vec<RetryDecision>, Vec<RetryDecision>) = decisions
            .into_iter()
            .partition(|decision| decision.status.is_none() || updated_ids.contains(&decision.id));
        decided.extend(done);
        ids.retain(|id| outdated.iter().any(|decision| decision.id == *id));
        if ids.is_empty() {
            break;
        }
    }
    decided.order_by_key(|decision| decision.seq);
    Ok(decided)
}

/// Works out a mail's new state from the step that it would take if it came out of the queue now. The first case that
/// fits applies:
///
/// - It is not in the state `expected`, for example because a colleague has just retried it. It is left unchanged.
/// - A rule stops it, and it had failed or was purged. It keeps that state, which is final already.
/// - A rule would make it a dead letter again. It is left unchanged.
/// - Another rule stops it. The dead letter gets that rule's state, such as `suppressed`.
/// - There is a reason to `skip` it, for example because it is no longer owed. It is left unchanged.
/// - It is among the `unsendable`. It is left unchanged, and the reason why it was given up is reported.
/// - Otherwise it goes back to `retry`, even if it then has to wait, for example for a pause.
fn decide(
    mail: &Mail,
    expected: Status,
    skip: Option<Skip>,
    unsendable: &[i64],
    mut conditions: Conditions<'_>,
    now: Millis,
) -> RetryDecision {
    let decision = |result, why, new_status| RetryDecision {
        id: mail.id.clone(),
        seq: mail.seq,
        result,
        why,
        was: expected,
        status: new_status,
    };
    let leave_unchanged = |result, why| decision(result, why, None);
    if mail.status != expected {
        return leave_unchanged(IN_OTHER_STATE, mail.status.as_str());
    }
    conditions.is_dequeued = true;
    // A retry also resets the count of Worker crashes blamed on this mail, as it does the count of attempts.
    let reset_mail = Mail {
        status: Status::Retry,
        isolated_crashes: 0,
        ..mail.clone()
    };
    match next_step(&reset_mail, &conditions, now) {
        NextStep::Stop(_, cause) if expected != Status::DeadLetter => leave_unchanged(STAYS_ENDED, cause.as_str()),
        NextStep::Stop(Status::DeadLetter, cause) => leave_unchanged(WOULD_FAIL_AGAIN, cause.as_str()),
        NextStep::Stop(status, cause) => decision(status.as_str(), cause.as_str(), Some(status)),
        NextStep::Send(_) | NextStep::NotDue(..) | NextStep::Wait(_) | NextStep::Nothing => {
            if let Some(skip) = skip {
                leave_unchanged(STAYS_ENDED, skip.as_str())
            } else if unsendable.contains(&mail.seq) {
                let stored_cause = Cause::ALL.iter().find(|cause| **cause == mail.cause.as_str());
                leave_unchanged(
                    WOULD_FAIL_AGAIN,
                    stored_cause.unwrap_or(&Cause::ContentMissing).as_str(),
                )
            } else {
                decision("retried", "retried_by_operator", Some(Status::Retry))
            }
        }
    }
}
