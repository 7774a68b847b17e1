//! Parses the *identity* of a requested mail, by which a repeated request is recognised. It is either a free-form
//! `idempotencyKey`, or a *business key* such as `key: {"orderId": 7}`: a tuple of the key fields that the mail's
//! family declares.
//!
//! One key has several *spellings*, which all name the same mail: a number or its text, the fields in any order, and a
//! family's only key field or `idempotencyKey`. Hashes find a mail, so each spelling has to be looked up.

use core::fmt;

use icu_normalizer::ComposingNormalizerBorrowed;
use serde_json::Value;

use crate::mail::codes::FieldCode;
use crate::mail::message::fields::{Member, documented, request};
use crate::mail::message::given_key::GivenKey;
use crate::mail::problem::{Fault, Problems};
use crate::mail::sorting::StableSort;

/// The maximum length of a key field's text, enough for a signed token or a sign-in link.
pub const KEY_TEXT_BYTES_MAX: usize = 2_048;

/// The most spellings of a key that are all looked up. A key with more is stored in its
/// [canonical](Identity::canonical) spelling instead.
const SPELLINGS_MAX: usize = 12;

/// The most fields that are put in every order, and the most numbers that are tried in every form.
const VARIED_FIELDS_MAX: usize = 3;

type Fields = Vec<(String, KeyValue)>;

const EXACTLY_ONE_KEY: Fault = Fault::new(
    FieldCode::IdentityRequired,
    "Send exactly one of key and idempotencyKey; it identifies a repeated request. For outboxRow you may omit both, but set neither to undefined.",
);
const NOT_DECLARED: Fault = Fault::new(
    FieldCode::KeyNotDeclared,
    "Send idempotencyKey; this family declares no key fields.",
);
const PART_EXPECTED: Fault = Fault::new(FieldCode::KeyPartExpected, "Send a string or a signed 64-bit integer.");
const PART_INVALID: Fault = Fault::new(
    FieldCode::KeyPartInvalid,
    "Send 1 to 2048 bytes of text without control characters.",
);
const CALLER_INVALID: Fault = Fault::new(
    FieldCode::IdempotencyKeyInvalid,
    "Send a whole number, or 1 to 2048 bytes of text without control characters.",
);

/// Identifies a mail within its family. Its `Debug` shows no value, because a key may be personal data.
#[derive(Clone, PartialEq, Eq)]
pub enum Identity {
    /// The family's key fields with their values, in the order in which the family declares them.
    Tuple(Fields),
    /// The app's `idempotencyKey`.
    Caller(String),
}

/// One value of a tuple. The text `1` and the number 1 have different hashes.
#[derive(Clone, PartialEq, Eq)]
pub enum KeyValue {
    /// 1 to [`KEY_TEXT_BYTES_MAX`] bytes without control characters.
    Text(String),
    /// A whole number.
    Integer(i64),
}

impl Identity {
    /// Returns the identity with its key fields trimmed and in Unicode NFC, so that a stray space does not cause a
    /// second mail.
    pub(crate) fn normalised(&self) -> Self {
        let mut normalised = self.clone();
        if let Self::Tuple(fields) = &mut normalised {
            for (_, value) in fields {
                if let KeyValue::Text(text) = value
                    && !text.trim().is_empty()
                {
                    *text = normalised_text(text);
                }
            }
        }
        normalised
    }

    /// Returns the spelling that is equal for all spellings of one key: numbers as text, the fields by their names, and
    /// a single field as an `idempotencyKey`.
    pub(crate) fn canonical(&self) -> Self {
        let Self::Tuple(mut fields) = self.normalised() else {
            return self.clone();
        };
        if let [(_, value)] = fields.as_slice() {
            return Self::Caller(value.to_text());
        }
        fields.order_by_key(|(name, _)| name.clone());
        for (_, value) in &mut fields {
            *value = KeyValue::Text(value.to_text());
        }
        Self::Tuple(fields)
    }

    /// Returns the spelling under which a new mail is stored.
    pub(crate) fn stored(&self) -> Self {
        match self.normalised() {
            Self::Tuple(fields) if !has_few_spellings(&fields) => self.canonical(),
            normalised @ (Self::Tuple(_) | Self::Caller(_)) => normalised,
        }
    }

    /// Returns the spellings under which this very request may have been stored. Two spellings of one key may be stored
    /// as two mails, so a match among these outranks any other. A stored key may not have been normalised.
    pub(crate) fn exact_spellings(&self) -> Vec<Self> {
        without_repeats([self.normalised(), self.clone(), self.stored()])
    }

    /// Returns the exact spellings, and those that differ only in the forms of numbers.
    pub(crate) fn spellings_in_this_order(&self) -> Vec<Self> {
        let others = match self.normalised() {
            Self::Tuple(fields) => in_each_form(&fields),
            Self::Caller(_) => Vec::new(),
        };
        without_repeats(
            self.exact_spellings()
                .into_iter()
                .chain(others.into_iter().map(Self::Tuple)),
        )
    }

    /// Returns the spellings to look up, the exact ones first. `key_fields` are those of the family, if it exists.
    pub(crate) fn spellings(&self, key_fields: Option<&[&str]>) -> Vec<Self> {
        let (fields, caller) = match (self.normalised(), key_fields) {
            (Self::Caller(key), Some([only])) => (vec![((*only).to_owned(), KeyValue::Text(key))], None),
            (Self::Caller(_), _) => return vec![self.clone()],
            (Self::Tuple(fields), _) => {
                let is_only_field =
                    matches!(fields.as_slice(), [(name, _)] if key_fields.is_none_or(|declared| declared == [name]));
                (fields, is_only_field.then(|| self.canonical()))
            }
        };
        let mut tuples = in_each_form(&fields);
        // A key with many spellings may be stored as it was spelt, too. It is found if only its forms or only its order
        // differ.
        let reordered = if has_few_spellings(&fields) {
            tuples.clone()
        } else {
            vec![fields]
        };
        tuples.extend(reordered.iter().flat_map(in_each_order));
        let others = tuples.into_iter().map(Self::Tuple).chain(caller);
        without_repeats(self.exact_spellings().into_iter().chain(others))
    }
}

fn normalised_text(text: &str) -> String {
    ComposingNormalizerBorrowed::new_nfc()
        .normalize(text.trim())
        .into_owned()
}

fn has_few_spellings(fields: &Fields) -> bool {
    let orders: usize = (1..=fields.len()).product();
    orders << count_numbers(fields) <= SPELLINGS_MAX
}

/// How many fields can be spelt as a number.
fn count_numbers(fields: &Fields) -> usize {
    fields.iter().filter(|(_, value)| value.forms().count() > 1).count()
}

/// Returns the fields with each number as a number or as text. Many numbers only change their forms all together.
fn in_each_form(fields: &Fields) -> Vec<Fields> {
    if count_numbers(fields) > VARIED_FIELDS_MAX {
        let all_as = |is_text| {
            Vec::from_iter(fields.iter().map(|(name, value)| {
                let form = value.forms().find(|form| matches!(form, KeyValue::Text(_)) == is_text);
                (name.clone(), form.unwrap_or_else(|| value.clone()))
            }))
        };
        return vec![all_as(true), all_as(false)];
    }
    fields.iter().fold(vec![Vec::new()], |tuples, (name, value)| {
        let longer = |tuple: Fields| {
            value
                .forms()
                .map(move |form| [tuple.clone(), vec![(name.clone(), form)]].concat())
        };
        tuples.into_iter().flat_map(longer).collect()
    })
}

/// Returns the fields in every order, or in none if they are too many.
fn in_each_order(fields: &Fields) -> Vec<Fields> {
    if fields.len() > VARIED_FIELDS_MAX {
        return Vec::new();
    }
    fields.iter().fold(vec![Vec::new()], |tuples, field| {
        let longer = |tuple: Fields| {
            (0..=tuple.len()).map(move |at| {
                let mut longer = tuple.clone();
                longer.insert(at, field.clone());
                longer
            })
        };
        tuples.into_iter().flat_map(longer).collect()
    })
}

fn without_repeats(spellings: impl IntoIterator<Item = Identity>) -> Vec<Identity> {
    let mut distinct = Vec::new();
    for spelling in spellings {
        if !distinct.contains(&spelling) {
            distinct.push(spelling);
        }
    }
    distinct
}

impl KeyValue {
    fn to_text(&self) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Integer(number) => number.to_string(),
        }
    }

    /// The value itself, and then its text or its number. `007` is only a text, because no number is printed so.
    fn forms(&self) -> impl Iterator<Item = Self> {
        let other = match self {
            Self::Text(text) => text
                .parse()
                .ok()
                .map(Self::Integer)
                .filter(|number| number.to_text() == *text),
            Self::Integer(_) => Some(Self::Text(self.to_text())),
        };
        [self.clone()].into_iter().chain(other)
    }
}

impl fmt::Debug for Identity {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Identity(..)")
    }
}

impl fmt::Debug for KeyValue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("KeyValue(..)")
    }
}

// `request!` turns each field into a `Member`: unvalidated JSON with its path. The types written here only
// describe the fields in OpenAPI.
request! {
    struct IdentityRequest<'a> {
        /// The business key: a value for each key field of the family.
        key: Option<std::collections::BTreeMap<String, KeyValue>>,
        /// A key of the caller's own: a whole number, or 1 to 2048 bytes of text.
        idempotency_key: Option<KeyValue>,
    }
}

// Gives `KeyValue` the OpenAPI schema of this enum.
documented!(KeyValue as
    /// A key, or one of its fields. "7" and 7 are the same.
    #[schemars(untagged)]
    enum KeyPart { Text(String), Number(i64) }
);

impl IdentityRequest<'_> {
    /// Returns the key in the app's own spelling, once it has passed its check.
    pub(crate) fn as_given(&self, revision: u32) -> GivenKey {
        let mut key = self.key.get().cloned();
        if let Some(Value::Object(fields)) = &mut key {
            fields.retain(|_, value| !value.is_null());
        }
        GivenKey {
            idempotency_key: self.idempotency_key.get().cloned(),
            key,
            revision,
            replaced: None,
        }
    }

    /// Validates that exactly one kind of key was sent. `key_fields` is `None` for an unknown family, whose tuple
    /// cannot be checked.
    ///
    /// On an error, `ok_or_record`, `optional` and `required` add it to `problems` and return `None`.
    pub(crate) fn check(&self, key_fields: Option<&[String]>, problems: &mut Problems) -> Option<Identity> {
        match (self.key.is_sent(), self.idempotency_key.is_sent()) {
            (true, true) | (false, false) => problems.ok_or_record(&self.key.path, Err(EXACTLY_ONE_KEY)),
            (false, true) => self
                .idempotency_key
                .optional(problems, caller_key)
                .map(Identity::Caller),
            (true, false) => parse_key_fields(&self.key, key_fields?, problems).map(Identity::Tuple),
        }
    }
}

fn parse_key_fields(
    key: &Member<'_>,
    key_fields: &[String],
    problems: &mut Problems,
) -> Option<Vec<(String, KeyValue)>> {
    if key_fields.is_empty() {
        // With an empty tuple, all mails of the family would be duplicates of each other.
        return problems.ok_or_record(&key.path, Err(NOT_DECLARED));
    }
    // `open` reads the key as a JSON object, and reports every member that is not taken as unknown.
    let parts: Vec<Member<'_>> = key.open(problems, |key| key_fields.iter().map(|field| key.take(field)).collect())?;
    // Every field is checked first, so that all errors are reported.
    let values: Vec<_> = key_fields
        .iter()
        .zip(parts)
        .map(|(field, part)| Some((field.clone(), part.required(problems, key_value)?)))
        .collect();
    values.into_iter().collect()
}

fn key_value(value: &Value) -> Result<KeyValue, Fault> {
    match value {
        Value::String(text) => {
            if text.is_empty() || text.len() > KEY_TEXT_BYTES_MAX || text.contains(char::is_control) {
                return Err(PART_INVALID);
            }
            Ok(KeyValue::Text(text.clone()))
        }
        Value::Number(number) => number.as_i64().map(KeyValue::Integer).ok_or(PART_EXPECTED),
        Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_) => Err(PART_EXPECTED),
    }
}

/// It takes what a key field takes, since it may stand for one.
fn caller_key(value: &Value) -> Result<String, Fault> {
    let key = key_value(value).ok().map(|key| normalised_text(&key.to_text()));
    key.filter(|key| !key.is_empty()).ok_or(CALLER_INVALID)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const NAMES: [&str; 6] = ["e", "b", "f", "a", "d", "c"];

    /// Spells the key with these values in some way that a family with as many fields accepts.
    fn spelling(values: Vec<i64>) -> impl Strategy<Value = Identity> {
        let forms = prop::collection::vec(any::<bool>(), values.len());
        let order = Just(Vec::from_iter(0..values.len())).prop_shuffle();
        (forms, order, any::<bool>()).prop_map(move |(is_text, order, is_caller)| match values.as_slice() {
            [only] if is_caller => Identity::Caller(only.to_string()),
            _ => Identity::Tuple(Vec::from_iter(order.into_iter().map(|at| {
                let value = KeyValue::Integer(values[at]).forms().nth(usize::from(is_text[at]));
                (NAMES[at].to_owned(), value.unwrap())
            }))),
        })
    }

    proptest! {
        #[test]
        fn every_spelling_finds_what_any_other_has_stored(
            (count, one, other) in prop::collection::vec(-9..9_i64, 1..=NAMES.len())
                .prop_flat_map(|values| (Just(values.len()), spelling(values.clone()), spelling(values)))
        ) {
            prop_assert_eq!(one.canonical(), other.canonical());
            let spellings = one.spellings(Some(&NAMES[..count]));
            prop_assert!(spellings.contains(&other.stored()));
            prop_assert!(spellings.iter().all(|spelling| spelling.canonical() == one.canonical()));
            prop_assert_eq!(&spellings[0], &one);
            prop_assert!(spellings.len() <= SPELLINGS_MAX + 2);
        }
    }

    #[test]
    fn a_key_with_many_spellings_is_found_as_it_was_spelt_in_another_order_or_other_forms() {
        let key = |names: &str, form: fn(i64) -> KeyValue| {
            Identity::Tuple(Vec::from_iter(
                names.chars().map(|name| (name.to_string(), form(name as i64))),
            ))
        };
        let text = |number: i64| KeyValue::Text(number.to_string());
        let finds = |asked: Identity, stored| asked.spellings(None).contains(&stored);
        assert!(finds(key("bca", KeyValue::Integer), key("cab", KeyValue::Integer)));
        for names in ["cba", "hgfedcba"] {
            assert!(finds(key(names, text), key(names, KeyValue::Integer)), "{names}");
            assert!(finds(key(names, KeyValue::Integer), key(names, text)), "{names}");
        }
    }

    #[test]
    fn a_text_that_no_number_prints_is_no_number() {
        for text in ["007", "+7", "-0", "7.0", "9223372036854775808"] {
            assert_eq!(KeyValue::Text(text.to_owned()).forms().count(), 1, "{text}");
        }
    }

    #[test]
    fn only_the_declared_field_stands_for_an_idempotency_key() {
        let key = Identity::Tuple(vec![("again".to_owned(), KeyValue::Text("x".to_owned()))]);
        assert_eq!(key.spellings(Some(&["userId"])).len(), 1);
        assert!(key.spellings(None).contains(&Identity::Caller("x".to_owned())));
    }
}
