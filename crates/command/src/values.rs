//! Expands shorthands on the command line before they are sent to the Worker: a duration such as `2h` in place of a
//! time, and lists separated by commas or spaces.

use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

use sealpost::operate::catalogue::{Argument, ArgumentType};

/// The only time argument in the future: `--until 2h` is two hours from now. Elsewhere `2h` means two hours ago.
const UNTIL: &str = "until";
/// This argument identifies a suppression by its exact creation time, so it accepts no duration.
const CREATED_AT: &str = "createdAt";

/// An argument's help text, with a hint about the accepted format.
pub(super) fn help(argument: &Argument) -> String {
    let form = match argument.kind {
        ArgumentType::Time if argument.name == UNTIL => " [as 2026-12-24T16:00:00Z, or from now on: 90m, 2h, 3d]",
        ArgumentType::Time if argument.name == CREATED_AT => " [as 2026-12-24T16:00:00Z]",
        ArgumentType::Time => " [as 2026-12-24T16:00:00Z, or so long ago: 90m, 2h, 7d]",
        ArgumentType::Texts(_) => " [with commas or spaces between]",
        ArgumentType::Text | ArgumentType::Number(_, _) | ArgumentType::Flag | ArgumentType::Word(_) => "",
    };
    format!("{}{form}", argument.about)
}

/// Converts a duration to a time. Any other text is passed on as typed, and the Worker checks it.
pub(super) fn time(argument: &Argument, input: &str, now: Timestamp) -> String {
    if argument.name == CREATED_AT {
        return input.to_owned();
    }
    offset_from_now(input, now, argument.name == UNTIL).unwrap_or_else(|| input.to_owned())
}

fn offset_from_now(input: &str, now: Timestamp, is_future: bool) -> Option<String> {
    // A user means a time of day by 16:00:00, but the parser would read sixteen hours.
    if input.contains(':') {
        return None;
    }
    let length = input.parse::<Span>().ok().filter(|length| length.is_positive())?;
    let length = if is_future { length } else { length.negate() };
    let end = now.to_zoned_datetime(TimeZone::UTC).checked_add(length).ok()?;
    Some(format!("{:.0}", end.timestamp()))
}

/// Splits texts at commas and spaces.
pub(super) fn texts<'a>(input: impl Iterator<Item = &'a String>) -> Vec<String> {
    input
        .flat_map(|text| text.split(|c: char| c == ',' || c.is_whitespace()))
        .filter(|text| !text.is_empty())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use sealpost::operate::catalogue::Operation;

    fn argument(operation: &str, name: &str) -> &'static Argument {
        let mut all = Operation::named(operation).unwrap().arguments.iter();
        all.find(|argument| argument.name == name).unwrap()
    }

    #[test]
    fn until_accepts_a_duration_from_now() {
        let now: Timestamp = "2026-12-17T14:30:00.5Z".parse().unwrap();
        let until = argument("pause", "until");
        for (input, wanted) in [
            ("90m", "2026-12-17T16:00:00Z"),
            ("2h", "2026-12-17T16:30:00Z"),
            ("1h30m", "2026-12-17T16:00:00Z"),
            ("3d", "2026-12-20T14:30:00Z"),
        ] {
            assert_eq!(time(until, input, now), wanted);
        }
        // Anything but a positive duration within range is passed on unchanged.
        for input in [
            "2026-12-24T16:00:00Z",
            "2026-12-17T16:00",
            "2026-12-17",
            "16:00:00",
            "2h ago",
            "0m",
            "3",
            "9999999d",
            "soon",
            "",
        ] {
            assert_eq!(time(until, input, now), input);
        }
    }

    #[test]
    fn other_times_accept_a_duration_into_the_past() {
        let now: Timestamp = "2026-12-17T14:30:00Z".parse().unwrap();
        for (operation, name) in [
            ("purge", "recordedUntil"),
            ("mails", "settledFrom"),
            ("search", "recordedFrom"),
        ] {
            assert_eq!(time(argument(operation, name), "7d", now), "2026-12-10T14:30:00Z");
        }
        assert_eq!(time(argument("lift_suppression", "createdAt"), "7d", now), "7d");
    }

    #[test]
    fn the_help_names_the_form_of_a_value() {
        assert!(help(argument("purge", "recordedUntil")).ends_with("or so long ago: 90m, 2h, 7d]"));
        assert!(help(argument("suppress", "until")).contains("90m, 2h, 3d"));
        assert!(help(argument("retry_dead", "ids")).contains("commas or spaces"));
    }

    #[test]
    fn lists_are_split_at_commas_and_spaces() {
        let input = ["a,b".to_owned(), "c, d".to_owned(), "e,".to_owned(), String::new()];
        assert_eq!(texts(input.iter()), ["a", "b", "c", "d", "e"]);
    }
}
