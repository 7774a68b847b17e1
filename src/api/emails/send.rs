//! `POST /emails` and `POST /emails/batch`.

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::errors::sentence;
use super::translate::{in_resends_names, intent_of};
use crate::config::Config;
use crate::http::answers::answers;
use crate::http::message::{Request, Response};
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::id::request_id;
use crate::mail::intent::{INTENTS_MAX, IntentRequest, invalid, read_document, refuse_too_many_files};
use crate::mail::message::attachment::Upload;
use crate::mail::problem::{Fault, FieldError, Pointer, Problem};
use crate::mail::proof::canonical::canonical;
use crate::mail::proof::identity::{CALLER_KEY_BYTES_MAX, Identity};
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Families, IntakeError, record_parsed};
use crate::ports::{Clock as _, World};

/// Bytes of a request without its files (8 MiB): a batch of a hundred mails with 60 kB of HTML each, escaped.
pub(in crate::api) const BODY_BYTES_MAX: usize = 8 * 1024 * 1024;

const LIST_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 100 mails.");
const KEY_INVALID: Fault = Fault::new(
    FieldCode::IdempotencyKeyInvalid,
    "Send an Idempotency-Key of 1 to 256 characters.",
);

/// Records one mail, or a batch. A strict batch is recorded whole or not at all; a permissive one without its invalid mails.
pub(super) async fn send<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    is_batch: bool,
) -> Result<Response, Failure> {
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
    // Without a key, no other request is ever compared with this one.
    let request_hash = key.map(|_| hash_of(&document, request.uploads)).unwrap_or_default();
    let key = key.map_or_else(|| request_id(world.random()), |key| format!("key {key}"));
    let mails = match (is_batch, document) {
        (false, mail) => vec![mail],
        (true, Value::Array(mails)) if (1..=INTENTS_MAX).contains(&mails.len()) => mails,
        (true, _) => return Err(refusal(LIST_EXPECTED)),
    };
    let is_permissive = is_batch && request.header("x-batch-validation") == Some("permissive");

    let (now, families) = (world.clock().now(), Families::of(world, config));
    let (mut intents, mut errors) = (Vec::new(), Vec::new());
    for (index, mail) in mails.into_iter().enumerate() {
        let translated = intent_of(mail, now).map_err(|error| invalid(vec![error]));
        let checked = translated.and_then(|intent| {
            IntentRequest::of_emails(&intent, request.uploads, &request_hash).into_intent(&families)
        });
        match checked.map_err(|problem| renamed(problem, (is_batch && !is_permissive).then_some(index))) {
            Ok(mut intent) => {
                // Every request with this key has a mail at position 0, so another one always conflicts there.
                intent.identity = Identity::Caller(format!("{} {key}", intents.len()));
                intents.push(intent);
            }
            Err(problem) if is_permissive => {
                let sentences: Vec<String> = problem
                    .errors
                    .iter()
                    .map(|error| sentence(&error.path, &error.detail))
                    .collect();
                errors.push(RefusedEmail {
                    index,
                    message: sentences.join(" "),
                });
            }
            Err(problem) => return Err(refused(problem)),
        }
    }
    refuse_too_many_files(&intents, &families).map_err(refused)?;
    let (ids, to_publish): (Vec<EmailId>, _) = if intents.is_empty() {
        Default::default()
    } else {
        let accepted = record_parsed(world, config, &intents, &[])
            .await
            .map_err(|error| match error {
                IntakeError::Request(problem) => refused(problem),
                IntakeError::Database(error) => Failure::Database(error),
            })?;
        (
            accepted
                .receipts
                .into_iter()
                .map(|receipt| EmailId { id: receipt.id })
                .collect(),
            accepted.to_publish,
        )
    };
    let answer = if is_batch {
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
    Ok(Response { to_publish, ..answer })
}

/// The hash of a request with its files. A time such as `in 5 minutes` enters as it was written, so a repetition has the same hash.
fn hash_of(document: &Value, uploads: &[Upload]) -> String {
    let mut hash = Sha256::new_with_prefix(canonical(document));
    for upload in uploads {
        if let Upload::Read(bytes) = upload {
            hash.update(bytes.sha256_hex());
        }
    }
    hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The same problem with Resend's names of the fields, and with the position of its mail in a batch.
fn renamed(problem: Problem, position: Option<usize>) -> Problem {
    let placed = |error: FieldError| match position {
        Some(position) => FieldError {
            path: format!("emails[{position}].{}", error.path)
                .trim_end_matches('.')
                .to_owned(),
            ..error
        },
        None => error,
    };
    let errors = problem.errors.into_iter().map(in_resends_names).map(placed).collect();
    Problem { errors, ..problem }
}

answers! {
    /// A mail of a permissive batch that was not recorded.
    struct RefusedEmail {
        index: usize,
        message: String,
    }

    /// A mail that is recorded.
    struct EmailId {
        id: String,
    }

    /// The mails of a batch that are recorded.
    struct EmailBatch {
        data: Vec<EmailId>,
        /// Only with `x-batch-validation: permissive`.
        #[serde(skip_serializing_if = "Option::is_none")]
        errors: Option<Vec<RefusedEmail>>,
    }
}
