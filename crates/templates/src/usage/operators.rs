//! Infers at build time what a template's operators demand of the mail's data.
//!
//! `{{ price * 2 }}` means that `price` must be present (`Use::Required`) and must be a number (`Kind::Number`).
//! `visit_expression` records that, and appends a filter to `price` in the source, which checks the value when a mail
//! is rendered. The comments below write such a filter as `|check`.

use minijinja::machinery::ast::{BinOp, BinOpKind, Expr, Slice, Spanned};

use super::expressions::{Use, items_of, literal_text};
use super::{Referent, Usage};
use crate::rewrite::{Edit, Rank};
use crate::shape::Kind;

impl<'a> Usage<'a, '_> {
    /// Analyses `whole[start:stop:step]`, whose items are those of `whole`.
    pub(super) fn slice(&mut self, slice: &'a Slice<'a>, usage: Use) -> Referent<'a> {
        let whole = match start_of_path(&slice.expr) {
            // `a|check[1:]` is not valid Jinja, so write `(a|check)[1:]`.
            Some(start) if usage != Use::Optional => {
                self.edit(Edit::insert(start, Rank::Opening, "("));
                self.edit(Edit::insert(slice.expr.span().end_offset as usize, Rank::Closing, ")"));
                self.visit_expression(&slice.expr, Use::Required, Kind::Any)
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
        self.record_use(&number, Use::Required, Kind::Number);
        // `-a|check` would negate before checking, so write `-(a|check)`.
        if let Some(start) = start_of_path(operand) {
            self.edit(Edit::insert(start, Rank::Opening, "("));
            self.insert_check("_seen", operand, &number, Kind::Number, ")");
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
        let ([left_use, right_use], kind) = match operation.op {
            // The short-circuiting `or` and `and`. The left side may be missing.
            BinOpKind::ScOr | BinOpKind::ScAnd => {
                let is_or = matches!(operation.op, BinOpKind::ScOr);
                self.visit_optional(left, usage, if is_or { kind } else { Kind::Tested });
                // The right side may not be evaluated, so its required values are discarded.
                self.visit_alternative(right, usage, kind);
                return if is_or {
                    Referent::UntracedData
                } else {
                    Referent::Computed
                };
            }
            BinOpKind::Eq | BinOpKind::Ne | BinOpKind::In => {
                // Record the strings that a value is compared with, as in `plan == "pro"`, for its TypeScript type.
                for (side, other) in [(left, right), (right, left)] {
                    if let Referent::Data(path) = self.visit_expression(side, Use::Optional, Kind::Tested) {
                        let choices = items_of(other).unwrap_or(core::slice::from_ref(other));
                        self.shape
                            .at(&path)
                            .choices
                            .extend(choices.iter().filter_map(literal_text));
                    }
                }
                return Referent::Computed;
            }
            // A missing value sorts before all others. Without a `count`, `count > 0` is harmlessly false, but
            // `count < 2` would be true, so the smaller side is required.
            BinOpKind::Lt | BinOpKind::Lte => ([Use::Required, Use::Optional], Kind::Printable),
            BinOpKind::Gt | BinOpKind::Gte => ([Use::Optional, Use::Required], Kind::Printable),
            // After a string literal, `%` formats values, as in `"%s of %s" % (page, pages)`.
            BinOpKind::Rem if literal_text(left).is_some() => {
                self.format_with_filter(operation);
                let items = match right {
                    Expr::Map(_) => None,
                    _ => items_of(right),
                };
                for item in items.unwrap_or(core::slice::from_ref(right)) {
                    self.visit_expression(item, usage.for_operands(), Kind::Printable);
                }
                return Referent::Computed;
            }
            BinOpKind::Concat => ([usage.for_operands(); 2], Kind::Printable),
            // `+` joins texts as well as adding numbers, so its operands' type depends on the context.
            BinOpKind::Add if has_text(left) || has_text(right) => ([Use::Required; 2], Kind::Any),
            BinOpKind::Add if usage == Use::MoneyOperand => ([usage; 2], Kind::Summand),
            BinOpKind::Add => ([Use::Required; 2], Kind::Summand),
            BinOpKind::Sub
            | BinOpKind::Mul
            | BinOpKind::Div
            | BinOpKind::FloorDiv
            | BinOpKind::Rem
            | BinOpKind::Pow => ([Use::Required; 2], Kind::Number),
        };
        self.visit_expression(left, left_use, kind);
        self.visit_expression(right, right_use, kind);
        Referent::Computed
    }

    /// Rewrites Python's `"%.2f" % price`, which the engine lacks, to the filter `format`.
    fn format_with_filter(&mut self, operation: &Spanned<BinOp<'_>>) {
        let after = operation.left.span().end_offset as usize;
        let sign = self.files.text(self.file).get(after..).and_then(|rest| rest.find('%'));
        let start = after + sign.unwrap_or_default();
        let splat = if matches!(operation.right, Expr::Tuple(_)) {
            "*"
        } else {
            ""
        };
        self.edit(Edit::insert(start, Rank::Closing, format!("|format({splat}")).replacing_until(start + 1));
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
