//! The template filters `date`, `time` and `datetime`. They format in the mail's language and time zone by calling the
//! JavaScript runtime's `Intl.DateTimeFormat`.

use minijinja::value::Kwargs;
use minijinja::{Environment, Error, ErrorKind, State, Value};
use serde_json::{Map, Value as Json, json};

use crate::mail::time::Millis;
use crate::ports::intl::Formatter;
use crate::render::engine::FilterContext;
use crate::render::formats::{call_intl, invalid, options_of};

/// A Unix time below this is in seconds: as milliseconds it would lie before 1974.
const SECONDS_MAX: f64 = 1e11;
/// The limit of a JavaScript `Date`, in Unix ms.
const TIME_MS_MAX: f64 = 8.64e15;

/// The options that name a style for the date, and for the time of day.
const STYLES: [&str; 2] = ["dateStyle", "timeStyle"];
/// The options that name a main part of the date or of the time of day.
const MAIN_PARTS: [&str; 6] = ["weekday", "year", "month", "day", "hour", "minute"];
/// The options that add a component to a format instead of replacing the default format.
const EXTRA_PARTS: [&str; 5] = ["era", "dayPeriod", "second", "fractionalSecondDigits", "timeZoneName"];

/// 2033-04-05T06:07:00Z in Unix ms. Formatting this sample shows which components a style pads with zeros.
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
    // Options such as `year` replace the default style, but are added to a style that the template passes explicitly.
    if style.is_some() || !(has_any(&MAIN_PARTS) || has_any(&STYLES)) {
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

/// Expands `dateStyle` and `timeStyle` into component options, because `Intl` rejects a style combined with components.
///
/// A style's components depend on the language, so they are read from a formatted sample: German `05.04.33` shows that
/// day, month and year have two digits each.
fn spell_out_styles(state: &State<'_, '_>, options: &mut Map<String, Json>) -> Result<(), Error> {
    for name in STYLES {
        let Some(style) = options.remove(name) else { continue };
        let mut sample_options = Map::new();
        sample_options.extend([
            (name.to_owned(), style.clone()),
            ("timeZone".to_owned(), json!("UTC")),
            ("calendar".to_owned(), json!("gregory")),
            ("numberingSystem".to_owned(), json!("latn")),
        ]);
        for clock in ["hour12", "hourCycle"] {
            sample_options.extend(options.get(clock).map(|value| (clock.to_owned(), value.clone())));
        }
        let sample = call_intl(state, Formatter::DateTime, &sample_options.into(), &json!(SAMPLE_MS))?;
        let digits = |padded: &str| if sample.contains(padded) { "2-digit" } else { "numeric" };
        let style = style.as_str().ok_or(ErrorKind::InvalidOperation)?;
        let parts = if name == "dateStyle" {
            let month = match style {
                "full" | "long" => "long",
                // The sample is in April, so without a 4 the month is written as a name.
                "medium" if !sample.contains('4') => "short",
                _ => digits("04"),
            };
            [
                ("weekday", (style == "full").then_some("long")),
                (
                    "year",
                    Some(if sample.contains("2033") { "numeric" } else { "2-digit" }),
                ),
                ("month", Some(month)),
                ("day", Some(digits("05"))),
            ]
        } else {
            let has_seconds = style != "short" || options.contains_key("fractionalSecondDigits");
            let zone = match style {
                "full" => Some("long"),
                "long" => Some("short"),
                _ => None,
            };
            [
                ("hour", Some(digits("06"))),
                ("minute", Some("2-digit")),
                ("second", has_seconds.then_some("2-digit")),
                ("timeZoneName", zone),
            ]
        };
        for (part, form) in parts {
            if let Some(form) = form {
                options.entry(part).or_insert(json!(form));
            }
        }
    }
    Ok(())
}

/// Parses a time into (Unix ms, whether it is an absolute instant). A date, or a time without an offset, is not
/// converted to the recipient's zone.
fn unix_ms(value: &Value) -> Option<(f64, bool)> {
    let Some(text) = value.as_str() else {
        let number = f64::try_from(value.clone()).ok().filter(|_| value.is_number())?;
        return Some((
            if number.abs() < SECONDS_MAX {
                number * 1_000.0
            } else {
                number
            },
            true,
        ));
    };
    // Try the suffixes that complete RFC 3339: none, or the missing offset, seconds or time of day.
    let mut suffixes = ["", "Z", ":00Z", "T00:00:00Z"].into_iter();
    suffixes.find_map(|rest| {
        Some((
            Millis::parse_rfc3339(&format!("{text}{rest}")).ok()?.get() as f64,
            rest.is_empty(),
        ))
    })
}
