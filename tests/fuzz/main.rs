//! Property tests that feed malformed input to every parser of external data.
//!
//! Random text would fail a parser's first check. So most inputs are valid documents with a few mutations, such as a
//! wrong type, a huge number, a duplicate name or a truncation. For any input:
//!
//! - nothing panics, and stored data and responses stay within their limits;
//! - an accepted value is unchanged after it is serialised and parsed again;
//! - an error echoes nothing of the input, except field names in a field's path;
//! - a response of the provider or the database counts as a success only if it proves one.
//!
//! The number of cases is proptest's own setting, `PROPTEST_CASES`.
#![allow(
    unreachable_pub,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test stops where something is not as expected, in its helpers too"
)]

mod document;
mod hostile;

mod address;
mod contents;
mod endpoints;
mod envelope;
mod generator_coverage;
mod hrana;
mod intents;
mod operators;
mod quarantine;
mod replays;
mod responses;
mod settings;
mod templates;
mod times;
mod webhooks;
mod world;
