//! What the program is told by its settings, where a version says nothing else.

use sealpost::config::Config;

const USUAL: &[(&str, &str)] = &[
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
    ("WEBHOOK_SECRETS", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
    ("PACE_PER_SECOND", "0"),
    ("PACE_PER_DOMAIN_PER_MINUTE", "0"),
    ("SUBREQUEST_BUDGET", "1000"),
];

/// The usual settings with some changed.
pub fn config_with(changes: &[(&str, &str)]) -> Config {
    let all = || changes.iter().chain(USUAL);
    let lookup = |name: &str| {
        all()
            .find(|(other, _)| *other == name)
            .map(|(_, value)| (*value).to_owned())
    };
    Config::read(&lookup).expect("the settings of the simulation are right")
}
