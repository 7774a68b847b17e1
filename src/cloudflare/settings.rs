//! The Worker's variables and secrets as settings.
#![allow(
    clippy::disallowed_macros,
    reason = "the kept configuration is plain data, and the kept bindings are only compared"
)]

use core::cell::RefCell;
use std::rc::Rc;

use js_sys::{Object, Reflect};
use worker::Env;

use crate::config::{Config, Lookup, SettingError};

thread_local! {
    /// The configuration, and the bindings that it was read from.
    static KEPT: RefCell<Option<(Env, Rc<Config>)>> = const { RefCell::new(None) };
}

/// The configuration of these bindings, read once. The platform passes the same object until a binding changes.
pub(super) fn config(env: &Env) -> Result<Rc<Config>, SettingError> {
    if let Some((_, config)) = KEPT.with_borrow(Clone::clone).filter(|(kept, _)| Object::is(kept, env)) {
        return Ok(config);
    }
    let config = Rc::new(Config::read(&of(env))?);
    KEPT.set(Some((env.clone(), Rc::clone(&config))));
    Ok(config)
}

/// Reads variables and secrets alike: both are plain bindings to the program.
///
/// A number or a truth value that stands in `wrangler.toml` without quotes reaches the Worker as such. What it says is
/// taken like a text: ignored, it would leave the default in force without a word.
pub(super) fn of(env: &Env) -> impl Lookup + '_ {
    |name: &str| {
        let value = Reflect::get(env, &name.into()).ok()?;
        match value.as_string() {
            None if value.is_undefined() || value.is_null() => None,
            None => Some(Object::from(value).to_string().into()),
            text => text,
        }
    }
}
