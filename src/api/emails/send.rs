//! `POST /emails` and `POST /emails/batch` of the Resend-compatible API. Each mail is translated into an intent,
//! Sealpost's own request for a mail, and recorded. A request that repeats an `Idempotency-Key` gets the ids of the
//! first request, even if the settings have changed in between.

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::Emails;
use super::errors::sentences;
use super::idempotency::{IndexedMail, KeyedRequest, recipients};
use super::translate::outline::family_of;
use super::translate::{intent_of, with_resend_field_names};
use crate::api::refusals::{BodyLayout, code_of, count_refused_mails};
use crate::config::Config;
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::id::{UUID, request_id};
use crate::mail::intent::{Checks, INTENTS_MAX, invalid, joined, read_document, refuse_too_many_files};
use crate::mail::message::attachment::{Bytes, Upload};
use crate::mail::problem::{Fault, FieldError, Pointer, Problem};
use crate::mail::proof::canonical::canonical;
use crate::mail::proof::identity::CALLER_KEY_BYTES_MAX;
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Accepted, AcceptedIntent, Families, IntakeError, record_parsed};
use crate::ports::{Clock as _, World};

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

/// Records one mail, or a batch. A strict batch is recorded whole or not at all; a permissive one without its invalid mails.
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
            // The JSON pointer of the mails. It is empty, because they are the whole body.
            list: "",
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
    let is_batch = matches!(endpoint, Emails::SendBatch);
    let refused = |problem: Problem| Failure::Refused(Response::refused(&problem));
    let refusal = |fault: Fault| refused(invalid(vec![fault.at(&Pointer::default())]));
    let too_large = || {
        Response::problem(
            RefusalCode::BodyTooLarge,
            "Send at most 8 MiB, and 20 MiB of files beside that.",
        )
    };
    let key = request.header("idempotency-key");
    if key.is_some_and(|key| !(1..=CALLER_KEY_BYTES_MAX).contains(&key.chars().count())) {
        return Err(refusal(KEY_INVALID));
    }
    let document = read_document(request.body.ok_or_else(too_large)?, BODY_BYTES_MAX).map_err(refused)?;
    // The hashes reveal an idempotency key that is reused for a different request, so they are empty without a key.
    let [hash, former_hash] = key.map(|_| hashes_of(&document, request.uploads)).unwrap_or_default();
    // A request without a key gets a random one. The prefix keeps the callers' keys apart from those.
    let key = key.map_or_else(|| request_id(world.random()), |key| format!("key {key}"));
    let mails = match (is_batch, document) {
        (false, mail) => vec![mail],
        (true, Value::Array(mails)) if (1..=INTENTS_MAX).contains(&mails.len()) => mails,
        (true, _) => return Err(refusal(LIST_EXPECTED)),
    };
    let is_permissive = is_batch && request.header("x-batch-validation") == Some("permissive");

    let keyed_request = KeyedRequest {
        key,
        hash,
        former_hash,
        mails: mails.len(),
    };

    let (now, families) = (world.clock().now(), Families::of(world, config));
    let (mut accepted, mut problems, mut refused_by_settings) = (Vec::new(), Vec::new(), Vec::new());
    for (index, mail) in mails.into_iter().enumerate() {
        let problem = match intent_of(
            &mail,
            now,
            Checks {
                families: &families,
                uploads: request.uploads,
                emails_request: Some(&keyed_request.hash),
            },
        ) {
            Ok(mut intent) => {
                if config.resend_api.has_uuids {
                    // The prefix determines the form of the mail's id. This special value requests a UUID, like
                    // Resend's ids.
                    UUID.clone_into(&mut intent.prefix);
                }
                // `refusal` is set if the mail is well-formed, but the current settings refuse it. Such a mail is kept,
                // because an earlier request with this key may have recorded it.
                let refusal = intent.refusal.take();
                let list = if refusal.is_some() {
                    &mut refused_by_settings
                } else {
                    &mut accepted
                };
                list.push(IndexedMail { index, intent });
                refusal
            }
            Err(problem) => Some(problem),
        };
        // A strict batch has a single error message, which must therefore name the mail's position.
        let position = (is_batch && !is_permissive).then_some(index);
        problems.extend(problem.map(|problem| (index, with_resend_paths(problem, position))));
    }
    // Each well-formed mail's position and hashed recipient, by which the mails of an earlier request are matched.
    let recipients = recipients(config, accepted.iter().chain(&refused_by_settings));
    let recorded = match problems.first() {
        Some((_, problem)) if !is_permissive => Err(IntakeError::Request(problem.clone())),
        _ => record(world, config, &keyed_request, accepted).await,
    };
    // `mails` pairs each recorded mail's position with its id. `to_publish` has the new mails to put into the queue.
    let (mails, to_publish) = match recorded {
        Ok(Accepted { mails, to_publish }) if !mails.is_empty() => {
            // `recipients` begins with the accepted mails, in the order in which they were recorded.
            let positions = recipients.iter().map(|(index, _)| *index);
            let response = |AcceptedIntent { id, cause, .. }| EmailId { id, cause };
            (positions.zip(mails.into_iter().map(response)).collect(), to_publish)
        }
        // No mail of this permissive batch is acceptable now, but an earlier request may have recorded some.
        Ok(_) => (keyed_request.recorded(world, config, &recipients).await?, Vec::new()),
        // The same request may have been accepted under earlier settings. In that case its ids are returned instead of
        // the refusal.
        Err(IntakeError::Request(problem)) => match keyed_request.recorded(world, config, &recipients).await? {
            mails if mails.len() == keyed_request.mails || (is_permissive && !mails.is_empty()) => (mails, Vec::new()),
            _ => return Err(refused(problem)),
        },
        Err(IntakeError::Database(error)) => return Err(Failure::Database(error)),
    };
    let is_left_out = |index: &usize| mails.iter().all(|(mail_index, _)| mail_index != index);
    problems.retain(|(index, _)| is_left_out(index));
    left_out_codes.extend(
        problems
            .iter()
            .map(|(index, problem)| (*index, code_of(problem.code, &problem.errors))),
    );
    let left_out = (0..keyed_request.mails).filter(is_left_out);
    let errors = left_out.map(|index| refused_email(index, &problems)).collect();
    let ids: Vec<_> = mails.into_iter().map(|(_, id)| id).collect();
    let response = if is_batch {
        Response::json(
            200,
            EmailBatch {
                data: ids,
                errors: is_permissive.then_some(errors),
            },
        )
    } else {
        Response::json(200, ids.first())
    };
    Ok(Response { to_publish, ..response })
}

/// Gives the mails their idempotency keys, and records all or none of them.
async fn record<W: World>(
    world: &W,
    config: &Config,
    keyed_request: &KeyedRequest,
    mut mails: Vec<IndexedMail>,
) -> Result<Accepted, IntakeError> {
    if mails.is_empty() {
        return Ok(Accepted::default());
    }
    keyed_request.identify(&mut mails);
    let mut intents: Vec<_> = mails.into_iter().map(|mail| mail.intent).collect();
    // This sets `refusal` on mails with attachments if the files together are too large to store.
    refuse_too_many_files(&mut intents, &Families::of(world, config));
    match joined(intents.iter().filter_map(|intent| intent.refusal.as_ref())) {
        Some(problem) => Err(IntakeError::Request(problem)),
        // The empty list means that these mails replace no earlier ones.
        None => record_parsed(world, config, &intents, &[]).await,
    }
}

fn refused_email(index: usize, problems: &[(usize, Problem)]) -> RefusedEmail {
    let found = problems.iter().find(|(mail_index, _)| *mail_index == index);
    RefusedEmail {
        index,
        message: found.map_or_else(|| REFUSED_BEFORE.to_owned(), |(_, problem)| sentences(&problem.errors)),
    }
}

/// Hashes a request and its files twice: in the current way, and as earlier releases did. A time such as `in 5 minutes`
/// is hashed as written, so a later repetition has the same hash.
fn hashes_of(document: &Value, uploads: &[Upload]) -> [String; 2] {
    let mut hash = Sha256::new_with_prefix(canonical(document));
    let mut former = hash.clone();
    for upload in uploads {
        let file = upload.bytes().map(Bytes::sha256_hex).unwrap_or_default();
        hash.update(&file);
        // Earlier releases hashed only decoded files, and not those sent as plain text.
        if let Upload::Read(_) = upload {
            former.update(&file);
        }
    }
    [hash, former].map(|hash| hex::encode(hash.finalize()))
}

/// Rewrites a problem's paths with Resend's field names, and prefixes them with the mail's position in a batch, if
/// given.
fn with_resend_paths(problem: Problem, position: Option<usize>) -> Problem {
    let with_position = |error: FieldError| match position {
        Some(position) => FieldError {
            path: format!("emails[{position}].{}", error.path)
                .trim_end_matches('.')
                .to_owned(),
            ..error
        },
        None => error,
    };
    let errors = problem
        .errors
        .into_iter()
        .map(with_resend_field_names)
        .map(with_position)
        .collect();
    Problem { errors, ..problem }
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
