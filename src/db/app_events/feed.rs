//! Reads the feed. The database has one writer at a time, so no event is ever committed behind a cursor.

use super::{EventRow, WINDOW_ROWS, start_feed};
use crate::db::query::json;
use crate::db::row::{FromRow, Row, derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::message::content::CONTENT_BYTES_MAX;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// A page ends once its letters have this many bytes (2 MiB), so that the database's response stays small.
const PAGE_BYTES_MAX: usize = 2 * 1024 * 1024;

/// What a caller asks of the feed.
#[derive(Clone, Copy, Debug)]
pub struct FeedRequest<'a> {
    /// The cursor; `None` for the oldest event that is kept.
    pub after: Option<i64>,
    /// The most events.
    pub limit: usize,
    /// The caller's names, if it reaches only its own mails.
    pub owner: Option<&'a [String]>,
    /// The caller's families, if it may use only some.
    pub families: Option<&'a [String]>,
    /// The apps whose events no other caller gets.
    pub kept_apart: &'a [String],
    /// The names that apps have now.
    pub apps: &'a [&'a str],
    /// Where retention begins.
    pub kept_since: Millis,
}

/// What the feed has after a cursor.
pub enum Feed {
    /// The next events.
    Page {
        /// The oldest is first.
        events: Vec<EventRow>,
        /// The cursor for the next page.
        next: i64,
        /// Whether the feed goes on after it.
        has_more: bool,
    },
    /// Events after the cursor are gone.
    Expired,
    /// The feed has never given this cursor.
    UnknownCursor,
}

#[derive_with(row)]
struct Bounds {
    kept_after: i64,
    last: i64,
}

/// An event, and how many the window has for the caller, up to one more than the limit.
struct Match(EventRow, i64);

impl FromRow for Match {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(Self(EventRow::from_row(row)?, row.get("matches")?))
    }
}

/// Reads a page. The very first read also starts the feed, in a second transaction, which is repeatable because it starts it once.
pub async fn read(database: &impl Database, request: &FeedRequest<'_>) -> Result<Feed, DatabaseError> {
    if let Some(feed) = read_in(TransactionBuilder::read(), database, request).await? {
        return Ok(feed);
    }
    let mut transaction = TransactionBuilder::repeatable_write();
    start_feed(&mut transaction, request.kept_since);
    read_in(transaction, database, request)
        .await?
        .ok_or(DatabaseError::Shape)
}

async fn read_in(
    mut transaction: TransactionBuilder,
    database: &impl Database,
    request: &FeedRequest<'_>,
) -> Result<Option<Feed>, DatabaseError> {
    let bounds = transaction.fetch(query!("app_events/feed_bounds"));
    let matches = transaction.fetch(query!(
        "app_events/feed",
        after = request.after,
        window = WINDOW_ROWS,
        owner = json(&request.owner),
        families = json(&request.families.unwrap_or_default()),
        kept_apart = json(&request.kept_apart),
        apps = json(&request.apps),
        rows_max = request.limit,
        content_bytes_max = CONTENT_BYTES_MAX,
        bytes_max = PAGE_BYTES_MAX
    ));
    let results = transaction.run(database).await?;
    let matches = results.all(&matches)?;
    Ok(results
        .first(&bounds)?
        .map(|bounds| page(request.after, &bounds, matches)))
}

fn page(after: Option<i64>, bounds: &Bounds, matches: Vec<Match>) -> Feed {
    let after = after.unwrap_or(bounds.kept_after);
    if after < bounds.kept_after {
        return Feed::Expired;
    }
    if after > bounds.last {
        return Feed::UnknownCursor;
    }
    let next = match matches.last() {
        Some(Match(event, count)) if usize::try_from(*count) != Ok(matches.len()) => event.seq,
        // The window has nothing more for this caller.
        _ => after.saturating_add(WINDOW_ROWS).min(bounds.last),
    };
    Feed::Page {
        events: matches.into_iter().map(|Match(event, _)| event).collect(),
        next,
        has_more: next < bounds.last,
    }
}
