//! The provider model: a fake mail provider for tests and local development. It imitates Resend's API and Cloudflare's
//! email binding, and fails on request.
//!
//! The core has no IO, clock or randomness of its own, so in-process tests and the simulation run the same code as the
//! server:
//!
//! - [`model`] handles a send in two steps, arrival and acceptance. [`call`] has its input and output types.
//! - [`access`], [`rate`], [`keys`], [`mail`] and [`list`] check the API key, the rate limit, the idempotency key, a
//!   single mail and a batch. [`response`] builds the responses.
//! - [`ledger`] records requests and accepted mails, and [`read`] serves the mails through Resend's `GET` endpoints.
//! - [`fault`] has the rules with which a test injects failures, [`kind`] lists the failures, and [`effect`] applies
//!   them to a response.
//! - [`webhook`] builds and signs provider events, such as "delivered". [`courier`] schedules and retries them.
//! - [`binding`] translates between the formats of Cloudflare Email Service and Resend.
//!
//! The HTTP server, [`server`], wraps the core. It adds control endpoints under `/_/`, a [`Feed`] of accepted mails for
//! the local inbox, and connections that can be closed without a response.

pub mod access;
mod attachment;
pub mod binding;
pub mod call;
mod control;
pub mod courier;
pub mod cut;
mod deliver;
pub mod effect;
mod event_loop;
pub mod fault;
mod feed;
mod http;
mod json;
pub mod keys;
pub mod kind;
pub mod ledger;
pub mod list;
pub mod mail;
pub mod model;
mod platform;
pub mod rate;
pub mod read;
pub mod response;
mod shared;
pub mod webhook;

pub use feed::Feed;
pub use http::server;
#[cfg(target_arch = "wasm32")]
pub use platform::{sleep, wall_ms};
pub use shared::{Options, Webhook};
