//! Stores large attachments in the R2 bucket behind the binding `FILES`.

use core::time::Duration;

use az::SaturatingAs;
use futures_util::StreamExt as _;
use worker::{Bucket, Env};

use super::clock::within;
use super::stream::with_stream;
use sealpost::mail::message::attachment::Bytes;
use sealpost::mail::time::Millis;
use sealpost::ports::file_store::{FileStore, Listed, Listing, StoreError};

const BINDING: &str = "FILES";
/// How long one request to R2 may take. It may carry up to 20 MiB.
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) struct EdgeFileStore {
    bucket: Bucket,
    connections: Option<usize>,
}

impl EdgeFileStore {
    /// `None` where the Worker has no such binding.
    pub(super) fn new(env: &Env, connections: Option<usize>) -> Option<Self> {
        env.bucket(BINDING).ok().map(|bucket| Self { bucket, connections })
    }
}

async fn with_timeout<T>(request: impl Future<Output = worker::Result<T>>) -> Result<T, StoreError> {
    within(TIMEOUT, request).await.and_then(Result::ok).ok_or(StoreError)
}

impl FileStore for EdgeFileStore {
    fn connections(&self) -> Option<usize> {
        self.connections
    }

    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError> {
        let put = with_stream(bytes.len(), bytes.pieces(), async |stream| {
            with_timeout(self.bucket.put(key, stream).execute()).await
        });
        // `None` means that the stream could not be created.
        put.await.ok_or(StoreError)?.map(drop)
    }

    /// Stops reading once the file exceeds `bytes_max`, so the caller can recognise an oversized file by its length.
    async fn get(&self, key: &str, bytes_max: usize) -> Result<Option<Bytes>, StoreError> {
        with_timeout(async {
            let Some(object) = self.bucket.get(key).execute().await? else {
                return Ok(None);
            };
            let mut stream = object.body().ok_or(worker::Error::BodyUsed)?.stream()?;
            let mut bytes = Bytes::default();
            while bytes.len() <= bytes_max
                && let Some(part) = stream.next().await
            {
                bytes.push(&part?);
            }
            Ok(Some(bytes))
        })
        .await
    }

    async fn delete(&self, keys: &[String]) -> Result<(), StoreError> {
        with_timeout(self.bucket.delete_multiple(keys.to_vec())).await
    }

    async fn list(&self, prefix: &str, after: &str, limit: usize) -> Result<Listing, StoreError> {
        let mut list = self.bucket.list().prefix(prefix).limit(limit.saturating_as::<u32>());
        if !after.is_empty() {
            list = list.start_after(after);
        }
        let page = with_timeout(list.execute()).await?;
        let listed = |object: worker::Object| Listed {
            key: object.key(),
            written_at: Millis::new(object.uploaded().as_millis().saturating_as::<i64>()),
        };
        Ok(Listing {
            objects: page.objects().into_iter().map(listed).collect(),
            has_more: page.truncated(),
        })
    }
}
