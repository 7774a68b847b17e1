//! Ordinary weeks at the providers that report events, with readers who complain and people who get several mails.
//!
//! As in `weeks.rs`, never fit these figures to the program. Most of them are guesses.

use super::address::Address::{self, Complains, Filtered, Full, Good, Greylisted, NoDomain, NoUser};
use super::aftermath::Subscription;
use super::day::Family::{Code, Mailing, Notice, Receipt};
use super::day::Provider::{self, Cloudflare, Resend, Ses};
use super::day::{DAY_MS, Day, HOUR_MS, MINUTE_MS, SECOND_MS};
use super::weeks::{NAME_PREFIX, WEEK_DAYS, Week, below, busy_time, share, spoil_addresses, take, with_daily_mail};
use crate::choices::Choices;

/// The mails of a day, the days that are played, and the newsletter's readers.
type Size = (usize, i64, usize);
const SMALL: Size = (10, WEEK_DAYS, 100);
const MEDIUM: Size = (300, WEEK_DAYS, 500);
const LARGE: Size = (3_000, 1, 1_000);

/// Of all mails, besides the mistyped sign-ups.
const ADDRESSES_PERMILLE: [(Address, usize); 4] = [(NoUser, 5), (Full, 5), (Filtered, 2), (Greylisted, 10)];
/// Of all mails, and how late their events are: as after a webhook's second and third retry at Resend.
const SLOW_EVENTS_PERMILLE: [(i64, usize); 2] = [(5 * MINUTE_MS, 10), (35 * MINUTE_MS, 1)];
const COMPLAINTS: usize = 2;
/// The other weeks ask `/health` each minute, which would make these too slow.
const MONITOR_INTERVAL_MINUTES: u8 = 10;

/// Each signs up at any hour, and every other one with an address that does not exist.
const BOTS_A_DAY: i64 = 5;
/// They are at the team's own domain, and one has made their address up. Each signs in and orders on every third day.
const TESTERS: [Address; 3] = [Good, Good, NoUser];
const DAYS_PER_TEST: usize = 3;
const ORDER_AFTER_MS: i64 = 5 * MINUTE_MS;

const BLOCKED_PEOPLE: usize = 3;
const CODES_OF_ONE_PERSON: i64 = 8;
const ASKS_AGAIN_AFTER_MS: i64 = 90 * SECOND_MS;
const READERS_PER_LATE_RESULT: usize = 5;
const LATE_RESULT_MS: i64 = 3 * HOUR_MS;

/// What a week has besides.
#[derive(Clone, Copy)]
enum Variant {
    Plain,
    /// The app sends a daily notice to a few people whose mailboxes are gone. A shortened week has all seven.
    Blocked,
    /// Somebody has mistyped their address in this way, and keeps asking for a code.
    EightCodes(Address),
    /// A part of the newsletter's results come hours late, and no event says that those mails are put off.
    LateResults,
}

/// A week's seed is its place in this list, so a new one goes at the end.
const WEEKS: [(Provider, Size, Variant); 14] = [
    (Resend, SMALL, Variant::Plain),
    (Ses, SMALL, Variant::Plain),
    (Cloudflare, SMALL, Variant::Plain),
    (Resend, SMALL, Variant::Blocked),
    (Ses, SMALL, Variant::EightCodes(NoUser)),
    (Resend, SMALL, Variant::EightCodes(NoDomain)),
    (Cloudflare, SMALL, Variant::LateResults),
    (Resend, MEDIUM, Variant::Plain),
    (Ses, MEDIUM, Variant::Blocked),
    (Cloudflare, MEDIUM, Variant::EightCodes(NoDomain)),
    (Resend, MEDIUM, Variant::LateResults),
    (Resend, LARGE, Variant::Plain),
    (Ses, LARGE, Variant::LateResults),
    (Cloudflare, LARGE, Variant::Blocked),
];

pub fn all() -> Vec<Day> {
    Vec::from_iter(
        (1..)
            .zip(WEEKS)
            .map(|(seed, (provider, size, variant))| week(seed, provider, size, variant)),
    )
}

fn week(seed: u64, provider: Provider, (mails_a_day, days, readers): Size, variant: Variant) -> Day {
    let choices = &Choices::from_seed(seed);
    let suffix = match variant {
        Variant::Plain => "",
        Variant::Blocked => "-blocked",
        Variant::EightCodes(_) => "-eight-codes",
        Variant::LateResults => "-late-results",
    };
    let name = format!("{NAME_PREFIX}events-{}-{mails_a_day}-a-day{suffix}", provider.name());
    let mut day = with_daily_mail(Day::new(name, provider), choices, mails_a_day, days);
    let codes = Vec::from_iter((0..day.mails.len()).filter(|number| day.mails[*number].family == Code));
    let (newsletter, newsletter_at) = (day.mails.len()..day.mails.len() + readers, busy_time(choices, days / 2));
    day = day.job(readers, Mailing, newsletter_at);
    spoil_addresses(&mut day, choices, &codes, &ADDRESSES_PERMILLE);
    let mut numbers = Vec::from_iter(0..day.mails.len());
    for (slow_ms, permille) in SLOW_EVENTS_PERMILLE {
        for _ in 0..share(day.mails.len(), permille) {
            day.slow_events_ms.insert(take(choices, &mut numbers), slow_ms);
        }
    }
    let mut reached = Vec::from_iter(newsletter.filter(|number| day.mails[*number].address == Good));
    for _ in 0..COMPLAINTS {
        day.mails[take(choices, &mut reached)].address = Complains;
    }
    day = with_bots_and_testers(day, choices, days);
    match variant {
        Variant::Plain => {}
        Variant::Blocked => {
            for _ in 0..BLOCKED_PEOPLE {
                let (person, at) = (day.mails.len(), busy_time(choices, 0) * days / WEEK_DAYS);
                day = (1..WEEK_DAYS).fold(day.to(NoUser, Notice, at), |day, later| {
                    day.again(person, NoUser, Notice, at + later * days * DAY_MS / WEEK_DAYS)
                });
            }
        }
        Variant::EightCodes(typo) => {
            let (person, at) = (day.mails.len(), busy_time(choices, days / 2));
            day = (1..CODES_OF_ONE_PERSON).fold(day.to(typo, Code, at), |day, later| {
                day.again(person, typo, Code, at + later * ASKS_AGAIN_AFTER_MS)
            });
        }
        Variant::LateResults => {
            for _ in 0..readers / READERS_PER_LATE_RESULT {
                day.slow_events_ms.insert(take(choices, &mut reached), LATE_RESULT_MS);
            }
        }
    }
    Day {
        watched_until: days * DAY_MS,
        subscription: Subscription::Results,
        skips_idle_time: mails_a_day == SMALL.0,
        week: Some(Week {
            days,
            deployments_at: Vec::new(),
            newsletter_at,
            monitor_interval_minutes: MONITOR_INTERVAL_MINUTES,
        }),
        ..day
    }
}

fn with_bots_and_testers(mut day: Day, choices: &Choices, days: i64) -> Day {
    for (bot, address) in (0..days * BOTS_A_DAY).zip([Good, NoUser].into_iter().cycle()) {
        day = day.to(address, Code, bot / BOTS_A_DAY * DAY_MS + below(choices, DAY_MS));
    }
    for address in TESTERS {
        let person = day.mails.len();
        day.team.insert(person);
        for number in (0..days).step_by(DAYS_PER_TEST) {
            let at = busy_time(choices, number);
            day = match number {
                0 => day.to(address, Code, at),
                _ => day.again(person, address, Code, at),
            };
            day = day.again(person, address, Receipt, at + ORDER_AFTER_MS);
        }
    }
    day
}
