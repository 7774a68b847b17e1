//! The part of the build-time template analysis that handles calls of macros, methods and functions, and resolves the
//! file names in `extends`, `include` and `import`.
//!
//! Whether a macro's argument is required, and which type it must have, depends on the macro's body. So the body is
//! analysed anew at each call:
//!
//! ```jinja
//! {% macro button(url) %}{{ url|link }}{% endmacro %}
//! {{ button(offer.page) }}
//! ```
//!
//! Passing `offer.page` requires nothing yet (`Use::Forwarded`), and allows every type (`Kind::Tested`). But in the
//! body, `url` refers to `offer.page`, which thereby becomes a required link.

use std::mem::replace;

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Call, CallArg, Expr, Macro};
use serde_json::json;

use super::expressions::{Use, items_of, literal_text, name_of, value_of};
use super::{Referent, Scope, Usage};
use crate::Callable;
use crate::rewrite::{Edit, Rank};
use crate::shape::Kind;

impl<'a> Usage<'a, '_> {
    /// Analyses a call, reports an unknown callee, and returns what the result refers to.
    pub(super) fn call(&mut self, call: &'a Call<'a>) -> Referent<'a> {
        let span = call.expr.span();
        let callee = if let Expr::GetAttr(method) = &call.expr {
            // `self.title()` prints the template's own version (number 0) of the block `title`.
            if name_of(&method.expr) == Some("self") {
                if !self.blocks.contains_key(method.name) {
                    self.report_error(span, &format!("there is no block {}. Correct its name.", method.name));
                }
                self.visit_printed_block(method.name, 0);
                return Referent::Computed;
            }
            match self.resolve(&method.expr, Use::Required, Kind::Tested) {
                Referent::Module(module) => self.look_up_export(module, method.name, span),
                receiver => return self.method(&receiver, method.name, call, span),
            }
        } else if let Some(name) = name_of(&call.expr).filter(|name| self.look_up(name).is_none()) {
            self.built_in_function(name, span);
            Referent::Computed
        } else {
            self.resolve(&call.expr, Use::Required, Kind::Tested)
        };
        if let Referent::Macro(file, definition) = callee {
            self.call_macro(file, definition, &call.args);
        } else {
            for argument in &call.args {
                self.visit_expression(value_of(argument), Use::Forwarded, Kind::Any);
            }
        }
        Referent::Computed
    }

    /// Analyses the call of a name that the template has not defined.
    fn built_in_function(&mut self, name: &str, span: Span) {
        match (name, self.block) {
            // `super()` prints the layout's version of the current block.
            ("super", Some((block, version))) => self.visit_printed_block(block, version + 1),
            // Jinja itself provides `caller()`, which prints the body of a `{% call %}` block.
            ("caller", _) => {}
            // The Worker registers functions with a leading `_`, so rewrite the call. Otherwise `{{ range }}` would
            // find the function when the data has no `range`.
            _ if (self.is_known)(Callable::Function, name) => {
                self.edit(Edit::insert(span.start_offset as usize, Rank::Opening, "_"));
            }
            _ => self.report_error(
                span,
                &format!("there is no function {name}. Have the app send the result in data, or write a macro."),
            ),
        }
    }

    /// Analyses `receiver.name(...)`. Reports a method that would change its receiver, or that JSON data does not have.
    fn method(&mut self, receiver: &Referent<'a>, name: &str, call: &'a Call<'a>, span: Span) -> Referent<'a> {
        let is_mutating = ["append", "extend", "insert", "pop", "update"].contains(&name);
        let is_data = matches!(receiver, Referent::Data(_) | Referent::UntracedData);
        if is_mutating {
            let hint = "Keep it in a namespace: {% set all.items = all.items + [item] %}";
            self.report_error(span, &format!("a list or map cannot be changed with {name}. {hint}."));
        } else if is_data && !(self.is_known)(Callable::Method, name) {
            let hint = "Data are JSON: format a time with the filters date, time and datetime, or send it formatted";
            self.report_error(span, &format!("there is no method {name}. {hint}."));
        }
        let is_of_map = ["get", "items", "keys", "values"].contains(&name);
        let kind = if is_of_map { Kind::Map } else { Kind::Any };
        self.record_use(receiver, Use::Required, kind);
        let (usage, result) = match name {
            // The arguments and the result of `get` may be missing.
            "get" => (Use::Forwarded, Referent::UntracedData),
            _ => (Use::Required, Referent::Computed),
        };
        for argument in &call.args {
            self.visit_expression(value_of(argument), usage, Kind::Any);
        }
        result
    }

    /// Analyses a macro's body with its parameters bound to the arguments of this call.
    fn call_macro(&mut self, file: &'a str, definition: &'a Macro<'a>, arguments: &'a [CallArg<'a>]) {
        let names: Vec<&str> = definition.args.iter().filter_map(name_of).collect();
        let first_default = names.len().saturating_sub(definition.defaults.len());
        let mut scope: Scope<'a> = names
            .iter()
            .chain(&["varargs", "kwargs", "caller"])
            .map(|name| (*name, Referent::Computed))
            .collect();
        for (position, argument) in arguments.iter().enumerate() {
            let position = match argument {
                CallArg::Pos(_) => Some(position),
                CallArg::Kwarg(name, _) => names.iter().position(|other| other == name),
                CallArg::PosSplat(_) | CallArg::KwargSplat(_) => None,
            };
            // An argument for a parameter with a default may be missing, so its uses inside the macro are not traced.
            let is_traced = position.is_some_and(|position| position < first_default);
            let kind = if is_traced { Kind::Tested } else { Kind::Any };
            let referent = match self.visit_expression(value_of(argument), Use::Forwarded, kind) {
                Referent::Data(_) if !is_traced => Referent::UntracedData,
                referent => referent,
            };
            if let Some(name) = position.and_then(|position| names.get(position)) {
                scope.insert(name, referent);
            }
        }
        // An imported macro sees the top-level names of its own file. Any other macro sees the current scopes.
        let macro_scopes = match self.modules.get(file) {
            Some(top_level) => vec![top_level.clone()],
            None => self.scopes.clone(),
        };
        let outer = replace(&mut self.scopes, macro_scopes);
        self.enter(file, definition.name, |walk| {
            for default in &definition.defaults {
                walk.visit_expression(default, Use::Optional, Kind::Any);
            }
            walk.visit_body(scope, &definition.body);
        });
        self.scopes = outer;
    }

    /// The files that an `extends`, `include` or `import` may mean. A name in quotation marks is rewritten to its whole
    /// path.
    pub(super) fn files_named(&mut self, name: &'a Expr<'a>, may_be_missing: bool) -> Vec<&'a str> {
        // Of a list of names, Jinja uses the first file that exists, so each may be missing.
        if let Some(names) = items_of(name) {
            return names.iter().flat_map(|name| self.files_named(name, true)).collect();
        }
        if let Expr::IfExpr(choice) = name {
            self.visit_condition(&choice.test_expr);
            let names = core::iter::once(&choice.true_expr).chain(&choice.false_expr);
            return names.flat_map(|name| self.files_named(name, may_be_missing)).collect();
        }
        let (Expr::Const(_), Some(written)) = (name, literal_text(name)) else {
            return self.candidate_files(name);
        };
        let (span, found) = (name.span(), self.files.resolve(&written, self.file));
        match found {
            Some(file) => self.edit(
                Edit::insert(span.start_offset as usize, Rank::First, json!(file).to_string())
                    .replacing_until(span.end_offset as usize),
            ),
            None if may_be_missing => {}
            None => self.report_error(
                span,
                &format!("there is no file {written:?}. Give its path from templates/."),
            ),
        }
        Vec::from_iter(found)
    }

    /// The files that a computed name such as `"parts/" ~ name` may mean: all that begin with its literal prefix.
    fn candidate_files(&mut self, name: &'a Expr<'a>) -> Vec<&'a str> {
        self.visit_expression(name, Use::Required, Kind::Printable);
        let mut first = name;
        while let Expr::BinOp(joined) = first {
            first = &joined.left;
        }
        let prefix = literal_text(first).unwrap_or_default();
        let is_candidate = |file: &&str| file.starts_with(&prefix) && !file.ends_with(".json");
        // Without a prefix every file is a candidate, so skip those that do not parse: they may not be templates.
        let readable = self
            .parsed
            .iter()
            .filter(|(_, parsed)| parsed.is_ok() || !prefix.is_empty());
        readable.map(|(file, _)| *file).filter(is_candidate).collect()
    }
}
