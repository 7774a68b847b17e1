//! Adds or adjusts filters and string methods so that minijinja behaves like Python's Jinja, and templates from other
//! projects work unchanged.

use minijinja::value::{Kwargs, Rest, ValueKind, ValueOrKwargs, from_args};
use minijinja::{Environment, Error, ErrorKind, State, Value, filters as built_in};
use minijinja_contrib::{filters as contributed, pycompat};

use crate::render::blame::ITEM;
use crate::render::error::RenderError;
use crate::render::filters::{escape, is_html, normalise_web_url, require_present};
use crate::render::plain_text::without_tags;
use crate::render::refusal::{attach_invalid_value, refuse};

/// The widest that a text is padded to, in characters.
const WIDTH_MAX: usize = 1_000;

pub(super) fn add_to(engine: &mut Environment<'static>) {
    minijinja_contrib::add_to_environment(engine);
    engine.set_unknown_method_callback(method);
    // Functions and variables share one namespace, so a mail's value named `range` would collide with the function
    // `range()`. To keep them apart, our template compiler rewrites the call to `_range()`, and each function is
    // renamed here to match.
    let functions = Vec::from_iter(engine.globals().map(|(name, function)| (name.to_owned(), function)));
    for (name, function) in functions {
        engine.remove_global(&name);
        // `debug()` would print all of the mail's data, so it is not offered.
        if name != "debug" {
            engine.add_global(format!("_{name}"), function);
        }
    }
    engine.add_filter("default", default);
    engine.add_filter("d", default);
    for name in ["e", "escape"] {
        engine.add_filter(
            name,
            |value: &Value| if value.is_safe() { value.clone() } else { escaped(value) },
        );
    }
    engine.add_filter("forceescape", escaped);
    engine.add_filter("striptags", |html: String| without_tags(&html));
    engine.add_filter("center", |text: String, width: Option<usize>| {
        pad(&text, "center", width.unwrap_or(80), ' ')
    });
    engine.add_filter("wordcount", |text: String| {
        let words = text.split(|c: char| !c.is_alphanumeric() && c != '_');
        words.filter(|word| !word.is_empty()).count()
    });
    engine.add_filter("urlencode", |value: &Value| {
        let encoded = built_in::urlencode(value)?;
        // Like Jinja, encode a map as a query string, in which a space is `+`.
        Ok::<_, Error>(if value.kind() == ValueKind::Map {
            encoded.replace("%20", "+")
        } else {
            encoded
        })
    });
    engine.add_filter("urlize", urlize);
    engine.add_filter("xmlattr", xmlattr);
    add_positional_filters(engine);
    engine.add_filter("sum", checked_sum);
    engine.add_filter("join", checked_join);
}

/// Jinja accepts these filters' arguments by position, and minijinja only by name. So `truncate(9, true)` is passed on
/// as `truncate(length=9, killwords=true)`.
fn add_positional_filters(engine: &mut Environment<'static>) {
    let by_position: [(_, _, &[&str]); 4] = [
        (
            "truncate",
            Value::from_function(contributed::truncate),
            &["length", "killwords", "end", "leeway"],
        ),
        (
            "wordwrap",
            Value::from_function(contributed::wordwrap),
            &["width", "break_long_words", "wrapstring"],
        ),
        (
            "sort",
            Value::from_function(built_in::sort),
            &["reverse", "case_sensitive", "attribute"],
        ),
        (
            "dictsort",
            Value::from_function(built_in::dictsort),
            &["case_sensitive", "by", "reverse"],
        ),
    ];
    for (name, filter, names) in by_position {
        engine.add_filter(
            name,
            move |state: &mut State<'_, '_>, arguments: Rest<ValueOrKwargs>| {
                let arguments = arguments.into_values();
                let (value, rest, named): (&Value, &[Value], Kwargs) = from_args(&arguments)?;
                let mut by_name = Vec::from_iter(names.iter().copied().zip(rest.iter().cloned()));
                for name in named.args() {
                    by_name.push((name, named.get(name)?));
                }
                filter.call(state, &[value.clone(), Kwargs::from_iter(by_name).into()])
            },
        );
    }
}

/// `list|sum(attribute, start)`, which adds numbers unless `start` is something else, such as a list.
fn checked_sum(state: &mut State<'_, '_>, arguments: Rest<ValueOrKwargs>) -> Result<Value, Error> {
    let arguments = arguments.into_values();
    let (list, rest, named): (&Value, &[Value], Kwargs) = from_args(&arguments)?;
    let attribute = rest.first().and_then(Value::as_str).or(named.peek("attribute")?);
    let takes_numbers = rest.get(1).or(named.peek("start")?).is_none_or(Value::is_number);
    check_items(state, list, attribute, |kind| {
        !takes_numbers || matches!(kind, ValueKind::Number | ValueKind::Bool)
    })?;
    Value::from_function(built_in::sum).call(state, &arguments)
}

/// `list|join(separator, attribute)`.
fn checked_join(state: &mut State<'_, '_>, arguments: Rest<ValueOrKwargs>) -> Result<Value, Error> {
    let arguments = arguments.into_values();
    let (list, rest, named): (&Value, &[Value], Kwargs) = from_args(&arguments)?;
    let attribute = rest.get(1).and_then(Value::as_str).or(named.peek("attribute")?);
    check_items(state, list, attribute, |_| true)?;
    Value::from_function(built_in::join).call(state, &arguments)
}

/// Requires each item, or its `attribute` (a path such as `prices.0.net`), to be present and of an allowed kind.
/// minijinja skips a missing item, which would give a wrong total.
fn check_items(
    state: &mut State<'_, '_>,
    list: &Value,
    attribute: Option<&str>,
    is_allowed: impl Fn(ValueKind) -> bool,
) -> Result<(), Error> {
    let name_in_errors = attribute.map_or(ITEM.to_owned(), |attribute| format!("{ITEM}.{attribute}"));
    for mut value in list.try_iter()? {
        // Fuel is minijinja's limit on the work of one rendering. Each item counts towards it.
        state.consume_fuel(1)?;
        for step in attribute.iter().flat_map(|path| path.split('.')) {
            let index_or_name = step.parse::<usize>().map_or_else(|_| Value::from(step), Value::from);
            value = value.get_item(&index_or_name).unwrap_or_default();
        }
        require_present(&value, &name_in_errors)?;
        if !is_allowed(value.kind()) {
            return Err(refuse(RenderError::DataInvalid, &value, &name_in_errors));
        }
    }
    Ok(())
}

/// The `default` filter. Unlike in Jinja, it also replaces null, which cannot be printed.
fn default(value: &Value, other: Option<Value>, boolean: Option<bool>, named: Kwargs) -> Result<Value, Error> {
    let other = other.or(named.get("default_value")?);
    let replaces_falsy = boolean.or(named.get("boolean")?).unwrap_or_default();
    let is_missing = value.is_undefined() || value.is_none() || (replaces_falsy && !value.is_true());
    Ok(if is_missing {
        other.unwrap_or(Value::from(""))
    } else {
        value.clone()
    })
}

fn escaped(value: &Value) -> Value {
    Value::from_safe_string(escape(&value.to_string()))
}

/// Implements the string methods of Python that `pycompat` lacks, and delegates all others to it.
fn method(state: &mut State<'_, '_>, value: &Value, name: &str, arguments: &[Value]) -> Result<Value, Error> {
    match (value.as_str(), name) {
        (Some(text), "ljust" | "rjust" | "center" | "zfill") => {
            let (width, fill): (usize, Option<char>) = from_args(arguments)?;
            let default_fill = if name == "zfill" { '0' } else { ' ' };
            Ok(pad(text, name, width, fill.unwrap_or(default_fill)).into())
        }
        (Some(text), "removeprefix" | "removesuffix") => {
            let (part,): (&str,) = from_args(arguments)?;
            let rest = if name == "removeprefix" {
                text.strip_prefix(part)
            } else {
                text.strip_suffix(part)
            };
            Ok(rest.unwrap_or(text).into())
        }
        (Some(text), "partition") => {
            let (separator,): (&str,) = from_args(arguments)?;
            let parts = text
                .split_once(separator)
                .map(|(before, after)| [before, separator, after]);
            Ok(parts.unwrap_or([text, "", ""]).into_iter().collect())
        }
        (Some(text), "rsplit") => {
            let (separator, most): (&str, Option<usize>) = from_args(arguments)?;
            let parts = Vec::from_iter(text.rsplitn(most.map_or(usize::MAX, |most| most.saturating_add(1)), separator));
            Ok(parts.into_iter().rev().collect())
        }
        _ => pycompat::unknown_method_callback(state, value, name, arguments).map_err(|error| {
            // Method names are checked at build time, so an unknown method means that the value has the wrong type.
            let is_wrong_type = error.kind() == ErrorKind::UnknownMethod && !value.is_undefined();
            if is_wrong_type {
                attach_invalid_value(error, value)
            } else {
                error
            }
        }),
    }
}

/// Pads `text` like Python's string `method`: `ljust`, `rjust`, `center` or `zfill`.
fn pad(text: &str, method: &str, width: usize, fill: char) -> String {
    let missing = width.min(WIDTH_MAX).saturating_sub(text.chars().count());
    let left = match method {
        "ljust" => 0,
        // As in Python, an odd remainder goes to the left only if the width is odd.
        "center" => missing / 2 + usize::from(missing % 2 == 1 && width % 2 == 1),
        _ => missing,
    };
    let (sign, text) = match text.strip_prefix('-') {
        Some(digits) if method == "zfill" => ("-", digits),
        _ => ("", text),
    };
    let fill = fill.to_string();
    format!("{sign}{}{text}{}", fill.repeat(left), fill.repeat(missing - left))
}

/// Turns the web addresses in a text into links, if the template is HTML. Punctuation around an address, as in
/// `(www.example.org).`, stays outside the link. Jinja's options are accepted and ignored.
fn urlize(state: &State<'_, '_>, value: &Value, _options: Rest<ValueOrKwargs>) -> Value {
    let text = value.to_string();
    let as_html = |text: &str| if value.is_safe() { text.to_owned() } else { escape(text) };
    let word = |word: &str| {
        let start = word.trim_start_matches(['(', '<']);
        let address = start.trim_end().trim_end_matches(['.', ',', ')', '>']);
        let url = if address.starts_with("www.") {
            format!("https://{address}")
        } else {
            address.to_owned()
        };
        match normalise_web_url(&url).zip(word.split_once(address)) {
            Some((url, (before, after))) => {
                let [before, url, address, after] = [before, &url, address, after].map(as_html);
                format!("{before}<a href=\"{url}\" rel=\"noopener\">{address}</a>{after}")
            }
            None => as_html(word),
        }
    };
    if is_html(state) {
        Value::from_safe_string(text.split_inclusive(char::is_whitespace).map(word).collect())
    } else {
        value.clone()
    }
}

/// Writes a map as the attributes of an element.
fn xmlattr(map: &Value) -> Result<Value, Error> {
    let mut html = String::new();
    for name in map.try_iter()? {
        let value = map.get_item(&name)?;
        let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || "-_:".contains(c));
        if !name.as_str().is_some_and(is_name) {
            return Err(ErrorKind::InvalidOperation.into());
        }
        if !matches!(value.kind(), ValueKind::Undefined | ValueKind::None) {
            html.push_str(&format!(" {name}=\"{}\"", escaped(&value)));
        }
    }
    Ok(Value::from_safe_string(html))
}
