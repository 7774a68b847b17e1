//! Chooses which translation to use for a recipient's language. This is a separate crate because the Worker and the
//! template compiler must make the same choice.
//!
//! Translations are stored under keys. A key is a language tag in lower case (`de-at` for `body.de-AT.html`), or the
//! empty string for the default files, which have no language in their name (`body.html`).

/// Pairs of codes that mean the same language.
const EQUIVALENT_CODES: [[&str; 2]; 5] = [["he", "iw"], ["id", "in"], ["yi", "ji"], ["fil", "tl"], ["nb", "no"]];

/// Languages with two scripts, from CLDR's likely subtags: (language, usual script, other script, regions that use the
/// other script).
const SCRIPTS: [(&str, &str, &str, &str); 6] = [
    ("zh", "hans", "hant", "au bn gb gf hk id mo pa pf ph sr th tw us vn"),
    ("sr", "cyrl", "latn", "me ro tr"),
    ("az", "latn", "arab", "iq ir"),
    ("pa", "guru", "arab", "pk"),
    ("sd", "arab", "deva", "in"),
    ("uz", "latn", "arab", "af"),
];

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
/// For example, Nynorsk (`nn`) prefers `nn`, then the related `nb` and `no`, then the default files. The list may have
/// duplicates, and always contains the empty key. Keys after it matter only if there are no default files.
pub fn keys(tag: &str, IsDefaultLanguage(is_default_language): IsDefaultLanguage) -> Vec<String> {
    let mut keys = keys_of_language(tag);
    let row = RELATED_LANGUAGES
        .iter()
        .find(|(language, _)| keys.iter().any(|key| key == language));
    let related = row.into_iter().flat_map(|(_, related)| *related);
    // Default files in the recipient's own language (the empty key) rank above related languages.
    if is_default_language {
        keys.push(String::new());
    }
    keys.extend(related.map(|key| (*key).to_owned()));
    // The bare language is a last resort, even in the wrong script: a reader of traditional Chinese gets `zh` before
    // default files in another language.
    keys.extend(tag.split('-').next().map(str::to_ascii_lowercase));
    keys.push(String::new());
    keys
}

/// Returns the key of the files that serve a template's default language, among the keys for which `has_files` holds.
pub fn default_key(default_language: &str, has_files: impl Fn(&String) -> bool) -> Option<String> {
    keys(default_language, IsDefaultLanguage(true))
        .into_iter()
        .find(has_files)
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

/// The keys of the tag's own language, from narrow to wide: `de-at`, `de`; `zh-hant-tw`, `zh-tw`, `zh-hant`.
fn keys_of_language(tag: &str) -> Vec<String> {
    let tag = tag.to_ascii_lowercase();
    let mut parts = tag.split('-').peekable();
    let language = parts.next().unwrap_or_default();
    // A script is a subtag of four letters, such as `hant`.
    let script = parts.next_if(|part| part.len() == 4 && part.starts_with(char::is_alphabetic));
    let rest = Vec::from_iter(parts);
    let region = rest.first().copied().unwrap_or_default();
    let scripts = SCRIPTS.iter().find(|(name, ..)| *name == language);
    let likely_script = scripts.map(|&(_, usual, other, regions)| {
        let is_other = regions.split(' ').any(|candidate| candidate == region);
        if is_other { other } else { usual }
    });
    let script = script.or(likely_script);
    let codes = match EQUIVALENT_CODES.into_iter().find(|pair| pair.contains(&language)) {
        Some([one, other]) => vec![language, if language == one { other } else { one }],
        None => vec![language],
    };
    let mut keys = Vec::new();
    for code in codes {
        // Drop the subtags after the script one by one from the end. Each step gives a key with and without the script.
        for subtags in (0..=rest.len()).rev().filter_map(|count| rest.get(..count)) {
            let key = |start: &[&str]| [start, subtags].concat().join("-");
            keys.extend(script.map(|script| key(&[code, script])));
            // Add the key without a script only if it suits the reader. With a region (`zh-tw`), it stands for that
            // region's likely script. A bare language suits every script, except `zh`, which means simplified Chinese.
            let is_script_implied = match subtags {
                [] => code != "zh" || script == Some("hans"),
                _ => likely_script.is_none() || script == likely_script,
            };
            if is_script_implied {
                keys.push(key(&[code]));
            }
        }
    }
    keys
}
