//! The interface through which request validation reads the configuration: the families, their templates, the time
//! zones and the rules for the app's token.

use serde_json::Value;

use super::{IntentRequest, MailKeyRequest};
use crate::mail::codes::Cause;
use crate::mail::family;
use crate::mail::message::attachment::Attachment;
use crate::mail::message::content::MailContent;
use crate::mail::message::head::Head;
use crate::mail::problem::FieldError;
use crate::mail::sorting::StableSort;

/// The maximum number of fields in a family's key.
const KEY_FIELDS_MAX: usize = 8;

/// The properties of a family that validation needs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FamilyShape {
    /// The name that intents use.
    pub name: String,
    /// The prefix of its intents' ids.
    pub prefix: String,
    /// The fields of the key by which duplicates are recognised, such as `orderId`. Their names are hashed, so after
    /// one is renamed, a repeated intent is recorded as a new one.
    pub key_fields: Vec<String>,
    /// Whether a template writes the mail from data; otherwise the caller sends ready content.
    pub has_template: bool,
    /// The start and end of the period in which a mail may be sent, in hours relative to the request's `businessAt`.
    pub window_hours: Option<(i32, i32)>,
    /// Whether its mails may carry attachments.
    pub attachments: bool,
    /// Whether its mails carry an unsubscribe link of ours.
    pub has_unsubscribe_link: bool,
    /// Whether the caller's token may not use it.
    pub is_forbidden: bool,
}

/// Finds families by name.
pub trait FamilyLookup {
    /// All families.
    fn shapes(&self) -> &[FamilyShape];

    /// The family of this name, if there is one.
    fn shape(&self, name: &str) -> Option<&FamilyShape> {
        self.shapes().iter().find(|family| family.name == name)
    }

    /// Whether a time zone of this well-formed name exists.
    fn has_zone(&self, name: &str) -> bool;

    /// Whether the family's template uses the secret (a one-time code or link) of this name.
    fn prints_secret(&self, family: &FamilyShape, name: &str) -> bool;

    /// Returns a note for the mail's history if its template's subject is cut. The default finds nothing.
    ///
    /// # Errors
    /// The field that the family's template cannot render, or that its provider cannot carry. The path starts at the
    /// intent.
    fn check_content(
        &self,
        _family: &FamilyShape,
        _content: &MailContent,
        _attachments: &[Attachment],
    ) -> Result<Option<Cause>, FieldError> {
        Ok(None)
    }

    /// Whether the recipient's zone decides a time that this mail shows or waits for. By default it does not.
    fn needs_zone(&self, _family: &FamilyShape, _content: &MailContent) -> bool {
        false
    }

    /// Whether the app's token may use the sender in `head`. By default every sender is allowed.
    fn allows_sender(&self, _family: &FamilyShape, _head: &Head) -> bool {
        true
    }

    /// Whether there is a store for large files.
    fn has_file_store(&self) -> bool {
        false
    }
}

/// The most permissive configuration for one intent: a family made up to match it, and no rules.
///
/// An intent that the real configuration rejects is validated again with this one. If it passes, it may repeat a mail
/// that was accepted before the configuration changed. If it fails, it cannot ever have been recorded.
pub(super) struct PermissiveSettings(FamilyShape);

impl PermissiveSettings {
    /// Derives the family from the intent; `None` if the intent has no valid family name.
    pub(super) fn for_intent(intent: &IntentRequest<'_>, families: &dyn FamilyLookup) -> Option<Self> {
        let mut settings = Self::for_key(&intent.mail_key, families)?;
        settings.0.has_template = intent.data.get().is_some_and(Value::is_object);
        Some(settings)
    }

    /// The same for a request that has only a mail's family, key and revision.
    pub(super) fn for_key(mail_key: &MailKeyRequest<'_>, families: &dyn FamilyLookup) -> Option<Self> {
        let name = mail_key.family.get()?.as_str()?;
        if !family::is_name(name) {
            return None;
        }
        // The family's key fields are taken to be the names in the request's `key` object.
        let sent = mail_key.identity.key.get().and_then(Value::as_object);
        let names = sent.into_iter().flat_map(|key| key.keys().cloned());
        let mut key_fields: Vec<String> = names.take(KEY_FIELDS_MAX).collect();
        // A key's hash depends on the order of its fields, so use the declared order if the family still exists.
        if let Some(family) = families.shape(name) {
            key_fields.order_by_key(|field| family.key_fields.iter().position(|declared| declared == field));
        }
        Some(Self(FamilyShape {
            name: name.to_owned(),
            key_fields,
            attachments: true,
            ..FamilyShape::default()
        }))
    }
}

impl FamilyLookup for PermissiveSettings {
    fn shapes(&self) -> &[FamilyShape] {
        core::slice::from_ref(&self.0)
    }

    fn has_zone(&self, _name: &str) -> bool {
        true
    }

    fn prints_secret(&self, _family: &FamilyShape, _name: &str) -> bool {
        true
    }

    fn has_file_store(&self) -> bool {
        true
    }
}

/// A bare list of families serves as a minimal configuration, as in tests.
impl FamilyLookup for Vec<FamilyShape> {
    fn shapes(&self) -> &[FamilyShape] {
        self
    }

    /// Without a platform, only UTC is known.
    fn has_zone(&self, name: &str) -> bool {
        name == "UTC"
    }

    /// Without templates, every secret counts as printed.
    fn prints_secret(&self, _family: &FamilyShape, _name: &str) -> bool {
        true
    }
}
