//! Analyses a template at build time by walking its syntax tree, through every branch, layout, include and macro. This
//! file has the walk's state, and follows files and scopes. The submodules handle the kinds of syntax.
//!
//! Sealpost treats a missing value as false in a condition, but rejects a mail that would print it. Jinja treats
//! missing values alike everywhere, so the walk has to find out how each is used. For example, in
//!
//! ```jinja
//! {{ name }} {% if paid %}{{ due|date }}{% endif %}
//! ```
//!
//! it finds three things:
//!
//! - The *shape* of the data: `name` is printable, `due` is a time, and `paid` can be anything.
//! - The template's *needs*: only `name` is always required, because `due` is printed in just one branch.
//! - The *edits* to the source: `name` and `due` each get the filter `|_needed`, which rejects a missing value.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "the parser's many kinds of node mostly need nothing"
)]

mod calls;
mod checks;
mod expressions;
mod filters;
mod imports;
mod layouts;
mod operators;
mod statements;

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{replace, take};

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Expr, Macro, Stmt};

use crate::Callable;
use crate::files::{Files, Parsed};
use crate::languages::LanguageFeatures;
use crate::mistake::Location;
use crate::rewrite::Edit;
use crate::shape::{Kind, Path, Shape};
use checks::Checks;
use expressions::Use;
use layouts::{BlockVersion, Inheritance};

/// How deep files and macros are followed into each other. The Worker has a limit of its own.
const DEPTH_MAX: usize = 32;

/// What a name or an expression stands for.
#[derive(Clone)]
enum Referent<'a> {
    /// The value at this path in the mail's data.
    Data(Path),
    /// A value from the mail's data, at a path that cannot be determined at build time.
    UntracedData,
    /// A value that the template made itself.
    Computed,
    /// `loop`.
    Loop,
    /// A macro, with the file that defines it.
    Macro(&'a str, &'a Macro<'a>),
    /// An imported file.
    Module(&'a str),
    /// An import of a name that the file does not define, as (file, name). It is an error only if the name is used.
    MissingImport(&'a str, &'a str),
}

type Scope<'a> = BTreeMap<&'a str, Referent<'a>>;

/// The values without which a branch cannot be rendered.
#[derive(Default)]
pub(crate) struct Needs {
    pub(crate) paths: BTreeSet<Path>,
    /// Whether the branch always rejects the mail, whatever the data.
    refuses: bool,
}

impl Needs {
    /// Merges two alternative branches. A value is required if both need it.
    ///
    /// A template can reject a mail on purpose, with the filter `refuse`. If one branch always does, the values of both
    /// are required. For example, no mail gets through this without `plan` and `price`:
    /// `{% if plan == "pro" %}{{ price }}{% else %}{{ plan|refuse }}{% endif %}`.
    pub(crate) fn either(self, other: Self) -> Self {
        Self {
            paths: if self.refuses || other.refuses {
                &self.paths | &other.paths
            } else {
                &self.paths & &other.paths
            },
            refuses: self.refuses && other.refuses,
        }
    }
}

/// The source edits and checks (by file), errors and warnings collected from all templates of a project.
#[derive(Default)]
pub(crate) struct Findings {
    pub(crate) edits: BTreeMap<String, BTreeSet<Edit>>,
    pub(crate) checks: BTreeMap<String, Checks>,
    pub(crate) mistakes: BTreeSet<String>,
    pub(crate) warnings: BTreeSet<String>,
}

/// The state of the analysis of one template.
pub(crate) struct Analyser<'a, 'f> {
    files: &'a Files,
    parsed: &'a Parsed<'a>,
    /// Whether the Worker has a filter, test, function or method of this name.
    is_known: &'a dyn Fn(Callable, &str) -> bool,
    findings: &'f mut Findings,

    // The results for the whole template.
    /// The types inferred so far for the mail's data.
    pub(crate) shape: Shape,
    /// The files in use, by their names without a language.
    pub(crate) used: BTreeSet<&'a str>,
    /// The values at the top of the data that are tested with `is defined`.
    pub(crate) tested: BTreeSet<String>,

    // The current position of the walk.
    language: String,
    /// Whether the untranslated files are written in `language`.
    is_default_language: bool,
    /// The language-dependent features found so far in the current subject or body.
    features: LanguageFeatures,
    /// The file being analysed.
    file: &'a str,
    /// The names that the template has defined, with the innermost scope last.
    scopes: Vec<Scope<'a>>,
    /// The names that each imported file defines.
    modules: BTreeMap<&'a str, Scope<'a>>,
    /// The values that the current branch has required so far.
    needs: Needs,
    /// Whether a `break` or `continue` may skip the current statement.
    may_be_skipped: bool,
    /// The files being analysed, each with the macro or block in it, if any. This stops recursion.
    visit_stack: Vec<(&'a str, Option<&'a str>)>,
    inheritance: Inheritance<'a>,
    current_block: Option<BlockVersion<'a>>,
}

impl<'a, 'f> Analyser<'a, 'f> {
    pub(crate) fn new(
        files: &'a Files,
        parsed: &'a Parsed<'a>,
        is_known: &'a dyn Fn(Callable, &str) -> bool,
        findings: &'f mut Findings,
    ) -> Self {
        Self {
            files,
            parsed,
            is_known,
            findings,
            shape: Shape::default(),
            used: BTreeSet::new(),
            tested: BTreeSet::new(),
            language: String::new(),
            is_default_language: false,
            features: LanguageFeatures::default(),
            file: "",
            scopes: Vec::new(),
            modules: BTreeMap::new(),
            needs: Needs::default(),
            may_be_skipped: false,
            visit_stack: Vec::new(),
            inheritance: Inheritance::default(),
            current_block: None,
        }
    }

    /// Analyses a mail's subject, HTML body and text body in one language.
    pub(crate) fn visit_mail(
        &mut self,
        parts: [Option<&'a str>; 3],
        language: &str,
        is_default_language: bool,
    ) -> (Needs, [LanguageFeatures; 3]) {
        self.is_default_language = is_default_language;
        self.language = language.to_owned();
        let part_features = parts.map(|part| {
            self.scopes = vec![Scope::new()];
            if let Some(file) = part {
                self.include(file);
            }
            take(&mut self.features)
        });
        (take(&mut self.needs), part_features)
    }

    /// Analyses a file and its layouts with a fresh set of blocks, and warns of blocks that no layout prints.
    fn include(&mut self, name: &'a str) {
        let outer = take(&mut self.inheritance);
        let mistakes_before = self.findings.mistakes.len();
        self.visit_file(name);
        // An error could be the reason why a block is not printed.
        if self.findings.mistakes.len() == mistakes_before {
            self.warn_of_unprinted_blocks();
        }
        self.inheritance = outer;
    }

    /// Analyses a file's translation for the current language, and then the layouts that it extends.
    fn visit_file(&mut self, name: &'a str) {
        self.used.insert(name);
        let file = self.translated(name);
        let statements = match self.parsed.get(file) {
            Some(Ok(Stmt::Template(template))) => &template.children,
            Some(Err(mistakes)) => return self.findings.mistakes.extend(mistakes.iter().cloned()),
            Some(Ok(_)) | None => return,
        };
        // Only files with an entry in `edits` are deployed, so a file that needs no edit gets an empty one.
        self.findings.edits.entry(file.to_owned()).or_default();
        if self.files.is_translation(file) {
            self.features.translations.push(file.to_owned());
        }
        self.enter(file, None, |walk| {
            walk.collect_blocks(statements);
            walk.statements(statements);
            walk.visit_layouts();
        });
    }

    /// Returns the file's best translation for the current language, or else the file itself.
    fn translated(&self, name: &'a str) -> &'a str {
        self.files
            .in_language(name, &self.language, self.is_default_language)
            .unwrap_or(name)
    }

    /// Runs `walk` in a file or one of its macros or blocks, unless that would recurse or nest too deeply.
    fn enter(&mut self, file: &'a str, macro_or_block: Option<&'a str>, walk: impl FnOnce(&mut Self)) {
        if self.visit_stack.len() < DEPTH_MAX && !self.visit_stack.contains(&(file, macro_or_block)) {
            self.visit_stack.push((file, macro_or_block));
            let outer = replace(&mut self.file, file);
            walk(self);
            self.file = outer;
            self.visit_stack.pop();
        }
    }

    /// Analyses `{% set target = value %}`. An assignment neither requires the value nor implies a type; later uses do.
    fn assign(&mut self, target: &'a Expr<'a>, value: &'a Expr<'a>) {
        let referent = self.visit_expression(value, Use::Forwarded, Kind::Tested);
        self.bind(target, referent);
    }

    /// Defines the target's name. In an unpacking such as `a, b = pair`, the names' paths in the data are unknown.
    fn bind(&mut self, target: &'a Expr<'a>, referent: Referent<'a>) {
        if let Expr::Var(name) = target {
            return self.define(name.id, referent);
        }
        let names = expressions::items_of(target).unwrap_or_default();
        names.iter().for_each(|name| self.bind(name, Referent::UntracedData));
    }

    /// Defines a name in the innermost scope.
    fn define(&mut self, name: &'a str, referent: Referent<'a>) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.insert(name, referent);
        }
    }

    fn with_scope(&mut self, scope: Scope<'a>, walk: impl FnOnce(&mut Self)) {
        self.scopes.push(scope);
        walk(self);
        self.scopes.pop();
    }

    /// Analyses the body of a block or macro, in a scope of its own.
    fn visit_body(&mut self, scope: Scope<'a>, body: &'a [Stmt<'a>]) {
        self.with_output_captured(|walk| walk.with_scope(scope, |walk| walk.statements(body)));
    }

    /// Analyses code that runs only conditionally. Its required values are returned instead of being added to the
    /// current ones.
    fn visit_branch(&mut self, walk: impl FnOnce(&mut Self)) -> Needs {
        let outer = take(&mut self.needs);
        walk(self);
        replace(&mut self.needs, outer)
    }

    fn add_needs(&mut self, needs: Needs) {
        self.needs.paths.extend(needs.paths);
        self.needs.refuses |= needs.refuses;
    }

    fn edit(&mut self, edit: Edit) {
        self.findings
            .edits
            .entry(self.file.to_owned())
            .or_default()
            .insert(edit);
    }

    fn report_error(&mut self, span: Span, what: &str) {
        self.findings
            .mistakes
            .insert(self.locate(self.file, span).describe(what));
    }

    fn locate(&self, file: &str, span: Span) -> Location {
        Location::new(file, self.files.text(file), span.start_offset as usize)
    }
}
