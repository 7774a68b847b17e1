//! The statements that stand as files under `queries/`, one for each question, with named parameters.

/// The statement of this file, with its arguments: `query!("consume/claim", ids = ids, now = now)`. A name that the file does not
/// have, or that is missing here, stops every test that runs the statement.
macro_rules! query {
    ($file:literal $(, $name:ident = $value:expr)* $(,)?) => {{
        const SQL: &str = $crate::db::query::after_comment(include_str!(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/src/db/queries/",
            $file,
            ".sql"
        )));
        $crate::ports::database::Statement {
            sql: SQL,
            names: vec![$(stringify!($name)),*],
            args: vec![$($crate::ports::database::Argument::to_value($value)),*],
        }
    }};
}

/// The text of a file behind the lines of its first comment, which the database need not read.
pub(in crate::db) const fn after_comment(file: &'static str) -> &'static str {
    let mut rest = file.as_bytes();
    while let [b'-', b'-', line @ ..] = rest {
        rest = line;
        while let [byte, behind @ ..] = rest {
            rest = behind;
            if *byte == b'\n' {
                break;
            }
        }
    }
    match core::str::from_utf8(rest) {
        Ok(text) => text,
        Err(_) => file,
    }
}

/// A list as an argument that `json_each` reads.
pub(in crate::db) fn json(list: &impl serde::Serialize) -> libsql::Value {
    // Structs of texts and numbers always have a JSON form.
    libsql::Value::Text(serde_json::to_string(list).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_comment_is_left_out_and_no_other() {
        assert_eq!(
            after_comment("-- One.\n-- Two.\nSELECT 1\n  -- Three.\n"),
            "SELECT 1\n  -- Three.\n"
        );
        assert_eq!(after_comment("SELECT 1"), "SELECT 1");
    }
}
