//! What was heard of mails afterwards, and what nobody knows.

pub mod differences;
pub mod events;
pub mod look_up;
pub mod reconciliations;
pub mod unknown;
