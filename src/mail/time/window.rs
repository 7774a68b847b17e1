//! The *provider window* is the time for which a provider remembers an idempotency key. Within it, a request that may
//! have been accepted, as after a timeout, can be retried without sending a second mail.

use core::time::Duration;

use crate::mail::time::Millis;

/// How long a provider remembers idempotency keys, and our safety margin.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ProviderWindow {
    /// How long the provider recognises a repeated key; zero if it has no idempotency keys.
    pub length: Duration,
    /// The end of the window that stays unused, because clocks differ and a call takes time.
    pub margin: Duration,
}

/// Whether a mail that may have been accepted may be repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repetition {
    /// A retry is safe until this time.
    OpenUntil(Millis),
    /// The provider may have forgotten the key, so a retry could send a second mail.
    Closed,
}

impl ProviderWindow {
    /// The length without the margin; zero if the margin is longer.
    pub fn usable(self) -> Duration {
        self.length.saturating_sub(self.margin)
    }

    /// Returns whether a retry is still safe. `anchor` is the earliest time at which the provider can have seen the
    /// key.
    pub fn repetition(self, anchor: Millis, now: Millis) -> Repetition {
        let end = anchor.plus(self.usable());
        if now < end {
            Repetition::OpenUntil(end)
        } else {
            Repetition::Closed
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOW: ProviderWindow = ProviderWindow {
        length: Duration::from_secs(24 * 3_600),
        margin: Duration::from_secs(3_600),
    };

    #[test]
    fn closes_one_margin_before_the_provider_forgets() {
        let anchor = Millis::new(1_000);
        let end = anchor.plus(Duration::from_secs(23 * 3_600));
        assert_eq!(
            WINDOW.repetition(anchor, end.minus(Duration::from_millis(1))),
            Repetition::OpenUntil(end)
        );
        assert_eq!(WINDOW.repetition(anchor, end), Repetition::Closed);
    }

    #[test]
    fn without_idempotency_keys_no_retry_is_safe() {
        let none = ProviderWindow {
            length: Duration::ZERO,
            margin: Duration::from_secs(3_600),
        };
        assert_eq!(none.repetition(Millis::new(5), Millis::new(5)), Repetition::Closed);
    }
}
