//! The words and next steps that the dashboard and the command both show to people.
//!
//! The functions are pure and take plain values, because the command has only the JSON of a response.

pub mod arrival;
pub mod holdup;
pub mod lists;
pub mod mail;
pub mod outcomes;
pub mod pause;
pub mod people;
mod step;
pub mod trouble;

use crate::mail::facts::WITH_UNSUBSCRIBE;
use crate::mail::numbers::duration;
pub use crate::mail::numbers::{counted, grouped};
use crate::mail::time::{DAY_MS, Millis, whole_ms};
pub use step::Step;

/// Where a project has the pages that texts call `docs/…`.
pub const MANUAL: &str = "node_modules/sealpost/docs";

/// A time within a day of now, as in "5 min ago"; `None` for any other.
pub fn relative_time(at: Millis, now: Millis) -> Option<String> {
    // `since` is never negative, so at least one of the two is zero.
    let (ago, ahead) = (whole_ms(now.since(at)), whole_ms(at.since(now)));
    Some(match ago.max(ahead) {
        DAY_MS.. => return None,
        _ if ahead >= 1_000 => format!("in {}", duration(ahead / 1_000 * 1_000)),
        ..10_000 => "just now".to_owned(),
        60_000..120_000 => "1 min ago".to_owned(),
        _ => format!("{} ago", duration(ago)),
    })
}

/// Formats a percentage with at most two decimals.
pub fn percent(value: f64) -> String {
    if value > 0.0 && value < 0.01 {
        return "<0.01%".to_owned();
    }
    format!("{}%", (value * 100.0).round() / 100.0)
}

/// Names what a pause or a suppression covers: one family, or all.
pub fn scope(family: &str) -> &str {
    match family {
        "*" => "All families",
        WITH_UNSUBSCRIBE => "Families with an unsubscribe link",
        family => family,
    }
}
