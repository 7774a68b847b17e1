//! Recording what is owed, once.

mod identities;
pub mod known;
pub mod record;
pub mod revisions;
mod send_secrets;
pub mod statuses;
