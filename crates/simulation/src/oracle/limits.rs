//! The part of the simulation's oracle (its checker of invariants) that checks two limits: `max_per_recipient`, for one
//! family (kind of mail) within a time window, and `per_day`, an app's daily quota of recipients.
//!
//! - L1: Nobody gets more mails than `max_per_recipient` allows.
//! - L2: A mail is withheld only from a person who has reached that limit.
//! - L3: No app sends more in a day than `per_day` allows.
//! - L4: A mail is held only by its own app's `per_day`, and is released when quota is free.
//!
//! L1 and L3 count what the provider accepted; L2 and L4 use the oracle's own count of mails and attempts. A fact is a
//! business event that should cause one mail, and a row is that mail in `outbox`. A mail is "metered" if its app is the
//! one with `per_day`, and "in doubt" if the provider may have accepted it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use super::{CallId, Commit, DAY_MS, Oracle, Recipient, State, Who};
use crate::limits::Stage;
use crate::report::Invariant::{L1, L2, L3, L4};
use crate::store::{OutboxRow, Store};

/// How much earlier than its row's timestamp a request may have read the clock, because it waited to share a
/// transaction with other requests (a group commit).
const SLACK_MS: i64 = 3_000;

#[derive(Default)]
pub(super) struct Tracker {
    /// The invocations of a run with limits, by their number.
    invocations: BTreeMap<u64, Invocation>,
    /// The facts that are subject to the limits, and whether each is metered.
    facts: BTreeMap<String, bool>,
    /// The mails that `max_per_recipient` applied to, in recording order.
    counted_mails: Vec<CountedMail>,
    /// The addresses that were over their limit. Each fact spells a person's address differently, so an entry applies
    /// to one fact.
    pub(super) stopped: BTreeSet<String>,
    counted_attempts: Vec<CountedAttempt>,
    /// The last call for each row that was not in doubt, if it was made under `per_day`.
    charges: BTreeMap<String, Charge>,
    /// When `per_day` first held each row.
    held_at: BTreeMap<String, i64>,
}

#[derive(Clone)]
struct Invocation {
    /// The limits that were deployed when it began.
    stage: Stage,
    first_day: i64,
}

/// An attempt that `per_day` may have counted.
struct CountedAttempt {
    row: String,
    /// The days on which it may have been counted. There are two if its invocation ran past midnight.
    days: RangeInclusive<i64>,
    /// The number of the transaction in which a consumer claimed (leased) the row.
    claim_transaction: u64,
}

/// A mail to one person, as `max_per_recipient` counts it.
struct CountedMail {
    row: String,
    address: String,
    /// The family and the recipient's hash.
    family_and_hash: (String, String),
    due_at: i64,
    /// The limit when the mail was recorded: this many mails within `window_ms`.
    mails: usize,
    window_ms: i64,
    is_accepted: bool,
    /// Whether an operator has purged (bulk-canceled) the mail. It then stops counting, even if the purge is undone.
    was_purged: bool,
}

/// A provider call that counts against `per_day`.
struct Charge {
    day: i64,
    per_day: usize,
    transaction: u64,
    is_accepted: bool,
}

impl CountedMail {
    /// Whether this mail and `others` together exceed the limit in some window. `slack_ms` is added to the window's
    /// length.
    fn exceeds_limit<'a>(&self, others: impl Iterator<Item = &'a Self>, slack_ms: i64) -> bool {
        let others = others
            .filter(|other| other.family_and_hash == self.family_and_hash)
            .map(|other| other.due_at);
        let times = Vec::from_iter(others.chain([self.due_at]));
        let mut windows = times.iter().map(|from| *from..from + self.window_ms + slack_ms);
        windows.any(|window| {
            window.contains(&self.due_at) && times.iter().filter(|at| window.contains(at)).count() > self.mails
        })
    }
}

const fn day(who: Who, now: i64) -> i64 {
    (now + who.skew) / DAY_MS
}

impl OutboxRow {
    /// Whether the mail waits for quota under `per_day`.
    pub fn is_over_limit(&self) -> bool {
        self.status == "retry" && self.cause == "app_limit"
    }

    const fn is_sent_again(&self) -> bool {
        self.copy_of.is_some() || self.resend_of.is_some()
    }
}

impl Oracle {
    pub fn record_limits(&self, who: Who, now: i64, stage: &Stage) {
        let invocations = &mut self.inner.borrow_mut().limits.invocations;
        invocations.insert(
            who.invocation,
            Invocation {
                stage: stage.clone(),
                first_day: day(who, now),
            },
        );
    }

    pub fn record_limited_fact(&self, fact: &str, is_metered: bool) {
        self.inner.borrow_mut().limits.facts.insert(fact.to_owned(), is_metered);
    }

    /// Checks L4 after a run of the relay, the periodic job that releases held mails. The next mail in line may keep
    /// waiting only if its share of the quota is used up.
    pub fn check_daily_release(&self, who: Who, now: i64) {
        let state = &mut *self.inner.borrow_mut();
        let held = state.rows.values().filter(|row| row.is_over_limit());
        let Some(held) = held.min_by_key(|row| (row.bulk, row.priority, row.seq)) else {
            return;
        };
        let Invocation { stage, first_day } = &state.limits.invocations[&who.invocation];
        let uses_quota = |row: &&OutboxRow| {
            let had_attempt_today = state.limits.counted_attempts.iter().any(|attempt| {
                attempt.row == row.id && attempt.days.end() >= first_day && *attempt.days.start() <= day(who, now)
            });
            let was_released = state.limits.held_at.contains_key(&row.id) && !row.is_over_limit();
            let is_unfinished = row.relay_at.is_some();
            had_attempt_today || (was_released && is_unfinished)
        };
        let quota_users = state.rows.values().filter(uses_quota);
        let used: usize = quota_users.map(|row| state.recipients_of(row).len()).sum();
        state.report.checked(L4);
        if stage
            .per_day
            .is_none_or(|mails| used < state.share_of(held, mails as usize, day(who, now)))
        {
            let what = format!("{} waits on with at most {used} of {:?} used", held.id, stage.per_day);
            state.add_violation(L4, what);
        }
    }
}

impl State {
    /// Returns how much of `per_day` this kind of mail may fill. Bulk mail must leave a fifth. If any family is urgent,
    /// the last tenth is reserved for urgent mail that became due on this day.
    fn share_of(&self, row: &OutboxRow, per_day: usize, day: i64) -> usize {
        let became_due_today = row.created_at.max(row.not_before.unwrap_or_default()) / DAY_MS >= day;
        let families = self.intervals();
        if row.bulk {
            per_day - per_day / 5
        } else if families.urgent_families.is_empty() || (families.is_urgent(row) && became_due_today) {
            per_day
        } else {
            per_day - per_day / 10
        }
    }

    fn is_subject_to_limits(&self, row_id: &str) -> bool {
        self.fact_of
            .get(row_id)
            .is_some_and(|fact| self.limits.facts.contains_key(fact))
    }

    fn is_metered(&self, row_id: &str) -> bool {
        self.fact_of
            .get(row_id)
            .is_some_and(|fact| self.limits.facts.get(fact) == Some(&true))
    }

    /// Records a committed transaction's new attempts, and checks the mails that it stopped or held.
    pub(super) fn check_limits_after_commit(&mut self, commit: Commit<'_>) {
        for mail in &mut self.limits.counted_mails {
            mail.was_purged |= commit.after.get(&mail.row).is_some_and(|row| row.cause == "purged");
        }
        let Some(invocation) = self.limits.invocations.get(&commit.who.invocation).cloned() else {
            return;
        };
        if invocation.stage.per_day.is_some() {
            self.record_metered_attempts(commit, invocation.first_day);
        }
        self.check_new_mails(commit, &invocation.stage);
        self.check_held_mails(commit, &invocation.stage);
    }

    fn record_metered_attempts(&mut self, commit: Commit<'_>, first_day: i64) {
        for (id, attempt) in self.attempts.iter() {
            if !commit.attempts_before.contains_key(id) && self.is_metered(&attempt.outbox_id) {
                self.limits.counted_attempts.push(CountedAttempt {
                    row: attempt.outbox_id.clone(),
                    days: first_day..=day(commit.who, commit.now),
                    claim_transaction: self.claims.get(&attempt.token).map_or(0, |claim| claim.transaction),
                });
            }
        }
    }

    /// Checks a transaction's new mails against `max_per_recipient`, in recording order.
    fn check_new_mails(&mut self, commit: Commit<'_>, stage: &Stage) {
        let Commit { before, after, .. } = commit;
        let mut new = Vec::from_iter(after.values().filter(|row| !before.contains_key(&row.id)));
        new.sort_by_key(|row| row.seq);
        for row in &new {
            self.check_recipient_limit(row, stage, commit.store);
            // A simulated request has one mail or three, so any other number means a group commit.
            if row.cause == "recipient_limit" && ![1, 3].contains(&new.len()) {
                self.report.event("max_per_recipient: stopped in a group");
            }
        }
    }

    /// Checks that `per_day` applies to each mail that a transaction began to hold (L4).
    fn check_held_mails(&mut self, commit: Commit<'_>, stage: &Stage) {
        let Commit { now, before, after, .. } = commit;
        for row in after.values().filter(|row| row.is_over_limit()) {
            let event = match before.get(&row.id) {
                Some(old) if old.is_over_limit() => continue,
                None => "per_day: held by the intake",
                Some(_) if row.is_sent_again() => "per_day: a copy was held",
                Some(old) if old.sha256.is_some() => "per_day: a frozen mail was held",
                Some(_) => "per_day: held by a consumer",
            };
            self.report.event(event);
            self.limits.held_at.entry(row.id.clone()).or_insert(now);
            // A mail in doubt (`doubts > 0`) must never be held, because only a prompt retry reveals its outcome.
            if stage.per_day.is_none() || !self.is_metered(&row.id) || row.doubts > 0 {
                self.add_violation(L4, format!("{} is held by a limit that does not apply to it", row.id));
            }
        }
    }

    /// Checks that a new mail is withheld only from recipients in `to` who have reached their limit (L2). Other
    /// invariants ensure that the rest get it.
    fn check_recipient_limit(&mut self, row: &OutboxRow, stage: &Stage, store: &Store) {
        const STOPPED: &str = "SELECT group_concat(recipient_hash) FROM outbox_recipient_counts WHERE outbox_id = ?1 AND stopped_at IS NOT NULL";
        let stopped = store.one_text(STOPPED, &row.id).unwrap_or_default();
        let is_limited = self.is_subject_to_limits(&row.id) && !row.is_sent_again();
        let (Some((mails, window_s)), Some(expected_mail), true) =
            (stage.per_recipient, self.expected_mail_of(row).cloned(), is_limited)
        else {
            if !stopped.is_empty() {
                self.add_violation(
                    L2,
                    format!("{} is stopped by a limit that does not apply to it", row.id),
                );
            }
            return;
        };
        for recipient in expected_mail.recipients {
            let is_stopped = stopped.contains(&recipient.hash);
            if recipient.field != "to" {
                if is_stopped {
                    self.add_violation(L2, format!("{} is kept from somebody in {}", row.id, recipient.field));
                }
                continue;
            }
            let mail = CountedMail {
                row: row.id.clone(),
                address: recipient.address,
                family_and_hash: (row.family.clone(), recipient.hash),
                due_at: row.created_at.max(expected_mail.times.opens.unwrap_or_default()),
                mails: mails as usize,
                window_ms: i64::from(window_s) * 1_000,
                is_accepted: false,
                was_purged: false,
            };
            if is_stopped {
                self.check_limit_was_reached(&mail);
                self.limits.stopped.insert(mail.address.clone());
            }
            self.limits.counted_mails.push(mail);
        }
        if row.status == "suppressed" {
            self.check_suppression_justified(row);
        }
    }

    /// Checks that the recipient of a withheld mail had reached their limit (L2).
    fn check_limit_was_reached(&mut self, mail: &CountedMail) {
        self.report.checked(L2);
        let counts = |other: &&CountedMail| {
            !self.limits.stopped.contains(&other.address)
                && !["canceled", "expired", "suppressed"].contains(&self.rows[&other.row].status.as_str())
        };
        // The slack widens the window here and narrows it for L1, so that a borderline case passes both.
        if !mail.exceeds_limit(self.limits.counted_mails.iter().filter(counts), SLACK_MS) {
            self.add_violation(L2, format!("{} is kept from somebody who has room for it", mail.row));
        }
    }

    /// Counts a starting call against `per_day`. The retry of a mail in doubt is covered by the earlier call.
    pub(super) fn charge_daily_limit(&mut self, who: Who, now: i64, key: &str) {
        let Some(invocation) = self.limits.invocations.get(&who.invocation) else {
            return;
        };
        let per_day = invocation.stage.per_day;
        let rows = self.rows_for_key(key);
        let is_in_doubt = rows.iter().any(|row| {
            let claim = row.token.clone().map(|token| (token, row.id.clone()));
            // A member without a claim means that this call repeats an earlier batch.
            claim.is_none_or(|claim| self.claimed_in_doubt.contains(&claim))
        });
        for row in rows {
            if !self.is_metered(&row.id) {
                continue;
            }
            match per_day {
                Some(_) if is_in_doubt => self.report.event("per_day: repeated in doubt"),
                Some(per_day) => {
                    let charge = Charge {
                        day: day(who, now),
                        per_day: per_day as usize,
                        transaction: self.transactions,
                        is_accepted: false,
                    };
                    self.limits.charges.insert(row.id, charge);
                }
                None if is_in_doubt => {}
                // The limit has been removed, so this call is free, and the earlier one certainly sent nothing.
                None => drop(self.limits.charges.remove(&row.id)),
            }
        }
    }

    /// Checks both limits when the provider has accepted this mail for the addresses `to`.
    pub(super) fn check_limits_on_acceptance(&mut self, call: CallId, row: &OutboxRow, to: &[String]) {
        if self.is_subject_to_limits(&row.id) {
            self.check_max_per_recipient(row, to);
            self.check_per_day(row);
            self.count_coverage(call, row);
        }
    }

    /// Checks L1. Each accepted mail is counted with those recorded before it, against the limit that applied when it
    /// was recorded.
    fn check_max_per_recipient(&mut self, row: &OutboxRow, to: &[String]) {
        let Tracker {
            counted_mails, stopped, ..
        } = &mut self.limits;
        for mail in counted_mails.iter_mut().filter(|mail| mail.row == row.id) {
            self.report.checked(L1);
            mail.is_accepted |= to.iter().any(|recipient| recipient.contains(&mail.address));
        }
        let accepted = Vec::from_iter(counted_mails.iter().filter(|mail| mail.is_accepted));
        let is_over = |at: &usize| {
            stopped.contains(&accepted[*at].address)
                || accepted[*at].exceeds_limit(
                    accepted[..*at].iter().copied().filter(|other| !other.was_purged),
                    -SLACK_MS,
                )
        };
        if let Some(at) = (0..accepted.len()).find(is_over) {
            let what = format!("{} went to somebody beyond their limit", accepted[at].row);
            self.add_violation(L1, what);
        }
    }

    /// Counts an accepted mail's recipients who cannot have been left out. There is at least one.
    fn certain_recipients(&self, row: &OutboxRow) -> usize {
        let is_certain = |recipient: &&Recipient| !self.may_be_left_out(recipient, &row.family);
        self.recipients_of(row).iter().filter(is_certain).count().max(1)
    }

    /// Checks L3 for a mail that the provider has just accepted.
    fn check_per_day(&mut self, row: &OutboxRow) {
        let Some(charge) = self.limits.charges.get_mut(&row.id) else {
            return;
        };
        charge.is_accepted = true;
        let (day, per_day) = (charge.day, charge.per_day);
        self.report.checked(L3);
        let accepted_today = self
            .limits
            .charges
            .iter()
            .filter(|(_, charge)| charge.is_accepted && charge.day == day);
        let mut attempts = self.limits.counted_attempts.iter();
        let first_attempt = attempts.find(|attempt| attempt.row == row.id && attempt.days.contains(&day));
        let sent_before_claim: usize = accepted_today
            .clone()
            .filter(|(_, charge)| first_attempt.is_none_or(|attempt| charge.transaction < attempt.claim_transaction))
            .map(|(id, _)| self.certain_recipients(&self.rows[id]))
            .sum();
        let mails = accepted_today.clone().count();
        let highest_limit = accepted_today
            .clone()
            .map(|(_, charge)| charge.per_day)
            .max()
            .unwrap_or(per_day);
        let share = |id: &String| self.share_of(&self.rows[id], highest_limit, day);
        let mails_within_share = accepted_today.filter(|(id, _)| share(id) <= share(&row.id)).count();
        // Three ways to exceed the limit:
        // - The recipients of calls made before this mail was claimed had already filled its share.
        // - The day has more mails than its highest limit. A deployment may change the limit during the day.
        // - The mails with this share or a smaller one together exceed this share.
        if sent_before_claim >= self.share_of(row, per_day, day)
            || mails > highest_limit
            || mails_within_share > share(&row.id)
        {
            let what = format!(
                "{} is mail {mails} of its day, after {sent_before_claim} recipients, with per_day={per_day}",
                row.id
            );
            self.add_violation(L3, what);
        }
    }

    /// Counts rare combinations, so that the report shows whether the simulation exercised them.
    fn count_coverage(&mut self, call: CallId, row: &OutboxRow) {
        let (call, limits) = (&self.calls[call], &self.limits);
        let mut recipients = self.recipients_of(row).iter();
        let was_stopped = recipients.any(|recipient| limits.stopped.contains(&recipient.address));
        let lacks_one = was_stopped && !row.is_sent_again();
        let held_at = limits.held_at.get(&row.id);
        let mut earlier = self.calls.iter().filter(|other| other.rows.contains(&row.id));
        let changed_provider = earlier.any(|other| other.provider != call.provider);
        let is_shared = call.rows.len() > 1;
        let is_same_day = held_at.map(|at| at / DAY_MS == call.at / DAY_MS);
        let events = [
            (
                was_stopped && row.is_sent_again(),
                "max_per_recipient: a copy went past it",
            ),
            (lacks_one, "max_per_recipient: one was left out"),
            (lacks_one && is_shared, "max_per_recipient: out of a shared call"),
            (lacks_one && changed_provider, "max_per_recipient: out at the fallback"),
            (is_same_day == Some(true), "per_day: released on the same day"),
            (is_same_day == Some(false), "per_day: released on a later day"),
            (held_at.is_some() && is_shared, "per_day: released into a shared call"),
            (
                limits.charges.contains_key(&row.id) && changed_provider,
                "per_day: counted, then at the fallback",
            ),
        ];
        for (_, event) in events.into_iter().filter(|(occurred, _)| *occurred) {
            self.report.event(event);
        }
    }
}
