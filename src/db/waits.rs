//! Passes exponential backoff to SQL. Only the database knows how often a mail was queued or a pause renewed, so Rust
//! computes the wait for every count, and the statement picks one.

use core::time::Duration;

use libsql::Value;

use super::query::json;
use crate::mail::time::{backoff::doubled, whole_ms};

/// No wait is doubled more often than this.
const DOUBLINGS_MAX: u32 = 20;

/// The argument `:waits`: a JSON array of the waits after 0, 1, 2, ... doublings, in ms. Its last entry holds for
/// all higher counts.
pub(super) fn doubling_waits(base: Duration, cap: Duration) -> Value {
    // SQL counts in whole ms, so a fraction must not be doubled.
    let base = Duration::from_millis(whole_ms(base).unsigned_abs());
    let wait = |doublings| whole_ms(doubled(base, doublings, cap));
    let mut waits: Vec<i64> = (0..=DOUBLINGS_MAX).map(wait).collect();
    waits.dedup();
    json(&waits)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_waits_double_and_end_with_the_cap() {
        for (base_ms, cap_ms, waits) in [(10, 50, "[10,20,40,50]"), (60, 50, "[50]"), (0, 50, "[0]")] {
            let [base, cap] = [base_ms, cap_ms].map(Duration::from_millis);
            assert_eq!(doubling_waits(base, cap), Value::Text(waits.to_owned()));
        }
    }
}
