//! Tests the rules between settings, and compares the table in `docs/configuration.md` with what the code reads.

use core::time::Duration;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::*;
use crate::mail::family::Mode;

/// Valid values for the settings that have no default.
pub(super) const REQUIRED: &[(&str, &str)] = &[
    ("ENVIRONMENT", "test"),
    ("DATABASE_URL", "libsql://db.example.com/"),
    ("DATABASE_TOKEN", "token"),
    ("PROVIDER_URL", "https://api.example.com"),
    ("PUBLIC_URL", "https://mail.example.com/"),
    ("MAIL_FROM", "Sealpost <mail@example.com>"),
    ("QUEUE_NAME", "outbox"),
    ("DEAD_LETTER_QUEUE_NAME", "outbox-dead"),
    ("KEY_SECRETS", "k1:MDEyMzQ1Njc4OWFiY2RlZg=="),
    ("RECIPIENT_SECRET", "ZmVkY2JhOTg3NjU0MzIxMA=="),
    ("RESEND_API_KEY", "re_test"),
];

/// Reads the required settings with these overrides. An empty value unsets a setting.
pub(super) fn read(changes: &[(&str, &str)]) -> Result<Config, SettingError> {
    Config::read(&|name: &str| {
        let mut settings = changes.iter().chain(REQUIRED);
        settings
            .find(|(other, _)| *other == name)
            .map(|(_, value)| (*value).to_owned())
    })
}

pub(super) fn error_message(changes: &[(&str, &str)]) -> String {
    read(changes).unwrap_err().to_string()
}

/// The names of all settings that `Config::read` looks up for a valid configuration.
fn names_read() -> BTreeSet<String> {
    let seen = RefCell::new(BTreeSet::new());
    Config::read(&|name: &str| {
        seen.borrow_mut().insert(name.to_owned());
        let setting = REQUIRED.iter().find(|(other, _)| *other == name);
        setting.map(|(_, value)| (*value).to_owned())
    })
    .unwrap();
    seen.into_inner()
}

/// Parses the table in `docs/configuration.md` into each setting's default and bounds.
fn documented_settings() -> BTreeMap<String, (String, String)> {
    let document = include_str!("../../docs/configuration.md");
    document
        .lines()
        .filter_map(|line| {
            let cells: Vec<&str> = line.split('|').map(str::trim).collect();
            let name = cells.get(1)?.strip_prefix('`')?.strip_suffix('`')?;
            Some((name.to_owned(), (cells[2].to_owned(), cells[3].to_owned())))
        })
        .collect()
}

#[test]
fn the_durable_object_is_the_database_unless_a_url_is_set() {
    let (object, no_url) = (("DATABASE", "a binding"), ("DATABASE_URL", ""));
    let url = |changes: &[(&str, &str)]| read(changes).map(|config| config.database_url);
    assert_eq!(url(&[object, no_url, ("DATABASE_TOKEN", "")]), Ok(None));
    assert_eq!(url(&[object]), Ok(Some("https://db.example.com".to_owned())));
    assert_eq!(url(&[no_url]), Err(SettingError::Missing("DATABASE_URL")));
}

#[test]
fn the_documents_name_every_setting_and_no_other() {
    let described: BTreeSet<String> = documented_settings().into_keys().collect();
    assert_eq!(described, names_read());
    assert_eq!(described, names::all().map(str::to_owned).collect());
    // The manual must also mark exactly the secret settings with "Secret."
    for row in include_str!("../../docs/configuration.md").lines() {
        if let Some((name, rest)) = row.strip_prefix("| `").and_then(|row| row.split_once('`')) {
            assert_eq!(names::is_secret(name), rest.contains("| Secret."), "{name}");
        }
    }
}

#[test]
fn the_documented_bounds_and_defaults_match_the_code() {
    let default_timing = read(&[]).unwrap().timing;
    let mut numbers = 0;
    for (name, (default, bounds)) in documented_settings() {
        // Only a numeric setting reports -1 as out of bounds, and its error reveals the real bounds.
        let Err(SettingError::OutOfBounds { least, most, .. }) = read(&[(&name, "-1")]) else {
            continue;
        };
        numbers += 1;
        // In "53000 to 840000; from 1300 with …", the first two numbers are the bounds while all other settings have
        // their defaults. The third is the absolute minimum.
        let mut documented_bounds = bounds.split([' ', ';']).filter_map(|word| word.parse::<u64>().ok());
        let (documented_min, documented_max) = (documented_bounds.next().unwrap(), documented_bounds.next().unwrap());
        let absolute_min = documented_bounds.next().unwrap_or(documented_min);
        assert_eq!((absolute_min, documented_max), (least, most), "{name}");
        for value in [documented_min, documented_max] {
            assert_eq!(read(&[(&name, &value.to_string())]).err(), None, "{name} = {value}");
        }
        // Setting the documented default must change nothing. If the default names another setting, use that one's.
        let resolved_default = match documented_settings().remove(default.trim_matches('`')) {
            Some((other_default, _)) => other_default,
            None => default,
        };
        let value = if resolved_default == "none" {
            ""
        } else {
            &resolved_default
        };
        let mut expected = default_timing;
        if name == "PROVIDER_TIMEOUT_MS" {
            // The table says that this setting, once it is set, also holds for the calls that have a longer default.
            expected.only_call_timeout = expected.provider_timeout;
        }
        assert_eq!(read(&[(&name, value)]).unwrap().timing, expected, "{name}");
    }
    assert!(numbers >= 16, "only {numbers} numbers are in the table");
}

#[test]
fn the_documents_say_required_where_there_is_no_default() {
    for (name, (default, _)) in documented_settings() {
        let missing = read(&[(&name, "")]).is_err();
        assert_eq!(default.starts_with("required"), missing, "{name}: {default}");
    }
}

#[test]
fn a_lease_has_to_cover_only_a_claim() {
    let lease = |changes| read(changes).unwrap().timing.crashed_attempt_duration.as_secs();
    // A claim lasts 53 s by default: 30 s of waiting for the rate limit, 10 s each for the provider and the database, 2
    // s of clock skew and 1 s of margin.
    assert!(error_message(&[("LEASE_MS", "52999")]).starts_with("LEASE_MS must be at least 53000"));
    // The default lease is 300 s, or the claim's length if that is longer: 323 s with a wait of 300 s.
    assert_eq!(
        lease(&[
            ("SUBREQUEST_BUDGET", "1000"),
            ("PROVIDER_TIMEOUT_MS", "60000"),
            ("CALLS_AT_ONCE", "1")
        ]),
        300
    );
    assert_eq!(lease(&[("PACE_WAIT_MS", "300000")]), 323);
}

#[test]
fn an_app_without_a_token_is_reported_and_its_mails_stay_apart() {
    let config = read(&[("PRODUCER_RULES", "gone: mails=own")]).unwrap();
    assert!(config.names_an_app_without_token());
    assert_eq!(config.isolated_app_names(), ["gone"]);
    let with = |url| read(&[("APP_WEBHOOK_URL", url)]).unwrap().names_an_app_without_token();
    assert_eq!(["gone:https://a.example", "https://a.example"].map(with), [true, false]);
}

#[test]
fn a_misspelt_rule_blocks_only_tokens_that_default_to_admin() {
    let [a, b, c, d] = ["a", "b", "c", "d"].map(|digit| digit.repeat(64));
    // A token without a role is an admin, so the typo `helpdsk` would give `helpdesk` full access. Such a rule
    // therefore blocks all tokens without a role, except the first unnamed one. Here two are unnamed, and two have
    // names.
    let tokens = format!("{a},{b},helpdesk:{c},ada:{d}");
    let blocked_tokens = |rules| {
        let operators = read(&[("OPERATOR_TOKENS", &tokens), ("OPERATOR_RULES", rules)])
            .unwrap()
            .operators;
        Vec::from_iter(
            operators
                .tokens
                .all()
                .iter()
                .map(|token| operators.is_blocked_by_misspelt_rule(token)),
        )
    };
    // The second unnamed token and `helpdesk` are blocked.
    assert_eq!(
        blocked_tokens("ada: role=admin; helpdsk: role=support"),
        [false, true, true, false]
    );
    // `bo` matches no token either, but an admin rule cannot have been meant as a restriction.
    assert_eq!(blocked_tokens("bo: role=admin; @a.example: role=viewer"), [false; 4]);
}

#[test]
fn a_margin_in_which_a_call_does_not_fit_is_refused() {
    assert_eq!(
        error_message(&[("PROVIDER_WINDOW_MARGIN_MS", "41999")]),
        "PROVIDER_WINDOW_MARGIN_MS must be at least PROVIDER_TIMEOUT_MS + PACE_WAIT_MS + CLOCK_SKEW_MS = 42000"
    );
    // A provider without idempotency keys has no key lifetime, and so needs no margin.
    let without_keys = [("PROVIDER_WINDOW_MS", "0"), ("PROVIDER_WINDOW_MARGIN_MS", "0")];
    assert!(read(&without_keys).is_ok());
}

#[test]
fn a_budget_that_the_database_uses_up_is_refused() {
    // A queue consumer needs 8 subrequests for the database, and one more for each mail.
    assert!(
        error_message(&[("SUBREQUEST_BUDGET", "8")]).starts_with("SUBREQUEST_BUDGET must be a whole number from 9")
    );
    let smallest = read(&[("SUBREQUEST_BUDGET", "9")]).unwrap();
    assert_eq!(smallest.timing.rows_per_invocation(), 1);
}

#[test]
fn only_a_database_on_this_machine_goes_without_a_token() {
    let without_token = |url| read(&[("DATABASE_TOKEN", ""), ("DATABASE_URL", url)]).map(|_| ());
    assert_eq!(without_token("http://127.0.0.1:8080"), Ok(()));
    assert_eq!(
        without_token("libsql://db.example.com"),
        Err(SettingError::Missing("DATABASE_TOKEN"))
    );
    for url in ["http://127.0.0.1.example.com", "http://localhost.example.com"] {
        assert!(without_token(url).is_err(), "{url} only begins like this machine");
    }
}

#[test]
fn an_address_of_tursos_new_engine_is_refused_with_the_reason() {
    let refused = read(&[("DATABASE_URL", "turso://db.example.com")]).map(|_| ());
    assert!(refused.unwrap_err().to_string().contains("needs libSQL"));
}

#[test]
fn a_wrong_signing_secret_closes_its_endpoint_and_stops_no_mail() {
    let webhooks = |value| read(&[("WEBHOOK_SECRETS", value)]).unwrap().webhooks;
    assert!(matches!(webhooks(" "), WebhookSecrets::Closed));
    assert!(matches!(webhooks("whsec_no secret"), WebhookSecrets::Malformed));
    let two = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw,whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oD";
    assert!(matches!(webhooks(two), WebhookSecrets::Open(_)));
}

#[test]
fn an_error_names_the_setting_and_never_its_value() {
    for (name, _) in documented_settings() {
        let Err(error) = read(&[(&name, "\u{1}private value\u{1}")]) else {
            continue;
        };
        let text = error.to_string();
        assert!(text.starts_with(&name), "{text}");
        assert!(!text.contains("private"), "{text}");
        assert!(error.code().starts_with("setting"), "{text}");
    }
}

#[test]
fn debug_of_the_whole_configuration_shows_no_secret() {
    let hash = "d1990f97a1f4fe7b8e86da8c03c9dd3f7d536c14aa4a6f9eedab07f34cd961b0";
    let shown = format!(
        "{:?}",
        read(&[
            ("PRODUCER_TOKENS", hash),
            ("DATABASE_TOKEN", "db_private"),
            ("WEBHOOK_SECRETS", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
        ])
        .unwrap()
    );
    for secret in [
        "MDEyMzQ1",
        "ZmVkY2Jh",
        "re_test",
        "db_private",
        "MfKQ9r8G",
        // The first bytes of the decoded webhook secret, as `Debug` would print them.
        "49, 242",
        hash,
    ] {
        assert!(!shown.contains(secret), "{secret} is in {shown}");
    }
}

#[test]
fn public_url_is_required_and_validated() {
    assert_eq!(error_message(&[("PUBLIC_URL", "")]), "PUBLIC_URL is not set");
    assert_eq!(
        read(&[]).unwrap().public_url.as_deref(),
        Some("https://mail.example.com")
    );
    assert!(read(&[("PUBLIC_URL", "http://127.0.0.1:8787")]).is_ok());
    for wrong in [
        "http://mail.example.com",
        "mail.example.com",
        "https://a b",
        "https://a>b",
    ] {
        assert!(
            error_message(&[("PUBLIC_URL", wrong)]).starts_with("PUBLIC_URL must"),
            "{wrong}"
        );
    }
    // 513 bytes, one more than the limit.
    let long = format!("https://mail.example.com/{}", "x".repeat(488));
    assert!(read(&[("PUBLIC_URL", long.strip_suffix('x').unwrap())]).is_ok());
    assert_eq!(
        error_message(&[("PUBLIC_URL", &long)]),
        "PUBLIC_URL must have at most 512 bytes"
    );
}

#[test]
fn public_url_is_optional_without_unsubscribe_links() {
    let none = |_: &str| None;
    let policy = |mode| {
        let mut kinds = Policy::installed_families();
        for kind in &mut kinds {
            if kind.family.unsubscribe {
                kind.family.mode = mode;
            }
        }
        Policy::of(kinds)
    };
    // A family in shadow mode is never sent, whereas one on hold may be sent later.
    assert_eq!(public_url(&none, &policy(Mode::Shadow)), Ok(None));
    for mode in [Mode::Live, Mode::Hold] {
        assert_eq!(
            public_url(&none, &policy(mode)),
            Err(SettingError::Missing("PUBLIC_URL"))
        );
    }
}

#[test]
fn our_own_message_id_is_set_unless_it_is_switched_off() {
    assert!(read(&[]).unwrap().sender.message_id);
    assert!(read(&[("MESSAGE_ID_HEADER", "on")]).unwrap().sender.message_id);
    assert!(!read(&[("MESSAGE_ID_HEADER", "off")]).unwrap().sender.message_id);
    assert_eq!(
        error_message(&[("MESSAGE_ID_HEADER", "no")]),
        "MESSAGE_ID_HEADER must be on or off"
    );
}

#[test]
fn the_placeholder_public_url_of_wrangler_toml_is_refused() {
    let shipped = include_str!("../../wrangler.toml");
    let placeholders: Vec<&str> = shipped
        .lines()
        .filter_map(|line| line.strip_prefix("PUBLIC_URL = \"")?.strip_suffix('"'))
        .collect();
    assert_eq!(placeholders.len(), 2, "production and staging");
    let others = [
        "https://invalid",
        "https://INVALID/",
        "https://change-me.Invalid:8443/mail",
        "https://change-me.invalid.",
    ];
    for url in placeholders.into_iter().chain(others) {
        assert_eq!(
            error_message(&[("PUBLIC_URL", url)]),
            "PUBLIC_URL must be the address of this Worker, not a placeholder under .invalid",
            "{url}"
        );
    }
    for url in [
        "https://invalid.example.com",
        "https://mail.notinvalid",
        "https://mail.example.com/invalid",
        "http://[::1]:8787",
    ] {
        assert!(read(&[("PUBLIC_URL", url)]).is_ok(), "{url}");
    }
}

#[test]
fn a_short_key_lifetime_gets_a_proportionally_short_margin() {
    let timing = read(&[]).unwrap().timing;
    // Maps a provider's idempotency key lifetime to the time in which retries are safe, both in minutes. The lifetime
    // is capped at a day, and the margin is 1/24 of it.
    let minutes = |length: u64| timing.window_of(Duration::from_secs(length * 60)).usable().as_secs() / 60;
    assert_eq!([0, 60, 24 * 60, 48 * 60].map(minutes), [0, 57, 23 * 60, 23 * 60]);
}

#[test]
fn rules_are_parsed_strictly_because_a_typo_would_leave_an_app_unrestricted() {
    let tokens = format!("shop:{},blog:{}", "0".repeat(64), "1".repeat(64));
    let with = |rules| read(&[("PRODUCER_TOKENS", &tokens), ("PRODUCER_RULES", rules)]);
    let config = with("shop: families=notice , report senders=B\u{fc}cher.example\nblog: mails=own;").unwrap();
    let [shop, blog, other] = ["shop", "blog", "other"].map(|name| config.for_app(name).caller.unwrap());
    assert_eq!(["report", "emails"].map(|family| shop.may_use(family)), [true, false]);
    assert!(shop.may_send_from("\"A\" <a@xn--bcher-kva.example>") && !shop.may_send_from("a@b.example"));
    assert_eq!(
        [&shop, &blog, &other].map(|app| app.has_own_mails),
        [false, true, false]
    );
    for wrong in [
        "sh op: mails=own",
        "shop",
        "shop:",
        "shop: own",
        "shop: mails=all",
        "shop: mails=own mails=shared",
        "shop: per_day=unlimited per_day=5",
        "shop: families=*,notice",
        "shop: families=nothing",
        "shop: families=",
        "shop: senders=a@b.example",
        "shop: per_day=",
        "shop: per_day=-1",
        "shop: per_day=5,000",
        "shop: per_day=5k",
        "shop: per_day=1000000001",
        "shop: per_day=1 per_day=2",
        "shop: families=notice families=report",
        "shop: mails=own; shop: families=notice",
        "shop: mails=own blog: mails=own",
    ] {
        assert!(
            with(wrong).unwrap_err().to_string().starts_with("PRODUCER_RULES "),
            "{wrong}"
        );
    }
}

#[test]
fn the_words_that_lift_rules_restrict_nothing() {
    let rules = format!("shop: {}", apps::LIFTING_WORDS.join(" "));
    let config = read(&[("PRODUCER_RULES", &rules)]).unwrap();
    let shop = config.for_app("shop").caller.unwrap();
    assert!(shop.may_use("notice") && shop.may_send_from("a@b.example"));
    assert!(!shop.has_own_mails && shop.per_day.is_none() && shop.resend_areas.is_empty());
}

#[test]
fn an_alarm_url_of_none_is_no_address() {
    assert_eq!(read(&[("ALARM_URL", "none")]).unwrap().alarm_url, None);
}
