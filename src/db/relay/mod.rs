//! The housekeeping transactions of the relay. Each run (a *tick*) first queues the due mails, and then uses these
//! modules to record its health, release held mails and remove old data.

pub mod allowance;
mod counts;
pub mod delete;
pub mod objects;
pub mod prune;
pub mod tick;
