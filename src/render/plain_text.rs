//! Generates a plain-text part for a mail that has only HTML. It keeps paragraphs, lists, table rows and link targets.
//! It omits hidden elements, such as the *preview line*: text that is meant only for the inbox's list of mails.
//!
//! For example, `<p hidden>News</p><p>Please <a href="URL">pay</a>.</p>` becomes `Please pay (URL).`
//!
//! No document tree is built. `of_html` reads the tokens once and drops the hidden ones, `Element` finds where a hidden
//! element ends, and `Writer` lays out the rest.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

use crate::render::hidden::{StyleSheet, Visibility, attribute, is_for_screens};

/// Elements without an end tag.
const VOID: [&[u8]; 10] = [
    b"area", b"base", b"br", b"col", b"hr", b"img", b"input", b"link", b"meta", b"wbr",
];
/// Zero-width characters with which HTML builders pad the preview line.
const PADDING: [char; 4] = ['\u{34f}', '\u{ad}', '\u{200b}', '\u{feff}'];
/// A table cell with more characters than this is treated as a paragraph rather than a label or figure.
const LABEL_CHARS_MAX: usize = 80;
/// A cell with at least this many words is treated as a paragraph if it ends like a sentence.
const SENTENCE_WORDS_MIN: usize = 4;
/// Rows within more tables than this are not joined, since each level reads its text again.
const TABLE_DEPTH_MAX: usize = 32;

fn tokens(html: &str) -> impl Iterator<Item = Token> {
    let mut emitter = DefaultEmitter::default();
    // Read the content of `<style>` and `<script>` as raw text, as a browser does.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

/// The words of some HTML on one line, as Jinja's `striptags` gives them.
pub(super) fn without_tags(html: &str) -> String {
    let mut bytes = Vec::new();
    for token in tokens(html) {
        if let Token::String(text) = token {
            bytes.extend(text.value.0);
        }
    }
    Vec::from_iter(String::from_utf8_lossy(&bytes).split_ascii_whitespace()).join(" ")
}

/// Converts HTML to text, with each link's URL after its label. Tables are read row by row, because most are only
/// layout.
pub(super) fn of_html(html: &str) -> String {
    let (mut writer, mut sheet) = (Writer::default(), StyleSheet::default());
    // The open hidden element, and the open element that may turn out to be the preview line.
    let mut hidden: Option<Element> = None;
    let mut preview: Option<Element> = None;
    // Whether the text after the last tag is a style sheet, or too small to read.
    let (mut is_css, mut is_tiny) = (false, false);
    for token in tokens(html) {
        // `mso-hide` hides an element only in Outlook. Before any other text, it marks either the preview line, to be
        // dropped, or a button, to be kept. Only the content distinguishes them, so the element is written first. At
        // its end, one paragraph without a link counts as the preview line, and is erased. No other text exists yet.
        if preview.take_if(|preview| preview.ends_with(&token)).is_some()
            && !writer.has_link
            && !writer.text.contains("\n\n")
        {
            writer.text.clear();
        }
        // `take_if` resets `hidden` when the element ends, and `is_hidden` must be read between the two calls. In
        // `<p hidden>a<p>`, the element ends *before* the last tag, which is thus visible. In `<p hidden>a</p>`, it
        // ends *with* the last tag, which is still hidden.
        hidden.take_if(|hidden| hidden.ends_before(&token));
        let is_hidden = hidden.is_some();
        hidden.take_if(|hidden| hidden.ends_with(&token));
        match token {
            Token::String(css) if is_css => sheet.read(&String::from_utf8_lossy(&css.value)),
            Token::String(text) if !is_hidden && !is_tiny => writer.write_words(&String::from_utf8_lossy(&text.value)),
            Token::StartTag(tag) if !is_hidden => {
                let visibility = sheet.visibility(&tag);
                let has_content = !VOID.contains(&tag.name.as_slice()) && !tag.self_closing;
                let element = || has_content.then(|| Element::new(&tag.name));
                // Only a `<style>` that applies on every screen is read as a style sheet.
                is_css = is_for_screens(&tag);
                // `OnlyChildren` is a style such as `font-size:0`, which child elements may override.
                is_tiny = has_content && visibility == Visibility::OnlyChildren;
                if visibility == Visibility::Nothing {
                    hidden = element();
                    continue;
                }
                if visibility == Visibility::NotInOutlook && writer.text.is_empty() && preview.is_none() {
                    preview = element();
                }
                writer.open(&tag);
            }
            Token::EndTag(tag) => {
                (is_css, is_tiny) = (false, false);
                if !is_hidden {
                    writer.close(&tag.name);
                }
            }
            Token::String(_)
            | Token::StartTag(_)
            | Token::Comment(_)
            | Token::Doctype(_)
            | Token::ProcessingInstruction(_)
            | Token::Error(_) => {}
        }
    }
    writer.text
}

/// Tracks an open element, to find where it ends.
struct Element {
    name: Vec<u8>,
    /// The nesting depth of elements with this name.
    depth: usize,
    /// How many tables are open within it.
    tables: usize,
}

impl Element {
    fn new(name: &[u8]) -> Self {
        Self {
            name: name.to_vec(),
            depth: 1,
            tables: 0,
        }
    }

    /// Updates the nesting depth, and returns whether this token is the element's end tag.
    fn ends_with(&mut self, token: &Token) -> bool {
        if let Token::StartTag(tag) = token {
            self.depth += usize::from(*tag.name == self.name);
        } else if let Token::EndTag(tag) = token {
            self.depth -= usize::from(*tag.name == self.name);
        }
        self.depth == 0
    }

    /// Whether this token implicitly closes an element whose end tag is missing, as `</td>` closes the `span` in
    /// `<td><span hidden>a</td>`. Call it once for each token, because it also counts nested tables.
    fn ends_before(&mut self, token: &Token) -> bool {
        let (name, opens) = if let Token::StartTag(tag) = token {
            (tag.name.as_slice(), true)
        } else if let Token::EndTag(tag) = token {
            (tag.name.as_slice(), false)
        } else {
            return false;
        };
        if name == b"table" && (opens || self.tables > 0) {
            self.tables = if opens { self.tables + 1 } else { self.tables - 1 };
            return false;
        }
        // Match on (this element, the token's tag). By default, any cell, row or table tag closes the element. The
        // first two arms exempt elements that contain such tags, and the third also ends a paragraph at a block's tag.
        let is_implied = match (self.name.as_slice(), name) {
            (b"table" | b"template", _) | (b"tr", b"td" | b"th") => false,
            (b"thead" | b"tbody" | b"tfoot", name) => name == b"table",
            (b"p", b"p" | b"div" | b"ul" | b"ol" | [b'h', b'1'..=b'6']) => true,
            (_, name) => matches!(name, b"td" | b"th" | b"tr" | b"table"),
        };
        // Tags in a nested table close nothing outside it, and the element's own end tag is left to `ends_with`.
        self.tables == 0 && is_implied && (opens || name != self.name)
    }
}

/// The open row of a table.
#[derive(Default)]
struct Row {
    /// The number of line breaks before the row, not counting those caused by its cells' content.
    breaks: usize,
    /// Where each cell begins in the text.
    cells: Vec<usize>,
}

/// Whether a cell's text is more than a label or a figure. URLs do not count. U+3002 is the Chinese and Japanese full
/// stop.
fn is_prose(cell: &str) -> bool {
    let words = Vec::from_iter(cell.split(' ').filter(|word| !word.contains("://")));
    let is_sentence = words.len() >= SENTENCE_WORDS_MIN && cell.ends_with(['.', '!', '?']);
    is_sentence || cell.contains(['\n', '\u{3002}']) || words.join(" ").chars().count() > LABEL_CHARS_MAX
}

/// Lays out the text. Whitespace is held back until the next word, so that the gaps of adjacent tags merge into one.
#[derive(Default)]
struct Writer {
    text: String,
    /// The line breaks to write before the next word. If there are none, the spaces are written.
    pending_breaks: usize,
    pending_spaces: usize,
    /// The open link's address, and where its words begin.
    link: Option<(String, usize)>,
    has_link: bool,
    /// The open tables, each with its last row.
    tables: Vec<Row>,
    /// The open lists; a numbered one has its last number.
    lists: Vec<Option<usize>>,
    /// A list item's bullet or number, to be written before its first word.
    bullet: Option<String>,
    is_preformatted: bool,
}

impl Writer {
    fn open(&mut self, tag: &StartTag<()>) {
        if *tag.name == b"tr" {
            self.end_row();
        }
        self.separate(&tag.name);
        match tag.name.as_slice() {
            b"table" => self.tables.push(Row::default()),
            b"td" | b"th" => {
                if let Some(row) = self.tables.last_mut() {
                    if row.cells.is_empty() {
                        row.breaks = self.pending_breaks;
                    }
                    row.cells.push(self.text.len());
                }
            }
            // Two line breaks make one blank line, which is the most that is written.
            b"br" => self.pending_breaks = (self.pending_breaks + 1).min(2),
            b"a" => {
                self.link = attribute(tag, "href").map(|url| (url, self.text.len()));
                self.has_link = true;
            }
            b"img" => self.write_words(&attribute(tag, "alt").unwrap_or_default()),
            b"pre" => self.is_preformatted = true,
            b"ul" | b"ol" => self.lists.push((*tag.name == b"ol").then_some(0)),
            b"li" => {
                self.bullet = Some(match self.lists.last_mut() {
                    Some(Some(number)) => {
                        *number += 1;
                        format!("{number}. ")
                    }
                    _ => "- ".to_owned(),
                });
            }
            _ => {}
        }
    }

    fn close(&mut self, name: &[u8]) {
        match name {
            b"a" => {
                let Some((url, start)) = self.link.take() else { return };
                let words = self.text.get(start..).unwrap_or_default().trim();
                let target = url.trim_start_matches("mailto:").trim_start_matches("tel:");
                if words != target && !url.is_empty() && !url.starts_with('#') {
                    let address = if words.is_empty() {
                        format!(" {target} ")
                    } else {
                        format!(" ({target})")
                    };
                    self.write_words(&address);
                }
            }
            b"tr" => self.end_row(),
            b"table" => {
                self.end_row();
                self.tables.pop();
            }
            b"pre" => self.is_preformatted = false,
            b"ul" | b"ol" => drop(self.lists.pop()),
            _ => {}
        }
        self.separate(name);
    }

    /// Rewrites the finished row as one line: `<td><p>Tea</p></td><td><p>4.50</p></td>` would otherwise be two
    /// paragraphs.
    ///
    /// A row is left as it is if a cell has several paragraphs, or if several cells contain prose.
    fn end_row(&mut self) {
        let row = self.tables.last_mut().map(core::mem::take).unwrap_or_default();
        let Some(&start) = row.cells.first() else { return };
        // The offset can be stale, if the preview line was deleted after the cell began.
        if !self.text.is_char_boundary(start) || self.tables.len() > TABLE_DEPTH_MAX {
            return;
        }
        let ends = row.cells.iter().skip(1).copied().chain([self.text.len()]);
        let cells = row
            .cells
            .iter()
            .zip(ends)
            .filter_map(|(&start, end)| self.text.get(start..end));
        let cells = Vec::from_iter(cells.map(str::trim).filter(|cell| !cell.is_empty()));
        if cells.len() < 2
            || cells.iter().any(|cell| cell.contains("\n\n"))
            || cells.iter().filter(|cell| is_prose(cell)).count() > 1
        {
            return;
        }
        let line = "\n".repeat(if start == 0 { 0 } else { row.breaks.max(1) }) + &cells.join("  ");
        self.text.truncate(start);
        self.text.push_str(&line);
        self.pending_breaks = 1;
    }

    /// Records the line breaks or spaces that separate this element from the text around it.
    fn separate(&mut self, name: &[u8]) {
        let breaks = match name {
            b"p" | b"table" | b"blockquote" | b"pre" | b"hr" | [b'h', b'1'..=b'6'] => 2,
            // An outermost list is set off by a blank line, and a nested one only starts a new line.
            b"ul" | b"ol" | b"dl" => 1 + usize::from(self.lists.is_empty()),
            b"div" | b"tr" | b"li" | b"dt" | b"dd" | b"section" | b"header" | b"footer" | b"main" | b"center" => 1,
            b"td" | b"th" => return self.pending_spaces = 2,
            _ => 0,
        };
        self.pending_breaks = self.pending_breaks.max(breaks);
    }

    fn write_words(&mut self, text: &str) {
        for character in text.chars().filter(|character| !PADDING.contains(character)) {
            // A no-break space at the start of a line is only a spacer, as in `<p>&nbsp;</p>`.
            let is_blank_line = character == '\u{a0}' && self.pending_breaks > 0;
            if (character.is_ascii_whitespace() && !self.is_preformatted) || is_blank_line {
                self.pending_spaces = self.pending_spaces.max(1);
                continue;
            }
            let (breaks, spaces) = (
                core::mem::take(&mut self.pending_breaks),
                core::mem::take(&mut self.pending_spaces),
            );
            if !self.text.is_empty() {
                let (gap, count) = if breaks > 0 { ('\n', breaks) } else { (' ', spaces) };
                self.text.extend(core::iter::repeat_n(gap, count));
            }
            self.text.extend(self.bullet.take());
            self.text.push(character);
        }
    }
}
