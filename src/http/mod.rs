//! Requests and answers as plain values, and authentication.

pub(crate) mod answers;
pub(crate) mod auth;
pub(crate) mod lists;
pub(crate) mod message;

pub use message::{Content, Request, Response};
