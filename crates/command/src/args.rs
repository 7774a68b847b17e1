//! Helpers to declare and read command-line arguments.

use clap::{Arg, ArgAction, ArgMatches};

/// Declares `--name`, which takes no value.
pub(super) fn flag(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

/// Declares `--name VALUE_NAME`.
pub(super) fn option(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value_name).help(help)
}

/// Returns an argument's value, unless it is missing or empty.
pub(super) fn non_empty(matches: &ArgMatches, name: &str) -> Option<String> {
    matches.get_one::<String>(name).filter(|text| !text.is_empty()).cloned()
}
