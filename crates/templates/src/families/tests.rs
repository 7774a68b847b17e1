//! Tests the parsing of `families.toml`, which defines each family: default values, and the error message for each
//! invalid setting.
use super::*;

const GOOD: &str = "prefix = 'inv'\nkey = ['invitationId']\nretry_limit = 5\npriority = 1\n";

fn parse_family(name: &str, body: &str) -> Result<Vec<(String, FileFamily)>, String> {
    read(&format!("[family.{name}]\n{body}"))
}

#[test]
fn fills_in_the_defaults() {
    let families = parse_family("invitation", GOOD).unwrap();
    let (name, family) = families.first().unwrap();
    assert_eq!(name, "invitation");
    assert_eq!(family.template, None);
    assert_eq!(family.mode, FileMode::Live);
    assert!(!family.bulk && !family.unsubscribe && !family.batch && !family.attachments);
    assert_eq!(
        (family.quiet_hours, family.window_hours, family.rate_per_minute),
        (None, None, None)
    );
}

#[test]
fn a_name_and_a_key_are_enough() {
    let prefix = |name: &str| parse_family(name, "key = ['id']").unwrap().remove(0).1.prefix;
    assert_eq!(prefix("welcome"), "welcome");
    // Derived prefixes are part of stored mail ids, so they must never change.
    assert_eq!(
        ["password_reset", "password_changed", "q3"].map(prefix),
        ["passvcki", "passybbe", "qksrz"]
    );
    let (_, family) = parse_family("receipt", "key = ['id']").unwrap().remove(0);
    assert_eq!((family.retry_limit, family.priority), (12, 5));
}

#[test]
fn the_built_in_emails_family_keeps_its_defaults() {
    let (_, family) = parse_family("emails", "sensitive = true").unwrap().remove(0);
    assert!(family.sensitive == Some(true) && family.batch && family.attachments && family.key.is_empty());
    assert_eq!(family.prefix, "em");
}

#[test]
fn each_broken_rule_is_named_with_file_and_family() {
    // (line of `GOOD` to replace, its replacement, expected part of the error message)
    let cases = [
        ("prefix = 'inv'", "prefix = 'in'", "3 to 8 lower-case letters"),
        ("prefix = 'inv'", "prefix = 'invitation'", "3 to 8 lower-case letters"),
        ("prefix = 'inv'", "prefix = 'in1'", "3 to 8 lower-case letters"),
        ("prefix = 'inv'", "prefix = 'Inv'", "3 to 8 lower-case letters"),
        ("prefix = 'inv'", "prefix = 'ïnv'", "3 to 8 lower-case letters"),
        ("key = ['invitationId']", "key = []", "1 to 8 fields"),
        (
            "key = ['invitationId']",
            "key = ['a','b','c','d','e','f','g','h','i']",
            "1 to 8 fields",
        ),
        ("key = ['invitationId']", "key = ['invitation_id']", "camelCase"),
        ("key = ['invitationId']", "key = ['Invitation']", "camelCase"),
        ("key = ['invitationId']", "key = ['']", "camelCase"),
        ("key = ['invitationId']", "key = ['größe']", "camelCase"),
        ("key = ['invitationId']", "key = ['a', 'b', 'a']", "\"a\" twice"),
        ("key = ['invitationId']", "", "missing field `key`"),
        ("retry_limit = 5", "retry_limit = 0", "retry_limit must be 1 to 100"),
        ("retry_limit = 5", "retry_limit = 101", "retry_limit must be 1 to 100"),
        ("retry_limit = 5", "retry_limit = -1", "invalid value"),
        ("priority = 1", "priority = 10", "priority must be 0 to 9"),
        ("priority = 1", "priority = 1\nmode = 'off'", "unknown variant `off`"),
        (
            "priority = 1",
            "priority = 1\ntemplate = '../secret'",
            "a folder below templates/",
        ),
        ("priority = 1", "priority = 1\nretries = 3", "unknown field `retries`"),
        ("priority = 1", "priority = 1\nquiet_hours = '21-7'", "HH:MM-HH:MM"),
        (
            "priority = 1",
            "priority = 1\nquiet_hours = '21:00-24:00'",
            "HH:MM-HH:MM",
        ),
        (
            "priority = 1",
            "priority = 1\nquiet_hours = '+1:00-02:00'",
            "HH:MM-HH:MM",
        ),
        (
            "priority = 1",
            "priority = 1\nquiet_hours = '00:00-00:00'",
            "at the same time",
        ),
        (
            "priority = 1",
            "priority = 1\nwindow_hours = [-24, -72]",
            "the first before the second",
        ),
        (
            "priority = 1",
            "priority = 1\nwindow_hours = [-9000, 0]",
            "within 8784 hours",
        ),
        ("priority = 1", "priority = 1\npace_per_minute = 0", "1 to 60000"),
        ("priority = 1", "expires_after = 600", "a duration such as"),
        (
            "priority = 1",
            "expires_after = '1h'\nwindow_hours = [0, 2]",
            "expires_after and window_hours",
        ),
        ("priority = 1", "at_least_once = 'yes'", "expected a boolean"),
        ("priority = 1", "urgent = true\nbulk = true", "urgent and bulk"),
        (
            "priority = 1",
            "priority = 1\nreply_to = 7",
            "reply_to must be an address",
        ),
        (
            "priority = 1",
            "requested = true\nunsubscribe = true",
            "exclude each other",
        ),
        (
            "priority = 1",
            "priority = 1\nbulk = true\nbatch = true\nattachments = true",
            "exclude each other",
        ),
    ];
    for (line, instead, rule) in cases {
        let message = parse_family("invitation", &GOOD.replace(line, instead)).unwrap_err();
        assert!(
            message.starts_with("families.toml: family \"invitation\": "),
            "{instead}: {message}"
        );
        assert!(message.contains(rule), "{instead}: {message}");
    }
}

#[test]
fn a_lifetime_has_a_unit_of_fixed_length() {
    let seconds = |text: &str| Lifetime::try_from(toml::Value::from(text)).ok().map(|read| read.0);
    for text in ["90m", " 90 min ", "90 minutes", "1h30m", "1.5h", "5400s", "PT90M"] {
        assert_eq!(seconds(text), Some(5_400), "{text}");
    }
    assert_eq!(["1s", "366d"].map(seconds), [Some(1), Some(31_622_400)]);
    for text in [
        "", "10", "0m", "10ms", "-10m", "10m ago", "367d", "1 month", "P10M", "16:00:00", "99999d",
    ] {
        assert_eq!(seconds(text), None, "{text}");
    }
}

#[test]
fn a_recipient_limit_is_a_number_of_mails_in_a_time() {
    let read = |text: &str| {
        RecipientLimit::try_from(toml::Value::from(text))
            .ok()
            .map(|limit| (limit.mails, limit.window_s))
    };
    for (time, seconds) in [
        ("minute", 60),
        ("hour", 3_600),
        (" h ", 3_600),
        ("day", 86_400),
        ("week", 604_800),
        ("15m", 900),
        ("2 hours", 7_200),
    ] {
        for mails in 0..=1_001 {
            let wanted = (1..=1_000).contains(&mails).then_some((mails, seconds));
            assert_eq!(read(&format!("{mails}/{time}")), wanted, "{mails}/{time}");
        }
    }
    for text in [
        "", "10", "10/", "/hour", "-1/hour", "1.5/hour", "10/60", "10/0m", "10/month", "1/h/h",
    ] {
        assert_eq!(read(text), None, "{text}");
    }
}

#[test]
fn family_names_are_snake_case() {
    for name in ["Invitation", "in-vite", "1st", "a__b", "a_", "_a", "\"a.b\""] {
        let message = parse_family(name, GOOD).unwrap_err();
        assert!(message.contains("must be snake_case"), "{name}: {message}");
    }
    assert!(parse_family(&"a".repeat(NAME_CHARS_MAX + 1), GOOD).is_err());
    assert!(parse_family("q3_report", GOOD).is_ok());
}

#[test]
fn two_families_may_not_share_a_prefix() {
    let message = read(&format!("[family.a]\n{GOOD}[family.b]\n{GOOD}")).unwrap_err();
    assert_eq!(
        message,
        "families.toml: family \"b\": prefix \"inv\" is already taken by family \"a\""
    );
}

#[test]
fn too_few_or_too_many_families_are_refused() {
    assert!(read("[family]\n").unwrap_err().contains("1 to 64 families"));
    assert!(read("").unwrap_err().contains("families.toml"));
    assert!(read("[families.a]\n").unwrap_err().contains("unknown field `families`"));
    // One family more than the limit, each with a distinct prefix: `paa`, `pab` and so on.
    let letters = |n: usize| char::from(b'a' + u8::try_from(n % 26).unwrap());
    let many: String = (0..=FAMILIES_MAX)
        .map(|n| {
            format!(
                "[family.f{n}]\n{}",
                GOOD.replace("'inv'", &format!("'p{}{}'", letters(n / 26), letters(n)))
            )
        })
        .collect();
    assert!(read(&many).unwrap_err().contains("1 to 64 families"));
}

#[test]
fn the_shipped_file_is_good() {
    let names: Vec<String> = read(include_str!("../../../../families.toml"))
        .unwrap()
        .into_iter()
        .map(|(name, _)| name)
        .collect();
    assert_eq!(
        names,
        [
            "announcement",
            "application_decision",
            "campaign",
            "demo_request_team",
            "demo_request_visitor",
            "invitation",
            "notice",
            "pledge_receipt",
            "renewal_notice",
            "report",
            "report_test"
        ]
    );
}
