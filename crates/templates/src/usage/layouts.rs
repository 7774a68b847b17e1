//! The part of the build-time template analysis that handles inheritance.
//!
//! After `{% extends "layout.html" %}`, a file prints nothing itself. The layout is printed instead, with the file's
//! version of each `{% block %}` in place of its own. So a block is analysed where the layout prints it, and text that
//! is never printed causes a warning.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use minijinja::machinery::Span;
use minijinja::machinery::ast::{Block, Expr, Spanned, Stmt};

use super::{Analyser, Scope};

/// The blocks of one file and of the layouts around it.
#[derive(Default)]
pub(super) struct Inheritance<'a> {
    /// Each block's versions with their files, from the template's own to that of the outermost layout.
    blocks: BTreeMap<&'a str, Vec<(&'a str, &'a Spanned<Block<'a>>)>>,
    printed_blocks: BTreeSet<&'a str>,
    /// The layouts that replace the current output: none before `extends`, and several if the data chooses one.
    layouts: Vec<&'a str>,
}

/// One file's version of a block. Index 0 overrides all others, and each higher index is a layout further out.
#[derive(Clone, Copy)]
pub(super) struct BlockVersion<'a> {
    name: &'a str,
    index: usize,
}

impl<'a> Analyser<'a, '_> {
    /// Adds every `{% block %}` in these statements, however deeply nested, to the versions of the block of that name.
    pub(super) fn collect_blocks(&mut self, statements: &'a [Stmt<'a>]) {
        for statement in statements {
            if let Stmt::Block(block) = statement {
                let versions = self.inheritance.blocks.entry(block.name).or_default();
                versions.push((self.file, block));
            }
            bodies(statement).into_iter().for_each(|body| self.collect_blocks(body));
        }
    }

    pub(super) fn extends_statement(&mut self, name: &'a Expr<'a>) {
        let layouts = self.required_files_named(name);
        self.inheritance.layouts.extend(layouts);
    }

    pub(super) fn is_output_discarded(&self) -> bool {
        !self.inheritance.layouts.is_empty()
    }

    /// Analyses code whose output is kept for later, such as a macro's body. No layout replaces that output.
    pub(super) fn with_output_captured(&mut self, walk: impl FnOnce(&mut Self)) {
        let layouts = take(&mut self.inheritance.layouts);
        walk(self);
        self.inheritance.layouts = layouts;
    }

    /// At the end of a file, analyses the layouts that it extends.
    pub(super) fn visit_layouts(&mut self) {
        let layouts = take(&mut self.inheritance.layouts);
        for layout in &layouts {
            let needs = self.visit_branch(|walk| walk.visit_file(layout));
            // `needs` are the values that a mail's data must have for this layout. With several layouts, as in
            // `{% extends "a.html" if paid else "b.html" %}`, a mail may never use this one, so they are not required.
            if layouts.len() == 1 {
                self.add_needs(needs);
            }
        }
    }

    /// Analyses a `{% block %}` where it stands. After `extends` it prints nothing there, and is left to the layout.
    pub(super) fn block_statement(&mut self, name: &'a str) {
        if !self.is_output_discarded() {
            self.visit_printed_block(BlockVersion { name, index: 0 });
        }
    }

    /// Analyses `self.name()`, which prints a block again.
    pub(super) fn call_block(&mut self, name: &'a str, span: Span) {
        if !self.inheritance.blocks.contains_key(name) {
            self.report_error(span, &format!("there is no block {name}. Correct its name."));
        }
        self.visit_printed_block(BlockVersion { name, index: 0 });
    }

    /// Analyses `super()`, which prints the next layout's version of a block.
    pub(super) fn visit_overridden_block(&mut self, BlockVersion { name, index }: BlockVersion<'a>) {
        self.visit_printed_block(BlockVersion { name, index: index + 1 });
    }

    fn visit_printed_block(&mut self, version: BlockVersion<'a>) {
        self.inheritance.printed_blocks.insert(version.name);
        if let Some(versions) = self.inheritance.blocks.get(version.name)
            && let Some(&(file, block)) = versions.get(version.index)
        {
            let outer_block = self.current_block.replace(version);
            self.enter(file, Some(version.name), |walk| {
                walk.visit_body(Scope::new(), &block.body)
            });
            self.current_block = outer_block;
        }
    }

    pub(super) fn warn_of_unprinted_blocks(&mut self) {
        for (name, versions) in &self.inheritance.blocks {
            // With a single version, no layout defines the block.
            if let [(file, block)] = versions.as_slice()
                && !self.inheritance.printed_blocks.contains(name)
            {
                let what = format!("the layout has no block {name:?}, so this is never printed. Correct its name.");
                self.findings
                    .warnings
                    .insert(self.locate(file, block.span()).describe(&what));
            }
        }
    }

    pub(super) fn warn_of_lost_text(&mut self, span: Span) {
        let what = "this file extends a layout, so text outside its blocks is never printed. Move it into a block.";
        self.findings
            .warnings
            .insert(self.locate(self.file, span).describe(what));
    }
}

/// The statements within a statement that may hold blocks.
fn bodies<'a>(statement: &'a Stmt<'a>) -> Vec<&'a [Stmt<'a>]> {
    match statement {
        Stmt::ForLoop(for_loop) => vec![&for_loop.body, &for_loop.else_body],
        Stmt::IfCond(choice) => vec![&choice.true_body, &choice.false_body],
        Stmt::WithBlock(with) => vec![&with.body],
        Stmt::SetBlock(set) => vec![&set.body],
        Stmt::AutoEscape(escaped) => vec![&escaped.body],
        Stmt::FilterBlock(filtered) => vec![&filtered.body],
        Stmt::Block(block) => vec![&block.body],
        Stmt::CallBlock(call) => vec![&call.macro_decl.body],
        _ => Vec::new(),
    }
}
