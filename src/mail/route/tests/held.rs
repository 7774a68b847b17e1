//! Tests which held mails come back by themselves, and when. Times are in ms since the mail was first due.

use super::super::held::{Held, is_new};
use super::*;

/// When a mail comes back that is held at `now` for two seconds. Without keywords, it is an ordinary mail in its third
/// claim.
fn comes_back_at(words: &str, now: i64, fault_began_at: Option<i64>) -> Option<i64> {
    let time = |ms| Millis::new(NOW.get() + ms);
    let mut mail = Mail {
        first_due_at: NOW.get(),
        claim_count: 3,
        ..mail()
    };
    let mut held = Held {
        until: time(now + 2_000),
        fault_began_at: fault_began_at.map(time),
        ..Held::default()
    };
    for word in words.split_whitespace() {
        match word {
            "second_claim" => mail.claim_count = 2,
            "bulk" => mail.bulk = true,
            "urgent" => held.is_urgent = true,
            "represented" => held.is_represented = true,
            "tested" => held.was_tested = true,
            "woken" => mail.was_woken = true,
            _ => panic!("{word}"),
        }
    }
    Some(held.comes_back_at(&mail, time(now))?.get() - NOW.get())
}

#[test]
fn a_held_mail_sleeps_unless_it_or_the_fault_is_new() {
    for (words, now, fault_began_at, expected) in [
        ("", 0, Some(-1), None),
        // In its first claims, a mail comes back however old it is.
        ("second_claim", 50_000, None, Some(52_000)),
        ("second_claim bulk", 0, None, None),
        ("second_claim represented", 0, None, None),
        ("second_claim represented urgent", 50_000, None, Some(52_000)),
        // An urgent mail comes back for 12 seconds, and tests at multiples of 4.5.
        ("urgent", 9_999, None, Some(11_999)),
        ("urgent", 10_000, None, None),
        ("urgent tested", 0, None, Some(4_500)),
        ("urgent tested", 4_499, None, Some(6_499)),
        ("urgent tested", 4_500, None, Some(9_000)),
        // It comes back once more while neither it nor the outage is 30 seconds old.
        ("urgent", 10_000, Some(-19_999), Some(30_000)),
        ("urgent", 10_000, Some(-20_000), None),
        ("urgent", 29_999, Some(5_000), Some(31_999)),
        ("urgent", 30_000, Some(5_000), None),
        ("urgent woken", 10_000, Some(0), None),
        // One mail of the claim that has begun the pause tests it, and again after a minute.
        ("bulk", 50_000, Some(50_000), Some(52_000)),
        ("bulk tested represented", 50_000, Some(50_000), None),
        ("bulk tested", 61_999, Some(50_000), Some(110_000)),
        ("bulk tested", 62_000, Some(50_000), None),
        ("bulk tested", 50_000, None, None),
    ] {
        assert_eq!(
            comes_back_at(words, now, fault_began_at),
            expected,
            "{words} at {now}, {fault_began_at:?}"
        );
    }
}

#[test]
fn a_mail_is_new_for_12_seconds_or_until_it_is_held() {
    for (age, was_held, expected) in [(11_999, true, true), (12_000, true, false), (12_000, false, true)] {
        let mail = Mail {
            first_due_at: NOW.get() - age,
            was_held,
            ..mail()
        };
        assert_eq!(is_new(&mail, NOW), expected, "{age} {was_held}");
    }
}
