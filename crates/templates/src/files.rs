//! Reads and parses the files below `templates/`. It also resolves the file names that templates refer to, and finds a
//! file's translations (`body.de.html` for `body.html`).

use std::collections::BTreeMap;
use std::ops::Range;

use minijinja::machinery::{ast::Stmt, parse};
use minijinja::syntax::SyntaxConfig;

use sealpost_languages::{DEFAULT_FILES, IsDefaultLanguage, keys};

use crate::{Folder, css, encoding, mistake};

/// The maximum number of syntax errors reported for one file.
const MISTAKES_MAX: usize = 10;

/// The three-letter language codes that are recognised in file names. Other three-letter parts, as in `style.min.css`,
/// are not languages.
const LONG_CODES: [&str; 12] = [
    "ast", "ceb", "ckb", "dsb", "fil", "gsw", "haw", "hsb", "kab", "kok", "nds", "yue",
];

/// One file.
pub(crate) struct File {
    /// The text as saved, with its original line ends and byte order mark.
    pub(crate) saved: String,
    /// The normalised text that is parsed.
    pub(crate) text: String,
}

impl File {
    /// Reads and decodes the file at a path in the project's folder.
    pub(crate) fn read(folder: &Folder<'_>, path: &str) -> Result<Self, String> {
        let bytes = (folder.read)(path).map_err(|error| format!("{path} cannot be read: {error}"))?;
        let saved = encoding::decode(path, &bytes)?;
        let text = encoding::normalise(path, &saved)?;
        Ok(Self { saved, text })
    }
}

/// Every file by its path below `templates/`. A read error is kept, and reported only if a template uses the file.
pub(crate) struct Files(pub(crate) BTreeMap<String, Result<File, String>>);

/// Every file's statements, or its mistakes.
pub(crate) type Parsed<'a> = BTreeMap<&'a str, Result<Stmt<'a>, Vec<String>>>;

impl Files {
    pub(crate) fn read(folder: &Folder<'_>) -> Self {
        let read = |name: &str| {
            let File { saved, mut text } = File::read(folder, &format!("templates/{name}"))?;
            // Whitespace around a subject is not part of the subject.
            if name.contains("/subject.") {
                text = text.trim_end().trim_start_matches([' ', '\t']).to_owned();
            }
            // `protect_css` stops Jinja from reading the `{#` of minified CSS as a comment.
            if !name.ends_with(".json") && !name.ends_with(".toml") {
                text = css::protect_css(&text);
            }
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
            let statements = match file {
                Ok(File { text, .. }) => {
                    parse(text, name, SyntaxConfig::default()).map_err(|_| syntax_mistakes(name, text))
                }
                Err(mistake) => Err(vec![mistake.clone()]),
            };
            parsed.insert(name, statements);
        }
        parsed
    }

    /// Resolves a file name written in the file `from`: relative to `templates/`, or else to the nearest enclosing
    /// folder that has it.
    ///
    /// A name that starts with a dot is looked up in the enclosing folders first.
    pub(crate) fn resolve(&self, name: &str, from: &str) -> Option<&str> {
        let find_in = |folder| self.stored_name(&join_path(folder, name)?);
        let in_root = find_in("");
        let in_enclosing_folder = from.rmatch_indices('/').find_map(|(end, _)| find_in(from.get(..end)?));
        if name.starts_with('.') {
            in_enclosing_folder.or(in_root)
        } else {
            in_root.or(in_enclosing_folder)
        }
    }

    /// Returns the same name, borrowed from `self`, if the file exists.
    fn stored_name(&self, name: &str) -> Option<&str> {
        Some(self.0.get_key_value(name)?.0)
    }

    /// Returns a file's best translation for a language, or else the file itself. `is_default_language` is true if
    /// the untranslated files are written in that language.
    pub(crate) fn in_language(&self, name: &str, language: &str, is_default_language: bool) -> Option<&str> {
        // `keys` lists the languages to try, best first: for example `de-at`, `de`, and "" for the untranslated file.
        let mut exist = self.translations(name).map(|(key, _)| key);
        keys(language, IsDefaultLanguage(is_default_language), &mut exist)
            .iter()
            .find_map(|key| self.exact_translation(name, key))
    }

    /// Returns the file's translation into exactly this language, without a fallback.
    pub(crate) fn exact_translation(&self, name: &str, language: &str) -> Option<&str> {
        if language == DEFAULT_FILES {
            return self.stored_name(name);
        }
        let mut translations = self.translations(name);
        translations.find(|(other, _)| other == language).map(|(_, file)| file)
    }

    /// Whether a file has a language in its name.
    pub(crate) fn is_translation(&self, file: &str) -> bool {
        // Split `body.de.html` into `html` and `body`, skipping the possible language between them.
        let mut pieces = file.rsplitn(3, '.');
        let (Some(ending), Some(stem)) = (pieces.next(), pieces.nth(1)) else {
            return false;
        };
        self.translations(&format!("{stem}.{ending}"))
            .any(|(_, other)| other == file)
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

/// Joins two paths, and resolves `.` and `..`. Returns `None` if the path leaves `templates/`.
fn join_path(folder: &str, name: &str) -> Option<String> {
    let mut steps = Vec::new();
    for step in folder.split('/').chain(name.split('/')) {
        match step {
            "" | "." => {}
            ".." => {
                steps.pop()?;
            }
            _ => steps.push(step),
        }
    }
    Some(steps.join("/"))
}

/// Normalises a language tag: `de_AT` becomes `de-at`.
pub(crate) fn language_key(language: &str) -> String {
    language.to_ascii_lowercase().replace('_', "-")
}

/// Collects a file's syntax errors, although the parser stops at the first.
///
/// After an error in a `{{ … }}` tag, the tag is blanked out and the file is parsed again. An error in a `{% … %}` tag
/// ends the search, because later errors may only be its consequences.
fn syntax_mistakes(name: &str, source: &str) -> Vec<String> {
    let (mut rest, mut mistakes) = (source.to_owned(), Vec::new());
    while let Some(error) = parse(&rest, name, SyntaxConfig::default()).err() {
        mistakes.push(mistake::of_syntax(name, source, &error));
        match error.range().and_then(|range| enclosing_print_tag(&rest, range.start)) {
            Some(tag) if mistakes.len() < MISTAKES_MAX => rest.replace_range(tag.clone(), &" ".repeat(tag.len())),
            _ => break,
        }
    }
    mistakes
}

/// Finds the `{{ … }}` around an offset, provided that it is on one line.
fn enclosing_print_tag(source: &str, offset: usize) -> Option<Range<usize>> {
    let start = source.get(..offset)?.rfind("{{")?;
    let is_in_later_statement = source.get(start..offset)?.contains("{%");
    let tag = source.get(start..)?.split_inclusive("}}").next()?;
    (!is_in_later_statement && !tag.contains('\n')).then_some(start..start + tag.len())
}
