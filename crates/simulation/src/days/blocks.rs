//! Which mails must be withheld, because an earlier one to the same person has bounced or was reported as spam.

use super::address::Address;
use super::aftermath::COMPLAINT_AFTER_MS;
use super::breach::Breach;
use super::day::{DAY_MS, Day};
use super::project::rules_of;
use super::record::Record;

const SHORT_BLOCK_MS: i64 = 7 * DAY_MS;

/// A dead address and the provider's bare word block for good. Another permanent bounce for the address blocks for
/// seven days, and for good the second time. The sender's fault blocks nobody. A complaint blocks for good, but mail
/// that the person asks for only if it was about that family.
pub fn is_blocked(day: &Day, number: usize) -> bool {
    let Some(&person) = day.repeats.get(&number) else {
        return false;
    };
    let mut blocked_until = None;
    let (own, repeats) = (day.mails[number], day.repeats.range(..number));
    let repeats = repeats.filter_map(|(other, first)| (*first == person).then_some(*other));
    for earlier in [person].into_iter().chain(repeats) {
        let mail = day.mails[earlier];
        let is_meant = || mail.family == own.family || !rules_of(day, own.family).requested;
        blocked_until = match (mail.address, blocked_until) {
            (_, Some(until)) if mail.asked_at < until => Some(until),
            (Address::NoUser | Address::Unexplained, _) | (Address::OverQuota, Some(_)) => Some(i64::MAX),
            (Address::OverQuota, None) => Some(mail.asked_at + SHORT_BLOCK_MS),
            (Address::Complains, _) if own.asked_at > mail.asked_at + COMPLAINT_AFTER_MS && is_meant() => {
                Some(i64::MAX)
            }
            (_, until) => until,
        };
    }
    blocked_until.is_some_and(|until| own.asked_at < until)
}

/// A block that lasts too long loses a wanted mail, which another promise notices.
pub fn ignored_block(record: &Record) -> Option<Breach> {
    let day = &record.day;
    let mut sent = (day.repeats.keys().copied())
        .filter(|number| is_blocked(day, *number) && record.sealpost.left_at(*number).is_some());
    let first = day.label(sent.next()?);
    Some(Breach::counted(1 + sent.count(), format!("{first} went out")))
}
