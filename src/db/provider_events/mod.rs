//! The provider's events, unknown outcomes, and the daily reconciliation.

pub mod differences;
pub mod events;
pub mod look_up;
pub mod reconciliations;
pub mod unknown;
