//! Tests which translation is chosen for a recipient's language, and the build warnings about incomplete translations.
//!
//! `compile(settings, files)` builds a project with one family (kind of mail), `tea`, whose subject defaults to "Tea".

use serde_json::json;

use super::language::compile;
use crate::mail::family;
use crate::render::Context;
use crate::render::template::Templates;

#[test]
fn mail_and_unsubscribe_page_take_the_same_nearest_translation() {
    // (the family's default language, the available translations, `recipient:expected translation` pairs). Nothing
    // after the colon means the untranslated files.
    for (default_language, languages, readers) in [
        (
            "en",
            "zh-Hant zh-Hans",
            "zh-TW:zh-Hant zh-HK:zh-Hant zh-MO:zh-Hant zh-Hant-CN:zh-Hant zh:zh-Hans zh-CN:zh-Hans zh-SG:zh-Hans zh-Hans-HK:zh-Hans",
        ),
        (
            "en",
            "zh-TW zh-CN",
            "zh-Hant:zh-TW zh-Hant-TW:zh-TW zh-HK:zh-TW zh:zh-CN zh-Hans:zh-CN zh-SG:zh-CN",
        ),
        (
            "en",
            "zh-Hant zh-HK",
            "zh-Hant-HK:zh-HK zh-TW:zh-Hant zh-Hans-HK: zh: zh-CN:",
        ),
        ("en", "zh-TW zh-HK", "zh-MO:zh-HK zh-Hant:zh-TW"),
        (
            "en",
            "zh",
            "zh-CN:zh zh-Hans-TW:zh zh-TW:zh zh-Hant:zh zh-HK-u-nu-latn:zh",
        ),
        ("en", "zh zh-Hans", "zh-TW:zh zh-HK:zh zh-CN:zh-Hans"),
        ("en", "zh zh-HK", "zh-TW:zh-HK zh-CN:zh"),
        ("en", "zh-Hans zh-CN", "zh-TW: zh-Hant:"),
        ("zh-TW", "zh zh-HK", "zh-TW: zh-Hant: zh-HK:zh-HK zh-CN:zh fr:"),
        (
            "en",
            "sr-Latn sr-Cyrl",
            "sr:sr-Cyrl sr-RS:sr-Cyrl sr-ME:sr-Latn sr-Latn-RS:sr-Latn",
        ),
        ("en", "sr", "sr-Cyrl:sr sr-Latn:sr"),
        ("en", "no iw", "nb:no nb-NO:no nn:no he-IL:iw"),
        ("en", "nb nn he id fil", "no:nb nn-NO:nn iw:he in-ID:id tl:fil"),
        ("nb", "nn", "nb: no: nn:nn"),
        (
            "en",
            "de de-AT en-GB",
            "de-AT:de-AT de-Latn-AT:de-AT de-CH-1996:de en-US: en:",
        ),
    ] {
        // Each file contains a colon and its language, so the output shows which was chosen. `ask` is one of the
        // unsubscribe page's texts.
        let mut files = Vec::new();
        for language in languages.split(' ').chain([""]) {
            let name = |stem: &str, ending: &str| format!("{stem}.{language}.{ending}").replace("..", ".");
            files.push((name("tea/body", "txt"), format!(":{language}")));
            files.push((name("unsubscribe", "toml"), format!("ask = ':{language}'")));
        }
        let files = Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
        let compiled = compile(&format!("locale = '{default_language}'"), &files).unwrap();
        let families = family::parse(&compiled.families).unwrap();
        let templates = Templates::parse(&compiled.templates, None).unwrap();
        for expected in readers.split(' ') {
            let (reader, _) = expected.split_once(':').unwrap();
            let context = Context {
                locale: Some(reader),
                ..Context::of_family(families.iter().find(|family| family.name == "tea"), "Us")
            };
            let mail = templates.fill("tea", &json!({}), &context).unwrap();
            let (page, lang) = templates.unsubscribe_page(&[reader.to_owned()], Some(default_language));
            assert_eq!(format!("{reader}{}", mail.text), expected, "among {languages}");
            assert_eq!((&page.unwrap()["ask"], lang), (&mail.text, mail.lang), "{expected}");
        }
    }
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
        let names = [
            format!("tea/body.{neighbour}.txt"),
            format!("head.{neighbour}.txt"),
            format!("foot.{default_language}.txt"),
        ];
        let files = [
            ("tea/body.txt", "{% include 'head.txt' %} own {% include 'foot.txt' %}"),
            ("head.txt", "own"),
            ("foot.txt", "plain"),
            (names[0].as_str(), "{% include 'head.txt' %} neighbour"),
            (names[1].as_str(), "neighbour"),
            (names[2].as_str(), "foot"),
            ("jam/subject.txt", "Jam"),
            ("jam/body.txt", "{% include 'head.txt' %}{% include 'foot.txt' %}"),
        ];
        // Another family's language changes nothing.
        let rules = |tea: &str, jam: &str| {
            format!("locale = '{tea}'\n[family.jam]\ntemplate = 'jam'\nkey = ['id']\nlocale = '{jam}'")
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
