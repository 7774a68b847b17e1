//! The project that plays the days: the starter's families, two bulk families, and the settings that `init` writes.

use std::sync::LazyLock;

use sealpost::config::Config;
use sealpost::config::policy::{FamilyVersion, Policy};
use sealpost::mail::family;
use sealpost_templates::{Folder, compile};
use sealpost_testkit::config_with;
use serde_json::{Value as Json, json};

use super::day::{Day, Family, Provider, address_of};

const STARTER: &str = include_str!("../../../../npm/starter/families.toml");
const BULK_FAMILIES: &str = r#"
[family.newsletter]
key = ["reference"]
bulk = true

[family.batched_newsletter]
key = ["reference"]
bulk = true
batch = true
"#;

/// A process has only one set of templates, and it is not the starter's. So the app brings each mail's text.
static POLICY: LazyLock<Policy> = LazyLock::new(|| {
    let lines = STARTER.lines().filter(|line| !line.starts_with("template ="));
    let text = Vec::from_iter(lines).join("\n") + BULK_FAMILIES;
    let folder = Folder {
        read: &|_| Ok(text.clone().into_bytes()),
        templates: &[],
    };
    let compiled = compile(&folder, &|_, _| true).expect("the families compile");
    let families = family::parse(&compiled.families).expect("the families are read");
    Policy::of(
        families
            .into_iter()
            .map(|family| FamilyVersion { family, version: None })
            .collect(),
    )
});

pub fn config(day: &Day) -> Config {
    let uses = |provider| day.provider == provider || day.fallback == Some(provider);
    let if_used = |provider, value| if uses(provider) { value } else { "" };
    let mut config = config_with(&[
        ("PROVIDER", day.provider.name()),
        ("FALLBACK_PROVIDER", day.fallback.map_or("", Provider::name)),
        ("CALLS_AT_ONCE", "6"),
        ("RESEND_API_KEY", if_used(Provider::Resend, "re_test")),
        (
            "SMTP_URL",
            if_used(Provider::Smtp, "smtps://sealpost:hunter2@127.0.0.1"),
        ),
        ("AWS_SECRET_ACCESS_KEY", if_used(Provider::Ses, "test-secret")),
        ("EMAIL", if_used(Provider::Cloudflare, "bound")),
        ("AWS_ACCESS_KEY_ID", "AKIAIOSFODNN7EXAMPLE"),
        ("SES_REGION", "eu-west-1"),
        ("SES_URL", "http://127.0.0.1:3"),
        // The other tests set these. An empty value restores the default.
        ("PACE_PER_SECOND", ""),
        ("PACE_PER_DOMAIN_PER_MINUTE", ""),
        ("SUBREQUEST_BUDGET", ""),
        ("WEBHOOK_SECRETS", ""),
    ]);
    config.policy = &POLICY;
    config.timing = config.timing.for_families(config.policy);
    config
}

/// What `families.toml` says about a family.
pub fn rules_of(family: Family) -> &'static family::Family {
    POLICY.family(family.name()).expect("a family of the project")
}

pub fn intent(number: usize, family: Family) -> Json {
    json!({
        "family": family.name(),
        "key": { rules_of(family).key_fields[0]: number.to_string() },
        "to": { "email": address_of(number) },
        "content": { "subject": "Hello", "text": "Good news." },
    })
}
