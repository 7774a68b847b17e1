//! Tests which translation is chosen for a recipient's language, and the build warnings about incomplete translations.
//!
//! `compile(settings, files)` builds a project with one family, `tea`, whose subject defaults to "Tea".

use serde_json::json;

use super::language::compile;
use crate::mail::family;
use crate::render::Context;
use crate::render::template::Templates;

const UNTRANSLATED: &str = "untranslated";

/// A project whose mail and unsubscribe page consist of the name of their translation, or of [`UNTRANSLATED`].
struct Project {
    default_language: &'static str,
    families_json: String,
    templates: Templates,
}

impl Project {
    fn translated(default_language: &'static str, translations: &[&str]) -> Self {
        // `ask` is one of the unsubscribe page's texts.
        let mut files = vec![
            ("tea/body.txt".to_owned(), UNTRANSLATED.to_owned()),
            ("unsubscribe.toml".to_owned(), format!("ask = '{UNTRANSLATED}'")),
        ];
        for &language in translations {
            files.push((format!("tea/body.{language}.txt"), language.to_owned()));
            files.push((format!("unsubscribe.{language}.toml"), format!("ask = '{language}'")));
        }
        let files = Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
        let compiled = compile(&format!("locale = '{default_language}'"), &files).unwrap();
        Self {
            default_language,
            families_json: compiled.families,
            templates: Templates::parse(&compiled.templates, None).unwrap(),
        }
    }

    #[track_caller]
    fn assert_readers_get(&self, readers: &[&str], translation: &str) -> &Self {
        let families = family::parse(&self.families_json).unwrap();
        for &reader in readers {
            let context = Context {
                locale: Some(reader),
                ..Context::of_family(families.iter().find(|family| family.name == "tea"), "Us")
            };
            let mail = self.templates.fill("tea", &json!({}), &context).unwrap();
            let (page, lang) = self
                .templates
                .unsubscribe_page(&[reader.to_owned()], Some(self.default_language));
            assert_eq!(mail.text, translation, "{reader}");
            assert_eq!((&page.unwrap()["ask"], lang), (&mail.text, mail.lang), "{reader}");
        }
        self
    }
}

#[test]
fn mail_and_unsubscribe_page_take_the_same_nearest_translation() {
    Project::translated("en", &["zh-Hant", "zh-Hans"])
        .assert_readers_get(&["zh-TW", "zh-HK", "zh-MO", "zh-Hant-CN"], "zh-Hant")
        .assert_readers_get(&["zh", "zh-CN", "zh-SG", "zh-Hans-HK"], "zh-Hans");
    Project::translated("en", &["zh-TW", "zh-CN"])
        .assert_readers_get(&["zh-Hant", "zh-Hant-TW", "zh-HK"], "zh-TW")
        .assert_readers_get(&["zh", "zh-Hans", "zh-SG"], "zh-CN");
    Project::translated("en", &["zh-Hant", "zh-HK"])
        .assert_readers_get(&["zh-Hant-HK"], "zh-HK")
        .assert_readers_get(&["zh-TW"], "zh-Hant")
        .assert_readers_get(&["zh-Hans-HK", "zh", "zh-CN"], UNTRANSLATED);
    Project::translated("en", &["zh-TW", "zh-HK"])
        .assert_readers_get(&["zh-MO"], "zh-HK")
        .assert_readers_get(&["zh-Hant"], "zh-TW");
    Project::translated("en", &["zh"])
        .assert_readers_get(&["zh-CN", "zh-Hans-TW", "zh-TW", "zh-Hant", "zh-HK-u-nu-latn"], "zh");
    Project::translated("en", &["zh", "zh-Hans"])
        .assert_readers_get(&["zh-TW", "zh-HK"], "zh")
        .assert_readers_get(&["zh-CN"], "zh-Hans");
    Project::translated("en", &["zh", "zh-HK"])
        .assert_readers_get(&["zh-TW"], "zh-HK")
        .assert_readers_get(&["zh-CN"], "zh");
    Project::translated("en", &["zh-Hans", "zh-CN"]).assert_readers_get(&["zh-TW", "zh-Hant"], UNTRANSLATED);
    Project::translated("zh-TW", &["zh", "zh-HK"])
        .assert_readers_get(&["zh-TW", "zh-Hant", "fr"], UNTRANSLATED)
        .assert_readers_get(&["zh-HK"], "zh-HK")
        .assert_readers_get(&["zh-CN"], "zh");
    Project::translated("en", &["sr-Latn", "sr-Cyrl"])
        .assert_readers_get(&["sr", "sr-RS"], "sr-Cyrl")
        .assert_readers_get(&["sr-ME", "sr-Latn-RS"], "sr-Latn");
    Project::translated("en", &["sr"]).assert_readers_get(&["sr-Cyrl", "sr-Latn"], "sr");
    Project::translated("en", &["no", "iw"])
        .assert_readers_get(&["nb", "nb-NO", "nn"], "no")
        .assert_readers_get(&["he-IL"], "iw");
    Project::translated("en", &["nb", "nn", "he", "id", "fil"])
        .assert_readers_get(&["no"], "nb")
        .assert_readers_get(&["nn-NO"], "nn")
        .assert_readers_get(&["iw"], "he")
        .assert_readers_get(&["in-ID"], "id")
        .assert_readers_get(&["tl"], "fil");
    Project::translated("nb", &["nn"])
        .assert_readers_get(&["nb", "no"], UNTRANSLATED)
        .assert_readers_get(&["nn"], "nn");
    Project::translated("en", &["de", "de-AT", "en-GB"])
        .assert_readers_get(&["de-AT", "de-Latn-AT"], "de-AT")
        .assert_readers_get(&["de-CH-1996"], "de")
        .assert_readers_get(&["en-US", "en"], UNTRANSLATED);
}

#[test]
fn another_region_of_her_language_and_script_comes_before_default_files_in_another() {
    Project::translated("en", &["de_DE", "de-AT", "pt-BR", "sr-Latn-RS", "en-GB"])
        .assert_readers_get(&["de", "de-CH", "de-Latn"], "de_DE")
        .assert_readers_get(&["de-AT"], "de-AT")
        .assert_readers_get(&["pt", "pt-PT"], "pt-BR")
        .assert_readers_get(&["sr-Latn", "sr-ME"], "sr-Latn-RS")
        .assert_readers_get(&["en", "en-US", "sr", "sr-Cyrl-RS", "fr"], UNTRANSLATED);
}

#[test]
fn the_files_of_one_mail_may_spell_their_language_differently() {
    let files = [
        ("tea/subject.zh-TW.txt", "traditional"),
        ("tea/body.txt", "plain"),
        ("tea/body.zh-Hant.txt", "{{ lang }} {% include 'foot.txt' %}"),
        ("tea/body.nb.txt", "{{ lang }}"),
        ("foot.txt", "plain"),
        ("foot.zh-Hans.txt", "simplified"),
    ];
    let templates = Templates::parse(&compile("", &files).unwrap().templates, None).unwrap();
    // `zh-HK`, `zh-TW` and `zh-Hant` all use traditional script, so the simplified footer is not chosen. Nynorsk (`nn`)
    // falls back to Bokmål (`nb`).
    for (reader, expected) in [("zh-HK", ["traditional", "zh-HK plain"]), ("nn", ["Tea", "nb"])] {
        let context = Context {
            locale: Some(reader),
            ..Context::default()
        };
        let mail = templates.fill("tea", &json!({}), &context).unwrap();
        assert_eq!([mail.subject, mail.text], expected);
    }
}

/// Renders the text of the family `tea` for the locale `reader`. `rules` are extra lines for `families.toml`.
fn text_for(reader: &str, rules: &str, files: &[(&str, &str)]) -> String {
    let compiled = compile(rules, files).unwrap();
    let families = family::parse(&compiled.families).unwrap();
    let context = Context {
        locale: Some(reader),
        ..Context::of_family(families.iter().find(|family| family.name == "tea"), "Us")
    };
    let templates = Templates::parse(&compiled.templates, None).unwrap();
    templates.fill("tea", &json!({}), &context).unwrap().text
}

#[test]
fn traditional_chinese_falls_back_to_zh_but_never_to_simplified() {
    let files = [("tea/body.txt", "English"), ("tea/body.zh.txt", "{{ lang }}")];
    assert_eq!(text_for("zh-TW", "", &files), "zh-TW");
    let files = [
        ("tea/body.txt", "English"),
        ("tea/subject.zh.txt", "a"),
        ("tea/body.zh-CN.txt", "simplified"),
    ];
    assert_eq!(
        ["zh-TW", "zh"].map(|reader| text_for(reader, "", &files)),
        ["English", "simplified"]
    );
}

#[test]
fn the_files_of_a_familys_own_language_come_before_a_neighbours() {
    // A neighbour is a related language that serves as a fallback. The untranslated body and header print "own", and
    // their translations print "neighbour".
    for (default_language, neighbour) in [("nb", "nn"), ("zh-TW", "zh-HK"), ("zh-TW", "zh")] {
        let files = [
            ("tea/body.txt", "{% include 'head.txt' %} own {% include 'foot.txt' %}"),
            ("head.txt", "own"),
            ("foot.txt", "plain"),
            (
                &format!("tea/body.{neighbour}.txt"),
                "{% include 'head.txt' %} neighbour",
            ),
            (&format!("head.{neighbour}.txt"), "neighbour"),
            (&format!("foot.{default_language}.txt"), "foot"),
            ("jam/subject.txt", "Jam"),
            ("jam/body.txt", "{% include 'head.txt' %}{% include 'foot.txt' %}"),
        ];
        // Only `tea` is rendered. The family `jam` shares its header and footer but has another default language, which
        // must not affect the choice.
        let rules = |tea_locale: &str, jam_locale: &str| {
            format!("locale = '{tea_locale}'\n[family.jam]\ntemplate = 'jam'\nkey = ['id']\nlocale = '{jam_locale}'")
        };
        assert_eq!(
            text_for(default_language, &rules(default_language, "en"), &files),
            "own own foot"
        );
        assert_eq!(
            text_for(neighbour, &rules(default_language, "en"), &files),
            "neighbour neighbour"
        );
        // Once `tea` defaults to English, the related language is the better match.
        assert_eq!(
            text_for(default_language, &rules("en", default_language), &files),
            "neighbour neighbour"
        );
    }
}

#[test]
fn a_translated_body_with_an_untranslated_subject_is_warned_of() {
    let warnings = |more: &[(&str, &str)]| {
        let body = "{% import 'words.txt' as t %}{% include 'foot.txt' %}";
        let files = [("tea/body.txt", body), ("words.txt", "{# #}"), ("foot.txt", "a")];
        compile("", &[&files, more].concat()).unwrap().warnings
    };
    let german = ("tea/body.de-AT.txt", "Tee");
    assert_eq!(
        warnings(&[german, ("words.fr.txt", "{# #}")]),
        [
            "templates/tea/body.de-AT.txt: the body is translated, and the subject is not. Write templates/tea/subject.de-AT.txt.",
            "templates/words.fr.txt: the body is translated, and the subject is not. Write templates/tea/subject.fr.txt.",
        ]
    );
    // No warning if the subject is translated, has no words, tests `lang` or imports translated words; nor if the body
    // is only a regional variant, or just a shared include is translated.
    for extra_files in [
        &[german, ("tea/subject.de.txt", "Tee")][..],
        &[german, ("tea/subject.txt", "{{ title }}: {{ total|money('EUR') }}")],
        &[german, ("tea/subject.txt", "{{ 'Tee' if lang == 'de-AT' else 'Tea' }}")],
        &[
            ("words.de.txt", "{# #}"),
            ("tea/subject.txt", "{% import 'words.txt' as t %}Tea"),
        ],
        &[("tea/body.en-GB.txt", "Tea")],
        &[("foot.de.txt", "b")],
    ] {
        assert_eq!(warnings(extra_files), [""; 0], "{extra_files:?}");
    }
}
