//! What a provider has to know of a mail to tell whether it can carry it.

use crate::mail::codes::FieldCode;
use crate::mail::message::attachment::Attachment;
use crate::mail::message::head::Head;
use crate::mail::problem::{Fault, FieldError, Pointer};

const NO_PATH: Fault = Fault::new(
    FieldCode::NotCarried,
    "Send the file itself as content: the provider of this family fetches none.",
);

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

impl Outline<'_> {
    /// The error for its first file that is given by an address, for a provider that fetches none.
    pub(super) fn file_to_fetch(&self) -> Option<FieldError> {
        let index = self.attachments.iter().position(|file| file.content.url().is_some())?;
        Some(NO_PATH.at(&Pointer::default().field("attachments").index(index).field("path")))
    }
}
