//! Every SQL statement of the Worker, behind named functions.
//!
//! A function is one transaction and one round trip, unless its comment says otherwise. If statements may run twice
//! because an answer was lost, the function's comment says why that is harmless.

#[macro_use]
mod query;

pub use lists::LIST_BYTES_MAX;
pub use query::statement_text;

pub mod app_events;
pub mod backup;
pub mod consume;
pub mod daily;
pub mod emails;
pub mod extras;
pub mod facts;
pub mod guard;
pub mod hrana;
pub mod intake;
mod lists;
pub mod migrations;
pub mod operate;
pub mod passed;
pub mod publish;
pub mod receipts;
pub mod relay;
pub mod row;
mod shared;
pub mod stored_mail;
mod transaction;
mod waits;
pub mod watch;
