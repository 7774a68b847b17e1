//! The bucket for large files, in memory.

use core::cell::RefCell;
use std::collections::BTreeMap;

use sealpost::mail::message::attachment::Bytes;
use sealpost::ports::file_store::{FileStore, Listing, StoreError};

#[derive(Default)]
pub(super) struct Files(RefCell<BTreeMap<String, Bytes>>);

impl FileStore for Files {
    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError> {
        self.0.borrow_mut().insert(key.to_owned(), bytes.clone());
        Ok(())
    }

    async fn get(&self, key: &str, _bytes_max: usize) -> Result<Option<Bytes>, StoreError> {
        Ok(self.0.borrow().get(key).cloned())
    }

    async fn delete(&self, keys: &[String]) -> Result<(), StoreError> {
        self.0.borrow_mut().retain(|key, _| !keys.contains(key));
        Ok(())
    }

    /// Only a tick asks, for abandoned files, and none runs here.
    async fn list(&self, _prefix: &str, _after: &str, _limit: usize) -> Result<Listing, StoreError> {
        Ok(Listing::default())
    }
}
