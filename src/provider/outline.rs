//! What a provider has to know of a mail to tell whether it can carry it.

use crate::mail::message::attachment::Attachment;
use crate::mail::message::head::Head;

/// The parts of a mail for which providers have different limits. Each has passed the rules that hold for all providers.
#[derive(Clone, Copy)]
pub struct Outline<'a> {
    /// The caller's own head.
    pub head: &'a Head,
    /// Whether the two headers of our unsubscribe link come on top.
    pub has_unsubscribe_link: bool,
    /// The number of reply addresses, which may be the family's.
    pub reply_addresses: usize,
    /// The HTML part and the plain part; `None` where a template has not been rendered yet.
    pub parts: Option<[&'a str; 2]>,
    /// Its files.
    pub attachments: &'a [Attachment],
}
