//! Captures a test's log lines and posted alarms. It also asserts that each line's level and fields are documented.

use std::cell::{Cell, RefCell};

use sealpost::mail::codes::{Codes as _, LogCode};
use sealpost::ports::{AlarmSink, Field, LINE_MEMBERS, Level, Log, line};

struct LogLine {
    level: Level,
    code: &'static str,
    text: String,
}

#[derive(Debug)]
pub struct AlarmPost {
    pub url: String,
    pub body: String,
}

#[derive(Default)]
pub struct TestLog {
    lines: RefCell<Vec<LogLine>>,
    /// Whether the alarm URL refuses every post.
    pub refuses_alarm_posts: Cell<bool>,
    /// Every alarm post, including refused ones.
    pub posted_alarms: RefCell<Vec<AlarmPost>>,
}

impl TestLog {
    /// How many log lines have this code.
    pub fn count(&self, code: &str) -> usize {
        self.lines.borrow().iter().filter(|line| line.code == code).count()
    }

    /// The codes of the lines that were logged at the alarm level.
    pub fn alarms(&self) -> Vec<&'static str> {
        self.lines
            .borrow()
            .iter()
            .filter(|line| line.level == Level::Alarm)
            .map(|line| line.code)
            .collect()
    }

    /// Returns [`Self::text`], and clears the log.
    pub fn take(&self) -> String {
        self.lines.take().into_iter().map(|line| line.text + "\n").collect()
    }

    /// All lines, formatted as in the Worker's log.
    pub fn text(&self) -> String {
        self.lines
            .borrow()
            .iter()
            .map(|line| format!("{}\n", line.text))
            .collect()
    }
}

impl Log for TestLog {
    fn write(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) {
        // A field must not have the name of a member that every line has, or one of the two would be lost.
        let clashing_field = fields.iter().find(|(name, _)| LINE_MEMBERS.contains(name));
        assert_eq!(clashing_field, None, "the line of {code} has a member of this name");
        // Find this code's text in the manual. The three common fields below are documented once for all codes.
        let (text, _) = LogCode::ROWS
            .iter()
            .find(|(_, codes)| codes.contains(&code))
            .expect("its row");
        assert!(
            code.levels().contains(level.as_str()),
            "{code} is not documented at {level:?}"
        );
        for (name, _) in fields
            .iter()
            .filter(|(name, _)| !["outboxId", "error", "reason"].contains(name))
        {
            assert!(
                text.contains(&format!("`{name}`")),
                "{name} of {code} is not documented"
            );
        }
        self.lines.borrow_mut().push(LogLine {
            level,
            code: code.as_str(),
            text: line(level, code, fields),
        });
    }
}

impl AlarmSink for TestLog {
    async fn post(&self, url: &str, alarms: &str) -> bool {
        self.posted_alarms.borrow_mut().push(AlarmPost {
            url: url.to_owned(),
            body: alarms.to_owned(),
        });
        !self.refuses_alarm_posts.get() && chat_accepts(url, &serde_json::from_str(alarms).expect("JSON"))
    }
}

/// Whether the chat service that this test host stands for would accept the message. Other hosts accept anything.
fn chat_accepts(url: &str, body: &serde_json::Value) -> bool {
    let chars = |member: &str| body[member].as_str().map_or(0, |text| text.chars().count());
    let card = &body["attachments"][0];
    match url.split('/').nth(2).unwrap_or_default() {
        "slack.example" => chars("text") > 0 && card.is_null(),
        "discord.example" => (1..=2_000).contains(&chars("content")),
        "google-chat.example" => chars("text") > 0 && body.as_object().is_some_and(|members| members.len() == 1),
        "teams.example" => {
            body["type"] == "message"
                && card["contentType"] == "application/vnd.microsoft.card.adaptive"
                && card["content"]["body"][0]["text"].is_string()
        }
        _ => true,
    }
}
