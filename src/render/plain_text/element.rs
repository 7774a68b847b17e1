//! Finds where an HTML element ends in a stream of tokens, even if its end tag is missing.

use html5gum::Token;

/// An element whose start tag has been read.
pub(super) struct OpenElement {
    name: Vec<u8>,
    /// How many elements of this name are open, including this one.
    depth: usize,
    /// How many tables are open within it.
    inner_tables: usize,
}

impl OpenElement {
    pub(super) fn new(name: &[u8]) -> Self {
        Self {
            name: name.to_vec(),
            depth: 1,
            inner_tables: 0,
        }
    }

    /// Takes note of the next token.
    pub(super) fn advance(&mut self, token: &Token) {
        if let Token::StartTag(tag) = token {
            self.depth += usize::from(*tag.name == self.name);
            self.inner_tables += usize::from(*tag.name == b"table");
        } else if let Token::EndTag(tag) = token {
            self.depth -= usize::from(*tag.name == self.name);
            self.inner_tables -= usize::from(*tag.name == b"table" && self.inner_tables > 0);
        }
    }

    /// Whether the element's own end tag has been read.
    pub(super) fn is_closed(&self) -> bool {
        self.depth == 0
    }

    /// Whether the token is another element's tag that ends this one, as `</td>` ends the `span` in `<td><span>a</td>`.
    pub(super) fn ends_implicitly_before(&self, token: &Token) -> bool {
        if let Token::StartTag(tag) = token {
            let opens_inner_table = *tag.name == b"table";
            !opens_inner_table && self.is_ended_by(&tag.name)
        } else if let Token::EndTag(tag) = token {
            *tag.name != self.name && self.is_ended_by(&tag.name)
        } else {
            false
        }
    }

    fn is_ended_by(&self, tag: &[u8]) -> bool {
        // Tags in an inner table close nothing outside it.
        if self.inner_tables > 0 {
            return false;
        }
        let ends_cell = matches!(tag, b"td" | b"th" | b"tr" | b"table");
        match self.name.as_slice() {
            b"table" | b"template" => false,
            b"thead" | b"tbody" | b"tfoot" => tag == b"table",
            b"tr" => matches!(tag, b"tr" | b"table"),
            b"p" => ends_cell || matches!(tag, b"p" | b"div" | b"ul" | b"ol" | [b'h', b'1'..=b'6']),
            _ => ends_cell,
        }
    }
}
