//! Validates an outside object member by member, and collects the errors.

use serde_json::{Map, Value};

use super::address::{self, Address};
use crate::mail::codes::FieldCode;
use crate::mail::problem::{Fault, Pointer, Problems};
use crate::mail::time::{Millis, TimeError};

pub(crate) const REQUIRED: Fault = Fault::new(FieldCode::Required, "Add this field.");
pub(crate) const FIELD_UNKNOWN: Fault = Fault::new(FieldCode::FieldUnknown, "Remove this field or correct its name.");
const OBJECT_EXPECTED: Fault = Fault::new(FieldCode::ObjectExpected, "Send an object, or leave the field out.");
const STRING_EXPECTED: Fault = Fault::new(FieldCode::StringExpected, "Send a string, or leave the field out.");
pub(crate) const ADDRESS_EXPECTED: Fault = Fault::new(
    FieldCode::AddressExpected,
    "Send one address, as a string or as an object with email and name.",
);
const TIME_INVALID: Fault = Fault::new(
    FieldCode::TimeInvalid,
    "Send an RFC 3339 time such as 2026-01-31T09:00:00Z.",
);
const TIME_WITHOUT_OFFSET: Fault = Fault::new(
    FieldCode::TimeWithoutOffset,
    "Add the offset to the time, such as Z or +02:00.",
);
pub(crate) const TIME_OUT_OF_RANGE: Fault = Fault::new(
    FieldCode::TimeOutOfRange,
    "Send a time between the years 1970 and 9999.",
);

/// An object from outside whose member names are all known.
pub(crate) struct Fields<'a> {
    members: &'a Map<String, Value>,
    place: Pointer,
}

impl<'a> Fields<'a> {
    /// Opens an object. Each member that is not `known` gets an error under its own path.
    pub(crate) fn open(
        value: &'a Value,
        place: &Pointer,
        known: impl Fn(&str) -> bool,
        problems: &mut Problems,
    ) -> Option<Self> {
        let members = problems.keep(place, object(value))?;
        for name in members.keys().filter(|name| !known(name)) {
            problems.refuse(&place.field(name), FIELD_UNKNOWN);
        }
        Some(Self {
            members,
            place: place.clone(),
        })
    }

    /// The member's path, whether it exists or not.
    pub(crate) fn place(&self, name: &str) -> Pointer {
        self.place.field(name)
    }

    /// Returns the member. Null counts as absent, because many programs write it for an omitted value.
    pub(crate) fn get(&self, name: &str) -> Option<&'a Value> {
        self.members.get(name).filter(|value| !value.is_null())
    }

    /// Whether the member is present and not null.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// A member that may be left out. `None` where it is absent or was refused.
    pub(crate) fn optional<T>(
        &self,
        name: &str,
        problems: &mut Problems,
        check: impl FnOnce(&'a Value) -> Result<T, Fault>,
    ) -> Option<T> {
        let value = self.get(name)?;
        problems.keep(&self.place(name), check(value))
    }

    /// A member that must be there.
    pub(crate) fn required<T>(
        &self,
        name: &str,
        problems: &mut Problems,
        check: impl FnOnce(&'a Value) -> Result<T, Fault>,
    ) -> Option<T> {
        let value = problems.keep(&self.place(name), self.members.get(name).ok_or(REQUIRED))?;
        problems.keep(&self.place(name), check(value))
    }

    /// An address that may be left out.
    pub(crate) fn optional_address(&self, name: &str, problems: &mut Problems) -> Option<Address> {
        address(self.get(name)?, &self.place(name), problems)
    }

    /// One address or a list of at most `count_max`; none where the member is absent.
    pub(crate) fn addresses(
        &self,
        name: &str,
        count_max: usize,
        too_many: Fault,
        problems: &mut Problems,
    ) -> Vec<Address> {
        let place = self.place(name);
        match self.get(name) {
            Some(Value::Array(list)) if list.len() > count_max => {
                problems.refuse(&place, too_many);
                Vec::new()
            }
            Some(Value::Array(list)) => {
                let entries = list.iter().enumerate();
                entries
                    .filter_map(|(index, entry)| address(entry, &place.index(index), problems))
                    .collect()
            }
            _ => Vec::from_iter(self.optional_address(name, problems)),
        }
    }

    /// An address that must be there.
    pub(crate) fn required_address(&self, name: &str, problems: &mut Problems) -> Option<Address> {
        let value = problems.keep(&self.place(name), self.members.get(name).ok_or(REQUIRED))?;
        address(value, &self.place(name), problems)
    }
}

/// The members of an object.
pub(crate) fn object(value: &Value) -> Result<&Map<String, Value>, Fault> {
    value.as_object().ok_or(OBJECT_EXPECTED)
}

/// The text of a string.
pub(crate) fn text(value: &Value) -> Result<&str, Fault> {
    value.as_str().ok_or(STRING_EXPECTED)
}

/// An RFC 3339 time with an offset.
pub(crate) fn time(value: &Value) -> Result<Millis, Fault> {
    Millis::parse_rfc3339(text(value)?).map_err(|error| match error {
        TimeError::Invalid => TIME_INVALID,
        TimeError::WithoutOffset => TIME_WITHOUT_OFFSET,
        TimeError::OutOfRange => TIME_OUT_OF_RANGE,
    })
}

/// One address: a string, or an object with `email` and perhaps `name`.
fn address(value: &Value, place: &Pointer, problems: &mut Problems) -> Option<Address> {
    match value {
        Value::String(text) => problems.keep(place, address::parse(text).map_err(|error| error.fault())),
        Value::Object(_) => {
            let fields = Fields::open(value, place, |name| matches!(name, "email" | "name"), problems)?;
            let email = fields.required("email", problems, text);
            let name = fields.optional("name", problems, text);
            let result = address::from_parts(email?, name).map_err(|error| error.fault());
            problems.keep(place, result)
        }
        Value::Array(_) => {
            problems.refuse(place, address::AddressError::Several.fault());
            None
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {
            problems.refuse(place, ADDRESS_EXPECTED);
            None
        }
    }
}
