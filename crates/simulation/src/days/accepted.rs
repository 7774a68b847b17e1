//! The table's days on which the provider accepts every mail, and what matters comes afterwards.

use std::ops::Range;

use super::address::Address::{
    self, Complains, DeadDomain, Full, Good, Greylisted, NoDomain, NoUser, OverQuota, Unexplained,
};
use super::aftermath::Called::{Permanent, Transient};
use super::aftermath::Objection::{BlockList, Content, Disguised, Dmarc, OwnPolicy};
use super::aftermath::{Mishap, Pretext, Servers, Subscription};
use super::day::Family::{Code, Mailing, Notice, Receipt};
use super::day::Provider::{self, Cloudflare, Resend, Ses};
use super::day::{DAY_MS, Day, HOUR_MS, MINUTE_MS, SECOND_MS};

/// Ten codes are delivered before this minute, and twelve come from it on.
const MISHAP_MINUTE: i64 = 10;
const TWELVE_MINUTES: Range<i64> = at(MISHAP_MINUTE)..at(MISHAP_MINUTE + 12);
/// A day goes on for this long after its last mail, which is more than any post may take.
const WATCHED_MS: i64 = 20 * MINUTE_MS;
/// With so many, a family is large, and twelve bounces are too few for an alarm about their rate.
const BUSY_CODES: i64 = 600;
const COLLEAGUES: usize = 5;

/// A time in this minute that does not coincide with a tick.
const fn at(minute: i64) -> i64 {
    minute * MINUTE_MS + 7 * SECOND_MS
}

fn empty(provider: Provider, name: &str) -> Day {
    Day {
        subscription: Subscription::Everything,
        ..Day::new(format!("arrival-{}-{name}", provider.name()), provider)
    }
}

fn after_deliveries(provider: Provider, name: &str) -> Day {
    empty(provider, name).each(MINUTE_MS, Code, at(0)..at(MISHAP_MINUTE))
}

/// The mishap meets the twelve codes, and lasts for an hour.
fn twelve_codes(provider: Provider, name: &str, mishap: Mishap) -> Day {
    Day {
        mishap: Some((mishap, at(MISHAP_MINUTE)..at(MISHAP_MINUTE) + HOUR_MS)),
        ..after_deliveries(provider, name).each(MINUTE_MS, Code, TWELVE_MINUTES)
    }
}

/// Moves the twelve codes to the large mailbox provider, and adds codes to other domains between and after them.
fn beside_other_mail(day: Day) -> Day {
    let others_from = day.mails.len();
    let mut day = day.each(MINUTE_MS, Code, at(MISHAP_MINUTE) + 30 * SECOND_MS..at(40));
    for (number, mail) in day.mails.iter_mut().enumerate() {
        if mail.asked_at >= TWELVE_MINUTES.start {
            mail.is_at_large_domain = number < others_from;
        }
    }
    day
}

/// Adds a code to somebody who has had a mail, and whose address is now in this state.
fn again(day: Day, person: usize, address: Address, asked_at: i64) -> Day {
    Day {
        skips_idle_time: true,
        ..day.again(person, address, Code, asked_at)
    }
}

/// The day's last codes go to these addresses, so no later delivery shows that all is well.
fn ending_with(provider: Provider, name: &str, addresses: &[Address]) -> Day {
    let mut day = after_deliveries(provider, name);
    for (minute, address) in (MISHAP_MINUTE..).zip(addresses) {
        day = day.to(*address, Code, at(minute));
    }
    day
}

fn colleagues(provider: Provider, name: &str, address: Address) -> Day {
    let day = ending_with(provider, name, &[address; COLLEAGUES]);
    Day {
        colleagues: day.mails.len() - COLLEAGUES..day.mails.len(),
        ..day
    }
}

fn troubles(provider: Provider) -> Vec<Day> {
    let day = |name, mishap| twelve_codes(provider, name, mishap);
    let all = |objection, called| Mishap::Refused(Servers::All, objection, called);
    let dmarc = day("dmarc-permanent", all(Dmarc, Permanent));
    let last = dmarc.mails.len() - 1;
    vec![
        Day {
            watched_until: TWELVE_MINUTES.end + 2 * HOUR_MS,
            ..day("2h-late", Mishap::Late(2 * HOUR_MS))
        },
        day("events-disabled", Mishap::Disabled),
        Day {
            watched_until: at(MISHAP_MINUTE + 2) + HOUR_MS,
            ..beside_other_mail(day(
                "put-off",
                Mishap::PutOff(Servers::LargeProvider, Pretext::Reputation),
            ))
        },
        // Eight would be a quarter of all mail.
        receipts_put_off(provider, "receipts-put-off", 7),
        demo_requests(provider, "team-complains", Complains),
        dmarc,
        day("dmarc-transient", all(Dmarc, Transient)),
        day("content", all(Content, Permanent)),
        again(day("asks-again", all(Dmarc, Permanent)), last, Good, at(0) + DAY_MS),
    ]
}

/// These differ from the others only in what no provider's events have a part in.
fn troubles_at_resend() -> Vec<Day> {
    let day = |name, mishap| twelve_codes(Resend, name, mishap);
    let block_list = Mishap::Refused(Servers::LargeProvider, BlockList, Permanent);
    let busy_gap_ms = MISHAP_MINUTE * MINUTE_MS / BUSY_CODES;
    let busy = beside_other_mail(day("block-list-busy-app", block_list));
    vec![
        day("other-secret", Mishap::OtherSecret),
        day("called-unknown", Mishap::Refused(Servers::All, Disguised, Permanent)),
        // The provider has recovered for new mail, and takes two hours over its backlog.
        Day {
            mishap: Some((Mishap::Late(2 * HOUR_MS), TWELVE_MINUTES)),
            ..after_deliveries(Resend, "backlog-2h-late")
                .each(MINUTE_MS, Code, TWELVE_MINUTES)
                .each(
                    5 * MINUTE_MS,
                    Code,
                    TWELVE_MINUTES.end..TWELVE_MINUTES.start + 2 * HOUR_MS,
                )
        },
        Day {
            mishap: Some((Mishap::Disabled, HOUR_MS..DAY_MS)),
            skips_idle_time: true,
            ..empty(Resend, "disabled-quiet-app").each(4 * HOUR_MS, Receipt, at(0)..at(0) + 16 * HOUR_MS)
        },
        busy.each(busy_gap_ms, Code, 0..MISHAP_MINUTE * MINUTE_MS),
        Day {
            mishap: Some((Mishap::Refused(Servers::All, Dmarc, Permanent), 0..DAY_MS)),
            skips_idle_time: true,
            ..empty(Resend, "dmarc-quiet-app").each(4 * HOUR_MS, Receipt, at(0)..at(0) + 12 * HOUR_MS)
        },
    ]
}

/// Adds so many codes to other domains that less than half of the app's mail, and of its codes, can be missing.
fn mostly_arriving(day: Day) -> Day {
    let times = (at(0)..at(25)).step_by(20 * SECOND_MS as usize);
    times.fold(day, |day, at| day.to(Good, Code, at + 9 * SECOND_MS))
}

/// A demo request goes to the team's own address, which is in this state. Twelve more follow, beside codes that arrive.
fn demo_requests(provider: Provider, name: &str, address: Address) -> Day {
    let day = empty(provider, name).to(Good, Notice, at(0));
    let mut day = day.again(0, address, Notice, at(5));
    day.team.insert(0);
    for minute in 0..12 {
        day = day.again(0, Good, Notice, at(MISHAP_MINUTE + minute));
    }
    mostly_arriving(day)
}

/// For an hour, every server puts off every receipt, while codes arrive.
fn receipts_put_off(provider: Provider, name: &str, receipts: i64) -> Day {
    let day = mostly_arriving(empty(provider, name));
    Day {
        mishap: Some((
            Mishap::PutOff(Servers::All, Pretext::Reputation),
            at(MISHAP_MINUTE)..at(MISHAP_MINUTE) + HOUR_MS,
        )),
        spared: (0..day.mails.len()).collect(),
        ..day.each(MINUTE_MS, Receipt, at(MISHAP_MINUTE)..at(MISHAP_MINUTE + receipts))
    }
}

/// Days on which no single mail shows whose fault it is, or the trouble grows after its first post.
fn results_at_resend() -> Vec<Day> {
    let disguised = |name, servers| twelve_codes(Resend, name, Mishap::Refused(servers, Disguised, Permanent));
    let from_mishap = |mishap| Some((mishap, at(MISHAP_MINUTE)..DAY_MS));
    let codes = |name, minutes: Range<i64>| {
        after_deliveries(Resend, name).each(MINUTE_MS, Code, at(minutes.start)..at(minutes.end))
    };
    let listed = codes("30-of-70-listed", MISHAP_MINUTE..MISHAP_MINUTE + 70);
    let mut customer = mostly_arriving(disguised("customer-denies", Servers::Company));
    // The customer's server has taken the last two codes before.
    customer.colleagues = MISHAP_MINUTE as usize - 2..MISHAP_MINUTE as usize + 12;
    let three_receipts = at(MISHAP_MINUTE)..at(MISHAP_MINUTE + 3);
    vec![
        demo_requests(Resend, "team-bounces", NoUser),
        mostly_arriving(beside_other_mail(disguised("gmail-denies", Servers::LargeProvider))),
        customer,
        Day {
            mishap: from_mishap(Mishap::Listed),
            spared: (0..listed.mails.len()).filter(|number| number % 7 >= 3).collect(),
            ..listed
        },
        Day {
            mishap: from_mishap(Mishap::Dropped),
            ..codes("dropped", MISHAP_MINUTE..MISHAP_MINUTE + 31)
        },
        Day {
            mishap: from_mishap(Mishap::Refused(Servers::All, Dmarc, Permanent)),
            ..codes("3-bounces-then-40", 30..70).each(MINUTE_MS, Receipt, three_receipts)
        },
    ]
}

/// Four people's codes bounce, and each asks again just before and after seven days, and then after another seven.
/// One of the two full mailboxes has room by the second time.
fn blocks(provider: Provider) -> Day {
    let addresses = [OverQuota, OverQuota, NoUser, Unexplained];
    let mut day = ending_with(provider, "blocks", &addresses);
    let first = day.mails.len() - addresses.len();
    for after_ms in [7 * DAY_MS - HOUR_MS, 7 * DAY_MS + HOUR_MS, 15 * DAY_MS] {
        for (person, address) in (first..).zip(addresses) {
            let has_room = person == first && after_ms > 7 * DAY_MS;
            let asked_at = day.mails[person].asked_at + after_ms;
            day = again(day, person, if has_room { Good } else { address }, asked_at);
        }
    }
    day
}

/// A mailing's results come two hours late, and no later mail shows that all is well.
fn slow_mailing(provider: Provider) -> Day {
    Day {
        mishap: Some((Mishap::Late(2 * HOUR_MS), TWELVE_MINUTES)),
        ..after_deliveries(provider, "slow-mailing").job(20, Mailing, TWELVE_MINUTES.start)
    }
}

fn harmless(provider: Provider) -> Vec<Day> {
    vec![
        ending_with(provider, "three-typos", &[NoDomain, NoUser, DeadDomain]),
        ending_with(provider, "two-full-mailboxes", &[Full; 2]),
        colleagues(provider, "colleagues-greylisted", Greylisted),
        Day {
            mishap: Some((Mishap::Refused(Servers::Company, OwnPolicy, Permanent), 0..HOUR_MS)),
            ..colleagues(provider, "company-policy", Good)
        },
        Day {
            subscription: Subscription::Bounces,
            ..ending_with(provider, "only-bounces-reported", &[NoUser, Good, Good, Good, Good])
        },
        slow_mailing(provider),
        blocks(provider),
    ]
}

pub fn all() -> Vec<Day> {
    let mut days = [troubles_at_resend(), results_at_resend()].concat();
    // Resend does not say why a mail is put off, so there three are too few to tell.
    days.extend([Ses, Cloudflare].map(|provider| receipts_put_off(provider, "three-receipts-put-off", 3)));
    for provider in [Resend, Ses, Cloudflare] {
        days.extend(troubles(provider).into_iter().chain(harmless(provider)));
    }
    for day in &mut days {
        let last_at = day.mails.iter().map(|mail| mail.asked_at).max().expect("a mail");
        day.watched_until = day.watched_until.max(last_at + WATCHED_MS);
    }
    days
}
