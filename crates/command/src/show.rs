//! Answers for people: lists as tables, everything else as names and values.

use serde_json::{Map, Value};

use super::layout::{self, Fact};
use sealpost::operate::catalogue::{names_entry, place};

/// An answer's main list, which is printed without a heading.
const ITEMS: &str = "items";

/// An object, split into single values and lists.
#[derive(Default)]
struct Object<'a> {
    facts: Vec<Fact>,
    /// Its lists of objects.
    lists: Vec<(String, &'a [Value])>,
}

/// Formats an answer, without a final line break. Without a width, lines may have any length.
pub(super) fn text(body: &Value, width: Option<usize>) -> String {
    let Value::Object(members) = body else {
        return plain(body);
    };
    let object = Object::of(members);
    let mut parts = Vec::new();
    if !object.facts.is_empty() {
        parts.push(layout::facts(&object.facts, width));
    }
    for (name, items) in &object.lists {
        let heading = if name == ITEMS {
            String::new()
        } else {
            format!("{name}:\n")
        };
        list(&heading, items, width, &mut parts);
    }
    // Empty lists are reported as "nothing" if the answer has only identifying members besides.
    let only_names = object.facts.iter().all(|(name, _)| names_entry(name));
    let has_empty = members
        .values()
        .any(|value| value.as_array().is_some_and(Vec::is_empty));
    if object.lists.is_empty() && only_names && has_empty {
        parts.push("nothing".to_owned());
    }
    parts.join("\n\n")
}

/// A list below its heading, and then the lists that its entries have.
fn list(heading: &str, items: &[Value], width: Option<usize>, parts: &mut Vec<String>) {
    let objects: Vec<Object<'_>> = items.iter().filter_map(Value::as_object).map(Object::of).collect();
    let (facts, lists): (Vec<_>, Vec<_>) = objects.into_iter().map(|object| (object.facts, object.lists)).unzip();
    parts.push(format!("{heading}{}", layout::entries(&facts, width)));
    for (facts, lists) in facts.iter().zip(lists) {
        let owner = facts
            .first()
            .map(|(_, value)| format!(" of {value}"))
            .unwrap_or_default();
        for (name, items) in lists {
            list(&format!("{name}{owner}:\n"), items, width, parts);
        }
    }
}

impl<'a> Object<'a> {
    fn of(members: &'a Map<String, Value>) -> Self {
        let mut object = Self::default();
        for (name, value) in members {
            object.take(name.clone(), value);
        }
        object
            .facts
            .sort_by(|(one, _), (other, _)| place(one).cmp(&place(other)));
        object
    }

    fn take(&mut self, name: String, value: &'a Value) {
        match value {
            Value::Object(members) => {
                for (member, value) in members {
                    self.take(format!("{name}.{member}"), value);
                }
            }
            Value::Array(items) if !items.is_empty() && items.iter().all(Value::is_object) => {
                self.lists.push((name, items));
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
                let text = plain(value);
                // Empty values get no line or column.
                if !text.is_empty() {
                    self.facts.push((name, text));
                }
            }
        }
    }
}

fn plain(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        // A note may hold control characters that would move the terminal's cursor.
        Value::String(text) => text.replace(|c: char| c.is_control() && c != '\n', "\u{fffd}"),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join(", "),
        Value::Bool(_) | Value::Number(_) | Value::Object(_) => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn lists_are_tables_without_empty_columns() {
        let body = json!({ "items": [
            { "id": "ntc_1", "seq": 1, "lastError": null },
            { "id": "ntc_2", "seq": 20, "lastError": null },
        ], "next": null });
        assert_eq!(text(&body, None), " id     seq\n ntc_1  1\n ntc_2  20");
        assert_eq!(text(&json!({ "items": [], "next": null }), None), "nothing");
    }

    #[test]
    fn facts_are_names_and_values() {
        let body = json!({ "ready": 3, "dead": { "pipeline": 1, "recipient": 0 }, "pendingAgeMs": null });
        assert_eq!(
            text(&body, None),
            " dead.pipeline   1\n dead.recipient  0\n ready           3"
        );
    }

    #[test]
    fn what_names_an_entry_comes_first() {
        let entry = json!({ "action": "pause_set", "chain": "15", "seq": 1 });
        assert_eq!(text(&entry, None), " seq     1\n action  pause_set\n chain   15");
        let shown = text(&json!({ "items": [entry] }), None);
        assert_eq!(shown, " seq  action     chain\n 1    pause_set  15");
    }

    #[test]
    fn every_list_of_things_is_a_table_below_its_name() {
        let body = json!({
            "day": "2026-12-16",
            "missing": [{ "firstSeq": 3, "lastSeq": 4 }],
            "notHeardOf": [],
            "owed": [{ "id": "ntc_1" }],
        });
        assert_eq!(
            text(&body, None),
            " day  2026-12-16\n\nmissing:\n firstSeq  lastSeq\n 3         4\n\nowed:\n id\n ntc_1"
        );
        let nothing = json!({ "day": "2026-12-16", "missing": [], "owed": [] });
        assert_eq!(text(&nothing, None), " day  2026-12-16\n\nnothing");
        // An empty list gets no line beside other values.
        assert_eq!(text(&json!({ "may": [], "status": "sent" }), None), " status  sent");
    }

    #[test]
    fn the_lists_of_entries_follow_with_the_name_of_their_entry() {
        let body = json!({ "items": [{ "families": [{ "name": "notice" }], "name": "outbox" }, { "name": "dead" }] });
        assert_eq!(
            text(&body, None),
            " name\n outbox\n dead\n\nfamilies of outbox:\n name\n notice"
        );
    }
}
