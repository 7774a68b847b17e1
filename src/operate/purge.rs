//! `POST /v1/queues/{name}/purge`: an operator cancels all unsent mails that match a filter, up to 1000 per request.
//!
//! A read selects the mails. One write then cancels them and adds a line for each to the operator log, so a crash
//! leaves either all of them canceled or none. Their queue messages are left alone: the consumer will find finished
//! mails and acknowledge them. An operator who got no response can repeat the request, which cancels the next mails.

use az::SaturatingAs;
use serde::Deserialize;
use serde_json::json;

use super::handler::{Context, Failure};
use super::queues::require_main_queue;
use super::story::time;
use crate::config::is_name;
use crate::db::operate::dead_letters::DeadClass;
use crate::db::operate::operator_log::Attribution;
use crate::db::operate::purge::{Purge, PurgedGroup, Scope, purge};
use crate::http::lists::{mark, refuse_unknown_family, required_note, selection};
use crate::http::responses::responses;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// The most rows of one purge. One transaction changes them all, and writes an event and a log line for each.
const PURGES_MAX: i64 = 1_000;

/// The warning if some matching mails could not be canceled.
const SOME_SKIPPED: &str = "The skipped mails are being sent, or may have gone out. They continue once nothing holds them, such as when a pause ends.";

/// An unknown app is only a warning, because a removed app cannot be distinguished from a misspelt name.
const NO_SUCH_APP: &str = "No mail matches, and no app has this name now. If you expected mails, check its spelling.";

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct PurgeArguments {
    /// Whether to cancel waiting mails (the default), dead letters, or both.
    #[serde(default)]
    scope: Scope,
    family: Option<String>,
    app: Option<String>,
    class: Option<DeadClass>,
    recorded_from: Option<String>,
    recorded_until: Option<String>,
    limit: Option<i64>,
    note: Option<String>,
}

/// Cancels the mails that the request selects.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<Purged, Failure> {
    let Context { world, config, .. } = context;
    // `context.value` is the `{name}` in the path.
    require_main_queue(config, context.value)?;
    let arguments: PurgeArguments = context.request.json_body()?;
    let (scope, family, class) = (arguments.scope, arguments.family, arguments.class);
    let rows_max = arguments.limit.unwrap_or(PURGES_MAX);
    let time_of = |text: Option<String>| text.as_deref().map(Millis::parse_rfc3339).transpose();
    // Both times must parse, and the limit must be in range. `class` is a kind of dead letter (a mail that was given
    // up), so it needs the scope `dead`.
    let (Ok(recorded_from), Ok(recorded_until), true) = (
        time_of(arguments.recorded_from),
        time_of(arguments.recorded_until),
        (1..=PURGES_MAX).contains(&rows_max) && (class.is_none() || scope == Scope::Dead),
    ) else {
        return Err(Failure::refused(
            RefusalCode::SelectionInvalid,
            "Send limit as 1 to 1000, recordedFrom and recordedUntil as RFC 3339 times with an offset, and class with scope dead alone.",
        ));
    };
    let note = required_note(arguments.note)?;
    let app = arguments.app.as_deref();
    if app.is_some_and(|app| !is_name(app)) {
        return Err(Failure::refused(
            RefusalCode::SelectionInvalid,
            "Send app as the name or the id of an app's token.",
        ));
    }
    // An app's mails are stored under its name or the id of one of its tokens.
    let names = app.map(|app| config.producers.names_of(app));
    let criteria = Purge {
        scope,
        family: family.as_deref(),
        app: names.as_deref(),
        class,
        recorded_from,
        recorded_until,
        rows_max,
    };
    // The operator log records the filter along with the operator and the note.
    let selection = selection(json!({
        "scope": scope,
        "family": family,
        "app": app,
        "class": class,
        "recordedFrom": recorded_from.map(|from| time(from.get())),
        "recordedUntil": recorded_until.map(|until| time(until.get())),
        "limit": rows_max,
    }));
    let attribution = Attribution {
        selection: Some(&selection),
        ..context.operator.attribution(Some(&note), world.clock().now())
    };
    let purged = purge(world.database(), &criteria, &attribution).await?;
    // `passed_over` counts matching mails that were skipped because they may be in flight or sent. If nothing matched
    // at all, the family (kind of mail) or the app may be misspelt.
    let matched_count = purged.ids.len().max(purged.passed_over.saturating_as());
    refuse_unknown_family(config, family.as_deref(), matched_count)?;
    let is_unknown_app = matched_count == 0 && app.is_some_and(|app| !config.producers.has_name(app));
    // Build the command that undoes this purge. All its mails ended at the same instant, so that time selects them.
    let filter_flags =
        [("family", family.as_deref()), ("app", app)].map(|(flag, name)| name.map(|name| format!(" --{flag} {name}")));
    let (filter_flags, at) = (String::from_iter(filter_flags.into_iter().flatten()), attribution.now);
    let undo = format!("npx sealpost retry-dead --scope purged{filter_flags} --ended-from {at} --ended-until {at}");
    Ok(Purged {
        scheduled: purged.scheduled,
        undo: (!world.is_dry_run() && !purged.ids.is_empty()).then_some(undo),
        purged: purged.ids.len(),
        // The matching mails beyond the limit, which are left for another request.
        remaining: purged.remaining,
        passed_over: purged.passed_over,
        warning: (purged.passed_over > 0)
            .then_some(SOME_SKIPPED)
            .or(is_unknown_app.then_some(NO_SUCH_APP)),
        items: purged.kinds.iter().map(kind).collect(),
        mark: mark(purged.ids),
    })
}

fn kind(kind: &PurgedGroup) -> PurgedKind {
    PurgedKind {
        family: kind.family.clone(),
        was: kind.was.clone(),
        count: kind.count,
    }
}

responses! {
    /// What a purge canceled.
    struct Purged {
        purged: usize,
        /// How many of these and of the remaining ones were scheduled for later.
        scheduled: i64,
        /// The command that brings back the mails of this one request.
        #[serde(skip_serializing_if = "Option::is_none")]
        undo: Option<String>,
        remaining: i64,
        passed_over: i64,
        warning: Option<&'static str>,
        items: Vec<PurgedKind>,
        /// A short hash of exactly these mails.
        mark: String,
    }

    /// The canceled mails of one family and former state.
    struct PurgedKind {
        family: String,
        was: String,
        count: i64,
    }
}
