//! The HTTP API: the router (`routes`), the table of routes (`endpoints`), and the handlers that apps, recipients and
//! providers call. The handlers of the operators' operations, such as `cancel`, are in `crate::operate`.

mod backup;
pub(crate) mod bodies;
mod emails;
mod endpoints;
mod events;
pub(crate) mod flows;
pub(crate) mod form_abuse;
pub(crate) mod form_pages;
pub(crate) mod forms;
pub(crate) mod letterbox;
pub(crate) mod mcp;
pub(crate) mod page;
pub(crate) mod provider_events;
mod refusals;
pub(crate) mod replays;
pub(crate) mod resubscribe;
pub(crate) mod routes;
#[cfg(feature = "schemas")]
pub mod schemas;
pub(crate) mod unsubscribe;
mod unsubscribe_page;
mod uploads;

pub use backup::{file_key, secret_proof};
pub use bodies::{Body, BodyReader};
pub use endpoints::{Access, ROUTES, Route};
pub use routes::{BODY_BYTES_MAX, not_configured, respond};
pub use uploads::with_body;
