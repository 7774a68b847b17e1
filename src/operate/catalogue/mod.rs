//! The catalogue of *operations*: everything that an operator can do, such as listing mails or pausing sending. This
//! module defines how an operation is described, and `list.rs` has the entries.
//!
//! The HTTP routes, the subcommands of `sealpost`, the tools of `/mcp`, the dashboard's pages and the OpenAPI document
//! are all derived from that list. They share the same handlers, so every interface has the same features and each
//! check exists once.

mod columns;
mod list;
mod parts;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Map, Value, json};

use crate::config::Role;

pub use columns::{is_identifying, label, sort_key};
pub use list::OPERATIONS;
#[cfg(feature = "schemas")]
pub(crate) use list::response_schema;
pub(crate) use list::{OperationResponse, handle};

/// An argument of every changing operation: run it and roll it back.
pub const DRY_RUN: &str = "dryRun";

/// An argument of every changing operation: an idempotency key, under which it runs once however often it is sent.
pub const ORDER_ID: &str = "orderId";

/// One thing that an operator can do.
#[derive(Debug)]
pub struct Operation {
    /// Its name, in snake case.
    pub name: &'static str,
    /// What it does, in one sentence.
    pub about: &'static str,
    /// Whether it changes anything.
    pub effect: Effect,
    /// The lowest role that may run it.
    pub role: Role,
    /// The method of its endpoint.
    pub method: Method,
    /// The path of its endpoint, with the names of arguments in braces.
    pub path: &'static str,
    /// Its arguments.
    pub arguments: &'static [Argument],
    /// Whether it writes in one transaction, so that `orderId` can keep it from running twice. An operation with
    /// several transactions is instead safe to repeat until it is done.
    pub is_one_write: bool,
    /// Whether an app may run it too; see `src/operate/run.rs`.
    pub for_apps: bool,
}

/// Links the response type of a read-only operation to that operation, so that the dashboard can request it by type.
pub(crate) trait Shown: Sized {
    const OPERATION: &str;

    /// `None` for the response of another operation.
    fn of(response: OperationResponse) -> Option<Self>;
}

/// What an operation does to the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// It only reads, and shows no address.
    Reads,
    /// It shows what may hold personal data, and writes a line to the operator log.
    Reveals,
    /// It changes something, and has a dry run.
    Changes,
}

/// The methods of these endpoints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// Arguments are in the query string.
    Get,
    /// Arguments are in a JSON body, which request logs do not record.
    Post,
    /// Like `Post`. Only the Resend-compatible API uses it.
    Patch,
}

impl Method {
    /// The method's name in HTTP.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Get => "GET",
            Self::Post => "POST",
            Self::Patch => "PATCH",
        }
    }
}

/// An argument of an operation. Those in the path come first.
#[derive(Debug)]
pub struct Argument {
    /// As the endpoint calls it, in camel case.
    pub name: &'static str,
    /// What it may hold.
    pub kind: ArgumentType,
    /// Whether it must be there.
    pub need: Need,
    /// What it means, in a few words.
    pub about: &'static str,
}

/// What an argument may hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgumentType {
    /// Any text that the endpoint accepts.
    Text,
    /// A moment, as RFC 3339 writes it.
    Time,
    /// An integer in the inclusive range (minimum, maximum).
    Number(i64, i64),
    /// Yes or no.
    Flag,
    /// One of these words.
    Word(&'static [&'static str]),
    /// A list of strings, with its maximum length.
    Texts(usize),
}

/// Whether an argument must be there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// The endpoint refuses a request without it.
    Required,
    /// It may be left out.
    Optional,
    /// It may be left out, and has this default.
    Default(&'static str),
}

/// A request to an endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The method.
    pub method: Method,
    /// The path.
    pub path: String,
    /// The query, without its question mark; empty where there is none.
    pub query: String,
    /// The JSON body of a POST.
    pub body: Option<String>,
}

/// Why no request can be built from some arguments. The endpoint does all other checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ArgumentError {
    /// A path parameter has no value.
    #[error("{0} is missing")]
    Missing(&'static str),
    /// The path or the query cannot hold a list or an object.
    #[error("{0} must be a string, a number or a boolean")]
    NotPlain(&'static str),
    /// The operation has no such argument. The name is untrusted input, so the message does not echo it.
    #[error("there is an argument that this operation does not take")]
    Unknown,
}

impl Operation {
    /// The operation of this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        OPERATIONS.iter().find(|operation| operation.name == name)
    }

    /// Finds the operation of a method and a path, with the value of its placeholder (empty if it has none).
    pub(crate) fn at<'a>(method: &str, path: &'a str) -> Option<(&'static Self, &'a str)> {
        let matching = OPERATIONS
            .iter()
            .filter_map(|operation| Some((operation.path, value_in(operation.path, path)?)));
        // A fixed segment wins over a placeholder, whatever the methods are: `/v1/parking/discard` never matches
        // `/v1/parking/{hash}`.
        let (found, value) = matching.max_by_key(|(template, _)| template.find('{').unwrap_or(usize::MAX))?;
        let operation = OPERATIONS
            .iter()
            .find(|operation| operation.path == found && operation.method.as_str() == method)?;
        Some((operation, value))
    }

    /// Builds the request that runs it with these arguments.
    pub fn call(&self, arguments: &Map<String, Value>) -> Result<Call, ArgumentError> {
        let is_declared = |name: &String| {
            self.arguments.iter().any(|argument| argument.name == name)
                || (self.effect == Effect::Changes && (name == DRY_RUN || name == ORDER_ID))
        };
        if !arguments.keys().all(is_declared) {
            return Err(ArgumentError::Unknown);
        }
        let mut path = self.path.to_owned();
        let mut query = form_urlencoded::Serializer::new(String::new());
        let mut body = Map::new();
        for argument in self.arguments {
            let given = arguments.get(argument.name).filter(|value| !value.is_null());
            let as_text = |value| scalar_text(value).ok_or(ArgumentError::NotPlain(argument.name));
            if argument.is_in(self.path) {
                let text = match (given, argument.need) {
                    (Some(value), _) => as_text(value)?,
                    (None, Need::Default(text)) => text.to_owned(),
                    (None, Need::Required | Need::Optional) => return Err(ArgumentError::Missing(argument.name)),
                };
                path = path.replace(&argument.placeholder(), &escape_segment(&text));
            } else if let Some(value) = given {
                if self.method == Method::Get {
                    query.append_pair(argument.name, &as_text(value)?);
                } else {
                    body.insert(argument.name.to_owned(), value.clone());
                }
            }
        }
        for name in [DRY_RUN, ORDER_ID] {
            if let Some(given) = arguments.get(name) {
                body.insert(name.to_owned(), given.clone());
            }
        }
        Ok(Call {
            method: self.method,
            path,
            query: query.finish(),
            body: (self.method == Method::Post).then(|| Value::Object(body).to_string()),
        })
    }

    /// The JSON Schema (2020-12) of its arguments.
    pub fn schema(&self) -> Value {
        let mut properties = Map::new();
        for argument in self.arguments {
            properties.insert(argument.name.to_owned(), argument.schema());
        }
        if self.effect == Effect::Changes {
            let about = "Show what would change, and change nothing.";
            properties.insert(DRY_RUN.to_owned(), json!({ "type": "boolean", "description": about }));
            let about = "Chosen by you, 8 to 100 letters, digits, dots, hyphens and underscores: an operation with it is carried out once, however often it is sent.";
            properties.insert(ORDER_ID.to_owned(), json!({ "type": "string", "description": about }));
        }
        let required: Vec<&str> = self
            .arguments
            .iter()
            .filter(|argument| argument.need == Need::Required)
            .map(|argument| argument.name)
            .collect();
        json!({ "type": "object", "properties": properties, "required": required, "additionalProperties": false })
    }
}

impl Argument {
    fn placeholder(&self) -> String {
        format!("{{{}}}", self.name)
    }

    /// Whether this argument is a placeholder in `path`.
    pub fn is_in(&self, path: &str) -> bool {
        path.contains(&self.placeholder())
    }

    /// The JSON Schema of its value.
    pub fn schema(&self) -> Value {
        let mut schema = match self.kind {
            ArgumentType::Text => json!({ "type": "string" }),
            ArgumentType::Time => json!({ "type": "string", "format": "date-time" }),
            ArgumentType::Number(least, most) => json!({ "type": "integer", "minimum": least, "maximum": most }),
            ArgumentType::Flag => json!({ "type": "boolean" }),
            ArgumentType::Word(words) => json!({ "type": "string", "enum": words }),
            ArgumentType::Texts(most) => {
                json!({ "type": "array", "items": { "type": "string" }, "minItems": 1, "maxItems": most })
            }
        };
        if let Value::Object(members) = &mut schema {
            members.insert("description".to_owned(), self.about.into());
            if let Need::Default(text) = self.need {
                members.insert("default".to_owned(), text.into());
            }
        }
        schema
    }
}

/// Returns the segment of `path` at the template's placeholder; `None` if the path does not match.
pub(crate) fn value_in<'a>(template: &str, path: &'a str) -> Option<&'a str> {
    let Some((before, rest)) = template.split_once('{') else {
        return (template == path).then_some("");
    };
    let (_, after) = rest.split_once('}')?;
    let value = path.strip_prefix(before)?.strip_suffix(after)?;
    (!value.contains('/')).then_some(value)
}

/// Formats a scalar for a path or a query string; `None` for any other JSON value.
fn scalar_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// Escapes a path segment, so that it cannot end early or lead to another endpoint (RFC 3986, section 2.3).
fn escape_segment(text: &str) -> String {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'~').remove(b'.');
    let escaped = utf8_percent_encode(text, RESERVED).to_string();
    // Dots are escaped in very short segments, which could be `.` or `..`.
    if text.len() > 2 {
        escaped
    } else {
        escaped.replace('.', "%2E")
    }
}

#[cfg(test)]
mod tests;
