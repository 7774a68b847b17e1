//! Compiles one template: it chooses the subject and body files for each language, infers the data that the template
//! expects, and computes a hash as its version.
//!
//! Suppose the template's folder has `subject.txt`, `body.html` and `body.de.html`, and the bodies include `foot.html`,
//! which has the translation `foot.fr.html`. The template then has three languages: `de`, `fr`, and "" for the
//! untranslated files. Each uses the nearest translation of every file, so `de` gets `subject.txt` and `body.de.html`.
//!
//! The untranslated files are taken to be in the default language of the family that uses the template.

use std::collections::{BTreeMap, BTreeSet};

use sealpost_languages::{DEFAULT_FILES, IsDefaultLanguage, default_key, is_same_language, keys};
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};

use crate::families::{FILE, FileFamily};
use crate::files::{File, Files};
use crate::languages::LanguageFeatures;
use crate::shape::{Kind, Shape};
use crate::usage::{Analyser, Needs};

/// The parts of a mail. It needs a subject and one of the bodies.
const PARTS: [&str; 3] = ["subject.txt", "body.html", "body.txt"];
/// Files that count towards every template's version.
const LAYOUTS: [&str; 2] = ["layout.html", "layout.txt"];
/// Bytes of the hash that make a version: 64 bits tell the few versions of one template apart.
const VERSION_BYTES: usize = 8;

/// The start of a hash, in hex digits.
pub(crate) fn shortened(hash: Sha256) -> String {
    hex::encode(hash.finalize().get(..VERSION_BYTES).unwrap_or_default())
}

/// The name under which a template sees one-time codes and links.
const SECRET: &str = "secret";
/// Variables that the Worker supplies if the mail's data lacks them.
const LANGUAGE_VALUES: [&str; 3] = ["lang", "dir", "locale"];
const COMPANY: &str = "company";
const UNSUBSCRIBE_URL: &str = "unsubscribe_url";

/// One compiled template.
pub(crate) struct Template<'a> {
    /// Its folder below `templates/`.
    pub(crate) name: &'a str,
    /// The files of [`PARTS`] in each language. The empty key stands for the untranslated files.
    pub(crate) languages: BTreeMap<String, [Option<&'a str>; 3]>,
    /// The languages that are the default `locale` of a family which uses this template.
    pub(crate) default_languages: BTreeSet<String>,
    /// The language-dependent features of each part, by language, for warnings about translations.
    pub(crate) part_features: BTreeMap<String, [LanguageFeatures; 3]>,
    /// The files in use, by their names without a language.
    pub(crate) used: BTreeSet<&'a str>,
    /// The inferred type of the mail's data.
    data: Shape,
    /// The inferred type of the variable `secret`.
    secret: Shape,
    /// Whether the template applies `is defined` to one of [`LANGUAGE_VALUES`], and so expects that it can be missing.
    tests_language: bool,
}

impl<'a> Template<'a> {
    /// Analyses the template in each language that any of its files is translated into. `locales` are the default
    /// languages of the families that use it. `analyser` visits the files, and collects the values and files that they
    /// use.
    pub(crate) fn compile(name: &'a str, locales: &[String], files: &'a Files, mut analyser: Analyser<'a, '_>) -> Self {
        let part_files = PARTS.map(|part| format!("{name}/{part}"));
        let mut languages = BTreeMap::new();
        let mut part_features = BTreeMap::new();
        let mut visited_languages = BTreeSet::new();
        let mut default_languages = BTreeSet::new();
        let mut needs_by_language = Vec::new();
        // Analysing one language can reveal more included files, whose translations add more languages.
        while let Some(language) = next_language(files, &part_files, &analyser.used, &visited_languages) {
            visited_languages.insert(language.clone());
            let is_default_language = locales.iter().any(|locale| is_same_language(locale, &language));
            let Some(parts) = choose_parts(files, &part_files, &language, is_default_language) else {
                continue;
            };
            let (needs, features) = analyser.visit_mail(parts, &language, is_default_language);
            needs_by_language.push(needs);
            if is_default_language {
                default_languages.insert(language.clone());
            }
            part_features.insert(language.clone(), features);
            languages.insert(language, parts);
        }
        // `Needs` are the variables that a mail must supply. It is rendered in one language only, so the languages'
        // needs are alternatives, like those of the branches of an `if`.
        let needs = needs_by_language.into_iter().reduce(Needs::either).unwrap_or_default();
        let (data, secret) = split_data_and_secret(analyser.shape, &needs);
        Self {
            name,
            languages,
            default_languages,
            part_features,
            used: analyser.used,
            data,
            secret,
            tests_language: LANGUAGE_VALUES.iter().any(|name| analyser.tested.contains(*name)),
        }
    }

    /// Returns an error for each empty file, and one if the subject or body is missing in a family's default language.
    pub(crate) fn file_errors(&self, family: &str, language: &str, files: &Files) -> Vec<String> {
        let name = self.name;
        let is_empty = |file: &&str| files.get(file).is_some_and(|file| file.text.trim().is_empty());
        let chosen_files = self.languages.values().flatten().flatten().copied();
        let empty = chosen_files.filter(is_empty);
        let mut file_errors: Vec<String> = empty
            .map(|file| format!("templates/{file}: this file is empty. Write its text, or remove it."))
            .collect();
        if default_key(language, &self.languages).is_none() {
            let has_subject = files
                .in_language(&format!("{name}/subject.txt"), language, true)
                .is_some();
            let file = if has_subject {
                "body.html or body.txt"
            } else {
                "subject.txt"
            };
            let mut error = format!("templates/{name}/{file} cannot be read: there is no such file. Create it.");
            if self.languages.is_empty() {
                // The template is usable in no language. Its name may be misspelt, so point to the family's entry.
                error = format!("{FILE}: family {family:?}: {error}");
            }
            file_errors.push(error);
        }
        file_errors
    }

    /// Whether the template prints secrets only by name, as in `secret.code`, so that they can be listed. A loop over
    /// `secret` could print any. `Kind::Tested` means that a value itself is at most tested, whatever its members do.
    fn names_its_secrets(&self) -> bool {
        self.secret.kind == Kind::Tested
    }

    /// Serialises the template for the Worker.
    pub(crate) fn to_json(&self, files: &Files) -> Json {
        let secrets = self
            .names_its_secrets()
            .then(|| Vec::from_iter(self.secret.members.keys()));
        // Made-up values for the variables, with which the Worker renders the template to warm up.
        let mut placeholder = self.data.placeholder(self.name);
        if let Some(members) = placeholder.as_object_mut() {
            members.insert(SECRET.to_owned(), self.secret.placeholder(SECRET));
        }
        json!({
            "name": self.name,
            "version": self.digest(files, |file| &file.saved),
            "languages": self.languages,
            "own_languages": self.default_languages,
            "secrets": secrets,
            "tests_language": self.tests_language,
            "placeholder": placeholder,
        })
    }

    /// A hash of all files in use, with their translations. `text_of` chooses a file's saved or normalised text.
    pub(crate) fn digest(&self, files: &Files, text_of: fn(&File) -> &str) -> String {
        let parts = PARTS.map(|part| format!("{}/{part}", self.name));
        let mut names = Vec::from_iter(parts.iter().map(String::as_str).chain(LAYOUTS));
        for used in &self.used {
            for file in files.translations(used).map(|(_, file)| file).chain([*used]) {
                if !names.contains(&file) {
                    names.push(file);
                }
            }
        }
        let mut hash = Sha256::new();
        for (path, file) in names.iter().filter_map(|name| Some((name, files.get(name)?))) {
            // A file's name and length are hashed too, so that moving text from one file to another changes the hash.
            hash.update(format!("{path}\n{}\n", text_of(file).len()));
            hash.update(text_of(file));
        }
        shortened(hash)
    }

    /// Returns the `data` and `secret` members of the family's TypeScript type.
    pub(crate) fn types(&self, family: &FileFamily) -> Vec<String> {
        let mut members = self.data.declarations(Shape::member_type);
        if family.unsubscribe {
            // The Worker supplies the link, so the app need not.
            members.retain(|member| !member.starts_with(&format!("{UNSUBSCRIBE_URL}:")));
        }
        let mut lines = vec![format!("data: {{ {} }}", members.join("; "))];
        if !self.names_its_secrets() {
            lines.push("secret: Record<string, string>".to_owned());
        } else if !self.secret.members.is_empty() {
            let secrets = self.secret.declarations(|_| "string".to_owned());
            lines.push(format!("secret: {{ {} }}", secrets.join("; ")));
        }
        lines
    }

    /// Makes up the `data` and `secret` of a sample mail, for a template whose author has supplied none.
    pub(crate) fn placeholder(&self) -> Json {
        let [data, secret] = [&self.data, &self.secret].map(|shape| {
            let mut members = shape.member_placeholders();
            members.retain(|name, _| !LANGUAGE_VALUES.contains(&name.as_str()));
            members
        });
        json!({ "data": data, "secret": secret })
    }
}

/// Returns a language that one of the files has, and that has not been analysed yet.
fn next_language(
    files: &Files,
    part_files: &[String],
    used_files: &BTreeSet<&str>,
    visited: &BTreeSet<String>,
) -> Option<String> {
    let names = part_files.iter().map(String::as_str).chain(used_files.iter().copied());
    let translations = names.flat_map(|name| files.translations(name));
    let mut all = with_traditional(translations.map(|(language, _)| language).collect());
    all.insert(DEFAULT_FILES.to_owned());
    all.difference(visited).next().cloned()
}

/// Gives traditional Chinese (`zh-hant`) an entry of its own where it would otherwise get simplified text.
///
/// With `subject.zh.txt` and `body.zh-CN.txt`, the entry `zh` has the simplified body, and a reader in Taiwan would
/// fall back to that entry. The added one has the `zh` subject and the untranslated body.
fn with_traditional(mut languages: BTreeSet<String>) -> BTreeSet<String> {
    let has = |script: &str| languages.iter().any(|key| key != "zh" && is_same_language(key, script));
    if languages.contains("zh") && has("zh-hans") && !has("zh-hant") {
        languages.insert("zh-hant".to_owned());
    }
    languages
}

/// Chooses the files of [`PARTS`] for a language; `None` if it has no subject or no body.
fn choose_parts<'a>(
    files: &'a Files,
    [subject, html, text]: &[String; 3],
    language: &str,
    is_default_language: bool,
) -> Option<[Option<&'a str>; 3]> {
    let subject = files.in_language(subject, language, is_default_language)?;
    // Both bodies come from one language. A missing text part is made from the HTML, not taken from another language.
    // `keys` lists the translations to try, best first, such as `de-at`, `de` and "".
    let mut exist = files
        .translations(html)
        .chain(files.translations(text))
        .map(|(key, _)| key);
    for key in keys(language, IsDefaultLanguage(is_default_language), &mut exist) {
        let [html, text] = [html, text].map(|body| files.exact_translation(body, &key));
        if html.is_some() || text.is_some() {
            return Some([Some(subject), html, text]);
        }
    }
    None
}

/// Turns the inferred type of all variables into the types of what an app must send as `data` and as `secret`.
fn split_data_and_secret(mut data: Shape, needs: &Needs) -> (Shape, Shape) {
    for path in &needs.paths {
        // With a depth of 0, the path is required from its first step.
        data.require(path, 0);
    }
    let mut secret = data.members.remove(SECRET).unwrap_or_default();
    // Keep the secrets that may be printed, and drop those that are only tested in conditions.
    secret.members.retain(|_, member| member.kind != Kind::Tested);
    for (name, member) in &mut data.members {
        // The Worker supplies these values, so the app may omit them.
        member.is_required &= name != COMPANY && !LANGUAGE_VALUES.contains(&name.as_str());
    }
    (data, secret)
}
