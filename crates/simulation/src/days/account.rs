//! An account at a provider. It decides each call by the time and the calls before, and remembers them all.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sealpost_testkit::scramble;

use super::address::{Address, GREYLISTED_MS};
use super::clock::DayClock;
use super::day::{
    DAY_MS, Day, Failure, Family, Fault, HOUR_MS, Hiccup, Limit, MIDNIGHT_MS, MINUTE_MS, Mistake, Provider, SECOND_MS,
};

/// The wait that Resend names with a 429. The other providers name none.
pub const RETRY_AFTER_MS: i64 = SECOND_MS;
/// A program that shares the key leaves fewer calls than this in each second.
const SHARED_CALLS_BOUND: u64 = 4;
/// When the day of `Limit::PerAccountDay` begins: at 20:33 UTC.
const ACCOUNT_DAY_AT_MS: i64 = MIDNIGHT_MS - 207 * MINUTE_MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Accepted,
    /// The mails were accepted before, under the same idempotency key.
    Repeated,
    /// A working provider's response to a health check.
    NoRecipient,
    BadAddress,
    BadSender,
    OverLimit,
    OverQuota,
    LoginRefused,
    Failed(Failure),
}

/// A request, an SMTP transaction, or an SMTP connection that ended before one.
#[derive(Clone, Debug)]
pub struct Call {
    pub at: i64,
    pub provider: Provider,
    /// The mails whose recipients the provider saw.
    pub mails: Vec<usize>,
    /// The idempotency key, if the provider has such keys.
    pub key: Option<String>,
    pub outcome: Outcome,
}

impl Call {
    /// Whether its mails went out.
    pub const fn delivers(&self) -> bool {
        matches!(self.outcome, Outcome::Accepted | Outcome::Failed(Failure::LostResponse))
    }
}

impl Hiccup {
    pub const fn outcome(self) -> Outcome {
        match self {
            Self::Error => Outcome::Failed(Failure::Status(500)),
            Self::Throttle => Outcome::OverLimit,
        }
    }
}

impl Limit {
    /// Whether a call with so many mails at this time is over the limit, given an account's calls in their order.
    pub fn is_reached<'a>(
        self,
        calls: impl DoubleEndedIterator<Item = &'a Call> + Clone,
        at: i64,
        mails: usize,
    ) -> bool {
        let (allowed, window_ms) = match self {
            Self::None | Self::Connections(_) => return false,
            Self::PerSecond(calls) => (calls, SECOND_MS),
            Self::SharedKey => {
                let left = scramble((at / SECOND_MS).unsigned_abs()) % SHARED_CALLS_BOUND;
                (left as usize, SECOND_MS)
            }
            Self::PerMinute(calls) => (calls, MINUTE_MS),
            Self::PerHour(calls) => (calls, HOUR_MS),
            Self::PerDay(calls) | Self::PerDayThenLocked(calls) => (calls, DAY_MS),
            Self::PerUtcDay(calls) => (calls, (at - MIDNIGHT_MS).rem_euclid(DAY_MS) + 1),
            Self::PerAccountDay(calls) => (calls, (at - ACCOUNT_DAY_AT_MS).rem_euclid(DAY_MS) + 1),
        };
        let earlier = calls.rev().skip_while(|call| call.at > at);
        if let Self::PerDayThenLocked(_) = self {
            let since_success = earlier.clone().take_while(|call| !call.delivers());
            let first_refusal = since_success.filter(|call| call.outcome == Outcome::OverQuota).last();
            if first_refusal.is_some_and(|call| at < call.at + DAY_MS) {
                return true;
            }
        }
        let recent = earlier.take_while(|call| call.at > at - window_ms);
        // A rate counts requests. A quota counts mails, and refuses a whole batch that does not fit.
        if self.is_quota() {
            let used: usize = recent.filter(|call| call.delivers()).map(|call| call.mails.len()).sum();
            used + mails > allowed
        } else {
            recent.filter(|call| call.outcome != Outcome::OverLimit).count() >= allowed
        }
    }

    pub const fn quota_period_ms(self) -> Option<i64> {
        match self {
            Self::PerMinute(_) => Some(MINUTE_MS),
            Self::PerHour(_) => Some(HOUR_MS),
            Self::PerDay(_) | Self::PerDayThenLocked(_) | Self::PerUtcDay(_) | Self::PerAccountDay(_) => Some(DAY_MS),
            Self::None | Self::PerSecond(_) | Self::SharedKey | Self::Connections(_) => None,
        }
    }

    pub const fn is_quota(self) -> bool {
        self.quota_period_ms().is_some()
    }

    pub const fn is_daily(self) -> bool {
        matches!(self.quota_period_ms(), Some(DAY_MS))
    }
}

pub struct Account {
    pub provider: Provider,
    pub limit: Limit,
    pub clock: DayClock,
    pub day: Rc<Day>,
    pub calls: RefCell<Vec<Call>>,
    /// The open SMTP connections that have submitted a mail.
    pub connections: Cell<usize>,
    fault: Fault,
    is_single_fault_over: Cell<bool>,
    /// Those that have yet to happen.
    hiccups: RefCell<Vec<(i64, Hiccup)>>,
    /// The idempotency keys of the calls whose mails went out.
    used_keys: RefCell<BTreeSet<String>>,
    /// When each greylisted mail was first tried.
    first_tried_at: RefCell<BTreeMap<usize, i64>>,
}

impl Account {
    pub fn new(day: &Rc<Day>, provider: Provider, clock: &DayClock) -> Rc<Self> {
        let (limit, fault, hiccups) = if provider == day.provider {
            (day.limit, day.fault.clone(), day.hiccups.clone())
        } else {
            (provider.usual_limit(), Fault::None, Vec::new())
        };
        Rc::new(Self {
            provider,
            limit,
            clock: clock.clone(),
            day: Rc::clone(day),
            calls: RefCell::default(),
            connections: Cell::new(0),
            fault,
            is_single_fault_over: Cell::new(false),
            hiccups: RefCell::new(hiccups),
            used_keys: RefCell::default(),
            first_tried_at: RefCell::default(),
        })
    }

    fn now(&self) -> i64 {
        self.clock.kernel.now()
    }

    /// The failure that meets every call now, even one without a recipient.
    pub fn total_failure(&self) -> Option<Failure> {
        self.outage().filter(|failure| *failure != Failure::MailsOnly)
    }

    fn outage(&self) -> Option<Failure> {
        let Fault::Outage(time, failure) = &self.fault else {
            return None;
        };
        time.contains(&self.now()).then_some(*failure)
    }

    fn failure_of_notices(&self, mails: &[usize]) -> Option<Failure> {
        let Fault::FailsSomeNotices(time, failure) = &self.fault else {
            return None;
        };
        let fails = |mail: &usize| self.day.mails[*mail].family == Family::Notice && mail.is_multiple_of(3);
        (time.contains(&self.now()) && mails.iter().any(fails)).then_some(*failure)
    }

    pub fn refuses_login(&self) -> bool {
        matches!(&self.fault, Fault::RefusesLogin(time) if time.contains(&self.now()))
    }

    fn refuses_sender_of(&self, mail: usize) -> bool {
        self.day.mails[mail].family == Family::Invoice
            && self.day.mistake_at(self.now()) == Some(Mistake::UnverifiedSender)
    }

    /// Whether a mail server puts this mail off now, because it has not known it for long enough.
    pub fn greylists(&self, mail: usize) -> bool {
        self.day.mails[mail].address == Address::Greylisted
            && self.now() < *self.first_tried_at.borrow_mut().entry(mail).or_insert(self.now()) + GREYLISTED_MS
    }

    /// Uses up a hiccup that is due, if there is one of a kind that can happen here.
    pub fn take_hiccup(&self, can_happen: impl Fn(Hiccup) -> bool) -> Option<Hiccup> {
        let mut hiccups = self.hiccups.borrow_mut();
        let due = hiccups
            .iter()
            .position(|(at, hiccup)| *at <= self.now() && can_happen(*hiccup))?;
        Some(hiccups.remove(due).1)
    }

    pub fn is_over_quota(&self, mails: usize) -> bool {
        let limit = self.day.limit_at(self.now());
        self.limit.is_quota() && limit.is_quota() && limit.is_reached(self.calls.borrow().iter(), self.now(), mails)
    }

    fn is_over_rate(&self) -> bool {
        let rate = if self.limit.is_quota() {
            self.provider.usual_limit()
        } else {
            self.limit
        };
        rate.is_reached(self.calls.borrow().iter(), self.now(), 1)
    }

    /// How much longer than usual the response to an accepted mail takes.
    pub const fn slowness_ms(&self) -> i64 {
        if let Fault::Slow(ms) = self.fault { ms } else { 0 }
    }

    /// How long a silent connection stays open from now on. The end of an outage resets it.
    pub fn silence_ms(&self) -> i64 {
        self.day.downtime().map_or(HOUR_MS, |time| time.end - self.now())
    }

    /// Decides and records a call.
    pub fn call(&self, mails: &[usize], key: Option<&str>) -> Outcome {
        self.record(mails, key, self.decide(mails, key))
    }

    fn decide(&self, mails: &[usize], key: Option<&str>) -> Outcome {
        let failure = if mails.is_empty() {
            self.total_failure()
        } else {
            self.outage().or_else(|| self.failure_of_notices(mails))
        };
        // A mail server has its hiccups at their own stages of the dialogue.
        let has_hiccups = !mails.is_empty() && self.provider != Provider::Smtp;
        if let Some(failure) = failure {
            Outcome::Failed(failure)
        } else if let Some(hiccup) = self.take_hiccup(|_| has_hiccups) {
            hiccup.outcome()
        } else if self.refuses_login() {
            Outcome::LoginRefused
        } else if self.is_over_rate() {
            Outcome::OverLimit
        } else if self.is_over_quota(mails.len()) {
            Outcome::OverQuota
        } else if mails.is_empty() {
            Outcome::NoRecipient
        } else if mails.iter().any(|mail| self.refuses_sender_of(*mail)) {
            Outcome::BadSender
        } else if mails
            .iter()
            .any(|mail| self.day.refuses_address(&self.day.mails[*mail]))
        {
            Outcome::BadAddress
        } else if key.is_some_and(|key| self.used_keys.borrow().contains(key)) {
            Outcome::Repeated
        } else {
            self.take_single_fault().unwrap_or(Outcome::Accepted)
        }
    }

    fn take_single_fault(&self) -> Option<Outcome> {
        let (from, outcome) = match self.fault {
            Fault::ThrottlesOnce(from) if self.limit.is_quota() => (from, Outcome::OverQuota),
            Fault::ThrottlesOnce(from) => (from, Outcome::OverLimit),
            Fault::FailsOnce(from, failure) => (from, Outcome::Failed(failure)),
            Fault::None | Fault::Slow(_) | Fault::Outage(..) | Fault::FailsSomeNotices(..) | Fault::RefusesLogin(_) => {
                return None;
            }
        };
        (self.now() >= from && !self.is_single_fault_over.replace(true)).then_some(outcome)
    }

    pub fn record(&self, mails: &[usize], key: Option<&str>, outcome: Outcome) -> Outcome {
        self.clock.note(|| {
            let names: Vec<_> = mails.iter().map(|mail| self.day.label(*mail)).collect();
            format!("call {} [{}]: {outcome:?}", self.provider.name(), names.join(" "))
        });
        let call = Call {
            at: self.now(),
            provider: self.provider,
            mails: mails.to_vec(),
            key: key.map(str::to_owned),
            outcome,
        };
        self.used_keys
            .borrow_mut()
            .extend(call.key.clone().filter(|_| call.delivers()));
        self.calls.borrow_mut().push(call);
        outcome
    }
}
