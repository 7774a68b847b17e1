//! Decides whether an SMTP server refused an address (`RCPT TO`) because of the recipient, or because of us.
//!
//! Blaming the recipient can fail the mail for good, and servers use the same codes for both causes. So the reply must
//! have evidence against the recipient, and no word that points to another cause:
//!
//! - "552 5.2.2 Mailbox full" is about the recipient.
//! - "552 5.2.2 Your mailbox is full" is not, because "your" may mean the sender.
//!
//! Keywords are `|`-separated word prefixes, and a trailing space requires the whole word. `Words::without` removes the
//! words that are harmless in a given kind of reply.

use super::reply::Reply;
use crate::provider::keywords::Words;

/// The reply code of RFC 7504.
const DOMAIN_ACCEPTS_NO_MAIL: u16 = 556;

/// SMTP-specific keywords which suggest that our side or the server is at fault.
pub(super) const US_OR_THE_SERVER: &str =
    "you|from |relay|helo|ptr |reverse|spf |dkim|dmarc|rbl |login|logged|activity|suspicion|temporar|later|internal";
/// Punctuation in a reply becomes a space before the search, hence "doesn t".
pub(super) const NO_SUCH_USER: &str = "user unknown|unknown user|recipient unknown|unknown recipient|no such|not exist|doesn t exist|\
    not found|invalid recipient|invalid mailbox|no mailbox|mailbox unavailable";
pub(super) const GREYLISTING: &str = "greylist|graylist";
const FULL_OR_DISABLED: &str = "full |quota|overquota|storage|disabled|inactive";
const SENDING_POLICY: &str = "send|spam|block|polic|denied";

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

/// Whether a reply to `RCPT TO`, temporary or permanent, is clearly about that address or its mailbox. The evidence is
/// one of these, and all but the first count only if no other word suggests a different cause:
///
/// - The recipient's domain or group takes no mail from us: "556 Domain does not accept mail".
/// - The status means a bad address: "501 5.1.3 Bad recipient address syntax".
/// - The status and the words agree on a full mailbox: "552 5.2.2 Mailbox quota exceeded". A bare "Quota exceeded" is
///   not enough, because it may be our sending quota.
/// - The words alone name an unknown user or an unusable mailbox: "550 No such user", "550 Mailbox disabled".
pub(super) fn is_about_the_recipient(reply: &Reply) -> bool {
    let words = cause_words(reply);
    // Exchange replies `RESOLVER.RST.AuthRequired` for a group that accepts no outside mail.
    if reply.code == DOMAIN_ACCEPTS_NO_MAIL || words.contains_any("resolver rst") {
        return true;
    }
    let is_unknown_user = words.contains_any(NO_SUCH_USER);
    let is_full_or_disabled = words.contains_any(FULL_OR_DISABLED);
    let is_mailbox_over_quota = is_full_or_disabled && words.contains_any("mailbox|inbox|over quota|overquota");
    let is_mailbox_unusable = is_full_or_disabled && words.contains_any("mailbox");
    // First find evidence against the recipient, and drop the words that are normal in such a reply.
    let other_words = match recipient_status(reply) {
        // "User unknown, check your spelling" does not blame us, despite the "your".
        Some(RecipientStatus::BadAddress) if is_unknown_user => words.without("you|account|verif"),
        Some(RecipientStatus::BadAddress) => words,
        Some(RecipientStatus::MailboxFull) if is_mailbox_over_quota => words.without("quota|exceed"),
        _ if is_unknown_user || is_mailbox_unusable => words,
        _ => return false,
    };
    // Then make sure that the other words suggest no different cause.
    !other_words.may_blame_our_account()
        && !other_words.contains_any(US_OR_THE_SERVER)
        && !other_words.contains_any(SENDING_POLICY)
}

/// Whether a reply to `RCPT TO` suggests that our side or the server is the cause, so that a later attempt may succeed.
/// This is not the opposite of `is_about_the_recipient`: a vague "550 no" satisfies neither.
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
