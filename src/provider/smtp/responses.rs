//! Classifies the outcome of an SMTP dialogue, from the client's `Report` of the last step and reply.
//!
//! A server can accept a mail only after the final dot that ends the message. So a lost reply to that dot is ambiguous
//! (the mail may have been sent), while any earlier failure means that it was not sent.
//!
//! Of the failures, `Refused` is permanent, `Declined` retries only this mail, and `Unavailable` means that the server
//! is down. `Unexplained` keeps the mail, because it is unclear whether the mail or our account is at fault.

use serde::{Deserialize, Serialize};

use super::refusal::{self, BUSY, is_final_for_the_recipient, is_unknown_recipient, unexplained_with};
use super::reply::Reply;
use crate::mail::blame::Blame;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::id::is_ascii_word;
use crate::mail::message::address;
use crate::ports::CallResult;
use crate::provider::blame;
use crate::provider::mime::HEALTH_CHECK_ID;
use crate::provider::response::{ProviderResponse, RefusedRecipient, ambiguous, misconfigured, refused};

/// The maximum length of a server's queue id that is included in the message id.
const QUEUE_ID_CHARS_MAX: usize = 60;

/// The code in `Report::reply` if no reply arrived.
const NO_REPLY: u16 = 0;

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

/// Where and how a dialogue ended. It is passed as the JSON body of a `CallResult`, so that SMTP has the same interface
/// as the HTTP providers.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Report {
    /// The mail's id, or `HEALTH_CHECK_ID` for a health check, which tests the server without sending a mail.
    pub(super) id: String,
    pub(super) step: Step,
    /// The reply at that step.
    pub(super) reply: Reply,
    /// The recipients that were not accepted, each with its reply.
    pub(super) refused: Vec<(String, Reply)>,
    #[serde(default)]
    pub(super) has_timed_out: bool,
    /// Whether part of the timeout was spent waiting for a connection.
    #[serde(default)]
    pub(super) has_waited: bool,
    /// Whether the server has accepted somebody in `to`.
    #[serde(default)]
    pub(super) reaches_to: bool,
}

impl Report {
    /// Whether the connection can be reused: the server ended with a success or a refusal other than 421 (closing), and
    /// awaits the next command.
    pub(super) fn is_connection_reusable(&self) -> bool {
        let code = self.reply.code;
        // A successful health check ends at `Sender`, and a successful mail at `End`.
        let has_succeeded = matches!((self.step, code), (Step::Sender | Step::End, 200..=299));
        let is_refused_but_open = code >= 400 && code != refusal::CLOSING;
        has_succeeded || is_refused_but_open
    }

    pub(super) fn into_response(self) -> CallResult {
        CallResult::Response {
            status: self.reply.code,
            headers: Vec::new(),
            body: serde_json::to_vec(&self).ok(),
        }
    }

    fn from_response(response: &CallResult) -> Option<Self> {
        let CallResult::Response { body, .. } = response else {
            return None;
        };
        serde_json::from_slice(body.as_deref()?).ok()
    }
}

/// Classifies the outcome of one dialogue. The last reply decides, with two exceptions:
///
/// - A health check's sender is refused without a clear reason. No mail can be at fault, so the server counts as down.
/// - The server accepts an address in `to`, but refuses another recipient, such as a `bcc`. If that refusal may be
///   temporary, our client stops before DATA, because a recipient who is left out never gets the mail. The account
///   evidently works, so only this mail is retried. If the refusal persists, a later attempt leaves that address out.
pub(super) fn classify(response: &CallResult) -> ProviderResponse {
    let Some(report) = Report::from_response(response) else {
        return ambiguous(Code::Disconnected);
    };
    let by_last_reply = classify_last_reply(&report);
    let is_refusal_of_the_address =
        || report.reply.code >= 400 && refusal::account_or_server_fault(report.step, &report.reply).is_none();
    match (&by_last_reply, report.step) {
        (&ProviderResponse::Unexplained { code }, Step::Sender) if report.id == HEALTH_CHECK_ID => {
            ProviderResponse::Unavailable { code }
        }
        (ProviderResponse::Unexplained { .. } | ProviderResponse::Refused { .. }, Step::Recipient)
            if report.reaches_to && is_refusal_of_the_address() =>
        {
            ProviderResponse::Declined {
                code: Code::DeferredByServer,
            }
        }
        _ => by_last_reply,
    }
}

/// Classifies a dialogue by the step at which it ended, and the reply there.
fn classify_last_reply(report: &Report) -> ProviderResponse {
    let are_all_unknown =
        !report.refused.is_empty() && report.refused.iter().all(|(_, reply)| is_unknown_recipient(reply));
    // `..400` covers both `NO_REPLY` and an out-of-sequence reply.
    match (report.step, report.reply.code) {
        (Step::End, 200..=299) => ProviderResponse::Accepted {
            message_id: message_id(&report.id, &report.reply),
        },
        (Step::End, NO_REPLY) if report.has_timed_out => ambiguous(Code::TimedOut),
        (Step::End, NO_REPLY) => ambiguous(Code::Disconnected),
        (Step::End, ..400) => ambiguous(Code::StatusUnexpected),
        // The mail spent part of its timeout waiting behind our other mails, so treat this like a rate limit.
        _ if report.has_timed_out && report.has_waited => BUSY,
        (Step::Tls, _) => misconfigured(Code::TlsFailed),
        // The login stopped without an error reply, for example because the server offers no AUTH.
        (Step::Login, 200..=399) => misconfigured(Code::Unauthorized),
        // A successful health check stops after MAIL FROM. Report it as the HTTP providers do: refused for lack of a
        // recipient.
        (Step::Sender, 200..=299) => refused(Code::MissingRequiredField),
        // This mail's recipient or size may be what breaks the connection, so do not report the server as down.
        (Step::Recipient | Step::Content, ..400) => unexplained_with(Code::Unreachable),
        (_, ..400) => ProviderResponse::Unavailable {
            code: Code::Unreachable,
        },
        (Step::Recipient, 500..) if are_all_unknown => refused(Code::RecipientUnknown),
        _ => refusal::classification(report.step, &report.reply),
    }
}

/// Returns the recipients who will never get the mail. If it may have been sent, these are all that were refused.
/// Otherwise they are only the permanently refused ones, since a retry may reach the rest.
pub(super) fn refused_recipients(response: &CallResult) -> Vec<RefusedRecipient> {
    let report = Report::from_response(response).unwrap_or_default();
    let may_be_accepted = report.step == Step::End && report.reply.code < 400;
    report
        .refused
        .into_iter()
        .filter(|(_, reply)| may_be_accepted || is_final_for_the_recipient(reply))
        .filter_map(|(email, reply)| {
            Some(RefusedRecipient {
                address: address::parse(&email).ok()?,
                is_unknown: is_unknown_recipient(&reply),
                blame: blame_at(Step::Recipient, &reply),
                reply: format!("{} {}", reply.code, reply.text),
            })
        })
        .collect()
}

/// Returns the replies that refused the mail or a recipient, one per line. A reply to the login is omitted, because it
/// may quote the password.
pub(super) fn refusing_replies(response: &CallResult) -> Option<String> {
    let Report {
        step, reply, refused, ..
    } = Report::from_response(response)?;
    let line = |reply: &Reply| format!("{} {}", reply.code, reply.text);
    let mut lines = Vec::from_iter(refused.iter().map(|(email, reply)| format!("{email}: {}", line(reply))));
    if reply.code >= 400 && step != Step::Login && refused.iter().all(|(_, other)| *other != reply) {
        lines.push(line(&reply));
    }
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// Returns whom the replies blame that refused the mail or its recipients.
pub(super) fn blame_by_words(response: &CallResult) -> Option<Blame> {
    let Report {
        step, reply, refused, ..
    } = Report::from_response(response)?;
    // A refusal of the whole mail outranks those of the recipients who were left out of it.
    if reply.code >= 400 && (step != Step::Recipient || refused.iter().all(|(_, other)| *other != reply)) {
        return Some(blame_at(step, &reply));
    }
    // So does a connection that broke.
    let has_ended_by_reply = reply.code >= 400 || (step == Step::End && reply.code != NO_REPLY);
    let blames = refused.iter().map(|(_, reply)| blame_at(Step::Recipient, reply));
    blame::of_all(blames).filter(|_| has_ended_by_reply)
}

fn blame_at(step: Step, reply: &Reply) -> Blame {
    let said = reply.said();
    match step {
        Step::Recipient if said.proves_address() => said.fault_of_address(),
        _ if said.words.contains_any(blame::GREYLISTING) => Blame::Address,
        Step::Recipient => said.blame(),
        Step::Content | Step::End => said.blame_after_recipients(),
        // The server has seen no recipient yet.
        Step::Greeting | Step::Tls | Step::Login | Step::Sender => Blame::SetUp,
    }
}

/// Builds the message id from our mail id and, if the reply ends with one, the server's queue id. Queue ids alone are
/// not unique.
fn message_id(id: &str, reply: &Reply) -> String {
    let word = reply.text.split([' ', '=', '\n']).next_back().unwrap_or_default();
    if word.len() <= QUEUE_ID_CHARS_MAX && is_ascii_word(word, b"_-") {
        format!("{id}.{word}")
    } else {
        id.to_owned()
    }
}
