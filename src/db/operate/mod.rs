//! The database transactions behind the operators' API, whose handlers are in `src/operate/`.

pub mod cancel;
pub mod dead_letters;
pub mod export;
pub mod forget;
pub mod inspect;
pub mod lift_bounces;
pub mod mails;
pub mod message;
pub mod once;
pub mod operator_log;
pub mod pauses;
pub mod purge;
pub mod quarantine;
pub mod search;
pub mod send_again;
pub mod suppressions;
pub mod try_now;
