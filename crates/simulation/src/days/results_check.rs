//! Self-tests of the promises about shares, growth and rates: each threshold is tried from both sides.

use serde_json::json;

use super::address::Address::{self, Complains, Good, Invalid, NoDomain, NoUser};
use super::aftermath::{Mishap, Subscription};
use super::arrival_check::{DISGUISED, DMARC, day as after_one_delivery, played};
use super::concern::Alarm;
use super::day::Family::{self, Code, Mailing, Notice, Receipt};
use super::day::{DAY_MS, Day, Failure, Fault, HOUR_MS, MINUTE_MS, Provider, SECOND_MS};
use super::record::{Record, Seen};
use super::self_check::{record, tells_apart};
use super::views::Views;
use super::weeks::Week;

const SHARE: &str = "6 of the last 12 emails have not arrived.";

/// A mail for each letter, at this interval and to a domain of its own. Those with an `x` are on the provider's list.
fn written(letters: &str, gap_ms: i64) -> Day {
    let mut day = Day::new("written", Provider::Resend);
    for (number, letter) in letters.chars().enumerate() {
        day = day.to(Good, Receipt, number as i64 * gap_ms);
        day.spared.extend((letter != 'x').then_some(number));
    }
    Day {
        subscription: Subscription::Everything,
        mishap: Some((Mishap::Listed, 0..i64::MAX)),
        watched_until: letters.len() as i64 * gap_ms + HOUR_MS,
        ..day
    }
}

fn silent(day: &Day) -> Record {
    played(day, &[])
}

/// The first day needs no post and may have none, and the second needs one and may have it.
#[track_caller]
fn only_second_is_trouble(days: [Day; 2]) {
    tells_apart("R23", days.each_ref().map(silent));
    let [calm, troubled] = days.map(|day| played(&day, &[(0, "not_arriving", SHARE)]));
    tells_apart("R10", [troubled, calm]);
}

pub fn check_shares() {
    let slowly = |letters| written(letters, HOUR_MS);
    only_second_is_trouble([".xxxxx", ".xxxxxx"].map(slowly));
    only_second_is_trouble(["x.......xxxxx", "x......xxxxx"].map(slowly));
    // A quarter of all mail is trouble too.
    let every_fourth = |first: &str| written(&format!(".{first}{}", "x...".repeat(7)), HOUR_MS);
    only_second_is_trouble(["x.......", "x..."].map(every_fourth));
    // Six must fit into a week, with the time that it takes to notice them.
    only_second_is_trouble([7 * DAY_MS / 5, 7 * DAY_MS / 5 - 3 * MINUTE_MS].map(|gap_ms| written(".xxxxxx", gap_ms)));
    // A busy app's latest mails are all of five minutes. These 13 are judged together until the first is older.
    let first_is_older = |older_s: i64| {
        let mut day = written("......xxxxxx.", 0);
        day.mails[1..]
            .iter_mut()
            .for_each(|mail| mail.asked_at = older_s * SECOND_MS);
        // A longer watch would see the latest twelve alone.
        day.watched_until = (older_s + 601) * SECOND_MS;
        played(&day, &[(0, "not_arriving", SHARE)])
    };
    tells_apart("R10", [300, 298].map(first_is_older));
    // Seven later arrivals end a share, which must have lasted for two minutes.
    let ended_after = |seconds: i64| {
        let mut day = written(".xxxxxx.......", 0);
        day.mails[7..]
            .iter_mut()
            .for_each(|mail| mail.asked_at = seconds * SECOND_MS);
        silent(&day)
    };
    tells_apart("R23", [119, 120].map(ended_after));
    let of = |family: Family, is_one_person: bool| {
        let mut day = slowly(".xxxxxx");
        day.mails.iter_mut().for_each(|mail| mail.family = family);
        day.repeats
            .extend((2..7).filter(|_| is_one_person).map(|number| (number, 1)));
        day
    };
    only_second_is_trouble([Mailing, Receipt].map(|family| of(family, false)));
    only_second_is_trouble([Code, Receipt].map(|family| of(family, true)));
    // A bounce for the address counts. An acceptance is an arrival where no delivery was ever reported.
    let mistyped = |address| {
        let mut day = slowly(".......");
        day.mails[1..].iter_mut().for_each(|mail| mail.address = address);
        Day {
            subscription: Subscription::Bounces,
            ..day
        }
    };
    only_second_is_trouble([Good, NoDomain].map(mistyped));
    // These results come just before and well after ten minutes. The addresses excuse them under any other rule.
    only_second_is_trouble([9, 20].map(|minutes| {
        let mut day = written(".......", SECOND_MS);
        day.mails[1..].iter_mut().for_each(|mail| mail.address = Complains);
        day.slow_events_ms
            .extend((1..7).map(|number| (number, minutes * MINUTE_MS)));
        day
    }));
}

/// Every third mail is missing, which is too few for the app.
fn every_third() -> Day {
    written(&("...".to_owned() + &"x..".repeat(6)), HOUR_MS)
}

const MISSING: [usize; 6] = [3, 6, 9, 12, 15, 18];

pub fn check_subjects() {
    let [mut family, mut large_provider] = [(); 2].map(|()| every_third());
    for number in MISSING {
        family.mails[number].family = Notice;
        large_provider.mails[number].is_at_large_domain = true;
    }
    only_second_is_trouble([every_third(), family]);
    only_second_is_trouble([every_third(), large_provider.clone()]);
    // One person at a mailbox provider is not that provider, but at the sender's domain they take the team's mail.
    let mut one_person = large_provider;
    one_person
        .repeats
        .extend(MISSING[1..].iter().map(|number| (*number, MISSING[0])));
    let mut team = one_person.clone();
    team.team.insert(MISSING[0]);
    let mut known_team = team.clone();
    known_team.team.insert(0);
    only_second_is_trouble([one_person, known_team.clone()]);
    // Any other domain must have taken mail before.
    only_second_is_trouble([team, known_team]);
}

pub fn check_share_posts() {
    // The sixth mail is asked for in minute 6.
    let six = after_one_delivery(DISGUISED, Code, 6);
    let posted = |minute, code, text| played(&six, &[(minute, code, text)]);
    tells_apart("R23", [21, 22].map(|minute| posted(minute, "mails_bounced", "")));
    tells_apart(
        "R23",
        ["not_arriving", "bounces_high"].map(|code| posted(21, code, SHARE)),
    );
    tells_apart("R23", [SHARE, "6 emails"].map(|text| posted(21, "not_arriving", text)));
    for other in ["to one domain", "to example.com", "of the family receipt"] {
        let texts = ["to Gmail", other].map(|whom| format!("6 of the last 7 emails {whom} have not arrived."));
        tells_apart("R23", texts.map(|text| played(&six, &[(21, "not_arriving", &text)])));
    }
    // A further post of an alarm may have waited for ten minutes.
    let other = (
        20,
        "not_arriving",
        "6 of the last 7 emails of the family receipt have not arrived.",
    );
    tells_apart(
        "R23",
        [30, 32].map(|minute| played(&six, &[other, (minute, "not_arriving", SHARE)])),
    );
    // An alarm that ends tells of the mails before its end, which must be half.
    let ended = |second: i64| {
        let mut record = posted(1, "mails_bounced", "");
        (record.reports.ends).push((second * SECOND_MS, json!({ "alarm": "mails_bounced" })));
        record
    };
    tells_apart("R23", [181, 179].map(ended));
    // Trouble lasts until at most a sixth is missing. Only then does the next need a post of its own.
    let twice = |arrivals: usize| {
        let mut record = played(
            &written(&format!(".xxxxxx{}xxxxxx", ".".repeat(arrivals)), HOUR_MS),
            &[(6 * 60, "not_arriving", SHARE)],
        );
        record
            .reports
            .ends
            .push((7 * HOUR_MS, json!({ "alarm": "not_arriving" })));
        record
    };
    tells_apart("R23", [9, 10].map(twice));
}

/// In an outage of an hour, so many receipts wait at a post in minute 2, and so many at a second post at this time.
fn repeated(before: usize, now: usize, second: i64) -> Record {
    let day = Day::new("written", Provider::Smtp)
        .job(before, Receipt, 0)
        .job(now - before, Receipt, 5 * MINUTE_MS)
        .fault(Fault::Outage(0..HOUR_MS, Failure::Status(503)));
    let mut record = record(&day, &[], &[], "retry");
    let reports = &mut record.reports;
    reports.alarms = Vec::from([120, second].map(|second| Alarm::read(second * SECOND_MS, "provider_fails", "")));
    reports.troubles.push((2 * MINUTE_MS, String::new()));
    reports.ends.push((HOUR_MS, json!({ "alarm": "provider_fails" })));
    record
}

pub fn check_repetitions() {
    tells_apart("R12", [12, 11].map(|now| repeated(4, now, 720)));
    tells_apart("R12", [6, 5].map(|now| repeated(1, now, 720)));
    tells_apart("R12", [32, 31].map(|now| repeated(20, now, 720)));
    tells_apart("R12", [31, 32].map(|before| repeated(before, 40, 720)));
    tells_apart("R12", [720, 719].map(|second| repeated(4, 12, second)));
    let [same, mut other] = [(); 2].map(|()| repeated(4, 12, 720));
    other.reports.alarms[1].code = "rows_late".to_owned();
    tells_apart("R12", [same, other]);
    // A repetition has no end of its own.
    let [one_end, mut two_ends] = [(); 2].map(|()| repeated(4, 12, 720));
    two_ends.reports.ends.push(two_ends.reports.ends[0].clone());
    tells_apart("R20", [one_end, two_ends]);
    // After the acceptance, a day's reminder is allowed too.
    let bounces = after_one_delivery(DMARC, Code, 3);
    let again = |minutes: i64| {
        played(
            &bounces,
            &[(5, "mails_bounced", ""), (5 + minutes, "mails_bounced", "")],
        )
    };
    tells_apart("R12", [24 * 60, 24 * 60 - 1].map(again));
    // So is a post with a new subject, and the first with a share.
    let first = "3 emails bounced. This concerns: sign_in_code, receipt.";
    let then = |text| played(&bounces, &[(5, "mails_bounced", first), (6, "mails_bounced", text)]);
    tells_apart("R12", ["This concerns: notice.", "This concerns: receipt."].map(then));
    tells_apart("R12", [SHARE, "6 emails bounced."].map(then));
}

pub fn check_hidden_growth() {
    // The last of the mails bounces in the minute of their number.
    let posted = |mails: i64, posts: &[(i64, &str)]| {
        let posts = Vec::from_iter(posts.iter().map(|(minute, text)| (*minute, "mails_bounced", *text)));
        played(&after_one_delivery(DMARC, Code, mails), &posts)
    };
    tells_apart("R28", [29, 30].map(|mails| posted(mails, &[(5, "3 emails")])));
    tells_apart("R28", [35, 36].map(|mails| posted(mails, &[(6, "6 emails")])));
    tells_apart("R28", [6, 5].map(|minute| posted(30, &[(minute, "")])));
    tells_apart(
        "R28",
        [45, 46].map(|minute| posted(30, &[(5, "5 emails"), (minute, "15 emails")])),
    );
    tells_apart(
        "R28",
        ["at least 32 emails", "4 emails"].map(|text| posted(40, &[(5, "3 emails"), (30, text)])),
    );
    let shares = [" In all, this affects 18 emails.", ""].map(|in_all| format!("{SHARE}{in_all}"));
    tells_apart("R28", shares.map(|text| posted(40, &[(6, &text)])));
    // Each paragraph has its own size, which holds for its own subject.
    let (codes, receipts) = ("This concerns: sign_in_code.", "This concerns: receipt.");
    let second = [codes, receipts].map(|subject| format!("3 emails. {codes}\n\n32 emails. {subject}"));
    tells_apart("R28", second.map(|text| posted(40, &[(6, &text)])));
    let first = [codes, receipts].map(|subject| format!("32 emails. {subject}\n\n3 emails. {codes}"));
    tells_apart("R28", first.map(|text| posted(40, &[(6, &text)])));
    let [mut typo, good] = [(); 2].map(|()| posted(30, &[(5, "3 emails")]));
    typo.day.mails[9].address = NoUser;
    tells_apart("R28", [typo, good]);
}

/// A mail server that turns a good address away is trouble, and a typo is not.
pub fn check_denials() {
    let refused = |address, mishap: Option<Mishap>| {
        let day = Day {
            mishap: mishap.map(|mishap| (mishap, 0..HOUR_MS)),
            ..Day::new("written", Provider::Smtp).to(address, Code, 0)
        };
        let mut record = record(&day, &[], &[], "failed");
        record
            .reports
            .troubles
            .push((5 * MINUTE_MS, "mails_failing".to_owned()));
        record
    };
    tells_apart(
        "R19",
        [Some(Mishap::Denied), None].map(|mishap| refused(NoUser, mishap)),
    );
    // One that still waits is trouble, also after another mail has been accepted.
    let after_success = |state| {
        let day = refused(NoUser, Some(Mishap::Denied)).day.job(1, Code, SECOND_MS);
        let mut record = played(&day, &[]);
        record.sealpost = Seen::new(&day, record.sealpost.calls.split_off(1));
        record.endings[0].state = String::from(state);
        record.reports.troubles.push((5 * MINUTE_MS, "rows_late".to_owned()));
        record
    };
    tells_apart("R19", ["retry", "failed"].map(after_success));
    tells_apart(
        "R10",
        [Address::Filtered, NoUser].map(|address| refused(address, Some(Mishap::Denied))),
    );
}

/// An alarm about refused addresses does not stand in for that of a later outage.
pub fn check_bots() {
    let posted = |bots: i64, codes: &[(i64, &str)]| {
        let day = (0..bots).fold(Day::new("written", Provider::Resend), |day, at| {
            day.to(Invalid, Code, at)
        });
        let outage = Fault::Outage(5 * MINUTE_MS..HOUR_MS, Failure::Status(503));
        let mut record = record(&day.job(1, Code, 5 * MINUTE_MS).fault(outage), &[], &[], "expired");
        let reports = &mut record.reports;
        for (minute, code) in codes {
            reports.alarms.push(Alarm::read(minute * MINUTE_MS, code, ""));
            reports.troubles.push((minute * MINUTE_MS, String::new()));
            reports.ends.push((HOUR_MS, json!({ "alarm": code })));
        }
        record
    };
    let both = [(3, "mails_failing"), (7, "provider_fails")];
    tells_apart("R12", [2, 1].map(|posts| posted(6, &both[..posts])));
    for id in ["R12", "R20"] {
        tells_apart(id, [6, 5].map(|bots| posted(bots, &both)));
        tells_apart(
            id,
            [4, 5].map(|minute| posted(6, &[(minute, "mails_failing"), both[1]])),
        );
    }
}

/// A pause must be posted by the next view, unless it has ended and another has begun.
pub fn check_two_pauses() {
    let paused = |beginnings: [&str; 2]| {
        let mut record = silent(&written(".", 0));
        record.reports.views = Vec::from(beginnings.map(|since| Views {
            said_to_be_posted: ["sending_paused".to_owned()].into(),
            paused_since: Some(since.to_owned()),
            ..Views::default()
        }));
        record
    };
    tells_apart("R22", [["09:01", "09:02"], ["09:01"; 2]].map(paused));
}

pub fn check_rates() {
    // A week has one other alarm, and these posts about a rate, after so many of so many mails have met this address.
    let posted = |address: Address, hit: usize, sent: usize, minutes: &[i64]| {
        let mut day = Day::new("written", Provider::Resend).job(sent, Mailing, 0);
        day.mails[..hit].iter_mut().for_each(|mail| mail.address = address);
        day.subscription = Subscription::Results;
        day.week = Some(Week {
            days: 7,
            deployments_at: Vec::new(),
            newsletter_at: 0,
            monitor_interval_minutes: 1,
        });
        let code = if address == Complains {
            "complaints_high"
        } else {
            "bounces_high"
        };
        let posts = minutes.iter().map(|minute| (*minute, code, ""));
        played(&day, &Vec::from_iter(posts.chain([(9, "rows_late", "")])))
    };
    tells_apart("R24", [100, 101].map(|sent| posted(NoUser, 3, sent, &[5])));
    tells_apart("R24", [3, 2].map(|hit| posted(NoUser, hit, 50, &[5])));
    tells_apart("R24", [50, 49].map(|sent| posted(NoUser, 3, sent, &[5])));
    tells_apart("R24", [3_333, 3_334].map(|sent| posted(Complains, 2, sent, &[5])));
    tells_apart("R24", [2, 1].map(|hit| posted(Complains, hit, 50, &[5])));
    tells_apart("R24", [3, 1].map(|minute| posted(Complains, 2, 50, &[minute])));
    tells_apart("R24", [&[5][..], &[5, 6]].map(|minutes| posted(NoUser, 3, 50, minutes)));
    // The mails were sent at nine in the morning, so their seventh day ends 15 hours after the sixth.
    let week_minutes = (6 * 24 + 15) * 60;
    tells_apart(
        "R24",
        [week_minutes - 1, week_minutes].map(|minute| posted(NoUser, 3, 50, &[minute])),
    );
}
