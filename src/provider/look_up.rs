//! Reading mails back at the provider: one mail, or a page of the list.
//!
//! What is read may prove that a mail went out, and never that it did not: a list has an end, a mail may be removed,
//! and a call that still runs may be taken later. So whatever cannot be read is no proof of anything. Names, addresses
//! and subjects are compared and then forgotten.

use core::time::Duration;

use crate::mail::id::message_id_names;
use crate::mail::message::address;
use crate::mail::message::tags::restore;
use crate::mail::time::Millis;

/// What a response to a look-up says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LookUpResult<T> {
    /// It was read.
    Found(T),
    /// There is no such mail.
    NotFound,
    /// The key may not read.
    Restricted,
    /// Too many requests.
    Throttled(Duration),
    /// Nothing can be said now: no response, a failure of the provider, something that cannot be read.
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
    /// When the provider took it.
    pub created_at: Option<Millis>,
    /// The tag with the outbox id.
    pub outbox_id: Option<String>,
    /// The tag with the environment.
    pub environment: Option<String>,
    /// The `Message-ID` header.
    pub message_id: Option<String>,
    /// Whether tags were there at all.
    pub has_tags: bool,
}

/// One page of the list, newest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// Its mails that have a usable id; without tags, and perhaps without a time.
    pub mails: Vec<ProviderRecord>,
    /// Items that have no usable id or no time that can be read.
    pub unreadable: usize,
    /// Whether the provider says that older ones follow.
    pub has_more: bool,
}

/// Whether a provider's record is that of our mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IsOurs {
    /// Its tags, or without any of ours its Message-ID, name the row and its environment.
    Yes,
    /// They name something else.
    No,
    /// It has none that we could compare.
    CannotSay,
}

impl ProviderRecord {
    /// Whether this mail, read whole, is that of the row `outbox_id` of `environment`. Where it has a tag of ours, the
    /// tags alone decide; without one, its Message-ID does. Recipient and subject prove nothing: a neighbour may have
    /// both. Of an item of a list nothing can be said in this way, because a list has no tags.
    pub fn is_of(&self, outbox_id: &str, environment: &str) -> IsOurs {
        let named =
            |tag: &Option<String>, wanted: &str| tag.as_deref().and_then(restore).is_some_and(|is| is == wanted);
        let is_tagged = self.outbox_id.is_some() || self.environment.is_some();
        let is_ours = if is_tagged {
            named(&self.outbox_id, outbox_id) && named(&self.environment, environment)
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

    /// Whether the Message-ID names the mail and its environment. In a list that is only a reason to read the record in
    /// full: anybody who got the mail, or a copy of the database, could write the same header.
    pub fn is_named(&self, outbox_id: &str, environment: &str) -> bool {
        self.message_id.as_deref().and_then(message_id_names) == Some((outbox_id, environment))
    }

    /// Whether recipient and subject are those of a request.
    pub fn looks_like(&self, to: &str, subject: &str) -> bool {
        let person = |text: &str| address::parse(text).map_or_else(|_| text.to_owned(), |parsed| parsed.hash_input());
        let wanted = person(to);
        self.subject.as_deref().map(str::trim) == Some(subject.trim())
            && self.to.iter().any(|recipient| person(recipient) == wanted)
    }
}
