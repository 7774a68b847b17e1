//! Generates the *facts* of a simulated run.
//!
//! A fact is a business event, such as an invitation, for which apps request a mail. However often it is submitted, at
//! most one mail may be sent. All personal data contains `MARKER`, so that leaks can be found.
//!
//! Mails of `BATCH_FAMILY` are sent in batches, and never during its *quiet hours* at night.
//! Those of `HELD_FAMILY` wait until the run's last deployment, and those of `SHADOW_FAMILY` are only recorded.

use sealpost::config::Config;
use sealpost::mail::message::address;
use sealpost::mail::proof::keys::recipient_hash;
use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use super::{BATCH_FAMILY, HELD_FAMILY, MARKER, MINUTE, PLAIN_FAMILY, SHADOW_FAMILY};
use crate::choices::{Choices, RandomStream};
use crate::oracle::{ExpectedMail, Recipient};
use crate::store::SOON_GONE;
use crate::times::{self, Times};

/// Most runs begin at midnight UTC. That is morning in this zone, so quiet hours do not delay their mails.
const MORNING_ZONE: &str = "Asia/Tokyo";

/// A business event, with its intent: the JSON with which an app requests the mail.
#[derive(Clone, Debug)]
pub struct Fact {
    pub name: String,
    pub to: String,
    /// Determines the intent's template, and the fields of the key by which repeats are recognised.
    pub family: &'static str,
    pub intent: Json,
    /// A conflicting intent: the same key with different data.
    pub conflicting_intent: Json,
    /// The times at which the mail may be sent.
    pub times: Times,
    /// When the send window closes or quiet hours begin. Callers often submit just before, to provoke races.
    pub last_moment: Option<i64>,
}

impl Fact {
    /// A fact whose intent sets no send window.
    pub fn new(number: u32, family: &'static str) -> Self {
        Self::with_window(number, family, None, None)
    }

    /// Builds one fact for each number, without a send window and with complete data.
    pub fn numbered(numbers: std::ops::Range<u32>, family: &'static str) -> Vec<Self> {
        numbers.map(|number| Self::new(number, family)).collect()
    }

    /// The recipients, times and files that a provider call for this fact must have.
    pub fn expected_mail(&self, config: &Config) -> ExpectedMail {
        let list = |name: &str| self.intent[name].as_array().into_iter().flatten();
        let text = |value: &Json| value.as_str().expect("a text").to_owned();
        // Scenarios that add recipients first turn `to` into an array that begins with `self.to`, which is skipped
        // here. Other facts have none of these arrays, so `others` is empty.
        let others = ["to", "cc", "bcc"]
            .into_iter()
            .flat_map(|field| list(field).map(move |one| (field, text(one))))
            .skip(1);
        let recipients = [("to", self.to.clone())].into_iter().chain(others);
        let recipients = recipients.map(|(field, address)| Recipient {
            field,
            hash: hash_of(config, &address),
            address,
        });
        ExpectedMail {
            recipients: recipients.collect(),
            family: self.family,
            times: self.times.clone(),
            // An app may name a send with an `id` of its own, which is unrelated to the fact's name.
            name: self.intent["id"]
                .as_str()
                .map(|id| format!("{} {id} {}", self.family, self.to.to_lowercase())),
            repeats_link: self.intent["revision"].as_u64() > Some(0) && self.intent["secret"].is_null(),
            files: list("attachments").map(|file| text(&file["content"])).collect(),
        }
    }

    pub fn with_window(number: u32, family: &'static str, not_before: Option<i64>, not_after: Option<i64>) -> Self {
        let is_renderable = true;
        build(number, family, not_before, not_after, is_renderable)
    }

    /// An invitation that lacks data for its template, and so becomes a dead letter.
    pub fn unrenderable(number: u32) -> Self {
        let is_renderable = false;
        build(number, "invitation", None, None, is_renderable)
    }
}

/// Draws a fact with a random family and send window, for a run that begins at `start`.
pub fn fact(choices: &Choices, number: u32, start: i64) -> Fact {
    let stream = RandomStream::RunPlan;
    let family = choices.one(
        stream,
        &[
            "notice",
            "notice",
            "invitation",
            BATCH_FAMILY,
            BATCH_FAMILY,
            HELD_FAMILY,
            SHADOW_FAMILY,
            "report",
        ],
    );
    // Three facts in eight have an earliest send time, a latest one, or both.
    let (not_before, not_after) = match choices.below(stream, 8) {
        5 => (Some(start + 3 * MINUTE), None),
        6 => (
            None,
            Some(start + choices.one(stream, &[5 * MINUTE, 90 * MINUTE, 30_000, MINUTE, 2 * MINUTE])),
        ),
        7 => (Some(start + 2 * MINUTE), Some(start + 20 * MINUTE)),
        _ => (None, None),
    };
    let is_renderable = choices.below(stream, 10) < 9;
    build(number, family, not_before, not_after, is_renderable)
}

/// Builds a fact with the given send window. `is_renderable` matters only for invitations.
fn build(
    number: u32,
    family: &'static str,
    not_before: Option<i64>,
    not_after: Option<i64>,
    is_renderable: bool,
) -> Fact {
    let name = format!("fact {number}");
    let to = format!("{MARKER}.{number}@example.org");
    let mut intent = json!({ "family": family, "to": { "email": to, "name": format!("{MARKER} Ada") } });
    // Add the family's key and content.
    match family {
        "notice" => {
            intent["idempotencyKey"] = json!(name);
            intent["content"] = json!({ "subject": format!("{MARKER} of {name}"), "text": "Good news." });
        }
        PLAIN_FAMILY => {
            intent["key"] = json!({ "reportId": "7", "testId": name });
            intent["content"] = json!({ "subject": format!("{MARKER} of {name}"), "text": "Good news." });
        }
        "report" => {
            intent["key"] = json!({ "reportId": "7", "period": name, "readerId": "ada" });
            intent["content"] = json!({ "subject": format!("{MARKER} of {name}"), "text": "See the attachments." });
            // "Good news." in base64, and the marker in the name.
            intent["attachments"] = json!([
                { "filename": format!("{MARKER} {number}.pdf"), "contentType": "application/pdf", "content": "R29vZCBuZXdzLg==" },
                { "filename": "b.csv", "content": "QUJD" },
            ]);
        }
        BATCH_FAMILY => {
            intent["timeZone"] = json!(MORNING_ZONE);
            intent["key"] = json!({ "campaignId": "2027", "contactId": name });
            intent["content"] = json!({ "subject": format!("{MARKER} of {name}"), "text": "Good news." });
        }
        "invitation" => {
            intent["key"] = json!({ "invitationId": name });
            intent["data"] = json!({ "company": "Example", "inviterName": format!("{MARKER} Eve"), "programme": "it",
                "acceptUrl": "https://example.org/accept" });
            if !is_renderable {
                // The template needs this field. The request has it and is accepted, but the simulated database drops
                // the value `SOON_GONE` when it stores the mail, so rendering fails later.
                intent["data"]["programme"] = json!(SOON_GONE);
            }
        }
        _ => {
            if let Some(content) = times::content(family, &name) {
                // This is one of the two families that test time constraints.
                let members = intent.as_object_mut().expect("an object");
                members.extend(content.as_object().expect("an object").clone());
            } else {
                // The remaining families are those of web forms.
                intent["key"] = json!({ "submissionId": name });
                intent["data"] = json!({ "name": format!("{MARKER} Eve"), "email": "eve@example.org",
                    "company": "Example", "submittedAt": "today", "replyWithin": "a day" });
            }
        }
    }
    if let Some(at) = not_before {
        intent["notBefore"] = json!(Millis::new(at).to_string());
    }
    if let Some(at) = not_after {
        intent["notAfter"] = json!(Millis::new(at).to_string());
    }
    let (night_from, night_until) = times::NIGHT;
    let mut conflicting_intent = intent.clone();
    conflicting_intent["to"]["name"] = json!(format!("{MARKER} Bob"));
    Fact {
        name,
        to,
        family,
        intent,
        conflicting_intent,
        times: Times {
            opens: not_before,
            closes: not_after,
            quiet: (family == BATCH_FAMILY).then_some((night_from, night_until, MORNING_ZONE)),
        },
        last_moment: not_after,
    }
}

/// Builds a backlog of facts whose family is on hold.
pub fn held_backlog(count: u32) -> Vec<Fact> {
    (0..count)
        .map(|number| {
            let name = format!("crowd {number}");
            let to = format!("{MARKER}.crowd.{number}@example.org");
            let intent = json!({ "family": HELD_FAMILY, "to": to, "key": { "submissionId": name },
                "data": { "company": "Example", "name": "Eve", "email": "eve@example.org", "submittedAt": "today" } });
            Fact {
                conflicting_intent: intent.clone(),
                name,
                to,
                family: HELD_FAMILY,
                intent,
                times: Times::default(),
                last_moment: None,
            }
        })
        .collect()
}

/// The hash under which a recipient is suppressed.
pub fn hash_of(config: &Config, to: &str) -> String {
    recipient_hash(&config.recipient_secret, &address::parse(to).expect("an address"))
}
