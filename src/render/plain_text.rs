//! Makes a mail's text part from its HTML.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

/// Elements whose content nobody reads.
const UNREAD: [&[u8]; 5] = [b"style", b"script", b"title", b"template", b"svg"];
/// Elements without an end tag.
const VOID: [&[u8]; 10] = [
    b"area", b"base", b"br", b"col", b"hr", b"img", b"input", b"link", b"meta", b"wbr",
];
/// Spaces without width, with which builders pad the preview line.
const PADDING: [char; 4] = ['\u{34f}', '\u{ad}', '\u{200b}', '\u{feff}'];

fn tokens(html: &str) -> impl Iterator<Item = Token> {
    let mut emitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

/// The words of some HTML on one line, as Jinja's `striptags` gives them.
pub(super) fn without_tags(html: &str) -> String {
    let texts = tokens(html).filter_map(|token| {
        if let Token::String(text) = token {
            Some(text.value.0)
        } else {
            None
        }
    });
    let bytes: Vec<u8> = texts.flatten().collect();
    Vec::from_iter(String::from_utf8_lossy(&bytes).split_ascii_whitespace()).join(" ")
}

/// The text of a mail, in paragraphs, with each link's address behind its words. Tables are read row by row, because most are layout.
pub(super) fn of_html(html: &str) -> String {
    let mut writer = Writer::default();
    // The element that hides its content, and how many of its name are open.
    let mut hidden: Option<(Vec<u8>, usize)> = None;
    for token in tokens(html) {
        match (token, &mut hidden) {
            (Token::StartTag(tag), Some((name, open))) => *open += usize::from(*tag.name == *name),
            (Token::EndTag(tag), Some((name, open))) => {
                *open -= usize::from(*tag.name == *name);
                hidden.take_if(|(_, open)| *open == 0);
            }
            (Token::StartTag(tag), None) if is_hidden(&tag) => {
                let is_empty = VOID.contains(&tag.name.as_slice()) || tag.self_closing;
                hidden = (!is_empty).then_some((tag.name.0, 1));
            }
            (Token::StartTag(tag), None) => writer.open(&tag),
            (Token::EndTag(tag), None) => writer.close(&tag.name),
            (Token::String(text), None) => writer.words(&String::from_utf8_lossy(&text.value)),
            (
                Token::String(_)
                | Token::Comment(_)
                | Token::Doctype(_)
                | Token::ProcessingInstruction(_)
                | Token::Error(_),
                _,
            ) => {}
        }
    }
    writer.text
}

fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    let value = tag.attributes.get(name.as_bytes())?;
    Some(String::from_utf8_lossy(&value.value).trim().to_owned())
}

fn is_hidden(tag: &StartTag<()>) -> bool {
    let hides = |style: String| {
        style
            .replace(' ', "")
            .split(';')
            .any(|rule| rule.starts_with("display:none"))
    };
    UNREAD.contains(&tag.name.as_slice())
        || attribute(tag, "hidden").is_some()
        || attribute(tag, "style").is_some_and(hides)
}

#[derive(Default)]
struct Writer {
    text: String,
    /// What stands before the next word: line breaks, or else spaces.
    breaks: usize,
    spaces: usize,
    /// The open link's address, and where its words begin.
    link: Option<(String, usize)>,
    /// The open lists; a numbered one has its last number.
    lists: Vec<Option<usize>>,
    /// The sign of a list item that has no word yet.
    bullet: Option<String>,
    is_preformatted: bool,
}

impl Writer {
    fn open(&mut self, tag: &StartTag<()>) {
        self.separate(&tag.name);
        match tag.name.as_slice() {
            b"br" => self.breaks = (self.breaks + 1).min(2),
            b"a" => self.link = attribute(tag, "href").map(|url| (url, self.text.len())),
            b"img" => self.words(&attribute(tag, "alt").unwrap_or_default()),
            b"pre" => self.is_preformatted = true,
            b"ul" | b"ol" => self.lists.push((*tag.name == b"ol").then_some(0)),
            b"li" => {
                self.bullet = Some(match self.lists.last_mut() {
                    Some(Some(number)) => {
                        *number += 1;
                        format!("{number}. ")
                    }
                    Some(None) | None => "- ".to_owned(),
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
                    self.words(&address);
                }
            }
            b"pre" => self.is_preformatted = false,
            b"ul" | b"ol" => drop(self.lists.pop()),
            _ => {}
        }
        self.separate(name);
    }

    /// Notes the room that an element has on both sides.
    fn separate(&mut self, name: &[u8]) {
        let breaks = match name {
            b"p" | b"table" | b"blockquote" | b"pre" | b"hr" | [b'h', b'1'..=b'6'] => 2,
            b"ul" | b"ol" | b"dl" => 1 + usize::from(self.lists.is_empty()),
            b"div" | b"tr" | b"li" | b"dt" | b"dd" | b"section" | b"header" | b"footer" | b"main" | b"center" => 1,
            b"td" | b"th" => return self.spaces = 2,
            _ => 0,
        };
        self.breaks = self.breaks.max(breaks);
    }

    fn words(&mut self, text: &str) {
        for character in text.chars().filter(|character| !PADDING.contains(character)) {
            let is_blank_line = character == '\u{a0}' && self.breaks > 0;
            if (character.is_ascii_whitespace() && !self.is_preformatted) || is_blank_line {
                self.spaces = self.spaces.max(1);
                continue;
            }
            let (breaks, spaces) = (core::mem::take(&mut self.breaks), core::mem::take(&mut self.spaces));
            if !self.text.is_empty() {
                let (gap, count) = if breaks > 0 { ('\n', breaks) } else { (' ', spaces) };
                self.text.extend(core::iter::repeat_n(gap, count));
            }
            self.text.extend(self.bullet.take());
            self.text.push(character);
        }
    }
}
