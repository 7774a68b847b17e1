//! The one list of what needs a person. `/health`, the alarms, `causes` and the overview all show it. It does no IO.
//!
//! Trouble is found in three steps.
//!
//! **1. Blame.** `provider::blame` has stored whom each refusal blames: the address, the set-up, or it is unclear. An
//! outage or a limit blames nobody. Greylisting, a full mailbox and a mistyped domain are the address's fault.
//!
//! **2. Rules.** SQL reads plain [`Facts`], and each rule turns them into *findings*. No rule knows of another.
//!
//! - A *pause* (`pauses.rs`) that needs a person is `sending_paused` at once: a wrong key, an unverified `MAIL_FROM`, a
//!   used-up quota, or refusals in a row for three people that are unclear or blame the set-up. It lasts until that
//!   provider accepts a mail, or it is lifted. With a fallback, such a pause and an outage of 100 seconds are
//!   `provider_down` instead. An operator's pause is not posted, and is no stop.
//! - A *stall* (`stall.rs`) begins when mails have failed for 100 seconds, and none like them was accepted. It takes
//!   more people the more likely they are to blame. It ends with such an accepted mail, and never by silence. Its alarm
//!   then goes on while any of its mails still waits, and stands for those.
//!
//!   | What the mails met | People | Mails like them | Code |
//!   |---|---|---|---|
//!   | An error or no response, and they still wait | 1 | the provider's | `provider_fails` |
//!   | An error that has ended them, or a rate limit | 2 | the provider's | `provider_fails` |
//!   | A sandbox's refusal | 1 | the provider's | `mails_failing` |
//!   | A refusal that blames the address | 6 | the provider's | `mails_failing` |
//!   | Any other refusal for now | 3 | the provider's | `mails_failing` |
//!   | Any other refusal for good | 3 | the family's | `mails_failing` |
//!   | The refusal of their own `from` | 1 | that sender's | `sender_refused` |
//!   | Sealpost's refusal for the set-up, such as a missing family | 2, or one twice | the app's in that family | `requests_refused` |
//!   | Sealpost's refusal of anything else but a mistyped `to` | 6 | the app's in that family | `requests_refused` |
//!
//! - One *late* mail (`late.rs`) is `rows_late`: it has not left ten minutes after it was due, even while others flow.
//!   A bulk mail is late only if its *mailing has stopped*: the mail was put off in its turn, and its family has sent
//!   nothing for ten minutes. A row of an app's outbox counts from its commit. If it is late when it comes, that is
//!   `hand_over_late` for a day, unless it has expired or was refused before, and it gets ten new minutes.
//! - *Lost* mails (`lost.rs`) have expired (`mails_expired`) or failed (`mails_failing`), or Sealpost has refused them
//!   as rows of an outbox or for the set-up (`requests_refused`). An urgent mail that is still unknown when it is late is
//!   lost too (`outcomes_unknown`). Within a day, it takes one urgent mail, mails to three people, or ten mails. A
//!   family that sends 500 mails a day may lose 1 % of them. A loss is posted 100 seconds after it. Its alarm lasts for a
//!   day, that of rows for a week, or until all the mails have been sent again.
//! - Accepted mail may not *arrive* (`arrival.rs`). Three people suffice where the cause is ours: their mails have
//!   bounced (`mails_bounced`) or are put off for ten minutes (`mails_deferred`) and the set-up is blamed, or a provider
//!   that used to report has no result for them (`results_missing`). Colleagues mostly count as one person, and a large
//!   family has its 1 % here too.
//! - Whatever the cause, it is `not_arriving` if too many of the latest mails of an app, a family or a domain are missing
//!   (`results.rs`). Neither rule is a stop, or fails `/health`.
//! - An app's *sweep* (`sweeps.rs`) is `sweep_stopped` if its reports have stopped or have never begun, or if its
//!   table's mark shuts it out.
//! - `counts.rs` has the rest, such as one dead letter, one unknown mail that needs a decision, or a stuck queue.
//!   `recipient_limit` takes twelve stopped mails or three people within an hour.
//!
//! A late or lost mail has only these excuses: its address is to blame; another mail has taken its place; quiet hours;
//! a bulk mail's turn; a dismissal; and a person's own act. An operator's pause, a hold or an app's daily limit is such
//! an act, and lets a mail wait. But an urgent mail under a pause or a hold is late, and a mail that expires under any
//! of them is lost, like the rest of a mailing that its deadline cuts off.
//!
//! **3. Posts.** A pause, a stall and a failing queue are *stops*. While one is posted, the lesser troubles of its mails
//! are listed and not posted (`incident.rs`): their lateness, their loss, and a stall under a pause. The post of its
//! end counts what was lost, and those losses are not posted afterwards. The mails that it has delayed get ten more
//! minutes. Dead letters and unknown mails that need a decision are always posted. The rule about results posts only
//! the mails that no other alarm has spoken of (`told.rs`). `alarm.rs` groups the posts of each code.
//! An operator can dismiss the alarm of a stall or a loss, which ends it. Without `ALARM_URL`, whatever would be posted
//! fails `/health` for 15 minutes.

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
    Acceptance, AppLimit, Count, DayRates, Facts, Fate, LateHandOver, RecipientLimit, RefusalKind, Rules, SAMPLE_MAILS,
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
