//! Validates an intent against this deployment: its families, their templates and providers, and the calling app's
//! rules. The parser in `mail::intent` has no access to the settings, and uses this module through `FamilyLookup`.

use crate::config::Config;
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::intent::{FamilyLookup, FamilyShape};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::content::{Body, MailContent, SECRET};
use crate::mail::message::head::Head;
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::pipeline::quiet_hours::is_zone;
use crate::ports::{World, Zones};
use crate::provider;
use crate::provider::outline::Outline;
use crate::render::template::{InvalidData, fill, prints_secret, templates};
use crate::render::{Context, Parts, RenderError, unsubscribe_placeholder};

/// The configured families, as the calling app may use them.
pub(crate) struct Families<'a, Z> {
    /// The settings of each family that the parser needs.
    shapes: Vec<FamilyShape>,
    config: &'a Config,
    zones: &'a Z,
    has_file_store: bool,
}

impl<'a, Z> Families<'a, Z> {
    pub(crate) fn of(world: &'a impl World<Zones = Z>, config: &'a Config) -> Self {
        Self {
            shapes: config
                .policy
                .families()
                .map(|family| FamilyShape {
                    name: family.name.to_owned(),
                    prefix: family.prefix.to_owned(),
                    key_fields: family.key_fields.iter().map(|&field| field.to_owned()).collect(),
                    has_template: family.template.is_some(),
                    window_hours: family.window_hours,
                    attachments: family.attachments,
                    has_unsubscribe_link: family.unsubscribe,
                    is_forbidden: config.caller.as_ref().is_some_and(|app| !app.may_use(family.name)),
                })
                .collect(),
            config,
            zones: world.zones(),
            has_file_store: world.file_store().is_some(),
        }
    }

    /// Applies the attachment limits of a deployment without a file store, even if this one has one. This is for mails
    /// that apps insert by SQL: their attachments stay in the database, so that an outage of the store cannot block
    /// them.
    pub(crate) fn without_file_store(self) -> Self {
        Self {
            has_file_store: false,
            ..self
        }
    }
}

impl<Z: Zones> FamilyLookup for Families<'_, Z> {
    fn shapes(&self) -> &[FamilyShape] {
        &self.shapes
    }

    fn has_zone(&self, name: &str) -> bool {
        is_zone(self.zones, name)
    }

    /// Whether the family's template uses the one-time code or link of this name.
    fn prints_secret(&self, family: &FamilyShape, name: &str) -> bool {
        let template = self
            .config
            .policy
            .family(&family.name)
            .and_then(|family| family.template);
        template.is_some_and(|template| prints_secret(template, name))
    }

    fn needs_zone(&self, family: &FamilyShape, content: &MailContent) -> bool {
        self.config.policy.family(&family.name).is_some_and(|family| {
            let context = Context::of(content, Some(family), &self.config.sender.company);
            let shows_local_time = |template| templates().depends_on_zone(template, content, &context);
            family.quiet_hours.is_some() || family.template.is_some_and(shows_local_time)
        })
    }

    fn allows_sender(&self, family: &FamilyShape, head: &Head) -> bool {
        // Without a calling app, as for a public form, no sender rule applies.
        let Some(app) = &self.config.caller else { return true };
        let (from, _) = self
            .config
            .sender
            .mailboxes(self.config.policy.family(&family.name), head);
        app.may_send_from(&from)
    }

    fn has_file_store(&self) -> bool {
        self.has_file_store
    }

    fn check_content(
        &self,
        family: &FamilyShape,
        content: &MailContent,
        attachments: &[Attachment],
    ) -> Result<Option<Cause>, FieldError> {
        if let Some(path) = unsubscribe_placeholder::unfilled(content, family.has_unsubscribe_link) {
            return Err(NO_UNSUBSCRIBE_LINK.at(&path));
        }
        let family_settings = self.config.policy.family(&family.name);
        let (_, reply_to) = self.config.sender.mailboxes(family_settings, &content.head);
        let outline = Outline {
            head: &content.head,
            has_unsubscribe_link: family.has_unsubscribe_link,
            reply_addresses: reply_to.len(),
            parts: match &content.body {
                Body::Ready(ready) => Some([&ready.html, &ready.text].map(|part| part.as_deref().unwrap_or_default())),
                Body::Data(_) => None,
            },
            attachments,
        };
        let provider = provider::named(self.config.providers.of_family(&family.name));
        if let Some(error) = provider.and_then(|provider| provider.cannot_carry(&outline)) {
            return Err(error);
        }
        // The template is rendered once, so that missing or invalid data is reported before the mail is recorded.
        let template = family_settings.and_then(|family| family.template);
        let (Body::Data(data), Some(template)) = (&content.body, template) else {
            return Ok(None);
        };
        let context = Context {
            parts: Parts::Fallible,
            ..Context::of(content, family_settings, &self.config.sender.company)
        };
        match fill(template, &content.template_data(data), &context) {
            Ok(mail) => Ok((mail.is_subject_cut && content.subject.is_none()).then_some(Cause::SubjectCut)),
            Err(failure) => error_for_caller(failure).map_or(Ok(None), Err),
        }
    }
}

/// Returns `None` if there is nothing for the caller to fix.
fn error_for_caller(failure: InvalidData) -> Option<FieldError> {
    // In the request, `secret` is at the top level, and all other template values are under `data`.
    let mut pointer = Pointer::default();
    if failure.path.first().is_none_or(|first| first != SECRET) {
        pointer = pointer.field("data");
    }
    for name in &failure.path {
        pointer = pointer.field(name);
    }
    let mut error = fault_of(failure.error)?.at(&pointer);
    if let Some(advice) = failure.advice {
        error.detail = advice.into();
    }
    Some(error)
}

const DATA_INCOMPLETE: Fault = Fault::new(
    FieldCode::TemplateDataIncomplete,
    "Send this value: the template of the email prints it.",
);
const DATA_INVALID: Fault = Fault::new(
    FieldCode::TemplateDataInvalid,
    "Send a value that the template can print here: text, a number, a list for a loop, an ISO 8601 time, or a full URL for a link.",
);
const NO_UNSUBSCRIBE_LINK: Fault = Fault::new(
    FieldCode::UnsubscribeLinkMissing,
    "Remove the placeholder UNSUBSCRIBE_URL, or use a family with unsubscribe = true, such as mailing. The link is filled in only there, in html and text.",
);
const SUBJECT_INVALID: Fault = Fault::new(
    FieldCode::SubjectInvalid,
    "Send data with which the template's subject is not blank.",
);
const CONTENT_TOO_LARGE: Fault = Fault::new(
    FieldCode::ContentTooLarge,
    "Send less data: the rendered email may have 512,000 bytes.",
);

/// The error to report to the caller. `None` if the caller cannot fix it; the mail is then recorded, and waits for a
/// corrected deployment.
const fn fault_of(error: RenderError) -> Option<Fault> {
    match error {
        RenderError::DataIncomplete => Some(DATA_INCOMPLETE),
        RenderError::DataInvalid | RenderError::ContentEmpty => Some(DATA_INVALID),
        RenderError::SubjectInvalid => Some(SUBJECT_INVALID),
        RenderError::ContentTooLarge => Some(CONTENT_TOO_LARGE),
        RenderError::TemplateMissing
        | RenderError::TemplateFailed
        | RenderError::HeaderInvalid
        | RenderError::NotCarried
        | RenderError::UnsubscribeLinkMissing
        | RenderError::TagsInvalid => None,
    }
}
