//! Finds what a reply objects to in the sender or the content.
//!
//! One such word outweighs all evidence against the address, because servers also refuse a sender with "5.1.1" or
//! "mailbox unavailable", and an address that is taken for dead is blocked for good.

use super::reply::Said;
use crate::mail::blame::Blame;

const REPUTATION: &str = "reputation|blocklist|block list|blacklist|black list|denylist|deny list|blocked using|\
    listed|rbl |dnsbl|spamhaus|spamcop|complain|banned|unusual rate|volume|spam source|spamming|spammer";
const AUTHENTICATION: &str = "spf |dkim|dmarc|unauthenticated|authentication check|spoof|forged|ptr |rdns|reverse|\
    your hostname|resource record|sender domain|sender s domain|domain of sender|sender address rejected domain|\
    sender verif|verify sender|550 verification failed for";
const CONTENT: &str = "spam|junk|unsolicited|virus|malware|infected|phish|content|attachment|header|message id|mime |\
    url |urls |uribl|surbl|links ";
const SENDING_HOST: &str = "your ip|from ip |ip address|sending ip|sender ip|client host|your network|your isp|\
    your server|your mail server|your host|host network|dynamic|dial up";
/// The sender in general, also in other languages, and a refusal on principle.
const SENDER: &str = "sender|emetteur|expediteur|absender|remitente|mittente|from address|from field|from domain|\
    invalid from|from invalid|in from |mail from|mailfrom|envelope from|return path|return address|originat|\
    your domain|your address|your email address|your email account|reply to|cc field|bcc field|client |\
    helo|ehlo|auth|relay|block |blocked|blocking|polic|submission|sending|starttls|tls ";

impl Said<'_> {
    /// What the text has against the sender or the content. A reply often names several things, as in "unusual rate of
    /// mail from your SPF domain", so the order goes from the most telling words to the least.
    pub(super) fn objection(&self) -> Option<Blame> {
        let (words, cause) = (&self.words, self.cause());
        // RFC 7372 and RFC 7505 assign x.7.20 to x.7.28. Those with three digits are Microsoft's.
        let policy_detail = cause.strip_prefix("7.").and_then(|detail| detail.parse::<u16>().ok());
        // The relay of "Sign in with Apple" says this of a good address if the sender is not registered with Apple.
        let is_from_apples_relay = cause == "1.1" && words.contains_any("bad mailbox name");
        Some(if words.blames_size() || ["2.3", "3.4"].contains(&cause) {
            Blame::TooLarge
        } else if words.contains_any(REPUTATION) || matches!(policy_detail, Some(28 | 500 | 606..=708)) {
            Blame::Reputation
        } else if words.contains_any(AUTHENTICATION) || matches!(policy_detail, Some(20..=27 | 509 | 515)) {
            Blame::Authentication
        } else if words.contains_any(CONTENT) {
            Blame::Content
        } else if words.contains_any(SENDING_HOST) {
            Blame::Reputation
        } else if cause == "1.8" {
            // The sender's domain does not resolve.
            Blame::Authentication
        } else if words.contains_any(SENDER) || cause == "1.7" || is_from_apples_relay {
            Blame::Policy
        } else {
            return None;
        })
    }
}
