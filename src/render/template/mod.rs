//! Renders the project's compiled templates in the recipient's language. A Worker installs them at start-up; native
//! builds have them built in.
//!
//! Values in HTML are escaped, and printing a missing value is an error, so a mail never goes out with a gap or with
//! injected markup.
//!
//! A translation's *key* is its language tag in lower case. The untranslated files have the key "", and are written in
//! the default language of their family (kind of mail). Take an English template with a German translation. A reader of
//! `de-AT` gets the files of the key `de`, and the mail's language, which decides the formats of numbers and times, is
//! `de-AT`. A reader of `fr` gets the untranslated files, and the mail's language is `en`.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use minijinja::{Environment, Value};
use sealpost_languages::{IsDefaultLanguage, default_key, is_same_language, keys, table_name};
use serde::Deserialize;
use serde_json::Value as Json;

use crate::mail::message::locale;
use crate::mail::sorting::StableSort;
use crate::ports::intl::Intl;
use crate::render::blame::blame;
use crate::render::data::{Tracer, value_of};
use crate::render::engine::{self, FILTER_CONTEXT, FilterContext, Part};
pub use crate::render::error::{CONTENT_BYTES_MAX, InvalidData, RenderError, SUBJECT_BYTES_MAX, check_subject};
use crate::render::{Context, Parts};
use crate::render::{marks, plain_text};

/// The language of a family that names none.
const DEFAULT_LOCALE: &str = "en";

/// The maximum number of renderings in `warm_up`. A time limit would not work, because the clock stands still while a
/// Worker starts.
const WARM_UP_RENDERINGS_MAX: usize = 30;

const PARTS: [Part; 3] = [Part::Subject, Part::Html, Part::Text];

/// A rendered subject and body.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Rendered {
    /// The subject, on one line.
    pub subject: String,
    /// A whole HTML document; empty where the template has only text.
    pub html: String,
    /// The same in plain text.
    pub text: String,
    /// The language that it is written in.
    pub lang: String,
}

/// Texts by their names.
pub type Texts = BTreeMap<String, String>;

/// The template compiler's output. Language keys are in lower case, and the empty key stands for the untranslated
/// files.
#[derive(Default, Deserialize)]
struct Compiled {
    /// The source text of each template file, by path.
    files: Texts,
    /// For each language, under its `table_name`, maps a file to its translation.
    translations: BTreeMap<String, Texts>,
    templates: Vec<Template>,
    /// The texts of the unsubscribe page, by language.
    unsubscribe_page: BTreeMap<String, Texts>,
    /// Whether the project has its own default texts for the unsubscribe page, instead of the built-in English.
    #[serde(default)]
    has_own_page: bool,
}

#[derive(Deserialize)]
struct Template {
    name: String,
    version: String,
    /// The files of [`PARTS`] in each language.
    languages: BTreeMap<String, [Option<String>; 3]>,
    /// The keys of `languages` that match the language of the untranslated files.
    #[serde(default)]
    own_languages: Vec<String>,
    /// The names of the secrets (one-time codes and links) that the template prints; `None` if it may print any.
    secrets: Option<Vec<String>>,
    /// Whether the template tests `lang`, `dir` or `locale` with `is defined`.
    tests_language: bool,
    /// Generated sample data for `warm_up`.
    placeholder: Json,
}

/// A project's templates.
pub struct Templates {
    compiled: Compiled,
    /// The engines of [`PARTS`] for each language.
    engines: BTreeMap<String, [Environment<'static>; 3]>,
    /// Formats numbers and times for a locale.
    intl: Option<&'static dyn Intl>,
}

impl Templates {
    /// Parses the compiler's JSON. Without `intl`, a template that formats a number or a time fails to render.
    ///
    /// # Errors
    /// If the JSON is invalid.
    pub fn parse(text: &str, intl: Option<&'static dyn Intl>) -> Result<Self, String> {
        let compiled = serde_json::from_str(text).map_err(|error| error.to_string())?;
        Ok(Self::of(compiled, intl))
    }

    fn of(mut compiled: Compiled, intl: Option<&'static dyn Intl>) -> Self {
        let files = Arc::new(core::mem::take(&mut compiled.files));
        let base_engine = engine::base();
        let mut engines = BTreeMap::new();
        for (name, translations) in &compiled.translations {
            engines.insert(
                name.clone(),
                PARTS.map(|part| engine::for_part(&base_engine, part, &files, translations)),
            );
        }
        Self {
            compiled,
            engines,
            intl,
        }
    }

    fn find(&self, name: &str) -> Option<&Template> {
        self.compiled.templates.iter().find(|template| template.name == name)
    }

    /// Renders a template with its data, a JSON object.
    ///
    /// # Errors
    /// [`InvalidData`], which shows whether the template or the data is at fault, and has the value's path.
    pub fn fill(&self, name: &str, data: &Json, context: &Context<'_>) -> Result<Rendered, InvalidData> {
        let template = self.find(name).ok_or(RenderError::TemplateMissing)?;
        let family_locale = context.family.and_then(|family| family.locale);
        let (key, lang) = template.choose_language(context.locale, family_locale);
        // `table` names the set of translated files that the engines load for this language.
        let table = table_name(&key, template.own_languages.contains(&key));
        let [subject_file, html_file, text_file] = template.languages.get(&key).ok_or(RenderError::TemplateFailed)?;
        let [subject_engine, html_engine, text_engine] = self.engines.get(&table).ok_or(RenderError::TemplateFailed)?;
        let defaults = self.default_variables(template, context, &lang);
        // The mail's data overrides the default variables, but never the filters' options.
        let with_data = |tracer: Option<&Tracer>| {
            let mut variables = defaults.clone();
            for (name, json) in data.as_object().into_iter().flatten() {
                if name != FILTER_CONTEXT {
                    variables.insert(name.clone(), value_of(json, tracer, core::slice::from_ref(name)));
                }
            }
            Value::from_object(variables)
        };
        let (values, mut capacity) = (with_data(None), CONTENT_BYTES_MAX);
        let mut render_part = |part, engine, file: &Option<String>| -> Result<String, InvalidData> {
            let Some(file) = file else { return Ok(String::new()) };
            let text = engine::render(engine, part, file, values.clone(), capacity).map_err(|error| {
                // Render again with tracing, to find the value at fault.
                let tracer = Tracer::default();
                let engine = tracer.with_traced_checks(engine);
                let data = tracer.traced(with_data(Some(&tracer)), &[]);
                let traced_result = engine::render(&engine, part, file, data, capacity);
                blame(&tracer.take(), &error, traced_result.err().as_ref())
            })?;
            capacity = capacity.saturating_sub(text.len());
            Ok(text)
        };

        let subject = render_part(Part::Subject, subject_engine, subject_file)?;
        check_subject(&subject)?;
        if context.parts == Parts::Subject {
            return Ok(Rendered {
                subject,
                lang,
                ..Rendered::default()
            });
        }
        let mut html = render_part(Part::Html, html_engine, html_file)?;
        let mut text = render_part(Part::Text, text_engine, text_file)?;
        // Set `lang` and `dir` on `<html>` only if a translation or the family establishes the language.
        if !html.is_empty() && (!key.is_empty() || family_locale.is_some()) {
            html = marks::with_language(html, &lang, locale::direction(&lang));
        }
        if text_file.is_none() {
            text = plain_text::of_html(&html);
        }
        if subject.len() + html.len() + text.len() > CONTENT_BYTES_MAX {
            return Err(RenderError::ContentTooLarge.into());
        }
        if html.is_empty() && text.is_empty() {
            return Err(RenderError::ContentEmpty.into());
        }
        Ok(Rendered {
            subject,
            html,
            text,
            lang,
        })
    }

    /// The variables that a template has besides the mail's data, including the filters' options.
    fn default_variables(&self, template: &Template, context: &Context<'_>, lang: &str) -> BTreeMap<String, Value> {
        let family = context.family;
        let mut texts = vec![
            ("company", context.company),
            ("unsubscribe_url", context.unsubscribe_url),
        ];
        // Define the language variables if any language is known. Otherwise `lang` is only the default, which is hidden
        // from a template that checks `lang is defined`, so that the template's own fallback applies.
        let has_locale = context.locale.or_else(|| family?.locale).is_some();
        if has_locale || template.is_translated() || !template.tests_language {
            texts.extend([
                ("lang", Some(lang)),
                ("dir", Some(locale::direction(lang))),
                ("locale", context.locale.or(Some(lang))),
            ]);
        }
        let mut variables = BTreeMap::new();
        for (name, text) in texts {
            if let Some(text) = text {
                variables.insert(name.to_owned(), Value::from(text));
            }
        }
        let zone = context.time_zone.or(family.map(|family| family.time_zone));
        let filter_context = FilterContext {
            lang: lang.to_owned(),
            time_zone: zone.unwrap_or("UTC").to_owned(),
            link_schemes: family.map_or(&[], |family| family.link_schemes),
            intl: self.intl,
        };
        variables.insert(FILTER_CONTEXT.to_owned(), Value::from_object(filter_context));
        variables
    }

    /// Returns the page's texts and language: the first of `wanted` that is translated or is the default language, or
    /// else the default.
    pub(super) fn unsubscribe_page(
        &self,
        wanted: &[String],
        family_language: Option<&str>,
    ) -> (Option<&Texts>, String) {
        let pages = &self.compiled.unsubscribe_page;
        let family_language = family_language.unwrap_or(DEFAULT_LOCALE);
        for tag in wanted.iter().map(String::as_str).chain([family_language]) {
            let is_default_language = is_same_language(tag, family_language);
            let prefers_untranslated = IsDefaultLanguage(is_default_language && self.compiled.has_own_page);
            if let Some((key, lang)) = best_translation(tag, prefers_untranslated, |key| pages.contains_key(key)) {
                return (pages.get(&key), lang);
            }
            if is_default_language {
                return (pages.get(""), tag.to_owned());
            }
        }
        (pages.get(""), String::new())
    }

    /// Renders templates at start-up, so that the first mail does not pay for parsing files and loading locale data.
    ///
    /// Every template is rendered in one language before any in a second, `urgent` ones first. Returns the number of
    /// renderings.
    pub fn warm_up(&self, urgent: &[&str]) -> usize {
        let mut renderings = Vec::new();
        for template in &self.compiled.templates {
            let languages = template.languages.keys().enumerate();
            renderings.extend(languages.map(|(language_index, language)| (language_index, template, language)));
        }
        renderings
            .order_by_key(|(language_index, template, _)| (*language_index, !urgent.contains(&template.name.as_str())));
        renderings.truncate(WARM_UP_RENDERINGS_MAX);
        for (_, template, language) in &renderings {
            let context = Context {
                locale: Some(language.as_str()).filter(|language| !language.is_empty()),
                // The output is discarded, so any company name will do.
                ..Context::of_family(None, "a")
            };
            core::hint::black_box(self.fill(&template.name, &template.placeholder, &context).is_ok());
        }
        renderings.len()
    }
}

impl Template {
    fn is_translated(&self) -> bool {
        self.languages.keys().any(|key| !key.is_empty())
    }

    /// Chooses a translation from the recipient's language (`wanted`) and the family's default. Returns its
    /// key, and the mail's resulting language.
    fn choose_language(&self, wanted: Option<&str>, family_language: Option<&str>) -> (String, String) {
        let has_key = |key: &String| self.languages.contains_key(key);
        let default = family_language.unwrap_or(DEFAULT_LOCALE);
        let mut lang = default;
        if let Some(wanted) = wanted {
            let is_default_language = is_same_language(wanted, default);
            let prefers_untranslated = IsDefaultLanguage(is_default_language && self.languages.contains_key(""));
            if let Some(found) = best_translation(wanted, prefers_untranslated, has_key) {
                return found;
            }
            // If neither the family nor a translation indicates the template's language, trust the app's locale.
            let is_language_unknown = family_language.is_none() && !self.is_translated();
            if is_default_language || is_language_unknown {
                lang = wanted;
            }
        }
        (default_key(default, has_key).unwrap_or_default(), lang.to_owned())
    }
}

/// Returns the key of the best translation, and the mail's language. That is `wanted`, unless a related language is
/// used instead, such as `nb` for `nn`.
///
/// `keys` lists the keys to try, best first. The result is `None` if the untranslated files are the best match.
fn best_translation(
    wanted: &str,
    is_default_language: IsDefaultLanguage,
    has_key: impl Fn(&String) -> bool,
) -> Option<(String, String)> {
    let key = keys(wanted, is_default_language)
        .into_iter()
        .take_while(|key| !key.is_empty())
        .find(has_key)?;
    // `de` for `de-AT` is only a less specific tag, so the mail's language stays `de-AT`.
    let is_less_specific = wanted.to_ascii_lowercase().starts_with(&format!("{key}-"));
    match locale::parse(&key) {
        Some(related) if !is_less_specific && !is_same_language(wanted, &key) => Some((key, related)),
        _ => Some((key, wanted.to_owned())),
    }
}

/// The templates compiled into the native program. A Worker installs its own.
#[cfg(feature = "built-in-project")]
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/templates.json"));
#[cfg(not(feature = "built-in-project"))]
const BUILT_IN: &str = "";

static TEMPLATES: OnceLock<Templates> = OnceLock::new();

/// Installs a project's templates. Call it before the first look-up.
///
/// # Errors
/// If the JSON is invalid, or templates are already installed.
pub fn install(text: &str, intl: &'static dyn Intl) -> Result<(), String> {
    TEMPLATES
        .set(Templates::parse(text, Some(intl))?)
        .map_err(|_| "the templates were read before".to_owned())
}

/// The installed or built-in templates.
pub fn templates() -> &'static Templates {
    TEMPLATES.get_or_init(|| Templates::of(serde_json::from_str(BUILT_IN).unwrap_or_default(), None))
}

/// The version of a template: 16 hex digits that change with any file that it uses.
pub fn version_of(template: &str) -> Option<&'static str> {
    templates().find(template).map(|template| template.version.as_str())
}

/// Whether any branch of a template prints this secret. Returns true for an unknown template, because another deployed
/// version may have it.
pub fn prints_secret(template: &str, name: &str) -> bool {
    let secrets = templates()
        .find(template)
        .and_then(|template| template.secrets.as_ref());
    secrets.is_none_or(|secrets| secrets.iter().any(|secret| secret == name))
}

/// Renders an installed template.
pub fn fill(template: &str, data: &Json, context: &Context<'_>) -> Result<Rendered, InvalidData> {
    templates().fill(template, data, context)
}

/// As [`fill`], with the data alone and only the error's code.
pub fn render(template: &str, data: &Json) -> Result<Rendered, RenderError> {
    fill(template, data, &Context::default()).map_err(|invalid_data| invalid_data.error)
}

/// The texts of the unsubscribe page in the first of these languages that the project has, and that language.
pub fn unsubscribe_page(wanted: &[String], family_language: Option<&str>) -> (Option<&'static Texts>, String) {
    templates().unsubscribe_page(wanted, family_language)
}

#[cfg(test)]
mod tests;
