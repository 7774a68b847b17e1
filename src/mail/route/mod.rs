//! Chooses the provider for a mail that is due, or returns why the mail has to wait. It does no IO.
//!
//! A mail can use the provider of its *family* (kind of mail) and, if configured, a fallback. It takes the first that
//! is not blocked by a *pause*, a circuit breaker for all mail, one family or one provider.
//!
//! The hard part is finding out whether a paused provider works again. When the pause expires, one real mail, the
//! *probe*, can test it. But if that call times out, the mail is *in doubt*: it may have been accepted, so sending it
//! through the other provider could duplicate it. Health checks, which send no mail, are therefore preferred. With
//! Resend as the provider and SMTP as the fallback:
//!
//! | Resend's pause                                 | SMTP    | A new mail                          |
//! |------------------------------------------------|---------|-------------------------------------|
//! | in force                                       | working | goes by SMTP                        |
//! | in force                                       | paused  | waits for the pause that ends first |
//! | expired, and left to health checks             | working | goes by SMTP                        |
//! | expired, and due for a test with a real mail   | working | probes Resend                       |

use core::time::Duration;

use super::attempt::RATE_LIMITS_PER_REFUSAL;
use super::codes::provider::ProviderCode;
use super::facts::{Conditions, Mail, Pause};
use super::family::Mode;
use super::providers::{Providers, pause_scope};
use super::sorting::StableSort;
use super::time::Millis;
use super::wait::{Wait, Waiting};

/// The polling interval of a mail that waits for a probe's result. It is short enough for the mail to stay in the
/// queue.
const PROBE_POLL: Duration = Duration::from_secs(2);
/// The polling interval of a mail that waits for a health check's result.
const HEALTH_CHECK_POLL: Duration = Duration::from_secs(15);
/// For this many claims (pick-ups by a consumer), a mail retries a provider that refused it temporarily, instead of
/// probing one that could leave it in doubt.
const CLAIMS_BEFORE_RISKY_PROBE: u32 = 3;
/// The longest time for which a refused mail lets other mails probe first, in multiples of `PAUSE_MS`.
const YIELDED_PAUSES_MAX: u32 = 2;
/// The largest factor by which the interval between risky probes grows during a long outage.
const PROBE_INTERVAL_GROWTH_MAX: u32 = 8;
/// How long failing health checks are believed, in multiples of `PAUSE_MS`. After that a mail probes the provider,
/// because only the health check may be broken.
const TRUSTED_CHECK_PAUSES: u32 = 45;

/// The end of the wait for a provider that is passed over for a safer one. Any real wait ends sooner, and so wins.
const PASSED_OVER: Millis = Millis::new(i64::MAX);

/// The risk of an attempt at a provider, from lowest to highest.
#[derive(PartialEq, PartialOrd)]
enum Risk {
    NotPaused,
    /// It has refused several mails, perhaps only for bad addresses. Such a *partial* pause blocks just bulk mail, and
    /// retries of refused mails that are not urgent.
    PartiallyPaused,
    /// Its pause has expired, and a real mail should probe it from this time on (Unix ms). Sooner is safer.
    AwaitsProbe(i64),
    /// Its pause blocks the mail, or its health checks fail.
    Down,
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
    Route {
        mail,
        conditions,
        probes: &[],
        now,
    }
    .choose(!mail.may_have_been_accepted())
}

/// Returns the providers that the mail may use, in order of preference.
///
/// The family's provider comes first until it has failed this mail. If both providers have, they alternate. A fallback
/// that has refused the mail permanently is left out.
pub fn providers_of(mail: &Mail, providers: &Providers) -> Vec<&'static str> {
    let is_ruled_out = |provider: &&str| {
        let for_good = mail.refusals_by(provider).is_some_and(|refusals| refusals.for_good);
        for_good && providers.is_fallback_of(&mail.family, provider)
    };
    let mut candidates = Vec::from_iter(
        providers
            .candidates_for(&mail.family)
            .filter(|provider| !is_ruled_out(provider)),
    );
    // `mail.refusals` has the provider that refused most recently last. One that has not failed gets the key `None`,
    // which sorts first.
    let refusal_order = |provider: &str| mail.refusals.iter().position(|entry| entry.provider == provider);
    candidates.order_by_key(|provider| has_failed(mail, provider).then(|| refusal_order(provider)));
    candidates
}

/// Returns the interval until the next risky probe. It starts at `first` and grows with the `age` of the pause, so that
/// a long outage leaves few mails in doubt.
pub fn probe_interval(first: Duration, age: Duration) -> Duration {
    age.clamp(first, first.saturating_mul(PROBE_INTERVAL_GROWTH_MAX))
}

impl<'a> Route<'_, 'a> {
    /// Returns the first provider that nothing blocks. Without `may_switch`, or if the family is unknown, the only
    /// candidate is the provider of the mail's stored request, or else that of its family.
    ///
    /// # Errors
    /// The wait that ends first, if every provider is blocked.
    pub fn choose(&self, may_switch: bool) -> Result<&'static str, Waiting<'a>> {
        let (mail, settings) = (self.mail, &self.conditions.settings);
        let stored_request_provider = mail.provider.as_deref().filter(|_| mail.request_sha256.is_some());
        let current_provider = settings.providers.of_mail(&mail.family, stored_request_provider);
        let providers = match may_switch && settings.mode_of(&mail.family).is_some() {
            true => providers_of(mail, settings.providers),
            false => vec![current_provider],
        };
        let mut waits = Vec::new();
        for provider in &providers {
            match self
                .family_wait(provider)
                .or_else(|| self.provider_wait(provider, &providers))
            {
                None => return Ok(provider),
                Some(waiting) => waits.push(waiting),
            }
        }
        waits
            .into_iter()
            .min_by_key(|waiting| waiting.until)
            .map_or(Ok(current_provider), Err)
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
            None if providers.is_for_ambiguous_failure(pause) => HEALTH_CHECK_POLL,
            None => Duration::ZERO,
        })
    }

    /// Returns the wait caused by a pause of all mail or of the family, by the family's mode, or by a change of the
    /// provider account. `None` means that none of them blocks the mail.
    fn family_wait(&self, provider: &str) -> Option<Waiting<'a>> {
        let (mail, settings) = (self.mail, &self.conditions.settings);
        let waits = [mail.family.as_str(), "*"]
            .map(|scope| self.pause_wait(Wait::Paused, self.conditions.pause(scope)?, provider));
        // In a tie, the last one wins: the pause of all mail.
        if let Some(longest) = waits.into_iter().flatten().max_by_key(|waiting| waiting.until) {
            return Some(longest);
        }
        let reuses_stored_request = settings.keeps_request_of(mail);
        let is_on_hold = match settings.mode_of(&mail.family) {
            Some(mode) => mode != Mode::Live,
            // This version lacks the family, so its quiet hours and rate limit are unknown. A mail in doubt is retried
            // anyway: that cannot create a duplicate, and must happen before the provider forgets the idempotency key.
            None => reuses_stored_request && !mail.may_have_been_accepted(),
        };
        if is_on_hold {
            return Some(Waiting::open_ended(Wait::OnHold));
        }
        // A stored request can be repeated only through the provider account for which it was built.
        (reuses_stored_request && !settings.has_account_of(mail)).then_some(Waiting::open_ended(Wait::OtherAccount))
    }

    /// Returns the wait caused by one pause, or `None` if the mail is exempt from the pause or may be its probe.
    fn pause_wait(&self, wait: Wait, pause: &'a Pause, provider: &str) -> Option<Waiting<'a>> {
        let (mail, settings) = (self.mail, &self.conditions.settings);
        if pause.is_partial() && settings.passes_partial_pause(mail, provider) {
            return None;
        }
        if let Some(until) = self.in_force_until(pause) {
            let wait = if pause.is_partial() {
                Wait::ProviderRefuses
            } else {
                wait
            };
            return Some(Waiting::for_pause(wait, pause, until));
        }
        // The pause has expired, but a mail that may have a bad address is a poor probe: it would renew the pause
        // although the provider works. Such a mail lets others probe first, for one `PAUSE_MS` per refusal.
        let may_have_bad_address =
            pause.is_partial() || mail.last_error.as_deref().is_some_and(ProviderCode::is_partial_pause);
        let extra_wait = settings
            .pause
            .saturating_mul(mail.refusals_unless_deferred_by(provider).min(YIELDED_PAUSES_MAX));
        let may_probe_at = Millis::new(pause.until).plus(extra_wait);
        (may_have_bad_address && !pause.is_lifted() && may_probe_at > self.now).then_some(Waiting::for_pause(
            Wait::ProviderRefuses,
            pause,
            may_probe_at,
        ))
    }

    /// Returns the wait caused by the pause of `provider`. `providers` are all candidates for this mail.
    fn provider_wait(&self, provider: &str, providers: &[&str]) -> Option<Waiting<'a>> {
        let pause = self.conditions.pause(&pause_scope(provider))?;
        if let Some(waiting) = self.pause_wait(Wait::ProviderDown, pause, provider) {
            return Some(waiting);
        }
        // The pause would let this mail through, so the question is whether the mail should risk being its probe.
        let is_safer = |other: &&str| !has_failed(self.mail, other) && self.risk(other) < self.risk(provider);
        let until = if providers.iter().any(is_safer) {
            // Some mail has to probe, but each volunteers only the first time that a consumer picks it up. Probes are
            // sent last and may miss their turn, so a mail that always volunteered might never be sent.
            if self.needs_mail_as_probe(pause) && self.mail.claim_count <= 1 {
                return None;
            }
            PASSED_OVER
        } else if providers.len() > 1 && self.is_probe_too_risky(pause) {
            self.now.plus(HEALTH_CHECK_POLL)
        } else {
            return None;
        };
        Some(Waiting::for_pause(Wait::ProviderDown, pause, until))
    }

    /// Whether it is time to test a paused provider with a real mail instead of health checks.
    fn needs_mail_as_probe(&self, pause: &Pause) -> bool {
        // This time is set if health checks cannot detect the fault.
        if let Some(at) = pause.mail_probes_at {
            return at <= self.now.get();
        }
        let failed_at = Millis::new(pause.mail_failed_at);
        let checks_trusted_for = probe_interval(
            self.conditions.settings.pause.saturating_mul(TRUSTED_CHECK_PAUSES),
            failed_at.since(Millis::new(pause.created_at)),
        );
        failed_at.plus(checks_trusted_for) <= self.now
    }

    /// Whether probing could leave the mail in doubt, as after a timeout, and can still be put off.
    fn is_probe_too_risky(&self, pause: &Pause) -> bool {
        let checks_detect_fault = pause.mail_probes_at.is_none();
        self.conditions.settings.providers.is_for_ambiguous_failure(pause)
            && !self.needs_mail_as_probe(pause)
            && (checks_detect_fault || self.mail.claim_count <= CLAIMS_BEFORE_RISKY_PROBE)
    }

    fn risk(&self, provider: &str) -> Risk {
        match self.conditions.pause(&pause_scope(provider)) {
            None => Risk::NotPaused,
            Some(pause) if self.pause_wait(Wait::ProviderDown, pause, provider).is_some() => Risk::Down,
            Some(pause) if pause.is_partial() => Risk::PartiallyPaused,
            Some(pause) => pause.mail_probes_at.map_or(Risk::Down, Risk::AwaitsProbe),
        }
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

fn has_refused(mail: &Mail, provider: &str) -> bool {
    mail.refusals_by(provider)
        .is_some_and(|entry| entry.count > 0 || entry.rate_limits >= RATE_LIMITS_PER_REFUSAL)
}

#[cfg(test)]
mod tests;
