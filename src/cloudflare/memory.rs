//! The memory that all invocations of this instance share.
#![allow(
    clippy::disallowed_macros,
    reason = "the memory is what all events of an instance share"
)]

use crate::ports::memory::Memory;

thread_local! {
    static MEMORY: Memory = Memory::default();
}

pub(super) fn of_instance() -> Memory {
    MEMORY.with(Memory::clone)
}
