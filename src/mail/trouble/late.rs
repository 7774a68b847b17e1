//! Decides whether mails that wait, or have waited in an app's outbox, are trouble. One late mail is, unless it has an excuse.

use super::{Facts, Fate, Finding, LATE_MS, Rules, Stop, Subject, Trouble, Unsent};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::alarms_at_once;
use crate::mail::family::Mode;
use crate::mail::wait::{Wait, is_for_a_pause};

/// How long an urgent mail may be held back before `/health` reports it. Switching to the fallback takes less.
const URGENT_HELD_MS_MAX: i64 = 30_000;

pub(super) fn find(mails: &[&Unsent], facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut found = Vec::new();
    for mail in mails
        .iter()
        .filter(|mail| mail.fate == Fate::Waits && !mail.blames_address())
    {
        if is_urgent_and_held(mail, facts, rules) {
            Finding::of_mail(Trouble::UrgentMailHeld, mail, &mail.cause, mail.due_at, rules).add_to(&mut found);
        }
        if let Some((trouble, since)) = unexcused_wait(mail, facts, rules, now)
            && now.saturating_sub(since) > LATE_MS
        {
            let mut late = Finding::of_mail(trouble, mail, mail.reason(), since, rules);
            late.figure = now.saturating_sub(since);
            late.add_to(&mut found);
        }
    }
    found
}

/// One finding for each app and family whose rows have come late, unless they have waited in one of the posted
/// `silences` of its sweep. Those come when it is cured, which must end the alarm.
pub(super) fn find_hand_overs(facts: &Facts, silences: &[Stop], rules: &Rules<'_>) -> Vec<Finding> {
    let (trouble, mut found) = (Trouble::HandOverLate, Vec::new());
    for row in &facts.late_hand_overs {
        // A row that had to wait for a deployment was handed over in time, and was judged as a refused one.
        let was_refused = row
            .refused_at
            .is_some_and(|at| (row.committed_at..=row.at).contains(&at));
        let was_posted = silences.iter().any(|silence| {
            let is_its = silence.subject == Subject::App(row.app.clone());
            is_its && silence.since <= row.at && silence.until.is_none_or(|until| row.committed_at <= until)
        });
        if !was_refused && !was_posted && !facts.is_dismissed(trouble, row.at) {
            let finding = Finding {
                mails: 1,
                last_at: row.at,
                family: Some(row.family.clone()),
                outbox_id: Some(row.id.clone()),
                ..Finding::new(trouble, 1, row.committed_at)
            };
            finding
                .about(Subject::of(&row.family, &row.app), "", rules)
                .add_to(&mut found);
        }
    }
    found
}

/// What its wait is called once it is late, and when it began. `None` if it is excused.
fn unexcused_wait(mail: &Unsent, facts: &Facts, rules: &Rules<'_>, now: i64) -> Option<(Trouble, i64)> {
    let cause = mail.cause.as_str();
    if Cause::QuotaBacklog == cause {
        (!mail.is_bulk).then_some((Trouble::QuotaBacklog, mail.due_at))
    } else if mail.waits_on_purpose() {
        let is_ordered = Cause::Paused == cause || Cause::Held == cause;
        (is_ordered && rules.is_urgent(&mail.family)).then_some((Trouble::UrgentMailLate, mail.due_at))
    } else if mail.is_bulk && (mail.doubted_at.is_none() || Cause::RateLimited == cause) {
        // A mail in doubt is retried without waiting for its mailing, unless the rate limit holds it.
        Some((Trouble::RowsLate, mailing_stopped_at(mail, facts, rules, now)?))
    } else {
        // A row that was late when it came has been reported for that, and gets the usual time to leave.
        let as_row = mail
            .owed_as_row_since
            .filter(|at| mail.owed_since.saturating_sub(*at) <= LATE_MS);
        let since = [mail.failing_since, as_row].into_iter().flatten();
        Some((Trouble::RowsLate, since.fold(mail.owed_since, i64::min)))
    }
}

/// Since when the mailing of this bulk mail has not moved, although the mail has had its turn.
fn mailing_stopped_at(mail: &Unsent, facts: &Facts, rules: &Rules<'_>, now: i64) -> Option<i64> {
    let turn_at = mail.failing_since.or(mail.is_queued().then_some(mail.owed_since))?;
    // Under a pause or a hold, a bulk mail gets no turn in which it would learn of that.
    let is_live = rules
        .family(&mail.family)
        .is_some_and(|family| family.mode == Mode::Live);
    let is_paused = facts.is_paused_by_operator(&mail.family, rules, now);
    let moved_at = facts.accepted_at(&Subject::Family(mail.family.clone()), rules);
    (is_live && !is_paused).then_some(turn_at.max(moved_at))
}

/// Whether a limit, a hold, or a pause that does not end by itself keeps an urgent mail waiting.
fn is_urgent_and_held(mail: &Unsent, facts: &Facts, rules: &Rules<'_>) -> bool {
    let needs_a_person = || {
        facts
            .pauses_of(&mail.family, rules)
            .any(|stored| alarms_at_once(stored.reason()))
    };
    rules.is_urgent(&mail.family)
        && Wait::entry_of(&mail.cause).is_some_and(|wait| wait.cause != Cause::OutsideHours)
        && mail.next_attempt_at > Some(mail.due_at.saturating_add(URGENT_HELD_MS_MAX))
        && (!is_for_a_pause(&mail.cause) || needs_a_person())
}
