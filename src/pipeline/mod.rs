//! The pipeline of a mail: `intake` records it, `publish` puts it into the queue, `consume` sends it, and `receipts`
//! records the provider's events. `app_events` tells the app. `relay` runs each minute and picks up whatever was left.
//!
//! `docs/glossary.md` explains the released words that the names here use.
//!
//! Outside the letter, recipients are known only by hashes (`intake/rows.rs`): the first in the mail's row, and all of them
//! in `outbox_recipients` if there are several. These hashes decide about suppressions (`mail::facts`), the pace of
//! domains (`consume/slots.rs`), the recipient of an event (`receipts`), and what `forget` erases.

pub(crate) mod admission;
pub mod after_intake;
pub mod alarms;
pub mod app_events;
pub mod consume;
pub mod dead_letter;
pub(crate) mod files;
mod inline_send;
pub mod intake;
pub mod letterbox;
pub mod look_up;
pub mod provider_events;
pub mod publish;
pub(crate) mod quiet_hours;
pub mod relay;
pub mod replay;
pub(crate) mod unreadable;
pub(crate) mod view;
