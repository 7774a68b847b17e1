//! Tests that compile small projects and render their templates, and tests of the HTML-to-text conversion.

mod blame;
mod build;
mod language;
mod plain_text;
mod times;
mod translation;
