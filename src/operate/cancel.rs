//! `POST /v1/intents/{id}/cancel`: an app or an operator cancels a mail.
//!
//! An operator may have sent the mail again, which creates a *copy* with its own id. One transaction cancels the mail
//! and all its copies. If the Worker crashes afterwards, a repeated request reports the mail as canceled. The mail's
//! queue message is left alone: the queue consumer will find a finished mail and acknowledge it.

use super::handler::{Context, Failure};
use super::story::no_such_intent;
use crate::db::operate::cancel::{cancel_with_copies, is_canceled_on_request};
use crate::db::operate::operator_log::Attribution;
use crate::http::responses::{ProblemDocument, responses};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::status::{Phase, Status};
use crate::ports::{Clock as _, Field, Level, Log as _, World};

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
    let now = attribution.map_or_else(|| world.clock().now(), |attribution| attribution.now);
    let rows = cancel_with_copies(world.database(), id, now, attribution).await?;
    // The rows are the mail and its copies. The last decides the response: an unfinished one if there is any, or else a
    // canceled one, or else the newest. Its `status` is its own, whereas `id_status` is the combined state that the API
    // reports for the requested id.
    let deciding_row = rows.last().ok_or_else(no_such_intent)?;
    // Log the mails whose state this request changed.
    for row in rows.iter().filter(|row| row.moved) {
        let fields = [("outboxId", Field::Id(&row.id))];
        if row.status == Status::Unknown {
            world.log().write(Level::Alarm, LogCode::OutcomeUnknown, &fields);
        } else {
            world.log().write(Level::Info, LogCode::IntentCanceled, &fields);
        }
    }
    // If the provider may have accepted an earlier attempt, canceling puts the mail into the state `unknown` (possibly
    // sent). That also stops all further attempts, so the request succeeds. But the response's `canceled` is true only
    // for a final (`Settled`) state in which neither Sealpost nor another system (`External`) has sent the mail.
    if deciding_row.status == Status::Canceled
        || (deciding_row.status == Status::Unknown && is_canceled_on_request(&deciding_row.cause))
    {
        return Ok(Canceled {
            id: id.to_owned(),
            canceled: deciding_row.id_status.phase() == Phase::Settled
                && !matches!(deciding_row.id_status, Status::Sent | Status::External),
            status: deciding_row.id_status,
        });
    }
    let problem = match deciding_row.status.phase() {
        // A mail that is still unfinished is being sent right now, and may be cancelable later. The exception is one
        // that is `together` with others in a stored batch request to the provider, which cannot be changed.
        Phase::Open if !deciding_row.together => ProblemDocument::new(
            RefusalCode::BeingSent,
            "The mail is being sent at this moment. Ask again in a few minutes: it is sent by then, or can be canceled.",
        ),
        Phase::Open | Phase::Settled | Phase::NeedsOperator => ProblemDocument::new(
            RefusalCode::TooLate,
            "The mail is finished, or is part of a batch request that cannot be changed; see its status.",
        ),
    };
    Err(problem.of_mail(deciding_row.id_status, &deciding_row.id_cause).into())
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
