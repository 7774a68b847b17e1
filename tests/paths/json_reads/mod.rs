//! Finds the JSON members that an SQL statement reads, so that a test can check that they exist. SQL returns NULL
//! for a missing member, so renaming a serialised Rust field would otherwise go unnoticed.
//!
//! Each read is traced backwards to a parameter or a stored column. In `SELECT j.value ->> 'a' FROM json_each(:x) j`:
//!
//! 1. `reads_at` finds the arrow.
//! 2. `path_of_expression` splits the read into the column `j.value` and the step `/a`.
//! 3. `path_of_column` finds that `j` is `json_each(:x)`, so `j.value` is any element of the parameter: `:x/*`.
//!
//! The result is the path `:x/*/a`. There is no syntax tree: an expression is identified by the position of its last
//! token. Every method here returns `None` for a read that it cannot trace. That becomes an error, so that no read
//! escapes the check.

mod scopes;
mod tokens;

use std::ops::Range;

use serde_json::Value as Json;

use tokens::{Tokens, before_separator};

/// The columns from which SQL reads members.
pub const JSON_COLUMNS: &[(&str, &str)] = &[
    ("alarms", "stops"),
    ("attachments", "body"),
    ("form_submissions", "fields"),
    ("letterbox", "intent"),
    ("letters", "body"),
    ("provider_requests", "body"),
    ("suppressions", "grounds"),
];

/// A parameter or `table.column`, and then the steps into its JSON, as in `:intents/*/keys/0/key`. `*` is any element
/// or member.
type Path = String;

/// Whether the JSON has something at the end of these steps. A null counts, because its name is right.
pub fn has_path(json: &Json, steps: &[&str]) -> bool {
    match (json, steps) {
        (_, []) => true,
        (Json::Array(items), ["*", rest @ ..]) => items.iter().any(|item| has_path(item, rest)),
        (Json::Object(members), ["*", rest @ ..]) => members.values().any(|member| has_path(member, rest)),
        (_, [step, rest @ ..]) => json
            .pointer(&format!("/{step}"))
            .is_some_and(|inner| has_path(inner, rest)),
    }
}

/// Returns the path of each JSON read in `sql`. The error quotes a read that cannot be traced.
pub fn json_paths_read(sql: &str) -> Result<Vec<Path>, String> {
    let sql = Tokens::parse(sql);
    let mut paths = Vec::new();
    for at in 0..sql.tokens.len() {
        let quote = || sql.tokens[at.saturating_sub(3)..sql.tokens.len().min(at + 6)].join(" ");
        paths.extend(sql.reads_at(at).ok_or_else(quote)?);
    }
    Ok(paths)
}

impl Tokens<'_> {
    /// Returns the paths that the JSON operator or function at `at` reads, or an empty list for any other token.
    fn reads_at(&self, at: usize) -> Option<Vec<Path>> {
        match self.get(at).to_lowercase().as_str() {
            "->" | "->>" => Some(vec![self.path_of_expression(self.operand_end(at + 1)?)?]),
            // A string literal such as `'"secret":'` names a member without any JSON function.
            text if text.starts_with('\'') && text.contains("\":") => Some(vec![self.path_of_text_search(at)?]),
            "json_array_length" | "json_each" | "json_extract" | "json_remove" | "json_type" => {
                self.paths_of_call(at, 1)
            }
            "json_replace" | "json_set" => self.paths_of_call(at, 2),
            // These functions read no member by name.
            "json" | "json_array" | "json_group_array" | "json_group_object" | "json_object" | "json_patch"
            | "json_quote" | "json_valid" => Some(Vec::new()),
            unknown_function if unknown_function.starts_with("json") => None,
            _ => Some(Vec::new()),
        }
    }

    /// Traces a search for a member's name in JSON text, such as `instr(body, '"secret":')`.
    fn path_of_text_search(&self, literal_at: usize) -> Option<Path> {
        let [_, member, _] = Vec::from_iter(self.get(literal_at).split('"'))[..] else {
            return None;
        };
        let searched_end = before_separator(literal_at);
        Some(format!("{}/{member}", self.path_of_expression(searched_end)?))
    }

    /// Traces `function(json, path, path, …)`, or with two arguments per path, `function(json, path, value, …)`.
    fn paths_of_call(&self, at: usize, arguments_per_path: usize) -> Option<Vec<Path>> {
        let arguments = self.arguments(at)?;
        let mut paths = Vec::new();
        for path_argument in arguments[1..].iter().step_by(arguments_per_path) {
            let json_source = self.path_of_expression(self.argument_end(at, 0)?)?;
            paths.push(json_source + &self.steps(path_argument.clone())?);
        }
        Some(paths)
    }

    /// The steps that a JSON path or the right side of an arrow names.
    fn steps(&self, tokens: Range<usize>) -> Option<Path> {
        match &self.tokens[tokens] {
            [literal] if literal.starts_with('\'') || literal.parse::<usize>().is_ok() => {
                // `$.a[1]` becomes `/a/1`. SQLite's `#-1`, the last element, becomes `*`.
                let literal = literal.replace("#-1", "*");
                let steps = literal
                    .split(['\'', '$', '.', '[', ']'])
                    .filter(|step| !step.is_empty());
                Some(steps.flat_map(|step| ["/", step]).collect())
            }
            // A key from a column, as in `:x -> family`, may be any member. A key built from a string or a parameter
            // names a particular member that cannot be checked, so it is refused.
            computed => {
                let is_free_of_member_names =
                    |token: &&str| *token == "'$.'" || !token.starts_with(['\'', '"', ':', '?']);
                computed.iter().all(is_free_of_member_names).then(|| "/*".to_owned())
            }
        }
    }

    /// Returns the path of the JSON value of the expression whose last token is at `end`.
    fn path_of_expression(&self, end: usize) -> Option<Path> {
        let start = self.operand_start(end)?;
        // In `x -> 'a'`, the path is that of `x` followed by `/a`.
        if self.previous(start).starts_with("->") {
            return Some(self.path_of_expression(before_separator(start))? + &self.steps(start..end + 1)?);
        }
        let argument = |number: usize| self.path_of_expression(self.argument_end(start, number)?);
        // Only two functions pass JSON through: `json_replace`, and an `iif` whose branches have the same source.
        match self.get(start) {
            "json_replace" => argument(0),
            "iif" if argument(1) == argument(2) => argument(1),
            _ if start != end => None,
            parameter if parameter.starts_with(':') => Some(parameter.to_owned()),
            _ => self.path_of_column(end),
        }
    }

    /// Returns the path of the JSON value of the column named at `at`. That depends on the column's table:
    ///
    /// - A stored table ends the trace, as in `letters.body`.
    /// - The `value` of a `json_each` is any element of what it iterates over.
    /// - For a subquery or a `WITH` table, the trace continues at the expression that defines the column.
    fn path_of_column(&self, at: usize) -> Option<Path> {
        let (alias, column) = self.get(at).split_once('.').unwrap_or(("", self.get(at)));
        let table_at = self.table_of_column(at, alias, column)?;
        match self.get(table_at) {
            name if JSON_COLUMNS.contains(&(name, column)) => Some(format!("{name}.{column}")),
            "json_each" if column == "value" => {
                // `json_each(x, '$.a')` iterates over `x/a`, and `json_each(x)` over `x` itself.
                let explicit_path = self.reads_at(table_at)?.pop();
                let list = match explicit_path {
                    Some(path) => path,
                    None => self.path_of_expression(self.argument_end(table_at, 0)?)?,
                };
                Some(list + "/*")
            }
            _ => self.path_of_expression(self.column_definition_end(table_at, column)?),
        }
    }
}

#[test]
fn a_read_is_traced_to_its_own_parameter_or_column() {
    for (sql, paths) in [
        (
            "SELECT j.value ->> 'a', (SELECT j.value -> 0 FROM json_each(:y) j) FROM json_each(:x) j",
            ":x/*/a :y/*/0",
        ),
        (
            "SELECT value ->> 'a' FROM json_each(:x) UNION SELECT value ->> 'a' FROM json_each(:y)",
            ":x/*/a :y/*/a",
        ),
        (
            "SELECT k.value ->> 'b' FROM json_each(:x) j, json_each(j.value, '$.a') k",
            ":x/*/a/*/b :x/*/a",
        ),
        (
            "SELECT one ->> 'a' FROM (SELECT j.value AS one FROM json_each(:x) j)",
            ":x/*/a",
        ),
        (
            "SELECT JSON_EXTRACT(l.body, '$.a[1]', '$.b') FROM letters l",
            "letters.body/a/1 letters.body/b",
        ),
        ("SELECT instr(body, '\"a\":') FROM attachments", "attachments.body/a"),
        ("SELECT :x->family->>'a' FROM outbox -- sent -> unknown", ":x/* :x/*/a"),
    ] {
        assert_eq!(json_paths_read(sql).unwrap().join(" "), paths, "{sql}");
    }
}

#[test]
fn a_read_that_cannot_be_traced_is_an_error() {
    for sql in [
        "SELECT key FROM json_tree(:x)",
        "SELECT coalesce(:x, :y) ->> 'a'",
        "SELECT :x ->> :member",
        "SELECT :x ->> ('$.a.' || family) FROM outbox",
        "SELECT body ->> 'a' FROM parking",
        "SELECT NEW.body ->> 'a'",
        "SELECT 1 FROM letters WHERE body LIKE '%\"a\":{\"b\":%'",
    ] {
        assert!(json_paths_read(sql).is_err(), "{sql}");
    }
}

#[test]
fn a_path_matches_a_member_only_at_the_right_depth() {
    let json = serde_json::json!([{ "keys": [] }, { "id": null, "keys": [{ "key": 1 }] }]);
    assert!(has_path(&json, &["*", "id"]) && has_path(&json, &["*", "keys", "0", "key"]));
    assert!(!has_path(&json, &["*", "key"]) && !has_path(&json, &["*", "keys", "*", "id"]));
}
