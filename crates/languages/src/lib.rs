//! Chooses which translation to use for a recipient's language. This is a separate crate because the Worker and the
//! template compiler must make the same choice.
//!
//! Translations are stored under keys. A key is a language tag in lower case (`de-at` for `body.de-AT.html`), or the
//! empty string for the default files, which have no language in their name (`body.html`).

use std::collections::BTreeMap;

/// The key of the files that have no language in their name.
pub const DEFAULT_FILES: &str = "";

/// Pairs of codes that mean the same language.
const EQUIVALENT_CODES: [[&str; 2]; 5] = [["he", "iw"], ["id", "in"], ["yi", "ji"], ["fil", "tl"], ["nb", "no"]];

/// For a language without a translation, the related translations that its readers understand. The first matching row
/// applies.
const RELATED_LANGUAGES: [(&str, &[&str]); 5] = [
    ("zh-mo", &["zh-hk", "zh-hant-hk", "zh-tw", "zh-hant-tw"]),
    (
        "zh-hant",
        &["zh-tw", "zh-hant-tw", "zh-hk", "zh-hant-hk", "zh-mo", "zh-hant-mo"],
    ),
    ("zh-hans", &["zh-cn", "zh-hans-cn", "zh-sg", "zh-hans-sg"]),
    ("nn", &["nb", "no", "nb-no", "no-no"]),
    ("nb", &["nn", "nn-no"]),
];

/// Whether the default files are written in the recipient's language. If so, they are preferred to related languages.
#[derive(Clone, Copy, Debug)]
pub struct IsDefaultLanguage(pub bool);

/// Returns the keys of the translations to look for, best match first.
///
/// For example, Nynorsk (`nn`) prefers `nn`, then the related `nb` and `no`, then the default files. Among the keys
/// that `exist`, those of the language in another region come before the default files too. The list may have
/// duplicates, and always contains [`DEFAULT_FILES`]. Keys after it matter only if there are no default files.
pub fn keys(
    tag: &str,
    IsDefaultLanguage(is_default_language): IsDefaultLanguage,
    exist: &mut dyn Iterator<Item = String>,
) -> Vec<String> {
    let mut keys = keys_of_language(tag);
    let row = RELATED_LANGUAGES
        .iter()
        .find(|(language, _)| keys.iter().any(|key| key == language));
    let related = row.into_iter().flat_map(|(_, related)| *related);
    // Default files in the recipient's own language rank above related languages.
    if is_default_language {
        keys.push(DEFAULT_FILES.to_owned());
    }
    let (same, related): (Vec<&str>, Vec<&str>) = related.copied().partition(|key| is_same_language(key, tag));
    keys.extend(same.into_iter().map(str::to_owned));
    // The region that is named like the language comes first, as `de-de` does before `de-at`.
    let other_regions = exist.filter(|key| is_same_language(key, tag) && script_of(key) == script_of(tag));
    let is_home = |key: &String| key.split_once('-').is_some_and(|(language, region)| language == region);
    let (home, others): (Vec<_>, Vec<_>) = other_regions.partition(is_home);
    keys.extend(home.into_iter().chain(others));
    keys.extend(related.into_iter().map(str::to_owned));
    // The bare language is a last resort, even in the wrong script: a reader of traditional Chinese gets `zh` before
    // default files in another language.
    keys.extend(tag.split('-').next().map(str::to_ascii_lowercase));
    keys.push(DEFAULT_FILES.to_owned());
    keys
}

/// Returns the key of the files that serve a template's default language, among those of its `languages`.
pub fn default_key<Files>(default_language: &str, languages: &BTreeMap<String, Files>) -> Option<String> {
    keys(
        default_language,
        IsDefaultLanguage(true),
        &mut languages.keys().cloned(),
    )
    .into_iter()
    .find(|key| languages.contains_key(key))
}

/// Names the compiled table that maps files to their translations, such as `layout.html` to `layout.de.html`.
///
/// The name ends in " own" for templates whose default files are in this language, because they choose differently.
/// Suppose that Bokmål (`nb`) has no layout, but the related Nynorsk does. An English template then uses
/// `layout.nn.html` (table `nb`), whereas a Bokmål template keeps `layout.html` (table `nb own`).
pub fn table_name(key: &str, is_default_language: bool) -> String {
    format!("{key}{}", if is_default_language { " own" } else { "" })
}

/// Whether two tags name the same language, in whatever region. Simplified and traditional Chinese count as two.
pub fn is_same_language(one: &str, other: &str) -> bool {
    let others = keys_of_language(other);
    keys_of_language(one).iter().any(|key| others.contains(key))
}

/// The keys of the tag's own language, from narrow to wide. `de-AT` gives `de-at` and `de`.
///
/// If the language has several scripts (writing systems), each key is tried with the recipient's script and then
/// without it, unless that would imply another script. `zh-TW` is traditional Chinese (`hant`), so it gives
/// `zh-hant-tw`, `zh-tw` and `zh-hant`, but not `zh`, which stands for simplified Chinese.
fn keys_of_language(tag: &str) -> Vec<String> {
    let tag = tag.to_ascii_lowercase();
    let mut subtags = tag.split('-').peekable();
    let language = subtags.next().unwrap_or_default();
    let written_script = subtags.next_if(|subtag| is_script(subtag));
    let region_and_variants = Vec::from_iter(subtags);
    let script = written_script.or(likely_script(language, &region_and_variants));

    let mut keys = Vec::new();
    for code in equivalent_codes(language) {
        for ending in prefixes_from_longest(&region_and_variants) {
            if let Some(script) = script {
                keys.push([&[code, script], ending].concat().join("-"));
            }
            if implied_script(code, ending).is_none_or(|implied| script == Some(implied)) {
                keys.push([&[code], ending].concat().join("-"));
            }
        }
    }
    keys
}

/// The script that a tag names, or else the usual one of a language that has several.
fn script_of(tag: &str) -> Option<String> {
    let tag = tag.to_ascii_lowercase();
    let subtags = Vec::from_iter(tag.split('-'));
    let (language, rest) = subtags.split_first()?;
    let written = rest.first().copied().filter(|subtag| is_script(subtag));
    // A language with one script may name it, as `de-Latn` does.
    let likely = likely_script(language, rest);
    written
        .filter(|script| likely.is_some() || *script != "latn")
        .or(likely)
        .map(str::to_owned)
}

/// Whether a subtag names a writing system, as `hant` (traditional Chinese) and `latn` do.
fn is_script(subtag: &str) -> bool {
    subtag.len() == 4 && subtag.starts_with(char::is_alphabetic)
}

/// Returns a language's code, followed by its other code if it has two.
fn equivalent_codes(code: &str) -> Vec<&str> {
    match EQUIVALENT_CODES.into_iter().find(|pair| pair.contains(&code)) {
        Some([one, other]) => vec![code, if code == one { other } else { one }],
        None => vec![code],
    }
}

/// For `[a, b]`, yields `[a, b]`, `[a]` and `[]`.
fn prefixes_from_longest<T>(items: &[T]) -> impl Iterator<Item = &[T]> {
    (0..=items.len()).rev().filter_map(|count| items.get(..count))
}

/// Returns the script of a translation whose key names none, such as `hant` for `zh-tw`. `None` means that the
/// translation serves readers of every script.
fn implied_script(language: &str, region_and_variants: &[&str]) -> Option<&'static str> {
    match region_and_variants {
        // Of the bare languages, only `zh` implies a script: simplified Chinese.
        [] if language != "zh" => None,
        _ => likely_script(language, region_and_variants),
    }
}

/// For a language that is written in two scripts, returns the usual one in the region, from CLDR's likely subtags.
fn likely_script(language: &str, region_and_variants: &[&str]) -> Option<&'static str> {
    let region = region_and_variants.first().copied();
    let is_in = |regions: &str| regions.split(' ').any(|listed| Some(listed) == region);
    Some(match language {
        "zh" if is_in("au bn gb gf hk id mo pa pf ph sr th tw us vn") => "hant",
        "zh" => "hans",
        "sr" if is_in("me ro tr") => "latn",
        "sr" => "cyrl",
        "az" if is_in("iq ir") => "arab",
        "uz" if is_in("af") => "arab",
        "az" | "uz" => "latn",
        "pa" if is_in("pk") => "arab",
        "pa" => "guru",
        "sd" if is_in("in") => "deva",
        "sd" => "arab",
        _ => return None,
    })
}
