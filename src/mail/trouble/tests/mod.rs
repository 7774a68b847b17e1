//! Tests the rules' thresholds, the incident step, and when an alarm is reported. `tests/paths/` has the measuring.

mod arrival;
mod stalls;

use super::alarm::plan;
use super::*;
use crate::mail::blame::Blame;
use crate::mail::facts::Pause;
use crate::mail::family::{EMAILS, Family};
use crate::mail::providers::Providers;
use crate::mail::time::DAY_MS;

const MINUTE_MS: i64 = 60_000;
const NOW: i64 = 10 * DAY_MS;

const fn at(minute: i64) -> i64 {
    NOW + minute * MINUTE_MS
}

/// A mail that has failed in this minute. The family `code` is urgent.
fn mail(fate: Fate, family: &str, person: i64, cause: &str, minute: i64) -> Unsent {
    let is_recorded = ![Fate::Request, Fate::RowForNow, Fate::RowForGood].contains(&fate);
    Unsent {
        id: is_recorded.then(String::new),
        family: family.to_owned(),
        app: "shop".to_owned(),
        person: person.to_string(),
        is_bulk: false,
        fate,
        cause: cause.to_owned(),
        error: Some(cause.to_owned()),
        fault: match cause {
            "deferred_by_server" => Some(Blame::Address),
            "family_unknown" | "sender_not_allowed" => Some(Blame::SetUp),
            _ => None,
        },
        field: None,
        sender: None,
        doubted_at: None,
        times: 1,
        due_at: at(minute) - 1,
        owed_since: at(minute) - 1,
        owed_as_row_since: None,
        failing_since: Some(at(minute)),
        next_attempt_at: None,
        not_after: (fate != Fate::Waits).then_some(at(minute)),
        updated_at: at(minute),
        ended_at: (fate != Fate::Waits).then_some(at(minute)),
        is_replayed: None,
        is_change: None,
        is_repeated: None,
    }
}

fn pause(scope: &str, reason: &str) -> StoredPause {
    StoredPause {
        pause: Pause {
            scope: scope.to_owned(),
            reason: reason.to_owned(),
            created_at: NOW,
            mail_failed_at: NOW,
            until: NOW,
            probing: false,
            mail_probes_at: None,
        },
        is_by_operator: false,
        strikes: 1,
        earlier_reason: None,
        outbox_id: None,
        family: None,
    }
}

/// A deployment, with what its ticks have stored.
#[derive(Default)]
struct Team {
    facts: Facts,
    fallback: Option<&'static str>,
}

impl Team {
    fn with(mails: impl IntoIterator<Item = Unsent>) -> Self {
        let mut team = Self::default();
        team.facts.mails.extend(mails);
        team
    }

    fn accepts(&mut self, family: &str, minute: i64) -> &mut Self {
        self.facts.acceptances.push(Acceptance {
            family: family.to_owned(),
            app: "shop".to_owned(),
            sender: None,
            at: at(minute),
        });
        self
    }

    fn with_rules<T>(&mut self, run: impl FnOnce(&mut Facts, &Rules<'_>) -> T) -> T {
        let providers = Providers {
            accounts: Vec::new(),
            usual: "resend",
            of_families: [].into(),
            fallback: self.fallback,
        };
        let families = ["code", "receipt"].map(|name| Family {
            name,
            urgent: name == "code",
            ..EMAILS
        });
        let rules = Rules {
            providers: &providers,
            families: families.iter().collect(),
            tick_ms: MINUTE_MS,
            quarantined_alarm_at: 1,
            has_alarm_url: true,
            watches_sweeps: true,
        };
        run(&mut self.facts, &rules)
    }

    fn findings(&mut self, minute: i64) -> Vec<Finding> {
        self.with_rules(|facts, rules| judge(facts, rules, at(minute)))
    }

    /// Runs a tick, and returns the codes that it reports, and with a `-` those that it ends.
    fn tick(&mut self, minute: i64) -> String {
        let findings = self.findings(minute);
        let plan = plan(&self.facts, &findings, at(minute));
        self.facts.alarms = plan.standing;
        let mut posts = Vec::from_iter(plan.reported.iter().map(ToString::to_string));
        for (alarm, _) in plan.ended {
            posts.push(format!("-{}", alarm.code));
            self.facts.past_stops.extend(alarm.stops);
        }
        posts.join(" ")
    }
}

/// Whether these losses among flowing mail are posted.
fn are_posted(mut team: Team) -> bool {
    let found = team.accepts("code", 0).accepts("receipt", 0).findings(0);
    assert!(found.iter().all(|finding| !finding.fails_health));
    !found.is_empty()
}

#[test]
fn it_takes_one_lost_urgent_mail_or_three_people_or_ten_mails() {
    for (fate, family, mails, people) in [
        (Fate::Expired, "code", 1, 1),
        (Fate::Unknown, "code", 1, 1),
        (Fate::Request, "code", 1, 1),
        (Fate::Failed, "receipt", 3, 3),
        (Fate::RowForGood, "receipt", 3, 3),
        (Fate::RowForGood, "receipt", 10, 2),
    ] {
        let lost = |mails| Team::with((0..mails).map(|n| mail(fate, family, n % people, "sender_not_allowed", -10)));
        assert_eq!(
            [mails - 1, mails].map(lost).map(are_posted),
            [false, true],
            "{fate:?} {mails}"
        );
    }
}

#[test]
fn a_dismissal_takes_dropped_mails_but_no_unknown_one_that_needs_a_decision() {
    for (trouble, is_left) in [(Trouble::MailsDropped, false), (Trouble::OutcomesUnknown, true)] {
        let mut team = Team::default();
        team.facts.counts.push(Finding::new(trouble, 1, at(-2)));
        team.facts.dismissals.push((trouble, None, at(-1)));
        assert_eq!(are_posted(team), is_left, "{trouble}");
    }
}

#[test]
fn a_large_family_needs_more_than_its_share_in_a_day_or_an_hour() {
    for (sent, minutes_apart, people) in [
        (499, 60, 1),
        (500, 60, 6),
        (2_000, 60, 21),
        (2_000, 1, 10),
        (3_000, 7, 12),
        (900_000, 1, 25),
    ] {
        let lost = |people: i64| {
            let mut team =
                Team::with((0..people).map(|n| mail(Fate::Failed, "code", n, "bad_request", -5 - n * minutes_apart)));
            team.facts.rates.push(DayRates {
                day: 8,
                family: "code".to_owned(),
                sent,
                recipients: sent,
                bounced: 0,
                complained: 0,
            });
            team
        };
        assert_eq!([people - 1, people].map(lost).map(are_posted), [false, true], "{sent}");
    }
}

#[test]
fn a_stop_stands_only_for_the_losses_of_its_subject_and_its_time() {
    for (scope, minute, is_posted) in [
        ("*", -30, false),
        ("code", -30, false),
        ("receipt", -30, true),
        ("provider:resend", -30, false),
        ("provider:ses", -30, true),
        ("doubt:resend", -30, true),
        ("*", -10, true),
        ("*", -50, true),
    ] {
        let mut team = Team::with([mail(Fate::Expired, "code", 0, "held", minute)]);
        team.facts.past_stops.push(Stop {
            subject: Subject::of(scope, ""),
            level: Level::Pause,
            since: at(-40),
            until: Some(at(-20)),
            counted_at: Some(at(-20)),
            tally: None,
        });
        assert_eq!(are_posted(team), is_posted, "{scope} {minute}");
    }
}

#[test]
fn under_a_pause_the_late_and_lost_mails_are_listed_and_not_posted() {
    let mut team = Team::with([
        mail(Fate::Expired, "code", 0, "paused", 1),
        mail(Fate::Waits, "receipt", 1, "paused", 1),
    ]);
    team.facts.pauses.push(pause("*", "invalid_api_key"));
    assert_eq!([team.tick(1), team.tick(20)], ["sending_paused", ""]);
    let listed = team
        .findings(20)
        .into_iter()
        .map(|found| (found.trouble, found.is_posted, found.fails_health));
    assert_eq!(
        Vec::from_iter(listed),
        [
            (Trouble::SendingPaused, true, true),
            (Trouble::RowsLate, false, false),
            (Trouble::MailsExpired, false, false)
        ]
    );
}

#[test]
fn of_a_stall_and_a_partial_pause_the_first_is_posted_and_a_full_pause_always() {
    for (reason, pauses_in, expected) in [
        ("refusal_unexplained", 1, ["sending_paused", "", ""]),
        ("refusal_unexplained", 3, ["", "mails_failing", ""]),
        ("invalid_api_key", 3, ["", "mails_failing", "sending_paused"]),
    ] {
        let mut team = Team::with((0..3).map(|person| mail(Fate::Waits, "receipt", person, "refusal_unexplained", 0)));
        let posts = [1, 2, 3].map(|minute| {
            team.facts
                .pauses
                .extend((minute == pauses_in).then(|| pause("*", reason)));
            team.tick(minute)
        });
        assert_eq!(posts, expected, "{reason}");
    }
}

#[test]
fn a_partial_pause_of_the_fallback_leaves_a_provider() {
    for (reason, is_none_left) in [("unauthorized", true), ("refusal_unexplained", false)] {
        let mut team = Team {
            fallback: Some("smtp"),
            ..Team::default()
        };
        team.facts.pauses = vec![
            pause("provider:resend", "invalid_api_key"),
            pause("provider:smtp", reason),
        ];
        assert_eq!(
            team.findings(1).iter().any(|finding| finding.fails_health),
            is_none_left,
            "{reason}"
        );
    }
}

#[test]
fn the_alarm_of_losses_is_repeated_as_it_grows_for_a_new_cause_and_when_they_become_a_stall() {
    let (mut team, mut repeated_at) = (Team::default(), Vec::new());
    for person in 1..=40 {
        team.facts
            .mails
            .push(mail(Fate::Failed, "code", person, "bad_request", 3 * person - 2));
        if !team.accepts("code", 3 * person).tick(3 * person).is_empty() {
            repeated_at.push(person);
        }
        team.facts.mails.truncate(SAMPLE_MAILS as usize);
    }
    assert_eq!(repeated_at, [1, 30]);
    team.facts
        .mails
        .push(mail(Fate::Failed, "code", 0, "invalid_attachment", 118));
    assert_eq!([team.tick(121), team.tick(122)], ["mails_failing", ""]);
    team.facts
        .mails
        .extend((0..3).map(|person| mail(Fate::Failed, "code", person, "bad_request", 123)));
    assert_eq!(
        [team.tick(125), team.tick(500), team.tick(125 + 1_440)],
        ["mails_failing", "", ""]
    );
    // The reminder has waited for a new mail.
    team.facts
        .mails
        .push(mail(Fate::Failed, "code", 3, "bad_request", 2_000));
    assert_eq!([team.tick(2_001), team.tick(2_500)], ["mails_failing", ""]);
}

#[test]
fn a_loss_does_not_hide_a_few_more_hours_later() {
    let mut team = Team::default();
    team.facts.mails.push(mail(Fate::Expired, "code", 0, "", 1));
    assert_eq!(team.accepts("code", 3).tick(3), "mails_expired");
    team.facts
        .mails
        .extend((1..6).map(|person| mail(Fate::Expired, "code", person, "", 400)));
    assert_eq!(team.accepts("code", 403).tick(403), "mails_expired");
}

#[test]
fn unknown_mails_that_need_a_decision_are_posted_as_they_grow_beside_an_urgent_one() {
    let mut team = Team::with([mail(Fate::Unknown, "code", 0, "timed_out", -10)]);
    team.accepts("code", 0);
    let posts = [(1, 1), (20, 28), (21, 29)].map(|(minute, mails)| {
        team.facts.counts = vec![Finding::new(Trouble::OutcomesUnknown, mails, at(minute))];
        team.tick(minute)
    });
    assert_eq!(posts, ["outcomes_unknown", "", "outcomes_unknown"]);
}

#[test]
fn growth_is_posted_once_in_an_incident() {
    let mut team = Team::default();
    let posts = [(0, 3), (20, 30), (60, 200), (140, 200)].map(|(minute, mails)| {
        team.facts.counts = vec![Finding::new(Trouble::DeadLetters, mails, at(minute))];
        !team.tick(minute).is_empty()
    });
    assert_eq!(posts, [true, true, false, true]);
}

#[test]
fn a_subject_is_read_as_it_was_stored() {
    for (scope, app) in [
        ("*", ""),
        ("*", "shop"),
        ("code", ""),
        ("code", "shop"),
        ("", "shop"),
        ("provider:ses", ""),
        ("doubt:ses", ""),
        ("sender:1f", ""),
    ] {
        assert_eq!(Subject::of(scope, app).stored(), (scope.to_owned(), app));
    }
}

#[test]
fn every_trouble_reaches_a_monitor_or_a_chat_and_has_the_unit_of_its_alarm() {
    for trouble in Trouble::ALL {
        let entry = trouble.entry();
        assert!(entry.advice.ends_with('.'), "{trouble}");
        match Trouble::of_alarm(trouble.as_str()).filter(|_| trouble.is_posted()) {
            Some(alarm) => assert!([alarm.entry().unit, Unit::None].contains(&entry.unit), "{trouble}"),
            None => assert_eq!(entry.health, Health::Fails, "{trouble}"),
        }
    }
}
