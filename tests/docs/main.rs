//! Checks that the manual agrees with the code: its lists are complete, its links work, and its generated parts are up
//! to date.
//!
//! With `SEALPOST_RENEW=1`, these tests rewrite the generated files before they compare them.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test stops where something is not as expected, in its helpers too"
)]

mod client;
mod codes;
mod commands;
mod families;
mod links;
mod lists;
mod openapi;
mod states;
mod text;
