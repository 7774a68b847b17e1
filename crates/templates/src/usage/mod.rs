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
mod operators;
mod statements;

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{replace, take};

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Block, Expr, Macro, Spanned, Stmt};

use crate::files::{Files, Parsed};
use crate::languages::LanguageFeatures;
use crate::rewrite::Edit;
use crate::shape::{Kind, Path, Shape};
use crate::{Callable, mistake};
use expressions::Use;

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
    /// If one branch always rejects the mail, the values of both are required. No mail gets through
    /// `{% if plan == "pro" %}{{ price }}{% else %}{{ plan|refuse }}{% endif %}` without `plan` and `price`.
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

/// The source edits (by file), errors and warnings collected from all templates of a project.
#[derive(Default)]
pub(crate) struct Findings {
    pub(crate) edits: BTreeMap<String, BTreeSet<Edit>>,
    pub(crate) mistakes: BTreeSet<String>,
    pub(crate) warnings: BTreeSet<String>,
}

/// The state of the analysis of one template.
pub(crate) struct Usage<'a, 'f> {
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
    /// The stack of (file, macro) being analysed, to stop recursion. The macro is empty at a file's top level.
    visit_stack: Vec<(&'a str, &'a str)>,

    // Inheritance: a file that `extends` a layout replaces the layout's blocks with its own versions.
    /// Each block's versions with their files, from the template's own to that of the outermost layout.
    blocks: BTreeMap<&'a str, Vec<(&'a str, &'a Spanned<Block<'a>>)>>,
    printed_blocks: BTreeSet<&'a str>,
    /// The current block's name, and the index of its version in `blocks`.
    block: Option<(&'a str, usize)>,
    /// The layouts that the current file extends: none before its `extends`, and several if the data chooses one.
    layouts: Vec<&'a str>,
}

impl<'a, 'f> Usage<'a, 'f> {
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
            blocks: BTreeMap::new(),
            printed_blocks: BTreeSet::new(),
            block: None,
            layouts: Vec::new(),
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
        let outer = (
            take(&mut self.blocks),
            take(&mut self.printed_blocks),
            take(&mut self.layouts),
        );
        let mistakes_before = self.findings.mistakes.len();
        self.visit_file(name);
        for (name, versions) in take(&mut self.blocks) {
            // Warn only of a block that no layout defines, and only if there was no error that could explain it.
            if let [(file, block)] = versions.as_slice()
                && !self.printed_blocks.contains(name)
                && self.findings.mistakes.len() == mistakes_before
            {
                let what = format!("the layout has no block {name:?}, so this is never printed. Correct its name.");
                self.findings.warnings.insert(self.describe(file, block.span(), &what));
            }
        }
        (self.blocks, self.printed_blocks, self.layouts) = outer;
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
        // The Worker gets exactly the files that have an entry here.
        self.findings.edits.entry(file.to_owned()).or_default();
        if self.files.is_translation(file) {
            self.features.translations.push(file.to_owned());
        }
        self.enter(file, "", |usage| {
            usage.collect_blocks(statements);
            usage.statements(statements);
            let layouts = take(&mut usage.layouts);
            // If the data chooses among several layouts, none of their values is certain to be required.
            let has_choice = layouts.len() > 1;
            for layout in layouts {
                let needs = usage.visit_branch(|usage| usage.visit_file(layout));
                if !has_choice {
                    usage.add_needs(needs);
                }
            }
        });
    }

    /// Returns the file's best translation for the current language, or else the file itself.
    fn translated(&self, name: &'a str) -> &'a str {
        self.files
            .in_language(name, &self.language, self.is_default_language)
            .unwrap_or(name)
    }

    /// Runs `walk` in a file or one of its macros, unless that would recurse or nest too deeply.
    fn enter(&mut self, file: &'a str, name: &'a str, walk: impl FnOnce(&mut Self)) {
        if self.visit_stack.len() < DEPTH_MAX && !self.visit_stack.contains(&(file, name)) {
            self.visit_stack.push((file, name));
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

    /// Analyses text that is captured to be printed elsewhere, such as the body of a macro or block.
    ///
    /// In a file that extends a layout, text outside a block causes a warning, because it is never printed. Captured
    /// text can be printed later, so `layouts` is emptied during the walk to prevent that warning.
    fn visit_captured(&mut self, walk: impl FnOnce(&mut Self)) {
        let layouts = take(&mut self.layouts);
        walk(self);
        self.layouts = layouts;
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
        self.findings.mistakes.insert(self.describe(self.file, span, what));
    }

    fn warn_of_lost_text(&mut self, span: Span) {
        let what = "this file extends a layout, so text outside its blocks is never printed. Move it into a block.";
        self.findings.warnings.insert(self.describe(self.file, span, what));
    }

    fn describe(&self, file: &str, span: Span, what: &str) -> String {
        mistake::at(file, self.files.text(file), span.start_offset as usize, what)
    }
}
