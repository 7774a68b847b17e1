//! The operators' API: everything that people can inspect or change in a running Sealpost, plus `/health` and
//! `/metrics`.
//!
//! Each action is an *operation*. `catalogue` lists them all, `run` executes one for the HTTP API, the dashboard or
//! `/mcp`, and most other modules hold the handlers. `wording` says in words what the responses mean.

pub(crate) mod alarms;
mod audience;
pub(crate) mod audit;
mod bounce_span;
pub(crate) mod cancel;
pub mod catalogue;
pub(crate) mod causes;
pub mod confirm;
pub(crate) mod dead_letters;
mod dry_run;
pub(crate) mod explain;
pub(crate) mod failure;
pub(crate) mod file;
pub(crate) mod find;
pub(crate) mod forget;
pub(crate) mod handler;
pub(crate) mod health;
pub(crate) mod mail_record;
pub(crate) mod mails;
pub(crate) mod message;
pub(crate) mod metrics;
pub(crate) mod pauses;
pub(crate) mod plan_limit;
mod purge;
pub(crate) mod quarantine;
mod quarantined_body;
pub(crate) mod queues;
pub(crate) mod rates;
pub(crate) mod reconciliation;
pub(crate) mod replays;
mod retry_bounced;
pub(crate) mod retry_dead;
pub(crate) mod reveal;
pub(crate) mod run;
pub(crate) mod search;
mod search_keys;
pub(crate) mod send_again;
mod sendable;
pub(crate) mod suppressions;
mod tick;
pub(crate) mod timeline;
pub(crate) mod tokens;
pub(crate) mod troubles;
mod try_now;
pub(crate) mod unknown;
pub(crate) mod webhook;
pub mod wording;

pub use tokens::parse_settings;
