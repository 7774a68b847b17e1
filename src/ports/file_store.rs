//! The store for large files. In the Worker it is the R2 bucket behind the binding `FILES`.

use crate::mail::message::attachment::Bytes;
use crate::mail::time::Millis;

/// The store refused the request, or did not respond in time. A write may have happened all the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreError;

/// One object in a listing of the store.
pub struct Listed {
    /// Its key.
    pub key: String,
    /// When it was written.
    pub written_at: Millis,
}

/// One page of a listing of the store.
#[derive(Default)]
pub struct Listing {
    /// Its objects, ordered by key.
    pub objects: Vec<Listed>,
    /// Whether more follow.
    pub has_more: bool,
}

/// Objects by key. Each function makes one request, bounded in time, and returns [`StoreError`] if that fails.
pub trait FileStore {
    /// How many requests may run at once, if the invocation shares its connections with others.
    fn connections(&self) -> Option<usize> {
        None
    }

    /// Writes an object.
    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError>;

    /// Reads an object; `None` if it does not exist. Reading stops once more than `bytes_max` bytes have arrived.
    async fn get(&self, key: &str, bytes_max: usize) -> Result<Option<Bytes>, StoreError>;

    /// Deletes up to 1,000 objects. One that does not exist is no error.
    async fn delete(&self, keys: &[String]) -> Result<(), StoreError>;

    /// Lists up to `limit` objects whose keys begin with `prefix` and sort after `after`.
    async fn list(&self, prefix: &str, after: &str, limit: usize) -> Result<Listing, StoreError>;
}

/// The store type of an environment without a file store. It has no values, so its methods can never be called.
pub(super) enum NoStore {}

impl FileStore for NoStore {
    async fn put(&self, _: &str, _: &Bytes) -> Result<(), StoreError> {
        match *self {}
    }

    async fn get(&self, _: &str, _: usize) -> Result<Option<Bytes>, StoreError> {
        match *self {}
    }

    async fn delete(&self, _: &[String]) -> Result<(), StoreError> {
        match *self {}
    }

    async fn list(&self, _: &str, _: &str, _: usize) -> Result<Listing, StoreError> {
        match *self {}
    }
}
