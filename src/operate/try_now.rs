//! `POST /v1/queues/{name}/try-now`: an operator ends the backoff of mails that wait for a retry, for example after an
//! outage. They are queued after the response, as fast as the rate limit allows.

use serde::Deserialize;
use serde_json::json;

use super::handler::{Context, Done, Failure};
use super::queues::require_main_queue;
use crate::db::operate::operator_log::Attribution;
use crate::db::operate::try_now::try_now;
use crate::http::lists::{note, refuse_unknown_family, selection};
use crate::http::responses::responses;
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::ports::{Clock as _, World};

/// The most ids in one operation.
const IDS_MAX: usize = 100;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TryNowArguments {
    family: Option<String>,
    ids: Option<Vec<String>>,
    note: Option<String>,
}

/// Ends the backoff of the selected mails. `context.value` is the queue's `{name}` in the path.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<Done<Woken>, Failure> {
    let Context { world, config, .. } = context;
    require_main_queue(config, context.value)?;
    let TryNowArguments {
        family,
        ids,
        note: text,
    } = context.request.json_body()?;
    let are_valid = |ids: &Vec<String>| (1..=IDS_MAX).contains(&ids.len()) && ids.iter().all(|id| is_outbox_id(id));
    if !ids.as_ref().is_none_or(are_valid) {
        return Err(Failure::refused(
            RefusalCode::SelectionInvalid,
            "Send 1 to 100 ids, or a family, or neither for everything that waits for its next try.",
        ));
    }
    let note = note(text)?;
    // The operator log records the filter, with only the number of ids.
    let logged_filter = selection(json!({ "family": family, "ids": ids.as_ref().map(Vec::len) }));
    let attribution = Attribution {
        selection: Some(&logged_filter),
        ..context.operator.attribution(note.as_deref(), world.clock().now())
    };
    let done = try_now(world.database(), family.as_deref(), ids.as_deref(), &attribution).await?;
    // If no mail matched and the family (kind of mail) is not configured, report a probable typo.
    refuse_unknown_family(config, family.as_deref(), done.woken)?;
    let response = Woken {
        woken: done.woken,
        remaining: done.remaining,
    };
    // Queue all due mails after the response.
    Ok(Done::from(response).then_sweep())
}

responses! {
    /// The mails that were made due, and those that still wait.
    struct Woken {
        woken: usize,
        remaining: i64,
    }
}
