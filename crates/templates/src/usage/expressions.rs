//! The part of the build-time template analysis that handles expressions. For each value of the mail's data, it records
//! the expected type and whether the value is required, and inserts a run-time check into the template's source.
//!
//! For example, `{{ price * 2 }}` makes `price` a required number, while `{{ name or "you" }}` leaves `name` optional.
//!
//! A `Kind` is the type that a use implies. Kinds range from `Kind::Tested` and `Kind::Forwarded` (any type) through
//! `Printable` to specific types, such as `Summand` (probably a number). Of a value's uses, the most specific wins.
//!
//! A `Referent` is what an expression stands for, such as a path in the mail's data (`Data`), data whose path cannot be
//! determined (`Unknown`), or a value that the template made itself (`Computed`).
//!
//! `Edit::insert(offset, rank, text)` adds to the source, lower ranks first where offsets are equal.

use minijinja::machinery::Span;
use minijinja::machinery::ast::{BinOp, BinOpKind, CallArg, Expr, UnaryOpKind};

use super::{Referent, Usage};
use crate::Callable;
use crate::rewrite::Edit;
use crate::shape::{ITEM, Kind};

/// How a template uses a value, which decides whether the value may be missing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// The value is a condition or has a fallback, so it may be missing.
    Tested,
    /// The value is assigned or passed on, so its later uses decide. Operands that it is computed from are required.
    Forwarded,
    /// The value goes into the mail, so it is required.
    Required,
    /// A loop iterates over the value, so it is required.
    Looped,
    /// The value is part of a sum of money. It must be a number, because `+` would concatenate two strings of digits.
    MoneyOperand,
}

impl Use {
    /// Returns how the operands of a computed value are used.
    pub(super) fn for_operands(self) -> Self {
        if self == Self::Tested { self } else { Self::Required }
    }
}

impl<'a> Usage<'a, '_> {
    /// Analyses an expression that is only tested, so its value may be missing.
    pub(super) fn visit_condition(&mut self, expression: &'a Expr<'a>) {
        self.expression(expression, Use::Tested, Kind::Tested);
    }

    /// Records how an expression is used. If its value comes from the data and can make rendering fail, inserts a
    /// check.
    pub(super) fn expression(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) -> Referent<'a> {
        let referent = self.referent(expression, usage, kind);
        let is_needed = matches!(usage, Use::Required | Use::Looped | Use::MoneyOperand);
        self.record_use(&referent, is_needed, kind);
        // The operands of these expressions get their own checks.
        let is_checked_within = matches!(expression, Expr::IfExpr(_) | Expr::BinOp(_));
        // Testing a value or converting it to a string cannot fail.
        let may_fail = is_needed || !matches!(kind, Kind::Tested | Kind::Printable);
        if may_fail && !is_checked_within && matches!(referent, Referent::Data(_) | Referent::Unknown) {
            // The checks are filters in the Worker. `_seen` rejects nothing, and only records the value for error
            // reports.
            let check = match (usage, kind) {
                (Use::Tested | Use::Forwarded, _) => "_seen",
                (Use::Looped, _) => "_looped",
                (Use::MoneyOperand, _) | (_, Kind::Number) => "_number",
                _ => "_needed",
            };
            // Append the filter to the expression. The last argument is text to insert after the filter.
            self.check(check, expression, &referent, kind, "");
        }
        referent
    }

    /// Records a data value's type. With `is_needed`, the current branch also requires the value, unless a `break` or
    /// `continue` may skip this statement.
    pub(super) fn record_use(&mut self, referent: &Referent<'a>, is_needed: bool, kind: Kind) {
        if let Referent::Data(path) = referent {
            let shape = self.shape.at(path);
            shape.kind = shape.kind.max(kind);
            if is_needed && !self.may_be_skipped {
                self.needs.paths.insert(path.clone());
            }
        }
    }

    /// Analyses an expression's operands, and returns what the expression refers to.
    pub(super) fn referent(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) -> Referent<'a> {
        match expression {
            Expr::Const(_) => {
                // Note a literal with words that may be printed, for the warning about untranslated subjects.
                self.features.has_words |=
                    usage != Use::Tested && kind <= Kind::Printable && has_alphabetic_text(expression)
            }
            Expr::Var(name) => {
                self.features.reads_language |= matches!(name.id, "lang" | "locale");
                return match self.look_up(name.id) {
                    // Importing a name that its file does not define is an error only here, where the name is used.
                    Some(Referent::MissingImport(module, member)) => self.look_up_export(module, member, name.span()),
                    referent => referent.unwrap_or(Referent::Data(vec![name.id.to_owned()])),
                };
            }
            Expr::GetAttr(member) => {
                let parent = self.referent(&member.expr, usage, Kind::Tested);
                return self.member(parent, member.name, member.span());
            }
            Expr::GetItem(item) => {
                let parent = self.referent(&item.expr, usage, Kind::Tested);
                match item.subscript_expr.as_const() {
                    // `a["b"]` is the member `b`. An index, as in `a[0]`, becomes `ITEM`, which stands for any item.
                    Some(key) => return self.member(parent, key.as_str().unwrap_or(ITEM), item.span()),
                    // A computed key implies a map, but does not make the map required (`false`).
                    None => self.record_use(&parent, false, Kind::Map),
                }
                // Check the key too, so that a failed look-up in a map literal is attributed to the key.
                self.expression(&item.subscript_expr, usage.for_operands(), Kind::Printable);
                return Referent::Unknown;
            }
            Expr::Slice(slice) => {
                let whole = match start_of_path(&slice.expr).filter(|_| usage != Use::Tested) {
                    // `a|check[1:]` is not valid Jinja, so write `(a|check)[1:]`.
                    Some(start) => {
                        self.edit(Edit::insert(start, 2, "("));
                        self.edit(Edit::insert(slice.expr.span().end_offset as usize, 1, ")"));
                        self.expression(&slice.expr, Use::Required, Kind::Forwarded)
                    }
                    None => self.referent(&slice.expr, usage, Kind::Forwarded),
                };
                let bounds = [&slice.start, &slice.stop, &slice.step];
                bounds
                    .into_iter()
                    .flatten()
                    .for_each(|bound| self.visit_condition(bound));
                return whole;
            }
            Expr::UnaryOp(operation) => match operation.op {
                UnaryOpKind::Not => self.visit_condition(&operation.expr),
                UnaryOpKind::Neg => {
                    let number = self.referent(&operation.expr, usage, Kind::Number);
                    self.record_use(&number, true, Kind::Number);
                    // `-a|check` would negate before checking, so write `-(a|check)`.
                    if let Some(start) = start_of_path(&operation.expr) {
                        self.edit(Edit::insert(start, 2, "("));
                        self.check("_seen", &operation.expr, &number, Kind::Number, ")");
                    }
                }
            },
            Expr::BinOp(operation) => return self.operation(operation, operation.span(), usage, kind),
            Expr::Compare(chain) => {
                self.visit_condition(&chain.expr);
                chain.ops.iter().for_each(|next| self.visit_condition(&next.expr));
            }
            Expr::IfExpr(choice) => {
                self.visit_condition(&choice.test_expr);
                let then = self.visit_branch(|walk| walk.visit_alternative(&choice.true_expr, usage, kind));
                let rest = choice.false_expr.iter();
                let otherwise =
                    self.visit_branch(|walk| rest.for_each(|rest| walk.visit_alternative(rest, usage, kind)));
                // A value is required if both branches need it, or if either does and one always rejects the mail.
                self.add_needs(then.either(otherwise));
                // Without `else`, the result is meant to be empty, so it needs no check.
                if choice.false_expr.is_some() {
                    return Referent::Unknown;
                }
            }
            Expr::Filter(filter) => return self.filter(filter, filter.span(), usage, kind),
            Expr::Test(test) => {
                if !(self.is_known)(Callable::Test, test.name) {
                    self.report_error(
                        test.span(),
                        &format!("there is no test {}. Correct its name.", test.name),
                    );
                }
                if let (Some(name), "defined" | "undefined") = (name_of(&test.expr), test.name) {
                    self.tested.insert(name.to_owned());
                }
                self.visit_condition(&test.expr);
                test.args
                    .iter()
                    .for_each(|argument| self.visit_condition(value_of(argument)));
            }
            Expr::Call(call) => return self.call(call),
            Expr::List(_) | Expr::Tuple(_) | Expr::Map(_) => {
                let keys = if let Expr::Map(map) = expression {
                    &map.keys[..]
                } else {
                    &[]
                };
                let usage = if usage == Use::Tested { usage } else { Use::Forwarded };
                for item in items_of(expression).unwrap_or_default().iter().chain(keys) {
                    self.expression(item, usage, Kind::Forwarded);
                }
            }
        }
        Referent::Computed
    }

    /// Analyses one of an expression's possible results, such as a branch of `a if x else b`.
    pub(super) fn visit_alternative(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) {
        // Later uses cannot be traced back through a choice, so record that the value is more than just tested.
        let kind = if usage == Use::Forwarded {
            kind.max(Kind::Forwarded)
        } else {
            kind
        };
        self.expression(expression, usage, kind);
    }

    /// Analyses a value that has a fallback, such as `a` in `a or b`.
    pub(super) fn visit_optional(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) {
        let kind = if usage == Use::Forwarded {
            kind.max(Kind::Forwarded)
        } else {
            kind
        };
        self.expression(expression, Use::Tested, kind);
    }

    pub(super) fn look_up(&self, name: &str) -> Option<Referent<'a>> {
        self.scopes.iter().rev().find_map(|scope| scope.get(name)).cloned()
    }

    pub(super) fn member(&mut self, parent: Referent<'a>, name: &str, span: Span) -> Referent<'a> {
        match parent {
            Referent::Data(path) => Referent::Data([path, vec![name.to_owned()]].concat()),
            Referent::Module(module) => self.look_up_export(module, name, span),
            Referent::Loop | Referent::Macro(..) | Referent::MissingImport(..) => Referent::Computed,
            Referent::Unknown | Referent::Computed => Referent::Unknown,
        }
    }

    fn operation(&mut self, operation: &'a BinOp<'a>, span: Span, usage: Use, kind: Kind) -> Referent<'a> {
        let (left, right) = (&operation.left, &operation.right);
        let is_text = |side: &Expr<'_>| side.as_const().is_some_and(|value| value.as_str().is_some());
        let (uses, kind) = match operation.op {
            BinOpKind::ScOr | BinOpKind::ScAnd => {
                let is_or = matches!(operation.op, BinOpKind::ScOr);
                self.visit_optional(left, usage, if is_or { kind } else { Kind::Tested });
                // The right side may not be evaluated, so its required values are discarded.
                self.visit_branch(|walk| walk.visit_alternative(right, usage, kind));
                return if is_or { Referent::Unknown } else { Referent::Computed };
            }
            BinOpKind::Eq | BinOpKind::Ne | BinOpKind::In => {
                // Record the strings that a value is compared with, as in `plan == "pro"`, for its TypeScript type.
                for (side, other) in [(left, right), (right, left)] {
                    if let Referent::Data(path) = self.expression(side, Use::Tested, Kind::Tested) {
                        let choices = items_of(other).unwrap_or(core::slice::from_ref(other));
                        let texts = choices.iter().filter_map(Expr::as_const);
                        let texts = texts.filter_map(|text| text.as_str().map(str::to_owned));
                        self.shape.at(&path).choices.extend(texts);
                    }
                }
                return Referent::Computed;
            }
            // A missing value sorts before all others, so the side on which it would make the comparison true is
            // required.
            BinOpKind::Lt | BinOpKind::Lte => ([Use::Required, Use::Tested], Kind::Printable),
            BinOpKind::Gt | BinOpKind::Gte => ([Use::Tested, Use::Required], Kind::Printable),
            BinOpKind::Rem if is_text(left) => {
                self.format_with_filter(operation, span);
                let items = items_of(right).filter(|_| !matches!(right, Expr::Map(_)));
                for item in items.unwrap_or(core::slice::from_ref(right)) {
                    self.expression(item, usage.for_operands(), Kind::Printable);
                }
                return Referent::Computed;
            }
            BinOpKind::Concat => ([usage.for_operands(); 2], Kind::Printable),
            BinOpKind::Add if has_text(left) || has_text(right) => ([Use::Required; 2], Kind::Forwarded),
            BinOpKind::Add if usage == Use::MoneyOperand => ([usage; 2], Kind::Summand),
            BinOpKind::Add => ([Use::Required; 2], Kind::Summand),
            BinOpKind::Sub
            | BinOpKind::Mul
            | BinOpKind::Div
            | BinOpKind::FloorDiv
            | BinOpKind::Rem
            | BinOpKind::Pow => ([Use::Required; 2], Kind::Number),
        };
        for (side, usage) in [left, right].into_iter().zip(uses) {
            self.expression(side, usage, kind);
        }
        Referent::Computed
    }

    /// Rewrites Python's `"%.2f" % price`, which the engine lacks, to the filter `format`.
    fn format_with_filter(&mut self, operation: &BinOp<'_>, span: Span) {
        let after = operation.left.span().end_offset as usize;
        let sign = self.files.text(self.file).get(after..).and_then(|rest| rest.find('%'));
        let start = after + sign.unwrap_or_default();
        let splat = if matches!(operation.right, Expr::Tuple(_)) {
            "*"
        } else {
            ""
        };
        self.edit(Edit {
            end: start + 1,
            ..Edit::insert(start, 1, format!("|format({splat}"))
        });
        self.edit(Edit::insert(span.end_offset as usize, 1, ")"));
    }
}

pub(super) fn name_of<'a>(expression: &Expr<'a>) -> Option<&'a str> {
    if let Expr::Var(name) = expression {
        Some(name.id)
    } else {
        None
    }
}

/// Returns the items of a list or tuple literal, or the values of a map literal.
pub(super) fn items_of<'a>(expression: &'a Expr<'a>) -> Option<&'a [Expr<'a>]> {
    match expression {
        Expr::List(list) => Some(&list.items),
        Expr::Tuple(tuple) => Some(&tuple.items),
        Expr::Map(map) => Some(&map.values),
        _ => None,
    }
}

pub(super) fn value_of<'a>(argument: &'a CallArg<'a>) -> &'a Expr<'a> {
    let (CallArg::Pos(value) | CallArg::Kwarg(_, value) | CallArg::PosSplat(value) | CallArg::KwargSplat(value)) =
        argument;
    value
}

/// Whether an expression is a string literal, or has one as an operand.
fn has_text(expression: &Expr<'_>) -> bool {
    match expression {
        Expr::BinOp(operation) => has_text(&operation.left) || has_text(&operation.right),
        other => other.as_const().is_some_and(|value| value.as_str().is_some()),
    }
}

fn has_alphabetic_text(constant: &Expr<'_>) -> bool {
    let value = constant.as_const().unwrap_or_default();
    value.as_str().is_some_and(|text| text.contains(char::is_alphabetic))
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
