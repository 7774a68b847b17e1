//! Holds two things that all invocations of a Worker instance share: the memory budget for large requests, and the
//! cache of the public keys that verify Cloudflare Access tokens.
#![allow(
    clippy::disallowed_macros,
    reason = "the memory is what all events of an instance share"
)]

use sealpost::ports::key_cache::KeyCache;
use sealpost::ports::memory::Memory;

thread_local! {
    static MEMORY: Memory = Memory::default();
    static KEYS: KeyCache = KeyCache::default();
}

/// Returns a handle to the instance's memory budget.
pub(super) fn budget() -> Memory {
    MEMORY.with(Memory::clone)
}

pub(super) fn key_cache() -> KeyCache {
    KEYS.with(KeyCache::clone)
}
