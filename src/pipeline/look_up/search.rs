//! Searches the provider's sent mails for one of ours whose outcome is unknown (a *look-up*).
//!
//! It first checks any message ids stored for the mail. Then it pages backwards through the provider's list, and
//! fetches each *candidate* with a matching time, recipient and subject. Calls are spaced out to fit the rate-limit
//! *slots* that were reserved for them.

use core::time::Duration;

use crate::config::Config;
use crate::db::provider_events::look_up::{LookUpPlan, UnknownMail};
use crate::mail::id::is_message_id;
use crate::mail::time::Millis;
use crate::pipeline::view::MailView;
use crate::ports::{CallResult, Clock as _, LookUp, Mailer as _, World};
use crate::provider::look_up::{IsOurs, LookUpResult, Page, ProviderRecord};
use crate::provider::{self, Access, Provider};

/// The most pages of one look-up: 500 mails back from where it starts.
const PAGES_MAX: usize = 5;
/// Calls that must be left for a page to be read: one for it, and one for a mail that it shows.
const PAGE_CALLS_MIN: u32 = 2;
/// The most records of one look-up that are read in full. With more of the same recipient and subject, a person has to
/// decide.
const CANDIDATES_MAX: usize = 10;
/// The most known message ids of a mail that are checked: an attempt seldom has one, and no mail has had more than two.
const KNOWN_IDS_MAX: usize = 3;

/// Why a search stopped before it had a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SearchStop {
    /// The API key lacks permission to read mails.
    Restricted,
    /// The provider has no API for look-ups.
    NotOffered,
    /// The provider responded with a rate limit, and requests this wait.
    Throttled(Duration),
    /// The provider did not respond, or not in a way that can be read.
    NoResponse,
    /// Our own rate limit had no free slot in time.
    NoSlot,
    /// The calls or the time of this look-up are used up.
    UsedUp,
}

/// How the search for one mail ended.
#[derive(Clone, Debug)]
pub(super) enum SearchEnd {
    /// The provider has the mail under this message id.
    Found(String),
    NotFound,
    /// The mail was not found, but some records could not be checked.
    Incomplete,
    Stopped(SearchStop),
}

/// How the search for one mail ended, and how much it read.
#[derive(Clone, Debug)]
pub(super) struct SearchResult {
    pub(super) end: SearchEnd,
    pub(super) pages: usize,
    pub(super) candidates: usize,
    /// Calls that were made for this mail.
    pub(super) calls: u32,
}

/// What makes a record in the provider's list a candidate. Listed records have no tags, so a candidate must be read in
/// full to prove anything.
struct SearchCriteria<'a> {
    outbox_id: &'a str,
    environment: &'a str,
    to: String,
    subject: String,
    /// With `until`, the period in which the provider can have accepted the mail, widened to allow for clock skew.
    from: Millis,
    until: Millis,
}

impl<'a> SearchCriteria<'a> {
    /// `None` if the mail's recipient, subject or times of attempts are not known.
    fn of(unknown: &'a UnknownMail, provider: &dyn Provider, config: &'a Config) -> Option<Self> {
        // Use the first recipient and the subject of the mail's content or, if that is deleted, of its stored request.
        let (to, subject) = if let Some(view) = MailView::of(&unknown.stored, config) {
            (view.recipients().into_iter().next()?.1.email, view.sent_subject()?)
        } else {
            let summaries = provider.summarize(unknown.request_body.as_deref()?);
            let summary = summaries.into_iter().nth(unknown.request_position?)?;
            (summary.recipients.into_iter().next()?, summary.subject?)
        };
        let timing = &config.timing;
        let until = Millis::new(unknown.last_at?).plus(timing.provider_timeout);
        Some(Self {
            outbox_id: &unknown.id,
            environment: &config.sender.environment,
            to,
            subject,
            from: Millis::new(unknown.first_at?).minus(timing.skew),
            until: until.plus(timing.skew),
        })
    }

    /// The ids of the records to read in full: first those whose Message-ID names the mail, then those with its time,
    /// recipient and subject.
    fn candidates_in<'p>(&self, page: &'p Page) -> Vec<&'p str> {
        // A record without a time may be from any time.
        let is_in_time = |mail: &ProviderRecord| mail.created_at.is_none_or(|at| self.from <= at && at <= self.until);
        let (named, others): (Vec<&ProviderRecord>, Vec<&ProviderRecord>) = page
            .mails
            .iter()
            .partition(|mail| mail.is_named(self.outbox_id, self.environment));
        let alike = others
            .into_iter()
            .filter(|mail| is_in_time(mail) && mail.looks_like(&self.to, &self.subject));
        named.into_iter().chain(alike).map(|mail| mail.id.as_str()).collect()
    }
}

/// The state of one look-up's calls, across all its mails.
pub(super) struct Search<'a, W> {
    world: &'a W,
    config: &'a Config,
    /// The earliest time for the first call, in Unix ms.
    first_slot_at: i64,
    /// The time between two slots, in ms. It follows Resend's rate limit, because only Resend supports look-ups.
    interval: i64,
    /// Calls that were made; each took a slot.
    calls: u32,
    /// The calls that may be made for the mails so far, the current one included.
    calls_max: u32,
    ends_at: Millis,
    /// Why no further call may be made, for any mail.
    stopped: Option<SearchStop>,
    /// The provider of the current mail.
    provider: &'static dyn Provider,
}

impl<'a, W: World> Search<'a, W> {
    /// A search whose first call is at the plan's first slot.
    pub(super) fn new(world: &'a W, config: &'a Config, plan: &LookUpPlan, ends_at: Millis) -> Self {
        Self {
            world,
            config,
            first_slot_at: plan.first_slot_at,
            interval: config.timing_of(provider::resend::NAME).call_interval_ms(),
            calls: 0,
            calls_max: 0,
            ends_at,
            stopped: if plan.has_slots { None } else { Some(SearchStop::NoSlot) },
            // A placeholder: `search` sets each mail's provider before any call.
            provider: provider::ALL[0],
        }
    }

    /// Calls that were made so far.
    pub(super) const fn calls(&self) -> u32 {
        self.calls
    }

    /// Calls that could have been made for the mails so far.
    pub(super) const fn calls_max(&self) -> u32 {
        self.calls_max
    }

    /// Searches for one mail, with `calls_max` calls plus those that earlier mails left unused.
    pub(super) async fn search_for(&mut self, unknown: &UnknownMail, calls_max: u32) -> SearchResult {
        self.calls_max = self.calls_max.saturating_add(calls_max);
        let mut searched = SearchResult {
            end: SearchEnd::NotFound,
            pages: 0,
            candidates: 0,
            calls: 0,
        };
        let calls_before = self.calls;
        searched.end = self
            .search(unknown, &mut searched)
            .await
            .unwrap_or_else(SearchEnd::Stopped);
        searched.calls = self.calls.saturating_sub(calls_before);
        searched
    }

    /// Checks the mail's stored message ids, and then the provider's list.
    ///
    /// A record that cannot be read makes the result incomplete, but does not end the search: otherwise it would hide
    /// our mail for ever.
    async fn search(&mut self, unknown: &UnknownMail, searched: &mut SearchResult) -> Result<SearchEnd, SearchStop> {
        let provider = unknown.provider.as_deref().unwrap_or(self.config.providers.usual);
        self.provider = provider::named(provider).ok_or(SearchStop::NotOffered)?;
        // Build a dummy query, without sending it, to find out whether the provider supports look-ups.
        let dummy_query = LookUp::Page { after: None };
        if self.provider.look_up_call(&Access::default(), &dummy_query).is_none() {
            return Err(SearchStop::NotOffered);
        }
        let stored_ids: Vec<String> = serde_json::from_str(&unknown.message_ids).unwrap_or_default();
        let mut all_checked = true;
        for id in stored_ids.iter().filter(|id| is_message_id(id)).take(KNOWN_IDS_MAX) {
            match self.check_candidate(unknown, id, searched).await? {
                IsOurs::Yes => return Ok(SearchEnd::Found(id.clone())),
                IsOurs::No => {}
                IsOurs::CannotSay => all_checked = false,
            }
        }
        let Some(criteria) = SearchCriteria::of(unknown, self.provider, self.config) else {
            return Ok(SearchEnd::Incomplete);
        };
        let mut candidates: Vec<String> = Vec::new();
        // The cursor is the id of a mail that we sent soon after this one, and lets the search skip all newer mails.
        let mut cursor = unknown.cursor.as_deref().filter(|id| is_message_id(id));
        let mut after = cursor.map(str::to_owned);
        // True if the search has covered the list back to the mail's first attempt, or to its end.
        let covered_period = loop {
            if searched.pages >= PAGES_MAX || self.calls_left() < PAGE_CALLS_MIN {
                break false;
            }
            // `cursor.take()` is `Some` only for the first page.
            let page = match (self.page(after.as_deref()).await, cursor.take()) {
                (Ok(Some(page)), None) => page,
                (Ok(Some(page)), Some(_)) if !page.mails.is_empty() => page,
                // The cursor led nowhere, so start again from the newest mail.
                (Ok(_) | Err(SearchStop::NoResponse), Some(_)) => {
                    after = None;
                    continue;
                }
                (Ok(None), None) => return Err(SearchStop::NoResponse),
                (Err(stop), _) => return Err(stop),
            };
            searched.pages = searched.pages.saturating_add(1);
            all_checked = all_checked && page.unreadable == 0;
            for id in criteria.candidates_in(&page) {
                if stored_ids.iter().chain(&candidates).any(|seen| seen == id) {
                    continue;
                }
                if candidates.len() >= CANDIDATES_MAX || self.calls_left() == 0 {
                    all_checked = false;
                    break;
                }
                candidates.push(id.to_owned());
                match self.check_candidate(unknown, id, searched).await? {
                    IsOurs::Yes => return Ok(SearchEnd::Found(id.to_owned())),
                    IsOurs::No => {}
                    IsOurs::CannotSay => all_checked = false,
                }
            }
            let oldest = page.mails.last();
            let is_before = |mail: &ProviderRecord| mail.created_at.is_some_and(|at| at < criteria.from);
            if !page.has_more || oldest.is_some_and(is_before) {
                break true;
            }
            let Some(oldest) = oldest else { break false };
            after = Some(oldest.id.clone());
        };
        Ok(if all_checked && covered_period {
            SearchEnd::NotFound
        } else {
            SearchEnd::Incomplete
        })
    }

    /// Fetches a full record, and identifies it by its tags or, without tags, by its Message-ID.
    async fn check_candidate(
        &mut self,
        unknown: &UnknownMail,
        id: &str,
        searched: &mut SearchResult,
    ) -> Result<IsOurs, SearchStop> {
        searched.candidates = searched.candidates.saturating_add(1);
        match self.mail(id).await {
            Ok(Some(mail)) => Ok(mail.is_of(&unknown.id, &self.config.sender.environment)),
            // The record is missing or unreadable. Continue, since the next candidate may be our mail.
            Ok(None) | Err(SearchStop::NoResponse) => Ok(IsOurs::CannotSay),
            Err(stop) => Err(stop),
        }
    }

    /// The calls that may still be made for the current mail.
    const fn calls_left(&self) -> u32 {
        self.calls_max.saturating_sub(self.calls)
    }

    /// One mail; `None` where the provider has none of this id.
    async fn mail(&mut self, id: &str) -> Result<Option<ProviderRecord>, SearchStop> {
        let provider = self.provider;
        let read = |response: &CallResult, now| provider.parse_record(response, now);
        match self.call(LookUp::Mail(id), read).await? {
            LookUpResult::Found(mail) => Ok(Some(mail).filter(|mail| mail.id == id)),
            LookUpResult::NotFound => Ok(None),
            LookUpResult::Restricted => self.stop(SearchStop::Restricted),
            LookUpResult::Throttled(wait) => self.stop(SearchStop::Throttled(wait)),
            LookUpResult::NotNow => Err(SearchStop::NoResponse),
        }
    }

    /// Fetches one page; `None` if the provider does not recognise the cursor.
    async fn page(&mut self, after: Option<&str>) -> Result<Option<Page>, SearchStop> {
        let provider = self.provider;
        let read = |response: &CallResult, now| provider.parse_page(response, now);
        match self.call(LookUp::Page { after }, read).await? {
            LookUpResult::Found(page) => Ok(Some(page)),
            LookUpResult::NotFound => Ok(None),
            LookUpResult::Restricted => self.stop(SearchStop::Restricted),
            LookUpResult::Throttled(wait) => self.stop(SearchStop::Throttled(wait)),
            LookUpResult::NotNow => Err(SearchStop::NoResponse),
        }
    }

    /// Stops the search for all further mails too, since the reason concerns the whole account.
    fn stop<T>(&mut self, stop: SearchStop) -> Result<T, SearchStop> {
        self.stopped = Some(stop);
        Err(stop)
    }

    /// One call at the next slot.
    async fn call<T>(
        &mut self,
        query: LookUp<'_>,
        read: impl FnOnce(&CallResult, Millis) -> LookUpResult<T>,
    ) -> Result<LookUpResult<T>, SearchStop> {
        if let Some(stop) = self.stopped {
            return Err(stop);
        }
        let clock = self.world.clock();
        let slot = i64::from(self.calls).saturating_mul(self.interval);
        let slot = Millis::new(self.first_slot_at.saturating_add(slot));
        let begins = slot.max(clock.now());
        if self.calls >= self.calls_max || begins.plus(self.config.timing.provider_timeout) > self.ends_at {
            return Err(SearchStop::UsedUp);
        }
        let wait = slot.since(clock.now());
        if !wait.is_zero() {
            clock.sleep(wait).await;
        }
        self.calls = self.calls.saturating_add(1);
        let response = self.world.mailer().look_up(self.provider.name(), query).await;
        Ok(read(&response, clock.now()))
    }
}
