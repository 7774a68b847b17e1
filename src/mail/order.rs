//! The order of an app's requests under one key, of which the last wins.

use core::time::Duration;

use super::time::Millis;

/// The lowest plausible time of an app's request (the year 2001). A lower one is in seconds, or missing.
pub const REQUESTED_AT_MIN: Millis = Millis::new(1_000_000_000_000);
/// An app's clock may be ahead by a wrong time zone. A time beyond that would outrank every later request.
const AHEAD_MAX: Duration = Duration::from_secs(86_400);

/// The highest whole number that reaches a Durable Object unchanged.
pub const NUMBER_MAX: i64 = (1 << 53) - 1;

/// When an app has committed a row, or made a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Order {
    /// By the app's clock.
    pub at: Millis,
    /// It decides within one millisecond, as the row's place in its table does.
    pub seq: i64,
}

impl Order {
    /// This order, or that of its arrival if its time cannot be true.
    #[must_use]
    pub fn plausible(self, now: Millis) -> Self {
        let is_plausible = (REQUESTED_AT_MIN..=now.plus(AHEAD_MAX)).contains(&self.at);
        Self {
            at: if is_plausible { self.at } else { now },
            seq: self.seq.clamp(-NUMBER_MAX, NUMBER_MAX),
        }
    }
}
