//! The consumer's unit of work: a provider request, which sends 1 to 100 claimed mails in one call.
//!
//! Before its first call a request is frozen, so that every retry sends the same body with the same idempotency key.
//! The mails of a frozen request therefore stay together.

use core::time::Duration;
use std::collections::BTreeMap;

use super::breaker::Breaker;
use super::decide::History;
use super::next_state::NotCalled;
use super::slots::PlannedCall;
use crate::config::Config;
use crate::db::consume::claim::{Claimed, FrozenRequest, StoredContent};
use crate::db::consume::open::{CallToRecord, MailOfCall};
use crate::mail::codes::Cause;
use crate::mail::daily::QuotaPosition;
use crate::mail::facts::Mail;
use crate::mail::family::Family;
use crate::mail::id::attempt_id;
use crate::mail::message::attachment::{Bytes, StoredFile};
use crate::mail::proof::frozen::FrozenBody;
use crate::mail::route::held::{NEW_FOR, is_new};
use crate::mail::sorting::{Gather, StableSort};
use crate::mail::time::Millis;
use crate::mail::time::window::Repetition;
use crate::pipeline::quiet_hours::QuietHours;
use crate::ports::{World, random_number};
use crate::provider::{self, Provider};

/// The retry limit of a mail whose family is not configured.
const RETRY_LIMIT_DEFAULT: u32 = 12;

/// One call to the provider with the mails that it carries; never empty.
pub(super) struct ProviderRequest {
    /// The idempotency key.
    pub(super) id: String,
    /// The name of the provider that it goes to.
    pub(super) provider: &'static str,
    pub(super) body: RequestBody,
    /// The bytes of the large attachments that its body refers to, once they have been read from the file store (R2).
    pub(super) files: Vec<Bytes>,
    /// Its mails that are still to be sent, in their order.
    pub(super) mails: Vec<ClaimedMail>,
    /// The number of mails in a batch request; `None` for a single mail. It may exceed `mails.len()`, since mails of a
    /// batch that was frozen earlier may have ended.
    pub(super) batch_size: Option<usize>,
    /// The database's row of the request, if an earlier claim froze it. For a new request, all its fields are empty.
    pub(super) earlier: FrozenRequest,
}

/// The body of a request, before or after rendering.
pub(super) enum RequestBody {
    /// The content of the request's single mail, which still has to be rendered.
    Unrendered(StoredContent),
    /// The exact bytes to send. They are stored before the first call.
    Ready(FrozenBody),
    /// The body is missing or corrupt, for this cause.
    Unusable(Cause),
}

/// A mail that this claim has leased, with what the consumer needs to send it.
pub(super) struct ClaimedMail {
    pub(super) mail: Mail,
    /// Its family, unless that has been removed from the configuration.
    pub(super) family: Option<&'static Family>,
    /// Its quiet hours, if its family has some.
    pub(super) hours: Option<QuietHours>,
    /// Whether the content specifies a sender. Otherwise the sender is the family's or `MAIL_FROM`, as configured when
    /// the request was frozen.
    pub(super) own_sender: bool,
    /// Whether the mail has attachments. Only set if it has no frozen request yet.
    pub(super) has_files: bool,
    /// The id of the attempt that will be recorded before the call.
    pub(super) attempt: String,
    /// Its position in the batch request, from 0.
    pub(super) position: usize,
    /// Its share of a newly rendered request, in bytes, including attachments in the file store. It is 0 until then.
    pub(super) size: usize,
    /// The positions of the recipients that its request leaves out.
    pub(super) left_out: Vec<usize>,
    /// The version of the template, if this claim has rendered the mail from one.
    pub(super) template_version: Option<&'static str>,
    /// Whether its unsubscribe link may need a database row to find the recipient, as one without `for=` does. It is
    /// true until this claim renders the mail, because a frozen request may have such a link.
    pub(super) link_needs_row: bool,
    /// The mail's position in its app's daily quota (`per_day`), if that applies.
    pub(super) quota_position: Option<QuotaPosition>,
}

/// Groups the claimed mails by their frozen requests, and keeps the order of `read.mails`, the most urgent first.
///
/// A mail has a `request_sha256` once its request is frozen. The cases are:
///
/// - It has none. The mail gets a request of its own, which is still to be rendered from its content.
/// - It has one, and the frozen body matches that hash. The request is ready to be sent again.
/// - The content or the frozen body (the "seal" in the causes' names) is missing or corrupt. The request is unusable.
pub(super) fn group_by_request(read: &mut Claimed<'_>, world: &impl World, config: &Config) -> Vec<ProviderRequest> {
    let mut contents: BTreeMap<_, _> = read.contents.drain(..).map(|row| (row.id.clone(), row)).gather();
    let mut frozen_rows: BTreeMap<_, _> = read.requests.drain(..).map(|row| (row.id.clone(), row)).gather();
    let mut requests: Vec<ProviderRequest> = Vec::new();
    for mail in read.mails.drain(..) {
        let id = mail.request_id.as_ref().unwrap_or(&mail.idempotency_key).clone();
        // A frozen request is in one provider's format, so the mail stays with that provider.
        let frozen_for = mail.provider.as_deref().filter(|_| mail.request_sha256.is_some());
        let provider = config.providers.of_mail(&mail.family, frozen_for);
        let content = contents.remove(&mail.id);
        let family = config.policy.family(&mail.family);
        let time_zone = content.as_ref().and_then(|content| content.time_zone.as_deref());
        let claimed = ClaimedMail {
            hours: family.and_then(|family| QuietHours::of(family, time_zone)),
            family,
            own_sender: content.as_ref().is_some_and(|content| content.own_sender),
            has_files: content.as_ref().is_some_and(|content| content.attachments.is_some()),
            attempt: attempt_id(world.now(), world.random()),
            position: mail.request_position.unwrap_or(0),
            size: 0,
            left_out: mail.left_out.clone(),
            template_version: None,
            link_needs_row: true,
            quota_position: None,
            mail,
        };
        if let Some(existing_request) = requests.iter_mut().find(|request| request.id == id) {
            existing_request.mails.push(claimed);
            continue;
        }
        let sha256 = &claimed.mail.request_sha256;
        let mut frozen_row = frozen_rows.remove(&id).filter(|_| sha256.is_some());
        let body = match (sha256, &mut frozen_row) {
            (None, _) => content.map_or(RequestBody::Unusable(Cause::ContentMissing), RequestBody::Unrendered),
            (Some(_), None) => RequestBody::Unusable(Cause::SealMissing),
            (Some(sha256), Some(row)) => FrozenBody::verify(core::mem::take(&mut row.body), sha256)
                .map_or(RequestBody::Unusable(Cause::SealCorrupt), RequestBody::Ready),
        };
        let earlier = frozen_row.unwrap_or_default();
        requests.push(ProviderRequest {
            id,
            provider,
            body,
            files: Vec::new(),
            mails: vec![claimed],
            batch_size: (earlier.mails > 1).then_some(earlier.mails),
            earlier,
        });
    }
    for request in &mut requests {
        request.mails.order_by_key(|claimed| claimed.position);
    }
    requests
}

impl ProviderRequest {
    const fn ready(&self) -> Option<&FrozenBody> {
        match &self.body {
            RequestBody::Ready(frozen) => Some(frozen),
            RequestBody::Unrendered(_) | RequestBody::Unusable(_) => None,
        }
    }

    /// The bytes that are sent; empty if there are none.
    pub(super) fn body(&self) -> &str {
        self.ready().map_or("", FrozenBody::body)
    }

    /// The large attachments that its body only refers to, because they are kept in the file store.
    pub(super) fn stored_files(&self) -> &[StoredFile] {
        self.ready().map_or(&[], FrozenBody::files)
    }

    /// Whether the request's family is urgent, and it is not bulk. All mails of a request belong to one family.
    pub(super) fn is_urgent(&self) -> bool {
        self.mails
            .first()
            .filter(|claimed| !claimed.mail.bulk)
            .and_then(|claimed| claimed.family)
            .is_some_and(|family| family.urgent)
    }

    /// Whether it is urgent, and has not slept through a pause. Those that have must not keep a new one waiting. A mail
    /// counts as new for twice the usual time here, since waking it takes a moment.
    pub(super) fn is_awaited(&self, now: Millis) -> bool {
        self.is_urgent()
            && self
                .mails
                .iter()
                .any(|claimed| is_new(&claimed.mail, now.minus(NEW_FOR)))
    }

    /// The bucket that keeps the request waiting while mail of a higher rank is throttled.
    pub(super) fn give_way_bucket(&self, config: &Config) -> Option<String> {
        config
            .send_settings()
            .rank_of(&self.mails.first()?.mail)
            .give_way_bucket(self.provider)
    }

    pub(super) fn is_frozen(&self) -> bool {
        self.mails.iter().any(|claimed| claimed.mail.request_sha256.is_some())
    }

    /// Whether the provider may have accepted an earlier call. If that is true of one mail, it is true of the whole
    /// request.
    pub(super) fn is_in_doubt(&self) -> bool {
        self.earlier.may_be_accepted || self.mails.iter().any(|claimed| claimed.mail.may_have_been_accepted())
    }

    /// When the provider may first have seen the idempotency key. The key's lifetime counts from then.
    pub(super) fn key_first_seen_at(&self) -> Option<Millis> {
        let of_mails = self.mails.iter().filter_map(|claimed| claimed.mail.key_first_seen_at);
        of_mails.chain(self.earlier.first_call_at).min().map(Millis::new)
    }

    /// Whether the idempotency key is still valid after `wait`, so a retry is safe. An unused key counts from `now`.
    pub(super) fn can_be_repeated(&self, config: &Config, now: Millis, wait: Duration) -> bool {
        let window = config.providers.key_lifetime(self.provider);
        window.repetition(self.key_first_seen_at().unwrap_or(now), now.plus(wait)) != Repetition::Closed
    }

    /// Combines the retry histories of the request's mails, so that all of them get the same wait.
    pub(super) fn history(&self, world: &impl World) -> History {
        let (now, random) = (world.now(), random_number(world.random()));
        let deadlines = self.mails.iter().filter_map(|claimed| claimed.mail.not_after);
        let mails = || self.mails.iter().map(|claimed| &claimed.mail);
        let most = |count: fn(&Mail) -> u32| mails().map(count).max().unwrap_or(0);
        let refusals = mails().filter_map(|mail| mail.refusals_by(self.provider));
        History {
            attempt_count: most(|mail| mail.attempt_count),
            uncounted_attempts: most(|mail| mail.uncounted_attempts),
            rate_limits: refusals.map(|refusals| refusals.rate_limits).max().unwrap_or(0),
            is_in_doubt: self.is_in_doubt(),
            // Whether a response or an event suggests that the provider has accepted the request.
            shows_acceptance: self.earlier.shows_acceptance,
            key_first_seen_at: self.key_first_seen_at().unwrap_or(now),
            not_after: deadlines.min().map(Millis::new),
            is_a_batch: self.batch_size.is_some(),
            is_urgent: self.is_urgent(),
            now,
            random,
        }
    }

    pub(super) fn uses_smtp(&self) -> bool {
        provider::named(self.provider).is_some_and(Provider::uses_smtp)
    }

    /// The circuit breaker pauses sending after failures, and lets a call through as a *probe* of whether it works
    /// again. Returns the scope (all mail, a family or a provider) of each pause that this call probes.
    pub(super) fn probed_scopes(&self, breaker: &Breaker<'_>) -> Vec<String> {
        let pauses = self
            .mails
            .iter()
            .take(1)
            .flat_map(|first| breaker.probed_by(&first.mail, self.provider));
        pauses.map(|pause| pause.scope.clone()).collect()
    }

    /// Returns the pause that blocks this request, if an earlier call of the same claim has triggered one.
    ///
    /// A throttled mail of a higher rank blocks it too, because that mail's retry has to wait for the end of the claim.
    pub(super) fn blocked_by_new_pause(&self, breaker: &Breaker<'_>) -> Option<NotCalled> {
        if let Some(&until) = self
            .give_way_bucket(breaker.config)
            .and_then(|bucket| breaker.pause_changes.gives_way.get(&bucket))
        {
            return Some(NotCalled::CoolingDown {
                provider: self.provider,
                until: Millis::new(until),
            });
        }
        let (wait, until) = breaker.new_pause_for(&self.mails.first()?.mail, self.provider)?;
        Some(NotCalled::JustPaused(wait, until))
    }
}

impl PlannedCall {
    /// The arguments for the transaction that *opens* the call: before the provider is contacted, it freezes the
    /// request and records an attempt for each mail. `None` if the request has no body.
    pub(super) fn opening(&self) -> Option<CallToRecord<'_>> {
        let request = &self.request;
        let frozen = request.ready()?;
        Some(CallToRecord {
            id: &request.id,
            provider: request.provider,
            uses_smtp: request.uses_smtp(),
            sha256: frozen.sha256_hex(),
            // A request that is already frozen need not be stored again.
            body: (!request.is_frozen()).then(|| frozen.body()),
            planned_at: self.at.get(),
            lane: self.lane,
            slots: &self.reservations,
            mails: request
                .mails
                .iter()
                .map(|claimed| MailOfCall {
                    id: &claimed.mail.id,
                    attempt: &claimed.attempt,
                    bytes: claimed.size,
                    template_version: claimed.template_version,
                    link_needs_row: claimed.link_needs_row,
                    left_out: &claimed.left_out,
                    quota_position: claimed.quota_position,
                    recipients: claimed.recipients(),
                })
                .collect(),
        })
    }
}

impl ClaimedMail {
    /// The number of recipients, without those that are left out.
    pub(super) fn recipients(&self) -> i64 {
        // The list is empty for a mail with a single recipient, hence the minimum of 1.
        az::saturating_cast(self.mail.recipients.len().saturating_sub(self.left_out.len()).max(1))
    }

    /// Whether this is the last attempt that the family's retry limit allows.
    pub(super) fn is_last_attempt(&self) -> bool {
        self.mail.attempt_count.saturating_add(1)
            >= self.family.map_or(RETRY_LIMIT_DEFAULT, |family| family.retry_limit)
    }

    /// The positions of its recipients in `cc` and `bcc`.
    pub(super) fn cc_and_bcc_positions(&self) -> impl Iterator<Item = usize> {
        let recipients = self.mail.recipients.iter().enumerate();
        recipients.filter(|(_, recipient)| !recipient.is_to).map(|(at, _)| at)
    }
}
