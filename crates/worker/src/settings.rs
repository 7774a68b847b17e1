//! The Worker's variables and secrets as settings.
#![allow(
    clippy::disallowed_types,
    reason = "the kept configuration is plain data, and the same for all events with these bindings"
)]

use std::sync::{Arc, Mutex, PoisonError};

use js_sys::{Object, Reflect};
use wasm_bindgen::JsCast as _;
use worker::Env;

use super::world::EdgeWorld;
use sealpost::config::{Config, Lookup, SettingError};
use sealpost::db::backup;
use sealpost::ports::World as _;

/// The configuration, and the bindings that it was read from. These are only compared: they belong to an earlier event.
static KEPT: Mutex<Option<(Env, Arc<Config>)>> = Mutex::new(None);

/// The configuration of these bindings, read once. The platform passes the same object until a binding changes.
/// It awaits no backup that has been restored.
pub(super) async fn config(env: &Env) -> Result<Arc<Config>, SettingError> {
    let config = as_set(env)?;
    let Some(awaited) = &config.awaited_backup else {
        return Ok(config);
    };
    let state = backup::state(EdgeWorld::new(&config, env).database()).await;
    if !state.is_ok_and(|state| state.restored.contains(awaited)) {
        return Ok(config);
    }
    let config = Arc::new(Config {
        awaited_backup: None,
        ..Config::clone(&config)
    });
    *KEPT.lock().unwrap_or_else(PoisonError::into_inner) = Some((env.clone(), Arc::clone(&config)));
    Ok(config)
}

/// The same without a look at the database.
pub(super) fn as_set(env: &Env) -> Result<Arc<Config>, SettingError> {
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, config)) = kept.as_ref().filter(|(bindings, _)| Object::is(bindings, env)) {
        return Ok(Arc::clone(config));
    }
    let config = Arc::new(Config::read(&of(env))?);
    *kept = Some((env.clone(), Arc::clone(&config)));
    Ok(config)
}

/// Reads variables and secrets alike: both are plain bindings to the program.
pub(super) fn of(env: &Env) -> impl Lookup + '_ {
    Bindings(env)
}

struct Bindings<'a>(&'a Env);

impl Lookup for Bindings<'_> {
    /// A number or a truth value that stands in `wrangler.toml` without quotes reaches the Worker as such. What it says is
    /// taken like a text: ignored, it would leave the default in force without a word.
    fn get(&self, name: &str) -> Option<String> {
        let value = Reflect::get(self.0, &name.into()).ok()?;
        match value.as_string() {
            None if value.is_undefined() || value.is_null() => None,
            None => Some(Object::from(value).to_string().into()),
            text => text,
        }
    }

    fn names(&self) -> Vec<String> {
        let names = Object::keys(self.0.unchecked_ref::<Object>());
        names.iter().filter_map(|name| name.as_string()).collect()
    }
}
