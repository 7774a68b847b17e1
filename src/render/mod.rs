//! Renders templates, and turns a mail's stored content into the provider-independent message that a provider then
//! encodes.

mod blame;
pub mod callables;
mod context;
mod data;
mod engine;
mod error;
pub mod filters;
mod formats;
pub mod inline;
mod jinja;
mod marks;
pub mod message;
mod plain_text;
mod refusal;
pub mod template;
mod times;
mod trace;
pub(crate) mod unsubscribe_placeholder;
mod written_time;

pub use context::{Context, Parts};
pub use message::{Draft, Message, Sender, compose};
pub use template::RenderError;

#[cfg(test)]
mod tests;
