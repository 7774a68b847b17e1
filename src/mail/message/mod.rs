//! The parts of a mail (addresses, headers, content, attachments and tags), with their validation and stored form.

pub mod address;
pub mod attachment;
pub mod content;
pub(crate) mod fields;
pub mod given_key;
pub mod head;
pub mod headers;
pub(crate) mod invisible;
pub mod locale;
pub(crate) mod normalise;
pub mod ready_content;
pub mod reason;
pub mod recipients;
pub mod redirect;
pub mod secrets;
mod stored;
pub mod tags;
pub mod unsubscribe;
