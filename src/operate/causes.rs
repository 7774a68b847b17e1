//! `GET /v1/causes`: what keeps mails from going out, grouped by cause, with what it means and what to do next.

use futures_util::future::try_join;
use serde::Serialize;

use super::handler::{Context, Failure};
use super::story::time;
use crate::db::watch::alarms;
use crate::db::watch::causes::{Kept, causes};
use crate::db::watch::refusals::{self, Refused};
use crate::http::answers::{Items, Time, answers};
use crate::mail::alarm::{UNHEARD, UNHEARD_TEXT};
use crate::mail::codes::{PASSED_ON, RefusalCode};
use crate::mail::explain::{INVALID_DATA_CAUSES, May};
use crate::mail::order::Order;
use crate::mail::providers::{PAUSE_PREFIX, Providers};
use crate::ports::{Clock as _, World};
use crate::provider;
use crate::provider::code::{ACCOUNT_CODES, ends_by_itself};

/// Where a cause lies. The answer is sorted in this order, with the classes that hold back the most mails first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "CauseClass"))]
#[serde(rename_all = "snake_case")]
pub(crate) enum Class {
    /// The provider gives errors, or no answer.
    Provider,
    /// Sending is paused.
    Paused,
    /// Mails are late, and none of them has failed.
    Queue,
    /// The operators have to fix it.
    Ours,
    /// Nobody knows whether they went out.
    Unknown,
    /// Resend's API has refused mails or other requests of an app, so they were never recorded.
    Refused,
    /// The app's endpoint does not accept the events about them.
    App,
    /// What made them fail is over; they wait for their next try.
    Recovering,
    /// They wait on purpose.
    OnPurpose,
}

/// The scope of a pause of everything.
const EVERYTHING: &str = "*";
/// The classes of dead letters.
const DEAD: [&str; 2] = ["pipeline", "recipient"];

/// The advice where the family's provider has none for the cause, as after a change of `PROVIDER`.
const MEND_THE_SET_UP: &str = "Mend that at the provider, and then lift the pause.";

/// What a cause means for a person.
struct Meaning {
    class: Class,
    title: &'static str,
    /// What it means, and what to do next.
    text: &'static str,
    may: &'static [May],
}

/// Lists the causes, and adds a last entry if alarms cannot be posted.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Items<Holdup>, Failure> {
    let world = context.world;
    let (database, now) = (world.database(), world.clock().now());
    let (kept, refused) = try_join(causes(database, now), refusals::lately(database, now)).await?;
    let providers = &context.config.providers;
    let mut items: Vec<_> = kept.iter().map(|kept| shown(&meaning(kept, providers), kept)).collect();
    items.extend(refused.into_iter().map(of_refusals));
    // The sort is stable, so causes with the same title keep the database's order, the oldest first.
    items.order_by_key(|holdup| (holdup.class, holdup.title));
    if context.config.alarm_url.is_some() {
        let raised = alarms::raised(world.database()).await?;
        let unheard = means(Class::Ours, "Alarms reach nobody", UNHEARD_TEXT, &[]);
        let alarm = raised.iter().find(|alarm| alarm.reached_nobody());
        items.extend(alarm.map(|alarm| without_mails(&unheard, UNHEARD.to_owned(), alarm.since)));
    }
    Ok(Items { items })
}

fn without_mails(meaning: &Meaning, cause: String, since: i64) -> Holdup {
    Holdup {
        cause,
        class: meaning.class,
        mails: 0,
        since: time(since),
        family: None,
        example: None,
        dead_class: None,
        title: meaning.title,
        text: meaning.text,
        may: meaning.may,
        paused_for: None,
        pause_reason: None,
        until: None,
        app: None,
        requests: None,
        last_at: None,
    }
}

fn shown(meaning: &Meaning, kept: &Kept) -> Holdup {
    let scope = kept
        .scope
        .clone()
        .filter(|scope| scope != EVERYTHING && !scope.starts_with(PAUSE_PREFIX));
    Holdup {
        mails: kept.mails,
        family: kept.family.clone().or(scope),
        example: kept.example.clone(),
        dead_class: DEAD.contains(&kept.standing.as_str()).then(|| kept.standing.clone()),
        paused_for: kept.reason.as_ref().and(kept.scope.clone()),
        pause_reason: kept.reason.clone(),
        until: kept.until.map(time),
        ..without_mails(meaning, kept.cause.clone(), kept.since)
    }
}

fn of_refusals(refused: Refused) -> Holdup {
    let is_about_mails = !refused.code.starts_with(PASSED_ON);
    let (title, text) = match refused.code.as_str() {
        code if code == RefusalCode::ResendPaceFull.as_str() => (
            "An app asks more of Resend than the pace allows",
            "These requests for contacts, domains or the like were refused, and the app may not have repeated them. Let it make fewer at once, or raise PACE_PER_SECOND, as far as Resend's limit allows.",
        ),
        _ if !is_about_mails => (
            "Requests of an app were not passed on to Resend",
            "The app asked for contacts, domains or the like, and may have taken the refusal for an answer. Give it the rule resend= in PRODUCER_RULES and set RESEND_ACCOUNT_KEY, or let it use Resend's own key for what is never passed on.",
        ),
        code if code == RefusalCode::KeyKnownWithOtherMeaning.as_str() => (
            "An app has used one idempotency key for different mails",
            "The first mail of each key was recorded, and these were not. If they were repetitions whose text had changed, nothing is lost. Otherwise give each mail its own key.",
        ),
        _ => (
            "Mails of an app were refused",
            "They were not recorded, and many apps ignore the error. Look up the code in docs/errors.md, and correct the app or its data. Only the app can send them again.",
        ),
    };
    Holdup {
        mails: if is_about_mails { refused.count } else { 0 },
        requests: (!is_about_mails).then_some(refused.count),
        app: Some(refused.app),
        last_at: Some(time(refused.last_at)),
        ..without_mails(&means(Class::Refused, title, text, &[]), refused.code, refused.first_at)
    }
}

const fn means(class: Class, title: &'static str, text: &'static str, may: &'static [May]) -> Meaning {
    Meaning {
        class,
        title,
        text,
        may,
    }
}

fn meaning(kept: &Kept, providers: &Providers) -> Meaning {
    let cause = kept.cause.as_str();
    // With two providers, the last answer may be the other one's.
    let last_answer_tells = !providers.are_several();
    let family = kept.family.as_deref().or(kept.scope.as_deref()).unwrap_or_default();
    let paused_alone = family.strip_prefix(PAUSE_PREFIX);
    let remedy = provider::named(paused_alone.unwrap_or(providers.of_family(family)))
        .and_then(|provider| provider.remedy(kept.reason.as_deref().unwrap_or(cause)));
    match kept.standing.as_str() {
        "failing" if last_answer_tells && kept.answers_again == Some(true) => means(
            Class::Recovering,
            "The provider answers again",
            "It has answered to another mail since these failed. They go out with their next try, which may be an hour away: to spare them the wait, try them now.",
            &[May::TryNow],
        ),
        "failing" => means(
            Class::Provider,
            "The provider fails",
            "It gives errors, or no answer. Each mail is tried again by itself for almost a day, with growing waits. Look at the provider's status page. When it works again, try them now.",
            &[May::TryNow],
        ),
        "paused" if paused_alone.is_some() => means(
            Class::Provider,
            "A provider is paused, and the other one takes over",
            remedy.unwrap_or("Mails that it has certainly not taken go through the other provider, unless that is paused too. One mail now and then tries whether it works again."),
            &[May::LiftPause],
        ),
        "paused" => paused(kept, remedy),
        "held" => means(
            Class::OnPurpose,
            "A family is on hold",
            "Its mode is hold or shadow, or this version does not know it. The mails go out when a version runs in which the family is live.",
            &[],
        ),
        "unknown" => means(
            Class::Unknown,
            "Nobody knows whether these mails went out",
            "Nothing sends them again by itself. Look each up at the provider, and decide.",
            &[May::LookUp, May::Resolve],
        ),
        "webhook" => means(
            Class::App,
            "The app does not accept events",
            "The mails are not affected, but the app has not heard what became of them. Each event is tried for a day, with growing waits. Look at the undelivered events for the reason, and retry them when the endpoint works again.",
            &[May::RetryEvents],
        ),
        "pipeline" => unsendable(cause),
        "recipient" if cause == "suppressed_recipient_unclear" => means(
            Class::Ours,
            "The provider suppresses one of several recipients",
            "It does not say which, and nothing went out. Look for the mail's recipients in the provider's suppression list. Remove the address there, or suppress it here so that it is left out. Then retry the mails.",
            &[May::RetryDead],
        ),
        "recipient" => means(
            Class::Ours,
            "The provider declined these mails",
            "It did so until their tries were used up, and nothing went out. Look at one: what it says, and to whom. Then retry or cancel them.",
            &[May::RetryDead],
        ),
        _ if cause == "testing_recipient" => means(
            Class::Ours,
            "The provider does not let us write to these recipients",
            remedy.unwrap_or(MEND_THE_SET_UP),
            &[May::TryNow],
        ),
        _ => late(cause),
    }
}

/// What a pause means, by its reason. `remedy` is what the provider says of that reason.
fn paused(kept: &Kept, remedy: Option<&'static str>) -> Meaning {
    let remedy = remedy.unwrap_or(MEND_THE_SET_UP);
    let mut class = Class::Paused;
    let (title, text) = match kept.reason.as_deref().unwrap_or_default() {
        "provider_day_quota" | "provider_month_quota" => (
            "Sending is paused: the provider's quota is used up",
            "The mails go out by themselves when the quota is renewed. To send them sooner, raise the quota or change PROVIDER, and then lift the pause.",
        ),
        "provider_rate_limited" => (
            "Sending is paused: the provider asked for a break",
            "It goes on by itself when the break is over. If this comes again and again, lower PACE_PER_SECOND.",
        ),
        "missing_api_key" | "invalid_api_key" | "restricted_api_key" | "suspended_api_key" | "unauthorized" => {
            ("Sending is paused: the provider refuses our key", remedy)
        }
        "domain_not_verified" => ("Sending is paused: the sender's domain is not verified", remedy),
        "sending_not_ready" => ("Sending is paused: the sender's domain is not ready yet", remedy),
        "testing_recipient" => (
            "Sending is paused: the provider lets us write to some recipients only",
            remedy,
        ),
        "account_suspended" => ("Sending is paused: the provider has suspended our account", remedy),
        "payment_required" => (
            "Sending is paused: the provider asks for payment",
            "Settle the account's bill at the provider, and then lift the pause.",
        ),
        "tls_failed" => (
            "Sending is paused: the connection to the mail server is not secure",
            remedy,
        ),
        "forbidden" | "endpoint_wrong" => ("Sending is paused: the provider refuses our requests", remedy),
        "restored" => (
            "Sending is paused: the database was restored from a backup",
            "It lacks what happened since: mails, cancellations and suppressions. Make up for those that you know of, and then lift the pause.",
        ),
        reason if ends_by_itself(reason) => (
            "Sending is paused: the provider fails",
            "Its last answer was an error, or was lost. One mail at a time tries whether it works again, and the others wait.",
        ),
        _ => {
            if kept.scope.as_deref() != Some(EVERYTHING) {
                class = Class::OnPurpose;
            }
            (
                "An operator has paused sending",
                "The operator log says who, and why. The mails go out when the pause ends. If its reason is over, lift it.",
            )
        }
    };
    means(class, title, text, &[May::LiftPause])
}

/// Whether the cause is a provider's refusal of all our requests. A family's current provider would be paused for it instead.
fn is_refusal(cause: &str) -> bool {
    cause.ends_with("_quota") || ACCOUNT_CODES.contains(&cause)
}

/// Explains late mails that have met no outage of the provider.
fn late(cause: &str) -> Meaning {
    match cause {
        "published" => means(
            Class::Queue,
            "Mails are late in the queue",
            "The queue has them, and no worker has taken them. If they do not become fewer, look at the queue's consumer in the Cloudflare dashboard.",
            &[],
        ),
        "claimed" => means(
            Class::Queue,
            "Mails are late at a worker",
            "A worker holds them. If it died, the relay takes them up when its claim has ended: look for its last lines in the log.",
            &[],
        ),
        "paced" | "provider_rate_limited" | "provider_braked" | "invocation_full" | "lease_too_short" => means(
            Class::Queue,
            "More mails are due than the pace lets out",
            "They go out in their turn. If they do not become fewer, raise PACE_PER_SECOND, as far as the provider's limit allows.",
            &[],
        ),
        "answer_without_id" | "conflict_unknown" | "provider_in_progress" | "security_error" | "deferred_by_server" => {
            means(
                Class::Provider,
                "The provider does not take these mails",
                "It has answered, and has neither taken them nor refused them for good. They are tried again by themselves. Look at one to see its answers.",
                &[May::TryNow],
            )
        }
        "provider_down" | "fallback_refused" => means(
            Class::Provider,
            "Mails wait for a paused provider",
            "The fallback is paused too, or cannot take them. They go out when their own provider works again.",
            &[May::TryNow],
        ),
        "files_unavailable" => means(
            Class::Ours,
            "The files of these mails cannot be read",
            "R2 fails, or the Worker has lost the binding FILES. Look at Cloudflare's status page and at wrangler.toml. When it works again, try them now.",
            &[May::TryNow],
        ),
        "worker_busy" => means(
            Class::Ours,
            "Mails with large files wait for memory",
            "Other large files hold the Worker's memory. These mails go out in turn by themselves, and mails without files do not wait for them.",
            &[],
        ),
        "provider_scope_changed" => means(
            Class::Ours,
            "Mails wait for a former provider or account",
            "It may have taken them, so that no other may send them. They go on when its settings are there again (PROVIDER_SCOPE, its key); otherwise they become unknown.",
            &[],
        ),
        cause if is_refusal(cause) => means(
            Class::Ours,
            "A former provider refuses our requests",
            "It may have taken these mails, so that no other may send them. Mend its key, account or quota; otherwise they become unknown.",
            &[],
        ),
        _ => means(
            Class::Queue,
            "Mails have not reached the queue",
            "They are due, and the relay has not handed them to the queue. Look for relay_tick and publish_refused in the log.",
            &[],
        ),
    }
}

/// Explains a dead letter of the class `pipeline`.
fn unsendable(cause: &str) -> Meaning {
    const TITLE: &str = "Mails cannot be sent as they are";
    let (text, may): (_, &[May]) = match cause {
        "template_missing" | "template_failed" | "outbox_id_unclaimed" => (
            "This version lacks their family or template, or the template is broken. Deploy one that can write them: it sends them by itself.",
            &[May::RetryDead],
        ),
        "not_carried" => (
            "Since they were recorded, their family has got a provider that cannot carry them, or an unsubscribe link although they have several recipients. Undo that, and retry them.",
            &[May::RetryDead],
        ),
        "partly_sent_again" => (
            "Some of their recipients have got a copy, so a retry would mail those twice. Send them again to each of the others.",
            &[],
        ),
        "claims_exhausted" => (
            "Each ended the worker that ran it, several times. Look for its last lines in the log before you retry it.",
            &[May::RetryDead],
        ),
        cause if INVALID_DATA_CAUSES.contains(&cause) => (
            "Their data do not fit their template, and no try mends that. Let the producer send them again with a higher revision, and cancel these.",
            &[],
        ),
        _ => (
            "What is stored of them cannot be read, or lacks something. Look at one, mend what its cause says, and retry them.",
            &[May::RetryDead],
        ),
    };
    means(Class::Ours, TITLE, text, may)
}

answers! {
    /// The mails that one cause keeps from going out.
    struct Holdup {
        cause: String,
        class: Class,
        mails: i64,
        since: Time,
        family: Option<String>,
        /// The id of one of them.
        example: Option<String>,
        dead_class: Option<String>,
        title: &'static str,
        text: &'static str,
        may: &'static [May],
        paused_for: Option<String>,
        pause_reason: Option<String>,
        until: Option<Time>,
        /// Of refusals: the app that got them.
        #[serde(skip_serializing_if = "Option::is_none")]
        app: Option<String>,
        /// Of refusals that are about no mails: how many requests.
        #[serde(skip_serializing_if = "Option::is_none")]
        requests: Option<i64>,
        /// Of refusals: the latest. They are listed for three days after it.
        #[serde(skip_serializing_if = "Option::is_none")]
        last_at: Option<Time>,
    }
}
