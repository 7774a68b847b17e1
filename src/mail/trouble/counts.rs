//! Judges the troubles that need only a figure.

use core::ops::RangeInclusive;

use super::{Count, DayRates, Facts, Finding, LATE_MS, Rules, Subject, Trouble, Unit, Unsent};
use crate::mail::codes::Cause;
use crate::mail::rates::{BOUNCES, COMPLAINTS};
use crate::mail::time::Millis;

/// How many ticks may be missed before the relay counts as stopped.
const TICKS_MISSED_MAX: i64 = 5;
/// A mail that has been in the queue for this long waits for a consumer.
const QUEUED_MS_MAX: i64 = 120_000;
/// So many mails that `max_per_recipient` stops within an hour are a loop. A person who keeps asking gives up sooner.
const LOOP_MAILS: i64 = 12;
/// So many people at that limit are a bot, or a limit that is too low.
const LIMITED_PEOPLE_MIN: i64 = 3;
/// An app is near its daily limit from this many percent on.
const NEAR_LIMIT_PERCENT: i64 = 80;

pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut counts = facts.counts.clone();
    counts.retain(|count| {
        !(count.trouble.entry().may_dismiss && count.last_at.is_some_and(|at| facts.is_dismissed(count.trouble, at)))
    });
    let named = |trouble, subject, mails| Count {
        subject,
        mails,
        ..Count::of(trouble, 1)
    };

    // A message that consumers keep putting off grows old too, so some mail must also be waiting for one.
    let is_not_taken = |mail: &Unsent| {
        let since = mail.failing_since.map_or(mail.owed_since, |_| mail.updated_at);
        mail.is_queued() && now.saturating_sub(since) >= QUEUED_MS_MAX
    };
    if facts.mails.iter().any(is_not_taken) {
        counts.push(Count::of(Trouble::QueueStuck, facts.overdue_messages));
    }

    for count in counts.iter_mut().filter(|count| count.trouble == Trouble::AppLimit) {
        let waiting = facts.mails.iter().filter(|mail| Cause::AppLimit == &*mail.cause);
        count.mails = waiting.map(|mail| i64::from(count.subject.has(mail, rules))).sum();
    }
    for stopped in &facts.recipient_limits {
        if stopped.mails >= LOOP_MAILS || stopped.people >= LIMITED_PEOPLE_MIN {
            let family = Subject::Family(stopped.family.clone());
            counts.push(named(Trouble::RecipientLimit, family, stopped.mails));
        }
    }
    for limit in &facts.app_limits {
        if limit.per_day > 0 && limit.used.saturating_mul(100) >= limit.per_day.saturating_mul(NEAR_LIMIT_PERCENT) {
            counts.push(named(Trouble::AppLimitNear, Subject::App(limit.app.clone()), 0));
        }
    }
    counts
        .into_iter()
        .filter_map(|count| judge(count, rules, now))
        .collect()
}

/// The rates that are too high, and those that are no news but keep their alarms standing.
pub(super) fn find_rates(facts: &Facts, now: i64) -> impl Iterator<Item = Finding> {
    let bounced: fn(&DayRates) -> i64 = |rates| rates.bounced;
    let limits = [(BOUNCES, bounced), (COMPLAINTS, |rates| rates.complained)];
    limits.into_iter().filter_map(move |(limit, affected)| {
        let sums = |days: &RangeInclusive<i64>| {
            let days = facts.rates.iter().filter(|rates| days.contains(&rates.day));
            days.fold((0, 0), |(sent, mails), rates| {
                (sent + rates.recipients, mails + affected(rates))
            })
        };
        let rate = limit.high_rate(&sums, Millis::new(now))?;
        Some(Finding {
            out_of: rate.sent,
            is_news: rate.is_over,
            last_at: 0,
            ..Finding::new(limit.alarm, rate.mails, now)
        })
    })
}

fn judge(count: Count, rules: &Rules<'_>, now: i64) -> Option<Finding> {
    let Count { trouble, figure, .. } = count;
    let is_delay = trouble.entry().unit == Unit::Time;
    let is_trouble = if trouble == Trouble::RelayStopped {
        figure > rules.tick_ms.saturating_mul(TICKS_MISSED_MAX)
    } else if trouble == Trouble::InputQuarantined {
        (1..=figure).contains(&rules.quarantined_alarm_at)
    } else {
        figure > if is_delay { LATE_MS } else { 0 }
    };
    let finding = Finding {
        mails: count.mails,
        last_at: count.last_at.unwrap_or(now),
        outbox_id: count.outbox_id,
        ..Finding::new(trouble, figure, if is_delay { now.saturating_sub(figure) } else { now })
    };
    is_trouble.then(|| match count.subject == Subject::AllMail {
        true => finding,
        false => finding.about(count.subject, &count.reason, rules),
    })
}
