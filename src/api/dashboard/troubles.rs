//! The troubles at the top of the overview. Each links to its mails and to the operation that fixes it.

use serde_json::{Map, Value};

use super::super::health::health;
use super::fields::LIMIT;
use super::frame::PageContext;
use super::html::{Html, duration_text, items, member_text, plain, title, words};
use super::lists::all_at_once;
use crate::db::watch::causes::CAUSE_ROWS_MAX;
use crate::http::message::Request;
use crate::mail::alarm::{Alarm, UNHEARD, UNHEARD_TEXT};
use crate::mail::time::{Millis, whole_ms};
use crate::operate::catalogue::Operation;
use crate::ports::{Clock as _, World};

/// The class of causes that are no trouble.
const ON_PURPOSE: &str = "on_purpose";
/// The classes of causes, each with its label.
const CLASSES: [(&str, &str); 8] = [
    ("provider", "Provider"),
    ("paused", "Paused"),
    ("queue", "Queue"),
    ("ours", "To mend"),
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

/// The head of a trouble: its class for the colour, its label, its title, and the advice.
struct Trouble<'a> {
    class: &'a str,
    word: &'a str,
    title: &'a str,
    text: &'a str,
}

/// Writes everything that is wrong, or that nothing is.
pub(super) async fn write<W: World>(
    context: &PageContext<'_, W>,
    stats: &Value,
    last_tick: Option<Millis>,
    html: &mut Html,
) {
    let none = Map::new();
    let now = context.world.clock().now();
    let (causes, alarms) = (context.read("causes", &none).await, context.read("alarms", &none).await);
    let is_unavailable = causes.get("items").is_none() || alarms.get("items").is_none();
    if is_unavailable {
        html.raw("<p class=\"wrong\" role=\"alert\">Why mails do not go out cannot be read now.</p>\n");
    }
    // Undelivered alarms concern no mails, so they are shown as the trouble of `/health` instead.
    let of_mails = items(&causes)
        .iter()
        .filter(|cause| member_text(cause, "cause") != UNHEARD);
    let causes: &[Value] = &of_mails.cloned().collect::<Vec<_>>();
    let mut codes = codes(context, &alarms, stats).await;
    codes.retain(|code| !is_explained(code, causes));
    let silence = last_tick.map(|at| now.since(at));
    let has_stopped = silence.is_some_and(|time| time > context.config.timing.tick.saturating_mul(TICKS_MISSED_MAX))
        || codes.iter().any(|code| code.starts_with(RELAY));
    codes.retain(|code| !code.starts_with(RELAY));
    // The answer lists causes with the same title next to each other.
    let groups = causes.chunk_by(|one, other| member_text(one, "title") == member_text(other, "title"));
    let is = |group: &[Value], class: &str| group.iter().any(|cause| member_text(cause, "class") == class);
    let (on_purpose, mut wrong): (Vec<_>, Vec<_>) = groups.partition(|group| is(group, ON_PURPOSE));
    if has_stopped {
        // The stopped relay explains the late mails.
        wrong.retain(|group| !is(group, "queue"));
        relay(silence.map(whole_ms), stats, html);
    }
    for group in &wrong {
        cause(group, now, html);
    }
    for code in &codes {
        other(code, html);
    }
    if !is_unavailable && !has_stopped && wrong.is_empty() && codes.is_empty() {
        html.raw("<p class=\"good\">Nothing asks for a person.</p>\n");
    }
    for group in on_purpose {
        cause(group, now, html);
    }
}

/// Returns the codes of the raised alarms and of the troubles of `/health`, each once. The relay raises the alarms, so only
/// `/health` can tell that it has stopped.
async fn codes<W: World>(context: &PageContext<'_, W>, alarms: &Value, stats: &Value) -> Vec<String> {
    let healthy = health(context.world, context.config, &Request::default()).await.body;
    let troubles = healthy.get("troubles").and_then(Value::as_array);
    let mut codes: Vec<String> = troubles.into_iter().flatten().map(plain).collect();
    codes.extend(items(alarms).iter().map(|alarm| member_text(alarm, "alarm")));
    // Parked input is shown even below the alarm's threshold.
    let parked = stats.get("parked").and_then(Value::as_i64);
    if parked.is_some_and(|parked| parked > 0) {
        codes.push(Alarm::InputParked.as_str().to_owned());
    }
    codes.sort();
    codes.dedup();
    codes
}

/// Whether one of the causes explains this alarm or trouble better.
fn is_explained(code: &str, causes: &[Value]) -> bool {
    let mut classes = EXPLAINED_BY
        .iter()
        .filter(|(explained, _)| *explained == code)
        .flat_map(|(_, by)| *by);
    classes.any(|class| causes.iter().any(|cause| member_text(cause, "class") == *class))
}

/// Writes one trouble with its mails and its actions.
fn write_one(trouble: &Trouble<'_>, mails: &Html, links: &[(String, String)], html: &mut Html) {
    html.raw("<section class=\"trouble\" data-class=\"")
        .text(trouble.class)
        .raw("\">\n<div role=\"alert\"><h2><span class=\"word\">")
        .text(trouble.word)
        .raw("</span> ");
    html.text(trouble.title)
        .raw("</h2></div>\n")
        .append(mails)
        .raw("<p>")
        .text(trouble.text)
        .raw("</p>\n");
    if !links.is_empty() {
        html.raw("<p class=\"act\">");
        for (address, text) in links {
            html.raw("<a class=\"button\" href=\"")
                .text(address)
                .raw("\">")
                .text(text)
                .raw("</a> ");
        }
        html.raw("</p>\n");
    }
    html.raw("</section>\n");
}

/// Writes a group of causes with the same title: a line for each, and the actions on all of them.
fn cause(group: &[Value], now: Millis, html: &mut Html) {
    let Some(first) = group.first() else {
        return;
    };
    let class = member_text(first, "class");
    let word = CLASSES.iter().find(|(known, _)| *known == class);
    let trouble = Trouble {
        class: &class,
        word: word.map_or("", |(_, word)| word),
        title: &member_text(first, "title"),
        text: &member_text(first, "text"),
    };
    let mut mails = Html::default();
    for cause in group {
        mails.raw("<p>");
        line(cause, now, &mut mails);
        mails.raw("</p>\n");
    }
    let may = first.get("may").and_then(Value::as_array);
    let links: Vec<(String, String)> = may
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .filter_map(|name| Some((action_url(name, group)?, title(name))))
        .collect();
    write_one(&trouble, &mails, &links, html);
}

/// Writes one cause: how many mails, why, since when, and of which family.
fn line(cause: &Value, now: Millis, html: &mut Html) {
    let mails = cause.get("mails").and_then(Value::as_i64).unwrap_or_default();
    let more = if mails >= CAUSE_ROWS_MAX { " or more" } else { "" };
    let count = counted(mails) + more;
    let reason = member_text(cause, "pauseReason");
    let why = if reason.is_empty() {
        member_text(cause, "cause")
    } else {
        reason
    };
    html.link(&mails_of(cause), &count).raw(": ").text(&words(&why));
    let since = cause.get("since").and_then(Value::as_str).unwrap_or_default();
    if let Ok(at) = Millis::parse_rfc3339(since) {
        html.raw(", for <time datetime=\"")
            .text(since)
            .raw("\" title=\"since ")
            .text(&member_text(cause, "since"))
            .raw("\">");
        html.text(&duration_text(whole_ms(now.since(at)))).raw("</time>");
    }
    let until = cause.get("until").and_then(Value::as_str).unwrap_or_default();
    if Millis::parse_rfc3339(until).is_ok_and(|at| at > now) {
        html.raw(", until ").text(&member_text(cause, "until"));
    }
    let family = member_text(cause, "family");
    if !family.is_empty() {
        html.raw(", all of the family ")
            .link(&address("mails", &[("family", &family)]), &family);
    }
}

/// Returns the URL of the list that holds a cause's mails.
fn mails_of(cause: &Value) -> String {
    let (name, dead, scope) = (
        member_text(cause, "cause"),
        member_text(cause, "deadClass"),
        member_text(cause, "pausedFor"),
    );
    match member_text(cause, "class").as_str() {
        "unknown" => address("unknown", &[]),
        "app" => address("undelivered_events", &[]),
        _ if !dead.is_empty() => address("dead_letters", &[("class", &dead)]),
        _ if scope == "*" => address("mails", &[("cause", &name)]),
        _ => address("mails", &[("cause", &name), ("family", &scope)]),
    }
}

/// Returns the URL of an operation's form for these mails; `None` if the operation takes one mail and there are several.
fn action_url(name: &str, group: &[Value]) -> Option<String> {
    let first = group.first()?;
    let [dead, scope, id] = ["deadClass", "pausedFor", "example"].map(|member| member_text(first, member));
    let takes_one = Operation::named(name)?
        .arguments
        .iter()
        .any(|argument| argument.name == "id");
    let is_one = group.len() == 1 && first.get("mails").and_then(Value::as_i64) == Some(1);
    match name {
        _ if takes_one => is_one.then(|| address(name, &[("id", &id)])),
        // Each family of a provider has a pause of its own.
        "lift_pause" if group.len() > 1 => Some(address("pauses", &[])),
        "lift_pause" => Some(address(name, &[("scope", &scope)])),
        "retry_dead" => {
            let most = all_at_once(name).unwrap_or_default();
            Some(address(name, &[("class", &dead), (LIMIT, &most)]))
        }
        _ => Some(address(name, &[])),
    }
}

/// Returns the URL of a dashboard page with these values prefilled.
fn address(page: &str, given: &[(&str, &str)]) -> String {
    let filled = given.iter().filter(|(_, value)| !value.is_empty());
    let query = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(filled)
        .finish();
    format!("/dashboard/{page}?{query}")
}

/// Writes the trouble that the relay has stopped.
fn relay(silent_ms: Option<i64>, stats: &Value, html: &mut Html) {
    let trouble = Trouble {
        class: "relay",
        word: "Relay",
        title: "The relay has stopped",
        text: "New mails still go out. Those that wait for their time or for a later try stay here. Look at the Worker's cron triggers in the Cloudflare dashboard, and for relay_tick and configuration_invalid in its log.",
    };
    let waiting = ["ready", "delayed"].map(|name| stats.get(name).and_then(Value::as_i64).unwrap_or_default());
    let mut mails = Html::default();
    mails
        .raw("<p>")
        .link("/dashboard/mails", &counted(waiting.iter().sum()))
        .raw(" not out yet");
    if let Some(ms) = silent_ms {
        mails.raw(", last run ").text(&duration_text(ms)).raw(" ago");
    }
    mails.raw("</p>\n");
    write_one(&trouble, &mails, &[], html);
}

/// Writes any other trouble of `/health`, or an alarm.
fn other(code: &str, html: &mut Html) {
    let alarm = Alarm::of(code);
    let text = match code {
        "producer_door_closed" => {
            "No app can hand mails over, because no producer token is configured. Set PRODUCER_TOKENS."
        }
        "receipt_door_closed" => {
            "Nobody learns of bounces and complaints. Set WEBHOOK_SECRETS to the signing secret of the provider's webhook; for Cloudflare Email Service, set EVENTS_QUEUE_NAME."
        }
        "receipt_secret_invalid" => {
            "Nobody learns of bounces and complaints, because WEBHOOK_SECRETS is no list of signing secrets. Copy the secret anew."
        }
        UNHEARD => UNHEARD_TEXT,
        "schema_mismatch" => {
            "The database is older than the program, or too new for it. Run sealpost migrate, or deploy the newer Worker. Nothing is written meanwhile."
        }
        _ if code.starts_with("database_") => {
            "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN, and the database's own status and usage."
        }
        _ => alarm.map_or("The page about operating says what it means.", Alarm::text),
    };
    let trouble = Trouble {
        class: "other",
        word: "Trouble",
        title: &title(code),
        text,
    };
    let page = alarm.and_then(|alarm| match alarm {
        Alarm::RowsLate | Alarm::ProviderFails | Alarm::QueueStuck | Alarm::QueueRefuses => Some("mails"),
        Alarm::SendingPaused => Some("pauses"),
        Alarm::OutcomesUnknown => Some("unknown"),
        Alarm::InputParked => Some("parking"),
        Alarm::DeadLetters => Some("dead_letters"),
        Alarm::MailsDropped | Alarm::BouncesHigh | Alarm::ComplaintsHigh => Some("mails?which=unreached"),
        Alarm::RowsMissing => Some("reconciliation"),
        Alarm::WebhookFails => Some("undelivered_events"),
        Alarm::LettersLate => None,
    });
    let links: Vec<_> = page
        .map(|page| (format!("/dashboard/{page}"), "See them".to_owned()))
        .into_iter()
        .collect();
    write_one(&trouble, &Html::default(), &links, html);
}

/// Formats a count of mails.
fn counted(mails: i64) -> String {
    match mails {
        1 => "1 mail".to_owned(),
        _ => format!("{mails} mails"),
    }
}
