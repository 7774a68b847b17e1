//! Lays out the fields of a response for the terminal, as a table or as `label  value` lines. Only prose is wrapped, so
//! that ids and hashes can be copied in one piece.

use comfy_table::presets::NOTHING;
use comfy_table::{ContentArrangement, Table};
use textwrap::{Options, WordSplitter, WrapAlgorithm};

use super::show::printable;
use sealpost::operate::catalogue::{self, sort_key};

/// A name and its value as text.
pub(super) type Field = (String, String);

/// The member that holds prose, which may be wrapped.
const PROSE_FIELD: &str = "text";
/// The narrowest width to which prose is wrapped.
const SENTENCE_COLUMNS_MIN: usize = 20;
/// The spaces on a `label  value` line: one before the label, and two after it.
const LABEL_PADDING: usize = 3;

/// Formats entries as a table if it fits the terminal's `width`, and otherwise as a block of lines for each entry.
pub(super) fn entries(entries: &[Vec<Field>], width: Option<usize>) -> String {
    let mut names: Vec<&str> = entries.iter().flatten().map(|(name, _)| name.as_str()).collect();
    names.sort_unstable_by_key(|name| sort_key(name));
    names.dedup();
    let row = |fields: &Vec<Field>| {
        let value = |wanted: &&str| fields.iter().find(|(name, _)| name == wanted);
        Vec::from_iter(
            names
                .iter()
                .map(|name| value(name).map(|(_, value)| value.clone()).unwrap_or_default()),
        )
    };
    let headings = Vec::from_iter(names.iter().map(|name| label(name)));
    if let Some(table) = columns(&headings, &Vec::from_iter(entries.iter().map(row)), width) {
        return table;
    }
    let label_width = longest_label(entries.iter().flatten());
    let blocks: Vec<String> = entries.iter().map(|fields| block(fields, label_width, width)).collect();
    blocks.join("\n\n")
}

/// Formats fields as aligned `label  value` lines.
pub(super) fn fields(fields: &[Field], width: Option<usize>) -> String {
    block(fields, longest_label(fields.iter()), width)
}

/// The same for labels that are ready.
pub(super) fn labelled(values: &[(&str, String)]) -> String {
    let label_width = values
        .iter()
        .map(|(label, _)| label.chars().count())
        .max()
        .unwrap_or_default();
    lines(
        values
            .iter()
            .map(|(label, value)| format!(" {label:<label_width$}  {value}")),
    )
}

/// The display label for a JSON field. A nested name such as `dead.pipeline` becomes `Dead: Pipeline`.
pub(super) fn label(name: &str) -> String {
    let labels: Vec<String> = name.split('.').map(catalogue::label).collect();
    printable(&labels.join(": "))
}

/// Formats rows as a table without its empty columns; `None` if it is wider than the terminal.
pub(super) fn columns(headings: &[impl AsRef<str>], rows: &[Vec<String>], width: Option<usize>) -> Option<String> {
    let has_cells = |index: &usize| {
        rows.iter()
            .filter_map(|row| row.get(*index))
            .any(|cell| !cell.is_empty())
    };
    let used = Vec::from_iter((0..headings.len()).filter(has_cells));
    if used.is_empty() {
        return Some(String::new());
    }
    let mut table = Table::new();
    table
        .load_style(NOTHING)
        .set_content_arrangement(ContentArrangement::Disabled)
        .set_header(used.iter().filter_map(|index| headings.get(*index)).map(AsRef::as_ref));
    for row in rows {
        table.add_row(used.iter().filter_map(|index| row.get(*index)));
    }
    // Each column has a space on both sides, of which the last is not printed.
    let columns = table.column_max_content_widths().into_iter();
    let needed = columns.map(|column| usize::from(column) + 2).sum::<usize>();
    width
        .is_none_or(|width| needed <= width + 1)
        .then(|| lines(table.lines()))
}

/// Formats one line for each field.
fn block(fields: &[Field], label_width: usize, width: Option<usize>) -> String {
    let next_line = format!("\n{}", " ".repeat(label_width + LABEL_PADDING));
    let text_width = width.map(|width| width.saturating_sub(label_width + LABEL_PADDING));
    lines(fields.iter().map(|(name, value)| {
        let value = match text_width {
            Some(text_width) if name == PROSE_FIELD => wrapped(value, text_width.max(SENTENCE_COLUMNS_MIN)),
            _ => value.clone(),
        };
        format!(" {:<label_width$}  {}", label(name), value.replace('\n', &next_line))
    }))
}

fn longest_label<'a>(fields: impl Iterator<Item = &'a Field>) -> usize {
    fields
        .map(|(name, _)| label(name).chars().count())
        .max()
        .unwrap_or_default()
}

/// Joins lines without their trailing spaces.
fn lines(lines: impl Iterator<Item = String>) -> String {
    let trimmed: Vec<String> = lines.map(|line| line.trim_end().to_owned()).collect();
    trimmed.join("\n")
}

/// Wraps a sentence between its words. An id or a flag stays in one piece, even if it is too long or has a hyphen.
pub(super) fn wrapped(sentence: &str, text_width: usize) -> String {
    let options = Options::new(text_width)
        .break_words(false)
        .word_splitter(WordSplitter::NoHyphenation)
        .wrap_algorithm(WrapAlgorithm::FirstFit);
    textwrap::fill(&Vec::from_iter(sentence.split_whitespace()).join(" "), options)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn field(name: &str, value: &str) -> Field {
        (name.to_owned(), value.to_owned())
    }

    #[test]
    fn a_table_that_does_not_fit_is_a_block_for_each_entry() {
        let rows = [
            vec![field("id", "ntc_1"), field("lastError", "none")],
            vec![field("id", "ntc_2")],
        ];
        let table = " ID     Last error\n ntc_1  none\n ntc_2";
        assert_eq!(entries(&rows, None), table);
        // The table's longest line has 18 characters.
        assert_eq!(entries(&rows, Some(18)), table);
        let blocks = " ID          ntc_1\n Last error  none\n\n ID          ntc_2";
        assert_eq!(entries(&rows, Some(17)), blocks);
    }

    #[test]
    fn columns_keep_their_places_where_the_first_entry_lacks_some() {
        let rows = [
            vec![field("to", "pending")],
            vec![field("from", "pending"), field("to", "sent")],
        ];
        assert_eq!(entries(&rows, None), " From     To\n          pending\n pending  sent");
    }

    #[test]
    fn sentences_are_wrapped_between_words_and_nothing_else_is() {
        let hash = "0123456789abcdef".repeat(4);
        let all = [
            field("hash", &hash),
            field("note", "two words, and three more"),
            field("text", "Look each up at the provider, and decide."),
        ];
        let shown = fields(&all, Some(30));
        let wanted = format!(
            " Hash  {hash}\n Note  two words, and three more\n Text  Look each up at the\n       provider, and decide."
        );
        assert_eq!(shown, wanted);
        assert_eq!(fields(&all, None).lines().count(), 3);
    }

    #[test]
    fn no_word_is_broken() {
        assert_eq!(wrapped("Add --dry-run\n to  it", 7), "Add\n--dry-run\nto it");
    }

    #[test]
    fn a_multiline_value_is_aligned() {
        assert_eq!(fields(&[field("note", "a\nb")], None), " Note  a\n       b");
    }
}
