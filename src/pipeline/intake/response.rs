//! Turns what the database has recorded for a request's intents into the result for the app, and chooses the mails that
//! the request puts into the queue (*publishes*). The relay publishes the others in a later `tick`.

use serde::Serialize;

use super::duplicates::Occurrence;
use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::inline_send::inline_send;

/// The result for one intent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct AcceptedIntent {
    /// The id of its mail, new or known.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Whether the mail was recorded before.
    pub duplicate: bool,
    /// For a duplicate: `id` if it was merged into a waiting mail with the same `id` and recipients, now or earlier,
    /// and otherwise `key`.
    #[serde(rename = "duplicateOf", skip_serializing_if = "Option::is_none")]
    pub duplicate_of: Option<&'static str>,
    /// Its state.
    pub status: Status,
    /// `recipient_limit` if it is `suppressed` by its family's `max_per_recipient`. Nothing is wrong with the address
    /// then. `app_limit` if it waits in `retry`, because the app has used up its `per_day`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<String>,
    /// Why it does not go out now: `scheduled`, or a cause such as `paused`. With `recipient_suppressed` or
    /// `recipient_not_allowed` it is about to end, unless that changes first.
    #[serde(rename = "waitsFor", skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<String>,
    /// Why it has ended without going out, such as `window_missed`.
    #[serde(rename = "stoppedBy", skip_serializing_if = "Option::is_none")]
    pub stopped_by: Option<String>,
    /// Whose secret (codes and links) the mail has: `stored` for this request's, `reused` for an earlier one's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret: Option<&'static str>,
}

/// The result of an intake: what to respond, and what to publish.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Accepted {
    /// One for each intent, in the order of the request.
    pub mails: Vec<AcceptedIntent>,
    /// To be published after the response.
    pub to_publish: Vec<MailToPublish>,
}

/// Builds the result for the `intents` that the database was given. Returns `None` if one has no `recorded` row.
pub(crate) fn build_response(
    intents: &[NewIntent],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Option<Accepted> {
    let each_once = (0..intents.len()).map(|distinct_position| Occurrence {
        distinct_position,
        is_copy: false,
    });
    build_response_with_copies(intents, &Vec::from_iter(each_once), recorded, config, now)
}

/// Like `build_response`, for a request that may list the same intent several times.
///
/// For the request `[A, B, A]`, the database was given the `distinct` intents `[A, B]`, and has returned a `recorded`
/// row for each. The `occurrences` point to the positions 0, 1 and 0, and the last is a copy. The app gets three
/// results, of which the third is a duplicate.
pub(crate) fn build_response_with_copies(
    distinct: &[NewIntent],
    occurrences: &[Occurrence],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Option<Accepted> {
    let mut accepted = Accepted::default();
    for occurrence in occurrences {
        let intent = distinct.get(occurrence.distinct_position)?;
        let row = recorded
            .iter()
            .find(|row| row.position == occurrence.distinct_position)?;
        // Each intent brings a fresh id. If the row has another, the database has found an existing mail instead.
        let duplicate = row.id != intent.id || occurrence.is_copy;
        accepted.mails.push(AcceptedIntent {
            id: row.id.clone(),
            seq: row.seq,
            duplicate,
            duplicate_of: duplicate.then_some(if row.is_merged { "id" } else { "key" }),
            status: row.status,
            cause: row.limit_cause.clone(),
            // These two depend on pauses and blocked addresses, and are left for the caller to fill in.
            waits_for: None,
            stopped_by: None,
            secret: row
                .secret
                .as_deref()
                .map(|origin| if origin == "stored" { "stored" } else { "reused" }),
        });
        // A mail that the app has not scheduled gets the time 0, and so is due at once.
        let due_at = intent.not_before.unwrap_or(0);
        let is_due_soon = Millis::new(due_at) < now.plus(config.timing.tick);
        let is_held_by_limit = row.limit_cause.is_some();
        if !duplicate && intent.is_queued_by_request() && is_due_soon && !is_held_by_limit && !row.is_overtaken {
            accepted.to_publish.push(MailToPublish {
                id: row.id.clone(),
                publish_count: 1,
                claim_count: 0,
                due_at,
                // This is true only for bulk mail that the relay lets into the queue.
                is_bulk_admission: false,
                // Whether the request may send the mail itself, which saves the trip through the queue.
                inline_send: inline_send(intent, occurrences.len(), config, now),
                preview: None,
            });
        }
    }
    Some(accepted)
}
