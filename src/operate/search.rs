//! `POST /v1/mails/search`: finds mails by an exact address, id or idempotency key, or lists the newest. It is a POST
//! to keep addresses out of URLs.

use serde::Deserialize;

use super::handler::{Context, Failure, optional_time, time};
use super::mails::wanted_bounce_type;
use super::search_keys::key_hashes;
use crate::config::Config;
use crate::db::operate::search::{Filter, FoundRow, SearchTerms, find, newest};
use crate::http::lists::{Page, is_sha256, query_invalid, refuse_unknown_family};
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::{BounceType, EventKind};
use crate::mail::id::{normalise_id, stored_message_id};
use crate::mail::proof::identity::KEY_TEXT_BYTES_MAX;
use crate::mail::proof::keys::recipient_hash;
use crate::mail::search::query::{bare, ids_in, recipient_in};
use crate::mail::status::{STATES, Status};
use crate::mail::time::Millis;
use crate::ports::World;

/// The arguments of this endpoint and of `find.rs`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct SearchArguments {
    q: Option<String>,
    family: Option<String>,
    app: Option<String>,
    state: Option<String>,
    bounce_type: Option<String>,
    recorded_from: Option<String>,
    recorded_until: Option<String>,
    pub(super) limit: Option<usize>,
    pub(super) after: Option<String>,
    /// A note for the operator log. Only `find.rs` is logged and accepts it.
    pub(super) note: Option<String>,
}

impl SearchArguments {
    /// The trimmed search text, which may be empty.
    pub(super) fn text(&self) -> Result<&str, Failure> {
        let text = self.q.as_deref().unwrap_or_default().trim();
        if text.len() > KEY_TEXT_BYTES_MAX {
            return Err(Failure::invalid_query("Send q with at most 2048 bytes."));
        }
        Ok(text)
    }

    /// Validates the filters. The cursor is a sequence number, and the page lists the mails before it.
    pub(super) fn filter<'a>(&'a self, apps: Option<&'a [String]>, page: &Page) -> Result<Filter<'a>, Failure> {
        let state = self.state.as_deref();
        if state.is_some_and(|state| !STATES.contains(&state)) {
            return Err(Failure::invalid_query(
                "Send a state that search results can have, such as waiting, delivered or bounced.",
            ));
        }
        let invalid_time =
            || Failure::invalid_query("Send recordedFrom and recordedUntil as RFC 3339 times with an offset.");
        let before = page.after.as_deref().map_or(Ok(i64::MAX), str::parse);
        Ok(Filter {
            family: self.family.as_deref(),
            apps,
            state,
            bounce_type: wanted_bounce_type(self.bounce_type.as_deref())?,
            from: optional_time(self.recorded_from.as_deref(), invalid_time)?.unwrap_or_default(),
            until: optional_time(self.recorded_until.as_deref(), invalid_time)?.unwrap_or(Millis::new(i64::MAX)),
            before: before.ok().filter(|seq| *seq > 0).ok_or_else(query_invalid)?,
            rows_max: page.rows_max(),
        })
    }

    /// The names under which the mails of `app` may be stored: its own, and the ids of its tokens.
    pub(super) fn apps(&self, config: &Config) -> Option<Vec<String>> {
        self.app.as_ref().map(|app| config.app_tokens.names_of(app))
    }

    /// Refuses an unknown family or app, so that a typo does not look like an empty result.
    ///
    /// A removed app may still have old mails, so an app is refused only if this one page covered all mails. `is_last`
    /// means that no page follows.
    pub(super) fn refuse_unknown_app_or_family(
        &self,
        config: &Config,
        rows_found: usize,
        is_last: bool,
    ) -> Result<(), Failure> {
        let covers_all_mails = is_last && self.after.is_none();
        if rows_found == 0
            && covers_all_mails
            && let Some(app) = &self.app
            && config.app_tokens.names().all(|name| name != app)
        {
            let detail = "Nothing of this app was found, and no app's token has that name.";
            return Err(Failure::invalid_query(detail));
        }
        Ok(refuse_unknown_family(config, self.family.as_deref(), rows_found)?)
    }
}

/// Responds with a page of mails. Its cursor `next` is set in two cases:
///
/// - More mails were found than fit. The queries read one extra row to show that.
/// - Without a search text, a request scans only a bounded range of mails, and older ones remain. So even an empty page
///   may have a next one. `unscanned_below` is the sequence number at which the scan stopped.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<FoundMails, Failure> {
    let Context { world, config, .. } = context;
    let arguments: SearchArguments = context.request.json_body()?;
    if arguments.note.is_some() {
        return Err(Failure::refused(
            RefusalCode::OperationInvalid,
            "Leave note out: this search is not logged.",
        ));
    }
    let page = Page::new(arguments.limit, arguments.after.clone())?;
    let (text, apps) = (arguments.text()?, arguments.apps(config));
    let filter = arguments.filter(apps.as_deref(), &page)?;
    let (mut rows, unscanned_below, recipient_hash) = if text.is_empty() {
        let (rows, unscanned_below) = newest(world.database(), filter).await?;
        (rows, unscanned_below, None)
    } else {
        let matches = exact_matches(world, config, text, filter).await?;
        (matches.rows, None, matches.recipient_hash)
    };
    arguments.refuse_unknown_app_or_family(config, rows.len(), unscanned_below.is_none())?;
    let next = if rows.len() > page.limit {
        rows.truncate(page.limit);
        rows.last().map(|last| last.seq)
    } else {
        unscanned_below
    };
    Ok(FoundMails {
        items: rows
            .iter()
            .filter_map(|row| search_result(row, recipient_hash.as_deref(), &filter))
            .collect(),
        next: next.map(|seq| seq.to_string()),
        recipient_hash,
    })
}

/// The mails that match a search, newest first.
pub(super) struct Matches {
    pub(super) rows: Vec<FoundRow>,
    /// Set if the search text identifies a recipient.
    pub(super) recipient_hash: Option<String>,
}

/// Returns the mails whose address, id or key is exactly this text.
pub(super) async fn exact_matches(
    world: &impl World,
    config: &Config,
    text: &str,
    filter: Filter<'_>,
) -> Result<Matches, Failure> {
    // `bare` strips labels and punctuation from pasted text: `Re: #4711.` becomes `4711`. Both spellings are searched.
    let (bare, ids) = (bare(text), ids_in(text));
    // Recipients are searched by the hash of their address. The text may be an address, or such a hash itself.
    let hash = match recipient_in(text) {
        Some(address) => Some(recipient_hash(&config.recipient_secret, &address)),
        None => is_sha256(&bare).then(|| bare.to_ascii_lowercase()),
    };
    let mut spellings = vec![text, &bare];
    spellings.dedup();
    let terms = SearchTerms {
        ids: &ids,
        provider_ids: &provider_ids(text, &spellings),
        // Keys find no mails that are hidden from operators, where a match could confirm a guessed one-time code.
        readable: &config.policy.readable_families(),
        recipient_hash: hash.as_deref(),
        keys: spellings
            .iter()
            .flat_map(|spelling| key_hashes(config, spelling, filter.family))
            .collect(),
    };
    let rows = find(world.database(), &terms, filter).await?;
    // A pasted `Message-ID` such as `abc@mail.example` looks like an address, so it was hashed above. If mails were
    // found and none went to that address, the text was an id, and the response must not name a recipient.
    // `outcomes.of` looks up a recipient of the mail; the result's `hash` is empty if there is no such recipient.
    let lacks_recipient = |row: &FoundRow| row.outcomes.of(hash.as_deref()).hash.is_empty();
    let is_message_id = !rows.is_empty() && rows.iter().all(lacks_recipient);
    Ok(Matches {
        rows,
        recipient_hash: if is_message_id { None } else { hash },
    })
}

/// Returns each form in which the text may be stored as a provider's id of a mail.
fn provider_ids(text: &str, spellings: &[&str]) -> Vec<String> {
    let spellings = spellings.iter().copied();
    // A `Message-ID` may stand alone, or in angle brackets within a header's line.
    let in_brackets = text.split(['<', '>']).nth(1);
    let message_ids = in_brackets
        .into_iter()
        .chain(spellings.clone())
        .filter(|id| id.contains('@'));
    spellings
        .map(normalise_id)
        .chain(message_ids.filter_map(stored_message_id))
        .collect()
}

/// Converts a row to a result. With `recipient_hash`, the state is that recipient's, and not the whole mail's. The two
/// can differ, so the filters by state and bounce type are applied again here.
pub(super) fn search_result(row: &FoundRow, recipient_hash: Option<&str>, filter: &Filter<'_>) -> Option<FoundMail> {
    let outcome = row.outcomes.of(recipient_hash);
    let bounce_type = outcome.bounce_type.map(BounceType::as_str);
    if filter.state.is_some_and(|state| state != outcome.state())
        || filter.bounce_type.is_some_and(|wanted| Some(wanted) != bounce_type)
    {
        return None;
    }
    Some(FoundMail {
        id: row.id.clone(),
        seq: row.seq,
        family: row.family.clone(),
        state: outcome.state(),
        status: outcome.status,
        cause: outcome.cause,
        delivery: outcome.delivery.map(EventKind::as_str),
        bounce_type,
        unclear: outcome.is_unclear,
        created_at: time(row.created_at),
        settled_at: row.settled_at.map(time),
        resend_of: row.resend_of.clone(),
    })
}

responses! {
    /// A mail that a search has found. If `q` names a recipient, the state is that recipient's.
    struct FoundMail {
        id: String,
        seq: i64,
        family: String,
        /// One word for `status` and `delivery` together.
        state: &'static str,
        status: Status,
        cause: String,
        delivery: Option<&'static str>,
        /// Why the recipient's side did not take it: `permanent`, `mailbox_full`, `transient` or `undetermined`.
        #[serde(skip_serializing_if = "Option::is_none")]
        bounce_type: Option<&'static str>,
        /// Whether a bounce, a complaint or the provider's suppression may be about this recipient or another.
        unclear: bool,
        created_at: Time,
        settled_at: Option<Time>,
        resend_of: Option<String>,
    }

    /// One page of a search, the newest mail first.
    #[derive(Default)]
    struct FoundMails {
        items: Vec<FoundMail>,
        /// Send it as `after` for the next page; null on the last one. Even an empty page may have one.
        next: Option<String>,
        /// If `q` names a recipient: the hash, which finds the same mails and names nobody.
        recipient_hash: Option<String>,
    }
}
