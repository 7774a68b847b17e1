//! Tests which options the date and time filters pass to `Intl`, and when a mail depends on its zone.
//! `tests/e2e/formats.test.mjs` tests the formatted output.

use serde_json::{Value as Json, json};

use super::language::compile;
use crate::mail::message::content::MailContent;
use crate::ports::intl::{Formatter, Intl};
use crate::render::Context;
use crate::render::template::Templates;

/// A mock `Intl` that returns the sorted names of the options it receives.
struct Names;

impl Intl for Names {
    fn format(&self, _: Formatter, _: &str, options: &Json, _: &Json) -> Option<String> {
        let mut names = Vec::from_iter(options.as_object()?.keys().map(String::as_str));
        names.retain(|name| *name != "timeZone");
        names.sort_unstable();
        Some(names.join(" "))
    }
}

#[test]
fn the_default_style_applies_unless_options_select_components() {
    // (filter call, options that `Intl` receives). A component such as `year` replaces the default style. `Intl`
    // rejects a style combined with components, so a style that remains is expanded into its components.
    for (filter, expected_options) in [
        ("datetime(year='numeric')", "year"),
        ("datetime(month='long', day='numeric')", "day month"),
        ("datetime(hour='2-digit', minute='2-digit')", "hour minute"),
        ("date(hour='numeric', minute='2-digit')", "hour minute"),
        ("time(weekday='long')", "weekday"),
        ("datetime(dateStyle='medium')", "dateStyle"),
        ("datetime(hour12=false)", "dateStyle hour12 timeStyle"),
        (
            "datetime(timeZoneName='short')",
            "day hour minute month timeZoneName year",
        ),
        (
            "datetime(timeStyle='short', timeZoneName='short')",
            "hour minute timeZoneName",
        ),
        ("date('long', weekday='long')", "day month weekday year"),
    ] {
        let body = format!("{{{{ at|{filter} }}}}");
        // Compile a project whose only template is `tea`, with no extra settings.
        let compiled = compile("", &[("tea/body.txt", &body)]).unwrap();
        let templates = Templates::parse(&compiled.templates, Some(&Names)).unwrap();
        let mail = templates.fill(
            "tea",
            &json!({ "at": "2027-01-08T09:30:00+01:00" }),
            &Context::default(),
        );
        assert_eq!(mail.unwrap().text, expected_options, "{filter}");
    }
}

/// A mock `Intl` for which only the year is the same in all zones.
struct Zoned;

impl Intl for Zoned {
    fn format(&self, _: Formatter, _: &str, options: &Json, _: &Json) -> Option<String> {
        Some(options.get("year").unwrap_or(&options["timeZone"]).to_string())
    }
}

#[test]
fn a_mail_depends_on_its_zone_only_if_it_shows_a_local_time() {
    let depends = |file, source, subject: Option<&str>| {
        let shared = [
            ("tea/body.txt", "Tea"),
            ("layout.txt", "{% block a %}{% endblock %}{{ at|date }}"),
            ("parts.txt", "{% macro when(at) %}{{ at|time }}{% endmacro %}"),
        ];
        let compiled = compile("", &[&shared[..], &[(file, source)]].concat()).unwrap();
        let stored = r#"{"v":1,"to":{"email":"a@b.example"},"data":{"at":"2027-01-08T09:30:00Z","day":"2027-01-08"}}"#;
        let content = MailContent {
            subject: subject.map(str::to_owned),
            ..MailContent::from_json(stored).unwrap()
        };
        let templates = Templates::parse(&compiled.templates, Some(&Zoned)).unwrap();
        templates.depends_on_zone("tea", &content, &Context::default())
    };
    for (source, expected) in [
        ("{{ at|datetime }}", true),
        ("{% extends 'layout.txt' %}", true),
        ("{% from 'parts.txt' import when %}{{ when(at) }}", true),
        ("{% if day %}{{ at|date }}{% endif %}.", true),
        ("{% if other %}{{ at|date }}{% endif %}.", false),
        ("{{ at }} {{ day|date }}", false),
        ("{{ at|time(timeZone='Asia/Tokyo') }}", false),
        ("{{ at|date(year='numeric') }}", false),
        // A later revision inherits its secrets.
        ("{{ secret.url|link }}", false),
        ("{{ secret.code }} {{ at|time }}", true),
        // This template is broken.
        ("{{ at|upper(1, 2) }}", true),
    ] {
        assert_eq!(depends("tea/body.txt", source, None), expected, "{source}");
    }
    assert!(depends("tea/subject.txt", "{{ at|date }}", None));
    assert!(!depends("tea/subject.txt", "{{ at|date }}", Some("Tea")));
}
