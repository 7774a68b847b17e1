//! Holds the state for group commit, in which concurrent invocations of one Worker instance share a database
//! transaction. The logic is in the core's `ports::groups`; this module lets one invocation wake another.
#![allow(
    clippy::disallowed_macros,
    reason = "the groups are what all events of an instance share"
)]

use core::cell::RefCell;
use std::rc::Rc;

use futures_util::FutureExt as _;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use worker::Env;

use super::script::member;
use super::settings::Bindings;
use sealpost::config::Lookup as _;
use sealpost::ports::groups::{Groups, Signal};

/// The runtime flag that group commit needs: a promise continues in the request that created it, whichever request
/// resolves it. The flag is on from the compatibility date 2024-10-14.
const FLAG: &str = "handle_cross_request_promise_resolution";

/// The settings that identify the database. A deployment may change them while the instance lives on.
const DATABASE: [&str; 3] = ["DATABASE_URL", "DATABASE_TOKEN", "DATABASE_JURISDICTION"];

type Database = [Option<String>; DATABASE.len()];

thread_local! {
    static CACHED: RefCell<Option<(Database, Rc<Groups>)>> = const { RefCell::new(None) };
}

/// Returns the shared state for this database, or `None` if the runtime lacks the flag.
pub(super) fn shared(env: &Env) -> Option<Rc<Groups>> {
    let database = DATABASE.map(|name| Bindings(env).get(name));
    CACHED.with_borrow_mut(|cache| {
        if cache
            .as_ref()
            .is_none_or(|(cached_database, _)| *cached_database != database)
        {
            let flags = member(&member(&js_sys::global(), "Cloudflare"), "compatibilityFlags");
            let can_wake = member(&flags, FLAG).is_truthy();
            *cache = can_wake.then(|| (database, Rc::new(Groups::new(signal))));
        }
        cache.as_ref().map(|(_, groups)| Rc::clone(groups))
    })
}

/// Creates a wake-up signal from a promise that belongs to the waiting request. With a Rust waker, the waiter would
/// resume inside the request that woke it, where the platform forbids it any IO.
fn signal() -> Signal {
    let mut resolver = None;
    let promise = Promise::new(&mut |resolve, _| resolver = Some(resolve));
    Signal {
        raise: Box::new(move || drop(resolver.map(|resolve| resolve.call0(&JsValue::UNDEFINED)))),
        raised: Box::pin(JsFuture::from(promise).map(drop)),
    }
}
