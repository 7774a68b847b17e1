//! Translates a mail in Resend's format into an intent, which is then validated like any other. Errors are translated
//! back to Resend's field names. These fields differ:
//!
//! | Resend | Intent |
//! |---|---|
//! | `template.id`, or the tag `sealpost_family` | `family` |
//! | `template.variables` | `data` |
//! | `subject`, `html`, `text` | `content`; with a template, `subject` stays at the top level |
//! | `scheduled_at` | `notBefore` |
//! | the tag `sealpost_locale` | `locale` |
//!
//! Each field is a `Member`: its path in the request for error messages, and its value, if it has one. That is either
//! JSON (`Member::new`), or something that this file has already parsed (`Member::ready`).

pub(in crate::api) mod bodies;
pub(in crate::api) mod refused_mail;
mod times;

use std::borrow::Cow;

use serde_json::{Value, json};

use self::bodies::{EmailAttachment, EmailRequest, EmailTemplate, EmailUpdateRequest};
use self::times::time_of;
use crate::mail::codes::FieldCode;
use crate::mail::family::EMAILS;
use crate::mail::intent::{
    Checks, Intent, IntentRequest, MailKeyRequest, ReplaceRequest, ScheduleRequest, SendRequest, invalid,
};
use crate::mail::message::attachment::ATTACHMENTS_MAX;
use crate::mail::message::attachment::check::AttachmentRequest;
use crate::mail::message::fields::{self, Member, Object};
use crate::mail::message::head::HeadRequest;
use crate::mail::message::locale;
use crate::mail::message::normalise::{self, is_empty_value};
use crate::mail::message::ready_content::ContentRequest;
use crate::mail::message::recipients::RecipientsRequest;
use crate::mail::problem::{Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::identity::IdentityRequest;
use crate::mail::time::Millis;

/// The tag that chooses a family.
const FAMILY_TAG: &str = "sealpost_family";
/// The tag that sets the intent's `locale`.
const LOCALE_TAG: &str = "sealpost_locale";

const NO_TOPICS: Fault = Fault::new(
    FieldCode::FieldUnknown,
    "Remove this field: topics belong to Resend's contacts. Use a family with unsubscribe = true.",
);
const TAGS_INVALID: Fault = Fault::new(FieldCode::TagInvalid, "Send a list of objects with name and value.");
const WHAT_NAMES_A_FAMILY: &str = "The family is taken from template.id or the tag sealpost_family. Templates that are stored at Resend are not used.";

/// Translates and validates one mail: reads Resend's fields, builds the parts of an intent from them (key, schedule,
/// attachments and content), and validates the whole with `checks`.
///
/// Validation requires an idempotency key, but Resend's format has none in the mail itself. The intent therefore gets a
/// placeholder, which the caller must replace.
pub(super) fn intent_of(mail: &Value, now: Millis, checks: Checks<'_>) -> Result<Intent, Problem> {
    let root = Member::root(mail);
    fields::object(mail).map_err(|fault| refused(fault, &root.path))?;
    let mail = normalised(EmailRequest::take(&mut non_empty_fields(&root)));
    if mail.topic_id.is_sent() {
        return Err(refused(NO_TOPICS, &mail.topic_id.path));
    }
    let mut tags = parse_optional(&mail.tags, |tags| normalise::tags(tags.clone()).ok_or(TAGS_INVALID))?;
    let scheduled_at = parse_optional(&mail.scheduled_at, |at| time_of(at, now))?;
    let has_template = mail.template.is_sent();
    let template = EmailTemplate::take(&mut non_empty_fields(&mail.template));
    if has_template && !template.id.is_sent() {
        return Err(refused(fields::REQUIRED, &template.id.path));
    }

    let family = Value::from(family_name(&template, tags.as_ref()));
    let placeholder_key = json!("-");
    // This identifies the mail when duplicates are detected. `Member::default` leaves out a field that Resend's format
    // lacks, and `Member::root` supplies a value that has no path in the request.
    let mail_key = MailKeyRequest {
        identity: IdentityRequest {
            key: Member::default(),
            idempotency_key: Member::root(&placeholder_key),
        },
        family: Member::root(&family),
        revision: Member::default(),
    };
    let schedule = ScheduleRequest {
        not_before: Member::ready(mail.scheduled_at.path, scheduled_at),
        not_after: Member::default(),
        // A family with a sending window reports this field as missing. `omitted` gives it a path for that error.
        business_at: omitted("businessAt"),
        delay: Member::default(),
        time_zone: Member::default(),
    };

    // An invalid list of attachments yields no entries here. Its JSON is passed on beside the translated files, so that
    // the validation at the end reports it.
    let ignored_problems = &mut Problems::default();
    let entries = Vec::from_iter(
        mail.attachments
            .entries(ATTACHMENTS_MAX, fields::REQUIRED, ignored_problems),
    );
    // The HTML refers to inline images by `cid:` links, which must follow if an attachment gets a new content id.
    let mut html = mail.html;
    let files = Vec::from_iter(
        entries
            .iter()
            .map(|entry| translate_and_relink_attachment(entry, &mut html)),
    );
    let attachments = Member {
        ready: mail.attachments.is_sent().then_some(files),
        ..Member::new(mail.attachments.path.clone(), mail.attachments.get())
    };

    let (top_level_subject, content_subject) = if has_template {
        (mail.subject, omitted("subject"))
    } else {
        (omitted("subject"), mail.subject)
    };
    // Content that is sent together with a template is passed on too, so that validation sees the conflict.
    let has_content = !has_template || html.is_sent() || mail.text.is_sent();
    let content = ContentRequest {
        // These fields are set at the top level instead.
        head: HeadRequest {
            from: omitted("from"),
            reply_to: omitted("replyTo"),
            headers: omitted("headers"),
        },
        subject: content_subject,
        html,
        text: mail.text,
    };

    let no_variables = json!({});
    let variables = has_template.then(|| template.variables.get().unwrap_or(&no_variables));
    let locale = tags.as_mut().and_then(locale_of);
    let request = IntentRequest {
        mail_key,
        recipients: RecipientsRequest {
            to: mail.to,
            cc: mail.cc,
            bcc: mail.bcc,
        },
        head: HeadRequest {
            from: mail.from,
            reply_to: mail.reply_to,
            headers: mail.headers,
        },
        schedule,
        send: SendRequest {
            id: Member::default(),
            secret: mail.secret,
        },
        replace: ReplaceRequest {
            replace: Member::default(),
            requested_at: Member::default(),
            seq: Member::default(),
        },
        subject: top_level_subject,
        data: Member::new(root.path.field("data"), variables),
        content: Member::ready(root.path.clone(), has_content.then_some(content)),
        tags: Member::new(mail.tags.path.clone(), tags.as_ref()),
        attachments,
        locale: Member::new(mail.tags.path.clone(), locale.as_ref()),
    };
    // `alone` validates an intent that is not part of a list.
    checks.alone(&Member::ready(Pointer::default(), Some(request)))
}

/// Returns the value of the tag for the language. One that cannot be read is taken out of the tags, whose rules could
/// refuse the mail for it.
fn locale_of(tags: &mut Value) -> Option<Value> {
    let tags = tags.as_object_mut()?;
    let sent = tags.get(LOCALE_TAG)?;
    if sent.as_str().and_then(locale::parse).is_some() {
        Some(sent.clone())
    } else {
        tags.remove(LOCALE_TAG)
    }
}

/// Opens a JSON object, from which a struct's `take` picks its fields. Empty values count as omitted.
fn non_empty_fields<'a>(object: &'a Member<'_>) -> Object<'a> {
    object.members(is_empty_value)
}

/// An omitted field that errors can still name.
fn omitted(name: &str) -> Member<'_> {
    Member::new(Pointer::default().field(name), None)
}

fn refused(fault: Fault, place: &Pointer) -> Problem {
    invalid(vec![fault.at(place)])
}

/// Parses a member if it was sent.
fn parse_optional<T>(member: &Member<'_>, parse: impl Fn(&Value) -> Result<T, Fault>) -> Result<Option<T>, Problem> {
    member
        .get()
        .map(parse)
        .transpose()
        .map_err(|fault| refused(fault, &member.path))
}

/// Returns the family named by the template's id or by the tag, or else the default family of `/emails`.
fn family_name(template: &EmailTemplate<'_>, tags: Option<&Value>) -> String {
    let named = template.id.get().or_else(|| tags?.get(FAMILY_TAG));
    // Resend's template aliases have hyphens where family names have underscores.
    named.map_or(EMAILS.name.to_owned(), |name| {
        name.as_str().unwrap_or_default().replace('-', "_")
    })
}

/// Reads the body of `PATCH /emails/{id}`.
pub(super) fn new_time_of(body: &Value, now: Millis) -> Result<Millis, Problem> {
    let root = Member::<()>::root(body);
    // `|_| false` keeps empty values, so that they are reported as invalid and not as missing.
    let EmailUpdateRequest { scheduled_at } = EmailUpdateRequest::take(&mut root.members(|_| false));
    let sent = scheduled_at.value.as_deref().ok_or(fields::REQUIRED);
    let at = sent.and_then(|at| time_of(at, now));
    at.map_err(|fault| invalid(vec![with_resend_field_names(fault.at(&scheduled_at.path))]))
}

/// Rewrites an error's path in Resend's notation, such as `attachments[0].content_type`, and adapts its advice where
/// the APIs differ.
pub(super) fn with_resend_field_names(mut error: FieldError) -> FieldError {
    // Resend has `subject`, `html` and `text` at the top level.
    let mut names = error.path.split('/').skip(1).peekable();
    names.next_if_eq(&"content");
    // The app chooses the names of its variables, headers and tags, so those stay as they are.
    let has_own_names = names.peek() != Some(&"attachments");
    let mut path = String::new();
    for (depth, name) in names.enumerate() {
        let name = match name {
            own if depth > 0 && has_own_names => own,
            "replyTo" => "reply_to",
            "contentType" => "content_type",
            "contentId" => "content_id",
            "notBefore" => "scheduled_at",
            "data" => "template.variables",
            same => same,
        };
        if name.parse::<usize>().is_ok() {
            path.extend(["[", name, "]"]);
        } else {
            path.extend([if path.is_empty() { "" } else { "." }, name]);
        }
    }
    if error.code == FieldCode::FamilyUnknown {
        error.detail = format!("{} {WHAT_NAMES_A_FAMILY}", error.detail).into();
    }
    FieldError { path, ..error }
}

/// Normalises all members except the tags and the individual attachments, which `intent_of` handles.
fn normalised(mail: EmailRequest<'_>) -> EmailRequest<'_> {
    let mut mail = EmailRequest {
        from: map_member(mail.from, normalise::sender),
        to: map_member(mail.to, normalise::mailboxes),
        cc: map_member(mail.cc, normalise::mailboxes),
        bcc: map_member(mail.bcc, normalise::mailboxes),
        reply_to: map_member(mail.reply_to, normalise::mailboxes),
        subject: map_member(mail.subject, normalise::subject),
        headers: map_member(mail.headers, normalise::headers),
        attachments: map_member(mail.attachments, |files| normalise::list(files).into()),
        ..mail
    };
    // Remove the custom headers that the mail's own fields set. The addresses of a `Reply-To` header join `reply_to`.
    if let Some(Value::Object(headers)) = mail.headers.value.as_mut().map(Cow::to_mut) {
        let mut reply_to = mail.reply_to.get().cloned().map(normalise::list).unwrap_or_default();
        let address_fields = [&mail.from, &mail.to, &mail.cc, &mail.bcc].map(Member::get);
        normalise::remove_reserved_headers(headers, address_fields, &mut reply_to);
        mail.reply_to.value = Some(Cow::Owned(reply_to.into()));
    }
    mail
}

/// Applies `change` to a member's value. An empty result counts as an omitted member.
fn map_member(member: Member<'_>, change: impl FnOnce(Value) -> Value) -> Member<'_> {
    let value = member.value.map(|value| change(value.into_owned()));
    let value = value.filter(|value| !is_empty_value(value)).map(Cow::Owned);
    Member { value, ..member }
}

/// Translates one attachment. A content id that is not valid in a header is replaced, also in the links in `html`. That
/// happens with Laravel, for example, which uses the file's name as the id.
fn translate_and_relink_attachment<'a>(entry: &'a Member<'_>, html: &mut Member<'_>) -> AttachmentRequest<'a> {
    let mut file = EmailAttachment::take(&mut non_empty_fields(entry));
    file.filename.value = Some(Cow::Owned(normalise::file_name(file.filename.get(), file.path.get())));
    file.content_id.value = file.content_id.value.or(file.inline_content_id.value);
    if let Some(id) = file.content_id.get().and_then(Value::as_str)
        && let Some(new_id) = normalise::replacement_content_id(id)
    {
        if let Some(text) = html.get().and_then(Value::as_str) {
            html.value = Some(Cow::Owned(normalise::with_content_id(text, id, &new_id).into()));
        }
        file.content_id.value = Some(Cow::Owned(new_id.into()));
    }
    AttachmentRequest {
        filename: file.filename,
        content_type: map_member(file.content_type, normalise::content_type),
        content_id: file.content_id,
        content: file.content,
        path: file.path,
    }
}

#[cfg(test)]
mod normalise_tests;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mail::intent::FamilyShape;

    const NOW: Millis = Millis::new(1_800_000_000_000);

    #[test]
    fn empty_values_from_sdks_count_as_omitted() {
        let mail = json!({
            "from": "Ada (via Example) <a@b.example>", "to": ["b@b.example"], "cc": "", "bcc": [], "reply_to": null, "subject": "s",
            "html": "h", "text": "", "tags": [], "attachments": [], "headers": { "X-A": "" }, "topic_id": null, "react": {},
        });
        let families = vec![FamilyShape {
            name: EMAILS.name.to_owned(),
            ..FamilyShape::default()
        }];
        let checks = Checks {
            families: &families,
            uploads: &[],
            emails_request_hash: Some(""),
            may_replace: false,
        };
        assert_eq!(
            intent_of(&mail, NOW, checks).unwrap().content.to_json(),
            r#"{"content":{"from":{"email":"a@b.example","name":"Ada (via Example)"},"html":"h","subject":"s"},"to":{"email":"b@b.example"},"v":1}"#
        );
    }

    #[test]
    fn a_time_is_iso_8601_or_relative() {
        let ms_from_now = |text: &str| time_of(&text.into(), NOW).ok().map(|at| at.get() - NOW.get());
        assert_eq!(NOW.to_string(), "2027-01-15T08:00:00.000Z");
        for text in [
            "in 1 hour",
            "In an hour",
            "in 60 mins",
            "2027-01-15T10:00:00+01:00",
            "2027-01-15T09:00:00.000000",
            "2027-01-15 09:00:00 UTC",
            "2027-01-15 10:00:00 +0100",
            "2027-01-15T09:00Z",
        ] {
            assert_eq!(ms_from_now(text), Some(3_600_000), "{text}");
        }
        for text in [
            "tomorrow at 9am",
            "in -1 days",
            "in 4000000000 weeks",
            "in 1 month",
            "2027-01-15",
        ] {
            assert_eq!(ms_from_now(text), None, "{text}");
        }
    }

    #[test]
    fn an_error_names_the_field_as_resend_does() {
        for (ours, theirs) in [
            ("/content/subject", "subject"),
            ("/replyTo/1", "reply_to[1]"),
            ("/attachments/0/contentType", "attachments[0].content_type"),
            ("/attachments/0/content", "attachments[0].content"),
            ("/data/name", "template.variables.name"),
            ("/data/locale", "template.variables.locale"),
            ("/data/order/data/0", "template.variables.order.data[0]"),
            ("/content/headers/replyTo", "headers.replyTo"),
            ("/content/replyTo", "reply_to"),
        ] {
            let error = FieldError {
                path: ours.to_owned(),
                ..fields::REQUIRED.at(&Pointer::default())
            };
            assert_eq!(with_resend_field_names(error).path, theirs);
        }
    }
}
