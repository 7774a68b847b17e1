//! What an endpoint hands to a provider to have an event checked, and what it gets back.

use crate::mail::codes::RefusalCode;
use crate::mail::message::address::Address;

/// An HTTP request that claims to be an event of a provider.
#[derive(Clone, Copy, Debug)]
pub struct Webhook<'a> {
    /// Its headers, with names in lower case.
    pub headers: &'a [(&'a str, &'a str)],
    /// Its body, byte for byte as it came.
    pub body: &'a [u8],
}

/// Proof that the provider sent an event: only code in `provider` can make one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verified<'a> {
    pub(super) event_id: &'a str,
}

impl<'a> Verified<'a> {
    /// The event's id, which is the same for every repetition and replay of it.
    pub const fn event_id(self) -> &'a str {
        self.event_id
    }
}

/// Why a webhook is refused, as its sender is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WebhookRefusal {
    /// The code of the answer.
    pub code: RefusalCode,
    /// The text of the answer.
    pub detail: &'static str,
}

/// An event that no Sealpost has labelled. It has no `Debug`, because it is personal data.
pub struct ForeignEvent {
    /// Its type, in the provider's word.
    pub event_type: String,
    /// Where it is about a mail that was sent: the provider's id of it, a recipient and the subject.
    pub mail: Option<(String, Address, String)>,
}
