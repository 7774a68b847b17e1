//! Answers one question for the consumer, the admission of bulk mail and `explain`: which provider takes a mail that is due, or why
//! does it wait? It does no IO.
//!
//! A pause that has run out lets one mail through, the *probe*, whose response ends or renews it.

use core::time::Duration;

use super::attempt::RATE_LIMITS_PER_REFUSAL;
use super::codes::provider::ProviderCode;
use super::facts::{Conditions, Mail, Pause};
use super::family::Mode;
use super::providers::{Providers, pause_scope};
use super::sorting::StableSort;
use super::time::Millis;
use super::wait::{Wait, Waiting};

/// How often a mail that waits for a probe is looked at. The queue keeps its message for so short a wait.
const PROBE_POLL: Duration = Duration::from_secs(2);
/// How often a mail that waits for a health check is looked at.
const HEALTH_CHECK_POLL: Duration = Duration::from_secs(15);
/// For so many claims a mail prefers a provider that has put it off to one that may leave it in doubt.
const SPARED_CLAIMS: u32 = 3;
/// For how many times `PAUSE_MS` at most a refused mail leaves the probe to others.
const YIELDED_PAUSES_MAX: u32 = 2;
/// The time between two mails that probe for an unclear fault grows by this factor at most.
const HIDDEN_GROWTH_MAX: u32 = 8;
/// For how many times `PAUSE_MS` health checks that fail keep mails from probing. The fault may be the check's own.
const TRUSTED_CHECK_PAUSES: u32 = 45;

/// The question about one mail.
#[derive(Clone, Copy, Debug)]
pub struct Route<'m, 'a> {
    /// The mail.
    pub mail: &'m Mail,
    /// The pauses and the settings.
    pub conditions: &'a Conditions<'a>,
    /// The scopes for which the caller has already chosen another mail as the probe.
    pub probes: &'m [String],
    /// The time for which it asks.
    pub now: Millis,
}

/// The provider that takes a mail now.
///
/// # Errors
/// Why the mail waits.
pub fn route<'a>(mail: &Mail, conditions: &'a Conditions<'_>, now: Millis) -> Result<&'static str, Waiting<'a>> {
    Route {
        mail,
        conditions,
        probes: &[],
        now,
    }
    .choose(!mail.may_have_been_accepted())
}

/// The providers that a mail may take. Its family's comes first until that has failed it. If both have, they take turns.
pub fn providers_of(mail: &Mail, providers: &Providers) -> Vec<&'static str> {
    let is_ruled_out = |provider: &&str| {
        let for_good = mail.refusals_by(provider).is_some_and(|refusals| refusals.for_good);
        for_good && providers.is_fallback_of(&mail.family, provider)
    };
    let mut all = Vec::from_iter(
        providers
            .ways_of(&mail.family)
            .filter(|provider| !is_ruled_out(provider)),
    );
    let turn = |provider: &str| mail.refusals.iter().position(|those| those.provider == provider);
    all.order_by_key(|provider| has_failed(mail, provider).then(|| turn(provider)));
    all
}

/// The time until the next probe that may cost a mail. It grows with the `age` of the pause.
pub fn grown(first: Duration, age: Duration) -> Duration {
    age.clamp(first, first.saturating_mul(HIDDEN_GROWTH_MAX))
}

impl<'a> Route<'_, 'a> {
    /// As [`route`]. Unless the mail `may_move`, it keeps to the provider of its frozen request, or else of its family.
    ///
    /// # Errors
    /// Why the mail waits.
    pub fn choose(&self, may_move: bool) -> Result<&'static str, Waiting<'a>> {
        let (mail, program) = (self.mail, &self.conditions.program);
        let frozen_for = mail.provider.as_deref().filter(|_| mail.request_sha256.is_some());
        let present = program.providers.of_mail(&mail.family, frozen_for);
        let providers = match may_move && program.mode_of(&mail.family).is_some() {
            true => providers_of(mail, program.providers),
            false => vec![present],
        };
        let mut waits = Vec::new();
        for provider in &providers {
            match self
                .for_family(provider)
                .or_else(|| self.for_provider(provider, &providers))
            {
                None => return Ok(provider),
                Some(waiting) => waits.push(waiting),
            }
        }
        waits
            .into_iter()
            .min_by_key(|waiting| waiting.until)
            .map_or(Ok(present), Err)
    }

    /// How long the mail's other provider is still paused for it, if it has one that has never refused it.
    pub fn other_provider_in(&self, provider: &str) -> Option<Duration> {
        let providers = self.conditions.program.providers;
        let mut all = providers.ways_of(&self.mail.family);
        let other = all.find(|other| *other != provider && !has_refused(self.mail, other))?;
        let until = self.conditions.pause(&pause_scope(other)).and_then(|pause| {
            let checked_at = providers.is_unclear(pause).then(|| self.now.plus(HEALTH_CHECK_POLL));
            self.for_pause(Wait::ProviderDown, pause, other)
                .map_or(checked_at, |waiting| waiting.until)
        });
        Some(until.unwrap_or(self.now).since(self.now))
    }

    /// The wait that the pauses and settings of the mail's family put before a call to this provider.
    fn for_family(&self, provider: &str) -> Option<Waiting<'a>> {
        let (mail, program) = (self.mail, &self.conditions.program);
        let waits =
            ["*", &mail.family].map(|scope| self.for_pause(Wait::Paused, self.conditions.pause(scope)?, provider));
        if let Some(longest) = waits.into_iter().flatten().rev().max_by_key(|waiting| waiting.until) {
            return Some(longest);
        }
        let (mode, keeps_its_request) = (program.mode_of(&mail.family), program.keeps_request_of(mail));
        // An unknown family has unknown quiet hours and pace. A mail that may have been accepted is repeated all the same: the
        // provider's key will expire, and a repetition makes no second mail.
        if mode.map_or(keeps_its_request && !mail.may_have_been_accepted(), |mode| {
            mode != Mode::Live
        }) {
            return Some(Waiting::open_ended(Wait::OnHold));
        }
        (keeps_its_request && !program.has_account_of(mail)).then_some(Waiting::open_ended(Wait::OtherAccount))
    }

    /// The wait for one pause, unless the mail passes it or may be its probe.
    fn for_pause(&self, wait: Wait, pause: &'a Pause, provider: &str) -> Option<Waiting<'a>> {
        let (mail, program) = (self.mail, &self.conditions.program);
        if pause.is_partial() && program.passes_partial_pause(mail, provider) {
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
        // A mail that may be refused for its own sake is a poor probe, so those with fewer refusals come first.
        let is_suspect = pause.is_partial() || mail.last_error.as_deref().is_some_and(ProviderCode::pauses_in_part);
        let yielded = program
            .pause
            .saturating_mul(mail.plain_refusals_by(provider).min(YIELDED_PAUSES_MAX));
        let turn = Millis::new(pause.until).plus(yielded);
        (is_suspect && !pause.is_lifted() && turn > self.now).then_some(Waiting::for_pause(
            Wait::ProviderRefuses,
            pause,
            turn,
        ))
    }

    /// The wait for the pause of one of the mail's `providers`.
    fn for_provider(&self, provider: &str, providers: &[&str]) -> Option<Waiting<'a>> {
        let (mail, now) = (self.mail, self.now);
        let pause = self.conditions.pause(&pause_scope(provider))?;
        let waits = |until| Waiting::for_pause(Wait::ProviderDown, pause, until);
        if let Some(waiting) = self.for_pause(Wait::ProviderDown, pause, provider) {
            return Some(waiting);
        }
        let failed_at = Millis::new(pause.mail_failed_at);
        let trusted_for = grown(
            self.conditions.program.pause.saturating_mul(TRUSTED_CHECK_PAUSES),
            failed_at.since(Millis::new(pause.created_at)),
        );
        let needs_a_mail = pause.mail_probes_at.map_or(failed_at.plus(trusted_for), Millis::new) <= now;
        let is_safer = |other: &&str| !has_failed(mail, other) && self.risk(other) < self.risk(provider);
        if providers.iter().any(is_safer) {
            // Health checks probe in the mail's place, as far as they can. Probes are the last calls of a claim, so a mail that was
            // claimed before might never get its slot as one.
            return (!needs_a_mail || mail.claim_count > 1).then(|| waits(Millis::new(i64::MAX)));
        }
        // The probe could leave it in doubt, so it keeps to its other provider for a while, and as long as health checks fail.
        let is_spared = !needs_a_mail && (pause.mail_probes_at.is_none() || mail.claim_count <= SPARED_CLAIMS);
        (is_spared && providers.len() > 1 && self.conditions.program.providers.is_unclear(pause))
            .then(|| waits(now.plus(HEALTH_CHECK_POLL)))
    }

    /// Orders the providers by what an attempt risks there. Of two pauses that have run out, the safer one is that which a mail may
    /// probe sooner. Without such a time, its health checks fail.
    fn risk(&self, provider: &str) -> i64 {
        match self.conditions.pause(&pause_scope(provider)) {
            None => i64::MIN,
            Some(pause) if self.for_pause(Wait::ProviderDown, pause, provider).is_some() => i64::MAX,
            Some(pause) if pause.is_partial() => -1,
            Some(pause) => pause.mail_probes_at.unwrap_or(i64::MAX),
        }
    }

    /// When to look at a pause again, unless it has run out and has no probe yet.
    fn in_force_until(&self, pause: &Pause) -> Option<Millis> {
        match (
            pause.until > self.now.get(),
            pause.probing,
            self.probes.contains(&pause.scope),
        ) {
            (true, false, _) => Some(Millis::new(pause.until)),
            (false, _, false) => None,
            _ => Some(self.now.plus(PROBE_POLL)),
        }
    }
}

/// Whether a provider has refused the mail, or left its first copy unclear.
fn has_failed(mail: &Mail, provider: &str) -> bool {
    has_refused(mail, provider) || mail.first_copy_provider.as_deref() == Some(provider)
}

fn has_refused(mail: &Mail, provider: &str) -> bool {
    mail.refusals_by(provider)
        .is_some_and(|those| those.count > 0 || those.rate_limits >= RATE_LIMITS_PER_REFUSAL)
}

#[cfg(test)]
mod tests;
