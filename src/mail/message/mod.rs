//! What a mail says, and to whom.

pub mod address;
pub mod attachment;
pub mod content;
pub(crate) mod fields;
pub mod head;
pub mod headers;
pub(crate) mod invisible;
pub mod locale;
pub mod ready_content;
pub mod reason;
pub mod recipients;
pub mod redirect;
pub mod secrets;
mod stored;
pub mod tags;
pub mod unsubscribe;
