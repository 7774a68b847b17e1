//! Retries mails that have *ended*: an operator canceled them in bulk (purged them), or they failed. Each mail keeps
//! its row, and so its id and dates. This is the operation `retry-dead` with the scope `purged` or `failed`. Its
//! default scope, dead letters (unsent mails that wait for an operator), is handled elsewhere.
//!
//! A request handles one page of mails in one write. After a crash either all of them are retried or none, and a
//! repeated request selects only mails that have not been retried.

use az::SaturatingAs;
use serde_json::json;

use super::dead_letters::{STAYS_ENDED, retry};
use super::handler::{Context, Failure, optional_time};
use super::retry_dead::{RETRIES_MAX, RetriedMail, RetriedMails, RetryArguments, item};
use crate::config::{Role, is_name};
use crate::db::operate::dead_letters::{Ended, next_ended};
use crate::db::operate::operator_log::Attribution;
use crate::http::lists::{refuse_unknown_family, selection};
use crate::http::responses::{OrNull, Time};
use crate::mail::status::Status;
use crate::ports::World;

/// The reason codes with which the query of `next_ended` marks a mail that must not be retried.
const NOT_RETRYABLE_REASONS: [&str; 5] = [
    // The mail was also canceled individually, or replaced.
    "called_off",
    // Its content has been deleted.
    "letter_gone",
    // The provider may have accepted it after all.
    "was_unknown",
    "already_sent_again",
    // A later mail to the same recipient may have taken its place.
    "maybe_replaced",
];

/// Retries the next page of matching mails. `status` is `Canceled` for purged mails, or `Failed`.
pub(super) async fn retry_ended<W: World>(
    context: &Context<'_, W>,
    status: Status,
    arguments: &RetryArguments,
    attribution: Attribution<'_>,
) -> Result<RetriedMails, Failure> {
    let Context { world, config, .. } = *context;
    // The support role may run `retry-dead`, but these two scopes need an admin, as purging does.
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
    // An app's mails are stored under its name or the id of one of its tokens.
    let app_names = app.map(|app| config.app_tokens.names_of(app));
    let filter = Ended {
        status,
        family,
        app: app_names.as_deref(),
        recorded_from: optional_time(arguments.recorded_from.as_deref(), invalid)?,
        recorded_until: optional_time(arguments.recorded_until.as_deref(), invalid)?,
        ended_from: optional_time(arguments.ended_from.as_deref(), invalid)?,
        ended_until: optional_time(arguments.ended_until.as_deref(), invalid)?,
    };

    let candidates = next_ended(
        world.database(),
        &filter,
        arguments.after.unwrap_or(0),
        limit.saturating_as(),
    )
    .await?;
    // An empty first page may mean a misspelt family (kind of mail). A later page is just the end of the list.
    if arguments.after.is_none() {
        refuse_unknown_family(config, family, candidates.len())?;
    }

    let logged_filter = selection(json!({
        "scope": arguments.scope, "family": family, "app": app,
        "recordedFrom": filter.recorded_from.map(Time), "recordedUntil": filter.recorded_until.map(Time),
        "endedFrom": filter.ended_from.map(Time), "endedUntil": filter.ended_until.map(Time),
    }));
    let attribution = attribution.with_selection(&logged_filter);
    let retryable_ids = Vec::from_iter(
        candidates
            .iter()
            .filter(|mail| mail.why_not_retryable.is_none())
            .map(|mail| mail.id.as_str()),
    );
    let known_unsendable = &[];
    let decisions = retry(world, config, &retryable_ids, status, known_unsendable, &attribution).await?;

    // Every candidate is reported, so that the operator also learns which mails were not retried, and why.
    let items = candidates
        .iter()
        .map(|mail| match decisions.iter().find(|decision| decision.id == mail.id) {
            Some(decision) => item(decision),
            None => RetriedMail {
                id: Some(mail.id.clone()),
                seq: Some(mail.seq),
                result: STAYS_ENDED,
                // The response needs a `&'static str`, so the database's text is looked up among the constants.
                why: NOT_RETRYABLE_REASONS
                    .into_iter()
                    .find(|reason| mail.why_not_retryable.as_deref() == Some(reason)),
            },
        });
    let next = if candidates.len() == limit {
        candidates.last().map(|last| last.seq)
    } else {
        None
    };
    Ok(RetriedMails {
        items: items.collect(),
        next: Some(OrNull(next)),
    })
}
