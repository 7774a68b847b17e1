//! Compiles a project's templates and its `families.toml`, which defines the kinds of mail (families), for the Node.js
//! tools. Each template's sample data is then rendered with the Worker's own engine, which produces the previews and
//! finds errors before a deployment.

use js_sys::{Function, Uint8Array};
use serde_json::{Value as Json, json};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast as _, JsValue};

use sealpost::intl::{RuntimeIntl, substitute};
use sealpost::mail::family::{self, Family};
use sealpost::mail::message::locale;
use sealpost::ports::intl::{Formatter, Intl as _};
use sealpost::render::template::{InvalidData, Templates};
use sealpost::render::{Context, RenderError, callables};
use sealpost_templates::{Callable, Folder, Samples, compile};

/// The `company` shown in previews. A real mail gets this value from the settings.
const COMPANY: &str = "Your Company";

/// Compiles a project's `families.toml` and `templates/`.
///
/// `read(path)` returns the bytes of a file in the project, or an error message. `files` lists the paths below
/// `templates/`. The result is JSON with `families` and `templates` (loaded by the Worker), `types` (the members of the
/// TypeScript interface `Families`), `previews` and `warnings`.
///
/// # Errors
/// One text that lists every error with its file, its line and how to fix it.
#[wasm_bindgen(js_name = compileProject)]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
pub fn compile_project(read: &Function, files: Vec<String>) -> Result<String, JsValue> {
    let bytes = |path: &str| {
        let response = read.call1(&JsValue::NULL, &path.into()).unwrap_or_default();
        let bytes = response.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
        bytes.ok_or_else(|| response.as_string().unwrap_or_default())
    };
    let folder = Folder {
        read: &bytes,
        templates: &files,
    };
    // The callback lets the compiler reject filters and functions that the Worker's engine lacks.
    let mut compiled = compile(&folder, &|callable, name| match callable {
        Callable::Filter => callables::has_filter(name),
        Callable::Test => callables::has_test(name),
        Callable::Function => callables::has_function(name),
        Callable::Method => callables::has_method(name),
    })?;
    // Warn about missing plural forms, and about languages that the Worker formats by the rules of another language,
    // which `substitute` names.
    compiled.warn_of_languages(&substitute, &plural_forms);
    let templates = Templates::parse(&compiled.templates, Some(&RuntimeIntl))?;
    let (mut previews, mut mistakes) = (Vec::new(), Vec::new());
    for family in family::parse(&compiled.families)? {
        let Some(samples) = family.template.and_then(|name| compiled.samples.get(name)) else {
            continue;
        };
        for (preview, mistake) in previews_of(&family, samples, &templates, &bytes) {
            previews.push(preview);
            mistakes.extend(mistake.filter(|mistake| !mistakes.contains(mistake)));
        }
    }
    if !mistakes.is_empty() {
        return Err(mistakes.join("\n").into());
    }
    let part = |text: &str| serde_json::from_str::<Json>(text).unwrap_or_default();
    Ok(json!({
        "families": part(&compiled.families),
        "templates": part(&compiled.templates),
        "types": compiled.types,
        "previews": previews,
        "warnings": compiled.warnings,
    })
    .to_string())
}

/// The counts from 0 to this number cover every plural form, except the forms for fractions and whole millions, for
/// which `other` is good enough.
const COUNT_MAX: u8 = 111;

/// The plural forms that a language needs.
fn plural_forms(language: &str) -> Vec<String> {
    let form = |count| RuntimeIntl.format(Formatter::Plural, language, &json!({}), &json!(count));
    let used = Vec::from_iter((0..=COUNT_MAX).filter_map(form));
    let all = ["zero", "one", "two", "few", "many", "other"].map(str::to_owned);
    all.into_iter()
        .filter(|form| form == "other" || used.contains(form))
        .collect()
}

/// Renders each sample in each language. Each preview is paired with an error message if it should fail the build.
fn previews_of(
    family: &Family,
    samples: &Samples,
    templates: &Templates,
    read: &dyn Fn(&str) -> Result<Vec<u8>, String>,
) -> Vec<(Json, Option<String>)> {
    let template = family.template.unwrap_or_default();
    let default_language = family.locale.unwrap_or("en").to_owned();
    let translations = samples.languages.iter().filter_map(|language| locale::parse(language));
    let languages: Vec<String> = [default_language.clone()]
        .into_iter()
        .chain(translations.filter(|other| *other != default_language))
        .collect();
    let preview = |sample: &Json, lang: &str| {
        let mut data = sample.get("data").cloned().unwrap_or_default();
        // A template reads the sample's one-time code or link as the variable `secret`.
        if let Some((members, secret)) = data.as_object_mut().zip(sample.get("secret")) {
            members.insert("secret".to_owned(), secret.clone());
        }
        let context = Context {
            locale: Some(lang),
            time_zone: sample.get("timeZone").and_then(Json::as_str),
            ..Context::of_family(Some(family), COMPANY)
        };
        let result = templates.fill(template, &data, &context);
        let mail = result.as_ref().ok();
        let error = result
            .as_ref()
            .err()
            .map(|invalid| describe(invalid, template, samples.file.as_deref(), read));
        let mut preview = json!({
            "family": family.name,
            "template": template,
            "sample": sample.get("name").and_then(Json::as_str).unwrap_or_default(),
            "isPlaceholder": samples.file.is_none(),
            "lang": lang,
            "dir": locale::direction(lang),
            "subject": mail.map_or("", |mail| &mail.subject),
            "html": mail.map_or("", |mail| &mail.html),
            "text": mail.map_or("", |mail| &mail.text),
        });
        if let Some(members) = preview.as_object_mut() {
            members.extend(error.iter().map(|error| ("error".to_owned(), json!(error))));
        }
        // Generated placeholder data may not suit the template, so it fails the build only if the template itself is
        // broken.
        let is_template_broken = result.is_err_and(|invalid| invalid.error == RenderError::TemplateFailed);
        (preview, error.filter(|_| samples.file.is_some() || is_template_broken))
    };
    let combinations = samples
        .samples
        .iter()
        .flat_map(|sample| languages.iter().map(move |lang| (sample, lang)));
    combinations.map(|(sample, lang)| preview(sample, lang)).collect()
}

/// Characters of the offending line that are shown.
const LINE_CHARS_MAX: usize = 160;

/// Explains why a sample failed to render. `sample` is the sample's file, or `None` for placeholder data.
fn describe(
    invalid: &InvalidData,
    template: &str,
    sample: Option<&str>,
    read: &dyn Fn(&str) -> Result<Vec<u8>, String>,
) -> String {
    let value = Some(invalid.place.join("."))
        .filter(|place| !place.is_empty())
        .unwrap_or("a value".to_owned());
    let sample_path = format!("templates/{template}/sample.json");
    let explanation = match (invalid.error, sample) {
        (RenderError::TemplateFailed, _) => {
            "a filter, macro or function gets other arguments than it takes. Correct the call.".to_owned()
        }
        (_, None) => format!("placeholder data do not fit {value}. Write a sample into {sample_path}."),
        (RenderError::DataIncomplete, _) => {
            format!("{sample_path} lacks {value}. Add it there, or make it optional with {{% if … %}} or |default(…).")
        }
        (RenderError::SubjectInvalid, _) => {
            format!("with {sample_path}, the subject is empty, too long or not one line.")
        }
        (RenderError::ContentTooLarge, _) => {
            format!("with {sample_path}, the mail is too large or takes too many steps.")
        }
        (_, Some(_)) => {
            format!("{value} of {sample_path} cannot stand here. Correct the sample, or the filter and its arguments.")
        }
    };
    let Some((file, line)) = &invalid.source else {
        return format!("templates/{template}: {explanation}");
    };
    let bytes = read(&format!("templates/{file}")).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let text = text.lines().nth(line.saturating_sub(1)).unwrap_or_default().trim();
    format!(
        "templates/{file}: line {line}: {explanation}\n    {}",
        String::from_iter(text.chars().take(LINE_CHARS_MAX))
    )
}
