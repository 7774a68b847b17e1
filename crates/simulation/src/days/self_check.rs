//! Self-tests of the days: each promise must notice a record that was spoiled for it, and each exception must be
//! narrow.

use serde_json::json;

use super::account::{Call, Outcome};
use super::concern::Alarm;
use super::day::{Day, Failure, Family, Fault, HOUR_MS, Limit, MINUTE_MS, Mistake, Provider, SECOND_MS};
use super::outbox::Ending;
use super::promises::PROMISES;
use super::record::{Record, Seen};
use super::reports::Reports;
use super::views::Views;
use super::{fixed, named, open_store, project, random};

const UNAVAILABLE: Failure = Failure::Status(503);
const ERROR: Outcome = Outcome::Failed(UNAVAILABLE);
const OK: Outcome = Outcome::Accepted;

/// The calls for a day's first mail, each with its second.
type Calls<'a> = &'a [(i64, Outcome)];

fn day(provider: Provider, family: Family) -> Day {
    Day::new("written", provider).job(1, family, 0)
}

pub(super) fn record(day: &Day, ours: Calls<'_>, rivals: Calls<'_>, state: &str) -> Record {
    let call = |&(second, outcome): &(i64, Outcome)| Call {
        at: second * SECOND_MS,
        provider: day.provider,
        mails: vec![0],
        key: (day.provider == Provider::Resend).then(String::new),
        outcome,
    };
    let [sealpost, rival] = [ours, rivals].map(|calls| Seen::new(day, calls.iter().map(call).collect()));
    let endings = vec![
        Ending {
            state: state.to_owned(),
            queue_operations: 0
        };
        day.mails.len()
    ];
    Record {
        day: day.clone(),
        sealpost,
        rival,
        endings,
        reports: Reports::default(),
        trace: Vec::new(),
    }
}

fn as_troubles(alarms: &[Alarm]) -> Vec<(i64, String)> {
    Vec::from_iter(alarms.iter().map(|alarm| (alarm.at, alarm.code.clone())))
}

#[track_caller]
pub(super) fn tells_apart(id: &str, [good, bad]: [Record; 2]) {
    let promise = PROMISES.iter().find(|promise| promise.id == id).expect("a promise");
    assert!(promise.violations(&good).is_empty(), "{id}");
    assert!(!promise.violations(&bad).is_empty(), "{id}");
}

pub fn check_rival() {
    let beside_rival = |day: &Day, ours: Calls<'_>| record(day, ours, &[(0, OK)], "sent");
    let [ses, resend] = [Provider::Ses, Provider::Resend].map(|provider| day(provider, Family::Code));
    tells_apart("R1", [5, 6].map(|at| beside_rival(&ses, &[(at, OK)])));

    let throttled = |day, at| beside_rival(day, &[(0, Outcome::OverLimit), (at, OK)]);
    tells_apart("R1", [throttled(&resend, 6), throttled(&resend, 7)]);
    tells_apart("R1", [throttled(&resend, 6), throttled(&ses, 6)]);

    let one_copy = ses.clone().through_emails();
    tells_apart("R1", [&one_copy, &ses].map(|day| beside_rival(day, &[(0, ERROR)])));
    for can_repeat in [&resend, &day(Provider::Smtp, Family::Code)] {
        tells_apart(
            "R1",
            [&ses, can_repeat].map(|day| beside_rival(day, &[(0, ERROR), (1, ERROR)])),
        );
    }

    tells_apart(
        "R1",
        [0, 9].map(|at| beside_rival(&ses, &[(at, Outcome::LoginRefused)])),
    );
    tells_apart(
        "R1",
        [0, 1].map(|room| beside_rival(&ses.clone().limit(Limit::PerHour(room)), &[])),
    );
    let [single, mut batch] = [(); 2].map(|()| beside_rival(&resend, &[(0, Outcome::OverQuota)]));
    batch.sealpost.calls[0].mails.push(1);
    tells_apart("R1", [single, batch]);
    let new_key = Day {
        new_key_at: Some(0),
        ..ses.clone()
    };
    tells_apart(
        "R1",
        [&ses, &new_key].map(|day| beside_rival(day, &[(0, Outcome::LoginRefused)])),
    );
}

pub fn check_bounds() {
    let sent = |day: &Day, ours: Calls<'_>| record(day, ours, &[(0, ERROR)], "sent");
    let [code, receipt] = [Family::Code, Family::Receipt].map(|family| day(Provider::Ses, family));
    let in_doubt = |state| record(&receipt, &[(0, ERROR)], &[], state);
    tells_apart("R2", ["unknown", "retry"].map(in_doubt));
    tells_apart("R3", [&code, &receipt].map(|day| sent(day, &[(0, ERROR), (1, OK)])));
    tells_apart("R3", [2, 3].map(|calls| sent(&code, &vec![(0, ERROR); calls])));
    tells_apart("R4", ["unknown", "sent"].map(in_doubt));
    tells_apart("R4", ["unknown", "failed"].map(in_doubt));

    let outage = receipt.clone().fault(Fault::Outage(0..MINUTE_MS, UNAVAILABLE));
    let busy = outage.clone().job(9, Family::Receipt, 0);
    tells_apart("R5", [1, 2].map(|calls| sent(&busy, &vec![(0, ERROR); calls])));
    let mailing = receipt.clone().job(1, Family::Newsletter, 0);
    tells_apart("R6", [30, 31].map(|at| sent(&mailing, &[(at, OK)])));
    let costing = |operations| {
        let mut record = sent(&receipt, &[]);
        record.endings[0].queue_operations = operations;
        record
    };
    tells_apart("R7", [10, 11].map(costing));
    tells_apart("R8", [120, 121].map(|at| sent(&outage, &[(at, OK)])));
    let at_fallback = |second| {
        let mut record = sent(&outage.clone().fallback(Provider::Smtp), &[(second, OK)]);
        record.day.mails[0].asked_at = second * SECOND_MS;
        record.sealpost.calls[0].provider = Provider::Smtp;
        record
    };
    tells_apart("R9", [120, 121].map(at_fallback));
    let one_error = receipt.fault(Fault::FailsOnce(0, UNAVAILABLE));
    let reported = |day, left_at, times: &[i64]| {
        let times = times.iter().map(|second| second * SECOND_MS);
        let alarms = Vec::from_iter(times.map(|at| Alarm::read(at, "provider_fails", "")));
        let reports = Reports {
            troubles: as_troubles(&alarms),
            alarms,
            ..Reports::default()
        };
        Record {
            reports,
            ..sent(day, &[(left_at, OK)])
        }
    };
    tells_apart("R10", [91, 90].map(|left_at| reported(&one_error, left_at, &[1])));
    let long = busy.fault(Fault::Outage(0..HOUR_MS, UNAVAILABLE));
    for bad in [&[][..], &[200], &[180, 240]] {
        tells_apart("R12", [&[180][..], bad].map(|times| reported(&long, 3_601, times)));
    }
    let refusing = code
        .each(MINUTE_MS, Family::Code, MINUTE_MS..HOUR_MS)
        .fault(Fault::RefusesLogin(0..HOUR_MS));
    let logins = |count| Vec::from_iter((0..count).map(|minute| (minute * 60, Outcome::LoginRefused)));
    tells_apart("R11", [6, 60].map(|count| sent(&refusing, &logins(count))));
}

pub fn check_waits() {
    let sent = |day: &Day, ours: Calls<'_>| record(day, ours, &[(0, OK)], "sent");
    let code = day(Provider::Ses, Family::Code);
    tells_apart("R13", [5, 6].map(|at| sent(&code, &[(at, OK)])));
    let quota = Day::new("written", Provider::Smtp)
        .limit(Limit::PerMinute(1))
        .job(1, Family::Code, MINUTE_MS)
        .job(1, Family::Welcome, 0);
    tells_apart(
        "R14",
        [660, 661].map(|at| record(&quota, &[(0, Outcome::OverQuota), (at, OK)], &[(60, OK)], "sent")),
    );
    let upgraded = Day {
        upgrade_at: Some(MINUTE_MS),
        ..code.clone()
    };
    tells_apart("R15", [120, 121].map(|at| sent(&upgraded, &[(at, OK)])));
    let slow = code.clone().fault(Fault::Slow(SECOND_MS));
    tells_apart("R16", [1, 2].map(|calls| sent(&slow, &vec![(0, OK); calls])));
    tells_apart(
        "R16",
        ["sent", "unknown"].map(|state| record(&slow, &[(0, OK)], &[], state)),
    );
    let hang = code
        .fault(Fault::Outage(0..HOUR_MS, Failure::Silence))
        .fallback(Provider::Resend);
    tells_apart("R17", [15, 16].map(|at| sent(&hang, &[(at, OK)])));
}

/// A day whose first code meets an outage of an hour.
fn quiet_outage(failure: Failure) -> Day {
    day(Provider::Smtp, Family::Code).fault(Fault::Outage(0..HOUR_MS, failure))
}

pub fn check_health() {
    let asked = |day: &Day, ours: Calls<'_>, second: i64| {
        let mut record = record(day, ours, &[], "expired");
        record.reports.ok_at.push(second * SECOND_MS);
        record.reports.troubles.push((second * SECOND_MS, String::new()));
        record
    };
    let (outage, unseen) = (quiet_outage(UNAVAILABLE), quiet_outage(Failure::MailsOnly));
    let two_people = unseen.clone().job(1, Family::Code, 10 * MINUTE_MS);
    let invoices = day(Provider::Resend, Family::Invoice).job(1, Family::Invoice, 0);
    let mistake = Day {
        mistake: Some((Mistake::MissingFamily, HOUR_MS)),
        ..invoices.clone()
    };
    for day in [&outage, &mistake] {
        tells_apart("R18", [180, 200].map(|second| asked(day, &[], second)));
        tells_apart("R18", [3_600, 3_599].map(|second| asked(day, &[], second)));
    }
    tells_apart("R18", [&unseen, &two_people].map(|day| asked(day, &[], 900)));
    tells_apart(
        "R18",
        [1, 0].map(|room| asked(&invoices.clone().limit(Limit::PerHour(room)), &[], 200)),
    );

    tells_apart("R19", [3_780, 3_800].map(|second| asked(&outage, &[], second)));
    tells_apart("R19", [&unseen, &outage].map(|day| asked(day, &[], 3_800)));
    tells_apart("R19", [61, 60].map(|left_at| asked(&outage, &[(left_at, OK)], 30)));
    tells_apart(
        "R19",
        [4_180, 4_200].map(|second| asked(&mistake, &[(4_000, OK)], second)),
    );
}

pub fn check_posts() {
    let outage = quiet_outage(UNAVAILABLE);
    let posted = |mut record: Record, alarms: &[&str], ends: &[i64], counted: &str| {
        let reports = &mut record.reports;
        reports
            .alarms
            .extend(alarms.iter().map(|code| Alarm::read(MINUTE_MS, code, "")));
        reports.troubles = as_troubles(&reports.alarms);
        reports
            .ends
            .extend(ends.iter().map(|second| (second * SECOND_MS, json!({ counted: 1 }))));
        record
    };
    let ended = |alarms: &[&str], ends: &[i64]| posted(record(&outage, &[], &[], "expired"), alarms, ends, "expired");
    let alarm = &["provider_fails"][..];
    for id in ["R12", "R20"] {
        tells_apart(id, [alarm, &[]].map(|alarms| ended(alarms, &[3_660])));
    }
    for bad in [&[][..], &[3_599], &[3_800], &[3_660, 3_720]] {
        tells_apart("R20", [&[3_780][..], bad].map(|ends| ended(alarm, ends)));
    }
    let in_doubt = |day| {
        posted(
            record(day, &[], &[], "unknown"),
            &["provider_fails", "outcomes_unknown"],
            &[],
            "",
        )
    };
    let never_expires = outage.clone().through_emails();
    tells_apart("R12", [&never_expires, &outage].map(in_doubt));

    let counted = |ours: Calls<'_>, state, name| posted(record(&outage, ours, &[], state), alarm, &[3_660], name);
    tells_apart("R21", [61, 59].map(|at| counted(&[(at, OK)], "sent", "late")));
    tells_apart("R21", [3_700, 3_600].map(|at| counted(&[(at, OK)], "sent", "waiting")));
    for state in ["expired", "failed", "unknown"] {
        tells_apart("R21", [state, "nothing"].map(|name| counted(&[], state, name)));
    }
}

pub fn check_views() {
    let [code, receipt] = [Family::Code, Family::Receipt].map(|family| day(Provider::Ses, family));
    let seen = |views: &Views, minutes| {
        let mut record = record(&code, &[], &[], "sent");
        record.reports.views = vec![views.clone(); minutes];
        record
    };
    let mut only_in = [(); 4].map(|()| Views::default());
    only_in[0].health.push(String::new());
    only_in[1].overview.insert(String::new());
    only_in[2].posts.insert(String::new());
    only_in[3].said_to_be_posted.insert(String::new());
    for (views, minutes) in only_in.iter().zip([0, 0, 1, 1]) {
        tells_apart("R22", [seen(views, minutes), seen(views, minutes + 1)]);
    }

    let posted = |ours: Calls<'_>, state, from_s: i64, until_s: i64| {
        let mut record = record(&code, ours, &[], state);
        record
            .reports
            .alarms
            .push(Alarm::read(from_s * SECOND_MS, "rows_late", ""));
        record
            .reports
            .ends
            .push((until_s * SECOND_MS, json!({ "alarm": "rows_late" })));
        record
    };
    tells_apart("R23", [900, 901].map(|at| posted(&[], "unknown", at, 999)));
    tells_apart("R23", [1_020, 1_021].map(|at| posted(&[(at, OK)], "sent", 60, 120)));
    tells_apart("R23", [&receipt, &code].map(|day| record(day, &[], &[], "failed")));
    tells_apart(
        "R23",
        [1, 2].map(|more| record(&receipt.clone().job(more, Family::Receipt, 0), &[], &[], "failed")),
    );
}

/// An alarm about something else does not tell the team of a missing code.
pub fn check_concerns() {
    let code = day(Provider::Ses, Family::Code).fallback(Provider::Resend);
    let posted = |state, alarms: &[(&str, &str)]| {
        let mut record = record(&code, &[], &[], state);
        let alarms = alarms.iter().map(|(code, text)| Alarm::read(MINUTE_MS, code, text));
        record.reports.alarms.extend(alarms);
        record
    };
    for (state, about_it, about_others) in [
        ("expired", "mails_expired", "outcomes_unknown"),
        ("unknown", "outcomes_unknown", "mails_expired"),
        ("failed", "mails_failing", "rows_late"),
        ("failed", "mails_failing", "requests_refused"),
        ("failed", "mails_failing", "sender_refused"),
        ("retry", "rows_late", "dead_letters"),
        ("retry", "provider_fails", "provider_down"),
        ("retry", "sending_paused", "bounces_high"),
    ] {
        tells_apart("R23", [about_it, about_others].map(|code| posted(state, &[(code, "")])));
    }
    for texts in [
        [
            "This concerns: receipt, sign_in_code (paused).",
            "This concerns: receipt.",
        ],
        ["It holds 3 emails.", "This concerns: emails."],
        ["Fix the account.", "It concerns the family account."],
        [
            "It holds all email, such as receipt.",
            "It holds email, such as receipt.",
        ],
        ["All email through ses waits.", "All email through resend waits."],
        ["Since 09:00; provider: resend, ses.", "Since 09:00; provider: resend."],
        ["Look at the Cloudflare dashboard.", "It goes through Cloudflare."],
    ] {
        tells_apart("R23", texts.map(|text| posted("retry", &[("rows_late", text)])));
    }
    let repeated = [
        ("rows_late", "receipt"),
        ("rows_late", "sign_in_code"),
        ("rows_late", "notice"),
    ];
    tells_apart("R23", [3, 1].map(|posts| posted("retry", &repeated[..posts])));
}

pub fn check_early_ends() {
    let ended = |day: &Day, code: &str, second: i64, left_at: i64| {
        let mut record = record(day, &[(left_at, OK)], &[], "sent");
        record.reports.alarms.push(Alarm::read(0, code, ""));
        record.reports.ends.push((second * SECOND_MS, json!({ "alarm": code })));
        record
    };
    let notice = day(Provider::Resend, Family::Notice);
    let failing = notice.clone().fault(Fault::FailsSomeNotices(0..HOUR_MS, UNAVAILABLE));
    tells_apart("R26", [3_600, 3_599].map(|at| ended(&failing, "rows_late", at, 4_000)));
    tells_apart(
        "R26",
        [900, 901].map(|left_at| ended(&failing, "rows_late", 900, left_at)),
    );
    tells_apart(
        "R26",
        ["bounces_high", "rows_late"].map(|code| ended(&failing, code, 900, 4_000)),
    );
    let with_room = |room| notice.clone().limit(Limit::PerUtcDay(room));
    tells_apart(
        "R26",
        [1, 0].map(|room| ended(&with_room(room), "sending_paused", 900, 4_000)),
    );
}

pub fn check_weeks() {
    let [whole, shortened] = ["week-smtp-10-a-day", "week-smtp-1000-a-day"].map(|name| named(name).remove(0));
    let posted = |week: &Day, times: &[i64]| {
        let mut record = record(week, &[], &[], "sent");
        let alarms = times.iter().map(|at| Alarm::read(*at, "rows_late", ""));
        record.reports.alarms.extend(alarms);
        record
    };
    tells_apart("R24", [&[0][..], &[0, 1]].map(|times| posted(&whole, times)));
    let outage_at = shortened.downtime().expect("an outage").start;
    tells_apart("R24", [outage_at, outage_at - 1].map(|at| posted(&shortened, &[at])));
    let [healthy, mut troubled] = [(); 2].map(|()| posted(&whole, &[]));
    troubled.reports.troubles.push((0, String::new()));
    tells_apart("R25", [healthy, troubled]);
}

/// Each family of the starter is sent by the same rules as one that the faults meet first.
pub fn check_families() {
    let rules = |family: &sealpost::mail::family::Family| {
        (
            family.urgent,
            family.bulk,
            family.batch,
            family.at_least_once,
            family.expires_after_s,
        )
    };
    let any_day = day(Provider::Ses, Family::Code);
    let played = fixed::FIRST_FAMILIES.map(|family| rules(project::rules_of(&any_day, family)));
    for family in project::starter_families() {
        assert!(played.contains(&rules(family)), "{}", family.name);
    }
}

/// Speed must not cost mail. Each day has the least number of codes that must arrive, and leaves at most one receipt
/// `unknown`.
pub fn check_outages_cost_no_more() {
    let store = open_store();
    for (name, codes_min) in [
        ("outage-ses-20s", 11),
        ("outage-ses-3m", 13),
        ("outage-ses-30m-checks-pass", 16),
        ("outage-cloudflare-30m", 16),
        ("outage-resend-30m", 26),
        ("outage-smtp-30m", 28),
        ("refused-password-smtp", 30),
    ] {
        let record = Record::play(&named(name)[0], &store, false);
        let count = |family, state| {
            let mails = record.day.wanted();
            mails
                .filter(|(number, mail)| mail.family == family && record.endings[*number].state == state)
                .count()
        };
        assert!(count(Family::Code, "sent") >= codes_min, "{name}");
        assert!(count(Family::Receipt, "unknown") <= 1, "{name}");
    }
}

pub fn check_same() {
    let store = open_store();
    let [first, other, again] = [1, 2, 1].map(|seed| Record::play(&random::day(seed), &store, true).trace);
    assert!(first == again && first != other);
}
