//! The port [`Intl`] over JavaScript's own, for the Worker and the Node.js tools alike.

use js_sys::{Array, Function, JSON, Map, Object, Reflect, Symbol};
use serde_json::Value as Json;
use wasm_bindgen::{JsCast as _, JsValue};

use crate::ports::intl::{Formatter, Intl};

/// Formatters that are kept. Making one costs far more than using it, and it holds nothing of a mail.
const KEPT_MAX: u32 = 200;

/// The languages that workerd has formats for. It claims some more, and writes their dates as `2027 M01 8`. Node.js has nearly
/// all, and is held to this list so that a preview shows what will be sent.
const LANGUAGES: &str = "af ak am ar bg bn ca cs da de el en es et fa fi fil fr gu he hi hr hu id it ja kn ko lt lv ml mr ms nb nl \
    no pl pt ro ru sk sl sr sv sw ta te th tr uk ur vi zh";
/// The languages that it has in their second script alone.
const IN_ONE_SCRIPT: &str = "az-Cyrl bs-Cyrl kk-Arab kok-Latn pa-Arab sd-Deva uz-Arab uz-Cyrl";

/// The runtime's `Intl`.
#[derive(Debug)]
pub struct RuntimeIntl;

impl Intl for RuntimeIntl {
    fn format(&self, formatter: Formatter, locale: &str, options: &Json, value: &Json) -> Option<String> {
        let (class, method) = match formatter {
            Formatter::Number => ("NumberFormat", "format"),
            Formatter::DateTime => ("DateTimeFormat", "format"),
            Formatter::Plural => ("PluralRules", "select"),
        };
        let made = formatter_of(class, locale, &options.to_string()).ok()?;
        let method: Function = Reflect::get(&made, &method.into()).ok()?.dyn_into().ok()?;
        let value = value.as_str().map_or_else(|| value.as_f64().into(), JsValue::from);
        method.call1(&made, &value).ok()?.as_string()
    }
}

fn formatter_of(class: &str, locale: &str, options: &str) -> Result<JsValue, JsValue> {
    let (global, name) = (js_sys::global(), Symbol::for_("sealpost.formatters"));
    let kept: Map = Reflect::get(&global, &name)?.dyn_into().unwrap_or_default();
    let key = JsValue::from(format!("{class} {locale} {options}"));
    if !kept.has(&key) {
        // Both have the plural rules of every language.
        let locale = if class == "PluralRules" {
            locale.to_owned()
        } else {
            formats_of(locale)?.0
        };
        // The runtime's own language differs between machines, so English stands in for one that it lacks.
        let locales = Array::of2(&locale.into(), &"en".into());
        let made = construct(class, &Array::of2(&locales, &JSON::parse(options)?))?;
        if kept.size() >= KEPT_MAX {
            kept.clear();
        }
        kept.set(&key, &made);
        Reflect::set(&global, &name, &kept)?;
    }
    Ok(kept.get(&key))
}

/// The name of the language whose formats are taken for one that workerd lacks.
pub fn substitute(locale: &str) -> Option<&'static str> {
    formats_of(locale).ok()?.1
}

/// The locale whose formats are taken, and its name if it is a substitute.
fn formats_of(locale: &str) -> Result<(String, Option<&'static str>), JsValue> {
    // The platform knows a language's other codes and its likely script.
    let parsed = construct("Locale", &Array::of1(&locale.into()))?;
    let maximize: Function = Reflect::get(&parsed, &"maximize".into())?.dyn_into()?;
    let whole = String::from(maximize.call0(&parsed)?.unchecked_into::<Object>().to_string());
    let is_in = |list: &str| list.split(' ').any(|start| whole.starts_with(&format!("{start}-")));
    Ok(if is_in(LANGUAGES) {
        (locale.to_owned(), None)
    } else if is_in(IN_ONE_SCRIPT) {
        (whole, None)
    } else if is_in("nn") {
        (whole.replacen("nn", "nb", 1), Some("Bokm\u{e5}l"))
    } else {
        ("en".to_owned(), Some("English"))
    })
}

fn construct(class: &str, arguments: &Array) -> Result<JsValue, JsValue> {
    let intl = Reflect::get(&js_sys::global(), &"Intl".into())?;
    Reflect::construct(&Reflect::get(&intl, &class.into())?.dyn_into::<Function>()?, arguments)
}
