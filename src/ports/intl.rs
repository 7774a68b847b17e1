//! How each language writes numbers, money and times, and which plural it takes. The Worker carries no tables of its own.

use serde_json::Value as Json;

/// A class of ECMAScript's `Intl`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Formatter {
    /// `NumberFormat`. The value is a number, or its digits as a text.
    Number,
    /// `DateTimeFormat`. The value is Unix ms.
    DateTime,
    /// `PluralRules`. The result is `zero`, `one`, `two`, `few`, `many` or `other`.
    Plural,
}

/// The platform's formats. It is handed over once, with the templates.
pub trait Intl: Send + Sync {
    /// Formats a value with the options of that class; `None` where the platform refuses either.
    fn format(&self, formatter: Formatter, locale: &str, options: &Json, value: &Json) -> Option<String>;
}
