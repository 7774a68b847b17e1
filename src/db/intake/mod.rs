//! The database side of accepting mail. These modules record an intent once, and recognise it by its key if the app
//! repeats it.

pub(in crate::db) mod changed;
pub mod changes;
pub mod former;
mod identities;
pub mod known;
pub mod limit;
mod need;
pub mod origin;
pub mod preview;
pub mod record;
pub mod request;
pub mod revisions;
pub mod send_secrets;
pub mod statuses;
