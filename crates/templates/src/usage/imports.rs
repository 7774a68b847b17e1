//! The part of the build-time template analysis that follows `include` and `import` into other files.
//!
//! A mail's data can choose the file, as in `{% include "parts/" ~ name %}`. A name therefore resolves to a list of
//! possible files, and all of them are analysed.
//!
//! The analysis finds out which data a template needs. It binds each variable to a `Referent`, which says what the
//! variable stands for. `Computed` is a value that it cannot trace, and a *module* is an imported file.

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Expr, FromImport, Import, Include};
use serde_json::json;

use super::expressions::{Use, items_of, literal_text, name_of};
use super::{Analyser, Referent, Scope};
use crate::rewrite::{Edit, Rank};
use crate::shape::Kind;

impl<'a> Analyser<'a, '_> {
    pub(super) fn include_statement(&mut self, include: &'a Include<'a>) {
        let has_fixed_name = matches!(include.name, Expr::Const(_));
        for file in self.files_named(&include.name, include.ignore_missing) {
            if has_fixed_name {
                self.include(file);
            } else {
                // Another file may be chosen, so the values that this one prints stay optional.
                self.visit_branch(|walk| walk.include(file));
            }
        }
    }

    /// Analyses `{% import "file" as module %}`.
    pub(super) fn import_module(&mut self, import: &'a Import<'a>) {
        let module = self.load_module(&import.expr);
        self.bind(&import.name, module.map_or(Referent::Computed, Referent::Module));
    }

    /// Analyses `{% from "file" import name as alias %}`.
    pub(super) fn import_names(&mut self, import: &'a FromImport<'a>) {
        let module = self.load_module(&import.expr);
        for (name, alias) in &import.names {
            let referent = match module.zip(name_of(name)) {
                Some((module, name)) => self
                    .export(module, name)
                    .unwrap_or(Referent::MissingImport(module, name)),
                None => Referent::Computed,
            };
            self.bind(alias.as_ref().unwrap_or(name), referent);
        }
    }

    /// Analyses each file that an import may mean, and stores the names that it defines (its exports). The translation
    /// for the current language takes a file's place: in German, `words.txt` is stored as `words.de.txt` if that
    /// exists.
    ///
    /// Returns that path, or `None` if the exports are uncertain: the file is missing or does not parse, or the data
    /// chooses among several.
    fn load_module(&mut self, name: &'a Expr<'a>) -> Option<&'a str> {
        let candidates = self.required_files_named(name);
        for candidate in &candidates {
            self.scopes.push(Scope::new());
            self.with_output_captured(|walk| walk.include(candidate));
            let exports = self.scopes.pop().unwrap_or_default();
            let file = self.translated(candidate);
            self.modules.insert(file, exports);
            self.note_translated_import(file);
        }
        let [only] = candidates.as_slice() else { return None };
        let file = self.translated(only);
        self.parsed.get(file)?.is_ok().then_some(file)
    }

    /// Records that a subject or body itself imports a translated file, so that the build's warnings count it as
    /// translated. An import in a shared file, such as a layout, does not count.
    fn note_translated_import(&mut self, file: &str) {
        // The analysis starts at the subject or body, and `self.file` is the file that it has reached.
        let is_in_subject_or_body = self
            .visit_stack
            .first()
            .is_some_and(|(outermost_file, _)| *outermost_file == self.file);
        if is_in_subject_or_body && self.files.is_translation(file) {
            self.features.imports.push(file.to_owned());
        }
    }

    fn export(&self, module: &str, name: &str) -> Option<Referent<'a>> {
        self.modules.get(module)?.get(name).cloned()
    }

    /// Looks up a name that an imported file defines. A missing name, as in an incomplete translation, is a build
    /// error.
    pub(super) fn look_up_export(&mut self, module: &'a str, name: &str, span: Span) -> Referent<'a> {
        self.export(module, name).unwrap_or_else(|| {
            self.report_error(
                span,
                &format!("{module} has no {name}. Add it there, with set or macro."),
            );
            Referent::Computed
        })
    }

    /// Returns the files that a name may mean, and reports an error if it names one that is missing.
    pub(super) fn required_files_named(&mut self, name: &'a Expr<'a>) -> Vec<&'a str> {
        self.files_named(name, false)
    }

    /// Returns the files that an `extends`, `include` or `import` may mean. The name has one of four forms:
    ///
    /// - A list, `["a", "b"]`: the files of every item.
    /// - A choice, `"a" if x else "b"`: the files of both sides.
    /// - A computed name, `"parts/" ~ name`: every file that it could match.
    /// - A literal, `"a"`: that file. It may be relative to the current file, so this function also rewrites it in the
    ///   compiled template to the whole path.
    fn files_named(&mut self, name: &'a Expr<'a>, may_be_missing: bool) -> Vec<&'a str> {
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
            return self.files_with_prefix_of(name);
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
    fn files_with_prefix_of(&mut self, name: &'a Expr<'a>) -> Vec<&'a str> {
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
