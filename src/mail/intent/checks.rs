//! Validates an intent by the rules of its family. There are three outcomes:
//!
//! 1. The intent is valid.
//! 2. No configuration could accept it, as with `"to": "a@@b"`. The request fails.
//! 3. Only the current configuration rejects it, as with an unknown family. It may repeat a mail that was accepted
//!    before the family was removed, and must then be reported as a duplicate. So its errors are *deferred* in
//!    `Intent::refusal`, and the caller reports them only if the mail is new.
//!
//! To tell 2 from 3, a rejected intent is validated again with a configuration that allows everything. Errors from the
//! family's template or the mail provider need no second pass: both can change, so these are always deferred.
//!
//! Each field is a `Member`: unvalidated JSON with its path. Validators add their errors to `Problems` and go
//! on, so that the app gets all errors in one response.

use serde_json::Value;

use super::families::{FamilyLookup, PermissiveSettings};
use super::left_out::{Readable, readable, zone_error};
use super::repair::as_sent_or_repaired;
use super::request::{IntentRequest, check_body};
use super::undeployed::advise_deployment;
use super::{Intent, invalid, replace, schedule, send};
use crate::mail::codes::{Cause, FieldCode, RefusalCode};
use crate::mail::message::attachment::check::Rules;
use crate::mail::message::attachment::{self, Attachment, SMALL_FILE_BYTES_MAX, Upload, base64_len};
use crate::mail::message::content::{Body, CONTENT_BYTES_MAX, MailContent, STORED_BYTES_MAX};
use crate::mail::message::fields::Member;
use crate::mail::message::ready_content::{self, ContentRequest};
use crate::mail::message::tags::{self, Spelling};
use crate::mail::message::{normalise, recipients};
use crate::mail::problem::{Fault, FieldError, Pointer, Problem, Problems};
use crate::mail::proof::canonical::canonical;

const CONTENT_TOO_LARGE: Fault = Fault::new(FieldCode::ContentTooLarge, "Send content of at most 256 KiB.");
const STORED_TOO_LARGE: Fault = Fault::new(
    FieldCode::ContentTooLarge,
    "Send less: html, text and the files in the database may have 4.5 MB together, as JSON. With the R2 binding FILES, files over 64 KiB are exempt.",
);
const NOTHING_TO_REPEAT: Fault = Fault::new(
    FieldCode::TemplateDataIncomplete,
    "Send the secret that the template prints: no earlier email with this key and recipient has one to repeat.",
);
const SENDER_NOT_ALLOWED: Fault = Fault::new(
    FieldCode::SenderNotAllowed,
    "Send from a domain that PRODUCER_RULES gives this token.",
);
const SUBJECT_MISPLACED: Fault = Fault::new(
    FieldCode::FieldUnknown,
    "Send this as content.subject; this family has no template.",
);

/// The context for validating the intents of one request.
#[derive(Clone, Copy)]
pub(crate) struct Checks<'a> {
    pub(crate) families: &'a dyn FamilyLookup,
    /// The files that were taken out of the request's body.
    pub(crate) uploads: &'a [Upload],
    /// The request's hash, if it came through the Resend-compatible API. As at Resend, the tags of such mails are
    /// sent unchanged.
    pub(crate) emails_request_hash: Option<&'a str>,
    /// Whether the caller carries `replace` out.
    pub(crate) may_replace: bool,
}

impl<'a> Checks<'a> {
    /// The context for a request to Sealpost's own API.
    pub(crate) fn new(families: &'a dyn FamilyLookup, uploads: &'a [Upload]) -> Self {
        Self {
            families,
            uploads,
            emails_request_hash: None,
            may_replace: false,
        }
    }

    pub(crate) const fn with_replace(self) -> Self {
        Self {
            may_replace: true,
            ..self
        }
    }

    /// Validates an intent that is not part of a list. The result may have a deferred [refusal](Intent::refusal).
    pub(crate) fn alone(self, intent: &Member<'_, IntentRequest<'_>>) -> Result<Intent, Problem> {
        let mut problems = Problems::default();
        let intent = self.check(intent, &mut problems);
        problems.into_value(intent, RefusalCode::IntentsInvalid)
    }

    /// Returns a valid intent, or one with deferred errors. Otherwise adds the errors to `problems`.
    pub(super) fn check(self, sent: &Member<'_, IntentRequest<'_>>, problems: &mut Problems) -> Option<Intent> {
        let mut intent = as_sent_or_repaired(sent, problems, |intent, problems| self.check_as_it_is(intent, problems))?;
        let subject = |pointer| sent.get()?.pointer(pointer)?.as_str();
        if subject("/subject")
            .or(subject("/content/subject"))
            .is_some_and(normalise::is_subject_too_long)
        {
            intent.notes.push(Cause::SubjectCut);
        }
        Some(intent)
    }

    fn check_as_it_is(self, sent: &Member<'_, IntentRequest<'_>>, problems: &mut Problems) -> Option<Intent> {
        let mut current_errors = Problems::default();
        let request = sent.fields(&mut current_errors, IntentRequest::take);
        // An error in the object's shape, such as an unknown field, is never deferred.
        let is_well_formed = current_errors.found() == 0;
        let intent = request
            .as_ref()
            .and_then(|request| self.check_fields(request, &sent.path, &mut current_errors));
        let Err(mut refusal) = current_errors.into_result(RefusalCode::IntentsInvalid) else {
            return intent;
        };
        if is_well_formed
            && let Some(request) = &request
            && let Some(mut intent) = self.check_permissively(request, &sent.path)
        {
            advise_deployment(&mut refusal.errors, &sent.path);
            // The errors are deferred. If another intent fails the request, the response lists them too.
            for error in &refusal.errors {
                problems.list_without_failing(error.clone());
            }
            intent.refusal = Some(refusal);
            return Some(intent);
        }
        // No configuration could accept the intent.
        for error in refusal.errors {
            problems.add(error);
        }
        None
    }

    /// Validates an intent under the most permissive configuration, and discards the errors.
    fn check_permissively(self, request: &IntentRequest<'_>, path: &Pointer) -> Option<Intent> {
        let families = &PermissiveSettings::for_intent(request, self.families)?;
        Checks { families, ..self }.check_fields(request, path, &mut Problems::default())
    }

    /// Validates an intent against `self.families`, in three stages:
    ///
    /// 1. Each field by itself. An invalid one adds to `problems`, and nothing returns until all have been checked.
    /// 2. The sender and the size, if `problems` is still empty. It must therefore hold no errors of other intents.
    /// 3. Whether the template can render the data, the provider can send the mail, and the mail can do without a zone
    ///    that was left out. This error is deferred.
    fn check_fields(self, request: &IntentRequest<'_>, path: &Pointer, problems: &mut Problems) -> Option<Intent> {
        let families = self.families;
        let (family, identity, revision) = request.mail_key.check(families, problems);
        let has_unsubscribe_link = family.is_some_and(|family| family.has_unsubscribe_link);
        let recipients = request
            .recipients
            .check(recipient_limit(has_unsubscribe_link), problems);

        let content_fields = if request.content.is_sent() {
            request.content.fields(problems, ContentRequest::take)
        } else {
            None
        };
        let body = check_body(request, content_fields.as_deref(), family, problems);
        // The head (`from`, `replyTo` and `headers`) may be at the top level or inside `content`.
        let head_in_content = content_fields.as_ref().map(|content| &content.head);
        let head = request.head.check(head_in_content, problems);
        let subject = request.subject.optional(problems, |value| match family {
            Some(family) if !family.has_template => Err(SUBJECT_MISPLACED),
            _ => ready_content::subject(value),
        });

        let tags = tags::check(&request.tags, self.tag_spelling(), problems);
        let schedule = schedule::check(&request.schedule, family, problems);
        let Readable {
            locale,
            time_zone,
            left_out,
        } = readable(request, families);
        // While a mail with this `id` waits, another intent with the same one creates no second mail.
        let send_id = request.send.id.optional(problems, send::collapse_key);
        let replaces = replace::check(request, revision, self.may_replace, problems);
        // `secret` holds the mail's one-time codes and links.
        let secret = if self.is_resend_api() {
            send::secrets_of_any_shape(request.send.secret.get().unwrap_or(&Value::Null))
        } else {
            send::check_secret(request, family, families, problems)
        };
        let file_rules = Rules {
            are_allowed: family.is_none_or(|family| family.attachments),
            has_store: families.has_file_store(),
            uploads: self.uploads,
        };
        let attachments = attachment::check::check(&request.attachments, file_rules, problems);

        // Stage 2: the sender and the size. Wherever `?` returns from here on, stage 1 has already recorded the error.
        let family = family?;
        if problems.found() == 0 && !families.allows_sender(family, &head) {
            let head_with_sender = head_in_content
                .filter(|head| head.from.is_sent())
                .unwrap_or(&request.head);
            problems.refuse(&head_with_sender.from.path, SENDER_NOT_ALLOWED);
        }
        let mut content = MailContent {
            recipients: recipients?,
            head,
            subject,
            body: body?,
            // Without tags the spelling does not matter, so use the default, which takes no room in the database.
            tag_spelling: if tags.is_empty() {
                Spelling::Escaped
            } else {
                self.tag_spelling()
            },
            tags,
            time_zone,
            locale,
            secret,
            attachments: attachments.len(),
            key: None,
        };
        if problems.found() > 0 {
            return None;
        }
        if let Err(fault) = check_size(&content, &attachments, file_rules) {
            problems.refuse(&path.field(content.body.kind()), fault);
            return None;
        }

        // The key counts against no limit of size. An app may have made it from a secret.
        if !self.is_resend_api() && content.secrets().is_empty() {
            content.key = Some(Box::new(request.mail_key.identity.as_given(revision)));
        }

        // Stage 3: ask the template and the provider.
        let checked = families.check_content(family, &content, &attachments);
        let mut notes = left_out;
        notes.extend(checked.iter().flatten());
        // A later revision may omit all one-time codes (`secret`), and then repeats the earlier ones.
        let inherits_codes = revision > 0 && content.secret.is_empty();
        let error = checked.err();
        let lacks_codes = inherits_codes && error.as_ref().is_some_and(|error| error.path.starts_with("/secret"));
        let refusal = error
            .filter(|_| !lacks_codes)
            .or_else(|| zone_error(&notes, || families.needs_zone(family, &content)))
            .map(|error| refusal_for(error, request, path));
        // A repeated intent is compared with the first by a hash, its fingerprint. Optional fields such as `cc` are
        // captured for it now, before Sealpost adds any. `fingerprint_body: None` means that the real body is hashed.
        let optional_members = content.optional_members();
        Some(Intent {
            family: family.name.clone(),
            prefix: family.prefix.clone(),
            identity: identity?,
            revision,
            optional_members_json: (!optional_members.is_empty()).then(|| canonical(&optional_members.into())),
            emails_request_hash: self.emails_request_hash.map(str::to_owned),
            content,
            fingerprint_body: None,
            attachments,
            not_before: schedule.requested.opens,
            not_after: schedule.requested.closes,
            window: schedule.window,
            delay: schedule.delay,
            send_id,
            replaces,
            notes,
            refusal,
            missing_codes: lacks_codes.then(|| invalid(vec![NOTHING_TO_REPEAT.at(&path.field("secret"))])),
        })
    }

    fn is_resend_api(self) -> bool {
        self.emails_request_hash.is_some()
    }

    fn tag_spelling(self) -> Spelling {
        if self.is_resend_api() {
            Spelling::Plain
        } else {
            Spelling::Escaped
        }
    }
}

/// An unsubscribe link belongs to one person, so a mail with one may have only one recipient.
fn recipient_limit(has_unsubscribe_link: bool) -> recipients::Limit {
    if has_unsubscribe_link {
        recipients::ONE
    } else {
        recipients::MANY
    }
}

/// Checks that the content, and later the stored provider request, fit into the database.
fn check_size(content: &MailContent, attachments: &[Attachment], file_rules: Rules<'_>) -> Result<(), Fault> {
    let bytes = content.to_json().len();
    if matches!(content.body, Body::Data(_)) && bytes > CONTENT_BYTES_MAX {
        return Err(CONTENT_TOO_LARGE);
    }
    let sizes = attachments.iter().map(|file| file.content.size());
    // Count only the files that stay in the database: all of them without a file store, and otherwise the small ones.
    let files: usize = sizes
        .filter(|size| !file_rules.has_store || *size <= SMALL_FILE_BYTES_MAX)
        .map(base64_len)
        .sum();
    if bytes.saturating_add(files) > STORED_BYTES_MAX {
        return Err(STORED_TOO_LARGE);
    }
    Ok(())
}

/// Converts an error whose path starts at the intent into a refusal with the full path. `from`, `replyTo` and `headers`
/// may be at the top level or in `content`, so the path names the one that the app used.
fn refusal_for(mut error: FieldError, request: &IntentRequest<'_>, path: &Pointer) -> Problem {
    let field = error.path.split('/').nth(1).unwrap_or_default();
    let parent = match request.content.get().and_then(|content| content.get(field)) {
        None | Some(Value::Null) => "",
        Some(_) => "/content",
    };
    error.path = format!("{}{parent}{}", path.as_str(), error.path);
    let mut errors = vec![error];
    advise_deployment(&mut errors, path);
    invalid(errors)
}
