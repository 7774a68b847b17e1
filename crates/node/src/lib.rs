//! Exposes Rust code to the Node.js tools as Wasm: the `sealpost` command, the template compiler, settings validation,
//! the reader of bounces, the editor of wrangler.toml, the mock provider, and the in-memory Sealpost of
//! `sealpost/testing`. The tools thus apply the same rules as the Worker.
#![cfg(target_arch = "wasm32")]
#![allow(unreachable_pub, reason = "an export to JavaScript has to be public")]

mod command;
#[cfg(feature = "testing")]
mod memory;
mod project;
mod provider;
mod replies;
mod settings;
mod toml_file;
