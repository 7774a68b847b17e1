//! Tests the template language by compiling and rendering small projects: Jinja compatibility, missing values, limits,
//! escaping and locales. Money and time formats need the runtime's `Intl`, so the contract tests cover them.

use std::collections::BTreeMap;

use proptest::prelude::*;
use sealpost_templates::{Callable, Compiled, Folder};
use serde_json::{Value as Json, json};

use crate::mail::family;
use crate::render::template::{InvalidData, Rendered, Templates};
use crate::render::{Context, RenderError, callables};

/// Compiles a project with one family, `tea`, whose subject defaults to "Tea". `files` are below `templates/`, and
/// `rules` are extra lines for `families.toml`.
pub(super) fn compile(rules: &str, files: &[(&str, &str)]) -> Result<Compiled, String> {
    let families = format!("[family.tea]\ntemplate = 'tea'\nkey = ['id']\n{rules}");
    let mut all = BTreeMap::from([("tea/subject.txt", "Tea")]);
    all.extend(files.iter().copied());
    let read = |path: &str| {
        let text = path
            .strip_prefix("templates/")
            .map_or(families.as_str(), |name| all[name]);
        Ok(text.as_bytes().to_vec())
    };
    let folder = Folder {
        read: &read,
        templates: &Vec::from_iter(all.keys().map(|name| name.to_string())),
    };
    sealpost_templates::compile(&folder, &|callable, name| match callable {
        Callable::Filter => callables::has_filter(name),
        Callable::Test => callables::has_test(name),
        Callable::Function => callables::has_function(name),
        Callable::Method => callables::has_method(name),
    })
}

/// Compiles such a project, and renders its mail for a recipient with this locale. The company is "Us".
fn fill(rules: &str, files: &[(&str, &str)], data: &Json, locale: Option<&str>) -> Result<Rendered, InvalidData> {
    let compiled = compile(rules, files).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    let families = family::parse(&compiled.families).unwrap();
    let context = Context {
        locale,
        ..Context::of_family(families.iter().find(|family| family.name == "tea"), "Us")
    };
    Templates::parse(&compiled.templates, None)
        .unwrap()
        .fill("tea", data, &context)
}

fn text(source: &str, data: Json) -> Result<String, InvalidData> {
    fill("", &[("tea/body.txt", source)], &data, None).map(|mail| mail.text)
}

#[test]
fn a_refusal_has_the_templates_advice_but_never_the_mails_data() {
    for (source, advice) in [
        ("{{ name|refuse('Send a number.') }}", Some("Send a number.")),
        ("{{ name|refuse('Do not send ' ~ name) }}", None),
        ("{{ name|refuse }}", None),
    ] {
        let refused = text(source, json!({ "name": "Ada" })).map(drop).unwrap_err();
        assert_eq!(
            (refused.path.join("."), refused.advice.as_deref()),
            ("name".to_owned(), advice),
            "{source}"
        );
    }
}

#[test]
fn output_matches_pythons_jinja() {
    let vectors: Json = serde_json::from_str(include_str!("jinja_cases.json")).unwrap();
    let shared = vectors["files"].as_object().unwrap().iter();
    let shared = Vec::from_iter(shared.map(|(name, text)| (name.as_str(), text.as_str().unwrap())));
    let mut differences = Vec::new();
    for case in vectors["cases"].as_array().unwrap() {
        let source = case["source"].as_str().unwrap();
        let files = [&shared[..], &[("tea/body.html", source), ("tea/body.txt", source)]].concat();
        let mail = fill("", &files, &vectors["data"], None).map(|mail| [mail.html, mail.text]);
        for (at, part) in ["html", "text"].into_iter().enumerate() {
            // Jinja and Sealpost escape quotation marks with different entities.
            let expected = case[part]
                .as_str()
                .map(|text| text.replace("&#34;", "&quot;").replace("&#39;", "&#x27;"));
            let written = mail.as_ref().map(|parts| &parts[at]);
            if expected.as_ref().is_some_and(|expected| written != Ok(expected)) {
                differences.push(format!("{source}\n  {expected:?}\n  {written:?}"));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn a_value_that_would_leave_a_gap_is_refused_with_its_path() {
    use RenderError::{DataIncomplete, DataInvalid};
    let data = json!({
        "nothing": null, "word": "a", "digits": "105", "user": {}, "tags": ["a", null], "bad": "javascript:a",
        "orders": [{ "items": [{ "cents": 1 }] }, { "items": [{ "cents": 1 }, { "note": "" }] }],
    });
    for (source, error, path) in [
        ("{{ name }}", DataIncomplete, "name"),
        ("{{ nothing }}", DataIncomplete, "nothing"),
        ("{{ offer.name }}", DataIncomplete, "offer.name"),
        ("{{ user['name']|upper }}", DataIncomplete, "user.name"),
        ("{{ secret.code }}", DataIncomplete, "secret.code"),
        ("{{ nothing|e }}", DataIncomplete, "nothing"),
        ("{{ name|truncate(9) }}", DataIncomplete, "name"),
        ("{{ name.upper() }}", DataIncomplete, "name"),
        ("{{ name[:2] }}", DataIncomplete, "name"),
        ("{{ name ~ other|default('') }}", DataIncomplete, "name"),
        ("{{ other or name }}", DataIncomplete, "name"),
        ("{{ other|default(name) }}", DataIncomplete, "name"),
        ("{{ name if word else 'b' }}", DataIncomplete, "name"),
        ("{{ '%s'|format(name) }}", DataIncomplete, "name"),
        ("{{ count * 2 }}", DataIncomplete, "count"),
        ("{% if count < 2 %}a{% endif %}.", DataIncomplete, "count"),
        (
            "{% set who = name %}{% if other %}{% endif %}{{ who }}",
            DataIncomplete,
            "name",
        ),
        (
            "{% macro a(b) %}{{ other if other }}{{ b }}{% endmacro %}{{ a(url) }}",
            DataIncomplete,
            "url",
        ),
        ("{% for a in items %}{% endfor %}", DataIncomplete, "items"),
        ("{% for a in word %}{% endfor %}", DataInvalid, "word"),
        ("{% for tag in tags %}{{ tag }}{% endfor %}", DataIncomplete, "tags.1"),
        ("{{ tags|join }}", DataIncomplete, "tags.1"),
        (
            "{{ orders[1].items|sum(attribute='cents') }}",
            DataIncomplete,
            "orders.1.items.1.cents",
        ),
        (
            "{% for order in orders %}{% for item in order.items %}{{ item.cents }}{% endfor %}{% endfor %}",
            DataIncomplete,
            "orders.1.items.1.cents",
        ),
        ("{{ tags }}", DataInvalid, "tags"),
        ("{{ word - 1 }}", DataInvalid, "word"),
        ("{{ 2 * digits }}", DataInvalid, "digits"),
        (
            "{% macro a(b) %}{{ word }}{{ b|link }}{% endmacro %}{{ a(bad) }}",
            DataInvalid,
            "bad",
        ),
        ("{{ nothing|refuse }}", DataInvalid, "nothing"),
        ("{{ name|refuse }}", DataIncomplete, "name"),
    ] {
        let refused = text(source, data.clone()).map_err(|refused| (refused.error, refused.path.join(".")));
        assert_eq!(refused, Err((error, path.to_owned())), "{source}");
    }
    // Missing values are allowed in conditions. `range` counts as missing data, although a function has that name.
    let conditions =
        "{% if offer.name or count > 0 or nothing or range %}a{% else %}{{ nothing|default('b') }}{% endif %}";
    assert_eq!(text(conditions, data).as_deref(), Ok("b"));
}

#[test]
fn a_runaway_template_is_stopped() {
    let data = json!({ "list": vec![0; 200] });
    // Too many steps, too much output, and a string that doubles 200 times.
    for source in [
        "{% for a in list %}{% for b in list %}{% for c in list %}{% endfor %}{% endfor %}{% endfor %}",
        "{% for a in list %}{% for b in list %}twenty bytes of text{% endfor %}{% endfor %}",
        "{% set all = namespace(text='a') %}{% for a in list %}{% set all.text = all.text ~ all.text %}{% endfor %}",
    ] {
        assert_eq!(
            text(source, data.clone()).unwrap_err().error,
            RenderError::ContentTooLarge,
            "{source}"
        );
    }
    assert!(text("{% macro a() %}{{ a() }}{% endmacro %}{{ a() }}", json!({})).is_err());
    // A large but legitimate table stays within the limits.
    let rows = json!({ "rows": vec![json!({ "a": 1, "b": 2, "c": 3 }); 10_000] });
    assert!(
        text(
            "{% for row in rows %}{{ row.a }} {{ row.b }} {{ row.c }}\n{% endfor %}",
            rows
        )
        .is_ok()
    );
}

#[test]
fn a_line_is_dropped_only_if_it_has_nothing_but_tags() {
    for (source, expected) in [
        ("a\n  {% if yes %}\nb\n  {% endif %}\n{# c #}\nd", "a\nb\nd"),
        ("{% if yes %}{% if yes %}\na\n{% endif %}{% endif %}\nb", "a\nb"),
        ("{% if yes %}a{% endif %}\nb", "a\nb"),
        (
            "a\n{% include 'line.txt' %}\n{% include 'blank.txt' %}\nb",
            "a\nline\nb",
        ),
        (
            "a\n{% block b %}{% endblock %}\n{% block c %}{% include 'line.txt' %}{% endblock %}\nd",
            "a\nline\nd",
        ),
    ] {
        let files = [
            ("tea/body.txt", source),
            ("line.txt", "line\n"),
            ("blank.txt", "{# #}\n"),
        ];
        assert_eq!(
            fill("", &files, &json!({ "yes": true }), None).unwrap().text,
            expected,
            "{source}"
        );
    }
    let subject = [
        ("tea/subject.txt", "\n{% if a %}\n  Tea\n{% endif %}\n  for two\n\n"),
        ("tea/body.txt", "a"),
    ];
    assert_eq!(
        fill("", &subject, &json!({ "a": 1 }), None).unwrap().subject,
        "Tea for two"
    );
}

#[test]
fn whatever_an_html_part_includes_is_escaped() {
    let files = [
        ("tea/body.html", "{% include 'look.css' %}"),
        ("tea/look.css", "a{color:{{ colour }}}"),
    ];
    // U+FDD2 is one of the renderer's internal markers, so in data it must be replaced.
    let mail = fill("", &files, &json!({ "colour": "</style>\u{fdd2}" }), None).unwrap();
    assert_eq!(mail.html, "a{color:&lt;/style&gt;\u{fffd}}");
}

#[test]
fn minified_css_opens_no_comment() {
    // `{#` starts a Jinja comment, but `{#top` here is a CSS block that begins with an id selector.
    let css = "<style>@media print{#top a{color:red}}</style>";
    let source = format!("{css}{{% raw %}}{css}{{% endraw %}}<p>a{{#note {{x}}#}}b{{# {{{{ c }}}} #}}</p>");
    let mail = fill("", &[("tea/body.html", &source)], &json!({}), None).unwrap();
    assert_eq!(
        (mail.html, mail.text),
        (format!("{css}{css}<p>ab</p>"), "ab".to_owned())
    );
}

#[test]
fn a_missing_text_part_is_made_from_the_html() {
    let html = "<html><head><title>Tea</title><style>p{}</style></head><body>
        <div style='display: none'>Preview <div>line</div>&zwnj;</div><!--[if mso]><p>Outlook</p><![endif]-->
        <table><tr><td><a href='https://a.example'><img alt='Us' src='logo.png'></a></td></tr><tr><td>&nbsp;</td></tr></table>
        <h1>Hello\n  {{ name }},</h1><p>one<br>two &ndash; <b>three</b>. <a href='{{ url|link }}'>Open</a>,
        <a href='{{ url }}'>{{ url }}</a> or <a href='mailto:a@a.example'>a@a.example</a></p>
        <ol><li>a<ul><li><p>b</p></li></ul></li><li>c</li></ol>
        <table><tr><th>Tea</th><td>4.50</td></tr><tr><th>Jam</th><td>0.80</td></tr></table><pre>a\n  b</pre></body></html>";
    let data = json!({ "name": "<Ada>", "url": "https://a.example/?a=1&copy=2" });
    assert_eq!(
        fill("", &[("tea/body.html", html)], &data, None).unwrap().text,
        "Us ( https://a.example )\n\nHello <Ada>,\n\none\ntwo \u{2013} three. Open ( https://a.example/?a=1&copy=2 ), \
         https://a.example/?a=1&copy=2 or a@a.example\n\n1. a\n\n- b\n\n2. c\n\nTea  4.50\nJam  0.80\n\na\n  b"
    );
}

#[test]
fn a_link_has_a_scheme_that_its_family_allows() {
    let link = |url: &str| {
        let files = [("tea/body.txt", "{{ url|link }}")];
        fill("link_schemes = ['tea']", &files, &json!({ "url": url }), None)
            .ok()
            .map(|mail| mail.text)
    };
    assert_eq!(
        link("mailto:a@a.example?subject=a b").unwrap(),
        "mailto:a@a.example?subject=a%20b"
    );
    assert_eq!(link("tel:+49 30 123").unwrap(), "tel:+4930123");
    assert_eq!(link("TEA://sign-in/7").unwrap(), "tea://sign-in/7");
    for wrong in ["coffee://a", "mailto:", "tel:\"a", "java\nscript:a", "tel:1\n2"] {
        assert_eq!(link(wrong), None, "{wrong}");
    }
    assert!(compile("link_schemes = ['javascript']", &[]).is_err_and(|message| message.contains("link_schemes")));
}

#[test]
fn a_locale_chooses_the_nearest_texts_and_sets_lang_and_dir() {
    let files = [
        (
            "frame.html",
            "<html dir=\"auto\" lang=\"und\" id=\"a\">{% block a %}{% endblock %}",
        ),
        ("words.txt", "{% set hello = 'Hello' %}"),
        ("words.de.txt", "{% set hello = 'Hallo' %}"),
        ("words.de_AT.txt", "{% set hello = 'Servus' %}"),
        (
            "tea/subject.txt",
            "{% from 'words.txt' import hello %}{{ hello }} {{ lang }} {{ dir }}",
        ),
        (
            "tea/body.html",
            "{% extends 'frame.html' %}{% block a %}Tea{% endblock %}",
        ),
        ("tea/body.txt", "Tea in text"),
        (
            "tea/body.ar.html",
            "{% extends 'frame.html' %}{% block a %}\u{634}\u{627}\u{64a}{% endblock %}",
        ),
    ];
    let mail = |rules, locale| fill(rules, &files, &json!({}), locale).unwrap();
    for (rules, locale, subject) in [
        ("", None, "Hello en ltr"),
        ("", Some("en-GB"), "Hello en-GB ltr"),
        ("", Some("de-AT"), "Servus de-AT ltr"),
        ("", Some("de-CH"), "Hallo de-CH ltr"),
        ("", Some("he"), "Hello en ltr"),
        ("locale = 'de_at'", Some("fr"), "Servus de-AT ltr"),
    ] {
        assert_eq!(mail(rules, locale).subject, subject);
    }
    let arabic = mail("", Some("ar-EG"));
    assert_eq!(
        arabic.html,
        "<html lang=\"ar-EG\" dir=\"rtl\" id=\"a\">\u{634}\u{627}\u{64a}"
    );
    assert_eq!(arabic.text, "\u{634}\u{627}\u{64a}");

    // A template may use `lang` as its own data field, which the built-in variable must not override.
    let own = "{% if lang is defined %}{{ lang }}{% else %}none{% endif %}";
    assert_eq!(text(own, json!({})).unwrap(), "none");
    assert_eq!(text("{{ lang }}", json!({ "lang": "Latin" })).unwrap(), "Latin");
}

proptest! {
    /// Any template that compiles must still be valid after the compiler has rewritten it.
    #[test]
    fn the_build_breaks_no_template(pieces in prop::collection::vec(prop::sample::select(&[
        "{% if a %}", "{%- if b.c -%}", "{% endif %}", "{% endif +%}", "{{ a }}", "{{(a)~b|upper}}", "{{ '%s%%'%(a,) }}", "{{ -n }}",
        "{{ a[0].b if a is not none else range(n)|join }}", "{# é #}", "{#a{", "{% raw %}", "{% endraw %}", "\n", " ", "é", "%}",
    ][..]), 1..9)) {
        let source = pieces.concat();
        if compile("", &[("tea/body.txt", &source)]).is_ok() {
            let result = text(&source, json!({ "a": "x", "b": { "c": 1 }, "n": 1 }));
            prop_assert!(!result.is_err_and(|refused| refused.error == RenderError::TemplateFailed));
        }
    }

    #[test]
    fn arbitrary_html_converts_without_leaking_attributes(html in "(</?(a|p|div|pre|li|ol|style|img|table|tr|td)( (hidden|href=é|alt=a|style=mso-hide:all))?>|é|&amp|<|\n| ){0,30}") {
        prop_assert!(!crate::render::plain_text::of_html(&html).contains("href"));
    }
}

#[test]
fn a_greeting_has_the_name_unless_that_could_be_a_link() {
    let subject = "Welcome to {{ company }}{% if name|unless_link %}, {{ name }}{% endif %}";
    let greeting = |name: &str| {
        let files = [("tea/subject.txt", subject), ("tea/body.txt", "Hello")];
        fill("", &files, &json!({ "name": name }), None).unwrap().subject
    };
    for name in [
        "Ada",
        "J.R.R. Tolkien",
        "Dr. Ada O'Neil, Jr.",
        "Müller-Lüdenscheidt",
        "李明",
        "Agent 007",
    ] {
        assert_eq!(greeting(name), format!("Welcome to Us, {name}"));
    }
    for name in [
        "https://spam.example/win",
        "see spam.example now",
        "SPAM。EXAMPLE",
        "a@spam.example",
        "http://spam",
        "+1 555 010 0199",
    ] {
        assert_eq!(greeting(name), "Welcome to Us", "{name}");
    }
}
