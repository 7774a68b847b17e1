//! What the end of a dialogue means for the mail.

use serde::{Deserialize, Serialize};

use super::refusal::{self, BUSY, denies_the_recipient, is_final_for_the_recipient};
use super::reply::Reply;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::message::address;
use crate::ports::MailAnswer;
use crate::provider::answer::{Answer, RefusedRecipient};
use crate::provider::mime::HEALTH_CHECK_ID;

/// Characters of the server's own name for a mail that become part of the message id.
const QUEUE_ID_CHARS_MAX: usize = 60;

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
    /// The recipients that were not accepted, each with its reply.
    pub(super) refused: Vec<(String, Reply)>,
    #[serde(default)]
    pub(super) has_timed_out: bool,
    /// Whether a part of the mail's time went into waiting for a connection.
    #[serde(default)]
    pub(super) has_waited: bool,
    /// Whether the server has accepted somebody in `to`.
    #[serde(default)]
    pub(super) reaches_to: bool,
}

impl Report {
    /// Whether the server has given a reply that fits, and waits for the next command.
    pub(super) fn is_in_step(&self) -> bool {
        matches!((self.step, self.reply.code), (Step::Sender | Step::End, 200..=299) | (_, 400..=420 | 422..))
    }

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
pub(super) fn classify(answer: &MailAnswer) -> Answer {
    let ambiguous = |code| Answer::Ambiguous { code, wait: None };
    let Some(Report {
        id,
        step,
        reply,
        refused,
        has_timed_out,
        has_waited,
        reaches_to,
    }) = Report::of(answer)
    else {
        return ambiguous(Code::Disconnected);
    };
    let each_refusal = |holds: fn(&Reply) -> bool| !refused.is_empty() && refused.iter().all(|(_, reply)| holds(reply));
    let answer = match (step, reply.code) {
        (Step::End, 200..=299) => Answer::Accepted {
            message_id: message_id(&id, &reply),
        },
        (Step::End, 0) if has_timed_out => ambiguous(Code::TimedOut),
        (Step::End, 0) => ambiguous(Code::Disconnected),
        (Step::End, ..400) => ambiguous(Code::StatusUnexpected),
        _ if has_timed_out && has_waited => BUSY,
        (Step::Tls, _) => Answer::Misconfigured { code: Code::TlsFailed },
        (Step::Login, 200..=399) => Answer::Misconfigured {
            code: Code::Unauthorized,
        },
        // The good end of a health check.
        (Step::Sender, 200..=299) => Answer::Refused {
            code: Code::MissingRequiredField,
        },
        // It may be this mail's recipient or size that ends each connection.
        (Step::Recipient | Step::Content, ..400) => Answer::Unexplained {
            code: Code::Unreachable,
        },
        (_, ..400) => Answer::Unavailable {
            code: Code::Unreachable,
        },
        (Step::Recipient, 500..) if each_refusal(denies_the_recipient) => Answer::Refused {
            code: Code::RecipientUnknown,
        },
        _ => refusal::meaning(step, &reply),
    };
    match (&answer, step) {
        // A health check has no mail that could be at fault.
        (&Answer::Unexplained { code }, Step::Sender) if id == HEALTH_CHECK_ID => Answer::Unavailable { code },
        // The account works, so one address that stands in every mail pauses nothing, and fails the mail for nobody else.
        (Answer::Unexplained { .. } | Answer::Refused { .. }, Step::Recipient)
            if reaches_to && reply.code >= 400 && refusal::about_us(step, &reply).is_none() =>
        {
            Answer::Declined {
                code: Code::DeferredByServer,
            }
        }
        _ => answer,
    }
}

/// Those without whom the mail may have gone out. If it has not, those who are refused for good.
pub(super) fn refused_recipients(answer: &MailAnswer) -> Vec<RefusedRecipient> {
    let report = Report::of(answer).unwrap_or_default();
    let may_be_taken = report.step == Step::End && report.reply.code < 400;
    let refused = report
        .refused
        .into_iter()
        .filter(|(_, reply)| may_be_taken || is_final_for_the_recipient(reply));
    let each = refused.filter_map(|(email, reply)| {
        Some(RefusedRecipient {
            address: address::parse(&email).ok()?,
            is_unknown: denies_the_recipient(&reply),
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
    if reply.code >= 400 && step != Step::Login && refused.iter().all(|(_, other)| *other != reply) {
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
