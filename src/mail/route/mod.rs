//! Chooses the provider for a mail that is due, or returns why the mail has to wait. It does no IO.
//!
//! A mail can use the provider of its family and, if configured, a fallback. It takes the first that is not blocked by
//! a *pause*, a circuit breaker for all mail, one family or one provider.
//!
//! A *full* pause blocks every mail in its scope. A *partial* pause follows refusals that a few bad addresses could
//! explain, which is too little evidence for that. It blocks only bulk mail, and the retries of refused mails.
//!
//! When a pause expires, a *health check* (a call that sends no mail) or one real mail, the *probe*, tests whether
//! sending works again.
//!
//! A mail's request to its provider is *stored* before the call, so that a retry can repeat it exactly.

pub mod held;
mod probe;
pub mod quota;
pub mod scope;

use core::time::Duration;

pub use self::probe::probe_interval;
use super::attempt::RATE_LIMITS_PER_REFUSAL;
use super::facts::{Conditions, Mail, Pause};
use super::family::Mode;
use super::providers::{Providers, pause_scope};
use super::sorting::StableSort;
use super::time::Millis;
use super::wait::{Wait, Waiting};

/// When a mail that waits for a running test looks again, unless it sleeps (`held.rs`).
const PROBE_POLL: Duration = Duration::from_secs(1);
/// The time that is allowed for a health check of a mail's other provider.
const HEALTH_CHECK_TIME: Duration = Duration::from_secs(15);

/// Whether a mail goes through one particular provider.
enum Verdict<'a> {
    Use,
    /// This provider has been failing, and the mail's other one is safer. That one's verdict decides.
    PassOver,
    Wait(Waiting<'a>),
}

/// The inputs for routing one mail.
pub struct Route<'m, 'a> {
    /// The mail.
    pub mail: &'m Mail,
    /// The pauses and the settings.
    pub conditions: &'a Conditions<'a>,
    /// The pauses for which the caller has already chosen another mail as the probe. Each is named by its scope: `*`
    /// for all mail, a family's name, or `provider:NAME`.
    pub probes: &'m [String],
    /// The time at which the mail would be sent.
    pub now: Millis,
}

/// Returns the provider through which to send the mail now.
///
/// # Errors
/// The reason for waiting, if no provider is available.
pub fn route<'a>(mail: &Mail, conditions: &'a Conditions<'_>, now: Millis) -> Result<&'static str, Waiting<'a>> {
    // A mail in doubt may not switch providers, since the other one could not deduplicate it.
    let may_switch = !mail.may_have_been_accepted();
    Route {
        mail,
        conditions,
        probes: &[],
        now,
    }
    .choose(may_switch)
}

/// Returns the providers that the mail may use, in order of preference.
///
/// The family's provider comes first until it has failed this mail. If both providers have, they alternate. A fallback
/// that has refused the mail permanently is left out.
pub fn providers_of(mail: &Mail, providers: &Providers) -> Vec<&'static str> {
    let (mut preferred, mut failed) = (Vec::new(), Vec::new());
    for provider in providers.candidates_for(&mail.family) {
        let has_refused_for_good = mail.refusals_by(provider).is_some_and(|refusals| refusals.for_good);
        if has_refused_for_good && providers.is_fallback_of(&mail.family, provider) {
            continue;
        }
        if has_failed(mail, provider) {
            failed.push(provider);
        } else {
            preferred.push(provider);
        }
    }
    // `mail.refusals` has the provider that refused most recently last.
    failed.order_by_key(|provider| mail.refusals.iter().position(|entry| entry.provider == *provider));
    [preferred, failed].concat()
}

impl<'a> Route<'_, 'a> {
    /// Returns the first provider that nothing blocks. Without `may_switch`, or if the family is unknown, the only
    /// candidate is the provider of the mail's stored request, or else that of its family.
    ///
    /// # Errors
    /// The wait that ends first, if every provider is blocked.
    pub fn choose(&self, may_switch: bool) -> Result<&'static str, Waiting<'a>> {
        let providers = self.candidates(may_switch);
        let mut waits = Vec::new();
        for provider in &providers {
            match self.verdict(provider, &providers) {
                Verdict::Use => return Ok(provider),
                Verdict::PassOver => {}
                Verdict::Wait(waiting) => waits.push(waiting),
            }
        }
        // The safest candidate is never passed over, so there is a wait. Should there be none, the mail is checked again
        // soon, because no provider has been cleared for it.
        let shortest_wait = waits.into_iter().min_by_key(|waiting| waiting.until);
        Err(shortest_wait.unwrap_or(Waiting {
            wait: Wait::ProviderDown,
            until: Some(self.now.plus(PROBE_POLL)),
            pause: None,
        }))
    }

    fn candidates(&self, may_switch: bool) -> Vec<&'static str> {
        let (mail, settings) = (self.mail, &self.conditions.settings);
        if may_switch && settings.mode_of(&mail.family).is_some() {
            return providers_of(mail, settings.providers);
        }
        let stored_request_provider = mail.provider.as_deref().filter(|_| mail.request_sha256.is_some());
        vec![settings.providers.of_mail(&mail.family, stored_request_provider)]
    }

    /// Judges `provider`, which is one of the mail's `candidates`. The first case that applies decides:
    ///
    /// 1. A setting, or a pause of the family or of all mail, holds the mail back: it waits.
    /// 2. The provider has no pause: the mail uses it.
    /// 3. The provider's pause blocks the mail: it waits.
    /// 4. That pause lets the mail through, but the provider may still be failing: `probe_verdict` weighs the risk.
    fn verdict(&self, provider: &str, candidates: &[&str]) -> Verdict<'a> {
        if let Some(waiting) = self
            .family_or_global_pause_wait(provider)
            .or_else(|| self.settings_wait())
        {
            return Verdict::Wait(waiting);
        }
        let Some(pause) = self.conditions.pause(&pause_scope(provider)) else {
            return Verdict::Use;
        };
        match self.pause_wait(Wait::ProviderDown, pause, provider) {
            Some(waiting) => Verdict::Wait(waiting),
            None => self.probe_verdict(pause, provider, candidates),
        }
    }

    /// Returns how soon the mail could switch away from `provider`: zero if its other provider is available now, and
    /// `None` if there is no other provider or that one has refused the mail.
    pub fn other_provider_in(&self, provider: &str) -> Option<Duration> {
        let providers = self.conditions.settings.providers;
        let mut all = providers.candidates_for(&self.mail.family);
        let other = all.find(|other| *other != provider && !has_refused(self.mail, other))?;
        let Some(pause) = self.conditions.pause(&pause_scope(other)) else {
            return Some(Duration::ZERO);
        };
        Some(match self.pause_wait(Wait::ProviderDown, pause, other) {
            Some(waiting) => waiting.until.unwrap_or(self.now).since(self.now),
            // After a failure such as a timeout, allow time for a health check first.
            None if providers.is_for_ambiguous_failure(pause) => HEALTH_CHECK_TIME,
            None => Duration::ZERO,
        })
    }

    /// Returns the longer of the waits caused by a pause of the family and by one of all mail. The latter wins a tie.
    fn family_or_global_pause_wait(&self, provider: &str) -> Option<Waiting<'a>> {
        [self.mail.family.as_str(), "*"]
            .into_iter()
            .filter_map(|scope| {
                let pause = self.conditions.pause(scope)?;
                // A pause from before the fallback was added must not keep mail from that.
                let providers = self.conditions.settings.providers;
                let is_risky = providers.fallback.is_none() && providers.leaves_probe_unknown(pause);
                self.pause_wait(Wait::Paused, pause, provider)
                    .or_else(|| self.wait_before_risky_probe(Wait::Paused, pause).filter(|_| is_risky))
            })
            .max_by_key(|waiting| waiting.until)
    }

    /// Returns the wait of a mail whose family is not live, or whose provider account has been replaced.
    fn settings_wait(&self) -> Option<Waiting<'a>> {
        let (mail, settings) = (self.mail, &self.conditions.settings);
        let reuses_stored_request = settings.keeps_request_of(mail);
        let is_on_hold = match settings.mode_of(&mail.family) {
            Some(mode) => mode != Mode::Live,
            // The running Worker does not know the family, as after a rollback. Sending a stored request could break
            // the family's quiet hours or rate limit, so the mail is held. A mail in doubt is retried anyway, because
            // its retry is safe only until the provider forgets the idempotency key.
            None => reuses_stored_request && !mail.may_have_been_accepted(),
        };
        if is_on_hold {
            return Some(Waiting::open_ended(Wait::OnHold));
        }
        // A stored request can be repeated only through the provider account for which it was built.
        (reuses_stored_request && !settings.has_account_of(mail)).then_some(Waiting::open_ended(Wait::OtherAccount))
    }

    /// Returns the wait caused by one pause. The first case that applies decides:
    ///
    /// 1. The pause is partial, and does not block this sort of mail: no wait.
    /// 2. The pause is in force, or is being tested: the mail waits. The reason given is `ProviderRefuses` for a
    ///    partial pause, and `reason_if_full` for a full one.
    /// 3. Otherwise the mail may be the probe: no wait.
    fn pause_wait(&self, reason_if_full: Wait, pause: &'a Pause, provider: &str) -> Option<Waiting<'a>> {
        let wait = match pause.is_partial() {
            true if self.conditions.settings.passes_partial_pause(self.mail, provider) => return None,
            true => Wait::ProviderRefuses,
            false => reason_if_full,
        };
        Some(Waiting::for_pause(wait, pause, self.in_force_until(pause)?))
    }

    /// Returns when a mail that this pause blocks should check again, or `None` if the pause has expired and has no
    /// probe yet.
    fn in_force_until(&self, pause: &Pause) -> Option<Millis> {
        // While another mail or a health check is probing, the pause may end at any moment.
        let next_poll = self.now.plus(PROBE_POLL);
        if pause.until <= self.now.get() {
            self.probes.contains(&pause.scope).then_some(next_poll)
        } else if pause.probing {
            Some(next_poll)
        } else {
            Some(Millis::new(pause.until))
        }
    }
}

/// Whether the provider has refused the mail, or left its first copy in doubt. A second copy exists only in a family
/// with `at_least_once`, which prefers a duplicate to a lost mail.
fn has_failed(mail: &Mail, provider: &str) -> bool {
    has_refused(mail, provider) || mail.first_copy_provider.as_deref() == Some(provider)
}

/// Whether the provider has refused the mail. Being rate limited repeatedly counts as a refusal too.
fn has_refused(mail: &Mail, provider: &str) -> bool {
    mail.refusals_by(provider)
        .is_some_and(|entry| entry.count > 0 || entry.rate_limits >= RATE_LIMITS_PER_REFUSAL)
}

#[cfg(test)]
mod tests;
