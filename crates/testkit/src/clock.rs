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

/// The virtual clock. Field 0 is the milliseconds since [`START_MS`], and field 1 is the sleeping tasks. Clones share
/// both.
#[derive(Clone, Default)]
pub struct TestClock(Rc<Cell<i64>>, Rc<Sleepers>);

/// The tasks that are sleeping.
#[derive(Default)]
struct Sleepers {
    /// Whether `wake_in_order` was called.
    in_order: Cell<bool>,
    count: Cell<u64>,
    /// The wake time and sequence number of each sleep. The number comes from `count`, and breaks ties.
    wake_times: RefCell<BTreeSet<(i64, u64)>>,
}

/// Removes its entry from the sleepers when the sleep ends or its future is dropped.
struct SleepGuard(Rc<Sleepers>, (i64, u64));

impl Drop for SleepGuard {
    fn drop(&mut self) {
        self.0.wake_times.borrow_mut().remove(&self.1);
    }
}

impl TestClock {
    pub fn new() -> Self {
        Self::default()
    }

    /// The current virtual time.
    pub fn now(&self) -> Millis {
        Millis::new(START_MS + self.0.get())
    }

    /// Yields to other tasks, and then moves the time to the end of the sleep, unless it is already later.
    pub async fn sleep(&self, duration: Duration) {
        let until = self.now().plus(duration).get();
        self.1.count.set(self.1.count.get() + 1);
        let guard = SleepGuard(Rc::clone(&self.1), (until, self.1.count.get()));
        self.1.wake_times.borrow_mut().insert(guard.1);
        let mut rounds = 0;
        while rounds < YIELDS_BEFORE_WAKING {
            tokio::task::yield_now().await;
            let is_next = self.1.wake_times.borrow().first() == Some(&guard.1);
            // Without ordering, one yield is enough. With it, this sleep must be the earliest `YIELDS_BEFORE_WAKING` times in a row.
            rounds = match (self.1.in_order.get(), is_next) {
                (false, _) => YIELDS_BEFORE_WAKING,
                (true, true) => rounds + 1,
                (true, false) => 0,
            };
        }
        self.0.set(self.0.get().max(until - START_MS));
    }

    pub fn advance(&self, by: Duration) {
        self.0.set(self.0.get() + i64::try_from(by.as_millis()).unwrap());
    }

    /// Abandons the current sleeps, as if the platform had ended their invocations. With `wake_in_order`, they never
    /// end.
    pub fn forget_sleepers(&self) {
        self.1.wake_times.borrow_mut().clear();
    }

    /// Makes concurrent sleeps end in the order of their wake times. By default, each ends as soon as it is polled
    /// again.
    pub fn wake_in_order(&self) {
        self.1.in_order.set(true);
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
