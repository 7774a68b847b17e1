//! `GET /v1/explain/{id}`: where an intent is, why it has not gone, what happens next, and what may be done now.

use serde_json::{Value, json};

use super::handler::{Context, Failure};
use super::story::{intent_id, no_such_intent, time};
use crate::db::operate::explain::known;
use crate::http::message::Response;
use crate::mail::attempt::Outcome;
use crate::mail::delivery::EventKind;
use crate::mail::explain::explain;
use crate::mail::intent::FamilyLookup as _;
use crate::mail::message::letter::Letter;
use crate::mail::next_step::StopCause;
use crate::mail::time::Millis;
use crate::pipeline::intake::Families;
use crate::ports::{Clock as _, World};

/// Explains one intent.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, config, .. } = context;
    let id = intent_id(context.value)?;
    let now = world.clock().now();
    let Some(known) = known(world.database(), id, config.program()).await? else {
        return Ok(no_such_intent());
    };
    let (mail, around) = (known.mail, known.surroundings);
    // The data are checked against this version's template. The version that gave up may have had another.
    let invalid_data = known.letter.and_then(|text| {
        let families = Families::of(world, config);
        let letter = Letter::from_json(&text).ok()?;
        families.invalid_data(families.shape(&mail.family)?, &letter, &[])
    });
    let explanation = explain(&mail, &around, now);
    let attempts: Vec<Value> = known
        .attempts
        .iter()
        .map(|attempt| {
            json!({
                "openedAt": time(attempt.opened_at),
                "outcome": attempt.outcome,
                "code": attempt.error,
                "mayHaveGoneOut": attempt
                    .outcome
                    .is_none_or(|outcome| outcome == Outcome::Accepted || outcome.is_ambiguous()),
            })
        })
        .collect();
    Ok(Response::json(
        200,
        json!({
            "id": mail.id,
            "family": mail.family,
            "status": mail.status,
            "cause": mail.cause,
            "delivery": mail.delivery.map(EventKind::as_str),
            "why": explanation.why,
            "text": explanation.why.text(),
            "until": explanation.until.map(|at: Millis| at.to_string()),
            "stop": explanation.stop.map(StopCause::as_str),
            "pausedFor": explanation.pause.map(|pause| &pause.scope),
            "pauseReason": explanation.pause.map(|pause| &pause.reason),
            "doubts": mail.ambiguous_attempts,
            "repeatedUntil": around.program.repeated_until(&mail).map(|at: Millis| at.to_string()),
            "recipientHash": mail.recipient_hash,
            "suppressedFor": around.suppression_of(&mail, now).map(|suppression| &suppression.family),
            "may": explanation.may,
            "attempts": attempts,
            "errors": invalid_data.into_iter().collect::<Vec<_>>(),
        }),
    ))
}
