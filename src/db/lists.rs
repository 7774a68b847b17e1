//! Packs rows with large texts, such as mails' contents, into few SQL statements without exceeding the size limit of an
//! argument. When the database is a Durable Object, that limit is 2 MB.
//!
//! Rows travel together in a *list*, a JSON array that one statement inserts. A text that is too long for a list
//! travels beside it as the argument `:long_text`, which may exceed the limit because it is stored in parts.

use libsql::Value;
use serde::Serialize;

use crate::ports::database::{Argument as _, Statement};

/// The most bytes in one list.
pub const LIST_BYTES_MAX: usize = 1_800_000;

/// The longest text that travels inside a list, in bytes. There it is escaped once more, and may become twice as long.
const LISTED_TEXT_BYTES_MAX: usize = 512 * 1024;

/// The parameter names for a [`List`] of mails' contents. They tell the Durable Object to compress the texts, so it
/// must have the same: see `crates/worker/src/object/protocol.ts`.
pub(super) const CONTENT_PARAMETERS: &[&str; 2] = &["letters", "long_text"];

/// The arguments of one statement, which reads an item's text as `coalesce(value ->> 'text', :long_text)`.
pub(super) struct List {
    /// A JSON array of objects.
    pub(super) items: Value,
    /// The text of the last item, if it is too long for the array.
    pub(super) long_text: Option<String>,
}

impl List {
    /// Makes the items and the long text the statement's only arguments, under these names. With one name, the long
    /// text is left out.
    pub(super) fn bind(self, statement: Statement, names: &'static [&'static str]) -> Statement {
        let mut args = vec![self.items, self.long_text.to_value()];
        args.truncate(names.len());
        Statement {
            names,
            args,
            ..statement
        }
    }
}

#[derive(Serialize)]
struct Item<'a, T> {
    #[serde(flatten)]
    members: T,
    text: Option<&'a str>,
}

/// Packs rows, each given as (other columns, text), into lists, in order. The caller runs one statement for each list.
///
/// A list ends when it is full, or after a long text, because a statement has only one `:long_text`. For example, the
/// texts `a`, `LONG` and `b` give one list of `a` and null with `LONG` beside it, and a second list of `b`.
pub(super) fn lists<'a, T: Serialize>(items: impl IntoIterator<Item = (T, &'a str)>) -> Vec<List> {
    let mut lists = Vec::new();
    let mut list = String::new();
    for (members, text) in items {
        let listed = (text.len() <= LISTED_TEXT_BYTES_MAX).then_some(text);
        // Structs of strings and numbers always serialize.
        let item = serde_json::to_string(&Item { members, text: listed }).unwrap_or_default();
        if !list.is_empty() && list.len() + item.len() > LIST_BYTES_MAX {
            lists.push(finish_list(&mut list, None));
        }
        list.push(if list.is_empty() { '[' } else { ',' });
        list.push_str(&item);
        if listed.is_none() {
            lists.push(finish_list(&mut list, Some(text)));
        }
    }
    if !list.is_empty() {
        lists.push(finish_list(&mut list, None));
    }
    lists
}

/// Ends the JSON array in `list` and returns it, leaving `list` empty for the next one.
fn finish_list(list: &mut String, long_text: Option<&str>) -> List {
    list.push(']');
    List {
        items: Value::Text(core::mem::take(list)),
        long_text: long_text.map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// The texts of each list, as its statement reads them.
    fn read(texts: &[&str]) -> Vec<Vec<String>> {
        let of_list = |list: List| {
            let Value::Text(items) = list.items else {
                panic!("no text")
            };
            // The limit does not count the last comma and the closing bracket.
            assert!(items.len() <= LIST_BYTES_MAX + 2);
            let items: Vec<serde_json::Value> = serde_json::from_str(&items).unwrap();
            let text =
                |item: &serde_json::Value| item["text"].as_str().or(list.long_text.as_deref()).unwrap().to_owned();
            items.iter().map(text).collect()
        };
        lists(texts.iter().map(|text| (json!({ "id": 1 }), *text)))
            .into_iter()
            .map(of_list)
            .collect()
    }

    #[test]
    fn no_texts_give_no_list_and_short_texts_share_one() {
        assert!(read(&[]).is_empty());
        assert_eq!(read(&["a", "b\""]), [["a", "b\""]]);
    }

    #[test]
    fn no_list_is_too_long_and_no_text_is_lost() {
        // A quotation mark doubles in length when it is escaped, so two `listed` texts do not fit into one list.
        let (listed, long) = ("\"".repeat(LISTED_TEXT_BYTES_MAX), "\"".repeat(4_500_000));
        let texts = ["a", &listed, &listed, &long, &long, "b"];
        let lists = read(&texts);
        // A `long` text ends its list, so the lists are: a + listed, listed + long, long, b.
        assert_eq!(lists.iter().map(Vec::len).collect::<Vec<_>>(), [2, 2, 1, 1]);
        assert!(lists.concat() == texts);
    }
}
