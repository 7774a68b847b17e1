//! Tests when a stall begins and ends.

use super::*;
use crate::mail::trouble::stall::{Ending, outages_to_check};

#[test]
fn each_kind_of_failure_takes_its_number_of_people_for_a_stall_however_far_apart() {
    for (fate, cause, people, code) in [
        (Fate::Waits, "paused", 1, Trouble::ProviderFails),
        (Fate::Waits, "server_error", 1, Trouble::ProviderFails),
        (Fate::Waits, "testing_recipient", 1, Trouble::MailsFailing),
        (Fate::Waits, "provider_rate_limited", 2, Trouble::ProviderFails),
        (Fate::Unknown, "timed_out", 2, Trouble::ProviderFails),
        (Fate::Waits, "refusal_unexplained", 3, Trouble::MailsFailing),
        (Fate::Failed, "refused_by_server", 3, Trouble::MailsFailing),
        (Fate::Waits, "deferred_by_server", 6, Trouble::MailsFailing),
        (Fate::Request, "family_unknown", 2, Trouble::RequestsRefused),
        (Fate::Request, "template_data_incomplete", 6, Trouble::RequestsRefused),
    ] {
        let stalls = |people: i64, minute| {
            let each_twice = (0..2 * people).map(|number| mail(fate, "new", number / 2, cause, -1_440 * (number / 2)));
            let mut team = Team::with(each_twice);
            team.findings(minute);
            Vec::from_iter(team.facts.stalls.iter().map(|stall| (stall.code, stall.mails)))
        };
        assert_eq!(
            (stalls(people - 1, 2), stalls(people, 2)),
            (vec![], vec![(code, 2 * people)]),
            "{cause}"
        );
        assert!(people > 1 || stalls(1, 1).is_empty(), "it takes 100 seconds");
    }
}

#[test]
fn only_its_own_mail_ends_a_familys_stall_and_any_mail_a_providers() {
    for (fate, after_a_code) in [(Fate::Failed, ""), (Fate::Expired, "-mails_failing")] {
        let mut team = Team::with((0..3).map(|person| mail(fate, "receipt", person, "refusal_unexplained", 0)));
        assert_eq!([team.tick(2), team.tick(600)], ["mails_failing", ""]);
        assert_eq!(team.accepts("code", 601).tick(602), after_a_code);
        team.accepts("receipt", 603).tick(604);
        assert!(
            team.facts.alarms.is_empty() && team.findings(605).is_empty(),
            "its end has counted the losses"
        );
    }
}

#[test]
fn after_a_dismissal_only_new_failures_and_held_mails_count() {
    for (fate, cause, returns) in [
        (Fate::Unknown, "timed_out", ""),
        (Fate::Waits, "paused", "provider_fails"),
    ] {
        let mut team = Team::with([1, 2].map(|person| mail(fate, "receipt", person, cause, 0)));
        assert_eq!(team.tick(2), "provider_fails");
        team.facts.stalls[0].end(Ending::Operator, at(3));
        team.facts.dismissals.push((Trouble::ProviderFails, None, at(3)));
        assert_eq!([team.tick(4), team.tick(5)], ["-provider_fails", returns]);
    }
}

#[test]
fn a_busy_apps_stall_that_returns_is_posted_only_if_it_lasts_longer() {
    let (mut team, mut posted_in) = (Team::default(), Vec::new());
    for minute in 0..150 {
        let mails = (0..3).map(|n| mail(Fate::Waits, "receipt", 3 * minute + n, "server_error", minute));
        if minute < 100 && minute % 20 >= 12 {
            // The first mail stays stuck.
            team.accepts("receipt", minute).facts.mails.truncate(1);
        } else {
            team.facts.mails.extend(mails);
        }
        posted_in.extend((!team.tick(minute).is_empty()).then_some(minute));
    }
    assert_eq!(posted_in, [2, 29, 124]);
}

#[test]
fn a_mail_that_has_failed_before_an_operators_pause_is_neither_stalled_nor_late() {
    let mut team = Team::with([mail(Fate::Waits, "receipt", 0, "paused", 0)]);
    let mut order = pause("receipt", "manual");
    (order.is_by_operator, order.pause.until) = (true, at(30));
    team.facts.pauses.push(order);
    assert_eq!([team.tick(2), team.tick(20)], ["", ""]);
}

#[test]
fn invented_families_leave_room_for_an_outage() {
    let mut team = Team::with((0..120).map(|n| mail(Fate::Request, &format!("f{}", n / 2), n, "family_unknown", 0)));
    team.tick(2);
    assert_eq!(team.facts.stalls.len(), 50);
    team.facts.mails.push(mail(Fate::Waits, "code", 0, "paused", 2));
    assert_eq!(team.tick(4), "provider_fails");
}

#[test]
fn a_lone_error_asks_for_a_check_unless_it_is_recent_or_old_or_a_mail_was_accepted_since() {
    for (cause, accepted_in, minute, checks) in [
        ("timed_out", -1, 2, 1),
        ("timed_out", -1, 1, 0),
        ("timed_out", -1, 5, 0),
        ("timed_out", 1, 2, 0),
        ("refused_by_server", -1, 2, 0),
    ] {
        let mut team = Team::with([mail(Fate::Unknown, "receipt", 0, cause, 0)]);
        team.accepts("code", accepted_in)
            .facts
            .pauses
            .push(pause("*", "timed_out"));
        assert_eq!(
            team.with_rules(|facts, rules| outages_to_check(facts, rules, at(minute)).len()),
            checks
        );
    }
}

#[test]
fn a_stall_is_not_called_over_while_its_mails_wait() {
    let mut team = Team::with([1, 2].map(|person| mail(Fate::Waits, "receipt", person, "server_error", 0)));
    assert_eq!(team.tick(2), "provider_fails");
    assert_eq!(team.accepts("code", 3).tick(4), "");
    assert!(team.findings(12).iter().all(|finding| !finding.fails_health));
    assert_eq!(team.tick(60), "");
    team.facts.mails.clear();
    assert_eq!(team.tick(61), "-provider_fails");
}

#[test]
fn a_stall_that_keeps_returning_is_posted_twice() {
    for period in [6, 15] {
        assert_posted_twice(period);
    }
}

fn assert_posted_twice(period: i64) {
    let (mut team, mut posts) = (Team::default(), Vec::new());
    for minute in 0..180 {
        match minute % period {
            _ if minute > 90 => {}
            0 => drop(team.accepts("receipt", minute)),
            _ => team
                .facts
                .mails
                .push(mail(Fate::Failed, "receipt", minute, "validation_error", minute)),
        }
        posts.extend(Some((minute, team.tick(minute))).filter(|(_, post)| !post.is_empty()));
    }
    let (begins, ends) = ("mails_failing".to_owned(), "-mails_failing".to_owned());
    assert_eq!(
        posts,
        [
            (3, begins.clone()),
            (period, ends.clone()),
            (period + 3, begins),
            (150, ends)
        ]
    );
}

/// A stall that ends in minute 4, with one mail that still waits and so keeps its alarm standing.
fn team_with_a_stuck_mail() -> Team {
    let mut team = Team::with([mail(Fate::Waits, "receipt", 0, "server_error", 0)]);
    assert_eq!(
        [team.tick(2), team.accepts("receipt", 4).tick(4)],
        ["provider_fails", ""]
    );
    team
}

#[test]
fn a_loss_between_the_end_of_a_stall_and_that_of_its_alarm_gets_no_post_of_its_own() {
    let mut team = team_with_a_stuck_mail();
    team.facts.mails = vec![Unsent {
        ended_at: Some(at(5)),
        not_after: Some(at(5)),
        ..mail(Fate::Expired, "code", 1, "paused", 1)
    }];
    assert_eq!([team.tick(8), team.tick(15)], ["-provider_fails", ""]);
}

#[test]
fn a_mail_that_remains_from_a_stall_fails_health_once_it_is_late() {
    let mut team = team_with_a_stuck_mail();
    let fails_health = |minute| team.findings(minute).iter().any(|finding| finding.fails_health);
    assert_eq!([13, 15].map(fails_health), [false, true]);
}

#[test]
fn a_stuck_mail_does_not_hide_a_later_outage() {
    let mut team = team_with_a_stuck_mail();
    team.facts.mails.push(mail(Fate::Waits, "code", 1, "server_error", 15));
    assert_eq!([17, 25, 26].map(|minute| team.tick(minute)), ["", "provider_fails", ""]);
}
