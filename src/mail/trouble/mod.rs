//! The one list of what needs a person. `/health`, the alarms, `causes` and the overview all show it. It does no IO.
//!
//! `docs/monitoring.md` states the rules. Trouble is found in three steps.
//!
//! 1. **Blame.** `provider::blame` has stored whom each refusal blames: the address, the set-up, or it is unclear.
//! 2. **Rules.** SQL reads plain [`Facts`], and each rule turns them into *findings*. No rule knows of another. They are
//!    `pauses.rs`, `stall.rs`, `late.rs`, `lost.rs`, `arrival.rs`, `results.rs`, `sweeps.rs` and `counts.rs`.
//! 3. **Posts.** A pause, a stall and a failing queue are *stops*. While one is posted, the lesser troubles of its mails
//!    are listed and not posted (`incident.rs`). The rule about results posts only the mails that no other post has
//!    spoken of (`told.rs`). `alarm.rs` groups the posts of each code.

pub mod alarm;
pub mod arrival;
mod catalogue;
mod counts;
mod entry;
mod facts;
mod finding;
mod incident;
mod late;
mod lost;
mod pages;
mod pauses;
mod present;
pub mod results;
pub mod stall;
pub mod sweeps;
#[cfg(test)]
mod tests;
mod told;

use core::time::Duration;

pub use catalogue::Trouble;
pub use entry::{Entry, Health, Level, Post, Unit};
pub use facts::{
    Acceptance, AppLimit, DayRates, Facts, Fate, LateHandOver, RecipientLimit, RefusalKind, Rules, SAMPLE_MAILS,
    StoredPause, Unsent,
};
pub use finding::{Finding, Subject, the_app};
pub use incident::{Stop, judge};
pub use lost::BRIEF_MS;

/// A mail is *late* this long after it was due.
pub const LATE_MAX: Duration = Duration::from_secs(600);
const LATE_MS: i64 = LATE_MAX.as_secs().cast_signed() * 1_000;
/// For how long mails must fail before that is posted. With a tick each minute, the alarm comes within three, even if
/// the first call and the tick's probe hang.
pub const STALL_MS: i64 = 100_000;

/// Returns the link to a mail in the dashboard, or only its path without `PUBLIC_URL`. Alarms link there instead of
/// including the provider's response, which may quote the mail.
pub fn mail_page(public_url: Option<&str>, id: &str) -> String {
    format!("{}/dashboard/mail/{id}", public_url.unwrap_or_default())
}
