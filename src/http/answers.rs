//! What the JSON answers are made of. Each answer is a type, from which `docs/openapi.json` has its schema.

use serde::Serialize;

use crate::mail::codes::RefusalCode;
use crate::mail::problem::FieldError;
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// Declares the structs of answers, with their members in camel case. Their comments go into the OpenAPI document.
macro_rules! answers {
    ($(
        $(#[$meta:meta])*
        struct $name:ident $(<$life:lifetime>)? { $($(#[$member_meta:meta])* $member:ident: $type:ty,)* }
    )*) => {$(
        #[derive(serde::Serialize)]
        #[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
        #[serde(rename_all = "camelCase")]
        $(#[$meta])*
        pub(crate) struct $name $(<$life>)? { $($(#[$member_meta])* pub(crate) $member: $type,)* }
    )*};
}
pub(crate) use answers;

#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(inline, extend("format" = "date-time")))]
pub(crate) struct Time(String);

impl From<Millis> for Time {
    fn from(at: Millis) -> Self {
        Self(at.to_string())
    }
}

/// A whole list.
#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(inline))]
pub(crate) struct Items<T> {
    pub(crate) items: Vec<T>,
}

/// One page of a list.
#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(inline))]
pub(crate) struct Paged<T> {
    pub(crate) items: Vec<T>,
    /// Send it as `after` for the next page; null on the last one.
    pub(crate) next: Option<String>,
}

answers! {
    /// RFC 9457; docs/errors.md lists the codes.
    #[serde(rename = "Problem")]
    struct ProblemDocument<'a> {
        r#type: String,
        title: &'static str,
        status: u16,
        code: RefusalCode,
        detail: &'static str,
        /// The fields that have to change.
        #[serde(skip_serializing_if = "Option::is_none")]
        errors: Option<&'a [FieldError]>,
        /// Where a mail's state forbids the request: that state.
        #[serde(skip_serializing_if = "Option::is_none")]
        intent_status: Option<Status>,
        /// Why the mail is in that state.
        #[serde(skip_serializing_if = "Option::is_none")]
        cause: Option<&'a str>,
        /// With `decided_otherwise`: the decision that stands.
        #[serde(skip_serializing_if = "Option::is_none")]
        decision: Option<&'static str>,
        /// The mail of that decision.
        #[serde(skip_serializing_if = "Option::is_none")]
        mail_id: Option<Option<&'a str>>,
    }
}

impl<'a> ProblemDocument<'a> {
    pub(crate) fn new(code: RefusalCode, detail: &'static str) -> Self {
        Self {
            r#type: format!("urn:sealpost:problem:{code}"),
            title: title(code.status()),
            status: code.status(),
            code,
            detail,
            errors: None,
            intent_status: None,
            cause: None,
            decision: None,
            mail_id: None,
        }
    }

    /// The same problem with the state of the mail that it is about.
    pub(crate) fn of_mail(self, status: Status, cause: &'a str) -> Self {
        Self {
            intent_status: Some(status),
            cause: Some(cause),
            ..self
        }
    }
}

fn title(status: u16) -> &'static str {
    match status {
        400 => "Bad request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not found",
        405 => "Method not allowed",
        409 => "Conflict",
        413 => "Content too large",
        415 => "Unsupported media type",
        422 => "Unprocessable content",
        429 => "Too many requests",
        503 => "Service unavailable",
        _ => "Internal error",
    }
}
