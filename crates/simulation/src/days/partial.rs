//! The table's days on which only a part of the mail is in trouble, or only one address.

use super::address::{Address, Server};
use super::day::Family::{Code, Notice, Offer, Receipt};
use super::day::Provider::{Resend, Smtp};
use super::day::{Day, Failure, Fault, HOUR_MS, Hiccup, Limit, MIDNIGHT_MS, MINUTE_MS, SECOND_MS};
use super::fixed::FAMILY_SEPARATOR;

/// It does not coincide with a tick.
const FIRST_MAIL_MS: i64 = 7 * SECOND_MS;

/// Every third notice fails for an hour, while codes, receipts and the other notices flow.
fn some_notices(name: &str, failure: Failure, from: i64) -> Day {
    let time = from..from + HOUR_MS;
    let end = time.end + 5 * MINUTE_MS;
    Day::new(format!("some-notices-{name}"), Resend)
        .each(MINUTE_MS, Notice, FIRST_MAIL_MS..end)
        .each(MINUTE_MS, Code, FIRST_MAIL_MS + 14 * SECOND_MS..end)
        .each(MINUTE_MS, Receipt, FIRST_MAIL_MS + 39 * SECOND_MS..end)
        .fault(Fault::FailsSomeNotices(time, failure))
}

/// The provider works, but the mailing's own pace lets only a third of it out before its deadline.
fn cut_off_mailing() -> Day {
    Day::new("mailing-cut-off", Resend).job(30, Offer, FIRST_MAIL_MS)
}

/// A quiet app's last mail goes to a mistyped domain.
fn last_typos() -> Vec<Day> {
    let mut days = Vec::new();
    for (status, address) in [(451, Address::DeadDomain), (550, Address::NoDomain)] {
        for (suffix, family) in [(String::new(), Code), (format!("{FAMILY_SEPARATOR}receipt"), Receipt)] {
            let mut day = Day::new(format!("last-typo-web-host-{status}{suffix}"), Smtp)
                .job(1, Code, FIRST_MAIL_MS)
                .job(1, family, FIRST_MAIL_MS + 30 * MINUTE_MS);
            (day.server, day.mails[1].address, day.watched_until) = (Server::WebHost, address, 3 * HOUR_MS);
            days.push(day);
        }
    }
    days
}

/// The quota is used up over seven hours before it is renewed, and one of the calls that test it gets a 500.
fn error_in_quota_pause() -> Day {
    let at = MIDNIGHT_MS - 8 * HOUR_MS + FIRST_MAIL_MS;
    Day {
        hiccups: vec![(at + HOUR_MS, Hiccup::Error)],
        ..Day::new("one-500-in-quota-pause", Resend)
            .limit(Limit::PerUtcDay(100))
            .each(10 * SECOND_MS, Receipt, at..at + 110 * 10 * SECOND_MS)
    }
}

/// Seven bots sign up with an address that the provider refuses, and then it is down for half an hour.
fn bots_before_outage() -> Day {
    let outage = 5 * MINUTE_MS..35 * MINUTE_MS;
    Day::new("bots-then-outage-resend", Resend)
        .job(1, Code, FIRST_MAIL_MS)
        .typos(30 * SECOND_MS, Code, MINUTE_MS + FIRST_MAIL_MS..270 * SECOND_MS)
        .each(
            30 * SECOND_MS,
            Code,
            outage.start + FIRST_MAIL_MS..outage.end + 5 * MINUTE_MS,
        )
        .fault(Fault::Outage(outage, Failure::Status(503)))
}

pub fn all() -> Vec<Day> {
    let days = vec![
        some_notices("500", Failure::Status(500), 5 * MINUTE_MS),
        some_notices("500-from-the-start", Failure::Status(500), 0),
        some_notices("silent", Failure::Silence, 5 * MINUTE_MS),
        some_notices("silent-from-the-start", Failure::Silence, 0),
        cut_off_mailing(),
        error_in_quota_pause(),
        bots_before_outage(),
    ];
    [days, last_typos()].concat()
}
