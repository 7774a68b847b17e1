//! Notifies operators of alarms and their ends: in the log, and by a POST to `ALARM_URL` if that is set.
//!
//! An alarm is stored as not posted when it is raised, and as posted only after `ALARM_URL` has accepted it. After a
//! crash, a refusal or a timeout, the relay posts it again, so it may arrive twice.
//!
//! An alarm's `figure` is its measured value, such as a number of mails or a delay in ms.

mod results;
mod texts;

pub use texts::{action, event, listed_text, main_finding, outcome, size};

use serde_json::{Value, json};

use crate::config::Config;
use crate::db::monitoring::alarms::record_post;
use crate::db::monitoring::ended_alarms::EndedAlarm;
use crate::mail::codes::LogCode;
use crate::mail::rates::is_bounce_or_complaint_reason;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::{Alarm, Plan, causes_of, posted_as};
use crate::mail::trouble::{Finding, Trouble};
use crate::ports::subrequests::{ALARMS_COST, Subrequests};
use crate::ports::{AlarmSink as _, Field, Level, Log as _, World};

/// The longest message, in characters. This is Discord's limit; other chats allow more.
const MESSAGE_CHARS_MAX: usize = 2_000;

/// Logs the alarms that are over, and those that are reported now.
pub(crate) fn log(world: &impl World, plan: &Plan, findings: &[Finding]) {
    let code = |alarm: &Alarm| ("alarm", Field::Code(alarm.code.as_str()));
    for (alarm, _) in plan.ended.iter().filter(|(alarm, _)| alarm.reported_at.is_some()) {
        world.log().write(Level::Info, LogCode::AlarmOver, &[code(alarm)]);
    }
    for alarm in plan.standing.iter().filter(|alarm| plan.reported.contains(&alarm.code)) {
        // A pause after a provider's refusal was logged as an alarm when it began.
        let is_logged = alarm.code == Trouble::SendingPaused
            && !findings
                .iter()
                .any(|finding| is_bounce_or_complaint_reason(&finding.reason));
        let level = if is_logged { Level::Warn } else { Level::Alarm };
        let fields = [code(alarm), ("figure", Field::Number(alarm.figure))];
        world.log().write(level, LogCode::AlarmRaised, &fields);
    }
}

/// Posts what `ALARM_URL` has yet to accept, and records whether that succeeded. If the invocation has no subrequests
/// left, the relay's next run posts it.
pub(crate) async fn post(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    raised: &[Alarm],
    findings: &[Finding],
    ended: &[EndedAlarm],
    missed_ticks: i64,
) {
    let Some(url) = &config.alarm_url else { return };
    let reported = raised.iter().filter(|alarm| alarm.reported_at.is_some());
    let (alarms, known): (Vec<_>, Vec<_>) = reported.partition(|alarm| alarm.is_to_be_posted());
    if (alarms.is_empty() && ended.is_empty()) || !subrequests.try_take(ALARMS_COST) {
        return;
    }
    let body = body(url, config, &alarms, findings, ended, &known, missed_ticks);
    let is_taken = world.alarm_sink().post(url, &body.to_string()).await;
    if !is_taken {
        // `saidAgain: 1` shows in the log that the post will be retried.
        let fields = [("saidAgain", Field::Number(1))];
        world.log().write(Level::Warn, LogCode::AlarmsNotCarried, &fields);
    }
    let recorded = record_post(world.database(), &alarms, ended, is_taken, world.now()).await;
    world.ok_or_warn(LogCode::DatabaseFailed, recorded);
}

/// An end is never in `alarms`, whose every entry a receiver takes for a new alarm.
fn body(
    url: &str,
    config: &Config,
    alarms: &[&Alarm],
    findings: &[Finding],
    ended: &[EndedAlarm],
    known: &[&Alarm],
    missed_ticks: i64,
) -> Value {
    let time = |at| Millis::new(at).to_string();
    let with_link = |text: &str, link: &str| match config.public_url {
        Some(_) if !text.contains(link) => format!("{text}\n{link}"),
        _ => text.to_owned(),
    };
    let (mut parts, mut listed, mut listed_ends) = (Vec::new(), Vec::new(), Vec::new());
    for alarm in alarms {
        let mut own = posted_as(alarm.code, findings);
        own.order_by_key(|finding| finding.trouble);
        let mut kinds = Vec::from_iter(own.chunk_by(|one, next| one.trouble == next.trouble));
        // The newest cause is the news, and must fit into the message.
        kinds.order_by_key(|kind| {
            !alarm
                .causes
                .first()
                .is_some_and(|newest| causes_of(kind).contains(newest))
        });
        let (mut paragraphs, mut link) = (Vec::new(), None);
        for (kind, main) in kinds.into_iter().filter_map(|kind| Some((kind, main_finding(kind)?))) {
            let (text, own_link) = (
                texts::posted_text(main, kind, missed_ticks, config),
                texts::link(main, config),
            );
            parts.push((format!("Alarm {}", alarm.code), with_link(&text, &own_link)));
            paragraphs.push(text);
            link.get_or_insert(own_link);
        }
        let text = paragraphs.join("\n\n");
        listed.push(json!({
            "alarm": alarm.code, "figure": alarm.figure, "since": time(alarm.since), "text": text, "link": link,
        }));
    }
    for alarm in ended {
        let (text, link) = (texts::end_text(alarm), texts::dashboard_page(config, ""));
        let heading = format!("{} is over", alarm.code);
        parts.push((heading.clone(), with_link(&format!("{heading}: {text}"), &link)));
        listed_ends.push(json!({
            "alarm": alarm.code, "since": time(alarm.since), "until": time(alarm.until), "how": alarm.ending.as_str(),
            "late": alarm.late, "waiting": alarm.waiting, "expired": alarm.expired, "failed": alarm.failed,
            "unknown": alarm.unknown, "missing": alarm.missing, "text": text, "link": link,
        }));
    }
    if !ended.is_empty() && !known.is_empty() {
        let codes = Vec::from_iter(known.iter().map(|alarm| alarm.code.as_str()));
        let others = "Other alarms go on".to_owned();
        parts.push((others.clone(), format!("{others}: {}", codes.join(", "))));
    }
    let environment = &config.sender.environment;
    let text = message(format!("Sealpost ({environment}): "), &parts);
    addressed_to(url, environment, &text, &listed, &listed_ends)
}

/// The body with which `sealpost deploy` tests a new `ALARM_URL`. Its list of alarms is empty.
pub fn test_body(url: &str, environment: &str) -> Value {
    let text = format!("Sealpost ({environment}) will post its alarms here. This is a test, and nothing is wrong.");
    addressed_to(url, environment, &text, &[], &[])
}

/// Builds one JSON body that suits all receivers.
///
/// Programs read `alarms`, Slack and Mattermost `text`, and Discord `content`. Google Chat and Teams need their own
/// formats, and are recognised by the URL's path, since their hosts vary.
fn addressed_to(url: &str, environment: &str, text: &str, alarms: &[Value], ended: &[Value]) -> Value {
    let path = url.split('?').next().unwrap_or(url);
    if path.contains("/v1/spaces/") && path.ends_with("/messages") {
        // Google Chat refuses every member that it does not know.
        return json!({ "text": text });
    }
    let mut body = json!({
        "source": "sealpost",
        "environment": environment,
        "alarms": alarms,
        "ended": ended,
        "text": text,
        "content": text,
        "allowed_mentions": { "parse": [] },
    });
    if path.ends_with("/triggers/manual/paths/invoke")
        && let Value::Object(members) = &mut body
    {
        // A workflow of Teams shows only cards. Slack has its own meaning for `attachments`, so only Teams gets them.
        let blocks: Vec<Value> = text
            .lines()
            .filter(|line| !line.is_empty())
            .map(|line| json!({ "type": "TextBlock", "text": line, "wrap": true }))
            .collect();
        let card = json!({
            "contentType": "application/vnd.microsoft.card.adaptive",
            "content": { "type": "AdaptiveCard", "version": "1.2", "body": blocks },
        });
        members.insert("type".to_owned(), json!("message"));
        members.insert("attachments".to_owned(), json!([card]));
    }
    body
}

/// Adds a paragraph for each part to a chat message: its text if that fits, and otherwise its heading.
fn message(start: String, parts: &[(String, String)]) -> String {
    // The limit is in characters, so counting bytes errs on the safe side.
    let headings: usize = parts.iter().map(|(heading, _)| heading.len() + "\n\n".len()).sum();
    let mut space = MESSAGE_CHARS_MAX.saturating_sub(start.len() + headings);
    let paragraphs = parts.iter().map(
        |(heading, text)| match (space + heading.len()).checked_sub(text.len()) {
            Some(left) => {
                space = left;
                text.as_str()
            }
            None => heading,
        },
    );
    start + &Vec::from_iter(paragraphs).join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_test_post_has_each_chats_format_and_no_alarm() {
        let post = |path: &str| test_body(&format!("https://chat.example{path}?key=1"), "staging");
        let plain = post("/hook");
        let text = &plain["text"];
        assert!(text.as_str().unwrap().starts_with("Sealpost (staging)"));
        assert_eq!((&plain["content"], &plain["alarms"]), (text, &json!([])));
        assert_eq!(post("/v1/spaces/a/messages"), json!({ "text": text }));
        let teams = post("/triggers/manual/paths/invoke");
        assert_eq!(&teams["attachments"][0]["content"]["body"][0]["text"], text);
    }

    #[test]
    fn all_alarms_at_once_fit_into_one_chat_message() {
        let posted = || Trouble::ALL.into_iter().filter(|trouble| trouble.is_posted());
        let parts = Vec::from_iter(posted().map(|trouble| {
            let heading = format!("Alarm {trouble}");
            (heading.clone(), format!("{heading}. {}", trouble.entry().advice))
        }));
        let message = message("e".repeat(100), &parts);
        assert!(message.chars().count() <= 2_000, "{message}");
        assert!(posted().all(|alarm| message.contains(alarm.as_str())));
        assert!(message.contains(&parts[0].1));
    }
}
