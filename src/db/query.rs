//! Embeds the SQL files in the Worker at compile time.
//!
//! Statements are files under `queries/`, with named parameters. A rule that several statements need is a file under
//! `fragments/`; a statement includes it as `{name}`. `build.rs` splices it in, drops the comment lines and joins the
//! other lines, so comments and layout cost nothing at run time.

/// Builds the statement in a file with its arguments: `query!("consume/claim", ids = json(&ids), now)`. As in a struct
/// literal, `now` is short for `now = now`.
///
/// An unknown fragment does not compile. A parameter that is unknown or missing fails every test that runs the
/// statement.
macro_rules! query {
    ($file:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        const SQL: &str = include_str!(concat!(env!("OUT_DIR"), "/queries/", $file, ".sql"));
        $crate::ports::database::Statement {
            sql: std::borrow::Cow::Borrowed(SQL),
            names: &[$(stringify!($name)),*],
            args: vec![$($crate::ports::database::Argument::to_value(argument!($name $(= $value)?))),*],
            guard: None,
        }
    }};
}

/// Like `query!`, for a statement that writes the operator log. `by` supplies `:now`, `:operator` and `:note`.
macro_rules! log_query {
    ($file:literal, $by:ident, $($arguments:tt)*) => {
        query!($file, now = $by.now, operator = $by.operator, note = $by.note, $($arguments)*)
    };
}

/// The value of one argument of `query!`.
macro_rules! argument {
    ($name:ident) => {
        $name
    };
    ($name:ident = $value:expr) => {
        $value
    };
}

/// The text that is sent for a file under `queries/`. For tests that look at every statement.
///
/// # Panics
/// If the file names an unknown fragment.
pub fn statement_text(file: &str) -> String {
    const FRAGMENTS: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/fragments.rs"));
    let text = super::splice::splice(file, FRAGMENTS);
    assert!(text.is_ok(), "{text:?}");
    text.unwrap_or_default()
}

/// A list as an argument that `json_each` reads.
pub(super) fn json(list: &impl serde::Serialize) -> libsql::Value {
    // Structs of strings and numbers always serialize.
    libsql::Value::Text(serde_json::to_string(list).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_layout_are_left_out() {
        assert_eq!(
            statement_text("-- One.\nSELECT max(\r\n  1,\n\n  -- Two.\n  2\n)\nAS a\n"),
            "SELECT max(1, 2) AS a"
        );
        assert_eq!(statement_text("SELECT 1"), "SELECT 1");
    }

    #[test]
    fn fragments_are_spliced_in_without_their_comments() {
        assert_eq!(
            statement_text("-- {none}\nSELECT {suppression_in_force} AS a"),
            "SELECT (lifted_at IS NULL AND (until IS NULL OR until > :now)) AS a"
        );
        // This fragment includes another one, which must be expanded too.
        let nested = statement_text("{fingerprint_conflict}");
        assert!(nested.contains("existing.fingerprint_version") && !nested.contains(['{', '}']));
    }

    #[test]
    #[should_panic(expected = "{nothing} is not in")]
    fn an_unknown_fragment_is_refused() {
        statement_text("SELECT {nothing}");
    }
}
