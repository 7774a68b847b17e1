//! Searches the provider's sent mails for one of ours whose outcome is unknown (a *look-up*).
//!
//! The provider keeps a *record* of each mail that it has accepted, under a message id of its own. The search first
//! fetches the records of any such ids that are stored for our mail. Then it pages backwards through the provider's
//! list, and fetches each *candidate*: a record with a matching time, recipient and subject. A fetched record is our
//! mail if its tags or its Message-ID header name our id.
//!
//! These calls share the provider's rate limit with sending, so each waits for a *slot*: a time reserved for it. The
//! `LookUpPlan` lists several mails to search for, and holds the slots that were reserved for all their calls.

use core::time::Duration;

use crate::config::Config;
use crate::db::provider_events::look_up::{LookUpPlan, UnknownMail};
use crate::mail::id::is_provider_message_id;
use crate::mail::time::Millis;
use crate::pipeline::view::MailView;
use crate::ports::{CallResult, Clock as _, LookUp, Mailer as _, World};
use crate::provider::look_up::{IsOurs, LookUpResult, Page, ProviderRecord};
use crate::provider::{self, Provider, ProviderSettings};

/// The most pages that are read for one mail: 500 records back from where the search starts.
const PAGES_MAX: usize = 5;
/// Calls that must be left for a page to be read: one for it, and one for a mail that it shows.
const PAGE_CALLS_MIN: u32 = 2;
/// The most candidates that are fetched for one mail. If there are more, a person has to decide.
const CANDIDATES_MAX: usize = 10;
/// The most stored message ids of a mail that are fetched directly. Any others can still be found in the list.
const STORED_IDS_MAX: usize = 3;

/// Why a search did not find its mail.
#[derive(Clone, Copy)]
pub(super) enum Miss {
    /// Every record that could be the mail was ruled out.
    NotListed,
    /// Some records could not be checked.
    Incomplete,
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
    OutOfCallsOrTime,
}

/// How the search for one mail ended, and how much it read.
pub(super) struct SearchResult<'a> {
    pub(super) mail: &'a UnknownMail,
    /// The provider's id of the mail, or why it was not found.
    pub(super) found: Result<String, Miss>,
    pub(super) pages: usize,
    /// Records that were fetched in full, including those of stored message ids.
    pub(super) candidates: usize,
    /// Calls that were made for this mail.
    pub(super) calls: u32,
    /// Whether a record that may be the mail was skipped, or could not be read.
    has_unchecked_records: bool,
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
        // The first recipient and the subject normally come from the stored request. The content is loaded only for a
        // mail that was sent twice on purpose, because its first request is gone.
        let (to, subject) = if let Some(view) = MailView::of(&unknown.stored, config) {
            (view.recipients().into_iter().next()?.1.email, view.sent_subject()?)
        } else {
            let summaries = provider.summarize(unknown.request_body.as_deref()?);
            let summary = summaries.into_iter().nth(unknown.request_position?)?;
            (summary.recipients.into_iter().next()?, summary.subject?)
        };
        let timing = &config.timing;
        let until = unknown.last_at?.plus(timing.provider_timeout);
        Some(Self {
            outbox_id: &unknown.id,
            environment: &config.sender.environment,
            to,
            subject,
            from: unknown.first_at?.minus(timing.skew),
            until: until.plus(timing.skew),
        })
    }

    /// The ids of the records to read in full: first those whose Message-ID names the mail, then those with its time,
    /// recipient and subject.
    fn candidates_in<'p>(&self, page: &'p Page) -> Vec<&'p str> {
        // A record without a time may be from any time.
        let is_in_time = |mail: &ProviderRecord| mail.created_at.is_none_or(|at| self.from <= at && at <= self.until);
        let (named, others): (Vec<_>, Vec<_>) = page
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
    plan: &'a LookUpPlan,
    /// Calls that were made; each took a slot.
    pub(super) calls: u32,
    /// The calls that may be made for the mails so far, the current one included.
    calls_granted: u32,
    ends_at: Millis,
    /// Why no further call may be made, for any mail.
    stopped: Option<Miss>,
}

impl<'a, W: World> Search<'a, W> {
    /// A search whose first call is at the plan's first slot.
    pub(super) fn new(world: &'a W, config: &'a Config, plan: &'a LookUpPlan, ends_at: Millis) -> Self {
        Self {
            world,
            config,
            plan,
            calls: 0,
            calls_granted: 0,
            ends_at,
            stopped: if plan.has_slots { None } else { Some(Miss::NoSlot) },
        }
    }

    /// Searches for one mail, with `calls_max` calls plus those that earlier mails left unused.
    pub(super) async fn search_for(&mut self, mail: &'a UnknownMail, calls_max: u32) -> SearchResult<'a> {
        self.calls_granted = self.calls_granted.saturating_add(calls_max);
        let mut progress = SearchResult {
            mail,
            found: Err(Miss::Incomplete),
            pages: 0,
            candidates: 0,
            calls: 0,
            has_unchecked_records: false,
        };
        let calls_before = self.calls;
        progress.found = self.search_ids_then_list(&mut progress).await;
        progress.calls = self.calls - calls_before;
        progress
    }

    /// Checks the mail's stored message ids, and then the provider's list.
    ///
    /// A record that cannot be read makes the result incomplete, but does not end the search: otherwise it would hide
    /// our mail for ever.
    async fn search_ids_then_list(&mut self, progress: &mut SearchResult<'_>) -> Result<String, Miss> {
        let name = progress.mail.provider.as_deref().unwrap_or(self.config.providers.usual);
        let provider = provider_with_look_ups(name).ok_or(Miss::NotOffered)?;
        let mut stored_ids: Vec<String> = serde_json::from_str(&progress.mail.message_ids).unwrap_or_default();
        stored_ids.retain(|id| is_provider_message_id(id));
        stored_ids.truncate(STORED_IDS_MAX);
        for id in &stored_ids {
            if self.is_our_mail(provider, id, progress).await? {
                return Ok(id.clone());
            }
        }
        self.search_list(provider, &stored_ids, progress).await
    }

    /// Pages backwards through the provider's list, skipping `stored_ids`, which have been checked. The result is:
    ///
    /// - Its message id as soon as a candidate proves to be our mail.
    /// - `NotListed` if every candidate was ruled out, back to the mail's first attempt or to the end of the list.
    /// - `Incomplete` if the mail may have been missed: too little is known to recognise it, a record was unreadable,
    ///   or the limit on pages, candidates or calls was reached.
    async fn search_list(
        &mut self,
        provider: &'static dyn Provider,
        stored_ids: &[String],
        progress: &mut SearchResult<'_>,
    ) -> Result<String, Miss> {
        let criteria = SearchCriteria::of(progress.mail, provider, self.config).ok_or(Miss::Incomplete)?;
        let mut fetched_ids: Vec<String> = Vec::new();
        // The cursor is the id of a mail that we sent soon after this one, and lets the search skip all newer mails.
        let mut after = progress.mail.cursor.clone().filter(|id| is_provider_message_id(id));
        while progress.pages < PAGES_MAX && self.calls_left() >= PAGE_CALLS_MIN {
            let starts_at_cursor = progress.pages == 0 && after.is_some();
            let query = LookUp::Page {
                after: after.as_deref(),
            };
            let page = self.call(provider, query, Provider::parse_page).await?;
            if starts_at_cursor && page.as_ref().is_none_or(|page| page.mails.is_empty()) {
                // The cursor led nowhere, so start again from the newest mail.
                after = None;
                continue;
            }
            let page = page.ok_or(Miss::NoResponse)?;
            progress.pages += 1;
            progress.has_unchecked_records |= page.unreadable > 0;

            for id in criteria.candidates_in(&page) {
                if stored_ids.iter().chain(&fetched_ids).any(|seen| seen == id) {
                    continue;
                }
                if fetched_ids.len() >= CANDIDATES_MAX || self.calls_left() == 0 {
                    progress.has_unchecked_records = true;
                    break;
                }
                fetched_ids.push(id.to_owned());
                if self.is_our_mail(provider, id, progress).await? {
                    return Ok(id.to_owned());
                }
            }

            let oldest = page.mails.last();
            let has_covered_period = oldest
                .and_then(|mail| mail.created_at)
                .is_some_and(|at| at < criteria.from);
            if has_covered_period || !page.has_more {
                return Err(if progress.has_unchecked_records {
                    Miss::Incomplete
                } else {
                    Miss::NotListed
                });
            }
            let Some(oldest) = oldest else { break };
            after = Some(oldest.id.clone());
        }
        Err(Miss::Incomplete)
    }

    /// Fetches a full record, and returns whether its tags or its Message-ID prove that it is our mail.
    async fn is_our_mail(
        &mut self,
        provider: &'static dyn Provider,
        id: &str,
        progress: &mut SearchResult<'_>,
    ) -> Result<bool, Miss> {
        progress.candidates += 1;
        let is_ours = match self.call(provider, LookUp::Mail(id), Provider::parse_record).await? {
            Some(record) if record.id == id => record.is_of(&progress.mail.id, &self.config.sender.environment),
            _ => IsOurs::CannotSay,
        };
        progress.has_unchecked_records |= is_ours == IsOurs::CannotSay;
        Ok(is_ours == IsOurs::Yes)
    }

    /// The calls that may still be made for the current mail.
    const fn calls_left(&self) -> u32 {
        self.calls_granted.saturating_sub(self.calls)
    }

    /// Makes one call at the next slot. `None` if the provider does not know the id, or gives no usable response.
    async fn call<T>(
        &mut self,
        provider: &'static dyn Provider,
        query: LookUp<'_>,
        parse: fn(&'static dyn Provider, &CallResult, Millis) -> LookUpResult<T>,
    ) -> Result<Option<T>, Miss> {
        if let Some(stop) = self.stopped {
            return Err(stop);
        }
        let clock = self.world.clock();
        let slot = Millis::new(self.plan.slot_after(self.calls));
        let begins = slot.max(clock.now());
        if self.calls_left() == 0 || begins.plus(self.config.timing.provider_timeout) > self.ends_at {
            return Err(Miss::OutOfCallsOrTime);
        }
        let wait = slot.since(clock.now());
        if !wait.is_zero() {
            clock.sleep(wait).await;
        }
        self.calls += 1;
        let response = self.world.mailer().look_up(provider.name(), query).await;
        let stop = match parse(provider, &response, clock.now()) {
            LookUpResult::Found(found) => return Ok(Some(found)),
            LookUpResult::NotFound | LookUpResult::NotNow => return Ok(None),
            LookUpResult::Restricted => Miss::Restricted,
            LookUpResult::Throttled(wait) => Miss::Throttled(wait),
        };
        // The reason concerns the whole account, so it stops the search for all further mails too.
        self.stopped = Some(stop);
        Err(stop)
    }
}

/// The provider of this name, if it can build a call that lists its mails.
fn provider_with_look_ups(name: &str) -> Option<&'static dyn Provider> {
    let provider = provider::named(name)?;
    provider.look_up_call(&ProviderSettings::default(), &LookUp::Page { after: None })?;
    Some(provider)
}
