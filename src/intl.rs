//! The port [`Intl`] over JavaScript's own, for the Worker and the Node.js tools alike.

use js_sys::{Array, Function, JSON, Map, Reflect, Symbol};
use serde_json::Value as Json;
use wasm_bindgen::{JsCast as _, JsValue};

use crate::ports::intl::{Formatter, Intl};

/// Formatters that are kept. Making one costs far more than using it, and it holds nothing of a mail.
const KEPT_MAX: u32 = 200;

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
        let class: Function = Reflect::get(&Reflect::get(&global, &"Intl".into())?, &class.into())?.dyn_into()?;
        // The runtime's own language differs between machines, so English stands in for one that it lacks.
        let locales = Array::of2(&locale.into(), &"en".into());
        let made = Reflect::construct(&class, &Array::of2(&locales, &JSON::parse(options)?))?;
        if kept.size() >= KEPT_MAX {
            kept.clear();
        }
        kept.set(&key, &made);
        Reflect::set(&global, &name, &kept)?;
    }
    Ok(kept.get(&key))
}
