//! Renders templates, and composes letters into messages.

#[cfg(test)]
mod build_tests;
pub mod callables;
mod context;
mod data;
mod engine;
mod error;
pub mod filters;
mod formats;
mod jinja;
#[cfg(test)]
mod language_tests;
mod marks;
pub mod message;
mod plain_text;
pub mod template;

pub use context::Context;
pub use message::{Draft, DraftBody, Message, Sender, compose};
pub use template::RenderError;
