//! Builds the Worker's configuration for tests, from defaults that each test can override.

use sealpost::config::{Config, Lookup, SettingError};
use sealpost::mail::message::attachment::Bytes;

/// Signs the provider's events.
pub const WEBHOOK_SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

/// The default settings. A `PACE_` value of 0 turns that rate limit off.
const DEFAULTS: &[(&str, &str)] = &[
    ("ENVIRONMENT", "test"),
    ("DATABASE_URL", "http://127.0.0.1:1"),
    ("PROVIDER_URL", "http://127.0.0.1:2"),
    ("PUBLIC_URL", "https://mail.example.com"),
    ("MAIL_FROM", "Sealpost <mail@example.com>"),
    ("QUEUE_NAME", "outbox"),
    ("DEAD_LETTER_QUEUE_NAME", "outbox-dead"),
    ("KEY_SECRETS", "k1:MDEyMzQ1Njc4OWFiY2RlZg=="),
    ("RECIPIENT_SECRET", "ZmVkY2JhOTg3NjU0MzIxMA=="),
    ("RESEND_API_KEY", "re_test"),
    // sha256("producer") and sha256("operator")
    (
        "PRODUCER_TOKENS",
        "d1990f97a1f4fe7b8e86da8c03c9dd3f7d536c14aa4a6f9eedab07f34cd961b0",
    ),
    (
        "OPERATOR_TOKENS",
        "06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23",
    ),
    ("WEBHOOK_SECRETS", WEBHOOK_SECRET),
    ("PACE_PER_SECOND", "0"),
    ("PACE_PER_DOMAIN_PER_MINUTE", "0"),
    ("SUBREQUEST_BUDGET", "1000"),
];

/// `PRODUCER_TOKENS` for apps whose tokens are their names.
pub fn tokens_of(apps: &[&str]) -> String {
    let hash = |app: &str| Bytes::from(app.as_bytes()).sha256_hex();
    apps.iter().map(|app| format!("{app}:{},", hash(app))).collect()
}

pub fn config() -> Config {
    config_with(&[])
}

/// Returns the default settings with these overrides. An empty value unsets a setting.
pub fn config_with(changes: &[(&str, &str)]) -> Config {
    try_config(changes).expect("the settings of a test are right")
}

/// Like `config_with`, but returns the error if a setting is invalid.
pub fn try_config(changes: &[(&str, &str)]) -> Result<Config, SettingError> {
    Config::read(&Overrides(changes))
}

struct Overrides<'a>(&'a [(&'a str, &'a str)]);

impl Lookup for Overrides<'_> {
    fn get(&self, name: &str) -> Option<String> {
        let found = self.0.iter().chain(DEFAULTS).find(|(other, _)| *other == name);
        found
            .map(|(_, value)| (*value).to_owned())
            .filter(|value| !value.is_empty())
    }

    fn names(&self) -> Vec<String> {
        self.0.iter().map(|(name, _)| (*name).to_owned()).collect()
    }
}
