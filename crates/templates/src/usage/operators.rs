//! Infers at build time what a template's operators demand of the mail's data.
//!
//! `{{ price * 2 }}` means that `price` must be present (`Use::Required`) and must be a number (`Kind::Number`).
//! A function's `usage` says how its expression's result is used: in a condition, for example, it is `Optional`.
//!
//! `visit_expression` handles an operand in three steps, which can also be taken singly:
//!
//! 1. `resolve` finds its `Referent`: a known path in the data, data at an unknown path, or a computed value.
//! 2. `record_use` notes the demand on that path. `Kind::Tested`, for a mere condition, allows any type.
//! 3. `add_check` appends a filter to it in the source, which checks the value when a mail is rendered. The comments
//!    below write that filter as `|check`.
//!
//! Where several edits of the source fall on one position, their `Rank` orders them.

use minijinja::machinery::ast::{BinOp, BinOpKind, Expr, Slice, Spanned};

use super::checks::Check;
use super::expressions::Use::{Optional, Required};
use super::expressions::{Use, items_of, literal_text};
use super::{Analyser, Referent};
use crate::rewrite::{Edit, Rank};
use crate::shape::Kind;

impl<'a> Analyser<'a, '_> {
    /// Analyses `whole[start:stop:step]`, whose items are those of `whole`.
    pub(super) fn slice(&mut self, slice: &'a Slice<'a>, usage: Use) -> Referent<'a> {
        let whole = match start_of_path(&slice.expr) {
            // `a|check[1:]` is not valid Jinja, so write `(a|check)[1:]`.
            Some(start) if usage != Optional => {
                self.edit(Edit::insert(start, Rank::Opening, "("));
                self.edit(Edit::insert(slice.expr.span().end_offset as usize, Rank::Closing, ")"));
                self.visit_expression(&slice.expr, Required, Kind::Any)
            }
            _ => self.resolve(&slice.expr, usage, Kind::Any),
        };
        for bound in [&slice.start, &slice.stop, &slice.step].into_iter().flatten() {
            self.visit_condition(bound);
        }
        whole
    }

    /// Analyses `-operand`.
    pub(super) fn negation(&mut self, operand: &'a Expr<'a>, usage: Use) {
        let number = self.resolve(operand, usage, Kind::Number);
        self.record_use(&number, Required, Kind::Number);
        // `-a|check` would negate before checking, so write `-(a|check)`.
        if let Some(start) = start_of_path(operand) {
            self.edit(Edit::insert(start, Rank::Opening, "("));
            // The filter `_seen` rejects nothing. It records the value, in case its type makes the negation fail.
            let mut check = Check::new("_seen", operand, Kind::Number);
            check.suffix = ")";
            self.add_check(check, &number);
        }
    }

    /// Analyses `left OPERATOR right`. `usage` and `kind` describe how the result is used.
    pub(super) fn binary_operation(
        &mut self,
        operation: &'a Spanned<BinOp<'a>>,
        usage: Use,
        kind: Kind,
    ) -> Referent<'a> {
        let (left, right) = (&operation.left, &operation.right);
        let mut visit_operands = |left_use, right_use, kind| {
            self.visit_expression(left, left_use, kind);
            self.visit_expression(right, right_use, kind);
        };
        match operation.op {
            // In the short-circuiting `or` and `and`, the left side may be missing, and the right may not be evaluated.
            BinOpKind::ScOr => {
                self.visit_optional(left, usage, kind);
                self.visit_alternative(right, usage, kind);
                // The result is one of the two sides.
                return Referent::UntracedData;
            }
            BinOpKind::ScAnd => {
                self.visit_optional(left, usage, Kind::Tested);
                self.visit_alternative(right, usage, kind);
            }
            BinOpKind::Eq | BinOpKind::Ne | BinOpKind::In => {
                self.visit_compared(left, right);
                self.visit_compared(right, left);
            }
            // A missing value sorts before all others. Without a `count`, `count > 0` is harmlessly false, but
            // `count < 2` would be true, so the smaller side is required.
            BinOpKind::Lt | BinOpKind::Lte => visit_operands(Required, Optional, Kind::Printable),
            BinOpKind::Gt | BinOpKind::Gte => visit_operands(Optional, Required, Kind::Printable),
            BinOpKind::Concat => visit_operands(usage.for_operands(), usage.for_operands(), Kind::Printable),
            // `+` also joins texts, so its three cases differ:
            // - Beside a string literal, as in `"Hi " + name`, an operand may have any type.
            // - In a sum of money it must be a number, or "1" + "2" would give "12".
            // - Elsewhere it is only assumed to be a number, which is what `Summand` means.
            BinOpKind::Add if has_text(left) || has_text(right) => visit_operands(Required, Required, Kind::Any),
            BinOpKind::Add if usage == Use::MoneyOperand => visit_operands(usage, usage, Kind::Summand),
            BinOpKind::Add => visit_operands(Required, Required, Kind::Summand),
            BinOpKind::Rem if literal_text(left).is_some() => self.string_formatting(operation, usage),
            BinOpKind::Sub
            | BinOpKind::Mul
            | BinOpKind::Div
            | BinOpKind::FloorDiv
            | BinOpKind::Rem
            | BinOpKind::Pow => visit_operands(Required, Required, Kind::Number),
        }
        Referent::Computed
    }

    /// Analyses one side of a comparison. For `plan == "pro"` or `plan in ["pro"]`, it records "pro" as a possible
    /// value of `plan`, for the TypeScript type that is generated for the mail's data.
    fn visit_compared(&mut self, side: &'a Expr<'a>, other: &'a Expr<'a>) {
        if let Referent::Data(path) = self.visit_expression(side, Optional, Kind::Tested) {
            let choices = items_of(other).unwrap_or(core::slice::from_ref(other));
            self.shape
                .at(&path)
                .choices
                .extend(choices.iter().filter_map(literal_text));
        }
    }

    /// Analyses `"%s of %s" % (page, pages)`.
    fn string_formatting(&mut self, operation: &'a Spanned<BinOp<'a>>, usage: Use) {
        let right = &operation.right;
        self.format_with_filter(operation);
        // A tuple or list is analysed item by item, and a map as a whole.
        let items = match right {
            Expr::Map(_) => None,
            _ => items_of(right),
        };
        for item in items.unwrap_or(core::slice::from_ref(right)) {
            self.visit_expression(item, usage.for_operands(), Kind::Printable);
        }
    }

    /// Rewrites Python's `%` formatting, which the template engine lacks, to the filter `format`:
    ///
    /// - `"%.2f" % price` becomes `"%.2f"|format(price)`.
    /// - `"%s of %s" % (page, pages)` becomes `"%s of %s"|format(*(page, pages))`, where `*` spreads the tuple.
    fn format_with_filter(&mut self, operation: &Spanned<BinOp<'_>>) {
        let left_end = operation.left.span().end_offset as usize;
        let after_left = self.files.text(self.file).get(left_end..);
        let percent_at = left_end + after_left.and_then(|rest| rest.find('%')).unwrap_or_default();
        let splat = if matches!(operation.right, Expr::Tuple(_)) {
            "*"
        } else {
            ""
        };
        self.edit(Edit::insert(percent_at, Rank::Closing, format!("|format({splat}")).replacing_until(percent_at + 1));
        self.edit(Edit::insert(operation.span().end_offset as usize, Rank::Closing, ")"));
    }
}

/// Whether an expression is a string literal, or has one as an operand.
fn has_text(expression: &Expr<'_>) -> bool {
    match expression {
        Expr::BinOp(operation) => has_text(&operation.left) || has_text(&operation.right),
        other => literal_text(other).is_some(),
    }
}

/// Where a name with its members, such as `offer.name`, begins.
fn start_of_path(expression: &Expr<'_>) -> Option<usize> {
    match expression {
        Expr::Var(name) => Some(name.span().start_offset as usize),
        Expr::GetAttr(member) => start_of_path(&member.expr),
        Expr::GetItem(item) => start_of_path(&item.expr),
        _ => None,
    }
}
