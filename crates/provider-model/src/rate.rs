//! The fake provider's rate limit: a number of requests per one-second window, for the whole account.

use super::response::{ErrorName, Refusal, Reply};
use sealpost::mail::time::Millis;

/// The window of Resend's policy header (`5;w=1`), in milliseconds.
const WINDOW_MS: i64 = 1_000;
/// The time until the next window, rounded up to whole seconds.
const RESET_S: u32 = 1;

/// A fixed window that opens with the first request after the last one closed.
pub struct Rate {
    per_second: u32,
    opened: Millis,
    used: u32,
}

/// The rate limit's decision about one request, and the values for its `ratelimit-*` headers.
#[derive(Clone, Copy, Debug)]
pub struct RateDecision {
    /// Whether the request may go on.
    pub allowed: bool,
    limit: u32,
    remaining: u32,
}

impl Rate {
    /// A limit in requests a second; 0 switches it off.
    pub const fn new(per_second: u32) -> Self {
        Self {
            per_second,
            opened: Millis::new(i64::MIN),
            used: 0,
        }
    }

    /// Counts one request. Refused requests do not use up the window.
    pub fn count_request(&mut self, now: Millis) -> RateDecision {
        let age = now.get().saturating_sub(self.opened.get());
        // A negative age means that the clock was moved back.
        if !(0..WINDOW_MS).contains(&age) {
            self.opened = now;
            self.used = 0;
        }
        let allowed = self.per_second == 0 || self.used < self.per_second;
        if allowed {
            self.used += 1;
        }
        RateDecision {
            allowed,
            limit: self.per_second,
            remaining: self.per_second.saturating_sub(self.used),
        }
    }
}

impl RateDecision {
    /// Adds the `ratelimit-*` headers, unless the limit is off.
    #[must_use]
    pub fn add_rate_headers(self, reply: Reply) -> Reply {
        if self.limit == 0 {
            return reply;
        }
        reply
            .with_header("ratelimit-limit", self.limit)
            .with_header("ratelimit-remaining", self.remaining)
            .with_header("ratelimit-reset", RESET_S)
            .with_header("ratelimit-policy", format!("{};w=1", self.limit))
    }

    /// The 429 of this request, with `retry-after` in seconds.
    pub fn refusal(self) -> Reply {
        rate_limit_exceeded(self.limit)
            .reply()
            .with_header("retry-after", RESET_S)
    }
}

/// 429 `rate_limit_exceeded`, as Resend words it.
pub fn rate_limit_exceeded(limit: u32) -> Refusal {
    Refusal::new(
        429,
        ErrorName::RateLimitExceeded,
        format!("Too many requests. You can only make {limit} requests per second."),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allowed(rate: &mut Rate, now_ms: i64) -> bool {
        rate.count_request(Millis::new(now_ms)).allowed
    }

    #[test]
    fn the_window_refuses_beyond_the_limit_and_opens_again_after_a_second() {
        let mut rate = Rate::new(2);
        assert!(allowed(&mut rate, 500));
        assert!(allowed(&mut rate, 900));
        assert!(!allowed(&mut rate, 1_499));
        assert!(allowed(&mut rate, 1_500));
    }

    #[test]
    fn headers_report_the_remaining_requests() {
        let mut rate = Rate::new(2);
        rate.count_request(Millis::new(0));
        let marked = rate.count_request(Millis::new(10)).add_rate_headers(Reply::empty(200));
        assert_eq!(marked.header("ratelimit-limit"), Some("2"));
        assert_eq!(marked.header("ratelimit-remaining"), Some("0"));
        assert_eq!(marked.header("ratelimit-reset"), Some("1"));
        assert_eq!(marked.header("ratelimit-policy"), Some("2;w=1"));
        let refused = rate.count_request(Millis::new(20)).refusal();
        assert_eq!((refused.status, refused.header("retry-after")), (429, Some("1")));
    }

    #[test]
    fn zero_switches_it_off_and_a_clock_moved_back_opens_a_window() {
        let mut off = Rate::new(0);
        assert!((0..1_000).all(|_| allowed(&mut off, 0)));
        assert!(
            off.count_request(Millis::new(0))
                .add_rate_headers(Reply::empty(200))
                .headers
                .is_empty()
        );
        let mut rate = Rate::new(1);
        assert!(allowed(&mut rate, 10_000));
        assert!(allowed(&mut rate, 5_000));
    }
}
