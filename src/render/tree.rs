//! A template as it was compiled, and how it is filled with data.

use serde::{Deserialize, Deserializer};
use serde_json::Value as Json;

use crate::mail::constants;
use crate::mail::message::invisible::is_right_to_left;

use crate::render::error::{InvalidData, LETTER_BYTES_MAX, RenderError, breaks_line};
use crate::render::filters::{self, Filter};

/// A value's place in the data: a name, and names of members below it.
pub(crate) type Path = &'static [&'static str];

/// One piece of a template.
#[derive(Debug, PartialEq, Deserialize)]
pub(crate) enum Node {
    /// Text that stands in the letter as it is.
    Text(#[serde(deserialize_with = "constants::text")] &'static str),
    /// A value.
    Print(#[serde(deserialize_with = "constants::texts")] Path, Filter),
    /// A branch.
    If {
        /// The condition.
        when: Condition,
        /// Rendered if it holds.
        #[serde(deserialize_with = "constants::list")]
        then: &'static [Node],
        /// Rendered otherwise.
        #[serde(deserialize_with = "constants::list")]
        otherwise: &'static [Node],
    },
    /// A loop over a list.
    For {
        /// The loop's variable.
        #[serde(deserialize_with = "constants::text")]
        name: &'static str,
        /// The list.
        #[serde(deserialize_with = "constants::texts")]
        list: Path,
        /// What is repeated.
        #[serde(deserialize_with = "constants::list")]
        each: &'static [Node],
        /// Rendered instead if the list is empty.
        #[serde(deserialize_with = "constants::list")]
        none: &'static [Node],
    },
    /// A place in the layout that the template's block of this name fills.
    Block(#[serde(deserialize_with = "constants::text")] &'static str),
}

/// The condition of a [`Node::If`].
#[derive(Debug, PartialEq, Deserialize)]
pub(crate) enum Condition {
    /// The data has the value, even if it is null.
    Defined(#[serde(deserialize_with = "constants::texts")] Path),
    /// The value is there and not null, false, zero or empty.
    Filled(#[serde(deserialize_with = "constants::texts")] Path),
    /// The value is this text.
    Is(
        #[serde(deserialize_with = "constants::texts")] Path,
        #[serde(deserialize_with = "constants::text")] &'static str,
    ),
    /// The negation.
    Not(#[serde(deserialize_with = "constants::one")] &'static Condition),
    /// Both hold; the second is not evaluated if the first fails.
    And(
        #[serde(deserialize_with = "constants::one")] &'static Condition,
        #[serde(deserialize_with = "constants::one")] &'static Condition,
    ),
    /// Either holds; the second is not evaluated if the first holds.
    Or(
        #[serde(deserialize_with = "constants::one")] &'static Condition,
        #[serde(deserialize_with = "constants::one")] &'static Condition,
    ),
}

/// One part of a letter: the layout's nodes, and the template's own for its blocks.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub(crate) struct Part {
    /// What is written, from the first node to the last.
    #[serde(deserialize_with = "constants::list")]
    pub(crate) frame: &'static [Node],
    /// Every block that the frame names.
    #[serde(deserialize_with = "blocks")]
    pub(crate) blocks: &'static [Block],
}

/// A block by its name.
pub(crate) type Block = (&'static str, &'static [Node]);

fn blocks<'de: 'static, D: Deserializer<'de>>(from: D) -> Result<&'static [Block], D::Error> {
    let blocks = Vec::<(String, Vec<Node>)>::deserialize(from)?;
    let blocks: Vec<Block> = blocks
        .into_iter()
        .map(|(name, nodes)| (&*name.leak(), &*nodes.leak()))
        .collect();
    Ok(blocks.leak())
}

/// Which part of the mail is rendered. It decides how values are checked and escaped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// One line.
    Subject,
    /// Values are escaped.
    Html,
    /// As it is.
    Text,
}

/// The most nodes that rendering one part may visit: over ten times what the largest letter needs, and a fraction of a second.
/// Only deeply nested loops reach it.
const NODES_MAX: u32 = 200_000;

const LEFT_TO_RIGHT_MARK: &str = "\u{200e}";

/// Renders one part within a number of bytes.
///
/// # Errors
/// [`RenderError::LetterTooLarge`] past `room` bytes or [`NODES_MAX`]; otherwise what the data lacks or has wrong.
pub(crate) fn render(part: &Part, data: &Json, form: Form, room: usize) -> Result<String, InvalidData> {
    let mut writer = Writer {
        part,
        data,
        form,
        room: room.min(LETTER_BYTES_MAX),
        nodes_left: NODES_MAX,
        loops: Vec::new(),
        text: String::new(),
    };
    writer.nodes(part.frame)?;
    Ok(writer.text)
}

/// An open loop, at one of its elements.
struct Loop<'a> {
    name: &'static str,
    element: &'a Json,
    list: Path,
    index: usize,
}

struct Writer<'a> {
    part: &'a Part,
    data: &'a Json,
    form: Form,
    room: usize,
    nodes_left: u32,
    /// The innermost last.
    loops: Vec<Loop<'a>>,
    text: String,
}

/// Resolves a template's path to a path in the data, replacing loop variables with their list and index.
fn place(loops: &[Loop<'_>], path: Path) -> Vec<String> {
    let own = |names: Path| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    let Some((first, members)) = path.split_first() else {
        return Vec::new();
    };
    let Some(at) = loops.iter().rposition(|open| open.name == *first) else {
        return own(path);
    };
    let (around, from) = loops.split_at(at);
    let mut names = from.first().map_or_else(Vec::new, |open| {
        let mut names = place(around, open.list);
        names.push(open.index.to_string());
        names
    });
    names.extend(own(members));
    names
}

impl<'a> Writer<'a> {
    /// Renders nodes recursively. The depth is that of the template's own tags: data cannot increase it, and blocks do not nest.
    fn nodes(&mut self, nodes: &'static [Node]) -> Result<(), InvalidData> {
        for (position, node) in nodes.iter().enumerate() {
            self.nodes_left = self.nodes_left.checked_sub(1).ok_or(RenderError::LetterTooLarge)?;
            match node {
                Node::Text(text) => self.write(text)?,
                Node::Print(path, filter) => {
                    let value = self.find(path)?;
                    let text = filters::print(*filter, value, self.form == Form::Html);
                    let text = text.map_err(|error| self.invalid_data(path, error))?;
                    if self.form == Form::Subject && text.contains(breaks_line) {
                        return Err(self.invalid_data(path, RenderError::SubjectInvalid));
                    }
                    if *filter == Filter::Isolate {
                        let text = filters::isolated(text, || self.takes_elements());
                        if text.starts_with(filters::ISOLATE) && self.opens_line_before(nodes.get(position + 1)) {
                            self.write(LEFT_TO_RIGHT_MARK)?;
                        }
                        self.write(&text)?;
                    } else {
                        self.write(&text)?;
                    }
                }
                Node::If { when, then, otherwise } => {
                    let way = if self.holds(when)? { then } else { otherwise };
                    self.nodes(way)?;
                }
                Node::For { name, list, each, none } => self.each(name, list, each, none)?,
                Node::Block(wanted) => {
                    let block = self.part.blocks.iter().find(|(name, _)| name == wanted);
                    let (_, nodes) = block.ok_or(RenderError::TemplateFailed)?;
                    self.nodes(nodes)?;
                }
            }
        }
        Ok(())
    }

    fn each(
        &mut self,
        name: &'static str,
        list: Path,
        each: &'static [Node],
        none: &'static [Node],
    ) -> Result<(), InvalidData> {
        let elements = match self.find(list)? {
            Some(Json::Array(elements)) => elements,
            Some(Json::Null) | None => return Err(self.invalid_data(list, RenderError::DataIncomplete)),
            Some(Json::Bool(_) | Json::Number(_) | Json::String(_) | Json::Object(_)) => {
                return Err(self.invalid_data(list, RenderError::DataInvalid));
            }
        };
        if elements.is_empty() {
            return self.nodes(none);
        }
        for (index, element) in elements.iter().enumerate() {
            // An iteration counts even if its body is empty.
            self.nodes_left = self.nodes_left.checked_sub(1).ok_or(RenderError::LetterTooLarge)?;
            self.loops.push(Loop {
                name,
                element,
                list,
                index,
            });
            self.nodes(each)?;
            self.loops.pop();
        }
        Ok(())
    }

    /// Whether an element may be written here: in HTML, but not within a tag or the title, whose block a layout may share with a heading.
    fn takes_elements(&self) -> bool {
        let is_title = |tag: &str| {
            tag.get(.."title".len())
                .is_some_and(|name| name.eq_ignore_ascii_case("title"))
        };
        let is_closed = |(_, tag): (&str, &str)| tag.contains('>') && !is_title(tag);
        self.form == Form::Html && self.text.rsplit_once('<').is_none_or(is_closed)
    }

    /// Whether a value begins a line whose following text, `next`, runs from left to right. Browsers give such a line the
    /// direction of its first letter, even one within an isolate.
    fn opens_line_before(&self, next: Option<&Node>) -> bool {
        let Some(Node::Text(words)) = next else {
            return false;
        };
        let is_start = |c: &char| c.is_alphabetic() || *c == '\n';
        let runs_to_the_right = words
            .chars()
            .find(is_start)
            .is_some_and(|c| c != '\n' && !is_right_to_left(c));
        runs_to_the_right && self.text.chars().rfind(is_start).is_none_or(|c| c == '\n')
    }

    /// Appends text, or fails if it would exceed the limit.
    fn write(&mut self, text: &str) -> Result<(), InvalidData> {
        self.room = self.room.checked_sub(text.len()).ok_or(RenderError::LetterTooLarge)?;
        self.text.push_str(text);
        Ok(())
    }

    /// Returns the value at a path; `None` if only the last name is missing. A missing parent is an error.
    fn find(&self, path: Path) -> Result<Option<&'a Json>, InvalidData> {
        let Some((first, members)) = path.split_first() else {
            return Err(RenderError::TemplateFailed.into());
        };
        let open = self.loops.iter().rev().find(|open| open.name == *first);
        let mut value = open.map(|open| open.element).or_else(|| self.data.get(first));
        for member in members {
            value = value
                .ok_or_else(|| self.invalid_data(path, RenderError::DataIncomplete))?
                .get(member);
        }
        Ok(value)
    }

    /// A value that has to be there.
    fn need(&self, path: Path) -> Result<&'a Json, InvalidData> {
        self.find(path)?
            .ok_or_else(|| self.invalid_data(path, RenderError::DataIncomplete))
    }

    fn invalid_data(&self, path: Path, error: RenderError) -> InvalidData {
        InvalidData {
            error,
            place: place(&self.loops, path),
        }
    }

    fn holds(&self, condition: &Condition) -> Result<bool, InvalidData> {
        Ok(match condition {
            Condition::Defined(path) => self.find(path)?.is_some(),
            Condition::Filled(path) => is_filled(self.need(path)?),
            Condition::Is(path, text) => self.need(path)?.as_str() == Some(*text),
            Condition::Not(condition) => !self.holds(condition)?,
            Condition::And(first, second) => self.holds(first)? && self.holds(second)?,
            Condition::Or(first, second) => self.holds(first)? || self.holds(second)?,
        })
    }
}

fn is_filled(value: &Json) -> bool {
    match value {
        Json::Null => false,
        Json::Bool(truth) => *truth,
        Json::Number(number) => number.as_f64() != Some(0.0),
        Json::String(text) => !text.is_empty(),
        Json::Array(elements) => !elements.is_empty(),
        Json::Object(members) => !members.is_empty(),
    }
}

#[cfg(test)]
#[path = "tree_tests.rs"]
mod tests;

#[cfg(test)]
#[path = "tree_limit_tests.rs"]
mod limit_tests;
