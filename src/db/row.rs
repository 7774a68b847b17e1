//! Decodes database rows into structs, by reading each member from the column with its name.
//!
//! The readers come from a small macro, because derived ones for every type of row would be a tenth of the Worker's
//! size.

use libsql::Value;

use crate::mail::attempt::Outcome;
use crate::mail::blame::Blame;
use crate::mail::delivery::{BounceType, EventKind};
use crate::mail::family::HiddenFrom;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{DatabaseError, Rows};

/// One row, with the names of its columns.
#[derive(Clone, Copy)]
pub struct Row<'a> {
    columns: &'a [String],
    values: &'a [Value],
}

/// A type that can be read from one column.
pub trait Column: Sized {
    /// Whether this type reads blobs. For all other types, a blob counts as NULL.
    const BYTES: bool = false;

    /// The value as the member's type; `None` if it does not fit.
    fn read(value: &Value) -> Option<Self>;
}

/// A type that can be read from a whole row. The macro `row` implements it.
pub trait FromRow: Sized {
    /// The row as a value.
    ///
    /// # Errors
    /// [`DatabaseError::Shape`] where a column is missing or holds another type.
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError>;
}

impl Row<'_> {
    /// Reads the column with this name. A missing column counts as NULL.
    ///
    /// # Errors
    /// [`DatabaseError::Shape`] where it holds another type.
    pub fn get<C: Column>(self, name: &str) -> Result<C, DatabaseError> {
        let value = self.value(name);
        let counts_as_null = value.is_blob() && !C::BYTES;
        C::read(if counts_as_null { &Value::Null } else { value }).ok_or(DatabaseError::Shape)
    }

    /// The names of its columns.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.columns.iter().map(String::as_str)
    }

    fn value(&self, name: &str) -> &Value {
        let named = self
            .columns
            .iter()
            .zip(self.values)
            .rfind(|(column, _)| *column == name);
        named.map_or(&Value::Null, |(_, value)| value)
    }
}

impl Rows {
    /// The rows as values of `T`, by column name.
    ///
    /// # Errors
    /// [`DatabaseError::Shape`] where a row does not fit.
    pub fn decode<T: FromRow>(&self) -> Result<Vec<T>, DatabaseError> {
        let mut decoded = Vec::with_capacity(self.rows.len());
        for values in &self.rows {
            decoded.push(T::from_row(Row {
                columns: &self.columns,
                values,
            })?);
        }
        Ok(decoded)
    }

    /// The first row as a value of `T`, if there is one.
    pub(super) fn first<T: FromRow>(&self) -> Result<Option<T>, DatabaseError> {
        Ok(self.decode()?.into_iter().next())
    }
}

/// A member of a decoded struct: a single column, or a nested struct that is read from the same row.
pub(crate) trait Member: Sized {
    fn of_row(row: Row<'_>, name: &str) -> Result<Self, DatabaseError>;
}

impl<C: Column> Member for C {
    fn of_row(row: Row<'_>, name: &str) -> Result<Self, DatabaseError> {
        row.get(name)
    }
}

/// Implements `FromRow` for a struct: `#[derive_with(row)]`. The module `mail` must not depend on the database, so its
/// structs are listed with their members instead: `row!(Name { member, other = "column" })`.
macro_rules! row {
    ($(#[$_meta:meta])* $_vis:vis struct $name:ident { $($(#[$_doc:meta])* $_pub:vis $member:ident: $_type:ty),* $(,)? }) => {
        $crate::db::row::row!($name { $($member),* });
    };
    ($name:ident { $($member:ident $(= $column:literal)?),* $(,)? }) => {
        impl $crate::db::row::FromRow for $name {
            fn from_row(row: $crate::db::row::Row<'_>) -> Result<Self, $crate::ports::database::DatabaseError> {
                // `[..][0]` picks the explicit column name if there is one, and otherwise the member's name.
                Ok(Self { $($member: $crate::db::row::Member::of_row(row, [$($column,)? stringify!($member)][0])?),* })
            }
        }
    };
}
pub(crate) use macro_rules_attribute::macro_rules_derive as derive_with;
pub(crate) use row;

/// Lets these structs be members of others, read from the same row.
macro_rules! parts {
    ($($part:ty),*) => {
        $(impl $crate::db::row::Member for $part {
            fn of_row(row: $crate::db::row::Row<'_>, _: &str) -> Result<Self, $crate::ports::database::DatabaseError> {
                $crate::db::row::FromRow::from_row(row)
            }
        })*
    };
}
pub(crate) use parts;

/// Lets a column be read as this enum, through its function `of`: `words!(Name)`.
macro_rules! words {
    ($name:ty) => {
        impl $crate::db::row::Column for $name {
            fn read(value: &libsql::Value) -> Option<Self> {
                Self::of($crate::db::row::text_of(value)?)
            }
        }
    };
}
pub(crate) use words;

/// Lets a column with a JSON list be read as a `Vec` of these types. NULL is an empty list.
macro_rules! json_lists {
    ($($item:ty),*) => {
        $(impl $crate::db::row::Column for Vec<$item> {
            fn read(value: &libsql::Value) -> Option<Self> {
                serde_json::from_str($crate::db::row::text_of(value).unwrap_or("[]")).ok()
            }
        })*
    };
}
pub(crate) use json_lists;

words!(Status);
words!(Outcome);
words!(EventKind);
words!(BounceType);
words!(Blame);
words!(HiddenFrom);

/// A text, where the column holds one.
pub(crate) fn text_of(value: &Value) -> Option<&str> {
    value.as_text().map(String::as_str)
}

impl Column for String {
    fn read(value: &Value) -> Option<Self> {
        value.as_text().cloned()
    }
}

impl Column for Vec<u8> {
    const BYTES: bool = true;

    fn read(value: &Value) -> Option<Self> {
        value.as_blob().cloned()
    }
}

impl Column for i64 {
    fn read(value: &Value) -> Option<Self> {
        value.as_integer().copied()
    }
}

impl Column for Millis {
    fn read(value: &Value) -> Option<Self> {
        i64::read(value).map(Self::new)
    }
}

impl Column for bool {
    fn read(value: &Value) -> Option<Self> {
        i64::read(value).map(|number| number != 0)
    }
}

/// Whole numbers of a narrower type; one that is too large does not fit.
macro_rules! narrower {
    ($($number:ty),*) => {
        $(impl Column for $number {
            fn read(value: &Value) -> Option<Self> {
                Self::try_from(i64::read(value)?).ok()
            }
        })*
    };
}
narrower!(u8, u16, u32, usize);

/// A row of a single column is read as that column's value, without a struct.
macro_rules! single_column {
    ($($value:ty),*) => {
        $(impl FromRow for $value {
            fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
                let [value] = row.values else {
                    return Err(DatabaseError::Shape);
                };
                Self::read(value).ok_or(DatabaseError::Shape)
            }
        })*
    };
}
single_column!(String, i64, Millis, usize, bool);

/// A row of which only the existence matters.
impl FromRow for () {
    fn from_row(_: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(())
    }
}

impl<C: Column> Column for Option<C> {
    fn read(value: &Value) -> Option<Self> {
        if value.is_null() {
            Some(None)
        } else {
            C::read(value).map(Some)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Eq)]
    #[derive_with(row)]
    struct Example {
        id: String,
        times: u8,
        at: Option<i64>,
    }

    fn decode(columns: &[&str], values: Vec<Value>) -> Result<Vec<Example>, DatabaseError> {
        Rows {
            columns: columns.iter().map(|name| (*name).to_owned()).collect(),
            rows: vec![values],
            affected: 0,
        }
        .decode()
    }

    #[test]
    fn members_are_read_by_name_whatever_the_order() {
        let row = decode(
            &["at", "other", "times", "id"],
            vec![
                Value::Integer(7),
                Value::Real(0.5),
                Value::Integer(255),
                Value::Text("a".into()),
            ],
        );
        let id = "a".to_owned();
        assert_eq!(
            row,
            Ok(vec![Example {
                id,
                times: 255,
                at: Some(7)
            }])
        );
    }

    #[test]
    fn a_column_that_is_missing_is_null() {
        let row = decode(&["times", "id"], vec![Value::Integer(0), Value::Text(String::new())]);
        let id = String::new();
        assert_eq!(row, Ok(vec![Example { id, times: 0, at: None }]));
        assert_eq!(
            decode(&["id"], vec![Value::Text("a".into())]),
            Err(DatabaseError::Shape)
        );
    }

    #[test]
    fn a_row_of_another_shape_is_refused() {
        let text = || Value::Text("a".into());
        // Each row has one bad value: an `id` that is not text, a `times` that is no `u8`, or an `at` that is no
        // integer.
        for (id, times, at) in [
            (Value::Null, Value::Integer(1), Value::Null),
            (Value::Integer(1), Value::Integer(1), Value::Null),
            (Value::Blob(vec![97]), Value::Integer(1), Value::Null),
            (text(), Value::Integer(256), Value::Null),
            (text(), Value::Integer(-1), Value::Null),
            (text(), Value::Real(1.0), Value::Null),
            (text(), Value::Integer(1), text()),
            (text(), Value::Integer(1), Value::Real(1.0)),
        ] {
            assert_eq!(
                decode(&["id", "times", "at"], vec![id, times, at]),
                Err(DatabaseError::Shape)
            );
        }
    }

    #[test]
    fn an_enum_is_read_only_from_its_stored_name() {
        assert_eq!(
            Status::read(&Value::Text("dead_letter".into())),
            Some(Status::DeadLetter)
        );
        assert_eq!(Status::read(&Value::Text("DeadLetter".into())), None);
        assert_eq!(Status::read(&Value::Integer(1)), None);
    }
}
