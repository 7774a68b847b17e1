//! Recording what is owed, once.

mod identities;
pub mod known;
pub mod record;
pub mod revisions;
pub(in crate::db) mod send_secrets;
pub mod statuses;
pub(in crate::db) mod tallies;
