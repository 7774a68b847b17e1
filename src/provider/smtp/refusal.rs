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
use crate::provider::response::{
    OVER_DAILY_QUOTA, ProviderResponse, ThrottleKind, UNEXPLAINED, misconfigured, refused,
};

/// The result when our other mails have used up the server's connections or rate limit.
pub(super) const BUSY: ProviderResponse = ProviderResponse::Throttled {
    kind: ThrottleKind::Rate,
    wait: Duration::from_secs(1),
};

// Reply codes (RFC 5321, RFC 4954 and RFC 7504).
const CLOSING: u16 = 421;
const NO_STORAGE: u16 = 452;
const LOGIN_REQUIRED: u16 = 530;
const LOGIN_INVALID: u16 = 535;
const DOMAIN_ACCEPTS_NO_MAIL: u16 = 556;
/// The enhanced status code with which Gmail reports its daily limit.
const GMAIL_DAILY_LIMIT: &str = "5.4.5";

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
    let words = reply.words();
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
            UNEXPLAINED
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
        UNEXPLAINED
    }
}

/// Classifies a refusal caused by the server or our configuration, and returns `None` for any other. If this mail could
/// also be the cause, the result is `Unexplained`.
pub(super) fn account_or_server_fault(step: Step, reply: &Reply) -> Option<ProviderResponse> {
    let words = reply.words();
    let unavailable = ProviderResponse::Unavailable {
        code: Code::ServiceUnavailable,
    };
    let is_daily_quota = reply.status() == Some(GMAIL_DAILY_LIMIT)
        || words.contains_any("submissionquota|daily message quota|daily sending");
    if limits_connections(reply) || words.contains_any("maximum sending rate") {
        return Some(BUSY);
    }
    match (step, reply.code) {
        (Step::Greeting, 500..) => Some(misconfigured(Code::Forbidden)),
        (Step::Login, 500..) | (_, LOGIN_REQUIRED | LOGIN_INVALID) => Some(misconfigured(Code::Unauthorized)),
        (Step::Greeting | Step::Login, _) => Some(unavailable),
        _ if is_daily_quota => Some(OVER_DAILY_QUOTA),
        // A temporary error at MAIL FROM affects all mails, unless it concerns this mail's size or sender.
        (Step::Sender, ..500) if reply.code != NO_STORAGE && !is_about_the_sender(reply) => Some(unavailable),
        (_, CLOSING) => Some(unexplained(Code::ServiceUnavailable)),
        _ => configuration_fault(step, reply),
    }
}

/// Recognises a mistake in our configuration by the reply's wording. `TestingRecipient` means that our account may mail
/// only certain recipients, and `DomainNotVerified` that it may not use this sender.
fn configuration_fault(step: Step, reply: &Reply) -> Option<ProviderResponse> {
    let words = reply.words();
    // It is unclear whom a limit applies to: "Sender address is over its limit" is no configuration error.
    if words.contains_any(LIMIT) {
        return None;
    }
    let denies_relay = words.contains_any("relay") && words.contains_any("denied|not permitted|not allowed|unable");
    if step == Step::Recipient && denies_relay {
        return Some(misconfigured(Code::TestingRecipient));
    }
    // The remaining rules apply only to permanent refusals. The first three match the wording of Amazon SES.
    if reply.code < 500 {
        return None;
    }
    let requires_login = words.contains_any("authenticat");
    Some(
        if words.contains_any("identities failed") || reply.text.contains("identity/") {
            misconfigured(Code::TestingRecipient)
        } else if words.contains_any("not authorized to perform") {
            misconfigured(Code::Unauthorized)
        } else if words.contains_any("sending paused|sending suspended") {
            misconfigured(Code::AccountSuspended)
        } else if words.contains_any("client host rejected|helo command rejected") {
            misconfigured(Code::Unauthorized)
        } else if is_about_the_sender(reply) && !words.contains_any("this recipient") {
            misconfigured(Code::DomainNotVerified)
        } else if step == Step::Sender && requires_login {
            unexplained(Code::Unauthorized)
        } else if step == Step::Sender && (denies_relay || words.contains_any("sender|domain|from ")) {
            misconfigured(Code::DomainNotVerified)
        } else if step == Step::Recipient && requires_login && !is_about_the_recipient(reply) {
            unexplained(Code::Unauthorized)
        } else {
            return None;
        },
    )
}

/// Whether a reply is about the sender's address, by its keywords or the enhanced status codes x.1.7 and x.1.8.
fn is_about_the_sender(reply: &Reply) -> bool {
    let status = reply.status().unwrap_or_default();
    status.ends_with(".1.7") || status.ends_with(".1.8") || reply.words().contains_any(SENDER_KEYWORDS)
}

/// Whether the server says that we have too many connections. Microsoft 365 does so only after the final dot.
pub(super) fn limits_connections(reply: &Reply) -> bool {
    let words = reply.words();
    reply.code >= 400
        && words.contains_any("connections|connection limit|connection count|sessions|concurrent|thread limit")
        && words.contains_any("too many|limit|exceed|maximum")
}

/// What an enhanced status code (RFC 3463) says about a recipient.
enum RecipientStatus {
    BadAddress,
    MailboxDisabled,
    MailboxFull,
}

fn recipient_status(reply: &Reply) -> Option<RecipientStatus> {
    // Skip the first digit, which only tells a temporary refusal from a permanent one.
    match reply.status()?.get(2..)? {
        "1.1" | "1.2" | "1.3" | "1.6" | "1.10" => Some(RecipientStatus::BadAddress),
        "2.1" => Some(RecipientStatus::MailboxDisabled),
        "2.2" => Some(RecipientStatus::MailboxFull),
        _ => None,
    }
}

/// Whether a reply to `RCPT TO`, temporary or permanent, is clearly about that address or its mailbox.
fn is_about_the_recipient(reply: &Reply) -> bool {
    let words = cause_words(reply);
    // Exchange replies `RESOLVER.RST.AuthRequired` for a group that accepts no outside mail.
    if reply.code == DOMAIN_ACCEPTS_NO_MAIL || words.contains_any("resolver rst") {
        return true;
    }
    let is_unknown_user = words.contains_any(NO_SUCH_USER);
    let is_full_or_disabled = words.contains_any("full |quota|overquota|storage|disabled|inactive");
    // First find evidence against the recipient, and drop the words that are normal in such a reply.
    let other_words = match recipient_status(reply) {
        // "User unknown, check your spelling" does not blame us, despite the "your".
        Some(RecipientStatus::BadAddress) if is_unknown_user => words.without("you|account|verif"),
        Some(RecipientStatus::BadAddress) => words,
        Some(RecipientStatus::MailboxFull)
            if is_full_or_disabled && words.contains_any("mailbox|inbox|over quota|overquota") =>
        {
            words.without("quota|exceed")
        }
        _ if is_unknown_user || (is_full_or_disabled && words.contains_any("mailbox")) => words,
        _ => return false,
    };
    // Then make sure that the other words suggest no different cause.
    !other_words.may_blame_our_account()
        && !other_words.contains_any(US_OR_THE_SERVER)
        && !other_words.contains_any("send|spam|block|polic|denied")
}

/// Whether a reply to `RCPT TO` suggests that our side or the server is the cause, so that a later attempt may succeed.
pub(super) fn may_be_account_or_server_fault(reply: &Reply) -> bool {
    let words = match recipient_status(reply) {
        // Ignore keywords that are normal in a reply about the recipient's address or mailbox.
        Some(RecipientStatus::BadAddress) => cause_words(reply).without("you|from|account|verif"),
        Some(RecipientStatus::MailboxDisabled | RecipientStatus::MailboxFull) => {
            cause_words(reply).without("quota|exceed")
        }
        None => reply.words(),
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
