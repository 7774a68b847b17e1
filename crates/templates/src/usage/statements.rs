//! The part of the build-time template analysis that handles statements such as `if`, `for` and `set`. It
//! visits every branch, to find which values of the mail's data are always required.
//!
//! For example, `{% for item in items %}{{ item.name }} {{ unit }}{% endfor %}` requires `items`, and a `name` in each
//! item. It leaves `unit` optional, because the list may be empty. Code that may not run is therefore visited with
//! `visit_branch`, which returns the values that the code needs. They stay optional unless the caller adds them.
//!
//! A value that is only tested, as in `{% if paid %}`, may be missing and may have any type (`Kind::Tested`).
//! `visit_condition` records such a use.
//!
//! A `Referent` is what a name or expression stands for, such as a path in the data, a macro or a computed value.

use minijinja::machinery::ast::{BinOpKind, CallBlock, EmitExpr, EmitRaw, Expr, ForLoop, IfCond, Spanned, Stmt};

use super::expressions::{self, Use};
use super::{Analyser, Referent, Scope};
use crate::shape::{ITEM, Kind};

impl<'a> Analyser<'a, '_> {
    pub(super) fn statements(&mut self, statements: &'a [Stmt<'a>]) {
        statements.iter().for_each(|statement| self.statement(statement));
    }

    fn statement(&mut self, statement: &'a Stmt<'a>) {
        match statement {
            Stmt::Template(_) => {}
            Stmt::EmitExpr(emit) => self.printed_value(emit),
            Stmt::EmitRaw(text) => self.literal_output(text),
            Stmt::Block(block) => self.block_statement(block.name),
            Stmt::IfCond(choice) => self.if_statement(choice),
            Stmt::ForLoop(for_loop) => self.for_loop(for_loop),
            // The rest of the loop's body may not run, and no value becomes required while `may_be_skipped` is set.
            Stmt::Continue(_) | Stmt::Break(_) => self.may_be_skipped = true,
            Stmt::Set(set) => self.assign(&set.target, &set.expr),
            Stmt::WithBlock(with) => self.with_scope(Scope::new(), |walk| {
                for (target, value) in &with.assignments {
                    walk.assign(target, value);
                }
                walk.statements(&with.body);
            }),
            Stmt::SetBlock(set) => {
                self.with_output_captured(|walk| walk.statements(&set.body));
                if let Some(filter) = &set.filter {
                    self.visit_expression(filter, Use::Optional, Kind::Tested);
                }
                self.bind(&set.target, Referent::Computed);
            }
            Stmt::FilterBlock(filtered) => {
                self.visit_expression(&filtered.filter, Use::Optional, Kind::Tested);
                self.statements(&filtered.body);
            }
            Stmt::AutoEscape(escaped) => self.statements(&escaped.body),
            Stmt::Macro(definition) => self.define(definition.name, Referent::Macro(self.file, definition)),
            Stmt::Do(action) => drop(self.call(&action.call)),
            Stmt::CallBlock(call) => self.call_statement(call),
            Stmt::Extends(extends) => self.extends_statement(&extends.name),
            Stmt::Include(include) => self.include_statement(include),
            Stmt::Import(import) => self.import_module(import),
            Stmt::FromImport(import) => self.import_names(import),
        }
    }

    /// Analyses `{{ value }}`.
    fn printed_value(&mut self, emit: &'a Spanned<EmitExpr<'a>>) {
        if self.is_output_discarded() {
            self.warn_of_lost_text(emit.span());
        } else {
            self.visit_expression(&emit.expr, Use::Required, Kind::Printable);
        }
    }

    fn literal_output(&mut self, text: &Spanned<EmitRaw<'_>>) {
        if self.is_output_discarded()
            && let Some(first_visible) = text.raw.find(|c: char| !c.is_whitespace())
        {
            let mut span = text.span();
            span.start_offset += first_visible as u32;
            self.warn_of_lost_text(span);
        } else {
            // Literal words matter for the warning about untranslated subjects.
            self.features.has_words |= text.raw.contains(char::is_alphabetic);
        }
    }

    /// Analyses `{% call macro() %}body{% endcall %}`. The macro may never run the body, whose values stay optional.
    fn call_statement(&mut self, call: &'a CallBlock<'a>) {
        self.call(&call.call);
        let names = call.macro_decl.args.iter().filter_map(expressions::name_of);
        let scope = names.map(|name| (name, Referent::UntracedData)).collect();
        self.visit_branch(|walk| walk.with_scope(scope, |walk| walk.statements(&call.macro_decl.body)));
    }

    fn if_statement(&mut self, choice: &'a IfCond<'a>) {
        self.visit_condition(&choice.expr);
        let then = self.visit_branch(|walk| {
            // The branch of `{% if a == "x" %}` or `{% if a in list %}` runs only if `a` is present, so count `a` among
            // the values that this branch needs.
            if let Expr::BinOp(test) = &choice.expr
                && matches!(test.op, BinOpKind::Eq | BinOpKind::In)
            {
                let compared = walk.referent_of(&test.left);
                walk.record_use(&compared, Use::Required, Kind::Tested);
            }
            walk.statements(&choice.true_body);
        });
        let otherwise = self.visit_branch(|walk| walk.statements(&choice.false_body));
        // A value is required if both branches need it or, when one rejects the mail, if either does.
        self.add_needs(then.either(otherwise));
    }

    /// Analyses a loop. For `{% for item in items %}`:
    ///
    /// - `item.name` in the body is required of every item.
    /// - It stays optional if the loop may skip items, as `items[:3]` or `for item in items if item.paid` do.
    /// - Values outside the items stay optional, in the body and in `{% else %}`, because either may not run.
    fn for_loop(&mut self, for_loop: &'a ForLoop<'a>) {
        self.visit_expression(&for_loop.iter, Use::Looped, Kind::List);
        let (list, is_filtered) = list_of(&for_loop.iter);
        // The loop variable's path in the data, such as `items.[]`.
        let item = match self.referent_of(list) {
            Referent::Data(list) => Some([list, vec![ITEM.to_owned()]].concat()),
            _ => None,
        };
        // Within the body, `may_be_skipped` says whether some items may not get here. No value becomes required then.
        let outer_may_be_skipped = self.may_be_skipped;
        self.may_be_skipped = is_filtered || for_loop.filter_expr.is_some();
        let needs = self.visit_branch(|walk| {
            walk.with_scope(Scope::from([("loop", Referent::Loop)]), |walk| {
                walk.bind(
                    &for_loop.target,
                    item.clone().map_or(Referent::UntracedData, Referent::Data),
                );
                for_loop.filter_expr.iter().for_each(|test| walk.visit_condition(test));
                walk.statements(&for_loop.body);
            });
        });
        self.may_be_skipped = outer_may_be_skipped;
        // If the body needs `items.[].name`, each item must have a `name`. That says nothing about whether `items` is
        // required, so the first `item.len()` steps of the path are left as they are.
        if let Some(item) = item {
            let within_item = needs.paths.iter().filter(|path| path.starts_with(&item));
            within_item.for_each(|path| self.shape.require(path, item.len()));
        }
        self.visit_branch(|walk| walk.statements(&for_loop.else_body));
    }

    /// Finds what an expression refers to, without demanding anything of its value.
    fn referent_of(&mut self, expression: &'a Expr<'a>) -> Referent<'a> {
        self.resolve(expression, Use::Optional, Kind::Tested)
    }
}

/// The list whose items a loop gets, and whether it may get only some of them. For example, `items | sort` and
/// `items or []` give `(items, false)`, and `items[:3]` gives `(items, true)`.
fn list_of<'a>(expression: &'a Expr<'a>) -> (&'a Expr<'a>, bool) {
    match expression {
        Expr::BinOp(either) if matches!(either.op, BinOpKind::ScOr) => list_of(&either.left),
        Expr::Slice(slice) => (list_of(&slice.expr).0, true),
        Expr::Filter(filter) => match (filter.name, &filter.expr) {
            ("default" | "d" | "sort" | "reverse" | "list" | "unique", Some(list)) => list_of(list),
            ("selectattr" | "rejectattr" | "select" | "reject", Some(list)) => (list_of(list).0, true),
            _ => (expression, false),
        },
        _ => (expression, false),
    }
}
