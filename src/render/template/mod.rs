//! Renders the project's compiled templates in the recipient's language.
//!
//! Values in HTML are escaped, and printing a missing value is an error, so a mail never goes out with a gap or with
//! injected markup.

mod installed;
mod language;
mod zone;

use std::collections::BTreeMap;
use std::sync::Arc;

use minijinja::{Environment, Value};
use sealpost_languages::{DEFAULT_FILES, table_name};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

use crate::mail::message::content::Body;
use crate::mail::message::locale;
use crate::mail::message::normalise::{is_subject_too_long, subject_line};
use crate::mail::sorting::StableSort;
use crate::ports::intl::Intl;
use crate::render::blame::blame;
use crate::render::data::value_of;
use crate::render::engine::{self, FILTER_CONTEXT, FilterContext, Part};
pub use crate::render::error::{CONTENT_BYTES_MAX, InvalidData, RenderError, SUBJECT_BYTES_MAX, check_subject};
use crate::render::trace::Tracer;
use crate::render::{Context, Parts, plain_text};
pub use installed::{fill, install, prints_secret, render, templates, version_of};
use language::{Translation, with_language};

/// The maximum number of renderings in `warm_up`. A time limit would not work, because the clock stands still while a
/// Worker starts.
const WARM_UP_RENDERINGS_MAX: usize = 30;
/// The text that is made from so little HTML stays far below a mail's size limit.
const SMALL_HTML_BYTES_MAX: usize = CONTENT_BYTES_MAX / 32;

const PARTS: [Part; 3] = [Part::Subject, Part::Html, Part::Text];

/// A rendered subject and body.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Rendered {
    /// The subject, on one line.
    pub subject: String,
    /// Whether the subject was too long, and has been cut.
    pub is_subject_cut: bool,
    /// A whole HTML document; empty where the template has only text.
    pub html: String,
    /// The same in plain text.
    pub text: String,
    /// The language that it is written in.
    pub lang: String,
}

/// Texts by their names.
pub type Texts = BTreeMap<String, String>;

type Variables = BTreeMap<String, Value>;

/// The template compiler's output. A language's *key* is its tag in lower case, or `DEFAULT_FILES` for the
/// untranslated files.
#[derive(Default, Deserialize)]
struct Compiled {
    /// The source text of each template file, by path.
    files: Texts,
    /// A table for each language, which maps a file to its translation: `layout.html` to `layout.de.html`.
    translations: BTreeMap<String, Texts>,
    templates: Vec<Template>,
    /// The texts of the unsubscribe page, by language.
    unsubscribe_page: BTreeMap<String, Texts>,
    /// Whether the project has its own default texts for the unsubscribe page, instead of the built-in English.
    has_own_page: bool,
    digests: ProjectDigests,
}

/// A hash of each deployed family and template, by its name. `sealpost check` compares them with the project's folder.
#[derive(Default, Deserialize, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub(crate) struct ProjectDigests {
    families: Texts,
    templates: Texts,
}

#[derive(Deserialize)]
struct Template {
    name: String,
    version: String,
    /// The files of [`PARTS`] in each language.
    languages: BTreeMap<String, [Option<String>; 3]>,
    /// The keys of `languages` that name the language in which the untranslated files are written.
    #[serde(rename = "own_languages")]
    default_language_keys: Vec<String>,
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
    /// The source texts, which the engines share.
    files: Arc<Texts>,
    /// The engines of [`PARTS`] for each table of `compiled.translations`. They load that table's files.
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
            files,
            engines,
            intl,
        }
    }

    pub(crate) const fn digests(&self) -> &ProjectDigests {
        &self.compiled.digests
    }

    /// Whether some template has this whole word in its source.
    pub(crate) fn mention(&self, word: &str) -> bool {
        let is_of_word = |character: char| character.is_alphanumeric() || character == '_';
        self.files.values().any(|source| {
            let mut neighbours = source.split(word).zip(source.split(word).skip(1));
            neighbours.any(|(before, after)| !before.ends_with(is_of_word) && !after.starts_with(is_of_word))
        })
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
        // `key` selects the template's files, and `lang` is the language tag that the mail declares.
        let Translation { key, lang } = template.choose_translation(context.locale, family_locale);
        // The table translates the files that those include, such as a layout. A template whose untranslated files are
        // already in this language has a separate table, which prefers them to a related language's translation.
        let is_default_language = template.default_language_keys.contains(&key);
        let table = table_name(&key, is_default_language);
        let [subject_file, html_file, text_file] = template.languages.get(&key).ok_or(RenderError::TemplateFailed)?;
        let [subject_engine, html_engine, text_engine] = self.engines.get(&table).ok_or(RenderError::TemplateFailed)?;
        let defaults = self.default_variables(template, context, &lang);
        let mut renderer = PartRenderer {
            data,
            defaults: &defaults,
            variables: merge_variables(&defaults, data, None),
            bytes_left: CONTENT_BYTES_MAX,
        };

        let subject = renderer.render(Part::Subject, subject_engine, subject_file)?;
        let (is_subject_cut, subject) = (is_subject_too_long(&subject), subject_line(&subject));
        check_subject(&subject)?;
        if context.parts == Parts::Subject {
            return Ok(Rendered {
                subject,
                is_subject_cut,
                lang,
                ..Rendered::default()
            });
        }
        let mut html = renderer.render(Part::Html, html_engine, html_file)?;
        let mut text = renderer.render(Part::Text, text_engine, text_file)?;
        // Set `lang` and `dir` on `<html>` only if a translation or the family establishes the language.
        if !html.is_empty() && (key != DEFAULT_FILES || family_locale.is_some()) {
            html = with_language(html, &lang, locale::direction(&lang));
        }
        let skips_text = context.parts == Parts::Fallible && html.len() <= SMALL_HTML_BYTES_MAX;
        if text_file.is_none() && !skips_text {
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
            is_subject_cut,
            html,
            text,
            lang,
        })
    }

    /// The variables that a template has besides the mail's data, including the filters' options.
    fn default_variables(&self, template: &Template, context: &Context<'_>, lang: &str) -> Variables {
        let family = context.family;
        let mut texts = vec![
            ("company", context.company),
            ("unsubscribe_url", context.unsubscribe_url),
        ];
        // If neither the mail, its family nor a translation names a language, `lang` is only a default.
        // It is then hidden from a template that checks `lang is defined`, so that the template's own fallback applies.
        let has_locale = context.locale.or_else(|| family?.locale).is_some();
        let is_language_known = has_locale || template.is_translated();
        let uses_own_fallback = !is_language_known && template.tests_language;
        if !uses_own_fallback {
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
        let zone = context.time_zone.or_else(|| family?.time_zone);
        let filter_context = FilterContext {
            lang: lang.to_owned(),
            time_zone: zone.map(str::to_owned),
            link_schemes: family.map_or(&[], |family| family.link_schemes),
            intl: self.intl,
        };
        variables.insert(FILTER_CONTEXT.to_owned(), Value::from_object(filter_context));
        variables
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
                locale: Some(language.as_str()).filter(|language| *language != DEFAULT_FILES),
                // The output is discarded, so any company name will do.
                ..Context::of_family(None, "a")
            };
            core::hint::black_box(self.fill(&template.name, &template.placeholder, &context).is_ok());
        }
        renderings.len()
    }
}

/// Renders the parts of one mail, which share its variables and its size limit.
struct PartRenderer<'a> {
    data: &'a Json,
    defaults: &'a Variables,
    /// `defaults` and `data` together.
    variables: Value,
    bytes_left: usize,
}

impl PartRenderer<'_> {
    /// A part without a file is empty.
    fn render(
        &mut self,
        part: Part,
        engine: &Environment<'static>,
        file: &Option<String>,
    ) -> Result<String, InvalidData> {
        let Some(file) = file else { return Ok(String::new()) };
        let render_traced = || {
            let tracer = Tracer::default();
            let engine = tracer.with_traced_checks(engine);
            let variables = tracer.traced(merge_variables(self.defaults, self.data, Some(&tracer)), &[]);
            let error = engine::render(&engine, part, file, variables, self.bytes_left).err();
            (tracer.take(), error)
        };
        if let Some(Json::Array(unreadable)) = self.data.get(Body::UNREADABLE)
            && let Some(path) = render_traced().0.first_read_of(unreadable)
        {
            return Err(InvalidData {
                path,
                ..RenderError::DataInvalid.into()
            });
        }
        let text = engine::render(engine, part, file, self.variables.clone(), self.bytes_left).map_err(|error| {
            // Render again with tracing, to find the value at fault.
            let (trace, traced_error) = render_traced();
            blame(&trace, &error, traced_error.as_ref())
        })?;
        self.bytes_left = self.bytes_left.saturating_sub(text.len());
        Ok(text)
    }
}

/// The mail's data overrides the default variables, but never the filters' options.
fn merge_variables(defaults: &Variables, data: &Json, tracer: Option<&Tracer>) -> Value {
    let mut variables = defaults.clone();
    for (name, json) in data.as_object().into_iter().flatten() {
        if name != FILTER_CONTEXT {
            variables.insert(name.clone(), value_of(json, tracer, core::slice::from_ref(name)));
        }
    }
    Value::from_object(variables)
}

#[cfg(test)]
mod tests;
