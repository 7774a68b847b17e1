//! Reads a bounce or a delay that a provider reports after it has accepted the mail.
//!
//! The recipient's server speaks here, and we have no account with it. So "account suspended" and "relay denied" are
//! about the recipient, while the same words from our own provider are about us.
//!
//! A dead address is blocked for good. That blame therefore needs a final refusal, words or a status that say so, and
//! no word against the sender.

use super::reply::{FULL_MAILBOX, SOME_ADDRESS, Said};
use crate::mail::blame::Blame;
use crate::mail::delivery::Details;
use crate::provider::keywords::Words;

/// Phrases whose words would blame the wrong party, and their replacements. "Unknown address error" is what Cisco's
/// gateways put before any reply, and one provider names a "PTR record" when it cannot look up the recipient's domain.
const IDIOMS: [(&str, &str); 10] = [
    (" get ips from ptr record ", " lookup dns "),
    (" mail exchanger or ip address ", " mx "),
    (" in reply to ", " "),
    (" while sending ", " "),
    (" unknown address error ", " "),
    (" not listed in ", " not found in "),
    (" blocked due to inactivity ", " disabled "),
    (" mail box ", " mailbox "),
    (" too many hops ", " loop "),
    (" has too many messages ", " over quota "),
];
/// Keywords of a provider's own advice, which mentions the sender's reputation whatever the cause is.
const ADVICE: &str = "recipient s email provider|bounce message|hard bounce|suppress";
/// Parts of the addresses of block lists.
const BLOCK_LISTS: &str = "spamhaus|spamcop|barracudacentral|.sorbs.|dnsbl|blocklist|blacklist|/reputation";
/// Keywords for a limit on the sender. They outrank a dead address, as in "too many unknown recipients".
const RATE: &str = "too many|rate limit|ratelimit|throttl|frequency|connection limit";
/// Keywords by which a sending server says that it was refused at another step than that of the recipient.
const OTHER_STEP: &str = "initial connection|refused to talk|not accepting connection|name was rejected|end of data|\
    data command";
/// Keywords of a domain whose mail is set up wrongly or not at all. Its owner may mend that.
const NO_MAIL_SERVICE: &str = "domain does not accept mail|host does not accept mail|no mail enabled";

/// Words that may stand between a subject and what is said of it.
const FILLERS: &str = "is |was |has |been |be |does |could |can |a |an |the |this |that |such |now |currently |\
    marked |as |e |mail |name |s |local |0|1|2|3|4|5|6|7|8|9";
const RECIPIENT: &str = "recipient|recipients|rcpt|user|mailbox|account|address|addressee|alias|email";
const DOMAIN: &str = "domain|host|mx";
const MISSING: &str = "unknown|not known|not exist|doesn t exist|non existent|nonexistent|not found|invalid|not valid|\
    no valid|illegal|unroutable|unrouteable|unallocated|no longer";
/// Phrases that need no subject, or count in this order only: "user has no storage" is no dead address.
const NO_RECIPIENT: &str = "no user|no mailbox|no recipient|no account|no address|no email|not have account|\
    doesn t have account|bad address|bad recipient|wrong recipient|not in recipient|not our customer|\
    no longer valid|no longer exist|no longer active";
const CLOSED: &str = "disabled|deactivated|inactive|not active|not activated|suspended|closed|expired|discontinued|\
    deleted|terminated";
const MAIL: &str = "message|mail|email|data|access|connection";
const REFUSED: &str = "rejected|refused|denied|filtered|not allowed|not accepted|not accept|not permitted";

/// The blame for a bounce or a delay, from its details. The server's words outrank the provider's name for them.
pub fn of_bounce(details: &Details) -> Blame {
    let detail = |name: &str| details.get(name).map(String::as_str);
    let subtype = detail("subType");
    let subtype_words = Words::of(subtype.unwrap_or_default());
    // The provider's own list has stopped the mail, so no server has seen it.
    if subtype.is_some_and(|subtype| subtype.to_ascii_lowercase().contains("suppress")) {
        return Blame::OnProvidersList;
    }
    let mut by_provider = named_by_provider(&subtype_words);
    let mut by_server = None;
    for name in ["diagnosticCode", "message"] {
        let Some(text) = detail(name).filter(|text| !text.trim().is_empty()) else {
            continue;
        };
        let text = spaced(text);
        let said = Said::of(&text);
        // A diagnostic code starts with its type, such as "smtp;" (RFC 3464).
        let has_type = text.split_once(';').is_some_and(|(first, _)| !first.contains(' '));
        let is_reply = has_type || said.code != 0 || said.status.is_some();
        if !is_reply && said.words.contains_any(ADVICE) {
            by_provider = by_provider.or_else(|| named_by_provider(&said.words));
            continue;
        }
        let mut blame = blame_of(said);
        if !blame.is_set_up() && links_to_block_list(&text) {
            blame = Blame::Reputation;
        }
        // Beside a subtype, a message without a code or a reason is the provider's own.
        let is_providers = blame == Blame::Unclear && !is_reply && name == "message" && subtype.is_some();
        if !is_providers && by_server.is_none_or(|first| first == Blame::Unclear) {
            by_server = Some(blame);
        }
    }
    match (by_server, by_provider) {
        // A reply that we do not understand may be about the sender, so the provider's word does not prove more.
        (Some(blame), Some(Blame::NoSuchAddress)) => blame,
        (None | Some(Blame::Unclear | Blame::Address), Some(blame)) | (Some(blame), _) => blame,
        (None, None) => Blame::Unstated,
    }
}

/// `Words` drops an address with all that clings to it, and some servers write "(ada@example.com:blocked)" or
/// "unknown user<ada@example.com>".
pub(super) fn spaced(text: &str) -> String {
    let text = text.replace('<', " <").replace('>', "> ");
    text.replace(':', ": ").replace(": //", "://")
}

/// Some replies give no other reason than such a link, which `Words` drops.
fn links_to_block_list(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let is_link = |word: &&str| word.trim_end_matches('.').contains('.') && !word.contains('@');
    let mut links = text.split_whitespace().filter(is_link);
    links.any(|link| BLOCK_LISTS.split('|').any(|name| link.contains(name)))
}

/// The cause in a subtype of SES and Resend, or in Resend's sentence for that subtype.
fn named_by_provider(words: &Words) -> Option<Blame> {
    let causes = [
        ("noemail", Blame::NoSuchAddress),
        ("mailboxfull|inbox was full", Blame::MailboxFull),
        ("messagetoolarge|too large", Blame::TooLarge),
        ("content|attachment", Blame::Content),
        ("spamdetected|ipfailure", Blame::Reputation),
    ];
    let mut causes = causes.into_iter();
    causes.find_map(|(keywords, blame)| words.contains_any(keywords).then_some(blame))
}

/// The blame for the text of a recipient's server. The first kind of evidence that it has decides.
fn blame_of(mut said: Said<'_>) -> Blame {
    // A server that will not relay does not host the recipient's domain.
    let is_about_relaying = said.words.contains_any("relay");
    said.words = said.words.replacing(&IDIOMS).without("relay");
    let (words, cause) = (&said.words, said.cause());
    if let Some(blame) = said.stock_blame().or_else(|| said.objection()) {
        blame
    } else if words.contains_any(RATE) {
        Blame::Reputation
    } else if cause == "2.2" || words.contains_any(FULL_MAILBOX) || is_full(words) {
        Blame::MailboxFull
    } else if let Some(blame) = dead_by_words(&said) {
        said.if_final(blame)
    } else if is_about_relaying || words.contains_any(NO_MAIL_SERVICE) {
        Blame::Address
    } else if cause == "4.1" && words.contains_any("access denied") {
        // Exchange Online refuses an unknown user so.
        said.if_final(Blame::NoSuchAddress)
    } else if cause == "6.0" {
        Blame::Content
    } else if is_refusal_on_principle(&said) {
        Blame::Policy
    } else if said.has_status_of_bad_address() || words.contains_any("address rejected") {
        said.if_final(Blame::NoSuchAddress)
    } else if matches!(cause, "2.1" | "4.4")
        || words.contains_any(SOME_ADDRESS)
        || words.contains_any("user |account|lookup dns")
    {
        // The status x.4.4 means that there is no route to the recipient.
        Blame::Address
    } else if words.contains_any(OTHER_STEP) && !said.may_pass() {
        Blame::Policy
    } else {
        Blame::Unclear
    }
}

fn is_full(words: &Words) -> bool {
    (words.contains_any("mailbox|user |recipient|account") && words.contains_any("full |quota"))
        || words.contains_any("disk quota|mailbox exceed")
}

/// Whether the words say that the address or its domain is gone. They must say it of the recipient, because much else
/// can be "invalid" or "not found".
fn dead_by_words(said: &Said<'_>) -> Option<Blame> {
    let words = said.words.without(FILLERS);
    // A server that misses a domain may mean ours. Without a reply code, it is the provider that has looked it up.
    let is_providers = said.code == 0 && said.status.is_none();
    let is_recipients_domain = is_providers || said.cause().starts_with("4.") || words.contains_any("recipient");
    // Cloudflare calls the domain's mail server an "upstream". One that does not respond still exists.
    let has_no_server = words.contains_any("no available upstream") && !words.contains_any("connect|timeout|timed out");
    let is_domain_gone = words.says_of(DOMAIN, MISSING)
        || words.contains_any("no domain|no mx |null mx|nxdomain|service not known")
        || has_no_server;
    // Yahoo refuses a sender with a bare "Mailbox unavailable", so it needs RFC 5321's words or the status x.2.1.
    let is_standard = words.contains_any("not taken") || said.cause() == "2.1";
    let is_unavailable = is_standard && words.says_of("mailbox", "unavailable|not available");
    if words.says_of("recipient|user|mailbox|account|address", CLOSED) {
        Some(Blame::MailboxDisabled)
    } else if words.says_of(RECIPIENT, MISSING)
        || words.contains_any(NO_RECIPIENT)
        || is_unavailable
        || (is_domain_gone && is_recipients_domain)
        || said.domain_accepts_no_mail()
    {
        Some(Blame::NoSuchAddress)
    } else {
        None
    }
}

/// Whether the server refuses the mail rather than its recipient, without saying why.
fn is_refusal_on_principle(said: &Said<'_>) -> bool {
    // The status x.7.x stands for a policy, but greylisting uses the general 4.7.0 and 4.7.1 too.
    let is_policy = said.cause().starts_with("7.") && !matches!(said.status, Some("4.7.0" | "4.7.1"));
    is_policy
        || said.words.without("is |was |has |been ").says_of(MAIL, REFUSED)
        || said.words.contains_any("prohibit|will not accept|security|abuse")
}
