//! Tests how many mails that do not arrive are trouble.

use super::*;
use crate::mail::delivery::EventKind;
use crate::mail::trouble::arrival::Accepted;

/// Codes to so many people, at this domain or each at their own.
fn codes(people: i64, domain: Option<&str>, delivery: Option<EventKind>, fault: Option<Blame>) -> Vec<Accepted> {
    let code = |person: i64| Accepted {
        id: person.to_string(),
        family: "code".to_owned(),
        provider: "resend".to_owned(),
        person: person.to_string(),
        domain: domain.map_or_else(|| format!("d{person}"), str::to_owned),
        accepted_at: at(-20),
        delivery,
        reported_at: at(-19),
        fault,
        is_owed: None,
        is_overtaken: Some(true),
        delivered_before: None,
    };
    (0..people).map(code).collect()
}

/// The fewest people whose mails are posted, while later mail is delivered and the family sends so many a day.
fn people_needed(sent: i64, mails: impl Fn(i64) -> Vec<Accepted>) -> Option<i64> {
    (1..=SAMPLE_MAILS).find(|people| {
        let mut team = Team::default();
        team.facts.accepted = mails(*people);
        team.facts.rates.push(DayRates {
            day: NOW / DAY_MS,
            family: "code".to_owned(),
            sent,
            recipients: sent,
            bounced: 0,
            complained: 0,
        });
        !team.findings(0).is_empty()
    })
}

#[test]
fn colleagues_count_as_one_and_a_large_family_has_its_share_unless_one_domain_names_a_fault() {
    use Blame::{Address, Authentication, Policy, Reputation};
    use EventKind::{Bounced, Delayed};
    for (delivery, fault, domain, in_small_app, in_large_app) in [
        (Bounced, Some(Policy), None, Some(3), Some(14)),
        (Bounced, Some(Policy), Some("company"), Some(6), Some(6)),
        (Bounced, Some(Policy), Some("Gmail"), Some(3), Some(3)),
        (Bounced, Some(Authentication), Some("company"), Some(3), Some(3)),
        (Delayed, Some(Reputation), None, Some(3), Some(14)),
        (Delayed, Some(Reputation), Some("Gmail"), Some(3), Some(3)),
        (Delayed, None, Some("Gmail"), Some(3), Some(14)),
        (Delayed, None, Some("company"), Some(6), Some(14)),
        (Delayed, None, None, None, None),
        (Delayed, Some(Address), Some("Gmail"), None, None),
    ] {
        let needed =
            [10, 10_000].map(|sent| people_needed(sent, |people| codes(people, domain, Some(delivery), fault)));
        assert_eq!(
            needed,
            [in_small_app, in_large_app],
            "{delivery:?} {fault:?} {domain:?}"
        );
    }
}

#[test]
fn silence_takes_three_people_and_one_more_for_four_deliveries() {
    for (between_each_two, needed) in [(0, Some(3)), (1, Some(4)), (2, Some(5)), (3, Some(9)), (4, None)] {
        let silent = |people| {
            let mut mails = codes(people, None, None, None);
            mails
                .iter_mut()
                .for_each(|mail| mail.delivered_before = Some(between_each_two));
            mails
        };
        assert_eq!(people_needed(10, silent), needed, "{between_each_two}");
    }
}

#[test]
fn silent_colleagues_count_as_one_while_the_providers_events_arrive() {
    for (delivery, needed) in [(Some(EventKind::Sent), 6), (None, 3)] {
        let silent = |people| {
            let mut mails = codes(people, Some("company"), delivery, None);
            mails.iter_mut().for_each(|mail| mail.delivered_before = Some(0));
            mails
        };
        assert_eq!(people_needed(10, silent), Some(needed));
    }
}
