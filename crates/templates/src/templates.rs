//! Compiles the files of `templates/` into nodes, as JSON that a Worker reads at start-up, so that the Worker needs no parser.
//!
//! Templates are written in Jinja and parsed by `minijinja`. What may stand in them is text, values with one of the
//! filters, conditions, loops over lists, and the blocks of a layout. Messages are for the person who edits the
//! templates, so they name the file, the line and the rule.

use std::{collections::BTreeMap, mem::discriminant};

use minijinja::{
    machinery::{
        ast::{BinOpKind, CallArg, Expr, Stmt, UnaryOpKind},
        parse,
    },
    syntax::SyntaxConfig,
};
use serde_json::{Value as Json, json};

/// The filters that a template may use, each with its name in the nodes.
const FILTERS: [(&str, &str); 4] = [
    ("isolate", "Isolate"),
    ("link", "Link"),
    ("paragraph", "Paragraph"),
    ("refuse", "Refuse"),
];

/// Names that mean something else in Jinja than a value of the data.
const RESERVED_NAMES: [&str; 3] = ["self", "super", "loop"];

/// The default syntax, but a tag alone on its line leaves no empty line behind.
///
/// # Errors
/// A text for the person who builds.
pub fn syntax() -> Result<SyntaxConfig, String> {
    SyntaxConfig::builder()
        .lstrip_blocks(true)
        .trim_blocks(true)
        .build()
        .map_err(|error| error.to_string())
}

/// A layout: the frame of every part of one kind.
pub struct Layout {
    /// The name that `extends` uses.
    name: String,
    /// The nodes of the frame.
    nodes: Json,
    /// What a block holds where the template has none of that name.
    blocks: BTreeMap<String, Json>,
}

/// Compiles a layout.
///
/// # Errors
/// A text that names file, line and rule.
pub fn layout(name: &str, source: &str) -> Result<Layout, String> {
    let mut compiler = Compiler::new(name, Place::Layout);
    let nodes = compiler.file(source)?;
    if let Some(called) = compiler
        .called
        .iter()
        .find(|called| !compiler.blocks.contains_key(*called))
    {
        return Err(format!("templates/{name}: self.{called}() has no block of that name"));
    }
    Ok(Layout {
        name: name.to_owned(),
        nodes,
        blocks: compiler.blocks,
    })
}

/// Compiles one part of a template.
///
/// # Errors
/// A text that names file, line and rule.
pub fn part(name: &str, source: &str, layouts: &[Layout]) -> Result<Json, String> {
    let mut compiler = Compiler::new(name, Place::Part);
    let nodes = compiler.file(source)?;
    let Some(extended) = compiler.extends else {
        return match compiler.blocks.keys().next() {
            Some(block) => Err(format!("templates/{name}: block {block:?} needs a layout to stand in")),
            None => Ok(json!({ "frame": nodes, "blocks": [] })),
        };
    };
    let layout = layouts
        .iter()
        .find(|layout| layout.name == extended)
        .ok_or_else(|| format!("templates/{name}: there is no layout {extended:?}"))?;
    let mut blocks = layout.blocks.clone();
    for (block, nodes) in compiler.blocks {
        if blocks.insert(block.clone(), nodes).is_none() {
            return Err(format!("templates/{name}: {extended} has no block {block:?}"));
        }
    }
    let blocks: Vec<Json> = blocks.into_iter().map(|(name, nodes)| json!([name, nodes])).collect();
    Ok(json!({ "frame": layout.nodes, "blocks": blocks }))
}

/// Where the compiler stands in a file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// In a layout, outside its blocks: the one place where a block may stand or be repeated.
    Layout,
    /// In a part, outside its blocks.
    Part,
    /// In a block of either.
    Block,
}

struct Compiler<'a> {
    file: &'a str,
    place: Place,
    extends: Option<String>,
    blocks: BTreeMap<String, Json>,
    called: Vec<String>,
    /// Loops that are open.
    loops: u32,
}

impl<'a> Compiler<'a> {
    fn new(file: &'a str, place: Place) -> Self {
        Self {
            file,
            place,
            extends: None,
            blocks: BTreeMap::new(),
            called: Vec::new(),
            loops: 0,
        }
    }

    fn refuse<T>(&self, line: u16, what: &str) -> Result<T, String> {
        Err(format!("templates/{}: line {line}: {what}", self.file))
    }

    fn file(&mut self, source: &str) -> Result<Json, String> {
        let parsed = parse(source, self.file, syntax()?).map_err(|error| {
            let line = error.line().unwrap_or(0);
            // Text copied from a web page often has no-break spaces, which look like spaces.
            let hint = match source.lines().nth(line.saturating_sub(1)) {
                Some(text) if text.contains('\u{a0}') => {
                    "; this line has a no-break space (U+00A0), which no tag may have"
                }
                Some(_) | None => "",
            };
            format!("templates/{}: line {line}: {error}{hint}", self.file)
        })?;
        let Stmt::Template(template) = parsed else {
            return self.refuse(1, "this is no template");
        };
        let outside = template.children.iter().find(|statement| {
            let blank = matches!(statement, Stmt::EmitRaw(text) if text.raw.trim().is_empty());
            !blank && !matches!(statement, Stmt::Block(_) | Stmt::Extends(_))
        });
        let nodes = self.nodes(&template.children)?;
        match (&self.extends, outside) {
            (Some(_), Some(statement)) => {
                self.refuse(line_of(statement), "beside a layout, everything stands in a block")
            }
            (Some(_), None) | (None, _) => Ok(nodes),
        }
    }

    fn nodes(&mut self, statements: &[Stmt<'_>]) -> Result<Json, String> {
        let mut nodes = Vec::new();
        for statement in statements {
            nodes.extend(self.node(statement)?);
        }
        Ok(nodes.into())
    }

    /// Compiles a statement; `None` if it writes nothing at its own place.
    fn node(&mut self, statement: &Stmt<'_>) -> Result<Option<Json>, String> {
        let line = line_of(statement);
        match statement {
            Stmt::EmitRaw(text) => Ok(Some(json!({ "Text": text.raw }))),
            Stmt::EmitExpr(emit) => self.print(&emit.expr).map(Some),
            Stmt::IfCond(condition) => Ok(Some(json!({ "If": {
                "when": self.condition(&condition.expr)?,
                "then": self.nodes(&condition.true_body)?,
                "otherwise": self.nodes(&condition.false_body)?,
            } }))),
            Stmt::ForLoop(each) => {
                let Expr::Var(target) = &each.target else {
                    return self.refuse(line, "a loop has one name for its elements");
                };
                if each.filter_expr.is_some() || each.recursive {
                    return self.refuse(line, "a loop goes over a whole list, and not into itself");
                }
                let list = self.path(&each.iter)?;
                let none = self.nodes(&each.else_body)?;
                self.not_reserved(line, target.id)?;
                self.loops += 1;
                let body = self.nodes(&each.body)?;
                self.loops -= 1;
                Ok(Some(
                    json!({ "For": { "name": target.id, "list": list, "each": body, "none": none } }),
                ))
            }
            Stmt::Block(block) => self.block(line, block.name, &block.body),
            Stmt::Extends(extends) => {
                let name = text_of(&extends.name).map(str::to_owned);
                if self.place != Place::Part || self.extends.is_some() || name.is_none() {
                    return self.refuse(line, "a part extends one layout, by its name, and a layout none");
                }
                self.extends = name;
                Ok(None)
            }
            Stmt::Template(_)
            | Stmt::WithBlock(_)
            | Stmt::Set(_)
            | Stmt::SetBlock(_)
            | Stmt::AutoEscape(_)
            | Stmt::FilterBlock(_)
            | Stmt::Import(_)
            | Stmt::FromImport(_)
            | Stmt::Include(_)
            | Stmt::Do(_) => self.refuse(line, "templates may use if, for, block and extends, and no other tags"),
        }
    }

    fn block(&mut self, line: u16, name: &str, body: &[Stmt<'_>]) -> Result<Option<Json>, String> {
        if self.place == Place::Block || self.loops > 0 {
            return self.refuse(line, "a block stands in no other block and in no loop");
        }
        let outside = self.place;
        self.place = Place::Block;
        let nodes = self.nodes(body)?;
        self.place = outside;
        if self.blocks.insert(name.to_owned(), nodes).is_some() {
            return self.refuse(line, "there are two blocks of that name");
        }
        Ok(match outside {
            Place::Layout => Some(json!({ "Block": name })),
            Place::Part | Place::Block => None,
        })
    }

    /// `{{ path }}`, `{{ path|filter }}` or, in a layout, `{{ self.block() }}`.
    fn print(&mut self, expression: &Expr<'_>) -> Result<Json, String> {
        let line = expression.span().start_line;
        if let Expr::Call(call) = expression {
            if let Expr::GetAttr(called) = &call.expr
                && matches!(&called.expr, Expr::Var(object) if object.id == "self")
                && call.args.is_empty()
                && self.place == Place::Layout
            {
                self.called.push(called.name.to_owned());
                return Ok(json!({ "Block": called.name }));
            }
            return self.refuse(line, "the one call is self.block(), outside the blocks of a layout");
        }
        let Expr::Filter(filtered) = expression else {
            return Ok(json!({ "Print": [self.path(expression)?, "Plain"] }));
        };
        let known = FILTERS.iter().find(|(name, _)| *name == filtered.name);
        match (known, &filtered.expr, filtered.args.as_slice()) {
            (Some((_, filter)), Some(value), []) => Ok(json!({ "Print": [self.path(value)?, filter] })),
            (
                Some(_),
                _,
                [
                    CallArg::Pos(_) | CallArg::Kwarg(..) | CallArg::PosSplat(_) | CallArg::KwargSplat(_),
                    ..,
                ],
            ) => self.refuse(line, "a filter takes nothing in brackets"),
            (Some(_), None, []) | (None, ..) => self.refuse(
                line,
                "the filters are link, paragraph and refuse, one at a time, or isolate",
            ),
        }
    }

    /// Compiles a condition. Any other expression that the parser knows, in this or a later version, is refused.
    fn condition(&self, expression: &Expr<'_>) -> Result<Json, String> {
        if let Expr::UnaryOp(not) = expression
            && matches!(not.op, UnaryOpKind::Not)
        {
            return Ok(json!({ "Not": self.condition(&not.expr)? }));
        }
        if let Expr::BinOp(both) = expression {
            let joined = [(BinOpKind::ScAnd, "And"), (BinOpKind::ScOr, "Or")]
                .into_iter()
                .find(|(kind, _)| discriminant(kind) == discriminant(&both.op));
            if let Some((_, joined)) = joined {
                let (left, right) = (self.condition(&both.left)?, self.condition(&both.right)?);
                return Ok(json!({ joined: [left, right] }));
            }
            if matches!(both.op, BinOpKind::Eq) {
                return self.equals(&both.left, &both.right);
            }
            if matches!(both.op, BinOpKind::Ne) {
                return Ok(json!({ "Not": self.equals(&both.left, &both.right)? }));
            }
        }
        if let Expr::Test(test) = expression
            && test.name == "defined"
            && test.args.is_empty()
        {
            return Ok(json!({ "Defined": self.path(&test.expr)? }));
        }
        if matches!(expression, Expr::Var(_) | Expr::GetAttr(_)) {
            return Ok(json!({ "Filled": self.path(expression)? }));
        }
        self.refuse(
            expression.span().start_line,
            "conditions are a value, `is defined`, `==` or `!=` with a text, and not, and, or",
        )
    }

    fn equals(&self, left: &Expr<'_>, right: &Expr<'_>) -> Result<Json, String> {
        match text_of(right) {
            Some(text) => Ok(json!({ "Is": [self.path(left)?, text] })),
            None => self.refuse(
                right.span().start_line,
                "a value is compared with a text in quotation marks, on its right",
            ),
        }
    }

    /// Compiles `name` or `name.member`, to any depth.
    fn path(&self, expression: &Expr<'_>) -> Result<Json, String> {
        let line = expression.span().start_line;
        let mut names = Vec::new();
        let mut current = expression;
        while let Expr::GetAttr(member) = current {
            names.push(member.name);
            current = &member.expr;
        }
        let Expr::Var(name) = current else {
            return self.refuse(line, "a value is named by its path, such as name or secret.url");
        };
        self.not_reserved(line, name.id)?;
        names.push(name.id);
        names.reverse();
        Ok(names.into())
    }

    fn not_reserved(&self, line: u16, name: &str) -> Result<(), String> {
        if RESERVED_NAMES.contains(&name) {
            return self.refuse(line, &format!("{name:?} is not a name of a value"));
        }
        Ok(())
    }
}

/// The text of a literal in quotation marks.
fn text_of<'a>(expression: &'a Expr<'_>) -> Option<&'a str> {
    if let Expr::Const(literal) = expression {
        literal.value.as_str()
    } else {
        None
    }
}

fn line_of(statement: &Stmt<'_>) -> u16 {
    match statement {
        Stmt::Template(at) => at.span(),
        Stmt::EmitExpr(at) => at.span(),
        Stmt::EmitRaw(at) => at.span(),
        Stmt::ForLoop(at) => at.span(),
        Stmt::IfCond(at) => at.span(),
        Stmt::WithBlock(at) => at.span(),
        Stmt::Set(at) => at.span(),
        Stmt::SetBlock(at) => at.span(),
        Stmt::AutoEscape(at) => at.span(),
        Stmt::FilterBlock(at) => at.span(),
        Stmt::Block(at) => at.span(),
        Stmt::Import(at) => at.span(),
        Stmt::FromImport(at) => at.span(),
        Stmt::Extends(at) => at.span(),
        Stmt::Include(at) => at.span(),
        Stmt::Do(at) => at.span(),
    }
    .start_line
}

#[cfg(test)]
#[path = "templates_tests.rs"]
mod tests;
