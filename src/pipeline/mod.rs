//! The stages that a mail passes: `intake` records it, `publish` puts its id into the queue, `consume` sends it, and
//! `provider_events` records its delivery or bounce. `app_events` notifies the app. `relay` runs each minute and queues
//! scheduled mails, retries, and mails that a crash left behind.
//!
//! Outside a mail's content, recipients are stored only as hashes (`intake/rows.rs`): the first in the mail's row, and
//! all of them in `outbox_recipients` if there are several. The hashes are used to check suppressions (`mail::facts`),
//! to rate-limit domains (`consume/slots.rs`), to find an event's recipient, and to erase a person's data (`forget`).

pub(crate) mod admission;
pub mod advice;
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
pub(crate) mod troubles;
pub(crate) mod unreadable;
pub(crate) mod view;
