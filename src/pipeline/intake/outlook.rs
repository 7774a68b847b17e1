//! Computes `waitsFor` and `stoppedBy` for the API's response, which show the app that a recorded mail is delayed or
//! will not be sent.

use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::mail::codes::Cause;
use crate::mail::explain::Why;
use crate::mail::facts::{Conditions, Mail};
use crate::mail::intent::Intent;
use crate::mail::next_step::{NextStep, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// The reason given for a mail that is scheduled for later. No stored cause exists for that.
const SCHEDULED: &str = "scheduled";

/// What keeps a mail from going out now, with its cause.
pub(super) enum Obstacle<'a> {
    Waits(&'a str),
    Stopped(&'a str),
}

/// Returns why a mail does not go out now, if there is a reason.
///
/// `intent` is the app's request for the mail, `new` the row prepared from it, and `row` what the database holds after
/// the insert. `conditions` has the current pauses and suppressions (blocked recipients).
///
/// There are two cases:
///
/// - The mail has already been handled or has ended, as when an app repeats an old request. Its stored state is the
///   answer.
/// - The queue consumer has yet to handle it, so `next_step` predicts its decision.
pub(super) fn obstacle<'a>(
    intent: &Intent,
    new: &NewIntent,
    row: &'a RecordedIntent,
    conditions: &Conditions<'_>,
    config: &Config,
    now: Millis,
) -> Option<Obstacle<'a>> {
    match row.status {
        Status::Pending | Status::Enqueued => {}
        Status::Processing | Status::Sent | Status::External | Status::Unknown => return None,
        Status::Retry | Status::DeadLetter => return Some(Obstacle::Waits(&row.status_cause)),
        Status::Failed | Status::Suppressed | Status::Expired | Status::Canceled | Status::Shadowed => {
            return Some(Obstacle::Stopped(&row.status_cause));
        }
    }
    // Only the fields that the prediction depends on.
    let mut mail = Mail {
        family: new.family.clone(),
        template: new.template.map(str::to_owned),
        status: row.status,
        not_before: row.not_before,
        bulk: new.bulk,
        ..Mail::default()
    };
    // A suppression counts only when the mail's turn comes, so today's says little about a mail for next week. `mail`
    // therefore has no recipients so far, and matches no suppression. It gets them only if its turn is now: this
    // request puts it on the queue, and it is due.
    let is_its_turn = new.is_queued_by_request() && row.not_before.is_none_or(|at| at <= now.get());
    if is_its_turn {
        mail.recipient_hash.clone_from(&new.recipient_hash);
        mail.recipients.clone_from(&new.recipients);
    }
    match next_step(&mail, conditions, now) {
        // `Stopped` would tell the app that the mail has ended. But it still goes out if the suppression is lifted
        // before the consumer gets to it.
        NextStep::Stop(Status::Suppressed, cause) => Some(Obstacle::Waits(cause.as_str())),
        NextStep::Wait(waiting) => Some(Obstacle::Waits(waiting.wait.entry().cause.as_str())),
        NextStep::NotDue(Why::WaitsForRateLimit, _) => Some(Obstacle::Waits(Cause::RateLimited.as_str())),
        NextStep::NotDue(..) => Some(Obstacle::Waits(SCHEDULED)),
        NextStep::Send(_) if is_its_turn => {
            // `next_step` does not apply `ALLOWED_RECIPIENTS`, so check here that it leaves a recipient.
            let suppressed = conditions.suppressed_positions(&mail, now);
            let allowed = intent
                .content
                .recipients
                .select(&suppressed, config.allowed_recipients.as_ref());
            allowed
                .is_none()
                .then_some(Obstacle::Waits(Cause::RecipientNotAllowed.as_str()))
        }
        // Suppression is the only stop that is predicted. Most others depend on fields that `mail` lacks here, such as
        // its deadline and earlier attempts.
        NextStep::Send(_) | NextStep::Stop(..) | NextStep::Nothing => None,
    }
}
