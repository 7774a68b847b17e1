//! Lists: what an operation answers, as a table with its filters, and what may be done with each entry or with all.

use serde_json::{Map, Value};

use super::fields;
use super::frame::{Desk, MENU, page};
use super::html::{Html, member, plain, readable, title, words};
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::operate::catalogue::{ArgumentType, Need, Operation, place};
use crate::ports::World;

/// Arguments of an order, each with the entry's member that it takes; behind an equals sign stands the word itself.
type Told = &'static [(&'static str, &'static str)];

/// What may be done with an entry of a list: the list, the order, what it is told, and the words.
const EACH: [(&str, &str, Told, &str); 13] = [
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
        // The very one that was seen: neither another family's nor a newer one.
        &[
            ("recipientHash", "recipientHash"),
            ("family", "family"),
            ("createdAt", "createdAt"),
        ],
        "Lift",
    ),
];

/// What may be done with all that match: the list, the order, what it is to be told beside the filter, and the words.
const ALL: [(&str, &str, &str, &str); 10] = [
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

/// How many of all that match one order takes, unless the person says otherwise: as many as it may. What remains is offered
/// when they are done.
pub(super) fn all_at_once(order: &str) -> Option<String> {
    let limit = Operation::named(order)?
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
    desk: &Desk<'_, W>,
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
        return page(200, &heading, Some(&address), Some(&desk.word), &html);
    }
    let answer = match operation.call(&arguments) {
        Ok(call) => desk.ask(&call).await,
        Err(_) => Response::problem(RefusalCode::QueryInvalid, "Fill in every field that is required."),
    };
    if answer.status >= 400 {
        let detail = answer.body.get("detail").and_then(Value::as_str).unwrap_or_default();
        html.raw("<p class=\"wrong\" role=\"alert\">")
            .text(detail)
            .raw("</p>\n");
        return page(answer.status, &heading, Some(&address), Some(&desk.word), &html);
    }
    write(&answer.body, operation.name, &mut html);
    if let Some(next) = answer.body.get("next").filter(|next| !next.is_null()) {
        html.raw("<p><a rel=\"next\" href=\"")
            .text(&address)
            .raw("?")
            .text(&query(&given, "after", &plain(next)));
        html.raw("\">The next ones</a></p>\n");
    }
    // A purge knows no cause: it would cancel more than this list shows.
    let is_more = |order: &str| order == "purge" && fields::field(&given, "cause").is_some();
    let all: Vec<_> = ALL
        .iter()
        .filter(|(list, order, ..)| *list == operation.name && !is_more(order))
        .collect();
    if !all.is_empty() {
        html.raw("<p class=\"act\">");
        for (_, order, told, text) in all {
            html.raw("<a class=\"button\" href=\"/dashboard/")
                .text(order)
                .raw("?")
                .text(&match all_at_once(order) {
                    Some(most) => query(&given, fields::LIMIT, &most),
                    None => query(&given, "", ""),
                })
                .raw(if told.is_empty() { "" } else { "&amp;" })
                .raw(told)
                .raw("\">");
            html.text(text).raw("</a> ");
        }
        html.raw("</p>\n");
    }
    page(200, &heading, Some(&address), Some(&desk.word), &html)
}

/// The query of this page with one value changed. The place in the list belongs to the page alone.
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
    // Whoever comes with a choice made wants to see what it found: on a phone the fields fill the screen.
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

/// An answer: its facts, and its list as a table.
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

/// A table that a phone shows as cards: each cell knows the name of its column.
pub(super) fn table(items: &[Value], list: &str, html: &mut Html) {
    let rows: Vec<&Map<String, Value>> = items.iter().filter_map(Value::as_object).collect();
    if rows.is_empty() {
        html.raw("<p class=\"card empty\">There is nothing here.</p>\n");
        return;
    }
    let mut columns: Vec<&str> = Vec::new();
    for row in &rows {
        for (name, value) in *row {
            // A column in which no row says anything is none.
            if !value.is_null() && !columns.contains(&name.as_str()) {
                columns.push(name);
            }
        }
    }
    columns.sort_by_key(|column| place(column));
    // What went out or ended otherwise cannot be called off.
    let is_over = |row: &&Map<String, Value>| row.get("settledAt").is_some_and(|at| !at.is_null());
    let are_over = rows.iter().all(is_over);
    let offered = |order: &str| order != "cancel" || !are_over;
    let actions: Vec<_> = EACH
        .iter()
        .filter(|(of, order, ..)| *of == list && offered(order))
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
            for (_, order, told, text) in &actions {
                let mut query = form_urlencoded::Serializer::new(String::new());
                for (argument, member) in *told {
                    // As it stands in the answer: a time that was made readable is no time.
                    let value = match (member.strip_prefix('='), row.get(*member)) {
                        (Some(word), _) => word.to_owned(),
                        (None, Some(Value::String(text))) => text.clone(),
                        (None, other) => other.map(plain).unwrap_or_default(),
                    };
                    query.append_pair(argument, &value);
                }
                let query = query.finish();
                html.link(&format!("/dashboard/{order}?{query}"), text).raw(" ");
            }
            html.raw("</span></td>");
        }
        html.raw("</tr>\n");
    }
    html.raw("</tbody>\n</table></div>\n");
}
