//! What goes to the provider in one call: one request, which carries 1 to 100 mails.

use std::collections::BTreeMap;

use super::next_state::MailContext;
use crate::config::Config;
use crate::db::consume::claim::{FrozenRequest, StoredLetter};
use crate::db::consume::open::{Opening, OpeningMail, Take};
use crate::mail::codes::Cause;
use crate::mail::family::Family;
use crate::mail::id::{Random, attempt_id};
use crate::mail::next_step::Mail;
use crate::mail::proof::frozen::FrozenBody;
use crate::mail::time::Millis;
use crate::pipeline::hours::QuietHours;

/// Tries of a mail whose family this version does not have: as many as the families of the first version allow.
const RETRY_LIMIT_DEFAULT: u32 = 12;

/// One call to the provider with the mails that it carries; never empty.
#[derive(Debug)]
pub(super) struct ProviderRequest {
    /// The idempotency key.
    pub(super) id: String,
    /// What it goes out through.
    pub(super) provider: &'static str,
    pub(super) bytes: RequestBody,
    /// The open mails, in their order.
    pub(super) mails: Vec<ClaimedMail>,
    /// How many it carries; `None` where it is that of a single mail. Of a list that was sent before, some may have ended.
    pub(super) batch_size: Option<usize>,
    /// Whether a mail of it is sent, or unknown.
    may_be_accepted: bool,
    /// Whether a mail of it must not go out any more.
    pub(super) has_ended_mails: bool,
    first_call_at: Option<Millis>,
}

/// What a request is made of.
#[derive(Debug)]
pub(super) enum RequestBody {
    /// Nothing yet: its one letter has to be rendered.
    Unrendered(StoredLetter),
    /// Bytes that are to be frozen.
    New(FrozenBody),
    /// Bytes that are frozen.
    Frozen(FrozenBody),
    /// It cannot be sent, for this reason.
    Unusable(Cause),
}

/// A mail that this claim holds.
#[derive(Debug)]
pub(super) struct ClaimedMail {
    pub(super) mail: Mail,
    /// Its family, where this version has it.
    pub(super) family: Option<&'static Family>,
    /// When its family keeps quiet.
    pub(super) hours: Option<QuietHours>,
    /// Whether its letter names the sender. Otherwise it is the one that we had when it was frozen.
    pub(super) own_sender: bool,
    /// The attempt that will be opened.
    pub(super) attempt: String,
    /// Its place in the list.
    pub(super) position: usize,
    /// Its bytes in a new request.
    pub(super) size: usize,
    pub(super) template_version: Option<&'static str>,
}

/// The requests of the mails that were claimed, the most urgent first. What is not frozen yet is one for each mail.
pub(super) fn group_by_request(
    mails: Vec<Mail>,
    letters: Vec<StoredLetter>,
    frozen: Vec<FrozenRequest>,
    config: &Config,
    now: Millis,
    random: &impl Random,
) -> Vec<ProviderRequest> {
    let mut letters: BTreeMap<String, StoredLetter> =
        letters.into_iter().map(|letter| (letter.id.clone(), letter)).collect();
    let mut frozen: BTreeMap<String, FrozenRequest> = frozen
        .into_iter()
        .map(|request| (request.id.clone(), request))
        .collect();
    let mut requests: Vec<ProviderRequest> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for mail in mails {
        let letter = letters.remove(&mail.id);
        let family = config.policy.family(&mail.family);
        let time_zone = letter.as_ref().and_then(|letter| letter.time_zone.as_deref());
        let claimed = ClaimedMail {
            hours: family.and_then(|family| QuietHours::of(family, time_zone)),
            family,
            own_sender: letter.as_ref().is_some_and(|letter| letter.own_sender),
            attempt: attempt_id(now, random),
            position: mail.request_position.unwrap_or(0),
            size: 0,
            template_version: None,
            mail,
        };
        let id = claimed
            .mail
            .request_id
            .clone()
            .unwrap_or_else(|| claimed.mail.idempotency_key.clone());
        if let Some(known) = places.get(&id).and_then(|at| requests.get_mut(*at)) {
            known.mails.push(claimed);
            continue;
        }
        places.insert(id.clone(), requests.len());
        let frozen_for = claimed
            .mail
            .provider
            .as_deref()
            .filter(|_| claimed.mail.request_sha256.is_some());
        let provider = config.providers.of_mail(&claimed.mail.family, frozen_for);
        requests.push(match (&claimed.mail.request_sha256, letter) {
            (None, Some(letter)) => {
                ProviderRequest::new(id, provider, RequestBody::Unrendered(letter), vec![claimed], None)
            }
            (None, None) => ProviderRequest::new(
                id,
                provider,
                RequestBody::Unusable(Cause::LetterMissing),
                vec![claimed],
                None,
            ),
            (Some(sha256), _) => match frozen.remove(&id) {
                Some(frozen) => ProviderRequest {
                    may_be_accepted: frozen.may_be_accepted,
                    has_ended_mails: frozen.has_ended_mails,
                    first_call_at: frozen.first_call_at.map(Millis::new),
                    bytes: FrozenBody::verify(frozen.body, sha256)
                        .map_or(RequestBody::Unusable(Cause::SealCorrupt), RequestBody::Frozen),
                    ..ProviderRequest::new(
                        id,
                        provider,
                        RequestBody::Unusable(Cause::SealMissing),
                        vec![claimed],
                        Some(frozen.mails).filter(|mails| *mails > 1),
                    )
                },
                None => ProviderRequest::new(
                    id,
                    provider,
                    RequestBody::Unusable(Cause::SealMissing),
                    vec![claimed],
                    None,
                ),
            },
        });
    }
    for request in &mut requests {
        request.mails.sort_by_key(|claimed| claimed.position);
    }
    requests
}

impl ProviderRequest {
    pub(super) fn new(
        id: String,
        provider: &'static str,
        bytes: RequestBody,
        mails: Vec<ClaimedMail>,
        batch_size: Option<usize>,
    ) -> Self {
        Self {
            id,
            provider,
            bytes,
            mails,
            batch_size,
            may_be_accepted: false,
            has_ended_mails: false,
            first_call_at: None,
        }
    }

    /// The bytes that leave.
    pub(super) fn body(&self) -> &str {
        match &self.bytes {
            RequestBody::New(frozen) | RequestBody::Frozen(frozen) => frozen.body(),
            RequestBody::Unrendered(_) | RequestBody::Unusable(_) => "",
        }
    }

    pub(super) fn is_frozen(&self) -> bool {
        self.mails.iter().any(|claimed| claimed.mail.request_sha256.is_some())
    }

    /// Earlier attempts that may have been accepted: what holds for one mail of a request holds for all.
    pub(super) fn ambiguous_attempts(&self) -> u32 {
        let most = self.mails.iter().map(|claimed| claimed.mail.doubts).max().unwrap_or(0);
        most.max(u32::from(self.may_be_accepted))
    }

    /// When the provider may first have seen the key.
    pub(super) fn key_first_seen_at(&self) -> Option<Millis> {
        let of_mails = self.mails.iter().filter_map(|claimed| claimed.mail.window_anchor_at);
        of_mails.map(Millis::new).chain(self.first_call_at).min()
    }

    /// The first time at which it is too late for one of them.
    pub(super) fn not_after(&self) -> Option<Millis> {
        self.mails
            .iter()
            .filter_map(|claimed| claimed.mail.not_after)
            .min()
            .map(Millis::new)
    }

    /// What is known of each mail when something is decided about it. What concerns the one call concerns all of them alike: the
    /// same wait, the same window.
    pub(super) fn contexts(&self, now: Millis, random: u64) -> Vec<MailContext<'_>> {
        let most = |count: fn(&Mail) -> u32| self.mails.iter().map(|claimed| count(&claimed.mail)).max().unwrap_or(0);
        let common = |claimed| MailContext {
            claimed,
            attempt_count: most(|mail| mail.attempt_count),
            idle_claims: most(|mail| mail.idle_claims),
            ambiguous_attempts: self.ambiguous_attempts(),
            key_first_seen_at: self.key_first_seen_at().unwrap_or(now),
            not_after: self.not_after(),
            is_in_a_batch: self.batch_size.is_some(),
            now,
            random,
        };
        self.mails.iter().map(common).collect()
    }

    /// What the database is asked to freeze and open; `None` where it has no bytes to send.
    pub(super) fn opening<'a>(&'a self, at: Millis, takes: &'a [Take]) -> Option<Opening<'a>> {
        let (frozen, is_new) = match &self.bytes {
            RequestBody::New(frozen) => (frozen, true),
            RequestBody::Frozen(frozen) => (frozen, false),
            RequestBody::Unrendered(_) | RequestBody::Unusable(_) => return None,
        };
        Some(Opening {
            id: &self.id,
            provider: self.provider,
            sha256: frozen.sha256_hex(),
            body: is_new.then(|| frozen.body()),
            planned_at: at.get(),
            takes,
            mails: self
                .mails
                .iter()
                .map(|claimed| OpeningMail {
                    id: &claimed.mail.id,
                    attempt: &claimed.attempt,
                    bytes: claimed.size,
                    template_version: claimed.template_version,
                })
                .collect(),
        })
    }
}

impl ClaimedMail {
    /// How many tries its family allows.
    pub(super) fn retry_limit(&self) -> u32 {
        self.family.map_or(RETRY_LIMIT_DEFAULT, |family| family.retry_limit)
    }

    /// Whether it may go out in one request with others of its family.
    pub(super) fn may_be_batched(&self) -> bool {
        !self.mail.goes_alone && self.family.is_some_and(|family| family.batch)
    }
}
