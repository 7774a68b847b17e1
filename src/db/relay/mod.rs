//! What waits for the queue, and what each tick of the schedule does.

pub mod kept_back;
pub mod prune;
pub mod tick;
