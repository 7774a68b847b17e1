//! `POST /emails` and `POST /emails/batch` of the Resend-compatible API. Each mail is translated into an *intent*,
//! Sealpost's own request for a mail, and recorded.
//!
//! A request that repeats an `Idempotency-Key` must get the ids of the first request, even if the settings have changed
//! in between. For example, a mail is accepted, its response is lost, and its sender is then disallowed. The app's
//! retry now fails validation, but an error would be false, because the mail is recorded. So before mails are refused,
//! `record_or_find_earlier` looks for those of an earlier request.

use serde_json::Value;

use super::Emails;
use super::errors::sentences;
use super::idempotency::{AtPosition, KeyedRequest};
use super::translate::outline::family_of;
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
use crate::mail::proof::identity::CALLER_KEY_BYTES_MAX;
use crate::mail::proof::keys::recipient_hash;
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Accepted, Families, IntakeError, record_parsed};
use crate::ports::World;

/// The size limit of a request without its files (8 MiB). It fits 100 mails with 60 kB of HTML each, after JSON
/// escaping.
pub(in crate::api) const BODY_BYTES_MAX: usize = 8 * 1024 * 1024;

const LIST_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 100 mails.");
const KEY_INVALID: Fault = Fault::new(
    FieldCode::IdempotencyKeyInvalid,
    "Send an Idempotency-Key of 1 to 256 characters.",
);

/// The error that a repeated batch gets for a mail that is valid now, but that the first request did not record.
const REFUSED_BEFORE: &str = "This mail was refused when the key was first used. Send it again under a new key.";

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
    endpoint: Emails<'_>,
) -> Result<Response, Failure> {
    let mut left_out = Vec::new();
    let response = record_request(world, config, request, endpoint, &mut left_out).await;
    if let Ok(response) | Err(Failure::Refused(response)) = &response {
        let layout = BodyLayout {
            body_bytes_max: BODY_BYTES_MAX,
            // The mails are the whole body.
            mails_pointer: "",
            family_of,
        };
        count_refused_mails(world, config, request, layout, response, &left_out).await;
    }
    response
}

/// Validates and records the request. Appends to `left_out_codes` the position and error code of each mail that a
/// permissive batch leaves out.
async fn record_request<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Emails<'_>,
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
    let mut mails = translate(world, config, request, &keyed_request, mails, mode);
    let (recorded, to_publish) = record_or_find_earlier(world, config, &keyed_request, &mut mails, mode).await?;

    let mut errors = Vec::new();
    let is_left_out = |index: &usize| recorded.iter().all(|mail| mail.position != *index);
    for index in (0..keyed_request.mail_count).filter(is_left_out) {
        let message = match mails.problems.iter().find(|problem| problem.position == index) {
            Some(AtPosition { value: problem, .. }) => {
                left_out_codes.push((index, code_of(problem.code, &problem.errors)));
                sentences(&problem.errors)
            }
            None => REFUSED_BEFORE.to_owned(),
        };
        errors.push(RefusedEmail { index, message });
    }
    let data: Vec<_> = recorded.into_iter().map(|mail| mail.value).collect();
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
    if key.is_some_and(|key| !(1..=CALLER_KEY_BYTES_MAX).contains(&key.chars().count())) {
        return Err(refusal(KEY_INVALID));
    }
    let body = request.require_body("Send at most 8 MiB, and 20 MiB of files beside that.")?;
    let document = read_document(body, BODY_BYTES_MAX)?;
    let mail_count = match document.as_array() {
        Some(mails) if mode != Mode::Single => mails.len(),
        _ => 1,
    };
    let keyed_request = KeyedRequest::new(key, &document, request.uploads, mail_count, world.random());
    match (mode, document) {
        (Mode::Single, mail) => Ok((keyed_request, vec![mail])),
        (_, Value::Array(mails)) if (1..=INTENTS_MAX).contains(&mail_count) => Ok((keyed_request, mails)),
        _ => Err(refusal(LIST_EXPECTED)),
    }
}

/// The mails of a request, sorted by the result of their validation.
#[derive(Default)]
struct Translated {
    accepted: Vec<AtPosition<Intent>>,
    /// Well-formed mails that the current settings refuse. An earlier request with this key may have recorded them.
    refused_by_settings: Vec<AtPosition<Intent>>,
    /// One for each mail that is not accepted.
    problems: Vec<AtPosition<Problem>>,
}

fn translate<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    keyed_request: &KeyedRequest,
    mails: Vec<Value>,
    mode: Mode,
) -> Translated {
    let now = world.now();
    let checks = Checks {
        families: &Families::of(world, config),
        uploads: request.uploads,
        emails_request_hash: Some(&keyed_request.hash),
    };
    let mut translated = Translated::default();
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
                    translated.accepted.push(mail);
                    continue;
                };
                translated.refused_by_settings.push(mail);
                refusal
            }
            Err(problem) => problem,
        };
        let value = with_resend_paths(problem, position, mode);
        translated.problems.push(AtPosition { position, value });
    }
    translated
}

/// Takes the accepted mails out of `mails` and records them. Returns their ids, and the new mails to put into the
/// queue.
///
/// If nothing can be recorded, the same request may still have been accepted under earlier settings. Its ids are then
/// returned instead of a refusal.
async fn record_or_find_earlier<W: World>(
    world: &W,
    config: &Config,
    keyed_request: &KeyedRequest,
    mails: &mut Translated,
    mode: Mode,
) -> Result<(Vec<AtPosition<EmailId>>, Vec<MailToPublish>), IntakeError> {
    let is_permissive = mode == Mode::PermissiveBatch;
    // An earlier request's mails may have to be matched to their positions by recipient. Accepted mails come first, so
    // they are preferred if several have the same recipient.
    let well_formed = mails.accepted.iter().chain(&mails.refused_by_settings);
    let recipient_hashes = Vec::from_iter(well_formed.map(|mail| AtPosition {
        position: mail.position,
        value: recipient_hash(&config.recipient_secret, mail.value.content.recipients.first()),
    }));
    let result = match mails.problems.first() {
        Some(problem) if !is_permissive => Err(problem.value.clone().into()),
        _ => {
            let intents = keyed_request.identify(core::mem::take(&mut mails.accepted));
            record(world, config, intents).await
        }
    };
    let refusal = match result {
        // A permissive batch without any valid mail is not refused as a whole.
        Ok(accepted) if accepted.mails.is_empty() => None,
        Ok(accepted) => {
            // `recipient_hashes` begins with the accepted mails, in the order in which they were recorded.
            let ids = recipient_hashes
                .iter()
                .zip(accepted.mails)
                .map(|(hash, mail)| AtPosition {
                    position: hash.position,
                    value: EmailId {
                        id: mail.id,
                        cause: mail.cause,
                    },
                });
            return Ok((ids.collect(), accepted.to_publish));
        }
        Err(IntakeError::Request(problem)) => Some(problem),
        Err(error) => return Err(error),
    };
    // Nothing was recorded now. Return an earlier request's ids instead of the refusal if that request recorded all the
    // mails or, for a permissive batch, at least one.
    let earlier = keyed_request.recorded_earlier(world, config, &recipient_hashes).await?;
    let was_accepted = earlier.len() == keyed_request.mail_count || (is_permissive && !earlier.is_empty());
    match refusal {
        Some(problem) if !was_accepted => Err(problem.into()),
        _ => Ok((earlier, Vec::new())),
    }
}

/// Records all or none of the intents.
async fn record<W: World>(world: &W, config: &Config, mut intents: Vec<Intent>) -> Result<Accepted, IntakeError> {
    if intents.is_empty() {
        return Ok(Accepted::default());
    }
    // This sets `refusal` on mails with attachments if the files together are too large to store.
    refuse_too_many_files(&mut intents, &Families::of(world, config));
    match joined(intents.iter().filter_map(|intent| intent.refusal.as_ref())) {
        Some(problem) => Err(problem.into()),
        // The empty list means that these mails replace no earlier ones.
        None => record_parsed(world, config, &intents, &[]).await,
    }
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
