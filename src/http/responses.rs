//! Building blocks of the API's JSON responses. Each response is a Rust type, from which its schema in
//! `docs/openapi.json` is generated.

use std::borrow::Cow;

use serde::{Serialize, Serializer};

use crate::mail::codes::RefusalCode;
use crate::mail::problem::FieldError;
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// Declares response structs whose members are serialised in camel case. Their comments go into the OpenAPI document.
macro_rules! responses {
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
pub(crate) use responses;

// An instant that is serialised in RFC 3339.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(inline, extend("format" = "date-time")))]
pub(crate) struct Time(
    #[serde(serialize_with = "rfc3339")]
    #[cfg_attr(feature = "schemas", schemars(with = "String"))]
    pub(crate) Millis,
);

fn rfc3339<S: Serializer>(at: &Millis, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(at)
}

// `Option<OrNull<T>>` distinguishes a member that is absent (`None`) from one that is present and null.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(inline))]
pub(crate) struct OrNull<T>(pub(crate) Option<T>);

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

responses! {
    /// RFC 9457; docs/errors.md lists the codes.
    #[serde(rename = "Problem")]
    #[derive(Clone, Debug, PartialEq)]
    struct ProblemDocument {
        r#type: String,
        title: &'static str,
        status: u16,
        code: RefusalCode,
        detail: Cow<'static, str>,
        /// The fields that have to change.
        #[serde(skip_serializing_if = "Option::is_none")]
        errors: Option<Vec<FieldError>>,
        /// Where a mail's state forbids the request: that state.
        #[serde(skip_serializing_if = "Option::is_none")]
        intent_status: Option<Status>,
        /// Why the mail is in that state.
        #[serde(skip_serializing_if = "Option::is_none")]
        cause: Option<String>,
        /// With `decided_otherwise`: the decision that stands.
        #[serde(skip_serializing_if = "Option::is_none")]
        decision: Option<&'static str>,
        /// The mail of that decision.
        #[serde(skip_serializing_if = "Option::is_none")]
        mail_id: Option<OrNull<String>>,
        /// With `table_unmarked`: the mark to store in the app's outbox.
        #[serde(skip_serializing_if = "Option::is_none")]
        mark: Option<String>,
    }
}

impl ProblemDocument {
    pub(crate) fn new(code: RefusalCode, detail: &'static str) -> Self {
        Self {
            r#type: format!("urn:sealpost:problem:{code}"),
            title: title(code.status()),
            status: code.status(),
            code,
            detail: detail.into(),
            errors: None,
            intent_status: None,
            cause: None,
            decision: None,
            mail_id: None,
            mark: None,
        }
    }

    /// The same problem with the state of the mail that it is about.
    pub(crate) fn of_mail(self, status: Status, cause: &str) -> Self {
        Self {
            intent_status: Some(status),
            cause: Some(cause.to_owned()),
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
