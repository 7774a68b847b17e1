//! Reads the words of a reply. `bounce` builds on it for the replies that a provider passes on.
//!
//! Servers use the same codes for the recipient's faults and for ours, so there are two degrees of evidence:
//!
//! - [`Said::proves_address`] lets the consumer fail the mail for good. It needs evidence against the recipient, and no
//!   word that points to another cause. "552 5.2.2 Mailbox full" is proof. "552 5.2.2 Your mailbox is full" is not,
//!   because "your" may mean the sender.
//! - [`Said::blame`] also takes the likely meaning. It decides who is told, and where a mail is listed.
//!
//! Keywords are `|`-separated word prefixes, and a trailing space requires the whole word. Punctuation in a reply
//! becomes a space before the search, hence "doesn t".

use crate::mail::blame::Blame;
use crate::provider::keywords::Words;

/// The reply code of RFC 7504.
const DOMAIN_ACCEPTS_NO_MAIL: u16 = 556;
/// Rambler's reply code for a closed mailbox, of which it says only "Blocked" or "Inactive".
const MAILBOX_CLOSED: u16 = 540;

/// Keywords which suggest that our side or the server is at fault.
pub(in crate::provider) const US_OR_THE_SERVER: &str =
    "you|from |relay|helo|ptr |reverse|spf |dkim|dmarc|rbl |login|logged|activity|suspicion|temporar|later|internal";
pub(in crate::provider) const NO_SUCH_USER: &str = "user unknown|unknown user|recipient unknown|unknown recipient|no such|not exist|doesn t exist|\
    not found|invalid recipient|invalid mailbox|no mailbox|mailbox unavailable";
pub(in crate::provider) const GREYLISTING: &str = "greylist|graylist";
const FULL_OR_DISABLED: &str = "full |quota|overquota|storage|disabled|inactive";
const SENDING_POLICY: &str = "send|spam|block|polic|denied";

/// Stock replies of cPanel's Exim for an unknown domain and for greylisting, whose other words would blame us.
const STOCK_REPLIES: &str = "account or domain may not exist|temporarily unable to process your email";
/// Keywords of a refusal that may pass, whatever its code.
const PASSING: &str = "temporar|transient|try again later|message expired";
/// What may stand around a reply code. Cloudflare passes it on as "permanent error (550): …".
const AROUND_CODE: [char; 10] = [' ', ';', ':', '-', ',', '(', ')', '[', '<', '\''];
/// Keywords for a limit on what one mailbox may receive.
const RECEIVING_LIMIT: &str = "receiving mail at a rate|receiving mail too|recipient has exceeded";
pub(super) const FULL_MAILBOX: &str = "mailboxfull|mailbox full|mailbox is full|inbox full|inbox is full|full mailbox|\
    mailbox quota|over quota|overquota|mail quota exceeded|out of storage|storage allocation";
/// Keywords that name an address, but prove nothing about it.
pub(super) const SOME_ADDRESS: &str = "recipient|address|mailbox|to field|mx |no route";
/// Keywords for a mistyped address. SES reports those only after the content.
const BAD_SYNTAX: &str = "illegal address|invalid email|invalid domain|domain contains|missing final";

/// What an enhanced status code (RFC 3463) says about a recipient.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RecipientStatus {
    BadAddress,
    MailboxDisabled,
    MailboxFull,
}

/// A reply or a bounce's text. It has no `Debug`, because it may quote an address.
pub(in crate::provider) struct Said<'a> {
    /// The SMTP reply code, or 0 if it has none.
    pub(in crate::provider) code: u16,
    /// The enhanced status code, such as `5.1.1`.
    pub(in crate::provider) status: Option<&'a str>,
    pub(in crate::provider) words: Words,
}

impl<'a> Said<'a> {
    /// Reads a text in which the code and the status may stand anywhere.
    ///
    /// A server that passes on a reply puts a status of its own first, such as 4.4.7 for "expired". So the most telling
    /// one counts: a policy, then any other cause, then those general ones. The status 5.0.0 says nothing, and 4.0.0
    /// only that the refusal may pass.
    pub(super) fn of(text: &'a str) -> Self {
        let tokens = text.split(|character: char| !character.is_ascii_digit() && character != '.');
        let rank = |token: &str| match *Vec::from_iter(token.split('.')) {
            ["4", "0", "0"] => Some(3),
            ["4" | "5", "4", "7"] | ["4" | "5", "1", "0"] => Some(2),
            ["4" | "5", subject, detail] if subject != "0" && subject.len() == 1 && (1..=3).contains(&detail.len()) => {
                Some(u8::from(subject != "7"))
            }
            _ => None,
        };
        let tokens = tokens
            .filter(|token| !token.is_empty())
            .map(|token| token.trim_end_matches('.'));
        let statuses = tokens.filter_map(|token| Some((rank(token)?, token)));
        // A time zone such as "-0400" is no code.
        let words = text.split(AROUND_CODE).filter(|word| word.len() == 3);
        let mut codes = words.filter_map(|word| word.parse().ok());
        Self {
            code: codes.find(|code| (400..600).contains(code)).unwrap_or_default(),
            status: statuses.min_by_key(|(rank, _)| *rank).map(|(_, status)| status),
            words: Words::of(text),
        }
    }

    /// The status without its first digit, which only tells a temporary refusal from a permanent one.
    pub(super) fn cause(&self) -> &str {
        self.status.and_then(|status| status.get(2..)).unwrap_or_default()
    }

    fn recipient_status(&self) -> Option<RecipientStatus> {
        match self.cause() {
            "1.1" | "1.2" | "1.3" | "1.6" | "1.10" => Some(RecipientStatus::BadAddress),
            "2.1" => Some(RecipientStatus::MailboxDisabled),
            "2.2" => Some(RecipientStatus::MailboxFull),
            _ => None,
        }
    }

    pub(super) fn has_status_of_bad_address(&self) -> bool {
        self.recipient_status() == Some(RecipientStatus::BadAddress)
    }

    pub(super) const fn domain_accepts_no_mail(&self) -> bool {
        self.code == DOMAIN_ACCEPTS_NO_MAIL
    }

    /// A temporary refusal shows neither that an address is wrong nor that it is disabled.
    pub(super) fn is_final(&self) -> bool {
        self.code / 100 != 4 && !self.status.is_some_and(|status| status.starts_with('4'))
    }

    /// Whether the codes or the words say that a later mail may be accepted.
    pub(super) fn may_pass(&self) -> bool {
        !self.is_final() || self.words.contains_any(PASSING) || self.is_told_to_wait()
    }

    /// Whether the reply is greylisting, or names a limit on what the mailbox may receive.
    fn is_told_to_wait(&self) -> bool {
        // x.2.121 and x.2.122 are Microsoft's statuses for a receiving limit.
        self.words.contains_any(GREYLISTING)
            || self.words.contains_any(RECEIVING_LIMIT)
            || ["2.121", "2.122"].contains(&self.cause())
    }

    /// The blame for a dead address, or the general one if the refusal may pass.
    pub(super) fn if_final(&self, dead: Blame) -> Blame {
        if self.may_pass() { Blame::Address } else { dead }
    }

    /// For a 4xx, "temporary" and "later" are removed, because they do not indicate a cause.
    fn cause_words(&self) -> Words {
        match self.code / 100 {
            5 => self.words.clone(),
            _ => self.words.without("temporar|later"),
        }
    }

    /// Whether a reply to `RCPT TO`, temporary or permanent, is clearly about that address or its mailbox. The evidence
    /// is one of these, and all but the first count only if no other word suggests a different cause:
    ///
    /// - The recipient's domain or group takes no mail from us: "556 Domain does not accept mail".
    /// - The status means a bad address: "501 5.1.3 Bad recipient address syntax".
    /// - The status and the words agree on a full mailbox: "552 5.2.2 Mailbox quota exceeded". A bare "Quota exceeded"
    ///   is not enough, because it may be our sending quota.
    /// - The words alone name an unknown user or an unusable mailbox: "550 No such user", "550 Mailbox disabled".
    pub(in crate::provider) fn proves_address(&self) -> bool {
        let words = self.cause_words();
        // Exchange replies `RESOLVER.RST.AuthRequired` for a group that accepts no outside mail.
        if self.domain_accepts_no_mail() || words.contains_any("resolver rst") {
            return true;
        }
        let is_unknown_user = words.contains_any(NO_SUCH_USER);
        let is_full_or_disabled = words.contains_any(FULL_OR_DISABLED);
        let is_mailbox_over_quota = is_full_or_disabled && words.contains_any("mailbox|inbox|over quota|overquota");
        let is_mailbox_unusable = is_full_or_disabled && words.contains_any("mailbox");
        // First find evidence against the recipient, and drop the words that are normal in such a reply.
        let other_words = match self.recipient_status() {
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

    /// Whether a reply to `RCPT TO` suggests that our side or the server is the cause, so that a later attempt may
    /// succeed. This is not the opposite of `proves_address`: a vague "550 no" satisfies neither.
    pub(in crate::provider) fn may_be_account_or_server_fault(&self) -> bool {
        let words = match self.recipient_status() {
            // Ignore keywords that are normal in a reply about the recipient's address or mailbox.
            Some(RecipientStatus::BadAddress) => self.cause_words().without("you|from|account|verif"),
            Some(_) => self.cause_words().without("quota|exceed"),
            None => self.words.clone(),
        };
        words.may_blame_our_account() || words.contains_any(US_OR_THE_SERVER) || words.contains_any(GREYLISTING)
    }

    /// The blame for a reply about the address whose words would otherwise blame us.
    pub(super) fn stock_blame(&self) -> Option<Blame> {
        let words = &self.words;
        // Exim also says of a sender that its "account or domain may not exist".
        let is_stock_reply = words.contains_any(STOCK_REPLIES) && !words.contains_any("sender verif");
        if is_stock_reply || self.is_told_to_wait() {
            return Some(Blame::Address);
        }
        let is_closed = self.code == MAILBOX_CLOSED && words.contains_any("blocked|inactive");
        let rest = is_closed.then(|| Self {
            words: words.without("blocked"),
            ..*self
        })?;
        rest.objection().is_none().then_some(Blame::MailboxDisabled)
    }

    /// The likely blame for a reply of our own provider. The first kind of evidence that the text has decides.
    pub(in crate::provider) fn blame(&self) -> Blame {
        let (words, cause) = (&self.words, self.cause());
        if let Some(blame) = self.stock_blame() {
            blame
        } else if words.contains_any("doesn t have a |due to inactivity")
            || (cause == "4.1" && words.contains_any("access denied"))
        {
            // Yahoo's and Exchange Online's words for a dead address, which our provider may also use of our account.
            Blame::Address
        } else if let Some(blame) = self.objection() {
            // Words that name the sender or the content outrank those that name an address.
            blame
        } else if self.recipient_status().is_some()
            || words.contains_any(FULL_MAILBOX)
            || words.contains_any("invalid mailbox")
        {
            self.fault_of_address()
        } else if words.may_blame_our_account() || cause.starts_with("7.") && !words.contains_any(NO_SUCH_USER) {
            // The status x.7.x stands for a policy.
            if cause.starts_with("7.") {
                Blame::Policy
            } else {
                Blame::SetUp
            }
        } else if [NO_SUCH_USER, SOME_ADDRESS, BAD_SYNTAX]
            .iter()
            .any(|list| words.contains_any(list))
        {
            self.fault_of_address()
        } else {
            Blame::Unclear
        }
    }

    /// The likely blame once a server has accepted the recipients. It then needs more than a word to blame one of them:
    /// Yahoo refuses a sender or its content with "Mailbox unavailable".
    pub(in crate::provider) fn blame_after_recipients(&self) -> Blame {
        let is_exact = self.recipient_status().is_some()
            || self.words.contains_any(FULL_MAILBOX)
            || self.words.contains_any(BAD_SYNTAX);
        Some(self.blame())
            .filter(|blame| is_exact || !blame.is_address())
            .unwrap_or_default()
    }

    /// What is wrong with the address, once that is blamed.
    pub(in crate::provider) fn fault_of_address(&self) -> Blame {
        let (words, status) = (&self.words, self.recipient_status());
        let is_final = self.is_final();
        if status == Some(RecipientStatus::MailboxFull) || words.contains_any(FULL_MAILBOX) {
            Blame::MailboxFull
        } else if is_final
            && (status == Some(RecipientStatus::MailboxDisabled) || words.contains_any("disabled|inactive"))
        {
            Blame::MailboxDisabled
        } else if is_final && (status.is_some() || words.contains_any(NO_SUCH_USER)) {
            Blame::NoSuchAddress
        } else {
            Blame::Address
        }
    }
}
