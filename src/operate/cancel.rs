//! `POST /v1/intents/{id}/cancel`: an app or an operator cancels a mail.
//!
//! | The mail | Response |
//! |---|---|
//! | is stopped, and has certainly not gone out | `canceled: true` |
//! | is stopped, but an earlier attempt may have succeeded (state `unknown`) | `canceled: false` |
//! | is being sent on its own right now | the error `being_sent` |
//! | has finished, or is in a batch that is being sent or may have been accepted, which cannot be changed | the error `too_late` |
//!
//! An operator may have sent the mail again, which creates a *copy* with its own id. One transaction cancels the mail
//! and all its copies, so the request can be repeated after a crash. The queue message is left alone: its consumer will
//! find a finished mail and acknowledge it.

use super::handler::{Context, Failure, no_such_intent};
use crate::db::operate::cancel::{cancel_with_copies, is_canceled_on_request};
use crate::db::operate::operator_log::Attribution;
use crate::http::responses::{ProblemDocument, responses};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::status::{Phase, Status};
use crate::ports::{Field, Level, Log as _, World};

/// Cancels for an operator, who is named in the operator log.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<Canceled, Failure> {
    let id = context.mail_id()?;
    let note = context.only_note()?;
    let attribution = context.attribution(note.as_deref())?;
    cancel(context.world, id, Some(&attribution)).await
}

/// Cancels a mail unless it is being sent or has finished. `attribution` names the operator, and is `None` for an app.
pub(crate) async fn cancel<W: World>(
    world: &W,
    id: &str,
    attribution: Option<&Attribution<'_>>,
) -> Result<Canceled, Failure> {
    let now = attribution.map_or_else(|| world.now(), |attribution| attribution.now);
    let rows = cancel_with_copies(world.database(), id, now, attribution).await?;
    // Of the mail and its copies, the most relevant comes last: an unfinished one, or else a canceled one, or else the
    // newest.
    let mail = rows.last().ok_or_else(no_such_intent)?;
    // The state that the API reports for the requested id, which may be that of another of these rows.
    let status = mail.reported_status;
    // Log the mails whose state this request changed.
    for row in rows.iter().filter(|row| row.was_changed) {
        let fields = [("outboxId", Field::Id(&row.id))];
        if row.status == Status::Unknown {
            world.log().write(Level::Alarm, LogCode::OutcomeUnknown, &fields);
        } else {
            world.log().write(Level::Info, LogCode::IntentCanceled, &fields);
        }
    }
    let is_stopped =
        mail.status == Status::Canceled || (mail.status == Status::Unknown && is_canceled_on_request(&mail.cause));
    if is_stopped {
        return Ok(Canceled {
            id: id.to_owned(),
            // `Settled` states are final. `External` means that another system has sent the mail.
            canceled: status.phase() == Phase::Settled && !matches!(status, Status::Sent | Status::External),
            status,
        });
    }
    let is_in_batch = mail.is_in_batch;
    let problem = match mail.status.phase() {
        Phase::Open if !is_in_batch => ProblemDocument::new(
            RefusalCode::BeingSent,
            "The mail is being sent at this moment. Ask again in a few minutes: it is sent by then, or can be canceled.",
        ),
        Phase::Open | Phase::Settled | Phase::NeedsOperator => ProblemDocument::new(
            RefusalCode::TooLate,
            "The mail is finished, or is part of a batch request that cannot be changed; see its status.",
        ),
    };
    Err(problem.of_mail(status, &mail.reported_cause).into())
}

responses! {
    /// A mail that is not tried again.
    struct Canceled {
        id: String,
        /// False if it may have gone out already, or if it is a dead letter whose copy is still to be sent.
        canceled: bool,
        status: Status,
    }
}
