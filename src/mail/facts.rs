//! The facts from which [`next_step`](super::next_step::next_step) decides: a mail's row, and what surrounds it.

use core::time::Duration;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::attempt::{Refusal, Refusals};
use super::codes::Cause;
use super::codes::provider::ProviderCode;
use super::delivery::EventKind;
use super::family::{FamilyVersion, Mode};
use super::providers::Providers;
use super::status::{Phase, Status};
use super::time::Millis;
use crate::mail::sorting::Gather;

/// A mail as the database has it. The fields are the columns of its row, with times in Unix ms.
#[derive(Clone, Debug, Default)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the outbox, documented in the migrations"
)]
pub struct Mail {
    pub id: String,
    pub seq: i64,
    pub family: String,
    pub template: Option<String>,
    pub recipient_hash: String,
    pub domain_hash: Option<String>,
    /// All its recipients, by position, if it has several; otherwise none.
    pub recipients: Vec<Recipient>,
    /// The positions of the recipients that its frozen request leaves out, or that its next request is to leave out.
    pub left_out: Vec<usize>,
    /// The first mail of the batch that it came in.
    pub batch_of: Option<String>,
    /// The key of a request that carries this mail alone.
    pub idempotency_key: String,
    pub status: Status,
    pub cause: String,
    pub last_error: Option<String>,
    pub delivery: Option<EventKind>,
    /// When the claim of another worker ends; `None` where nobody else holds it.
    pub claim_expires_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    pub not_after: Option<i64>,
    pub called_off_at: Option<i64>,
    pub resolved_at: Option<i64>,
    pub bulk: bool,
    /// Whether it must not be batched, because a batch request with it was refused.
    pub goes_alone: bool,
    /// Crashes in isolation: how often a Worker died while it ran only this mail.
    pub isolated_crashes: u32,
    pub attempt_count: u32,
    /// Earlier claims that counted no try, since the mail last got new tries.
    pub idle_claims: u32,
    /// How often it was claimed, a running claim included.
    pub claim_count: u32,
    /// The number of ambiguous attempts with its present request: those that the provider may have accepted.
    pub ambiguous_attempts: u32,
    /// The provider that may have accepted an earlier request, in a family with `at_least_once`.
    pub first_copy_provider: Option<String>,
    pub refusals: Vec<Refusals>,
    pub window_anchor_at: Option<i64>,
    pub request_id: Option<String>,
    pub request_position: Option<usize>,
    /// The hash of its frozen request, once it has one.
    pub request_sha256: Option<String>,
    pub provider: Option<String>,
    /// The account that its frozen request is for.
    pub provider_scope: Option<String>,
    /// Whether it is an operator's resend of an unknown mail, and that mail or an earlier one proved to be sent.
    pub earlier_was_sent: bool,
    /// To how many of its recipients an operator has sent it again, as a mail that went out or still may. Earlier
    /// versions did not end a dead letter then.
    pub copied_recipients: usize,
}

/// One recipient of a mail that has several, by hashes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipient {
    /// The hash of the address.
    pub hash: String,
    /// The hash of its domain.
    pub domain_hash: String,
    /// Whether it is named in `to`.
    pub is_to: bool,
}

/// A circuit breaker: unless it is partial, no mail in its scope is sent until it ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// A family, a provider's scope, or `*` for everything.
    pub scope: String,
    /// What it is for.
    pub reason: String,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// When a mail last met its fault (Unix ms).
    pub mail_failed_at: i64,
    /// When it ends (Unix ms).
    pub until: i64,
    /// Whether a probe is running, so that the pause may end at any moment.
    pub probing: bool,
    /// Set if a health check may not show its fault. From then on (Unix ms) a mail probes, even one that has another provider.
    pub mail_probes_at: Option<i64>,
}

impl Pause {
    /// Whether it holds only bulk mail and retries. Its evidence may be no more than a few junk addresses.
    pub fn is_partial(&self) -> bool {
        ProviderCode::pauses_in_part(&self.reason)
    }

    /// Whether an operator has lifted it, so that any mail may probe.
    pub fn is_lifted(&self) -> bool {
        self.mail_probes_at == Some(0)
    }

    /// Whether it waits for the provider's quota to be renewed.
    pub fn is_for_a_quota(&self) -> bool {
        Cause::ProviderDayQuota == self.reason.as_str() || Cause::ProviderMonthQuota == self.reason.as_str()
    }
}

/// A recipient who must not be written to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// Who, by hash.
    pub recipient_hash: String,
    /// The family that they must not get, or `*` for all.
    pub family: String,
    /// When it ends (Unix ms); `None` for never.
    pub until: Option<i64>,
    /// When a person lifted it (Unix ms).
    pub lifted_at: Option<i64>,
    /// From when on only complaints are behind it, so that it spares requested families (Unix ms); `None` for never.
    pub spares_from: Option<i64>,
    /// The families of those complaints, separated by commas. It does not spare these.
    pub complained_about: Option<String>,
}

impl Suppression {
    /// Whether a suppression with these columns applies now. Statements use the fragment `suppression_in_force`.
    pub fn is_in_force(lifted_at: Option<i64>, until: Option<i64>, now: Millis) -> bool {
        lifted_at.is_none() && until.is_none_or(|until| until > now.get())
    }

    /// Whether it keeps mails of this family back now. Statements use the fragment `suppression_stops_intent`.
    fn stops(&self, family: &str, is_requested: bool, now: Millis) -> bool {
        let was_complained_about = self
            .complained_about
            .iter()
            .any(|list| list.split(',').any(|name| name == family));
        let spares = is_requested && !was_complained_about && self.spares_from.is_some_and(|from| from <= now.get());
        (self.family == "*" || self.family == family) && Self::is_in_force(self.lifted_at, self.until, now) && !spares
    }
}

/// The parts of this version's configuration that decide about mails.
#[derive(Clone, Copy, Debug)]
pub struct Program<'a> {
    /// The families and templates of this version.
    pub kinds: &'a [FamilyVersion],
    /// The providers that it sends through.
    pub providers: &'a Providers,
    /// Its account there.
    pub provider_scope: &'a str,
    /// How many crashes in isolation make a mail a dead letter.
    pub isolated_crashes_max: u32,
    /// `PAUSE_MS`.
    pub pause: Duration,
}

/// What decides about a mail beside its own row.
#[derive(Clone, Debug)]
pub struct Conditions<'a> {
    /// All pauses, including those that have run out.
    pub pauses: Vec<Pause>,
    /// The suppressions of the recipients.
    pub suppressions: Vec<Suppression>,
    /// The program that asks.
    pub program: Program<'a>,
    /// Whether the mail's queue message has arrived. A bulk mail only gets one when the relay admits it.
    pub is_dequeued: bool,
}

impl Mail {
    /// Whether it is in a shared call that the provider may have accepted. Only a repetition can tell, and stopping that would leave
    /// the other mails unknown, and perhaps unsent. So it is too late to cancel or suppress this one. Bulk mails are stopped all the
    /// same: there an unsubscribe counts for more.
    pub fn must_be_repeated_for_others(&self) -> bool {
        let is_shared = self.request_id.as_ref().is_some_and(|id| *id != self.idempotency_key);
        is_shared && !self.bulk && self.may_have_been_accepted()
    }

    /// Whether its present request may have been accepted: then nothing may say that the mail did not go out.
    pub fn may_have_been_accepted(&self) -> bool {
        self.ambiguous_attempts > 0
    }

    /// Whether it is frozen in a batch request, so that it goes out with the other mails or not at all.
    pub fn is_in_a_batch(&self) -> bool {
        self.request_id.as_ref().is_some_and(|id| *id != self.idempotency_key)
    }

    /// How this provider has refused it.
    pub fn refusals_by(&self, provider: &str) -> Option<&Refusals> {
        self.refusals.iter().find(|refusals| refusals.provider == provider)
    }

    /// How often this provider has refused it; 0 if it was last only deferred, as by greylisting.
    pub fn plain_refusals_by(&self, provider: &str) -> u32 {
        let plain = self
            .refusals_by(provider)
            .filter(|refusals| refusals.deferrals.is_none());
        plain.map_or(0, |refusals| refusals.count)
    }

    /// Its refusals with one more. The list is in the order in which the providers take their next turns.
    pub fn refusals_with(&self, refusal: Refusal, provider: &str, now: Millis) -> Vec<Refusals> {
        let mut own = self.refusals_by(provider).cloned().unwrap_or_default();
        provider.clone_into(&mut own.provider);
        if refusal == Refusal::RateLimit {
            own.rate_limits = own.rate_limits.saturating_add(1);
        } else {
            own.count = own.count.saturating_add(1);
            let (deferrals, since) = own.deferrals.unwrap_or((0, now.get()));
            own.deferrals = (refusal == Refusal::Deferral).then_some((deferrals.saturating_add(1), since));
            (own.last_at, own.for_good) = (Some(now.get()), refusal == Refusal::ForGood);
        }
        let others = self.refusals.iter().filter(|other| other.provider != provider);
        others.cloned().chain([own]).collect()
    }

    /// The hashes of its recipients' domains, each once.
    pub fn domain_hashes(&self) -> BTreeSet<&str> {
        let others = self.recipients.iter().map(|recipient| recipient.domain_hash.as_str());
        others.chain(self.domain_hash.as_deref()).gather()
    }

    /// Not to be sent before (Unix ms).
    pub(super) fn due_at(&self) -> Option<i64> {
        self.next_attempt_at.max(self.not_before)
    }

    /// Whether the pace has to admit it before it gets a message.
    pub(super) fn needs_admission(&self) -> bool {
        self.bulk && !self.may_have_been_accepted() && matches!(self.status, Status::Pending | Status::Retry)
    }
}

impl Program<'_> {
    pub(super) fn mode_of(&self, family: &str) -> Option<Mode> {
        let kind = self.kinds.iter().find(|kind| kind.family.name == family);
        kind.map(|kind| kind.family.mode)
    }

    pub(super) fn can_write(&self, mail: &Mail) -> bool {
        self.kinds.iter().any(|kind| {
            kind.family.name == mail.family && kind.family.template == mail.template.as_deref() && kind.can_be_written()
        })
    }

    pub(super) fn has_account_of(&self, mail: &Mail) -> bool {
        let is_open = self.providers.open().any(|open| mail.provider.as_deref() == Some(open));
        is_open && mail.provider_scope.as_deref() == Some(self.provider_scope)
    }

    /// Whether a partial pause lets this mail through. A first attempt risks nothing and is the best probe, and somebody is waiting
    /// for an urgent mail.
    pub fn passes_partial_pause(&self, mail: &Mail, provider: &str) -> bool {
        let is_urgent = |kind: &FamilyVersion| kind.family.name == mail.family && kind.family.urgent;
        !mail.bulk && (mail.plain_refusals_by(provider) == 0 || self.kinds.iter().any(is_urgent))
    }

    /// Whether the mail goes out with its frozen request. It gets a new one if that was frozen for another account or for a
    /// former provider of its family, but never after an ambiguous attempt.
    pub(super) fn keeps_request_of(&self, mail: &Mail) -> bool {
        let fits = || self.has_account_of(mail) && self.sends_through(mail);
        mail.request_sha256.is_some() && (mail.may_have_been_accepted() || fits())
    }

    /// Whether the mail's family still uses the provider of its request. For an unknown family that is assumed.
    fn sends_through(&self, mail: &Mail) -> bool {
        let is_known = self.mode_of(&mail.family).is_some();
        !is_known
            || self
                .providers
                .ways_of(&mail.family)
                .any(|way| mail.provider.as_deref() == Some(way))
    }

    /// Whether a mail gets a new request although its present one may have been accepted. That needs `at_least_once` and a fallback,
    /// and happens once.
    pub fn may_go_twice(&self, mail: &Mail) -> bool {
        let allows_it = |kind: &FamilyVersion| kind.family.name == mail.family && kind.family.at_least_once;
        let has_fallback = self.providers.ways_of(&mail.family).count() > 1;
        has_fallback && self.kinds.iter().any(allows_it) && mail.first_copy_provider.is_none() && !mail.is_in_a_batch()
    }

    /// Until when a mail that may have been accepted can be repeated without becoming a second one.
    pub fn repeated_until(&self, mail: &Mail) -> Option<Millis> {
        let is_repeated = mail.may_have_been_accepted() && mail.status.phase() == Phase::Open;
        let anchor = mail.window_anchor_at.filter(|_| is_repeated)?;
        let window = self.providers.window(mail.provider.as_deref()?);
        Some(Millis::new(anchor).plus(window.usable()))
    }
}

impl Conditions<'_> {
    /// The pause of this scope, even if it has run out.
    pub fn pause(&self, scope: &str) -> Option<&Pause> {
        self.pauses.iter().find(|pause| pause.scope == scope)
    }

    /// The suppression that stops this mail. One with several recipients is stopped if nobody in `to` is left, or if a request that
    /// cannot be changed any more names somebody who is suppressed.
    pub fn suppression_of(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let of = |recipient: &Recipient| self.suppression_of_one(&recipient.hash, mail, now);
        if mail
            .recipients
            .iter()
            .filter(|recipient| recipient.is_to)
            .all(|recipient| of(recipient).is_some())
        {
            return self.suppression_of_one(&mail.recipient_hash, mail, now);
        }
        self.suppression_in_request(mail, now)
            .filter(|_| mail.may_have_been_accepted())
    }

    /// The positions of the suppressed ones among a mail's several recipients.
    pub fn suppressed_positions(&self, mail: &Mail, now: Millis) -> Vec<usize> {
        let all = mail.recipients.iter().enumerate();
        let suppressed = all.filter(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now).is_some());
        suppressed.map(|(position, _)| position).collect()
    }

    /// The suppression of one of several recipients whom the mail's frozen request does not leave out.
    pub(super) fn suppression_in_request(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let mut named = mail
            .recipients
            .iter()
            .enumerate()
            .filter(|(position, _)| !mail.left_out.contains(position));
        named.find_map(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now))
    }

    /// The widest suppression that keeps this mail from this recipient.
    pub fn suppression_of_one(&self, hash: &str, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let is_requested = || {
            self.program
                .kinds
                .iter()
                .any(|kind| kind.family.requested && kind.family.name == mail.family)
        };
        let stopping = self.suppressions.iter().filter(|suppression| {
            suppression.recipient_hash == hash && suppression.stops(&mail.family, is_requested(), now)
        });
        stopping.max_by_key(|suppression| suppression.family == "*")
    }
}
