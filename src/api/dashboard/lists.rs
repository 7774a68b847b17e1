//! Shows an operation's answer as a table, with its filters and the actions on each entry or on all.

use serde_json::{Map, Value};

use super::fields;
use super::frame::{MENU, PageContext, page};
use super::html::{Html, member, plain, readable, title, words};
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::operate::catalogue::{ArgumentType, Need, Operation, place};
use crate::ports::World;

/// Pairs of an operation's argument and the entry's member that fills it. After a leading `=` stands a literal value instead.
type Prefill = &'static [(&'static str, &'static str)];

/// The actions on one entry: the list, the operation, its arguments, and the label.
const EACH: [(&str, &str, Prefill, &str); 14] = [
    (
        "undelivered_events",
        "retry_events",
        &[("event", "event")],
        "Send again",
    ),
    ("mails", "cancel", &[("id", "id")], "Cancel"),
    ("reconciliation", "differences", &[("day", "day")], "What differs"),
    (
        "reconciliation",
        "accept_missing",
        &[("day", "day")],
        "Accept what is missing",
    ),
    ("dead_letters", "retry_dead", &[("ids", "id")], "Retry"),
    ("dead_letters", "cancel", &[("id", "id")], "Cancel"),
    ("unknown", "look_up", &[("id", "id")], "Look up"),
    (
        "unknown",
        "resolve",
        &[("id", "id"), ("verdict", "=sent")],
        "It was sent",
    ),
    (
        "unknown",
        "resolve",
        &[("id", "id"), ("verdict", "=not_sent")],
        "It was not sent",
    ),
    (
        "unknown",
        "resolve",
        &[("id", "id"), ("verdict", "=send_again")],
        "Send it again",
    ),
    ("parking", "replay_parked", &[("hash", "hash")], "Replay"),
    ("parking", "discard_parked", &[("hash", "hash")], "Discard"),
    ("pauses", "lift_pause", &[("scope", "scope")], "Lift"),
    (
        "suppressions",
        "lift_suppression",
        // These select exactly the suppression that was shown, not another family's or a newer one.
        &[
            ("recipientHash", "recipientHash"),
            ("family", "family"),
            ("createdAt", "createdAt"),
        ],
        "Lift",
    ),
];

/// The actions on all matching entries: the list, the operation, a query to add to the filter, and the label.
const ALL: [(&str, &str, &str, &str); 11] = [
    ("undelivered_events", "retry_events", "", "Send all again"),
    ("mails", "try_now", "", "Try now what waits for its next try"),
    ("mails", "purge", "scope=pending", "Cancel many that wait"),
    ("mails", "recipient", "", "Look for a person's mails"),
    ("dead_letters", "retry_dead", "", "Retry all that match"),
    ("dead_letters", "purge", "scope=dead", "Cancel all that match"),
    ("parking", "discard_many", "", "Discard all of a kind"),
    ("pauses", "pause", "", "Pause something"),
    ("suppressions", "suppress", "", "Suppress somebody"),
    ("suppressions", "recipient", "", "Look somebody up"),
    ("suppressions", "forget", "", "Remove somebody's data"),
];

/// Returns the operation's highest `limit`, which is the default of an action on all entries. The dashboard offers the remaining
/// entries afterwards.
pub(super) fn all_at_once(action: &str) -> Option<String> {
    let limit = Operation::named(action)?
        .arguments
        .iter()
        .find(|argument| argument.name == fields::LIMIT)?;
    match limit.kind {
        ArgumentType::Number(_, most) => Some(most.to_string()),
        ArgumentType::Text
        | ArgumentType::Time
        | ArgumentType::Flag
        | ArgumentType::Word(_)
        | ArgumentType::Texts(_) => None,
    }
}

/// Shows a list.
pub(super) async fn show<W: World>(
    context: &PageContext<'_, W>,
    operation: &'static Operation,
    request: &Request<'_>,
) -> Response {
    let given: Vec<(String, String)> = form_urlencoded::parse(request.query.unwrap_or_default().as_bytes())
        .into_owned()
        .collect();
    let address = format!("/dashboard/{}", operation.name);
    let named = MENU.iter().find(|(other, _)| *other == address);
    let heading = named.map_or_else(|| title(operation.name), |(_, name)| (*name).to_owned());
    let mut html = Html::default();
    html.raw("<p>").text(operation.about).raw("</p>\n");
    let arguments = fields::arguments(operation, &given);
    let needs = operation
        .arguments
        .iter()
        .any(|argument| argument.need == Need::Required);
    filters(operation, &given, &mut html);
    if needs && arguments.is_empty() {
        return page(200, &heading, Some(&address), Some(&context.csrf_token), &html);
    }
    let answer = match operation.call(&arguments) {
        Ok(call) => context.ask(&call).await,
        Err(_) => Response::problem(RefusalCode::QueryInvalid, "Fill in every field that is required."),
    };
    if answer.status >= 400 {
        let detail = answer.body.get("detail").and_then(Value::as_str).unwrap_or_default();
        html.raw("<p class=\"wrong\" role=\"alert\">")
            .text(detail)
            .raw("</p>\n");
        return page(
            answer.status,
            &heading,
            Some(&address),
            Some(&context.csrf_token),
            &html,
        );
    }
    write(&answer.body, operation.name, &mut html);
    if let Some(next) = answer.body.get("next").filter(|next| !next.is_null()) {
        html.raw("<p><a rel=\"next\" href=\"")
            .text(&address)
            .raw("?")
            .text(&query(&given, "after", &plain(next)));
        html.raw("\">The next ones</a></p>\n");
    }
    // A purge cannot filter by cause, so it would cancel more than this list shows.
    let is_more = |action: &str| action == "purge" && fields::field(&given, "cause").is_some();
    let all: Vec<_> = ALL
        .iter()
        .filter(|(list, action, ..)| *list == operation.name && !is_more(action))
        .collect();
    if !all.is_empty() {
        html.raw("<p class=\"act\">");
        for (_, action, prefill, text) in all {
            html.raw("<a class=\"button\" href=\"/dashboard/")
                .text(action)
                .raw("?")
                .text(&match all_at_once(action) {
                    Some(most) => query(&given, fields::LIMIT, &most),
                    None => query(&given, "", ""),
                })
                .raw(if prefill.is_empty() { "" } else { "&amp;" })
                .raw(prefill)
                .raw("\">");
            html.text(text).raw("</a> ");
        }
        html.raw("</p>\n");
    }
    page(200, &heading, Some(&address), Some(&context.csrf_token), &html)
}

/// Returns this page's query with one value changed. The cursor `after` is not carried over.
fn query(given: &[(String, String)], name: &str, value: &str) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    for (other, value) in given {
        if other != name && other != "after" && !value.is_empty() {
            query.append_pair(other, value);
        }
    }
    if !name.is_empty() {
        query.append_pair(name, value);
    }
    query.finish()
}

fn filters(operation: &'static Operation, given: &[(String, String)], html: &mut Html) {
    let shown = |name: &str| !["after", "limit", "queue"].contains(&name);
    let arguments: Vec<_> = operation
        .arguments
        .iter()
        .filter(|argument| shown(argument.name))
        .collect();
    if arguments.is_empty() {
        return;
    }
    // The filters are folded once one is set, because on a phone they would push the results off the screen.
    let chosen: Vec<String> = arguments
        .iter()
        .filter_map(|argument| Some((argument.name, fields::field(given, argument.name)?)))
        .map(|(name, value)| format!("{} {}", words(name), readable(value)))
        .collect();
    if chosen.is_empty() {
        html.raw("<details open><summary>Choose</summary>\n");
    } else {
        html.raw("<details><summary>Chosen: ")
            .text(&chosen.join(", "))
            .raw("</summary>\n");
    }
    html.raw("<form class=\"filters\" action=\"/dashboard/")
        .text(operation.name)
        .raw("\">\n");
    for argument in arguments {
        fields::input(argument, fields::field(given, argument.name), html);
    }
    html.raw("<button>Show</button>\n</form>\n</details>\n");
}

/// Writes an answer: its single values as a description list, and its lists as tables.
pub(super) fn write(body: &Value, list: &str, html: &mut Html) {
    let none = Map::new();
    let members = body.as_object().unwrap_or(&none);
    let facts = members.iter().filter(|(name, value)| {
        !["items", "next", "dryRun"].contains(&name.as_str()) && !value.is_null() && !is_list(value)
    });
    let mut open = false;
    for (name, value) in facts {
        if !open {
            html.raw("<dl class=\"card\">\n");
            open = true;
        }
        html.raw("<div><dt>")
            .text(&title(name))
            .raw("</dt><dd>")
            .text(&member(name, value))
            .raw("</dd></div>\n");
    }
    if open {
        html.raw("</dl>\n");
    }
    for (name, value) in members.iter().filter(|(_, value)| is_list(value) || value.is_array()) {
        let items = value.as_array().map(Vec::as_slice).unwrap_or_default();
        if name != "items" && !is_list(value) {
            continue;
        }
        if name != "items" {
            html.raw("<h2>").text(&title(name)).raw("</h2>\n");
        }
        table(items, list, html);
    }
}

fn is_list(value: &Value) -> bool {
    value
        .as_array()
        .and_then(|items| items.first())
        .is_some_and(Value::is_object)
}

/// Writes a table. Each cell carries its column's name, so that a phone can show the rows as cards.
pub(super) fn table(items: &[Value], list: &str, html: &mut Html) {
    let rows: Vec<&Map<String, Value>> = items.iter().filter_map(Value::as_object).collect();
    if rows.is_empty() {
        html.raw("<p class=\"card empty\">There is nothing here.</p>\n");
        return;
    }
    let mut columns: Vec<&str> = Vec::new();
    for row in &rows {
        for (name, value) in *row {
            // A column that is null in every row is left out.
            if !value.is_null() && !columns.contains(&name.as_str()) {
                columns.push(name);
            }
        }
    }
    columns.sort_by_key(|column| place(column));
    // A settled mail cannot be canceled.
    let is_over = |row: &&Map<String, Value>| row.get("settledAt").is_some_and(|at| !at.is_null());
    let are_over = rows.iter().all(is_over);
    let offered = |action: &str| action != "cancel" || !are_over;
    let actions: Vec<_> = EACH
        .iter()
        .filter(|(of, action, ..)| *of == list && offered(action))
        .collect();
    html.raw("<div class=\"scroll\"><table>\n<thead><tr>");
    for column in &columns {
        html.raw("<th scope=\"col\">").text(&title(column)).raw("</th>");
    }
    html.raw(if actions.is_empty() {
        ""
    } else {
        "<th scope=\"col\" class=\"acts\">What to do</th>"
    });
    html.raw("</tr></thead>\n<tbody>\n");
    for row in rows {
        html.raw("<tr>");
        for column in &columns {
            html.raw("<td data-name=\"").text(&title(column)).raw("\">");
            let text = row.get(*column).map_or_else(String::new, |value| member(column, value));
            if *column == "id" || (*column == "subject" && text.contains('_') && text.len() < 40) {
                html.link(&format!("/dashboard/mail/{text}"), &text);
            } else {
                html.text(&if *column == "family" { text } else { readable(&text) });
            }
            html.raw("</td>");
        }
        if !actions.is_empty() {
            html.raw("<td data-name=\"What to do\" class=\"acts\"><span>");
            for (_, action, prefill, text) in &actions {
                let mut query = form_urlencoded::Serializer::new(String::new());
                for (argument, member) in *prefill {
                    // The raw value is used, because the operation cannot parse a time that was formatted for reading.
                    let value = match (member.strip_prefix('='), row.get(*member)) {
                        (Some(word), _) => word.to_owned(),
                        (None, Some(Value::String(text))) => text.clone(),
                        (None, other) => other.map(plain).unwrap_or_default(),
                    };
                    query.append_pair(argument, &value);
                }
                let query = query.finish();
                html.link(&format!("/dashboard/{action}?{query}"), text).raw(" ");
            }
            html.raw("</span></td>");
        }
        html.raw("</tr>\n");
    }
    html.raw("</tbody>\n</table></div>\n");
}
