//! `POST /v1/mails/find`: an operator's free-text search. It is recorded in the operator log first.
//!
//! Two kinds of result are merged, newest first. *Exact* matches on an address, id or key come from `search.rs`, and
//! are found by index at any age. *Partial* matches on an address, name or subject need a scan, and each page scans
//! only a bounded range of sequence numbers (`seq`).
//!
//! For example, the first page scans down to mail 5000, and also lists an exact match at 120. Its cursor is `5000-120`:
//! the next page scans below 5000, and skips the exact matches from 120 upwards.
//!
//! The scan reads a search text that is stored with each mail. If a mail has none, the text is built from its content
//! and saved for the next search. A crash is harmless: it leaves only the log line and some of those texts.

use super::causes::refused::RefusedMail;
use super::handler::{Context, Failure};
use super::search::{FoundMail, SearchArguments, exact_matches, filter, search_result};
use super::story::time;
use crate::db::monitoring::refusals;
use crate::db::operate::find::{Candidate, begin, candidates, found, store_search_texts};
use crate::db::operate::search::Filter;
use crate::http::lists::{Page, note, query_invalid};
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::search::query::words_of;
use crate::mail::sorting::StableSort as _;
use crate::pipeline::view::MailView;
use crate::ports::{Clock as _, World};

/// How many mails one round trip reads: a full page, plus one to detect a next page. With content that is at most 4 MB.
const ROUND_ROWS: u8 = 101;
/// The maximum number of round trips for one page. More than one is needed only for mails without a search text.
const ROUNDS_MAX: usize = 10;

/// Logs the search, and responds with a page of mails.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<FoundByParts, Failure> {
    let Context { world, config, .. } = context;
    let arguments: SearchArguments = context.request.json_body()?;
    let (after, lowest_listed) = parse_cursor(arguments.after.as_deref()).ok_or_else(query_invalid)?;
    let page = Page::new(arguments.limit, after)?;
    let (text, apps) = (arguments.text()?, arguments.apps(config));
    let mut filter = Filter {
        rows_max: ROUND_ROWS.into(),
        ..filter(&arguments, apps.as_deref(), &page)?
    };
    let words = words_of(text);
    if words.is_empty() {
        return Err(Failure::refused(
            RefusalCode::QueryInvalid,
            "Send q with at least one word.",
        ));
    }
    let note = note(arguments.note.clone())?;
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    // Log the search, and get the lower end of this page's range. `filter.before` is its exclusive upper end.
    let lowest_seq = begin(world.database(), filter.before, &attribution).await?;
    // Read two pages of exact matches, because the first page of results may already have listed up to a page of them.
    let rows_max = 2 * i64::from(ROUND_ROWS);
    let (exact, hash) = exact_matches(world, config, text, Filter { rows_max, ..filter }).await?;
    // Scan for partial matches. Each round lowers `filter.before` to the point that the scan has reached.
    let mut matching_seqs = Vec::new();
    for _ in 0..ROUNDS_MAX {
        let rows = candidates(
            world.database(),
            &words,
            // The kinds of mail that are not marked as sensitive.
            &config.policy.readable_families(),
            filter,
            lowest_seq,
        )
        .await?;
        let mut texts = Vec::new();
        // SQL has either matched a candidate's stored search text (`is_match`), or the candidate has none, and is
        // matched here. Exact matches are skipped, because they are added after the loop.
        for Candidate { mail, seq, is_match } in &rows {
            let text = MailView::of(mail, config)
                .map(|view| view.search_text())
                .unwrap_or_default();
            if (*is_match || text.has_all(&words)) && exact.iter().all(|row| row.seq != *seq) {
                matching_seqs.push(*seq);
            }
            texts.extend(text.into_stored().map(|text| (*seq, text)));
        }
        if !texts.is_empty() {
            // Save the new search texts. A failure can be ignored, because the next search builds them again.
            let _ = store_search_texts(world.database(), &texts).await;
        }
        // Fewer rows than the limit mean that the range is exhausted.
        let last = rows.last().filter(|_| rows.len() == usize::from(ROUND_ROWS));
        filter.before = last.map_or(lowest_seq, |last| last.seq);
        if last.is_none() || matching_seqs.len() > page.limit {
            break;
        }
    }
    // The first page also lists exact matches that are older than its scanned range, so that a pasted id is found at
    // once. Later pages list only those within their own range that the first page has not shown.
    let lowest_exact = if page.after.is_some() { filter.before } else { 0 };
    let exact_range = lowest_exact..lowest_listed.unwrap_or(i64::MAX);
    matching_seqs.extend(exact.iter().map(|row| row.seq).filter(|seq| exact_range.contains(seq)));
    matching_seqs.order_by_key(|seq| core::cmp::Reverse(*seq));
    let has_more = matching_seqs.len() > page.limit;
    matching_seqs.truncate(page.limit);
    let last_listed = matching_seqs.last().copied();
    // The next page continues below the last listed mail if this page overflowed, but never below the point that the
    // scan reached. At 1 or less, no older mails remain.
    let resume_below = last_listed.filter(|_| has_more).unwrap_or(0).max(filter.before);
    // Load the matching mails, and the creation time of the oldest mail that this page covered.
    let (rows, oldest) = found(world.database(), &matching_seqs, resume_below).await?;
    // If nothing was found, report a misspelt family (kind of mail) or app in the filter.
    arguments.refuse_unknown(config, rows.len(), resume_below <= 1)?;
    // If the query names a recipient, `hash` identifies them, and exact matches show the state for that recipient.
    let items = rows
        .iter()
        .map(|row| match exact.iter().find(|exact_row| exact_row.seq == row.seq) {
            Some(row) => search_result(row, hash.as_deref()),
            None => search_result(row, None),
        });
    let refused = match hash.as_deref().filter(|_| page.after.is_none()) {
        Some(hash) => refusals::of_recipient(world.database(), hash).await?,
        None => Vec::new(),
    };
    Ok(FoundByParts {
        refused: refused.into_iter().map(RefusedMail::from).collect(),
        // Filter by state again, because a recipient's state can differ from that of the whole mail.
        items: items
            .filter(|mail| filter.state.is_none_or(|state| state == mail.state))
            .collect(),
        next: (resume_below > 1).then(
            || match lowest_listed.or(last_listed).filter(|seq| *seq < resume_below) {
                Some(lowest_listed) => format!("{resume_below}-{lowest_listed}"),
                None => resume_below.to_string(),
            },
        ),
        looked_back_to: oldest.map(time),
    })
}

/// Parses a cursor of the form `SEQ` or `SEQ-LISTED`. The scan resumes below `SEQ`. `LISTED` is the lowest `seq` among
/// the exact matches that the first page has already shown.
fn parse_cursor(after: Option<&str>) -> Option<(Option<String>, Option<i64>)> {
    match after.and_then(|after| after.split_once('-')) {
        Some(("", _)) => None,
        Some((after, lowest_listed)) => Some((Some(after.to_owned()), Some(lowest_listed.parse().ok()?))),
        None => Some((after.map(str::to_owned), None)),
    }
}

responses! {
    /// One page of a search, the newest mail first. Parts of a text find only mails within their retention.
    #[derive(Default)]
    struct FoundByParts {
        items: Vec<FoundMail>,
        /// On the first page, if `q` names a recipient: their refused mails, whatever the filters.
        refused: Vec<RefusedMail>,
        /// Send it as `after` to look further back; null if there are no older mails. Even an empty page may have one.
        next: Option<String>,
        /// When the oldest mail was recorded that this page has looked at.
        looked_back_to: Option<Time>,
    }
}
