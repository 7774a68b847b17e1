//! Two macros that declare the request bodies of the form endpoints (flows), so that a body's struct, validation and
//! OpenAPI schema cannot drift apart. `rules!` names a validation rule, and `flow_request!` uses rules as field types:
//!
//! ```text
//! rules! { Link(String) -> String = required(text::link); }
//! flow_request! { struct Notice { manage_url: Link, cancel_url: Option<Link>, } }
//! ```
//!
//! This generates `struct Notice { manage_url: String, cancel_url: Option<String> }`. `Notice::parse(json)` fills it by
//! passing `manageUrl` and `cancelUrl` through `text::link`.
//!
//! A `Member` is an unvalidated JSON field with its path. Rules add their errors to `Problems`, so that one response
//! can list them all.

use serde_json::Value;

use super::text;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address::Address;
use crate::mail::message::fields::Member;
use crate::mail::problem::{Fault, Problem, Problems};

/// A validation rule for one member of a request.
pub(crate) trait Rule {
    /// The type of the validated value.
    type Checked;
    /// Whether a blank string, which browsers send for an empty field, counts as absent if the member is optional.
    const BLANK_IS_ABSENT: bool = true;

    /// Returns the validated value. For an invalid one, it adds an error to `problems` and returns `None`.
    ///
    /// A rule that is only used as `Option<Rule>` may also return `None` without an error. The member then counts as
    /// absent.
    fn check(member: &Member<'_>, problems: &mut Problems) -> Option<Self::Checked>;

    /// Checks a whole request, and returns it or all its errors.
    fn parse(request: &Value) -> Result<Self::Checked, Problem> {
        let mut problems = Problems::default();
        let checked = Self::check(&Member::root(request), &mut problems);
        problems.into_value(checked, RefusalCode::FormInvalid)
    }
}

impl<R: Rule> Rule for Option<R> {
    type Checked = Option<R::Checked>;

    fn check(member: &Member<'_>, problems: &mut Problems) -> Option<Self::Checked> {
        let is_blank = |value: &Value| R::BLANK_IS_ABSENT && value.as_str().is_some_and(|text| text.trim().is_empty());
        if member.get().is_none_or(is_blank) {
            return Some(None);
        }
        // An invalid value also gives `Some(None)`, but its error in `problems` fails the request.
        Some(R::check(member, problems))
    }
}

impl Rule for Address {
    type Checked = Self;

    fn check(member: &Member<'_>, problems: &mut Problems) -> Option<Self> {
        member.address(problems)
    }
}

/// Turns a function that checks one JSON value into the validator of a member that must be present.
pub(super) fn required<T>(check: fn(&Value) -> Result<T, Fault>) -> impl Fn(&Member<'_>, &mut Problems) -> Option<T> {
    move |member, problems| member.required(problems, check)
}

/// Declares validation rules, each as `Name(JSON type) -> validated type = validator;`.
///
/// The validator is a function with the signature of [`Rule::check`]. It may be followed by
/// `, BLANK_IS_ABSENT = false`. The JSON type and any attributes only describe the member in the OpenAPI document.
macro_rules! rules {
    ($(
        $(#[$meta:meta])*
        $name:ident($sent:ty) -> $checked:ty = $check:expr $(, BLANK_IS_ABSENT = $blank:literal)?;
    )*) => {$(
        // The type only names the rule, and has no values.
        pub(crate) enum $name {}

        impl $crate::flows::request::Rule for $name {
            type Checked = $checked;
            $(const BLANK_IS_ABSENT: bool = $blank;)?

            fn check(member: &Member<'_>, problems: &mut Problems) -> Option<$checked> {
                let check: &dyn Fn(&Member<'_>, &mut Problems) -> Option<$checked> = &$check;
                check(member, problems)
            }
        }

        // Give the rule the OpenAPI schema of its JSON type.
        $crate::mail::message::fields::documented!(self::$name as #[schemars(inline)] struct $name($(#[$meta])* $sent););
    )*};
}
pub(super) use rules;

/// Declares request structs whose members are validated in order, each by its [`Rule`].
///
/// A struct can have three kinds of line:
///
/// ```text
/// ..controls: FormControls,   includes all members of another such struct (`$group`); these lines come first
/// manage_url: Link,           reads the JSON member `manageUrl`
/// token "cf-token": Line,     reads the JSON member `cf-token` (`$sent_as`)
/// ```
///
/// Comments and `schemars` attributes go into the OpenAPI document.
macro_rules! flow_request {
    ($(
        $(#[$meta:meta])*
        struct $name:ident {
            $(..$group:ident: $group_type:ident,)*
            $($(#[$member_meta:meta])* $member:ident $($sent_as:literal)?: $rule:ty,)*
        }
    )*) => {$(
        pub(crate) struct $name {
            $(pub(crate) $group: $group_type,)*
            $(pub(crate) $member: <$rule as Rule>::Checked,)*
        }

        impl $name {
            /// Reads and validates every member before it fails, so that all errors are collected.
            pub(crate) fn take(object: &mut fields::Object<'_>, problems: &mut Problems) -> Option<Self> {
                $(let $group = $group_type::take(object, problems);)*
                $(
                    // Take the list's first item: `$sent_as` if it is given, and otherwise the name in camel case.
                    let [json_name, ..] = [$($sent_as.to_owned(),)? fields::camel_case(stringify!($member))];
                    let $member = <$rule>::check(&object.take(&json_name), problems);
                )*
                Some(Self { $($group: $group?,)* $($member: $member?,)* })
            }
        }

        impl Rule for $name {
            type Checked = Self;

            fn check(member: &Member<'_>, problems: &mut Problems) -> Option<Self> {
                // `open` reports the members that `take` did not read as unknown. Those errors should come first, so
                // the others are collected separately and appended.
                let mut member_problems = Problems::default();
                let checked = member.open(problems, |object| Self::take(object, &mut member_problems));
                problems.append(member_problems);
                checked?
            }
        }

        // Generate the OpenAPI schema from the same declaration.
        fields::documented!(self::$name as #[schemars(rename_all = "camelCase", deny_unknown_fields)] $(#[$meta])* struct $name {
            $(#[schemars(flatten)] $group: $group_type,)*
            $($(#[$member_meta])* $(#[schemars(rename = $sent_as)])? $member: $rule,)*
        });
    )*};
}
pub(super) use flow_request;

// The rules that the flows share. `Line` is any single line, `Person` must also be a valid display name, and `Name`
// must also be free of links and telephone numbers.
rules! {
    #[schemars(length(min = text::ID_CHARS_MIN, max = text::ID_CHARS_MAX), pattern("^[A-Za-z0-9_-]+$"))]
    Id(String) -> String = required(text::id);
    #[schemars(length(max = text::NAME_CHARS_MAX))]
    Line(String) -> String = required(text::line);
    #[schemars(length(max = text::NAME_CHARS_MAX))]
    Person(String) -> String = required(text::person);
    #[schemars(length(max = text::NAME_CHARS_MAX))]
    Name(String) -> String = required(text::name);
    #[schemars(length(max = text::MESSAGE_CHARS_MAX))]
    Message(String) -> String = required(text::message);
    Link(String) -> String = required(text::link);
}
