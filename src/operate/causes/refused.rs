//! Turns the error code of a refused mail request into an explanation for operators. Neither the request nor its
//! error message is stored.

use serde::Deserialize;

use crate::db::monitoring::refusals::RefusedFor;
use crate::http::responses::{Time, responses};
use crate::mail::codes::{Codes as _, FieldCode, RefusalCode};
use crate::mail::intent::may_need_deployment;
use crate::mail::row_budget::{DAY_REFUSAL_NOTES_MAX, OVER_BUDGET};
use crate::operate::handler::time;

/// Explanations of field errors, as (space-separated code prefixes, text). The first matching row applies.
#[rustfmt::skip]
const FIELDS: &[(&str, &str)] = &[
    ("address_at_missing", "An address has no @. The app may have put a name in its place."),
    ("address_empty address_expected", "An address is empty or missing."),
    ("address_domain", "The part of an address after the @ is incomplete or mistyped, as in ada@example."),
    ("address_several", "Several addresses stand where one belongs. Send several recipients as a list, but only one in each email of a family with an unsubscribe link."),
    ("address_at_repeated", "One address has several @. The app has to send several addresses as a list."),
    ("address_space address_control address_invisible", "An address has a space, a line break or an invisible character in it."),
    ("address_local", "The part of an address before the @ is empty or too long, or has a character that may not stand there, such as ü or two dots side by side."),
    ("address_name", "The name beside an address is too long, or has punctuation and no quotation marks around it."),
    ("address", "An address is too long, or not of the form ada@example.com or Ada <ada@example.com>."),
    ("recipients", "The email has too many recipients."),
    ("required", "A field that the email needs is missing, such as the recipient or the subject."),
    ("field_unknown", "The email has a field that Sealpost does not know. Its name may be mistyped."),
    ("sender_not_allowed", "The app may not use this sender. PRODUCER_RULES says which ones it may use."),
    ("family_not_allowed", "The app may not use this family. PRODUCER_RULES says which ones it may use."),
    ("family", "The email names a family, or a template of Resend, that the deployed families.toml does not have. A new family works once mail/ is deployed."),
    ("not_carried header_not_taken", "The family's provider would refuse a part of the email, such as a header or a file."),
    ("key_known", "Another email was recorded with the same key before, or the app has canceled that key. If this one should go out, it needs its own key, or replace: true to take the other's place."),
    // `ide` matches both `identity_required` and `idempotency_key_invalid`.
    ("key ide revision send_id", "The key that identifies the email is missing, or does not fit its family."),
    ("attachments_too_large", "The email's files are too large together."),
    ("attachments_unexpected", "The email has files, and its deployed family lacks attachments = true."),
    ("file_type", "A file is of a type that mail servers refuse, such as a program."),
    ("attachment base64 content_id content_type file", "The email has more files than it may have, or a file's content, name, type or link is missing or invalid."),
    ("content_unexpected data", "The email has its own text where its family has a template, or the other way round."),
    ("content", "The email has neither text nor HTML, or one of them is empty."),
    ("template", "The email's data lack a value that its template needs, or have one of the wrong kind."),
    ("subject", "The subject is empty."),
    // In codes such as `letter_too_large`, "letter" means the mail's content.
    ("letter", "The email's text is too large. Images that are embedded in the HTML are a common cause."),
    ("unsubscribe", "The email has a placeholder for an unsubscribe link, and its deployed family lacks unsubscribe = true."),
    ("header", "The email has too many headers, or one that is invalid, repeated, or set by Sealpost itself."),
    ("tag", "The email has too many tags, or one that is invalid, too long or reserved."),
    ("secret", "A one-time code or link is invalid, or does not fit the email's text or template."),
    ("time_zone locale", "The email names a time zone or a language that is not known."),
    ("time delay duration business window", "The time at which the email was to go out cannot be read, or is outside the allowed period."),
];

/// The fallback for errors in the JSON structure, and for codes that another version stored.
const OTHER: &str =
    "The request does not have the form that Sealpost expects. The error that the app got names the field.";

/// Returns a plain-text explanation of a code. There are two kinds of code, and each falls back on the other's source:
///
/// - A `FieldCode` is about one field, and is explained by `FIELDS`. So is a code that is of both kinds.
/// - A `RefusalCode` is about the whole request, and is explained by its documentation. That comes first, because a
///   short prefix in `FIELDS` may match the code by accident.
pub(super) fn describe_code(code: &str) -> String {
    if code == OVER_BUDGET {
        return format!(
            "The email did not fit into the database rows that Cloudflare's free plan allows in a day. A recipient counts once a day for each family, and only the day's first {DAY_REFUSAL_NOTES_MAX} are counted and listed."
        );
    }
    let documentation = RefusalCode::ROWS
        .iter()
        .find_map(|(text, codes)| codes.iter().any(|candidate| *candidate == code).then_some(*text));
    let field_text = FIELDS.iter().find_map(|(prefixes, text)| {
        prefixes
            .split(' ')
            .any(|prefix| code.starts_with(prefix))
            .then_some(*text)
    });
    let text = if FieldCode::of(code).is_some() {
        field_text.or(documentation)
    } else {
        documentation.or(field_text)
    };
    strip_markdown(text.unwrap_or(OTHER))
}

/// Keeps the text of each link, and drops its target and all backticks.
fn strip_markdown(text: &str) -> String {
    let mut parts = text.trim().split("](");
    let first = parts.next();
    let after_links = parts.map(|part| part.split_once(')').map_or(part, |(_, rest)| rest));
    String::from_iter(first.into_iter().chain(after_links)).replace(['[', '`'], "")
}

impl From<RefusedFor> for RefusedMail {
    fn from(row: RefusedFor) -> Self {
        Self {
            explanation: describe_code(&row.code),
            app: row.app,
            family: Some(row.family).filter(|family| !family.is_empty()),
            code: row.code,
            field: Some(row.field).filter(|field| !field.is_empty()),
            times: row.count,
            last_at: time(row.last_at),
        }
    }
}

/// Whether deploying the project's families and templates may end the refusals with this code.
pub(super) fn may_end_with_deployment(code: &str, families: &[RefusedFamily]) -> bool {
    // A refusal may be stored without a field.
    let mut fields = families
        .iter()
        .flat_map(|family| &family.fields)
        .map(String::as_str)
        .chain([""]);
    FieldCode::of(code).is_some_and(|code| fields.any(|field| may_need_deployment(code, field)))
}

/// Groups the stored pairs of family and field by family.
pub(super) fn families_in(places: &str) -> Vec<RefusedFamily> {
    #[derive(Deserialize)]
    struct Place {
        family: String,
        field: String,
    }
    let mut families = Vec::<RefusedFamily>::new();
    for place in serde_json::from_str::<Vec<Place>>(places).unwrap_or_default() {
        let [family, field] = [place.family, place.field].map(|name| Some(name).filter(|name| !name.is_empty()));
        match families.iter_mut().find(|known| known.family == family) {
            Some(known) => known.fields.extend(field),
            None => families.push(RefusedFamily {
                family,
                fields: Vec::from_iter(field),
            }),
        }
    }
    families
}

responses! {
    /// A family of which mails were refused.
    struct RefusedFamily {
        /// Null if the requests named none that exists. With `family_unknown`, it may be the missing one.
        family: Option<String>,
        /// The wrong or missing fields, as in `data.amount`.
        fields: Vec<String>,
    }

    /// A mail to this recipient whose request was refused. Another request may have recorded it.
    struct RefusedMail {
        app: String,
        /// Null if the request named none that exists. With `family_unknown`, it may be the missing one.
        family: Option<String>,
        /// The first fault of the request, which may lie in another mail of a batch.
        code: String,
        /// The wrong or missing field of the latest such mail, as in `data.amount`.
        #[serde(skip_serializing_if = "Option::is_none")]
        field: Option<String>,
        explanation: String,
        times: i64,
        last_at: Time,
    }
}

#[cfg(test)]
mod tests {
    use super::{FIELDS, FieldCode, RefusalCode, describe_code};

    #[test]
    fn each_row_explains_a_code_and_none_points_to_a_file_of_the_docs() {
        for (prefixes, text) in FIELDS {
            assert!(
                FieldCode::ALL.iter().any(|code| describe_code(code.as_str()) == *text),
                "{prefixes}"
            );
        }
        for code in RefusalCode::ALL {
            assert!(!describe_code(code.as_str()).contains(".md"), "{code}");
        }
    }
}
