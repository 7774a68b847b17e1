//! Exponential backoff with jitter, for the wait before a retry.

use core::time::Duration;

use az::SaturatingAs;

/// No wait between attempts is longer: a mail should leave within the hour after an outage ends.
pub const BACKOFF_CAP: Duration = Duration::from_secs(3_600);
/// The wait grows no further after this many doublings. Any base from 55 ms on has reached the cap by then.
const DOUBLINGS_MAX: u32 = 16;

/// Returns `base` doubled `doublings` times, but at most `cap`.
pub fn doubled(base: Duration, doublings: u32, cap: Duration) -> Duration {
    base.saturating_mul(2_u32.saturating_pow(doublings)).min(cap)
}

/// Returns the wait after so many failed attempts. It starts at `base`, and doubles up to [`BACKOFF_CAP`].
///
/// The result is a random 50 to 100% of that, so that mails that failed together are not retried together.
///
/// `random` is any number; only its distribution matters.
pub fn backoff(base: Duration, attempts: u32, random: u64) -> Duration {
    let doublings = attempts.saturating_sub(1).min(DOUBLINGS_MAX);
    let full = doubled(base, doublings, BACKOFF_CAP);
    let half = Duration::from_millis((full.as_millis() / 2).saturating_as());
    spread(half, half, random)
}

/// Adds up to `base` of jitter to a wait, such as one that the provider requested, so that the mails are not all
/// retried at once.
pub fn spread(wait: Duration, base: Duration, random: u64) -> Duration {
    let base_ms = base.as_millis().saturating_as::<u64>();
    wait.saturating_add(Duration::from_millis(
        random.checked_rem(base_ms.saturating_add(1)).unwrap_or(0),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_doubles_up_to_the_cap_and_jitter_removes_at_most_half() {
        let base = Duration::from_secs(10);
        for (attempts, full) in [
            (0, 10),
            (1, 10),
            (2, 20),
            (3, 40),
            (9, 2_560),
            (10, 3_600),
            (u32::MAX, 3_600),
        ] {
            assert_eq!(backoff(base, attempts, 0), Duration::from_secs(full) / 2, "{attempts}");
            // The jitter is largest when `random` equals half of the full wait in ms.
            let most = backoff(base, attempts, full * 500);
            assert_eq!(most, Duration::from_secs(full), "{attempts}");
        }
    }

    #[test]
    fn jitter_spreads_five_hundred_retries() {
        let mut waits: Vec<u128> = (0..500u64)
            // Multiplying by a large odd constant turns the index into a pseudo-random number.
            .map(|row| backoff(Duration::from_secs(10), 1, row.wrapping_mul(0x9e37_79b9_7f4a_7c15)).as_millis())
            .collect();
        waits.sort_unstable();
        waits.dedup();
        assert!(waits.len() > 450, "{} different waits", waits.len());
    }
}
