//! Formats numbers, times and codes as readable English for the dashboard.

use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
pub(super) use crate::mail::numbers::{counted, duration, grouped};
pub(super) use crate::mail::phrase::phrase;
pub(super) use crate::operate::wording::{percent, scope};

const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];
/// Digits of a hash that are shown: enough to tell the entries of a page apart.
const HASH_DIGITS: usize = 8;

pub(super) fn size(bytes: i64) -> String {
    match bytes {
        ..1_000 => counted(bytes, "byte"),
        1_000..1_000_000 => format!("{} kB", bytes / 1_000),
        _ => format!("{}.{} MB", bytes / 1_000_000, bytes / 100_000 % 10),
    }
}

/// Formats the day with which a date or an RFC 3339 time begins: `31 Jan`.
pub(super) fn day(text: &str) -> String {
    let number = |from: usize| text.get(from..from.saturating_add(2))?.parse::<usize>().ok();
    // In `2026-01-31`, the month starts at offset 5 and the day at offset 8.
    let month = number(5).and_then(|month| MONTHS.get(month.checked_sub(1)?));
    number(8)
        .zip(month)
        .map_or_else(String::new, |(day, month)| format!("{day} {month}"))
}

/// Formats the day with its year.
pub(super) fn date(text: &str) -> String {
    format!("{} {}", day(text), text.get(..4).unwrap_or_default())
}

pub(super) fn or_empty(text: &Option<String>) -> &str {
    text.as_deref().unwrap_or_default()
}

/// The first digits of a hash.
pub(super) fn short(hash: &str) -> &str {
    hash.get(..HASH_DIGITS).unwrap_or(hash)
}

/// Returns the message for a refused operation. The API's own text is replaced where it mentions JSON fields or
/// formats.
pub(super) fn refusal(refused: &Response) -> &str {
    let detail = refused.problem.as_ref().map_or("", |problem| &problem.detail);
    match refused.code() {
        Some(RefusalCode::AddressInvalid | RefusalCode::RecipientRequired) => {
            "Enter one email address, such as name@example.com."
        }
        Some(RefusalCode::WhoseRequired) => "Choose whose address it is.",
        Some(RefusalCode::UntilInvalid) => "Choose an end that is still to come, at most 90 days from now for a pause.",
        Some(RefusalCode::MessageIdInvalid) => "Enter the id that the provider's dashboard shows for this email.",
        Some(RefusalCode::NoteRequired) => "Enter a reason for the operator log.",
        Some(RefusalCode::NoteNamesSomebody) => {
            "Leave email addresses out of the reason: the operator log is kept for ever."
        }
        Some(RefusalCode::FamilyUnknown) => "There is no family of this name. Choose one from the list.",
        Some(RefusalCode::QueryInvalid | RefusalCode::SelectionInvalid | RefusalCode::OperationInvalid) => {
            "This selection is not valid. Choose again."
        }
        Some(RefusalCode::NotFinished) => {
            "This email is still on its way, or its outcome is unknown. Its page says what can be done."
        }
        Some(RefusalCode::NoSuchIntent) => "There is no email with this id.",
        Some(RefusalCode::NoSuchDay) => "This day has not been checked.",
        Some(RefusalCode::NotUnknown) => "The outcome of this email is known by now, so there is nothing to decide.",
        Some(RefusalCode::TooLate) => {
            "It is too late: the email has ended, or is part of a call to the provider with other emails."
        }
        Some(RefusalCode::OperationKnown) => {
            "This was done before, and nothing was changed now. The operator log has the details."
        }
        // The change may have been written, or trying again in a moment would not help.
        Some(RefusalCode::DatabaseAmbiguous | RefusalCode::DatabasePlanUsedUp | RefusalCode::DatabaseRefused) => detail,
        Some(code) if code.as_str().starts_with("database_") => {
            "The database does not respond. What is recorded is safe. Try again in a moment."
        }
        _ => detail,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_times_are_formatted_for_reading() {
        assert_eq!([999, 1_000, 1_002_030].map(grouped), ["999", "1,000", "1,002,030"]);
        assert_eq!(
            [0.0, 0.004, 0.08, 2.346, 100.0].map(percent),
            ["0%", "<0.01%", "0.08%", "2.35%", "100%"]
        );
        assert_eq!(
            [0, 250, 1_250, 119_999, 120_000, 7_200_000, 172_800_000].map(duration),
            ["0 s", "250 ms", "1.2 s", "119 s", "2 min", "2 h", "2 days"]
        );
    }
}
