//! A file store in memory, which fails where a test wants it to.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use sealpost::mail::message::attachment::Bytes;
use sealpost::mail::time::Millis;
use sealpost::ports::file_store::{FileStore, Listed, Listing, StoreError};

use super::clock::HandClock;

pub struct TestFileStore {
    clock: HandClock,
    pub objects: RefCell<BTreeMap<String, (Bytes, Millis)>>,
    /// Whether every request fails. A put is then written all the same, as if its answer was lost.
    pub is_down: Cell<bool>,
    /// How long reading an object takes.
    pub get_takes: Cell<Duration>,
}

impl TestFileStore {
    pub fn new(clock: HandClock) -> Self {
        Self {
            clock,
            objects: RefCell::default(),
            is_down: Cell::new(false),
            get_takes: Cell::default(),
        }
    }

    pub fn keys(&self) -> Vec<String> {
        self.objects.borrow().keys().cloned().collect()
    }

    fn answers(&self) -> Result<(), StoreError> {
        if self.is_down.get() { Err(StoreError) } else { Ok(()) }
    }
}

impl FileStore for TestFileStore {
    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError> {
        self.objects
            .borrow_mut()
            .insert(key.to_owned(), (bytes.clone(), self.clock.now()));
        self.answers()
    }

    async fn get(&self, key: &str, _bytes_max: usize) -> Result<Option<Bytes>, StoreError> {
        if !self.get_takes.get().is_zero() {
            self.clock.sleep(self.get_takes.get()).await;
        }
        self.answers()?;
        Ok(self.objects.borrow().get(key).map(|(bytes, _)| bytes.clone()))
    }

    async fn delete(&self, keys: &[String]) -> Result<(), StoreError> {
        self.answers()?;
        self.objects.borrow_mut().retain(|key, _| !keys.contains(key));
        Ok(())
    }

    async fn list(&self, prefix: &str, after: &str, limit: usize) -> Result<Listing, StoreError> {
        self.answers()?;
        let objects = self.objects.borrow();
        let mut found = objects
            .iter()
            .filter(|(key, _)| key.starts_with(prefix) && key.as_str() > after);
        let page = found.by_ref().take(limit).map(|(key, (_, written_at))| Listed {
            key: key.clone(),
            written_at: *written_at,
        });
        Ok(Listing {
            objects: page.collect(),
            has_more: found.next().is_some(),
        })
    }
}
