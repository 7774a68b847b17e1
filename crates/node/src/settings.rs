//! Lets the Node.js tools parse and validate settings with the Worker's own code, so that both apply the same rules.
//! Objects and lists are passed as JSON strings.

use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::config::inspect;
use sealpost::db::guard::{SCHEMA_VERSION, SchemaFit};
use sealpost::mail::family;

/// Validates the settings `given`, an object of names and values, with [`inspect::check`]. `families` lists the
/// project's kinds of mail, as `compileProject` returns them.
#[wasm_bindgen(js_name = checkSettings)]
pub fn check_settings(given: &str, families: &str) -> Result<String, JsError> {
    // One process serves one project, so on a second call its families are installed already.
    let _ = family::install(families);
    Ok(inspect::check(&serde_json::from_str(given)?).to_string())
}

/// Whether a deployed schema is too new for the Worker of this package.
#[wasm_bindgen(js_name = isSchemaTooNew)]
pub fn is_schema_too_new(version: u32, serves_from: u32) -> bool {
    SchemaFit::of(version.into(), serves_from.into(), SCHEMA_VERSION) == SchemaFit::TooNew
}

/// Parses settings into structured values. The called function wraps [`inspect::parse`], and formats the tokens.
#[wasm_bindgen(js_name = parseSettings)]
pub fn parse_settings(given: &str) -> Result<String, JsError> {
    Ok(sealpost::operate::parse_settings(&serde_json::from_str(given)?).to_string())
}

/// Looks up the name of a setting. See [`inspect::describe_name`].
#[wasm_bindgen(js_name = settingName)]
pub fn setting_name(name: &str) -> String {
    inspect::describe_name(name).to_string()
}

/// Lists the restrictions that a change to an app's rules removes or widens. See [`inspect::dropped_restrictions`].
#[wasm_bindgen(js_name = droppedRules)]
pub fn dropped_rules(before: &str, after: &str) -> String {
    serde_json::Value::from(inspect::dropped_restrictions(before, after)).to_string()
}

/// Lists the rules of a token that an entry in `PRODUCER_RULES` does not mention. See [`inspect::omitted_rules`].
#[wasm_bindgen(js_name = omittedRules)]
pub fn omitted_rules(rules: &str, entry: &str) -> Result<String, JsError> {
    let rules: Option<String> = serde_json::from_str(rules)?;
    Ok(inspect::omitted_rules(rules.as_deref(), entry).to_string())
}

/// Whether an environment's name says that it serves real users.
#[wasm_bindgen(js_name = isProductionName)]
pub fn is_production_name(name: &str) -> bool {
    sealpost::config::is_production_name(name)
}

/// Suggests which of `names` a misspelt name means. See [`inspect::nearest`].
#[wasm_bindgen(js_name = nearestName)]
pub fn nearest_name(name: &str, names: &str) -> Result<Option<String>, JsError> {
    let names: Vec<String> = serde_json::from_str(names)?;
    Ok(inspect::nearest(name, &names).map(str::to_owned))
}

/// Returns the body of a test post to the `ALARM_URL` `url`, in the format of the Worker's alarms.
#[wasm_bindgen(js_name = testAlarmBody)]
pub fn test_alarm_body(url: &str, environment: &str) -> String {
    sealpost::pipeline::alarms::test_body(url, environment).to_string()
}
