//! How Resend, SES and Cloudflare word the steps of an accepted mail.

use serde_json::{Map, Value as Json, json};

use super::aftermath::{Called, Step};

pub const SES_TOPIC: &str = "arn:aws:sns:eu-west-1:123456789012:events";

/// What an event is about.
pub struct Event {
    pub id: String,
    pub step: Step,
    pub time: String,
    /// The provider's id of the mail.
    pub message_id: String,
    pub to: String,
    pub accepted_at: String,
    /// The request that the provider was given.
    pub sent: Json,
}

fn diagnostic(reply: &str) -> String {
    format!("smtp; {reply}")
}

impl Called {
    /// Its name at SES and Resend.
    const fn name(self) -> &'static str {
        match self {
            Self::Permanent => "Permanent",
            Self::Transient => "Transient",
        }
    }
}

impl Event {
    /// Resend does not say why a mail is put off.
    pub fn at_resend(&self) -> String {
        let text = |value: &Json| value.as_str().expect("a text").to_owned();
        let tags = self.sent["tags"].as_array().into_iter().flatten();
        let mut data = json!({
            "email_id": self.message_id, "created_at": self.accepted_at,
            "from": self.sent["from"], "to": [self.to], "subject": self.sent["subject"],
            "tags": Map::from_iter(tags.map(|tag| (text(&tag["name"]), tag["value"].clone()))),
        });
        let kind = match &self.step {
            Step::Sent => "email.sent",
            Step::PutOff(_) => "email.delivery_delayed",
            Step::Delivered => "email.delivered",
            Step::Bounced { called, subtype, reply } => {
                data["bounce"] = json!({
                    "type": called.name(), "subType": subtype,
                    "diagnosticCode": Vec::from_iter(reply.as_deref().map(diagnostic)),
                    "message": "The recipient's email provider sent a bounce message.",
                });
                "email.bounced"
            }
            Step::Dropped => {
                data["failed"] = json!({ "reason": "reached_daily_quota" });
                "email.failed"
            }
            Step::Listed => {
                data["suppressed"] = json!({
                    "type": "OnAccountSuppressionList",
                    "message": "Resend has suppressed sending to this address.",
                });
                "email.suppressed"
            }
            Step::Complained => "email.complained",
        };
        json!({ "type": kind, "created_at": self.time, "data": data }).to_string()
    }

    /// A message of SNS, without its signature.
    pub fn at_ses(&self) -> String {
        let recipients = |reply: Option<&str>| match reply {
            Some(reply) => json!([{ "emailAddress": self.to, "diagnosticCode": diagnostic(reply) }]),
            None => json!([{ "emailAddress": self.to }]),
        };
        let (kind, member, mut details) = match &self.step {
            Step::Sent => ("Send", "send", json!({})),
            Step::PutOff(reply) => (
                "DeliveryDelay",
                "deliveryDelay",
                json!({ "delayType": "General", "delayedRecipients": recipients(Some(reply)) }),
            ),
            Step::Delivered => ("Delivery", "delivery", json!({ "recipients": [self.to] })),
            Step::Bounced { called, subtype, reply } => (
                "Bounce",
                "bounce",
                json!({
                    "bounceType": called.name(), "bounceSubType": subtype,
                    "bouncedRecipients": recipients(reply.as_deref()),
                }),
            ),
            Step::Dropped => ("Reject", "reject", json!({ "reason": "Bad content" })),
            Step::Listed => (
                "Bounce",
                "bounce",
                json!({
                    "bounceType": "Permanent", "bounceSubType": "OnAccountSuppressionList",
                    "bouncedRecipients": recipients(None),
                }),
            ),
            Step::Complained => (
                "Complaint",
                "complaint",
                json!({ "complaintFeedbackType": "abuse", "complainedRecipients": recipients(None) }),
            ),
        };
        details["timestamp"] = json!(self.time);
        let mail = json!({ "messageId": self.message_id, "timestamp": self.accepted_at, "destination": [self.to] });
        let message = json!({ "eventType": kind, "mail": mail, member: details }).to_string();
        json!({ "Type": "Notification", "MessageId": self.id, "TopicArn": SES_TOPIC, "Message": message }).to_string()
    }

    /// Cloudflare has no event for a mail that is only sent.
    pub fn at_cloudflare(&self) -> Option<String> {
        let mut payload = json!({
            "eventId": self.id, "messageId": self.message_id, "recipient": self.to, "subject": self.sent["subject"],
        });
        let kind = match &self.step {
            Step::Sent => return None,
            Step::PutOff(reply) => {
                payload["bounce"] = json!({ "type": "soft", "reason": reply });
                "deferred"
            }
            Step::Delivered => "delivered",
            Step::Bounced { called, reply, .. } => {
                let kind = if *called == Called::Permanent { "hard" } else { "soft" };
                payload["bounce"] = json!({ "type": kind, "reason": reply });
                "bounced"
            }
            Step::Dropped => {
                payload["failure"] = json!({ "reason": "internal_error" });
                "failed"
            }
            Step::Listed => {
                payload["rejection"] = json!({ "reason": "suppressed" });
                "rejected"
            }
            Step::Complained => "complained",
        };
        let kind = format!("cf.email.sending.message.{kind}");
        Some(json!({ "type": kind, "payload": payload, "metadata": { "eventTimestamp": self.time } }).to_string())
    }
}
