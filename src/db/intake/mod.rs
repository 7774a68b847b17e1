//! The intake: it records each intent once.

pub mod former;
mod identities;
pub mod known;
pub mod limit;
pub mod origin;
pub mod record;
pub mod request;
pub mod revisions;
mod send_secrets;
pub mod statuses;
