//! Tests the fake provider over a real socket: Resend's endpoints, network faults, and provider events.
//!
//! The model's logic has unit tests beside its code. Here the server runs in process on a free port, and a raw TCP
//! client checks exactly which bytes arrive.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test may fail loudly, in its helpers too"
)]

mod client;
mod endpoints;
mod faults;
mod listener;
mod message;
mod provider_events;
