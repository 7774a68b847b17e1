//! Notifies operators of alarms and their ends: in the log, and by a POST to `ALARM_URL` if that is set.
//!
//! An alarm is stored as not posted when it is raised, and as posted only after `ALARM_URL` has accepted it. After a
//! crash, a refusal or a timeout, the relay posts it again, so it may arrive twice.
//!
//! An alarm's `figure` is its measured value, such as a number of mails or a delay in ms.

mod texts;

pub use texts::{listed_text, outcome};

use serde_json::{Value, json};

use crate::config::Config;
use crate::db::monitoring::alarms::{ActiveAlarm, Posted, record_post};
use crate::db::monitoring::ended_alarms::EndedAlarm;
use crate::mail::alarm::Alarm;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::subrequests::{ALARMS_COST, Subrequests};
use crate::ports::{AlarmSink as _, Field, Level, Log as _, World};

/// The longest message, in characters. This is Discord's limit; other chats allow more.
const MESSAGE_CHARS_MAX: usize = 2_000;

/// Logs the alarms that are new.
pub(crate) fn log(world: &impl World, alarms: &[ActiveAlarm]) {
    for alarm in alarms.iter().filter(|alarm| alarm.is_new && alarm.is_to_be_posted()) {
        let fields = [
            ("alarm", Field::Code(alarm.code.as_str())),
            ("figure", Field::Number(alarm.figure)),
        ];
        // A pause after provider failures was logged as an alarm when it began, so a warning is enough here. That does
        // not hold for kinds of mail that were paused for their bounces (`paused_families`).
        let level = if alarm.code == Alarm::SendingPaused && alarm.paused_families.is_none() {
            Level::Warn
        } else {
            Level::Alarm
        };
        world.log().write(level, LogCode::AlarmRaised, &fields);
    }
}

/// Logs the alarms that are over.
pub(crate) fn log_ends(world: &impl World, over: &[Alarm]) {
    for alarm in over {
        world.log().write(
            Level::Info,
            LogCode::AlarmOver,
            &[("alarm", Field::Code(alarm.as_str()))],
        );
    }
}

/// Posts what `ALARM_URL` has yet to accept, and records whether that succeeded. If the invocation has no subrequests
/// left, the relay's next run posts it.
pub(crate) async fn post(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    raised: &[ActiveAlarm],
    ended: &[EndedAlarm],
) {
    let Some(url) = &config.alarm_url else { return };
    let (alarms, known): (Vec<_>, Vec<_>) = raised.iter().partition(|alarm| alarm.is_to_be_posted());
    if (alarms.is_empty() && ended.is_empty()) || !subrequests.try_take(ALARMS_COST) {
        return;
    }
    let body = body(url, config, &alarms, ended, &known);
    let posted = if world.alarm_sink().post(url, &body.to_string()).await {
        Posted::Taken
    } else {
        // `saidAgain: 1` shows in the log that the post will be retried.
        let fields = [("saidAgain", Field::Number(1))];
        world.log().write(Level::Warn, LogCode::AlarmsNotCarried, &fields);
        Posted::Failed
    };
    let recorded = record_post(world.database(), &alarms, ended, posted, world.now()).await;
    world.ok_or_warn(LogCode::DatabaseFailed, recorded);
}

/// An end is never in `alarms`, whose every entry a receiver takes for a new alarm.
fn body(url: &str, config: &Config, alarms: &[&ActiveAlarm], ended: &[EndedAlarm], known: &[&ActiveAlarm]) -> Value {
    let time = |at| Millis::new(at).to_string();
    let with_link = |text: &str, link: &str| match config.public_url {
        Some(_) if !text.contains(link) => format!("{text}\n{link}"),
        _ => text.to_owned(),
    };
    let (mut parts, mut listed, mut listed_ends) = (Vec::new(), Vec::new(), Vec::new());
    for alarm in ended {
        let (text, link) = (texts::end_text(alarm), texts::dashboard_page(config, ""));
        parts.push((format!("{} is over", alarm.code.as_str()), with_link(&text, &link)));
        listed_ends.push(json!({
            "alarm": alarm.code, "since": time(alarm.since), "until": time(alarm.until), "how": alarm.ending.as_str(),
            "late": alarm.late, "waiting": alarm.waiting, "expired": alarm.expired, "failed": alarm.failed,
            "unknown": alarm.unknown, "text": text, "link": link,
        }));
    }
    for alarm in alarms {
        let (text, link) = (texts::posted_text(alarm, config), texts::link(alarm, config));
        parts.push((texts::heading(alarm), with_link(&text, &link)));
        listed.push(json!({
            "alarm": alarm.code, "figure": alarm.figure, "since": time(alarm.since), "text": text, "link": link,
        }));
    }
    if !ended.is_empty() && !known.is_empty() {
        let codes = Vec::from_iter(known.iter().map(|alarm| alarm.code.as_str()));
        parts.push(("Other alarms go on".to_owned(), codes.join(", ")));
    }
    let environment = &config.sender.environment;
    let news = if alarms.is_empty() {
        "has ended an alarm"
    } else {
        "needs a person"
    };
    let text = message(format!("Sealpost ({environment}) {news}."), &parts);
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

/// Adds a paragraph for each heading and text to a chat message. Every heading is there, and each text that fits.
fn message(mut message: String, parts: &[(String, String)]) -> String {
    // The limit is in characters, so counting bytes errs on the safe side.
    let headings: usize = parts.iter().map(|(heading, _)| heading.len() + "\n\n".len()).sum();
    let mut space = MESSAGE_CHARS_MAX.saturating_sub(message.len() + headings);
    for (heading, text) in parts {
        message.extend(["\n\n", heading]);
        if let Some(left) = space.checked_sub(text.len() + ": ".len()) {
            message.extend([": ", text]);
            space = left;
        }
    }
    message
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::db::monitoring::alarms::PostState;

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
        let alarms = Alarm::ALL.map(|code| ActiveAlarm {
            code,
            apps: None,
            figure: i64::MAX,
            since: 0,
            began_at: 0,
            scope: None,
            mails: i64::MAX,
            told_at: None,
            is_new: true,
            post_state: PostState::Failed,
            paused_families: None,
            reason: None,
            outbox_id: None,
            family: None,
            paused_scopes: None,
        });
        let parts = alarms.map(|alarm| (texts::heading(&alarm), alarm.code.text().to_owned()));
        let message = message("e".repeat(100), &parts);
        assert!(message.chars().count() <= 2_000, "{message}");
        assert!(Alarm::ALL.iter().all(|alarm| message.contains(alarm.as_str())));
        assert!(message.contains(Alarm::RowsLate.text()));
    }
}
