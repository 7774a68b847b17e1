//! Handles calls of macros, methods and functions in the build-time analysis that infers which data a template needs.
//!
//! Each use of a value records whether the value must be present (`Use`), and which type it must have (`Kind`). A
//! `Referent` is what an expression stands for: a known path in the mail's data (`Data`), data whose path is unknown
//! (`UntracedData`), a value that the template made (`Computed`), a macro, or an imported file (`Module`).
//!
//! Whether a macro's argument is required, and which type it must have, depends on the macro's body. So the body is
//! analysed anew at each call:
//!
//! ```jinja
//! {% macro button(url) %}{{ url|link }}{% endmacro %}
//! {{ button(offer.page) }}
//! ```
//!
//! Passing `offer.page` demands nothing of it yet (`Use::Forwarded`). But in the body, `url` refers to `offer.page`,
//! which thereby becomes a required link.

use std::mem::replace;

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Call, CallArg, Expr, Macro};

use super::expressions::{Use, name_of, value_of};
use super::{Analyser, Referent, Scope};
use crate::Callable;
use crate::rewrite::{Edit, Rank};
use crate::shape::Kind;

/// The weakest kind, for a value whose later uses are analysed and decide its type. A value that the analysis loses
/// sight of gets `Kind::Any` instead, because it may be printed.
const NO_TYPE_YET: Kind = Kind::Tested;

impl<'a> Analyser<'a, '_> {
    /// Analyses a call, reports an unknown callee, and returns what the result refers to.
    pub(super) fn call(&mut self, call: &'a Call<'a>) -> Referent<'a> {
        let span = call.expr.span();
        match &call.expr {
            // `self.title()` prints the block `title`.
            Expr::GetAttr(member) if name_of(&member.expr) == Some("self") => self.call_block(member.name, span),
            // Either a method, as in `name.upper()`, or a macro of an imported file, as in `parts.button()`.
            Expr::GetAttr(member) => {
                let receiver = self.resolve(&member.expr, Use::Required, NO_TYPE_YET);
                let Referent::Module(module) = receiver else {
                    return self.method(&receiver, member.name, call, span);
                };
                let imported = self.look_up_export(module, member.name, span);
                self.call_value(imported, &call.args);
            }
            Expr::Var(name) if self.look_up(name.id).is_none() => {
                self.built_in_function(name.id, span);
                self.visit_arguments(&call.args, Use::Forwarded);
            }
            expression => {
                let callee = self.resolve(expression, Use::Required, NO_TYPE_YET);
                self.call_value(callee, &call.args);
            }
        }
        Referent::Computed
    }

    fn call_value(&mut self, callee: Referent<'a>, arguments: &'a [CallArg<'a>]) {
        match callee {
            Referent::Macro(file, definition) => self.call_macro(file, definition, arguments),
            _ => self.visit_arguments(arguments, Use::Forwarded),
        }
    }

    /// Analyses the arguments of a callee whose body cannot be analysed, and which may do anything with them.
    fn visit_arguments(&mut self, arguments: &'a [CallArg<'a>], usage: Use) {
        for argument in arguments {
            self.visit_expression(value_of(argument), usage, Kind::Any);
        }
    }

    /// Analyses the call of a name that the template has not defined.
    fn built_in_function(&mut self, name: &str, span: Span) {
        match (name, self.current_block) {
            ("super", Some(block)) => self.visit_overridden_block(block),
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
        if name == "get" {
            // The arguments and the result of `get` may be missing.
            self.visit_arguments(&call.args, Use::Forwarded);
            return Referent::UntracedData;
        }
        self.visit_arguments(&call.args, Use::Required);
        Referent::Computed
    }

    /// Analyses a macro's body with its parameters bound to the arguments of this call.
    fn call_macro(&mut self, file: &'a str, definition: &'a Macro<'a>, arguments: &'a [CallArg<'a>]) {
        let scope = self.bind_arguments(definition, arguments);
        // An imported macro sees the top-level names of its own file. Any other macro sees the current scopes.
        let macro_scopes = match self.modules.get(file) {
            Some(top_level) => vec![top_level.clone()],
            None => self.scopes.clone(),
        };
        let outer = replace(&mut self.scopes, macro_scopes);
        self.enter(file, Some(definition.name), |walk| {
            for default in &definition.defaults {
                walk.visit_expression(default, Use::Optional, Kind::Any);
            }
            walk.visit_body(scope, &definition.body);
        });
        self.scopes = outer;
    }

    /// Returns the scope of a macro's body, in which each parameter refers to its argument.
    fn bind_arguments(&mut self, definition: &'a Macro<'a>, arguments: &'a [CallArg<'a>]) -> Scope<'a> {
        let names: Vec<&str> = definition.args.iter().filter_map(name_of).collect();
        let first_default = names.len().saturating_sub(definition.defaults.len());
        // Until an argument is bound to it, a parameter refers to no data. Nor do the three names that Jinja provides.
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
            let kind = if is_traced { NO_TYPE_YET } else { Kind::Any };
            let referent = match self.visit_expression(value_of(argument), Use::Forwarded, kind) {
                Referent::Data(_) if !is_traced => Referent::UntracedData,
                referent => referent,
            };
            if let Some(name) = position.and_then(|position| names.get(position)) {
                scope.insert(name, referent);
            }
        }
        scope
    }
}
