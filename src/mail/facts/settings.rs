//! Answers what the deployed configuration allows for a mail. It may have changed since the mail was recorded.
//!
//! Once the provider may have accepted a frozen request, that request must stay unchanged, or a retry would not be
//! deduplicated.

use core::time::Duration;

use super::Mail;
use crate::mail::family::{Family, FamilyVersion, Mode};
use crate::mail::providers::Providers;
use crate::mail::status::Phase;
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::Rank;

/// How often an urgent mail is attempted despite a partial pause: at once, and after 1, 2 and 4 seconds.
const URGENT_ATTEMPTS: u32 = 4;

/// The parts of the deployed configuration that affect whether a mail is sent.
#[derive(Clone, Copy, Debug)]
pub struct SendSettings<'a> {
    /// The deployed families, each with the version of its template.
    pub families: &'a [FamilyVersion],
    /// The providers, and which family uses which.
    pub providers: &'a Providers,
    /// `PROVIDER_SCOPE`: the name of the provider account in use.
    pub provider_scope: &'a str,
    /// A hash of the providers' credentials and the sender.
    pub credentials_hash: &'a str,
    /// How often a mail may crash a Worker that is processing nothing else, before it is set aside as a dead letter.
    pub isolated_crashes_max: u32,
    /// `PAUSE_MS`: the base length of an automatic pause.
    pub pause: Duration,
}

impl SendSettings<'_> {
    fn deployed(&self, family: &str) -> Option<&FamilyVersion> {
        self.families.iter().find(|version| version.family.name == family)
    }

    /// Returns the family's mode; `None` if the deployed version does not have the family.
    pub(crate) fn mode_of(&self, family: &str) -> Option<Mode> {
        Some(self.deployed(family)?.family.mode)
    }

    /// Whether the mail's family is deployed and has this setting.
    pub(super) fn family_has(&self, mail: &Mail, setting: fn(&Family) -> bool) -> bool {
        self.deployed(&mail.family)
            .is_some_and(|version| setting(&version.family))
    }

    /// Whether this family is deployed and has an unsubscribe link.
    pub(super) fn has_unsubscribe_link(&self, family: &str) -> bool {
        self.deployed(family).is_some_and(|version| version.family.unsubscribe)
    }

    /// Whether the deployed version has the family and the template to render this mail.
    pub(crate) fn can_render(&self, mail: &Mail) -> bool {
        self.deployed(&mail.family)
            .is_some_and(|version| version.family.template == mail.template.as_deref() && version.can_be_rendered())
    }

    /// Whether the provider and the account of the mail's frozen request are still configured.
    pub(crate) fn has_account_of(&self, mail: &Mail) -> bool {
        let is_configured = self
            .providers
            .configured()
            .any(|name| mail.provider.as_deref() == Some(name));
        is_configured && mail.provider_scope.as_deref() == Some(self.provider_scope)
    }

    /// Whether this mail may be sent during a *partial pause*, which begins when a provider has refused mails and it is
    /// unclear whether the provider or a few bad addresses are at fault.
    ///
    /// - Bulk mail always waits.
    /// - Another mail passes if this provider has not refused it, since it is the best test of the provider. A
    ///   deferral, such as greylisting, does not count as a refusal.
    /// - A refused mail passes only if it is urgent, and for as many attempts as a direct call would get. After that it
    ///   is better off held, since the next accepted mail wakes it.
    pub fn passes_partial_pause(&self, mail: &Mail, provider: &str) -> bool {
        let attempts = if self.is_urgent(mail) { URGENT_ATTEMPTS } else { 1 };
        !mail.bulk && mail.refusals_unless_deferred_by(provider) < attempts
    }

    /// The mail's rank at a provider's own limit.
    pub fn rank_of(&self, mail: &Mail) -> Rank {
        match (mail.bulk, self.is_urgent(mail)) {
            (true, _) => Rank::Bulk,
            (false, true) => Rank::Urgent,
            (false, false) => Rank::Ordinary,
        }
    }

    /// Whether somebody waits for the mail: its family is urgent, and it is not part of a replay, which is bulk.
    pub fn is_urgent(&self, mail: &Mail) -> bool {
        !mail.bulk && self.family_has(mail, |family| family.urgent)
    }

    /// Whether the next attempt reuses the mail's frozen request instead of building a new one.
    ///
    /// - A mail without `request_sha256` has no frozen request yet.
    /// - A request that may have been accepted, as after a timeout, is kept, since a new one could send a duplicate.
    /// - Any other is kept unless a deployment has since moved the family to another provider or account.
    pub(crate) fn keeps_request_of(&self, mail: &Mail) -> bool {
        mail.request_sha256.is_some()
            && (mail.may_have_been_accepted()
                || (self.has_account_of(mail) && self.family_still_uses_provider_of(mail)))
    }

    /// Whether the mail's family still uses the provider of its request. For an unknown family that is assumed.
    fn family_still_uses_provider_of(&self, mail: &Mail) -> bool {
        let mut candidates = self.providers.candidates_for(&mail.family);
        self.mode_of(&mail.family).is_none() || candidates.any(|candidate| mail.provider.as_deref() == Some(candidate))
    }

    /// Whether the mail may get a new request although the current one may have been accepted. Its family must prefer a
    /// duplicate to a lost mail (`at_least_once`). A mail that shares its request with others (a batch) never may.
    pub fn may_go_twice(&self, mail: &Mail) -> bool {
        let is_already_second_copy = mail.first_copy_provider.is_some();
        self.family_has(mail, |family| family.at_least_once) && !is_already_second_copy && !mail.is_in_a_batch()
    }

    /// For an unfinished mail that may have been accepted, returns until when the provider still deduplicates a retry.
    pub fn deduplicated_until(&self, mail: &Mail) -> Option<Millis> {
        if !mail.may_have_been_accepted() || mail.status.phase() != Phase::Open {
            return None;
        }
        let key_lifetime = self.providers.key_lifetime(mail.provider.as_deref()?);
        Some(Millis::new(mail.key_first_seen_at?).plus(key_lifetime.usable()))
    }
}
