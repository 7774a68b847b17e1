//! The filters for money, numbers, times and plurals. They follow the mail's language and time zone.

use minijinja::value::Kwargs;
use minijinja::{Environment, Error, State, Value};
use serde_json::{Map, Value as Json, json};

use crate::mail::time::Millis;
use crate::ports::intl::Formatter;
use crate::render::data::refuse;
use crate::render::engine::Setting;
use crate::render::error::RenderError;

/// A call of the platform costs about as much time as this many steps of the engine.
const FUEL_PER_CALL: u64 = 20;

/// A Unix time below this is in seconds: as milliseconds it would lie before 1974.
const SECONDS_MAX: f64 = 1e11;

pub(super) fn add_to(engine: &mut Environment<'static>) {
    engine.add_filter("money", money);
    engine.add_filter("number", number);
    engine.add_filter("plural", plural);
    for (name, date_style, time_style) in [
        ("date", Some("long"), None),
        ("time", None, Some("short")),
        ("datetime", Some("long"), Some("short")),
    ] {
        engine.add_filter(
            name,
            move |state: &State<'_, '_>, value: &Value, style: Option<&str>, named: Kwargs| {
                let styles = match date_style {
                    Some(_) => [style.or(date_style), time_style],
                    None => [None, style.or(time_style)],
                };
                time(state, value, styles, &named)
            },
        );
    }
}

/// `total|money("EUR")`, or `cents|money("EUR", minor=true)`.
fn money(state: &State<'_, '_>, value: &Value, currency: &Value, named: Kwargs) -> Result<String, Error> {
    let is_code = |code: &&str| code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_alphabetic());
    let code = currency.as_str().filter(is_code).ok_or_else(|| invalid(currency))?;
    let mut options = options_of(&named)?;
    options.extend([
        ("style".to_owned(), json!("currency")),
        ("currency".to_owned(), json!(code)),
    ]);
    let mut amount = digits(value)?;
    if options.remove("minor") == Some(Json::Bool(true)) {
        // Not every currency has cents: count the digits that the platform writes.
        let plain = json!({ "style": "currency", "currency": code, "currencyDisplay": "code" });
        let zero = call(state, Formatter::Number, Some("en"), &plain, &json!(0), currency)?;
        amount = format!(
            "{amount}e-{}",
            zero.split_once('.').map_or(0, |(_, decimals)| decimals.len())
        );
    }
    call(state, Formatter::Number, None, &options.into(), &amount.into(), value)
}

/// `count|number`, `weight|number(2)`, or `rate|number(style="percent")`.
fn number(state: &State<'_, '_>, value: &Value, decimals: Option<u8>, named: Kwargs) -> Result<String, Error> {
    let mut options = options_of(&named)?;
    let bounds = ["minimumFractionDigits", "maximumFractionDigits"];
    options.extend(
        decimals
            .iter()
            .flat_map(|decimals| bounds.map(|name| (name.to_owned(), json!(decimals)))),
    );
    call(
        state,
        Formatter::Number,
        None,
        &options.into(),
        &digits(value)?.into(),
        value,
    )
}

/// `count|plural(one="# item", other="# items")`. `zero` also stands for 0 in languages that have no such form.
fn plural(state: &State<'_, '_>, value: &Value, forms: Kwargs) -> Result<Value, Error> {
    let amount = digits(value)?;
    let category = match amount.as_str() {
        "0" if forms.has("zero") => "zero".to_owned(),
        _ => call(state, Formatter::Plural, None, &json!({}), &json!(amount), value)?,
    };
    let form: &Value = forms.get(if forms.has(&category) { &category } else { "other" })?;
    let count = call(state, Formatter::Number, None, &json!({}), &json!(amount), value)?;
    let text = form.to_string().replacen('#', &count, 1);
    Ok(if form.is_safe() {
        Value::from_safe_string(text)
    } else {
        text.into()
    })
}

fn time(state: &State<'_, '_>, value: &Value, styles: [Option<&str>; 2], named: &Kwargs) -> Result<String, Error> {
    let (at, is_instant) = unix_ms(value).ok_or_else(|| invalid(value))?;
    let mut options = options_of(named)?;
    if options
        .keys()
        .all(|name| matches!(name.as_str(), "timeZone" | "hour12" | "hourCycle"))
    {
        let styles = ["dateStyle", "timeStyle"].into_iter().zip(styles);
        options.extend(styles.filter_map(|(name, style)| Some((name.to_owned(), json!(style?)))));
    }
    let zone = options
        .remove("timeZone")
        .unwrap_or(json!(Setting::of(state)?.time_zone));
    options.insert("timeZone".to_owned(), if is_instant { zone } else { json!("UTC") });
    call(state, Formatter::DateTime, None, &options.into(), &json!(at), value)
}

/// Reads a time, and whether it is an instant. A day, or a time without an offset, is printed as it is written in every zone.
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
    let mut completed = ["", "Z", ":00Z", "T00:00:00Z"].into_iter();
    completed.find_map(|rest| {
        Some((
            Millis::parse_rfc3339(&format!("{text}{rest}")).ok()?.get() as f64,
            rest.is_empty(),
        ))
    })
}

/// A number's digits. A text such as `"19.99"` keeps all of its own.
fn digits(value: &Value) -> Result<String, Error> {
    let text = value.to_string();
    let unsigned = text.strip_prefix('-').unwrap_or(&text);
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if unsigned.splitn(2, '.').all(is_digits) {
        Ok(text)
    } else {
        Err(invalid(value))
    }
}

/// Named arguments are the options of `Intl`.
fn options_of(named: &Kwargs) -> Result<Map<String, Json>, Error> {
    let option = |name: &str| {
        let value: &Value = named.get(name)?;
        let json = value
            .as_str()
            .map(Json::from)
            .or(value.as_i64().filter(|_| value.is_number()).map(Json::from));
        Ok((name.to_owned(), json.unwrap_or(Json::Bool(value.is_true()))))
    };
    named.args().map(option).collect()
}

/// Calls the platform, in the mail's language unless `locale` names another. If it refuses, `culprit` is at fault.
fn call(
    state: &State<'_, '_>,
    formatter: Formatter,
    locale: Option<&str>,
    options: &Json,
    value: &Json,
    culprit: &Value,
) -> Result<String, Error> {
    state.consume_fuel(FUEL_PER_CALL)?;
    let setting = Setting::of(state)?;
    let intl = setting
        .intl
        .ok_or_else(|| refuse(RenderError::TemplateFailed, culprit, ""))?;
    intl.format(formatter, locale.unwrap_or(&setting.lang), options, value)
        .ok_or_else(|| invalid(culprit))
}

fn invalid(value: &Value) -> Error {
    refuse(RenderError::DataInvalid, value, "")
}
