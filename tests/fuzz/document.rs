//! Mutates a valid JSON document in a few places, to produce fuzz input that gets past a parser's first checks.
//!
//! The document is a tree of raw text tokens, so it can hold duplicate names and numbers that fit no numeric type.

use proptest::prelude::*;
use serde_json::Value;

use crate::hostile::{self, quoted};

/// A node of the document that is being mutated.
#[derive(Clone, Debug)]
enum Node {
    /// Raw text, which is written verbatim.
    Token(String),
    List(Vec<Node>),
    Object(Vec<(String, Node)>),
}

/// One mutation. `at` selects a node in document order, or a byte offset, and wraps around at the end.
#[derive(Clone, Debug)]
pub enum Mutation {
    /// Replaces a value.
    Replace { at: usize, token: String },
    /// Duplicates a member, with another value.
    Duplicate { at: usize, token: String },
    /// Adds an unknown or misplaced member.
    Insert { at: usize, name: String, token: String },
    /// Removes a member or an element.
    Remove { at: usize },
    /// Renames a member.
    Rename { at: usize, name: String },
    /// Wraps a value in `levels` arrays.
    Nest { at: usize, levels: usize },
    /// Truncates the text.
    Cut { at: usize },
    /// Inserts raw bytes into the text.
    Bytes { at: usize, bytes: Vec<u8> },
    /// Prepends a byte order mark.
    ByteOrderMark,
}

/// Generates up to three mutations. Inserted and renamed members mostly get one of `names`.
pub fn mutations(names: &'static [&'static str]) -> impl Strategy<Value = Vec<Mutation>> {
    let name = || prop_oneof![3 => prop::sample::select(names).prop_map(str::to_owned), 1 => hostile::text()];
    let at = 0_usize..200;
    let change = prop_oneof![
        8 => (at.clone(), hostile::token()).prop_map(|(at, token)| Mutation::Replace { at, token }),
        2 => (at.clone(), hostile::token()).prop_map(|(at, token)| Mutation::Duplicate { at, token }),
        3 => (at.clone(), name(), hostile::token()).prop_map(|(at, name, token)| Mutation::Insert { at, name, token }),
        2 => at.clone().prop_map(|at| Mutation::Remove { at }),
        2 => (at.clone(), name()).prop_map(|(at, name)| Mutation::Rename { at, name }),
        1 => (at, 1_usize..140).prop_map(|(at, levels)| Mutation::Nest { at, levels }),
        1 => (0_usize..4000).prop_map(|at| Mutation::Cut { at }),
        1 => (0_usize..4000, prop::collection::vec(any::<u8>(), 1..4)).prop_map(|(at, bytes)| Mutation::Bytes { at, bytes }),
        1 => Just(Mutation::ByteOrderMark),
    ];
    prop::collection::vec(change, 0..4)
}

/// Applies the mutations of nodes, serialises the document, and then applies the mutations of bytes.
pub fn apply_mutations(document: &Value, mutations: &[Mutation]) -> Vec<u8> {
    let mut root = node(document);
    for change in mutations {
        change_nodes(&mut root, change);
    }
    let mut text = String::new();
    write(&mut text, &root);
    let mut bytes = text.into_bytes();
    for change in mutations {
        match change {
            Mutation::Cut { at } => bytes.truncate(at % (bytes.len() + 1)),
            Mutation::Bytes { at, bytes: more } => {
                let at = at % (bytes.len() + 1);
                bytes.splice(at..at, more.iter().copied());
            }
            Mutation::ByteOrderMark => {
                bytes.splice(0..0, *b"\xef\xbb\xbf");
            }
            Mutation::Replace { .. }
            | Mutation::Duplicate { .. }
            | Mutation::Insert { .. }
            | Mutation::Remove { .. }
            | Mutation::Rename { .. }
            | Mutation::Nest { .. } => {}
        }
    }
    bytes
}

fn change_nodes(root: &mut Node, change: &Mutation) {
    match change {
        Mutation::Replace { at, token } => {
            *nth(root, *at) = Node::Token(token.clone());
        }
        Mutation::Nest { at, levels } => {
            let place = nth(root, *at);
            for _ in 0..*levels {
                *place = Node::List(vec![place.clone()]);
            }
        }
        Mutation::Duplicate { at, token } => {
            if let Node::Object(members) = nth_of(root, *at, is_object)
                && let Some((name, _)) = members.get(*at % members.len().max(1)).cloned()
            {
                members.push((name, Node::Token(token.clone())));
            }
        }
        Mutation::Insert { at, name, token } => {
            if let Node::Object(members) = nth_of(root, *at, is_object) {
                members.push((name.clone(), Node::Token(token.clone())));
            }
        }
        Mutation::Remove { at } => match nth_of(root, *at, |node| !matches!(node, Node::Token(_))) {
            Node::Object(members) if !members.is_empty() => {
                members.remove(at % members.len());
            }
            Node::List(elements) if !elements.is_empty() => {
                elements.remove(at % elements.len());
            }
            Node::Object(_) | Node::List(_) | Node::Token(_) => {}
        },
        Mutation::Rename { at, name } => {
            if let Node::Object(members) = nth_of(root, *at, is_object)
                && !members.is_empty()
            {
                let at = at % members.len();
                members[at].0.clone_from(name);
            }
        }
        Mutation::Cut { .. } | Mutation::Bytes { .. } | Mutation::ByteOrderMark => {}
    }
}

fn is_object(node: &Node) -> bool {
    matches!(node, Node::Object(_))
}

fn nth(root: &mut Node, at: usize) -> &mut Node {
    nth_of(root, at, |_| true)
}

/// Returns the matching node with index `at`, modulo the number of matches. Returns the root if no node matches.
fn nth_of(root: &mut Node, at: usize, fits: fn(&Node) -> bool) -> &mut Node {
    let fitting = count(root, fits);
    if fitting == 0 {
        return root;
    }
    let mut left = at % fitting;
    let mut place = root;
    // Descend into the child that contains the target. `left` counts the matches that are still to be skipped.
    loop {
        if fits(place) {
            if left == 0 {
                return place;
            }
            left -= 1;
        }
        let children: Vec<&mut Node> = match place {
            Node::Token(_) => Vec::new(),
            Node::List(elements) => elements.iter_mut().collect(),
            Node::Object(members) => members.iter_mut().map(|(_, value)| value).collect(),
        };
        let mut next = None;
        for child in children {
            let below = count(child, fits);
            if left < below {
                next = Some(child);
                break;
            }
            left -= below;
        }
        place = next.expect("the count says that it is below");
    }
}

fn count(node: &Node, fits: fn(&Node) -> bool) -> usize {
    let below: usize = match node {
        Node::Token(_) => 0,
        Node::List(elements) => elements.iter().map(|element| count(element, fits)).sum(),
        Node::Object(members) => members.iter().map(|(_, value)| count(value, fits)).sum(),
    };
    below + usize::from(fits(node))
}

fn node(value: &Value) -> Node {
    match value {
        Value::Array(elements) => Node::List(elements.iter().map(node).collect()),
        Value::Object(members) => Node::Object(
            members
                .iter()
                .map(|(name, value)| (name.clone(), node(value)))
                .collect(),
        ),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Node::Token(value.to_string()),
    }
}

fn write(text: &mut String, node: &Node) {
    match node {
        Node::Token(token) => text.push_str(token),
        Node::List(elements) => {
            text.push('[');
            for (position, element) in elements.iter().enumerate() {
                if position > 0 {
                    text.push(',');
                }
                write(text, element);
            }
            text.push(']');
        }
        Node::Object(members) => {
            text.push('{');
            for (position, (name, value)) in members.iter().enumerate() {
                if position > 0 {
                    text.push(',');
                }
                text.push_str(&quoted(name));
                text.push(':');
                write(text, value);
            }
            text.push('}');
        }
    }
}
