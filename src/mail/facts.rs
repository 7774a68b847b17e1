//! The data from which [`next_step`](super::next_step::next_step) decides whether to send a mail: the mail's database
//! row ([`Mail`]), and the [`Conditions`] around it, which are pauses, suppressed recipients and the deployed
//! configuration ([`SendSettings`]).
//!
//! Most methods here follow from one rule. Before the first attempt, the provider request is *frozen*: its exact bytes
//! are stored. If an attempt is *ambiguous*, as after a timeout, the provider may have accepted the mail. The request
//! must then stay unchanged, because the provider deduplicates only identical requests.
//!
//! For example, a mail is addressed to Ada and Bob, and Bob is then suppressed. Normally it gets a new request without
//! him. After a timeout, a new request could reach Ada twice, so his suppression applies to the whole mail.
//!
//! Three fields of `Mail` track different ways in which a recipient could get a mail twice:
//!
//! - `first_copy_provider`: Sealpost itself sends again after an ambiguous attempt, because the family allows that.
//! - `earlier_was_sent`: this mail is an operator's resend, and an earlier one turns out to have been sent.
//! - `copied_recipients`: this mail is the original, and an operator has sent a copy of it.
//!
//! A *family* is a kind of mail with its sending rules, and a *claim* is a queue consumer's lease on a mail. A *batch*
//! is one provider request that carries several mails, except in `app_batch_id`.

use core::time::Duration;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::attempt::{Refusal, Refusals};
use super::codes::Cause;
use super::codes::provider::ProviderCode;
use super::delivery::EventKind;
use super::family::{Family, FamilyVersion, Mode};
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
    /// The hash of the first address in `to`.
    pub recipient_hash: String,
    pub domain_hash: Option<String>,
    /// All recipients in order, if the mail has several; otherwise empty.
    pub recipients: Vec<Recipient>,
    /// The positions of the recipients that its frozen request leaves out, or that its next request is to leave out.
    pub left_out: Vec<usize>,
    /// The id of the first mail of the app's `/emails/batch` request. Mails with the same value may share a provider
    /// request; `is_in_a_batch` returns whether this one does.
    pub app_batch_id: Option<String>,
    /// The idempotency key, and so the `request_id`, of a provider request that carries only this mail.
    pub idempotency_key: String,
    pub status: Status,
    /// The reason code for `status`.
    pub cause: String,
    pub last_error: Option<String>,
    /// What the provider has reported about the delivery, such as a bounce.
    pub delivery: Option<EventKind>,
    /// When another consumer's claim expires; `None` if no other consumer holds the mail.
    pub claim_expires_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    /// The deadline for sending.
    pub not_after: Option<i64>,
    /// When the mail's cancellation was requested.
    pub called_off_at: Option<i64>,
    /// When an operator resolved its unknown outcome by sending it again.
    pub resolved_at: Option<i64>,
    /// Whether it is mass mail, such as a newsletter, which is queued only as fast as the rate limit allows.
    pub bulk: bool,
    /// Whether it must not be batched, because a batch request with it was refused.
    pub goes_alone: bool,
    /// How often a Worker crashed while it was processing only this mail.
    pub isolated_crashes: u32,
    pub attempt_count: u32,
    /// How many earlier claims ended without counting as an attempt. They lengthen its waits.
    pub uncounted_attempts: u32,
    /// How often it was claimed, a running claim included.
    pub claim_count: u32,
    /// The number of ambiguous attempts with its present request: those that the provider may have accepted.
    pub ambiguous_attempts: u32,
    /// The provider that may have accepted an earlier, discarded request. See [`SendSettings::may_go_twice`].
    pub first_copy_provider: Option<String>,
    /// How often each provider has refused it.
    pub refusals: Vec<Refusals>,
    /// The time from which the lifetime of the provider's idempotency key is counted.
    pub key_first_seen_at: Option<i64>,
    /// The id of its frozen request, which the mails of a batch share.
    pub request_id: Option<String>,
    /// Its position among the mails of that request.
    pub request_position: Option<usize>,
    /// The hash of its frozen request, once it has one.
    pub request_sha256: Option<String>,
    pub provider: Option<String>,
    /// The provider account that its frozen request is for. This is unrelated to the scope of a pause.
    pub provider_scope: Option<String>,
    /// Whether this mail has become needless: it is an operator's resend of a mail with an unknown outcome, and the
    /// original or an earlier resend has since proved to be sent.
    pub earlier_was_sent: bool,
    /// The number of recipients to whom an operator has sent a copy that went out or still may. Older releases left the
    /// original as a dead letter, so retrying it could reach them twice.
    pub copied_recipients: usize,
}

impl Mail {
    /// Whether it is too late to cancel or suppress this mail, because the provider may have accepted its batch.
    ///
    /// Only repeating the whole batch reveals the result. Stopping it would leave the other mails unknown, and perhaps
    /// unsent. Bulk mails are stopped anyway, because honouring an unsubscribe matters more for them.
    pub fn must_be_repeated_for_others(&self) -> bool {
        self.is_in_a_batch() && !self.bulk && self.may_have_been_accepted()
    }

    /// Whether the provider may have accepted the current request. If so, the mail must never be reported as unsent.
    pub fn may_have_been_accepted(&self) -> bool {
        self.ambiguous_attempts > 0
    }

    /// Whether it is frozen in a batch request, so that it goes out with the other mails or not at all.
    pub fn is_in_a_batch(&self) -> bool {
        // A request for a single mail has that mail's idempotency key as its id, so any other id is a batch's.
        self.request_id.as_ref().is_some_and(|id| *id != self.idempotency_key)
    }

    /// Returns this provider's refusals of the mail.
    pub fn refusals_by(&self, provider: &str) -> Option<&Refusals> {
        self.refusals.iter().find(|refusals| refusals.provider == provider)
    }

    /// Counts this provider's refusals of the mail. Returns 0 if the latest was only a deferral, such as greylisting.
    pub fn refusals_unless_deferred_by(&self, provider: &str) -> u32 {
        match self.refusals_by(provider) {
            Some(refusals) if refusals.deferrals.is_none() => refusals.count,
            _ => 0,
        }
    }

    /// Returns the mail's refusals with one added. The refusing provider moves to the end of the list, so that routing
    /// prefers the other provider next time.
    pub fn refusals_with(&self, refusal: Refusal, provider: &str, now: Millis) -> Vec<Refusals> {
        let mut entry = self.refusals_by(provider).cloned().unwrap_or_default();
        provider.clone_into(&mut entry.provider);
        if refusal == Refusal::RateLimit {
            entry.rate_limits = entry.rate_limits.saturating_add(1);
        } else {
            entry.count = entry.count.saturating_add(1);
            // `deferrals` holds the number of consecutive deferrals, and the time of the first.
            let (deferrals, since) = entry.deferrals.unwrap_or((0, now.get()));
            entry.deferrals = (refusal == Refusal::Deferral).then_some((deferrals.saturating_add(1), since));
            entry.last_at = Some(now.get());
            entry.for_good = refusal == Refusal::ForGood;
        }
        let others = self.refusals.iter().filter(|other| other.provider != provider);
        others.cloned().chain([entry]).collect()
    }

    /// The hashes of its recipients' domains, each once.
    pub fn domain_hashes(&self) -> BTreeSet<&str> {
        let others = self.recipients.iter().map(|recipient| recipient.domain_hash.as_str());
        others.chain(self.domain_hash.as_deref()).gather()
    }

    /// The earliest time at which the mail may be sent (Unix ms).
    pub(super) fn due_at(&self) -> Option<i64> {
        self.next_attempt_at.max(self.not_before)
    }

    /// Whether this is a bulk mail that is queued only when the rate limit has capacity for it.
    pub(super) fn needs_admission(&self) -> bool {
        self.bulk && !self.may_have_been_accepted() && matches!(self.status, Status::Pending | Status::Retry)
    }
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

/// A circuit breaker that blocks the mails in its scope. When it expires, one mail or health check, the *probe*, tests
/// whether the fault is gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The mails that are blocked: a family's name, `provider:NAME`, or `*` for all.
    pub scope: String,
    /// The code of the reason for pausing.
    pub reason: String,
    /// When it began (Unix ms).
    pub created_at: i64,
    /// When a real mail, as opposed to a health check, last failed with this fault (Unix ms).
    pub mail_failed_at: i64,
    /// When it ends (Unix ms).
    pub until: i64,
    /// Whether a probe is running, so that the pause may end at any moment.
    pub probing: bool,
    /// From when a real mail is used as the probe (Unix ms), even a mail that could use another provider.
    ///
    /// - `None`: no fixed time, because health checks, which send no mail, are expected to detect the fault.
    /// - A time: health checks may miss the fault.
    /// - 0: at once, because an operator has lifted the pause.
    pub mail_probes_at: Option<i64>,
}

impl Pause {
    /// Whether the pause blocks only bulk mail and retries. Such a pause follows refusals that a few bad addresses
    /// could explain, which is too little evidence to stop all mail.
    pub fn is_partial(&self) -> bool {
        ProviderCode::is_partial_pause(&self.reason)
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

/// An entry of the suppression list: a recipient who must not be mailed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// The hash of the address.
    pub recipient_hash: String,
    /// The family that they must not get, or `*` for all.
    pub family: String,
    /// When it ends (Unix ms); `None` for never.
    pub until: Option<i64>,
    /// When a person lifted it (Unix ms).
    pub lifted_at: Option<i64>,
    /// From when it lets through mail that people ask for (`requested` families), such as password resets (Unix ms).
    ///
    /// After a spam complaint this is 0 (at once), and after a bounce `None` (never). If a complaint comes during a
    /// temporary block of all mail, it is the end of that block.
    pub spares_from: Option<i64>,
    /// The comma-separated families that the recipient complained about. These are never exempt.
    pub complained_about: Option<String>,
}

impl Suppression {
    /// Whether a suppression with these columns applies now. The SQL equivalent is the fragment `suppression_in_force`.
    pub fn is_in_force(lifted_at: Option<i64>, until: Option<i64>, now: Millis) -> bool {
        lifted_at.is_none() && until.is_none_or(|until| until > now.get())
    }

    /// Whether the suppression blocks this family now. The SQL equivalent is the fragment `suppression_stops_intent`.
    fn stops(&self, family: &str, is_requested: bool, now: Millis) -> bool {
        let was_complained_about = self
            .complained_about
            .iter()
            .any(|list| list.split(',').any(|name| name == family));
        let is_exempt = is_requested && !was_complained_about && self.spares_from.is_some_and(|from| from <= now.get());
        (self.family == "*" || self.family == family)
            && Self::is_in_force(self.lifted_at, self.until, now)
            && !is_exempt
    }
}

/// The parts of the deployed configuration that affect whether a mail is sent.
#[derive(Clone, Copy, Debug)]
pub struct SendSettings<'a> {
    /// The deployed families, each with the version of its template.
    pub families: &'a [FamilyVersion],
    /// The providers, and which family uses which.
    pub providers: &'a Providers,
    /// `PROVIDER_SCOPE`: the name of the provider account in use.
    pub provider_scope: &'a str,
    /// How often a mail may crash a Worker that is processing nothing else, before it is set aside as a dead letter.
    pub isolated_crashes_max: u32,
    /// `PAUSE_MS`: the base length of an automatic pause.
    pub pause: Duration,
}

impl SendSettings<'_> {
    /// Returns the family's mode; `None` if the deployed version does not have the family.
    pub(super) fn mode_of(&self, family: &str) -> Option<Mode> {
        let kind = self.families.iter().find(|kind| kind.family.name == family);
        kind.map(|kind| kind.family.mode)
    }

    /// Whether the mail's family is deployed and has this setting.
    fn family_has(&self, mail: &Mail, setting: fn(&Family) -> bool) -> bool {
        self.families
            .iter()
            .any(|kind| kind.family.name == mail.family && setting(&kind.family))
    }

    /// Whether the deployed version has the family and the template to render this mail.
    pub(super) fn can_render(&self, mail: &Mail) -> bool {
        self.families.iter().any(|kind| {
            kind.family.name == mail.family
                && kind.family.template == mail.template.as_deref()
                && kind.can_be_rendered()
        })
    }

    /// Whether the provider and the account of the mail's frozen request are still configured.
    pub(super) fn has_account_of(&self, mail: &Mail) -> bool {
        let is_configured = self
            .providers
            .configured()
            .any(|open| mail.provider.as_deref() == Some(open));
        is_configured && mail.provider_scope.as_deref() == Some(self.provider_scope)
    }

    /// Whether a partial pause (`Pause::is_partial`) lets this mail through.
    ///
    /// A mail that this provider has not refused passes, because it risks nothing and is the best test of the provider.
    /// An urgent mail passes, because somebody is waiting for it. Bulk mail never passes.
    pub fn passes_partial_pause(&self, mail: &Mail, provider: &str) -> bool {
        !mail.bulk && (mail.refusals_unless_deferred_by(provider) == 0 || self.family_has(mail, |family| family.urgent))
    }

    /// Whether the mail's frozen request is reused. It always is if it may have been accepted. Otherwise its account
    /// must still be configured, and its family must still use its provider.
    pub(super) fn keeps_request_of(&self, mail: &Mail) -> bool {
        let is_still_usable = || self.has_account_of(mail) && self.family_still_uses_provider_of(mail);
        mail.request_sha256.is_some() && (mail.may_have_been_accepted() || is_still_usable())
    }

    /// Whether the mail's family still uses the provider of its request. For an unknown family that is assumed.
    fn family_still_uses_provider_of(&self, mail: &Mail) -> bool {
        let mut candidates = self.providers.candidates_for(&mail.family);
        self.mode_of(&mail.family).is_none() || candidates.any(|candidate| mail.provider.as_deref() == Some(candidate))
    }

    /// Whether the mail may get a new request although the current one may have been accepted. Its family must
    /// prefer a duplicate to a lost mail (`at_least_once`) and have a fallback provider. It is allowed only once, and
    /// never in a batch.
    pub fn may_go_twice(&self, mail: &Mail) -> bool {
        let has_fallback = self.providers.candidates_for(&mail.family).count() > 1;
        has_fallback
            && self.family_has(mail, |family| family.at_least_once)
            && mail.first_copy_provider.is_none()
            && !mail.is_in_a_batch()
    }

    /// For an unfinished mail that may have been accepted, returns until when the provider still deduplicates a retry.
    pub fn deduplicated_until(&self, mail: &Mail) -> Option<Millis> {
        if !mail.may_have_been_accepted() || mail.status.phase() != Phase::Open {
            return None;
        }
        let window = self.providers.key_lifetime(mail.provider.as_deref()?);
        Some(Millis::new(mail.key_first_seen_at?).plus(window.usable()))
    }
}

/// Everything besides a mail's own row that affects whether it is sent.
#[derive(Clone, Debug)]
pub struct Conditions<'a> {
    /// All pauses, including those that have run out.
    pub pauses: Vec<Pause>,
    /// The suppressions of the recipients.
    pub suppressions: Vec<Suppression>,
    /// The deployed configuration.
    pub settings: SendSettings<'a>,
    /// Whether the mail was received from the queue. For a bulk mail, this proves that its turn under the rate limit
    /// has come.
    pub is_dequeued: bool,
}

impl Conditions<'_> {
    /// The pause of this scope, even if it has run out.
    pub fn pause(&self, scope: &str) -> Option<&Pause> {
        self.pauses.iter().find(|pause| pause.scope == scope)
    }

    /// Returns the suppression that stops the whole mail. A mail with several recipients is stopped if everybody in
    /// `to` is suppressed, or if its request includes a suppressed recipient and cannot be changed because it may have
    /// been accepted.
    pub fn suppression_of(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let mut to = mail.recipients.iter().filter(|recipient| recipient.is_to);
        // A mail with one recipient has an empty `recipients` list, and so always takes the first branch.
        if to.all(|recipient| self.suppression_of_one(&recipient.hash, mail, now).is_some()) {
            self.suppression_of_one(&mail.recipient_hash, mail, now)
        } else if mail.may_have_been_accepted() {
            self.suppression_in_request(mail, now)
        } else {
            None
        }
    }

    /// Returns the positions of the suppressed recipients, for a mail that has several.
    pub fn suppressed_positions(&self, mail: &Mail, now: Millis) -> Vec<usize> {
        let all = mail.recipients.iter().enumerate();
        let suppressed = all.filter(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now).is_some());
        suppressed.map(|(position, _)| position).collect()
    }

    /// Returns a suppression of any recipient that the frozen request includes, for a mail that has several.
    pub(super) fn suppression_in_request(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let mut included_recipients = mail
            .recipients
            .iter()
            .enumerate()
            .filter(|(position, _)| !mail.left_out.contains(position));
        included_recipients.find_map(|(_, recipient)| self.suppression_of_one(&recipient.hash, mail, now))
    }

    /// Returns the suppression that blocks this mail for one recipient, preferring one that covers all families.
    pub fn suppression_of_one(&self, hash: &str, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let is_requested = || self.settings.family_has(mail, |family| family.requested);
        let stopping = self.suppressions.iter().filter(|suppression| {
            suppression.recipient_hash == hash && suppression.stops(&mail.family, is_requested(), now)
        });
        stopping.max_by_key(|suppression| suppression.family == "*")
    }
}
