//! The troubles at the top of the overview. Each links to its mails and to the operation that fixes it.

use core::time::Duration;

use maud::{Markup, html};
use serde_json::Value;

use super::fields::url;
use super::frame::{PageContext, Visit};
use super::members::Members as _;
use super::parts::{Tone, alert, badge, button, buttons, link, mail_url};
use super::words::{counted, duration, phrase, when};
use crate::db::watch::causes::CAUSE_ROWS_MAX;
use crate::db::watch::samples::{self, Sample};
use crate::http::message::Request;
use crate::mail::alarm::{Alarm, UNHEARD, UNHEARD_TEXT};
use crate::mail::time::{Millis, whole_ms};
use crate::operate::health::health;
use crate::ports::World;

/// The period of the samples that are read.
const DAY: Duration = Duration::from_secs(86_400);
/// The class of causes that are no trouble.
const ON_PURPOSE: &str = "on_purpose";
/// The classes of causes, each with its label.
const CLASSES: [(&str, &str); 8] = [
    ("provider", "Provider"),
    ("paused", "Paused"),
    ("queue", "Queue"),
    ("ours", "To fix"),
    ("unknown", "Unknown"),
    ("app", "App"),
    ("recovering", "Provider"),
    (ON_PURPOSE, "On purpose"),
];

/// Alarms and troubles of `/health` that are hidden while a cause of one of these classes explains them better.
const EXPLAINED_BY: [(&str, &[&str]); 6] = [
    ("provider_fails", &["provider", "recovering"]),
    ("sending_paused", &["paused"]),
    ("rows_late", &["provider", "recovering", "queue", "ours"]),
    ("dead_letters", &["ours"]),
    ("outcomes_unknown", &["unknown"]),
    ("webhook_fails", &["app"]),
];

/// The prefix of the relay's trouble codes.
const RELAY: &str = "relay_";
/// Missed ticks after which the dashboard shows the relay as stopped. `/health` waits for more, because it pages people.
const TICKS_MISSED_MAX: u32 = 2;

/// Shows everything that is wrong, or that nothing is. `answers` has those of `stats`, `causes` and `alarms`. It also returns the
/// samples of the last day, which it reads to see whether the relay runs.
pub(super) async fn read<W: World>(context: &PageContext<'_, W>, answers: &Value) -> (Markup, Vec<Sample>) {
    let visit = &context.visit;
    let samples = samples::since(context.world.database(), visit.now.minus(DAY)).await;
    let health = health(context.world, visit.config, &Request::default()).await.body;
    let is_read = samples.is_ok()
        && ["stats", "causes", "alarms"]
            .iter()
            .all(|name| !answers.member(name).is_refusal());
    let samples = samples.unwrap_or_default();
    let last_tick = samples.last().map(|sample| Millis::new(sample.seen_at));
    (render(visit, answers, &health, last_tick, is_read), samples)
}

fn render(visit: &Visit<'_>, answers: &Value, health: &Value, last_tick: Option<Millis>, is_read: bool) -> Markup {
    // Undelivered alarms concern no mails, so they are shown as the trouble of `/health` instead.
    let of_mails = answers.member("causes").items().iter();
    let causes: Vec<&Value> = of_mails.filter(|cause| cause.text("cause") != UNHEARD).collect();
    let mut codes = codes(answers, health);
    codes.retain(|code| !is_explained(code, &causes));
    let silence = last_tick.map(|at| visit.now.since(at));
    let has_stopped = silence.is_some_and(|time| time > visit.config.timing.tick.saturating_mul(TICKS_MISSED_MAX))
        || codes.iter().any(|code| code.starts_with(RELAY));
    codes.retain(|code| !code.starts_with(RELAY));
    // The answer lists causes with the same title next to each other.
    let groups = causes.chunk_by(|one, other| one.text("title") == other.text("title"));
    let is = |group: &[&Value], class: &str| group.iter().any(|cause| cause.text("class") == class);
    let (on_purpose, mut wrong): (Vec<_>, Vec<_>) = groups.partition(|group| is(group, ON_PURPOSE));
    // The stopped relay explains the late mails.
    wrong.retain(|group| !(has_stopped && is(group, "queue")));
    html! {
        @if !is_read {
            (alert("The database does not answer. What is recorded is safe, but this page cannot show all of it now."))
        }
        @if has_stopped { (relay(silence.map(whole_ms), answers.member("stats"))) }
        @for group in &wrong { (cause(visit, group)) }
        @for code in &codes { (other(code)) }
        @if is_read && !has_stopped && wrong.is_empty() && codes.is_empty() {
            p.note.good { "Mail is going out, and no alarm is raised." }
        }
        @for group in on_purpose { (cause(visit, group)) }
    }
}

/// Returns the codes of the raised alarms and of the troubles of `/health`, each once. The relay raises the alarms, so only
/// `/health` can tell that it has stopped.
fn codes<'a>(answers: &'a Value, health: &'a Value) -> Vec<&'a str> {
    let alarms = answers.member("alarms").items().iter().map(|alarm| alarm.text("alarm"));
    // Parked input is shown even below the alarm's threshold.
    let parked = (answers.member("stats").number("parked") > 0).then_some(Alarm::InputParked.as_str());
    let mut codes = health.texts("troubles");
    for code in alarms.chain(parked) {
        if !codes.contains(&code) {
            codes.push(code);
        }
    }
    codes
}

/// Whether one of the causes explains this alarm or trouble better.
fn is_explained(code: &str, causes: &[&Value]) -> bool {
    let mut classes = EXPLAINED_BY
        .iter()
        .filter(|(explained, _)| *explained == code)
        .flat_map(|(_, by)| *by);
    classes.any(|class| causes.iter().any(|cause| cause.text("class") == *class))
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
fn cause(visit: &Visit<'_>, group: &[&Value]) -> Markup {
    let first = group.first().copied().unwrap_or(&Value::Null);
    let class = first.text("class");
    let word = CLASSES.iter().find(|(known, _)| *known == class);
    let tone = match class {
        ON_PURPOSE => Tone::Plain,
        "recovering" => Tone::Good,
        "paused" | "queue" => Tone::Warn,
        _ => Tone::Bad,
    };
    let label = badge(word.map_or("", |(_, word)| word), tone);
    let mails = html! { @for cause in group { p { (line(visit, cause)) } } };
    // Causes with one title can allow different things. The retry of a group leaves out the mails that it cannot help.
    let allowing = group.iter().find(|cause| !cause.texts("may").is_empty());
    let may = allowing.map(|cause| cause.texts("may")).unwrap_or_default();
    let actions: Vec<Markup> = may.iter().filter_map(|name| action(name, group)).collect();
    trouble(&label, first.text("title"), &mails, first.text("text"), &actions)
}

/// Shows one cause: how many mails, why, since when, and of which family.
fn line(visit: &Visit<'_>, cause: &Value) -> Markup {
    let (mails, family) = (cause.number("mails"), cause.text("family"));
    let more = if mails >= CAUSE_ROWS_MAX { " or more" } else { "" };
    let why = cause.member("pauseReason").as_str().unwrap_or(cause.text("cause"));
    html! {
        @if mails == 0 { "No waiting mails" } @else { (link(&mails_of(cause), &(counted(mails, "mail") + more))) }
        @if !family.is_empty() { " of the family " (family) }
        " · " (phrase(why))
        " · began " (when(cause, "since", visit.now))
        @if cause.time("until").is_some_and(|until| until > visit.now) { " · ends " (when(cause, "until", visit.now)) }
    }
}

/// Returns the URL of the list that holds a cause's mails.
fn mails_of(cause: &Value) -> String {
    let (dead, scope) = (cause.text("deadClass"), cause.text("pausedFor"));
    let family = if scope == "*" { "" } else { scope };
    match cause.text("class") {
        "unknown" => url("unknown", &[]),
        "app" => url("undelivered_events", &[]),
        _ if !dead.is_empty() => url("dead_letters", &[("class", dead)]),
        _ => url("mails", &[("cause", cause.text("cause")), ("family", family)]),
    }
}

/// Returns the button for an operation on a group's mails; `None` if it could not help them.
fn action(name: &str, group: &[&Value]) -> Option<Markup> {
    let first = group.first()?;
    let is_one = group.len() == 1 && first.number("mails") == 1;
    // Such mails go on by themselves once a version can write them, and no retry helps before.
    let is_strange = |cause: &&Value| {
        let code = cause.text("cause");
        cause.texts("may").is_empty() || matches!(code, "outbox_id_unclaimed" | "template_missing" | "template_failed")
    };
    let (address, text) = match name {
        "resolve" if is_one => (mail_url(first.text("example")), "Open and decide"),
        "resolve" => (url("unknown", &[]), "See the mails"),
        // Each family of a provider has a pause of its own.
        "lift_pause" if group.len() > 1 => (url("pauses", &[]), "See the pauses"),
        "lift_pause" => (url(name, &[("scope", first.text("pausedFor"))]), "Lift the pause"),
        "retry_dead" if !group.iter().all(is_strange) => {
            (url(name, &[("class", first.text("deadClass"))]), "Retry the mails")
        }
        "try_now" => (url(name, &[]), "Try the mails now"),
        "retry_events" => (url(name, &[]), "Retry the events"),
        _ => return None,
    };
    Some(button(&address, text))
}

/// Shows the trouble that the relay has stopped.
fn relay(silent_ms: Option<i64>, stats: &Value) -> Markup {
    let waiting = stats.number("ready").saturating_add(stats.number("delayed"));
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
fn other(code: &str) -> Markup {
    let alarm = Alarm::of(code);
    let (title, page) = alarm.map_or(("", ""), about);
    let (title, advice) = match code {
        "producer_door_closed" => (
            "No app can send mails",
            "No token for apps is configured. Set PRODUCER_TOKENS.",
        ),
        "receipt_door_closed" => (
            "Bounces and complaints are not reported",
            "Set WEBHOOK_SECRETS to the signing secret of the provider's webhook. For Cloudflare Email Service, set EVENTS_QUEUE_NAME.",
        ),
        "receipt_secret_invalid" => (
            "Bounces and complaints are not reported",
            "WEBHOOK_SECRETS is not a list of signing secrets. Copy the secret from the provider again.",
        ),
        UNHEARD => ("Alarms reach nobody", UNHEARD_TEXT),
        "schema_mismatch" => (
            "The database does not fit this version",
            "Run sealpost migrate, or deploy the newer Worker. Nothing is written meanwhile.",
        ),
        "input_parked" => (
            title,
            "Sealpost has set it aside. Look at it, and have it read again or discard it.",
        ),
        _ if code.starts_with("database_") => (
            "The database fails",
            "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN, and the database's own status and usage.",
        ),
        _ => (
            title,
            alarm.map_or("The manual's page on operating says what it means.", Alarm::text),
        ),
    };
    let title = if title.is_empty() {
        phrase(code)
    } else {
        title.to_owned()
    };
    let actions = (!page.is_empty()).then(|| button(&format!("/dashboard/{page}"), "See the details"));
    trouble(
        &badge("Alarm", Tone::Bad),
        &title,
        &html! {},
        advice,
        actions.as_slice(),
    )
}

/// Returns an alarm's title, and the page with its details if there is one.
const fn about(alarm: Alarm) -> (&'static str, &'static str) {
    const WAITING: &str = "mails?which=waiting";
    match alarm {
        Alarm::RowsLate => ("Mails are late", WAITING),
        Alarm::LettersLate => ("Letters in the letterbox are late", ""),
        Alarm::QueueStuck => ("The queue is stuck", WAITING),
        Alarm::QueueRefuses => ("The queue refuses messages", WAITING),
        Alarm::ProviderFails => ("The provider fails", WAITING),
        Alarm::SendingPaused => ("Sending is paused", "pauses"),
        Alarm::OutcomesUnknown => ("Some mails have an unknown outcome", "unknown"),
        Alarm::InputParked => ("Some input could not be read", "parking"),
        Alarm::DeadLetters => ("Some mails cannot be sent", "dead_letters"),
        Alarm::MailsDropped => ("The provider dropped mails", "mails?which=unreached"),
        Alarm::RowsMissing => ("Mails are missing from the database", "reconciliation"),
        Alarm::WebhookFails => ("The app does not accept events", "undelivered_events"),
        Alarm::BouncesHigh => ("The bounce rate is high", "rates"),
        Alarm::ComplaintsHigh => ("The complaint rate is high", "rates"),
    }
}
