//! The part of the build-time template analysis that handles filters. A filter reveals the type (`Kind`) of its input:
//! `{{ due|date }}` means that `due` must be a time.
//!
//! A `Use` states whether a value is required, or only `Tested` and so optional. A `Referent` is what an expression
//! stands for: a path in the mail's data, data at an `Unknown` path, or a value that the template computed.

use minijinja::machinery::Span;
use minijinja::machinery::ast::{BinOpKind, CallArg, Expr, Filter};

use super::expressions::{Use, value_of};
use super::{Referent, Usage};
use crate::Callable;
use crate::languages::{DESCRIPTION_PLACEHOLDER, Plural};
use crate::shape::{ITEM, Kind};

fn input_kind_of(filter: &str) -> Kind {
    match filter {
        "link" => Kind::Link,
        "paragraph" | "truncate" | "wordwrap" => Kind::Text,
        "refuse" => Kind::Choice,
        "money" | "number" | "plural" | "int" | "float" => Kind::Amount,
        "round" | "abs" | "filesizeformat" => Kind::Number,
        "date" | "time" | "datetime" => Kind::Time,
        "items" | "dictsort" | "xmlattr" => Kind::Map,
        "join" | "sum" | "sort" | "unique" | "map" | "select" | "reject" | "selectattr" | "rejectattr" | "groupby"
        | "batch" | "slice" | "min" | "max" => Kind::List,
        "isolate" | "upper" | "lower" | "title" | "capitalize" | "trim" | "replace" | "safe" | "e" | "escape"
        | "string" | "striptags" | "indent" | "center" | "urlize" => Kind::Printable,
        _ => Kind::Forwarded,
    }
}

impl<'a> Usage<'a, '_> {
    /// Analyses a filter's input and arguments. `usage` and `kind` describe how the filter's result is used.
    pub(super) fn filter(&mut self, filter: &'a Filter<'a>, span: Span, usage: Use, kind: Kind) -> Referent<'a> {
        let name = filter.name;
        if !(self.is_known)(Callable::Filter, name) {
            let hint = "Correct its name, or have the app send the formatted value";
            self.report_error(span, &format!("there is no filter {name}. {hint}."));
        }
        if matches!(name, "default" | "d") {
            // In `a|default(b)`, neither is required: `a` may be missing, and `b` is used only then.
            filter
                .expr
                .iter()
                .for_each(|value| self.visit_optional(value, usage, kind));
            let substitutes = filter.args.iter().map(value_of);
            self.visit_branch(|walk| substitutes.for_each(|value| walk.visit_alternative(value, usage, kind)));
            return Referent::Computed;
        }
        let input_kind = input_kind_of(name);
        // These filters handle a missing input themselves, so it needs no check before them: `tojson` prints null,
        // `bool` returns false, and `refuse` rejects the mail.
        let operand_use = if matches!(name, "tojson" | "bool" | "refuse") {
            Use::Tested
        } else {
            usage.for_operands()
        };
        let value = match &filter.expr {
            // In `(a + b)|money`, both must be numbers, because `+` would concatenate numeric strings.
            Some(value @ Expr::BinOp(sum)) if name == "money" && matches!(sum.op, BinOpKind::Add) => {
                self.expression(value, Use::MoneyOperand, input_kind)
            }
            Some(value) => self.expression(value, operand_use, input_kind),
            None => Referent::Computed,
        };
        // `has_words` records that the template has text to translate. Save it, because a string argument may set it.
        let (had_words, is_format) = (
            self.features.has_words,
            matches!(name, "money" | "number") || input_kind == Kind::Time,
        );
        for (position, argument) in filter.args.iter().enumerate() {
            let kind = if (name, position) == ("money", 0) {
                Kind::Currency
            } else {
                Kind::Forwarded
            };
            // The arguments of a test are compared, not printed.
            let is_test = name.starts_with("select") || name.starts_with("reject");
            self.expression(
                value_of(argument),
                if is_test { Use::Tested } else { operand_use },
                kind,
            );
        }
        if is_format {
            // A formatting filter's arguments are options, so they do not count as words that need translating.
            (self.features.has_formats, self.features.has_words) = (true, had_words);
        }
        if name == "plural" {
            // Record the supplied forms (`one=`, `other=`), and prepare a warning in case the language needs more.
            let form = |argument: &CallArg<'_>| match argument {
                CallArg::Kwarg(form, _) => Some((*form).to_owned()),
                _ => None,
            };
            let forms = filter.args.iter().map(form).collect::<Option<_>>();
            let warning = self.describe(self.file, span, DESCRIPTION_PLACEHOLDER);
            self.features
                .plurals
                .extend(forms.map(|forms| Plural { warning, forms }));
        }
        if name == "refuse" {
            // A template puts `value|refuse` in the branch for unexpected values, where it rejects the mail. A missing
            // value would end up there too, so the value is recorded as required (`true`).
            self.record_use(&value, true, input_kind);
            self.needs.refuses = true;
        }
        // Return what the filter's result stands for. The first five filters pick a part of their input.
        match (name, value) {
            ("first" | "last" | "min" | "max" | "attr", _) => Referent::Unknown,
            // `items|sum(attribute="price")` requires each item to have a numeric `price`; `join` is similar.
            ("sum" | "join", Referent::Data(list)) => {
                let attribute = filter.args.iter().find_map(|argument| match argument {
                    CallArg::Kwarg("attribute", name) => name.as_const(),
                    CallArg::Pos(name) if filter.name == "sum" => name.as_const(),
                    CallArg::Pos(_) | CallArg::Kwarg(..) | CallArg::PosSplat(_) | CallArg::KwargSplat(_) => None,
                });
                let steps = attribute
                    .as_ref()
                    .and_then(|name| name.as_str())
                    .into_iter()
                    .flat_map(|name| name.split('.'));
                // Build the path `items.[].price`. Only the steps after the list and its `[]` become required here.
                let depth = list.len() + 1;
                let path: Vec<String> = list
                    .into_iter()
                    .chain([ITEM].into_iter().chain(steps).map(str::to_owned))
                    .collect();
                self.shape.require(&path, depth);
                self.record_use(
                    &Referent::Data(path),
                    false,
                    if name == "sum" { Kind::Number } else { Kind::Printable },
                );
                Referent::Computed
            }
            _ => Referent::Computed,
        }
    }
}
