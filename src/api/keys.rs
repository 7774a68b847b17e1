//! `POST /v1/keys/status`: an app finds mails by their families and keys. It only reads, but a key may be personal data,
//! and so stays out of the URL.

use serde_json::Value;

use super::letterbox::{IntentState, states_response};
use super::outbox::OutboxRefusal;
use crate::config::Config;
use crate::db::intake::known::{KeyRecord, key_records};
use crate::db::intake::statuses::{KnownStatus, states};
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::intent::{BODY_BYTES_MAX, MailKey, check_mail_key, read_document};
use crate::mail::message::fields::{Member, request};
use crate::mail::problem::{Fault, Problem, Problems};
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Families, lookup_row};
use crate::ports::World;
use crate::ports::database::DatabaseError;

const KEYS_MAX: usize = 200;
const KEYS_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 200 keys.");

request! {
    /// Keys that are answered each by itself.
    struct KeysRequest<'a> {
        #[schemars(length(min = 1, max = KEYS_MAX))]
        keys: Vec<crate::mail::intent::MailKeyRequest<'static>>,
    }
}

responses! {
    /// An answer for each key, in the request's order.
    struct KeyAnswers<'a> {
        keys: Vec<KeyAnswer<'a>>,
    }

    /// What Sealpost knows of a key.
    struct KeyAnswer<'a> {
        /// Of the key's newest mail, if it has one.
        #[serde(skip_serializing_if = "Option::is_none")]
        state: Option<IntentState<'a>>,
        /// Why a key without a mail is refused.
        #[serde(skip_serializing_if = "Option::is_none")]
        refusal: Option<OutboxRefusal<'a>>,
        /// Its family's key field, if it has just one.
        #[serde(skip_serializing_if = "Option::is_none")]
        key_field: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        last_change: Option<LastChange>,
    }

    /// The last row or request that has replaced or canceled a key's mails. Earlier rows of the key no longer count.
    struct LastChange {
        committed_at: i64,
        seq: i64,
        /// Whether it is refused, and no mail has come after it.
        refused: bool,
    }
}

/// What is found for one key.
struct Found {
    key: Option<MailKey>,
    refusal: Option<Problem>,
    record: Option<KeyRecord>,
}

impl Found {
    fn state<'a>(&self, states: &'a [KnownStatus]) -> Option<&'a KnownStatus> {
        let id = self.record.as_ref()?.id.as_ref()?;
        states.iter().find(|state| state.asked == *id)
    }

    fn answer<'a>(&'a self, states: &'a [KnownStatus], config: &'a Config) -> KeyAnswer<'a> {
        let is_merged = self.record.as_ref().is_some_and(|record| record.is_merged);
        let state = self.state(states).map(|state| IntentState::of(state, is_merged));
        let family = self.key.as_ref().and_then(|key| config.policy.family(&key.family));
        KeyAnswer {
            // A mail can outlive its family, and a canceled row can come before it.
            refusal: self.refusal.as_ref().filter(|_| state.is_none()).map(OutboxRefusal::of),
            state,
            // With it, the client finds a row of its outbox that has the key in that spelling.
            key_field: match family.map(|family| family.key_fields) {
                Some([only]) => Some(*only),
                _ => None,
            },
            last_change: self.record.as_ref().and_then(|record| {
                Some(LastChange {
                    committed_at: record.changed_at?,
                    seq: record.changed_seq?,
                    refused: record.is_open,
                })
            }),
        }
    }
}

/// Answers a list key by key. For a single key it responds like `GET /v1/intents`, with one state or none.
pub(super) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    request.require_json("Send the keys as application/json.")?;
    let body = request.require_body("Send only the family, the key and the revision of each email.")?;
    let document = read_document(body, BODY_BYTES_MAX)?;
    let is_list = document.get("keys").is_some();
    let keys = if is_list { listed(&document)? } else { vec![document] };
    let (found, states) = find(world, config, &keys).await?;
    let Some(only) = found.first().filter(|_| !is_list) else {
        let keys = Vec::from_iter(found.iter().map(|key| key.answer(&states, config)));
        return Ok(Response::json(200, KeyAnswers { keys }));
    };
    let KeyAnswer { state, key_field, .. } = only.answer(&states, config);
    match &only.refusal {
        Some(problem) if state.is_none() => Err(problem.clone().into()),
        _ => Ok(states_response(Vec::from_iter(state), key_field)),
    }
}

fn listed(document: &Value) -> Result<Vec<Value>, Problem> {
    let (root, mut problems) = (Member::<()>::root(document), Problems::default());
    let keys = root.open(&mut problems, KeysRequest::take).map(|request| {
        let entries = request.keys.entries::<()>(KEYS_MAX, KEYS_EXPECTED, &mut problems);
        Vec::from_iter(entries.map(|key| key.get().cloned().unwrap_or_default()))
    });
    problems.into_value(keys, RefusalCode::IntentsInvalid)
}

/// Takes two round trips at most.
async fn find<W: World>(
    world: &W,
    config: &Config,
    keys: &[Value],
) -> Result<(Vec<Found>, Vec<KnownStatus>), DatabaseError> {
    let families = Families::of(world, config);
    let mut found = Vec::from_iter(keys.iter().map(|key| {
        let (key, refusal) = match check_mail_key(key, &families) {
            Ok((key, refusal)) => (Some(key), refusal),
            Err(problem) => (None, Some(problem)),
        };
        Found {
            key,
            refusal,
            record: None,
        }
    }));
    let may_use = |key: &&MailKey| config.caller.as_ref().is_none_or(|app| app.may_use(&key.family));
    let (places, rows): (Vec<_>, Vec<_>) = (found.iter_mut())
        .filter_map(|Found { key, record, .. }| Some((record, lookup_row(config, key.as_ref().filter(may_use)?))))
        .unzip();
    for (place, record) in places.into_iter().zip(key_records(world.database(), &rows).await?) {
        *place = Some(record);
    }
    let ids = Vec::from_iter(found.iter().filter_map(|key| key.record.as_ref()?.id.as_deref()));
    let states = if ids.is_empty() {
        Vec::new()
    } else {
        states(world.database(), &ids, config.isolated_caller().as_deref()).await?
    };
    Ok((found, states))
}
