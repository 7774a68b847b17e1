//! The groups in which the invocations of this instance share their transactions.
#![allow(
    clippy::disallowed_macros,
    reason = "the groups are what all events of an instance share"
)]

use core::cell::RefCell;
use std::rc::Rc;

use futures_util::FutureExt as _;
use js_sys::{Promise, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use worker::Env;

use super::settings;
use sealpost::config::Lookup as _;
use sealpost::ports::groups::{Groups, Signal};

/// Where the runtime says that it continues a promise in the request that made it, whichever request resolves it. It does so from
/// the compatibility date 2024-10-14 on.
const FLAG: [&str; 3] = [
    "Cloudflare",
    "compatibilityFlags",
    "handle_cross_request_promise_resolution",
];

/// The settings that lead to the database. A deployment may change them within one instance.
const DATABASE: [&str; 3] = ["DATABASE_URL", "DATABASE_TOKEN", "DATABASE_JURISDICTION"];

type Database = [Option<String>; DATABASE.len()];

thread_local! {
    static KEPT: RefCell<Option<(Database, Rc<Groups>)>> = const { RefCell::new(None) };
}

/// The groups of the invocations with this database; `None` where one invocation cannot wake another.
pub(super) fn of(env: &Env) -> Option<Rc<Groups>> {
    let database = DATABASE.map(|name| settings::of(env).get(name));
    KEPT.with_borrow_mut(|kept| {
        if kept.as_ref().is_none_or(|(known, _)| *known != database) {
            let member = |object: JsValue, name: &str| Reflect::get(&object, &name.into()).unwrap_or_default();
            let can_wake = FLAG.into_iter().fold(js_sys::global().into(), member).is_truthy();
            *kept = can_wake.then(|| (database, Rc::new(Groups::new(signal))));
        }
        kept.as_ref().map(|(_, groups)| Rc::clone(groups))
    })
}

/// A promise of the waiter's own. With a waker of Rust, the executor would run the waiter within the request that woke it, where
/// the waiter may do no IO.
fn signal() -> Signal {
    let mut resolver = None;
    let promise = Promise::new(&mut |resolve, _| resolver = Some(resolve));
    Signal {
        raise: Box::new(move || drop(resolver.map(|resolve| resolve.call0(&JsValue::UNDEFINED)))),
        raised: Box::pin(JsFuture::from(promise).map(drop)),
    }
}
