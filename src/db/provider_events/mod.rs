//! Database access for establishing what happened to mails at the provider: its events (delivered, bounced and so on),
//! mails with an unknown outcome, and the daily consistency check.

pub mod ambiguous;
pub mod differences;
pub mod events;
pub mod look_up;
pub mod reconciliations;
pub mod unknown;
