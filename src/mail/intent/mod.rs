//! Parses and validates a request body into intents. All validation happens here, once, before anything is recorded.
//!
//! Apps repeat requests, so each intent has a key. If the key is already recorded, a hash of the content, the
//! *fingerprint*, shows whether the request is a harmless duplicate or a conflict.
//!
//! That is also why some errors are *deferred*. Suppose that an app submits a mail, its kind of mail is then removed
//! from the configuration, and the app repeats the request. The right response is "duplicate", because the mail exists.
//! So an error that depends on the configuration is kept in [`Intent::refusal`], and the caller reports it only if the
//! key is new.

use core::fmt;
use core::time::Duration;

use serde_json::Value;

use crate::mail::codes::{Cause, FieldCode, RefusalCode};
use crate::mail::json::{self, ReadError};
use crate::mail::message::attachment::{self, Attachment, REQUEST_DATABASE_BYTES_MAX, Upload, total_bytes};
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::fields::{Member, request};
use crate::mail::problem::{FIELD_ERRORS_MAX, Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::identity::Identity;
use crate::mail::time::Millis;

mod checks;
mod committed;
mod families;
mod left_out;
mod repair;
mod replace;
pub(crate) mod replay;
mod request;
mod schedule;
mod send;
mod undeployed;

pub(crate) use checks::Checks;
use families::PermissiveSettings;
pub use families::{FamilyLookup, FamilyShape};
pub(crate) use left_out::zone_error;
pub(crate) use replace::ReplaceRequest;
pub use replace::Replacing;
pub use replay::{
    BATCH_CHARS_MAX, BackfilledMail, REPLAY_INTENTS_MAX, ReplayMode, ReplayRequest, Replayed, parse_replay,
};
pub(crate) use request::{IntentRequest, MailKeyRequest, revision};
pub(crate) use schedule::ScheduleRequest;
pub use schedule::{DELAY_MS_MAX, Window};
pub(crate) use send::SendRequest;
pub use send::{SECRET_BYTES_MAX, SECRET_NAME_BYTES_MAX, SECRETS_MAX, SEND_ID_BYTES_MAX};
pub(crate) use undeployed::may_need_deployment;

/// The maximum size of a request without its files (4 MiB). It easily fits 100 typical mails, and a Worker has only 128
/// MB.
pub const BODY_BYTES_MAX: usize = 4 * 1024 * 1024;

/// The maximum number of intents in a request. They are recorded in one transaction and queued in one batch.
pub const INTENTS_MAX: usize = 100;

const LIST_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 100 intents.");

// Declares the body's OpenAPI schema, and a struct of its unvalidated fields.
request! {
    /// Intents that are recorded together, all or none.
    #[schemars(example = serde_json::json!({ "intents": [example()] }))]
    struct IntentsRequest<'a> {
        #[schemars(length(min = 1, max = INTENTS_MAX))]
        intents: Vec<IntentRequest<'static>>,
    }
}

#[cfg(feature = "schemas")]
fn example() -> Value {
    serde_json::json!({
        "family": "notice", "idempotencyKey": "order-1042-shipped", "to": "ada@example.org",
        "content": { "subject": "Your order is on its way", "text": "It arrives on Monday." },
    })
}

/// A validated and normalised request for one mail. Its `Debug` shows no personal data.
#[derive(Clone, PartialEq, Eq)]
pub struct Intent {
    /// The name of the mail's family: its configured kind, such as `invitation`.
    pub family: String,
    /// The prefix of the mail's id.
    pub prefix: String,
    /// The deduplication key: the fields of `key`, or the string `idempotencyKey`. Intents of a family with equal
    /// identity and revision are duplicates.
    pub identity: Identity,
    /// The app raises this number to send another mail under the same key.
    pub revision: u32,
    /// The recipients and the content.
    pub content: MailContent,
    /// The body to hash for the fingerprint, if not the real one. It lacks the values that Sealpost has added, such as
    /// a date in the recipient's time zone.
    pub fingerprint_body: Option<Body>,
    /// The content's optional members, such as `cc`, as canonical JSON for the fingerprint; `None` if there are none.
    /// It is captured as the app sent it, so a reply address that Sealpost adds later is not included.
    pub optional_members_json: Option<String>,
    /// For a mail from the Resend-compatible API: the hash of the whole request, which alone determines the
    /// fingerprint.
    pub emails_request_hash: Option<String>,
    /// The attached files.
    pub attachments: Vec<Attachment>,
    /// The earliest sending time that the app requested.
    pub not_before: Option<Millis>,
    /// The deadline that the app requested.
    pub not_after: Option<Millis>,
    /// `not_before` and `not_after`, narrowed to the sending period that the family configures. If it has no end, the
    /// family's default deadline is added when the mail is recorded.
    pub window: Window,
    /// The least time between the app's request or commit and its sending. It is not part of the fingerprint.
    pub delay: Option<Duration>,
    /// The collapse key (`id`). While a mail of the family with it waits, another intent to the same people makes none.
    pub send_id: Option<String>,
    /// Set if it ends the earlier mails of its key, and takes their place.
    pub replaces: Option<Replacing>,
    /// The notes for the mail's history about fields that were left out or cut.
    pub notes: Vec<Cause>,
    /// The deferred error, if the current configuration rejects the intent. Such an intent is never recorded.
    pub refusal: Option<Problem>,
    /// For a revision without the one-time codes that its template needs: the error if it has none to repeat.
    pub missing_codes: Option<Problem>,
}

impl fmt::Debug for Intent {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Intent({}, revision {}, ..)", self.family, self.revision)
    }
}

/// Parses `{"intents": [...]}`, and returns all intents or all errors.
///
/// `uploads` are the files that were extracted from `body`. An error that depends on the current settings is not
/// returned, but deferred in [`Intent::refusal`].
///
/// # Errors
/// [`Problem`]: 413 `body_too_large`, 403 `not_allowed`, 400 `json_invalid`, 422 `intents_invalid` with the fields.
pub fn parse_intents(body: &[u8], uploads: &[Upload], families: &dyn FamilyLookup) -> Result<Vec<Intent>, Problem> {
    let document = read_document(body, BODY_BYTES_MAX)?;
    let (root, mut problems) = (Member::<()>::root(&document), Problems::default());
    // `open` reads the JSON object into the struct. It and the validators add their errors to `problems`.
    let intents = root.open(&mut problems, IntentsRequest::take).map(|request| {
        let entries = request.intents.entries(INTENTS_MAX, LIST_EXPECTED, &mut problems);
        validate_entries(entries, &mut problems, |entry, problems| {
            Checks::new(families, uploads).with_replace().check(entry, problems)
        })
    });
    let mut intents = problems.into_value(intents, RefusalCode::IntentsInvalid)?;
    refuse_too_many_files(&mut intents, families);
    Ok(intents)
}

/// Validates a single intent, with error paths relative to it. The result may have a deferred
/// [refusal](Intent::refusal).
pub fn parse_intent(intent: &Value, families: &dyn FamilyLookup) -> Result<Intent, Problem> {
    Checks::new(families, &[]).alone(&Member::root(intent))
}

/// What identifies a mail for its app.
pub(crate) struct MailKey {
    pub(crate) family: String,
    pub(crate) identity: Identity,
    pub(crate) revision: u32,
}

/// Validates JSON that has only those fields of an intent. An error that depends on the current settings comes with the
/// key, like [`Intent::refusal`].
pub(crate) fn check_mail_key(key: &Value, families: &dyn FamilyLookup) -> Result<(MailKey, Option<Problem>), Problem> {
    let (root, mut problems) = (Member::<()>::root(key), Problems::default());
    let request = root.open(&mut problems, MailKeyRequest::take);
    let request = problems.into_value(request, RefusalCode::IntentsInvalid)?;
    let check = |families: &dyn FamilyLookup| {
        let mut problems = Problems::default();
        let (family, identity, revision) = request.check(families, &mut problems);
        let key = family.zip(identity).map(|(family, identity)| MailKey {
            family: family.name.clone(),
            identity,
            revision,
        });
        problems.into_value(key, RefusalCode::IntentsInvalid)
    };
    check(families).map(|key| (key, None)).or_else(|refusal| {
        match PermissiveSettings::for_key(&request, families).and_then(|settings| check(&settings).ok()) {
            Some(key) => Ok((key, Some(refusal))),
            None => Err(refusal),
        }
    })
}

/// Marks the intents with attachments as refused if there is no file store and the request's files are too large for
/// one transaction.
pub(crate) fn refuse_too_many_files(intents: &mut [Intent], families: &dyn FamilyLookup) {
    let bytes: usize = intents.iter().map(|intent| total_bytes(&intent.attachments)).sum();
    if bytes <= REQUEST_DATABASE_BYTES_MAX || families.has_file_store() {
        return;
    }
    for intent in intents.iter_mut().filter(|intent| !intent.attachments.is_empty()) {
        intent.refusal.get_or_insert_with(|| Problem {
            errors: vec![attachment::check::NEEDS_STORE.at(&Pointer::default())],
            code: RefusalCode::BodyTooLarge,
        });
    }
}

/// Merges the deferred refusals of a request's intents into one; `None` if there are none. Field errors take precedence
/// over an error about the request's size.
pub fn joined<'a>(refusals: impl Iterator<Item = &'a Problem>) -> Option<Problem> {
    let (size_problems, field_problems): (Vec<_>, Vec<_>) =
        refusals.partition(|problem| problem.code == RefusalCode::BodyTooLarge);
    if field_problems.is_empty() {
        return size_problems.into_iter().next().cloned();
    }
    let errors = field_problems.into_iter().flat_map(|problem| problem.errors.clone());
    Some(invalid(errors.take(FIELD_ERRORS_MAX).collect()))
}

/// The refusal of a request with these errors.
pub(crate) fn invalid(errors: Vec<FieldError>) -> Problem {
    Problem::of_fields(RefusalCode::IntentsInvalid, errors)
}

/// Parses a body of at most `bytes_max`.
pub(crate) fn read_document(body: &[u8], bytes_max: usize) -> Result<Value, Problem> {
    if body.len() > bytes_max {
        return Err(Problem::new(RefusalCode::BodyTooLarge));
    }
    json::read(body).map_err(|error| match error {
        ReadError::Syntax { line, column } => Problem {
            errors: vec![FieldError {
                path: String::new(),
                code: FieldCode::JsonInvalid,
                detail: format!("Send one JSON document in UTF-8. Line {line}, column {column} is wrong.").into(),
            }],
            code: RefusalCode::JsonInvalid,
        },
        ReadError::Refused(field) => invalid(vec![field]),
    })
}

/// Validates the entries of a list, and stops when the limit of reported errors is reached.
fn validate_entries<E, T>(
    entries: impl Iterator<Item = E>,
    problems: &mut Problems,
    check: impl Fn(&E, &mut Problems) -> Option<T>,
) -> Vec<T> {
    let mut valid = Vec::new();
    for entry in entries {
        if problems.is_full() {
            break;
        }
        valid.extend(check(&entry, problems));
    }
    valid
}

#[cfg(test)]
mod tests;
