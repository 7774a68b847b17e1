//! Describes the data that a template expects, as inferred from how the template uses each value. The compiler
//! generates TypeScript types from this shape, and placeholder data for previews.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value as Json, json};

/// The step of a path that leads from a list to any of its items.
pub(crate) const ITEM: &str = "[]";

/// A value's place in the data, such as `order`, `items`, `[]`, `price` for the price of each item of an order.
pub(crate) type Path = Vec<String>;

/// A value's type, as inferred from one use. If a value has several uses, the variant that is declared last wins: one
/// that is both tested and printed is `Printable`.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// The value is only tested, as in `{% if value %}`.
    #[default]
    Tested,
    /// The value is passed to something that the compiler does not analyse.
    Any,
    /// The value is added to something other than a string literal, so it is probably a number.
    Summand,
    /// The value is printed.
    Printable,
    /// A number, or a numeric string such as `"19.99"`.
    Amount,
    Number,
    Time,
    Text,
    Currency,
    Link,
    /// One of the strings that the template compares the value with. The template rejects any other.
    Choice,
    List,
    /// An object whose members the template does not name.
    Map,
}

/// The inferred type of one value and its members.
#[derive(Default)]
pub(crate) struct Shape {
    pub(crate) kind: Kind,
    /// Whether the value must be present whenever its parent is.
    pub(crate) is_required: bool,
    /// The string literals that the value is compared with.
    pub(crate) choices: BTreeSet<String>,
    pub(crate) members: BTreeMap<String, Shape>,
}

impl Shape {
    pub(crate) fn at(&mut self, path: &[String]) -> &mut Self {
        path.iter()
            .fold(self, |shape, step| shape.members.entry(step.clone()).or_default())
    }

    /// Marks the steps of a path as required, skipping the first `depth` and stopping at the next list's items, since a
    /// list may be empty.
    ///
    /// For `order.items.[].price`, a depth of 0 marks `order` and `items`. A loop over the items passes a depth of 3,
    /// which marks only `price`: every item needs one, even if the list itself is optional.
    pub(crate) fn require(&mut self, path: &[String], depth: usize) {
        let (outer, inner) = path.split_at_checked(depth).unwrap_or((path, &[]));
        let mut shape = self.at(outer);
        for step in inner.iter().take_while(|step| *step != ITEM) {
            shape = shape.members.entry(step.clone()).or_default();
            shape.is_required = true;
        }
    }

    /// Returns a TypeScript declaration for each member. The callback returns the member's type.
    pub(crate) fn declarations(&self, ts_type: impl Fn(&Self) -> String) -> Vec<String> {
        let declare = |(name, member): (&String, &Self)| {
            let is_identifier = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
                && name.starts_with(|c: char| !c.is_ascii_digit());
            let name = if is_identifier { name.clone() } else { quoted(name) };
            format!(
                "{name}{}: {}",
                if member.is_required { "" } else { "?" },
                ts_type(member)
            )
        };
        self.members.iter().map(declare).collect()
    }

    /// The type of a member, which may also be null if it is optional.
    pub(crate) fn member_type(&self) -> String {
        match self.base_type() {
            ts_type if self.is_required || ts_type == "unknown" => ts_type,
            ts_type => ts_type + " | null",
        }
    }

    /// The TypeScript type without null. Except in a `Map`, members outrank the kind: `{% if user %}{{ user.name }}`
    /// only tests `user`, but shows that it is an object.
    fn base_type(&self) -> String {
        let ts_type = match self.kind {
            Kind::Map => "object",
            _ if self.is_list() => {
                let item = self.members.get(ITEM).map_or("unknown".to_owned(), Self::base_type);
                return format!("ReadonlyArray<{item}>");
            }
            _ if !self.members.is_empty() => {
                // The app's object may have members that the template does not use. They are `any`, because with
                // `unknown` TypeScript would reject a value whose type is an interface.
                return format!(
                    "{{ {}, [other: string]: any }}",
                    self.declarations(Self::member_type).join(", ")
                );
            }
            Kind::Choice if !self.choices.is_empty() => {
                return self
                    .choices
                    .iter()
                    .map(|text| quoted(text))
                    .collect::<Vec<_>>()
                    .join(" | ");
            }
            // `Word` is the client's TypeScript type for a printable value.
            Kind::Tested if !self.choices.is_empty() => "Word",
            Kind::Tested | Kind::Any | Kind::Summand | Kind::Choice | Kind::List => "unknown",
            Kind::Printable => "Word",
            Kind::Amount => "number | string",
            Kind::Number => "number",
            Kind::Time => "Date | string | number",
            Kind::Text | Kind::Currency | Kind::Link => "string",
        };
        ts_type.to_owned()
    }

    fn is_list(&self) -> bool {
        self.kind == Kind::List || self.members.contains_key(ITEM)
    }

    /// A value of this shape for a template without samples.
    pub(crate) fn placeholder(&self, name: &str) -> Json {
        match (self.kind, self.choices.first()) {
            (Kind::Map, _) => self.member_placeholders().into(),
            _ if self.is_list() => {
                let item = self
                    .members
                    .get(ITEM)
                    .map_or(json!(name), |item| item.placeholder(name));
                json!([item, item])
            }
            _ if !self.members.is_empty() => self.member_placeholders().into(),
            (_, Some(choice)) => json!(choice),
            (Kind::Summand | Kind::Amount | Kind::Number, None) => json!(2),
            (Kind::Time, None) => json!("2030-01-08T09:30:00Z"),
            (Kind::Currency, None) => json!("EUR"),
            (Kind::Link, None) => json!(format!("https://example.com/{name}")),
            (_, None) => json!(format!("[{name}]")),
        }
    }

    pub(crate) fn member_placeholders(&self) -> Map<String, Json> {
        self.members
            .iter()
            .map(|(name, member)| (name.clone(), member.placeholder(name)))
            .collect()
    }
}

/// A text as a TypeScript literal.
fn quoted(text: &str) -> String {
    if text.contains(|c: char| c.is_control() || matches!(c, '\'' | '\\')) {
        json!(text).to_string()
    } else {
        format!("'{text}'")
    }
}
