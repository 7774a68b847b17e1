//! Validates the body of the fake provider's `POST /emails/batch`, a list of mails, and builds the response.

use serde::Serialize;
use serde_json::{Value, json};

use super::mail::{self, Mail};
use super::response::{ErrorName, Refusal};

/// Resend's limit on the mails of one call.
pub const MAILS_MAX: usize = 100;
/// The request header that selects the `Validation` mode.
pub const VALIDATION_HEADER: &str = "x-batch-validation";

/// How a batch with an invalid mail is handled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Validation {
    /// The whole batch is refused. This is the default.
    #[default]
    Strict,
    /// The valid mails are sent, and the response lists the invalid ones.
    Permissive,
}

impl Validation {
    /// Parses the header's value.
    pub fn of(header: Option<&str>) -> Self {
        match header {
            Some(value) if value.trim().eq_ignore_ascii_case("permissive") => Self::Permissive,
            _ => Self::Strict,
        }
    }
}

/// An invalid mail in a batch.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct InvalidMail {
    /// The mail's index in the batch, from 0.
    pub index: usize,
    /// The validation error.
    pub message: String,
}

/// A batch that passed validation.
#[derive(Debug, PartialEq, Eq)]
pub struct MailList {
    /// The mails that go out, in their order.
    pub mails: Vec<Mail>,
    /// The invalid mails. `None` in strict mode, whose response has no such list.
    pub errors: Option<Vec<InvalidMail>>,
}

impl MailList {
    /// The response's body, once the mails have ids.
    pub fn respond(&self, ids: &[String]) -> String {
        let data: Vec<_> = ids.iter().map(|id| json!({ "id": id })).collect();
        match &self.errors {
            Some(errors) => json!({ "data": data, "errors": errors }),
            None => json!({ "data": data }),
        }
        .to_string()
    }
}

/// Extracts the `to` addresses from an unvalidated batch, for the request log and for the rules that inject failures.
pub fn recipients(body: &Value) -> Vec<String> {
    body.as_array()
        .into_iter()
        .flatten()
        .flat_map(mail::recipients)
        .collect()
}

/// Validates the body of a batch. Like Resend, it refuses recipients at `example.com` and `test.com`, unless
/// `example_domains_allowed` is set.
///
/// # Errors
/// The first validation error. In permissive mode, only an error of the batch as a whole.
pub fn check(body: &Value, validation: Validation, example_domains_allowed: bool) -> Result<MailList, Refusal> {
    let Some(list) = body.as_array() else {
        let text = "The request body is not an array of emails.";
        return Err(Refusal::new(400, ErrorName::ValidationError, text));
    };
    if list.is_empty() || list.len() > MAILS_MAX {
        let text = format!("The batch must have between 1 and {MAILS_MAX} emails.");
        return Err(Refusal::field(text));
    }
    let mut mails = Vec::new();
    let mut errors = Vec::new();
    for (index, entry) in list.iter().enumerate() {
        let checked = match mail::check(entry, example_domains_allowed) {
            Ok(mail) if !mail.attachments.is_empty() => Err(Refusal::field(
                "The `attachments` field is not supported in batch emails.",
            )),
            checked => checked,
        };
        match (checked, validation) {
            (Ok(mail), _) => mails.push(mail),
            (Err(refusal), Validation::Strict) => return Err(refusal),
            (Err(refusal), Validation::Permissive) => errors.push(InvalidMail {
                index,
                message: refusal.message,
            }),
        }
    }
    Ok(MailList {
        mails,
        errors: (validation == Validation::Permissive).then_some(errors),
    })
}

/// Derives the id of the mail at `index` from the batch's first id, by replacing the first eight digits.
pub fn id_at(first: &str, index: usize) -> String {
    match (index, first.get(8..)) {
        (0, _) => first.to_owned(),
        (_, Some(rest)) => format!("{index:08x}{rest}"),
        (_, None) => format!("{first}-{index}"),
    }
}

#[cfg(test)]
mod tests;
