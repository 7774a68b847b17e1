//! Self-tests of the promises about accepted mail: each threshold and each excuse is tried from both sides.

use super::account::{Call, Outcome};
use super::address::Address;
use super::aftermath::{Called, Mishap, Objection, Pretext, Servers, Subscription};
use super::concern::Alarm;
use super::day::{DAY_MS, Day, Family, HOUR_MS, MINUTE_MS, Provider};
use super::record::{Record, Seen};
use super::self_check::{record, tells_apart};

const PUT_OFF: Mishap = Mishap::PutOff(Servers::LargeProvider, Pretext::Reputation);
pub(super) const DMARC: Mishap = Mishap::Refused(Servers::All, Objection::Dmarc, Called::Permanent);

pub(super) const DISGUISED: Mishap = Mishap::Refused(Servers::All, Objection::Disguised, Called::Permanent);

/// One mail is delivered, and from minute 1 on, one a minute meets the mishap.
pub(super) fn day(mishap: Mishap, family: Family, people: i64) -> Day {
    let mut day = Day::new("written", Provider::Resend).each(MINUTE_MS, family, 0..(1 + people) * MINUTE_MS);
    day.mails.iter_mut().for_each(|mail| mail.is_at_large_domain = true);
    Day {
        subscription: Subscription::Everything,
        mishap: Some((mishap, MINUTE_MS..HOUR_MS)),
        watched_until: HOUR_MS,
        ..day
    }
}

/// Every mail is accepted at once, and these alarms are posted, each in its minute.
pub(super) fn played(day: &Day, alarms: &[(i64, &str, &str)]) -> Record {
    let calls = day.mails.iter().enumerate().map(|(number, mail)| Call {
        at: mail.asked_at,
        provider: day.provider,
        mails: vec![number],
        key: None,
        outcome: Outcome::Accepted,
    });
    let mut record = record(day, &[], &[], "sent");
    record.sealpost = Seen::new(day, calls.collect());
    let alarms = alarms.iter();
    record.reports.alarms = Vec::from_iter(alarms.map(|(at, code, text)| Alarm::read(at * MINUTE_MS, code, text)));
    record
}

pub fn check_arrival() {
    let silent = |day: &Day| played(day, &[]);
    for (mishap, code, other_code) in [
        (DMARC, "mails_bounced", "bounces_high"),
        (PUT_OFF, "mails_deferred", "rows_late"),
        (Mishap::Late(HOUR_MS), "results_missing", "provider_fails"),
        (Mishap::Disabled, "results_missing", "mails_bounced"),
        (Mishap::OtherSecret, "results_missing", "mails_deferred"),
    ] {
        let [two, three] = [2, 3].map(|people| day(mishap, Family::Code, people));
        tells_apart("R23", [&two, &three].map(silent));
        tells_apart("R10", [&three, &two].map(|day| played(day, &[(18, code, "")])));
        tells_apart("R23", [18, 19].map(|minute| played(&three, &[(minute, code, "")])));
        tells_apart("R23", [code, other_code].map(|code| played(&three, &[(18, code, "")])));
        let company = Day {
            colleagues: 2..4,
            ..three.clone()
        };
        tells_apart("R23", [&company, &three].map(silent));
        let [mut typo, mut elsewhere] = [three.clone(), day(mishap, Family::Code, 4)];
        typo.mails[1].address = Address::NoUser;
        tells_apart("R23", [&typo, &three].map(silent));
        if mishap != PUT_OFF {
            elsewhere.mails[1].is_at_large_domain = false;
            let about_gmail = |day| played(day, &[(18, code, "It concerns mail to Gmail.")]);
            tells_apart("R23", [&three, &elsewhere].map(about_gmail));
        }
    }
    let put_off = |family| silent(&day(PUT_OFF, family, 3));
    tells_apart("R23", [Family::Receipt, Family::Code].map(put_off));
    let receipts = |provider, pretext| {
        silent(&Day {
            provider,
            ..day(Mishap::PutOff(Servers::All, pretext), Family::Receipt, 3)
        })
    };
    for provider in [Provider::Ses, Provider::Cloudflare] {
        tells_apart(
            "R23",
            [Provider::Resend, provider].map(|one| receipts(one, Pretext::Reputation)),
        );
        tells_apart(
            "R23",
            [Pretext::Busy, Pretext::Reputation].map(|pretext| receipts(provider, pretext)),
        );
    }
    let dropped = |people| day(Mishap::Dropped, Family::Receipt, people);
    tells_apart("R23", [2, 3].map(|people| silent(&dropped(people))));
    tells_apart(
        "R23",
        ["mails_dropped", "mails_failing"].map(|code| played(&dropped(3), &[(18, code, "")])),
    );
    tells_apart(
        "R10",
        [1, 0].map(|people| played(&dropped(people), &[(18, "mails_dropped", "")])),
    );
    let late = |family| silent(&day(Mishap::Late(HOUR_MS), family, 3));
    tells_apart("R23", [Family::Mailing, Family::Receipt].map(late));
    let around = |delivered: usize| {
        let mut day = day(Mishap::Late(HOUR_MS), Family::Code, 4);
        day.spared.insert(delivered);
        silent(&day)
    };
    tells_apart("R23", [3, 4].map(around));
    for unclear in [DISGUISED, Mishap::Listed] {
        tells_apart(
            "R23",
            [unclear, DMARC].map(|mishap| silent(&day(mishap, Family::Code, 3))),
        );
    }
    let at_company = |objection| {
        let day = Day {
            colleagues: 1..4,
            ..day(
                Mishap::Refused(Servers::Company, objection, Called::Permanent),
                Family::Code,
                3,
            )
        };
        played(&day, &[(18, "mails_bounced", "")])
    };
    tells_apart("R10", [Objection::Dmarc, Objection::OwnPolicy].map(at_company));
    let bounces_only = |mishap| {
        silent(&Day {
            subscription: Subscription::Bounces,
            ..day(mishap, Family::Receipt, 3)
        })
    };
    tells_apart("R23", [Mishap::Late(HOUR_MS), DMARC].map(bounces_only));
}

pub fn check_blocks() {
    let asked = |address, days: &[i64]| {
        let mut day = Day::new("written", Provider::Resend).job(1, Family::Code, 0);
        for after_days in days {
            day.repeats.insert(day.mails.len(), 0);
            day = day.job(1, Family::Code, after_days * DAY_MS);
        }
        day.mails.iter_mut().for_each(|mail| mail.address = address);
        played(&day, &[])
    };
    let full = |days| asked(Address::OverQuota, days);
    tells_apart("R27", [full(&[7]), full(&[6])]);
    tells_apart("R27", [full(&[7]), full(&[7, 99])]);
    for dead in [Address::NoUser, Address::Unexplained] {
        tells_apart("R27", [Address::Full, dead].map(|address| asked(address, &[99])));
    }
    let after_complaint = |about, family| {
        let day = Day::new("written", Provider::Resend).to(Address::Complains, about, 0);
        played(&day.again(0, Address::Good, family, HOUR_MS), &[])
    };
    tells_apart(
        "R27",
        [Family::Code, Family::Receipt].map(|family| after_complaint(Family::Notice, family)),
    );
    tells_apart(
        "R27",
        [Family::Notice, Family::Code].map(|about| after_complaint(about, Family::Code)),
    );
}
