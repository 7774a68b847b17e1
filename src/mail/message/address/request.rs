//! Validates an address field of a JSON request: a string, an object with `email` and `name`, or a list of either.
//!
//! A `Member` is an unvalidated JSON field with its path. Errors are collected in `Problems`, so that one
//! response can list them all.

use serde_json::Value;

use super::{Address, AddressError, from_parts, parse};
use crate::mail::codes::FieldCode;
use crate::mail::message::fields::{self, Member, documented, request};
use crate::mail::problem::{Fault, Problems};

pub(crate) const ADDRESS_EXPECTED: Fault = Fault::new(
    FieldCode::AddressExpected,
    "Send one address, as a string or as an object with email and name.",
);

// The object form of an address. The macro makes each field a `Member`, and generates `take`, which fills the struct.
request! {
    #[schemars(inline)]
    struct Parts<'a> {
        email: String,
        name: Option<String>,
    }
}

impl Member<'_> {
    /// Validates a required address. If it is missing or invalid, adds the error to `problems` and returns `None`.
    pub(crate) fn address(&self, problems: &mut Problems) -> Option<Address> {
        // With `Ok` as its validator, `required` only checks that the field is present.
        let address = match self.required(problems, Ok)? {
            Value::String(text) => parse(text),
            Value::Object(_) => {
                // Split the object into its two fields, and report any others as unknown.
                let Parts { email, name } = self.open(problems, Parts::take)?;
                let email = email.required(problems, fields::text);
                let name = name.optional(problems, fields::text);
                from_parts(email?, name)
            }
            Value::Array(_) => Err(AddressError::Several),
            Value::Null | Value::Bool(_) | Value::Number(_) => {
                problems.refuse(&self.path, ADDRESS_EXPECTED);
                return None;
            }
        };
        problems.ok_or_record(&self.path, address.map_err(AddressError::fault))
    }

    /// Validates one address or a list of at most `count_max`. An absent field gives an empty list.
    pub(crate) fn addresses(&self, count_max: usize, too_many: Fault, problems: &mut Problems) -> Vec<Address> {
        match self.get() {
            Some(Value::Array(list)) if list.is_empty() => Vec::new(),
            Some(Value::Array(_)) => {
                let entries = self.entries(count_max, too_many, problems);
                entries.filter_map(|entry| entry.address(problems)).collect()
            }
            Some(_) => Vec::from_iter(self.address(problems)),
            None => Vec::new(),
        }
    }
}

// Gives the real `Address` its OpenAPI schema. The enum is only a description, and is never constructed.
documented!(self::Address as
    /// One mailbox, as `ada@example.org`, as `Ada <ada@example.org>`, or in parts.
    #[schemars(untagged)]
    enum Address { Text(String), Parts(Parts<'static>) }
);

// The OpenAPI schema of the input of `Member::addresses`.
#[cfg(feature = "schemas")]
#[derive(schemars::JsonSchema)]
#[schemars(untagged, inline)]
#[allow(dead_code, reason = "only its schema is used")]
pub(crate) enum Addresses<const MAX: usize> {
    One(Address),
    Several(#[schemars(length(max = MAX))] Vec<Address>),
}
