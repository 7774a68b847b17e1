//! Writes and deletes large attachments in the file store (R2). The consumer reads them in `consume/files.rs`.
//!
//! A file is written before the transaction that refers to it. So a crash or a failed transaction leaves an
//! unreferenced object, as does the deletion of a mail's content after its retention. Once a minute (each *tick*), a
//! scheduled job *sweeps* one page of the store for such objects. Its *position* is the last key that it has seen.
//!
//! 1. *List* a page of the store. If there are several pages, continue where the previous tick stopped.
//! 2. *Query* which of the old objects are unreferenced, and save the position (one transaction).
//! 3. *Delete* those objects. After a crash before this step, the next pass finds them again.

use core::time::Duration;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};

use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::relay::objects::{sweep_position, unreferenced};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::message::attachment::Bytes;
use crate::mail::problem::Problem;
use crate::ports::file_store::{FileStore, StoreError};
use crate::ports::subrequests::{FILE_SWEEP_COST, REQUEST_COST, Subrequests};
use crate::ports::{Log as _, World};

/// Requests to the store that run at once: the platform's limit for an invocation.
pub(crate) const CONNECTIONS_MAX: usize = 6;
/// How long an unreferenced object is kept, since the request that wrote it may not have recorded its mail yet.
const GRACE: Duration = Duration::from_secs(3_600);
/// A request that takes longer to write its files fails, well before the sweep could delete the first of them.
const WRITING_TIME_MAX: Duration = Duration::from_secs(600);
/// Objects that one tick looks at. A store with 100,000 is swept in about eight hours.
const SWEEP_OBJECTS_MAX: usize = 200;
/// Keys that the store deletes in one request.
const DELETED_KEYS_MAX: usize = 1_000;

/// How many files are written or read at once.
pub(crate) fn connections(world: &impl World) -> usize {
    let granted = world.file_store().and_then(FileStore::connections);
    granted.unwrap_or(CONNECTIONS_MAX).max(1)
}

/// The key of a file's object. It begins with the environment, so that environments never delete each other's files.
pub(crate) fn object_key(config: &Config, mail_id: &str, file_index: usize) -> String {
    format!("{}/{mail_id}/{file_index}", config.sender.environment)
}

/// The object keys and bytes of the large files of an intent.
///
/// An intent that is not inserted, such as a repeat of an earlier one, has none.
fn objects(intent: &NewIntent) -> impl Iterator<Item = &(String, Bytes)> {
    intent
        .attachments
        .iter()
        .filter(|_| !intent.skips_insert)
        .filter_map(|file| file.object.as_ref())
}

/// Writes the large files of intents that are about to be recorded.
///
/// # Errors
/// The refusal, if a file could not be written. Nothing is recorded then.
pub(crate) async fn write(world: &impl World, intents: &[NewIntent]) -> Result<(), Problem> {
    let Some(store) = world.file_store() else { return Ok(()) };
    if intents.iter().flat_map(objects).next().is_none() {
        return Ok(());
    }
    let began = world.now();
    let puts = stream::iter(intents.iter().flat_map(objects)).map(|(key, bytes)| store.put(key, bytes));
    let written: Result<(), StoreError> = puts.buffer_unordered(connections(world)).try_collect().await;
    if written.is_ok() && world.now().since(began) <= WRITING_TIME_MAX {
        return Ok(());
    }
    log_failure(world, "put");
    Err(Problem::new(RefusalCode::FilesUnavailable))
}

/// Deletes the files of intents that turned out to be duplicates. No row will ever refer to them, so they need not wait
/// for the sweep.
pub(crate) async fn delete_duplicates(world: &impl World, intents: &[NewIntent], recorded: &[RecordedIntent]) {
    // An intent is a duplicate if its idempotency key led to a mail with another id.
    let duplicates = recorded.iter();
    let duplicates = duplicates.filter_map(|row| intents.get(row.position).filter(|intent| intent.id != row.id));
    let keys: Vec<String> = duplicates.flat_map(objects).map(|(key, _)| key.clone()).collect();
    delete(world, &keys).await;
}

/// Deletes the given objects unless a row still refers to them. Returns false on an error.
pub(crate) async fn delete_unreferenced(world: &impl World, keys: &[String]) -> bool {
    keys.is_empty() || save_position_and_delete(world, keys, None).await
}

/// Deletes the old, unreferenced objects in the next page of the store.
///
/// The first page is always listed, because it shows whether the store has more. The cases are:
///
/// - It is the only page. It is swept without a position, so an empty store costs no database request.
/// - There are more, and the saved position is empty. A new pass begins with the first page.
/// - There are more, and a pass is under way. The page after the saved position is listed and swept instead.
///
/// `subrequests` is the invocation's remaining budget of outgoing requests. Only those to the database count: one to
/// read the position, and one to query the objects. Together they are `FILE_SWEEP_COST`.
pub(crate) async fn sweep(world: &impl World, config: &Config, subrequests: &mut Subrequests) {
    let Some(store) = world.file_store() else { return };
    if !subrequests.has(FILE_SWEEP_COST) {
        return;
    }
    let prefix = format!("{}/", config.sender.environment);
    let list_after = async |position: &str| {
        let listed = store.list(&prefix, position, SWEEP_OBJECTS_MAX).await;
        listed.inspect_err(|_| log_failure(world, "list"))
    };
    let Ok(mut page) = list_after("").await else { return };
    let has_several_pages = page.has_more;
    if has_several_pages {
        let position = sweep_position(world.database()).await;
        let position = world.ok_or_warn(LogCode::PruneFailed, position).unwrap_or_default();
        if !position.is_empty() {
            match list_after(&position).await {
                Ok(later_page) => page = later_page,
                Err(_) => {
                    // Only the position has been read.
                    subrequests.take(REQUEST_COST);
                    return;
                }
            }
        }
    }
    let next_position = match page.objects.last() {
        Some(last) if page.has_more => last.key.clone(),
        // After the last page, the next sweep starts over.
        _ => String::new(),
    };
    let written_until = world.now().minus(GRACE);
    let old = page
        .objects
        .into_iter()
        .filter(|object| object.written_at <= written_until);
    let keys: Vec<String> = old.map(|object| object.key).collect();
    if !keys.is_empty() || has_several_pages {
        subrequests.take(FILE_SWEEP_COST);
        save_position_and_delete(world, &keys, has_several_pages.then_some(&next_position)).await;
    }
}

/// Deletes the unreferenced objects among `keys`, and returns false on an error. If `sweep_after` is given, the
/// transaction that finds them also saves it as the sweep's position.
async fn save_position_and_delete(world: &impl World, keys: &[String], sweep_after: Option<&str>) -> bool {
    let found = unreferenced(world.database(), keys, sweep_after).await;
    match world.ok_or_warn(LogCode::PruneFailed, found) {
        Some(keys) => delete(world, &keys).await,
        None => false,
    }
}

async fn delete(world: &impl World, keys: &[String]) -> bool {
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
pub(crate) fn log_failure(world: &impl World, request: &'static str) {
    world.log().warn(LogCode::FileStoreFailed, request);
}
