//! Tests the template compiler's generated TypeScript types, version hashes, errors and warnings.
//!
//! `compile(settings, files)` builds a project with one template, `tea`, which has a default subject and the key field
//! `id`.

use serde_json::Value as Json;

use super::language::compile;

#[test]
fn the_types_say_what_a_template_needs() {
    // (template source, expected type). `Word` is the client's type for a printable value.
    for (source, expected) in [
        (
            "{{ a }}{% if b %}{{ b }}{% endif %}{{ company }}",
            "data: { a: Word; b?: Word | null; company?: Word | null }",
        ),
        (
            "{% if a == 'de' %}{{ b }}{% else %}{{ b }}{{ c|link }}{% endif %}",
            "data: { a?: Word | null; b: Word; c?: string | null }",
        ),
        (
            "{% if a == 'x' %}{{ b }}{% elif a in ['y'] %}{{ b }}{% else %}{{ a|refuse }}{% endif %}",
            "data: { a: 'x' | 'y'; b: Word }",
        ),
        (
            "{% if '.' in a|string %}{{ a|refuse('Send cents.') }}{% endif %}{{ a|money('EUR') }}",
            "data: { a: number | string }",
        ),
        (
            "{% for item in items|sort %}{{ item.name }}{{ item.note or '' }}{% endfor %}{{ items|sum(attribute='cents')|money(currency) }}",
            "data: { currency: string; items: ReadonlyArray<{ cents: number, name: Word, note?: Word | null, [other: string]: any }> }",
        ),
        (
            "{% for a in some|default([]) %}{{ a.b }}{% endfor %}{% for a in all|selectattr('b') %}{{ a.c }}{% endfor %}",
            "data: { all: ReadonlyArray<{ c?: Word | null, [other: string]: any }>; some?: ReadonlyArray<{ b: Word, [other: string]: any }> | null }",
        ),
        (
            "{{ items|join(', ', 'name') }}",
            "data: { items: ReadonlyArray<{ name: Word, [other: string]: any }> }",
        ),
        ("{{ pot.size }}", "data: { pot: { size: Word, [other: string]: any } }"),
        (
            "{% macro button(url) %}{{ url|link }}{% endmacro %}{{ button(secret.url) }}{{ secret.code|default('') }}{{ 'a' if secret.asked }}",
            "data: {  };\n    secret: { code?: string; url: string }",
        ),
    ] {
        let types = compile("", &[("tea/body.txt", source)]).unwrap().types;
        assert_eq!(
            types,
            format!("  tea: {{\n    key: {{ id: KeyPart }};\n    {expected};\n  }};\n"),
            "{source}"
        );
    }
}

#[test]
fn all_errors_are_reported_with_file_line_excerpt_and_hint() {
    let files = [
        ("tea/subject.txt", "{{ a + }}\nTea {{ b|default(&quot;c&quot;) }}"),
        (
            "tea/body.html",
            "{% import 'words.txt' as t %}{% from 'words.txt' import unused %}\n{{ t.hello }}{{ a|uper }}\n{% include 'foot.html' %}",
        ),
        ("tea/body.txt", "{{ url_for('a') }}\n{{ day.strftime('%d') }}"),
        ("words.txt", "{% set hello = 'Hello' %}"),
        ("words.de.txt", "{% set halo = 'Hallo' %}"),
        ("unused.html", "{% broken"),
    ];
    let message = compile("", &files).err().unwrap();
    let lines = Vec::from_iter(message.lines());
    let expected = [
        (
            "tea/body.html: line 2: there is no filter uper. Correct",
            "{{ a|uper }}",
        ),
        (
            "tea/body.html: line 2: words.de.txt has no hello. Add it",
            "{{ t.hello }}",
        ),
        (
            "tea/body.html: line 3: there is no file \"foot.html\". Give",
            "foot.html",
        ),
        (
            "tea/body.txt: line 1: there is no function url_for. Have the app",
            "url_for('a')",
        ),
        (
            "tea/body.txt: line 2: there is no method strftime. Data are JSON",
            "day.strftime",
        ),
        (
            "tea/subject.txt: line 1: unexpected end of variable block. Correct the tag",
            "{{ a + }}",
        ),
        (
            "tea/subject.txt: line 2: unexpected character. The tool that wrote",
            "&quot;c",
        ),
    ];
    // Each error has two lines: the message and an excerpt. The unused import and the unused file cause none.
    assert_eq!(lines.len(), 2 * expected.len(), "{message}");
    for (reported, (what, text)) in lines.chunks(2).zip(expected) {
        assert!(
            reported[0].starts_with(&format!("templates/{what}")) && reported[1].contains(text),
            "{message}"
        );
    }
}

#[test]
fn text_that_reaches_no_mail_is_warned_of() {
    let body = "{% extends 'frame.txt' %}\nlost\n{% block mian %}{% endblock %}";
    let files = [("tea/body.txt", body), ("frame.txt", "{% block main %}{% endblock %}")];
    let warnings = compile("", &files).unwrap().warnings;
    assert!(
        warnings[0].starts_with("templates/tea/body.txt: line 2: this file extends a layout"),
        "{warnings:?}"
    );
    assert!(
        warnings[1].starts_with("templates/tea/body.txt: line 3: the layout has no block \"mian\""),
        "{warnings:?}"
    );
}

#[test]
fn a_version_changes_with_each_file_in_use_and_no_other() {
    let version = |more: &[(&str, &str)]| {
        let files = [&[("tea/body.txt", "{% include 'foot.txt' %}"), ("foot.txt", "a")], more].concat();
        let compiled: Json = serde_json::from_str(&compile("", &files).unwrap().templates).unwrap();
        compiled["templates"][0]["version"].clone()
    };
    for changed in ["foot.txt", "foot.de.txt", "tea/subject.txt", "tea/body.html"] {
        assert_ne!(version(&[(changed, "b")]), version(&[]), "{changed}");
    }
    assert_eq!(
        version(&[("other.txt", "b"), ("tea/sample.json", "{\"data\":{}}")]),
        version(&[])
    );
}
