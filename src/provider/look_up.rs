//! The results of a look-up: a query of the provider's sent mails, made when it is unknown whether a mail was accepted.
//!
//! A look-up can prove that a mail was sent, but never that it was not: the provider's list is limited, records may be
//! removed, and a running call may still be accepted. The names, addresses and subjects in the results are only
//! compared, never stored.

use core::time::Duration;

use crate::mail::id::parse_message_id_header;
use crate::mail::message::address;
use crate::mail::message::tags::restore;
use crate::mail::time::Millis;

/// The outcome of one look-up request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LookUpResult<T> {
    /// The provider returned the record or page.
    Found(T),
    /// There is no such mail.
    NotFound,
    /// The API key has no permission to read mails.
    Restricted,
    /// The request hit a rate limit; retry after this time.
    Throttled(Duration),
    /// There was no response, a server error, or an unreadable response.
    NotNow,
}

/// The provider's record of a mail, as far as a look-up needs it. A member that is absent or unreadable is `None` or
/// empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProviderRecord {
    /// The provider's id of it.
    pub id: String,
    /// Its recipients.
    pub to: Vec<String>,
    /// Its subject.
    pub subject: Option<String>,
    /// When the provider accepted the mail.
    pub created_at: Option<Millis>,
    /// The tag in which Sealpost sent its own id of the mail.
    pub outbox_id: Option<String>,
    /// The tag in which Sealpost sent the name of its deployment, such as `production`.
    pub environment: Option<String>,
    /// The `Message-ID` header.
    pub message_id: Option<String>,
    /// Whether the record has any tags, Sealpost's or others.
    pub has_tags: bool,
}

/// One page of the list, newest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// Its mails that have a usable id; without tags, and perhaps without a time.
    pub mails: Vec<ProviderRecord>,
    /// The number of entries without a usable id or a readable time.
    pub unreadable: usize,
    /// Whether the provider says that older ones follow.
    pub has_more: bool,
}

/// Whether a provider's record is that of our mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IsOurs {
    /// The record's tags name our mail and environment. If it has no Sealpost tags, its Message-ID does.
    Yes,
    /// The record has tags, but nothing in it names our mail.
    No,
    /// The record has no tags to compare, and no matching Message-ID.
    CannotSay,
}

impl ProviderRecord {
    /// Whether this is the record of the mail `outbox_id` in `environment`.
    ///
    /// Sealpost's tags decide if there are any; otherwise the Message-ID does. Recipient and subject prove nothing,
    /// because another mail may share both. Use this only on a full record, since list entries have no tags.
    pub fn is_of(&self, outbox_id: &str, environment: &str) -> IsOurs {
        // Tag values are sent escaped, and `restore` unescapes them.
        let tag_equals =
            |tag: &Option<String>, wanted: &str| tag.as_deref().and_then(restore).is_some_and(|value| value == wanted);
        let is_tagged = self.outbox_id.is_some() || self.environment.is_some();
        let is_ours = if is_tagged {
            tag_equals(&self.outbox_id, outbox_id) && tag_equals(&self.environment, environment)
        } else {
            self.is_named(outbox_id, environment)
        };
        if is_ours {
            IsOurs::Yes
        } else if self.has_tags {
            IsOurs::No
        } else {
            IsOurs::CannotSay
        }
    }

    /// Whether the Message-ID names the mail and its environment.
    ///
    /// For a list entry, a match is only a reason to fetch the full record: anybody who has the mail, or a copy of the
    /// database, could send the same header.
    pub fn is_named(&self, outbox_id: &str, environment: &str) -> bool {
        self.message_id.as_deref().and_then(parse_message_id_header) == Some((outbox_id, environment))
    }

    /// Whether the record has this recipient and subject. Display names and the case of addresses are ignored.
    pub fn looks_like(&self, to: &str, subject: &str) -> bool {
        let normalise = |text: &str| address::parse(text).map_or_else(|_| text.to_owned(), |parsed| parsed.lowercase());
        let wanted = normalise(to);
        self.subject.as_deref().map(str::trim) == Some(subject.trim())
            && self.to.iter().any(|recipient| normalise(recipient) == wanted)
    }
}
