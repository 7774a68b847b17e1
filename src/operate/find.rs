//! `POST /v1/mails/find`: finds mails by parts of an address, a name or a subject. The operator log records it first.
//!
//! The intake stores a search text with each mail. A mail without one is matched by its letter, and gets one for the next search.
//! A crash after any step leaves only the line in the log and some of those texts.

use super::handler::{Context, Failure};
use super::search::{FoundMail, SearchArguments, filter, shown};
use super::story::time;
use crate::db::operate::find::{Candidate, begin, candidates, found, keep};
use crate::db::operate::search::Filter;
use crate::http::answers::{Time, answers};
use crate::http::lists::{Page, note, refuse_unknown_family};
use crate::mail::codes::RefusalCode;
use crate::mail::search::words_of;
use crate::pipeline::view::MailView;
use crate::ports::{Clock as _, World};

/// Words of one search.
const WORDS_MAX: usize = 8;
/// Bytes of all its words.
const QUERY_BYTES_MAX: usize = 1_000;
/// Mails that one round trip reads: a whole page and one more, and with their letters at most 4 MB.
const ROUND_ROWS: u8 = 101;
/// Round trips of one page. More than one is needed only for mails without a search text.
const ROUNDS_MAX: usize = 10;

/// Logs the search, and answers with a page of mails.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<FoundByParts, Failure> {
    let Context { world, config, .. } = context;
    let arguments: SearchArguments = context.request.json_body()?;
    let page = Page::new(arguments.limit, arguments.after.clone())?;
    let mut filter = Filter {
        rows_max: ROUND_ROWS.into(),
        ..filter(&arguments, &page)?
    };
    let query = arguments.q.as_deref().filter(|query| query.len() <= QUERY_BYTES_MAX);
    let words = words_of(query.unwrap_or_default());
    if !(1..=WORDS_MAX).contains(&words.len()) {
        return Err(Failure::refused(
            RefusalCode::QueryInvalid,
            "Send q with 1 to 8 words, and at most 1000 bytes.",
        ));
    }
    let note = note(arguments.note.clone())?;
    let by = context.operator.attribution(note.as_deref(), world.clock().now());
    let lowest_seq = begin(world.database(), filter.before, &by).await?;
    let mut seqs = Vec::new();
    for _ in 0..ROUNDS_MAX {
        let rows = candidates(world.database(), &words, filter, lowest_seq).await?;
        let mut texts = Vec::new();
        for Candidate { mail, seq, is_match } in &rows {
            let text = MailView::of(mail, config)
                .map(|view| view.search_text())
                .unwrap_or_default();
            if *is_match || text.has_all(&words) {
                seqs.push(*seq);
            }
            texts.extend(text.into_stored().map(|text| (*seq, text)));
        }
        if !texts.is_empty() {
            // The next search makes them again if this write is lost.
            let _ = keep(world.database(), &texts).await;
        }
        let last = rows.last().filter(|_| rows.len() == usize::from(ROUND_ROWS));
        filter.before = last.map_or(lowest_seq, |last| last.seq);
        if last.is_none() || seqs.len() > page.limit {
            break;
        }
    }
    let has_more = seqs.len() > page.limit;
    seqs.truncate(page.limit);
    let reached = seqs.last().copied().filter(|_| has_more).unwrap_or(filter.before);
    let (rows, oldest) = found(world.database(), &seqs, reached).await?;
    refuse_unknown_family(config, filter.family, rows.len())?;
    Ok(FoundByParts {
        items: rows.iter().map(|row| shown(row, None)).collect(),
        next: (reached > 1).then(|| reached.to_string()),
        looked_back_to: oldest.map(time),
    })
}

answers! {
    /// One page of a search by parts, the newest mail first. Only mails within their retention can be found.
    #[derive(Default)]
    struct FoundByParts {
        items: Vec<FoundMail>,
        /// Send it as `after` to look further back; null if there are no older mails. Even an empty page may have one.
        next: Option<String>,
        /// When the oldest mail was recorded that this page has looked at.
        looked_back_to: Option<Time>,
    }
}
