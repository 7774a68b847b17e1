//! Recording what is owed, once.

mod identities;
pub mod intake;
pub mod known;
pub mod revisions;
pub(in crate::db) mod send_secrets;
pub mod statuses;
pub(in crate::db) mod tallies;
