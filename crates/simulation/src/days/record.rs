//! What was seen of a day from outside, once Sealpost and the rival have both played it.

use std::rc::Rc;

use super::account::{Call, Outcome};
use super::aftermath::{Step, course, is_heard};
use super::clock::DayClock;
use super::concern::Missing;
use super::day::{Day, Family, Limit, MIDNIGHT_MS, MINUTE_MS, Mail};
use super::outbox::{self, Ending};
use super::reports::Reports;
use super::rival;
use crate::store::Store;

/// A code that leaves later than this is of no use.
const CODE_VALID_MS: i64 = 10 * MINUTE_MS;

/// What the providers saw of one player.
pub struct Seen {
    pub calls: Vec<Call>,
    /// For each mail, the indexes of its calls.
    calls_by_mail: Vec<Vec<usize>>,
}

impl Seen {
    pub fn new(day: &Day, calls: Vec<Call>) -> Self {
        let mut calls_by_mail = vec![Vec::new(); day.mails.len()];
        for (index, call) in calls.iter().enumerate() {
            call.mails.iter().for_each(|mail| calls_by_mail[*mail].push(index));
        }
        Self { calls, calls_by_mail }
    }

    pub fn calls_for(&self, mail: usize) -> impl Iterator<Item = &Call> {
        self.calls_by_mail[mail].iter().map(|index| &self.calls[*index])
    }

    /// When a provider first accepted the mail.
    pub fn left_at(&self, mail: usize) -> Option<i64> {
        self.calls_for(mail).find(|call| call.delivers()).map(|call| call.at)
    }

    /// How many of these codes left while they were valid.
    pub fn arrived(&self, codes: &[(usize, Mail)]) -> usize {
        let is_in_time = |(number, mail): &&(usize, Mail)| {
            self.left_at(*number)
                .is_some_and(|at| at - mail.asked_at <= CODE_VALID_MS)
        };
        codes.iter().filter(is_in_time).count()
    }

    pub fn calls_while_down(&self, day: &Day) -> Option<usize> {
        let downtime = day.downtime()?;
        let is_wasted = |call: &&Call| call.provider == day.provider && downtime.contains(&call.at);
        Some(self.calls.iter().filter(is_wasted).count())
    }
}

pub struct Record {
    pub day: Day,
    pub sealpost: Seen,
    pub rival: Seen,
    pub endings: Vec<Ending>,
    pub reports: Reports,
    pub trace: Vec<String>,
}

impl Record {
    pub fn play(day: &Day, store: &Rc<Store>, keeps_trace: bool) -> Self {
        let shared = Rc::new(day.clone());
        let (clock, rival_clock) = (DayClock::new(keeps_trace), DayClock::new(keeps_trace));
        let (calls, endings, reports) = outbox::play(&shared, &clock, store);
        let rival = Seen::new(day, rival::play(&shared, &rival_clock));
        let mut trace = clock.take_trace();
        trace.extend(rival_clock.take_trace().iter().map(|line| format!("rival {line}")));
        Self {
            day: day.clone(),
            sealpost: Seen::new(day, calls),
            rival,
            endings,
            reports,
            trace,
        }
    }

    /// This mail, for the time in which no provider has it.
    pub fn missing(&self, number: usize) -> Missing {
        let tried = self.sealpost.calls_for(number).map(|call| call.provider);
        Missing::new(&self.day, number, &self.endings[number].state, tried)
    }

    /// The steps of this mail after its acceptance that Sealpost could learn of, with their times.
    pub fn heard(&self, number: usize) -> Vec<(i64, Step)> {
        let Some(accepted_at) = self.sealpost.left_at(number).filter(|_| self.day.has_events()) else {
            return Vec::new();
        };
        let steps = course(&self.day, number, accepted_at).into_iter();
        let steps = steps.map(|(after_ms, step)| (accepted_at + after_ms, step));
        Vec::from_iter(steps.filter(|(at, step)| is_heard(&self.day, step, *at)))
    }

    /// When the provider first reported a delivery.
    pub fn first_delivery_at(&self) -> Option<i64> {
        let steps = (0..self.day.mails.len()).flat_map(|number| self.heard(number));
        steps
            .filter_map(|(at, step)| (step == Step::Delivered).then_some(at))
            .min()
    }

    /// Until when the day was played.
    pub fn watched_until(&self) -> i64 {
        let last_trouble_at = self.reports.troubles.last().map(|(at, _)| at);
        let times = last_trouble_at.into_iter().chain(self.reports.ok_at.last());
        times.copied().fold(self.day.watched_until, i64::max)
    }

    pub fn codes_from(&self, at: i64) -> Vec<(usize, Mail)> {
        Vec::from_iter(
            self.day
                .wanted()
                .filter(|(_, mail)| mail.family == Family::Code && mail.asked_at >= at),
        )
    }

    /// When the period ends in which a quota first refused. Those of a sliding window count from the first mail.
    pub fn next_period_at(&self) -> Option<i64> {
        let period_ms = self.day.limit.quota_period_ms()?;
        let refusal = self
            .sealpost
            .calls
            .iter()
            .find(|call| call.outcome == Outcome::OverQuota)?;
        let origin = if let Limit::PerUtcDay(_) = self.day.limit {
            MIDNIGHT_MS
        } else {
            self.day.first_request_at()
        };
        Some(refusal.at + period_ms - (refusal.at - origin).rem_euclid(period_ms))
    }

    /// The end of the downtime, or the time of the only failure.
    pub fn recovered_at(&self) -> Option<i64> {
        let failure = self
            .sealpost
            .calls
            .iter()
            .find(|call| matches!(call.outcome, Outcome::Failed(_)));
        self.day.downtime().map(|time| time.end).or(failure.map(|call| call.at))
    }

    /// How long after the downtime or the upgrade each mail of the backlog left, in order. Urgent mails are not part of it.
    pub fn backlog_delays_ms(&self) -> Vec<i64> {
        let Some(end) = self.day.downtime().map(|time| time.end).or(self.day.upgrade_at) else {
            return Vec::new();
        };
        let earlier = self
            .day
            .wanted()
            .filter(|(_, mail)| !mail.family.is_urgent() && mail.asked_at < end);
        let delays = earlier.filter_map(|(number, _)| Some(self.sealpost.left_at(number)? - end));
        let mut delays = Vec::from_iter(delays.filter(|delay| *delay >= 0));
        delays.sort_unstable();
        delays
    }

    /// For how long after the recovery new mails still went to the fallback.
    pub fn stay_at_fallback_ms(&self) -> Option<i64> {
        let (fallback, recovered_at) = (self.day.fallback?, self.recovered_at()?);
        // A mail that its own provider has just refused has a reason to be there.
        let went_there_first = |(number, _): &(usize, Mail)| {
            self.sealpost
                .calls_for(*number)
                .next()
                .is_some_and(|call| call.provider == fallback)
        };
        let moved = self.day.wanted().filter(went_there_first);
        Some(moved.map(|(_, mail)| mail.asked_at - recovered_at).fold(0, i64::max))
    }
}
