//! Checks one intent, field by field.

use serde_json::Value;

use super::families::{AnySettings, FamilyLookup, FamilyShape};
use super::{Intent, invalid, schedule, send, tags};
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::message::attachment::{self, Attachment, SMALL_FILE_BYTES_MAX, Upload, base64_len};
use crate::mail::message::fields::{self, Fields};
use crate::mail::message::headers::{MESSAGE_ID, UNSUBSCRIBE_HEADERS};
use crate::mail::message::letter::{Body, LETTER_BYTES_MAX, Letter, STORED_BYTES_MAX};
use crate::mail::message::{content, head, locale, recipients};
use crate::mail::problem::{Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::canonical::canonical;
use crate::mail::proof::identity;

const FAMILY_UNKNOWN: Fault = Fault::new(
    FieldCode::FamilyUnknown,
    "Send the name of a family that is configured.",
);
pub(super) const REVISION_INVALID: Fault =
    Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 4294967295.");
const LOCALE_INVALID: Fault = Fault::new(FieldCode::LocaleInvalid, "Send a language tag such as de or de-AT.");
const DATA_REQUIRED: Fault = Fault::new(FieldCode::DataRequired, "Add data; this family has a template to fill.");
const DATA_UNEXPECTED: Fault = Fault::new(FieldCode::DataUnexpected, "Send content; this family has no template.");
const CONTENT_REQUIRED: Fault = Fault::new(FieldCode::ContentRequired, "Add content; this family has no template.");
const CONTENT_UNEXPECTED: Fault = Fault::new(
    FieldCode::ContentUnexpected,
    "Send data; the template of this family writes.",
);
const LETTER_TOO_LARGE: Fault = Fault::new(FieldCode::LetterTooLarge, "Send a letter of at most 256 KiB.");
const STORED_TOO_LARGE: Fault = Fault::new(
    FieldCode::LetterTooLarge,
    "Send less: html, text and the files in the database may have 4.5 MB together, as JSON. The R2 binding FILES takes files over 64 KiB out of that.",
);
const FAMILY_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::FamilyNotAllowed,
    "Send a family that PRODUCER_RULES gives this token.",
);
const SENDER_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::SenderNotAllowed,
    "Send from a domain that PRODUCER_RULES gives this token.",
);

/// One intent as it arrived, unchecked, with its place in the request.
#[derive(Clone)]
pub struct IntentRequest<'a> {
    pub(super) value: &'a Value,
    pub(super) place: Pointer,
    pub(super) uploads: &'a [Upload],
    pub(super) emails_request: Option<&'a str>,
}

impl<'a> IntentRequest<'a> {
    /// Wraps an intent that the program itself makes, as a flow does. It gets the same checks as a caller's.
    pub fn new(value: &'a Value) -> Self {
        Self {
            value,
            place: Pointer::default(),
            uploads: &[],
            emails_request: None,
        }
    }

    /// Wraps an intent that was translated from a request of Resend's API with this hash. As at Resend, it may have its own
    /// `Message-ID`, and its tags go out unchanged.
    pub(crate) fn of_emails(value: &'a Value, uploads: &'a [Upload], request_hash: &'a str) -> Self {
        Self {
            uploads,
            emails_request: Some(request_hash),
            ..Self::new(value)
        }
    }

    /// Checks one intent by itself; paths start at the intent. The intent may have a [refusal](Intent::refusal).
    ///
    /// # Errors
    /// [`Problem`]: 422 `intents_invalid` or 403 `not_allowed`, with the fields.
    pub fn into_intent(self, families: &dyn FamilyLookup) -> Result<Intent, Problem> {
        let mut problems = Problems::default();
        let intent = self.check(families, &mut problems);
        problems.into_result(RefusalCode::IntentsInvalid)?;
        intent.ok_or_else(|| Problem::new(RefusalCode::IntentsInvalid))
    }

    /// Returns `None` exactly if it added an error to `problems`. That is only where no settings would accept the intent.
    pub(super) fn check(&self, families: &dyn FamilyLookup, problems: &mut Problems) -> Option<Intent> {
        let mut today = Problems::default();
        let intent = self.check_under(families, &mut today);
        let Err(refusal) = today.into_result(RefusalCode::IntentsInvalid) else {
            return intent;
        };
        let any = AnySettings::of(self.value, families);
        let Some(intent) = any.and_then(|any| self.check_under(&any, &mut Problems::default())) else {
            refusal.errors.into_iter().for_each(|error| problems.add(error));
            return None;
        };
        refusal.errors.iter().for_each(|error| problems.mention(error.clone()));
        Some(Intent {
            refusal: Some(refusal),
            ..intent
        })
    }

    fn check_under(&self, families: &dyn FamilyLookup, problems: &mut Problems) -> Option<Intent> {
        let before = problems.found();
        let fields = Fields::open(self.value, &self.place, is_field, problems)?;
        let family = check_family(&fields, families, problems);
        let identity = identity::check(&fields, family.map(FamilyShape::key_fields), problems);
        let revision = fields.optional("revision", problems, |value| {
            let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
            number.ok_or(REVISION_INVALID)
        });
        let has_link = family.is_some_and(|family| family.has_unsubscribe_link);
        let is_via_emails = self.emails_request.is_some();
        let recipients = recipients::check(&fields, has_link, problems);
        let content = content::open(&fields, problems);
        let body = check_body(&fields, content.as_ref(), family, problems);
        let mut free_headers = Vec::from_iter(is_via_emails.then_some(MESSAGE_ID));
        free_headers.extend(UNSUBSCRIBE_HEADERS.into_iter().filter(|_| !has_link));
        let head = head::check(&fields, content.as_ref(), &free_headers, problems);
        let subject = fields.optional("subject", problems, |value| match family {
            Some(family) if !family.has_template => Err(fields::FIELD_UNKNOWN),
            _ => content::subject(value),
        });
        let tags = tags::check(&fields, is_via_emails, problems);
        let schedule = schedule::check(&fields, family, families, problems);
        let locale = fields.optional("locale", problems, |value| {
            locale::parse(fields::text(value)?).ok_or(LOCALE_INVALID)
        });
        let send_id = send::check_id(&fields, problems);
        let secret = send::check_secret(&fields, family, families, problems);
        let rules = attachment::check::Rules {
            are_allowed: family.is_none_or(|family| family.attachments),
            has_store: families.has_file_store(),
            uploads: self.uploads,
        };
        let attachments = attachment::check::check(&fields, rules, problems);

        let family = family?;
        // A field of the head is reported where the caller put it.
        let place_of = |name| {
            content
                .as_ref()
                .filter(|content| content.has(name))
                .unwrap_or(&fields)
                .place(name)
        };
        if problems.found() == before && !families.allows_sender(family, &head) {
            problems.refuse(&place_of("from"), SENDER_NOT_ALLOWED);
        }
        let letter = Letter {
            recipients: recipients?,
            head,
            subject,
            body: body?,
            has_plain_tags: is_via_emails && !tags.is_empty(),
            tags,
            time_zone: schedule.time_zone,
            locale,
            secret,
            attachments: attachments.len(),
        };
        if problems.found() > before {
            return None;
        }
        problems.keep(
            &fields.place(letter.body.kind()),
            check_size(&letter, &attachments, rules.has_store),
        )?;
        let revision = revision.unwrap_or(0);
        let invalid_data = families
            .invalid_data(family, &letter, &attachments)
            // A later revision may reuse the secrets of an earlier one.
            .filter(|error| revision == 0 || !error.path.starts_with("/secret"))
            .map(|error| {
                let field = error.path.split('/').nth(1).unwrap_or_default();
                let is_in_content =
                    head::FIELDS.contains(&field) && content.as_ref().is_some_and(|content| content.has(field));
                let holder = if is_in_content { "/content" } else { "" };
                FieldError {
                    path: format!("{}{holder}{}", self.place.as_str(), error.path),
                    ..error
                }
            });
        let further = Some(letter.further_members()).filter(|members| !members.is_empty());
        Some(Intent {
            family: family.name.clone(),
            prefix: family.prefix.clone(),
            identity: identity?,
            revision,
            further: further.map(|members| canonical(&Value::Object(members))),
            emails_request: self.emails_request.map(str::to_owned),
            letter,
            meant: None,
            attachments,
            not_before: schedule.requested.opens,
            not_after: schedule.requested.closes,
            window: schedule.window,
            delay: schedule.delay,
            send_id,
            refusal: invalid_data.map(|error| invalid(vec![error])),
        })
    }
}

pub(super) fn is_field(name: &str) -> bool {
    matches!(
        name,
        "family"
            | "key"
            | "idempotencyKey"
            | "revision"
            | "to"
            | "cc"
            | "bcc"
            | "from"
            | "replyTo"
            | "headers"
            | "subject"
            | "data"
            | "content"
            | "tags"
            | "attachments"
            | "notBefore"
            | "notAfter"
            | "businessAt"
            | "delay"
            | "timeZone"
            | "locale"
            | "id"
            | "secret"
    )
}

pub(super) fn check_family<'a>(
    intent: &Fields<'_>,
    families: &'a dyn FamilyLookup,
    problems: &mut Problems,
) -> Option<&'a FamilyShape> {
    intent.required("family", problems, |value| match families.shape(fields::text(value)?) {
        Some(family) if family.is_forbidden => Err(FAMILY_NOT_ALLOWED),
        family => family.ok_or(FAMILY_UNKNOWN),
    })
}

/// Checks that the letter, and later its frozen request, fit into the database.
fn check_size(letter: &Letter, attachments: &[Attachment], has_store: bool) -> Result<(), Fault> {
    let bytes = letter.to_json().len();
    if matches!(letter.body, Body::Data(_)) && bytes > LETTER_BYTES_MAX {
        return Err(LETTER_TOO_LARGE);
    }
    let sizes = attachments.iter().map(|file| file.content.size());
    let files: usize = sizes
        .filter(|size| !has_store || *size <= SMALL_FILE_BYTES_MAX)
        .map(base64_len)
        .sum();
    (bytes.saturating_add(files) <= STORED_BYTES_MAX)
        .then_some(())
        .ok_or(STORED_TOO_LARGE)
}

/// Requires data for a family with a template, and content for one without. Whatever was sent is checked either way.
fn check_body(
    intent: &Fields<'_>,
    content: Option<&Fields<'_>>,
    family: Option<&FamilyShape>,
    problems: &mut Problems,
) -> Option<Body> {
    let data = intent.optional("data", problems, |value| fields::object(value).cloned());
    let content = content.and_then(|content| content::check(intent, content, problems));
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
