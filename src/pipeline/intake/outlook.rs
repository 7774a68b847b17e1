//! Tells the app, in the response to its request, whether a mail waits or will not go out.

use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::mail::codes::Cause;
use crate::mail::explain::Why;
use crate::mail::facts::{Conditions, Mail};
use crate::mail::intent::Intent;
use crate::mail::next_step::{NextStep, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// The word for a mail whose time has not come, which has no stored cause.
const SCHEDULED: &str = "scheduled";

/// What keeps a mail from going out now, with its cause.
pub(super) enum Obstacle<'a> {
    Waits(&'a str),
    Stopped(&'a str),
}

/// A stored state speaks for itself. For a mail that no consumer has decided yet, it asks what the consumer will ask.
/// Only a stored end counts as stopped: until then a suppression may be lifted, and the mail would go out.
pub(super) fn obstacle<'a>(
    (intent, new): (&Intent, &NewIntent),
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
    let mut mail = Mail {
        family: new.family.clone(),
        template: new.template.map(str::to_owned),
        status: row.status,
        not_before: row.not_before,
        bulk: new.bulk,
        ..Mail::default()
    };
    // The recipients are judged only if the consumer gets the mail at once.
    let is_next = new.publish_count > 0 && row.not_before <= Some(now.get());
    if is_next {
        mail.recipient_hash.clone_from(&new.recipient_hash);
        mail.recipients.clone_from(&new.recipients);
    }
    match next_step(&mail, conditions, now) {
        NextStep::Stop(Status::Suppressed, cause) => Some(Obstacle::Waits(cause.as_str())),
        NextStep::Wait(waiting) => Some(Obstacle::Waits(waiting.wait.entry().cause.as_str())),
        NextStep::NotDue(Why::WaitsForRateLimit, _) => Some(Obstacle::Waits(Cause::RateLimited.as_str())),
        NextStep::NotDue(..) => Some(Obstacle::Waits(SCHEDULED)),
        NextStep::Send(_) if is_next => {
            let suppressed = conditions.suppressed_positions(&mail, now);
            let allowed = intent.content.recipients.select(&suppressed, config.allowed.as_ref());
            allowed
                .is_none()
                .then_some(Obstacle::Waits(Cause::RecipientNotAllowed.as_str()))
        }
        NextStep::Send(_) | NextStep::Stop(..) | NextStep::Nothing => None,
    }
}
