//! An in-memory replacement for the R2 bucket that stores large attachments. Tests can make it slow or unavailable.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use sealpost::mail::time::Millis;
use sealpost::ports::file_store::StoreError;
use sealpost_in_memory::files::{Bucket, Objects, Operation};

use super::clock::TestClock;

pub struct TestFileStore {
    clock: TestClock,
    pub objects: RefCell<Objects>,
    /// Whether every request fails. A put is then written all the same, as if its response was lost.
    pub is_down: Cell<bool>,
    /// How long reading an object takes.
    pub get_latency: Cell<Duration>,
}

impl TestFileStore {
    pub fn new(clock: TestClock) -> Self {
        Self {
            clock,
            objects: RefCell::default(),
            is_down: Cell::new(false),
            get_latency: Cell::default(),
        }
    }

    pub fn keys(&self) -> Vec<String> {
        self.objects.borrow().keys().cloned().collect()
    }
}

impl Bucket for TestFileStore {
    async fn request<T>(
        &self,
        operation: Operation<'_>,
        work: impl FnOnce(&mut Objects, Millis) -> T,
    ) -> Result<T, StoreError> {
        if matches!(operation, Operation::Get(_)) && !self.get_latency.get().is_zero() {
            self.clock.sleep(self.get_latency.get()).await;
        }
        if self.is_down.get() {
            if matches!(operation, Operation::Put(_)) {
                work(&mut self.objects.borrow_mut(), self.clock.now());
            }
            return Err(StoreError);
        }
        Ok(work(&mut self.objects.borrow_mut(), self.clock.now()))
    }
}
