//! Quiet hours: local times of day at which a recipient gets no mail.
//!
//! The caller supplies the zone's UTC offset at an instant, and only the local time of day decides whether an instant
//! is quiet. If quiet hours end in an hour that the clock skips, the first instant after the gap is permitted. An hour
//! that the clock repeats is quiet both times.

use super::{DAY_MS, MINUTE_MS, Millis};
use crate::mail::id::is_ascii_word;

/// The maximum length of a time zone's name. The longest in the IANA database has 32 bytes.
pub const ZONE_BYTES_MAX: usize = 64;

/// The three-letter names in the IANA database. Some platforms accept others that are ambiguous: BST may mean London's
/// summer time or Dhaka.
const THREE_LETTER_ZONES: [&str; 13] = [
    "CET", "EET", "EST", "GMT", "HST", "MET", "MST", "PRC", "ROC", "ROK", "UCT", "UTC", "WET",
];

/// The maximum number of clock changes that one search follows. No zone has more within a day.
const CHANGES_MAX: u32 = 4;

/// Whether a text has the form of an IANA zone name or alias, and is no offset. The platform decides whether the zone
/// exists. Names that only some platforms accept are refused here.
pub fn is_zone_name(text: &str) -> bool {
    let equals_text = |name: &&str| text.eq_ignore_ascii_case(name);
    text.len() <= ZONE_BYTES_MAX
        && text.starts_with(|first: char| first.is_ascii_alphabetic())
        && is_ascii_word(text, b"/_-+")
        && !["Etc/Unknown", "Factory"].iter().any(equals_text)
        && !text.to_ascii_lowercase().starts_with("systemv/")
        && (text.len() != 3 || THREE_LETTER_ZONES.iter().any(equals_text))
}

/// Returns the first instant from `at` on that is outside the quiet hours.
///
/// `hours` are minutes since midnight, from (included) and until (excluded); they run over midnight if `from` is later,
/// and are empty if equal. `offset` returns the zone's UTC offset in seconds. Both it and this function return `None`
/// for an unknown zone.
pub fn next_permitted(hours: (u16, u16), at: Millis, offset: &dyn Fn(Millis) -> Option<i32>) -> Option<Millis> {
    let mut at = at.get();
    for _ in 0..CHANGES_MAX {
        let offset_s = offset(Millis::new(at))?;
        let left = quiet_left(hours, at.saturating_add(i64::from(offset_s).saturating_mul(1_000)));
        let end = at.saturating_add(left);
        if left == 0 || offset(Millis::new(end))? == offset_s {
            return Some(Millis::new(end));
        }
        // The UTC offset changes before the quiet hours would end, so compute again from that change.
        at = first_change(at, end, offset_s, offset)?;
    }
    Some(Millis::new(at))
}

/// Returns the milliseconds of quiet left at this local time if the offset does not change; 0 outside the quiet hours.
fn quiet_left((from, until): (u16, u16), local_ms: i64) -> i64 {
    let [from, until] = [from, until].map(|minutes| i64::from(minutes).saturating_mul(MINUTE_MS));
    // Working modulo one day also handles quiet hours that span midnight.
    let length = until.saturating_sub(from).rem_euclid(DAY_MS);
    let elapsed = local_ms.saturating_sub(from).rem_euclid(DAY_MS);
    length.saturating_sub(elapsed).max(0)
}

/// Bisects for the first millisecond after `before` at which the offset differs from `offset_s`. It must differ at
/// `after`.
fn first_change(mut before: i64, mut after: i64, offset_s: i32, offset: &dyn Fn(Millis) -> Option<i32>) -> Option<i64> {
    while after.saturating_sub(before) > 1 {
        let middle = before.saturating_add(after.saturating_sub(before) / 2);
        if offset(Millis::new(middle))? == offset_s {
            before = middle;
        } else {
            after = middle;
        }
    }
    Some(after)
}

#[cfg(test)]
mod tests;
