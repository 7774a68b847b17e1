//! The interface through which templates format numbers, money and times, and choose plural forms. The platform
//! implements it, so the Worker needs no locale data of its own.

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

/// The platform's locale formatting. An implementation is installed once, together with the templates.
pub trait Intl: Send + Sync {
    /// Formats a value with the options of that class; `None` if the platform rejects the value or the options.
    fn format(&self, formatter: Formatter, locale: &str, options: &Json, value: &Json) -> Option<String>;
}
