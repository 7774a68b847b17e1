//! Declares the JSON fields of an intent, and validates those that identify the mail and supply its body.
//!
//! Each field is a `Member`: an unvalidated JSON value with its path. Its methods `required` and `optional`
//! run a validator and add any error to `Problems`, so that the app gets all errors in one response.

use serde_json::Value;

use super::undeployed::family_unknown;
use super::{FamilyLookup, FamilyShape, ReplaceRequest, ScheduleRequest, SendRequest};
use crate::mail::codes::FieldCode;
use crate::mail::message::attachment::check::AttachmentRequest;
use crate::mail::message::content::Body;
use crate::mail::message::fields::{self, request};
use crate::mail::message::head::HeadRequest;
use crate::mail::message::ready_content::ContentRequest;
use crate::mail::message::recipients::RecipientsRequest;
use crate::mail::problem::{Fault, Problems};
use crate::mail::proof::identity::{Identity, IdentityRequest};

const REVISION_INVALID: Fault = Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 4294967295.");
const DATA_REQUIRED: Fault = Fault::new(FieldCode::DataRequired, "Add data; this family has a template to fill.");
const DATA_UNEXPECTED: Fault = Fault::new(FieldCode::DataUnexpected, "Send content; this family has no template.");
const CONTENT_REQUIRED: Fault = Fault::new(FieldCode::ContentRequired, "Add content; this family has no template.");
const CONTENT_UNEXPECTED: Fault = Fault::new(
    FieldCode::ContentUnexpected,
    "This family has a template, so send data. To send content instead, remove `template` from the family in families.toml.",
);
const FAMILY_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::FamilyNotAllowed,
    "Send a family that PRODUCER_RULES gives this token.",
);

// Declares structs of `Member`s; the types only go into the OpenAPI schema. `..name` flattens another struct, and
// `=> T` lets the Resend-compatible API supply an already parsed value. `MailKeyRequest` groups the fields that
// identify a mail: its deduplication key, family and revision.
request! {
    struct MailKeyRequest<'a> {
        ..identity: IdentityRequest,
        /// The kind of mail, as families.toml names it.
        family: String,
        /// Raise it to send a further mail with the same key.
        #[schemars(range(max = u32::MAX))]
        revision: Option<u32>,
    }

    /// A request for one mail. It has either `key` or `idempotencyKey`, and either `data` or `content`.
    #[schemars(rename = "Intent")]
    struct IntentRequest<'a> {
        ..mail_key: MailKeyRequest,
        ..recipients: RecipientsRequest,
        ..head: HeadRequest,
        ..schedule: ScheduleRequest,
        ..send: SendRequest,
        ..replace: ReplaceRequest,
        /// Replaces the subject of the family's template.
        subject: Option<String>,
        /// The data for the family's template.
        data: Option<serde_json::Map<String, Value>>,
        content: Option<ContentRequest<'static>> => ContentRequest<'a>,
        #[schemars(extend("maxProperties" = crate::mail::message::tags::USER_TAGS_MAX))]
        tags: Option<std::collections::BTreeMap<String, String>>,
        #[schemars(length(min = 1, max = crate::mail::message::attachment::ATTACHMENTS_MAX))]
        attachments: Option<Vec<AttachmentRequest<'static>>> => Vec<AttachmentRequest<'a>>,
        /// The recipient's language, such as `de-AT`. It chooses the template's texts and formats.
        locale: Option<String>,
    }
}

impl MailKeyRequest<'_> {
    /// Returns the family, the key and the revision. The first two are `None` if they are invalid.
    pub(super) fn check<'f>(
        &self,
        families: &'f dyn FamilyLookup,
        problems: &mut Problems,
    ) -> (Option<&'f FamilyShape>, Option<Identity>, u32) {
        let family = self.find_family(families, problems);
        let identity = self.identity.check(family.map(|family| &*family.key_fields), problems);
        let revision = self.revision.optional(problems, revision);
        (family, identity, revision.unwrap_or(0))
    }

    fn find_family<'f>(&self, families: &'f dyn FamilyLookup, problems: &mut Problems) -> Option<&'f FamilyShape> {
        let name = self.family.required(problems, fields::text)?;
        match families.shape(name) {
            Some(family) if family.is_forbidden => problems.refuse(&self.family.path, FAMILY_NOT_ALLOWED),
            Some(family) => return Some(family),
            None => problems.add(family_unknown(name, &self.family.path, families)),
        }
        None
    }
}

/// Checks a revision.
pub(crate) fn revision(value: &Value) -> Result<u32, Fault> {
    let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
    number.ok_or(REVISION_INVALID)
}

/// Requires data for a family with a template, and content for one without. Whatever was sent is checked either way.
pub(super) fn check_body(
    intent: &IntentRequest<'_>,
    content_fields: Option<&ContentRequest<'_>>,
    family: Option<&FamilyShape>,
    problems: &mut Problems,
) -> Option<Body> {
    let data = intent.data.optional(problems, |value| fields::object(value).cloned());
    let content = content_fields.and_then(|content| content.check(&intent.content.path, problems));
    let mut refuse_if = |is_wrong, path, fault| {
        if is_wrong {
            problems.refuse(path, fault);
        }
    };
    if family?.has_template {
        refuse_if(!intent.data.is_sent(), &intent.data.path, DATA_REQUIRED);
        refuse_if(intent.content.is_sent(), &intent.content.path, CONTENT_UNEXPECTED);
        data.map(Body::Data)
    } else {
        refuse_if(!intent.content.is_sent(), &intent.content.path, CONTENT_REQUIRED);
        refuse_if(intent.data.is_sent(), &intent.data.path, DATA_UNEXPECTED);
        content.map(|content| Body::Ready(Box::new(content)))
    }
}
