//! Finds templates and renders them. Like the families, they are data that a project installs or that are built in.
//!
//! The HTML part is escaped and a missing value is not printed, so a letter never goes out with a gap or with injected markup.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use minijinja::{Environment, Value};
use sealpost_languages::{IsOwn, is_same_language, keys};
use serde::Deserialize;
use serde_json::Value as Json;

use crate::mail::message::locale;
use crate::mail::sorting::{Gather, StableSort};
use crate::ports::intl::Intl;
use crate::render::blame::blame;
use crate::render::data::{Trail, value_of};
use crate::render::engine::{self, Part, SETTING, Setting};
pub use crate::render::error::{CONTENT_BYTES_MAX, InvalidData, RenderError, SUBJECT_BYTES_MAX, check_subject};
use crate::render::{Context, Parts};
use crate::render::{marks, plain_text};

/// The language of a family that names none.
const DEFAULT_LOCALE: &str = "en";

/// The most renderings of the warm-up. It is a count, because the clock stands still while a Worker starts.
const WARM_UP_RENDERINGS_MAX: usize = 30;

const PARTS: [Part; 3] = [Part::Subject, Part::Html, Part::Text];

/// A letter, ready to go into a request.
#[derive(Clone, PartialEq, Eq)]
pub struct Rendered {
    /// One line.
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

/// What the build made of `templates/`. Languages are in lower case, and the empty one stands for files without a language.
#[derive(Default, Deserialize)]
struct Compiled {
    files: Texts,
    /// For each language, the files that take the place of others; under `nb own`, those for templates whose own language is `nb`.
    translations: BTreeMap<String, Texts>,
    templates: Vec<Template>,
    unsubscribe_page: BTreeMap<String, Texts>,
    /// Whether the page's texts without a language are the project's, and not the built-in English.
    #[serde(default)]
    has_own_page: bool,
}

#[derive(Deserialize)]
struct Template {
    name: String,
    version: String,
    /// The files of [`PARTS`] in each language.
    languages: BTreeMap<String, [Option<String>; 3]>,
    /// Those of the languages that its files without a language are in.
    #[serde(default)]
    own_languages: Vec<String>,
    /// The secrets that it prints; `None` where that may be any.
    secrets: Option<Vec<String>>,
    /// Whether it expects that `lang`, `dir` or `locale` can be missing.
    tests_language: bool,
    /// Data that fill it, as a rule.
    placeholder: Json,
}

/// A project's templates.
pub struct Templates {
    compiled: Compiled,
    /// The engines of [`PARTS`] for each language.
    engines: BTreeMap<String, [Environment<'static>; 3]>,
    intl: Option<&'static dyn Intl>,
}

impl Templates {
    /// Reads compiled templates. Without `intl`, one that formats a number or a time fails.
    ///
    /// # Errors
    /// What is wrong with the text.
    pub fn parse(text: &str, intl: Option<&'static dyn Intl>) -> Result<Self, String> {
        let compiled = serde_json::from_str(text).map_err(|error| error.to_string())?;
        Ok(Self::of(compiled, intl))
    }

    fn of(mut compiled: Compiled, intl: Option<&'static dyn Intl>) -> Self {
        let (files, language) = (Arc::new(core::mem::take(&mut compiled.files)), engine::language());
        let engines = compiled.translations.iter().map(|(name, translations)| {
            (
                name.clone(),
                PARTS.map(|part| engine::for_part(&language, part, &files, translations)),
            )
        });
        Self {
            engines: engines.gather(),
            compiled,
            intl,
        }
    }

    fn find(&self, name: &str) -> Option<&Template> {
        self.compiled.templates.iter().find(|template| template.name == name)
    }

    /// Renders a template with its data, a JSON object.
    ///
    /// # Errors
    /// [`InvalidData`] says who has to act, the template's author or whoever brought the data, and names the value.
    pub fn fill(&self, name: &str, data: &Json, context: &Context<'_>) -> Result<Rendered, InvalidData> {
        let template = self.find(name).ok_or(RenderError::TemplateMissing)?;
        let own_locale = context.family.and_then(|family| family.locale);
        let (key, lang) = template.language(context.locale, own_locale);
        let own = if template.own_languages.contains(&key) {
            " own"
        } else {
            ""
        };
        let files = template
            .languages
            .get(&key)
            .zip(self.engines.get(&format!("{key}{own}")));
        let (files, engines) = files.ok_or(RenderError::TemplateFailed)?;
        let dir = locale::direction(&lang);
        let is_translated = template.languages.keys().any(|key| !key.is_empty());
        let has_language = is_translated || context.locale.or(own_locale).is_some() || !template.tests_language;
        let language = [
            ("lang", lang.as_str()),
            ("dir", dir),
            ("locale", context.locale.unwrap_or(&lang)),
        ];
        let defaults = [
            ("company", context.company),
            ("unsubscribe_url", context.unsubscribe_url),
        ];
        let defaults = defaults
            .into_iter()
            .chain(language.map(|(name, text)| (name, has_language.then_some(text))));
        let defaults = defaults.filter_map(|(name, text)| Some((name.to_owned(), Value::from(text?))));
        let mut root: BTreeMap<_, _> = defaults.gather();
        let zone = context.time_zone.or(context.family.map(|family| family.time_zone));
        let setting = Value::from_object(Setting {
            lang: lang.clone(),
            time_zone: zone.unwrap_or("UTC").to_owned(),
            link_schemes: context.family.map_or(&[], |family| family.link_schemes),
            intl: self.intl,
        });
        root.insert(SETTING.to_owned(), setting);
        let with_data = |trail: Option<&Trail>| {
            let members = data
                .as_object()
                .into_iter()
                .flatten()
                .filter(|(name, _)| *name != SETTING);
            let members =
                members.map(|(name, json)| (name.clone(), value_of(json, trail, core::slice::from_ref(name))));
            Value::from_object(root.clone().into_iter().chain(members).gather::<BTreeMap<_, _>>())
        };
        let (values, mut capacity) = (with_data(None), CONTENT_BYTES_MAX);
        let mut parts = [String::new(), String::new(), String::new()];
        for (((part, engine), file), text) in PARTS.into_iter().zip(engines).zip(files).zip(&mut parts) {
            let Some(file) = file else { continue };
            *text = engine::render(engine, part, file, values.clone(), capacity).map_err(|error| {
                let trail = Trail::default();
                let (engine, data) = (trail.alarm_checks(engine), trail.watch(with_data(Some(&trail)), &[]));
                let again = engine::render(&engine, part, file, data, capacity);
                blame(&trail.take(), &error, again.err().as_ref())
            })?;
            capacity = capacity.saturating_sub(text.len());
            if part == Part::Subject {
                check_subject(text)?;
                if context.parts == Parts::Subject {
                    return Ok(Rendered {
                        subject: core::mem::take(text),
                        html: String::new(),
                        text: String::new(),
                        lang,
                    });
                }
            }
        }
        let [subject, mut html, mut text] = parts;
        if !html.is_empty() && (!key.is_empty() || own_locale.is_some()) {
            html = marks::with_language(html, &lang, dir);
        }
        if let [_, _, None] = files {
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

    pub(super) fn unsubscribe_page(&self, wanted: &[String], own: Option<&str>) -> (Option<&Texts>, String) {
        let (pages, own) = (&self.compiled.unsubscribe_page, own.unwrap_or(DEFAULT_LOCALE));
        let found = wanted.iter().map(String::as_str).chain([own]).find_map(|tag| {
            let is_own = is_same_language(tag, own);
            translation(tag, IsOwn(is_own && self.compiled.has_own_page), |key| {
                pages.contains_key(key)
            })
            .or_else(|| is_own.then(|| (String::new(), tag.to_owned())))
        });
        let (key, lang) = found.unwrap_or_default();
        (pages.get(&key), lang)
    }

    /// Renders templates, which parses their files and loads the platform's formats. That would otherwise cost a first mail its
    /// time. Each template comes in one language before any comes in a second, and the `urgent` ones lead. Returns how many it rendered.
    pub fn warm_up(&self, urgent: &[&str]) -> usize {
        let mut wanted = Vec::new();
        for template in &self.compiled.templates {
            let languages = template.languages.keys().enumerate();
            wanted.extend(languages.map(|(place, language)| (place, template, language)));
        }
        wanted.order_by_key(|(place, template, _)| (*place, !urgent.contains(&template.name.as_str())));
        wanted.truncate(WARM_UP_RENDERINGS_MAX);
        for (_, template, language) in &wanted {
            let context = Context {
                locale: Some(language.as_str()).filter(|language| !language.is_empty()),
                ..Context::of_family(None, "a")
            };
            core::hint::black_box(self.fill(&template.name, &template.placeholder, &context).is_ok());
        }
        wanted.len()
    }
}

impl Template {
    /// Chooses the texts for a reader. Returns their key, and the language that the mail is then in.
    fn language(&self, wanted: Option<&str>, own: Option<&str>) -> (String, String) {
        let has = |key: &String| self.languages.contains_key(key);
        let default = own.unwrap_or(DEFAULT_LOCALE);
        let is_own = wanted.is_some_and(|wanted| is_same_language(wanted, default));
        if let Some(found) = wanted.and_then(|wanted| translation(wanted, IsOwn(is_own && has(&String::new())), has)) {
            return found;
        }
        // Where nothing says what language the texts are in, the app knows best.
        let is_unknown = own.is_none() && self.languages.keys().all(String::is_empty);
        let lang = wanted.filter(|_| is_unknown || is_own).unwrap_or(default);
        (
            keys(default, IsOwn(true)).into_iter().find(has).unwrap_or_default(),
            lang.to_owned(),
        )
    }
}

/// The key of the best translation for a reader, and the language of its texts: the reader's own, unless they are a neighbour's.
fn translation(wanted: &str, is_own: IsOwn, has: impl Fn(&String) -> bool) -> Option<(String, String)> {
    let key = keys(wanted, is_own)
        .into_iter()
        .take_while(|key| !key.is_empty())
        .find(has)?;
    let is_wider = wanted.to_ascii_lowercase().starts_with(&format!("{key}-"));
    let neighbour = locale::parse(&key).filter(|_| !is_wider && !is_same_language(wanted, &key));
    Some((key, neighbour.unwrap_or_else(|| wanted.to_owned())))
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
/// What is wrong with the text, or that templates are installed already.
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

/// Whether any branch of any part of a template prints this secret. True for a template that this version lacks, because only a
/// version that has it can tell.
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
pub fn unsubscribe_page(wanted: &[String], own: Option<&str>) -> (Option<&'static Texts>, String) {
    templates().unsubscribe_page(wanted, own)
}

#[cfg(test)]
mod tests;
