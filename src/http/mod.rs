//! HTTP building blocks that all endpoints share: request and response types, authentication and paging.

pub(crate) mod auth;
pub(crate) mod lists;
pub(crate) mod message;
pub(crate) mod responses;

pub use message::{RawBody, Request, Response};
