//! A mail's way, one file a step: accepted, published to the queue, delivered, heard of; and what brings on whatever was left.

pub(crate) mod admission;
pub mod alarms;
pub mod consume;
pub mod dead_letter;
pub(crate) mod hours;
pub mod intake;
pub mod letterbox;
pub mod publish;
pub mod receipts;
pub mod reconcile;
pub mod relay;
pub(crate) mod unreadable;
