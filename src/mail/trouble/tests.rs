//! Tests the thresholds of losses, and when an alarm is reported. `tests/paths/silence.rs` has the measuring.

use super::alarm::plan;
use super::*;

const MINUTE_MS: i64 = 60_000;
const NOW: i64 = 10 * DAY_MS;

fn loss(kind: LossKind, family: &str, person: i64, minutes_ago: i64) -> Loss {
    let lost_at = NOW - minutes_ago * MINUTE_MS;
    Loss {
        kind,
        outbox_id: (kind != LossKind::Request).then(String::new),
        family: family.to_owned(),
        app: String::new(),
        person: person.to_string(),
        reason: "sender_not_allowed".to_owned(),
        field: String::new(),
        due_at: lost_at - MINUTE_MS,
        lost_at,
        refusals: 0,
        family_sent: 0,
    }
}

fn findings(figures: &Figures) -> Vec<Finding> {
    let providers = Providers {
        accounts: Vec::new(),
        usual: "resend",
        of_families: [].into(),
        fallback: Some("smtp"),
    };
    let code = Family {
        name: "code",
        urgent: true,
        ..crate::mail::family::EMAILS
    };
    let rules = Rules {
        providers: &providers,
        families: vec![&code],
        tick_ms: MINUTE_MS,
        quarantined_alarm_at: 1,
        has_alarm_url: true,
    };
    find(figures, &rules, NOW)
}

fn is_trouble(losses: impl IntoIterator<Item = Loss>, reports: Vec<Report>) -> bool {
    let found = findings(&Figures {
        losses: losses.into_iter().collect(),
        reports,
        ..Figures::default()
    });
    assert!(found.iter().all(|finding| !finding.fails_health));
    !found.is_empty()
}

#[test]
fn it_takes_one_urgent_mail_or_three_people() {
    for (kind, family, people) in [
        (LossKind::Expired, "code", 1),
        (LossKind::Unknown, "code", 1),
        (LossKind::Failed, "receipt", 3),
        (LossKind::Request, "code", 3),
    ] {
        let each_twice = |people: i64| (0..2 * people).map(|number| loss(kind, family, number / 2, 5));
        assert_eq!(
            [people - 1, people].map(|people| is_trouble(each_twice(people), vec![])),
            [false, true],
            "{kind:?}"
        );
    }
}

#[test]
fn rows_for_one_person_count_if_they_are_urgent_or_many_unless_a_visitor_may_have_typed_the_fault() {
    for (family, field, refusals, expected) in [
        ("code", "data.name", 1, true),
        ("code", "to", 1, false),
        ("receipt", "content.subject", 9, false),
        ("receipt", "content.subject", 10, true),
        ("receipt", "content.replyTo", 10, false),
    ] {
        let row = Loss {
            field: field.to_owned(),
            refusals,
            ..loss(LossKind::RowForGood, family, 0, 5)
        };
        assert_eq!(is_trouble([row], vec![]), expected, "{family} {field} {refusals}");
    }
}

#[test]
fn a_fallback_that_stands_in_explains_no_expiry() {
    let report = Report {
        code: Trouble::ProviderDown,
        since: 0,
        until: NOW,
        causes: vec![all_mail_through("resend")],
    };
    assert!(is_trouble([loss(LossKind::Expired, "code", 0, 5)], vec![report]));
}

#[test]
fn a_large_family_needs_more_than_its_share_in_a_day_or_an_hour() {
    for (family_sent, minutes_apart, people) in [
        (499, 60, 1),
        (500, 60, 6),
        (2_000, 60, 21),
        (2_000, 1, 10),
        (3_000, 7, 12),
        (900_000, 1, 25),
    ] {
        let lost = |person: i64| Loss {
            family_sent,
            ..loss(LossKind::Failed, "code", person, 5 + person * minutes_apart)
        };
        let judged = [people - 1, people].map(|people| is_trouble((0..people).map(lost), vec![]));
        assert_eq!(judged, [false, true], "{family_sent}");
    }
}

#[test]
fn an_alarm_explains_only_the_expiries_of_its_families_and_its_time() {
    for (kind, cause, minutes_ago, expected) in [
        (LossKind::Expired, "all mail (invalid_api_key)", 30, false),
        (LossKind::Expired, "code (domain_not_verified)", 30, false),
        (LossKind::Expired, "code_2 (domain_not_verified)", 30, true),
        (LossKind::Expired, "all mail through resend (timeout)", 30, false),
        (LossKind::Expired, "all mail through ses (timeout)", 30, true),
        (LossKind::Expired, "all mail", 10, true),
        (LossKind::Expired, "all mail", 50, true),
        (LossKind::ExpiredOnArrival, "all mail", 30, true),
        (LossKind::Failed, "all mail", 30, true),
    ] {
        let (since, until) = (NOW - 40 * MINUTE_MS, NOW - 20 * MINUTE_MS);
        let report = Report {
            code: Trouble::SendingPaused,
            since,
            until,
            causes: vec![cause.to_owned()],
        };
        assert_eq!(
            is_trouble([loss(kind, "code", 0, minutes_ago)], vec![report]),
            expected,
            "{cause}"
        );
    }
}

#[test]
fn a_partial_pause_of_the_fallback_leaves_a_provider() {
    for (reason, is_none_left) in [("unauthorized", true), ("refusal_unexplained", false)] {
        let pauses = [("resend", "invalid_api_key"), ("smtp", reason)].map(|(provider, reason)| MeasuredPause {
            scope: format!("{PAUSE_PREFIX}{provider}"),
            reason: reason.to_owned(),
            ..MeasuredPause::default()
        });
        let found = findings(&Figures {
            pauses: pauses.into(),
            ..Figures::default()
        });
        assert_eq!(
            found.iter().any(|finding| finding.fails_health),
            is_none_left,
            "{reason}"
        );
    }
}

#[test]
fn a_standing_alarm_is_reported_again_for_a_new_cause() {
    for (trouble, is_return_news) in [(Trouble::MailsExpired, true), (Trouble::RowsLate, false)] {
        let mut stored = Vec::new();
        for (families, expected) in [
            ("a", true),
            ("a", false),
            ("a b", true),
            ("b", false),
            ("a b", is_return_news),
        ] {
            let findings = families
                .split(' ')
                .map(|family| Finding::new(trouble, 1, 0).about(family, "", ""));
            let next = plan(&stored, &Vec::from_iter(findings), NOW);
            assert_eq!(next.reported.contains(&trouble), expected, "{trouble} {families}");
            stored = next.standing;
        }
    }
}

#[test]
fn a_standing_alarm_is_reported_again_when_its_size_has_doubled() {
    use Trouble::{MailsFailed as Losses, MailsFailing as Stall, RowsLate, UrgentMailsUnknown};
    let mut stored = Vec::new();
    for (minute, trouble, figure, expected) in [
        (0, Losses, 1, true),
        (1, Losses, 9, false),
        (2, Losses, 10, true),
        (3, Losses, 19, false),
        (3, Losses, 20, true),
        (4, Losses, 29, false),
        (4, Losses, 30, true),
        (5, Stall, 3, true),
        (6, Stall, 5_000, false),
        // Within the hour, nothing that returns is news.
        (7, Losses, 4, false),
        (8, Losses, 30, false),
        (9, Stall, 3, false),
        (90, Stall, 3, false),
        (91, Losses, 30, false),
        (92, Stall, 3, true),
        (200, Losses, 9, false),
        (201, Losses, 10, false),
        // The team has sent all but one again, and then the fault returns.
        (202, Losses, 1, false),
        (203, Losses, 10, true),
        (300, UrgentMailsUnknown, 2, true),
        (301, UrgentMailsUnknown, 9, false),
        (302, UrgentMailsUnknown, 10, true),
        (400, RowsLate, 11 * MINUTE_MS, true),
        (500, RowsLate, 111 * MINUTE_MS, false),
    ] {
        let findings = [Finding::new(trouble, figure, 0).about("account", "", "")];
        let next = plan(&stored, &findings, NOW + minute * MINUTE_MS);
        assert_eq!(!next.reported.is_empty(), expected, "{minute}");
        let is_of_families = trouble.entry().unit == Unit::Families;
        assert_eq!(next.standing[0].figure, if is_of_families { 1 } else { figure });
        stored = next.standing;
    }
}

#[test]
fn a_stall_that_returns_within_the_hour_and_stays_is_reported_once_when_that_is_over() {
    let mut stored = Vec::new();
    for (minute, began_in, expected) in [
        (2, 0, true),
        (30, 28, false),
        (61, 28, false),
        (62, 28, true),
        (200, 28, false),
    ] {
        let stall = Finding::new(Trouble::MailsFailing, 3, NOW + began_in * MINUTE_MS);
        let next = plan(&stored, &[stall], NOW + minute * MINUTE_MS);
        assert_eq!(!next.reported.is_empty(), expected, "{minute}");
        stored = next.standing;
    }
}

#[test]
fn one_familys_stall_does_not_hide_that_anothers_losses_have_become_one() {
    let findings = |of_account| {
        [(Trouble::MailsFailing, "notice"), (of_account, "account")]
            .map(|(trouble, family)| Finding::new(trouble, 3, 0).about(family, "", "validation_error"))
    };
    let stored = plan(&[], &findings(Trouble::MailsFailed), NOW).standing;
    let next = plan(&stored, &findings(Trouble::MailsFailing), NOW + MINUTE_MS);
    assert_eq!(next.reported, [Trouble::MailsFailing]);
}

#[test]
fn every_trouble_reaches_a_monitor_or_a_chat_and_has_the_unit_of_its_alarm() {
    for trouble in Trouble::ALL {
        let entry = trouble.entry();
        assert!(entry.advice.ends_with('.'), "{trouble}");
        match Trouble::of_alarm(trouble.as_str()).filter(|_| trouble.is_posted()) {
            Some(alarm) => assert_eq!(entry.unit, alarm.entry().unit, "{trouble}"),
            None => assert_eq!(entry.health, Health::Fails, "{trouble}"),
        }
    }
}
