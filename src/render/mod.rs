//! Renders templates, and composes letters into messages.

mod error;
pub mod filters;
pub mod message;
mod printed;
mod source;
pub mod template;
mod tree;
pub(crate) mod types;

pub use message::{Draft, DraftBody, Message, Sender, check_data, compose};
pub use template::RenderError;
