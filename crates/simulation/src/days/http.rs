//! A call to Resend, SES or Cloudflare's binding: how long it takes, and how each of them words an outcome.

use sealpost::ports::CallResult;
use serde_json::{Value as Json, json};

use super::account::{Account, Outcome, RETRY_AFTER_MS};
use super::day::{Failure, Provider, SECOND_MS};

/// The time until the provider decides, and again until its response has arrived.
const HALF_CALL_MS: i64 = 75;

pub async fn call(account: &Account, mails: &[usize], key: &str, is_batch: bool, timeout_ms: i64) -> CallResult {
    let (kernel, provider) = (&account.clock.kernel, account.provider);
    kernel.sleep(HALF_CALL_MS).await;
    let outcome = account.call(mails, (provider == Provider::Resend).then_some(key));
    kernel.sleep(HALF_CALL_MS).await;
    if outcome == Outcome::Accepted && account.slowness_ms() > 0 {
        let patience_ms = timeout_ms - 2 * HALF_CALL_MS;
        kernel.sleep(account.slowness_ms().min(patience_ms)).await;
        if account.slowness_ms() > patience_ms {
            return CallResult::TimedOut;
        }
    }
    let id = |mail: &usize| format!("{}-{mail}", provider.name());
    // An error's status, its names at Resend, SES and Cloudflare, and its message.
    let (status, [resend, ses, cloudflare], message) = match outcome {
        Outcome::Accepted | Outcome::Repeated => return success(provider, mails.iter().map(id).collect(), is_batch),
        Outcome::Failed(Failure::LostResponse) => return CallResult::Disconnected,
        Outcome::Failed(Failure::Silence) => return silence(account, timeout_ms - 2 * HALF_CALL_MS).await,
        Outcome::Failed(failure) => (
            if let Failure::Status(status) = failure {
                status
            } else {
                503
            },
            ["internal_server_error", "InternalFailure", "E_INTERNAL_SERVER_ERROR"],
            "An unexpected error occurred.",
        ),
        Outcome::NoRecipient => (
            422,
            ["missing_required_field", "BadRequestException", "E_FIELD_MISSING"],
            "Missing `to` field.",
        ),
        Outcome::BadAddress => (
            422,
            ["validation_error", "BadRequestException", "E_VALIDATION_ERROR"],
            if provider == Provider::Ses {
                "Illegal address"
            } else {
                "Invalid `to` field."
            },
        ),
        Outcome::BadSender => (
            403,
            ["validation_error", "MessageRejected", "E_SENDER_NOT_VERIFIED"],
            "The billing.example.com domain is not verified.",
        ),
        Outcome::OverQuota if account.limit.is_daily() => (
            429,
            [
                "daily_quota_exceeded",
                "TooManyRequestsException",
                "E_DAILY_LIMIT_EXCEEDED",
            ],
            if provider == Provider::Ses {
                "Daily message quota exceeded."
            } else {
                "You have reached your daily email sending quota."
            },
        ),
        Outcome::OverLimit | Outcome::OverQuota => (
            429,
            [
                "rate_limit_exceeded",
                "TooManyRequestsException",
                "E_RATE_LIMIT_EXCEEDED",
            ],
            "Too many requests.",
        ),
        Outcome::LoginRefused => (
            403,
            ["invalid_api_key", "UnrecognizedClientException", "E_ACCOUNT_SUSPENDED"],
            "API key is invalid.",
        ),
    };
    if provider == Provider::Resend {
        let wait = (outcome == Outcome::OverLimit).then(|| ("retry-after", (RETRY_AFTER_MS / SECOND_MS).to_string()));
        response(
            status,
            wait,
            &json!({ "statusCode": status, "name": resend, "message": message }),
        )
    } else if provider == Provider::Ses {
        let status = if status == 422 { 400 } else { status };
        response(
            status,
            Some(("x-amzn-errortype", ses.to_owned())),
            &json!({ "message": message }),
        )
    } else {
        response(400, None, &json!({ "code": cloudflare, "message": message }))
    }
}

async fn silence(account: &Account, patience_ms: i64) -> CallResult {
    let silence_ms = account.silence_ms();
    account.clock.kernel.sleep(silence_ms.min(patience_ms)).await;
    if silence_ms < patience_ms {
        CallResult::Disconnected
    } else {
        CallResult::TimedOut
    }
}

fn success(provider: Provider, ids: Vec<String>, is_batch: bool) -> CallResult {
    let body = if is_batch {
        json!({ "data": Vec::from_iter(ids.iter().map(|id| json!({ "id": id }))) })
    } else if provider == Provider::Resend {
        json!({ "id": ids[0] })
    } else if provider == Provider::Ses {
        json!({ "MessageId": ids[0] })
    } else {
        json!({ "messageId": ids[0] })
    };
    response(200, None, &body)
}

fn response(status: u16, header: Option<(&str, String)>, body: &Json) -> CallResult {
    CallResult::Response {
        status,
        headers: Vec::from_iter(header.map(|(name, value)| (name.to_owned(), value))),
        body: Some(body.to_string().into_bytes()),
    }
}
