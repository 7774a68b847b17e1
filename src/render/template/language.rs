//! Chooses the translation of a mail or of the unsubscribe page for a reader.
//!
//! A template's files are stored under a *key* for each language. The *default files*, under `DEFAULT_FILES`, are the
//! untranslated ones. They are written in the *default language*: the one that the mail's family names, or else
//! English. Take an English template with a German translation:
//!
//! | Reader  | Key of the files | Language of the mail |
//! |---------|------------------|----------------------|
//! | `de-AT` | `de`             | `de-AT`              |
//! | `en-GB` | `DEFAULT_FILES`  | `en-GB`              |
//! | `fr`    | `DEFAULT_FILES`  | `en`                 |

use std::collections::BTreeMap;

use sealpost_languages::{DEFAULT_FILES, IsDefaultLanguage, default_key, is_same_language, keys};

use super::{Template, Templates, Texts};
use crate::mail::message::locale;

/// The language of a family that names none.
const DEFAULT_LOCALE: &str = "en";

pub(super) struct Translation {
    /// Selects the files: a language tag in lower case, or `DEFAULT_FILES`.
    pub(super) key: String,
    /// The language of the result, which decides the formats of numbers and times.
    pub(super) lang: String,
}

impl Template {
    /// Chooses the files and the language for a reader who wants the language `wanted`. The first matching case wins:
    ///
    /// 1. A translation fits `wanted`, and is used.
    /// 2. `wanted` is a form of the default language, as `en-GB` is of `en`. The reader gets the default language's
    ///    text, with the formats of `wanted`.
    /// 3. The family names no language and the template has no translation, so English is only a guess. The text is
    ///    taken to be in `wanted`.
    /// 4. Otherwise, or without `wanted`, both text and formats are those of the default language.
    pub(super) fn choose_translation(&self, wanted: Option<&str>, family_language: Option<&str>) -> Translation {
        let default_language = family_language.unwrap_or(DEFAULT_LOCALE);
        let mut lang = default_language;
        if let Some(wanted) = wanted {
            let wants_default_language = is_same_language(wanted, default_language);
            let default_files_suit = wants_default_language && self.languages.contains_key(DEFAULT_FILES);
            if let Some(translation) = best_translation(wanted, default_files_suit, &self.languages) {
                return translation;
            }
            let is_language_unknown = family_language.is_none() && !self.is_translated();
            if wants_default_language || is_language_unknown {
                lang = wanted;
            }
        }
        Translation {
            // The default language may have files under its own key, such as `en`, instead of untranslated ones.
            key: default_key(default_language, &self.languages).unwrap_or_default(),
            lang: lang.to_owned(),
        }
    }

    pub(super) fn is_translated(&self) -> bool {
        self.languages.keys().any(|key| key != DEFAULT_FILES)
    }
}

impl Templates {
    /// Returns the page's texts and language. It takes the first of `wanted` that has a translation or is the default
    /// language. If there is none, it takes the default language.
    pub fn unsubscribe_page(&self, wanted: &[String], family_language: Option<&str>) -> (Option<&Texts>, String) {
        let pages = &self.compiled.unsubscribe_page;
        let default_language = family_language.unwrap_or(DEFAULT_LOCALE);
        for tag in wanted.iter().map(String::as_str).chain([default_language]) {
            let wants_default_language = is_same_language(tag, default_language);
            // Unless the project has written its own page, the default texts are the built-in English ones, whatever
            // the default language is.
            let default_files_suit = if self.compiled.has_own_page {
                wants_default_language
            } else {
                is_same_language(tag, DEFAULT_LOCALE)
            };
            if let Some(Translation { key, lang }) = best_translation(tag, default_files_suit, pages) {
                return (pages.get(&key), lang);
            }
            if wants_default_language {
                return (pages.get(DEFAULT_FILES), tag.to_owned());
            }
        }
        // The loop always returns, at the latest for its last tag, which is the default language.
        (pages.get(DEFAULT_FILES), String::new())
    }
}

/// Returns the nearest translation, or `None` if the default files are the best match.
///
/// A related language can stand in for a missing one, such as Norwegian Bokmål (`nb`) for Nynorsk (`nn`). That would be
/// wrong if the default files are in Nynorsk themselves. `default_files_suit` says that they exist and are in the
/// wanted language, which ranks them above related languages.
fn best_translation<Files>(
    wanted: &str,
    default_files_suit: bool,
    languages: &BTreeMap<String, Files>,
) -> Option<Translation> {
    let best_first = keys(
        wanted,
        IsDefaultLanguage(default_files_suit),
        &mut languages.keys().cloned(),
    );
    let mut translations = best_first.into_iter().take_while(|key| key != DEFAULT_FILES);
    let key = translations.find(|key| languages.contains_key(key))?;
    // With `de` for `de-AT`, the language stays `de-AT`. It changes only for a related one, such as `nb` for `nn`.
    let is_less_specific = wanted.to_ascii_lowercase().starts_with(&format!("{key}-"));
    let lang = match locale::parse(&key) {
        Some(related) if !is_less_specific && !is_same_language(wanted, &key) => related,
        _ => wanted.to_owned(),
    };
    Some(Translation { key, lang })
}

/// Sets `lang` and `dir` on the `<html>` element, replacing the values that an HTML builder wrote.
pub(super) fn with_language(html: String, lang: &str, dir: &str) -> String {
    let tag = html
        .split_once("<html")
        .and_then(|(before, rest)| Some((before, rest.split_once('>')?)));
    let Some((before, (attributes, after))) = tag else {
        return html;
    };
    let is_kept = |attribute: &&str| !["lang=", "dir="].iter().any(|name| attribute.starts_with(name));
    let kept: String = attributes
        .split_whitespace()
        .filter(is_kept)
        .flat_map(|one| [" ", one])
        .collect();
    format!("{before}<html lang=\"{lang}\" dir=\"{dir}\"{kept}>{after}")
}
