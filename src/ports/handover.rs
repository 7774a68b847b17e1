//! The callbacks from the SMTP client to the queue consumer during a conversation with a mail server (a *dialogue*).
//!
//! There are two:
//!
//! - `retry_stage`. A server may accept some recipients and defer others, for example by greylisting. A recipient who
//!   is left out never gets the mail, so the client first retries for all of them. The stage tells it when to stop
//!   waiting and send to the accepted ones.
//! - `before_last_step`. The server cannot accept the mail before the last step, the dot that ends its text. The
//!   consumer records that moment (the *handover*), because a retry after a later crash could send the mail twice.

use core::time::Duration;

/// The number of deferrals that reaches [`RetryStage::SeveralAttempts`], which takes about a minute.
const SEVERAL_ATTEMPTS: u32 = 3;
/// The waits that reach [`RetryStage::PastGreylisting`] and [`RetryStage::LastChance`], in multiples of
/// `BACKOFF_BASE_MS`: by default 8 and 80 minutes.
const PAST_GREYLISTING_BACKOFFS: u32 = 48;
const LAST_CHANCE_BACKOFFS: u32 = 480;

/// How long a mail has been delayed because the server defers some of its recipients.
///
/// The stages ascend. `provider/smtp/recipients.rs` defines the stage from which each kind of recipient is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RetryStage {
    /// For fewer than three attempts.
    JustStarted,
    /// For at least three attempts.
    SeveralAttempts,
    /// For longer than most greylisting lasts, or up to the last attempt that the retry limit allows.
    PastGreylisting,
    /// For longer than a server's hourly sending limit lasts, or as long as the mail's deadline allows.
    LastChance,
}

impl RetryStage {
    /// Classifies a mail that was deferred `tries` times in a row over `time`, and has `left` until its deadline.
    pub fn of(tries: u32, time: Duration, left: Option<Duration>, is_last_try: bool, backoff_base: Duration) -> Self {
        // Back-offs double, so the next one is at most this long. The mail must not expire during it.
        let next_wait_max = time.saturating_mul(2).saturating_add(backoff_base);
        let would_expire = tries > 0 && left.is_some_and(|left| left <= next_wait_max);
        if would_expire || time >= backoff_base.saturating_mul(LAST_CHANCE_BACKOFFS) {
            Self::LastChance
        } else if is_last_try || time >= backoff_base.saturating_mul(PAST_GREYLISTING_BACKOFFS) {
            Self::PastGreylisting
        } else if tries >= SEVERAL_ATTEMPTS {
            Self::SeveralAttempts
        } else {
            Self::JustStarted
        }
    }
}

/// The consumer's side of one dialogue.
pub trait Handover {
    /// How long the mail has waited for all its recipients.
    fn retry_stage(&self) -> RetryStage;

    /// Records that the server may accept the mail from now on, and returns the timeout for its final reply.
    ///
    /// On `None`, the client must abort before the last step. The future has its own timeout, and must not be dropped
    /// early.
    async fn before_last_step(&self) -> Option<Duration>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_is_classified_by_attempts_duration_and_deadline() {
        // Times are in seconds, with a back-off base of 10 s.
        for (tries, time, left, is_last_try, wanted) in [
            (0, 0, Some(5), false, RetryStage::JustStarted),
            (2, 30, None, false, RetryStage::JustStarted),
            // After 70 s the next wait may be 2 * 70 + 10 = 150 s, so the deadline must be further away than that.
            (3, 70, Some(151), false, RetryStage::SeveralAttempts),
            (3, 70, Some(150), false, RetryStage::LastChance),
            (2, 30, None, true, RetryStage::PastGreylisting),
            (6, 480, None, false, RetryStage::PastGreylisting),
            (8, 4_800, None, false, RetryStage::LastChance),
        ] {
            let seconds = Duration::from_secs;
            let waited = RetryStage::of(tries, seconds(time), left.map(seconds), is_last_try, seconds(10));
            assert_eq!(waited, wanted, "{tries} {time} {left:?}");
        }
    }
}
