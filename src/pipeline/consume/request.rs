//! A request to the provider: one call, which carries 1 to 100 mails.

use std::collections::BTreeMap;

use super::breaker::Breaker;
use super::decide::History;
use super::next_state::NotCalled;
use crate::config::Config;
use crate::db::consume::claim::{Claimed, FrozenRequest, StoredContent};
use crate::db::consume::open::{Opening, OpeningMail, Take};
use crate::mail::codes::Cause;
use crate::mail::daily::Place;
use crate::mail::facts::Mail;
use crate::mail::family::Family;
use crate::mail::id::attempt_id;
use crate::mail::message::attachment::{Bytes, StoredFile};
use crate::mail::proof::frozen::FrozenBody;
use crate::mail::sorting::{Gather, StableSort};
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::Lane;
use crate::mail::time::window::Repetition;
use crate::pipeline::quiet_hours::QuietHours;
use crate::ports::{Clock as _, World, random_number};
use crate::provider::{self, Provider};

/// The retry limit of a mail whose family this version does not know: that of the first version's families.
const RETRY_LIMIT_DEFAULT: u32 = 12;

/// One call to the provider with the mails that it carries; never empty.
#[derive(Debug)]
pub(super) struct ProviderRequest {
    /// The idempotency key.
    pub(super) id: String,
    /// The name of the provider that it goes to.
    pub(super) provider: &'static str,
    pub(super) body: RequestBody,
    /// The stored files of its body, once they are read.
    pub(super) files: Vec<Bytes>,
    /// Its mails that are still to be sent, in their order.
    pub(super) mails: Vec<ClaimedMail>,
    /// The number of mails in a batch request; `None` for a single mail. It may exceed `mails.len()`, since mails of a
    /// batch that was frozen earlier may have ended.
    pub(super) batch_size: Option<usize>,
    /// What the database knows of it, if an earlier claim has frozen it.
    pub(super) earlier: FrozenRequest,
}

/// The body of a request, by how far it has got.
#[derive(Debug)]
pub(super) enum RequestBody {
    /// There is no body yet: the letter of its one mail has to be rendered.
    Unrendered(StoredContent),
    /// It is sent byte for byte. Step 2 stores it, unless an earlier claim has.
    Ready(FrozenBody),
    /// The body cannot be had, for this cause.
    Unusable(Cause),
}

/// A mail that this claim has leased, with what the consumer needs to send it.
#[derive(Debug)]
pub(super) struct ClaimedMail {
    pub(super) mail: Mail,
    /// Its family, if this version knows it.
    pub(super) family: Option<&'static Family>,
    /// Its quiet hours, if its family has some.
    pub(super) hours: Option<QuietHours>,
    /// Whether its letter names its own sender. Otherwise the sender is its family's or `MAIL_FROM`, as it was when
    /// the request was frozen.
    pub(super) own_sender: bool,
    /// Whether it has attachments, if it has no frozen request yet.
    pub(super) has_files: bool,
    /// The id of the attempt that step 2 will open.
    pub(super) attempt: String,
    /// Its position in the batch request, from 0.
    pub(super) position: usize,
    /// The bytes of its own body in a new request, with its stored files.
    pub(super) size: usize,
    /// The positions of the recipients that its request leaves out.
    pub(super) left_out: Vec<usize>,
    pub(super) template_version: Option<&'static str>,
    /// Whether its request may have an unsubscribe link that names only the mail.
    pub(super) link_needs_row: bool,
    /// Its place in its app's `per_day`, if it needs one.
    pub(super) place: Option<Place>,
}

/// Groups the claimed mails by their frozen requests, the most urgent first. A mail without one gets a request of its
/// own.
pub(super) fn group_by_request(read: &mut Claimed<'_>, world: &impl World, config: &Config) -> Vec<ProviderRequest> {
    let mut contents: BTreeMap<_, _> = read.contents.drain(..).map(|one| (one.id.clone(), one)).gather();
    let mut frozen: BTreeMap<_, _> = read.requests.drain(..).map(|one| (one.id.clone(), one)).gather();
    let mut requests: Vec<ProviderRequest> = Vec::new();
    for mail in read.mails.drain(..) {
        let id = mail.request_id.as_ref().unwrap_or(&mail.idempotency_key).clone();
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
            attempt: attempt_id(world.clock().now(), world.random()),
            position: mail.request_position.unwrap_or(0),
            size: 0,
            left_out: mail.left_out.clone(),
            template_version: None,
            link_needs_row: true,
            place: None,
            mail,
        };
        if let Some(known) = requests.iter_mut().find(|request| request.id == id) {
            known.mails.push(claimed);
            continue;
        }
        let mut earlier = frozen.remove(&id).filter(|_| claimed.mail.request_sha256.is_some());
        let body = match (&claimed.mail.request_sha256, &mut earlier) {
            (None, _) => content.map_or(RequestBody::Unusable(Cause::ContentMissing), RequestBody::Unrendered),
            (Some(_), None) => RequestBody::Unusable(Cause::SealMissing),
            (Some(sha256), Some(earlier)) => FrozenBody::verify(core::mem::take(&mut earlier.body), sha256)
                .map_or(RequestBody::Unusable(Cause::SealCorrupt), RequestBody::Ready),
        };
        let earlier = earlier.unwrap_or_default();
        requests.push(ProviderRequest {
            id,
            provider,
            body,
            files: Vec::new(),
            mails: vec![claimed],
            batch_size: Some(earlier.mails).filter(|mails| *mails > 1),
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

    /// The files of its body that are in the store.
    pub(super) fn stored_files(&self) -> &[StoredFile] {
        self.ready().map_or(&[], FrozenBody::files)
    }

    /// Whether its family is urgent. All its mails have the same.
    pub(super) fn is_urgent(&self) -> bool {
        self.mails
            .first()
            .and_then(|claimed| claimed.family)
            .is_some_and(|family| family.urgent)
    }

    pub(super) fn is_frozen(&self) -> bool {
        self.mails.iter().any(|claimed| claimed.mail.request_sha256.is_some())
    }

    /// Whether the provider may have accepted an earlier call. What holds for one mail of a request holds for all.
    pub(super) fn is_in_doubt(&self) -> bool {
        self.earlier.may_be_accepted || self.mails.iter().any(|claimed| claimed.mail.may_have_been_accepted())
    }

    /// When the provider may first have seen the idempotency key. Its window for repetitions counts from then.
    pub(super) fn key_first_seen_at(&self) -> Option<Millis> {
        let of_mails = self.mails.iter().filter_map(|claimed| claimed.mail.window_anchor_at);
        of_mails.chain(self.earlier.first_call_at).min().map(Millis::new)
    }

    /// Whether the provider would still know its idempotency key at this time, if it is first called `now`.
    pub(super) fn can_be_repeated(&self, config: &Config, now: Millis, at: Millis) -> bool {
        let window = config.providers.window(self.provider);
        window.repetition(self.key_first_seen_at().unwrap_or(now), at) != Repetition::Closed
    }

    /// What its mails share.
    pub(super) fn history(&self, world: &impl World) -> History {
        let (now, random) = (world.clock().now(), random_number(world.random()));
        let deadlines = self.mails.iter().filter_map(|claimed| claimed.mail.not_after);
        let most = |count: fn(&Mail) -> u32| self.mails.iter().map(|claimed| count(&claimed.mail)).max().unwrap_or(0);
        History {
            attempt_count: most(|mail| mail.attempt_count),
            idle_claims: most(|mail| mail.idle_claims),
            is_in_doubt: self.is_in_doubt(),
            shows_acceptance: self.earlier.shows_acceptance,
            key_first_seen_at: self.key_first_seen_at().unwrap_or(now),
            not_after: deadlines.min().map(Millis::new),
            is_a_batch: self.batch_size.is_some(),
            now,
            random,
        }
    }

    pub(super) fn has_dialogue(&self) -> bool {
        provider::named(self.provider).is_some_and(Provider::has_dialogue)
    }

    /// The scopes of the pauses that its call probes.
    pub(super) fn probes(&self, breaker: &Breaker<'_>) -> Vec<String> {
        let pauses = self
            .mails
            .first()
            .map(|claimed| breaker.probed_by(&claimed.mail, self.provider));
        pauses.into_iter().flatten().map(|pause| pause.scope.clone()).collect()
    }

    /// Whether a response to its claim has paused one of its scopes.
    pub(super) fn stopped_by(&self, breaker: &Breaker<'_>) -> Option<NotCalled> {
        let (wait, until) = breaker.stops(&self.mails.first()?.mail, self.provider)?;
        Some(NotCalled::Stopped(wait, until))
    }

    /// What step 2 asks the database to freeze and open; `None` if the request has no body.
    pub(super) fn opening<'a>(&'a self, at: Millis, lane: Lane, takes: &'a [Take]) -> Option<Opening<'a>> {
        let frozen = self.ready()?;
        Some(Opening {
            id: &self.id,
            provider: self.provider,
            has_dialogue: self.has_dialogue(),
            sha256: frozen.sha256_hex(),
            body: (!self.is_frozen()).then(|| frozen.body()),
            planned_at: at.get(),
            lane,
            takes,
            mails: self
                .mails
                .iter()
                .map(|claimed| OpeningMail {
                    id: &claimed.mail.id,
                    attempt: &claimed.attempt,
                    bytes: claimed.size,
                    template_version: claimed.template_version,
                    link_needs_row: claimed.link_needs_row,
                    left_out: &claimed.left_out,
                    place: claimed.place,
                    recipients: claimed.recipients(),
                })
                .collect(),
        })
    }
}

impl ClaimedMail {
    /// How many people its request names.
    pub(super) fn recipients(&self) -> i64 {
        az::saturating_cast(self.mail.recipients.len().saturating_sub(self.left_out.len()).max(1))
    }

    /// Whether its family allows no try after this one.
    pub(super) fn is_last_try(&self) -> bool {
        self.mail.attempt_count.saturating_add(1)
            >= self.family.map_or(RETRY_LIMIT_DEFAULT, |family| family.retry_limit)
    }

    /// The positions of its recipients in `cc` and `bcc`.
    pub(super) fn copies(&self) -> impl Iterator<Item = usize> {
        let recipients = self.mail.recipients.iter().enumerate();
        recipients.filter(|(_, one)| !one.is_to).map(|(at, _)| at)
    }
}
