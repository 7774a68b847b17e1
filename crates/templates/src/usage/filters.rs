//! Infers at build time what a template's filters demand of the mail's data.
//!
//! `{{ due|date }}` means that `due` must be present (`Use::Required`) and must be a time (`Kind::Time`). In
//! `{{ name|default("you") }}`, `name` may be missing. Most filters make a new value (`Referent::Computed`), so what
//! happens to their result demands nothing more of the data.

use minijinja::machinery::ast::{BinOpKind, CallArg, Expr, Filter, Spanned};

use super::expressions::{Use, value_of};
use super::{Analyser, Referent};
use crate::Callable;
use crate::languages::Plural;
use crate::shape::{ITEM, Kind, Path};

fn input_kind_of(filter: &str) -> Kind {
    match filter {
        "link" => Kind::Link,
        "paragraph" | "truncate" | "wordwrap" => Kind::Text,
        "money" | "number" | "plural" | "int" | "float" => Kind::Amount,
        "round" | "abs" | "filesizeformat" => Kind::Number,
        "date" | "time" | "datetime" => Kind::Time,
        "items" | "dictsort" | "xmlattr" => Kind::Map,
        "join" | "sum" | "sort" | "unique" | "map" | "select" | "reject" | "selectattr" | "rejectattr" | "groupby"
        | "batch" | "slice" | "min" | "max" => Kind::List,
        "unless_link" | "isolate" | "upper" | "lower" | "title" | "capitalize" | "trim" | "replace" | "safe" | "e"
        | "escape" | "string" | "striptags" | "indent" | "center" | "urlize" => Kind::Printable,
        _ => Kind::Any,
    }
}

impl<'a> Analyser<'a, '_> {
    /// Analyses `input|name(arguments)`. `usage` and `kind` describe how the filter's result is used.
    pub(super) fn filter(&mut self, filter: &'a Spanned<Filter<'a>>, usage: Use, kind: Kind) -> Referent<'a> {
        let name = filter.name;
        if !(self.is_known)(Callable::Filter, name) {
            let hint = "Correct its name, or have the app send the formatted value";
            self.report_error(filter.span(), &format!("there is no filter {name}. {hint}."));
        }
        match name {
            "default" | "d" => self.default_filter(filter, usage, kind),
            "refuse" => self.refuse_filter(filter),
            // These accept a missing input: `tojson` prints null, and `bool` returns false.
            "tojson" | "bool" => drop(self.filter_operands(filter, Use::Optional)),
            _ => {
                let input = self.filter_operands(filter, usage.for_operands());
                match (name, input) {
                    // These pick a part of their input. That may be the mail's data, but its path is unknown.
                    ("first" | "last" | "min" | "max" | "attr", _) => return Referent::UntracedData,
                    ("sum" | "join", Referent::Data(list)) => self.record_aggregated_items(filter, list),
                    ("plural", _) => self.record_plural(filter),
                    _ => {}
                }
            }
        }
        Referent::Computed
    }

    /// In `a|default(b)`, neither is required: `a` may be missing, and `b` is used only then.
    fn default_filter(&mut self, filter: &'a Filter<'a>, usage: Use, kind: Kind) {
        if let Some(value) = &filter.expr {
            self.visit_optional(value, usage, kind);
        }
        for substitute in &filter.args {
            self.visit_alternative(value_of(substitute), usage, kind);
        }
    }

    /// A template puts `value|refuse` in the branch for unexpected values, where it rejects the mail.
    fn refuse_filter(&mut self, filter: &'a Filter<'a>) {
        // Visiting a value as required also inserts a check for its presence into the template. This filter rejects a
        // missing value by itself, so the value is visited as optional, and then only recorded as required.
        let value = self.filter_operands(filter, Use::Optional);
        // With advice, the template has a rule of its own, and the value keeps the type of its other uses.
        let kind = if filter.args.is_empty() {
            Kind::Choice
        } else {
            Kind::Any
        };
        self.record_use(&value, Use::Required, kind);
        self.needs.refuses = true;
    }

    /// Analyses a filter's input and arguments, and returns what the input refers to.
    fn filter_operands(&mut self, filter: &'a Filter<'a>, operand_use: Use) -> Referent<'a> {
        let name = filter.name;
        let input_kind = input_kind_of(name);
        let value = match &filter.expr {
            // In `(a + b)|money`, both must be numbers, because `+` would concatenate numeric strings.
            Some(value @ Expr::BinOp(sum)) if name == "money" && matches!(sum.op, BinOpKind::Add) => {
                self.visit_expression(value, Use::MoneyOperand, input_kind)
            }
            Some(value) => self.visit_expression(value, operand_use, input_kind),
            None => Referent::Computed,
        };
        self.filter_arguments(filter, operand_use);
        value
    }

    fn filter_arguments(&mut self, Filter { name, args, .. }: &'a Filter<'a>, usage: Use) {
        // The arguments of `select` and its relatives are compared, not printed.
        let is_test = name.starts_with("select") || name.starts_with("reject");
        let usage = if is_test { Use::Optional } else { usage };
        // `has_words` says that the template has text to translate, and visiting a string can set it. A formatting
        // filter's arguments are options and need no translation, so the flag is restored after them.
        let had_words = self.features.has_words;
        for (position, argument) in args.iter().enumerate() {
            let is_currency = *name == "money" && position == 0;
            let kind = if is_currency { Kind::Currency } else { Kind::Any };
            self.visit_expression(value_of(argument), usage, kind);
        }
        if matches!(*name, "money" | "number") || input_kind_of(name) == Kind::Time {
            self.features.has_formats = true;
            self.features.has_words = had_words;
        } else if *name == "refuse" {
            // Its advice is for the app's developer.
            self.features.has_words = had_words;
        }
    }

    /// Records the supplied forms (`one=`, `other=`), for a warning in case the language needs more.
    fn record_plural(&mut self, filter: &Spanned<Filter<'_>>) {
        let mut forms = Vec::new();
        for argument in &filter.args {
            // With an argument such as `**forms`, the forms are unknown.
            let CallArg::Kwarg(form, _) = argument else { return };
            forms.push(form.to_string());
        }
        let location = self.locate(self.file, filter.span());
        self.features.plurals.push(Plural { location, forms });
    }

    /// Records what `sum` or `join` expects of the list at `path`. `items|sum(attribute="price")` requires each item to
    /// have a numeric `price`, whose path is `items.[].price`.
    fn record_aggregated_items(&mut self, filter: &Filter<'_>, mut path: Path) {
        let is_sum = filter.name == "sum";
        // The signatures are `sum(attribute, start)` and `join(separator, attribute)`.
        let attribute_position = usize::from(!is_sum);
        let mut arguments = filter.args.iter().enumerate();
        let attribute = arguments.find_map(|(position, argument)| match argument {
            CallArg::Kwarg("attribute", name) => name.as_const(),
            CallArg::Pos(name) if position == attribute_position => name.as_const(),
            _ => None,
        });
        path.push(ITEM.to_owned());
        let item_depth = path.len();
        if let Some(attribute) = attribute.unwrap_or_default().as_str() {
            path.extend(attribute.split('.').map(str::to_owned));
        }
        // The attribute is required within each item. For the mail as a whole it is optional, because the list may be
        // empty.
        self.shape.require(&path, item_depth);
        let kind = if is_sum { Kind::Number } else { Kind::Printable };
        self.record_use(&Referent::Data(path), Use::Optional, kind);
    }
}
