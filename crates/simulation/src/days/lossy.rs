//! Random days on which the provider works, and mail is lost behind it in any way that the models know.

use std::ops::Range;

use super::address::{Address, Server};
use super::aftermath::{COMPLAINT_AFTER_MS, Called, Mishap, Objection, Pretext, Servers, Subscription};
use super::day::Family::{self, Code, Notice, Receipt, Reset};
use super::day::{Day, HOUR_MS, MINUTE_MS, Provider, SECOND_MS};
use super::random::time_in;
use crate::choices::{Choices, RandomStream};

/// Such a day's name is this and its seed.
pub const NAME_PREFIX: &str = "random-lossy-";

const STREAM: RandomStream = RandomStream::RunPlan;
const FAMILIES: [Family; 6] = [Code, Code, Reset, Receipt, Receipt, Notice];
/// The longest gap between two mails is one of these.
const GAPS_MS_MAX: [i64; 3] = [15 * SECOND_MS, MINUTE_MS, 3 * MINUTE_MS];
/// How many mails come before the loss, during it and after it.
const MAILS: [Range<i64>; 3] = [4..16, 3..48, 0..16];
/// How many of the mails the large mailbox provider gets, and how many one company.
const DOMAIN_PERMILLE: [u32; 3] = [100, 300, 600];
/// Of the mails that a loss could meet, it passes over so many.
const SPARED_PERMILLE: [u32; 4] = [0, 0, 250, 600];
const ONE_FAMILY_PERMILLE: u32 = 250;
/// Of the days with events, so many also have the team's own address blocked.
const BLOCKED_TEAM_PERMILLE: u32 = 250;
const TEAM_MAILS: Range<i64> = 3..14;
/// A day goes on for this long after its last mail, which is more than any post may take.
const WATCHED_MS: i64 = 20 * MINUTE_MS;

pub fn name(seed: u64) -> String {
    format!("{NAME_PREFIX}{seed}")
}

pub fn day(seed: u64) -> Day {
    let choices = &Choices::from_seed(seed);
    let (mut day, time) = with_mail(Day::new(name(seed), choices.one(STREAM, &Provider::ALL)), choices);
    let spared_permille = choices.one(STREAM, &SPARED_PERMILLE);
    let family = (choices.chance(STREAM, ONE_FAMILY_PERMILLE)).then(|| choices.one(STREAM, &FAMILIES));
    for (number, mail) in day.mails.iter().enumerate() {
        if choices.chance(STREAM, spared_permille) || family.is_some_and(|family| family != mail.family) {
            day.spared.insert(number);
        }
    }
    let servers = choices.one(
        STREAM,
        &[Servers::All, Servers::All, Servers::LargeProvider, Servers::Company],
    );
    if day.provider == Provider::Smtp {
        refuse_recipients(&mut day, choices, servers, &time);
    } else {
        let mishap = mishap(choices, servers, day.provider);
        let lasts_on = choices.one(STREAM, &[0, 0, HOUR_MS]);
        day.mishap = Some((mishap, time.start..time.end + lasts_on));
        day.subscription = choices.one(STREAM, &[Subscription::Everything, Subscription::Results]);
        if choices.chance(STREAM, BLOCKED_TEAM_PERMILLE) {
            day = with_blocked_team(day, choices, time.start);
        }
    }
    day.watched_until = day.mails.iter().map(|mail| mail.asked_at).max().expect("a mail") + WATCHED_MS;
    day
}

/// Adds mail to different people, and returns the time in which some of it is to be lost.
fn with_mail(mut day: Day, choices: &Choices) -> (Day, Range<i64>) {
    let gap_ms_max = choices.one(STREAM, &GAPS_MS_MAX);
    let [large_permille, company_permille] = [(); 2].map(|()| choices.one(STREAM, &DOMAIN_PERMILLE));
    let (mut at, mut colleagues) = (0, Vec::new());
    let ends = MAILS.map(|count| {
        for _ in 0..time_in(choices, count) {
            at += time_in(choices, SECOND_MS..gap_ms_max);
            let (family, is_at_large_domain) = (choices.one(STREAM, &FAMILIES), choices.chance(STREAM, large_permille));
            if !is_at_large_domain && choices.chance(STREAM, company_permille) {
                colleagues.push((family, at));
            } else {
                day = day.clone().job(1, family, at);
                day.mails.last_mut().expect("just added").is_at_large_domain = is_at_large_domain;
            }
        }
        // The last mail has its result by then.
        at += 10 * SECOND_MS;
        at
    });
    day.colleagues = day.mails.len()..day.mails.len() + colleagues.len();
    let day = (colleagues.into_iter()).fold(day, |day, (family, at)| day.to(Address::Good, family, at));
    (day, ends[0]..ends[1])
}

fn mishap(choices: &Choices, servers: Servers, provider: Provider) -> Mishap {
    use Objection::{BlockList, Content, Disguised, Dmarc, OwnPolicy};
    let called = choices.one(STREAM, &[Called::Permanent, Called::Transient]);
    match choices.below(STREAM, 12) {
        0..3 => Mishap::Refused(
            servers,
            choices.one(STREAM, &[Dmarc, BlockList, Content, OwnPolicy]),
            called,
        ),
        3 | 4 => Mishap::Refused(servers, Disguised, called),
        5..8 => Mishap::PutOff(servers, choices.one(STREAM, &[Pretext::Reputation, Pretext::Busy])),
        8 => Mishap::Late(choices.one(STREAM, &[5 * MINUTE_MS, 20 * MINUTE_MS, 2 * HOUR_MS])),
        9 if provider == Provider::Resend => choices.one(STREAM, &[Mishap::Disabled, Mishap::OtherSecret]),
        9 => Mishap::Disabled,
        10 => Mishap::Dropped,
        _ => Mishap::Listed,
    }
}

/// A mail server has no events. It refuses or defers the recipients in the dialogue, in words about their addresses.
fn refuse_recipients(day: &mut Day, choices: &Choices, servers: Servers, time: &Range<i64>) {
    use Address::{DeadDomain, Filtered, Full, NoDomain, NoUser};
    day.mishap = Some((Mishap::Denied, time.clone()));
    day.server = choices.one(STREAM, &[Server::Postfix, Server::WebHost]);
    let address = choices.one(STREAM, &[NoUser, NoUser, Full, Filtered, NoDomain, DeadDomain]);
    for (number, mail) in day.mails.iter_mut().enumerate() {
        let is_there = match servers {
            Servers::All => true,
            Servers::LargeProvider => mail.is_at_large_domain,
            Servers::Company => day.colleagues.contains(&number),
        };
        if is_there && time.contains(&mail.asked_at) && !day.spared.contains(&number) {
            mail.address = address;
        }
    }
}

/// The team's own address takes a notice. The next bounces or is reported as spam, and the app keeps writing to it.
/// Both come before this time, from which on events may be lost, so the whole day is moved back for them.
fn with_blocked_team(mut day: Day, choices: &Choices, mishap_at: i64) -> Day {
    let lead_ms = COMPLAINT_AFTER_MS + 2 * MINUTE_MS;
    day.mails.iter_mut().for_each(|mail| mail.asked_at += lead_ms);
    day.mishap = (day.mishap).map(|(mishap, time)| (mishap, time.start + lead_ms..time.end + lead_ms));
    let (person, address) = (
        day.mails.len(),
        choices.one(STREAM, &[Address::NoUser, Address::Complains]),
    );
    day.team.insert(person);
    day = (day.to(Address::Good, Notice, SECOND_MS)).again(person, address, Notice, MINUTE_MS);
    let mut at = lead_ms + time_in(choices, 0..2 * mishap_at);
    for _ in 0..time_in(choices, TEAM_MAILS) {
        at += time_in(choices, SECOND_MS..3 * MINUTE_MS);
        day = day.again(person, Address::Good, Notice, at);
    }
    day
}
