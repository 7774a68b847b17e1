//! The pipeline of a mail: `intake` records it, `publish` puts it into the queue, `consume` sends it, and `receipts`
//! records the provider's events. `app_events` tells the app. `relay` runs each minute and picks up whatever was left.
//!
//! `docs/glossary.md` explains the released words that the names here use.
//!
//! # The way of a mail's fields
//!
//! A new field of a mail has to pass these places:
//!
//! 1. `mail::intent` parses it into the `Letter` (`mail::message::letter`), which is stored as JSON. `mail::proof::keys`
//!    computes the fingerprint that tells a duplicate from a conflict. `api::emails` translates Resend's name for it, and
//!    `client/src/intent.ts` has its type.
//! 2. `consume/render.rs` copies it from the letter into a `Draft`, and `render::compose` into a `Message`.
//! 3. Each provider's `encode` writes it into the body, or its `cannot_carry` refuses it. Nothing outside `provider` reads
//!    that body.
//! 4. `view` shows it to apps and operators, without the secrets in it.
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
mod haste;
pub mod intake;
pub mod letterbox;
pub mod look_up;
pub mod publish;
pub(crate) mod quiet_hours;
pub mod receipts;
pub mod relay;
pub(crate) mod unreadable;
pub(crate) mod view;
