//! `POST /v1/queues/{name}/purge`: an operator cancels all unsent mails that match a filter, up to 1000 per request.
//!
//! A read selects the mails. One write then cancels them and adds a line for each to the operator log, so a crash
//! leaves either all of them canceled or none. Their queue messages are left alone: the consumer will find finished
//! mails and acknowledge them. An operator who got no response can repeat the request, which cancels the next mails.

use az::SaturatingAs;
use serde::Deserialize;
use serde_json::json;

use super::handler::{Context, Failure, optional_time};
use crate::config::is_name;
use crate::db::operate::dead_letters::DeadClass;
use crate::db::operate::purge::{Purge, PurgedGroup, Scope, purge};
use crate::http::lists::{refuse_unknown_family, required_note, selection, selection_hash};
use crate::http::responses::{Time, responses};
use crate::pipeline::advice::target;
use crate::ports::World;

/// The most rows of one purge. One transaction changes them all, and writes an event and a log line for each.
const PURGES_MAX: i64 = 1_000;

/// The warning if some matching mails could not be canceled.
const SOME_SKIPPED: &str = "The skipped emails are being sent, or may have gone out. They continue once nothing holds them, such as when a pause ends.";

/// An unknown app is only a warning, because a removed app cannot be distinguished from a misspelt name.
const NO_SUCH_APP: &str = "No email matches, and no app has this name now. If you expected emails, check its spelling.";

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
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Purged, Failure> {
    let Context { world, config, .. } = context;
    context.require_main_queue()?;
    let arguments: PurgeArguments = context.request.json_body()?;
    let (scope, family, class) = (arguments.scope, arguments.family.as_deref(), arguments.class);
    let rows_max = arguments.limit.unwrap_or(PURGES_MAX);
    let invalid = || {
        Failure::invalid_selection(
            "Send limit as 1 to 1000, recordedFrom and recordedUntil as RFC 3339 times with an offset, and class with scope dead alone.",
        )
    };
    let recorded_from = optional_time(arguments.recorded_from.as_deref(), invalid)?;
    let recorded_until = optional_time(arguments.recorded_until.as_deref(), invalid)?;
    // Only dead letters (mails that were given up) have a class.
    if !(1..=PURGES_MAX).contains(&rows_max) || (class.is_some() && scope != Scope::Dead) {
        return Err(invalid());
    }
    let note = required_note(arguments.note)?;
    let app = arguments.app.as_deref();
    if app.is_some_and(|app| !is_name(app)) {
        return Err(Failure::invalid_selection(
            "Send app as the name or the id of an app's token.",
        ));
    }
    // An app's mails are stored under its name or the id of one of its tokens.
    let names = app.map(|app| config.app_tokens.names_of(app));
    let criteria = Purge {
        scope,
        family,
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
        "recordedFrom": recorded_from.map(Time),
        "recordedUntil": recorded_until.map(Time),
        "limit": rows_max,
    }));
    let attribution = context.attribution(Some(&note))?.with_selection(&selection);
    let purged = purge(world.database(), &criteria, &attribution).await?;
    // `passed_over` counts matching mails that were skipped because they may be in flight or sent. If nothing matched
    // at all, the family or the app may be misspelt.
    let matched_count = purged.ids.len().max(purged.passed_over.saturating_as());
    refuse_unknown_family(config, family, matched_count)?;
    let is_unknown_app = matched_count == 0 && app.is_some_and(|app| !config.app_tokens.has_name(app));
    // Build the command that undoes this purge. All its mails ended at the same instant, so that time selects them.
    let flag = |flag, name: Option<&str>| name.map(|name| format!(" --{flag} {name}")).unwrap_or_default();
    let (filter_flags, at) = (flag("family", family) + &flag("app", app), attribution.now);
    let undo = format!("npx sealpost retry-dead --scope purged{filter_flags} --ended-from {at} --ended-until {at}");
    let undo = Vec::from_iter([undo.as_str()].into_iter().chain(target(config))).join(" ");
    Ok(Purged {
        at: Time(at),
        scheduled: purged.scheduled,
        undo: (!world.is_dry_run() && !purged.ids.is_empty()).then_some(undo),
        purged: purged.ids.len(),
        // The matching mails beyond the limit, which are left for another request.
        remaining: purged.remaining,
        passed_over: purged.passed_over,
        warning: if purged.passed_over > 0 {
            Some(SOME_SKIPPED)
        } else {
            is_unknown_app.then_some(NO_SUCH_APP)
        },
        items: purged.kinds,
        // With this hash, an operator's confirmation applies only to the mails that the preview (a dry run) showed.
        mark: selection_hash(purged.ids),
    })
}

responses! {
    /// What a purge canceled.
    struct Purged {
        // When the mails ended, for the dashboard's undo button.
        #[serde(skip)]
        at: Time,
        purged: usize,
        /// How many of these and of the remaining ones were scheduled for later.
        scheduled: i64,
        /// The command that brings back the mails of this one request.
        #[serde(skip_serializing_if = "Option::is_none")]
        undo: Option<String>,
        remaining: i64,
        passed_over: i64,
        warning: Option<&'static str>,
        items: Vec<PurgedGroup>,
        /// A short hash of exactly these mails.
        mark: String,
    }
}
