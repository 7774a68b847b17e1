//! What each tick of the relay writes after publishing.

pub mod delete;
pub mod kept_back;
pub mod objects;
pub mod prune;
pub mod tick;
