//! What goes to the provider in one call: one request, which carries 1 to 100 mails.

use std::collections::BTreeMap;

use super::verdict::Case;
use crate::config::Config;
use crate::db::consume::claim::{FrozenRequest, StoredLetter};
use crate::db::consume::open::{Opening, OpeningMail, Take};
use crate::mail::family::Family;
use crate::mail::id::{Random, attempt_id};
use crate::mail::next_step::Mail;
use crate::mail::proof::frozen::FrozenBody;
use crate::mail::time::Millis;
use crate::pipeline::hours::Hours;

/// Tries of a mail whose family this version does not have: as many as the families of the first version allow.
const RETRY_LIMIT_DEFAULT: u32 = 12;

/// One call to the provider with the mails that it carries; never empty.
#[derive(Debug)]
pub(super) struct Request {
    /// The idempotency key.
    pub(super) id: String,
    /// What it goes out through.
    pub(super) provider: &'static str,
    pub(super) bytes: Bytes,
    /// The open mails, in their order.
    pub(super) mails: Vec<Held>,
    /// How many it carries; `None` where it is that of a single mail. Of a list that was sent before, some may have ended.
    pub(super) list_of: Option<usize>,
    /// Whether a mail of it is sent, or unknown.
    may_be_accepted: bool,
    /// Whether a mail of it must not go out any more.
    pub(super) has_ended_mails: bool,
    first_call_at: Option<Millis>,
}

/// What a request is made of.
#[derive(Debug)]
pub(super) enum Bytes {
    /// Nothing yet: its one letter has to be rendered.
    Letter(StoredLetter),
    /// Bytes that are to be frozen.
    New(FrozenBody),
    /// Bytes that are frozen.
    Frozen(FrozenBody),
    /// It cannot be sent, for this reason.
    Unusable(&'static str),
}

/// A mail that this claim holds.
#[derive(Debug)]
pub(super) struct Held {
    pub(super) mail: Mail,
    /// Its family, where this version has it.
    pub(super) family: Option<&'static Family>,
    /// When its family keeps quiet.
    pub(super) hours: Option<Hours>,
    /// Whether its letter names the sender. Otherwise it is the one that we had when it was frozen.
    pub(super) own_sender: bool,
    /// The attempt that will be opened.
    pub(super) attempt: String,
    /// Its place in the list.
    pub(super) place: usize,
    /// Its bytes in a new request.
    pub(super) size: usize,
    pub(super) template_version: Option<&'static str>,
}

/// The requests of the mails that were claimed, the most urgent first. What is not frozen yet is one for each mail.
pub(super) fn requests(
    mails: Vec<Mail>,
    letters: Vec<StoredLetter>,
    frozen: Vec<FrozenRequest>,
    config: &Config,
    now: Millis,
    random: &impl Random,
) -> Vec<Request> {
    let mut letters: BTreeMap<String, StoredLetter> =
        letters.into_iter().map(|letter| (letter.id.clone(), letter)).collect();
    let mut frozen: BTreeMap<String, FrozenRequest> = frozen
        .into_iter()
        .map(|request| (request.id.clone(), request))
        .collect();
    let mut requests: Vec<Request> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for mail in mails {
        let letter = letters.remove(&mail.id);
        let family = config.policy.family(&mail.family);
        let time_zone = letter.as_ref().and_then(|letter| letter.time_zone.as_deref());
        let held = Held {
            hours: family.and_then(|family| Hours::of(family, time_zone)),
            family,
            own_sender: letter.as_ref().is_some_and(|letter| letter.own_sender),
            attempt: attempt_id(now, random),
            place: mail.request_position.unwrap_or(0),
            size: 0,
            template_version: None,
            mail,
        };
        let id = held
            .mail
            .request_id
            .clone()
            .unwrap_or_else(|| held.mail.idempotency_key.clone());
        if let Some(known) = places.get(&id).and_then(|at| requests.get_mut(*at)) {
            known.mails.push(held);
            continue;
        }
        places.insert(id.clone(), requests.len());
        let frozen_for = held
            .mail
            .provider
            .as_deref()
            .filter(|_| held.mail.request_sha256.is_some());
        let provider = config.providers.of_mail(&held.mail.family, frozen_for);
        requests.push(match (&held.mail.request_sha256, letter) {
            (None, Some(letter)) => Request::new(id, provider, Bytes::Letter(letter), vec![held], None),
            (None, None) => Request::new(id, provider, Bytes::Unusable("letter_missing"), vec![held], None),
            (Some(sha256), _) => match frozen.remove(&id) {
                Some(frozen) => Request {
                    may_be_accepted: frozen.may_be_accepted,
                    has_ended_mails: frozen.has_ended_mails,
                    first_call_at: frozen.first_call_at.map(Millis::new),
                    bytes: FrozenBody::verify(frozen.body, sha256)
                        .map_or(Bytes::Unusable("seal_corrupt"), Bytes::Frozen),
                    ..Request::new(
                        id,
                        provider,
                        Bytes::Unusable(""),
                        vec![held],
                        Some(frozen.mails).filter(|mails| *mails > 1),
                    )
                },
                None => Request::new(id, provider, Bytes::Unusable("seal_missing"), vec![held], None),
            },
        });
    }
    for request in &mut requests {
        request.mails.sort_by_key(|held| held.place);
    }
    requests
}

impl Request {
    pub(super) fn new(
        id: String,
        provider: &'static str,
        bytes: Bytes,
        mails: Vec<Held>,
        list_of: Option<usize>,
    ) -> Self {
        Self {
            id,
            provider,
            bytes,
            mails,
            list_of,
            may_be_accepted: false,
            has_ended_mails: false,
            first_call_at: None,
        }
    }

    /// The bytes that leave.
    pub(super) fn body(&self) -> &str {
        match &self.bytes {
            Bytes::New(frozen) | Bytes::Frozen(frozen) => frozen.body(),
            Bytes::Letter(_) | Bytes::Unusable(_) => "",
        }
    }

    pub(super) fn is_frozen(&self) -> bool {
        self.mails.iter().any(|held| held.mail.request_sha256.is_some())
    }

    /// Earlier attempts that may have been accepted: what holds for one mail of a request holds for all.
    pub(super) fn doubts(&self) -> u32 {
        let most = self.mails.iter().map(|held| held.mail.doubts).max().unwrap_or(0);
        most.max(u32::from(self.may_be_accepted))
    }

    /// When the provider may first have seen the key.
    pub(super) fn anchor(&self) -> Option<Millis> {
        let of_mails = self.mails.iter().filter_map(|held| held.mail.window_anchor_at);
        of_mails.map(Millis::new).chain(self.first_call_at).min()
    }

    /// The first time at which it is too late for one of them.
    pub(super) fn not_after(&self) -> Option<Millis> {
        self.mails
            .iter()
            .filter_map(|held| held.mail.not_after)
            .min()
            .map(Millis::new)
    }

    /// What is known of each mail when something is decided about it. What concerns the one call concerns all of them alike: the
    /// same wait, the same window.
    pub(super) fn cases(&self, now: Millis, random: u64) -> Vec<Case<'_>> {
        let most = |count: fn(&Mail) -> u32| self.mails.iter().map(|held| count(&held.mail)).max().unwrap_or(0);
        let common = |held| Case {
            held,
            attempt_count: most(|mail| mail.attempt_count),
            idle_claims: most(|mail| mail.idle_claims),
            doubts: self.doubts(),
            anchor: self.anchor().unwrap_or(now),
            not_after: self.not_after(),
            is_in_a_list: self.list_of.is_some(),
            now,
            random,
        };
        self.mails.iter().map(common).collect()
    }

    /// What the database is asked to freeze and open; `None` where it has no bytes to send.
    pub(super) fn opening<'a>(&'a self, at: Millis, takes: &'a [Take]) -> Option<Opening<'a>> {
        let (frozen, is_new) = match &self.bytes {
            Bytes::New(frozen) => (frozen, true),
            Bytes::Frozen(frozen) => (frozen, false),
            Bytes::Letter(_) | Bytes::Unusable(_) => return None,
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
                .map(|held| OpeningMail {
                    id: &held.mail.id,
                    attempt: &held.attempt,
                    bytes: held.size,
                    template_version: held.template_version,
                })
                .collect(),
        })
    }
}

impl Held {
    /// How many tries its family allows.
    pub(super) fn retry_limit(&self) -> u32 {
        self.family.map_or(RETRY_LIMIT_DEFAULT, |family| family.retry_limit)
    }

    /// Whether it may go out in one request with others of its family.
    pub(super) fn joins(&self) -> bool {
        !self.mail.goes_alone && self.family.is_some_and(|family| family.batch)
    }
}
