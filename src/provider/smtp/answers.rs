//! What the end of a dialogue means for the mail.

use serde::{Deserialize, Serialize};

use super::reply::Reply;
use crate::mail::message::address;
use crate::mail::time::Millis;
use crate::ports::MailAnswer;
use crate::provider::answer::{Answer, RefusedRecipient, ThrottleKind, quota_wait};
use crate::provider::code::ProviderCode as Code;

/// Characters of the server's own name for a mail that become part of the message id.
const QUEUE_ID_CHARS_MAX: usize = 60;

/// What the text of a reply has, in lower case, if the sender is refused. Servers say that at any step.
const SENDER_REFUSED: [&str; 8] = [
    "not verified",
    "sender address",
    "sender identity",
    "sender verif",
    "sendasdenied",
    "send as this",
    "sending domain",
    "from address",
];

/// A step of the dialogue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Step {
    /// The connection, the greeting and EHLO.
    #[default]
    Greeting,
    Tls,
    Login,
    Sender,
    Recipient,
    /// DATA, and the message up to the final dot.
    Content,
    /// The final dot may have been written.
    End,
}

/// Where and how a dialogue has ended. It is the body of the answer.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Report {
    /// The mail's id.
    pub(super) id: String,
    pub(super) step: Step,
    /// The reply at that step; without a code if there was none.
    pub(super) reply: Reply,
    /// The recipients that were refused for good, each with its reply.
    pub(super) refused: Vec<(String, Reply)>,
    #[serde(default)]
    pub(super) has_timed_out: bool,
}

impl Report {
    pub(super) fn into_answer(self) -> MailAnswer {
        MailAnswer::Response {
            status: self.reply.code,
            headers: Vec::new(),
            body: serde_json::to_vec(&self).ok(),
        }
    }

    pub(super) fn of(answer: &MailAnswer) -> Option<Self> {
        let MailAnswer::Response { body, .. } = answer else {
            return None;
        };
        serde_json::from_slice(body.as_deref()?).ok()
    }
}

/// Classifies one answer.
pub(super) fn classify(answer: &MailAnswer, now: Millis) -> Answer {
    let ambiguous = |code| Answer::Ambiguous { code, wait: None };
    let Some(Report {
        id,
        step,
        reply,
        refused,
        has_timed_out,
    }) = Report::of(answer)
    else {
        return ambiguous(Code::Disconnected);
    };
    let misconfigured = |code| Answer::Misconfigured { code };
    let unavailable = |code| Answer::Unavailable { code };
    if let Some(answer) = about_everybody(step, &reply, now) {
        return answer;
    }
    match (step, reply.code) {
        (Step::End, 200..=299) => Answer::Accepted {
            message_id: message_id(&id, &reply),
        },
        (Step::End, 0) if has_timed_out => ambiguous(Code::TimedOut),
        (Step::End, 0) => ambiguous(Code::Disconnected),
        (Step::End, ..400) => ambiguous(Code::StatusUnexpected),
        (Step::Tls, _) => misconfigured(Code::TlsFailed),
        // It may be this mail's size that ends each connection, and that must not pause the others.
        (Step::Content, 0) => Answer::Declined {
            code: Code::Unreachable,
        },
        (Step::Login, 200..=399 | 500..) => misconfigured(Code::Unauthorized),
        (_, ..400) => unavailable(Code::Unreachable),
        (Step::Greeting, 500..) => misconfigured(Code::Forbidden),
        (Step::Greeting | Step::Login | Step::Sender, ..500) => unavailable(Code::ServiceUnavailable),
        // The class 4.3 is about the server itself (RFC 3463), and 454 is how services ask to slow down.
        (_, code) if code == 454 || reply.status().is_some_and(|status| status.starts_with("4.3.")) => {
            Answer::Declined {
                code: Code::ServiceUnavailable,
            }
        }
        _ if !reply.is_permanent() => Answer::Declined {
            code: Code::DeferredByServer,
        },
        (Step::Recipient, _) if refused.iter().all(|(_, reply)| reply.denies_the_recipient()) => Answer::Refused {
            code: Code::RecipientUnknown,
        },
        (Step::Sender | Step::Content | Step::End, 552) => Answer::Refused {
            code: Code::RequestTooLarge,
        },
        _ => Answer::Refused {
            code: Code::RefusedByServer,
        },
    }
}

/// What a refusal means if it is about the server or our set-up, at whatever step it comes. Every other mail would get the same, so it
/// fails none.
pub(super) fn about_everybody(step: Step, reply: &Reply, now: Millis) -> Option<Answer> {
    if reply.code == 421 {
        return Some(Answer::Unavailable {
            code: Code::ServiceUnavailable,
        });
    }
    let is_envelope = matches!(step, Step::Sender | Step::Recipient);
    let is_of_the_mail = is_envelope || matches!(step, Step::Content | Step::End);
    if reply.code < 400 || !is_of_the_mail || (step == Step::Recipient && reply.denies_the_recipient()) {
        return None;
    }
    let is_quota =
        reply.says(&["submissionquota"]) || (reply.says(&["daily"]) && reply.says(&["sending", "message quota"]));
    if is_quota || reply.status() == Some("5.4.5") {
        return Some(Answer::Throttled {
            kind: ThrottleKind::Day,
            wait: quota_wait(Some(core::time::Duration::ZERO), now),
        });
    }
    let denies_relay = reply.says(&["relay"]) && reply.says(&["denied", "not permitted", "not allowed", "unable"]);
    let code = match step {
        Step::Recipient if denies_relay => Code::TestingRecipient,
        _ if !reply.is_permanent() => return None,
        // SES names the sender in the same words.
        _ if reply.says(&["identities failed"]) => Code::TestingRecipient,
        _ if reply.text.contains("identity/") || (step == Step::Sender && denies_relay) => Code::DomainNotVerified,
        _ if matches!(reply.code, 530 | 535) || reply.says(&["not authorized to perform"]) => Code::Unauthorized,
        _ if is_envelope && reply.says(&["authenticat", "client host", "helo command"]) => Code::Unauthorized,
        _ if reply.says(&["sending paused", "sending suspended"]) => Code::AccountSuspended,
        _ if matches!(reply.status(), Some("5.1.7" | "5.1.8" | "5.7.60")) || reply.says(&SENDER_REFUSED) => {
            Code::DomainNotVerified
        }
        Step::Sender if reply.code != 552 && reply.says(&["sender", "domain", "from"]) => Code::DomainNotVerified,
        Step::Greeting | Step::Tls | Step::Login | Step::Sender | Step::Recipient | Step::Content | Step::End => {
            return None;
        }
    };
    Some(Answer::Misconfigured { code })
}

/// Those whom the server has refused for good.
pub(super) fn refused_recipients(answer: &MailAnswer) -> Vec<RefusedRecipient> {
    let refused = Report::of(answer).map(|report| report.refused).unwrap_or_default();
    let each = refused.into_iter().filter_map(|(email, reply)| {
        Some(RefusedRecipient {
            address: address::parse(&email).ok()?,
            is_unknown: reply.denies_the_recipient(),
            reply: format!("{} {}", reply.code, reply.text),
        })
    });
    each.collect()
}

/// The replies that refuse the mail or one of its recipients, each on a line. One to the login is left out: it may quote the password.
pub(super) fn refusing_replies(answer: &MailAnswer) -> Option<String> {
    let Report {
        step, reply, refused, ..
    } = Report::of(answer)?;
    let line = |reply: &Reply| format!("{} {}", reply.code, reply.text);
    let mut lines = Vec::from_iter(refused.iter().map(|(email, reply)| format!("{email}: {}", line(reply))));
    if reply.code >= 400 && step != Step::Login && refused.last().is_none_or(|(_, last)| *last != reply) {
        lines.push(line(&reply));
    }
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// Our id, and the server's if its reply ends with one. A server's own ids repeat, so they are not enough.
fn message_id(id: &str, reply: &Reply) -> String {
    let word = reply.text.split([' ', '=', '\n']).next_back().unwrap_or_default();
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"_-".contains(&byte);
    if (1..=QUEUE_ID_CHARS_MAX).contains(&word.len()) && word.bytes().all(is_legal) {
        format!("{id}.{word}")
    } else {
        id.to_owned()
    }
}
