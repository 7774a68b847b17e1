//! The part of the build-time template analysis that handles expressions. For each value of the mail's data, it records
//! the expected type and whether the value is required, and inserts a run-time check into the template's source.
//!
//! A visit passes two things down the syntax tree: whether the value may be missing (`Use`), and the type that it must
//! have (`Kind`). It returns what the expression stands for (`Referent`), such as a path in the data.
//!
//! | Template              | Referent            | Use        | Kind        | Inserted check |
//! |-----------------------|---------------------|------------|-------------|----------------|
//! | `{% if paid %}`       | `Data(paid)`        | `Optional` | `Tested`    | none           |
//! | `{{ name or "you" }}` | `Data(name)`        | `Optional` | `Printable` | none           |
//! | `{{ offer.title }}`   | `Data(offer.title)` | `Required` | `Printable` | `_needed`      |
//! | `{{ price * 2 }}`     | `Data(price)`       | `Required` | `Number`    | `_number`      |
//!
//! If a value has several uses, the most specific type wins: `Tested < Any < Printable < Number`, for example. So a
//! value that is both printed and multiplied must be a number. `Tested` demands nothing, and is therefore also passed
//! down for a parent, such as `offer` in `offer.title`.

use minijinja::machinery::Span;
use minijinja::machinery::ast::{CallArg, Expr, GetItem, IfExpr, Spanned, Test, UnaryOpKind};

use super::checks::Check;
use super::{Analyser, Needs, Referent};
use crate::Callable;
use crate::shape::{ITEM, Kind};

/// How a template uses a value, which decides whether the value may be missing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// The value is a condition or has a fallback, so it may be missing.
    Optional,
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
    fn is_required(self) -> bool {
        !matches!(self, Self::Optional | Self::Forwarded)
    }

    /// Returns how the operands of a computed value are used: they are required, unless the value is `Optional`.
    pub(super) fn for_operands(self) -> Self {
        if self == Self::Optional { self } else { Self::Required }
    }
}

impl<'a> Analyser<'a, '_> {
    /// Analyses an expression that is only tested, so its value may be missing.
    pub(super) fn visit_condition(&mut self, expression: &'a Expr<'a>) {
        self.visit_expression(expression, Use::Optional, Kind::Tested);
    }

    /// Records how an expression is used. If its value comes from the data and can make rendering fail, inserts a
    /// check.
    pub(super) fn visit_expression(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) -> Referent<'a> {
        let referent = self.resolve(expression, usage, kind);
        self.record_use(&referent, usage, kind);
        // The operands of these expressions get their own checks.
        let is_checked_within = matches!(expression, Expr::IfExpr(_) | Expr::BinOp(_));
        let is_data = matches!(referent, Referent::Data(_) | Referent::UntracedData);
        if is_data
            && !is_checked_within
            && let Some(filter) = checking_filter(usage, kind)
        {
            self.add_check(Check::new(filter, expression, kind), &referent);
        }
        referent
    }

    /// Records a data value's type, and whether the current branch requires the value. A statement that a `break` or
    /// `continue` may skip requires nothing.
    pub(super) fn record_use(&mut self, referent: &Referent<'a>, usage: Use, kind: Kind) {
        if let Referent::Data(path) = referent {
            let shape = self.shape.at(path);
            shape.kind = shape.kind.max(kind);
            if usage.is_required() && !self.may_be_skipped {
                self.needs.paths.insert(path.clone());
            }
        }
    }

    /// Returns what an expression refers to, and records and checks its operands on the way. The result is:
    ///
    /// - `Data` for a known path in the mail's data, such as `offer.title`.
    /// - `UntracedData` for what may be data, but has no known path, such as `prices[plan]`.
    /// - `Computed` for a new value, such as `a < b`.
    /// - Another variant for a loop, macro or import of the template itself.
    ///
    /// Unlike `visit_expression`, it neither records nor checks that result. So `offer.title` gets one check, and its
    /// parent `offer` gets none.
    pub(super) fn resolve(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) -> Referent<'a> {
        match expression {
            Expr::Var(name) => return self.variable(name.id, name.span()),
            Expr::GetAttr(member) => {
                let parent = self.resolve(&member.expr, usage, Kind::Tested);
                return self.member(parent, member.name, member.span());
            }
            Expr::GetItem(item) => return self.subscript(item, usage),
            Expr::Slice(slice) => return self.slice(slice, usage),
            Expr::BinOp(operation) => return self.binary_operation(operation, usage, kind),
            Expr::IfExpr(choice) => return self.conditional(choice, usage, kind),
            Expr::Filter(filter) => return self.filter(filter, usage, kind),
            Expr::Call(call) => return self.call(call),
            // The remaining expressions always make a new value.
            Expr::Const(_) => {
                // A subject needs translating only if it prints words of its own, so note whether this literal may.
                let may_be_printed = usage != Use::Optional && kind <= Kind::Printable;
                let has_words = literal_text(expression).is_some_and(|text| text.contains(char::is_alphabetic));
                self.features.has_words |= may_be_printed && has_words;
            }
            Expr::UnaryOp(operation) => match operation.op {
                UnaryOpKind::Not => self.visit_condition(&operation.expr),
                UnaryOpKind::Neg => self.negation(&operation.expr, usage),
            },
            Expr::Compare(chain) => {
                self.visit_condition(&chain.expr);
                for next in &chain.ops {
                    self.visit_condition(&next.expr);
                }
            }
            Expr::Test(test) => self.test(test),
            Expr::List(list) => self.visit_items(&list.items, usage),
            Expr::Tuple(tuple) => self.visit_items(&tuple.items, usage),
            Expr::Map(map) => {
                self.visit_items(&map.values, usage);
                self.visit_items(&map.keys, usage);
            }
        }
        Referent::Computed
    }

    /// Resolves a name. One that the template has not defined is a member of the mail's data.
    fn variable(&mut self, name: &str, span: Span) -> Referent<'a> {
        self.features.reads_language |= matches!(name, "lang" | "locale");
        match self.look_up(name) {
            // Importing a name that its file does not define is an error only here, where the name is used.
            Some(Referent::MissingImport(module, member)) => self.look_up_export(module, member, span),
            Some(referent) => referent,
            None => Referent::Data(vec![name.to_owned()]),
        }
    }

    /// Analyses `parent[key]`.
    fn subscript(&mut self, item: &'a Spanned<GetItem<'a>>, usage: Use) -> Referent<'a> {
        let parent = self.resolve(&item.expr, usage, Kind::Tested);
        if let Some(key) = item.subscript_expr.as_const() {
            // `a["b"]` is the member `b`. An index, as in `a[0]`, becomes `ITEM`, which stands for any item.
            return self.member(parent, key.as_str().unwrap_or(ITEM), item.span());
        }
        // A computed key implies a map. The key is checked, so that a failed look-up can be attributed to it.
        self.record_use(&parent, Use::Optional, Kind::Map);
        self.visit_expression(&item.subscript_expr, usage.for_operands(), Kind::Printable);
        Referent::UntracedData
    }

    /// Analyses `a if condition else b`.
    fn conditional(&mut self, choice: &'a IfExpr<'a>, usage: Use, kind: Kind) -> Referent<'a> {
        self.visit_condition(&choice.test_expr);
        let then = self.visit_alternative(&choice.true_expr, usage, kind);
        let (otherwise, result) = match &choice.false_expr {
            Some(value) => (self.visit_alternative(value, usage, kind), Referent::UntracedData),
            // Without `else`, the result is meant to be empty, so it needs no check.
            None => (Needs::default(), Referent::Computed),
        };
        // A value is required if both branches require it. If a branch always refuses the mail, one is enough.
        self.add_needs(then.either(otherwise));
        result
    }

    /// Analyses `value is name(arguments)`.
    fn test(&mut self, test: &'a Spanned<Test<'a>>) {
        if !(self.is_known)(Callable::Test, test.name) {
            self.report_error(
                test.span(),
                &format!("there is no test {}. Correct its name.", test.name),
            );
        }
        if matches!(test.name, "defined" | "undefined")
            && let Some(name) = name_of(&test.expr)
        {
            self.tested.insert(name.to_owned());
        }
        self.visit_condition(&test.expr);
        for argument in &test.args {
            self.visit_condition(value_of(argument));
        }
    }

    /// Analyses the items of a list, tuple or map literal.
    fn visit_items(&mut self, items: &'a [Expr<'a>], usage: Use) {
        let usage = if usage == Use::Optional { usage } else { Use::Forwarded };
        for item in items {
            self.visit_expression(item, usage, Kind::Any);
        }
    }

    /// Analyses a result that is not always evaluated, such as `b` in `a or b`. The values that it requires are
    /// returned, and stay optional unless the caller adds them.
    pub(super) fn visit_alternative(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) -> Needs {
        self.visit_branch(|walk| {
            walk.visit_expression(expression, usage, kind_within_choice(usage, kind));
        })
    }

    /// Analyses a value that has a fallback, such as `a` in `a or b`.
    pub(super) fn visit_optional(&mut self, expression: &'a Expr<'a>, usage: Use, kind: Kind) {
        self.visit_expression(expression, Use::Optional, kind_within_choice(usage, kind));
    }

    pub(super) fn look_up(&self, name: &str) -> Option<Referent<'a>> {
        self.scopes.iter().rev().find_map(|scope| scope.get(name)).cloned()
    }

    /// Resolves `parent.name`.
    fn member(&mut self, parent: Referent<'a>, name: &str, span: Span) -> Referent<'a> {
        match parent {
            Referent::Data(path) => Referent::Data([path, vec![name.to_owned()]].concat()),
            Referent::Module(module) => self.look_up_export(module, name, span),
            Referent::Loop | Referent::Macro(..) | Referent::MissingImport(..) => Referent::Computed,
            Referent::UntracedData | Referent::Computed => Referent::UntracedData,
        }
    }
}

/// Returns the Worker's filter that checks a value for this use, or `None` if the use cannot fail.
fn checking_filter(usage: Use, kind: Kind) -> Option<&'static str> {
    match (usage, kind) {
        // The value may be missing, and every type can be tested or printed.
        (Use::Optional | Use::Forwarded, Kind::Tested | Kind::Printable) => None,
        // `_seen` rejects nothing. It records the value, in case its type makes the expression fail.
        (Use::Optional | Use::Forwarded, _) => Some("_seen"),
        (Use::Looped, _) => Some("_looped"),
        (Use::MoneyOperand, _) | (Use::Required, Kind::Number) => Some("_number"),
        (Use::Required, _) => Some("_needed"),
    }
}

/// In `{% set c = a or b %}`, later uses of `c` cannot be traced back to `a` and `b`. They may be printed, so they must
/// not count as only tested.
fn kind_within_choice(usage: Use, kind: Kind) -> Kind {
    if usage == Use::Forwarded {
        kind.max(Kind::Any)
    } else {
        kind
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

/// Returns the string that a constant expression evaluates to.
pub(super) fn literal_text(expression: &Expr<'_>) -> Option<String> {
    Some(expression.as_const()?.as_str()?.to_owned())
}
