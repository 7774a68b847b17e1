//! Classifies SES's response to a send. Only an AWS error name or a specific status proves that the mail was not
//! accepted. Timeouts, 5xx and unreadable responses are ambiguous: the mail may have been sent.

use core::time::Duration;

use crate::mail::codes::provider::ProviderCode as Code;
use crate::ports::CallResult;
use crate::provider::json::response_json;
use crate::provider::keywords::Words;
use crate::provider::response::{
    OVER_DAILY_QUOTA, ProviderResponse, ThrottleKind, UNEXPLAINED, ambiguous, misconfigured, refused,
};

/// The wait after too many calls a second.
const RATE_WAIT: Duration = Duration::from_secs(1);

/// Classifies one response.
pub(super) fn classify(response: &CallResult) -> ProviderResponse {
    let status = match response {
        CallResult::TimedOut => return ambiguous(Code::TimedOut),
        CallResult::Disconnected => return ambiguous(Code::Disconnected),
        CallResult::Response { status, .. } => *status,
    };
    let json = response_json(response);
    let text = |name: &str| json.get(name)?.as_str();
    // The error's name may come as `namespace#Name:url`, of which only `Name` is kept.
    let name = response.header("x-amzn-errortype").or_else(|| text("__type"));
    let name = name.and_then(|name| name.split(':').next()?.rsplit('#').next());
    let message = text("message")
        .or_else(|| text("Message"))
        .unwrap_or_default()
        .to_ascii_lowercase();
    // A mail fails permanently only on keywords such as "virus" or "too large". Other rejections are `Unexplained`,
    // which keeps the mail for a retry.
    let is_mail_at_fault = Words::of(&message).blames_mail();
    match (status, name.unwrap_or_default()) {
        (200..=299, _) => ProviderResponse::from_message_id(text("MessageId")),
        (503, _) => ambiguous(Code::ServiceUnavailable),
        (500.., _) => ambiguous(Code::ServerError),
        (408, _) | (_, "RequestTimeoutException" | "RequestAbortedException") => ambiguous(Code::RequestInterrupted),
        (429, _)
        | (_, "TooManyRequestsException" | "ThrottlingException" | "Throttling" | "LimitExceededException") => {
            if message.contains("daily") {
                OVER_DAILY_QUOTA
            } else {
                ProviderResponse::Throttled {
                    kind: ThrottleKind::Rate,
                    wait: RATE_WAIT,
                }
            }
        }
        (_, "AccountSuspendedException" | "SendingPausedException") => misconfigured(Code::AccountSuspended),
        (_, "MessageRejected") if message.contains("sending paused") || message.contains("sending suspended") => {
            misconfigured(Code::AccountSuspended)
        }
        (_, "MailFromDomainNotVerifiedException") => misconfigured(Code::DomainNotVerified),
        // `TestingRecipient` means that the account may mail only certain recipients, as in the SES sandbox. The caller
        // changes the code if the error names the sender instead.
        (_, "MessageRejected") if message.contains("not verified") => misconfigured(Code::TestingRecipient),
        // An IAM policy may allow only some senders or recipients. The message then names an SES `identity/…`.
        (_, "AccessDeniedException") if message.contains("identity/") => misconfigured(Code::TestingRecipient),
        (401 | 403, _)
        | (_, "AccessDeniedException" | "ExpiredTokenException" | "IncompleteSignatureException" | "RequestExpired") => {
            misconfigured(Code::Unauthorized)
        }
        (300..=399 | 404 | 405, _) => misconfigured(Code::EndpointWrong),
        (_, "BadRequestException") if message.contains("configuration set") => misconfigured(Code::EndpointWrong),
        (413, _) => refused(Code::RequestTooLarge),
        (_, "MessageRejected") if is_mail_at_fault => refused(Code::RequestRefused),
        (_, "BadRequestException") if is_mail_at_fault => refused(Code::BadRequest),
        (400..=499, "") => ambiguous(Code::ResponseUnreadable),
        (400..=499, _) => UNEXPLAINED,
        _ => ambiguous(Code::StatusUnexpected),
    }
}
