//! Judges the troubles that need only a figure.

use core::ops::RangeInclusive;

use super::{DayRates, Facts, Fate, Finding, LATE_MS, Rules, Subject, Trouble, Unit, Unsent};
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
    let mut found = Vec::from_iter(
        facts
            .counts
            .iter()
            .filter_map(|count| judge(count.clone(), facts, rules, now)),
    );
    let named = |trouble, subject, figure: i64, mails| Finding {
        mails,
        ..Finding::new(trouble, figure, now).about(subject, "", rules)
    };

    // A message that consumers keep putting off grows old too, so some mail must also be waiting for one.
    let is_not_taken = |mail: &Unsent| {
        let since = mail.failing_since.map_or(mail.owed_since, |_| mail.updated_at);
        mail.is_queued() && now.saturating_sub(since) >= QUEUED_MS_MAX
    };
    if facts.overdue_messages > 0 && facts.mails.iter().any(is_not_taken) {
        found.push(Finding::new(Trouble::QueueStuck, facts.overdue_messages, now));
    }
    for stopped in &facts.recipient_limits {
        if stopped.mails >= LOOP_MAILS || stopped.people >= LIMITED_PEOPLE_MIN {
            let family = Subject::Family(stopped.family.clone());
            found.push(named(Trouble::RecipientLimit, family, stopped.mails, stopped.mails));
        }
    }
    let held = Vec::from_iter(
        facts
            .mails
            .iter()
            .filter(|mail| mail.fate == Fate::Waits && Cause::AppLimit == &*mail.cause),
    );
    for limit in &facts.app_limits {
        let app = Subject::App(limit.app.clone());
        let mails = held.iter().map(|mail| i64::from(app.has(mail, rules))).sum();
        // Another app's mails may have filled the sample.
        if mails > 0 || (limit.used >= limit.per_day && !held.is_empty()) {
            found.push(named(Trouble::AppLimit, app.clone(), 1, mails));
        }
        if limit.per_day > 0 && limit.used.saturating_mul(100) >= limit.per_day.saturating_mul(NEAR_LIMIT_PERCENT) {
            found.push(named(Trouble::AppLimitNear, app, 1, 0));
        }
    }
    found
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

fn judge(mut count: Finding, facts: &Facts, rules: &Rules<'_>, now: i64) -> Option<Finding> {
    let (trouble, figure) = (count.trouble, count.figure);
    let is_delay = trouble.entry().unit == Unit::Time;
    let is_trouble = if trouble == Trouble::RelayStopped {
        figure > rules.tick_ms.saturating_mul(TICKS_MISSED_MAX)
    } else if trouble == Trouble::InputQuarantined {
        (1..=figure).contains(&rules.quarantined_alarm_at)
    } else {
        figure > if is_delay { LATE_MS } else { 0 }
    };
    count.since = if is_delay { now.saturating_sub(figure) } else { now };
    let is_dismissed = trouble.entry().may_dismiss && facts.is_dismissed(trouble, count.last_at);
    (is_trouble && !is_dismissed).then(|| match count.subject == Subject::AllMail {
        true => count,
        false => count.clone().about(count.subject, &count.reason, rules),
    })
}
