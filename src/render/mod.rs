//! Renders templates, and composes letters into messages.

mod blame;
#[cfg(test)]
mod blame_tests;
#[cfg(test)]
mod build_tests;
pub mod callables;
mod context;
mod data;
mod engine;
mod error;
pub mod filters;
mod formats;
mod hidden;
mod jinja;
#[cfg(test)]
mod language_tests;
mod marks;
pub mod message;
mod plain_text;
#[cfg(test)]
mod plain_text_tests;
pub mod template;
mod times;
#[cfg(test)]
mod times_tests;
#[cfg(test)]
mod translation_tests;

pub use context::Context;
pub use message::{Draft, DraftBody, Message, Sender, compose};
pub use template::RenderError;
