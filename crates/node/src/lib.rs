//! The Rust code that the Node.js tools use, compiled to Wasm. It is the same code that the Worker runs, without the Worker.
#![cfg(target_arch = "wasm32")]

mod command;
#[cfg(feature = "testing")]
mod memory;
mod project;
mod provider;
mod settings;
