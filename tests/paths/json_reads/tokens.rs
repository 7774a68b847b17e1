//! Splits an SQL statement into tokens, and finds parentheses, operands and arguments among them.

use std::ops::Range;

/// A statement without its comments. A name such as `j.value` is one token, and so is a string. Methods take positions
/// of tokens, and return `None` for what they do not understand.
pub struct Tokens<'a> {
    pub tokens: Vec<&'a str>,
}

fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || "_.:".contains(character)
}

impl<'a> Tokens<'a> {
    pub fn parse(sql: &'a str) -> Self {
        let mut tokens = Vec::new();
        let mut rest = sql.trim();
        while !rest.is_empty() {
            // The token is a comment, an arrow, a string, a name, or else one character.
            let length = match rest.as_bytes() {
                [b'-', b'-', ..] => rest.find('\n').unwrap_or(rest.len()),
                [b'-', b'>', b'>', ..] => 3,
                [b'-', b'>', ..] => 2,
                [b'\'', ..] => rest[1..].find('\'').unwrap() + 2,
                _ => rest
                    .find(|character| !is_name_character(character))
                    .unwrap_or(rest.len())
                    .max(1),
            };
            if !rest.starts_with("--") {
                tokens.push(&rest[..length]);
            }
            rest = rest[length..].trim_start();
        }
        Self { tokens }
    }

    /// Returns the token at `at`, or an empty string beyond the end.
    pub fn get(&self, at: usize) -> &'a str {
        self.tokens.get(at).copied().unwrap_or_default()
    }

    pub fn previous(&self, at: usize) -> &'a str {
        self.get(at - 1)
    }

    /// The first of these positions that has one of the `wanted` tokens, passing over whole pairs of parentheses.
    pub fn find_token(&self, mut positions: impl Iterator<Item = usize>, wanted: &[&str]) -> Option<usize> {
        let mut depth = 0;
        positions.find(|at| {
            let token = self.get(*at);
            let is_found = depth == 0 && wanted.contains(&token);
            match token {
                "(" => depth += 1,
                ")" => depth -= 1,
                _ => {}
            }
            is_found
        })
    }

    pub fn find_token_before(&self, at: usize, wanted: &[&str]) -> Option<usize> {
        self.find_token((0..at).rev(), wanted)
    }

    pub fn find_token_after(&self, at: usize, wanted: &[&str]) -> Option<usize> {
        self.find_token(at + 1..self.tokens.len(), wanted)
    }

    pub fn closing_parenthesis(&self, open: usize) -> Option<usize> {
        self.find_token_after(open, &[")"])
    }

    /// Returns the token range of each argument of the function whose name is at `name_at`.
    pub fn arguments(&self, name_at: usize) -> Option<Vec<Range<usize>>> {
        let mut arguments = Vec::new();
        let mut at = name_at + 1;
        while self.get(at) != ")" {
            let end = self.find_token_after(at, &[",", ")"])?;
            arguments.push(at + 1..end);
            at = end;
        }
        Some(arguments)
    }

    /// Returns the position of the last token of a function's argument. `number` counts from zero.
    pub fn argument_end(&self, name_at: usize, number: usize) -> Option<usize> {
        Some(self.arguments(name_at)?.get(number)?.end - 1)
    }

    /// Returns the end of the operand that begins at `start`: `(…)`, `function(…)` or a single token.
    pub fn operand_end(&self, start: usize) -> Option<usize> {
        match (self.get(start), self.get(start + 1)) {
            ("(", _) => self.closing_parenthesis(start),
            (_, "(") => self.closing_parenthesis(start + 1),
            _ => Some(start),
        }
    }

    /// Returns the start of the operand whose last token is at `end`.
    pub fn operand_start(&self, end: usize) -> Option<usize> {
        if self.get(end) != ")" {
            return Some(end);
        }
        let open = self.find_token_before(end, &["("])?;
        let is_call = self.previous(open).starts_with(is_name_character);
        Some(if is_call { open - 1 } else { open })
    }
}

/// Given the position of `b` in `a, b`, `a -> b` or `a AS b`, returns that of the last token of `a`.
pub fn before_separator(at: usize) -> usize {
    at - 2
}
