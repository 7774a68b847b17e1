//! The fields of the dashboard's forms and filters: reads them from a request, and writes them as HTML.

use serde_json::{Map, Value};

use super::html::{Html, title, words};
use crate::http::message::Request;
use crate::operate::catalogue::{Argument, ArgumentType, Need, Operation};

/// The argument that limits how many rows an operation takes.
pub(super) const LIMIT: &str = "limit";
/// Bytes of a form: a hundred ids fit several times.
const FORM_BYTES_MAX: usize = 64 * 1024;

/// Parses a posted form. A body that is too long yields no fields.
pub(super) fn read(request: &Request<'_>) -> Vec<(String, String)> {
    let body = request
        .body
        .filter(|body| body.len() <= FORM_BYTES_MAX)
        .unwrap_or_default();
    form_urlencoded::parse(body).into_owned().collect()
}

/// Returns the field of this name, unless it is empty.
pub(super) fn field<'a>(fields: &'a [(String, String)], name: &str) -> Option<&'a str> {
    let found = fields.iter().find(|(other, value)| other == name && !value.is_empty());
    found.map(|(_, value)| value.as_str())
}

/// Converts the filled fields to the operation's arguments.
pub(super) fn arguments(operation: &Operation, fields: &[(String, String)]) -> Map<String, Value> {
    let mut arguments = Map::new();
    for argument in operation.arguments {
        let Some(text) = field(fields, argument.name) else {
            continue;
        };
        let value = match argument.kind {
            ArgumentType::Text | ArgumentType::Time | ArgumentType::Word(_) => Value::from(text.trim()),
            // Text that is no number is passed on, and the operation refuses it.
            ArgumentType::Number(_, _) => text
                .trim()
                .parse::<i64>()
                .map_or_else(|_| Value::from(text), Value::from),
            ArgumentType::Flag => Value::from(true),
            ArgumentType::Texts(_) => text
                .split([',', ' ', '\n', '\r'])
                .filter(|text| !text.is_empty())
                .map(Value::from)
                .collect(),
        };
        arguments.insert(argument.name.to_owned(), value);
    }
    arguments
}

/// Writes one field with its label.
pub(super) fn input(argument: &Argument, given: Option<&str>, html: &mut Html) {
    let value = given.unwrap_or(match argument.need {
        Need::Default(text) => text,
        Need::Required | Need::Optional => "",
    });
    let required = if argument.need == Need::Required {
        " required"
    } else {
        ""
    };
    html.raw("<p class=\"field\"><label for=\"f-")
        .text(argument.name)
        .raw("\">");
    html.text(&title(argument.name)).raw("</label>\n");
    match argument.kind {
        ArgumentType::Word(choices) => {
            html.raw("<select id=\"f-")
                .text(argument.name)
                .raw("\" name=\"")
                .text(argument.name)
                .raw("\"")
                .raw(required);
            html.raw(">\n");
            // A required choice has no preselected option.
            html.raw(match argument.need {
                Need::Required => "<option value=\"\">choose</option>\n",
                Need::Optional => "<option value=\"\">any</option>\n",
                Need::Default(_) => "",
            });
            for choice in choices {
                html.raw("<option");
                if *choice == value {
                    html.raw(" selected");
                }
                html.raw(" value=\"")
                    .text(choice)
                    .raw("\">")
                    .text(&words(choice))
                    .raw("</option>\n");
            }
            html.raw("</select>\n");
        }
        ArgumentType::Flag => {
            html.raw("<input type=\"checkbox\" id=\"f-")
                .text(argument.name)
                .raw("\" name=\"")
                .text(argument.name);
            html.raw("\" value=\"true\"")
                .raw(if value.is_empty() { "" } else { " checked" })
                .raw(">\n");
        }
        ArgumentType::Text | ArgumentType::Time | ArgumentType::Number(_, _) | ArgumentType::Texts(_) => {
            html.raw("<input id=\"f-")
                .text(argument.name)
                .raw("\" name=\"")
                .text(argument.name)
                .raw("\" value=\"")
                .text(value);
            html.raw("\" autocomplete=\"off\"").raw(required);
            html.raw(match argument.kind {
                ArgumentType::Number(_, _) => " inputmode=\"numeric\"",
                ArgumentType::Time => " placeholder=\"2026-01-31T09:00:00Z\"",
                ArgumentType::Text | ArgumentType::Texts(_) | ArgumentType::Flag | ArgumentType::Word(_) => "",
            });
            html.raw(">\n");
        }
    }
    html.raw("<span class=\"soft\">")
        .text(argument.about)
        .raw("</span></p>\n");
}
