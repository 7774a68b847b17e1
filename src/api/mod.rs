//! The HTTP API: the router (`routes`), the table of routes (`endpoints`), and the handlers that apps, recipients and
//! providers call. The handlers of the operators' operations, such as `cancel`, are in `crate::operate`.

mod backup;
mod bodies;
mod emails;
mod endpoints;
mod events;
mod flows;
mod form_abuse;
mod form_pages;
mod forms;
mod intents;
mod keys;
mod letterbox;
mod mcp;
mod outbox;
mod provider_events;
mod refusals;
mod refused_field;
mod replays;
mod resubscribe;
mod routes;
#[cfg(feature = "schemas")]
pub mod schemas;
mod table_mark;
mod unsubscribe;
mod unsubscribe_page;
mod uploads;

pub use backup::{authorise_file_transfer, secret_proof};
pub use bodies::{Body, BodyReader};
pub use endpoints::{Access, ROUTES, Route};
pub use routes::{in_doubt, not_configured, respond};
pub use uploads::with_body;
