//! Shares the instance's memory among the invocations that hold megabytes. An isolate has 128 MB for all of them, and the platform
//! ends them all when that is used up.

use core::cell::{Cell, RefCell};
use core::time::Duration;

use super::clock::EdgeClock;
use crate::mail::time::Millis;
use crate::ports::Clock as _;

/// Bytes that may be in flight together: the files of one largest mail. The runtime's own copies come on top.
pub(super) const IN_FLIGHT_BYTES_MAX: usize = 20 * 1024 * 1024;
/// How often a waiting invocation looks again. The platform does not let one invocation wake another.
const POLL: Duration = Duration::from_millis(50);
/// A share ends by itself after this long, because an invocation that the platform has ended gives nothing back.
const SHARE_TIME_MAX: Duration = Duration::from_secs(120);

struct Held {
    id: u64,
    bytes: usize,
    ends: Millis,
}

#[allow(
    clippy::disallowed_macros,
    reason = "the memory is what all events of an instance share"
)]
mod shared {
    use super::{Cell, Held, RefCell};

    thread_local! {
        pub(super) static HELD: RefCell<Vec<Held>> = const { RefCell::new(Vec::new()) };
        pub(super) static LAST_ID: Cell<u64> = const { Cell::new(0) };
    }
}

/// A share of the memory, until it is dropped.
pub(super) struct Share(u64);

impl Drop for Share {
    fn drop(&mut self) {
        shared::HELD.with_borrow_mut(|held| held.retain(|share| share.id != self.0));
    }
}

/// Waits until there is room for this many bytes; `None` if there is none within `patience`. More than the whole counts as the whole.
pub(super) async fn share(bytes: usize, patience: Duration) -> Option<Share> {
    let bytes = bytes.min(IN_FLIGHT_BYTES_MAX);
    let gives_up_at = EdgeClock.now().plus(patience);
    loop {
        let now = EdgeClock.now();
        let taken = shared::HELD.with_borrow_mut(|held| {
            held.retain(|share| share.ends > now);
            let in_flight: usize = held.iter().map(|share| share.bytes).sum();
            (in_flight.saturating_add(bytes) <= IN_FLIGHT_BYTES_MAX).then(|| {
                let id = shared::LAST_ID.get().wrapping_add(1);
                shared::LAST_ID.set(id);
                held.push(Held {
                    id,
                    bytes,
                    ends: now.plus(SHARE_TIME_MAX),
                });
                Share(id)
            })
        });
        if taken.is_some() || now >= gives_up_at {
            return taken;
        }
        EdgeClock.sleep(POLL).await;
    }
}
