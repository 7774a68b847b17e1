//! The HTTP API: the router, and the handlers of all routes that are no operations.

pub(crate) mod bodies;
pub(crate) mod confirm;
pub(crate) mod dashboard;
mod emails;
mod endpoints;
mod events;
pub(crate) mod flows;
pub(crate) mod form_pages;
pub(crate) mod form_users;
pub(crate) mod forms;
pub(crate) mod health;
pub(crate) mod letters;
pub(crate) mod mcp;
mod operations;
pub(crate) mod page;
pub(crate) mod receipts;
pub(crate) mod replays;
pub(crate) mod resubscribe;
pub(crate) mod routes;
#[cfg(feature = "schemas")]
pub mod schemas;
pub(crate) mod unsubscribe;
mod unsubscribe_page;
mod uploads;

pub use bodies::{Body, BodyReader};
pub use confirm::confirmed_part;
pub use endpoints::{Access, ROUTES, Route};
pub use routes::{BODY_BYTES_MAX, answer, not_configured};
pub use uploads::with_body;
