//! Inserts a checking filter after a value in a template's source. When rendering fails, the Worker uses the filter's
//! argument to report which value of the data was missing or invalid (`sealpost::render::blame`).

use minijinja::machinery::ast::Expr;

use super::expressions::name_of;
use super::{Referent, Usage};
use crate::rewrite::{Edit, Rank};
use crate::shape::{ITEM, Kind};

impl<'a> Usage<'a, '_> {
    /// Inserts a filter such as `|_needed("price #120 cents")` after `value`. In this example:
    ///
    /// - `price` is the value's name in the template.
    /// - `#` is the expected type, and `120` is the check's byte offset in the file.
    /// - `cents` is the value's name in the data. There can be several, as when a macro is called with different
    ///   arguments.
    ///
    /// `after` is written behind the filter. It is empty, or `)` if the caller has put a `(` before the value.
    pub(super) fn insert_check(
        &mut self,
        filter: &str,
        value: &Expr<'_>,
        referent: &Referent<'a>,
        kind: Kind,
        after: &str,
    ) {
        // `#` is a number, `$` a number or numeric string, and `?` any type. `!` leaves the type check to the filter
        // that formats the value.
        let sign = match kind {
            Kind::Number | Kind::Summand => '#',
            Kind::Amount => '$',
            Kind::Time | Kind::Currency | Kind::Link => '!',
            _ => '?',
        };
        let (at, dotted_name) = (value.span().end_offset as usize, dotted_name(value));
        // The inserted text is `head`, then the names in the data, then `tail`, which closes the filter's call.
        let (head, tail) = (format!("|{filter}(\"{dotted_name} {sign}{at}"), format!("\"){after}"));
        let edits = self.findings.edits.entry(self.file.to_owned()).or_default();
        // `edits` is sorted by offset and then by rank. These two empty edits are never applied: they are only the
        // bounds of the range that holds all insertions of rank `First` at this offset.
        let checks_at_offset = Edit::insert(at, Rank::First, "")..Edit::insert(at, Rank::Closing, "");
        // A macro's body is analysed once per call, so the value may have a check already. Remove that check and cut
        // off its `tail`, so that this call can append a name: `price #120 cents` becomes `price #120 cents total`.
        let existing = edits
            .extract_if(checks_at_offset, |edit| edit.text.starts_with(&head))
            .next();
        let mut text = existing
            .and_then(|edit| Some(edit.text.strip_suffix(&tail)?.to_owned()))
            .unwrap_or(head);
        // `referent` says where the value comes from. If that is a known path in the mail's data, append the path's
        // last name (`ITEM` for a list item), unless it is already listed or has characters that would break the
        // argument.
        if let Referent::Data(path) = referent
            && let Some(name) = path.last()
            && (name == ITEM || name.chars().all(|c| c.is_alphanumeric() || c == '_'))
            && !text.split(['"', '.', ' ']).any(|existing| existing == name)
        {
            text = format!("{text} {name}");
        }
        edits.insert(Edit::insert(at, Rank::First, text + &tail));
    }
}

/// Returns the dotted names at the end of an expression, such as `offer.name`, for the path in an error message.
fn dotted_name(expression: &Expr<'_>) -> String {
    match expression {
        Expr::GetAttr(member) => format!("{}.{}", dotted_name(&member.expr), member.name),
        other => name_of(other).unwrap_or_default().to_owned(),
    }
}
