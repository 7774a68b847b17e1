//! The domain: mails, their states, and the rules that change them. It holds pure functions over values and does no IO.

pub mod alarm;
pub mod app_event;
pub mod attempt;
pub mod codes;
pub(crate) mod constants;
pub mod delivery;
pub mod envelope;
pub mod explain;
pub mod facts;
pub mod family;
pub mod id;
pub mod intent;
pub mod json;
mod meant;
pub mod message;
pub(crate) mod money;
pub mod next_step;
pub(crate) mod order;
pub mod problem;
pub mod proof;
pub mod providers;
pub mod rates;
pub mod reach;
pub mod search;
pub mod state_changes;
pub mod status;
pub mod time;
