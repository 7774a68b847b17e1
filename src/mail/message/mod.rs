//! What a mail says, and to whom.

pub mod address;
pub mod attachment;
pub mod content;
pub(crate) mod fields;
pub mod headers;
pub(crate) mod invisible;
pub mod letter;
pub mod tags;
pub mod unsubscribe;
