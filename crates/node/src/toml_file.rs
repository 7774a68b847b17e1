//! Reads and edits wrangler.toml for the Node.js tools. Wrangler could read it too, but loading it takes a second, and
//! its editor drops comments.
//!
//! A `path` lists the keys that lead to a value, with a position for a member of an array, such as
//! `["queues", "consumers", "0", "queue"]`. Every function fails if the text is not valid TOML.

use toml_edit::{DocumentMut, Item, Value};
use wasm_bindgen::prelude::wasm_bindgen;

const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Converts TOML to JSON.
#[wasm_bindgen(js_name = tomlToJson)]
pub fn to_json(text: &str) -> Result<String, String> {
    let value: serde_json::Value = toml::from_str(text).map_err(|error| error.to_string())?;
    Ok(value.to_string())
}

/// Returns the comment that follows a value on its line, with its `#`. It is empty if there is none, or no such value.
#[wasm_bindgen(js_name = tomlComment)]
pub fn comment(text: &str, path: Vec<String>) -> Result<String, String> {
    let mut document = parse(text)?;
    let suffix = find(&mut document, &path).and_then(|item| item.as_value()?.decor().suffix()?.as_str());
    Ok(suffix.unwrap_or_default().trim().to_owned())
}

/// Returns the text with `value`, which is written in TOML, at `path`. A `comment` replaces the one on the value's
/// line, and an empty one removes it.
///
/// Returns nothing if there is no such table, or if it is an inline table and so has no room for the comment.
#[wasm_bindgen(js_name = tomlSet)]
pub fn set(text: &str, path: Vec<String>, value: &str, comment: Option<String>) -> Result<Option<String>, String> {
    let mut document = parse(text)?;
    let value = value.parse::<Value>().map_err(|error| error.to_string())?;
    Ok(put(&mut document, &path, value, comment).map(|()| print(&document, text)))
}

/// Returns the text without the value or the table at `path`.
#[wasm_bindgen(js_name = tomlRemove)]
pub fn remove(text: &str, path: Vec<String>) -> Result<String, String> {
    let mut document = parse(text)?;
    if let Some((key, parents)) = path.split_last()
        && let Some(table) = find(&mut document, parents).and_then(Item::as_table_like_mut)
    {
        table.remove(key);
    }
    Ok(print(&document, text))
}

fn put(document: &mut DocumentMut, path: &[String], mut value: Value, comment: Option<String>) -> Option<()> {
    let (key, parents) = path.split_last()?;
    let parent = find(document, parents).filter(|parent| comment.is_none() || parent.is_table())?;
    // Unlike `insert`, this keeps the comments above the key.
    let item = parent.as_table_like_mut()?.entry(key).or_insert(Item::None);
    if let Some(former) = item.as_value() {
        *value.decor_mut() = former.decor().clone();
    }
    if let Some(comment) = comment {
        value.decor_mut().set_suffix(format!(" {comment}").trim_end());
    }
    *item = Item::Value(value);
    Some(())
}

fn find<'a>(document: &'a mut DocumentMut, path: &[String]) -> Option<&'a mut Item> {
    path.iter().try_fold(document.as_item_mut(), |item, key| {
        if item.is_table_like() {
            item.as_table_like_mut()?.get_mut(key)
        } else {
            item.get_mut(key.parse::<usize>().ok()?)
        }
    })
}

fn parse(text: &str) -> Result<DocumentMut, String> {
    // A string of several lines would keep its CRLF, which `print` would then double.
    let text = text.replace("\r\n", "\n");
    text.parse::<DocumentMut>().map_err(|error| error.to_string())
}

/// Prints the document with the line ends and the byte order mark of `original`, which `toml_edit` does not keep.
fn print(document: &DocumentMut, original: &str) -> String {
    let line_end = if original.contains("\r\n") { "\r\n" } else { "\n" };
    let has_mark = original.starts_with(BYTE_ORDER_MARK);
    let mark = if has_mark { BYTE_ORDER_MARK } else { "" };
    format!("{mark}{}", document.to_string().replace('\n', line_end))
}
