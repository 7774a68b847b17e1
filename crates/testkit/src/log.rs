//! Keeps the log lines and the posted alarms of a test.

use std::cell::{Cell, RefCell};

use sealpost::mail::codes::{Codes as _, LogCode};
use sealpost::ports::{AlarmSink, Field, LINE_MEMBERS, Level, Log, line};

#[derive(Default)]
pub struct Notes {
    lines: RefCell<Vec<(Level, &'static str, String)>>,
    /// Whether the other system refuses alarms.
    pub refuses: Cell<bool>,
    /// What was posted there, refused or not: address and body.
    pub carried: RefCell<Vec<(String, String)>>,
}

impl Notes {
    /// How many log lines have this code.
    pub fn count(&self, code: &str) -> usize {
        self.lines
            .borrow()
            .iter()
            .filter(|(_, other, _)| *other == code)
            .count()
    }

    /// Alarms so far.
    pub fn alarms(&self) -> Vec<&'static str> {
        self.lines
            .borrow()
            .iter()
            .filter(|(level, _, _)| *level == Level::Alarm)
            .map(|(_, code, _)| *code)
            .collect()
    }

    /// The same as [`Self::text`], and forgets it.
    pub fn take(&self) -> String {
        self.lines.take().into_iter().map(|(_, _, line)| line + "\n").collect()
    }

    /// Everything that was written, as it stands in the log of the Worker.
    pub fn text(&self) -> String {
        self.lines
            .borrow()
            .iter()
            .map(|(_, _, line)| format!("{line}\n"))
            .collect()
    }
}

impl Log for Notes {
    fn write(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) {
        let lost = fields.iter().find(|(name, _)| LINE_MEMBERS.contains(name));
        assert_eq!(lost, None, "the line of {code} has a member of this name");
        // What the docs say of this line. They explain the three common fields once for all lines.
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
        self.lines
            .borrow_mut()
            .push((level, code.as_str(), line(level, code, fields)));
    }
}

impl AlarmSink for Notes {
    async fn post(&self, url: &str, alarms: &str) -> bool {
        self.carried.borrow_mut().push((url.to_owned(), alarms.to_owned()));
        !self.refuses.get() && chat_shows(url, &serde_json::from_str(alarms).expect("JSON"))
    }
}

/// Whether the chat at this address shows the message; any other address takes everything. The names of the hosts are ours.
fn chat_shows(url: &str, body: &serde_json::Value) -> bool {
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
