//! Ordinary weeks: nothing happens that a person could mend, so every alarm is needless.
//!
//! Only a week that is noisy without it justifies an excuse in the rules about trouble. So never fit these figures to
//! the program. The shares of typos and bounces and the number of bots follow public reports; the others are guesses.

use super::address::{Address, Server};
use super::aftermath::Subscription;
use super::breach::Breach;
use super::day::Family::{self, Code, Mailing, Notice, Receipt, Reset};
use super::day::Provider::{self, Resend, Smtp};
use super::day::{DAY_MS, Day, Failure, Fault, HOUR_MS, Hiccup, MINUTE_MS, SECOND_MS, seconds};
use super::rates;
use super::record::Record;
use crate::choices::{Choices, RandomStream};

pub const NAME_PREFIX: &str = "week-";
const STREAM: RandomStream = RandomStream::RunPlan;
pub const WEEK_DAYS: i64 = 7;

/// The mails of a day, the days that are played, and the newsletter's readers. A week that is shortened to a day keeps
/// its newsletter, its outage and its deployments.
const SIZES: [(usize, i64, usize); 3] = [(10, WEEK_DAYS, 50), (1_000, 1, 500), (10_000, 1, 2_000)];
/// Of ten mails. Every other code is for a sign-up.
const MIX: [Family; 10] = [Code, Code, Code, Code, Reset, Receipt, Receipt, Receipt, Notice, Notice];
/// The first hours of each day, from nine in the morning, have most of its mail.
const BUSY_HOURS: i64 = 13;
const BUSY_PERMILLE: u32 = 850;
const LARGE_DOMAIN_PERMILLE: u32 = 400;

/// Bots sign strangers up, whose addresses are as good as anybody's. They come in bursts, at any hour.
const BOT_BURSTS_A_DAY: i64 = 3;
const BOT_BURST_CODES: i64 = 5;
const BOT_GAP_MS: i64 = 40 * SECOND_MS;

/// Of the sign-ups. The typos take turns.
const MISTYPED_PERMILLE: usize = 20;
const TYPOS: [Address; 3] = [Address::NoDomain, Address::NoUser, Address::DeadDomain];
/// Of all mails.
const ADDRESSES_PERMILLE: [(Address, usize); 3] =
    [(Address::NoUser, 10), (Address::Full, 5), (Address::Greylisted, 10)];
const HICCUPS_PERMILLE: [(Hiccup, usize); 2] = [(Hiccup::Error, 1), (Hiccup::Throttle, 2)];
const OUTAGE_MS: i64 = 45 * SECOND_MS;

const ALARMS_A_WEEK_MAX: usize = 1;
/// An alarm this soon after the outage or the newsletter has begun is put down to that.
const AFTER_WEEKLY_EVENT_MS: i64 = 20 * MINUTE_MS;

/// What a week has beyond a day's script.
#[derive(Clone, Debug)]
pub struct Week {
    /// How many of its days are played.
    pub days: i64,
    /// Each costs the tick of its minute, and the first adds a family.
    pub deployments_at: Vec<i64>,
    pub newsletter_at: i64,
    pub monitor_interval_minutes: u8,
}

pub fn all() -> Vec<Day> {
    let ways = [
        ("resend", Resend, Server::Postfix),
        ("smtp", Smtp, Server::Postfix),
        ("web-host", Smtp, Server::WebHost),
    ];
    let weeks = SIZES.into_iter().flat_map(|size| {
        ways.map(|(way, provider, server)| Day {
            server,
            ..week(format!("{NAME_PREFIX}{way}-{}-a-day", size.0), provider, size)
        })
    });
    weeks.collect()
}

/// The weeks of one size have the same mails, whichever way they take.
fn week(name: String, provider: Provider, (mails_a_day, days, readers): (usize, i64, usize)) -> Day {
    let choices = &Choices::from_seed(mails_a_day as u64);
    let busy_time = |day: i64| busy_time(choices, day);
    let mut day = with_daily_mail(Day::new(name, provider), choices, mails_a_day, days);
    let codes = Vec::from_iter((0..day.mails.len()).filter(|number| day.mails[*number].family == Code));
    for burst in 0..days * BOT_BURSTS_A_DAY {
        let at = burst / BOT_BURSTS_A_DAY * DAY_MS + below(choices, DAY_MS);
        day = day.each(BOT_GAP_MS, Code, at..at + BOT_BURST_CODES * BOT_GAP_MS);
    }
    let single_mails = day.mails.len();
    let newsletter_at = busy_time(days / 2);
    day = day.job(readers, Mailing, newsletter_at);
    spoil_addresses(&mut day, choices, &codes, &ADDRESSES_PERMILLE);

    // Each fault meets a mail, however quiet the app is.
    let mut numbers = Vec::from_iter(0..single_mails);
    for (hiccup, permille) in HICCUPS_PERMILLE {
        for _ in 0..share(day.mails.len(), permille) {
            day.hiccups
                .push((day.mails[take(choices, &mut numbers)].asked_at, hiccup));
        }
    }
    let outage_at = day.mails[choices.one(STREAM, &codes)].asked_at - SECOND_MS;
    Day {
        watched_until: days * DAY_MS,
        subscription: if provider == Smtp {
            Subscription::Nothing
        } else {
            Subscription::Results
        },
        week: Some(Week {
            days,
            deployments_at: Vec::from([0, days / 2, days * 4 / WEEK_DAYS].map(busy_time)),
            newsletter_at,
            monitor_interval_minutes: 1,
        }),
        ..day.fault(Fault::Outage(outage_at..outage_at + OUTAGE_MS, Failure::Status(503)))
    }
}

pub fn busy_time(choices: &Choices, day: i64) -> i64 {
    day * DAY_MS + below(choices, BUSY_HOURS * HOUR_MS)
}

pub fn with_daily_mail(mut day: Day, choices: &Choices, mails_a_day: usize, days: i64) -> Day {
    for number in 0..days {
        for family in MIX.into_iter().cycle().take(mails_a_day) {
            let at = if choices.chance(STREAM, BUSY_PERMILLE) {
                busy_time(choices, number)
            } else {
                (number + 1) * DAY_MS - below(choices, DAY_MS - BUSY_HOURS * HOUR_MS)
            };
            day = day.job(1, family, at);
        }
    }
    day
}

pub fn spoil_addresses(day: &mut Day, choices: &Choices, codes: &[usize], addresses_permille: &[(Address, usize)]) {
    for mail in &mut day.mails {
        mail.is_at_large_domain = choices.chance(STREAM, LARGE_DOMAIN_PERMILLE);
    }
    let mut sign_ups = Vec::from_iter(codes.iter().copied().step_by(2));
    for typo in TYPOS.into_iter().cycle().take(share(sign_ups.len(), MISTYPED_PERMILLE)) {
        day.mails[take(choices, &mut sign_ups)].address = typo;
    }
    for &(address, permille) in addresses_permille {
        // The large mailbox providers do not greylist, and are no company's.
        let mut numbers = Vec::from_iter((0..day.mails.len()).filter(|number| {
            let mail = day.mails[*number];
            let needs_small_domain = matches!(address, Address::Greylisted | Address::Filtered);
            mail.address == Address::Good && !(needs_small_domain && mail.is_at_large_domain)
        }));
        for _ in 0..share(day.mails.len(), permille) {
            day.mails[take(choices, &mut numbers)].address = address;
        }
    }
}

/// It is rounded up, so that even the smallest week has everything once.
pub const fn share(count: usize, permille: usize) -> usize {
    (count * permille).div_ceil(1_000)
}

pub fn below(choices: &Choices, bound: i64) -> i64 {
    i64::from(choices.below(STREAM, u32::try_from(bound).expect("at most a day")))
}

pub fn take(choices: &Choices, numbers: &mut Vec<usize>) -> usize {
    numbers.swap_remove(choices.below(STREAM, u32::try_from(numbers.len()).expect("thousands")) as usize)
}

/// Counts the posts of a whole week, repeated ones too, except the first for each rate that really is too high. A day
/// that stands for a week has those of the outage and the newsletter once, and would have any other on each of its
/// days.
pub fn noisy_week(record: &Record) -> Option<Breach> {
    let (week, alarms) = (record.day.week.as_ref()?, Vec::from_iter(rates::other_alarms(record)));
    let outage_at = record.day.downtime().map(|time| time.start);
    let weekly_events = Vec::from_iter(outage_at.into_iter().chain([week.newsletter_at]));
    let times_a_week = |at: i64| {
        let is_weekly = (weekly_events.iter()).any(|from| (*from..from + AFTER_WEEKLY_EVENT_MS).contains(&at));
        if is_weekly { 1 } else { (WEEK_DAYS / week.days) as usize }
    };
    let posts: usize = alarms.iter().map(|alarm| times_a_week(alarm.at)).sum();
    (posts > ALARMS_A_WEEK_MAX).then(|| {
        let list = Vec::from_iter(
            alarms
                .iter()
                .map(|alarm| format!("{} at {} s", alarm.code, seconds(alarm.at))),
        );
        Breach::counted(posts, format!("{posts} a week, from {}", list.join(", ")))
    })
}

pub fn unhealthy_week(record: &Record) -> Option<Breach> {
    let troubles = &record.reports.troubles;
    let (at, code) = troubles.first()?;
    let what = format!(
        "it failed for {} min, first with {code} at {} s",
        troubles.len(),
        seconds(*at)
    );
    Some(Breach::counted(troubles.len(), what))
}
