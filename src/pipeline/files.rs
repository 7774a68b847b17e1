//! Writes and deletes the large files of mails in the file store. The consumer reads them (`consume/files.rs`).
//!
//! A file is written before the transaction that names it. So a crash in between, or a transaction that fails, leaves an object that
//! no row names, and so does a mail's retention. The relay sweeps those:
//!
//! 1. *List* a page of the store. Only where it has more than one page, read how far the last tick came, and list from there.
//! 2. *Ask* which of the old objects no row names, and keep the position (one transaction).
//! 3. *Delete* them. After a crash before this they are found in the next pass.

use core::time::Duration;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};

use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::relay::objects::{sweep_position, unnamed};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::message::attachment::Bytes;
use crate::mail::problem::Problem;
use crate::ports::file_store::{FileStore, StoreError};
use crate::ports::subrequests::{FILE_SWEEP, Subrequests};
use crate::ports::{Clock as _, Log as _, World};

/// Requests to the store that run at once: the platform's limit for an invocation.
pub(crate) const CONNECTIONS_MAX: usize = 6;
/// How long an object that no row names is left alone, since its intake may still be running.
const GRACE: Duration = Duration::from_secs(3_600);
/// An intake that has taken longer to write its files gives up, well before the sweep could take the first of them.
const WRITING_TIME_MAX: Duration = Duration::from_secs(600);
/// Objects that one tick looks at. A store with 100,000 is swept in about eight hours.
const SWEEP_OBJECTS_MAX: usize = 200;
/// Keys that the store deletes in one request.
const DELETED_KEYS_MAX: usize = 1_000;

/// The key of a file's object. It begins with the environment, so that two environments never delete each other's files.
pub(crate) fn object_key(config: &Config, mail_id: &str, position: usize) -> String {
    format!("{}/{mail_id}/{position}", config.sender.environment)
}

fn objects(intent: &NewIntent) -> impl Iterator<Item = &(String, Bytes)> {
    intent
        .attachments
        .iter()
        .filter(|_| !intent.again)
        .filter_map(|file| file.object.as_ref())
}

/// Writes the large files of intents that are about to be recorded.
///
/// # Errors
/// The refusal, if a file could not be written. Nothing is recorded then.
pub(crate) async fn write<W: World>(world: &W, intents: &[NewIntent]) -> Result<(), Problem> {
    let Some(store) = world
        .file_store()
        .filter(|_| intents.iter().flat_map(objects).next().is_some())
    else {
        return Ok(());
    };
    let began = world.clock().now();
    let puts = stream::iter(intents.iter().flat_map(objects)).map(|(key, bytes)| store.put(key, bytes));
    let written: Result<(), StoreError> = puts.buffer_unordered(CONNECTIONS_MAX).try_collect().await;
    if written.is_ok() && world.clock().now().since(began) <= WRITING_TIME_MAX {
        return Ok(());
    }
    log_failure(world, "put");
    Err(Problem::new(RefusalCode::FilesUnavailable))
}

/// Deletes the files of intents whose keys were known, so that they need not wait for the sweep. Their ids will never have a row.
pub(crate) async fn delete_duplicates<W: World>(world: &W, intents: &[NewIntent], recorded: &[RecordedIntent]) {
    let known = recorded.iter().filter(|row| row.by_key);
    let duplicates = known.filter_map(|row| intents.get(row.position).filter(|intent| intent.id != row.id));
    let keys: Vec<String> = duplicates.flat_map(objects).map(|(key, _)| key.clone()).collect();
    delete(world, &keys).await;
}

/// Deletes those of the objects that no row names. Returns whether that is done.
pub(crate) async fn delete_unnamed<W: World>(world: &W, keys: &[String]) -> bool {
    keys.is_empty() || ask_and_delete(world, keys, None).await
}

/// Deletes the next objects that no row names.
pub(crate) async fn sweep<W: World>(world: &W, config: &Config, subrequests: &mut Subrequests) {
    let Some(store) = world.file_store().filter(|_| subrequests.has(FILE_SWEEP)) else {
        return;
    };
    let prefix = format!("{}/", config.sender.environment);
    let mut listed = store.list(&prefix, "", SWEEP_OBJECTS_MAX).await;
    let has_pages = listed.as_ref().is_ok_and(|page| page.has_more);
    if has_pages {
        let after = sweep_position(world.database()).await.unwrap_or_default();
        if !after.is_empty() {
            listed = store.list(&prefix, &after, SWEEP_OBJECTS_MAX).await;
        }
    }
    let Ok(page) = listed else {
        log_failure(world, "list");
        return subrequests.take(usize::from(has_pages));
    };
    let last = page
        .objects
        .last()
        .filter(|_| page.has_more)
        .map(|object| object.key.clone());
    let written_until = world.clock().now().minus(GRACE);
    let old = page
        .objects
        .into_iter()
        .filter(|object| object.written_at <= written_until);
    let keys: Vec<String> = old.map(|object| object.key).collect();
    if !keys.is_empty() || has_pages {
        subrequests.take(FILE_SWEEP);
        ask_and_delete(world, &keys, has_pages.then(|| last.unwrap_or_default()).as_deref()).await;
    }
}

async fn ask_and_delete<W: World>(world: &W, keys: &[String], sweep_after: Option<&str>) -> bool {
    match unnamed(world.database(), keys, sweep_after).await {
        Ok(keys) => delete(world, &keys).await,
        Err(error) => {
            world.log().warn(LogCode::PruneFailed, error.code());
            false
        }
    }
}

async fn delete<W: World>(world: &W, keys: &[String]) -> bool {
    let Some(store) = world.file_store() else {
        return keys.is_empty();
    };
    for keys in keys.chunks(DELETED_KEYS_MAX) {
        if store.delete(keys).await.is_err() {
            log_failure(world, "delete");
            return false;
        }
    }
    true
}

/// Logs that a request to the store failed.
pub(crate) fn log_failure<W: World>(world: &W, request: &'static str) {
    world.log().warn(LogCode::FileStoreFailed, request);
}
