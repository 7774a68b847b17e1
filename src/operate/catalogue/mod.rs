//! What operators can do: each operation once, in `list.rs`.
//!
//! The routes of HTTP follow from the list, and so do the verbs of the `sealpost` command, the tools of `/mcp`, the
//! pages of the dashboard and the description of the API. They all end in the same handlers, so that nothing can be
//! done by one way which cannot be done by another, and nothing is checked twice.

mod columns;
mod list;
mod parts;

use core::fmt::Write as _;

use serde_json::{Map, Value, json};

pub use columns::{names_entry, place};
pub use list::OPERATIONS;
pub(crate) use list::handle;

/// The argument that every changing operation takes beside its own: do everything but keep it.
pub const DRY_RUN: &str = "dryRun";

/// Another one: the order's id, under which it is carried out once, however often it is given.
pub const ORDER_ID: &str = "orderId";

/// One thing that an operator can do.
#[derive(Debug)]
pub struct Operation {
    /// Its name, in snake case; the command writes hyphens.
    pub name: &'static str,
    /// What it does, in one sentence.
    pub about: &'static str,
    /// Whether it changes anything.
    pub effect: Effect,
    /// The method of its endpoint.
    pub method: Method,
    /// The path of its endpoint, with the names of arguments in braces.
    pub path: &'static str,
    /// What it takes.
    pub arguments: &'static [Argument],
    /// Whether one transaction writes all that it does, so that its order id can keep it from running twice. An
    /// operation of several is made to be asked for again until it is done.
    pub is_one_write: bool,
    /// Whether a producer may ask for it, too; `src/api/operations.rs` says what becomes of that.
    pub for_producers: bool,
}

/// What an operation leaves behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Nothing: it shows, and nobody's address is in what it shows.
    Reads,
    /// A line in the operator log: it shows what may hold personal data.
    Reveals,
    /// Something else than before. It has a dry run.
    Changes,
}

/// The methods of these endpoints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// Arguments stand in the query.
    Get,
    /// Arguments stand in a JSON body, where no log of addresses sees them.
    Post,
}

impl Method {
    /// As it stands in a request.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Get => "GET",
            Self::Post => "POST",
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
    /// A whole number from the first to the second.
    Number(i64, i64),
    /// Yes or no.
    Flag,
    /// One of these words.
    Word(&'static [&'static str]),
    /// Up to so many texts.
    Texts(usize),
}

/// Whether an argument must be there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// The endpoint refuses an order without it.
    Required,
    /// It may be left out.
    Optional,
    /// Where it is left out, this is meant.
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

/// Why no request can be made of some arguments. Everything else is for the endpoint to say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ArgumentError {
    /// The path needs it.
    #[error("{0} is missing")]
    Missing(&'static str),
    /// The path or the query cannot hold a list or an object.
    #[error("{0} is no text, number or truth value")]
    NotPlain(&'static str),
    /// The operation has no such argument. Its name comes from outside and is not repeated.
    #[error("there is an argument that this operation does not take")]
    Unknown,
}

impl Operation {
    /// The operation of this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        OPERATIONS.iter().find(|operation| operation.name == name)
    }

    /// The operation at a path, and what the path has in the place of its placeholder (nothing where it has none).
    pub(crate) fn at<'a>(method: &str, path: &'a str) -> Option<(&'static Self, &'a str)> {
        let matching = OPERATIONS
            .iter()
            .filter_map(|operation| Some((operation.path, value_in(operation.path, path)?)));
        // Whatever the methods: a fixed segment wins over a placeholder.
        let (found, value) = matching.max_by_key(|(template, _)| template.find('{').unwrap_or(usize::MAX))?;
        let operation = OPERATIONS
            .iter()
            .find(|operation| operation.path == found && operation.method.as_str() == method)?;
        Some((operation, value))
    }

    /// The request that does it.
    ///
    /// # Errors
    /// [`ArgumentError`].
    pub fn call(&self, arguments: &Map<String, Value>) -> Result<Call, ArgumentError> {
        let known = |name: &String| {
            self.arguments.iter().any(|argument| argument.name == name)
                || (self.effect == Effect::Changes && (name == DRY_RUN || name == ORDER_ID))
        };
        if !arguments.keys().all(known) {
            return Err(ArgumentError::Unknown);
        }
        let mut path = self.path.to_owned();
        let mut query = form_urlencoded::Serializer::new(String::new());
        let mut body = Map::new();
        for argument in self.arguments {
            let given = arguments.get(argument.name).filter(|value| !value.is_null());
            if argument.is_in(self.path) {
                let text = match (given, argument.need) {
                    (Some(value), _) => plain(value).ok_or(ArgumentError::NotPlain(argument.name))?,
                    (None, Need::Default(text)) => text.to_owned(),
                    (None, Need::Required | Need::Optional) => return Err(ArgumentError::Missing(argument.name)),
                };
                path = path.replace(&argument.place(), &segment(&text));
            } else if let Some(value) = given {
                match self.method {
                    Method::Get => {
                        let text = plain(value).ok_or(ArgumentError::NotPlain(argument.name))?;
                        query.append_pair(argument.name, &text);
                    }
                    Method::Post => {
                        body.insert(argument.name.to_owned(), value.clone());
                    }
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
            let about = "Judge and count everything, and keep nothing.";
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
    fn place(&self) -> String {
        format!("{{{}}}", self.name)
    }

    /// Whether it stands in the path.
    pub fn is_in(&self, path: &str) -> bool {
        path.contains(&self.place())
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

/// What a path has in the place of the template's placeholder, one segment; `None` where the path is another one.
pub(crate) fn value_in<'a>(template: &str, path: &'a str) -> Option<&'a str> {
    let Some((before, rest)) = template.split_once('{') else {
        return (template == path).then_some("");
    };
    let (_, after) = rest.split_once('}')?;
    let value = path.strip_prefix(before)?.strip_suffix(after)?;
    (!value.contains('/')).then_some(value)
}

/// A value as it stands in a path or a query.
fn plain(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Bool(flag) => Some(flag.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// One segment of a path: what could end it, or lead to another endpoint, is escaped (RFC 3986, section 2.3).
fn segment(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'~') || (byte == b'.' && text.len() > 2) {
            escaped.push(char::from(byte));
        } else {
            // Writing to a `String` cannot fail.
            let _ = write!(escaped, "%{byte:02X}");
        }
    }
    escaped
}

#[cfg(test)]
mod tests;
