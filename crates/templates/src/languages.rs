//! Produces build warnings about incomplete translations: a translated body with an untranslated subject, missing
//! plural forms, and languages for which Cloudflare Workers cannot format times and numbers.

use std::collections::BTreeSet;

use sealpost_languages::{IsDefaultLanguage, is_same_language, keys};

use crate::Compiled;
use crate::families::FILE;
use crate::template::Template;

/// The language-dependent features found in one part of a mail (subject, HTML body or text body).
#[derive(Clone, Default)]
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
    /// A prepared warning with the file and line, and a placeholder where the description goes.
    pub(crate) warning: String,
    /// The plural forms that the template supplies, such as `one` and `other`.
    pub(crate) forms: Vec<String>,
}

/// The placeholder for the description in a prepared warning.
pub(crate) const DESCRIPTION_PLACEHOLDER: &str = "\0";

/// The formats and plural forms that a family's template uses in one language.
pub(crate) struct LocaleRequirement {
    language: String,
    /// If the template formats values: the file or family that introduces this language, to name in a warning.
    formats: Option<String>,
    plurals: Vec<Plural>,
}

/// Collects the formats and plurals used in each language, and warns of untranslated subjects.
///
/// `family` is the kind of mail, from `families.toml`, that uses the template.
pub(crate) fn check(
    family: &str,
    default_language: &str,
    template_name: &str,
    template: &Template<'_>,
    warnings: &mut BTreeSet<String>,
) -> Vec<LocaleRequirement> {
    let mut requirements = Vec::new();
    // `part_features` has an entry for each translation. Its key is a language tag, or "" for the untranslated files.
    // Find the entry that serves the default language: `keys` lists the candidates, best first, such as `de-at`, `de`
    // and "".
    let default = keys(default_language, IsDefaultLanguage(true))
        .into_iter()
        .find(|key| template.part_features.contains_key(key));
    for (key, parts @ [subject, bodies @ ..]) in &template.part_features {
        // Skip the untranslated files if a translation replaces them even in the family's default language.
        if key.is_empty() && default.as_ref() != Some(key) {
            continue;
        }
        let language = if key.is_empty() { default_language } else { key };
        // Find a file which shows that the body is translated: one in the template's folder, or
        // one that the body imports. Layouts and other shared files do not count, because they may be translated for
        // other templates.
        let is_of_template = |file: &&String| file.starts_with(&format!("{template_name}/"));
        let own_file = bodies.iter().flat_map(|body| &body.translations).find(is_of_template);
        let translated_file = own_file.or(bodies.iter().flat_map(|body| &body.imports).next());
        let is_untranslated = subject.has_words && subject.translations.is_empty() && !subject.reads_language;
        if let Some(file) = translated_file.filter(|_| is_untranslated && !is_same_language(language, default_language))
        {
            // Spell the language as the body's file name does: `de-AT` in `body.de-AT.html`.
            let spelt = file.rsplit('.').nth(1).unwrap_or(language);
            warnings.insert(format!(
                "templates/{file}: the body is translated, and the subject is not. Write templates/{template_name}/subject.{spelt}.txt."
            ));
        }
        let file = translated_file.or(parts.iter().flat_map(|part| &part.translations).next());
        let place = file.map_or(format!("{FILE}: family {family:?}"), |file| format!("templates/{file}"));
        requirements.push(LocaleRequirement {
            language: language.to_owned(),
            formats: parts.iter().any(|part| part.has_formats).then_some(place),
            plurals: parts.iter().flat_map(|part| part.plurals.clone()).collect(),
        });
    }
    requirements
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
        for requirement in &self.requirements {
            let language = &requirement.language;
            if let Some((place, other)) = requirement.formats.as_ref().zip(substitute(language)) {
                warnings.insert(format!(
                    "{place}: Cloudflare Workers have no formats for {language}, so times, numbers and amounts are written in \
                     {other}. To avoid that, have the app send them as ready texts, and print those without a filter."
                ));
            }
            for plural in &requirement.plurals {
                let mut lacking = forms(language);
                lacking.retain(|form| !plural.forms.contains(form));
                if !lacking.is_empty() {
                    let hint = Vec::from_iter(lacking.iter().map(|form| format!("{form}=\"…\""))).join(", ");
                    let what = format!("this plural lacks forms that {language} needs. Add {hint}.");
                    warnings.insert(plural.warning.replacen(DESCRIPTION_PLACEHOLDER, &what, 1));
                }
            }
        }
        self.warnings.extend(warnings);
    }
}
