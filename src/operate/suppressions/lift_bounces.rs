//! `POST /v1/suppressions/lift-bounces`: lifts the blocks that bounces of Sealpost's own mails have set in a span of
//! time. It sends nothing: `retry-dead` with the scope `bounced` then takes the mails.

use serde::Deserialize;
use serde_json::json;

use crate::db::operate::lift_bounces::{self, BouncePage, PAGE_BLOCKS};
use crate::http::lists::{is_sha256, selection};
use crate::http::responses::{Time, responses};
use crate::operate::bounce_span;
use crate::operate::handler::{Context, Failure, time};
use crate::ports::World;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Arguments {
    bounced_from: String,
    bounced_until: Option<String>,
    domain: Option<String>,
    after: Option<String>,
    note: Option<String>,
}

/// Lifts one page of blocks.
pub(crate) async fn lift_bounces(context: Context<'_, impl World>) -> Result<LiftedBounces, Failure> {
    let arguments: Arguments = context.request.json_body()?;
    let attribution = context.attribution(arguments.note.as_deref())?;
    let span = [
        Some(&*arguments.bounced_from),
        arguments.bounced_until.as_deref(),
        arguments.domain.as_deref(),
    ];
    let span = bounce_span::read(span, context.config, attribution.now)?;
    let (from, until) = (span.from, span.until);
    let after = match &arguments.after {
        Some(cursor) => parse_cursor(cursor).ok_or_else(|| {
            Failure::invalid_selection("Send after as the previous response's next, or leave it out.")
        })?,
        None => (i64::MAX, ""),
    };
    let page = BouncePage {
        span: &span,
        after: after.min((until.get().saturating_add(1), "")),
    };
    // A domain can be a person's name, so the log gets its hash.
    let logged = selection(json!({
        "bouncedFrom": Time(from), "bouncedUntil": Time(until), "domain": span.domain,
    }));
    let by = attribution.with_selection(&logged);
    let blocks = lift_bounces::lift_bounces(context.world.database(), &page, &by, context.is_dry_run).await?;

    let lifted = Vec::from_iter(blocks.iter().filter(|block| block.is_liftable));
    let sent_at = lifted.iter().filter_map(|block| block.sent_at);
    let last_of_full_page = blocks.last().filter(|_| blocks.len() == PAGE_BLOCKS);
    Ok(LiftedBounces {
        lifted: lifted.len(),
        kept: blocks.len() - lifted.len(),
        people: Vec::from_iter(lifted.iter().map(|block| LiftedPerson {
            recipient_hash: block.recipient_hash.clone(),
            outbox_id: block.bounced_id.clone(),
        })),
        bounced_from: Time(from),
        bounced_until: Time(until),
        domain: span.domain,
        ended_from: time(sent_at.fold(from.get(), i64::min)),
        next: last_of_full_page.map(|last| format!("{}.{}", last.created_at, last.recipient_hash)),
    })
}

/// A cursor is `CREATED_AT.HASH`.
fn parse_cursor(cursor: &str) -> Option<(i64, &str)> {
    let (at, hash) = cursor.split_once('.').filter(|(_, hash)| is_sha256(hash))?;
    Some((at.parse().ok()?, hash))
}

responses! {
    /// Somebody who gets email again.
    struct LiftedPerson {
        recipient_hash: String,
        /// The email that bounced, from which `reveal` reads the address. Null if it has been deleted.
        outbox_id: Option<String>,
    }

    /// The result for one page of the blocks that bounces have set.
    struct LiftedBounces {
        /// How many people get email again. One who has also complained gets only requested email.
        lifted: usize,
        /// How many stay blocked, because an operator or an import has blocked them too.
        kept: usize,
        people: Vec<LiftedPerson>,
        /// With this time, `bouncedUntil` and `domain`, `retry-dead` sends exactly what these people have missed.
        bounced_from: Time,
        bounced_until: Time,
        /// The domain's hash.
        domain: Option<String>,
        /// With this `endedFrom`, `retry-dead` also finds the emails that have caused these blocks.
        ended_from: Time,
        /// Send it as `after` to go on. Null on the last page.
        next: Option<String>,
    }
}
