//! Compiles a project's templates and its `families.toml`, which defines the families, for the Node.js tools. Each
//! template's sample data is then rendered with the Worker's own engine, which produces the previews and finds errors
//! before a deployment.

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
pub fn compile_project(read: &Function, files: Vec<String>) -> Result<String, JsValue> {
    let read_bytes = |path: &str| {
        let response = read.call1(&JsValue::NULL, &path.into()).unwrap_or_default();
        let bytes = response.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
        bytes.ok_or_else(|| response.as_string().unwrap_or_default())
    };
    let folder = Folder {
        read: &read_bytes,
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
    let (mut previews, mut errors) = (Vec::new(), Vec::new());
    for family in family::parse(&compiled.families)? {
        let Some(samples) = family.template.and_then(|name| compiled.samples.get(name)) else {
            continue;
        };
        for sample in &samples.samples {
            for language in languages(&family, samples) {
                let preview = render_preview(&family, samples, sample, &language, &templates, &folder);
                previews.push(preview.json);
                errors.extend(preview.build_error.filter(|error| !errors.contains(error)));
            }
        }
    }
    if !errors.is_empty() {
        return Err(errors.join("\n").into());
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

/// The family's default language, followed by the other languages of its template.
fn languages(family: &Family, samples: &Samples) -> Vec<String> {
    let default_language = family.locale.unwrap_or("en");
    let translations = samples.languages.iter().filter_map(|language| locale::parse(language));
    let mut languages = vec![default_language.to_owned()];
    languages.extend(translations.filter(|language| language != default_language));
    languages
}

struct Preview {
    json: Json,
    /// Why the sample could not be rendered, if that must fail the build.
    build_error: Option<String>,
}

/// Renders one of a template's `samples` in the language `lang`.
fn render_preview(
    family: &Family,
    samples: &Samples,
    sample: &Json,
    lang: &str,
    templates: &Templates,
    folder: &Folder<'_>,
) -> Preview {
    let template = family.template.unwrap_or_default();
    let is_placeholder = samples.file.is_none();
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
    let mut json = json!({
        "family": family.name,
        "template": template,
        "sample": sample.get("name").and_then(Json::as_str).unwrap_or_default(),
        "isPlaceholder": is_placeholder,
        "lang": lang,
        "dir": locale::direction(lang),
        "subject": mail.map_or("", |mail| &mail.subject),
        "html": mail.map_or("", |mail| &mail.html),
        "text": mail.map_or("", |mail| &mail.text),
    });
    let mut build_error = None;
    if let Err(invalid) = &result
        && let Some(members) = json.as_object_mut()
    {
        let error = describe(invalid, template, is_placeholder, folder);
        members.insert("error".to_owned(), json!(error));
        // Generated placeholder data may not suit the template, so it fails the build only if the template is broken.
        if !is_placeholder || invalid.error == RenderError::TemplateFailed {
            build_error = Some(error);
        }
    }
    Preview { json, build_error }
}

/// Characters of the offending line that are shown.
const LINE_CHARS_MAX: usize = 160;

/// Explains why a sample failed to render.
fn describe(invalid: &InvalidData, template: &str, is_placeholder: bool, folder: &Folder<'_>) -> String {
    let value = Some(invalid.path.join("."))
        .filter(|place| !place.is_empty())
        .unwrap_or("a value".to_owned());
    let sample_path = format!("templates/{template}/sample.json");
    let explanation = match (invalid.error, is_placeholder) {
        (RenderError::TemplateFailed, _) => {
            "a filter, macro or function gets other arguments than it takes. Correct the call.".to_owned()
        }
        (_, true) => format!("placeholder data do not fit {value}. Write a sample into {sample_path}."),
        (RenderError::DataIncomplete, _) => {
            format!("{sample_path} lacks {value}. Add it there, or make it optional with {{% if … %}} or |default(…).")
        }
        (RenderError::SubjectInvalid, _) => {
            format!("with {sample_path}, the subject is empty or too long.")
        }
        (RenderError::ContentTooLarge, _) => {
            format!("with {sample_path}, the email is too large or takes too many steps.")
        }
        (_, false) => {
            let advice = invalid
                .advice
                .as_deref()
                .unwrap_or("Correct the sample, or the filter and its arguments.");
            format!("{value} of {sample_path} cannot stand here. {advice}")
        }
    };
    let Some((file, line)) = &invalid.source else {
        return format!("templates/{template}: {explanation}");
    };
    let bytes = (folder.read)(&format!("templates/{file}")).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let text = text.lines().nth(line.saturating_sub(1)).unwrap_or_default().trim();
    format!(
        "templates/{file}: line {line}: {explanation}\n    {}",
        String::from_iter(text.chars().take(LINE_CHARS_MAX))
    )
}
