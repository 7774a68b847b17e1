//! Whose fault a server's 4xx or 5xx is. Codes alone prove little: hosts say 552 of their quotas, and 5.2.2 of the sender's mailbox.

use core::time::Duration;

use super::reply::Reply;
use super::responses::Step;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::provider::response::{ProviderResponse, QUOTA_WAIT, ThrottleKind};
use crate::provider::words::{LIMIT, Words};

/// The response for a mail that has found the server busy with our other mails.
pub(super) const BUSY: ProviderResponse = ProviderResponse::Throttled {
    kind: ThrottleKind::Rate,
    wait: Duration::from_secs(1),
};

/// Further words with which a mail server speaks of us or of itself.
const US_OR_THE_SERVER: &str =
    "you|from |relay|helo|ptr |reverse|spf |dkim|dmarc|rbl |login|logged|activity|suspicion|temporar|later|internal";
const NO_SUCH_USER: &str = "user unknown|unknown user|recipient unknown|unknown recipient|no such|not exist|doesn t exist|\
    not found|invalid recipient|invalid mailbox|no mailbox|mailbox unavailable";
const GREYLISTING: &str = "greylist|graylist";
const SENDER: &str =
    "sender address|sender identity|sender verif|sendasdenied|send as this|sending domain|from address";

/// What a refusal means for the mail, if it is the one that ends the dialogue.
pub(super) fn classification(step: Step, reply: &Reply) -> ProviderResponse {
    if let Some(response) = about_us(step, reply) {
        return response;
    }
    let (words, refused) = (reply.words(), |code| ProviderResponse::Refused { code });
    let is_personal = step == Step::Recipient && is_about_the_recipient(reply);
    if !reply.is_permanent() {
        return if is_personal || words.say(GREYLISTING) {
            ProviderResponse::Declined {
                code: Code::DeferredByServer,
            }
        } else if reply.status().is_some_and(|status| status.starts_with("4.3.")) && !words.say(LIMIT) {
            unexplained(Code::ServiceUnavailable)
        } else {
            unexplained(Code::RefusalUnexplained)
        };
    }
    let may_be_more = words.say(US_OR_THE_SERVER)
        || words.say("user |mailbox|domain |host |network|unavailable|disabled|locked|spoof");
    if is_personal {
        refused(Code::RefusedByServer)
    } else if words.blame_the_size() {
        refused(Code::RequestTooLarge)
    } else if step == Step::End && words.blame_the_mail() && !may_be_more {
        // Before the dot, the server has seen no content to judge.
        refused(Code::RefusedByServer)
    } else {
        unexplained(Code::RefusalUnexplained)
    }
}

/// What a refusal means if it is about the server or our set-up. Where one mail could have caused it, it is only a guess.
pub(super) fn about_us(step: Step, reply: &Reply) -> Option<ProviderResponse> {
    let (words, status) = (reply.words(), reply.status().unwrap_or_default());
    let misconfigured = |code| ProviderResponse::Misconfigured { code };
    let unavailable = ProviderResponse::Unavailable {
        code: Code::ServiceUnavailable,
    };
    let is_days_quota = status == "5.4.5" || words.say("submissionquota|daily message quota|daily sending");
    let denies_relay = words.say("relay") && words.say("denied|not permitted|not allowed|unable");
    let names_sender = status.ends_with(".1.7") || status.ends_with(".1.8") || words.say(SENDER);
    Some(match (step, reply.code) {
        _ if limits_connections(reply) || words.say("maximum sending rate") => BUSY,
        (Step::Greeting, 500..) => misconfigured(Code::Forbidden),
        (Step::Login, 500..) | (_, 530 | 535) => misconfigured(Code::Unauthorized),
        (Step::Greeting | Step::Login, _) => unavailable,
        _ if is_days_quota => ProviderResponse::Throttled {
            kind: ThrottleKind::Day,
            wait: QUOTA_WAIT,
        },
        // MAIL FROM has two things of the mail's own: its sender, and its size, for which a 452 has no room.
        (Step::Sender, code @ ..500) if code != 452 && !names_sender => unavailable,
        (_, 421) => unexplained(Code::ServiceUnavailable),
        _ if words.say(LIMIT) => return None,
        (Step::Recipient, _) if denies_relay => misconfigured(Code::TestingRecipient),
        (_, ..500) => return None,
        // These are the sentences of SES.
        _ if words.say("identities failed") || reply.text.contains("identity/") => {
            misconfigured(Code::TestingRecipient)
        }
        _ if words.say("not authorized to perform") => misconfigured(Code::Unauthorized),
        _ if words.say("sending paused|sending suspended") => misconfigured(Code::AccountSuspended),
        _ if words.say("client host rejected|helo command rejected") => misconfigured(Code::Unauthorized),
        _ if names_sender && !words.say("this recipient") => misconfigured(Code::DomainNotVerified),
        (Step::Sender, _) if words.say("authenticat") => unexplained(Code::Unauthorized),
        (Step::Sender, _) if denies_relay || words.say("sender|domain|from ") => misconfigured(Code::DomainNotVerified),
        (Step::Recipient, _) if words.say("authenticat") && !is_about_the_recipient(reply) => {
            unexplained(Code::Unauthorized)
        }
        _ => return None,
    })
}

/// Whether the server says that we have too many connections. Microsoft 365 does so only after the final dot.
pub(super) fn limits_connections(reply: &Reply) -> bool {
    let words = reply.words();
    reply.code >= 400
        && words.say("connections|connection limit|connection count|sessions|concurrent|thread limit")
        && words.say("too many|limit|exceed|maximum")
}

/// Of a reply to RCPT: whether it is shown to be about that address or its mailbox, for now or for good.
fn is_about_the_recipient(reply: &Reply) -> bool {
    let words = reason(reply);
    let is_closed = words.say("full |quota|overquota|storage|disabled|inactive");
    let is_clear = |words: &Words| {
        !words.may_be_about_us() && !words.say(US_OR_THE_SERVER) && !words.say("send|spam|block|polic|denied")
    };
    match reply.status().and_then(|status| status.get(2..)) {
        // Exchange says "authentication required" of a group that takes no mail from outside.
        _ if words.say("resolver rst") => true,
        // RFC 7504: their domain takes no mail.
        _ if reply.code == 556 => true,
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") if words.say(NO_SUCH_USER) => {
            is_clear(&words.without("you|account|verif"))
        }
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") => is_clear(&words),
        Some("2.2") if is_closed && words.say("mailbox|inbox|over quota|overquota") => {
            is_clear(&words.without("quota|exceed"))
        }
        _ => (words.say(NO_SUCH_USER) || (is_closed && words.say("mailbox"))) && is_clear(&words),
    }
}

/// Of a reply to RCPT: whether it gives a sign that the cause is with us or the server, and so may pass.
pub(super) fn may_be_ours(reply: &Reply) -> bool {
    let words = match reply.status().and_then(|status| status.get(2..)) {
        // Beside a status of the recipient's address or mailbox, these words are expected.
        Some("1.1" | "1.2" | "1.3" | "1.6" | "1.10") => reason(reply).without("you|from|account|verif"),
        Some("2.1" | "2.2") => reason(reply).without("quota|exceed"),
        _ => reply.words(),
    };
    words.may_be_about_us() || words.say(US_OR_THE_SERVER) || words.say(GREYLISTING)
}

/// A refusal's words, without those by which any 4xx asks to come back.
fn reason(reply: &Reply) -> Words {
    if reply.is_permanent() {
        reply.words()
    } else {
        reply.words().without("temporar|later")
    }
}

/// Of a reply to RCPT: whether it is shown that this recipient cannot get the mail.
pub(super) fn is_final_for_the_recipient(reply: &Reply) -> bool {
    reply.is_permanent() && is_about_the_recipient(reply) && about_us(Step::Recipient, reply).is_none()
}

/// Of a reply to RCPT: whether the address does not exist. It is suppressed for that, so a refusal by policy must never count.
pub(super) fn denies_the_recipient(reply: &Reply) -> bool {
    is_final_for_the_recipient(reply)
        && match reply.status() {
            Some("5.1.1" | "5.1.2" | "5.1.6" | "5.1.10") => !reply.words().say("full |overquota"),
            None | Some("5.0.0" | "5.1.0" | "5.5.0") => reply.words().say(NO_SUCH_USER),
            Some(_) => false,
        }
}

fn unexplained(code: Code) -> ProviderResponse {
    ProviderResponse::Unexplained { code }
}
