//! Reads the stored files of a claim's requests, and checks each against the hash in its frozen body.
//!
//! This happens before any attempt is opened, so neither a failure nor a crash here makes a mail ambiguous. A claim takes 4 MiB or
//! a single mail, which bounds what is in memory.

use core::time::Duration;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};

use super::next_state::{NotCalled, not_called};
use super::request::ProviderRequest;
use crate::config::Config;
use crate::db::consume::change::Change;
use crate::mail::codes::Cause;
use crate::mail::message::attachment::{Bytes, StoredFile};
use crate::mail::status::Status;
use crate::mail::time::backoff::backoff;
use crate::pipeline::files::{CONNECTIONS_MAX, log_failure};
use crate::ports::file_store::{FileStore, Room};
use crate::ports::{Clock as _, World, random_number};

/// The first wait of a mail whose files cannot be read. It doubles.
const UNAVAILABLE_WAIT: Duration = Duration::from_secs(2);

/// Gives each request its files. A request without all of them is taken out, and its mails wait or end, in `changes`. The caller
/// keeps the returned room for as long as it keeps the requests.
pub(super) async fn load_files<W: World>(
    world: &W,
    config: &Config,
    requests: &mut Vec<ProviderRequest>,
    changes: &mut Vec<Change>,
) -> Option<Room> {
    let bytes: usize = requests
        .iter()
        .flat_map(ProviderRequest::stored_files)
        .map(|file| file.bytes)
        .sum();
    if bytes == 0 {
        return None;
    }
    let room = match world.file_store() {
        Some(store) => store.room_for(bytes).await,
        None => None,
    };
    let mut store = world.file_store().filter(|_| room.is_some());
    for mut request in core::mem::take(requests) {
        let reads = stream::iter(request.stored_files()).map(|file| read(world, store, file));
        let cause = match reads.buffered(CONNECTIONS_MAX).try_collect().await {
            Ok(files) => {
                request.files = files;
                requests.push(request);
                continue;
            }
            Err(cause) => cause,
        };
        let (now, random) = (world.clock().now(), random_number(world.random()));
        for context in request.contexts(now, random) {
            let reason = if cause == Cause::FilesUnavailable {
                // A store that has failed is not asked again: each request could take its whole time limit out of the lease.
                store = None;
                NotCalled::Waits(
                    cause,
                    now.plus(backoff(UNAVAILABLE_WAIT, context.idle_claims.saturating_add(1), random)),
                )
            } else {
                NotCalled::Ends(Status::DeadLetter, cause)
            };
            let change = not_called(&context, reason, &config.timing_of(request.provider));
            changes.push(Change {
                error: Some(cause.as_str()),
                ..change
            });
        }
    }
    room
}

async fn read<W: World>(world: &W, store: Option<&impl FileStore>, file: &StoredFile) -> Result<Bytes, Cause> {
    match store.ok_or(Cause::FilesUnavailable)?.get(&file.key, file.bytes).await {
        Ok(Some(bytes)) if bytes.sha256_hex() == file.sha256 => Ok(bytes),
        Ok(Some(_)) => Err(Cause::AttachmentsUnreadable),
        Ok(None) => Err(Cause::AttachmentsMissing),
        Err(_) => {
            log_failure(world, "get");
            Err(Cause::FilesUnavailable)
        }
    }
}
