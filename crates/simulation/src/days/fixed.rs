//! The days of the table.

use std::sync::LazyLock;

use super::day::Family::{self, Account, BatchedNewsletter, Code, Mailing, Newsletter, Receipt, Reset, Welcome};
use super::day::Provider::{Cloudflare, Resend, Ses, Smtp};
use super::day::{DAY_MS, Day, Failure, Fault, HOUR_MS, Limit, MIDNIGHT_MS, MINUTE_MS, Provider, SECOND_MS};
use super::{accepted, event_weeks, guesses, partial, quiet, weeks};

/// When each family's first mail is asked for. None coincides with a tick.
const FIRST_CODE_MS: i64 = 7 * SECOND_MS;
const FIRST_RECEIPT_MS: i64 = 16 * SECOND_MS;
const FIRST_RESET_MS: i64 = 49 * SECOND_MS;
/// When a fault or a large job begins.
const TROUBLE_AT_MS: i64 = 33 * SECOND_MS;
/// For how long mails keep coming after an outage.
const AFTERMATH_MS: i64 = 5 * MINUTE_MS;

const RECEIPTS: usize = 300;
const MAILING_MAILS: usize = 1_500;
const OUTAGES_MS: [(&str, i64); 3] = [("20s", 20 * SECOND_MS), ("3m", 3 * MINUTE_MS), ("30m", 30 * MINUTE_MS)];
const UNAVAILABLE: Failure = Failure::Status(503);

/// The families that a fault meets first. The starter's others have the rules of `receipt`.
pub const FIRST_FAMILIES: [Family; 5] = [Code, Reset, Account, Receipt, Mailing];
/// In the name of a play, it stands between the day and the family that was put first.
///
/// Families with the same rules share a play, whose name is like `one-503-ses+receipt`.
pub const FAMILY_SEPARATOR: char = '+';

const CROWD_MAILS: usize = 1_000;
const SIGN_UPS: i64 = 170;
const LATER_CODES: i64 = 20;
/// A launch is at nine in the evening, UTC.
const LAUNCH_AT_MS: i64 = MIDNIGHT_MS - 3 * HOUR_MS + FIRST_CODE_MS;

/// The days that are also played through Resend's API.
const THROUGH_EMAILS: [&str; 14] = [
    "limit-resend-10-a-second",
    "one-429-resend",
    "one-503-ses",
    "typos-resend",
    "outage-resend-20s",
    "outage-ses-3m",
    "outage-smtp-3m",
    "crowd-resend",
    "crowd-ses",
    "crowd-smtp",
    "crowd-ses-free-plan",
    "quota-resend-100-a-day",
    "quota-smtp-100-an-hour",
    "key-resend",
];

/// Every play of every day.
pub fn all() -> &'static [Day] {
    static PLAYS: LazyLock<Vec<Day>> = LazyLock::new(plays);
    &PLAYS
}

fn plays() -> Vec<Day> {
    let days = [
        limits(),
        single_faults(),
        mailings(),
        mistakes(),
        outages(),
        crowds(),
        quotas(),
        slow_calls(),
        new_keys(),
    ];
    let mut plays = Vec::new();
    for day in days.concat() {
        plays.push(day.clone());
        plays.extend(FIRST_FAMILIES.into_iter().filter_map(|family| with_first(&day, family)));
        if THROUGH_EMAILS.contains(&day.name.as_str()) {
            plays.push(day.through_emails());
        }
    }
    plays.extend(partial::all());
    plays.extend(accepted::all());
    plays.extend(guesses::all());
    // These are long, so only one other family comes first: one that neither expires nor may be sent twice.
    for day in quiet::all() {
        plays.push(day.clone());
        plays.extend(with_first(&day, Receipt));
    }
    plays.extend(weeks::all());
    plays.extend(event_weeks::all());
    plays
}

/// Whether `test:release` has the time for this play.
pub fn is_quick(play: &Day) -> bool {
    let name = play.name.as_str();
    if ["crowd-", "quota-", "quiet-", weeks::NAME_PREFIX]
        .iter()
        .any(|kind| name.starts_with(kind))
    {
        matches!(
            name,
            "crowd-resend-emails"
                | "quota-resend-100-a-day"
                | "quota-resend-upgrade-next-morning"
                | "quiet-smtp-1h"
                | "week-smtp-1000-a-day"
        )
    } else {
        !name.contains(FAMILY_SEPARATOR) || name.starts_with("one-503-")
    }
}

/// Gives this family to the first mail that meets the day's fault, unless it has it already.
fn with_first(day: &Day, family: Family) -> Option<Day> {
    let from = match &day.fault {
        Fault::None | Fault::FailsSomeNotices(..) => return None,
        Fault::Slow(_) => 0,
        Fault::ThrottlesOnce(at) | Fault::FailsOnce(at, _) => *at,
        Fault::Outage(time, _) | Fault::RefusesLogin(time) => time.start,
    };
    let mut day = day.clone();
    day.name = format!("{}{FAMILY_SEPARATOR}{}", day.name, family.name());
    let first = day
        .mails
        .iter_mut()
        .filter(|mail| mail.asked_at >= from)
        .min_by_key(|mail| mail.asked_at)?;
    (std::mem::replace(&mut first.family, family) != family).then_some(day)
}

/// A code each 30 seconds, a receipt each minute, and a password reset every other minute.
fn usual(name: impl Into<String>, provider: Provider, until: i64) -> Day {
    Day::new(name, provider)
        .each(30 * SECOND_MS, Code, FIRST_CODE_MS..until)
        .each(MINUTE_MS, Receipt, FIRST_RECEIPT_MS + 30 * SECOND_MS..until)
        .each(2 * MINUTE_MS, Reset, FIRST_RESET_MS..until)
}

fn limits() -> Vec<Day> {
    let day = |name, provider, minutes: i64| {
        Day::new(format!("limit-{name}"), provider)
            .each(7 * SECOND_MS, Code, FIRST_CODE_MS..minutes * MINUTE_MS)
            .job(RECEIPTS, Receipt, TROUBLE_AT_MS)
    };
    vec![
        day("resend-10-a-second", Resend, 2),
        day("resend-shared-key", Resend, 3).limit(Limit::SharedKey),
        day("ses-14-a-second", Ses, 2),
        day("ses-1-a-second", Ses, 5).limit(Limit::PerSecond(1)),
        day("microsoft-3-connections", Smtp, 3).limit(Limit::Connections(3)),
        day("exchange-30-a-minute", Smtp, 5).limit(Limit::PerMinute(30)),
        day("cloudflare-60-a-minute", Cloudflare, 5).limit(Limit::PerMinute(60)),
    ]
}

fn single_faults() -> Vec<Day> {
    let once = |status| Fault::FailsOnce(TROUBLE_AT_MS, Failure::Status(status));
    vec![
        usual("one-429-resend", Resend, 2 * MINUTE_MS).fault(Fault::ThrottlesOnce(TROUBLE_AT_MS)),
        usual("one-503-ses", Ses, 2 * MINUTE_MS).fault(once(503)),
        usual("one-503-cloudflare", Cloudflare, 2 * MINUTE_MS).fault(once(503)),
        usual("one-500-resend-fallback", Resend, 35 * MINUTE_MS)
            .fault(once(500))
            .fallback(Ses),
        usual("one-500-ses-fallback", Ses, 35 * MINUTE_MS)
            .fault(once(500))
            .fallback(Resend),
    ]
}

fn mailings() -> Vec<Day> {
    let day = |name, provider, family| {
        Day::new(format!("mailing-{name}"), provider)
            .each(30 * SECOND_MS, Code, FIRST_CODE_MS..6 * MINUTE_MS)
            .each(20 * SECOND_MS, Receipt, FIRST_RECEIPT_MS..6 * MINUTE_MS)
            .job(MAILING_MAILS, family, TROUBLE_AT_MS)
    };
    vec![
        day("resend-unbatched", Resend, Newsletter),
        day("smtp-unbatched", Smtp, Newsletter),
        day("microsoft-unbatched", Smtp, Newsletter).limit(Limit::Connections(3)),
        day("ses-batch-fallback", Ses, BatchedNewsletter).fallback(Resend),
        day("ses-down-batch-fallback", Ses, BatchedNewsletter)
            .fault(Fault::Outage(0..30 * MINUTE_MS, UNAVAILABLE))
            .fallback(Resend),
        Day::new("newsletters-smtp-100-an-hour", Smtp)
            .limit(Limit::PerHour(100))
            .each(10 * MINUTE_MS, Code, FIRST_CODE_MS..HOUR_MS + 20 * MINUTE_MS)
            .job(150, Newsletter, TROUBLE_AT_MS),
    ]
}

fn mistakes() -> Vec<Day> {
    let typos = |provider: Provider| {
        usual(format!("typos-{}", provider.name()), provider, 4 * MINUTE_MS)
            .typos(5 * SECOND_MS, Code, TROUBLE_AT_MS..2 * MINUTE_MS)
            .typos(15 * SECOND_MS, Receipt, FIRST_RECEIPT_MS..2 * MINUTE_MS)
    };
    let refusal = TROUBLE_AT_MS..TROUBLE_AT_MS + 30 * MINUTE_MS;
    let password = usual("refused-password-smtp", Smtp, refusal.end + AFTERMATH_MS).fault(Fault::RefusesLogin(refusal));
    vec![typos(Resend), typos(Smtp), password]
}

fn outages() -> Vec<Day> {
    let day = |provider: Provider, (length, length_ms): (&str, i64), suffix, failure| {
        let time = TROUBLE_AT_MS..TROUBLE_AT_MS + length_ms;
        let name = format!("outage-{}-{length}{suffix}", provider.name());
        usual(name, provider, time.end + AFTERMATH_MS).fault(Fault::Outage(time, failure))
    };
    let [short, medium, long] = OUTAGES_MS;
    let mut days = Vec::new();
    for provider in Provider::ALL {
        days.extend(OUTAGES_MS.map(|length| day(provider, length, "", UNAVAILABLE)));
    }
    let night = TROUBLE_AT_MS..TROUBLE_AT_MS + 30 * MINUTE_MS;
    days.extend([
        day(Ses, long, "-checks-pass", Failure::MailsOnly),
        day(Resend, medium, "-silent", Failure::Silence),
        // No new mail reveals the recovery.
        Day::new("outage-resend-30m-no-codes", Resend)
            .each(MINUTE_MS, Receipt, FIRST_RECEIPT_MS..night.end)
            .fault(Fault::Outage(night, UNAVAILABLE)),
        day(Resend, medium, "-fallback", UNAVAILABLE).fallback(Ses),
        day(Ses, long, "-fallback", UNAVAILABLE).fallback(Resend),
        day(Cloudflare, short, "-fallback", UNAVAILABLE).fallback(Smtp),
        day(Smtp, medium, "-fallback", UNAVAILABLE).fallback(Cloudflare),
    ]);
    days
}

/// Ten requests of 100 ordinary mails, and lone mails beside them. Half of all go to one domain.
fn crowds() -> Vec<Day> {
    let day = |provider: Provider, is_on_free_plan| {
        let plan = if is_on_free_plan { "-free-plan" } else { "" };
        let mut day = Day::new(format!("crowd-{}{plan}", provider.name()), provider)
            .job(CROWD_MAILS, Receipt, TROUBLE_AT_MS)
            .each(7 * SECOND_MS, Receipt, FIRST_RECEIPT_MS..4 * MINUTE_MS)
            .each(13 * SECOND_MS, Code, FIRST_CODE_MS..4 * MINUTE_MS);
        for (number, mail) in day.mails.iter_mut().enumerate() {
            mail.is_at_large_domain = number.is_multiple_of(2);
        }
        Day { is_on_free_plan, ..day }
    };
    vec![day(Resend, false), day(Ses, false), day(Smtp, false), day(Ses, true)]
}

/// A launch, in which each sign-up has a code and a welcome mail, and more codes in the time after it.
fn quotas() -> Vec<Day> {
    let launch = |name: &str, provider, limit, gap_ms: i64, later_at: i64, later_ms: i64| {
        let (end, later_gap_ms) = (LAUNCH_AT_MS + SIGN_UPS * gap_ms, later_ms / LATER_CODES);
        Day::new(format!("quota-{name}"), provider)
            .limit(limit)
            .each(gap_ms, Code, LAUNCH_AT_MS..end)
            .each(gap_ms, Welcome, LAUNCH_AT_MS + gap_ms / 2..end)
            .each(later_gap_ms, Code, later_at + later_gap_ms / 2..later_at + later_ms)
    };
    let resend =
        |name, later_at, later_ms| launch(name, Resend, Limit::PerUtcDay(100), 40 * SECOND_MS, later_at, later_ms);
    let upgraded = |name, at| Day {
        upgrade_at: Some(at),
        ..resend(name, at, 20 * MINUTE_MS)
    };
    vec![
        resend("resend-100-a-day", MIDNIGHT_MS + FIRST_CODE_MS, DAY_MS),
        launch(
            "ses-200-a-day",
            Ses,
            Limit::PerDay(200),
            40 * SECOND_MS,
            LAUNCH_AT_MS + DAY_MS,
            DAY_MS,
        ),
        launch(
            "smtp-100-an-hour",
            Smtp,
            Limit::PerHour(100),
            10 * SECOND_MS,
            LAUNCH_AT_MS + HOUR_MS,
            HOUR_MS,
        ),
        launch(
            "smtp-30-a-minute",
            Smtp,
            Limit::PerMinute(30),
            SECOND_MS,
            LAUNCH_AT_MS + 3 * MINUTE_MS,
            10 * MINUTE_MS,
        ),
        upgraded("resend-upgrade-at-once", LAUNCH_AT_MS + 2 * HOUR_MS),
        upgraded("resend-upgrade-next-morning", LAUNCH_AT_MS + 10 * HOUR_MS),
    ]
}

fn slow_calls() -> Vec<Day> {
    let hang = |provider: Provider, fallback| {
        usual(format!("hang-{}-fallback", provider.name()), provider, 6 * MINUTE_MS)
            .fault(Fault::Outage(
                TROUBLE_AT_MS..TROUBLE_AT_MS + 3 * MINUTE_MS,
                Failure::Silence,
            ))
            .fallback(fallback)
    };
    vec![
        usual("slow-ses-12s", Ses, 15 * MINUTE_MS).fault(Fault::Slow(12 * SECOND_MS)),
        // More codes in one request than an inline send has connections.
        Day::new("slow-ses-12s-eight-codes", Ses)
            .job(8, Code, FIRST_CODE_MS)
            .fault(Fault::Slow(12 * SECOND_MS)),
        hang(Ses, Resend),
        hang(Resend, Ses),
        hang(Smtp, Ses),
    ]
}

/// A key is refused until a deployment replaces it.
fn new_keys() -> Vec<Day> {
    let at = TROUBLE_AT_MS + 20 * MINUTE_MS;
    Vec::from([Resend, Ses, Smtp].map(|provider| {
        Day {
            new_key_at: Some(at),
            ..usual(format!("key-{}", provider.name()), provider, at + AFTERMATH_MS)
                .fault(Fault::RefusesLogin(TROUBLE_AT_MS..at))
        }
    }))
}
