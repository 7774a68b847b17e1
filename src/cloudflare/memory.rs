//! The memory that all invocations of this instance share.

use crate::ports::memory::Memory;

#[allow(
    clippy::disallowed_macros,
    reason = "the memory is what all events of an instance share"
)]
mod shared {
    use core::cell::OnceCell;

    use super::Memory;

    thread_local! {
        pub(super) static MEMORY: OnceCell<Memory> = const { OnceCell::new() };
    }
}

pub(super) fn of_instance() -> Memory {
    shared::MEMORY.with(|memory| memory.get_or_init(Memory::default).clone())
}
