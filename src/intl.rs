//! Implements [`Intl`] with JavaScript's `Intl`, so that templates format numbers and dates identically in the Worker
//! and in the Node.js tools.

use js_sys::{Array, Function, JSON, Map, Object, Reflect, Symbol};
use serde_json::Value as Json;
use wasm_bindgen::{JsCast as _, JsValue};

use crate::ports::intl::{Formatter, Intl};

/// The size of the formatter cache. Creating a formatter costs far more than using it, and it holds no mail data.
const CACHED_FORMATTERS_MAX: u32 = 200;

/// The languages for which workerd, Cloudflare's runtime, has locale data.
///
/// It claims to support more, but writes their dates as `2027 M01 8`. Node.js is restricted to the same list, so that a
/// preview matches the sent mail.
const LANGUAGES: &str = "af ak am ar bg bn ca cs da de el en es et fa fi fil fr gu he hi hr hu id it ja kn ko lt lv ml mr ms nb nl \
    no pl pt ro ru sk sl sr sv sw ta te th tr uk ur vi zh";
/// The languages for which workerd has data only in a secondary script.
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
        let instance = formatter_of(class, locale, &options.to_string()).ok()?;
        let method: Function = Reflect::get(&instance, &method.into()).ok()?.dyn_into().ok()?;
        // The value is passed to JavaScript as a string if it is one, and otherwise as a number.
        let value = value.as_str().map_or_else(|| value.as_f64().into(), JsValue::from);
        method.call1(&instance, &value).ok()?.as_string()
    }
}

/// Returns `new Intl[class](locale, options)`, cached in a `Map` on `globalThis`. `options` is JSON.
fn formatter_of(class: &str, locale: &str, options: &str) -> Result<JsValue, JsValue> {
    let (global, name) = (js_sys::global(), Symbol::for_("sealpost.formatters"));
    let cache: Map = Reflect::get(&global, &name)?.dyn_into().unwrap_or_default();
    let key = JsValue::from(format!("{class} {locale} {options}"));
    if !cache.has(&key) {
        // Both runtimes have the plural rules of every language.
        let locale = if class == "PluralRules" {
            locale.to_owned()
        } else {
            supported_locale(locale)?.0
        };
        // Fall back to English explicitly, since the runtime's default language differs between machines.
        let locales = Array::of2(&locale.into(), &"en".into());
        let instance = construct(class, &Array::of2(&locales, &JSON::parse(options)?))?;
        if cache.size() >= CACHED_FORMATTERS_MAX {
            cache.clear();
        }
        cache.set(&key, &instance);
        Reflect::set(&global, &name, &cache)?;
    }
    Ok(cache.get(&key))
}

/// If workerd lacks this locale, returns the name of the language whose formats are used instead.
pub fn substitute(locale: &str) -> Option<&'static str> {
    supported_locale(locale).ok()?.1
}

/// Returns the locale to format with, and the language's name if it is a substitute.
fn supported_locale(locale: &str) -> Result<(String, Option<&'static str>), JsValue> {
    // `maximize` resolves aliases and adds the likely script and region: `sr` becomes `sr-Cyrl-RS`.
    let parsed = construct("Locale", &Array::of1(&locale.into()))?;
    let maximize: Function = Reflect::get(&parsed, &"maximize".into())?.dyn_into()?;
    let maximized = String::from(maximize.call0(&parsed)?.unchecked_into::<Object>().to_string());
    let is_in = |list: &str| list.split(' ').any(|start| maximized.starts_with(&format!("{start}-")));
    Ok(if is_in(LANGUAGES) {
        (locale.to_owned(), None)
    } else if is_in(IN_ONE_SCRIPT) {
        (maximized, None)
    } else if is_in("nn") {
        // Norwegian Nynorsk (`nn`) has no data, so the closely related Bokmål (`nb`) replaces it.
        (maximized.replacen("nn", "nb", 1), Some("Bokm\u{e5}l"))
    } else {
        ("en".to_owned(), Some("English"))
    })
}

fn construct(class: &str, arguments: &Array) -> Result<JsValue, JsValue> {
    let intl = Reflect::get(&js_sys::global(), &"Intl".into())?;
    Reflect::construct(&Reflect::get(&intl, &class.into())?.dyn_into::<Function>()?, arguments)
}
