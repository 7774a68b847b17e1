//! Implements the core's clock and random number generator with those of the Workers runtime.

use core::pin::pin;
use core::time::Duration;

use az::SaturatingAs;
use futures_util::future::{Either, select};

use sealpost::mail::time::Millis;
use sealpost::ports::{Clock, Random};

/// The Worker's clock. The platform advances it only during IO, so it cannot measure CPU time.
#[derive(Clone, Copy, Debug)]
pub(super) struct EdgeClock;

impl Clock for EdgeClock {
    fn now(&self) -> Millis {
        Millis::new(worker::Date::now().as_millis().saturating_as::<i64>())
    }

    async fn sleep(&self, duration: Duration) {
        worker::Delay::from(duration).await;
    }
}

/// Returns the result of `work`, or drops it and returns `None` after `timeout`.
pub(super) async fn within<T>(timeout: Duration, work: impl Future<Output = T>) -> Option<T> {
    match select(pin!(work), pin!(worker::Delay::from(timeout))).await {
        Either::Left((result, _)) => Some(result),
        Either::Right(_) => None,
    }
}

/// The platform's cryptographic randomness.
pub(super) struct EdgeRandom;

impl Random for EdgeRandom {
    fn fill(&self, buffer: &mut [u8]) {
        if getrandom::fill(buffer).is_err() {
            // It cannot fail in workerd. If it ever does, the database refuses ids that collide.
            for byte in buffer {
                *byte = (js_sys::Math::random() * 256.0) as u8;
            }
        }
    }
}
