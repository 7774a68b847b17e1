//! Translates a mail in Resend's form into an intent, and the paths of the intent's errors back.
//!
//! It only renames, and drops what the SDKs send for "nothing". The intent's own checks find all that is wrong.

use serde_json::{Map, Value, json};

use crate::mail::codes::FieldCode;
use crate::mail::family::EMAILS;
use crate::mail::message::address::{self, AddressError};
use crate::mail::message::fields;
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::mail::time::{Millis, TimeError};

/// The tag that chooses a family.
const FAMILY_TAG: &str = "sealpost_family";
/// The tag that stands for `locale`.
const LOCALE_TAG: &str = "sealpost_locale";

/// Units of a time such as `in 5 minutes`, with their milliseconds.
const UNITS: [(&str, i64); 8] = [
    ("sec", 1_000),
    ("second", 1_000),
    ("min", 60_000),
    ("minute", 60_000),
    ("hr", 3_600_000),
    ("hour", 3_600_000),
    ("day", 86_400_000),
    ("week", 604_800_000),
];

/// The names in a path of an intent that Resend has otherwise.
const NAMES: [(&str, &str); 6] = [
    ("locale", "tags"),
    ("replyTo", "reply_to"),
    ("contentType", "content_type"),
    ("contentId", "content_id"),
    ("notBefore", "scheduled_at"),
    ("data", "template.variables"),
];

const TIME_INVALID: Fault = Fault::new(
    FieldCode::TimeInvalid,
    "Send an ISO 8601 time such as 2026-01-31T09:00:00Z, or a distance such as \"in 5 minutes\".",
);
const NO_TOPICS: Fault = Fault::new(
    FieldCode::FieldUnknown,
    "Remove this field: topics belong to Resend's contacts. Use a family with unsubscribe = true.",
);
const TAGS_INVALID: Fault = Fault::new(
    FieldCode::TagInvalid,
    "Send a list of objects with name and value, each name once.",
);
const FILE_INVALID: &str = "Send the file as base64 with padding, as a Buffer, or as a list of bytes.";
const FAMILY_UNKNOWN: &str = "Name a family of families.toml in template.id or in the tag sealpost_family. Templates that are stored at Resend are not used.";

/// The intent for one mail, with a key that the caller replaces.
///
/// # Errors
/// What has no counterpart in an intent.
pub(super) fn intent_of(mail: Value, now: Millis) -> Result<Value, FieldError> {
    let place = |name| Pointer::default().field(name);
    fields::object(&mail).map_err(|fault| fault.at(&Pointer::default()))?;
    let mut mail = members(mail);
    if mail.contains_key("topic_id") {
        return Err(NO_TOPICS.at(&place("topic_id")));
    }
    let tags = mail
        .remove("tags")
        .map(|tags| tags_of(&tags).ok_or_else(|| TAGS_INVALID.at(&place("tags"))))
        .transpose()?;
    let at = mail
        .get("scheduled_at")
        .map(|at| time_of(at, now).map_err(|fault| fault.at(&place("scheduled_at"))))
        .transpose()?;
    let mut template = mail.remove("template").map(members);
    let named = match &template {
        Some(template) => Some(
            template
                .get("id")
                .ok_or_else(|| fields::REQUIRED.at(&place("template").field("id")))?,
        ),
        None => tags.as_ref().and_then(|tags| tags.get(FAMILY_TAG)),
    };
    // Resend's aliases are written with hyphens.
    let family = named.map_or(EMAILS.name.to_owned(), |name| {
        name.as_str().unwrap_or_default().replace('-', "_")
    });
    let mut content: Map<String, Value> = ["subject", "html", "text"]
        .into_iter()
        .filter_map(|name| mail.remove_entry(name))
        .collect();
    let intent = [
        ("family", Some(family.into())),
        ("idempotencyKey", Some("-".into())),
        ("from", mail.remove("from").map(mailbox)),
        ("to", mail.remove("to").map(mailboxes)),
        ("cc", mail.remove("cc").map(mailboxes)),
        ("bcc", mail.remove("bcc").map(mailboxes)),
        ("replyTo", mail.remove("reply_to").map(mailboxes)),
        (
            "headers",
            mail.remove("headers").map(|headers| {
                if headers.is_object() {
                    members(headers).into()
                } else {
                    headers
                }
            }),
        ),
        ("locale", tags.as_ref().and_then(|tags| tags.get(LOCALE_TAG).cloned())),
        ("tags", tags.map(Value::Object)),
        ("notBefore", at.map(|at| at.to_string().into())),
        (
            "attachments",
            mail.remove("attachments").map(|list| each(list, attachment)),
        ),
        ("subject", template.as_ref().and_then(|_| content.remove("subject"))),
        (
            "data",
            template
                .as_mut()
                .map(|template| template.remove("variables").unwrap_or_else(|| json!({}))),
        ),
        (
            "content",
            (template.is_none() || !content.is_empty()).then(|| content.into()),
        ),
    ];
    Ok(intent
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)))
        .collect())
}

/// The same error with Resend's name of the field, such as `attachments[0].content_type`.
pub(super) fn in_resends_names(error: FieldError) -> FieldError {
    let mut path = String::new();
    for (depth, name) in error.path.split('/').skip(1).enumerate() {
        match NAMES
            .iter()
            .find(|(ours, _)| *ours == name)
            .map_or(name, |(_, theirs)| theirs)
        {
            "content" | "family" if depth == 0 => {}
            index if index.parse::<usize>().is_ok() => path.extend(["[", index, "]"]),
            name => path.extend([if path.is_empty() { "" } else { "." }, name]),
        }
    }
    let details = [
        (FieldCode::Base64Invalid, FILE_INVALID),
        (FieldCode::FamilyUnknown, FAMILY_UNKNOWN),
    ];
    let detail = details
        .into_iter()
        .find(|(code, _)| *code == error.code)
        .map_or(error.detail, |(_, detail)| detail.into());
    FieldError {
        path,
        code: error.code,
        detail,
    }
}

/// Reads `scheduled_at`. A time without an offset, as Python writes it, is in UTC.
///
/// # Errors
/// It is neither ISO 8601 nor a distance. Other words, such as `tomorrow`, depend on a time zone that nobody has named.
pub(super) fn time_of(value: &Value, now: Millis) -> Result<Millis, Fault> {
    let text = fields::text(value)?.trim();
    let lower = text.to_ascii_lowercase();
    let at = match lower.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["in", count, unit] => {
            let count = if matches!(*count, "a" | "an") {
                Some(1)
            } else {
                count.parse::<u32>().ok()
            };
            let unit = UNITS
                .iter()
                .find(|(name, _)| *name == unit.strip_suffix('s').unwrap_or(unit));
            count
                .zip(unit)
                .and_then(|(count, (_, ms))| now.shifted(i64::from(count).saturating_mul(*ms)))
        }
        _ => match Millis::parse_rfc3339(text) {
            Err(TimeError::WithoutOffset) => Millis::parse_rfc3339(&format!("{text}Z")).ok(),
            parsed => parsed.ok(),
        },
    };
    at.ok_or(TIME_INVALID)
}

/// The members of an object that say something: no null, `false`, empty text or empty list.
fn members(object: Value) -> Map<String, Value> {
    let Value::Object(mut members) = object else {
        return Map::new();
    };
    members.retain(|_, value| !is_nothing(value));
    members
}

fn is_nothing(value: &Value) -> bool {
    value.is_null() || value == false || value == "" || value.as_array().is_some_and(Vec::is_empty)
}

fn each(list: Value, translate: impl Fn(Value) -> Value) -> Value {
    if let Value::Array(list) = list {
        list.into_iter().map(translate).collect()
    } else {
        list
    }
}

/// A list of addresses, from one text, a text with commas, or a list of those.
fn mailboxes(value: Value) -> Value {
    let entries = if let Value::Array(list) = value {
        list
    } else {
        vec![value]
    };
    let mut list = Vec::new();
    for entry in entries.into_iter().filter(|entry| !is_nothing(entry)) {
        match entry.as_str() {
            Some(text) if address::parse(text).is_err() && text.contains(',') => {
                list.extend(split(text).map(|one| mailbox(one.into())))
            }
            _ => list.push(mailbox(entry)),
        }
    }
    list.into()
}

/// Splits at the commas that follow an address. One within a name, as in `Lovelace, Ada <a@b.example>`, follows none.
fn split(text: &str) -> impl Iterator<Item = &str> {
    let (mut has_address, mut is_quoted) = (false, false);
    let parts = text.split(move |character| {
        is_quoted ^= character == '"';
        has_address |= character == '@' && !is_quoted;
        character == ',' && !is_quoted && core::mem::take(&mut has_address)
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

/// One address. Apps put names such as `Ada (via Example)` before it without the quotation marks that they need.
fn mailbox(value: Value) -> Value {
    let unquoted = value
        .as_str()
        .filter(|text| address::parse(text) == Err(AddressError::NameNeedsQuotes));
    match unquoted.and_then(|text| text.trim().strip_suffix('>')?.rsplit_once('<')) {
        Some((name, email)) => json!({ "name": name, "email": email }),
        None => value,
    }
}

fn tags_of(list: &Value) -> Option<Map<String, Value>> {
    let list = list.as_array()?;
    let pairs = list
        .iter()
        .map(|tag| Some((tag.get("name")?.as_str()?.to_owned(), tag.get("value")?.clone())));
    pairs
        .collect::<Option<Map<_, _>>>()
        .filter(|tags| tags.len() == list.len())
}

fn attachment(file: Value) -> Value {
    let mut file = members(file);
    let in_path = file
        .get("path")
        .and_then(Value::as_str)
        .and_then(|url| url.split(['?', '#']).next()?.rsplit('/').next());
    let default_name = Value::from(in_path.filter(|name| !name.is_empty()).unwrap_or("attachment"));
    let members = [
        ("filename", file.remove("filename").or(Some(default_name))),
        ("content", file.remove("content")),
        ("path", file.remove("path")),
        ("contentType", file.remove("content_type")),
        (
            "contentId",
            file.remove("content_id").or_else(|| file.remove("inline_content_id")),
        ),
    ];
    members
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Millis = Millis::new(1_800_000_000_000);

    #[test]
    fn what_the_sdks_send_for_nothing_is_left_out() {
        let mail = json!({
            "from": "Ada (via Example) <a@b.example>", "to": ["b@b.example"], "cc": "", "bcc": [], "reply_to": null, "subject": "s",
            "html": "h", "text": "", "tags": [], "attachments": [], "headers": { "X-A": "" }, "topic_id": null, "react": {},
        });
        let wanted = json!({
            "family": "emails", "idempotencyKey": "-", "from": { "name": "Ada (via Example) ", "email": "a@b.example" },
            "to": ["b@b.example"], "headers": {}, "content": { "subject": "s", "html": "h" },
        });
        assert_eq!(intent_of(mail, NOW), Ok(wanted));
    }

    #[test]
    fn a_text_with_commas_is_split_between_addresses_only() {
        for (text, wanted) in [
            ("a@b.example,c@d.example, ", json!(["a@b.example", "c@d.example"])),
            ("Lovelace, Ada <a@b.example>", json!(["Lovelace, Ada <a@b.example>"])),
            (
                r#"L, A <a@b.example>, "x@y, z" <c@d.example>"#,
                json!(["L, A <a@b.example>", r#""x@y, z" <c@d.example>"#]),
            ),
        ] {
            assert_eq!(mailboxes(text.into()), wanted, "{text}");
        }
    }

    #[test]
    fn a_time_is_iso_8601_or_a_distance() {
        let ahead = |text: &str| time_of(&text.into(), NOW).ok().map(|at| at.get() - NOW.get());
        assert_eq!(NOW.to_string(), "2027-01-15T08:00:00.000Z");
        for text in [
            "in 1 hour",
            "In an hour",
            "in 60 mins",
            "2027-01-15T10:00:00+01:00",
            "2027-01-15T09:00:00.000000",
        ] {
            assert_eq!(ahead(text), Some(3_600_000), "{text}");
        }
        for text in [
            "tomorrow at 9am",
            "in -1 days",
            "in 4000000000 weeks",
            "in 1 month",
            "2027-01-15",
        ] {
            assert_eq!(ahead(text), None, "{text}");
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
        ] {
            let error = FieldError {
                path: ours.to_owned(),
                ..fields::REQUIRED.at(&Pointer::default())
            };
            assert_eq!(in_resends_names(error).path, theirs);
        }
    }
}
