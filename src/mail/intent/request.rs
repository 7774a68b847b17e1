//! Declares the JSON fields of an intent (an app's request for one mail), and validates them against its *family*: the
//! configured kind of mail, with its template and key fields.
//!
//! Each field is a `Member`: an unvalidated JSON value with its path (`place`). Its methods `required` and `optional`
//! run a validator and add any error to `Problems`, so that the app gets all errors in one response. A request from the
//! Resend-compatible API has been translated already, and has its nested objects in `Member::ready`.

use serde_json::Value;

use super::families::{FamilyLookup, FamilyShape, PermissiveSettings};
use super::schedule::{self, ScheduleRequest};
use super::send::{self, SendRequest};
use super::{Intent, invalid, tags};
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::message::attachment::check::{AttachmentRequest, Rules};
use crate::mail::message::attachment::{self, Attachment, SMALL_FILE_BYTES_MAX, Upload, base64_len};
use crate::mail::message::content::{Body, CONTENT_BYTES_MAX, MailContent, STORED_BYTES_MAX};
use crate::mail::message::fields::{self, Member, request};
use crate::mail::message::head::HeadRequest;
use crate::mail::message::headers;
use crate::mail::message::locale;
use crate::mail::message::ready_content::{self, ContentRequest};
use crate::mail::message::recipients::{self, RecipientsRequest};
use crate::mail::message::tags::Spelling;
use crate::mail::problem::{Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::canonical::canonical;
use crate::mail::proof::identity::{Identity, IdentityRequest};
use crate::mail::suggest;

const FAMILY_UNKNOWN: Fault = Fault::new(
    FieldCode::FamilyUnknown,
    "Send the name of a family that is configured.",
);
const SUBJECT_MISPLACED: Fault = Fault::new(
    FieldCode::FieldUnknown,
    "Send this as content.subject; this family has no template.",
);
const REVISION_INVALID: Fault = Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 4294967295.");
const LOCALE_INVALID: Fault = Fault::new(FieldCode::LocaleInvalid, "Send a language tag such as de or de-AT.");
const DATA_REQUIRED: Fault = Fault::new(FieldCode::DataRequired, "Add data; this family has a template to fill.");
const DATA_UNEXPECTED: Fault = Fault::new(FieldCode::DataUnexpected, "Send content; this family has no template.");
const CONTENT_REQUIRED: Fault = Fault::new(FieldCode::ContentRequired, "Add content; this family has no template.");
const CONTENT_UNEXPECTED: Fault = Fault::new(
    FieldCode::ContentUnexpected,
    "This family has a template, so send data. To send content instead, remove `template` from the family in families.toml.",
);
const CONTENT_TOO_LARGE: Fault = Fault::new(FieldCode::ContentTooLarge, "Send content of at most 256 KiB.");
const STORED_TOO_LARGE: Fault = Fault::new(
    FieldCode::ContentTooLarge,
    "Send less: html, text and the files in the database may have 4.5 MB together, as JSON. With the R2 binding FILES, files over 64 KiB are exempt.",
);
const FAMILY_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::FamilyNotAllowed,
    "Send a family that PRODUCER_RULES gives this token.",
);
const SENDER_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::SenderNotAllowed,
    "Send from a domain that PRODUCER_RULES gives this token.",
);

// Declares structs of `Member`s; the types only go into the OpenAPI schema. `..name` flattens another struct, and
// `=> T` is the type of `ready`. `FactRequest` groups the fields that identify a mail: its deduplication key, family
// and revision.
request! {
    struct FactRequest<'a> {
        ..identity: IdentityRequest,
        /// The kind of mail, as families.toml names it.
        family: String,
        /// Raise it to send another mail with the same key.
        #[schemars(range(max = u32::MAX))]
        revision: Option<u32>,
    }

    /// A request for one mail. It has either `key` or `idempotencyKey`, and either `data` or `content`.
    #[schemars(rename = "Intent")]
    struct IntentRequest<'a> {
        ..fact: FactRequest,
        ..recipients: RecipientsRequest,
        ..head: HeadRequest,
        ..schedule: ScheduleRequest,
        ..send: SendRequest,
        /// Replaces the subject of the family's template.
        subject: Option<String>,
        /// The data for the family's template.
        data: Option<serde_json::Map<String, Value>>,
        content: Option<ContentRequest<'static>> => ContentRequest<'a>,
        #[schemars(extend("maxProperties" = crate::mail::message::tags::USER_TAGS_MAX))]
        tags: Option<std::collections::BTreeMap<String, String>>,
        #[schemars(length(min = 1, max = attachment::ATTACHMENTS_MAX))]
        attachments: Option<Vec<AttachmentRequest<'static>>> => Vec<AttachmentRequest<'a>>,
        /// The recipient's language, such as `de-AT`. It chooses the template's texts and formats.
        locale: Option<String>,
    }
}

impl FactRequest<'_> {
    /// Checks the family, the key and the revision.
    pub(super) fn check<'f>(
        &self,
        families: &'f dyn FamilyLookup,
        problems: &mut Problems,
    ) -> (Option<&'f FamilyShape>, Option<Identity>, u32) {
        let family = self.family.required(problems, fields::text).and_then(|name| {
            let mut error = match families.shape(name) {
                Some(family) if family.is_forbidden => FAMILY_NOT_ALLOWED.at(&self.family.place),
                Some(family) => return Some(family),
                None => FAMILY_UNKNOWN.at(&self.family.place),
            };
            let allowed = families.shapes().iter().filter(|family| !family.is_forbidden);
            if error.code == FieldCode::FamilyUnknown
                && let Some(suggestion) = suggest::nearest(name, allowed.map(|family| &*family.name))
            {
                error.detail = format!("{} The nearest is {suggestion}.", error.detail).into();
            }
            problems.add(error);
            None
        });
        let identity = self.identity.check(family.map(|family| &*family.key_fields), problems);
        let revision = self.revision.optional(problems, revision);
        (family, identity, revision.unwrap_or(0))
    }
}

/// Checks a revision.
pub(crate) fn revision(value: &Value) -> Result<u32, Fault> {
    let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
    number.ok_or(REVISION_INVALID)
}

/// The context for validating the intents of one request.
#[derive(Clone, Copy)]
pub(crate) struct Checks<'a> {
    pub(crate) families: &'a dyn FamilyLookup,
    /// The files that were taken out of the request's body.
    pub(crate) uploads: &'a [Upload],
    /// The request's hash, if it came through the Resend-compatible API. As at Resend, such mails may set their own
    /// `Message-ID`, and their tags are sent unchanged.
    pub(crate) emails_request: Option<&'a str>,
}

impl<'a> Checks<'a> {
    /// The context for a request to Sealpost's own API.
    pub(super) fn new(families: &'a dyn FamilyLookup, uploads: &'a [Upload]) -> Self {
        Self {
            families,
            uploads,
            emails_request: None,
        }
    }

    /// Validates an intent that is not part of a list. The result may have a deferred [refusal](Intent::refusal).
    pub(crate) fn alone(self, intent: &Member<'_, IntentRequest<'_>>) -> Result<Intent, Problem> {
        let mut problems = Problems::default();
        let intent = self.check(intent, &mut problems);
        problems.into_value(intent, RefusalCode::IntentsInvalid)
    }

    /// Validates an intent. Returns `None`, and adds errors to `problems`, only if no configuration could accept it.
    ///
    /// An intent that only the current configuration rejects may repeat a mail that was accepted earlier, and must then
    /// be reported as a duplicate. So it is returned with its errors in `refusal`, and the caller looks up its key.
    pub(super) fn check(self, sent: &Member<'_, IntentRequest<'_>>, problems: &mut Problems) -> Option<Intent> {
        let mut current_errors = Problems::default();
        // Read the JSON object into its fields. A non-object or an unknown field is an error under any configuration.
        let opened = sent.open(&mut current_errors, IntentRequest::take);
        let (request, is_well_formed) = (sent.ready.as_ref().or(opened.as_ref()), current_errors.found() == 0);
        let intent = request.and_then(|request| self.intent(request, &sent.place, &mut current_errors));
        let Err(refusal) = current_errors.into_result(RefusalCode::IntentsInvalid) else {
            return intent;
        };
        // The current configuration rejects the intent. Validate it again with the most permissive one.
        let intent = request.filter(|_| is_well_formed).and_then(|request| {
            let families = &PermissiveSettings::of(request, self.families)?;
            Checks { families, ..self }.intent(request, &sent.place, &mut Problems::default())
        });
        let Some(intent) = intent else {
            refusal.errors.into_iter().for_each(|error| problems.add(error));
            return None;
        };
        // `mention` lists these errors if the request fails for another reason, but does not fail it.
        refusal.errors.iter().for_each(|error| problems.mention(error.clone()));
        Some(Intent {
            refusal: Some(refusal),
            ..intent
        })
    }

    /// Validates every field against `self.families`. `problems` must not hold errors of other intents.
    fn intent(self, request: &IntentRequest<'_>, place: &Pointer, problems: &mut Problems) -> Option<Intent> {
        let (families, is_resend_api) = (self.families, self.emails_request.is_some());
        let (family, identity, revision) = request.fact.check(families, problems);
        // An unsubscribe link belongs to one person, so such a mail may have only one recipient.
        let has_link = family.is_some_and(|family| family.has_unsubscribe_link);
        let limit = if has_link { recipients::ONE } else { recipients::MANY };
        let recipients = request.recipients.check(limit, problems);
        let sent_content = request.content.get();
        let parsed_content = sent_content.and_then(|_| request.content.open(problems, ContentRequest::take));
        let content_fields = request.content.ready.as_ref().or(parsed_content.as_ref());
        let body = check_body(request, content_fields, family, problems);
        // Which custom headers the app may set.
        let allowance = match (is_resend_api, has_link) {
            (true, _) => headers::FOR_RESEND_API,
            (false, false) => headers::WITHOUT_UNSUBSCRIBE_LINK,
            (false, true) => headers::WITH_UNSUBSCRIBE_LINK,
        };
        // The head (`from`, `replyTo` and `headers`) may be at the top level or inside `content`.
        let inner_head = content_fields.map(|content_fields| &content_fields.head);
        let head = request.head.check(inner_head, allowance, problems);
        let subject = request.subject.optional(problems, |value| match family {
            Some(family) if !family.has_template => Err(SUBJECT_MISPLACED),
            _ => ready_content::subject(value),
        });
        // Whether the tags go to the provider unchanged or escaped.
        let spelling = if is_resend_api {
            Spelling::Plain
        } else {
            Spelling::Escaped
        };
        let tags = tags::check(&request.tags, spelling, problems);
        let schedule = schedule::check(&request.schedule, family, families, problems);
        let locale = request.locale.optional(problems, |value| {
            locale::parse(fields::text(value)?).ok_or(LOCALE_INVALID)
        });
        let send_id = request.send.id.optional(problems, send::id);
        // One-time codes and links. The Resend-compatible API accepts them in any JSON shape.
        let secret = match self.emails_request {
            Some(_) => request
                .send
                .secret
                .get()
                .map(send::secrets_of_any_shape)
                .unwrap_or_default(),
            None => send::check_secret(request, family, families, problems),
        };
        let rules = Rules {
            are_allowed: family.is_none_or(|family| family.attachments),
            has_store: families.has_file_store(),
            uploads: self.uploads,
        };
        let attachments = attachment::check::check(&request.attachments, rules, problems);

        let family = family?;
        if problems.found() == 0 && !families.allows_sender(family, &head) {
            let holder = inner_head.filter(|head| head.from.is_sent()).unwrap_or(&request.head);
            problems.refuse(&holder.from.place, SENDER_NOT_ALLOWED);
        }
        let content = MailContent {
            recipients: recipients?,
            head,
            subject,
            body: body?,
            tag_spelling: if tags.is_empty() { Spelling::Escaped } else { spelling },
            tags,
            time_zone: schedule.time_zone,
            locale,
            secret,
            attachments: attachments.len(),
        };
        if problems.found() > 0 {
            return None;
        }
        // Report oversized content at `/data` or `/content`, and stop.
        problems.keep(
            &place.field(content.body.kind()),
            check_size(&content, &attachments, rules),
        )?;
        // Check that the template can render the data and that the provider can carry the mail. Both depend on the
        // configuration, so an error is deferred in `refusal`.
        let invalid_data = families
            .invalid_data(family, &content, &attachments)
            // A missing secret is no error in a later revision, which may reuse the secrets of an earlier one.
            .filter(|error| revision == 0 || !error.path.starts_with("/secret"))
            .map(|error| {
                // `from`, `replyTo` and `headers` may be at the top level or in `content`. Report the path that the app
                // used.
                let field = error.path.split('/').nth(1).unwrap_or_default();
                let inner = sent_content.and_then(|content_fields| content_fields.get(field));
                let holder = inner.filter(|value| !value.is_null()).map_or("", |_| "/content");
                FieldError {
                    path: format!("{}{holder}{}", place.as_str(), error.path),
                    ..error
                }
            });
        let optional_members_json = Some(content.optional_members()).filter(|members| !members.is_empty());
        Some(Intent {
            family: family.name.clone(),
            prefix: family.prefix.clone(),
            identity: identity?,
            revision,
            optional_members_json: optional_members_json.map(|members| canonical(&Value::Object(members))),
            emails_request: self.emails_request.map(str::to_owned),
            content,
            fingerprint_body: None,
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

/// Checks that the content, and later the stored provider request, fit into the database.
fn check_size(content: &MailContent, attachments: &[Attachment], rules: Rules<'_>) -> Result<(), Fault> {
    let bytes = content.to_json().len();
    if matches!(content.body, Body::Data(_)) && bytes > CONTENT_BYTES_MAX {
        return Err(CONTENT_TOO_LARGE);
    }
    let sizes = attachments.iter().map(|file| file.content.size());
    // Count only the files that stay in the database: all of them without a file store, and otherwise the small ones.
    let files: usize = sizes
        .filter(|size| !rules.has_store || *size <= SMALL_FILE_BYTES_MAX)
        .map(base64_len)
        .sum();
    (bytes.saturating_add(files) <= STORED_BYTES_MAX)
        .then_some(())
        .ok_or(STORED_TOO_LARGE)
}

/// Requires data for a family with a template, and content for one without. Whatever was sent is checked either way.
fn check_body(
    intent: &IntentRequest<'_>,
    content: Option<&ContentRequest<'_>>,
    family: Option<&FamilyShape>,
    problems: &mut Problems,
) -> Option<Body> {
    let data = intent.data.optional(problems, |value| fields::object(value).cloned());
    let content = content.and_then(|content| content.check(&intent.content.place, problems));
    let mut refuse_if = |is_wrong, place, fault| {
        if is_wrong {
            problems.refuse(place, fault);
        }
    };
    if family?.has_template {
        refuse_if(!intent.data.is_sent(), &intent.data.place, DATA_REQUIRED);
        refuse_if(intent.content.is_sent(), &intent.content.place, CONTENT_UNEXPECTED);
        data.map(Body::Data)
    } else {
        refuse_if(!intent.content.is_sent(), &intent.content.place, CONTENT_REQUIRED);
        refuse_if(intent.data.is_sent(), &intent.data.place, DATA_UNEXPECTED);
        content.map(|content| Body::Ready(Box::new(content)))
    }
}
