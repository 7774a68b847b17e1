//! An in-memory replacement for R2, which stores large attachments. Tests implement `Bucket` to inject faults.

use std::collections::BTreeMap;

use sealpost::mail::message::attachment::Bytes;
use sealpost::mail::time::Millis;
use sealpost::ports::file_store::{FileStore, Listed, Listing, StoreError};

/// The objects by their keys, each with the time at which it was written.
pub type Objects = BTreeMap<String, (Bytes, Millis)>;

/// A request to the store.
#[derive(Clone, Copy, Debug)]
pub enum Operation<'a> {
    /// Write this key.
    Put(&'a str),
    /// Read this key.
    Get(&'a str),
    /// Delete these keys.
    Delete(&'a [String]),
    /// List a page of keys.
    List,
}

/// Owns the objects, and decides whether a request is delayed, is lost, or loses its response.
#[allow(async_fn_in_trait, reason = "every implementation is single-threaded")]
pub trait Bucket {
    /// Calls `work` with the objects and the time, unless the request is lost.
    async fn request<T>(
        &self,
        what: Operation<'_>,
        work: impl FnOnce(&mut Objects, Millis) -> T,
    ) -> Result<T, StoreError>;
}

/// A file store over a bucket.
#[derive(Debug)]
pub struct Files<B>(pub B);

impl<B: Bucket> FileStore for Files<B> {
    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError> {
        let put = |objects: &mut Objects, now| drop(objects.insert(key.to_owned(), (bytes.clone(), now)));
        self.0.request(Operation::Put(key), put).await
    }

    async fn get(&self, key: &str, _bytes_max: usize) -> Result<Option<Bytes>, StoreError> {
        let get = |objects: &mut Objects, _| objects.get(key).map(|(bytes, _)| bytes.clone());
        self.0.request(Operation::Get(key), get).await
    }

    async fn delete(&self, keys: &[String]) -> Result<(), StoreError> {
        let delete = |objects: &mut Objects, _| objects.retain(|key, _| !keys.contains(key));
        self.0.request(Operation::Delete(keys), delete).await
    }

    async fn list(&self, prefix: &str, after: &str, limit: usize) -> Result<Listing, StoreError> {
        let list = |objects: &mut Objects, _| {
            let mut found = objects
                .iter()
                .filter(|(key, _)| key.starts_with(prefix) && key.as_str() > after);
            let page = found.by_ref().take(limit).map(|(key, (_, written_at))| Listed {
                key: key.clone(),
                written_at: *written_at,
            });
            Listing {
                objects: page.collect(),
                has_more: found.next().is_some(),
            }
        };
        self.0.request(Operation::List, list).await
    }
}
