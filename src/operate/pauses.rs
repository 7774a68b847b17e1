//! The endpoints with which operators list, set and lift pauses. A pause stops sending for its *scope*: all mail (`*`),
//! one family, or one provider. Only Sealpost itself pauses a provider.
//!
//! A scope has one active pause. If it is paused twice, say for an hour and for a day, the shorter pause is stored
//! *behind* the longer one, and takes over if that is lifted.

use serde::Deserialize;
use serde_json::json;

use super::handler::{Context, Done, Failure, time};
use super::suppressions::known_family;
use crate::config::Config;
use crate::db::operate::pauses::{self, Pause, Reason};
use crate::http::lists::{note, selection};
use crate::http::responses::{Items, Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::providers::pause_scope;
use crate::mail::route::scope::is_spread;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;
use crate::mail::trouble::Facts;
use crate::pipeline::troubles::rules;
use crate::ports::World;

/// The scope of a pause of everything.
const EVERYTHING: &str = "*";
/// The longest pause that an operator may set, in ms: 90 days. For a longer wait, set the family's mode to `hold`.
const UNTIL_MS_MAX: i64 = 90 * 86_400_000;
/// The length limit for a scope in a request. Every family's name is shorter.
const SCOPE_BYTES_MAX: usize = 64;

pub(crate) async fn list(Context { world, config, .. }: Context<'_, impl World>) -> Result<Items<ShownPause>, Failure> {
    let now = world.now();
    let (pauses, facts) = pauses::list(world.database(), now).await?;
    Ok(Items {
        items: listed(pauses, &facts, config, now),
    })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PauseArguments {
    scope: String,
    until: String,
    reason: Reason,
    note: Option<String>,
}

pub(crate) async fn set(context: Context<'_, impl World>) -> Result<PauseSet, Failure> {
    let now = context.world.now();
    let arguments: PauseArguments = context.request.json_body()?;
    known_family(context.config, Some(&arguments.scope))?;
    let latest = now.get().saturating_add(UNTIL_MS_MAX);
    let until = match Millis::parse_rfc3339(&arguments.until) {
        Ok(until) if until > now && until.get() <= latest => until,
        _ => {
            return Err(Failure::refused(
                RefusalCode::UntilInvalid,
                "Send an RFC 3339 time with an offset that is still to come, at most 90 days from now.",
            ));
        }
    };
    let note = note(arguments.note)?;
    // `attribution` is what the operator log records: who paused, why, and until when.
    let selection = selection(json!({ "until": Time(until) }));
    let attribution = context
        .operator
        .attribution(note.as_deref(), now)
        .with_selection(&selection);
    // `under_way` counts the mails that are already being sent, and may still go out.
    let (pause, under_way) = pauses::set(
        context.world.database(),
        &arguments.scope,
        arguments.reason,
        until,
        &attribution,
    )
    .await?;
    Ok(PauseSet {
        pause: describe_pause(&pause, now),
        longer_one_stays: pause.until > until.get(),
        under_way,
    })
}

/// Lifts the pause whose scope is the URL's path parameter.
pub(crate) async fn lift(context: Context<'_, impl World>) -> Result<Done<PauseLifted>, Failure> {
    let now = context.world.now();
    let note = note(context.only_note()?)?;
    // Browsers and clients may percent-encode `*` and `:`.
    let scope = &*percent_encoding::percent_decode_str(context.path_parameter).decode_utf8_lossy();
    let no_such_pause = || {
        Failure::refused(
            RefusalCode::NoSuchPause,
            "Nothing is paused under this scope, and nothing waits for it.",
        )
    };
    let is_scope_byte = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"_:".contains(&byte);
    if scope != EVERYTHING && (scope.len() > SCOPE_BYTES_MAX || !scope.bytes().all(is_scope_byte)) {
        return Err(no_such_pause());
    }
    let attribution = context.operator.attribution(note.as_deref(), now);
    let providers = &context.config.providers;
    let mut families = Vec::from_iter(context.config.policy.families().map(|family| family.name));
    families.retain(|family| is_spread(providers) && pause_scope(providers.of_family(family)) == scope);
    let lifted = pauses::lift(context.world.database(), scope, &families, &attribution).await?;
    // To *wake* a mail that waited for the pause is to make it due again. One request wakes a limited number, and
    // reports the rest as `remaining`. An operator may repeat the request for those, even if the pause is gone by then.
    if lifted.pause.is_none() && lifted.ended + lifted.woken == 0 {
        return Err(no_such_pause());
    }
    let response = PauseLifted {
        scope: scope.to_owned(),
        pause: lifted.pause.map(|pause| ShownPause {
            scope: scope.to_owned(),
            ..describe_pause(&pause, now)
        }),
        woken: lifted.woken,
        remaining: lifted.remaining,
    };
    // Queue the woken mails right after the response.
    Ok(Done::from(response).then_publish_due())
}

/// Formats the pauses, leaving out any that expired while waiting behind a longer one. Of those that are shown as one
/// provider's, the one that was tested last stands for all.
pub(crate) fn listed(mut pauses: Vec<Pause>, facts: &Facts, config: &Config, now: Millis) -> Vec<ShownPause> {
    let rules = rules(config);
    pauses.retain_mut(|pause| {
        if pause.behind {
            return pause.until > now.get();
        }
        let shown = facts.shown_scope(&pause.scope, &rules, now.get());
        shown.map(|scope| pause.scope = scope).is_some()
    });
    pauses.order_by_key(|pause| (pause.scope.clone(), pause.behind, pause.strikes == 0, -pause.until));
    pauses.dedup_by(|next, first| !next.behind && next.scope == first.scope);
    pauses.iter().map(|pause| describe_pause(pause, now)).collect()
}

/// Converts a pause to its response form. Its state is one of:
///
/// - `behind`: a longer pause of the same scope is active.
/// - `probing`: a trial call to the provider is testing whether sending works again.
/// - `in_force`: the scope's mails wait.
/// - `run_out`: its time is over, or it was lifted.
fn describe_pause(pause: &Pause, now: Millis) -> ShownPause {
    let state = if pause.behind {
        "behind"
    } else if pause.probing && pause.until > now.get() {
        "probing"
    } else if pause.until > now.get() {
        "in_force"
    } else {
        "run_out"
    };
    ShownPause {
        scope: pause.scope.clone(),
        state,
        reason: pause.reason.clone(),
        until: time(pause.until),
        // How many times in a row the pause was renewed.
        strikes: pause.strikes,
        set_by: pause.set_by.clone(),
        since: time(pause.created_at),
        caused_by: pause.caused_by.clone(),
    }
}

responses! {
    /// A pause of one family, of everything (`*`), or of one provider (`provider:NAME`).
    struct ShownPause {
        scope: String,
        /// `in_force`, `probing`, `behind` or `run_out`.
        state: &'static str,
        reason: String,
        /// The end of an operator's pause. For a provider's fault or quota, only the time of the next probe.
        until: Time,
        strikes: i64,
        set_by: String,
        since: Time,
        /// The id of the mail whose response caused it.
        #[serde(skip_serializing_if = "Option::is_none")]
        caused_by: Option<String>,
    }

    /// The pause that is in force after the request.
    struct PauseSet {
        #[serde(flatten)]
        pause: ShownPause,
        /// A longer pause stays, and this one is recorded behind it. To shorten a pause, lift it first.
        longer_one_stays: bool,
        under_way: i64,
    }

    /// A lifted pause, and how many mails it has released.
    struct PauseLifted {
        scope: String,
        pause: Option<ShownPause>,
        woken: usize,
        remaining: i64,
    }
}
