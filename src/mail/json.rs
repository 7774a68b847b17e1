//! Parses untrusted JSON strictly. It rejects duplicate member names, excessive depth or size, and numbers that would
//! lose precision.

use core::cell::Cell;
use core::fmt;
use std::borrow::Cow;

use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::problem::{Fault, FieldError, Pointer};
use crate::mail::codes::FieldCode;

/// The maximum nesting of template data. Later code walks the data recursively, so the depth must be bounded.
pub const DATA_DEPTH_MAX: usize = 32;

/// The maximum number of members and elements in a request. Small values take far more memory parsed than as text, and
/// a Worker has 128 MB.
pub const VALUES_MAX: usize = 50_000;

/// The nesting levels above a mail's template data in a request, `{"intents": [{"data": …}]}`: the document, the list
/// of intents and the entry.
const LEVELS_AROUND_DATA: usize = 3;

/// An error's path stops at this depth (`/intents/3/data`), because deeper names are the caller's own data.
const PATH_LEVELS_MAX: usize = LEVELS_AROUND_DATA;

/// 2^53: from here on a floating-point number cannot hold every integer.
const EXACT_BELOW: f64 = 9_007_199_254_740_992.0;

const NAME_TWICE: Fault = Fault::new(FieldCode::NameTwice, "Send each name of this object once.");
const TOO_DEEP: Fault = Fault::new(FieldCode::TooDeep, "Nest this value at most 32 levels deep.");
const TOO_MANY_VALUES: Fault = Fault::new(
    FieldCode::TooManyValues,
    "Send fewer values in one request: at most 50000 members and elements.",
);
const NUMBER_INEXACT: Fault = Fault::new(
    FieldCode::NumberInexact,
    "Send a number that needs more than 64 bits as a string.",
);

/// Why a document was not read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadError {
    /// The bytes are not one JSON document in UTF-8; with the position of the error.
    Syntax {
        /// Counted from 1.
        line: usize,
        /// In bytes, counted from 1; 0 at the end of the line before.
        column: usize,
    },
    /// Valid JSON that breaks one of our limits. Only the first such place is named.
    Refused(FieldError),
}

/// The UTF-8 byte order mark.
const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Parses one whole JSON document, skipping a byte order mark. An unpaired surrogate, which programs leave when they
/// truncate a text, is read as U+FFFD, as browsers do.
///
/// # Errors
/// [`ReadError`]: not JSON, or a name twice in one object (RFC 8259 leaves its meaning open), more than
/// [`DATA_DEPTH_MAX`] levels below an intent's fields, more than [`VALUES_MAX`] values, or a number whose
/// digits would be lost.
pub fn read(bytes: &[u8]) -> Result<Value, ReadError> {
    let bytes = bytes.strip_prefix(BYTE_ORDER_MARK).unwrap_or(bytes);
    let result = parse_strictly(bytes);
    // Serde reports an unpaired surrogate as a syntax error, so retry with those replaced.
    if let Err(ReadError::Syntax { .. }) = result
        && let Some(normalised) = replace_lone_surrogates(bytes)
    {
        return parse_strictly(&normalised);
    }
    result
}

/// Replaces each escaped unpaired surrogate with U+FFFD; `None` if there is none.
fn replace_lone_surrogates(bytes: &[u8]) -> Option<Vec<u8>> {
    const ESCAPE_BYTES: usize = 6;
    // Returns the UTF-16 code unit of a `\uXXXX` escape at this offset.
    let unit = |at: usize| {
        let escape = bytes.get(at..at + ESCAPE_BYTES)?;
        let digits = core::str::from_utf8(escape.strip_prefix(b"\\u")?).ok()?;
        u16::from_str_radix(digits, 16).ok()
    };
    let (mut normalised, mut at) = (None, 0);
    while let Some(byte) = bytes.get(at) {
        let next = at + ESCAPE_BYTES;
        at = match (*byte, unit(at), unit(next)) {
            // A valid pair of a high and a low surrogate is kept.
            (b'\\', Some(0xd800..=0xdbff), Some(0xdc00..=0xdfff)) => next + ESCAPE_BYTES,
            (b'\\', Some(0xd800..=0xdfff), _) => {
                let text = normalised.get_or_insert_with(|| bytes.to_vec());
                if let Some(escape) = text.get_mut(at..next) {
                    escape.copy_from_slice(b"\\ufffd");
                }
                next
            }
            // Skip the escaped character too, so that the second backslash of `\\` starts no escape.
            (b'\\', _, _) => at + 2,
            _ => at + 1,
        };
    }
    normalised
}

fn parse_strictly(bytes: &[u8]) -> Result<Value, ReadError> {
    let state = State::default();
    let node = Node {
        state: &state,
        place: Cow::default(),
        depth: 0,
    };
    let mut deserializer = serde_json::Deserializer::from_slice(bytes);
    let value = node
        .deserialize(&mut deserializer)
        .and_then(|value| deserializer.end().map(|()| value));
    value.map_err(|error| match state.refused.take() {
        Some(refused) => ReadError::Refused(refused),
        None => ReadError::Syntax {
            line: error.line(),
            column: error.column(),
        },
    })
}

/// The parser's state for one document: the number of values so far, and the violated limit, if any.
#[derive(Default)]
struct State {
    values: Cell<usize>,
    refused: Cell<Option<FieldError>>,
}

/// A Serde visitor that builds one value while enforcing the limits. `place` is the JSON pointer for its errors.
struct Node<'a> {
    state: &'a State,
    place: Cow<'a, Pointer>,
    depth: usize,
}

impl Node<'_> {
    /// Aborts the parsing. Serde's error cannot carry the field's error, so the state holds it.
    fn refuse<E: Error>(&self, fault: Fault) -> E {
        self.state.refused.set(Some(fault.at(&self.place)));
        E::custom(fault.code)
    }

    fn count<E: Error>(&self) -> Result<(), E> {
        let values = self.state.values.get().saturating_add(1);
        self.state.values.set(values);
        if values > VALUES_MAX {
            return Err(self.refuse(TOO_MANY_VALUES));
        }
        Ok(())
    }

    /// Checks the depth before the members are read, so that the recursion stays bounded.
    fn enter<E: Error>(&self) -> Result<(), E> {
        if self.depth >= DATA_DEPTH_MAX + LEVELS_AROUND_DATA {
            return Err(self.refuse(TOO_DEEP));
        }
        Ok(())
    }

    /// Returns the visitor for a child. `step` appends its name or index to the path, unless that has its full depth.
    fn child(&self, step: impl FnOnce(&Pointer) -> Pointer) -> Node<'_> {
        Node {
            state: self.state,
            place: if self.depth < PATH_LEVELS_MAX {
                Cow::Owned(step(&self.place))
            } else {
                Cow::Borrowed(&*self.place)
            },
            depth: self.depth.saturating_add(1),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Node<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Node<'_> {
    type Value = Value;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Value, E> {
        if value.abs() < EXACT_BELOW {
            Ok(value.into())
        } else {
            Err(self.refuse(NUMBER_INEXACT))
        }
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(Value::String(value.to_owned()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut elements: A) -> Result<Value, A::Error> {
        self.enter()?;
        let mut list = Vec::new();
        while let Some(element) = elements.next_element_seed(self.child(|place| place.index(list.len())))? {
            list.push(element);
            self.count()?;
        }
        Ok(Value::Array(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<Value, A::Error> {
        self.enter()?;
        let mut object = Map::new();
        while let Some(name) = members.next_key::<String>()? {
            self.count()?;
            if object.contains_key(&name) {
                return Err(self.refuse(NAME_TWICE));
            }
            let value = members.next_value_seed(self.child(|place| place.field(&name)))?;
            object.insert(name, value);
        }
        Ok(Value::Object(object))
    }
}

/// An object without the members that are null.
pub(crate) fn without_nulls(mut object: Value) -> Value {
    if let Value::Object(members) = &mut object {
        members.retain(|_, value| !value.is_null());
    }
    object
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn refused(text: &str) -> (String, &'static str) {
        match read(text.as_bytes()) {
            Err(ReadError::Refused(error)) => (error.path, error.code.as_str()),
            other => panic!("not refused: {other:?}"),
        }
    }

    #[test]
    fn reads_what_serde_json_reads() {
        let text = r#"{"a":[1,-2,18446744073709551615,0.5,true,null,"x\u00e9"],"b":{}}"#;
        assert_eq!(
            read(text.as_bytes()).unwrap(),
            serde_json::from_str::<Value>(text).unwrap()
        );
    }

    #[test]
    fn anything_but_one_json_document_is_a_syntax_error() {
        for text in [&b""[..], b"{", b"{} {}", b"\xff", b"{\"a\":\"\xff\"}", b"nul"] {
            assert!(matches!(read(text), Err(ReadError::Syntax { .. })));
        }
        assert_eq!(read(b"{\n  \"a\": x}"), Err(ReadError::Syntax { line: 2, column: 8 }));
    }

    #[test]
    fn lone_surrogates_and_a_byte_order_mark_are_accepted() {
        for (text, value) in [
            (r#""Hi \ud83d""#, "Hi \u{fffd}"),
            (r#""\ude00 \ud83d\ude00""#, "\u{fffd} \u{1f600}"),
            (r#""\ud83d\ud83d\ude00""#, "\u{fffd}\u{1f600}"),
            (r#""\\ud83d \uDBFF!""#, "\\ud83d \u{fffd}!"),
            ("\u{feff}\"a\"", "a"),
        ] {
            assert_eq!(read(text.as_bytes()), Ok(value.into()), "{text}");
        }
    }

    #[test]
    fn a_duplicate_name_is_refused_with_its_path() {
        assert_eq!(refused(r#"{"a":1,"a":1}"#), (String::new(), "name_twice"));
        assert_eq!(
            refused(r#"{"intents":[{},{"to":1,"to":2}]}"#),
            ("/intents/1".into(), "name_twice")
        );
        assert_eq!(
            refused(r#"{"intents":[{"data":{"private":{"x":1,"\u0078":2}}}]}"#),
            ("/intents/0/data".into(), "name_twice")
        );
    }

    #[test]
    fn depth_is_bounded_at_thirty_two_levels_of_data() {
        let nested = |levels: usize| {
            format!(
                r#"{{"intents":[{{"data":{}{}}}]}}"#,
                "[".repeat(levels),
                "]".repeat(levels)
            )
        };
        assert!(read(nested(32).as_bytes()).is_ok());
        assert_eq!(refused(&nested(33)), ("/intents/0/data".into(), "too_deep"));
        assert_eq!(refused(&"[".repeat(1_000_000)).1, "too_deep");
    }

    #[test]
    fn the_number_of_values_is_bounded() {
        let list = |values: usize| format!("[{}0]", "0,".repeat(values - 1));
        assert!(read(list(VALUES_MAX).as_bytes()).is_ok());
        assert_eq!(refused(&list(VALUES_MAX + 1)).1, "too_many_values");
    }

    #[test]
    fn a_number_that_would_lose_precision_is_refused() {
        assert_eq!(
            refused(r#"{"n":18446744073709551616}"#),
            ("/n".into(), "number_inexact")
        );
        assert_eq!(refused("1e300").1, "number_inexact");
        assert!(read(b"-9223372036854775808").is_ok());
    }

    proptest! {
        #[test]
        fn never_panics_on_bytes(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
            let _ = read(&bytes);
        }
    }
}
