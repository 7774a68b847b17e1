//! Classifies an SMTP 4xx or 5xx reply by its cause: the recipient, the mail, our account or the server. A mail fails
//! permanently only if the recipient or the mail is clearly at fault.
//!
//! Codes alone are unreliable: servers also use 552 for sending quotas, and 5.2.2 (mailbox full) for the sender's
//! mailbox. So the reply's text is searched for keywords too. They are written as `|`-separated word prefixes; a
//! trailing space requires the whole word. `Words::without` removes words that are harmless in a given context.
//!
//! The results are:
//!
//! - `Refused`: the mail fails, as for "550 User unknown".
//! - `Declined`: only this mail is retried, as for "450 Greylisted".
//! - `Unexplained`: the cause is unclear and the mail is kept, as for "550 Rejected".
//! - `Misconfigured`, `Unavailable` and `Throttled`: our settings, the server or a limit are the cause, so sending
//!   waits.

use core::time::Duration;

use super::reply::Reply;
use super::responses::Step;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::provider::keywords::{LIMIT, Words};
use crate::provider::response::{ProviderResponse, QUOTA_WAIT, ThrottleKind};

/// The result when our other mails have used up the server's connections or rate limit.
pub(super) const BUSY: ProviderResponse = ProviderResponse::Throttled {
    kind: ThrottleKind::Rate,
    wait: Duration::from_secs(1),
};

/// SMTP-specific keywords which suggest that our side or the server is at fault.
const US_OR_THE_SERVER: &str =
    "you|from |relay|helo|ptr |reverse|spf |dkim|dmarc|rbl |login|logged|activity|suspicion|temporar|later|internal";
/// Punctuation in a reply becomes a space before the search, hence "doesn t".
const NO_SUCH_USER: &str = "user unknown|unknown user|recipient unknown|unknown recipient|no such|not exist|doesn t exist|\
    not found|invalid recipient|invalid mailbox|no mailbox|mailbox unavailable";
const GREYLISTING: &str = "greylist|graylist";
const SENDER_KEYWORDS: &str =
    "sender address|sender identity|sender verif|sendasdenied|send as this|sending domain|from address";

/// Classifies the refusal that ended the dialogue at `step`.
pub(super) fn classification(step: Step, reply: &Reply) -> ProviderResponse {
    if let Some(response) = account_or_server_fault(step, reply) {
        return response;
    }
    let (words, refused) = (reply.words(), |code| ProviderResponse::Refused { code });
    let is_recipient_fault = step == Step::Recipient && is_about_the_recipient(reply);
    if !reply.is_permanent() {
        return if is_recipient_fault || words.contains_any(GREYLISTING) {
            ProviderResponse::Declined {
                code: Code::DeferredByServer,
            }
        } else if reply.status().is_some_and(|status| status.starts_with("4.3.")) && !words.contains_any(LIMIT) {
            // The enhanced status codes 4.3.x report a problem in the mail system itself.
            unexplained(Code::ServiceUnavailable)
        } else {
            unexplained(Code::RefusalUnexplained)
        };
    }
    let may_have_other_cause = words.contains_any(US_OR_THE_SERVER)
        || words.contains_any("user |mailbox|domain |host |network|unavailable|disabled|locked|spoof");
    if is_recipient_fault {
        refused(Code::RefusedByServer)
    } else if words.blames_size() {
        refused(Code::RequestTooLarge)
    } else if step == Step::End && words.blames_mail() && !may_have_other_cause {
        // The content can be at fault only at `Step::End`, when the server has received the whole message.
        refused(Code::RefusedByServer)
    } else {
        unexplained(Code::RefusalUnexplained)
    }
}

/// Classifies a refusal caused by the server or our configuration, and returns `None` for any other. If this mail could
/// also be the cause, the result is `Unexplained`.
pub(super) fn account_or_server_fault(step: Step, reply: &Reply) -> Option<ProviderResponse> {
    let (words, status) = (reply.words(), reply.status().unwrap_or_default());
    let misconfigured = |code| ProviderResponse::Misconfigured { code };
    let unavailable = ProviderResponse::Unavailable {
        code: Code::ServiceUnavailable,
    };
    // Gmail reports its daily limit as 5.4.5. The enhanced codes x.1.7 and x.1.8 mean a bad sender address.
    let is_daily_quota = status == "5.4.5" || words.contains_any("submissionquota|daily message quota|daily sending");
    let denies_relay = words.contains_any("relay") && words.contains_any("denied|not permitted|not allowed|unable");
    let names_sender = status.ends_with(".1.7") || status.ends_with(".1.8") || words.contains_any(SENDER_KEYWORDS);
    Some(match (step, reply.code) {
        _ if limits_connections(reply) || words.contains_any("maximum sending rate") => BUSY,
        (Step::Greeting, 500..) => misconfigured(Code::Forbidden),
        // 530 is "authentication required", and 535 is "invalid credentials".
        (Step::Login, 500..) | (_, 530 | 535) => misconfigured(Code::Unauthorized),
        (Step::Greeting | Step::Login, _) => unavailable,
        _ if is_daily_quota => ProviderResponse::Throttled {
            kind: ThrottleKind::Day,
            wait: QUOTA_WAIT,
        },
        // A temporary error at MAIL FROM affects all mails, unless it concerns this mail's sender or its size (452).
        (Step::Sender, code @ ..500) if code != 452 && !names_sender => unavailable,
        // 421 means that the server is closing the connection.
        (_, 421) => unexplained(Code::ServiceUnavailable),
        // It is unclear whom any other limit applies to. Stop here, so that "Sender address is over its limit"
        // is not mistaken for a configuration error below.
        _ if words.contains_any(LIMIT) => return None,
        // `TestingRecipient` means that our account may mail only certain recipients.
        (Step::Recipient, _) if denies_relay => misconfigured(Code::TestingRecipient),
        // The remaining rules apply only to permanent refusals.
        (_, ..500) => return None,
        // The next three match the wording of Amazon SES.
        _ if words.contains_any("identities failed") || reply.text.contains("identity/") => {
            misconfigured(Code::TestingRecipient)
        }
        _ if words.contains_any("not authorized to perform") => misconfigured(Code::Unauthorized),
        _ if words.contains_any("sending paused|sending suspended") => misconfigured(Code::AccountSuspended),
        _ if words.contains_any("client host rejected|helo command rejected") => misconfigured(Code::Unauthorized),
        _ if names_sender && !words.contains_any("this recipient") => misconfigured(Code::DomainNotVerified),
        (Step::Sender, _) if words.contains_any("authenticat") => unexplained(Code::Unauthorized),
        (Step::Sender, _) if denies_relay || words.contains_any("sender|domain|from ") => {
            misconfigured(Code::DomainNotVerified)
        }
        (Step::Recipient, _) if words.contains_any("authenticat") && !is_about_the_recipient(reply) => {
            unexplained(Code::Unauthorized)
        }
        _ => return None,
    })
}

/// Whether the server says that we have too many connections. Microsoft 365 does so only after the final dot.
pub(super) fn limits_connections(reply: &Reply) -> bool {
    let words = reply.words();
    reply.code >= 400
        && words.contains_any("connections|connection limit|connection count|sessions|concurrent|thread limit")
        && words.contains_any("too many|limit|exceed|maximum")
}

/// Whether a reply to `RCPT TO`, temporary or permanent, is clearly about that address or its mailbox.
fn is_about_the_recipient(reply: &Reply) -> bool {
    let words = cause_words(reply);
    let is_full_or_disabled = words.contains_any("full |quota|overquota|storage|disabled|inactive");
    let has_no_other_cause = |words: &Words| {
        !words.may_blame_our_account()
            && !words.contains_any(US_OR_THE_SERVER)
            && !words.contains_any("send|spam|block|polic|denied")
    };
    // Match the enhanced status code without its first digit: 1.x is a bad address, and 2.2 is a full mailbox.
    match reply.status().and_then(|status| status.get(2..)) {
        // Exchange replies `RESOLVER.RST.AuthRequired` for a group that accepts no outside mail.
        _ if words.contains_any("resolver rst") => true,
        // RFC 7504: the recipient's domain accepts no mail.
        _ if reply.code == 556 => true,
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") if words.contains_any(NO_SUCH_USER) => {
            // "User unknown, check your spelling" does not blame us, despite the "your".
            has_no_other_cause(&words.without("you|account|verif"))
        }
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") => has_no_other_cause(&words),
        Some("2.2") if is_full_or_disabled && words.contains_any("mailbox|inbox|over quota|overquota") => {
            has_no_other_cause(&words.without("quota|exceed"))
        }
        _ => {
            (words.contains_any(NO_SUCH_USER) || (is_full_or_disabled && words.contains_any("mailbox")))
                && has_no_other_cause(&words)
        }
    }
}

/// Whether a reply to `RCPT TO` suggests that our side or the server is the cause, so that a later attempt may succeed.
pub(super) fn may_be_account_or_server_fault(reply: &Reply) -> bool {
    let words = match reply.status().and_then(|status| status.get(2..)) {
        // Ignore keywords that are normal in a reply about the recipient's address or mailbox.
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") => cause_words(reply).without("you|from|account|verif"),
        Some("2.1" | "2.2") => cause_words(reply).without("quota|exceed"),
        _ => reply.words(),
    };
    words.may_blame_our_account() || words.contains_any(US_OR_THE_SERVER) || words.contains_any(GREYLISTING)
}

/// Returns a reply's words. For a 4xx, "temporary" and "later" are removed, because they do not indicate a cause.
fn cause_words(reply: &Reply) -> Words {
    if reply.is_permanent() {
        reply.words()
    } else {
        reply.words().without("temporar|later")
    }
}

/// Whether a reply to `RCPT TO` proves that this recipient can never get the mail.
pub(super) fn is_final_for_the_recipient(reply: &Reply) -> bool {
    reply.is_permanent() && is_about_the_recipient(reply) && account_or_server_fault(Step::Recipient, reply).is_none()
}

/// Whether a reply to `RCPT TO` proves that the address does not exist. The address is then suppressed, so a refusal by
/// policy must never count.
pub(super) fn is_unknown_recipient(reply: &Reply) -> bool {
    is_final_for_the_recipient(reply)
        && match reply.status() {
            // These codes mean an unknown mailbox or domain, a moved mailbox, or a domain that accepts no mail.
            Some("5.1.1" | "5.1.2" | "5.1.6" | "5.1.10") => !reply.words().contains_any("full |overquota"),
            // With a generic code or none, the text must say so.
            None | Some("5.0.0" | "5.1.0" | "5.5.0") => reply.words().contains_any(NO_SUCH_USER),
            Some(_) => false,
        }
}

fn unexplained(code: Code) -> ProviderResponse {
    ProviderResponse::Unexplained { code }
}
