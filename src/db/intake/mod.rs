//! The intake: it records each intent once.

mod identities;
pub mod known;
pub mod origin;
pub mod record;
pub mod revisions;
mod send_secrets;
pub mod statuses;
