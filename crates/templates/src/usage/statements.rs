//! The part of the build-time template analysis that handles statements such as `if`, `for`, `block` and `include`. It
//! visits every branch, to find which values of the mail's data are always required.
//!
//! For example, `{% for item in items %}{{ item.name }} {{ unit }}{% endfor %}` requires `items`, and a `name` in each
//! item. It leaves `unit` optional, because the list may be empty. Code that may not run is therefore visited with
//! `visit_branch`, which returns the values that the code needs. They stay optional unless the caller adds them.
//!
//! A value that is only tested, as in `{% if paid %}`, may be missing and may have any type (`Kind::Tested`).

use std::mem::replace;

use minijinja::machinery::Span;
use minijinja::machinery::ast::{BinOpKind, Expr, ForLoop, IfCond, Stmt};

use super::expressions::{self, Use};
use super::{Referent, Scope, Usage};
use crate::shape::{ITEM, Kind};

impl<'a> Usage<'a, '_> {
    /// Adds every `{% block %}` in these statements, however deeply nested, to the versions of the block of that name.
    pub(super) fn collect_blocks(&mut self, statements: &'a [Stmt<'a>]) {
        for statement in statements {
            if let Stmt::Block(block) = statement {
                let versions = self.blocks.entry(block.name).or_default();
                versions.push((self.file, block));
            }
            bodies(statement).into_iter().for_each(|body| self.collect_blocks(body));
        }
    }

    /// Analyses a block where it is printed. `version` 0 is the template's own definition; each `super()` adds one.
    pub(super) fn visit_printed_block(&mut self, name: &'a str, version: usize) {
        self.printed_blocks.insert(name);
        let found = self.blocks.get(name).and_then(|versions| versions.get(version));
        if let Some(&(file, block)) = found {
            let outer_block = self.block.replace((name, version));
            self.enter(file, name, |walk| walk.visit_body(Scope::new(), &block.body));
            self.block = outer_block;
        }
    }

    /// Analyses the body of a block or macro, in a scope of its own.
    pub(super) fn visit_body(&mut self, scope: Scope<'a>, body: &'a [Stmt<'a>]) {
        self.visit_captured(|walk| walk.with_scope(scope, |walk| walk.statements(body)));
    }

    pub(super) fn statements(&mut self, statements: &'a [Stmt<'a>]) {
        statements.iter().for_each(|statement| self.statement(statement));
    }

    fn statement(&mut self, statement: &'a Stmt<'a>) {
        // After `{% extends %}`, only the layout prints anything.
        let is_printed = self.layouts.is_empty();
        match statement {
            Stmt::EmitExpr(emit) if is_printed => {
                drop(self.visit_expression(&emit.expr, Use::Required, Kind::Printable))
            }
            Stmt::EmitExpr(emit) => self.warn_of_lost_text(emit.span()),
            Stmt::EmitRaw(text) if !is_printed && !text.raw.trim().is_empty() => {
                // Point the warning at the first visible character.
                let mut span = text.span();
                span.start_offset += (text.raw.len() - text.raw.trim_start().len()) as u32;
                self.warn_of_lost_text(span);
            }
            Stmt::Block(block) if is_printed => self.visit_printed_block(block.name, 0),
            // Literal words matter for the warning about untranslated subjects.
            Stmt::EmitRaw(text) => self.features.has_words |= text.raw.contains(char::is_alphabetic),
            Stmt::Block(_) | Stmt::Template(_) => {}
            Stmt::IfCond(choice) => self.if_statement(choice),
            Stmt::ForLoop(for_loop) => self.for_loop(for_loop),
            Stmt::Continue(_) | Stmt::Break(_) => self.may_be_skipped = true,
            Stmt::Set(set) => self.assign(&set.target, &set.expr),
            Stmt::WithBlock(with) => self.with_scope(Scope::new(), |walk| {
                for (target, value) in &with.assignments {
                    walk.assign(target, value);
                }
                walk.statements(&with.body);
            }),
            Stmt::SetBlock(set) => {
                self.visit_captured(|walk| walk.statements(&set.body));
                set.filter.iter().for_each(|filter| self.visit_condition(filter));
                self.bind(&set.target, Referent::Computed);
            }
            Stmt::FilterBlock(filtered) => {
                self.visit_condition(&filtered.filter);
                self.statements(&filtered.body);
            }
            Stmt::AutoEscape(escaped) => self.statements(&escaped.body),
            Stmt::Macro(definition) => self.define(definition.name, Referent::Macro(self.file, definition)),
            Stmt::Do(action) => drop(self.call(&action.call)),
            Stmt::CallBlock(call) => {
                self.call(&call.call);
                // The macro may never run the body of this `{% call %}`, so the body's values stay optional.
                let names = call.macro_decl.args.iter().filter_map(expressions::name_of);
                let scope = names.map(|name| (name, Referent::UntracedData)).collect();
                self.visit_branch(|walk| walk.with_scope(scope, |walk| walk.statements(&call.macro_decl.body)));
            }
            Stmt::Extends(extends) => {
                // `false`: the layout must exist.
                let layouts = self.files_named(&extends.name, false);
                self.layouts.extend(layouts);
            }
            Stmt::Include(include) => match self.files_named(&include.name, include.ignore_missing).as_slice() {
                // A fixed name is always included. Otherwise each possible file counts as conditional code.
                [one] if matches!(include.name, Expr::Const(_)) => self.include(one),
                several => {
                    for file in several {
                        self.visit_branch(|walk| walk.include(file));
                    }
                }
            },
            Stmt::Import(import) => {
                let module = self.import(&import.expr);
                self.bind(&import.name, module.map_or(Referent::Computed, Referent::Module));
            }
            Stmt::FromImport(import) => {
                let module = self.import(&import.expr);
                for (name, alias) in &import.names {
                    let member = module.zip(expressions::name_of(name));
                    let referent = member.map_or(Referent::Computed, |(module, member)| {
                        let found = self.modules.get(module).and_then(|scope| scope.get(member));
                        found.cloned().unwrap_or(Referent::MissingImport(module, member))
                    });
                    self.bind(alias.as_ref().unwrap_or(name), referent);
                }
            }
        }
    }

    fn if_statement(&mut self, choice: &'a IfCond<'a>) {
        self.visit_condition(&choice.expr);
        let then = self.visit_branch(|walk| {
            // The branch of `{% if a == "x" %}` or `{% if a in list %}` runs only if `a` is present, so count `a` among
            // the values that this branch needs.
            if let Expr::BinOp(test) = &choice.expr
                && matches!(test.op, BinOpKind::Eq | BinOpKind::In)
            {
                let compared = walk.resolve(&test.left, Use::Optional, Kind::Tested);
                walk.record_use(&compared, Use::Required, Kind::Tested);
            }
            walk.statements(&choice.true_body);
        });
        let otherwise = self.visit_branch(|walk| walk.statements(&choice.false_body));
        // A value is required if both branches need it or, when one rejects the mail, if either does.
        self.add_needs(then.either(otherwise));
    }

    fn for_loop(&mut self, for_loop: &'a ForLoop<'a>) {
        self.visit_expression(&for_loop.iter, Use::Looped, Kind::List);
        let (list, is_filtered) = list_of(&for_loop.iter);
        // The loop variable's path in the data, such as `items.[]`.
        let item = match self.resolve(list, Use::Optional, Kind::Tested) {
            Referent::Data(list) => Some([list, vec![ITEM.to_owned()]].concat()),
            _ => None,
        };
        // A filtered loop may skip items, so its body makes none of their members required.
        let was_skipped = replace(&mut self.may_be_skipped, is_filtered || for_loop.filter_expr.is_some());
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
        self.may_be_skipped = was_skipped;
        // The list may be empty, so the body makes only members of the items required, and no outside value.
        if let Some(item) = item {
            let within_item = needs.paths.iter().filter(|path| path.starts_with(&item));
            within_item.for_each(|path| self.shape.require(path, item.len()));
        }
        self.visit_branch(|walk| walk.statements(&for_loop.else_body));
    }

    /// Analyses an imported file. Returns its name, unless it has errors or the data chooses among several files.
    fn import(&mut self, name: &'a Expr<'a>) -> Option<&'a str> {
        let files = self.files_named(name, false);
        let mut module = None;
        for name in &files {
            self.scopes.push(Scope::new());
            self.visit_captured(|walk| walk.include(name));
            let file = self.translated(name);
            // Record a translated file that the subject or body (the bottom of the stack) imports directly.
            // `languages.rs` uses these to check whether the template is translated.
            if self.files.is_translation(file) && self.visit_stack.first().is_some_and(|(part, _)| *part == self.file) {
                self.features.imports.push(file.to_owned());
            }
            self.modules.insert(file, self.scopes.pop().unwrap_or_default());
            if files.len() == 1 && self.parsed.get(file).is_some_and(Result::is_ok) {
                module = Some(file);
            }
        }
        module
    }

    /// Looks up a name that an imported file defines. A missing name, as in an incomplete translation, is a build
    /// error.
    pub(super) fn look_up_export(&mut self, module: &'a str, name: &str, span: Span) -> Referent<'a> {
        let found = self.modules.get(module).and_then(|scope| scope.get(name)).cloned();
        found.unwrap_or_else(|| {
            self.report_error(
                span,
                &format!("{module} has no {name}. Add it there, with set or macro."),
            );
            Referent::Computed
        })
    }
}

/// The statements within a statement that may hold blocks.
fn bodies<'a>(statement: &'a Stmt<'a>) -> Vec<&'a [Stmt<'a>]> {
    match statement {
        Stmt::ForLoop(for_loop) => vec![&for_loop.body, &for_loop.else_body],
        Stmt::IfCond(choice) => vec![&choice.true_body, &choice.false_body],
        Stmt::WithBlock(with) => vec![&with.body],
        Stmt::SetBlock(set) => vec![&set.body],
        Stmt::AutoEscape(escaped) => vec![&escaped.body],
        Stmt::FilterBlock(filtered) => vec![&filtered.body],
        Stmt::Block(block) => vec![&block.body],
        Stmt::CallBlock(call) => vec![&call.macro_decl.body],
        _ => Vec::new(),
    }
}

/// The list whose items a loop gets, and whether it may get only some of them.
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
