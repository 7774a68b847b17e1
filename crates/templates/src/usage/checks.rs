//! Writes a check behind a value. The Worker reads its argument to find the value at fault (`sealpost::render::blame`).

use minijinja::machinery::ast::Expr;

use super::expressions::name_of;
use super::{Referent, Usage};
use crate::rewrite::Edit;
use crate::shape::{ITEM, Kind};

impl<'a> Usage<'a, '_> {
    /// Writes `|_needed("price #120 cents")` and then `after`. The argument has the value as it is written; a sign for the type that
    /// it should have, with the check's offset; and its other names in the data, one for each way that leads here.
    pub(super) fn check(&mut self, filter: &str, value: &Expr<'_>, referent: &Referent<'a>, kind: Kind, after: &str) {
        let sign = match kind {
            Kind::Number | Kind::Summand => '#',
            Kind::Amount => '$',
            // Its filter names it when it refuses it.
            Kind::Time | Kind::Currency | Kind::Link => '!',
            _ => '?',
        };
        let (at, written) = (value.span().end_offset as usize, written(value));
        let (head, tail) = (format!("|{filter}(\"{written} {sign}{at}"), format!("\"){after}"));
        let edits = self.findings.edits.entry(self.file.to_owned()).or_default();
        let here = Edit::insert(at, 0, "")..Edit::insert(at, 1, "");
        let known = edits.extract_if(here, |edit| edit.text.starts_with(&head)).next();
        let mut text = known
            .and_then(|edit| Some(edit.text.strip_suffix(&tail)?.to_owned()))
            .unwrap_or(head);
        if let Referent::Data(path) = referent
            && let Some(name) = path.last()
            && (name == ITEM || name.chars().all(|c| c.is_alphanumeric() || c == '_'))
            && !text.split(['"', '.', ' ']).any(|known| known == name)
        {
            text = format!("{text} {name}");
        }
        edits.insert(Edit::insert(at, 0, text + &tail));
    }
}

/// The names at the end of an expression, such as `offer.name`. The Worker completes a path with them.
fn written(expression: &Expr<'_>) -> String {
    match expression {
        Expr::GetAttr(member) => format!("{}.{}", written(&member.expr), member.name),
        other => name_of(other).unwrap_or_default().to_owned(),
    }
}
