//! Requests and answers as plain values, and authentication.

pub(crate) mod auth;
pub(crate) mod lists;
pub(crate) mod message;
pub(crate) mod responses;

pub use message::{RawBody, Request, Response};
