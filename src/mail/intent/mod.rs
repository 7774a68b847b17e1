//! Parses and validates a request's body into intents that can be recorded. All checks of the intake happen here, once.

use core::fmt;
use core::time::Duration;
use std::collections::BTreeMap;

use serde_json::Value;

use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::json::{self, ReadError};
use crate::mail::message::address::Address;
use crate::mail::message::attachment::{self, Attachment};
use crate::mail::message::content;
use crate::mail::message::fields::{self, Fields};
use crate::mail::message::letter::{Body, LETTER_BYTES_MAX, Letter};
use crate::mail::message::tags::{self, TagError};
use crate::mail::problem::{Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::identity::{self, Identity};
use crate::mail::time::Millis;

mod families;
mod replay;
mod schedule;
mod send;

pub use families::{FamilyLookup, FamilyShape};
pub use replay::{BATCH_CHARS_MAX, Fact, REPLAY_INTENTS_MAX, ReplayMode, ReplayRequest, Replayed, parse_replay};
pub use schedule::{DELAY_MS_MAX, Window};
pub use send::{SECRET_BYTES_MAX, SECRET_NAME_BYTES_MAX, SECRETS_MAX, SEND_ID_BYTES_MAX};

/// Bytes of a request (4 MiB): 100 usual letters fit with room to spare, and a Worker has 128 MB for everything.
pub const BODY_BYTES_MAX: usize = 4 * 1024 * 1024;

/// Intents of one request: they are recorded in one transaction and published in one chunk of the queue.
pub const INTENTS_MAX: usize = 100;

/// Tags of one intent; the provider takes 75, some of which are ours.
pub const TAGS_MAX: usize = 20;

/// Bytes of a tag's name or value; the provider takes 256 characters of what cleaning makes of it.
pub const TAG_BYTES_MAX: usize = 80;

const JSON_INVALID: Fault = Fault::new(FieldCode::JsonInvalid, "Send one JSON document in UTF-8.");
const LIST_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of 1 to 100 intents.");
const FAMILY_UNKNOWN: Fault = Fault::new(
    FieldCode::FamilyUnknown,
    "Send the name of a family that is configured.",
);
const REVISION_INVALID: Fault = Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 4294967295.");
const DATA_REQUIRED: Fault = Fault::new(FieldCode::DataRequired, "Add data; this family has a template to fill.");
const DATA_UNEXPECTED: Fault = Fault::new(FieldCode::DataUnexpected, "Send content; this family has no template.");
const CONTENT_REQUIRED: Fault = Fault::new(FieldCode::ContentRequired, "Add content; this family has no template.");
const CONTENT_UNEXPECTED: Fault = Fault::new(
    FieldCode::ContentUnexpected,
    "Send data; the template of this family writes.",
);
const LETTER_TOO_LARGE: Fault = Fault::new(FieldCode::LetterTooLarge, "Send a letter of at most 256 KiB.");
const TAGS_TOO_MANY: Fault = Fault::new(FieldCode::TagsTooMany, "Send at most 20 tags.");
const TAG_INVALID: Fault = Fault::new(FieldCode::TagInvalid, "Send tag names and values of 1 to 80 bytes.");

/// The obligation to send one mail to one recipient, checked and normalised. Its `Debug` shows no personal data.
#[derive(Clone, PartialEq, Eq)]
pub struct Intent {
    /// The family's name.
    pub family: String,
    /// How the id of this intent begins.
    pub prefix: String,
    /// The business key or the caller's key. Intents of a family with equal identity and revision are duplicates.
    pub identity: Identity,
    /// Counted by the producer: a higher one is a new mail about the same thing.
    pub revision: u32,
    /// The one recipient; the same value stands in the letter.
    pub to: Address,
    /// What is stored in the table of letters.
    pub letter: Letter,
    /// The body to fingerprint instead of the letter's, where the letter has values local to the recipient, such as a date in
    /// their time zone.
    pub meant: Option<Body>,
    /// What is stored in the table of attachments.
    pub attachments: Vec<Attachment>,
    /// No call to the provider before this time, as the caller said it.
    pub not_before: Option<Millis>,
    /// No call to the provider after this time, as the caller said it.
    pub not_after: Option<Millis>,
    /// `not_before` and `not_after`, narrowed to the family's window. This is what is stored and enforced.
    pub window: Window,
    /// The least time between its recording and its sending. It is not part of the fingerprint.
    pub delay: Option<Duration>,
    /// The caller's name of this send. While a mail of the family with this name waits, another intent with it records nothing.
    pub send_id: Option<String>,
    /// The field that the family's template cannot render. Such an intent is refused unless it is a duplicate, because the
    /// template may have changed since it was recorded.
    pub invalid_data: Option<FieldError>,
}

impl fmt::Debug for Intent {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Intent")
            .field("family", &self.family)
            .field("revision", &self.revision)
            .field("not_before", &self.not_before)
            .field("not_after", &self.not_after)
            .finish_non_exhaustive()
    }
}

/// Parses `{"intents": [...]}`, and returns all intents or all errors.
///
/// # Errors
/// [`Problem`]: 413 `body_too_large`, 400 `json_invalid`, 422 `intents_invalid` with the fields.
pub fn parse_intents(body: &[u8], families: &dyn FamilyLookup) -> Result<Vec<Intent>, Problem> {
    let root = Pointer::default();
    let document = read_document(body, &root)?;
    let mut problems = Problems::default();
    let intents = check_list(&document, &root, families, &mut problems);
    problems.into_result(RefusalCode::IntentsInvalid)?;
    Ok(intents)
}

/// The refusal of a request with these errors.
pub(crate) fn invalid(errors: Vec<FieldError>) -> Problem {
    Problem {
        errors,
        ..Problem::new(RefusalCode::IntentsInvalid)
    }
}

fn read_document(body: &[u8], root: &Pointer) -> Result<Value, Problem> {
    if body.len() > BODY_BYTES_MAX {
        return Err(Problem::new(RefusalCode::BodyTooLarge));
    }
    json::read(body).map_err(|error| match error {
        ReadError::Syntax { line, column } => Problem {
            errors: vec![FieldError {
                detail: json::advice(body, line, column).into(),
                ..JSON_INVALID.at(root)
            }],
            ..Problem::new(RefusalCode::JsonInvalid)
        },
        ReadError::Refused(field) => invalid(vec![field]),
    })
}

fn check_list(document: &Value, root: &Pointer, families: &dyn FamilyLookup, problems: &mut Problems) -> Vec<Intent> {
    let Some(fields) = Fields::open(document, root, |name| name == "intents", problems) else {
        return Vec::new();
    };
    let list = fields.required("intents", problems, |value| match value.as_array() {
        Some(list) if (1..=INTENTS_MAX).contains(&list.len()) => Ok(list),
        Some(_) | None => Err(LIST_EXPECTED),
    });
    let place = fields.place("intents");
    let mut intents = Vec::new();
    for (index, value) in list.into_iter().flatten().enumerate() {
        if problems.is_full() {
            break;
        }
        let request = IntentRequest {
            value,
            place: place.index(index),
        };
        intents.extend(request.check(families, problems));
    }
    intents
}

/// One intent as it arrived, unchecked, with its place in the request.
#[derive(Clone)]
pub struct IntentRequest<'a> {
    value: &'a Value,
    place: Pointer,
}

impl<'a> IntentRequest<'a> {
    /// Wraps an intent that the program itself makes, as a flow does. It gets the same checks as a caller's.
    pub fn new(value: &'a Value) -> Self {
        Self {
            value,
            place: Pointer::default(),
        }
    }

    /// Checks one intent by itself; paths start at the intent.
    ///
    /// # Errors
    /// [`Problem`]: 422 `intents_invalid` with the fields.
    pub fn into_intent(self, families: &dyn FamilyLookup) -> Result<Intent, Problem> {
        let mut problems = Problems::default();
        let intent = self.check(families, &mut problems);
        problems.into_result(RefusalCode::IntentsInvalid)?;
        let intent = intent.ok_or_else(|| Problem::new(RefusalCode::IntentsInvalid))?;
        match &intent.invalid_data {
            Some(error) => Err(invalid(vec![error.clone()])),
            None => Ok(intent),
        }
    }

    /// Returns `None` exactly if it added an error to `problems`.
    fn check(&self, families: &dyn FamilyLookup, problems: &mut Problems) -> Option<Intent> {
        let before = problems.found();
        let fields = Fields::open(self.value, &self.place, is_field, problems)?;
        let family = fields.required("family", problems, |value| {
            families.shape(fields::text(value)?).ok_or(FAMILY_UNKNOWN)
        });
        let identity = identity::check(&fields, family.map(FamilyShape::key_fields), problems);
        let revision = fields.optional("revision", problems, |value| {
            let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
            number.ok_or(REVISION_INVALID)
        });
        let to = fields.required_address("to", problems);
        let body = check_body(&fields, family, problems);
        let tags = check_tags(&fields, problems);
        let schedule = schedule::check(&fields, family, families, problems);
        let send_id = send::check_id(&fields, problems);
        let secret = send::check_secret(&fields, family, families, problems);
        let attachments = attachment::check(&fields, family.map(|family| family.attachments), problems);

        let (family, to) = (family?, to?);
        let letter = Letter {
            to: to.clone(),
            reply_to: None,
            body: body?,
            tags,
            time_zone: schedule.time_zone,
            secret,
            attachments: attachments.len(),
        };
        if letter.to_json().len() > LETTER_BYTES_MAX {
            problems.refuse(&fields.place(letter.body.kind()), LETTER_TOO_LARGE);
        }
        if problems.found() > before {
            return None;
        }
        let revision = revision.unwrap_or(0);
        let invalid_data = families
            .invalid_data(family, &letter)
            // A later revision may reuse the secrets of an earlier one.
            .filter(|error| revision == 0 || !error.path.starts_with("/secret"))
            .map(|error| FieldError {
                path: format!("{}{}", self.place.as_str(), error.path),
                ..error
            });
        Some(Intent {
            family: family.name.clone(),
            prefix: family.prefix.clone(),
            identity: identity?,
            revision,
            to,
            letter,
            meant: None,
            attachments,
            not_before: schedule.requested.opens,
            not_after: schedule.requested.closes,
            window: schedule.window,
            delay: schedule.delay,
            send_id,
            invalid_data,
        })
    }
}

fn is_field(name: &str) -> bool {
    matches!(
        name,
        "family"
            | "key"
            | "idempotencyKey"
            | "revision"
            | "to"
            | "data"
            | "content"
            | "tags"
            | "attachments"
            | "notBefore"
            | "notAfter"
            | "businessAt"
            | "delay"
            | "timeZone"
            | "id"
            | "secret"
    )
}

/// Requires data for a family with a template, and content for one without. Whatever was sent is checked either way.
fn check_body(intent: &Fields<'_>, family: Option<&FamilyShape>, problems: &mut Problems) -> Option<Body> {
    let data = intent.optional("data", problems, |value| fields::object(value).cloned());
    let content = content::check(intent, problems);
    let has_template = family?.has_template;
    let (wanted, missing) = if has_template {
        ("data", DATA_REQUIRED)
    } else {
        ("content", CONTENT_REQUIRED)
    };
    let (unwanted, unexpected) = if has_template {
        ("content", CONTENT_UNEXPECTED)
    } else {
        ("data", DATA_UNEXPECTED)
    };
    if !intent.has(wanted) {
        problems.refuse(&intent.place(wanted), missing);
    }
    if intent.has(unwanted) {
        problems.refuse(&intent.place(unwanted), unexpected);
    }
    if has_template {
        data.map(Body::Data)
    } else {
        content.map(|content| Body::Content(Box::new(content)))
    }
}

fn check_tags(intent: &Fields<'_>, problems: &mut Problems) -> BTreeMap<String, String> {
    let place = intent.place("tags");
    let Some(members) = intent.optional("tags", problems, fields::object) else {
        return BTreeMap::new();
    };
    if members.len() > TAGS_MAX {
        problems.refuse(&place, TAGS_TOO_MANY);
        return BTreeMap::new();
    }
    let fits = |text: &str| (1..=TAG_BYTES_MAX).contains(&text.len());
    let mut tags = BTreeMap::new();
    for (name, value) in members {
        let checked = fields::text(value).and_then(|value| {
            let both_fit = fits(name) && fits(value);
            both_fit.then_some(value).ok_or(TAG_INVALID)
        });
        if let Some(value) = problems.keep(&place.field(name), checked) {
            tags.insert(name.clone(), value.to_owned());
        }
    }
    // Invalid tags are refused here, so that the provider never refuses a mail for them.
    if let Err(error) = tags::clean_user(&tags) {
        problems.refuse(&place, tag_fault(error));
    }
    tags
}

const fn tag_fault(error: TagError) -> Fault {
    match error {
        TagError::Reserved => Fault::new(FieldCode::TagReserved, "Choose another tag name; this one is ours."),
        TagError::TooMany => TAGS_TOO_MANY,
        TagError::Empty => TAG_INVALID,
        TagError::TooLong => Fault::new(
            FieldCode::TagTooLong,
            "Send a shorter tag: what is no letter, digit, hyphen or underscore takes four characters a byte.",
        ),
    }
}

#[cfg(test)]
mod tests;
