//! Short days that are drawn from a seed.

use std::ops::Range;

use super::day::{Day, Failure, Family, Fault, Limit, MINUTE_MS, Provider, SECOND_MS};
use crate::choices::{Choices, RandomStream};

/// A random day's name is this and its seed.
pub const NAME_PREFIX: &str = "random-";

const STREAM: RandomStream = RandomStream::RunPlan;
const FALLBACK_PERMILLE: u32 = 300;
const JOB_PERMILLE: u32 = 200;
const TYPOS_PERMILLE: u32 = 150;
const TROUBLE_AT_MS: Range<i64> = 5 * SECOND_MS..65 * SECOND_MS;
/// An outage lasts up to one of these times.
const OUTAGE_MS_MAX: [i64; 4] = [10 * SECOND_MS, MINUTE_MS, 3 * MINUTE_MS, 12 * MINUTE_MS];
/// For how long mails keep coming after the trouble.
const AFTERMATH_MS: i64 = 100 * SECOND_MS;
/// The longest gap between two mails of each family.
const GAPS_MS_MAX: [(Family, i64); 3] = [
    (Family::Code, 50 * SECOND_MS),
    (Family::Reset, 3 * MINUTE_MS),
    (Family::Receipt, 90 * SECOND_MS),
];
const JOB_MAILS: [usize; 3] = [10, 40, 120];

pub fn name(seed: u64) -> String {
    format!("{NAME_PREFIX}{seed}")
}

pub fn day(seed: u64) -> Day {
    let choices = &Choices::from_seed(seed);
    let provider = choices.one(STREAM, &Provider::ALL);
    let trouble_at = time_in(choices, TROUBLE_AT_MS);
    let mut day = with_trouble(Day::new(name(seed), provider), choices, trouble_at);
    if choices.chance(STREAM, FALLBACK_PERMILLE) {
        let others = Vec::from_iter(Provider::ALL.into_iter().filter(|other| *other != provider));
        day = day.fallback(choices.one(STREAM, &others));
    }
    let end = day.downtime().map_or(trouble_at, |time| time.end) + AFTERMATH_MS;
    let busyness = choices.one(STREAM, &[1, 1, 3]);
    for (family, gap_ms_max) in GAPS_MS_MAX {
        let gap_ms = || time_in(choices, 1..gap_ms_max / busyness);
        let times = std::iter::successors(Some(gap_ms()), |at| Some(at + gap_ms()));
        day = times
            .take_while(|at| *at < end)
            .fold(day, |day, at| day.job(1, family, at));
    }
    if day.fault == Fault::None || choices.chance(STREAM, JOB_PERMILLE) {
        let family = choices.one(
            STREAM,
            &[Family::Receipt, Family::Newsletter, Family::BatchedNewsletter],
        );
        day = day.job(choices.one(STREAM, &JOB_MAILS), family, time_in(choices, TROUBLE_AT_MS));
    }
    if choices.chance(STREAM, TYPOS_PERMILLE) {
        let (family, from) = (
            choices.one(STREAM, &[Family::Code, Family::Receipt]),
            time_in(choices, 0..end),
        );
        day = day.typos(4 * SECOND_MS, family, from..from + 20 * SECOND_MS);
    }
    day
}

fn with_trouble(day: Day, choices: &Choices, at: i64) -> Day {
    use Failure::{LostResponse, MailsOnly, Silence, Status};
    let time = at..at + time_in(choices, SECOND_MS..choices.one(STREAM, &OUTAGE_MS_MAX));
    let limit = match day.provider {
        Provider::Resend => choices.one(STREAM, &[Limit::SharedKey, Limit::PerSecond(2)]),
        Provider::Ses => Limit::PerSecond(1),
        Provider::Cloudflare => Limit::PerMinute(60),
        Provider::Smtp => choices.one(STREAM, &[Limit::Connections(3), Limit::PerMinute(30)]),
    };
    match choices.below(STREAM, 12) {
        0 => day,
        1 | 2 => day.limit(limit),
        3 => day.fault(Fault::ThrottlesOnce(at)),
        4 | 5 => day.fault(Fault::FailsOnce(
            at,
            choices.one(STREAM, &[Status(500), Status(503), LostResponse]),
        )),
        6 => day.fault(Fault::RefusesLogin(time)),
        _ => day.fault(Fault::Outage(
            time,
            choices.one(STREAM, &[Status(500), Status(503), Silence, MailsOnly]),
        )),
    }
}

pub fn time_in(choices: &Choices, range: Range<i64>) -> i64 {
    range.start + i64::from(choices.below(STREAM, u32::try_from(range.end - range.start).expect("minutes")))
}
