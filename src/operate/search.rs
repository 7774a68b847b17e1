//! `POST /v1/mails/search`: finds mails by an exact address, id or key, or lists the newest. It is a POST to keep
//! addresses out of URLs.
//!
//! A *key* is the value, such as an order number, by which Sealpost deduplicates an app's requests. Keys are stored
//! only as hashes that also cover the family (kind of mail) or app, and a *revision*, a number that the app raises to
//! send a corrected mail under the same key.
//!
//! The search therefore hashes the text in each plausible combination, and looks all of them up. For example, `4711` is
//! tried as a string and as a number, in every family, with the revisions 0 to 9.

use serde::Deserialize;
use serde_json::{Map, Value};

use super::handler::{Context, Failure};
use super::story::time;
use crate::config::Config;
use crate::db::operate::search::{Filter, FoundRow, SearchTerms, find, newest};
use crate::http::lists::{Page, is_sha256, query_invalid, refuse_unknown_family};
use crate::http::message::Response;
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::EventKind;
use crate::mail::family::Family;
use crate::mail::id::{as_stored, stored_message_id};
use crate::mail::proof::identity::{Identity, KEY_TEXT_BYTES_MAX, KeyValue};
use crate::mail::proof::keys::{business_keys, recipient_hash};
use crate::mail::search::query::{bare, ids_in, recipient_in};
use crate::mail::status::{STATES, Status};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::provider;

/// How many revision numbers are tried, starting from 0.
const REVISIONS: u32 = 10;
/// The limit on the hashes computed for one spelling of the text. Low revisions are tried first.
const KEYS_MAX: usize = 1_000;
/// The limit on interpretations of a text as one family's key. Each numeric field doubles them, because the app may
/// have sent a string or a number.
const INTERPRETATIONS_MAX: usize = 16;

/// The arguments of this endpoint and of `find.rs`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct SearchArguments {
    q: Option<String>,
    family: Option<String>,
    app: Option<String>,
    state: Option<String>,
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
        let text = Some(self.q.as_deref().unwrap_or_default().trim());
        text.filter(|text| text.len() <= KEY_TEXT_BYTES_MAX)
            .ok_or_else(|| Failure::refused(RefusalCode::QueryInvalid, "Send q with at most 2048 bytes."))
    }

    /// The names under which the mails of `app` are stored.
    pub(super) fn apps(&self, config: &Config) -> Option<Vec<String>> {
        self.app.as_ref().map(|app| config.producers.names_of(app))
    }

    /// Refuses an unknown family or app, so that a typo does not look like an empty result.
    ///
    /// A removed app may still have old mails, so an app is refused only if this one page covered all mails. `is_last`
    /// means that no page follows.
    pub(super) fn refuse_unknown(&self, config: &Config, rows_found: usize, is_last: bool) -> Result<(), Response> {
        let covers_all_mails = is_last && self.after.is_none();
        if rows_found == 0
            && covers_all_mails
            && self
                .app
                .as_ref()
                .is_some_and(|app| config.producers.names().all(|name| name != app))
        {
            let detail = "Nothing of this app was found, and no app's token has that name.";
            return Err(Response::problem(RefusalCode::QueryInvalid, detail));
        }
        refuse_unknown_family(config, self.family.as_deref(), rows_found)
    }
}

/// Responds with a page of mails.
pub(crate) async fn respond<W: World>(context: Context<'_, W>) -> Result<FoundMails, Failure> {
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
    let filter = filter(&arguments, apps.as_deref(), &page)?;
    // Without a text, one page scans only a bounded range of mails. `scan_cursor` is set if older mails remain.
    let (mut rows, scan_cursor, hash) = if text.is_empty() {
        let (rows, scan_cursor) = newest(world.database(), filter).await?;
        (rows, scan_cursor, None)
    } else {
        let (rows, hash) = exact_matches(world, config, text, filter).await?;
        (rows, None, hash)
    };
    arguments.refuse_unknown(config, rows.len(), scan_cursor.is_none())?;
    let has_more = rows.len() > page.limit;
    rows.truncate(page.limit);
    let next = rows.last().filter(|_| has_more).map(|last| last.seq).or(scan_cursor);
    let items = rows.iter().map(|row| search_result(row, hash.as_deref()));
    // Filter by state again, because a recipient's state can differ from that of the whole mail.
    let items = items.filter(|mail| filter.state.is_none_or(|state| state == mail.state));
    Ok(FoundMails {
        items: items.collect(),
        next: next.map(|seq| seq.to_string()),
        recipient_hash: hash,
    })
}

/// Returns the mails whose address, id or key is exactly this text, and the recipient's hash if the text identifies
/// one.
pub(super) async fn exact_matches<W: World>(
    world: &W,
    config: &Config,
    text: &str,
    filter: Filter<'_>,
) -> Result<(Vec<FoundRow>, Option<String>), Failure> {
    // `bare` strips labels and punctuation from pasted text: `Re: #4711.` becomes `4711`. Both spellings are searched.
    let (bare, ids) = (bare(text), ids_in(text));
    let hash = match recipient_in(text) {
        Some(address) => Some(recipient_hash(&config.recipient_secret, &address)),
        None => is_sha256(&bare).then(|| bare.to_ascii_lowercase()),
    };
    let mut spellings = vec![text, &bare];
    spellings.dedup();
    // A `Message-ID` may stand alone, or in angle brackets within a header's line.
    let message_ids = text
        .split(['<', '>'])
        .nth(1)
        .into_iter()
        .chain(spellings.iter().copied());
    let message_ids = message_ids.filter(|id| id.contains('@')).filter_map(stored_message_id);
    let terms = SearchTerms {
        ids: &ids,
        texts: &Vec::from_iter(spellings.iter().copied().map(as_stored).chain(message_ids)),
        readable: &config.policy.readable_families(),
        providers: provider::ALL.iter().map(|provider| provider.name()).collect(),
        recipient_hash: hash.as_deref(),
        keys: spellings
            .iter()
            .flat_map(|spelling| keys(config, spelling, filter.family))
            .collect(),
    };
    let rows = find(world.database(), &terms, filter).await?;
    // A `Message-ID` looks like an address. If none of the found mails has it as a recipient, return no hash.
    // (`reach.of` gives one recipient's result, whose `hash` is empty if the mail has no such recipient.)
    let is_message_id = !rows.is_empty() && rows.iter().all(|row| row.reach.of(hash.as_deref()).hash.is_empty());
    Ok((rows, hash.filter(|_| !is_message_id)))
}

/// Validates the filter arguments. The cursor is a sequence number, and the page lists the mails before it.
pub(super) fn filter<'a>(
    arguments: &'a SearchArguments,
    apps: Option<&'a [String]>,
    page: &Page,
) -> Result<Filter<'a>, Response> {
    let time = |text: &Option<String>, otherwise: i64| {
        let at = text
            .as_deref()
            .map_or(Ok(Millis::new(otherwise)), Millis::parse_rfc3339);
        at.map_err(|_| {
            Response::problem(
                RefusalCode::QueryInvalid,
                "Send recordedFrom and recordedUntil as RFC 3339 times with an offset.",
            )
        })
    };
    let state = arguments.state.as_deref();
    if state.is_some_and(|state| !STATES.contains(&state)) {
        return Err(Response::problem(
            RefusalCode::QueryInvalid,
            "Send a state that search results can have, such as waiting, delivered or bounced.",
        ));
    }
    let before = page.after.as_deref().map_or(Ok(i64::MAX), str::parse);
    Ok(Filter {
        family: arguments.family.as_deref(),
        apps,
        state,
        from: time(&arguments.recorded_from, 0)?,
        until: time(&arguments.recorded_until, i64::MAX)?,
        before: before.ok().filter(|seq| *seq > 0).ok_or_else(query_invalid)?,
        rows_max: page.rows_max(),
    })
}

/// Computes the key hashes that a text may stand for, for every app, and for every family unless `only_family` is set.
fn keys(config: &Config, text: &str, only_family: Option<&str>) -> Vec<String> {
    // The Resend-compatible API hashes an `Idempotency-Key` as `POSITION key TEXT`, and has no revisions. Position 0
    // finds a single mail, or the first mail of a batch.
    let resend_key = Identity::Caller(format!("0 key {text}"));
    let apps = config
        .producers
        .names()
        .flat_map(|name| config.producers.names_of(name));
    // Each entry is (namespace, key, number of revisions to try).
    let mut interpretations: Vec<_> = apps.map(|app| (format!("{app}/"), resend_key.clone(), 1)).collect();
    let families = config.policy.families();
    for family in families.filter(|family| only_family.is_none_or(|name| name == family.name)) {
        // An app that is restricted to its own mails has a namespace of its own in each family.
        let app_namespaces = config.isolated_app_names().into_iter();
        let app_namespaces = app_namespaces.map(|app| format!("{app}/{}", family.name));
        let identities = identities(family, text);
        for namespace in app_namespaces.chain([family.name.to_owned()]) {
            interpretations.extend(identities.iter().map(|key| (namespace.clone(), key.clone(), REVISIONS)));
        }
    }
    let mut keys = Vec::new();
    for revision in 0..REVISIONS {
        for (namespace, identity, _) in interpretations.iter().filter(|(.., revisions)| revision < *revisions) {
            if keys.len() >= KEYS_MAX {
                return keys;
            }
            // The hash is keyed with a secret that can be rotated, so try each secret that is still accepted.
            let secrets = config.keys.accepted();
            keys.extend(secrets.flat_map(|secret| business_keys(secret, namespace, identity, revision)));
        }
    }
    keys
}

/// Interprets a text as an idempotency key chosen by the app, and as the values of the family's key fields. Those may
/// be a JSON object, or plain values in the fields' order.
fn identities(family: &Family, text: &str) -> Vec<Identity> {
    let fields = family.key_fields;
    let values: Vec<String> = match serde_json::from_str::<Map<String, Value>>(text) {
        Ok(members) => {
            let plain = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            fields
                .iter()
                .filter_map(|field| members.get(*field).map(plain))
                .collect()
        }
        Err(_) if fields.len() == 1 => vec![text.to_owned()],
        Err(_) => {
            let words = text.split([' ', ',']).filter(|word| !word.is_empty());
            words.map(str::to_owned).collect()
        }
    };
    // Build every combination of string and number values. Start with one empty tuple, or with none if the number of
    // values is wrong.
    let mut tuples = vec![Vec::new(); usize::from(!fields.is_empty() && values.len() == fields.len())];
    for (field, value) in fields.iter().zip(values) {
        // Only a number's canonical spelling counts: `007` can only have been a string.
        let number = value.parse().ok().filter(|number: &i64| number.to_string() == value);
        let mut extended_tuples = Vec::new();
        for part in [KeyValue::Text(value)].into_iter().chain(number.map(KeyValue::Integer)) {
            let member = [((*field).to_owned(), part)];
            extended_tuples.extend(tuples.iter().map(|tuple| [tuple.as_slice(), &member].concat()));
        }
        extended_tuples.truncate(INTERPRETATIONS_MAX);
        tuples = extended_tuples;
    }
    let tuples = tuples.into_iter().map(Identity::Tuple);
    tuples.chain([Identity::Caller(text.to_owned())]).collect()
}

/// Converts a row to a result. With `hash`, the state is that recipient's, and not the whole mail's.
pub(super) fn search_result(row: &FoundRow, hash: Option<&str>) -> FoundMail {
    let outcome = row.reach.of(hash);
    FoundMail {
        id: row.id.clone(),
        seq: row.seq,
        family: row.family.clone(),
        state: outcome.state(),
        status: outcome.status,
        cause: outcome.cause(&row.cause).to_owned(),
        delivery: outcome.delivery.map(EventKind::as_str),
        unclear: outcome.is_unclear,
        created_at: time(row.created_at),
        settled_at: row.settled_at.map(time),
        resend_of: row.resend_of.clone(),
    }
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
