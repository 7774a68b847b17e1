//! Decides the blame for a mail that Sealpost itself has refused, in a request or as a row of an app's outbox.

use serde_json::Value;

use crate::mail::blame::Blame;
use crate::mail::codes::FieldCode;
use crate::mail::intent::may_need_deployment;

/// The refusals that only the app's code or the deployment can cause.
const SET_UP_CODES: [FieldCode; 10] = [
    FieldCode::FamilyUnknown,
    FieldCode::FamilyNotAllowed,
    FieldCode::SenderNotAllowed,
    FieldCode::AttachmentsUnexpected,
    FieldCode::BusinessAtRequired,
    FieldCode::ContentUnexpected,
    FieldCode::DataRequired,
    FieldCode::DataUnexpected,
    FieldCode::FieldUnknown,
    FieldCode::KeyNotDeclared,
];
/// What an app's mistake leaves in place of an address. Any other text may be what a visitor has typed.
const NO_ADDRESSES: [&str; 5] = ["", "undefined", "null", "[object Object]", "[object Promise]"];

/// `field` is the wrong one, such as `key.order`, and `value` is what the mail has there.
pub fn of_own_refusal(code: &str, field: &str, value: Option<&Value>) -> Blame {
    let name = field.trim_start_matches("content.");
    let address = value.and_then(|value| value.get("email").unwrap_or(value).as_str());
    if SET_UP_CODES.iter().any(|known| *known == code)
        || matches!(name, "from" | "from.email")
        || (FieldCode::Required == code && may_need_deployment(FieldCode::Required, field))
    {
        Blame::SetUp
    } else if name.split('.').next() == Some("to")
        && address.is_some_and(|text| !NO_ADDRESSES.contains(&without_name(text)))
    {
        Blame::Address
    } else {
        Blame::Unclear
    }
}

/// The part of `Ada <ada@example.com>` in brackets, or else the whole text.
fn without_name(address: &str) -> &str {
    let in_brackets = address.trim().strip_suffix('>').and_then(|text| text.rsplit_once('<'));
    in_brackets.map_or(address, |(_, email)| email).trim()
}
