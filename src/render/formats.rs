//! The template filters `money`, `number` and `plural`. They format in the mail's language by calling the JavaScript
//! runtime's `Intl`.

use minijinja::value::Kwargs;
use minijinja::{Environment, Error, ErrorKind, State, Value};
use serde_json::{Map, Value as Json, json};

use crate::mail::money::fraction_digits;
use crate::ports::intl::Formatter;
use crate::render::engine::FilterContext;
use crate::render::filters::with_safety_of;
use crate::render::refusal::{invalid, invalid_because, template_failed};

/// The engine limits a template's work by charging *fuel* for each step. One call of `Intl` takes about as long as this
/// many steps.
const FUEL_PER_CALL: u64 = 20;

/// Currencies that have a minor unit, but that `Intl` would round to whole units. Their decimals are printed unless
/// they are zero.
const WHOLE_UNITS: &str = "AFN ALL COP HUF IDR IQD IRR KPW LAK LBP MGA MMK PKR RSD SLL SOS SYP YER";

/// If a template gives one of these options, the currency's default number of decimals is not applied.
const ROUNDING: [&str; 5] = [
    "maximumFractionDigits",
    "minimumSignificantDigits",
    "maximumSignificantDigits",
    "roundingIncrement",
    "notation",
];

/// A computed number of minor units may miss the whole one by this much: `19.99 * 100` is 1998.9999999999998.
const MINOR_ERROR_MAX: f64 = 1e-4;
const MINOR_NOT_WHOLE: &str = "Send a whole number of the currency's minor unit, such as cents: 19900 for 199.00. If the template computes this amount, round it there, as in (total * 0.19)|round.";

/// The options of one of `Intl`'s classes.
pub(super) type Options = Map<String, Json>;

pub(super) fn add_to(engine: &mut Environment<'static>) {
    engine.add_filter("money", money);
    engine.add_filter("number", number);
    engine.add_filter("plural", plural);
}

/// `total|money("EUR")`, or `cents|money("EUR", minor=true)`. Other named arguments are options for `Intl`.
///
/// The first case that applies decides how many decimals are printed:
///
/// - The template gives an option of `ROUNDING`: `Intl` decides.
/// - It gives `minimumFractionDigits`: at least that many, and more, up to the currency's, if the amount has them.
/// - The currency is in `WHOLE_UNITS` and the amount is whole: none.
/// - Otherwise: as many as the currency has.
fn money(state: &State<'_, '_>, value: &Value, currency: &Value, kwargs: Kwargs) -> Result<String, Error> {
    let is_code = |code: &&str| code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_alphabetic());
    let code = currency.as_str().filter(is_code).ok_or_else(|| invalid(currency))?;
    let mut options = options_of(&kwargs)?;
    options.insert("style".to_owned(), json!("currency"));
    options.insert("currency".to_owned(), json!(code));
    let decimals = fraction_digits(code);
    let amount = if options.remove("minor").is_some() && kwargs.get::<&Value>("minor")?.is_true() && decimals > 0 {
        // Convert minor units without rounding errors: 1999 cents become the string `1999e-2`.
        format!("{}e-{decimals}", whole_units(value)?)
    } else {
        digits(value)?
    };
    if !ROUNDING.iter().any(|name| options.contains_key(*name)) {
        let min_decimals = options.get("minimumFractionDigits").and_then(Json::as_u64);
        if min_decimals.is_none() && WHOLE_UNITS.split(' ').any(|whole| whole.eq_ignore_ascii_case(code)) {
            options.entry("trailingZeroDisplay").or_insert(json!("stripIfInteger"));
        }
        options.entry("minimumFractionDigits").or_insert(json!(decimals));
        let max_decimals = min_decimals.unwrap_or_default().max(decimals as u64);
        options.insert("maximumFractionDigits".to_owned(), json!(max_decimals));
    }
    call_intl(state, Formatter::Number, options, amount.into())
}

/// Refuses an amount with decimals, which is more likely in the main unit: `"199.00"` would be printed as 1.99.
fn whole_units(value: &Value) -> Result<String, Error> {
    let digits = digits(value).map_err(|error| match value.as_str() {
        Some(_) => invalid_because(value, MINOR_NOT_WHOLE),
        None => error,
    })?;
    if !digits.contains('.') {
        return Ok(digits);
    }
    let number: f64 = digits.parse().map_err(|_| invalid(value))?;
    // Nothing is nothing in any unit. Adding 0 takes the sign from it.
    if number == 0.0 || (value.is_number() && (number - number.round()).abs() < MINOR_ERROR_MAX) {
        return Ok((number.round() + 0.0).to_string());
    }
    Err(invalid_because(value, MINOR_NOT_WHOLE))
}

/// `count|number`, `weight|number(2)`, or `rate|number(style="percent")`.
fn number(state: &State<'_, '_>, value: &Value, decimals: Option<u8>, kwargs: Kwargs) -> Result<String, Error> {
    let mut options = options_of(&kwargs)?;
    if let Some(decimals) = decimals {
        for name in ["minimumFractionDigits", "maximumFractionDigits"] {
            options.insert(name.to_owned(), json!(decimals));
        }
    }
    call_intl(state, Formatter::Number, options, digits(value)?.into())
}

/// `count|plural(one="# item", other="# items")`, where `#` becomes the number. A `zero` form is used for 0 in every
/// language.
fn plural(state: &State<'_, '_>, value: &Value, forms: Kwargs) -> Result<Value, Error> {
    let amount = digits(value)?;
    let category = match amount.as_str() {
        "0" if forms.has("zero") => "zero".to_owned(),
        _ => call_intl(state, Formatter::Plural, Map::new(), json!(amount))?,
    };
    let form: &Value = forms.get(if forms.has(&category) { &category } else { "other" })?;
    let count = call_intl(state, Formatter::Number, Map::new(), json!(amount))?;
    Ok(with_safety_of(form, form.to_string().replacen('#', &count, 1)))
}

/// Returns a number as a decimal string. A numeric string such as `"19.99"` is passed through, so it loses no
/// precision.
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

/// Converts a filter's named arguments into options for `Intl`. Anything but a string or integer becomes a boolean.
pub(super) fn options_of(kwargs: &Kwargs) -> Result<Options, Error> {
    let mut options = Map::new();
    for name in kwargs.args() {
        let value: &Value = kwargs.get(name)?;
        let option = match (value.as_str(), value.as_i64()) {
            (Some(text), _) => json!(text),
            (_, Some(integer)) if value.is_number() => json!(integer),
            _ => json!(value.is_true()),
        };
        options.insert(name.to_owned(), option);
    }
    Ok(options)
}

/// Calls `Intl` in the mail's language. A failure means that an option is invalid.
pub(super) fn call_intl(
    state: &State<'_, '_>,
    formatter: Formatter,
    options: Options,
    value: Json,
) -> Result<String, Error> {
    state.consume_fuel(FUEL_PER_CALL)?;
    let filter_context = FilterContext::of(state)?;
    let intl = filter_context.intl.ok_or_else(template_failed)?;
    intl.format(formatter, &filter_context.lang, &options.into(), &value)
        .ok_or_else(|| ErrorKind::InvalidOperation.into())
}
