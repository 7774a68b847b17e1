//! The provider model: answers like Resend, keeps its key rule, and can be told to fail.
//!
//! Two halves. The rules are pure: no IO, no clock, no randomness of their own, so a simulation runs the very code
//! that the server runs.
//!
//! - [`model`]: a send in two steps, arrival and acceptance; [`call`] is what goes in and comes out; [`access`],
//!   [`rate`], [`keys`], [`mail`] and [`list`] are its rules, [`ledger`] its memory, [`read`] the reading back.
//! - [`fault`]: the rules by which a test makes it fail; [`kind`]: the ways to fail; [`effect`]: what each does to an
//!   answer.
//! - [`webhook`]: delivery news and their signature; [`courier`]: which follow a mail by themselves, and their tries.
//! - [`response`]: answers and error bodies; [`binding`]: the same as Cloudflare Email Service.
//!
//! The other half is the server, [`serve`]: Resend's endpoints, the endpoints under `/_/` that only a model has, the mails for
//! the inbox ([`Feed`]), and connections that can be closed without a response.

pub mod access;
mod attachment;
pub mod binding;
pub mod call;
mod control;
pub mod courier;
pub mod cut;
mod deliver;
pub mod effect;
pub mod fault;
mod feed;
mod http;
pub mod keys;
pub mod kind;
pub mod ledger;
pub mod list;
pub mod mail;
pub mod model;
mod platform;
mod postman;
pub mod rate;
pub mod read;
pub mod response;
mod shared;
pub mod webhook;
#[cfg(not(target_arch = "wasm32"))]
mod wire;

pub use feed::Feed;
#[cfg(not(target_arch = "wasm32"))]
pub use http::serve;
pub use http::server;
#[cfg(target_arch = "wasm32")]
pub use platform::{sleep, wall_ms};
pub use shared::{Options, Webhook};
