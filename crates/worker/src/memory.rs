//! Holds two things that all invocations of a Worker instance share: the memory budget for large requests, and the
//! cache of the public keys that verify Cloudflare Access tokens.
#![allow(
    clippy::disallowed_macros,
    reason = "the memory is what all events of an instance share"
)]

use core::cell::OnceCell;

use sealpost::ports::key_cache::KeyCache;
use sealpost::ports::memory::Memory;

thread_local! {
    static MEMORY: OnceCell<Memory> = const { OnceCell::new() };
    static KEYS: OnceCell<KeyCache> = const { OnceCell::new() };
}

/// Returns a handle to the instance's memory budget.
pub(super) fn budget() -> Memory {
    MEMORY.with(|memory| memory.get_or_init(Memory::default).clone())
}

pub(super) fn key_cache() -> KeyCache {
    KEYS.with(|keys| keys.get_or_init(KeyCache::default).clone())
}
