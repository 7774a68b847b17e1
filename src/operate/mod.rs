//! What operators read and change.

pub(crate) mod cancel;
pub mod catalogue;
pub(crate) mod causes;
pub(crate) mod dead_letters;
pub(crate) mod dry_run;
pub(crate) mod explain;
pub(crate) mod failure;
pub(crate) mod forget;
pub(crate) mod handler;
pub(crate) mod mails;
pub(crate) mod metrics;
pub(crate) mod pauses;
pub(crate) mod purge;
pub(crate) mod queues;
pub(crate) mod replays;
pub(crate) mod reveal;
pub(crate) mod story;
pub(crate) mod suppressions;
pub(crate) mod try_now;
pub(crate) mod unknown;
pub(crate) mod unreadable;
pub(crate) mod watch;
pub(crate) mod webhook;
