//! `POST /emails` and `POST /emails/batch` of the Resend-compatible API. Each mail is translated into an intent and
//! recorded.
//!
//! A request that repeats an `Idempotency-Key` must get the ids of the first request, even if the settings have changed
//! in between. For example, a mail is accepted, its response is lost, and its sender is then disallowed. The app's
//! retry now fails validation, but an error would be false, because the mail is recorded. So before mails are refused,
//! `record_or_find_earlier` looks for those of an earlier request.

use serde_json::Value;

use super::Emails;
use super::errors::sentences;
use super::idempotency::{AtPosition, KeyedRequest};
use super::translate::refused_mail::family_of;
use super::translate::{intent_of, with_resend_field_names};
use crate::api::refusals::{BodyLayout, code_of, count_refused_mails};
use crate::config::Config;
use crate::db::publish::MailToPublish;
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::codes::FieldCode;
use crate::mail::id::UUID;
use crate::mail::intent::{Checks, INTENTS_MAX, Intent, invalid, joined, read_document, refuse_too_many_files};
use crate::mail::problem::{Fault, Pointer, Problem};
use crate::mail::proof::keys::recipient_hash;
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Families, IntakeError, record_parsed};
use crate::ports::World;

/// The size limit of a request without its files (8 MiB). It fits 100 mails with 60 kB of HTML each, after JSON
/// escaping.
pub(in crate::api) const BODY_BYTES_MAX: usize = 8 * 1024 * 1024;

/// As at Resend.
const IDEMPOTENCY_KEY_CHARS_MAX: usize = 256;

const LIST_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 100 emails.");
const KEY_INVALID: Fault = Fault::new(
    FieldCode::IdempotencyKeyInvalid,
    "Send an Idempotency-Key of 1 to 256 characters.",
);

/// The error that a repeated batch gets for a mail that is valid now, but that the first request did not record.
const REFUSED_BEFORE: &str = "This email was refused when the key was first used. Send it again under a new key.";

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Single,
    /// One invalid mail refuses the whole batch.
    StrictBatch,
    /// The valid mails are recorded, and the response lists an error for each of the others.
    PermissiveBatch,
}

/// Records one mail or a batch, and counts the refused mails so that operators notice them.
pub(super) async fn send<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Emails,
) -> Result<Response, Failure> {
    let mut left_out = Vec::new();
    let response = handle_request(world, config, request, endpoint, &mut left_out).await;
    let layout = BodyLayout {
        body_bytes_max: BODY_BYTES_MAX,
        // The mails are the whole body.
        mails_pointer: "",
        family_of,
    };
    count_refused_mails(world, config, request, layout, &response, &left_out).await;
    response
}

/// Validates and records the request. Appends to `left_out_codes` the position and error code of each mail that a
/// permissive batch leaves out.
async fn handle_request<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Emails,
    left_out_codes: &mut Vec<(usize, &'static str)>,
) -> Result<Response, Failure> {
    let mode = if matches!(endpoint, Emails::Send) {
        Mode::Single
    } else if request.header("x-batch-validation") == Some("permissive") {
        Mode::PermissiveBatch
    } else {
        Mode::StrictBatch
    };
    let (keyed_request, mails) = read_request(world, request, mode)?;
    let (well_formed, problems) = translate(world, config, request, &keyed_request, mails, mode);
    let Recorded { ids, to_publish } =
        record_or_find_earlier(world, config, &keyed_request, well_formed, &problems, mode).await?;

    let mut errors = Vec::new();
    let is_left_out = |index: &usize| ids.iter().all(|id| id.position != *index);
    for index in (0..keyed_request.mail_count).filter(is_left_out) {
        let message = match problems.iter().find(|problem| problem.position == index) {
            Some(AtPosition { value: problem, .. }) => {
                left_out_codes.push((index, code_of(problem.code, &problem.errors)));
                sentences(&problem.errors)
            }
            None => REFUSED_BEFORE.to_owned(),
        };
        errors.push(RefusedEmail { index, message });
    }
    let data: Vec<_> = ids.into_iter().map(|id| id.value).collect();
    let response = if mode == Mode::Single {
        Response::json(200, data.first())
    } else {
        let errors = (mode == Mode::PermissiveBatch).then_some(errors);
        Response::json(200, EmailBatch { data, errors })
    };
    Ok(response.then_publish(to_publish))
}

/// Reads the request's idempotency key, and the JSON of each of its mails.
fn read_request<W: World>(world: &W, request: &Request<'_>, mode: Mode) -> Result<(KeyedRequest, Vec<Value>), Failure> {
    let refusal = |fault: Fault| invalid(vec![fault.at(&Pointer::default())]).into();
    let key = request.header("idempotency-key");
    if key.is_some_and(|key| !(1..=IDEMPOTENCY_KEY_CHARS_MAX).contains(&key.chars().count())) {
        return Err(refusal(KEY_INVALID));
    }
    let body = request.require_body("Send at most 8 MiB, and 20 MiB of files beside that.")?;
    let document = read_document(body, BODY_BYTES_MAX)?;
    let mail_count = match document.as_array() {
        Some(mails) if mode != Mode::Single => mails.len(),
        _ => 1,
    };
    let keyed_request = KeyedRequest::new(key, &document, request.uploads, mail_count, world.id_random());
    match (mode, document) {
        (Mode::Single, mail) => Ok((keyed_request, vec![mail])),
        (_, Value::Array(mails)) if (1..=INTENTS_MAX).contains(&mail_count) => Ok((keyed_request, mails)),
        _ => Err(refusal(LIST_EXPECTED)),
    }
}

/// The mails of a request that could be translated.
#[derive(Default)]
struct WellFormed {
    valid: Vec<AtPosition<Intent>>,
    /// The current settings refuse these, but an earlier request with this key may have recorded them.
    refused_by_settings: Vec<AtPosition<Intent>>,
}

/// Returns the well-formed mails, and the problems. Each mail is one of these:
///
/// - Valid: it goes into `valid`.
/// - Malformed: it gets a problem.
/// - Refused by the settings: it gets a problem, in case the request is new. It also goes into `refused_by_settings`,
///   in case the request is a repetition and the mail has an id already.
fn translate<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    keyed_request: &KeyedRequest,
    mails: Vec<Value>,
    mode: Mode,
) -> (WellFormed, Vec<AtPosition<Problem>>) {
    let now = world.now();
    let checks = Checks {
        families: &Families::of(world, config),
        uploads: request.uploads,
        emails_request_hash: Some(&keyed_request.hash),
        may_replace: false,
    };
    let mut well_formed = WellFormed::default();
    let mut problems = Vec::new();
    for (position, mail) in mails.into_iter().enumerate() {
        let problem = match intent_of(&mail, now, checks) {
            Ok(mut intent) => {
                if config.resend_api.has_uuids {
                    // This special prefix gives the mail a UUID as its id, like Resend's.
                    UUID.clone_into(&mut intent.prefix);
                }
                let refusal = intent.refusal.take();
                let mail = AtPosition {
                    position,
                    value: intent,
                };
                let Some(refusal) = refusal else {
                    well_formed.valid.push(mail);
                    continue;
                };
                well_formed.refused_by_settings.push(mail);
                refusal
            }
            Err(problem) => problem,
        };
        let value = with_resend_paths(problem, position, mode);
        problems.push(AtPosition { position, value });
    }
    (well_formed, problems)
}

#[derive(Default)]
struct Recorded {
    ids: Vec<AtPosition<EmailId>>,
    /// The new mails, to put into the queue after the response.
    to_publish: Vec<MailToPublish>,
}

/// Records the valid mails, or returns the ids that an earlier request with this key got. The cases are:
///
/// - `record_all` returns ids: new ones, or the earlier ones if the request is a repetition that is still valid.
/// - A single mail or a strict batch is refused. If an earlier request recorded all its mails, their ids are returned
///   instead of the refusal.
/// - A permissive batch is refused, or has no valid mail. If an earlier request recorded any of its mails, their ids
///   are returned instead.
async fn record_or_find_earlier<W: World>(
    world: &W,
    config: &Config,
    keyed_request: &KeyedRequest,
    mails: WellFormed,
    problems: &[AtPosition<Problem>],
    mode: Mode,
) -> Result<Recorded, IntakeError> {
    let is_permissive = mode == Mode::PermissiveBatch;
    // The response must show which mails of a permissive batch were recorded, but a stored fingerprint may lack the
    // position. If such a batch was for Ann and Bob and only Bob's mail is stored, its recipient reveals position 1.
    // Valid mails come first, so they are preferred if several have the same recipient.
    let candidates = mails.valid.iter().chain(&mails.refused_by_settings);
    let recipient_hashes = Vec::from_iter(candidates.map(|mail| AtPosition {
        position: mail.position,
        value: recipient_hash(&config.recipient_secret, mail.value.content.recipients.first()),
    }));

    let result = match problems.first() {
        Some(problem) if !is_permissive => Err(problem.value.clone().into()),
        _ => record_all(world, config, keyed_request, mails.valid).await,
    };
    let is_refused = matches!(result, Err(IntakeError::Request(_)));
    let has_no_valid_mail = result.as_ref().is_ok_and(|recorded| recorded.ids.is_empty());
    if is_refused || has_no_valid_mail {
        let ids = keyed_request.recorded_earlier(world, config, &recipient_hashes).await?;
        let succeeded_earlier = ids.len() == keyed_request.mail_count || (is_permissive && !ids.is_empty());
        if succeeded_earlier {
            return Ok(Recorded {
                ids,
                to_publish: Vec::new(),
            });
        }
    }
    result
}

/// Records all or none of the mails.
async fn record_all<W: World>(
    world: &W,
    config: &Config,
    keyed_request: &KeyedRequest,
    mails: Vec<AtPosition<Intent>>,
) -> Result<Recorded, IntakeError> {
    if mails.is_empty() {
        return Ok(Recorded::default());
    }
    let positions = Vec::from_iter(mails.iter().map(|mail| mail.position));
    let mut intents = keyed_request.identify(mails);
    // This sets `refusal` on mails with attachments if the files together are too large to store.
    refuse_too_many_files(&mut intents, &Families::of(world, config));
    if let Some(problem) = joined(intents.iter().filter_map(|intent| intent.refusal.as_ref())) {
        return Err(problem.into());
    }
    // The empty list means that these mails replace no earlier ones.
    let accepted = record_parsed(world, config, &intents, &[]).await?;
    let ids = positions
        .into_iter()
        .zip(accepted.mails)
        .map(|(position, mail)| AtPosition {
            position,
            value: EmailId {
                id: mail.id,
                cause: mail.cause,
            },
        });
    Ok(Recorded {
        ids: ids.collect(),
        to_publish: accepted.to_publish,
    })
}

/// Rewrites a problem's paths with Resend's field names. A strict batch has a single error message, so its paths also
/// name the mail: `emails[2].from`.
fn with_resend_paths(mut problem: Problem, position: usize, mode: Mode) -> Problem {
    problem.errors = problem.errors.into_iter().map(with_resend_field_names).collect();
    if mode == Mode::StrictBatch {
        for error in &mut problem.errors {
            error.path = format!("emails[{position}].{}", error.path)
                .trim_end_matches('.')
                .to_owned();
        }
    }
    problem
}

responses! {
    /// A mail of a permissive batch that was not recorded.
    struct RefusedEmail {
        index: usize,
        message: String,
    }

    /// A mail that is recorded.
    struct EmailId {
        id: String,
        /// `recipient_limit` if it is over its family's `max_per_recipient`, and is never sent. `app_limit` if it waits, because
        /// the app has used up its `per_day`. Resend has no such member.
        #[serde(skip_serializing_if = "Option::is_none")]
        cause: Option<String>,
    }

    /// The mails of a batch that are recorded.
    struct EmailBatch {
        data: Vec<EmailId>,
        /// Only with `x-batch-validation: permissive`.
        #[serde(skip_serializing_if = "Option::is_none")]
        errors: Option<Vec<RefusedEmail>>,
    }
}
