//! `POST /v1/mails/find`: an operator's free-text search. It is recorded in the operator log first.
//!
//! Two kinds of result are merged, newest first. *Exact* matches on an address, id or key come from `search.rs`, and
//! are found by index at any age. *Partial* matches on an address, name or subject need a scan, and each page scans
//! only a bounded range of sequence numbers (`seq`).
//!
//! The scan reads a search text that is stored with each mail. If a mail has none, the text is built from its content
//! and saved for the next search. A crash is harmless: it leaves only the log line and some of those texts.

use super::causes::refused::RefusedMail;
use super::handler::{Context, Failure, time};
use super::search::{FoundMail, Matches, SearchArguments, exact_matches, search_result};
use crate::db::monitoring::refusals;
use crate::db::operate::find::{candidates, log_and_bound_scan, read_found, store_search_texts};
use crate::db::operate::search::Filter;
use crate::http::lists::{Page, query_invalid};
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::search::query::words_of;
use crate::mail::sorting::StableSort as _;
use crate::pipeline::view::MailView;
use crate::ports::World;

/// How many mails one round trip reads: a full page, plus one to detect a next page. With content that is at most 4 MB.
const ROUND_ROWS: u8 = 101;
/// The maximum number of round trips for one page. More than one is needed only for mails without a search text.
const ROUNDS_MAX: usize = 10;

/// Where a search continues, written as `SCAN_BELOW` or `SCAN_BELOW-LOWEST_LISTED`.
///
/// For example, the first page scans down to mail 5000, and also lists an exact match at 120. Its cursor is `5000-120`:
/// the next page scans below 5000, and skips the exact matches from 120 upwards.
struct Cursor {
    /// An ordinary page cursor, which is validated with the filters. It is empty for the first page.
    scan_below: String,
    /// The lowest `seq` among the exact matches that the first page has listed ahead of the scan.
    lowest_listed: Option<i64>,
}

impl Cursor {
    fn parse(text: &str) -> Option<Self> {
        let (scan_below, lowest_listed) = match text.split_once('-') {
            Some(("", _)) => return None,
            Some((scan_below, lowest_listed)) => (scan_below, Some(lowest_listed.parse().ok()?)),
            None => (text, None),
        };
        Some(Self {
            scan_below: scan_below.to_owned(),
            lowest_listed,
        })
    }

    /// Writes the cursor that follows this one, after a page with these mails.
    fn next(&self, listed: &Scan) -> String {
        let scan_below = listed.scanned_to;
        match self.lowest_listed.or(listed.seqs.last().copied()) {
            Some(lowest_listed) if lowest_listed < scan_below => format!("{scan_below}-{lowest_listed}"),
            _ => scan_below.to_string(),
        }
    }
}

/// The matching mails of one page.
struct Scan {
    /// Their sequence numbers, highest first.
    seqs: Vec<i64>,
    /// The next page scans the mails below this `seq`.
    scanned_to: i64,
}

impl Scan {
    /// Adds the exact matches that belong on this page, and cuts the result to the page's size.
    fn merge(&mut self, exact: &Matches, cursor: &Cursor, page: &Page) {
        // The first page also lists exact matches that are older than its scanned range, so that a pasted id is found
        // at once. Later pages list only those within their own range that the first page has not shown.
        let lowest_exact_seq = if page.after.is_some() { self.scanned_to } else { 0 };
        let range = lowest_exact_seq..cursor.lowest_listed.unwrap_or(i64::MAX);
        self.seqs
            .extend(exact.rows.iter().map(|row| row.seq).filter(|seq| range.contains(seq)));
        self.seqs.order_by_key(|seq| core::cmp::Reverse(*seq));
        if self.seqs.len() > page.limit {
            self.seqs.truncate(page.limit);
            // The next page has to scan the mails again that did not fit.
            self.scanned_to = self.scanned_to.max(self.seqs.last().copied().unwrap_or(0));
        }
    }
}

/// Logs the search, and responds with a page of mails.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<WordSearchResults, Failure> {
    let Context { world, config, .. } = context;
    let arguments: SearchArguments = context.request.json_body()?;
    let cursor = Cursor::parse(arguments.after.as_deref().unwrap_or_default()).ok_or_else(query_invalid)?;
    let page = Page::new(arguments.limit, Some(cursor.scan_below.clone()))?;
    let (text, apps) = (arguments.text()?, arguments.apps(config));
    let filter = arguments.filter(apps.as_deref(), &page)?;
    let words = words_of(text);
    if words.is_empty() {
        return Err(Failure::refused(
            RefusalCode::QueryInvalid,
            "Send q with at least one word.",
        ));
    }
    let attribution = context.attribution(arguments.note.as_deref())?;
    let lowest_seq = log_and_bound_scan(world.database(), filter.before, &attribution).await?;

    // Read two pages of exact matches, because the first page of results may already have listed up to a page of them.
    let rows_max = 2 * i64::from(ROUND_ROWS);
    let exact = exact_matches(world, config, text, Filter { rows_max, ..filter }).await?;
    let mut listed = scan(&context, &words, filter, lowest_seq, &exact, page.limit).await?;
    listed.merge(&exact, &cursor, &page);

    let (rows, looked_back_to) = read_found(world.database(), &listed.seqs, listed.scanned_to).await?;
    // Sequence numbers start at 1.
    let has_older_mails = listed.scanned_to > 1;
    arguments.refuse_unknown(config, rows.len(), !has_older_mails)?;
    let recipient_hash = exact.recipient_hash.as_deref();
    let items = rows.iter().filter_map(
        |row| match exact.rows.iter().find(|exact_row| exact_row.seq == row.seq) {
            Some(exact_row) => search_result(exact_row, recipient_hash, filter.state),
            None => search_result(row, None, filter.state),
        },
    );
    let refused = match recipient_hash {
        Some(hash) if page.after.is_none() => refusals::of_recipient(world.database(), hash).await?,
        _ => Vec::new(),
    };
    Ok(WordSearchResults {
        items: items.collect(),
        refused: refused.into_iter().map(RefusedMail::from).collect(),
        next: has_older_mails.then(|| cursor.next(&listed)),
        looked_back_to: looked_back_to.map(time),
    })
}

/// Scans from `filter.before` down to `lowest_seq` for mails that have all the words and are not among `exact`. It
/// stops early once it has more than `limit` of them.
async fn scan<W: World>(
    context: &Context<'_, W>,
    words: &[[String; 2]],
    mut filter: Filter<'_>,
    lowest_seq: i64,
    exact: &Matches,
    limit: usize,
) -> Result<Scan, Failure> {
    let Context { world, config, .. } = *context;
    let readable_families = config.policy.readable_families();
    filter.rows_max = ROUND_ROWS.into();
    let mut seqs = Vec::new();
    for _ in 0..ROUNDS_MAX {
        let rows = candidates(world.database(), words, &readable_families, filter, lowest_seq).await?;
        let mut new_texts = Vec::new();
        for row in &rows {
            // SQL has either matched the mail's stored search text, or the mail has none and is matched here.
            let text = MailView::of(&row.mail, config)
                .map(|view| view.search_text())
                .unwrap_or_default();
            if (row.is_match || text.has_all(words)) && exact.rows.iter().all(|exact_row| exact_row.seq != row.seq) {
                seqs.push(row.seq);
            }
            new_texts.extend(text.into_stored().map(|text| (row.seq, text)));
            filter.before = row.seq;
        }
        if !new_texts.is_empty() {
            // A failure can be ignored, because the next search builds these texts again.
            let _ = store_search_texts(world.database(), &new_texts).await;
        }
        if rows.len() != usize::from(ROUND_ROWS) {
            // No candidates are left in the range.
            return Ok(Scan {
                seqs,
                scanned_to: lowest_seq,
            });
        }
        if seqs.len() > limit {
            break;
        }
    }
    Ok(Scan {
        seqs,
        scanned_to: filter.before,
    })
}

responses! {
    /// One page of a search, the newest mail first. Parts of a text find only mails within their retention.
    #[serde(rename = "FoundByParts")]
    struct WordSearchResults {
        items: Vec<FoundMail>,
        /// On the first page, if `q` names a recipient: their refused mails, whatever the filters.
        refused: Vec<RefusedMail>,
        /// Send it as `after` to look further back; null if there are no older mails. Even an empty page may have one.
        next: Option<String>,
        /// When the oldest mail was recorded that this page has looked at.
        looked_back_to: Option<Time>,
    }
}
