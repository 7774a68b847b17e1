//! Collects the *checks* to insert into a template's source. A check is a filter behind a value, which validates the
//! value when a mail is rendered. From the filter's argument, the Worker finds out which value of the mail's data was
//! missing or invalid (`sealpost::render::blame`).
//!
//! For example, after `{% set price = order.cents %}`, `price * 2` becomes `price|_number("price #120 cents") * 2`:
//!
//! - `price` is the value's name in the template.
//! - `#` says that a number is expected, and `120` is the check's byte offset in the file.
//! - `cents` is the value's name in the data.

use std::collections::BTreeMap;

use minijinja::machinery::ast::Expr;

use super::expressions::name_of;
use super::{Analyser, Referent};
use crate::rewrite::{Edit, Rank};
use crate::shape::{ITEM, Kind};

/// A file's checks, each with its value's names in the data. In a macro, every call can add another name.
pub(crate) type Checks = BTreeMap<Check, Vec<String>>;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Check {
    offset: usize,
    filter: &'static str,
    name_in_template: String,
    type_sign: char,
    /// Text to insert directly behind the filter, such as the `)` when `-a` becomes `-(a|check)`.
    pub(super) suffix: &'static str,
}

impl Check {
    pub(super) fn new(filter: &'static str, value: &Expr<'_>, kind: Kind) -> Self {
        Self {
            offset: value.span().end_offset as usize,
            filter,
            name_in_template: dotted_name(value),
            type_sign: match kind {
                Kind::Number | Kind::Summand => '#',
                // A number or a numeric string.
                Kind::Amount => '$',
                // The filter that formats the value also validates it.
                Kind::Time | Kind::Currency | Kind::Link => '!',
                // No particular type is checked.
                _ => '?',
            },
            suffix: "",
        }
    }

    pub(crate) fn to_edit(&self, names_in_data: &[String]) -> Edit {
        let mut argument = format!("{} {}{}", self.name_in_template, self.type_sign, self.offset);
        argument.extend(names_in_data.iter().map(|name| format!(" {name}")));
        Edit::insert(
            self.offset,
            Rank::First,
            format!("|{}(\"{argument}\"){}", self.filter, self.suffix),
        )
    }
}

impl Analyser<'_, '_> {
    /// Adds a check to the current file, unless it is there already, and notes the value's name in the data.
    pub(super) fn add_check(&mut self, check: Check, value: &Referent<'_>) {
        let checks = self.findings.checks.entry(self.file.to_owned()).or_default();
        let names_in_data = checks.entry(check.clone()).or_default();
        if let Referent::Data(path) = value
            && let Some(name) = path.last()
        {
            let is_listed = names_in_data.contains(name) || check.name_in_template.split('.').any(|step| step == name);
            // The argument is a quoted list with spaces between the names, so a quote or a space in a name would break
            // it. `ITEM` is `[]`, which stands for any item of a list.
            let is_safe_in_argument = name == ITEM || name.chars().all(|c| c.is_alphanumeric() || c == '_');
            if is_safe_in_argument && !is_listed {
                names_in_data.push(name.clone());
            }
        }
    }
}

/// Returns the dotted names at the end of an expression, such as `offer.name`, for the path in an error message.
fn dotted_name(expression: &Expr<'_>) -> String {
    match expression {
        Expr::GetAttr(member) => format!("{}.{}", dotted_name(&member.expr), member.name),
        other => name_of(other).unwrap_or_default().to_owned(),
    }
}
