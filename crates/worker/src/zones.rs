//! Looks up time zone offsets with the runtime's `Intl`, so that the Worker needs no time zone database.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::{Array, Function, Intl, Object, Reflect};
use wasm_bindgen::prelude::*;

use super::script::member;
use sealpost::mail::time::Millis;
use sealpost::ports::Zones;

/// The farthest instant that the platform's dates have, in ms from 1970.
const DATE_MS_MAX: i64 = 8_640_000_000_000_000;

/// Caches a formatter for each zone during one invocation, since creating one is expensive. `None` marks an unknown
/// zone.
#[derive(Default)]
pub(super) struct EdgeZones(RefCell<BTreeMap<String, Option<Function>>>);

impl Zones for EdgeZones {
    fn offset(&self, zone: &str, at: Millis) -> Option<i32> {
        let mut formatters = self.0.borrow_mut();
        let format = formatters
            .entry(zone.to_owned())
            .or_insert_with(|| formatter(zone).ok())
            .as_ref()?;
        let at = at.get().clamp(-DATE_MS_MAX, DATE_MS_MAX);
        let text = format.call1(&JsValue::UNDEFINED, &JsValue::from_f64(at as f64)).ok()?;
        seconds(&text.as_string()?)
    }
}

/// Returns a JavaScript function that formats an instant with the zone's offset. Fails if there is no such zone.
fn formatter(zone: &str) -> Result<Function, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"timeZone".into(), &zone.into())?;
    Reflect::set(&options, &"timeZoneName".into(), &"longOffset".into())?;
    let intl = member(&js_sys::global(), "Intl");
    let class: Function = member(&intl, "DateTimeFormat").dyn_into()?;
    let instance = Reflect::construct(&class, &Array::of2(&"en-US".into(), &options))?;
    Ok(instance.unchecked_into::<Intl::DateTimeFormat>().format())
}

/// Parses the offset, in seconds, from a text that ends with `GMT`, `GMT+05:30` or `GMT-00:44:30`.
fn seconds(text: &str) -> Option<i32> {
    let (_, offset) = text.rsplit_once("GMT")?;
    let Some(sign) = offset.chars().next() else {
        return Some(0);
    };
    let mut seconds = 0;
    let mut seconds_per_unit = 3_600;
    for part in offset.get(1..)?.split(':') {
        seconds += part.parse::<i32>().ok()? * seconds_per_unit;
        seconds_per_unit /= 60;
    }
    match sign {
        '+' => Some(seconds),
        '-' => Some(-seconds),
        _ => None,
    }
}
