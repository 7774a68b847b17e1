//! The template filters `date`, `time` and `datetime`. They format in the mail's language and time zone by calling the
//! JavaScript runtime's `Intl.DateTimeFormat`.
//!
//! `Intl` takes either a *style*, such as `dateStyle: "long"`, or single *parts*, such as `year`, but never both. A
//! template may combine them:
//!
//! - `at|date` uses the filter's default style.
//! - `at|date(year="numeric")` prints only the year: a main part replaces the default style.
//! - `at|date("long", weekday="long")` adds the weekday to the style, which is spelled out as parts for that.

use minijinja::value::Kwargs;
use minijinja::{Environment, Error, ErrorKind, State, Value};
use serde_json::{Map, Value as Json, json};

use crate::mail::time::Millis;
use crate::ports::intl::Formatter;
use crate::render::data::invalid;
use crate::render::engine::FilterContext;
use crate::render::formats::{call_intl, options_of};

/// A Unix time below this is in seconds: as milliseconds it would lie before 1974.
const SECONDS_MAX: f64 = 1e11;
/// The limit of a JavaScript `Date`, in Unix ms.
const TIME_MS_MAX: f64 = 8.64e15;

/// The options that name a style for the date, and for the time of day.
const STYLES: [&str; 2] = ["dateStyle", "timeStyle"];
/// The options that name a main part of the date or of the time of day.
const MAIN_PARTS: [&str; 6] = ["weekday", "year", "month", "day", "hour", "minute"];
/// The options that add a part to a format instead of replacing the default format.
const EXTRA_PARTS: [&str; 5] = ["era", "dayPeriod", "second", "fractionalSecondDigits", "timeZoneName"];

/// 2033-04-05T06:07:00Z in Unix ms. Formatting this sample shows which parts a style pads with zeros.
const SAMPLE_MS: i64 = 1_996_294_020_000;

pub(super) fn add_to(engine: &mut Environment<'static>) {
    for (name, defaults) in [
        ("date", [Some("long"), None]),
        ("time", [None, Some("short")]),
        ("datetime", [Some("long"), Some("short")]),
    ] {
        engine.add_filter(
            name,
            move |state: &State<'_, '_>, value: &Value, style: Option<&str>, kwargs: Kwargs| {
                time(state, value, style, defaults, &kwargs)
            },
        );
    }
}

/// Formats a time. `defaults` has the filter's date style and time style, with `None` for a half that it does not
/// print.
fn time(
    state: &State<'_, '_>,
    value: &Value,
    style: Option<&str>,
    defaults: [Option<&str>; 2],
    kwargs: &Kwargs,
) -> Result<String, Error> {
    let at = unix_ms(value).filter(|(at, _)| at.abs() <= TIME_MS_MAX);
    let (at, is_instant) = at.ok_or_else(|| invalid(value))?;
    let mut options = options_of(kwargs)?;
    let has_any = |parts: &[&str]| parts.iter().any(|part| options.contains_key(*part));
    let has_parts = has_any(&MAIN_PARTS) || has_any(&EXTRA_PARTS);
    let replaces_default = has_any(&MAIN_PARTS) || has_any(&STYLES);
    if style.is_some() || !replaces_default {
        // The template's style is for the date, unless the filter prints only the time.
        let styles = match defaults {
            [None, time] => [None, style.or(time)],
            [date, time] => [style.or(date), time],
        };
        for (name, style) in STYLES.into_iter().zip(styles) {
            if let Some(style) = style {
                options.entry(name).or_insert(json!(style));
            }
        }
    }
    if has_parts {
        spell_out_styles(state, &mut options)?;
    }
    let zone = options
        .remove("timeZone")
        .unwrap_or(json!(FilterContext::of(state)?.time_zone));
    // A time without an offset was parsed as UTC, so formatting it in UTC prints it as written.
    options.insert("timeZone".to_owned(), if is_instant { zone } else { json!("UTC") });
    call_intl(state, Formatter::DateTime, &options.into(), &json!(at))
}

/// Expands `dateStyle` and `timeStyle` into part options, because `Intl` rejects a style combined with parts.
///
/// A style's parts depend on the language, so they are read from a formatted sample: German `05.04.33` shows that
/// day, month and year have two digits each.
fn spell_out_styles(state: &State<'_, '_>, options: &mut Map<String, Json>) -> Result<(), Error> {
    for name in STYLES {
        let Some(style) = options.remove(name) else { continue };
        let mut sample_options = Map::new();
        sample_options.insert(name.to_owned(), style.clone());
        for (option, value) in [
            ("timeZone", "UTC"),
            ("calendar", "gregory"),
            ("numberingSystem", "latn"),
        ] {
            sample_options.insert(option.to_owned(), json!(value));
        }
        for clock in ["hour12", "hourCycle"] {
            sample_options.extend(options.get(clock).map(|value| (clock.to_owned(), value.clone())));
        }
        let sample = call_intl(state, Formatter::DateTime, &sample_options.into(), &json!(SAMPLE_MS))?;
        let digits = |padded: &str| if sample.contains(padded) { "2-digit" } else { "numeric" };
        let style = style.as_str().ok_or(ErrorKind::InvalidOperation)?;
        let has_seconds = style != "short" || options.contains_key("fractionalSecondDigits");
        let mut set_default = |part: &str, form: &str| {
            options.entry(part).or_insert(json!(form));
        };
        if name == "dateStyle" {
            if style == "full" {
                set_default("weekday", "long");
            }
            let month = match style {
                "full" | "long" => "long",
                // The sample is in April, so without a 4 the month is written as a name.
                "medium" if !sample.contains('4') => "short",
                _ => digits("04"),
            };
            set_default("year", if sample.contains("2033") { "numeric" } else { "2-digit" });
            set_default("month", month);
            set_default("day", digits("05"));
        } else {
            set_default("hour", digits("06"));
            set_default("minute", "2-digit");
            if has_seconds {
                set_default("second", "2-digit");
            }
            match style {
                "full" => set_default("timeZoneName", "long"),
                "long" => set_default("timeZoneName", "short"),
                _ => {}
            }
        }
    }
    Ok(())
}

/// Parses a time into (Unix ms, whether it is an absolute instant). A date, or a time without an offset, is not
/// converted to the recipient's zone.
fn unix_ms(value: &Value) -> Option<(f64, bool)> {
    if value.is_number() {
        let number = f64::try_from(value.clone()).ok()?;
        let ms_per_unit = if number.abs() < SECONDS_MAX { 1_000.0 } else { 1.0 };
        return Some((number * ms_per_unit, true));
    }
    let text = value.as_str()?;
    // Try the suffixes that complete RFC 3339: none, or the missing offset, seconds or time of day.
    for suffix in ["", "Z", ":00Z", "T00:00:00Z"] {
        if let Ok(time) = Millis::parse_rfc3339(&format!("{text}{suffix}")) {
            return Some((time.get() as f64, suffix.is_empty()));
        }
    }
    None
}
