//! A virtual clock for tests. Time moves only when a test advances it or a task sleeps, so no test waits in real time.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

use sealpost::mail::time::Millis;
use sealpost::ports::Clock;

/// 2026-01-01T00:00:00Z.
pub const START_MS: i64 = 1_767_225_600_000;
pub const SECOND: Duration = Duration::from_secs(1);
pub const MINUTE: Duration = Duration::from_secs(60);
pub const HOUR: Duration = Duration::from_secs(3_600);
pub const DAY: Duration = Duration::from_secs(86_400);
/// How often the earliest sleeper yields before it moves the time, so that running tasks can reach their own sleep
/// first.
const YIELDS_BEFORE_WAKING: u32 = 8;

/// The virtual clock. Clones share their time and their sleeping tasks.
#[derive(Clone, Default)]
pub struct TestClock {
    /// The milliseconds since [`START_MS`].
    elapsed_ms: Rc<Cell<i64>>,
    sleepers: Rc<Sleepers>,
}

/// The end of one sleep. Sleeps that end at the same time are ordered by when they began.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WakeTime {
    at_ms: i64,
    sequence: u64,
}

/// The tasks that are sleeping.
#[derive(Default)]
struct Sleepers {
    /// Whether `wake_in_order` was called.
    in_order: Cell<bool>,
    /// The number of sleeps that have begun.
    count: Cell<u64>,
    wake_times: RefCell<BTreeSet<WakeTime>>,
}

/// Removes its entry from the sleepers when the sleep ends or its future is dropped.
struct SleepGuard {
    sleepers: Rc<Sleepers>,
    wake_time: WakeTime,
}

impl Drop for SleepGuard {
    fn drop(&mut self) {
        self.sleepers.wake_times.borrow_mut().remove(&self.wake_time);
    }
}

impl TestClock {
    pub fn new() -> Self {
        Self::default()
    }

    /// The current virtual time.
    pub fn now(&self) -> Millis {
        Millis::new(START_MS + self.elapsed_ms.get())
    }

    /// Yields to other tasks, and then moves the time to the end of the sleep, unless it is already later.
    pub async fn sleep(&self, duration: Duration) {
        let until = self.now().plus(duration).get();
        let sequence = self.sleepers.count.get() + 1;
        self.sleepers.count.set(sequence);
        let wake_time = WakeTime { at_ms: until, sequence };
        self.sleepers.wake_times.borrow_mut().insert(wake_time);
        let _guard = SleepGuard {
            sleepers: Rc::clone(&self.sleepers),
            wake_time,
        };
        let mut yields_as_earliest = 0;
        while yields_as_earliest < YIELDS_BEFORE_WAKING {
            tokio::task::yield_now().await;
            if !self.sleepers.in_order.get() {
                break;
            }
            let is_earliest = self.sleepers.wake_times.borrow().first() == Some(&wake_time);
            yields_as_earliest = if is_earliest { yields_as_earliest + 1 } else { 0 };
        }
        self.elapsed_ms.set(self.elapsed_ms.get().max(until - START_MS));
    }

    pub fn advance(&self, by: Duration) {
        self.elapsed_ms
            .set(self.elapsed_ms.get() + i64::try_from(by.as_millis()).unwrap());
    }

    /// Sets the clock back, as the correction of a fast clock does.
    pub fn set_back(&self, by: Duration) {
        self.elapsed_ms.set(self.now().minus(by).get() - START_MS);
    }

    /// Abandons the current sleeps, as if the platform had ended their invocations. With `wake_in_order`, they never
    /// end.
    pub fn forget_sleepers(&self) {
        self.sleepers.wake_times.borrow_mut().clear();
    }

    /// Makes concurrent sleeps end in the order of their wake times. By default, each ends as soon as it is polled
    /// again.
    pub fn wake_in_order(&self) {
        self.sleepers.in_order.set(true);
    }
}

impl Clock for TestClock {
    fn now(&self) -> Millis {
        Self::now(self)
    }

    async fn sleep(&self, duration: Duration) {
        Self::sleep(self, duration).await;
    }
}
