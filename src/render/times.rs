//! The template filters `date`, `time` and `datetime`. They format in the mail's language and time zone by calling the
//! JavaScript runtime's `Intl.DateTimeFormat`.
//!
//! `Intl` takes either a *style*, such as `dateStyle: "long"`, or single *parts*, such as `year`, but never both. A
//! template may combine them:
//!
//! - `at|date` uses the filter's default style.
//! - `at|date(year="numeric")` prints only the year: a main part replaces the default style.
//! - `at|date("long", weekday="long")` adds the weekday to the style, which is spelled out as parts for that.
//!
//! Nothing is printed that the value does not say:
//!
//! | The value | With a chosen zone | Without one |
//! |---|---|---|
//! | `2027-01-08T18:30-08:00` | Converted to that zone | As it is written |
//! | `2027-01-09T02:30Z`, or a number | Converted to that zone | Followed by `UTC` |
//! | `2027-01-08T18:30` | As it is written, and no zone is named | The same |
//! | `2027-01-08` | The day, and no time of day | The same |

use minijinja::value::Kwargs;
use minijinja::{Environment, Error, ErrorKind, State, Value};
use serde_json::{Value as Json, json};

use crate::ports::intl::Formatter;
use crate::render::engine::FilterContext;
use crate::render::formats::{Options, call_intl, options_of};
use crate::render::refusal::invalid_because;
use crate::render::written_time::{Kind, WrittenTime};

const NO_TIME_OF_DAY: &str = "Send a time of day too, as in 2027-03-15T09:00:00+01:00. The template prints it.";

/// The options that name a style for the date, and for the time of day.
const STYLES: [&str; 2] = ["dateStyle", "timeStyle"];
/// The options that name a main part of the date or of the time of day.
const MAIN_PARTS: [&str; 6] = ["weekday", "year", "month", "day", "hour", "minute"];
/// The options that add a part to a format instead of replacing the default format.
const EXTRA_PARTS: [&str; 5] = ["era", "dayPeriod", "second", "fractionalSecondDigits", "timeZoneName"];

/// The options that print a part of the time of day.
const TIME_OF_DAY: [&str; 6] = [
    "timeStyle",
    "hour",
    "minute",
    "second",
    "fractionalSecondDigits",
    "dayPeriod",
];
/// The options whose output a reader would take for her own zone's. A year or a month alone says too little for that.
const LOCAL_PARTS: [&str; 5] = ["dateStyle", "timeStyle", "weekday", "day", "hour"];

/// 2033-04-05T06:07:00Z in Unix ms. Formatting this sample shows which parts a style pads with zeros.
const SAMPLE_MS: i64 = 1_996_294_020_000;

#[derive(Clone, Copy)]
enum Filter {
    Date,
    Time,
    DateTime,
}

pub(super) fn add_to(engine: &mut Environment<'static>) {
    for (name, filter) in [
        ("date", Filter::Date),
        ("time", Filter::Time),
        ("datetime", Filter::DateTime),
    ] {
        engine.add_filter(
            name,
            move |state: &State<'_, '_>, value: &Value, style: Option<&str>, kwargs: Kwargs| {
                format_time(state, value, style, filter, &kwargs)
            },
        );
    }
}

fn format_time(
    state: &State<'_, '_>,
    value: &Value,
    style: Option<&str>,
    filter: Filter,
    kwargs: &Kwargs,
) -> Result<String, Error> {
    let WrittenTime { unix_ms, kind } = WrittenTime::of(value)?;
    let mut options = options_of(kwargs)?;
    let has_any = |parts: &[&str]| parts.iter().any(|part| options.contains_key(*part));
    let has_parts = has_any(&MAIN_PARTS) || has_any(&EXTRA_PARTS);
    let uses_default_style = !has_any(&MAIN_PARTS) && !has_any(&STYLES);
    if style.is_some() || uses_default_style {
        match filter {
            Filter::Date => set_default(&mut options, "dateStyle", style.unwrap_or("long")),
            Filter::Time => set_default(&mut options, "timeStyle", style.unwrap_or("short")),
            Filter::DateTime => {
                set_default(&mut options, "dateStyle", style.unwrap_or("long"));
                set_default(&mut options, "timeStyle", "short");
            }
        }
    }
    if kind == Kind::Day {
        options.retain(|name, _| !TIME_OF_DAY.contains(&name.as_str()));
        if !MAIN_PARTS.iter().chain(&STYLES).any(|part| options.contains_key(*part)) {
            return Err(invalid_because(value, NO_TIME_OF_DAY));
        }
    }
    if has_parts || (matches!(kind, Kind::Clock) && names_zone(&options)) {
        spell_out_styles(state, &mut options)?;
    }
    let chosen_zone = options.remove("timeZone");
    let chosen_zone = chosen_zone.or(FilterContext::of(state)?.time_zone.clone().map(Json::from));
    let mut label = "";
    let zone = match (kind, chosen_zone) {
        // Such a value was parsed as UTC, so formatting it in UTC prints it as written.
        (Kind::Day | Kind::Clock, _) => {
            options.remove("timeZoneName");
            json!("UTC")
        }
        (Kind::Instant { .. }, Some(zone)) => zone,
        (Kind::Instant { offset_minutes: 0 }, None) => {
            if !names_zone(&options) && LOCAL_PARTS.iter().any(|part| options.contains_key(*part)) {
                label = " UTC";
            }
            json!("UTC")
        }
        (Kind::Instant { offset_minutes }, None) => {
            let (sign, minutes) = (if offset_minutes < 0 { '-' } else { '+' }, offset_minutes.abs());
            json!(format!("{sign}{:02}:{:02}", minutes / 60, minutes % 60))
        }
    };
    options.insert("timeZone".to_owned(), zone);
    Ok(call_intl(state, Formatter::DateTime, options, json!(unix_ms))? + label)
}

fn names_zone(options: &Options) -> bool {
    let style = options.get("timeStyle").and_then(Json::as_str);
    options.contains_key("timeZoneName") || matches!(style, Some("long" | "full"))
}

/// Expands `dateStyle` and `timeStyle` into part options, because `Intl` rejects a style combined with parts.
///
/// A style's parts depend on the language, so they are read from a formatted sample: German `05.04.33` shows that
/// day, month and year have two digits each.
fn spell_out_styles(state: &State<'_, '_>, options: &mut Options) -> Result<(), Error> {
    for name in STYLES {
        let Some(style) = options.remove(name) else { continue };
        let sample = format_sample(state, options, name, &style)?;
        let style = style.as_str().ok_or(ErrorKind::InvalidOperation)?;
        if name == "dateStyle" {
            add_date_parts(options, style, &sample);
        } else {
            add_time_parts(options, style, &sample);
        }
    }
    Ok(())
}

/// Formats [`SAMPLE_MS`] in one style, with the 12-hour or 24-hour clock that `options` ask for.
fn format_sample(state: &State<'_, '_>, options: &Options, style_option: &str, style: &Json) -> Result<String, Error> {
    let mut sample_options = options.clone();
    sample_options.retain(|name, _| name == "hour12" || name == "hourCycle");
    sample_options.insert(style_option.to_owned(), style.clone());
    set_default(&mut sample_options, "timeZone", "UTC");
    set_default(&mut sample_options, "calendar", "gregory");
    set_default(&mut sample_options, "numberingSystem", "latn");
    call_intl(state, Formatter::DateTime, sample_options, json!(SAMPLE_MS))
}

fn add_date_parts(options: &mut Options, style: &str, sample: &str) {
    if style == "full" {
        set_default(options, "weekday", "long");
    }
    let month = match style {
        "full" | "long" => "long",
        // The sample is in April, so without a 4 the month is written as a name.
        "medium" if !sample.contains('4') => "short",
        _ => digits_in(sample, "04"),
    };
    set_default(
        options,
        "year",
        if sample.contains("2033") { "numeric" } else { "2-digit" },
    );
    set_default(options, "month", month);
    set_default(options, "day", digits_in(sample, "05"));
}

fn add_time_parts(options: &mut Options, style: &str, sample: &str) {
    set_default(options, "hour", digits_in(sample, "06"));
    set_default(options, "minute", "2-digit");
    if style != "short" || options.contains_key("fractionalSecondDigits") {
        set_default(options, "second", "2-digit");
    }
    match style {
        "full" => set_default(options, "timeZoneName", "long"),
        "long" => set_default(options, "timeZoneName", "short"),
        _ => {}
    }
}

fn digits_in(sample: &str, padded_number: &str) -> &'static str {
    if sample.contains(padded_number) {
        "2-digit"
    } else {
        "numeric"
    }
}

fn set_default(options: &mut Options, name: &str, value: &str) {
    options.entry(name).or_insert(json!(value));
}
