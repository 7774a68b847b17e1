//! Every SQL statement of the Worker, behind named functions.
//!
//! A function is one transaction and one round trip, unless its comment says otherwise. If statements may run twice
//! because a response was lost, the function's comment says why that is harmless.

#[macro_use]
mod query;

pub use lists::LIST_BYTES_MAX;
pub use query::statement_text;

pub mod app_events;
pub mod backup;
pub mod consume;
pub mod daily;
pub mod emails;
pub mod facts;
pub mod flows;
pub mod furthest_results;
pub mod guard;
pub mod hrana;
pub mod intake;
pub mod letterbox;
mod lists;
pub mod migrations;
pub mod monitoring;
pub mod operate;
pub mod provider_events;
pub mod proxy_rate_limit;
pub mod publish;
pub mod quota;
pub mod relay;
pub mod replays;
pub mod resubscribe;
pub mod row;
mod shared;
mod splice;
pub mod stored_mail;
pub mod taken_names;
mod transaction;
pub mod unsubscribe;
mod waits;
