//! Validates two fields of an intent: `id`, a *collapse key* that merges further requests into a waiting mail with the
//! same `id` and recipients, and `secret`, which holds one-time codes and links.

use std::collections::BTreeMap;

use serde_json::Value;

use super::IntentRequest;
use super::families::{FamilyLookup, FamilyShape};
use crate::mail::codes::FieldCode;
use crate::mail::message::content::SECRET;
use crate::mail::message::fields::{self, request};
use crate::mail::message::secrets::values_in;
use crate::mail::problem::{Fault, Problems};
use crate::mail::sorting::Gather;

/// The maximum length of a collapse key. It is hashed, so a longer one would gain nothing.
pub const SEND_ID_BYTES_MAX: usize = 128;

/// The maximum number of secrets in one mail.
pub const SECRETS_MAX: usize = 8;

/// The maximum length of a secret's name, by which templates refer to it.
pub const SECRET_NAME_BYTES_MAX: usize = 40;

/// The maximum length of a secret, enough for a sign-in link with a signed token and a return URL.
pub const SECRET_BYTES_MAX: usize = 2_048;

const SEND_ID_INVALID: Fault = Fault::new(FieldCode::SendIdInvalid, "Send 1 to 128 printable ASCII characters.");
const SECRETS_COUNT: Fault = Fault::new(FieldCode::SecretsCount, "Send 1 to 8 secrets, or leave the field out.");
const SECRET_INVALID: Fault = Fault::new(
    FieldCode::SecretInvalid,
    "Send a text of 1 to 2048 bytes without control characters.",
);
const SECRET_NAME_INVALID: Fault = Fault::new(
    FieldCode::SecretNameInvalid,
    "Send a name in camelCase of at most 40 letters and digits.",
);
const SECRET_NOT_PRINTED: Fault = Fault::new(
    FieldCode::SecretNotPrinted,
    "Remove this secret or correct its name; the template of this family does not use it.",
);
const SECRET_IN_DATA: Fault = Fault::new(
    FieldCode::SecretInData,
    "Rename this member of the data; templates use this name for the field secret.",
);

// Declares the OpenAPI schema, and a struct of unvalidated fields, each with its JSON path.
request! {
    struct SendRequest<'a> {
        /// A collapse key. While a mail of the family with this `id` waits, another intent with it to the same people
        /// is merged into that mail.
        #[schemars(length(min = 1, max = SEND_ID_BYTES_MAX))]
        id: Option<String>,
        /// One-time codes and links, which no operator sees: values for the template, or values that appear in
        /// `content`. A repeated intent must have the same ones. A revision without any repeats the latest.
        #[schemars(extend("minProperties" = 1, "maxProperties" = SECRETS_MAX))]
        secret: Option<BTreeMap<String, String>>,
    }
}

pub(super) fn collapse_key(value: &Value) -> Result<String, Fault> {
    fields::valid_text(value, SEND_ID_INVALID, |id| fields::is_printable(id, SEND_ID_BYTES_MAX))
}

/// Checks the secrets and returns them by name. A secret that the template never prints is refused, because the
/// recipient would get a useless mail and nobody would notice.
pub(super) fn check_secret(
    intent: &IntentRequest<'_>,
    family: Option<&FamilyShape>,
    families: &dyn FamilyLookup,
    problems: &mut Problems,
) -> BTreeMap<String, String> {
    let (mut secrets, path) = (BTreeMap::new(), &intent.send.secret.path);
    let Some(members) = intent.send.secret.optional(problems, fields::object) else {
        return secrets;
    };
    if !(1..=SECRETS_MAX).contains(&members.len()) {
        problems.refuse(path, SECRETS_COUNT);
        return secrets;
    }
    if intent.data.get().is_some_and(|data| data.get(SECRET).is_some()) {
        problems.refuse(&intent.data.path.field(SECRET), SECRET_IN_DATA);
    }
    for (name, value) in members {
        // The family determines the template. An unknown family is reported elsewhere.
        let is_unused = || family.is_some_and(|family| family.has_template && !families.prints_secret(family, name));
        let checked = match fields::text(value) {
            Ok(_) if !is_camel_case(name) => Err(SECRET_NAME_INVALID),
            Ok(text) if !(1..=SECRET_BYTES_MAX).contains(&text.len()) || text.contains(char::is_control) => {
                Err(SECRET_INVALID)
            }
            Ok(_) if is_unused() => Err(SECRET_NOT_PRINTED),
            other => other,
        };
        if let Some(text) = problems.ok_or_record(&path.field(name), checked) {
            secrets.insert(name.clone(), text.to_owned());
        }
    }
    secrets
}

/// Reads the secrets of a mail from the Resend-compatible API.
///
/// Any JSON shape is accepted, because treating all its values as secret is always safe. A flat object keeps its names;
/// otherwise the values are numbered.
pub(super) fn secrets_of_any_shape(secret: &Value) -> BTreeMap<String, String> {
    // `values_in` lists the strings and numbers in a JSON value, and `gather` is `collect` for maps.
    if let Some(members) = secret.as_object()
        && members.values().all(|item| !item.is_object() && !item.is_array())
    {
        return members
            .iter()
            .filter_map(|(name, item)| Some((name.clone(), values_in(item).pop()?)))
            .gather();
    }
    values_in(secret)
        .into_iter()
        .enumerate()
        .map(|(at, item)| (at.to_string(), item))
        .gather()
}

/// Whether a name is a lower-case letter followed by letters and digits, so that a template can use it.
fn is_camel_case(name: &str) -> bool {
    name.len() <= SECRET_NAME_BYTES_MAX
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric())
}
