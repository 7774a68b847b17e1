//! Finds the table that a column in an SQL statement belongs to, and the expression that defines the column. A test
//! uses this to trace JSON that SQL reads back to its source. In `SELECT j.value FROM json_each(o.body) j`, the table
//! of `j.value` is `json_each(o.body)`, and its defining expression is `o.body`.
//!
//! Every `usize` is the position of a token. `table_at` is where a table reference starts: at a table's name, at
//! `json_each`, or at the parenthesis that opens a subquery. The `find_token…` methods skip whole pairs of parentheses,
//! so a search for `(` or `)` finds the one that encloses its starting point.

use std::ops::Range;

use super::JSON_COLUMNS;
use super::tokens::{Tokens, before_separator};

impl Tokens<'_> {
    /// Finds the table that provides `alias.column` at position `at`. As in SQL, the innermost query wins.
    ///
    /// For an unqualified column, `alias` is empty. Its table is then a stored one that is listed with this column in
    /// `JSON_COLUMNS`, or one for which the statement itself defines the column.
    pub fn table_of_column(&self, at: usize, alias: &str, column: &str) -> Option<usize> {
        let provides_column = |table_at: &usize| {
            let name = self.get(*table_at);
            if alias.is_empty() {
                JSON_COLUMNS.contains(&(name, column)) || self.column_definition_end(*table_at, column).is_some()
            } else {
                name == alias || self.alias(*table_at) == Some(alias)
            }
        };
        let tables = (1..self.tokens.len()).filter(|table_at| self.starts_table_reference(*table_at));
        let visible = tables
            .filter(provides_column)
            .filter(|table_at| self.enclosing_query(*table_at).contains(&at));
        visible.min_by_key(|table_at| self.enclosing_query(*table_at).len())
    }

    /// Finds the last token of the expression from which a table gets this column. That is `body` in each case:
    ///
    /// - `json_each(o.body)`, for the column `value`.
    /// - `(SELECT o.body AS item FROM …)`, for the column `item`.
    /// - The name `list`, after `WITH list AS MATERIALIZED (SELECT o.body FROM …)`, for the column `body`.
    ///
    /// Returns `None` for any other kind of table, or if the table has no such column.
    pub fn column_definition_end(&self, table_at: usize, column: &str) -> Option<usize> {
        // Find the parenthesis that opens the subquery or the definition of the `WITH` table.
        let open = match self.get(table_at) {
            "json_each" if column == "value" => return self.argument_end(table_at, 0),
            "(" => table_at,
            name => {
                let header = [name, "AS", "MATERIALIZED"];
                (0..self.tokens.len()).find(|at| self.get(*at) == "(" && self.tokens[..*at].ends_with(&header))?
            }
        };
        // Find the column in the select list, as `expression AS column` or by itself.
        let select_list = open + 1..self.find_token_after(open, &["FROM", ")"])?;
        let at = self.find_token(select_list, &[column])?;
        let end = if self.previous(at) == "AS" {
            before_separator(at)
        } else {
            at
        };
        // In `SELECT body || x`, the name is only an operand, and defines no column.
        let ends_list_item = [",", "FROM"].contains(&self.get(at + 1));
        ends_list_item.then_some(end)
    }

    /// Whether the token at `at` starts a table reference: after `FROM`, `JOIN`, `UPDATE` or a comma in a `FROM`
    /// clause.
    fn starts_table_reference(&self, at: usize) -> bool {
        let clause = || self.find_token_before(at, &["(", "SELECT", "FROM", "SET", "BY", "RETURNING"]);
        match self.previous(at) {
            "," => clause().is_some_and(|clause| self.get(clause) == "FROM"),
            before => ["FROM", "JOIN", "UPDATE"].contains(&before),
        }
    }

    /// Returns the token after the table reference and an optional `AS`, which is its alias if it has one.
    fn alias(&self, table_at: usize) -> Option<&str> {
        let end = match self.get(table_at) {
            "json_each" => self.closing_parenthesis(table_at + 1)?,
            "(" => self.closing_parenthesis(table_at)?,
            _ => table_at,
        };
        match self.get(end + 1) {
            "AS" => Some(self.get(end + 2)),
            alias => Some(alias),
        }
    }

    /// Returns the token range of the innermost query that contains `at`.
    fn enclosing_query(&self, at: usize) -> Range<usize> {
        let start = self.find_token_before(at, &["(", "UNION", "EXCEPT", "INTERSECT", ";"]);
        // The search includes `at` itself, which may open a subquery whose `)` must be skipped.
        let end = self.find_token_after(at - 1, &[")", "UNION", "EXCEPT", "INTERSECT", ";"]);
        start.unwrap_or(0)..end.unwrap_or(self.tokens.len())
    }
}
