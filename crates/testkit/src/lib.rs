//! The shared harness of the native Rust tests. Start reading at `TestWorld`.
//!
//! It runs the Worker's code in one process, with a real database engine, a fake provider, an in-memory queue and a
//! clock that the test moves. Tests can inject failures into them.
// This crate has no tests of its own, and `cargo test --lib` would compile it a second time to find that out.
#![cfg(not(test))]
#![allow(
    missing_docs,
    unreachable_pub,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    clippy::new_without_default,
    clippy::len_without_is_empty,
    reason = "only tests use this crate, and a test stops where something is not as expected"
)]

mod account;
mod app;
mod campaign;
mod clock;
mod copies;
mod corruption;
mod crash;
pub mod engine;
mod file_store;
mod fixtures;
mod gate;
pub mod internals;
mod log;
mod mailer;
mod policy;
pub mod provider;
mod provider_events;
mod queue;
mod random;
mod requests;
mod settings;
mod shortcuts;
pub mod state_changes;
mod transport;
mod uploads;
mod world;
mod zones;

pub use app::Posted;
pub use campaign::{DOMAIN_PER_MINUTE, FAMILY_PER_MINUTE, PER_SECOND, most_within, run_campaign};
pub use clock::{DAY, HOUR, MINUTE, SECOND, START_MS, TestClock};
pub use copies::copy_rows;
pub use crash::crash_when;
pub use file_store::TestFileStore;
pub use fixtures::{
    calls_by_domain, config_without_family, file, pipeline_dead_letters, record_bulk_mails, report_intent,
    unknown_mail, unknown_mails, with_provider, world_with_sent_mail, world_without_quiet_hours,
};
pub use gate::TestGate;
pub use policy::{ONE_CALL_AT_A_TIME, policy_with, readable_policy};
pub use provider_events::{event, message_ids, post_event, post_provider_event, queue_provider_event};
pub use queue::queue_message_for;
pub use random::{Seeded, scramble};
pub use requests::{
    APP, Lifted, OPERATOR, all_pages, forget_address, id_of, lift_suppression, list_items, ok, one_intent,
    operator_get, operator_post, resolve, status_and_code,
};
pub use sealpost::api::respond;
pub use sealpost::config::Config;
pub use sealpost::http::Request;
pub use sealpost::http::Response;
pub use sealpost::mail::family::{Family, Mode};
pub use sealpost::mail::time::Millis;
pub use sealpost::pipeline::consume::AckOrRetry;
pub use sealpost::ports::CallResult;
pub use settings::{config_with, tokens_of, try_config};
pub use shortcuts::click_unsubscribe_link;
pub use transport::{CannedTransport, DatabaseFault, EngineTransport};
pub use uploads::Upload;
pub use world::{TestWorld, integer, notice_to, notice_with_key, state, text};
pub use zones::BundledZones;

// The system allocator is slower, especially with a large database.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
