//! Validates and parses the body of the fake provider's `POST /emails`, with the errors that Resend returns.

use std::collections::BTreeMap;

use email_address::{EmailAddress, Options};
use serde::Serialize;
use serde_json::Value;

use super::attachment;
pub use super::attachment::Attached;
use super::json::{at, present};
use super::response::{ErrorName, Refusal};

/// The limit on `to`, `cc` and `bcc` together, and on `reply_to`.
pub const RECIPIENTS_MAX: usize = 50;
/// Resend's limit on the tags of one mail.
pub const TAGS_MAX: usize = 75;
/// Resend's limit on a tag's name and on its value, in characters.
pub const TAG_CHARS_MAX: usize = 256;
/// RFC 5321 section 4.5.3.1.3: the longest path, less its angle brackets.
const ADDRESS_BYTES_MAX: usize = 254;
/// Recipient domains that Resend refuses, so that nobody's tests reach them.
const EXAMPLE_DOMAINS: [&str; 2] = ["example.com", "test.com"];

/// One tag of a mail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tag {
    /// ASCII letters, digits, `_` and `-`.
    pub name: String,
    /// The same characters.
    pub value: String,
}

/// A validated mail. Its JSON, for `GET /_/accepted`, omits the bodies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Mail {
    /// The sender, with or without a name.
    pub from: String,
    /// 1 to 50 recipients.
    pub to: Vec<String>,
    /// Recipients of a copy.
    pub cc: Vec<String>,
    /// Recipients whom the others do not see.
    pub bcc: Vec<String>,
    /// The addresses for replies.
    pub reply_to: Vec<String>,
    /// Never empty.
    pub subject: String,
    /// At least one of `html` and `text` is there.
    #[serde(skip)]
    pub html: Option<String>,
    /// The plain text.
    #[serde(skip)]
    pub text: Option<String>,
    /// Extra mail headers.
    pub headers: BTreeMap<String, String>,
    /// In the order of the request.
    pub tags: Vec<Tag>,
    /// When the mail is to go out, as the request wrote it; the model does not wait for it.
    pub scheduled_at: Option<String>,
    /// Its files, in the order of the request.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub attachments: Vec<Attached>,
}

impl Mail {
    /// Everybody who gets it: `to`, then `cc`, then `bcc`.
    pub fn recipients(&self) -> impl Iterator<Item = &str> {
        self.to.iter().chain(&self.cc).chain(&self.bcc).map(String::as_str)
    }
}

/// Extracts the `to` addresses from an unvalidated body, for the request log and for fault rules.
pub fn recipients(body: &Value) -> Vec<String> {
    let entries = one_or_list(at(body, "/to")).iter();
    entries.filter_map(Value::as_str).map(str::to_owned).collect()
}

/// The elements of an array, or else the value itself as a list of one.
fn one_or_list(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// Checks the body of a send.
///
/// # Errors
/// The first validation error, with the status, name and message that Resend returns.
pub fn check(body: &Value, example_domains_allowed: bool) -> Result<Mail, Refusal> {
    if !body.is_object() {
        return Err(Refusal::new(
            400,
            ErrorName::ValidationError,
            "The request body is not a JSON object.",
        ));
    }
    if present(body, "template").is_some() {
        return Err(Refusal::field("Template not found: this model keeps no templates."));
    }
    let from = required_text(body, "from")?;
    if !is_mailbox(&from) {
        return Err(Refusal::new(422, ErrorName::InvalidFromAddress, format_hint("from")));
    }
    let to = mailboxes(body, "to")?;
    if to.is_empty() {
        return Err(missing("to"));
    }
    let subject = required_text(body, "subject")?;
    if subject.contains(['\r', '\n']) {
        return Err(Refusal::field("The `subject` field must be a single line."));
    }
    let (html, text) = (optional_text(body, "html")?, optional_text(body, "text")?);
    if html.is_none() && text.is_none() {
        return Err(Refusal::new(
            422,
            ErrorName::MissingRequiredField,
            "Missing `html` or `text` field.",
        ));
    }
    let mail = Mail {
        from,
        to,
        cc: mailboxes(body, "cc")?,
        bcc: mailboxes(body, "bcc")?,
        reply_to: mailboxes(body, "reply_to")?,
        subject,
        html,
        text,
        headers: headers(body)?,
        tags: tags(body)?,
        scheduled_at: optional_text(body, "scheduled_at")?.filter(|time| !time.is_empty()),
        attachments: present(body, "attachments").map_or(Ok(Vec::new()), attachment::check)?,
    };
    if mail.recipients().count() > RECIPIENTS_MAX {
        return Err(Refusal::field(format!(
            "The `to`, `cc` and `bcc` fields must have at most {RECIPIENTS_MAX} items together."
        )));
    }
    if !example_domains_allowed && mail.recipients().any(has_example_domain) {
        return Err(Refusal::field(
            "Invalid `to` field. Please use our testing email address instead of domains like `example.com`.",
        ));
    }
    Ok(mail)
}

fn missing(name: &str) -> Refusal {
    Refusal::new(422, ErrorName::MissingRequiredField, format!("Missing `{name}` field."))
}

fn format_hint(name: &str) -> String {
    format!(
        "Invalid `{name}` field. The email address needs to follow the `email@example.com` or `Name <email@example.com>` format."
    )
}

fn optional_text(body: &Value, name: &str) -> Result<Option<String>, Refusal> {
    match present(body, name) {
        None => Ok(None),
        Some(Value::String(text)) => Ok(Some(text.clone())),
        Some(_) => Err(Refusal::field(format!("The `{name}` field must be a `string`."))),
    }
}

fn required_text(body: &Value, name: &str) -> Result<String, Refusal> {
    optional_text(body, name)?
        .filter(|text| !text.is_empty())
        .ok_or_else(|| missing(name))
}

/// A string or an array of strings, each an address; absent or `""` is an empty list.
fn mailboxes(body: &Value, name: &str) -> Result<Vec<String>, Refusal> {
    let Some(value) = present(body, name).filter(|value| *value != "") else {
        return Ok(Vec::new());
    };
    let entries = one_or_list(value);
    if entries.len() > RECIPIENTS_MAX {
        return Err(Refusal::field(format!(
            "The `{name}` field must have at most {RECIPIENTS_MAX} items."
        )));
    }
    let check_entry = |entry: &Value| match entry.as_str() {
        Some(mailbox) if is_mailbox(mailbox) => Ok(mailbox.to_owned()),
        _ => Err(Refusal::field(format_hint(name))),
    };
    entries.iter().map(check_entry).collect()
}

/// The bare address of `email@domain` or `Name <email@domain>`.
pub(super) fn bare_address(mailbox: &str) -> &str {
    let trimmed = mailbox.trim();
    match trimmed.strip_suffix('>').and_then(|head| head.rsplit_once('<')) {
        Some((_name, address)) => address,
        None => trimmed,
    }
}

/// Whether this is a single valid address, with or without a display name.
fn is_mailbox(mailbox: &str) -> bool {
    let address = bare_address(mailbox);
    let options = Options::default()
        .with_required_tld()
        .without_domain_literal()
        .without_display_text();
    !mailbox.chars().any(char::is_control)
        && address.is_ascii()
        && address.len() <= ADDRESS_BYTES_MAX
        && EmailAddress::parse_with_options(address, options).is_ok()
}

fn has_example_domain(mailbox: &str) -> bool {
    bare_address(mailbox).rsplit_once('@').is_some_and(|(_local, domain)| {
        EXAMPLE_DOMAINS
            .iter()
            .any(|refused| domain.eq_ignore_ascii_case(refused))
    })
}

fn headers(body: &Value) -> Result<BTreeMap<String, String>, Refusal> {
    // PHP encodes an empty map as `[]`, which Laravel sends for every mail without headers.
    let is_empty_list = |value: &Value| value.as_array().is_some_and(Vec::is_empty);
    let Some(value) = present(body, "headers").filter(|value| !is_empty_list(value)) else {
        return Ok(BTreeMap::new());
    };
    let invalid = || Refusal::field("The `headers` field must be an object of single-line strings.");
    let object = value.as_object().ok_or_else(invalid)?;
    let mut headers = BTreeMap::new();
    for (name, value) in object {
        let value = value.as_str().ok_or_else(invalid)?;
        let name_is_legal = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_graphic() && byte != b':');
        if !name_is_legal || value.chars().any(char::is_control) {
            return Err(invalid());
        }
        headers.insert(name.clone(), value.to_owned());
    }
    Ok(headers)
}

fn tags(body: &Value) -> Result<Vec<Tag>, Refusal> {
    let Some(value) = present(body, "tags") else {
        return Ok(Vec::new());
    };
    let invalid = || Refusal::field("The `tags` field must be an array of objects with a `name` and a `value`.");
    let items = value.as_array().ok_or_else(invalid)?;
    if items.len() > TAGS_MAX {
        return Err(Refusal::field(format!(
            "The `tags` field must have at most {TAGS_MAX} items."
        )));
    }
    let mut tags = Vec::new();
    for item in items {
        let part = |name: &str| {
            item.get(name)
                .and_then(Value::as_str)
                .map(str::to_owned)
                .ok_or_else(invalid)
        };
        let tag = Tag {
            name: part("name")?,
            value: part("value")?,
        };
        if !is_tag_text(&tag.name) || !is_tag_text(&tag.value) {
            return Err(Refusal::field(format!(
                "Tags should only contain ASCII letters, numbers, underscores, or dashes, and 1 to {TAG_CHARS_MAX} of them."
            )));
        }
        tags.push(tag);
    }
    Ok(tags)
}

fn is_tag_text(text: &str) -> bool {
    (1..=TAG_CHARS_MAX).contains(&text.len())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-')
}

#[cfg(test)]
mod tests;
