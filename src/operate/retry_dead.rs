//! `POST /v1/queues/{name}/retry-dead`: retries dead letters, which are mails that could not be sent and wait for an
//! operator.
//!
//! The endpoint can also retry mails that have *ended*: an operator canceled them in bulk (scope `purged`), or they
//! failed (scope `failed`). Each mail keeps its row, and so its id and dates. With the scope `bounced`, it makes
//! copies instead (`retry_bounced.rs`).
//!
//! The scope `purged` includes purged dead letters. `max_per_recipient` does not count retried mails again.
//!
//! This module parses the request and selects a page of mails; `dead_letters.rs` retries them in one write. After a
//! crash either all of them are retried or none, and a repeated request selects only mails that have not been retried.

use core::time::Duration;

use serde::Deserialize;
use serde_json::json;

use super::bounce_span;
use super::dead_letters::{STAYS_ENDED, retry};
use super::handler::{Context, Done, Failure, are_mail_ids, optional_time};
use super::retry_bounced::{COPIES_MAX, copy_all, fitting};
use crate::config::{Role, is_name};
use crate::db::operate::dead_letters::{DeadClass, Ended, Filter, RetryDecision, id_of, next_dead, next_ended};
use crate::db::operate::operator_log::Attribution;
use crate::http::lists::{self, refuse_unknown_family};
use crate::http::responses::{OrNull, Time, responses};
use crate::mail::owed::Skip;
use crate::mail::status::Status;
use crate::ports::World;

/// The most rows that one operation retries.
const RETRIES_MAX: usize = 100;
/// A mail that has set a block went out at most this long before.
const BOUNCES_WITHIN: Duration = Duration::from_secs(7 * 86_400);
/// The result for an id or a number that no mail has.
const NOT_FOUND: RetriedMail = RetriedMail {
    id: None,
    seq: None,
    result: "not_found",
    why: None,
};

/// The request body. `scope` is `dead` (the default), `purged`, `failed` or `bounced`.
///
/// Dead letters are selected by `seq` (a sequence number), by `ids`, or by a filter: the oldest `limit` after the cursor
/// `after`, optionally of one `class` (kind of fault) or `family`. `note` is for the operator log.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct RetryArguments {
    scope: Option<String>,
    seq: Option<i64>,
    ids: Option<Vec<String>>,
    class: Option<DeadClass>,
    family: Option<String>,
    app: Option<String>,
    limit: Option<usize>,
    after: Option<i64>,
    recorded_from: Option<String>,
    recorded_until: Option<String>,
    ended_from: Option<String>,
    ended_until: Option<String>,
    bounced_from: Option<String>,
    bounced_until: Option<String>,
    domain: Option<String>,
    note: Option<String>,
}

impl RetryArguments {
    fn bounce_span(&self) -> Option<[Option<&str>; 3]> {
        let span = [&self.bounced_from, &self.bounced_until, &self.domain].map(Option::as_deref);
        span.iter().any(Option::is_some).then_some(span)
    }

    /// Whether it has a filter that the scope `dead` does not accept.
    fn has_app_or_time(&self) -> bool {
        [
            &self.app,
            &self.recorded_from,
            &self.recorded_until,
            &self.ended_from,
            &self.ended_until,
        ]
        .into_iter()
        .any(Option::is_some)
    }
}

pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Done<RetriedMails>, Failure> {
    context.require_main_queue()?;
    let arguments: RetryArguments = context.request.json_body()?;
    let attribution = context.attribution(arguments.note.as_deref())?;
    match arguments.scope.as_deref() {
        Some("bounced") => retry_ended(&context, Status::Sent, &arguments, attribution).await,
        _ if arguments.bounce_span().is_some() => Err(Failure::invalid_selection(
            "Send bouncedFrom, bouncedUntil and domain only with the scope bounced.",
        )),
        Some("purged") => retry_ended(&context, Status::Canceled, &arguments, attribution).await,
        Some("failed") => retry_ended(&context, Status::Failed, &arguments, attribution).await,
        None | Some("dead") if !arguments.has_app_or_time() => {
            Ok(retry_dead_letters(&context, &arguments, attribution).await?.into())
        }
        _ => Err(Failure::invalid_selection(
            "Send scope as dead, purged, failed or bounced. Only the last three take app and times.",
        )),
    }
}

async fn retry_dead_letters(
    context: &Context<'_, impl World>,
    arguments: &RetryArguments,
    attribution: Attribution<'_>,
) -> Result<RetriedMails, Failure> {
    let selection = select(context, arguments).await?;
    let attribution = Attribution {
        selection: selection.logged_filter.as_deref(),
        ..attribution
    };
    let ids = Vec::from_iter(selection.ids.iter().map(String::as_str));
    let retried = retry(
        context.world,
        context.config,
        &ids,
        Status::DeadLetter,
        &selection.unsendable,
        &attribution,
    )
    .await?;
    let mut items = Vec::from_iter(retried.iter().map(item));
    // `retry` leaves out mails that do not exist, so report those here.
    for id in selection.ids {
        if retried.iter().all(|row| row.id != id) {
            items.push(RetriedMail {
                id: Some(id),
                ..NOT_FOUND
            });
        }
    }
    if arguments.seq.is_some() && retried.is_empty() {
        items.push(RetriedMail {
            seq: arguments.seq,
            ..NOT_FOUND
        });
    }
    Ok(RetriedMails {
        items,
        next: selection.next,
    })
}

/// The dead letters that a request selects. All fields but `ids` are set only if it selects by a filter.
#[derive(Default)]
struct Selection {
    ids: Vec<String>,
    /// The sequence numbers of those that would fail again, for example because their template is still missing.
    unsendable: Vec<i64>,
    /// The cursor for the next page, which is null on the last one.
    next: Option<OrNull<i64>>,
    /// The filter as the operator log records it.
    logged_filter: Option<String>,
}

/// Selects dead letters in the one way that the request names. An empty request is invalid, so that nobody retries
/// everything by accident.
async fn select(context: &Context<'_, impl World>, arguments: &RetryArguments) -> Result<Selection, Failure> {
    let database = context.world.database();
    let (class, family) = (arguments.class, arguments.family.as_deref());
    let has_filter = class.is_some() || family.is_some() || arguments.limit.is_some();
    let is_paged = has_filter || arguments.after.is_some();
    let (limit, after) = (arguments.limit.unwrap_or(RETRIES_MAX), arguments.after.unwrap_or(0));

    let mut selection = Selection::default();
    match (arguments.seq, &arguments.ids) {
        (Some(seq), None) if !is_paged => selection.ids.extend(id_of(database, seq).await?),
        (None, Some(ids)) if !is_paged && are_mail_ids(ids) => selection.ids.clone_from(ids),
        (None, None) if has_filter && (1..=RETRIES_MAX).contains(&limit) => {
            let templates = context.config.policy.known_templates();
            // Read one extra row to detect another page.
            let mut mails = next_dead(database, Filter { class, family }, after, limit + 1, templates).await?;
            let has_more = mails.len() > limit;
            mails.truncate(limit);

            selection.next = Some(OrNull(mails.last().filter(|_| has_more).map(|last| last.seq)));
            let filter = json!({ "class": class, "family": family, "limit": limit, "after": after });
            selection.logged_filter = Some(lists::selection(filter));
            for mail in mails {
                if mail.is_unsendable {
                    selection.unsendable.push(mail.seq);
                }
                selection.ids.push(mail.id);
            }
        }
        _ => {
            return Err(Failure::invalid_selection(
                "Send seq, or 1 to 100 ids, or at least one of class, family and limit (1 to 100), with after if need be.",
            ));
        }
    }
    Ok(selection)
}

/// Retries the next page of matching mails. `status` is `Canceled` for purged mails, `Failed`, or `Sent` for
/// bounced ones.
async fn retry_ended(
    context: &Context<'_, impl World>,
    status: Status,
    arguments: &RetryArguments,
    attribution: Attribution<'_>,
) -> Result<Done<RetriedMails>, Failure> {
    let Context { world, config, .. } = *context;
    // The support role may run `retry-dead`, but these scopes need an admin, as purging does.
    context.operator.require(Role::Admin)?;
    let (family, app) = (arguments.family.as_deref(), arguments.app.as_deref());
    let limit = arguments.limit.unwrap_or(RETRIES_MAX);
    let invalid = || {
        Failure::invalid_selection(
            "With this scope, send limit as 1 to 100, app as a name, times as RFC 3339 with an offset, and no seq, ids or class.",
        )
    };
    let has_dead_letter_filter = arguments.seq.is_some() || arguments.ids.is_some() || arguments.class.is_some();
    if has_dead_letter_filter || !(1..=RETRIES_MAX).contains(&limit) || !app.is_none_or(is_name) {
        return Err(invalid());
    }
    let limit = if status == Status::Sent {
        limit.min(COPIES_MAX)
    } else {
        limit
    };
    // An app's mails are stored under its name or the id of one of its tokens.
    let app_names = app.map(|app| config.app_tokens.names_of(app));
    let bounces = arguments
        .bounce_span()
        .map(|span| bounce_span::read(span, config, attribution.now))
        .transpose()?;
    let earliest = bounces.as_ref().map(|span| span.from.minus(BOUNCES_WITHIN));
    let filter = Ended {
        bounces: bounces.as_ref(),
        status,
        family,
        app: app_names.as_deref(),
        recorded_from: optional_time(arguments.recorded_from.as_deref(), invalid)?,
        recorded_until: optional_time(arguments.recorded_until.as_deref(), invalid)?,
        ended_from: optional_time(arguments.ended_from.as_deref(), invalid)?.or(earliest),
        ended_until: optional_time(arguments.ended_until.as_deref(), invalid)?,
        urgent_families: config.policy.urgent_names(),
    };

    let after_seq = arguments.after.unwrap_or(0);
    let mut candidates = next_ended(world.database(), &filter, after_seq, limit, world.now()).await?;
    let page_size = fitting(&candidates);
    let may_have_more = candidates.len() == limit || candidates.len() > page_size;
    candidates.truncate(page_size);
    // An empty first page may mean a misspelt family. A later page is just the end of the list.
    if arguments.after.is_none() {
        refuse_unknown_family(config, family, candidates.len())?;
    }

    let logged_filter = lists::selection(json!({
        "scope": arguments.scope, "family": family, "app": app,
        "recordedFrom": filter.recorded_from.map(Time), "recordedUntil": filter.recorded_until.map(Time),
        "endedFrom": filter.ended_from.map(Time), "endedUntil": filter.ended_until.map(Time),
        "bouncedFrom": filter.bounces.map(|span| Time(span.from)),
        "bouncedUntil": filter.bounces.map(|span| Time(span.until)),
        "domain": filter.bounces.map(|span| &span.domain),
    }));
    let attribution = attribution.with_selection(&logged_filter);
    let retryable = Vec::from_iter(candidates.iter().filter(|mail| mail.why_not_retryable.is_none()));
    let (decisions, to_publish) = if status == Status::Sent {
        copy_all(context, &retryable, &attribution).await?
    } else {
        let (ids, known_unsendable) = (Vec::from_iter(retryable.iter().map(|mail| mail.id.as_str())), &[]);
        (
            retry(world, config, &ids, status, known_unsendable, &attribution).await?,
            Vec::new(),
        )
    };

    // Every candidate is reported, so that the operator also learns which mails were not retried, and why.
    let items = candidates
        .iter()
        .map(|mail| match decisions.iter().find(|decision| decision.id == mail.id) {
            Some(decision) => item(decision),
            None => RetriedMail {
                id: Some(mail.id.clone()),
                seq: Some(mail.seq),
                result: STAYS_ENDED,
                why: mail.why_not_retryable.map(Skip::as_str),
            },
        });
    let last_of_full_page = candidates.last().filter(|_| may_have_more);
    let response = RetriedMails {
        items: items.collect(),
        next: Some(OrNull(last_of_full_page.map(|last| last.seq))),
    };
    Ok(Done {
        to_publish,
        ..response.into()
    })
}

/// Converts the decision about one mail to its response entry.
pub(crate) fn item(row: &RetryDecision) -> RetriedMail {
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
