//! From the claim of a mail to the outcome of its call.

pub mod change;
pub mod claim;
pub mod dead_letters;
pub mod mail_states;
pub mod open;
pub mod settle;
