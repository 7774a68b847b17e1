//! Produces build warnings about incomplete translations: a translated body with an untranslated subject, missing
//! plural forms, and languages for which Cloudflare Workers cannot format times and numbers.

use std::collections::BTreeSet;

use sealpost_languages::{DEFAULT_FILES, default_key, is_same_language};

use crate::Compiled;
use crate::families::FILE;
use crate::mistake::Location;
use crate::template::Template;

/// The language-dependent features found in one part of a mail (subject, HTML body or text body).
#[derive(Default)]
pub(crate) struct LanguageFeatures {
    /// The translated files that the part uses.
    pub(crate) translations: Vec<String>,
    /// The translated files that the part imports directly.
    pub(crate) imports: Vec<String>,
    /// Whether the part contains literal words, rather than only printing values.
    pub(crate) has_words: bool,
    /// Whether the part reads `lang` or `locale`, and so may translate its own text.
    pub(crate) reads_language: bool,
    /// Whether the part formats a time, a number or an amount.
    pub(crate) has_formats: bool,
    pub(crate) plurals: Vec<Plural>,
}

/// One use of the filter `plural`.
#[derive(Clone)]
pub(crate) struct Plural {
    pub(crate) location: Location,
    /// The plural forms that the template supplies, such as `one` and `other`.
    pub(crate) forms: Vec<String>,
}

/// The formats and plural forms that a template uses in one language.
pub(crate) struct LanguageUse {
    language: String,
    /// The file or family that introduces this language, to name in a warning.
    origin: String,
    has_formats: bool,
    plurals: Vec<Plural>,
}

/// Warns of untranslated subjects in a family's template. Returns what the template uses in each language, for
/// `warn_of_languages`.
pub(crate) fn check_translations(
    family: &str,
    default_language: &str,
    template: &Template<'_>,
    warnings: &mut BTreeSet<String>,
) -> Vec<LanguageUse> {
    let folder = format!("{}/", template.name);
    // The template was analysed once for each `key`: a language in its file names (`de` for `body.de.html`), or
    // `DEFAULT_FILES` for the files without one (`body.html`). Those are in the default language, unless that has files
    // of its own.
    let key_of_default_language = default_key(default_language, &template.languages);
    let mut language_uses = Vec::new();
    for (key, parts) in &template.part_features {
        let language = if key != DEFAULT_FILES {
            key
        } else if key_of_default_language.as_ref() == Some(key) {
            default_language
        } else {
            // No recipient gets these files: with English as the default, `body.en.html` replaces `body.html`.
            continue;
        };
        let [subject, bodies @ ..] = parts;
        let body_file = translated_body_file(bodies, &folder);
        let is_subject_untranslated = subject.has_words && subject.translations.is_empty() && !subject.reads_language;
        // An untranslated subject is in the default language, so it suits a body in that language.
        if let Some(file) = body_file
            && is_subject_untranslated
            && !is_same_language(language, default_language)
        {
            // Spell the language as the body's file name does: `de-AT` in `body.de-AT.html`.
            let tag = file.rsplit('.').nth(1).unwrap_or(language);
            warnings.insert(format!(
                "templates/{file}: the body is translated, and the subject is not. Write templates/{folder}subject.{tag}.txt."
            ));
        }
        let any_translated_file = parts.iter().find_map(|part| part.translations.first());
        language_uses.push(LanguageUse {
            language: language.to_owned(),
            origin: match body_file.or(any_translated_file) {
                Some(file) => format!("templates/{file}"),
                None => format!("{FILE}: family {family:?}"),
            },
            has_formats: parts.iter().any(|part| part.has_formats),
            plurals: parts.iter().flat_map(|part| part.plurals.clone()).collect(),
        });
    }
    language_uses
}

/// Finds a file which shows that a body is translated: one in the template's `folder`, or one that a body imports.
/// Layouts and other shared files do not count, because they may be translated for other templates.
fn translated_body_file<'a>(bodies: &'a [LanguageFeatures], folder: &str) -> Option<&'a String> {
    let mut translations = bodies.iter().flat_map(|body| &body.translations);
    let imported = bodies.iter().find_map(|body| body.imports.first());
    translations.find(|file| file.starts_with(folder)).or(imported)
}

impl Compiled {
    /// Adds the warnings that depend on the runtime's locale data.
    ///
    /// `substitute` returns the language whose formats the Worker uses for an unsupported language. `forms` returns the
    /// plural forms that a language needs.
    pub fn warn_of_languages(
        &mut self,
        substitute: &dyn Fn(&str) -> Option<&'static str>,
        forms: &dyn Fn(&str) -> Vec<String>,
    ) {
        let mut warnings = BTreeSet::new();
        for LanguageUse {
            language,
            origin,
            has_formats,
            plurals,
        } in &self.language_uses
        {
            if let Some(other) = substitute(language)
                && *has_formats
            {
                warnings.insert(format!(
                    "{origin}: Cloudflare Workers have no formats for {language}, so times, numbers and amounts are written in \
                     {other}. To avoid that, have the app send them as ready texts, and print those without a filter."
                ));
            }
            for plural in plurals {
                let mut lacking = forms(language);
                lacking.retain(|form| !plural.forms.contains(form));
                if !lacking.is_empty() {
                    let hint = Vec::from_iter(lacking.iter().map(|form| format!("{form}=\"…\""))).join(", ");
                    let what = format!("this plural lacks forms that {language} needs. Add {hint}.");
                    warnings.insert(plural.location.describe(&what));
                }
            }
        }
        self.warnings.extend(warnings);
    }
}
