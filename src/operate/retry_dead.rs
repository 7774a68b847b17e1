//! `POST /v1/queues/{name}/retry-dead`: retries dead letters, which are mails that could not be sent and wait for an
//! operator.
//!
//! This module parses the request and selects the mails; `dead_letters.rs` retries them. The endpoint can also retry
//! mails that were canceled in bulk (scope `purged`) or that failed (scope `failed`); `undo.rs` selects those.

use az::SaturatingAs;
use serde::Deserialize;
use serde_json::json;

use super::dead_letters::retry;
use super::handler::{Context, Failure};
use super::queues::require_main_queue;
use super::undo::retry_ended;
use crate::db::operate::dead_letters::{self, Chosen, DeadClass, Filter, Retried};
use crate::db::operate::operator_log::Attribution;
use crate::http::lists::{self, note};
use crate::http::responses::{OrNull, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::status::Status;
use crate::ports::{Clock as _, World};

/// The most rows that one operation retries.
pub(super) const RETRIES_MAX: usize = 100;
/// The result for an id or a number that no mail has.
const NOT_FOUND: RetriedMail = RetriedMail {
    id: None,
    seq: None,
    result: "not_found",
    why: None,
};

/// The request body. `scope` is `dead` (the default), `purged` or `failed`.
///
/// The fields that choose dead letters become a `Selection`. Only the other two scopes accept `app` (the app that
/// requested the mail) and the time filters. `note` is the operator's comment for the log.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct RetryArguments {
    pub(super) scope: Option<String>,
    pub(super) seq: Option<i64>,
    pub(super) ids: Option<Vec<String>>,
    pub(super) class: Option<DeadClass>,
    pub(super) family: Option<String>,
    pub(super) app: Option<String>,
    pub(super) limit: Option<usize>,
    pub(super) after: Option<i64>,
    recorded_from: Option<String>,
    recorded_until: Option<String>,
    ended_from: Option<String>,
    ended_until: Option<String>,
    note: Option<String>,
}

/// The rows to retry, selected in exactly one of three ways.
enum Selection {
    /// One mail, by its sequence number.
    Seq(i64),
    Ids(Vec<String>),
    /// The oldest dead letters after the sequence number `after`, optionally of one class (kind of fault) or family
    /// (kind of mail).
    Oldest {
        class: Option<DeadClass>,
        family: Option<String>,
        limit: usize,
        after: i64,
    },
}

impl RetryArguments {
    /// The four time filters, which only the scopes `purged` and `failed` accept.
    pub(super) fn times(&self) -> [Option<&str>; 4] {
        [
            &self.recorded_from,
            &self.recorded_until,
            &self.ended_from,
            &self.ended_until,
        ]
        .map(Option::as_deref)
    }

    /// Returns `None` if the arguments are out of range, or mix several ways of selecting.
    fn selection(self) -> Option<Selection> {
        match (self.seq, self.ids, self.class, self.family, self.limit) {
            // The cursor `after` is valid only with a filter.
            (Some(_), _, _, _, _) | (_, Some(_), _, _, _) if self.after.is_some() => None,
            (Some(seq), None, None, None, None) => Some(Selection::Seq(seq)),
            (None, Some(ids), None, None, None) => {
                let is_valid = (1..=RETRIES_MAX).contains(&ids.len()) && ids.iter().all(|id| is_outbox_id(id));
                is_valid.then_some(Selection::Ids(ids))
            }
            // An empty request is refused, so that nobody retries everything by accident.
            (None, None, None, None, None) => None,
            (None, None, class, family, limit) => {
                let limit = limit.unwrap_or(RETRIES_MAX);
                (1..=RETRIES_MAX).contains(&limit).then_some(Selection::Oldest {
                    class,
                    family,
                    limit,
                    after: self.after.unwrap_or(0),
                })
            }
            (Some(_), _, _, _, _) | (_, Some(_), _, _, _) => None,
        }
    }
}

pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<RetriedMails, Failure> {
    let Context { world, config, .. } = context;
    // `context.value` is the `{name}` in the URL.
    require_main_queue(config, context.value)?;
    let mut arguments: RetryArguments = context.request.json_body()?;
    let note = note(arguments.note.take())?;
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let final_status = match arguments.scope.as_deref() {
        Some("purged") => Some(Status::Canceled),
        Some("failed") => Some(Status::Failed),
        None | Some("dead") if arguments.app.is_none() && arguments.times() == [None; 4] => None,
        _ => {
            return Err(Failure::refused(
                RefusalCode::SelectionInvalid,
                "Send scope as dead, purged or failed. Only the last two take app and times.",
            ));
        }
    };
    if let Some(status) = final_status {
        return retry_ended(&context, status, &arguments, attribution).await;
    }
    let Some(selection) = arguments.selection() else {
        return Err(Failure::refused(
            RefusalCode::SelectionInvalid,
            "Send seq, or 1 to 100 ids, or at least one of class, family and limit (1 to 100), with after if need be.",
        ));
    };
    // The sequence numbers of mails that would fail again for the same reason, such as a template that is still
    // missing.
    let mut unsendable = Vec::new();
    // `next` is the cursor for the next page: absent without a filter, and JSON null on the last page. `logged_filter`
    // is the filter as the operator log records it.
    let (seq, ids, next, logged_filter) = match selection {
        Selection::Seq(seq) => {
            let id = dead_letters::id_of(world.database(), seq).await?;
            (Some(seq), id.into_iter().collect(), None, None)
        }
        Selection::Ids(ids) => (None, ids, None, None),
        Selection::Oldest {
            class,
            family,
            limit,
            after,
        } => {
            let filter = Filter {
                class,
                family: family.as_deref(),
            };
            // Read one extra row to detect another page.
            let rows_max = limit.saturating_add(1).saturating_as::<i64>();
            let templates = config.policy.known_templates();
            let mut candidates = dead_letters::next_dead(world.database(), filter, after, rows_max, templates).await?;
            let more = candidates.len() > limit;
            candidates.truncate(limit);
            let next = candidates.last().filter(|_| more).map(|last| last.seq);
            unsendable.extend(candidates.iter().filter(|mail| mail.is_unsendable).map(|mail| mail.seq));
            let ids = candidates.into_iter().map(|Chosen { id, .. }| id).collect();
            let logged_filter =
                lists::selection(json!({ "class": class, "family": family, "limit": limit, "after": after }));
            (None, ids, Some(OrNull(next)), Some(logged_filter))
        }
    };
    let attribution = Attribution {
        selection: logged_filter.as_deref(),
        ..attribution
    };
    let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
    let retried = retry(world, config, (&ids, Status::DeadLetter), &unsendable, &attribution).await?;
    let mut items: Vec<_> = retried.iter().map(item).collect();
    // `retry` leaves out mails that do not exist, so report those here.
    let missing = |id: &&&str| !retried.iter().any(|row| row.id == **id);
    items.extend(ids.iter().filter(missing).map(|id| RetriedMail {
        id: Some((*id).to_owned()),
        ..NOT_FOUND
    }));
    if let Some(seq) = seq
        && retried.is_empty()
    {
        items.push(RetriedMail {
            seq: Some(seq),
            ..NOT_FOUND
        });
    }
    Ok(RetriedMails { items, next })
}

/// Converts the decision about one mail to its response entry.
pub(crate) fn item(row: &Retried) -> RetriedMail {
    RetriedMail {
        id: Some(row.id.clone()),
        seq: Some(row.seq),
        result: row.result,
        why: Some(row.why),
    }
}

responses! {
    /// The result for one mail.
    struct RetriedMail {
        id: Option<String>,
        seq: Option<i64>,
        result: &'static str,
        why: Option<&'static str>,
    }

    /// The results for the selected mails.
    struct RetriedMails {
        items: Vec<RetriedMail>,
        /// Only for a choice by scope, class, family or limit: send it as `after` to go on.
        #[serde(skip_serializing_if = "Option::is_none")]
        next: Option<OrNull<i64>>,
    }
}
