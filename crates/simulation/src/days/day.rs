//! The script of a day: which mails the app asks for, and how its provider behaves. Times are ms since the day began.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::address::{Address, Server};
use super::aftermath::{Mishap, Subscription, TimedMishap};
use super::blocks::is_blocked;
use super::weeks::Week;

pub const SECOND_MS: i64 = 1_000;
pub const MINUTE_MS: i64 = 60 * SECOND_MS;
pub const HOUR_MS: i64 = 60 * MINUTE_MS;
pub const DAY_MS: i64 = 24 * HOUR_MS;
/// A day begins at nine in the morning, UTC, so this is its first midnight.
pub const MIDNIGHT_MS: i64 = 15 * HOUR_MS;

/// Recipients who are not at the one large domain are spread over this many.
const SMALL_DOMAINS: usize = 40;
/// The large domain on a day with events, since the rules about arrival know the large mailbox providers by name.
pub const MAILBOX_PROVIDER: &str = "gmail.com";
/// The sender's domain, at which the team has its mailboxes.
pub const OWN_DOMAIN: &str = "example.com";
/// A day that skips its idle time is played for this long around each request.
const AWAKE_MS: Range<i64> = -2 * MINUTE_MS..20 * MINUTE_MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Provider {
    Resend,
    Ses,
    Cloudflare,
    Smtp,
}

impl Provider {
    pub const ALL: [Self; 4] = [Self::Resend, Self::Ses, Self::Cloudflare, Self::Smtp];

    /// Its name in the settings.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Resend => "resend",
            Self::Ses => "ses",
            Self::Cloudflare => "cloudflare",
            Self::Smtp => "smtp",
        }
    }

    /// The published limit of an ordinary account.
    pub const fn usual_limit(self) -> Limit {
        match self {
            Self::Resend => Limit::PerSecond(10),
            Self::Ses => Limit::PerSecond(14),
            Self::Cloudflare | Self::Smtp => Limit::None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    Code,
    Reset,
    Account,
    Welcome,
    Mailing,
    Receipt,
    Notice,
    /// It has a sender of its own, at a subdomain.
    Invoice,
    Newsletter,
    BatchedNewsletter,
    /// A slow mailing with a deadline.
    Offer,
}

impl Family {
    /// Its name in `families.toml`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Code => "sign_in_code",
            Self::Reset => "password_reset",
            Self::Account => "account",
            Self::Welcome => "welcome",
            Self::Mailing => "mailing",
            Self::Receipt => "receipt",
            Self::Notice => "notice",
            Self::Invoice => "invoice",
            Self::Newsletter => "newsletter",
            Self::BatchedNewsletter => "batched_newsletter",
            Self::Offer => "offer",
        }
    }

    /// Whether somebody waits for it, even if Sealpost is not told so.
    pub const fn is_urgent(self) -> bool {
        matches!(self, Self::Code | Self::Reset | Self::Account)
    }

    pub const fn is_bulk(self) -> bool {
        matches!(
            self,
            Self::Mailing | Self::Newsletter | Self::BatchedNewsletter | Self::Offer
        )
    }
}

/// How much a working provider takes. Windows slide, and refused calls do not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    None,
    PerSecond(usize),
    /// Another program takes most calls of each second, and in some seconds all.
    SharedKey,
    PerMinute(usize),
    PerHour(usize),
    PerDay(usize),
    /// The first refusal locks the account for a day, as at Gmail.
    PerDayThenLocked(usize),
    /// This window does not slide, but begins anew at midnight.
    PerUtcDay(usize),
    /// Nor does this one, which begins anew at a time of the account's own.
    PerAccountDay(usize),
    /// SMTP connections that may submit mail at once.
    Connections(usize),
}

/// How a provider fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// It responds with this status, or with what a binding or a mail server says instead.
    Status(u16),
    /// Mails get a 503, but calls without a recipient are answered as usual.
    MailsOnly,
    /// It does not respond.
    Silence,
    /// It accepts the mail, and the connection breaks before the response.
    LostResponse,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    None,
    /// The first call with a mail from this time on is over the quota, or without one over the rate limit.
    ThrottlesOnce(i64),
    /// The first call with a mail from this time on fails.
    FailsOnce(i64, Failure),
    Outage(Range<i64>, Failure),
    /// In this time, each call fails that has a notice whose number is a multiple of three.
    FailsSomeNotices(Range<i64>, Failure),
    RefusesLogin(Range<i64>),
    /// It accepts each mail at once, and responds after this time.
    Slow(i64),
}

/// What a working provider does to a call now and then.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hiccup {
    /// A 500, or what a mail server says instead.
    Error,
    /// The same for a 429.
    Throttle,
}

/// A mistake in the set-up, which only invoices meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    UnverifiedSender,
    /// The app was deployed before the family that it uses.
    MissingFamily,
}

#[derive(Clone, Copy, Debug)]
pub struct Mail {
    pub asked_at: i64,
    pub family: Family,
    pub address: Address,
    pub is_at_large_domain: bool,
}

/// How the app hands its mails over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Api {
    Intents,
    /// `/emails` and `/emails/batch`, where all mail has one family that is not urgent.
    Emails,
}

#[derive(Clone, Debug)]
pub struct Day {
    pub name: String,
    pub provider: Provider,
    pub limit: Limit,
    pub fault: Fault,
    /// Each meets the first mail that is tried from its time on.
    pub hiccups: Vec<(i64, Hiccup)>,
    pub server: Server,
    /// It always works, within its usual limit. The rival has none.
    pub fallback: Option<Provider>,
    pub api: Api,
    /// Whether the queue has the small batches of Cloudflare's free plan.
    pub is_on_free_plan: bool,
    /// When the team buys a plan with `upgraded_limit`, or gets that room in another way.
    pub upgrade_at: Option<i64>,
    pub upgraded_limit: Limit,
    /// How long the backlog may then take to leave by itself. Without this, the team lifts the pause.
    pub noticed_within_ms: Option<i64>,
    /// When a deployment brings another credential.
    pub new_key_at: Option<i64>,
    /// It is there from the start, and corrected at this time.
    pub mistake: Option<(Mistake, i64)>,
    /// The day lasts until then, even if nothing is left to do.
    pub watched_until: i64,
    /// While nine in ten calls to the database fail. No promise is judged on such a day, except by
    /// `failing_database.rs`.
    pub database_fails: Range<i64>,
    pub week: Option<Week>,
    pub subscription: Subscription,
    pub mishap: Option<TimedMishap>,
    /// The numbers of the mails that the mishap passes over.
    pub spared: BTreeSet<usize>,
    /// For some mails, how late the provider reports on them.
    pub slow_events_ms: BTreeMap<usize, i64>,
    /// The people at the sender's own domain.
    pub team: BTreeSet<usize>,
    /// The numbers of the mails to one company's people.
    pub colleagues: Range<usize>,
    /// For each mail to somebody who has had one before, the number of their first.
    pub repeats: BTreeMap<usize, usize>,
    /// Whether the ticks and the monitor are left out far from any request, so that weeks can pass cheaply.
    pub skips_idle_time: bool,
    /// A mail's index is its number.
    pub mails: Vec<Mail>,
    /// The numbers of the mails that the app asks for together.
    pub jobs: Vec<Range<usize>>,
}

impl Day {
    pub fn new(name: impl Into<String>, provider: Provider) -> Self {
        Self {
            name: name.into(),
            provider,
            limit: provider.usual_limit(),
            fault: Fault::None,
            hiccups: Vec::new(),
            server: Server::Postfix,
            fallback: None,
            api: Api::Intents,
            is_on_free_plan: false,
            upgrade_at: None,
            upgraded_limit: provider.usual_limit(),
            noticed_within_ms: None,
            new_key_at: None,
            mistake: None,
            watched_until: 0,
            database_fails: 0..0,
            week: None,
            subscription: Subscription::Nothing,
            mishap: None,
            spared: BTreeSet::new(),
            slow_events_ms: BTreeMap::new(),
            team: BTreeSet::new(),
            colleagues: 0..0,
            repeats: BTreeMap::new(),
            skips_idle_time: false,
            mails: Vec::new(),
            jobs: Vec::new(),
        }
    }

    pub fn limit(self, limit: Limit) -> Self {
        Self { limit, ..self }
    }

    pub fn fault(self, fault: Fault) -> Self {
        Self { fault, ..self }
    }

    pub fn fallback(mut self, fallback: Provider) -> Self {
        self.fallback = Some(fallback);
        self
    }

    /// The same day through Resend's API.
    pub fn through_emails(self) -> Self {
        Self {
            name: format!("{}-emails", self.name),
            api: Api::Emails,
            ..self
        }
    }

    pub fn limit_at(&self, at: i64) -> Limit {
        if self.upgrade_at.is_some_and(|from| at >= from) {
            self.upgraded_limit
        } else {
            self.limit
        }
    }

    pub fn mistake_at(&self, at: i64) -> Option<Mistake> {
        self.mistake
            .and_then(|(mistake, fixed_at)| (at < fixed_at).then_some(mistake))
    }

    pub fn meets_mistake(&self, mail: &Mail) -> bool {
        mail.family == Family::Invoice && self.mistake_at(mail.asked_at).is_some()
    }

    /// When deployments come: a week's, or one that brings a new key or corrects the mistake.
    pub fn deployments_at(&self) -> impl Iterator<Item = i64> {
        let weekly = self.week.iter().flat_map(|week| week.deployments_at.iter().copied());
        weekly.chain(self.new_key_at.or(self.mistake.map(|(_, fixed_at)| fixed_at)))
    }

    /// Whether the provider refuses the mail's address every time.
    pub fn refuses_address(&self, mail: &Mail) -> bool {
        match mail.address {
            Address::Good | Address::Greylisted | Address::OverQuota | Address::Unexplained | Address::Complains => {
                false
            }
            Address::Invalid => true,
            Address::NoDomain | Address::DeadDomain | Address::NoUser | Address::Full | Address::Filtered => {
                self.provider == Provider::Smtp
            }
        }
    }

    /// Whether it does so although the address is good.
    pub fn denies_address(&self, mail: &Mail) -> bool {
        matches!(self.mishap, Some((Mishap::Denied, _))) && self.refuses_address(mail)
    }

    pub fn has_events(&self) -> bool {
        self.subscription != Subscription::Nothing
    }

    pub fn is_skipped_at(&self, at: i64) -> bool {
        self.skips_idle_time && !self.mails.iter().any(|mail| AWAKE_MS.contains(&(at - mail.asked_at)))
    }

    /// How often an uptime monitor asks. A daily quota is played for several days, which must stay cheap.
    pub const fn monitor_interval_minutes(&self) -> u8 {
        match &self.week {
            Some(week) => week.monitor_interval_minutes,
            None if self.limit.is_daily() => 10,
            None => 1,
        }
    }

    /// How often the other views are compared with `/health`.
    pub const fn views_interval_minutes(&self) -> u8 {
        if self.week.is_some() {
            60
        } else {
            self.monitor_interval_minutes()
        }
    }

    pub fn first_request_at(&self) -> i64 {
        self.mails.iter().map(|mail| mail.asked_at).min().unwrap_or_default()
    }

    pub fn comes_alone(&self, number: usize) -> bool {
        let job = self.jobs.partition_point(|job| job.end <= number);
        self.jobs[job].len() == 1
    }

    /// A person has the number of their first mail.
    pub fn person_of(&self, number: usize) -> usize {
        self.repeats.get(&number).copied().unwrap_or(number)
    }

    /// The last mail to this person that the app has asked for by this time.
    pub fn mail_to(&self, person: usize, at: i64) -> usize {
        let mut repeats = self.repeats.iter();
        let last = repeats.rfind(|(number, first)| **first == person && self.mails[**number].asked_at <= at);
        last.map_or(person, |(number, _)| *number)
    }

    /// A provider recognises a mail by its recipient.
    pub fn address_of(&self, number: usize) -> String {
        format!("person{}@{}", self.person_of(number), self.domain_of(number))
    }

    pub fn domain_of(&self, number: usize) -> String {
        let number = self.person_of(number);
        let mail = self.mails[number];
        let is_denied = matches!(self.mishap, Some((Mishap::Denied, _)));
        let domain = if matches!(mail.address, Address::NoDomain | Address::DeadDomain) && !is_denied {
            SMALL_DOMAINS + 1 + number
        } else if self.team.contains(&number) {
            return OWN_DOMAIN.to_owned();
        } else if self.colleagues.contains(&number) {
            return "company.example.com".to_owned();
        } else if mail.is_at_large_domain && (self.has_events() || is_denied) {
            return MAILBOX_PROVIDER.to_owned();
        } else if mail.is_at_large_domain {
            SMALL_DOMAINS
        } else {
            number % SMALL_DOMAINS
        };
        format!("d{domain}.example.com")
    }

    /// Adds mails that the app asks for together.
    pub fn job(mut self, count: usize, family: Family, asked_at: i64) -> Self {
        let first = self.mails.len();
        self.mails.extend((first..first + count).map(|number| Mail {
            asked_at,
            family,
            address: Address::Good,
            is_at_large_domain: number.is_multiple_of(3),
        }));
        self.jobs.push(first..first + count);
        self
    }

    /// Adds a mail to an address in this state.
    pub fn to(self, address: Address, family: Family, asked_at: i64) -> Self {
        let mut day = self.job(1, family, asked_at);
        let mail = day.mails.last_mut().expect("just added");
        (mail.address, mail.is_at_large_domain) = (address, false);
        day
    }

    /// Adds a later mail to somebody who has had one, and whose address is now in this state.
    pub fn again(self, person: usize, address: Address, family: Family, asked_at: i64) -> Self {
        let (number, mut day) = (self.mails.len(), self.to(address, family, asked_at));
        day.mails[number].is_at_large_domain = day.mails[person].is_at_large_domain;
        day.repeats.insert(number, person);
        day
    }

    /// Adds single mails at a steady interval.
    pub fn each(self, interval_ms: i64, family: Family, during: Range<i64>) -> Self {
        let times = during.step_by(usize::try_from(interval_ms).expect("positive"));
        times.fold(self, |day, at| day.job(1, family, at))
    }

    /// Like `each`, for mails to mistyped addresses.
    pub fn typos(self, interval_ms: i64, family: Family, during: Range<i64>) -> Self {
        let first = self.mails.len();
        let mut day = self.each(interval_ms, family, during);
        day.mails[first..]
            .iter_mut()
            .for_each(|mail| mail.address = Address::Invalid);
        day
    }

    /// The time in which the provider takes no mail.
    pub fn downtime(&self) -> Option<Range<i64>> {
        match &self.fault {
            Fault::Outage(time, _) | Fault::RefusesLogin(time) => Some(time.clone()),
            Fault::None
            | Fault::Slow(_)
            | Fault::ThrottlesOnce(_)
            | Fault::FailsOnce(..)
            | Fault::FailsSomeNotices(..) => None,
        }
    }

    /// A mail's name in traces and violations.
    pub fn label(&self, number: usize) -> String {
        format!("{}/{number}", self.mails[number].family.name())
    }

    /// The mails whose address and set-up the provider takes and that nothing blocks, and their numbers.
    pub fn wanted(&self) -> impl Iterator<Item = (usize, Mail)> {
        self.mails.iter().copied().enumerate().filter(|(number, mail)| {
            !self.refuses_address(mail) && !self.meets_mistake(mail) && !is_blocked(self, *number)
        })
    }
}

/// The number of the person whose address is in this text.
pub fn number_in(text: &str) -> Option<usize> {
    text.split_once("person")?.1.split_once('@')?.0.parse().ok()
}

/// Formats a time in seconds, with tenths if it is short.
pub fn seconds(ms: i64) -> String {
    let decimals = usize::from(ms < 10 * SECOND_MS);
    format!("{:.decimals$}", ms as f64 / SECOND_MS as f64)
}
