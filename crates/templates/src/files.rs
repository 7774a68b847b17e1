//! The files below `templates/`: their texts, their translations, and which one a name in a template means.

use std::collections::{BTreeMap, BTreeSet};

use minijinja::machinery::{ast::Stmt, parse};
use minijinja::syntax::SyntaxConfig;

use sealpost_languages::{IsOwn, keys};

use crate::{Folder, encoding, mistake, rewrite};

/// Syntax errors that are reported for one file.
const MISTAKES_MAX: usize = 10;

/// Languages without a code of two letters. Any other three letters in a file's name are a word, as in `style.min.css`.
const LONG_CODES: [&str; 12] = [
    "ast", "ceb", "ckb", "dsb", "fil", "gsw", "haw", "hsb", "kab", "kok", "nds", "yue",
];

/// One file.
pub(crate) struct File {
    /// As it is saved, with its line ends and byte order mark.
    pub(crate) saved: String,
    /// As it is parsed.
    pub(crate) text: String,
}

/// Every file by its path below `templates/`. One that cannot be read is a mistake only where it is used.
pub(crate) struct Files(pub(crate) BTreeMap<String, Result<File, String>>);

/// Every file's statements, or its mistakes.
pub(crate) type Parsed<'a> = BTreeMap<&'a str, Result<Stmt<'a>, Vec<String>>>;

impl Files {
    pub(crate) fn read(folder: &Folder<'_>) -> Self {
        let read = |name: &str| {
            let path = format!("templates/{name}");
            let bytes = (folder.read)(&path).map_err(|error| format!("{path} cannot be read: {error}"))?;
            let saved = encoding::decode(&path, &bytes)?;
            let text = encoding::as_edited(&path, &saved)?;
            let is_data = name.ends_with(".json") || name.ends_with(".toml");
            // The space around a subject is no part of it.
            let text = if name.contains("/subject.") {
                text.trim_end().trim_start_matches([' ', '\t']).to_owned()
            } else {
                text
            };
            let text = if is_data { text } else { rewrite::protect_css(&text) };
            Ok(File { saved, text })
        };
        Self(folder.templates.iter().map(|name| (name.clone(), read(name))).collect())
    }

    pub(crate) fn get(&self, name: &str) -> Option<&File> {
        self.0.get(name)?.as_ref().ok()
    }

    pub(crate) fn text(&self, name: &str) -> &str {
        self.get(name).map_or("", |file| &file.text)
    }

    pub(crate) fn parse(&self) -> Parsed<'_> {
        let mut parsed = Parsed::new();
        for (name, file) in &self.0 {
            let statements = file.as_ref().map_err(|mistake| vec![mistake.clone()]).and_then(|file| {
                parse(&file.text, name, SyntaxConfig::default()).map_err(|_| syntax_mistakes(name, &file.text))
            });
            parsed.insert(name, statements);
        }
        parsed
    }

    /// The file that `from` means by `name`: below `templates/`, or else in the nearest folder around `from` that has it.
    pub(crate) fn resolve(&self, name: &str, from: &str) -> Option<&str> {
        let folders = from.rmatch_indices('/').filter_map(|(end, _)| from.get(..end));
        let root = (!name.starts_with('.')).then_some("");
        root.into_iter().chain(folders).chain([""]).find_map(|folder| {
            let mut steps = Vec::new();
            for step in folder.split('/').chain(name.split('/')) {
                match step {
                    "" | "." => {}
                    ".." => drop(steps.pop()?),
                    _ => steps.push(step),
                }
            }
            self.0.get_key_value(&steps.join("/")).map(|(name, _)| name.as_str())
        })
    }

    /// The translation of a file that is nearest to a language; with no language, the file itself. `is_own` is that of [`keys`].
    pub(crate) fn in_language(&self, name: &str, language: &str, is_own: bool) -> Option<&str> {
        keys(language, IsOwn(is_own))
            .iter()
            .find_map(|key| self.exactly(name, key))
    }

    /// The file in just this language.
    pub(crate) fn exactly(&self, name: &str, language: &str) -> Option<&str> {
        if language.is_empty() {
            return self.0.get_key_value(name).map(|(name, _)| name.as_str());
        }
        let mut translations = self.translations(name);
        translations.find(|(other, _)| other == language).map(|(_, file)| file)
    }

    /// Whether a file has a language in its name.
    pub(crate) fn is_translation(&self, file: &str) -> bool {
        let mut pieces = file.rsplitn(3, '.');
        let (Some(ending), Some(stem)) = (pieces.next(), pieces.nth(1)) else {
            return false;
        };
        self.translations(&format!("{stem}.{ending}"))
            .any(|(_, other)| other == file)
    }

    /// The languages that any of these files is translated into.
    pub(crate) fn languages<'n>(&self, names: impl IntoIterator<Item = &'n str>) -> BTreeSet<String> {
        let translations = names.into_iter().flat_map(|name| self.translations(name));
        translations.map(|(language, _)| language).collect()
    }

    /// The translations of a file, such as `body.de-AT.html`, each with its language in lower case.
    pub(crate) fn translations<'f>(&'f self, name: &str) -> impl Iterator<Item = (String, &'f str)> {
        let (stem, ending) = name.rsplit_once('.').unwrap_or((name, ""));
        self.0.keys().filter_map(move |file| {
            let between = file.strip_prefix(stem)?.strip_suffix(ending)?;
            let language = language_key(between.strip_prefix('.')?.strip_suffix('.')?);
            let first = language.split('-').next()?;
            let is_tag = language
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            let is_code = first.len() == 2 && first.bytes().all(|byte| byte.is_ascii_lowercase());
            (is_tag && (is_code || LONG_CODES.contains(&first))).then_some((language, file.as_str()))
        })
    }
}

/// A language as the compiled project names it: `de-at`.
pub(crate) fn language_key(language: &str) -> String {
    language.to_ascii_lowercase().replace('_', "-")
}

/// The parser stops at its first error. After one in a `{{ … }}`, the rest is parsed without that tag. After one in a `{% … %}`,
/// all that follows might be an effect of it.
fn syntax_mistakes(name: &str, source: &str) -> Vec<String> {
    let (mut rest, mut mistakes) = (source.to_owned(), Vec::new());
    while let Some(error) = parse(&rest, name, SyntaxConfig::default()).err() {
        mistakes.push(mistake::of_syntax(name, source, &error));
        let tag = error.range().and_then(|range| {
            let before = rest.get(..range.start)?;
            let start = before.rfind("{{").filter(|start| Some(*start) > before.rfind("{%"))?;
            let tag = rest.get(start..)?.split_inclusive("}}").next()?;
            (!tag.contains('\n')).then_some(start..start + tag.len())
        });
        match tag {
            Some(tag) if mistakes.len() < MISTAKES_MAX => rest.replace_range(tag.clone(), &" ".repeat(tag.len())),
            _ => break,
        }
    }
    mistakes
}
