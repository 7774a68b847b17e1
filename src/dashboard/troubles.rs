//! Renders the current problems at the top of the dashboard's overview, each with advice and links to its mails and its
//! remedy.
//!
//! They come from three sources: the *causes* for which mails are held up (`Holdup`), the raised alarms, and the
//! troubles that `/health` reports. Where several describe one problem, only the most specific is shown. For example, a
//! cause with the provider's error hides the alarm "Mails are late".
//!
//! A cause has a `Class`, which says where the fault lies (`Ours` is for the operators to fix), and lists the actions
//! that may help in `may`. The *relay* is the job that queues due mails every minute; one run is a *tick*.

use core::time::Duration;

use futures_util::future::join3;
use maud::{Markup, html};

use super::fields::{Fields, url};
use super::format::{counted, duration, or_empty, phrase, when};
use super::frame::{PageContext, Visit};
use super::parts::{Tone, alert, badge, buttons, link, mail_url};
use crate::db::monitoring::causes::CAUSE_ROWS_MAX;
use crate::db::monitoring::figures::Counted;
use crate::db::monitoring::samples::{self, Sample};
use crate::http::responses::{Items, Time};
use crate::mail::alarm::{ALARM_URL_FAILS, ALARM_URL_FAILS_TEXT, Alarm};
use crate::mail::explain::May;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::rates::is_rate_reason;
use crate::mail::time::{Millis, whole_ms};
use crate::operate::alarms::RaisedAlarm;
use crate::operate::causes::refused::RefusedMail;
use crate::operate::causes::{Class, Holdup};
use crate::operate::health::health;
use crate::operate::queues::{self, QueueStats};
use crate::ports::World;

/// How far back the monitoring samples are read.
const DAY: Duration = Duration::from_secs(86_400);

/// Alarms and troubles of `/health` that are hidden while a cause of one of these classes explains them better.
const EXPLAINED_BY: [(&str, &[Class]); 7] = [
    ("provider_down", &[Class::Provider]),
    ("provider_fails", &[Class::Provider, Class::Recovering]),
    ("sending_paused", &[Class::Paused]),
    (
        "rows_late",
        &[Class::Provider, Class::Recovering, Class::Queue, Class::Ours],
    ),
    ("dead_letters", &[Class::Ours]),
    ("outcomes_unknown", &[Class::Unknown]),
    ("webhook_fails", &[Class::App]),
];

/// The prefix of the relay's trouble codes.
const RELAY: &str = "relay_";
/// Missed ticks after which the dashboard shows the relay as stopped. `/health` waits for more, because it pages people.
const TICKS_MISSED_MAX: u32 = 2;
/// Up to this many refusals for an invalid address in an hour, on average, are treated as users' typos and not as a
/// problem of the app.
const TYPOS_PER_HOUR_MAX: i64 = 3;

/// The rendered problems, and the data read for them, which the pages reuse.
pub(super) struct Troubles {
    /// The list of problems, or a note that there are none.
    pub(super) shown: Markup,
    pub(super) stats: Option<QueueStats>,
    /// The monitoring samples of the last day. The relay writes them, so they also show whether it runs.
    pub(super) samples: Vec<Sample>,
    /// How many mails were read to find their causes.
    pub(super) mails: i64,
}

/// Reads the three sources, removes the overlap between them, and renders the problems, the harmless ones last.
pub(super) async fn read<W: World>(context: &PageContext<'_, W>) -> Troubles {
    let (visit, no_arguments) = (&context.visit, &Fields::default());
    let (stats, holdups, alarms) = join3(
        queues::count(context.world, Counted::ForDashboard),
        context.read::<Items<Holdup>>(no_arguments),
        context.read::<Items<RaisedAlarm>>(no_arguments),
    )
    .await;
    let samples = samples::since(context.world.database(), visit.now.minus(DAY)).await;
    let health = health(context.world, visit.config).await;
    let all_reads_succeeded = samples.is_ok() && stats.is_ok() && holdups.is_ok() && alarms.is_ok();
    let (stats, samples) = (stats.ok(), samples.unwrap_or_default());
    // The cause "alarms reach nobody" concerns no mails, so it is shown among the troubles of `/health` instead.
    let mut causes = holdups.map(|all| all.items).unwrap_or_default();
    causes.retain(|cause| cause.cause != ALARM_URL_FAILS);
    // Only a cause that concerns stored mails has the id of one as its `example`.
    let mails = causes
        .iter()
        .filter(|cause| cause.example.is_some())
        .map(|cause| cause.mails)
        .sum();
    // The relay raises the alarms, so no alarm can report that the relay has stopped. `/health` can.
    let mut codes: Vec<&str> = health.troubles.iter().map(|trouble| trouble.as_str()).collect();
    let alarms = alarms.map(|all| all.items).unwrap_or_default();
    let raised = alarms.iter().map(|raised| raised.alarm);
    // Quarantined input is shown even below the alarm's threshold.
    let is_quarantined = stats.as_ref().is_some_and(|stats| stats.quarantined > 0);
    for code in raised
        .chain(is_quarantined.then_some(Alarm::InputQuarantined))
        .map(Alarm::as_str)
    {
        if !codes.contains(&code) {
            codes.push(code);
        }
    }
    codes.retain(|code| !is_explained(code, &causes));
    let since_last_tick = samples.last().map(|last| visit.now.since(Millis::new(last.seen_at)));
    let has_stopped = since_last_tick
        .is_some_and(|time| time > visit.config.timing.tick.saturating_mul(TICKS_MISSED_MAX))
        || codes.iter().any(|code| code.starts_with(RELAY));
    // A stopped relay gets a warning of its own below.
    codes.retain(|code| !code.starts_with(RELAY));
    let (typos, causes): (Vec<_>, Vec<_>) = causes.into_iter().partition(|cause| is_typo(cause, visit.now));
    // The causes arrive sorted so that equal titles are adjacent. Each such run is shown as one problem.
    let groups = causes.chunk_by(|entry, next| entry.title == next.title);
    let has_class = |group: &[Holdup], class| group.iter().any(|cause| cause.class == class);
    let (on_purpose, mut faults): (Vec<_>, Vec<_>) = groups.partition(|group| has_class(group, Class::OnPurpose));
    // The stopped relay explains the late mails.
    faults.retain(|group| !(has_stopped && has_class(group, Class::Queue)));
    let shown = html! {
        @if !all_reads_succeeded {
            (alert("The database does not respond. What is recorded is safe, but this page cannot show all of it now."))
        }
        @if has_stopped { (relay_warning(since_last_tick.map(whole_ms), stats.as_ref())) }
        @for group in &faults { (cause(visit, group)) }
        @for code in &codes { (render_alarm(visit, code, &alarms)) }
        @if all_reads_succeeded && !has_stopped && faults.is_empty() && codes.is_empty() {
            p.note.good { "Mail is going out, and no alarm is raised." }
        }
        (cause(visit, &typos))
        @for group in on_purpose { (cause(visit, group)) }
    };
    Troubles {
        shown,
        stats,
        samples,
        mails,
    }
}

/// Whether this cause is a refusal of invalid addresses that is rare enough to be explained by typos.
fn is_typo(cause: &Holdup, now: Millis) -> bool {
    let hours = (whole_ms(now.since(cause.since.0)) / 3_600_000).max(1);
    cause.class == Class::Refused
        && cause.cause.starts_with("address_")
        && cause.mails <= hours.saturating_mul(TYPOS_PER_HOUR_MAX)
}

/// Shows the refused mails of one recipient.
pub(super) fn refused_mails(visit: &Visit<'_>, refused: &[RefusedMail]) -> Markup {
    if refused.is_empty() {
        return html! {};
    }
    let lines = html! {
        @for mail in refused {
            p {
                (counted(mail.times, "mail")) " of the app " (mail.app)
                @if let Some(family) = &mail.family { " · " (family) }
                " · " code { (mail.code) } " · last " (when(mail.last_at, visit.now))
                br; strong { (mail.explanation) }
            }
        }
    };
    let advice = "The app may have sent the same mail in another request, so look for it below. If it is missing, give the code to the app's developers: only the app can send it. In a batch, the fault may lie in another mail.";
    trouble(
        &badge("Refused", Tone::Warn),
        "Mails to this recipient were refused",
        &lines,
        advice,
        &[],
    )
}

/// Whether one of the causes explains this alarm or trouble better.
fn is_explained(code: &str, causes: &[Holdup]) -> bool {
    let mut classes = EXPLAINED_BY
        .iter()
        .filter(|(explained, _)| *explained == code)
        .flat_map(|(_, by)| *by);
    classes.any(|class| causes.iter().any(|cause| cause.class == *class))
}

/// Shows one trouble: its label and title, the mails that it concerns, the advice, and the actions.
fn trouble(label: &Markup, title: &str, mails: &Markup, advice: &str, actions: &[Markup]) -> Markup {
    html! {
        section.trouble {
            div {
                div role="alert" { h2 { (label) " " (title) } }
                (mails)
                p.advice { (advice) }
            }
            (buttons(actions))
        }
    }
}

/// Shows a group of causes with the same title: a line for each, and the actions on all of them.
fn cause(visit: &Visit<'_>, group: &[Holdup]) -> Markup {
    let Some(first) = group.first() else { return html! {} };
    let label = match first.class {
        Class::Provider => badge("Provider", Tone::Bad),
        Class::Paused => badge("Paused", Tone::Warn),
        Class::Queue => badge("Queue", Tone::Warn),
        Class::Ours => badge("To fix", Tone::Bad),
        Class::Unknown => badge("Unknown", Tone::Bad),
        Class::Refused if is_typo(first, visit.now) => badge("Refused", Tone::Plain),
        Class::Refused => badge("Refused", Tone::Bad),
        Class::App => badge("App", Tone::Bad),
        Class::Recovering => badge("Provider", Tone::Good),
        Class::OnPurpose => badge("On purpose", Tone::Plain),
    };
    let mails = html! { @for cause in group { p { (cause_line(visit, cause)) } } };
    // Some causes of a group may allow no action, so use the first that does. A retry skips the mails that it cannot
    // help.
    let actionable_cause = group.iter().find(|cause| !cause.may.is_empty());
    let may = actionable_cause.map(|cause| cause.may).unwrap_or_default();
    let actions: Vec<Markup> = may.iter().filter_map(|may| action(visit, *may, group)).collect();
    trouble(&label, first.title, &mails, first.text, &actions)
}

/// Shows one cause: how many mails, why, since when, and of which family.
fn cause_line(visit: &Visit<'_>, cause: &Holdup) -> Markup {
    let (mails, family) = (cause.mails, or_empty(&cause.family));
    let more = if mails >= CAUSE_ROWS_MAX { " or more" } else { "" };
    let why = cause.pause_reason.as_deref().unwrap_or(&cause.cause);
    html! {
        // `app` is set for refused requests, which left no mails to link to.
        @if let Some(app) = &cause.app {
            (cause.requests.map_or_else(|| counted(mails, "mail"), |count| counted(count, "request"))) " of the app "
            (app)
        } @else if let Some(provider) = or_empty(&cause.paused_for).strip_prefix(PAUSE_PREFIX) {
            "Provider " (provider)
        } @else if mails == 0 {
            "No waiting mails"
        } @else {
            (link(&mail_list_url(cause), &(counted(mails, "mail") + more)))
        }
        @if !family.is_empty() { " of the family " (family) }
        " · " @if cause.app.is_some() { code { (why) } } @else { (phrase(why)) }
        " · began " (when(cause.since, visit.now))
        @if cause.last_at.is_some() { " · last " (when(cause.last_at, visit.now)) }
        // A pause for too many bounces or complaints does not end by itself.
        @if !is_rate_reason(why) && cause.until.is_some_and(|Time(until)| until > visit.now) {
            " · ends " (when(cause.until, visit.now))
        }
        // `cause.link` leads to the page of a mail that shows the provider's response. Use only the mail's id from it,
        // because its host is that of `PUBLIC_URL`, where the operator may not be signed in.
        @if let Some((_, id)) = or_empty(&cause.link).rsplit_once('/') {
            " · " (link(&mail_url(id), "See the response"))
        }
        @if let Some(explanation) = &cause.explanation { br; strong { (explanation) } }
    }
}

/// Returns the URL of the list that holds a cause's mails.
fn mail_list_url(cause: &Holdup) -> String {
    // `dead_class` is set for dead letters, which are stuck until an operator acts. A pause's scope is `*` for all
    // mail, a provider (with `PAUSE_PREFIX`), or a family (kind of mail).
    let (dead, scope) = (or_empty(&cause.dead_class), or_empty(&cause.paused_for));
    let family = if scope == "*" || scope.starts_with(PAUSE_PREFIX) {
        ""
    } else {
        scope
    };
    match (cause.class, dead) {
        (Class::Unknown, _) => url("unknown", &[]),
        (Class::App, _) => url("undelivered_events", &[]),
        (_, "") => url("mails", &[("cause", &cause.cause), ("family", family)]),
        (_, dead) => url("dead_letters", &[("class", dead)]),
    }
}

/// Returns the button for an operation on a group's mails; `None` if it could not help them.
fn action(visit: &Visit<'_>, may: May, group: &[Holdup]) -> Option<Markup> {
    let first = group.first()?;
    let is_single_mail = group.len() == 1 && first.mails == 1;
    // A retry cannot help if the cause allows no action, the family is missing (`outbox_id_unclaimed`), or the template
    // is missing or broken. In the last two cases, the mails resume once a deployed version can render them.
    let cannot_be_retried = |cause: &Holdup| {
        let code = cause.cause.as_str();
        cause.may.is_empty() || matches!(code, "outbox_id_unclaimed" | "template_missing" | "template_failed")
    };
    let (scope, class) = (or_empty(&first.paused_for), or_empty(&first.dead_class));
    let (target_url, text) = match may {
        May::Resolve if is_single_mail && visit.may_open("/dashboard/resolve") => {
            (mail_url(or_empty(&first.example)), "Open and decide")
        }
        May::Resolve => (url("unknown", &[]), "See the mails"),
        // The group covers several pauses, such as one for each family of a provider.
        May::LiftPause if group.len() > 1 => (url("pauses", &[]), "See the pauses"),
        May::LiftPause => (url("lift_pause", &[("scope", scope)]), "Lift the pause"),
        May::RetryDead if !group.iter().all(cannot_be_retried) => {
            (url("retry_dead", &[("class", class)]), "Retry the mails")
        }
        May::TryNow => (url("try_now", &[]), "Try the mails now"),
        May::RetryEvents => (url("retry_events", &[]), "Retry the events"),
        May::Cancel | May::RetryDead | May::LookUp | May::LiftSuppression => return None,
    };
    Some(visit.button(&target_url, text))
}

/// Renders the warning that the relay has stopped. `silent_ms` is the time since its last run.
fn relay_warning(silent_ms: Option<i64>, stats: Option<&QueueStats>) -> Markup {
    let waiting = stats.map_or(0, |stats| stats.ready.saturating_add(stats.delayed));
    let mails = html! {
        p {
            (link(&url("mails", &[("which", "waiting")]), &counted(waiting, "mail"))) " not sent yet"
            @if let Some(ms) = silent_ms { " · last run " (duration(ms)) " ago" }
        }
    };
    let advice = "New mails still go out, but scheduled mails and retries do not. Look at the Worker's cron triggers in the Cloudflare dashboard, and for relay_tick and configuration_invalid in its log.";
    trouble(&badge("Relay", Tone::Bad), "The relay has stopped", &mails, advice, &[])
}

/// Shows any other trouble of `/health`, or an alarm.
fn render_alarm(visit: &Visit<'_>, code: &str, raised: &[RaisedAlarm]) -> Markup {
    let alarm = Alarm::of(code);
    let (title, page) = alarm.map_or(("", ""), title_and_page);
    // In these codes, a "door" is an endpoint, a "producer" is an app, and a "receipt" is a provider's delivery event.
    let (title, advice) = match code {
        "producer_door_closed" => (
            "No app can send mails",
            "No app has a token. Make one with: sealpost token add NAME --app",
        ),
        "receipt_door_closed" => (
            "Bounces and complaints are not reported",
            "Set WEBHOOK_SECRETS to the signing secret of the provider's webhook. For Cloudflare Email Service, set EVENTS_QUEUE_NAME.",
        ),
        "receipt_secret_invalid" => (
            "Bounces and complaints are not reported",
            "WEBHOOK_SECRETS is not a list of signing secrets. Copy the secret from the provider again.",
        ),
        // Use the raised alarm's text, because it names the affected apps.
        "app_limit" | "app_limit_near" => {
            let raised_alarm = raised.iter().find(|entry| Some(entry.alarm) == alarm);
            (
                title,
                raised_alarm.map_or("", |raised_alarm| raised_alarm.text.as_str()),
            )
        }
        "urgent_mail_held" => (
            "Urgent mails are held back",
            "People are waiting for them. The list of waiting mails says what holds each.",
        ),
        ALARM_URL_FAILS => ("Alarms reach nobody", ALARM_URL_FAILS_TEXT),
        "schema_mismatch" => (
            "The database does not fit this version",
            "Run sealpost migrate, or deploy the newer Worker. Nothing is written meanwhile.",
        ),
        "database_closed" => (
            "The database is closed",
            "It takes no mail during a move or a restore. Run sealpost check to see what to do.",
        ),
        _ if alarm.is_none() && code.starts_with("database_") => (
            "The database fails",
            "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN, and the database's own status and usage.",
        ),
        _ => (
            title,
            alarm.map_or("The manual's page on operating says what it means.", advice),
        ),
    };
    let title = if title.is_empty() {
        phrase(code)
    } else {
        title.to_owned()
    };
    let actions = (!page.is_empty()).then(|| visit.button(&format!("/dashboard/{page}"), "See the details"));
    trouble(
        &badge("Alarm", Tone::Bad),
        &title,
        &html! {},
        advice,
        actions.as_slice(),
    )
}

/// Returns the advice for an alarm. The alarm's own text is replaced where it recommends a command, because the
/// dashboard offers a link instead.
fn advice(alarm: Alarm) -> &'static str {
    match alarm.as_str() {
        "rows_late" => "Mails have been due for more than ten minutes. Each mail's page says what it waits for.",
        "provider_fails" => {
            "The provider gives errors or no response, and mails wait for a retry. Look at its status page."
        }
        "sending_paused" => "The mails wait. Fix the reason of the pause, and then lift it.",
        "provider_down" => {
            "Mails that it has certainly not accepted go through the fallback until it recovers. The pause names its reason."
        }
        "input_parked" => "Sealpost has set it aside. Look at it, and have it read again or discard it.",
        "dead_letters" => "Each mail's page says why, and whether to retry it or to cancel it.",
        "webhook_fails" => {
            "Mail is not affected. See what the app's endpoint returns, and retry the events when it works again."
        }
        "bounces_high" => {
            "At least 3% of the recent mails have bounced, which puts the account with the provider at risk. See which family it is, and check where its addresses come from."
        }
        "complaints_high" => {
            "At least 0.06% of the recent mails were marked as spam, which puts the account with the provider at risk. See which family it is, and pause it if its mails are unwanted."
        }
        _ => alarm.text(),
    }
}

/// Returns an alarm's title, and the page with its details if there is one.
const fn title_and_page(alarm: Alarm) -> (&'static str, &'static str) {
    const WAITING: &str = "mails?which=waiting";
    match alarm {
        Alarm::RowsLate => ("Mails are late", WAITING),
        Alarm::LetterboxLate => ("Rows in the letterbox are late", ""),
        Alarm::QueueStuck => ("The queue is stuck", WAITING),
        Alarm::QueueRefuses => ("The queue refuses messages", WAITING),
        Alarm::ProviderFails => ("The provider fails", WAITING),
        Alarm::SendingPaused => ("Sending is paused", "pauses"),
        Alarm::OutcomesUnknown => ("Some mails have an unknown outcome", "unknown"),
        Alarm::InputQuarantined => ("Some input could not be read", "parking"),
        Alarm::DeadLetters => ("Some mails cannot be sent", "dead_letters"),
        Alarm::MailsDropped => ("The provider dropped mails", "mails?which=unreached"),
        Alarm::MailsExpired => ("Mails expired after a failure", "mails?which=unreached"),
        Alarm::MailsFailing => ("Most mails of a family fail", "mails?which=unreached"),
        Alarm::RecipientLimit => ("A recipient has reached a family's limit", "mails?which=unreached"),
        Alarm::AppLimitNear => ("An app has used most of its daily limit", "mails"),
        Alarm::AppLimit => ("An app has reached its daily limit", "mails?cause=app_limit"),
        Alarm::RowsMissing => ("Mails are missing from the database", "reconciliation"),
        Alarm::WebhookFails => ("The app does not accept events", "undelivered_events"),
        Alarm::ProviderDown => ("A provider is paused, and the fallback takes over", "pauses"),
        Alarm::BouncesHigh => ("The bounce rate is high", "rates"),
        Alarm::DatabaseLarge => ("The database is filling up", ""),
        Alarm::DatabaseFull => ("The database is full", ""),
        Alarm::ComplaintsHigh => ("The complaint rate is high", "rates"),
    }
}
