//! Sealpost: a mail outbox for apps on Cloudflare.
//!
//! The modules, each of which may use those above it and none below:
//!
//! - [`mail`]: what a mail is, and what may become of it. Pure: no IO, no clock, no settings.
//! - [`ports`]: what the program asks of the world: database, queue, provider, clock, time zones, randomness.
//! - [`render`]: templates, and how they and a letter become a message.
//! - [`provider`]: the providers: how their requests, answers and events look.
//! - [`config`]: the settings, read and checked as a whole.
//! - [`db`]: every SQL statement, one named function for each question.
//! - [`pipeline`]: a mail's way, one file a step.
//! - [`flows`]: ready-made endpoints that store a record together with its mails.
//! - [`http`]: requests and answers as plain values, and who may ask.
//! - [`operate`]: what operators read and change.
//! - `dashboard`: the operations as pages.
//! - [`api`]: the routes, `/mcp`, forms.
//! - `intl`: the runtime's formats for numbers and times, in Wasm alone.
//!
//! The three handlers, and all that knows Cloudflare's platform, are in `crates/worker`.

// A panic takes the whole instance with it, so no module may allow itself one.
#![cfg_attr(
    not(test),
    forbid(
        clippy::unwrap_used,
        clippy::expect_used,
        clippy::panic,
        clippy::indexing_slicing,
        clippy::string_slice,
        clippy::todo,
        clippy::wildcard_enum_match_arm
    )
)]

pub mod api;
pub mod config;
mod dashboard;
pub mod db;
pub mod flows;
pub mod http;
#[cfg(target_arch = "wasm32")]
pub mod intl;
pub mod mail;
pub mod operate;
pub mod pipeline;
pub mod ports;
pub mod provider;
pub mod render;
