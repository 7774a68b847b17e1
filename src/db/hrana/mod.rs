//! The client for Hrana, Turso's protocol for SQL over HTTP (`POST /v3/pipeline`, JSON). Each transaction is one
//! request.
//!
//! Written against the protocol (libSQL's HRANA_3_SPEC, Turso's "SQL over HTTP" document) and the behaviour of
//! real servers where those differ from it.

mod client;
mod request;
mod response;

pub use client::{Exchange, Hrana, Pipeline, Repeating, Reply, Transport, TransportError};
pub use request::transaction_request;
pub use response::{LeakedStream, TransactionResult, WireError, read_response};
