//! Parses the *identity* of a requested mail, by which a repeated request is recognised. It is either a free-form
//! `idempotencyKey`, or a *business key* such as `key: {"orderId": 7}`: a tuple of the key fields that the mail's
//! family declares.
//!
//! One key has several *spellings*, which all name the same mail: a number or its text, the fields in any order, and a
//! family's only key field or `idempotencyKey`. Only hashes are stored, so each spelling has to be looked up.

use core::fmt;

use icu_normalizer::ComposingNormalizerBorrowed;
use serde_json::Value;

use crate::mail::codes::FieldCode;
use crate::mail::message::fields::{self, Member, documented, request};
use crate::mail::problem::{Fault, Problems};
use crate::mail::sorting::StableSort;

/// The maximum length of a key field's text, enough for a signed token or a sign-in link. Only its hash is stored.
pub const KEY_TEXT_BYTES_MAX: usize = 2_048;

/// The maximum length of `idempotencyKey`, which equals the provider's limit for its own keys.
pub const CALLER_KEY_BYTES_MAX: usize = 256;

/// The most key fields that are looked up in every order. Three have six orders. A longer key is stored in its
/// [canonical](Identity::canonical) spelling instead.
const REORDERED_FIELDS_MAX: usize = 3;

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
    "Send a whole number, or 1 to 256 printable ASCII characters without a space at either end.",
);

/// Identifies a mail within its family. Its `Debug` shows no value, because a key may be personal data.
#[derive(Clone, PartialEq, Eq)]
pub enum Identity {
    /// The family's key fields with their values, in the order in which the family declares them.
    Tuple(Vec<(String, KeyValue)>),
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
                    *text = ComposingNormalizerBorrowed::new_nfc()
                        .normalize(text.trim())
                        .into_owned();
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
        match self {
            Self::Tuple(fields) if fields.len() > REORDERED_FIELDS_MAX => self.canonical(),
            Self::Tuple(_) | Self::Caller(_) => self.normalised(),
        }
    }

    /// Returns the spellings under which this very request may have been stored. Two spellings of one key may be stored
    /// as two mails, so a match among these outranks any other. A stored key may not have been normalised.
    pub(crate) fn exact_spellings(&self) -> Vec<Self> {
        without_repeats([self.normalised(), self.clone(), self.stored()])
    }

    /// Returns every spelling, the exact ones first. `key_fields` are those of the family, if it exists.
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
        let is_reordered = fields.len() <= REORDERED_FIELDS_MAX;
        let mut tuples = vec![Vec::new()];
        // Insert each field, in each of its forms, at each position of every tuple so far.
        for (name, value) in fields {
            for tuple in core::mem::take(&mut tuples) {
                let first_position = if is_reordered { 0 } else { tuple.len() };
                for form in value.forms() {
                    for at in (first_position..=tuple.len()).rev() {
                        let mut longer = tuple.clone();
                        longer.insert(at, (name.clone(), form.clone()));
                        tuples.push(longer);
                    }
                }
            }
        }
        let others = tuples.into_iter().map(Self::Tuple).chain(caller);
        without_repeats(self.exact_spellings().into_iter().chain(others))
    }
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
        /// A key of the caller's own: a whole number, or 1 to 256 printable ASCII characters.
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

fn caller_key(value: &Value) -> Result<String, Fault> {
    if value.is_number() {
        return value.as_i64().map(|number| number.to_string()).ok_or(CALLER_INVALID);
    }
    fields::valid_text(value, CALLER_INVALID, |key| {
        fields::is_printable(key, CALLER_KEY_BYTES_MAX) && key.trim() == key
    })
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
